"""Tries a formula along one figure, to see which way it moves where that cannot be proved.

A *curve* holds the points at rising values of one figure. The other symbols meanwhile keep fixed values, called a
*background*. A *dip* is a stretch where a better value earns less. A *margin* is the difference of two compared values,
and so is 0 at a threshold.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from fractions import Fraction
from itertools import pairwise
from random import Random

from attrs import frozen

from covenant_rules._engine.formula import tree
from covenant_rules._engine.formula.table import Table
from covenant_rules._engine.formula.tree import (
    COMPARING,
    Apply,
    Calculation,
    Constant,
    Node,
    Symbol,
)

ROUND_NUMBERS = (0, 1, 10, 100, 1000)
SMALL_NUMBERS = (0, 1, 2, 3)
MOST_REFINEMENTS = 6
LONGEST_LEAP = 10  # times its own size, from one value that was tried to the next
# For each background, the chance in per cent that a symbol is small in it.
CHANCES_OF_SMALL = (100, 75, 50, 0) * 10

Values = Mapping[str, Fraction]


@frozen
class Dip:
    """Two values of a figure, with their points, between which a formula moves the wrong way in *background*."""

    background: Values
    low: Fraction
    high: Fraction
    at_low: Fraction
    at_high: Fraction


def find_dip(
    formula: Node, figure: Symbol, sign: int, is_allowed: Callable[[Values], bool] | None = None
) -> Dip | None:
    """Return a place where *formula* falls as *figure* rises, or where it rises if *sign* is negative.

    None proves nothing, since values are only tried; every call tries the same ones. Those that *is_allowed* rejects,
    such as a part above its whole, are passed over.
    """
    curve = Curve(formula, figure)
    for background in _backgrounds(formula, figure):
        allowed = [
            (value, points)
            for value, points in curve.points_by_value(background).items()
            if is_allowed is None or is_allowed({**background, figure.name: value})
        ]
        for (low, at_low), (high, at_high) in pairwise(allowed):
            if sign * (at_high - at_low) < 0:
                return Dip(background, low, high, at_low, at_high)
    return None


def _backgrounds(formula: Node, figure: Symbol) -> Iterator[Values]:
    """Yield distinct values for all symbols but *figure*: small ones, or those at ends and thresholds.

    Beside a few late files, the prompt ones take a rate through all its bands. Beside thousands, they never reach 90 %.
    """
    others = [symbol for symbol in tree.symbols(formula) if symbol != figure]
    thresholds = [*map(Fraction, ROUND_NUMBERS), *_constants(tree.arrange([formula]))]
    notable = [symbol.quantity.probes(thresholds) for symbol in others]
    small = [_small_values(symbol) for symbol in others]
    random = Random(0)  # noqa: S311
    tried = set()
    for chance in CHANCES_OF_SMALL:
        values = tuple(
            random.choice(small_values if 100 * random.random() < chance else notable_values)
            for small_values, notable_values in zip(small, notable, strict=True)
        )
        if values not in tried:
            tried.add(values)
            yield {symbol.name: value for symbol, value in zip(others, values, strict=True)}


def _small_values(symbol: Symbol) -> list[Fraction]:
    """Return the allowed value of *symbol* that is nearest to each of the small numbers."""
    allowed = symbol.quantity.probes(map(Fraction, SMALL_NUMBERS))
    return [min(allowed, key=lambda value: abs(value - number)) for number in SMALL_NUMBERS]


def _constants(nodes: Sequence[Node]) -> list[Fraction]:
    return [node.value for node in nodes if isinstance(node, Constant)]


class Curve:
    """The values of a formula along one figure."""

    def __init__(self, formula: Node, figure: Symbol) -> None:
        self._figure = figure
        nodes = tree.arrange([formula])
        margins = [margin for margin in _margins(nodes) if figure in tree.symbols(margin)]
        self._calculation = Calculation.of([formula, *dict.fromkeys(margins)])
        self._constants = _constants(nodes)

    def at(self, others: Mapping[str, Fraction], value: Fraction) -> Fraction:
        """Return the points for one *value* of the figure."""
        return self._calculation({**others, self._figure.name: value})[0]

    def points_by_value(self, others: Mapping[str, Fraction]) -> dict[Fraction, Fraction]:
        """Return the points by rising value of the figure: at its ends, and on both sides of each threshold.

        The first round tries values near likely thresholds. Each further one looks where a margin changed its sign.
        """
        quantity = self._figure.quantity
        likely_thresholds = [*map(Fraction, ROUND_NUMBERS), *self._constants, *others.values()]
        points: dict[Fraction, Fraction] = {}
        margins = {}
        for _ in range(MOST_REFINEMENTS):
            untried = set(quantity.probes(likely_thresholds)) - points.keys()
            if not untried:
                break
            for value in untried:
                # The calculation gives the points, and then every margin.
                results = self._calculation({**others, self._figure.name: value})
                points[value] = results[0]
                margins[value] = results[1:]
            likely_thresholds = list(_crossings(margins))
        return dict(sorted(points.items()))


def _margins(nodes: Sequence[Node]) -> Iterator[Node]:
    """Yield, for each comparison among *nodes*, a formula that is 0 at its threshold."""
    for node in nodes:
        if isinstance(node, Apply) and node.op in COMPARING:
            yield from (tree.subtract(left, right) for left, right in pairwise(node.args))
        elif isinstance(node, Apply) and isinstance(node.data, Table):
            for row in node.data.rows:
                for column, band in zip(node.args, row.bands, strict=True):
                    yield from (tree.subtract(column, Constant(limit)) for limit in band.limits)


def _crossings(margins: Mapping[Fraction, Sequence[Fraction]]) -> Iterator[Fraction]:
    """Yield the values of a figure at which a comparison may flip, so that they are tried next.

    *margins* holds, for each value tried so far, the difference between the two sides of every comparison.
    If one is -2 at the value 10 and 3 at 20, it is probably 0 at 14.
    """
    for low, high in pairwise(sorted(margins)):
        for before, after in zip(margins[low], margins[high], strict=True):
            # The signs differ, or one is 0. The numerators carry the signs, and are cheaper to multiply.
            reaches_zero = before.numerator * after.numerator <= 0 and before != after
            if reaches_zero:
                yield low + (high - low) * before / (before - after)  # where a straight line does
                # A curved margin crosses elsewhere, so the midpoint is tried too. A very wide gap is crossed in
                # bounded leaps instead: between 5 and a million, 55 comes next.
                is_between_tried_values = before != 0 and after != 0
                if is_between_tried_values:
                    yield min((low + high) / 2, low + LONGEST_LEAP * abs(low))
