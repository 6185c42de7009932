"""Refuse a table that gives its figures two periods, an unclear one, or another year than their period has.

The shortcuts for large tables ask `has_doubtful_periods`, and then leave the table to the ordinary reader.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from pathlib import PurePath

from covenant_rules._common.diagnostics import Diagnostic, Span, diagnostic
from covenant_rules._engine.scoring.period_names import YEAR
from covenant_rules._load.tabular.caption_periods import NO_DOUBTS, Doubts
from covenant_rules._load.tabular.cells import MEASURE
from covenant_rules._load.tabular.grid import cell_text
from covenant_rules._load.tabular.labels import PERIOD
from covenant_rules._load.tabular.period_lines import place_of_title
from covenant_rules._load.tabular.unclear_names import (
    keys_of_columns,
    name_of_column,
    unclear_names,
)
from covenant_rules._load.tabular.vocabulary import Vocabulary
lazy from covenant_rules._load.tabular.found_table import Table

TWO_PERIODS = "E619"
OTHER_YEAR = "E621"
UNCLEAR_MONTH = "E631"
_YEAR_CELL = re.compile(rf"(?:năm )?({YEAR})(?:\.0)?", re.IGNORECASE)

Cells = tuple[object, ...]  # of one row, in the `dating_columns`


def dating_columns(table: Table) -> list[int]:
    """Return the columns of the period, the year and the measure, as far as *table* has them and they need a check."""
    layout = table.layout
    columns = [_column_of_names(table)]
    if table.caption.doubts != NO_DOUBTS or layout.year_column is not None:
        columns += [layout.roles.get(PERIOD), layout.year_column]
    return list(filter(None, columns))


def _column_of_names(table: Table) -> int | None:
    """Return the column that names the measures in a table of one period, since those names may have other periods."""
    return table.layout.roles.get(MEASURE) if table.caption.period else None


def check_periods(table: Table, vocabulary: Vocabulary) -> Iterator[Diagnostic]:
    """Yield the refusals of the periods of *table*, each at the first row that it concerns."""
    columns = dating_columns(table)
    first_rows: dict[Cells, int] = {}
    if columns or table.caption.doubts != NO_DOUBTS:
        for row, values in table.read_rows():
            first_rows.setdefault(tuple(cell_text(values[column - 1]) for column in columns), row)
    yield from _unclear_months(table, first_rows, vocabulary)
    # A title concerns all rows, and is refused once.
    by_place: dict[Span | None, Diagnostic] = {}
    for cells, row in first_rows.items():
        for problem in _refusals(table, cells, row, vocabulary):
            by_place.setdefault(problem.span, problem)
    yield from by_place.values()


def has_doubtful_periods(table: Table, rows: Iterable[Cells], vocabulary: Vocabulary) -> bool:
    """Say whether `check_periods` would refuse *table* if it had *rows* with these cells."""
    any_row = table.header_end
    first_rows = dict.fromkeys(rows if dating_columns(table) else [()], any_row)
    if any(_unclear_months(table, first_rows, vocabulary)):
        return True
    return any(any(_refusals(table, cells, any_row, vocabulary)) for cells in first_rows)


def _unclear_months(
    table: Table, first_rows: Mapping[Cells, int], vocabulary: Vocabulary
) -> Iterator[Diagnostic]:
    """Yield a refusal for each name of a column or a row whose month has two readings."""
    if not vocabulary.covenant.periods:
        return
    layout = table.layout
    keys = keys_of_columns(layout)
    places = {name_of_column(layout, each): (table.header_end, each) for each in layout.figures}
    if column := _column_of_names(table):
        for cells, row in first_rows.items():
            name = cell_text(cells[0])
            if key := vocabulary.key_for(name):
                keys[name] = key
                places.setdefault(name, (row, column))
    titles = {period.id: period.title for period in vocabulary.covenant.periods}
    own_period = table.caption.period
    mentioned = _periods_in_names(table, vocabulary) - {
        key.partition("@")[2] for key in keys.values()
    }
    has_other_period = bool(own_period or mentioned) or PERIOD in layout.roles
    for name in unclear_names(keys, own_period, vocabulary, has_other_period=has_other_period):
        period = titles[keys[name].partition("@")[2]]
        yield diagnostic(UNCLEAR_MONTH, table.grid.span(*places[name]), name=name, period=period)


def _periods_in_names(table: Table, vocabulary: Vocabulary) -> set[str]:
    """Return the periods that the names of a table's file and worksheet mention, as `diem-thang-3.xlsx` does."""
    grid = table.grid
    names = (PurePath(grid.file).stem, grid.sheet.name if grid.sheet else "")
    places = (place_of_title(re.sub(r"[-_]", " ", name), vocabulary) for name in names)
    return {place.period for place in places if place and place.period}


def caption_refusals(
    doubts: Doubts,
    periods: Sequence[str],
    location: Span,
    vocabulary: Vocabulary,
    *,
    needs_caption: bool,
) -> Iterator[Diagnostic]:
    """Yield the refusal for the *doubts* of a caption above figures of these *periods*.

    Two places that disagree matter only if some figure *needs_caption* for its period.
    """
    other_years = dict(doubts.other_years)
    if not all(periods):  # some figures have no period, since their title is of another year
        periods = [*periods, *other_years]
    if needs_caption and doubts.disagreement:
        first, second = doubts.disagreement
        yield diagnostic(TWO_PERIODS, location, first=first, second=second)
    elif misdated := next((period for period in periods if period in other_years), None):
        yield _other_year(other_years[misdated], misdated, location, vocabulary)


def _other_year(written: str, period_id: str, location: Span, vocabulary: Vocabulary) -> Diagnostic:
    (title,) = (period.title for period in vocabulary.covenant.periods if period.id == period_id)
    return diagnostic(OTHER_YEAR, location, written=written, period=title)


def _refusals(table: Table, cells: Cells, row: int, vocabulary: Vocabulary) -> Iterator[Diagnostic]:
    """Yield what is wrong with the periods of a *row* that has these *cells*."""
    layout = table.layout
    texts = dict(zip(dating_columns(table), map(cell_text, cells), strict=True))
    period_column = layout.roles.get(PERIOD, 0)
    of_row = None
    if name := texts.get(period_column):
        of_row = vocabulary.period_of_cell(name, layout.header.labels[period_column][-1])
        if of_row is None:  # it is reported as an unknown period
            return
    # A column's own period comes first, then the row's, and last the caption's.
    own_periods = [
        figures.measure.partition("@")[2] or figures.period or of_row
        for figures in layout.figures.values()
    ] or [of_row]
    periods = [period or table.caption.period for period in own_periods]
    top = table.grid.span(min(table.grid.values), 1)
    yield from caption_refusals(
        table.caption.doubts, periods, top, vocabulary, needs_caption=not all(own_periods)
    )

    year = _YEAR_CELL.fullmatch(texts.get(layout.year_column or 0, ""))
    if year is None or layout.year_column is None:
        return
    names = vocabulary.period_names
    known = [period for period in periods if period in vocabulary.covenant.period_ids]
    # A row with the months of a school year side by side has just one of its two numbers.
    if known and all(names.is_of_other_year(period, int(year[1])) for period in known):
        written = f"{layout.header.labels[layout.year_column][-1]} {year[1]}"
        yield _other_year(written, known[0], table.grid.span(row, layout.year_column), vocabulary)
