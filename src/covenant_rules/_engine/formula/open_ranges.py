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

from covenant_rules._engine.formula.bounds import bounds_of_operator, is_exact
from covenant_rules._engine.formula.direction import (
    FALLING,
    RISING,
    UNKNOWN,
    can_be_tried,
    direction_in_argument,
    tight_ranges,
)
from covenant_rules._engine.formula.interval import Interval, as_bounds, as_interval
from covenant_rules._engine.formula.rationals import Bounds, Pair
from covenant_rules._engine.formula.table import Table, rows_allowing
from covenant_rules._engine.formula.tree import Apply, Calculation, Op, Symbol

MAX_SHARED_POINTS = 2**14
MAX_REMEMBERED = 2**15


@lru_cache(MAX_SHARED_POINTS)
def point_interval(pair: Pair) -> Interval:
    """Return a number as an interval; the same few points occur on thousands of cards."""
    number = Fraction(*pair)
    return Interval(number, number)


class _OpenRange:
    """The range of an open node, and the missing figures with which it may rise and may fall.

    `rises_with` and `falls_with` are bit masks, in which `1 << place` stands for the figure at that place.
    """

    __slots__ = ("_range", "bounds", "falls_with", "rises_with")

    def __init__(self, bounds: Bounds, rises_with: int, falls_with: int) -> None:
        self.bounds = bounds
        self._range: Interval | None = None
        self.rises_with = rises_with
        self.falls_with = falls_with

    @property
    def range(self) -> Interval:
        if self._range is None:
            self._range = as_interval(self.bounds)
        return self._range


class OpenRanges:
    """Gives what `tight_ranges` gives for the formulas that remain of one calculation."""

    def __init__(self, calculation: Calculation) -> None:
        self.calculation = calculation
        self.remembered: dict[tuple[object, ...], _OpenRange] = {}

    def of_results(self, known: Mapping[str, Interval]) -> list[Interval]:
        """Return the value or range of each formula of the calculation, from the *known* variables."""
        numbers = list(self.calculation.start)
        for place, name in self.calculation.symbols:
            if name in known and (exact := known[name].exact) is not None:
                numbers[place] = exact.as_integer_ratio()
        self.calculation.run(numbers, has_gaps=True)
        return self.ranges_at(self.calculation.results, numbers, known)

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
        return [
            ranges[place] if place in ranges else point_interval(numbers[place]) for place in places
        ]

    def _states(
        self,
        places: Sequence[int],
        numbers: Sequence[Pair | None],
        narrowed: Mapping[str, Interval],
    ) -> dict[int, _OpenRange]:
        """Return the range of each open node that bears on *places*, from the cache that all units share if possible.

        Each range also says with which missing figures it rises and falls, as bit masks of their places.
        """
        remembered = self.remembered
        if len(remembered) > MAX_REMEMBERED:
            remembered.clear()
        nodes = self.calculation.nodes
        states: dict[int, _OpenRange] = {}
        for place, argument_places in self.calculation.open_under(places, numbers):
            node = nodes[place]
            if isinstance(node, Apply):
                # Each argument is its number, or else its open range. With the node, they are the cache's key.
                args = [numbers[arg] or states[arg] for arg in argument_places]
                key: tuple[object, ...] = (place, *args)
                if isinstance(node.data, Table):
                    # Figures that fall in the same rows of a table can share one entry.
                    key = (place, *_table_key(node.data, args))
                state = remembered.get(key)
                if state is None:
                    state = remembered.setdefault(key, _apply(node, args))
                states[place] = state
            elif isinstance(node, Symbol):  # a missing figure, which rises with itself alone
                limits = narrowed.get(node.name)
                key = (place, limits)
                state = remembered.get(key)
                if state is None:
                    bounds = as_bounds(node.quantity.range if limits is None else limits)
                    figure = _OpenRange(bounds, rises_with=1 << place, falls_with=0)
                    state = remembered.setdefault(key, figure)
                states[place] = state
        return states

    def _may_be_narrower(self, state: _OpenRange, states: Mapping[int, _OpenRange]) -> bool:
        """Return whether a node both rises and falls with some symbols, which have few enough values to try.

        Interval arithmetic overstates such a range: for `x` in 0..1 it gives `x − x` as −1..1. Trying the values
        gives the true one.
        """
        turning = state.rises_with & state.falls_with
        if not turning or is_exact(state.bounds):
            return False
        limits = {}
        while turning:  # each bit is the place of such a symbol
            place = turning.bit_length() - 1
            turning -= 1 << place
            limits[self.calculation.nodes[place]] = states[place].range
        return can_be_tried(limits)


def _table_key(table: Table, args: Sequence[Pair | _OpenRange]) -> tuple[object, ...]:
    """Return what the range of a table depends on: of known figures, only which rows they still allow."""
    allowed_rows = -1  # a bit for each row, and at first all are set
    open_args: list[_OpenRange | None] = []
    for column, arg in enumerate(args):
        if isinstance(arg, _OpenRange):
            open_args.append(arg)
        else:
            open_args.append(None)
            allowed_rows &= rows_allowing(table, column, Fraction(*arg))
    return allowed_rows, *open_args


def _apply(node: Apply, args: Sequence[Pair | _OpenRange]) -> _OpenRange:
    """Return the range of an operator, and the missing figures with which it may rise and may fall.

    Each of *args* is a number or an open range. A `WHEN` whose condition is known gets only its chosen branch.
    """
    if node.op is Op.WHEN and len(args) == 1 and isinstance(args[0], _OpenRange):
        return args[0]
    if node.op is Op.LABEL and isinstance(args[0], _OpenRange):
        return args[0]
    limits = [arg.bounds if isinstance(arg, _OpenRange) else (arg, arg) for arg in args]
    # These are bit masks with a bit for each missing figure, so `|=` adds the figures of an argument.
    rises_with = 0
    falls_with = 0
    for number, arg in enumerate(args):
        if isinstance(arg, _OpenRange):
            direction = direction_in_argument(node, number, limits)
            if direction in (RISING, UNKNOWN):
                rises_with |= arg.rises_with
                falls_with |= arg.falls_with
            if direction in (FALLING, UNKNOWN):  # as with what is subtracted: directions swap
                rises_with |= arg.falls_with
                falls_with |= arg.rises_with
    return _OpenRange(bounds_of_operator(node, limits), rises_with, falls_with)
