"""The award, bonus, penalty and points of a criterion, content or covenant, with their caps and tie-breakers.

All amounts here are formulas. A node passes four *scores* upward: its *points*, its two *sides* (the points without any
penalty, and without any bonus), and its *award* (the points with neither). A floor, a ceiling, rounding or a mean does
the same to each of the four. A cap on bonuses limits what bonuses add to the points, and one on penalties what
penalties take. Each of these steps rises with all four scores, so no nesting of them turns a gain into a loss.

The node's *bonus* and *penalty* are the amounts that a result shows and a tie-breaker compares. They can be more than
what they changed: 2 points with a bonus of 1 and a penalty of 5 stop at a floor of 0, with or without that bonus.

Arithmetic, accounts, checks and scenarios read `CAPS` and `TIE_BREAKERS`. src/README.md lists what else a new
entry needs.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from fractions import Fraction
from typing import NamedTuple

from attrs import evolve, field, frozen

from covenant_rules._common.frozen import FrozenDict
from covenant_rules._engine.formula import tree
from covenant_rules._engine.formula.interval import Interval
from covenant_rules._engine.formula.tree import ONE, ZERO, Node


class Sides(NamedTuple):
    """The formulas of some points without their penalty, and without their bonus."""

    with_bonus: Node
    with_penalty: Node


@frozen
class Parts:
    """The formulas of a criterion, content or covenant: award, bonus, penalty, points, and whether it applies.

    *points* is a formula of its own in which each cap occurs once, which keeps its range narrow. The sides follow
    from the award, bonus and penalty until rounding, a floor, a ceiling or `net` acts. Then they are *kept_sides*.
    """

    award: Node
    bonus: Node = ZERO
    penalty: Node = ZERO
    points: Node = field()
    applies: Node = ONE
    kept_sides: Sides | None = None

    @points.default
    def _sum(self) -> Node:
        return tree.subtract(tree.add(self.award, self.bonus), self.penalty)

    @property
    def numbers(self) -> tuple[Node, Node, Node, Node]:
        """Award, bonus, penalty and points."""
        return (self.award, self.bonus, self.penalty, self.points)

    @property
    def sides(self) -> Sides:
        """The points without the penalty, and without the bonus."""
        if self.kept_sides is not None:
            return self.kept_sides
        if self.penalty == ZERO:
            return Sides(self.points, self.award)
        if self.bonus == ZERO:
            return Sides(self.award, self.points)
        return Sides(tree.add(self.award, self.bonus), tree.subtract(self.award, self.penalty))


@frozen
class Limits:
    """The caps of a criterion, content or covenant, in points; None where there is none.

    *bonus* and *penalty* limit the sums of bonuses and penalties, *net_low* and *net_high* their
    difference, *floor* and *ceiling* the points of the node. A name with an underscore is written as
    two keys in a covenant: `net: {low: …}`.
    """

    bonus: Fraction | None = None
    penalty: Fraction | None = None
    net_low: Fraction | None = None
    net_high: Fraction | None = None
    floor: Fraction | None = None
    ceiling: Fraction | None = None

    def __iter__(self) -> Iterator[tuple[str, Fraction]]:
        """Yield the caps that there are, by name, in the order in which they apply."""
        if self is NO_LIMITS:
            return
        for name in CAPS:
            cap: Fraction | None = getattr(self, name)
            if cap is not None:
                yield name, cap

    @property
    def on_amounts(self) -> Limits:
        """The caps that limit bonuses or penalties, without the floor and the ceiling."""
        return evolve(self, floor=None, ceiling=None)


NO_LIMITS = Limits()
ANYTHING = Interval(None, None)
GAIN, LOSS = Interval(Fraction(0), None), Interval(None, Fraction(0))


@frozen
class Cap:
    """One kind of cap, such as that on bonuses, with the way in which it changes the points.

    Attributes:
        apply: the parts of a node after the cap.
        limited: the number that it limits.
        lowest: whether it is a least value, not a greatest.
        allowed: the values that a covenant may give it.
        promised: whether units read it as what they may earn, so that one out of reach misleads.
    """

    apply: Callable[[Parts, Node], Parts]
    limited: Callable[[Parts], Node]
    allowed: Interval = ANYTHING
    lowest: bool = False
    promised: bool = False


def _bonus(parts: Parts, cap: Node) -> Parts:
    """Let the bonuses add at most *cap*."""
    award, bonus, penalty, points = parts.numbers
    sides = parts.kept_sides
    if sides is None:
        most = tree.subtract(tree.add(award, cap), penalty)
    else:
        most = tree.add(sides.with_penalty, cap)
        sides = Sides(tree.minimum(sides.with_bonus, tree.add(award, cap)), sides.with_penalty)
    points = tree.minimum(points, most)
    return Parts(award, tree.minimum(bonus, cap), penalty, points, parts.applies, sides)


def _penalty(parts: Parts, cap: Node) -> Parts:
    """Let the penalties take at most *cap*."""
    award, bonus, penalty, points = parts.numbers
    sides = parts.kept_sides
    if sides is None:
        least = tree.subtract(tree.add(award, bonus), cap)
    else:
        least = tree.subtract(sides.with_bonus, cap)
        sides = Sides(sides.with_bonus, tree.maximum(sides.with_penalty, tree.subtract(award, cap)))
    points = tree.maximum(points, least)
    return Parts(award, bonus, tree.minimum(penalty, cap), points, parts.applies, sides)


def _net(parts: Parts) -> Node:
    return tree.subtract(parts.bonus, parts.penalty)


def _net_high(parts: Parts, cap: Node) -> Parts:
    """Keep the points at most *cap* above the award. The excess comes off the bonus that is shown."""
    award, bonus, penalty, points = parts.numbers
    with_bonus, with_penalty = parts.sides
    most = tree.add(award, cap)
    bonus = tree.minimum(bonus, tree.add(penalty, cap))
    sides = Sides(tree.minimum(with_bonus, most), with_penalty)
    return Parts(award, bonus, penalty, tree.minimum(points, most), parts.applies, sides)


def _net_low(parts: Parts, cap: Node) -> Parts:
    """Keep the points from falling below the award plus *cap*, which is 0 or negative, and show less penalty."""
    award, bonus, penalty, points = parts.numbers
    with_bonus, with_penalty = parts.sides
    least = tree.add(award, cap)
    penalty = tree.minimum(penalty, tree.subtract(bonus, cap))
    sides = Sides(with_bonus, tree.maximum(with_penalty, least))
    return Parts(award, bonus, penalty, tree.maximum(points, least), parts.applies, sides)


def _ceiling(parts: Parts, cap: Node) -> Parts:
    """Lower all four scores to the ceiling *cap*. The excess comes off the bonus that is shown."""
    award, bonus, penalty, points = parts.numbers
    room = tree.maximum(tree.subtract(tree.add(cap, penalty), award), ZERO)
    sides = Sides(*(tree.minimum(side, cap) for side in parts.sides))
    award, points = tree.minimum(award, cap), tree.minimum(points, cap)
    return Parts(award, tree.minimum(bonus, room), penalty, points, parts.applies, sides)


def _floor(parts: Parts, cap: Node) -> Parts:
    """Raise all four scores to the floor *cap*. The shortfall comes off the penalty that is shown."""
    award, bonus, penalty, points = parts.numbers
    room = tree.maximum(tree.subtract(tree.add(award, bonus), cap), ZERO)
    sides = Sides(*(tree.maximum(side, cap) for side in parts.sides))
    award, points = tree.maximum(award, cap), tree.maximum(points, cap)
    return Parts(award, bonus, tree.minimum(penalty, room), points, parts.applies, sides)


# In the order in which they apply.
CAPS: Mapping[str, Cap] = FrozenDict(
    {
        "bonus": Cap(_bonus, lambda parts: parts.bonus, GAIN, promised=True),
        "penalty": Cap(_penalty, lambda parts: parts.penalty, GAIN),
        "net_high": Cap(_net_high, _net, GAIN, promised=True),
        "net_low": Cap(_net_low, _net, LOSS, lowest=True),
        "ceiling": Cap(_ceiling, lambda parts: parts.points, promised=True),
        "floor": Cap(_floor, lambda parts: parts.points, lowest=True),
    }
)
# The caps under which a bonus or a penalty may change the points by less than its amount.
ABSORBING_CAPS = frozenset(["net_high", "net_low", "ceiling", "floor"])


# What may decide between equal totals, of the covenant or of one of its nodes; more of it is better. So may a
# measure, whose highest or lowest value is better.
MEASURE_TIE_BREAKERS = ("highest", "lowest")
TIE_BREAKERS: Mapping[str, Callable[[Parts], Node]] = FrozenDict(
    {
        "points": lambda parts: parts.points,
        "bonus": lambda parts: parts.bonus,
        "penalty": lambda parts: tree.subtract(ZERO, parts.penalty),
    }
)
