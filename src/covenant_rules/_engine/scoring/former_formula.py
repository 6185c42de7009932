"""How earlier releases rounded points. Only the replay of an old record comes here."""

from __future__ import annotations

from fractions import Fraction

from attrs import evolve

from covenant_rules._common.semantics import undone
from covenant_rules._engine.formula import tree
from covenant_rules._engine.formula.ranges import range_of
from covenant_rules._engine.formula.rounding import RoundingMode, round_exact
from covenant_rules._engine.formula.tree import Node
from covenant_rules._engine.model.caps import Parts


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
