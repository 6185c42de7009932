"""Whether one number of points for the year has two readings, since its part counts in only some periods.

Work has 70 points until June, and Lan earns 64. The year's account prints “32 of 35”, but a number for the year counts
in each period of the part, out of 70. So 34 may be meant as a raise of the 32, or as a deep cut of the 64.
"""

from __future__ import annotations

from collections.abc import Sequence
from fractions import Fraction
from typing import Any

from covenant_rules._common.diagnostics import Diagnostic, diagnostic
from covenant_rules._common.language import word
from covenant_rules._engine.compiled.printed_numbers import printed_points
from covenant_rules._engine.compiled.switches import id_at_period
from covenant_rules._engine.formula.interval import Interval, hull
from covenant_rules._engine.scoring.evidence import UnitEvidence
from covenant_rules._engine.scoring.possible_points import limits_of_node
from covenant_rules._engine.scoring.underlying_points import as_counted, points_in_period
from covenant_rules._load.reports.covers import Key

TWO_SCALES = "E583"
NO_POINTS = Interval.of(0, 0)


def check_scale(
    key: str, points: Fraction, periods: Sequence[str | None], before: UnitEvidence
) -> Diagnostic | None:
    """Refuse the row *key*, whose part counts in just these *periods*, if the year could print its *points* too.

    *before* is the unit's evidence without the row.
    """
    node = Key.of(key).name
    covenant = before.shared_covenant
    elsewhere = {
        period: _points_while_absent(before, node, period)
        for period in before.participation.counted_periods
        if period not in periods
    }
    # Both readings agree on what the other periods have anyway. That is 0, unless the covenant says `full`.
    if all(each.exact == points for each in elsewhere.values()):
        return None
    possible = {period: _possible_points(before, node, period) for period in periods}
    of_year = _weighted_mean(before, possible | elsewhere)
    if not hull([of_year, printed_points(of_year, covenant.rounding)]).contains(points):
        return None
    error_values: dict[str, Any] = {
        "unit": before.report.unit,
        "row": key,
        "value": points,
        "standard": covenant.nodes[node].points,
        "example": id_at_period(key, periods[0]),
    }
    # Points for the content leave the periods alone, which may have been signed. So the help offers them first.
    if content := _content_of_whole_year(before, node):
        error_values["content"] = f"{Key.of(key).prefix}:{content}"
        error_values["own_help"] = word("entered.content_help").filled(**error_values)
    return diagnostic(TWO_SCALES, **error_values)


def share_of_year(evidence: UnitEvidence, node: str, periods: Sequence[str | None]) -> Interval:
    """Return the points that the year prints for a part that counts in just these *periods*."""
    points = dict.fromkeys(evidence.participation.counted_periods, NO_POINTS)
    for period in periods:
        points[period] = points_in_period(evidence, node, period, as_counted)
    return _weighted_mean(evidence, points)


def _points_while_absent(evidence: UnitEvidence, node: str, period: str | None) -> Interval:
    """Return what a part adds to its points for the year in a *period* in which it does not count."""
    if period in evidence.participation.overridden_by_content.get(node, ()):
        return NO_POINTS
    return points_in_period(evidence, node, period, as_counted)


def _possible_points(evidence: UnitEvidence, node: str, period: str | None) -> Interval:
    """Return the points that the rules allow in *period*, and those beyond them that a meeting has given."""
    limits = limits_of_node(evidence, id_at_period(node, period))
    return hull([limits, points_in_period(evidence, node, period, as_counted)])


def _weighted_mean(evidence: UnitEvidence, points: dict[str | None, Interval]) -> Interval:
    periods = [each for each in evidence.shared_covenant.periods if each.id in points]
    whole = sum(each.weight for each in periods)
    shares = (points[each.id] * Interval.point(each.weight / whole) for each in periods)
    return sum(shares, NO_POINTS)


def _content_of_whole_year(evidence: UnitEvidence, criterion: str) -> str | None:
    """Return the content around *criterion*, if its criteria give it points in every period that counts."""
    participation = evidence.participation
    if criterion in participation.overridden_by_content:
        return None
    for content in evidence.shared_covenant.contents:
        inside = {each.id for each in content.criteria}
        applying = (participation.applying[period] for period in participation.counted_periods)
        if criterion in inside and all(inside & {each.id for each in own} for own in applying):
            return content.id
    return None
