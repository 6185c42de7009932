"""The award, bonus, penalty and points of a criterion, content or covenant, with their caps and tie-breakers.

All amounts here are formulas: points = award + bonus - penalty, where the *award* is what the scoring lines earn.
A cap changes the points, and also the part that it cuts. Rounding breaks that equation, so rounded points keep their
*sides* too: `with_bonus` is the points without the penalty, and `with_penalty` those without the bonus.
Each cap has one function for the parts and one for the sides.

Arithmetic, accounts, checks and scenarios read `CAPS` and `TIE_BREAKERS`. src/README.md lists what else a new
entry needs.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from fractions import Fraction
from typing import NamedTuple

from attrs import field, frozen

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

    *points* is a formula of its own in which each cap occurs once, which keeps its range narrow. After rounding,
    *rounded* keeps its sides, and a cap of a higher level starts from those.
    """

    award: Node
    bonus: Node = ZERO
    penalty: Node = ZERO
    points: Node = field()
    applies: Node = ONE
    rounded: Sides | None = None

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
        if self.rounded is not None:
            return self.rounded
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


NO_LIMITS = Limits()
ANYTHING = Interval(None, None)
GAIN, LOSS = Interval(Fraction(0), None), Interval(None, Fraction(0))
Numbers = tuple[Node, Node, Node, Node]


@frozen
class Cap:
    """One kind of cap, such as that on bonuses, with the way in which it changes the points.

    Attributes:
        apply: the numbers of a node after the cap; what it takes comes off the part that caused it.
        limited: the number that it limits.
        lowest: whether it is a least value, not a greatest.
        allowed: the values that a covenant may give it.
        promised: whether units read it as what they may earn, so that one out of reach misleads.
        sides: the rounded sides of a node after the cap, where it changes them.
    """

    apply: Callable[[Parts, Node], Numbers]
    limited: Callable[[Parts], Node]
    allowed: Interval = ANYTHING
    lowest: bool = False
    promised: bool = False
    sides: Callable[[Parts, Node], Sides] | None = None


def _bonus(parts: Parts, cap: Node) -> Numbers:
    """Return award, bonus, penalty and points with the bonus limited to *cap*."""
    award, bonus, penalty, points = parts.numbers
    most = tree.subtract(tree.add(award, cap), penalty)
    if parts.rounded is not None:  # start from the rounded points without the bonus
        most = tree.add(parts.rounded.with_penalty, cap)
    return award, tree.minimum(bonus, cap), penalty, tree.minimum(points, most)


def _bonus_sides(parts: Parts, cap: Node) -> Sides:
    with_bonus, with_penalty = parts.sides
    return Sides(tree.minimum(with_bonus, tree.add(parts.award, cap)), with_penalty)


def _penalty(parts: Parts, cap: Node) -> Numbers:
    """Return award, bonus, penalty and points with the penalty limited to *cap*."""
    award, bonus, penalty, points = parts.numbers
    least = tree.subtract(tree.add(award, bonus), cap)
    if parts.rounded is not None:  # start from the rounded points without the penalty
        least = tree.subtract(parts.rounded.with_bonus, cap)
    return award, bonus, tree.minimum(penalty, cap), tree.maximum(points, least)


def _penalty_sides(parts: Parts, cap: Node) -> Sides:
    with_bonus, with_penalty = parts.sides
    return Sides(with_bonus, tree.maximum(with_penalty, tree.subtract(parts.award, cap)))


def _net(parts: Parts) -> Node:
    return tree.subtract(parts.bonus, parts.penalty)


def _net_high(parts: Parts, cap: Node) -> Numbers:
    """Limit bonus less penalty to *cap*, by reducing the bonus."""
    award, bonus, penalty, points = parts.numbers
    bonus = tree.minimum(bonus, tree.add(penalty, cap))
    return award, bonus, penalty, tree.minimum(points, tree.add(award, cap))


def _net_high_sides(parts: Parts, cap: Node) -> Sides:
    return _bonus_sides(parts, tree.add(parts.penalty, cap))


def _net_low(parts: Parts, cap: Node) -> Numbers:
    """Keep bonus less penalty from falling below *cap*, which is 0 or negative, by reducing the penalty."""
    award, bonus, penalty, points = parts.numbers
    penalty = tree.minimum(penalty, tree.subtract(bonus, cap))
    return award, bonus, penalty, tree.maximum(points, tree.add(award, cap))


def _net_low_sides(parts: Parts, cap: Node) -> Sides:
    return _penalty_sides(parts, tree.subtract(parts.bonus, cap))


def _ceiling(parts: Parts, cap: Node) -> Numbers:
    """Lower the points to the ceiling *cap*: first reduce the bonus, then the points of the scoring lines."""
    award, bonus, penalty, points = parts.numbers
    most = tree.add(cap, penalty)
    room = tree.maximum(tree.subtract(most, award), ZERO)
    award, bonus = tree.minimum(award, most), tree.minimum(bonus, room)
    return award, bonus, penalty, tree.minimum(points, cap)


def _ceiling_sides(parts: Parts, cap: Node) -> Sides:
    with_bonus, with_penalty = parts.sides
    most = tree.add(cap, parts.penalty)
    return Sides(tree.minimum(with_bonus, most), tree.minimum(with_penalty, cap))


def _floor(parts: Parts, cap: Node) -> Numbers:
    """Raise the points to the floor *cap*: first reduce the penalty, then raise the points of the scoring lines."""
    award, bonus, penalty, points = parts.numbers
    room = tree.maximum(tree.subtract(tree.add(award, bonus), cap), ZERO)
    award = tree.maximum(award, tree.subtract(cap, bonus))
    return award, bonus, tree.minimum(penalty, room), tree.maximum(points, cap)


def _floor_sides(parts: Parts, cap: Node) -> Sides:
    with_bonus, with_penalty = parts.sides
    least = tree.subtract(cap, parts.bonus)
    return Sides(tree.maximum(with_bonus, cap), tree.maximum(with_penalty, least))


# In the order in which they apply.
CAPS: Mapping[str, Cap] = FrozenDict(
    {
        "bonus": Cap(_bonus, lambda parts: parts.bonus, GAIN, promised=True, sides=_bonus_sides),
        "penalty": Cap(_penalty, lambda parts: parts.penalty, GAIN, sides=_penalty_sides),
        "net_high": Cap(_net_high, _net, GAIN, promised=True, sides=_net_high_sides),
        "net_low": Cap(_net_low, _net, LOSS, lowest=True, sides=_net_low_sides),
        "ceiling": Cap(_ceiling, lambda parts: parts.points, promised=True, sides=_ceiling_sides),
        "floor": Cap(_floor, lambda parts: parts.points, lowest=True, sides=_floor_sides),
    }
)


def apply_caps_stepwise(parts: Parts, limits: Limits) -> Iterator[tuple[str, Parts]]:
    """Yield *parts* after each cap of *limits*, with the name of the cap."""
    for name, cap in limits:
        kind = CAPS[name]
        award, bonus, penalty, points = kind.apply(parts, tree.amount(cap))
        rounded = parts.rounded
        if rounded is not None and kind.sides is not None:
            rounded = kind.sides(parts, tree.amount(cap))
        parts = Parts(award, bonus, penalty, points, parts.applies, rounded)
        yield name, parts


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
