"""How earlier releases capped and rounded points. Only the replay of an old record comes here.

A floor, a ceiling or `net` charged what it cut to one of bonus and penalty, and passed the other upward whole.
"""

from __future__ import annotations

from fractions import Fraction

from attrs import evolve

from covenant_rules._common.semantics import undone
from covenant_rules._engine.formula import tree
from covenant_rules._engine.formula.ranges import range_of
from covenant_rules._engine.formula.rounding import RoundingMode, round_exact
from covenant_rules._engine.formula.tree import Node
from covenant_rules._engine.model.caps import CAPS, Parts, Sides


def formerly_capped(name: str, parts: Parts, cap: Node) -> Parts:
    """Return *parts* after the cap *name*. Its points, bonus and penalty are today's, and its award and sides not."""
    capped = CAPS[name].apply(parts, cap)
    award, bonus, penalty, _ = parts.numbers
    with_bonus, with_penalty = parts.sides
    match name:
        case "net_high":
            with_bonus = tree.minimum(with_bonus, tree.add(award, tree.add(penalty, cap)))
        case "net_low":
            least = tree.subtract(award, tree.subtract(bonus, cap))
            with_penalty = tree.maximum(with_penalty, least)
        case "ceiling":
            most = tree.add(cap, penalty)
            award = tree.minimum(award, most)
            with_bonus = tree.minimum(with_bonus, most)
            with_penalty = tree.minimum(with_penalty, cap)
        case "floor":
            least = tree.subtract(cap, bonus)
            award = tree.maximum(award, least)
            with_bonus = tree.maximum(with_bonus, cap)
            with_penalty = tree.maximum(with_penalty, least)
        case _:  # a cap on bonuses or on penalties has not changed
            return capped
    # Only rounded points kept their sides.
    sides = None if parts.kept_sides is None else Sides(with_bonus, with_penalty)
    return evolve(capped, award=award, kept_sides=sides)


def formerly_rounded(parts: Parts, points: Node, decimals: int) -> Parts:
    """Return *parts* with the rounded *points*, where what rounding gave or took counts as part of the award."""
    award = tree.subtract(tree.add(points, parts.penalty), parts.bonus)
    # Still older records had no clamp, and must get their wider ranges again.
    if not undone("rounded-ranges-narrower"):
        award = _clamped_to_former_range(award, parts.award, decimals)
    return evolve(parts, award=award, points=points)


def _clamped_to_former_range(award: Node, before: Node, decimals: int) -> Node:
    """Return the rounded *award*, clamped to within one rounding step of the range that it had *before*.

    The clamp changes no value. It only keeps the computed range of the total narrow while figures are missing.
    """
    limit = range_of(before)
    step = Fraction(1, 10**decimals)
    if limit.low is not None:
        least = round_exact(limit.low, decimals, RoundingMode.FLOOR) - step
        award = tree.maximum(award, tree.constant(least))
    if limit.high is not None:
        most = round_exact(limit.high, decimals, RoundingMode.CEILING) + step
        award = tree.minimum(award, tree.constant(most))
    return award
