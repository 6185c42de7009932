"""The search behind all advice: the nearest value of a reported figure that earns what is wanted.

No formula is rearranged. Values are tried in the covenant's own formulas, first at a few stops, and then between
those by bisection. So all that is found has been scored.

- The *grain* is the distance between the values of a figure. A *position* counts grains: at 0.1, 92.5 is 925.
- An *edge* is a position beside a turn. The *stops* are the edges, the ends of the range and the reported value.
- A value is *advisable* unless it gains in the wrong way, for example by putting off a deadline.
- An *undeclared* figure has no declared measure, and so takes 15 decimals. Advice for it, and for a mark
  with more than two decimals, moves in coarser *strides*.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from fractions import Fraction
from functools import cached_property
from itertools import pairwise
from math import ceil, floor, gcd
from typing import NamedTuple

from covenant_rules._engine.formula.computed_numbers import RELIABLE_FLOAT_DIGITS
from covenant_rules._engine.formula.quantity import PLAIN_DECIMALS, UNITS_IN_WORDS, Unit
from covenant_rules._engine.formula.rationals import Pair
from covenant_rules._explain.advice.rescoring import POINTS_ROOT, UnitValues

FINEST = Fraction(1, 100)  # the grain of a figure that may have any decimals
UNDECLARED_GRAIN = Fraction(1, 10**RELIABLE_FLOAT_DIGITS)  # of a figure without a declared measure
# Every so many positions, an undeclared figure has a value with few decimals.
PLAIN_VALUE_POSITIONS = 10 ** (RELIABLE_FLOAT_DIGITS - PLAIN_DECIMALS)
FAR = 10**6  # times its own size is how far a figure without a limit is moved
NEAR = 16  # a change by up to this fraction of a figure is tried before larger ones
LARGEST_AIM = 100  # a limit up to this, such as 100 % or 12 months, is one that a unit can reach
INTERPOLATIONS = 3  # find the edge of a straight line; any other edge is bisected
MOST_BOUNDS = 80  # that the search for several changes together works out

Holds = Callable[[Sequence[Fraction]], bool]


class _Trial(NamedTuple):
    """What one value of a figure gives.

    Attributes:
        roots: their values; None where one is unknown, or a report with this value is refused.
        differences: for each turn, the difference of its two sides; the sign changes where the turn is passed.
        conditions: the values of the comparisons and tables that depend on the figure.
        refusals: the places of the checks that the value fails.
    """

    roots: tuple[Fraction, ...] | None
    is_advisable: bool
    differences: Sequence[float]
    conditions: Sequence[Pair | None]
    refusals: set[int]


class FigureSearch:
    """Searches the values of one figure of a unit, while its other figures stay as they are.

    Attributes:
        value: what the unit reported. It lies between the positions `_below` and `_above`, which are mostly equal.
        stride: the positions from one advised value to the next; mostly 1.
        moves_one_way: whether the points are proved to move one way, so that no stretch can hide a gain.
        aim: the points beyond which no gain is wanted, if there are such.

    The last two spare the search for edges, so they are set before the first search.
    """

    def __init__(self, unit_values: UnitValues, measure: str) -> None:
        self.unit_values = unit_values
        self.measure = measure
        self.figure = unit_values.formulas.figure(measure)
        self.quantity = self.figure.quantity
        self.value = unit_values.evidence.report.values[measure]

        # The reported value and the ends of the range, as positions.
        self._grain = self.figure.grain or FINEST
        self._below = floor(self.value / self._grain)
        self._above = ceil(self.value / self._grain)
        limits = self.quantity.range
        far = FAR * (abs(self._above) + 1)  # stands in for an end that is open
        self._lowest = -far if limits.low is None else ceil(limits.low / self._grain)
        self._highest = far if limits.high is None else floor(limits.high / self._grain)

        # Some figures may be advised one way only: a deadline is never put off, say.
        restrictions = unit_values.formulas.restrictions
        without_period = measure.partition("@")[0]
        self._may_fall = without_period not in restrictions.never_lower
        self._may_rise = without_period not in restrictions.never_higher
        self.stride = int(self._advised_step(without_period) / self._grain)

        self.moves_one_way = False
        self.aim: Fraction | None = None
        self._numbers = list(unit_values.numbers)  # every trial overwrites this copy
        self._trials: dict[int, _Trial] = {}

    def _advised_step(self, measure: str) -> Fraction:
        """Return the distance between advised values; nobody aims at the 15 decimals of an undeclared figure.

        Nor does anybody aim at 8.995 points, although a mark may have such decimals, and rounding makes them 9.
        """
        if measure in self.unit_values.formulas.marks and FINEST % self._grain == 0:
            return FINEST
        if self._grain != UNDECLARED_GRAIN:
            return self._grain
        if measure in self.unit_values.formulas.counts and self.value.denominator == 1:
            return Fraction(1)
        return FINEST

    def roots_at(self, value: Fraction) -> tuple[Fraction, ...]:
        """Return the roots at a *value* that the search gave."""
        roots = self._trial(int(value / self._grain)).roots
        assert roots is not None
        return roots

    def nearest_value_where(
        self, holds: Holds, *, above: Fraction | None = None
    ) -> Fraction | None:
        """Return the advisable value nearest to the reported one whose roots pass the test *holds*, or None.

        Both directions are searched. With *above*, only greater values count.
        """

        def is_enough(position: int) -> bool:
            trial = self._trial(position)
            if above is not None and position * self._grain <= above:
                return False
            return trial.is_advisable and trial.roots is not None and holds(trial.roots)

        positions = [_first_along(path, self.stride, is_enough) for path in self._paths()]
        values = [position * self._grain for position in positions if position is not None]
        return min(values, key=lambda value: abs(value - self.value), default=None)

    def most_points(self, *, only_advisable: bool = True) -> Fraction:
        """Return the most points at any stop that a report may give, or the present points if those are more.

        With *only_advisable*, a stop that gains in the wrong way, as by putting off a deadline, does not count.
        """
        trials = map(self._trial, self._stops)
        points = [
            trial.roots[POINTS_ROOT]
            for trial in trials
            if trial.roots and (trial.is_advisable or not only_advisable)
        ]
        return max([self.unit_values.points, *points])

    def ends_that_lose_nothing(self) -> list[Fraction]:
        """Return the lowest and the highest value that a report may give without losing points."""
        present = self.unit_values.points
        trials = {stop: self._trial(stop).roots for stop in self._stops}
        stops = [stop for stop, roots in trials.items() if roots and roots[POINTS_ROOT] >= present]
        ends = {stop * self._grain for stop in (*stops[:1], *stops[-1:])}
        return sorted(ends - {self.value})

    def is_technical_limit(self, value: Fraction) -> bool:
        """Say whether *value* is only the limit that keeps a figure finite, which no unit aims at."""
        if self.quantity.unit in UNITS_IN_WORDS and self.quantity.unit is not Unit.DATE:
            return False  # a yes, or the best level, is a real aim
        is_end = value / self._grain in (self._lowest, self._highest)
        return is_end and abs(value) > LARGEST_AIM

    @property
    def has_limits(self) -> bool:
        """Whether the measure has a smallest step, and an end on both sides."""
        limits = self.quantity.range
        return None not in (self.figure.grain, limits.low, limits.high)

    def try_every_value(self, most: int) -> bool:
        """Stop at every value from now on, if there are at *most* so many, and say whether there are."""
        if not self.has_limits or self._highest - self._lowest >= most:
            return False
        self._stops = list(range(self._lowest, self._highest + 1))
        return True

    def edges(self) -> list[Fraction]:
        """Return the values of this figure that are worth trying when several figures change together.

        Alone, it may gain nothing, as one item of a checklist does. So the values are those at which a comparison
        flips or a failed check is met, the nearest first; and then the ends of its range. An end such as 100 % is an
        aim, but a merely technical limit, such as a million cases, is left out.
        """
        positions = sorted(self._flipping_stops(), key=lambda position: abs(position - self._below))
        # If a sum of several figures must pass a limit, none of them may flip the comparison alone.
        # Its ends are then the most that this one can contribute.
        positions += [
            end
            for end in (self._lowest, self._highest)
            if end not in positions and self._trial(end).is_advisable
        ]
        values = (position * self._grain for position in positions)
        return [
            value for value in values if value != self.value and not self.is_technical_limit(value)
        ]

    def _flipping_stops(self) -> Iterator[int]:
        """Yield the advisable positions at which a comparison flips, or a check that failed is met."""
        for path in self._paths():  # upwards from the reported value, and then downwards
            trials = [self._trial(stop) for stop in path]
            for stop, (previous, trial) in zip(path[1:], pairwise(trials), strict=True):
                changes_condition = trial.conditions != previous.conditions
                meets_failed_check = bool(previous.refusals - trial.refusals)
                if trial.is_advisable and (changes_condition or meets_failed_check):
                    yield stop

    def _paths(self) -> tuple[list[int], list[int]]:
        """Return the stops upwards and downwards, each from the reported value."""
        upwards = [self._below, *(stop for stop in self._stops if stop > self._below)]
        downwards = [self._above, *(stop for stop in reversed(self._stops) if stop < self._above)]
        return upwards, downwards

    @cached_property
    def _stops(self) -> list[int]:
        """The positions that are tried first, in rising order; the search then bisects between neighbouring ones."""
        reported = self._within_limits(self._below, self._above)
        ends_and_reported = {self._lowest, self._highest, *reported}
        if self._needs_edges:
            return sorted(self._with_edges(ends_and_reported))
        # The points move one way, so bisection finds any gain.
        return sorted(ends_and_reported.union(self._nearby_positions()))

    def _nearby_positions(self) -> Iterator[int]:
        """Yield the positions one step, a sixteenth of the value, and the whole value away from the reported one.

        Most gains lie that near, so these spare the bisection of a range of millions.
        """
        for distance in (1, abs(self._above) // NEAR, abs(self._above)):
            yield from self._within_limits(self._below - distance, self._above + distance)

    def _with_edges(self, positions: set[int]) -> set[int]:
        """Return *positions* with those on both sides of each place where the points bend or jump."""
        stops = set(positions)
        # Each turn is looked for between the stops found so far. Inner comparisons come first, so an outer one is
        # searched on stretches along which it mostly runs one way.
        for turn_index in range(len(self.figure.turns)):
            for low, high in pairwise(sorted(stops)):
                if high - low > 1:
                    stops.update(self._edges_between(turn_index, low, high))
        # Nobody can aim at 33.333333333333336, so such a stop gives way to its neighbours 33.33 and 33.34.
        return {rounded for stop in stops for rounded in self._at_strides(stop)}

    def _at_strides(self, position: int) -> list[int]:
        """Return *position* if its value is fit for advice; else the strides around it, as 33.33 and 33.34."""
        remainder = position % self.stride
        if not remainder or position in (self._lowest, self._below, self._highest):
            return [position]
        has_few_decimals = position % PLAIN_VALUE_POSITIONS == 0
        if has_few_decimals:  # such as 192.583, which may be the covenant's very target
            return [position]
        below = position - remainder
        return self._within_limits(below, below + self.stride)

    def _within_limits(self, *positions: int) -> list[int]:
        return [position for position in positions if self._lowest <= position <= self._highest]

    def _edges_between(self, turn_index: int, low: int, end: int) -> Iterator[int]:
        """Yield the two neighbouring positions between which a comparison flips, searching from *low* to *end*.

        A comparison flips where the difference of its two sides changes sign, which it may do twice:
        a whole number against a limit of 90 gives 89 and 90 (to zero), and then 90 and 91 (beyond).
        """
        while end - low > 1:
            if self._reaches_aim(low) and self._reaches_aim(end):
                return  # both earn all that is wanted
            low_difference = self._trial(low).differences[turn_index]
            high_difference = self._trial(end).differences[turn_index]
            if _sign(low_difference) == _sign(high_difference):
                return  # both ends are on the same side
            # Narrow `low` and `high` to neighbours, keeping the change of sign between them.
            high = end
            tries = 0
            while high - low > 1:
                middle = (low + high) // 2
                if tries < INTERPOLATIONS:
                    # Guess where a straight line would cross zero. Only if that fails is the rest bisected.
                    offset = round(
                        (high - low) * low_difference / (low_difference - high_difference)
                    )
                    middle = min(max(low + offset, low + 1), high - 1)
                tries += 1
                difference = self._trial(middle).differences[turn_index]
                if _sign(difference) == _sign(low_difference):
                    low = middle
                    low_difference = difference
                else:
                    high = middle
                    high_difference = difference
            yield from (low, high)
            low = high  # look for a second change of sign in the rest

    @property
    def _needs_edges(self) -> bool:
        """Whether bisection alone could miss a gain, so that the values beside each turn must be tried."""
        # Advice may end short of the figure's limit: where a part would pass its whole and be refused,
        # or where a whole stops earning points as a result.
        if self.figure.checks or self.figure.points_as_result is not None:
            return True
        if self.stride > 1:
            return True  # a target may lie between two strides
        return not self.moves_one_way

    def _reaches_aim(self, position: int) -> bool:
        if self.aim is None:
            return False
        trial = self._trial(position)
        return (
            trial.is_advisable and trial.roots is not None and trial.roots[POINTS_ROOT] >= self.aim
        )

    def _trial(self, position: int) -> _Trial:
        if position not in self._trials:
            self._trials[position] = self._try(position)
        return self._trials[position]

    def _try(self, position: int) -> _Trial:
        """Score the unit as if it reported the value at *position*, and return all that the search needs to know."""
        unit_values = self.unit_values
        numbers = self._numbers
        # The value is position × grain, as a pair in lowest terms; a `Fraction` would be slower.
        numerator = position * self._grain.numerator
        common = gcd(numerator, self._grain.denominator)
        value = (numerator // common, self._grain.denominator // common)
        unit_values.recompute(numbers, self.measure, value)

        # How far the two sides of each comparison are apart, from which the search finds where it flips.
        differences = []
        if self._needs_edges:
            # The other side of a turn is either an index into the numbers, or a fixed limit.
            differences = [
                _difference(numbers[place], numbers[other] if isinstance(other, int) else other)
                for place, other in self.figure.turns
            ]

        # The points count only if they are all known, and a report with this value would be accepted.
        root_places = unit_values.formulas.root_places
        known_roots = [number for place in root_places if (number := numbers[place]) is not None]
        refusals = unit_values.refusals(self.figure, numbers)
        roots = None
        if len(known_roots) == len(root_places) and not refusals:
            roots = tuple([Fraction(*number) for number in known_roots])

        is_increase = position > self._below
        is_advisable = self._may_rise if is_increase else self._may_fall
        # A divisor may change only if that also earns more in the lines that score it as a result. So where one line
        # divides by the inspections made and another rewards each, making fewer inspections is no advice.
        reward_place = self.figure.points_as_result
        if reward_place is not None:
            reward_gain = _difference(numbers[reward_place], unit_values.numbers[reward_place])
            is_advisable = is_advisable and reward_gain > 0

        # The outcome of each comparison and table, by which the search sees that one has flipped.
        conditions = [numbers[place] for place in self.figure.conditions]
        return _Trial(roots, is_advisable, differences, conditions, refusals)


def figure_searches(unit_values: UnitValues) -> Iterator[FigureSearch]:
    """Yield a search for each figure that the unit may be advised to change.

    A plan or a whole is not the unit's to choose. Nor can a gain be computed if the figure lies behind points that the
    report states directly, or if it changes the figures of other units.
    """
    if not unit_values.is_known:  # a missing figure leaves the points open
        return
    for name in unit_values.measures:
        if not (
            unit_values.is_fixed_input(name)
            or unit_values.is_stated(name)
            or unit_values.moves_others(name)
        ):
            yield FigureSearch(unit_values, name)


def _first_along(stops: Sequence[int], stride: int, is_enough: Callable[[int], bool]) -> int | None:
    """Return the first position that *is_enough* accepts, walking from the first of *stops* through the others.

    The stops may rise or fall. Once one is enough, the stretch before it is bisected for an earlier position, at
    multiples of *stride* only. The result is None if no later stop is enough.
    """
    for start, stop in pairwise(stops):
        if not is_enough(stop):
            continue
        # `lacking` and `enough` count strides. They are rounded outwards, so that no multiple in between is missed:
        # from 25 up to 61 at a stride of 10 they are 2 and 7.
        direction = _sign(stop - start)
        if direction > 0:
            lacking = start // stride
            enough = ceil(Fraction(stop, stride))
        else:
            lacking = ceil(Fraction(start, stride))
            enough = stop // stride
        first = stop
        # Mostly the stop itself is the answer, so its neighbour is tried first.
        middle = enough - direction
        while abs(enough - lacking) > 1:
            if is_enough(middle * stride):
                enough = middle
                first = middle * stride
            else:
                lacking = middle
            middle = (lacking + enough) // 2
        return first
    return None


def _difference(number: Pair | None, other: Pair | None) -> float:
    """Return *number* less *other*, 0 if one is unknown. Its sign is exact, and its size guides guesses."""
    if number is None or other is None:
        return 0
    return (number[0] * other[1] - other[0] * number[1]) / (number[1] * other[1])


def _sign(number: float) -> int:
    return (number > 0) - (number < 0)


def gain_together(unit_values: UnitValues, searches: Sequence[FigureSearch]) -> UnitValues | None:
    """Return the unit's values after changes of several measures that earn more together, as in a checklist.

    This is a depth-first search, in which one measure after the other is kept or set to an edge. A branch is given
    up if no values of the remaining measures could beat the present points, or if the budget is spent.
    """
    present = unit_values.points
    as_reported = {search.measure: search for search in searches}
    budget = MOST_BOUNDS

    def explore(trial: UnitValues, remaining: Sequence[str]) -> UnitValues | None:
        nonlocal budget
        # *trial* has the changes made so far, and *remaining* are the figures that are still to be decided.
        if trial.is_accepted and trial.points > present:
            return trial
        if not remaining or budget <= 0:
            return None
        budget -= 1
        if not trial.may_exceed(present, remaining):
            return None
        # Fewer changes are better advice, so the next figure is first left as it is.
        name, *others = remaining
        without_change = explore(trial, others)
        if without_change is not None:
            return without_change
        # Earlier changes may have moved this measure's edges.
        search = FigureSearch(trial, name) if trial.changes else as_reported[name]
        results = (explore(trial.moved(name, value), others) for value in search.edges())
        return next(filter(None, results), None)

    improved = explore(unit_values, _search_order(searches, unit_values))
    if improved is None:
        return None
    # The search may have moved a figure farther than needed, even to the end of its range.
    for name in list(improved.changes):
        improved = _no_further_than_needed(unit_values, improved, name)
    return improved


def _search_order(searches: Sequence[FigureSearch], unit_values: UnitValues) -> list[str]:
    """Return the figures of the *searches* in the order in which to decide them; an early one is changed last.

    Yes/no figures come first, since they may be facts about the unit. Amounts follow in reverse order, so that a rule's
    first input, its result, is the first to be changed, unless it is a declared part of another figure.
    """
    yes_no = [search.measure for search in searches if search.quantity.unit is Unit.YES_NO]
    amounts = [search.measure for search in reversed(searches) if search.measure not in yes_no]
    # But a declared part is decided before its wholes, which may have to follow it.
    whole_counts = Counter(pair.part for pair in unit_values.formulas.covenant.parts)
    amounts.sort(key=lambda name: whole_counts[name.partition("@")[0]], reverse=True)
    return [*yes_no, *amounts]


def _no_further_than_needed(unit_values: UnitValues, improved: UnitValues, name: str) -> UnitValues:
    """Return *improved* with the change of the figure *name* cut back to the least that still earns its points.

    The *unit_values* are those as reported. The changes of the other figures are kept.
    """
    with_other_changes = unit_values
    for other, value in improved.changes.items():
        if other != name:
            with_other_changes = with_other_changes.moved(other, value)
    search = FigureSearch(with_other_changes, name)
    nearest = search.nearest_value_where(lambda roots: roots[POINTS_ROOT] >= improved.points)
    if nearest is None or nearest == search.value:  # no other value was found for it
        return improved
    nearer = with_other_changes.moved(name, nearest)
    return nearer if nearer.is_accepted else improved
