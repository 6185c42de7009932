"""Refuse what a predecessor reported, where dropping it would wrong the unit that it was merged into."""

from __future__ import annotations

from fractions import Fraction

from covenant_rules._common.diagnostics import Diagnostic, diagnostic
from covenant_rules._common.stages import is_half_year, stages_in_order
from covenant_rules._engine.compiled.bloc import Bloc, Report
from covenant_rules._engine.compiled.roster import roster_of
from covenant_rules._engine.compiled.unscored import is_for_information
from covenant_rules._engine.formula.quantity import Quantity, Unit
from covenant_rules._engine.scoring.evidence import UnitEvidence, evidence_of
from covenant_rules._load.reports.covers import Key, rows_over
from covenant_rules._load.reports.locating import Locate
from covenant_rules._load.tabular.cells import AGREED, WAIVER

DECISION_DROPPED = "E547"
BELOW_SUM_OF_PREDECESSORS = "E548"


def loss_refusal(
    key: str, predecessor: Report, successor: UnitEvidence, bloc: Bloc, locate: Locate
) -> Diagnostic | None:
    """Return the refusal that the entry *key* of a *predecessor* causes, if any."""
    if key in predecessor.values:
        return _smaller_sum_refusal(key, successor, bloc, locate)
    is_decision = Key.of(key).prefix in (WAIVER, AGREED)
    if not is_decision or _is_decided_anew(key, predecessor, bloc):
        return None
    at = locate(predecessor.unit, predecessor.stage, key)
    unit = successor.registration.unit
    return diagnostic(DECISION_DROPPED, at, measure=key, part=predecessor.unit, unit=unit)


def _is_decided_anew(key: str, predecessor: Report, bloc: Bloc) -> bool:
    """Say whether a successor has that waiver itself, or agreed points in its place.

    One is enough, since a waiver for a unit that was divided may concern only one of its parts.
    """
    entry = Key.of(key)
    same_rows = {entry.row, entry.name}  # a row for the year holds in each period
    reports = evidence_of(bloc, predecessor.stage).reports
    for report in filter(None, map(reports.get, roster_of(bloc).successors[predecessor.unit])):
        if entry.prefix == WAIVER and not same_rows.isdisjoint(report.waivers):
            return True
        if not (same_rows | rows_over(bloc.covenant, key)).isdisjoint(report.agreed):
            return True
    return False


def _smaller_sum_refusal(
    name: str, successor: UnitEvidence, bloc: Bloc, locate: Locate
) -> Diagnostic | None:
    """Refuse the successor's own figure *name*, if it is less than its predecessors report together."""
    report = successor.report
    measure = bloc.covenant.measures.get(Key.of(name).name)
    if name not in report.values or measure is None or measure.merge != "sum":
        return None
    # A figure that can be negative, such as a balance, may fall in the rest of the year.
    if measure.quantity.low is None or measure.quantity.low < 0:
        return None
    readers = [line for line in bloc.covenant.lines if measure.id in line.measures]
    if readers and all(map(is_for_information, readers)):  # it changes no result
        return None
    # Of a unit that was divided, nobody knows how much of this figure went to each part.
    registration = successor.registration
    whole_units = [
        unit
        for unit in registration.merged_from
        if len(roster_of(bloc).successors[unit]) == 1 and unit not in registration.shares
    ]
    parts = _reports_with(name, whole_units, report.stage, bloc)
    total = sum(each.values[name] for each in parts)
    least = total - len(parts) * _most_rounded_up(measure.quantity)
    if name in report.invalid or report.values[name] >= least:
        return None
    # An appraiser may cut the figure below what the predecessors claimed at an earlier stage.
    stages = stages_in_order(bloc.stages, bloc.covenant.corrects)
    earlier = [stage for stage in stages[: stages.index(report.stage)] if not is_half_year(stage)]
    if any(_reports_with(name, whole_units, stage, bloc) for stage in earlier):
        return None
    return diagnostic(
        BELOW_SUM_OF_PREDECESSORS,
        locate(report.unit, report.stage, name),
        measure=name,
        unit=report.unit,
        value=report.values[name],
        total=total,
    )


def _most_rounded_up(quantity: Quantity) -> Fraction:
    """Return by how much a reported figure may exceed the true one. Money and decimals are rounded; counts are not."""
    is_rounded = quantity.unit is Unit.MONEY or bool(quantity.decimals)
    return quantity.grain / 2 if is_rounded and quantity.grain else Fraction(0)


def _reports_with(name: str, units: list[str], stage: str, bloc: Bloc) -> list[Report]:
    """Return the reports of *units* at a *stage* that have the figure *name*, and no rejection of it."""
    at_stage = evidence_of(bloc, stage).reports
    reports = (at_stage[unit] for unit in units if unit in at_stage)
    return [report for report in reports if name in report.values and name not in report.invalid]
