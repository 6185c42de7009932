"""The worth fold: what every answer is worth, for a formula that rests on one thing.

Between two neighbouring limits such a formula is a straight line. So a few pieces say all of it, and what a
reader is told of a rule, whoever wrote it, is what the rule computes.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from fractions import Fraction
from functools import partial
from itertools import combinations, pairwise

from attrs import evolve, frozen

from covenant_rules.formula.interval import Interval
from covenant_rules.formula.quantity import ANY, IN_WORDS, Quantity, Unit
from covenant_rules.formula.ranges import range_of
from covenant_rules.formula.table import Band, Table
from covenant_rules.formula.tree import (
    Apply,
    Constant,
    Node,
    Op,
    Symbol,
    add,
    arrange,
    constant,
    evaluate,
    multiply,
    rewrite,
    symbols,
)
from covenant_rules.text.diagnostics import SpecError

SHARE = Quantity(Unit.PERCENT, decimals=None)
_COMPARING = (Op.MINIMUM, Op.MAXIMUM, Op.AT_LEAST, Op.MORE, Op.EQUAL)
_ARITHMETIC = (Op.ADD, Op.SUBTRACT, Op.MULTIPLY, Op.DIVIDE, Op.RATIO)
_BENT = (Op.ROUND, Op.ROOT, Op.LOGARITHM)
MOST_STEPS = 12  # a reader gets through


@frozen
class Piece:
    """Some answers and their worth: so many points at *start*, and *slope* for each unit above it."""

    band: Band
    points: Fraction
    slope: Fraction = Fraction(0)
    start: Fraction = Fraction(0)

    def worth(self, answer: Fraction) -> Fraction:
        """Return the points for *answer*."""
        return self.points + self.slope * (answer - self.start)


@frozen
class Worth:
    """What a formula rests on, as a node with the quantity of its answers, and the worth of each."""

    of: Node
    quantity: Quantity
    pieces: tuple[Piece, ...]


def worth(root: Node) -> Worth | None:
    """Return what every answer is worth, least answers first; None where no straight lines say it."""
    found = _subject(root)
    if found is None:
        return None
    of, answer, alone = found
    if isinstance(alone, Apply) and alone.op is Op.TABLE and alone.args == (answer,):
        assert isinstance(alone.data, Table)
        rows = [Piece(row.bands[0], row.points) for row in alone.data.rows]
        if alone.data.otherwise is None:  # as the sheet writes it
            return Worth(of, answer.quantity, tuple(rows))
    try:
        if answer.quantity.unit in IN_WORDS and answer.quantity.unit is not Unit.DATE:
            last = answer.quantity.range.high or Fraction(0)
            answers = [Fraction(number) for number in range(int(last) + 1)]
            pieces = [Piece(Band(one, one), _at(alone, answer, one)) for one in answers]
        else:
            limits = answer.quantity.range
            pieces = [*_joined(alone, answer, sorted(_limits(alone, answer, limits)), limits)]
    except (SpecError, _NotStraight):
        return None
    return Worth(of, answer.quantity, tuple(pieces))


class _NotStraight(Exception):  # noqa: N818  (no error: it ends the search)
    pass


def _subject(root: Node) -> tuple[Node, Symbol, Node] | None:
    """Return the innermost node through which all evidence goes, a symbol for it, and *root* with that symbol.

    A quotient of two measures is read as a per cent.
    """
    every = {*symbols(root)}
    for node in arrange([root]) if every else ():
        below = arrange([node])
        if not every <= {*below} or any(
            isinstance(one, Apply) and one.op not in _ARITHMETIC for one in below
        ):
            continue
        is_share = isinstance(node, Apply) and node.op is Op.RATIO
        limits = range_of(node)
        ends = [
            end if end is None or not is_share else end * 100 for end in (limits.low, limits.high)
        ]
        quantity = SHARE if is_share else _quantity(node, every)
        quantity = quantity if isinstance(node, Symbol) else quantity.within(*ends)
        answer = Symbol("answer", quantity)
        stands = multiply(constant(Fraction(1, 100)), answer) if is_share else answer
        alone = rewrite(root, partial(_put, node, stands))
        if symbols(alone) == (answer,):
            return node, answer, alone
    return None


def _put(old: Node, new: Node, node: Node) -> Node:
    return new if node == old else node


def _quantity(node: Node, under: Iterable[Symbol]) -> Quantity:
    """Return how people read the values of *node*: sums and differences of one unit as it is."""
    if isinstance(node, Symbol):
        return node.quantity
    units = {one.quantity.unit for one in under}
    added = all(
        one.op in (Op.ADD, Op.SUBTRACT) or (one.op is Op.MULTIPLY and one.args[0] == constant(-1))
        for one in arrange([node])
        if isinstance(one, Apply)
    )
    unit = units.pop() if added and len(units) == 1 else Unit.ANY
    unit = {Unit.PERCENT: Unit.PERCENTAGE_POINT, Unit.DATE: Unit.DAY}.get(unit, unit)
    return ANY if unit in IN_WORDS else Quantity(unit, decimals=None)


def _at(node: Node, answer: Symbol, value: Fraction) -> Fraction:
    return evaluate([node], {answer.name: value})[0]


def _within(
    cuts: Iterable[Fraction], limits: Interval
) -> Iterator[tuple[Interval, Fraction, Fraction]]:
    """Yield the spaces between neighbouring *cuts*, each with two values inside it."""
    ends = [
        limits.low,
        *sorted(cut for cut in cuts if cut not in (limits.low, limits.high)),
        limits.high,
    ]
    for low, high in pairwise(ends):
        if low is None or high is None:
            near = low + 1 if low is not None else high - 2 if high is not None else Fraction(0)
            yield Interval(low, high), near, near + 1
        elif low < high:
            yield Interval(low, high), low + (high - low) / 3, high - (high - low) / 3


def _limits(root: Node, answer: Symbol, limits: Interval) -> set[Fraction]:
    """Return the answers at which the formula may turn or jump.

    Raises:
        _NotStraight: between them it is no straight line.
    """
    cuts = set[Fraction]()
    for node in arrange([root]):
        if not isinstance(node, Apply):
            continue
        moving = [arg for arg in node.args if symbols(arg)]
        divides = node.op in (Op.DIVIDE, Op.RATIO, Op.STEPS) and symbols(*node.args[1:])
        if divides or (node.op is Op.MULTIPLY and len(moving) > 1) or (moving and node.op in _BENT):
            raise _NotStraight
        pairs: Iterable[tuple[Node, Node]] = ()
        if node.op in _COMPARING:
            pairs = combinations(node.args, 2)
        elif node.op in (Op.WHEN, Op.ALL, Op.ANY, Op.NOT):
            pairs = [(arg, constant(0)) for arg in node.args[: 1 if node.op is Op.WHEN else None]]
        elif node.op is Op.STEPS:
            value, over, step = node.args
            if (range_of(node).high or MOST_STEPS) >= MOST_STEPS:
                raise _NotStraight
            ends = [add(over, multiply(constant(n), step)) for n in range(1, MOST_STEPS)]
            pairs = [(value, end) for end in ends]
        elif isinstance(node.data, Table):
            columns = [[row.bands[n] for row in node.data.rows] for n in range(len(node.args))]
            pairs = [
                (arg, Constant(limit))
                for arg, bands in zip(node.args, columns, strict=True)
                for band in bands
                for limit in band.limits
            ]
        for one, other in pairs:
            for space, *values in [*_within(cuts, limits)]:
                a, b = (_at(one, answer, x) - _at(other, answer, x) for x in values)
                meets = values[0] - a * (values[1] - values[0]) / (b - a) if a != b else None
                if meets is not None and space.contains(meets):
                    cuts.add(meets)
    return cuts


def _joined(root: Node, answer: Symbol, cuts: list[Fraction], limits: Interval) -> Iterator[Piece]:
    """Yield the pieces between and on the *cuts*, neighbours that are one line as one."""
    now: Piece | None = None
    for space, one, other in _within(cuts, limits):
        a, b = _at(root, answer, one), _at(root, answer, other)
        slope = (b - a) / (other - one)
        start = next((end for end in (space.low, space.high) if end is not None), Fraction(0))
        line = Piece(
            Band(space.low, space.high, with_high=False), a + slope * (start - one), slope, start
        )
        if space.low is not None:
            point = _at(root, answer, space.low)
            if now is not None and now.worth(space.low) == point:
                now = evolve(now, band=evolve(now.band, with_high=True))
                if (now.slope, now.worth(one)) == (slope, a):
                    now = evolve(now, band=evolve(now.band, high=space.high, with_high=False))
                    continue
                line = evolve(line, band=evolve(line.band, with_low=False))
            elif line.worth(space.low) != point:
                if now is not None:
                    yield now
                now = Piece(Band(space.low, space.low), point)
                line = evolve(line, band=evolve(line.band, with_low=False))
        if now is not None:
            yield now
        now = line
    if now is not None and limits.high is not None:
        point = _at(root, answer, limits.high)
        if now.worth(limits.high) == point:
            now = evolve(now, band=evolve(now.band, with_high=True))
        else:
            yield now
            now = Piece(Band(limits.high, limits.high), point)
    if now is not None:
        yield now
