"""The cells that the errors of the readers of a folder are about, so that an error costs only one unit its score."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from covenant_rules._common.diagnostics import (
    MAX_PROBLEMS,
    Diagnostic,
    ReportError,
    Severity,
    Span,
    is_refusal,
)
from covenant_rules._frames.pivoting.namesakes import unnumbered
from covenant_rules._frames.reading.cells import BadCell
from covenant_rules._frames.reading.names import NAME_ERRORS
from covenant_rules._load.reports.consistency import NO_BLOC
from covenant_rules._load.reports.likely_slips import POINTS_AS_RATES
from covenant_rules._load.reports.mergers import CANNOT_BE_SCORED
from covenant_rules._load.tabular.cells import UNIT, Bundle, Cell
from covenant_rules._load.tabular.grid import Grid
from covenant_rules._load.tabular.period_checks import OTHER_YEAR, UNCLEAR_MONTH
from covenant_rules._load.tabular.zero_figures import UNREAD_AS_ZERO

# Another year and an unclear month are refused only at their first row, and concern all rows that have them.
BLOC_ERRORS = (CANNOT_BE_SCORED, NO_BLOC, POINTS_AS_RATES, OTHER_YEAR, UNCLEAR_MONTH)


def cells_at_fault(
    problems: Iterable[Diagnostic], cells: Iterable[Cell]
) -> list[tuple[Cell, Diagnostic]]:
    """Return each error among *problems* with the cell that it is about, so that only that unit is refused.

    An error knows only its place in the file, so the cells are looked up by their places.

    Raises:
        ReportError: some error is about the whole file, a column or the bloc, so no unit can be scored.
    """
    errors = [problem for problem in problems if problem.severity is Severity.ERROR]
    lines = {span.line for error in errors for span in _spans_at_fault(error)}
    by_span: dict[object, Cell] = {}
    for cell in _on_lines(cells, lines):
        for span in _spans_of(cell):
            by_span.setdefault(span, cell)

    def is_general(error: Diagnostic) -> bool:
        cell = by_span.get(error.span)
        if cell is None or error.code in BLOC_ERRORS:
            return True
        if error.code == UNREAD_AS_ZERO:  # only a blank in a task is one unit's alone
            return not cell.origin.lists_tasks
        # In a wide table, a wrong name of a measure heads a whole column. Such an error is matched with a cell only
        # because a frame's header has the same place as its first row.
        is_wide_table = not cell.origin.measure_column
        return is_wide_table and error.code in NAME_ERRORS

    if any(map(is_general, errors)):
        raise ReportError(list(dict.fromkeys(map(unnumbered, errors)))[:MAX_PROBLEMS])
    return [
        (by_span[span], error)
        for error in errors
        for span in _spans_at_fault(error)
        if span in by_span
    ]


def _spans_at_fault(error: Diagnostic) -> tuple[Span, ...]:
    """Return the place of *error*. Two rows that may be one unit's are both in doubt, so a refusal has both."""
    if error.span is None:
        return ()
    return (*error.related, error.span) if is_refusal(error) else (error.span,)


def _spans_of(cell: Cell) -> list[Span]:
    """Return the places in the file at which an error about *cell* may point."""
    origin = cell.origin
    spans = [cell.value_span, cell.unit_span]  # its value, and its unit's name
    is_in_long_table = origin.unit_column and origin.measure_column
    if is_in_long_table:
        spans.append(cell.measure_span)  # its measure's name
    if origin.lists_tasks and isinstance(origin.grid, Grid):  # any cell in the row of a task
        spans += [origin.grid.span(cell.row, n) for n in range(1, origin.grid.width + 1)]
    return spans


def _on_lines(cells: Iterable[Cell], lines: set[int]) -> Iterator[Cell]:
    """Yield the single cells on some *lines*; a `Bundle` of many cells is taken apart only if it has such a line."""
    if not lines:
        return
    for cell in cells:
        if not isinstance(cell.value, Bundle):
            if cell.row in lines:
                yield cell
        elif not lines.isdisjoint(cell.value.rows):
            yield from (single for single in cell.value.cells() if single.row in lines)


def bad_cell(cell: Cell, error: Diagnostic, unit: str) -> BadCell:
    """Return the cell that an *error* is about, as one that costs *unit* its score."""
    row = cell.row - (cell.origin.header_row or 0)  # the first one under the header is 1
    # Where units head the columns of a frame, a name has the same span as the value below it.
    is_about_unit_name = cell.unit_span != cell.value_span and cell.unit_span in _spans_at_fault(
        error
    )
    if is_about_unit_name:
        return BadCell(row, UNIT, cell.unit, error, unit or None)
    # In a list of tasks, one *cell* stands for a row of several counts, so there is no value to show.
    value = None if cell.origin.lists_tasks else cell.value
    return BadCell(row, cell.measure, value, error, unit or None)
