"""The points that a meeting may agree on for a content or criterion.

It may go beyond the rules, up to twice the greater of the part's standard and its greatest points, and likewise below
zero. A number beyond that is a typing error, such as 85 for 8.5 of 10. A bonus or a penalty counts up to its cap.
One without a cap counts as far as the unit earned it, since the limit of a count says nothing of what is usual.
"""

from __future__ import annotations

from attrs import evolve

from covenant_rules._common.memo import once_per_row
from covenant_rules._engine.compiled.covenant import Covenant, Line
from covenant_rules._engine.compiled.switches import Role, split_variable_name
from covenant_rules._engine.formula.interval import End, Interval, hull
from covenant_rules._engine.formula.tree import symbols
from covenant_rules._engine.scoring.evidence import SWITCH_ON, UnitEvidence
from covenant_rules._engine.scoring.possible_points import points_from_figures
from covenant_rules._engine.scoring.underlying_points import mean_points

LEEWAY = 2


@once_per_row
def always_agreeable(covenant: Covenant, row: str) -> Interval:
    """Return the points that may be agreed for `ID` or `ID@PERIOD`, whatever a unit has earned."""
    formulas = points_from_figures(covenant, row)
    without_exemptions = {}
    unlimited_figures = {}
    for symbol in symbols(*formulas.roots):
        role, _key = split_variable_name(symbol.name)
        if role in (Role.APPLIES, Role.IN_FORCE, Role.PRESENT):
            without_exemptions[symbol.name] = SWITCH_ON
        elif role in (None, Role.TARGET):
            unlimited_figures[symbol.name] = Interval(symbol.quantity.range.low, None)
    (possible,) = formulas.open_ranges.of_results(without_exemptions)
    # Only a cap keeps the points finite if figures and registered targets have no upper limits.
    (capped,) = formulas.open_ranges.of_results(without_exemptions | unlimited_figures)
    standard = covenant.nodes[row.partition("@")[0]].points
    # A row of bonuses or penalties alone has no standard, and is measured by the covenant's largest criterion.
    usual = standard or max(criterion.points for criterion in covenant.criteria) or None
    gain = _greatest(possible.high, usual if capped.high is None else None)
    loss = _greatest((-possible).high, usual if capped.low is None else None)
    return Interval(
        None if loss is None else -LEEWAY * max(standard, loss),
        None if gain is None else LEEWAY * max(standard, gain),
    )


def _greatest(*limits: End) -> End:
    """Return the greatest number within all *limits*; None stands for no limit."""
    return min((limit for limit in limits if limit is not None), default=None)


def agreeable_points(evidence: UnitEvidence, row: str) -> Interval:
    """Return the points that may be agreed for one unit's `ID` or `ID@PERIOD`."""
    node, _, period = row.partition("@")
    report = evidence.report
    others = {name: points for name, points in report.stated.items() if name not in (row, node)}
    trial = UnitEvidence(
        evidence.bloc_evidence, evidence.registration, evolve(report, stated=others)
    )
    periods = [period] if period else evidence.participation.counted_periods
    earned = mean_points(trial, node, periods, _blanks_give_nothing)
    ends = [Interval.point(LEEWAY * end) for end in (earned.low, earned.high) if end is not None]
    return hull([always_agreeable(evidence.shared_covenant, row), *ends])


def _blanks_give_nothing(evidence: UnitEvidence, line: Line, period: str | None) -> bool:
    return bool(evidence.treatments(line, period))
