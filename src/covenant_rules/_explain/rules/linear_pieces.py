"""Split a formula of one figure into straight pieces.

A *cut* is a value of the figure at which the formula may turn or jump. Between two neighbouring cuts lies a *span*,
over which the formula is a straight line, so two samples inside it give that line.
For `min(rate / 9, 10)` the only cut is 90, and there is a sloping piece and a flat one.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from fractions import Fraction
from itertools import combinations, pairwise
from typing import Any

from attrs import evolve, frozen

from covenant_rules._common.diagnostics import SpecError
from covenant_rules._engine.formula.interval import Interval
from covenant_rules._engine.formula.quantity import UNITS_IN_WORDS, Unit
from covenant_rules._engine.formula.table import Band, Table
from covenant_rules._engine.formula.tree import (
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

_NOT_STRAIGHT = (Op.ROUND, Op.ROOT, Op.LOGARITHM, Op.STEPS)


@frozen
class Piece:
    """A straight line over the values in *band*: so many *points* at *start*, and *slope* for each unit above it."""

    band: Band
    points: Fraction
    slope: Fraction = Fraction(0)
    start: Fraction = Fraction(0)

    def points_at(self, value: Fraction) -> Fraction:
        """Return the points for a *value* of the figure."""
        return self.points + self.slope * (value - self.start)


def straight_pieces(formula: Node, figure: Symbol) -> list[Piece]:
    """Return the pieces of *formula*, from the lowest values of *figure* up; [] if it is not made of straight lines."""
    limits = figure.quantity.range
    try:
        if figure.quantity.unit in UNITS_IN_WORDS and figure.quantity.unit is not Unit.DATE:
            # Each level, or no and yes, is a piece of its own.
            values = map(Fraction, range(int(limits.high or 0) + 1))
            return [Piece(Band(value, value), _at(formula, figure, value)) for value in values]
        return _pieces(formula, figure, sorted(_cuts(formula, figure, limits)), limits)
    except SpecError, _NotStraight:
        return []


class _NotStraight(Exception):  # noqa: N818  (no error: it ends the search)
    pass


def _at(node: Node, figure: Symbol, value: Fraction) -> Fraction:
    return evaluate([node], {figure.name: value})[0]


def _spans(
    cuts: Iterable[Fraction], limits: Interval
) -> Iterator[tuple[Interval, Fraction, Fraction]]:
    """Yield the spans into which *cuts* divide the figure's *limits*, each with two samples inside it.

    Two samples fix the straight line over a span. They avoid its ends, where the formula may jump.
    """
    inner_cuts = sorted(cut for cut in cuts if cut not in (limits.low, limits.high))
    for low, high in pairwise([limits.low, *inner_cuts, limits.high]):
        span = Interval(low, high)
        if low is not None and high is not None:
            if low < high:
                third = (high - low) / 3
                yield span, low + third, high - third
        elif low is not None:
            yield span, low + 1, low + 2
        elif high is not None:
            yield span, high - 2, high - 1
        else:
            yield span, Fraction(0), Fraction(1)


def _cuts(formula: Node, figure: Symbol, limits: Interval) -> set[Fraction]:
    """Return the values of *figure* at which two things that *formula* compares are equal.

    Raises:
        _NotStraight: between them it is no straight line.
    """
    cuts = set[Fraction]()
    # Inner nodes come first, so the arguments of a node are straight between the cuts found so far.
    for node in arrange([formula]):
        if not isinstance(node, Apply):
            continue
        if _is_curved(node):
            raise _NotStraight
        for left, right in _compared_pairs(node):
            for span, x1, x2 in list(_spans(cuts, limits)):
                # The gap between the two sides is straight here, so two samples show where it is zero.
                gap1 = _at(left, figure, x1) - _at(right, figure, x1)
                gap2 = _at(left, figure, x2) - _at(right, figure, x2)
                if gap1 == gap2:  # parallel lines
                    continue
                crossing = x1 - gap1 * (x2 - x1) / (gap2 - gap1)
                if span.contains(crossing):
                    cuts.add(crossing)
    return cuts


def _is_curved(node: Apply) -> bool:
    """Say whether *node* divides by the figure, multiplies it by itself, or takes its root, rounds it or the like."""
    varying = [arg for arg in node.args if symbols(arg)]
    if node.op in (Op.DIVIDE, Op.RATIO):
        return bool(symbols(*node.args[1:]))
    if node.op is Op.MULTIPLY:
        return len(varying) > 1
    return bool(varying) and node.op in _NOT_STRAIGHT


def _compared_pairs(node: Apply) -> Iterable[tuple[Node, Node]]:
    """Return the pairs of formulas at whose crossing *node* may turn or jump."""
    if node.op in COMPARING:
        return combinations(node.args, 2)
    # A condition is true where it is not 0, so it is compared with 0.
    if node.op is Op.WHEN:
        return [(node.args[0], constant(0))]
    if node.op in (Op.ALL, Op.ANY, Op.NOT):
        return [(arg, constant(0)) for arg in node.args]
    if isinstance(node.data, Table):  # each argument, with the limits in its column
        return [
            (arg, Constant(limit))
            for column, arg in enumerate(node.args)
            for row in node.data.rows
            for limit in row.bands[column].limits
        ]
    return ()


def _pieces(formula: Node, figure: Symbol, cuts: list[Fraction], limits: Interval) -> list[Piece]:
    """Return the pieces between and on the *cuts*; neighbours that lie on one line become one piece.

    A cut belongs to the piece before it if it lies on that line, or else to the piece after it, or else stands alone.
    """
    pieces: list[Piece] = []
    for span, x1, x2 in _spans(cuts, limits):
        piece = _line_over(formula, figure, span, x1, x2)
        cut = span.low
        if cut is not None:
            at_cut = _at(formula, figure, cut)
            if pieces and pieces[-1].points_at(cut) == at_cut:
                previous = pieces[-1]
                # The line goes on unchanged past the cut, so the previous piece just grows.
                if previous.slope == piece.slope and previous.points_at(x1) == piece.points_at(x1):
                    pieces[-1] = _with_band(previous, high=span.high, with_high=False)
                    continue
                # The value at the cut ends the previous piece, and a new line begins after it.
                pieces[-1] = _with_band(previous, with_high=True)
                piece = _with_band(piece, with_low=False)
            elif piece.points_at(cut) != at_cut:
                # The value at the cut lies on neither line.
                pieces.append(Piece(Band(cut, cut), at_cut))
                piece = _with_band(piece, with_low=False)
        pieces.append(piece)
    if pieces and limits.high is not None:
        return _with_end(pieces, limits.high, _at(formula, figure, limits.high))
    return pieces


def _with_end(pieces: list[Piece], end: Fraction, points: Fraction) -> list[Piece]:
    """Return *pieces* with the highest possible value, *end*: it joins the last piece if it lies on that line."""
    *earlier, last = pieces
    if last.points_at(end) == points:
        return [*earlier, _with_band(last, with_high=True)]
    return [*pieces, Piece(Band(end, end), points)]


def _line_over(formula: Node, figure: Symbol, span: Interval, x1: Fraction, x2: Fraction) -> Piece:
    """Return the piece through the samples *x1* and *x2*, over *span* with its low end but not its high one."""
    y1 = _at(formula, figure, x1)
    y2 = _at(formula, figure, x2)
    slope = (y2 - y1) / (x2 - x1)
    start = next((end for end in (span.low, span.high) if end is not None), Fraction(0))
    band = Band(span.low, span.high, with_high=False)
    return Piece(band, y1 + slope * (start - x1), slope, start)


def _with_band(piece: Piece, **changes: Any) -> Piece:
    return evolve(piece, band=evolve(piece.band, **changes))
