"""What follows from a premise: which cases can still occur, and which values a formula can still take.

Unlike `_engine/formula/facts.py`, this knows the decimals of the measures: a count above 0 is at least 1.
"""

from __future__ import annotations

from collections.abc import Callable
from fractions import Fraction
from itertools import combinations, product
from math import ceil, floor, prod

from attrs import evolve

from covenant_rules._engine.formula import tree
from covenant_rules._engine.formula.decimals import decimals_of
from covenant_rules._engine.formula.ranges import range_of
from covenant_rules._engine.formula.table import Band
from covenant_rules._engine.formula.tree import ZERO, Apply, Constant, Node, Op
from covenant_rules._explain.rules.conditions import (
    ALWAYS,
    NEVER,
    Condition,
    FigureComparison,
    InBand,
    Joined,
    Side,
    condition_of,
    joined,
    negated,
)

MOST_ALTERNATIVES = 16


def both(*conditions: Condition) -> Condition:
    """Return the condition that all *conditions* hold."""
    return joined(conditions, is_all=True)


def alternatives(
    condition: Condition, stays_whole: Callable[[Joined], bool] | None = None
) -> list[Condition]:
    """Return the ways in which *condition* can hold: `a and (b or c)` gives `a and b` and `a and c`.

    A condition with too many ways is not taken apart, nor is one that *stays_whole*.
    """
    if not isinstance(condition, Joined) or (stays_whole and stays_whole(condition)):
        return [condition]
    by_member = [alternatives(member, stays_whole) for member in condition.members]
    if not condition.is_all:
        return [way for ways in by_member for way in ways]
    if prod(map(len, by_member)) > MOST_ALTERNATIVES:
        return [condition]
    combined = (both(*ways) for ways in product(*by_member))
    return [way for way in combined if way != NEVER]


def excludes(premise: Condition, condition: Condition) -> bool:
    """Say whether *condition* surely fails where *premise* holds."""
    return all(map(_compares_both_ways, alternatives(both(premise, condition))))


def _compares_both_ways(condition: Condition) -> bool:
    """Say whether *condition* asks for opposites, such as `a < b` and `b <= a`."""
    tests = [test for test in _required(condition) if isinstance(test, FigureComparison)]
    for first, second in combinations([*tests, *(test.mirrored() for test in tests)], 2):
        is_same_pair = (first.figure, first.other) == (second.figure, second.other)
        if is_same_pair and _signs(first.side).isdisjoint(_signs(second.side)):
            return True
    return False


def _signs(side: Side) -> set[int]:
    return {sign for sign in (-1, 0, 1) if side.band(Fraction(0)).holds(Fraction(sign))}


def _required(condition: Condition) -> tuple[Condition, ...]:
    return condition.members if isinstance(condition, Joined) and condition.is_all else (condition,)


def still_open(condition: Condition, premise: Condition) -> Condition:
    """Return *condition* without the comparisons that *premise* decides."""
    if premise == ALWAYS:
        return condition
    if isinstance(condition, Joined):
        members = (still_open(member, premise) for member in condition.members)
        return joined(members, is_all=condition.is_all)
    if excludes(premise, condition):
        return NEVER
    return ALWAYS if excludes(premise, negated(condition)) else condition


def is_at_least(greater: Node, smaller: Node, premise: Condition = ALWAYS) -> bool:
    """Say whether *greater* is surely no less than *smaller* where *premise* holds."""
    lowest = range_of(_held(tree.subtract(greater, smaller), premise)).low
    return lowest is not None and lowest >= 0


def _held(node: Node, premise: Condition) -> Node:
    """Return *node* with what *premise* says written into it as limits, so that its range shows them."""
    held = node
    if isinstance(node, Apply) and node.op is Op.WHEN:
        test, then, otherwise = node.args
        condition = condition_of(test)
        then = _held(then, both(premise, condition))
        held = tree.when(test, then, _held(otherwise, both(premise, negated(condition))))
    elif isinstance(node, Apply):
        held = Apply(node.op, tuple(_held(arg, premise) for arg in node.args), node.data)
    match node:
        case Apply(
            Op.SUBTRACT, (start, Apply(Op.MINIMUM, ends)) | (Apply(Op.MAXIMUM, ends), start)
        ):
            if start in ends:  # ranges cannot see that `due - min(done, due)` is never negative
                held = tree.maximum(held, ZERO)
    for required in _required(premise):
        if isinstance(required, InBand) and required.figure == node:
            band = whole_numbers_of(required.band) if decimals_of(node) == 0 else required.band
            if band.low is not None:
                held = tree.maximum(held, Constant(band.low))
            held = tree.at_most(held, band.high)
        elif isinstance(required, FigureComparison) and node == _surplus(required):
            held = tree.maximum(held, ZERO)
    return held


def _surplus(test: FigureComparison) -> Node:
    """Return the greater side of *test* less the smaller."""
    if test.side in (Side.AT_MOST, Side.BELOW):
        test = test.mirrored()
    return Apply(Op.SUBTRACT, (test.figure, test.other))


def whole_numbers_of(band: Band) -> Band:
    """Return the band from the first to the last whole number in *band*: above 0 and below 3 is 1 to 2."""
    low, high = band.low, band.high
    if low is not None:
        low = Fraction(ceil(low) if band.with_low else floor(low) + 1)
    if high is not None:
        high = Fraction(floor(high) if band.with_high else ceil(high) - 1)
    return evolve(band, low=low, high=high, with_low=True, with_high=True)
