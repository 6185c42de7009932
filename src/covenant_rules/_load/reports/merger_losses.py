"""Refuse what a predecessor reported, where dropping it would wrong the unit that it was merged into."""

from __future__ import annotations

from datetime import date
from fractions import Fraction

from covenant_rules._common.diagnostics import OWN_HELP, Diagnostic, diagnostic
from covenant_rules._common.language import word
from covenant_rules._common.stages import is_half_year, stages_in_order
from covenant_rules._engine.compiled.bloc import Bloc, Registration, Report, merges_after
from covenant_rules._engine.compiled.calendar import days_of_year
from covenant_rules._engine.compiled.covenant import Covenant
from covenant_rules._engine.compiled.roster import WHOLE_SHARE, roster_of
from covenant_rules._engine.compiled.unscored import is_for_information
from covenant_rules._engine.formula.quantity import Measure, Quantity, Unit
from covenant_rules._engine.scoring.evidence import UnitEvidence, evidence_of, merged_value
from covenant_rules._load.reports.covers import Key, rows_over
from covenant_rules._load.reports.locating import Locate
from covenant_rules._load.tabular.cells import AGREED, WAIVER

DECISION_DROPPED = "E547"
MAY_LEAVE_OUT_PREDECESSORS = "E548"


def loss_refusal(
    key: str, predecessor: Report, successor: UnitEvidence, bloc: Bloc, locate: Locate
) -> Diagnostic | None:
    """Return the refusal that the entry *key* of a *predecessor* causes, if any."""
    if key in predecessor.values:
        return _own_figure_refusal(key, successor, bloc, locate)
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


def _own_figure_refusal(
    name: str, successor: UnitEvidence, bloc: Bloc, locate: Locate
) -> Diagnostic | None:
    """Refuse the successor's own figure *name*, if it may leave out what its predecessors report."""
    report = successor.report
    measure = bloc.covenant.measures.get(Key.of(name).name)
    if name not in report.values or name in report.invalid or measure is None or not measure.merge:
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
    parts = [each.values[name] for each in _reports_with(name, whole_units, report.stage, bloc)]
    if not parts:
        return None

    # An appraiser may cut the figure below what the predecessors claimed at an earlier stage.
    stages = stages_in_order(bloc.stages, bloc.covenant.corrects)
    claimed_at = [
        stage
        for stage in stages[: stages.index(report.stage)]
        if not is_half_year(stage) and _reports_with(name, whole_units, stage, bloc)
    ]
    own = report.values[name]
    if _may_go_on(registration, bloc.covenant):
        # Where it claimed beside them too, its figure had the same two readings there.
        is_cut = any(not _reports_with(name, [report.unit], stage, bloc) for stage in claimed_at)
        is_doubtful = not is_cut and _combined(measure.merge, [own, *parts]) != own
        advice = {OWN_HELP: word("files.figure_of_one_or_both").filled()}
    else:
        is_doubtful = not claimed_at and _is_below_sum(own, parts, measure)
        advice = {}
    if not is_doubtful:
        return None
    return diagnostic(
        MAY_LEAVE_OUT_PREDECESSORS,
        locate(report.unit, report.stage, name),
        measure=name,
        unit=report.unit,
        value=own,
        total=_combined(measure.merge, parts),
        **advice,
    )


def _may_go_on(successor: Registration, covenant: Covenant) -> bool:
    """Say whether *successor* may have worked beside its predecessors, so that a figure may be of its own part."""
    first_day = successor.active.first
    if first_day is None:
        # A merger takes two units, so where only one is listed, this is the other.
        begins_later = merges_after(covenant.period_ids[0], successor, covenant)
        return len(successor.merged_from) == 1 and not begins_later
    return first_day <= (days_of_year(covenant).first or date.min)


def _combined(merge: str, figures: list[Fraction]) -> Fraction:
    return merged_value(merge, figures, [WHOLE_SHARE] * len(figures))


def _is_below_sum(own: Fraction, parts: list[Fraction], measure: Measure) -> bool:
    """Say whether a new unit's *own* figure is too small to include the *parts* of its predecessors."""
    # A figure that can be negative, such as a balance, may fall in the rest of the year.
    if measure.merge != "sum" or measure.quantity.low is None or measure.quantity.low < 0:
        return False
    return own < sum(parts) - len(parts) * _most_rounded_up(measure.quantity)


def _most_rounded_up(quantity: Quantity) -> Fraction:
    """Return by how much a reported figure may exceed the true one. Money and decimals are rounded; counts are not."""
    is_rounded = quantity.unit is Unit.MONEY or bool(quantity.decimals)
    return quantity.grain / 2 if is_rounded and quantity.grain else Fraction(0)


def _reports_with(name: str, units: list[str], stage: str, bloc: Bloc) -> list[Report]:
    """Return the reports of *units* at a *stage* that have the figure *name*, and no rejection of it."""
    at_stage = evidence_of(bloc, stage).reports
    reports = (at_stage[unit] for unit in units if unit in at_stage)
    return [report for report in reports if name in report.values and name not in report.invalid]
