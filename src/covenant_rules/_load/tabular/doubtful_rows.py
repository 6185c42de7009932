"""Refuse the rows that may be a unit or something else. Without registrations, any name could be a unit's."""

from __future__ import annotations

from collections.abc import Iterator

from covenant_rules._common.diagnostics import Diagnostic, Span, diagnostic
from covenant_rules._common.language import word
from covenant_rules._load.tabular.cells import UNIT
from covenant_rules._load.tabular.found_table import Table
from covenant_rules._load.tabular.grid import Position
from covenant_rules._load.tabular.labels import is_ditto, is_post, is_signature

UNIT_OR_NOT = "E534"


def check_doubtful_rows(table: Table) -> Iterator[Diagnostic]:
    """Yield an error for each name that may also be a total, a signature, a ditto mark or a note."""
    for name, position in table.doubtful_units.items():
        yield _error(table, name, position, "total")
    if UNIT in table.layout.roles:
        yield from _signatures_among_units(table)
        yield from _dittos_and_notes(table)


def _signatures_among_units(table: Table) -> Iterator[Diagnostic]:
    """Refuse the names without figures that were skipped as signatures, although the list of units goes on.

    A post such as `Giám đốc` (director) with one name under it, and no more reports in its table, is a signature.
    """
    column = table.layout.roles[UNIT]
    labels = table.layout.header.labels.get(column, ())
    for row in table.signed_under_report:
        name = table.grid.merged_text(row, column)
        first, second = (table.grid.text(below, column) for below in (row + 1, row + 2))
        are_names = first and second and not (is_signature(first) or is_signature(second))
        goes_on = row < max(table.rows, default=0) and not _has_header_below(table, row)
        if not is_post(name) or goes_on or is_post(first) or (are_names and second not in labels):
            yield _error(table, name, (row, column), "signature")


def _has_header_below(table: Table, row: int) -> bool:
    """Say whether the header is repeated between *row* and the next report."""
    column = table.layout.roles[UNIT]
    labels = table.layout.header.labels.get(column, ())
    next_report = next(later for later in table.rows if later > row)
    return any(table.grid.text(between, column) in labels for between in range(row, next_report))


def _dittos_and_notes(table: Table) -> Iterator[Diagnostic]:
    """Refuse a ditto mark such as `nt` (as above), and a note such as `Đơn vị tính: đồng` that is alone in its row."""
    grid = table.grid
    column = table.layout.roles[UNIT]
    for index, row in enumerate(table.rows):
        name = grid.value(row, column)
        # Some names were found to be ordinary when the rows were sorted.
        if row in table.plainly_named or not isinstance(name, str):
            continue
        if is_ditto(name):
            # The unit above may lack this row's figures.
            related = (grid.span(table.rows[index - 1], column),) if index else ()
            yield _error(table, grid.text(row, column), (row, column), "ditto", related)
        elif ": " in name and len(grid.filled_columns(row)) == 1:
            yield _error(table, grid.text(row, column), (row, column), "note")


def _error(
    table: Table, name: str, position: Position, reading: str, related: tuple[Span, ...] = ()
) -> Diagnostic:
    """Return the error for a *name* with another *reading*, which is a key of `readings.toml`."""
    return diagnostic(
        UNIT_OR_NOT,
        table.grid.span(*position),
        related=related,
        unit=name,
        reading=word(f"readings.{reading}"),
        way_out=word(f"readings.if_{reading}"),
    )
