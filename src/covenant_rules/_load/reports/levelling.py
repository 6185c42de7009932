"""Whether the total follows one number of points for a year whose periods differ.

Such a number *levels* the periods, since it counts in each of them, and limits act on each period alone. Half-years
of 10 - 6 and 10 count 8 and 10 under a cap of 2 on penalties. A raise of their mean from 7 to 7.1 would make that
8 and 7.1, and so lower the total.
"""

from __future__ import annotations

from collections.abc import Sequence
from fractions import Fraction

from covenant_rules._common.diagnostics import Diagnostic, SpecError, diagnostic
from covenant_rules._engine.compiled.switches import id_at_period
from covenant_rules._engine.formula.interval import Interval, hull
from covenant_rules._engine.model.terms import Stage
from covenant_rules._engine.scoring.cards import unit_totals
from covenant_rules._engine.scoring.evidence import UnitEvidence
from covenant_rules._engine.scoring.node_weights import weight_in_total
from covenant_rules._engine.scoring.underlying_points import (
    as_counted,
    mean_points,
    points_in_period,
)
from covenant_rules._load.reports.covers import Key

TOTAL_DOES_NOT_FOLLOW = "E543"
NO_CHANGE = Interval.of(0, 0)


def check_levelling(
    key: str,
    points: Fraction,
    periods: Sequence[str | None],
    *,
    before: UnitEvidence,
    after: UnitEvidence,
) -> Diagnostic | None:
    """Refuse the row *key* if its *points* in *periods* move the total the other way, or further than they can explain.

    *before* is the unit's evidence without the row, and *after* with it. While figures are missing, the row is refused
    only if the total goes wrong whatever they will be.
    """
    node = Key.of(key).name
    earned = [points_in_period(before, node, period, as_counted) for period in periods]
    changes = [Interval.point(points) - each for each in earned]
    is_raise_in_all = all(change.low is not None and change.low >= 0 for change in changes)
    is_cut_in_all = all(change.high is not None and change.high <= 0 for change in changes)
    if is_raise_in_all or is_cut_in_all or len(set(earned)) == 1:
        return None  # no period gains at the cost of another
    try:
        old, new = (unit_totals(evidence).unrounded for evidence in (before, after))
    except SpecError:  # a figure between two bands gives no total to compare with
        return None
    change = Interval.point(points) - mean_points(before, node, periods, as_counted)
    if (new - old - _possible_moves(after, node, periods, change)).contains(Fraction(0)):
        return None
    return diagnostic(
        TOTAL_DOES_NOT_FOLLOW,
        unit=before.report.unit,
        row=key,
        value=points,
        old=old if old.exact is None else old.exact,
        new=new if new.exact is None else new.exact,
        example=id_at_period(key, periods[0]),
    )


def _possible_moves(
    evidence: UnitEvidence, node: str, periods: Sequence[str | None], change: Interval
) -> Interval:
    """Return by how much a *change* of a node's mean can move the total, whichever of the *periods* it is meant for."""
    moves = hull([NO_CHANGE, change * weight_in_total(evidence, node, periods)])
    covenant = evidence.shared_covenant
    if covenant.rounding.at not in (Stage.CONTENT, Stage.PERIOD):
        return moves
    # The least change of a criterion can tip its content, or a period's total, over a step of the rounding.
    step = Fraction(1, 10**covenant.rounding.decimals)
    steps = Interval.of(0 if moves.low == 0 else -step, 0 if moves.high == 0 else step)
    if covenant.rounding.at is Stage.PERIOD:
        return moves + steps
    for content in covenant.contents:
        if any(criterion.id == node for criterion in content.criteria):
            moves += steps * weight_in_total(evidence, content.id, periods)
    return moves
