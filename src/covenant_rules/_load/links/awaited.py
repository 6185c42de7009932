"""Tells the open results that a source may still decide from those that it has finished without.

A link waits for the former. For the latter it finds no result, as it does for a new unit.
"""

from __future__ import annotations

from collections.abc import Container

from attrs import evolve

from covenant_rules._common.memo import once_per_value
from covenant_rules._common.semantics import undone
from covenant_rules._engine.compiled.bloc import Bloc
from covenant_rules._engine.compiled.covenant import Covenant, underlying_measures
from covenant_rules._engine.compiled.links import ResultColumn
from covenant_rules._engine.compiled.switches import Role, id_at_period
from covenant_rules._engine.model.terms import Unknown
from covenant_rules._engine.scoring.evidence import UnitEvidence, evidence_of
from covenant_rules._engine.scoring.gaps import live_lines
from covenant_rules._engine.scoring.standing import Standings


def without_gaps_of_unclassified(
    column: ResultColumn, standings: Standings, periods: Container[str | None]
) -> ResultColumn:
    """Return *column* without the open results of units that are not classified; it is of these *periods*."""
    if undone("finished-source-is-not-awaited"):
        return column
    values = dict(column.values)
    for result in standings:
        unit = result.unit
        if result.card.is_classified or unit not in values or values[unit].exact is not None:
            continue
        evidence = evidence_of(standings.bloc, standings.stage).of(unit)
        due = (period for period in evidence.participation.worked if period in periods)
        if not all(_has_begun(standings.bloc, period) for period in due):
            continue
        # The result may be open only because the unit itself waits for a link, as a deputy does for the staff.
        if all(figure.value.exact is not None for figure in evidence.linked.values()):
            del values[unit]
    return evolve(column, values=values)


def is_awaited(
    measure: str, period: str | None, evidence: UnitEvidence, *, is_combined: bool
) -> bool:
    """Say whether a link waits for a unit's open figure; *is_combined* if a link with `over` takes it."""
    if not evidence.counts_in_aggregates(id_at_period(measure, period)):
        return False  # the unit is exempt or absent, or the figure was rejected for good
    # Like a figure of the bloc, `over` waits for everybody. Else a failure to report could raise a leader's mean.
    if (
        is_combined
        or not _has_begun(evidence.bloc, period)
        or undone("finished-source-is-not-awaited")
    ):
        return True
    if evidence.participation.lines_using(measure, period) is None:
        return True  # no line says what its absence counts
    gaps = [
        name
        for name in underlying_measures(measure, evidence.shared_covenant)
        if evidence.measure_value(id_at_period(name, period)) is None
        and not evidence.is_excused_juror(name, period)
    ]
    if not gaps:
        return True  # it is open in a further source, or depends on other units
    return any(
        _is_pending(name, period, evidence) or _is_in_bloc_figure(name, evidence.shared_covenant)
        for name in gaps
    )


@once_per_value
def _has_begun(source: Bloc, period: str | None) -> bool:
    """Say whether a source has figures or points, for *period* if that is one of its own.

    Before that, `when_missing: zero` does not mean that it has finished.
    """
    suffix = id_at_period("", period) if period in source.covenant.period_ids else ""
    return any(
        name.endswith(suffix)
        for report in source.reports
        for name in (*report.values, *report.stated, *report.invalid)
    )


def _is_pending(measure: str, period: str | None, evidence: UnitEvidence) -> bool:
    """Say whether one of the unit's lines waits for a reported *measure* that is missing or rejected."""
    is_rejected = id_at_period(measure, period) in evidence.report.invalid
    for line, line_period in live_lines(evidence):
        treatment = line.when_invalid if is_rejected and line.when_invalid else line.when_missing
        if treatment is Unknown.PENDING and line_period == period and measure in line.measures:
            return True
    return False


def _is_in_bloc_figure(measure: str, covenant: Covenant) -> bool:
    """Say whether a line needs *measure* for a figure of the bloc, which waits whatever `when_missing` says."""
    # The key of the bloc's mean rate is `("mean", "rate")`.
    compared = {key[-1] for line in covenant.lines for role, key in line.roles if role is Role.BLOC}
    return any(measure in underlying_measures(name, covenant) for name in compared)
