"""A column `period`, as a database has it, turned into names such as `rate@q1`."""

from __future__ import annotations

from collections.abc import Sequence

import polars as pl

from covenant_rules._engine.compiled.covenant import Covenant
from covenant_rules._engine.compiled.switches import id_at_period
from covenant_rules._frames.not_plain import NotPlainError
from covenant_rules._frames.reading.names import LABEL_COLUMNS, Kind
from covenant_rules._frames.reading.sources import ROW, SERIAL, SKIPPED, Source, as_text
from covenant_rules._load.tabular.cells import MEASURE, SELF_SCORE
from covenant_rules._load.tabular.found_table import Table
from covenant_rules._load.tabular.grid import cell_text
from covenant_rules._load.tabular.labels import PERIOD
from covenant_rules._load.tabular.period_checks import dating_columns, has_doubtful_periods
from covenant_rules._load.tabular.vocabulary import Vocabulary

PERIOD_ID = "#period"


def has_period_column(header: Sequence[str], covenant: Covenant) -> bool:
    """Say whether each row of a table names its period."""
    return PERIOD in header and bool(covenant.periods) and PERIOD not in covenant.measures


def name_in_period(name: str, period: str | None, covenant: Covenant) -> str:
    """Return the name of a cell whose row has a *period*: `rate` becomes `rate@q1`, while a target has no period."""
    is_ranked = name == Kind.RANKED and name not in covenant.measures
    if not period or "@" in name or is_ranked or name.startswith(f"{Kind.TARGET}:"):
        return name
    return id_at_period(name, period)


def header_at_periods(header: Sequence[str], covenant: Covenant) -> list[str]:
    """Return the header without `period`. In a wide table, `rate` becomes `rate@q1`, `rate@q2` and so on.

    Raises:
        NotPlainError: a column has self-scores.
    """
    names: list[str] = []
    for name in header:
        if name.startswith(f"{SELF_SCORE}:"):
            raise NotPlainError(cause="beside_period")
        if _holds_figures(name) and MEASURE not in header:
            names += dict.fromkeys(
                name_in_period(name, period, covenant) for period in covenant.period_ids
            )
        elif name != PERIOD:
            names.append(name)
    return names


def rows_with_period_ids(source: Source, vocabulary: Vocabulary) -> pl.DataFrame:
    """Return the rows with ids under `PERIOD_ID`, in place of `period`. A blank one stays, as for a target.

    Raises:
        NotPlainError: a row has an unknown period, or is a self-score.
    """
    rows = source.rows.lazy().collect()
    ids = {}
    for cell, text in rows.select(PERIOD, text=as_text(PERIOD)).unique().iter_rows():
        name = cell_text(cell)
        ids[text] = vocabulary.period_of_cell(name, PERIOD) if name else ""
    if None in ids.values():
        raise NotPlainError(cause="unknown_period")
    if MEASURE in rows:
        rows = rows.with_columns(as_text(MEASURE).str.strip_chars())
        if rows[MEASURE].str.starts_with(f"{SELF_SCORE}:").any():
            raise NotPlainError(cause="beside_period")
    return rows.with_columns(as_text(PERIOD).replace(ids)).rename({PERIOD: PERIOD_ID})


def is_doubtfully_dated(table: Table, source: Source, vocabulary: Vocabulary) -> bool:
    """Say whether the readers of a folder would refuse a period of *source*; *table* is a sample of it."""
    columns = [source.header[column - 1] for column in dating_columns(table)]
    cells = source.rows.lazy().select(columns).unique().collect().rows() if columns else []
    return has_doubtful_periods(table, cells, vocabulary)


def _holds_figures(name: str) -> bool:
    return name not in (*LABEL_COLUMNS, PERIOD) and not name.startswith((ROW, SERIAL, SKIPPED))
