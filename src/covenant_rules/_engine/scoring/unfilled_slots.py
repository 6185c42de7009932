"""The formulas of a slot whose rule the unit has yet to choose."""

from __future__ import annotations

from fractions import Fraction

from covenant_rules._engine.compiled.covenant import Criterion
from covenant_rules._engine.compiled.switches import Role, switch_symbol
from covenant_rules._engine.formula.quantity import POINTS
from covenant_rules._engine.formula.tree import ZERO, Node
from covenant_rules._engine.model.caps import Parts
from covenant_rules._engine.model.terms import Unknown
from covenant_rules._engine.scoring.combining import NOTHING, limited


def unfilled_parts(criterion: Criterion, *, assume_bounded: bool) -> Parts:
    """Return the formulas of an unfilled slot: 0 under `unfilled: zero`, and else variables within its limits."""
    if criterion.slot is None or criterion.slot.unfilled is Unknown.ZERO:
        return NOTHING
    return limited(
        Parts(*slot_variables(criterion, assume_bounded=assume_bounded)), criterion.limits
    )


def slot_variables(criterion: Criterion, *, assume_bounded: bool) -> tuple[Node, Node, Node]:
    """Return the variables for the award, the bonus and the penalty of a slot, or 0 where it allows nothing else.

    A `bounded` slot awards from 0 to its standard points, and has a bonus or penalty only where it has a cap for that.
    In any other slot a unit may register any rule, so the award has no limits, unless the caller assumes them.
    """
    limits = criterion.limits

    def open_amount(name: str, low: Fraction | None, high: Fraction | None) -> Node:
        if low == high == 0:
            return ZERO
        return switch_symbol(Role.SLOT, criterion.id, name, quantity=POINTS.within(low, high))

    nothing = Fraction(0)
    if assume_bounded or (criterion.slot and criterion.slot.bounded):
        award = open_amount("award", nothing, criterion.points)
        bonus = open_amount("bonus", nothing, limits.bonus or nothing)
        penalty = open_amount("penalty", nothing, limits.penalty or nothing)
    else:
        award = open_amount("award", None, None)
        bonus = open_amount("bonus", nothing, limits.bonus)
        penalty = open_amount("penalty", nothing, limits.penalty)
    return award, bonus, penalty
