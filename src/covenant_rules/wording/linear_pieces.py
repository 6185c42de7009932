"""The straight pieces of a formula of one figure.

Between two neighbouring limits such a formula is a straight line, so a few pieces say all of it.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from fractions import Fraction
from itertools import combinations, pairwise

from attrs import evolve, frozen

from covenant_rules.formula.interval import Interval
from covenant_rules.formula.quantity import UNITS_IN_WORDS, Unit
from covenant_rules.formula.table import Band, Table
from covenant_rules.formula.tree import (
    COMPARING,
    Apply,
    Constant,
    Node,
    Op,
    Symbol,
    arrange,
    constant,
    evaluate,
    symbols,
)
from covenant_rules.text.diagnostics import SpecError

_BENT = (Op.ROUND, Op.ROOT, Op.LOGARITHM, Op.STEPS)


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


def straight_pieces(root: Node, answer: Symbol) -> list[Piece]:
    """Return the points for every *answer*, least answers first; nothing where no straight lines say it."""
    limits = answer.quantity.range
    try:
        if answer.quantity.unit in UNITS_IN_WORDS and answer.quantity.unit is not Unit.DATE:
            answers = map(Fraction, range(int(limits.high or 0) + 1))
            return [Piece(Band(value, value), _at(root, answer, value)) for value in answers]
        return list(_joined(root, answer, sorted(_limits(root, answer, limits)), limits))
    except (SpecError, _NotStraight):
        return []


class _NotStraight(Exception):  # noqa: N818  (no error: it ends the search)
    pass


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
        divides = node.op in (Op.DIVIDE, Op.RATIO) and symbols(*node.args[1:])
        if divides or (node.op is Op.MULTIPLY and len(moving) > 1) or (moving and node.op in _BENT):
            raise _NotStraight
        pairs: Iterable[tuple[Node, Node]] = ()
        if node.op in COMPARING:
            pairs = combinations(node.args, 2)
        elif node.op in (Op.WHEN, Op.ALL, Op.ANY, Op.NOT):
            pairs = [(arg, constant(0)) for arg in node.args[: 1 if node.op is Op.WHEN else None]]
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
