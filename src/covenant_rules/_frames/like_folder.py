"""Names and warnings as a folder has them, for a large table whose first rows alone would be scored unit by unit.

Such a table has an office's names under titles, self-scores, a column of periods, corrections, blocs beside registered
ones, or a comparison by a computed figure. What a program reads from it must not depend on its size.
"""

from __future__ import annotations

import polars as pl
from attrs import evolve

from covenant_rules._common.diagnostics import Diagnostic
from covenant_rules._engine.compiled.switches import id_at_period
from covenant_rules._frames.not_plain import FEWEST_ROWS, NotPlainError
from covenant_rules._frames.outcome import UNITS_WITHOUT_ROW, Outcome
from covenant_rules._frames.reading.clean_names import cleaned_blocs, cleaned_names
from covenant_rules._frames.reading.names import Kind
from covenant_rules._frames.reading.sources import Source
from covenant_rules._frames.tables import Table
from covenant_rules._load.reports.absent_zeros import ABSENT_ZERO
from covenant_rules._load.reports.likely_slips import SELF_SCORE_DIFFERS
from covenant_rules._load.tabular.cells import BLOC, UNIT
from covenant_rules._load.tabular.limits import MAX_CELLS, MAX_LINES, MAX_ROWS
from covenant_rules._load.tabular.row_facts import LIST_NUMBER

# A folder checks the layout, the targets, the other cells, each unit in turn, each measure, and then all units.
LAYOUT, TARGETS, CELLS, EACH_UNIT, OUTLIERS, PER_CENTS, ALL_UNITS = range(7)
# How the codes begin for a number, an unknown or blank name, a self-score that is no number, and an unclear answer.
OF_CELLS = ("E1", "W1", "E510", "E630", "E9", "E803", "W508", "E531", "E532", "E535")
OUTLIER = "W655"
FRACTIONS = ("W503", "W504", "E530")
ONLY_WITHOUT_ERRORS = (ABSENT_ZERO, SELF_SCORE_DIFFERS)
OF_ALL_UNITS = (*ONLY_WITHOUT_ERRORS, UNITS_WITHOUT_ROW)


def like_folder(source: Source, *, is_titled: bool) -> Source:
    """Return *source* with clean names, one spelling for each bloc, and the wish for every warning.

    If its column of units *is_titled*, a name such as `3. Xã An Bình` loses its number.

    Raises:
        NotPlainError: it has few rows.
    """
    if source.count < FEWEST_ROWS:
        raise NotPlainError
    rows = source.rows.with_columns(cleaned_names(source, UNIT))
    if is_titled:
        rows = rows.with_columns(pl.col(UNIT).str.replace(LIST_NUMBER.pattern, ""))
    if BLOC in source.header:
        rows = rows.with_columns(cleaned_blocs(source))
    # No folder could hold a larger table, so its rows count as they do under ids.
    return evolve(source, rows=rows, like_folder=fits_folder(source))


def fits_folder(source: Source) -> bool:
    """Say whether a table is small enough to be scored unit by unit."""
    most_rows = MAX_LINES if source.delimiter else MAX_ROWS
    return source.cells <= MAX_CELLS and source.count <= most_rows


def in_folder_order(outcome: Outcome, table: Table) -> Outcome:
    """Return *outcome* with its problems in the order of a folder, without the warnings that errors hold back there."""
    of_layout = {warning.code for warning in table.warnings}
    targets = {n for n, name in enumerate(table.header, 1) if name.startswith(f"{Kind.TARGET}:")}
    covenant = outcome.layout.covenant
    positions = {
        id_at_period(measure, period): (measure_number, period_number)
        for measure_number, measure in enumerate(covenant.measures)
        for period_number, period in enumerate(covenant.period_ids)
    }

    def order(problem: Diagnostic) -> tuple[int, ...]:
        span = problem.span
        if span is None or problem.code in of_layout:
            return (LAYOUT,)
        if span.column in targets:
            return TARGETS, span.line, span.column
        if problem.code.startswith(OF_CELLS):
            return CELLS, span.line, span.column
        if problem.code in (OUTLIER, *FRACTIONS):
            measure, period = positions.get(problem.values["measure"].en, (0, 0))
            is_outlier = problem.code == OUTLIER
            return (OUTLIERS, measure, period) if is_outlier else (PER_CENTS, period, measure)
        if problem.code in OF_ALL_UNITS:
            return ALL_UNITS, OF_ALL_UNITS.index(problem.code), span.line
        if table.has_periods:  # a unit has several lines, and the scorer has kept them together
            return (EACH_UNIT,)
        return EACH_UNIT, span.line

    held_back = ONLY_WITHOUT_ERRORS if outcome.bad else ()
    warnings = [warning for warning in outcome.warnings if warning.code not in held_back]
    bad = sorted(outcome.bad, key=lambda cell: order(cell.found))
    warnings.sort(key=order)
    return evolve(outcome, bad=tuple(bad), warnings=tuple(warnings))
