"""Refuse what a predecessor reported, where dropping it would wrong the unit that it was merged into."""

from __future__ import annotations

from datetime import date
from fractions import Fraction

from covenant_rules._common.diagnostics import Diagnostic, diagnostic
from covenant_rules._common.stages import is_half_year, stages_in_order
from covenant_rules._engine.compiled.bloc import Bloc, Registration, Report, merges_after
from covenant_rules._engine.compiled.calendar import days_of_year
from covenant_rules._engine.compiled.covenant import Covenant, measures_needed_by
from covenant_rules._engine.compiled.roster import WHOLE_SHARE, roster_of
from covenant_rules._engine.compiled.switches import id_at_period
from covenant_rules._engine.compiled.unscored import is_for_information
from covenant_rules._engine.formula.quantity import Measure, Unit
from covenant_rules._engine.scoring.evidence import UnitEvidence, evidence_of, merged_value
from covenant_rules._engine.scoring.gaps import live_lines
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
    if measure is None or not measure.merge:
        return None
    readers = [line for line in bloc.covenant.lines if measure.id in line.measures]
    if readers and all(map(is_for_information, readers)):  # it changes no result
        return None
    if not _is_doubtful(name, measure, successor):
        return None
    stages = stages_in_order(bloc.stages, bloc.covenant.corrects)
    earlier = [stage for stage in stages[: stages.index(report.stage)] if not is_half_year(stage)]
    claims = (evidence_of(bloc, stage).of(report.unit) for stage in earlier)
    if any(_corrects(claim, name, measure, successor) for claim in claims):
        return None
    return diagnostic(
        MAY_LEAVE_OUT_PREDECESSORS,
        locate(report.unit, report.stage, name),
        measure=name,
        unit=report.unit,
        value=report.values[name],
        total=_combined(_parts(name, successor), measure),
    )


def _corrects(claim: UnitEvidence, name: str, measure: Measure, successor: UnitEvidence) -> bool:
    """Say whether an appraiser gave the *successor* its figure in place of a sound *claim* for the whole unit."""
    claimed = claim.report.values.get(name)
    claimed_parts = _parts(name, claim)
    # What one former unit claimed alone may be only a part.
    if len(claimed_parts) + (claimed is not None) <= 1:
        return False
    # Where a former unit's figure has changed too, nobody knows whether this one allows for that.
    if claimed_parts != _parts(name, successor):
        return False
    return not _is_doubtful(name, measure, claim)


def _is_doubtful(name: str, measure: Measure, successor: UnitEvidence) -> bool:
    """Say whether the *successor* reports a figure that may be of its own part only, and that would matter."""
    own = successor.report.values.get(name)
    if own is None or name in successor.report.invalid:
        return False
    parts = _parts(name, successor)
    if not parts:
        return False
    if _is_below_sum(own, parts, measure):
        return True
    if _is_new(successor.registration, successor.shared_covenant):
        return False
    period = Key.of(name).period or None
    if not is_needed(name, successor) or successor.is_excused_juror(measure.id, period):
        return False
    difference = abs(own - _combined(parts, measure))
    if len(parts) > 1 and difference <= _rounding(parts, measure):
        return False  # it repeats the figure of the whole
    return _combined([own, *parts], measure) != own


def _parts(name: str, successor: UnitEvidence) -> list[Fraction]:
    """Return the figures *name* that are not rejected, of the predecessors that *successor* took in whole."""
    registration = successor.registration
    successors = roster_of(successor.bloc).successors
    reports = successor.bloc_evidence.reports
    parts = []
    for unit in registration.merged_from:
        # Of a unit that was divided, nobody knows how much of this figure went to each part.
        is_whole = (
            len(successors[unit]) == 1 and registration.shares.get(unit, WHOLE_SHARE) == WHOLE_SHARE
        )
        report = reports.get(unit)
        if is_whole and report and name in report.values and name not in report.invalid:
            parts.append(report.values[name])
    return parts


def _is_new(successor: Registration, covenant: Covenant) -> bool:
    """Say whether *successor* is known to have begun during the year. Any other may have worked beside the former."""
    first_day = successor.active.first
    if first_day is None:
        return merges_after(covenant.period_ids[0], successor, covenant)
    return first_day > (days_of_year(covenant).first or date.min)


def _combined(figures: list[Fraction], measure: Measure) -> Fraction:
    return merged_value(measure.merge or "sum", figures, [WHOLE_SHARE] * len(figures))


def _is_below_sum(own: Fraction, parts: list[Fraction], measure: Measure) -> bool:
    """Say whether a unit's *own* figure is too small to include the *parts* of its predecessors."""
    # A figure that can be negative, such as a balance, may fall in the rest of the year.
    if measure.merge != "sum" or measure.quantity.low is None or measure.quantity.low < 0:
        return False
    return own < sum(parts) - _rounding(parts, measure)


def _rounding(parts: list[Fraction], measure: Measure) -> Fraction:
    """Return by how much the *parts* together may be off. Money and decimals are rounded; counts are not."""
    quantity = measure.quantity
    is_rounded = quantity.unit is Unit.MONEY or bool(quantity.decimals)
    if not is_rounded or not quantity.grain:
        return Fraction(0)
    if measure.merge == "sum":
        return len(parts) * quantity.grain / 2
    # A mean and the unit's own figure are both rounded, so they differ by less than a whole step.
    return quantity.grain * (len(parts) - 1) / len(parts)


def is_needed(name: str, evidence: UnitEvidence) -> bool:
    """Say whether the unit needs the figure *name*, such as `late@h1`."""
    measure_id, _, its_period = name.partition("@")
    if evidence.participation.lines_using(measure_id, its_period or None) is None:
        return True  # only a tie-breaker or an award reads it
    return any(
        id_at_period(measure, period) == name
        for line, period in live_lines(evidence)
        for measure in measures_needed_by(line.formula, evidence.shared_covenant)
    )
