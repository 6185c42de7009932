"""What several cells of a row say together. Columns find the suspect rows; the checks of a folder judge them."""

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
    """Return the rows that may get an error, and those that may get a warning."""
    errors = np.zeros(len(part.table), bool)
    warnings = np.zeros(len(part.table), bool)
    errors |= part.ask(lambda situation: bool(situation.evidence.report.stated))
    warnings |= part.ask(lambda situation: situation.evidence.participation.lacks_post)
    for name in frozenset[str]().union(*(situation.unused for situation in part.situations)):
        if name in part.scales:
            warnings |= part.table[name].is_not_null().to_numpy() & _is_unused(part, name)
    warnings |= part.ask(lambda s: bool(s.evidence.idle and s.evidence.report.waivers))
    warnings |= part.replaces_a_target()
    try:
        for name, rows in _failed_checks(part):
            (errors if name.startswith("E") else warnings)[rows] = True
    except UnsupportedFormulaError:
        errors[:] = True
    return errors, warnings


def _is_unused(part: Evidence, name: str) -> Mask:
    return part.ask(lambda situation: name in situation.unused)


def _failed_checks(part: Evidence) -> Iterator[tuple[str, Mask]]:
    plan = _conditions(part.covenant)
    if not plan.results:
        return
    known = part.known(plan.symbols())
    gaps = set(known.gaps(plan.symbols()))
    stand_ins = [
        pl.col(symbol.name).fill_null(ceil((symbol.quantity.low or 0) * known.scales[symbol.name]))
        for symbol in plan.symbols()
        if symbol.name in gaps
    ]
    filled = evolve(known, table=known.table.with_columns_seq(stand_ins)) if gaps else known
    results, doubtful = plan.values(plan.results, filled)
    for name, failed in results.items():
        rows = holds(failed) | doubtful
        if not rows.any():
            continue
        for symbol in plan.symbols([name]):
            if split_variable_name(symbol.name)[0] is not None and symbol.name not in gaps:
                continue
            is_missing = part.is_empty(symbol.name)
            if symbol.name.partition("@")[0] in part.covenant.jurors:
                is_missing = is_missing & ~_is_unused(part, symbol.name)
            rows &= ~is_missing
        yield name, rows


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
    """Yield the errors and warnings that the rows of *part* would get as reports in a folder."""
    known = part.known(aggregates)
    of_bloc = {split_variable_name(symbol.name)[1]: known.ranges(symbol) for symbol in aggregates}
    for number, row in enumerate(part.table.iter_rows(named=True)):
        cells = {
            name: Fraction(row[name], part.scales[name]) for name in words if row[name] is not None
        }
        member = roll.members[row[MEMBER]]
        targets = dict(member.targets)
        given = {words[name].target: name for name in cells if words[name].kind is Kind.TARGET}
        replaced = {}
        for key, name in settings_by_line(part.covenant, given).items():
            for warning in replaced_target(targets.get(key), cells[name]):
                replaced[name] = warning
            targets[key] = cells[name]
        yield from ((row[AT], name, warning) for name, warning in replaced.items())
        member = evolve(member, unit=row[ID], targets=targets, bloc=None)
        agreed = {words[name].key: NO_REASON for name in cells if words[name].is_agreed}
        report = evolve(report_of(member.unit, cells), agreed=agreed)
        bloc = Bloc(roll.bloc.covenant, (member,), (report,))
        for (kind, measure), ranges in of_bloc.items():
            evidence_of(bloc, DEFAULT_STAGE).aggregates[None, kind, measure] = ranges[number]
        problems: list[Diagnostic] = []
        check_reports(bloc, lambda _unit, _stage, key: Span("", 1, 1, path=key), problems)
        for problem in problems:
            column = problem.span.path if problem.span else None
            yield row[AT], column or UNIT, evolve(problem, span=None)
