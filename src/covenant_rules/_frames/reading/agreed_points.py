"""Agreed points, which are scored like stated ones and checked otherwise.

Once the cells are read, `points:ID` has the points of both kinds. `agreed:ID` keeps its own, and so marks those cells.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from math import lcm

import polars as pl
from attrs import evolve

from covenant_rules._common.diagnostics import diagnostic
from covenant_rules._frames.exact.integers import times
from covenant_rules._frames.reading.cells import Cells, Finding
from covenant_rules._frames.reading.names import ColumnMeaning, Kind
from covenant_rules._frames.reading.sources import ROW, Source, as_text
from covenant_rules._load.reports.special_rows import NO_REASON, both_kinds_of_points
from covenant_rules._load.tabular.cells import NOTE, UNIT
from covenant_rules._load.tabular.grid import cell_text

PREFIX = f"{Kind.AGREED}:"


def with_stated_columns(meanings: Mapping[str, ColumnMeaning]) -> dict[str, ColumnMeaning]:
    """Return the columns that a table with these *meanings* has after `with_agreed_points`."""
    agreed = (meaning for meaning in meanings.values() if meaning.kind is Kind.AGREED)
    stated = (evolve(meaning, kind=Kind.STATED) for meaning in agreed)
    return {**meanings, **{meaning.name: meaning for meaning in stated}}


def with_agreed_points(
    cells: Cells, written: pl.DataFrame, without_note: Callable[[], pl.Series]
) -> Cells:
    """Return the *cells* of the rows *written*, with agreed points under `points:ID` too.

    Agreed points are refused beside stated ones, and in a row *without_note*, since that must say who agreed.
    """
    agreed_columns = [name for name in cells.numbers.columns if name.startswith(PREFIX)]
    if not agreed_columns:
        return cells
    columns = cells.numbers.to_dict()
    scales = dict(cells.scales)
    findings = list(cells.findings)
    for agreed in agreed_columns:
        stated = f"{Kind.STATED}:{agreed.removeprefix(PREFIX)}"
        errors = list(_errors(columns, written, stated, agreed, without_note()))
        findings += errors
        names = [name for name in (stated, agreed) if name in columns]
        for name in names:  # as in a folder, a refused cell counts as empty
            if refused := [position for position, column, _ in errors if column == name]:
                columns[name] = columns[name].clone().scatter(refused, None)
        scales[stated] = lcm(*(cells.scales[name] for name in names))
        alike = [times(columns[name], scales[stated] // cells.scales[name]) for name in names]
        columns[stated] = pl.select(pl.coalesce(alike)).to_series()
    return Cells(pl.DataFrame(columns), scales, findings)


def _errors(
    columns: Mapping[str, pl.Series],
    written: pl.DataFrame,
    stated: str,
    agreed: str,
    without_note: pl.Series,
) -> Iterator[Finding]:
    """Yield the errors of the *agreed* points that lack their note, or stand beside *stated* ones."""
    filled = columns[agreed].is_not_null().arg_true()
    lacks_note = _rows_of(written, agreed)[filled].is_in(without_note.implode())
    for position in filled.filter(lacks_note):
        yield position, agreed, diagnostic(NO_REASON, node=agreed.removeprefix(PREFIX))
    if stated in columns:
        for position in filled.filter(columns[stated][filled].is_not_null() & ~lacks_note):
            yield _given_twice(written, position, stated, agreed)


def rows_without_note(source: Source) -> pl.Series:
    """Return the `ROW` of each row whose note is blank."""
    if NOTE not in source.header:
        return source.column(pl.col(ROW))
    notes = source.rows.lazy().select(ROW, as_text(NOTE))
    maybe_blank = notes.filter(~pl.col(NOTE).str.contains("[[:alnum:]]")).collect()
    blanks = [note for note in maybe_blank[NOTE].unique() if not cell_text(note)]
    return maybe_blank.filter(pl.col(NOTE).is_in(blanks))[ROW]


def _rows_of(written: pl.DataFrame, column: str) -> pl.Series:
    """Return the `ROW` of each cell; one that came from a long table has a row of its own."""
    return written.get_column(f"{ROW}:{column}", default=written[ROW])


def _given_twice(written: pl.DataFrame, position: int, *columns: str) -> Finding:
    """Return the error of a unit that fills both *columns*. As in a folder, it stands at the later cell."""

    def place(column: str) -> tuple[int, int]:
        return _rows_of(written, column)[position], written.get_column_index(column)

    later = max(columns, key=place)
    return position, later, both_kinds_of_points(written[UNIT][position], later)
