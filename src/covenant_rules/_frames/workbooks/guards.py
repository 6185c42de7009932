"""Fall back where the readers of a folder, which see every row, might judge a table otherwise than its excerpt."""

import polars as pl

from covenant_rules._frames.not_plain import NotPlainError
from covenant_rules._frames.outcome import Outcome
from covenant_rules._frames.reading.sources import ROW, SKIPPED, as_text
from covenant_rules._frames.reading.spellings import bare_names
from covenant_rules._load.tabular.cells import BLOC, UNIT
from covenant_rules._load.tabular.date_order import MONTH_FIRST
from covenant_rules._load.tabular.labels import SIGNER, is_signature
from covenant_rules._load.tabular.layout import Layout
from covenant_rules._load.tabular.stray_money import MONEY_UNIT


def require_clear_names(units: pl.DataFrame, skipped: pl.DataFrame) -> None:
    """Require that each unit has a name and a bloc, and that no *skipped* row names a unit."""
    labels = units.select(as_text(name) for name in (UNIT, BLOC) if name in units)
    has_blank_label = any("" in names for names in labels)
    # A folder takes a signer for a report if a unit has that name, which may be merged from a column on the left.
    up_to_names = skipped.columns[1 : skipped.get_column_index(UNIT) + 1]
    is_named_again = any(skipped[name].is_in(units[UNIT].implode()).any() for name in up_to_names)
    if has_blank_label or is_named_again:
        raise NotPlainError


def require_signatures_last(units: pl.DataFrame, skipped: pl.DataFrame) -> None:
    """Require that no skipped row among the units has a signer's post, and that no unit's row begins with one.

    After a post such as "Người lập biểu" (prepared by), a folder takes the next rows for signatures.
    """
    among_units = skipped.filter(pl.col(ROW) < units[ROW].max()).drop(ROW)
    leftmost_texts = units.select(pl.coalesce(pl.exclude(ROW).replace("", None)))
    texts = pl.concat([*among_units, *leftmost_texts]).drop_nulls()
    possible_posts = texts.filter(bare_names(texts).str.contains(SIGNER))
    if any(map(is_signature, possible_posts)):
        raise NotPlainError


def require_quiet_columns(units: pl.DataFrame, layout: Layout) -> None:
    """Require that the unread columns hold nothing that a folder looks for in each row, such as a unit of money."""
    read_columns = {*layout.roles.values(), *layout.figures}
    for number in set(range(1, units.width)) - read_columns:
        label = " ".join(layout.header.labels.get(number, ()))
        pattern = f"(?i){MONEY_UNIT}|{MONTH_FIRST.pattern}"  # "tính bằng tỷ đồng", or "03/25/2026"
        if not label:  # any cell there gets a warning, and even a space widens the table
            pattern = ""
        elif is_signature(label):  # under "Người lập" (prepared by), a number gets a warning
            pattern += "|[0-9]"
        if units[f"{SKIPPED}{number}"].str.contains(pattern).any():
            raise NotPlainError


def require_seen_figures(
    units: pl.DataFrame, rows: pl.DataFrame, measures: list[str], head_rows: set[int]
) -> None:
    """Require that the excerpt has a unit's number in each column that has any, or a stray unit of money goes untold.

    It has the head, and the first filled cell of each column. That cell may be a total's, or a dash.
    """
    for name in measures:
        first_number = units[ROW].filter(units[name].str.contains("[0-9]")).first()
        first_filled = rows[ROW].filter(rows[name] != "").first()
        is_in_excerpt = first_number == first_filled or first_number in head_rows
        if first_number is not None and not is_in_excerpt:
            raise NotPlainError


def require_shared_figures(units: pl.DataFrame, measures: list[str], outcome: Outcome) -> None:
    """Require that any two units have a figure in common, or a folder may warn that they are one unit."""
    has_figure = units.select(_has_figure(name, outcome) for name in measures)
    has_figure = has_figure.filter(pl.any_horizontal(pl.all()))  # of the units that have reported
    has_full_column = any(column.all() for column in has_figure)
    # If even the two emptiest rows have more figures together than there are columns, any two share a column.
    must_overlap = has_figure.sum_horizontal().bottom_k(2).sum() > len(measures)
    if not (has_full_column or must_overlap):
        raise NotPlainError


def _has_figure(measure: str, outcome: Outcome) -> pl.Expr:
    refused_rows = [cell.at for cell in outcome.bad if cell.column == measure]
    return (as_text(measure) != "") & ~pl.col(ROW).is_in(refused_rows)
