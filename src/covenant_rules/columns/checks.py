"""Checks of what several cells of a row say together, such as a part that exceeds its whole.

Columns only find the *suspect* rows. Each of these is then made a report, and judged by the checks of a folder.
A *part* is some rows of a table, as numerators over their `scales`. A *situation* is what follows from a unit's
registration and special rows, whatever its figures; `part.ask` answers a question about it for each row.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from fractions import Fraction
from math import ceil

import numpy as np
import polars as pl
from attrs import evolve

from covenant_rules.columns.arrays import Mask
from covenant_rules.columns.cells import Wrong
from covenant_rules.columns.evidence import AT, Evidence
from covenant_rules.columns.names import Kind, Word
from covenant_rules.columns.plan import Plan, holds
from covenant_rules.columns.roll import ID, MEMBER, Roll
from covenant_rules.columns.situations import NO_REASON, report_of
from covenant_rules.compiled.bloc import Bloc
from covenant_rules.compiled.covenant import Covenant
from covenant_rules.compiled.one_target import settings_by_line
from covenant_rules.compiled.switches import split_variable_name
from covenant_rules.files.reports.consistency import check_reports
from covenant_rules.files.reports.failed_checks import failure_conditions
from covenant_rules.files.tabular.cells import DEFAULT_STAGE, UNIT
from covenant_rules.formula.program import UnsupportedFormulaError
from covenant_rules.formula.tree import Symbol
from covenant_rules.scoring.evidence import evidence_of
from covenant_rules.text.diagnostics import Diagnostic, Span, diagnostic
from covenant_rules.text.memo import once_per_value

REPLACED_TARGET = "W809"


def suspect_rows(part: Evidence) -> tuple[Mask, Mask]:
    """Return the rows that may get an error, and those that may get a warning.

    The full checks take one row at a time, and are slow. So this quick test picks the rows that are worth them; it
    may pick a row in vain.
    """
    errors = np.zeros(len(part.table), bool)
    warnings = np.zeros(len(part.table), bool)
    # Stated points are always left to the checks of a folder.
    errors |= part.ask(lambda situation: bool(situation.evidence.report.stated))
    # The covenant scores by post, and the person has none.
    warnings |= part.ask(lambda situation: situation.evidence.participation.lacks_post)
    # A figure was given for a period or a juror that does not count.
    for name in frozenset[str]().union(*(situation.unused for situation in part.situations)):
        if name in part.scales:
            warnings |= part.table[name].is_not_null().to_numpy() & _is_unused(part, name)
    # A waiver may be for a period that does not count.
    warnings |= part.ask(
        lambda situation: bool(
            situation.evidence.uncounted_period_suffixes and situation.evidence.report.waivers
        )
    )
    # A row gives another target than the unit registered.
    warnings |= part.replaces_a_target()
    # The figures of a row contradict each other, as when a part exceeds its whole.
    try:
        for name, rows in _failed_checks(part):
            if name.startswith("E"):  # a check's name begins with its code
                errors[rows] = True
            else:
                warnings[rows] = True
    except UnsupportedFormulaError:  # columns cannot run the checks, so every row is judged
        errors[:] = True
    return errors, warnings


def _is_unused(part: Evidence, name: str) -> Mask:
    return part.ask(lambda situation: name in situation.unused)


def _failed_checks(part: Evidence) -> Iterator[tuple[str, Mask]]:
    """Yield the name of each check that some rows may fail, with those rows.

    A check is a formula over a row's figures, such as "the part exceeds its whole", and is computed for all rows at
    once. That needs a number in every cell, so empty ones are filled with the lowest allowed value. A row that lacks
    a figure of a check cannot fail it, and is struck off afterwards.
    """
    plan = _conditions(part.covenant)
    if not plan.results:
        return
    known = part.known(plan.symbols())
    gaps = set(known.gaps(plan.symbols()))
    stand_ins = [
        _filled_with_lowest(symbol, known.scales[symbol.name])
        for symbol in plan.symbols()
        if symbol.name in gaps
    ]
    filled = evolve(known, table=known.table.with_columns_seq(stand_ins)) if gaps else known
    results, undecided = plan.values(plan.results, filled)
    for name, failed in results.items():
        # A row that columns could not compute is suspect too.
        rows = holds(failed) | undecided
        if not rows.any():
            continue
        # Strike off the rows that lack a value which this check reads.
        for symbol in plan.symbols([name]):
            role, _ = split_variable_name(symbol.name)
            is_figure = role is None
            if not is_figure and symbol.name not in gaps:
                continue  # such as a switch or a target that all rows have
            rows &= ~_is_missing(part, symbol.name)
        yield name, rows


def _filled_with_lowest(symbol: Symbol, scale: int) -> pl.Expr:
    """Return the column of *symbol* with its lowest allowed value in empty cells, or 0 if it has no such limit."""
    lowest = symbol.quantity.low or 0
    return pl.col(symbol.name).fill_null(ceil(lowest * scale))


def _is_missing(part: Evidence, name: str) -> Mask:
    """Return the rows that lack the value *name*. The mark of a juror who does not count is not missed."""
    is_empty = part.is_empty(name)
    measure_id = name.partition("@")[0]
    if measure_id in part.covenant.jurors:
        return is_empty & ~_is_unused(part, name)
    return is_empty


@once_per_value
def _conditions(covenant: Covenant) -> Plan:
    return Plan(dict(failure_conditions(covenant)))


def replaced_target(signed: Fraction | None, given: Fraction) -> Iterator[Diagnostic]:
    """Yield a warning if a table gives another target than the one that the unit *signed*."""
    if signed is not None and signed != given:
        yield diagnostic(REPLACED_TARGET, given=given, signed=signed)


def judge_rows(
    part: Evidence, roll: Roll, words: Mapping[str, Word], aggregates: Sequence[Symbol]
) -> Iterator[Wrong]:
    """Yield the errors and warnings that the rows of *part* would get in a folder, each with its row and column.

    So that no check is written twice, each row is turned into a bloc of one unit, with a registration and a report,
    and given to `check_reports`. *words* are the table's columns with their meanings. *aggregates* are the values of
    the whole bloc that rules read, such as a mean.
    """
    known = part.known(aggregates)
    # The range of each aggregate in each row, by kind and measure, such as ("mean", "revenue").
    of_bloc = {split_variable_name(symbol.name)[1]: known.ranges(symbol) for symbol in aggregates}
    for number, row in enumerate(part.table.iter_rows(named=True)):
        cells = {
            name: Fraction(row[name], part.scales[name]) for name in words if row[name] is not None
        }
        # The registration is the unit's own, with any targets that the row gives.
        member = roll.members[row[MEMBER]]
        targets, warnings = _with_row_targets(part.covenant, member.targets, cells, words)
        yield from ((row[AT], column, warning) for column, warning in warnings.items())
        member = evolve(member, unit=row[ID], targets=targets, bloc=None)
        # The report: agreed points need a reason there, so a dash stands in.
        agreed = {words[name].key: NO_REASON for name in cells if words[name].is_agreed}
        report = evolve(report_of(member.unit, cells), agreed=agreed)
        bloc = Bloc(roll.bloc.covenant, (member,), (report,))
        # Preset the aggregates of the real bloc, or they would be computed from this unit alone.
        for (kind, measure), ranges in of_bloc.items():
            evidence_of(bloc, DEFAULT_STAGE).aggregates[None, kind, measure] = ranges[number]
        for column, problem in _problems_by_column(bloc):
            yield row[AT], column, problem


def _problems_by_column(bloc: Bloc) -> Iterator[tuple[str, Diagnostic]]:
    """Check the reports of *bloc*, and yield each problem with the column that it is about, or else that of units."""
    problems: list[Diagnostic] = []
    # These made-up spans only carry the name of the column back, as their `path`.
    check_reports(bloc, lambda _unit, _stage, key: Span("", 1, 1, path=key), problems)
    for problem in problems:
        column = problem.span.path if problem.span else None
        yield column or UNIT, evolve(problem, span=None)


def _with_row_targets(
    covenant: Covenant,
    registered: Mapping[tuple[str, str], Fraction],
    cells: Mapping[str, Fraction],
    words: Mapping[str, Word],
) -> tuple[dict[tuple[str, str], Fraction], dict[str, Diagnostic]]:
    """Return the *registered* targets overridden by those in a row, and a warning for each column that changes one."""
    targets = dict(registered)
    columns = {words[name].target: name for name in cells if words[name].kind is Kind.TARGET}
    warnings = {}
    for key, column in settings_by_line(covenant, columns).items():
        for warning in replaced_target(targets.get(key), cells[column]):
            warnings[column] = warning
        targets[key] = cells[column]
    return targets, warnings
