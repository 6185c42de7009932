"""The ranges of what missing figures leave open in a calculation, remembered from one unit to the next.

Each node of a calculation has a *place*, its index. A run leaves `numbers`, with the value at each place as a pair of
integers, or None where the node is *open*, since it depends on a missing figure. `narrowed` holds what is known of
the ranges of missing figures.

A month that nobody has reported yet has the same range for every unit. So the range of a node is worked out only
for arguments that it has not had before.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from fractions import Fraction
from functools import lru_cache

from covenant_rules.formula.bounds import as_bounds, as_interval, bounds_of_operator, is_exact
from covenant_rules.formula.direction import (
    FALLING,
    RISING,
    UNKNOWN,
    can_be_tried,
    direction_in_argument,
    tight_ranges,
)
from covenant_rules.formula.interval import Interval
from covenant_rules.formula.rationals import Bounds, Pair
from covenant_rules.formula.table import Table, rows_allowing
from covenant_rules.formula.tree import Apply, Calculation, Op, Symbol

MAX_SHARED_POINTS = 2**14
MAX_REMEMBERED = 2**15


@lru_cache(MAX_SHARED_POINTS)
def point_interval(pair: Pair) -> Interval:
    """Return a number as an interval; the same few points occur on thousands of cards."""
    number = Fraction(*pair)
    return Interval(number, number)


class _Open:
    """The range of an open node, and the symbols with which it may rise and may fall, as a bit for each place."""

    __slots__ = ("_range", "bounds", "falls", "rises")

    def __init__(self, bounds: Bounds, rises: int, falls: int) -> None:
        self.bounds = bounds
        self._range: Interval | None = None
        self.rises = rises
        self.falls = falls

    @property
    def range(self) -> Interval:
        if self._range is None:
            self._range = as_interval(self.bounds)
        return self._range


class OpenRanges:
    """Gives what `tight_ranges` gives for the formulas that remain of one calculation."""

    def __init__(self, calculation: Calculation) -> None:
        self.calculation = calculation
        self.remembered: dict[tuple[object, ...], _Open] = {}

    def ranges_at(
        self,
        places: Sequence[int],
        numbers: Sequence[Pair | None],
        narrowed: Mapping[str, Interval],
    ) -> list[Interval]:
        """Return the value or the range at each of *places*, after a run that left *numbers*."""
        open_places = [place for place in places if numbers[place] is None]
        states = self._states(open_places, numbers, narrowed)
        ranges = {place: states[place].range for place in open_places}
        # Interval arithmetic overstates the range of a node that both rises and falls with a figure.
        loose = [place for place in ranges if self._may_be_narrower(states[place], states)]
        if loose:
            remaining = self.calculation.remaining(loose, numbers)
            tight = tight_ranges([remaining[place] for place in loose], narrowed)
            ranges |= {place: tight[remaining[place]] for place in loose}
        return [ranges.get(place) or point_interval(numbers[place]) for place in places]

    def _states(
        self,
        places: Sequence[int],
        numbers: Sequence[Pair | None],
        narrowed: Mapping[str, Interval],
    ) -> dict[int, _Open]:
        """Return the range and directions of each open node that bears on *places*, from the cache if possible.

        *numbers* has the value of each node, or None if it depends on a missing figure. A direction says with which
        missing figures the node rises or falls. The cache is shared by all units.
        """
        remembered = self.remembered
        if len(remembered) > MAX_REMEMBERED:
            remembered.clear()
        nodes = self.calculation.nodes
        states: dict[int, _Open] = {}
        for place, argument_places in self.calculation.open_under(places, numbers):
            node = nodes[place]
            if isinstance(node, Apply):
                # The same node with the same arguments has the same range, so these are the cache's key.
                args = [numbers[arg] or states[arg] for arg in argument_places]
                key: tuple[object, ...] = (place, *args)
                if isinstance(node.data, Table):
                    # Figures that fall in the same rows of a table can share one entry.
                    key = (place, *_table_key(node.data, args))
                states[place] = remembered.get(key) or remembered.setdefault(
                    key, _apply(node, args)
                )
            elif isinstance(node, Symbol):  # a missing figure, which rises with itself alone
                limits = narrowed.get(node.name)
                key = (place, limits)
                states[place] = remembered.get(key) or remembered.setdefault(
                    key, _Open(as_bounds(limits or node.quantity.range), rises=1 << place, falls=0)
                )
        return states

    def _may_be_narrower(self, state: _Open, states: Mapping[int, _Open]) -> bool:
        """Return whether a node both rises and falls with some symbols, which have few enough values to try.

        Interval arithmetic overstates such a range: for `x` in 0..1 it gives `x − x` as −1..1. Trying the values
        gives the true one.
        """
        turning = state.rises & state.falls
        if not turning or is_exact(state.bounds):
            return False
        limits = {}
        while turning:  # each bit is the place of such a symbol
            place = turning.bit_length() - 1
            turning -= 1 << place
            limits[self.calculation.nodes[place]] = states[place].range
        return can_be_tried(limits)


def _table_key(table: Table, args: Sequence[Pair | _Open]) -> tuple[object, ...]:
    """Return what the range of a table depends on: of known figures, only which rows they still allow."""
    allowed = -1  # a bit for each row, and at first all are set
    for column, arg in enumerate(args):
        if not isinstance(arg, _Open):
            allowed &= rows_allowing(table, column, Fraction(*arg))
    return allowed, *(isinstance(arg, _Open) and arg for arg in args)


def _apply(node: Apply, args: Sequence[Pair | _Open]) -> _Open:
    """Return the range and directions of an operator, from arguments that are numbers or open themselves."""
    if node.op is Op.WHEN and len(args) == 1 and isinstance(args[0], _Open):
        return args[0]  # the branch that was chosen
    if node.op is Op.LABEL and isinstance(args[0], _Open):
        return args[0]
    limits = [arg.bounds if isinstance(arg, _Open) else (arg, arg) for arg in args]
    # Collect the missing figures with which the result may rise, and may fall; each figure is one bit.
    rises = 0
    falls = 0
    for number, arg in enumerate(args):
        if isinstance(arg, _Open):
            direction = direction_in_argument(node, number, limits)
            if direction in (RISING, UNKNOWN):
                rises |= arg.rises
                falls |= arg.falls
            if direction in (FALLING, UNKNOWN):  # as with what is subtracted: directions swap
                rises |= arg.falls
                falls |= arg.rises
    return _Open(bounds_of_operator(node, limits), rises, falls)
