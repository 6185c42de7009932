"""The conditions of a rule's cases, as data: a figure in a band, two figures compared, or several joined.

A figure here may be any node of a formula: a measure (a `Symbol`), or arithmetic over measures (an `Apply`).
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from enum import StrEnum
from fractions import Fraction
from typing import TypeGuard

from attrs import frozen

from covenant_rules._common.frozen import FrozenDict
from covenant_rules._engine.compiled.printed_numbers import has_named_values
from covenant_rules._engine.formula import tree
from covenant_rules._engine.formula.decimals import decimals_of
from covenant_rules._engine.formula.quantity import ANY, UNITS_IN_WORDS, Quantity, Unit
from covenant_rules._engine.formula.ranges import range_of
from covenant_rules._engine.formula.table import Band
from covenant_rules._engine.formula.tree import CONDITIONS, Apply, Constant, Node, Op, Symbol

PERCENT = Quantity(Unit.PERCENT, decimals=None)
DAYS = Quantity(Unit.DAY)
HUNDRED = Constant(Fraction(100))
TALLY = "tally"  # the data of a sum of conditions, which counts those that hold
# A date is the number of its day, and this one is about the year 1000. A constant has no unit,
# so beside a date a smaller one is taken for a count of days, and a larger one for a date.
FIRST_DAY = 365_000


class Side(StrEnum):
    """How a figure compares with another; the values are keys of the catalogue."""

    AT_LEAST = "from"
    ABOVE = "above"
    AT_MOST = "to"
    BELOW = "below"
    EQUAL = "equal"

    def band(self, limit: Fraction) -> Band:
        """Return the values on this side of *limit*."""
        if self is Side.EQUAL:
            return Band(limit, limit)
        if self in (Side.AT_LEAST, Side.ABOVE):
            return Band(low=limit, with_low=self is Side.AT_LEAST)
        return Band(high=limit, with_high=self is Side.AT_MOST)


_OPPOSITE: Mapping[Side, Side] = FrozenDict(
    {
        Side.AT_LEAST: Side.BELOW,
        Side.ABOVE: Side.AT_MOST,
        Side.AT_MOST: Side.ABOVE,
        Side.BELOW: Side.AT_LEAST,
    }
)
_MIRRORED: Mapping[Side, Side] = FrozenDict(
    {
        Side.AT_LEAST: Side.AT_MOST,
        Side.ABOVE: Side.BELOW,
        Side.AT_MOST: Side.AT_LEAST,
        Side.BELOW: Side.ABOVE,
        Side.EQUAL: Side.EQUAL,
    }
)
_SIDES: Mapping[Op, Side] = FrozenDict(
    {Op.AT_LEAST: Side.AT_LEAST, Op.MORE: Side.ABOVE, Op.EQUAL: Side.EQUAL}
)


@frozen
class InBand:
    """The condition that a figure lies in a band."""

    figure: Node
    band: Band

    @property
    def operands(self) -> tuple[Node, ...]:
        """The formulas that it compares."""
        return (self.figure,)


@frozen
class FigureComparison:
    """The condition that a figure lies on one side of another, such as a plan."""

    figure: Node
    side: Side
    other: Node

    @property
    def operands(self) -> tuple[Node, ...]:
        """The formulas that it compares."""
        return (self.figure, self.other)

    def mirrored(self) -> FigureComparison:
        """Return the same condition with its figures swapped: `a >= b` becomes `b <= a`."""
        return FigureComparison(self.other, _MIRRORED[self.side], self.figure)


@frozen
class Joined:
    """The condition that all *members* hold if *is_all*, and otherwise that at least one does."""

    members: tuple[Condition, ...]
    is_all: bool


Condition = InBand | FigureComparison | Joined
ALWAYS = Joined((), is_all=True)
NEVER = Joined((), is_all=False)


def compared(figure: Node, side: Side, other: Node) -> Condition:
    """Return the condition that *figure* lies on a *side* of *other*."""
    if isinstance(other, Constant):
        return in_band(figure, side.band(other.value))
    return FigureComparison(figure, side, other)


def in_band(figure: Node, band: Band) -> Condition:
    """Return the condition that *figure* lies in *band*, or `ALWAYS` or `NEVER` if its possible values decide that.

    For a rate from 0 to 100, `>= 0` is `ALWAYS` and `> 100` is `NEVER`.
    """
    if isinstance(figure, Symbol):
        quantity = figure.quantity
    elif is_tally(figure):
        quantity = quantity_of(figure)
    else:
        limits = range_of(figure)
        # A computed figure declares no values, so they follow from its formula.
        quantity = Quantity(Unit.ANY, limits.low, limits.high, decimals_of(figure))
    # A few values at and around the ends of the band stand for all that the figure can have.
    samples = filter(quantity.range.contains, quantity.probes(band.limits))
    answers = set(map(band.holds, samples))
    if True not in answers:
        return NEVER
    if False not in answers:
        return ALWAYS
    return InBand(figure, band)


def joined(conditions: Iterable[Condition], *, is_all: bool) -> Condition:
    """Return *conditions* joined by "and" if *is_all*, else by "or", without repeats.

    Under "and", the bands of one figure are merged: `x >= 80` and `x < 90` give `x` in `80 ..< 90`.
    """
    # A band that may be merged is kept under its figure, any other condition under itself.
    members: dict[object, Condition] = {}
    for condition in _flattened(conditions, is_all=is_all):
        member = condition
        key: object = condition
        if is_all and isinstance(condition, InBand):
            key = condition.figure
            earlier = members.get(key)
            if isinstance(earlier, InBand):
                overlap, _rest = earlier.band._split(condition.band)  # noqa: SLF001  (Band is public, this is not)
                member = NEVER if overlap is None else in_band(condition.figure, overlap)
        # Flattening drops ALWAYS from "and" and NEVER from "or". The other one decides the whole.
        if member in (ALWAYS, NEVER):
            return member
        members[key] = member
    if len(members) == 1:
        return next(iter(members.values()))
    return Joined(tuple(members.values()), is_all)


def _flattened(conditions: Iterable[Condition], *, is_all: bool) -> Iterator[Condition]:
    for condition in conditions:
        if isinstance(condition, Joined) and condition.is_all == is_all:
            yield from condition.members
        else:
            yield condition


def negated(condition: Condition) -> Condition:
    """Return the condition that holds exactly where *condition* does not."""
    match condition:
        case Joined(members, is_all):
            return joined(map(negated, members), is_all=not is_all)
        case FigureComparison(figure, Side.EQUAL, other):
            sides = (FigureComparison(figure, side, other) for side in (Side.BELOW, Side.ABOVE))
            return joined(sides, is_all=False)
        case FigureComparison(figure, side, other):
            return FigureComparison(figure, _OPPOSITE[side], other)
    # It is a band: outside `80 ..< 90` lie `< 80` and `>= 90`.
    band = condition.band
    outside = []
    if band.low is not None:
        outside.append(Band(high=band.low, with_high=not band.with_low))
    if band.high is not None:
        outside.append(Band(low=band.high, with_low=not band.with_high))
    return joined((in_band(condition.figure, rest) for rest in outside), is_all=False)


def condition_of(node: Node) -> Condition:
    """Return the condition that *node* is true, which in a formula means not zero.

    A constant is moved to the right: `90 >= x` gives `x` in the band `<= 90`.
    """
    if not isinstance(node, Apply) or node.op not in CONDITIONS:
        return negated(compared(node, Side.EQUAL, tree.ZERO))
    if node.op is Op.NOT:
        return negated(condition_of(node.args[0]))
    if node.op in (Op.ALL, Op.ANY):
        return joined(map(condition_of, node.args), is_all=node.op is Op.ALL)
    figure, other = node.args
    side = _SIDES[node.op]
    if isinstance(figure, Constant):
        figure, other = other, figure
        side = _MIRRORED[side]
    return compared(figure, side, other)


def simple_parts(condition: Condition) -> Iterator[InBand | FigureComparison]:
    """Yield the comparisons that *condition* is made of."""
    if isinstance(condition, Joined):
        for member in condition.members:
            yield from simple_parts(member)
    else:
        yield condition


def banded_figure(conditions: Iterable[Condition]) -> Node | None:
    """Return the figure of which all *conditions* are bands, or None if they ask anything else."""
    tests = (test for condition in conditions for test in simple_parts(condition))
    figures = {test.figure if isinstance(test, InBand) else None for test in tests}
    return figures.pop() if len(figures) == 1 else None


def lists_levels(condition: Joined) -> bool:
    """Return whether *condition* only says that one figure has one of several levels."""
    if condition.is_all or any(isinstance(member, Joined) for member in condition.members):
        return False
    figure = banded_figure([condition])
    return figure is not None and has_named_values(quantity_of(figure))


def is_tally(node: Node) -> TypeGuard[Apply]:
    """Say whether *node* counts how many of some conditions hold."""
    return isinstance(node, Apply) and node.data == TALLY


def value_of(node: Node, known: dict[Node, Fraction]) -> Fraction:
    """Return the value of *node*. *known* must hold that of each symbol; computed values are cached in it."""
    if isinstance(node, Constant):
        return node.value
    if node not in known:
        assert isinstance(node, Apply)
        known[node] = tree.compute(node.op, [value_of(arg, known) for arg in node.args], node.data)
    return known[node]


def condition_holds(condition: Condition, known: dict[Node, Fraction]) -> bool:
    """Return whether *condition* holds for the *known* values."""
    if isinstance(condition, Joined):
        answers = (condition_holds(member, known) for member in condition.members)
        return all(answers) if condition.is_all else any(answers)
    value = value_of(condition.figure, known)
    if isinstance(condition, InBand):
        return condition.band.holds(value)
    return condition.side.band(value_of(condition.other, known)).holds(value)


def is_day(node: Node) -> bool:
    """Return whether the value of *node* is a date."""
    return quantity_of(node).unit is Unit.DATE


def quantity_of(node: Node, beside: Quantity = ANY) -> Quantity:
    """Return the quantity in which the values of *node* are written, or `ANY` if it has no clear unit.

    A constant takes the quantity of the figure that it stands *beside*, and a measure has its own.
    A sum, a difference, a minimum or a maximum keeps the unit that its figures share, except that:

    - a date minus a date is in days, and anything else with a date in it is a date;
    - levels and yes-or-no answers give `ANY`;
    - a difference of per cents is in percentage points.
    """
    if isinstance(node, Constant):
        # Dates are numbered from the year 1, so a small number, as in `deadline + 5`, is a count of days.
        is_days = beside.unit is Unit.DATE and node.value < FIRST_DAY
        return DAYS if is_days else beside
    if isinstance(node, Symbol):
        return node.quantity
    if node.data == TALLY:
        return Quantity(Unit.COUNT, Fraction(0), Fraction(len(node.args)), 0)
    if node.op not in (Op.ADD, Op.SUBTRACT, Op.MINIMUM, Op.MAXIMUM):
        return ANY
    quantities = [quantity_of(arg) for arg in node.args if not isinstance(arg, Constant)]
    dates = [quantity for quantity in quantities if quantity.unit is Unit.DATE]
    if dates and node.op is Op.SUBTRACT:
        subtracted = quantity_of(node.args[1], dates[0])
        return DAYS if subtracted.unit is Unit.DATE else dates[0]
    if dates:
        return dates[0]
    units = {quantity.unit for quantity in quantities}
    if len(units) != 1 or not units.isdisjoint(UNITS_IN_WORDS):
        return ANY
    if units == {Unit.PERCENT} and node.op is Op.SUBTRACT:
        return Quantity(Unit.PERCENTAGE_POINT, decimals=None)
    return Quantity(units.pop(), decimals=None)
