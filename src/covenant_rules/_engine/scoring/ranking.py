"""Ranks: a higher total comes first, and the covenant's tie-breakers decide between equal totals.

Totals of 90, 90 and 80 rank 1, 1, 3 by the method `competition`, and 1, 1, 2 by `dense`. By `ordinal` they rank
1, 2, 3: that method alone has `listed_last`, which makes the order of registration the last tie-breaker.

While any unit of a bloc lacks a number that ranks need, nobody there has a rank yet, not even a sure leader.
Each gets its best and worst possible one.

Units are sorted by a `key` of the total and then each tie-breaker, where higher is better. A unit's *bounds* are the
worst and the best key that it may end with, `(low, high)`; they are equal once it is *finished*.
"""

from __future__ import annotations

from bisect import bisect_left, bisect_right
from collections import Counter, defaultdict
from collections.abc import Iterable, Sequence
from fractions import Fraction
from itertools import groupby
from math import inf
from operator import itemgetter
from typing import NamedTuple

from covenant_rules._common.semantics import undone
from covenant_rules._engine.compiled.covenant import Covenant, Ranking
from covenant_rules._engine.formula.interval import Interval
from covenant_rules._engine.formula.rationals import Pair
from covenant_rules._engine.formula.rounding import round_exact
from covenant_rules._engine.model.terms import Method
from covenant_rules._engine.scoring.scorecard import Scorecard, Status
from covenant_rules._engine.scoring.standing import Position

LISTED = "listed"

# A tie-breaker such as the penalty comes negated, so that higher is better.
Key = tuple[int, ...]
# The worst or best key that a unit may end with. Its only floats are infinities.
KeyBound = tuple[Fraction | float, ...]


class Place(NamedTuple):
    """A `Position` without its unit, so that tied units can share one."""

    rank: int | None
    best: int | None
    worst: int | None
    tied: tuple[str, ...] = ()
    broken_by: str | None = None


def rank(cards: Sequence[Scorecard], covenant: Covenant) -> tuple[Position, ...]:
    """Return the position of every card within its bloc, in their order.

    While something that decides a place is missing, only the places still possible are given.

    >>> import covenant_rules as cr
    >>> bloc = cr.load("specs/nghe-an/du-thao/2025")
    >>> cards = [cr.score_unit(bloc, unit) for unit in ("don-vi-a", "don-vi-b")]
    >>> [position.rank for position in cr.rank(cards, bloc.covenant)]
    [2, 1]
    """
    blocs: dict[str | None, list[Scorecard]] = {}
    for card in cards:
        if card.status in (Status.FINAL, Status.PENDING):
            blocs.setdefault(card.bloc, []).append(card)
    positions: dict[str, Position] = {}
    for members in blocs.values():
        positions |= _rank_bloc(members, covenant)
    return tuple(positions.get(card.unit) or Position(card.unit, rank=None) for card in cards)


def _rank_bloc(cards: Sequence[Scorecard], covenant: Covenant) -> dict[str, Position]:
    """Return the positions of the ranked units of one bloc."""
    totals = [compared_total(card, covenant) for card in cards]
    rows = []  # each unit's key, as numerators and denominators
    for total, tie_breakers in zip(totals, _needed_tie_breakers(cards, totals), strict=True):
        row = []
        for value in (total, *tie_breakers):
            number = value.exact
            if number is None:  # one unknown number leaves all ranks of the bloc open
                return _possible_positions(cards, totals, covenant.ranking)
            row.append(number.as_integer_ratio())
        rows.append(row)
    units = [card.unit for card in cards]
    columns = zip(*rows, strict=True)
    places = decided_places(units, columns, covenant.ranking)
    return {unit: Position(unit, *place) for unit, place in places.items()}


def compared_total(card: Scorecard, covenant: Covenant) -> Interval:
    """Return the total as ranks compare it: as printed, unrounded, or to the ranking's own decimals."""
    total = card.total if covenant.ranking.rounded else card.unrounded
    decimals = covenant.ranking.decimals
    if decimals is None:
        return total
    mode = covenant.rounding.mode
    low = None if total.low is None else round_exact(total.low, decimals, mode)
    high = None if total.high is None else round_exact(total.high, decimals, mode)
    return Interval(low, high)


def _needed_tie_breakers(
    cards: Sequence[Scorecard], totals: Sequence[Interval]
) -> list[tuple[Interval, ...]]:
    """Return each unit's tie-breakers, as zeros if nobody shares its total: a missing one then delays no rank."""
    tie_breakers = [card.ties for card in cards]
    # Nothing changes if the covenant has no tie-breakers, nor for old records, in which any unknown one delayed all.
    if not any(tie_breakers) or undone("unknown-tie-breaker-needs-a-tie"):
        return tie_breakers
    units_by_total = Counter(total.exact for total in totals)
    zero = Interval.of(0, 0)
    for index, total in enumerate(totals):
        if units_by_total[total.exact] == 1:
            tie_breakers[index] = (zero,) * len(tie_breakers[index])
    return tie_breakers


def decided_places(
    units: Sequence[str], columns: Iterable[Sequence[Pair]], ranking: Ranking
) -> dict[str, Place]:
    """Return the place of each unit of one bloc.

    The first of *columns* holds the totals, and each further one a tie-breaker, as numerators and denominators.
    """
    keys = zip(*map(_ordered_alike, columns), strict=True)
    units_by_key: dict[Key, list[str]] = {}
    for unit, key in zip(units, keys, strict=True):
        units_by_key.setdefault(key, []).append(unit)

    # Hand out places from the best key down. Keys with the same total are taken together, so that each place can name
    # the tie-breaker that decided it.
    places: dict[str, Place] = {}
    place = 1
    for _, group in groupby(sorted(units_by_key, reverse=True), key=itemgetter(0)):
        same_total = list(group)
        for key in same_total:
            tied = units_by_key[key]  # equal in the total and in every tie-breaker
            broken_by = _broken_by(key, same_total, ranking) if len(same_total) > 1 else None
            if len(tied) == 1:
                places[tied[0]] = Place(rank=place, best=place, worst=place, broken_by=broken_by)
            elif ranking.listed_last:  # the order of registration separates them
                for own, unit in enumerate(tied, start=place):
                    places[unit] = Place(rank=own, best=own, worst=own, broken_by=LISTED)
            else:
                shared = Place(
                    rank=place, best=place, worst=place, tied=tuple(tied), broken_by=broken_by
                )
                places.update(dict.fromkeys(tied, shared))
            if ranking.method is Method.DENSE:  # 1, 1, 2 rather than 1, 1, 3
                place += 1
            else:
                place += len(tied)
    return places


def _ordered_alike(numbers: Sequence[Pair]) -> list[int]:
    """Return integers that compare exactly as *numbers* do, and many times faster than fractions."""
    # Two different fractions lie at least one over the product of their denominators apart.
    # Multiplied by a power of two above that product, they differ in their whole parts.
    largest_denominator = max(map(itemgetter(1), numbers))
    shift = 2 * largest_denominator.bit_length()
    return [(numerator << shift) // denominator for numerator, denominator in numbers]


def _broken_by(key: Key, same_total: Sequence[Key], ranking: Ranking) -> str | None:
    """Return the first tie-breaker that separates *key* from another unit with the same total.

    *same_total* is sorted, so its first and last keys are the earliest to differ from *key*.
    """
    for number, breaker in enumerate(ranking.tie_breakers, start=1):
        if not same_total[0][number] == key[number] == same_total[-1][number]:
            return breaker.name
    return None


def _possible_positions(
    cards: Sequence[Scorecard], totals: Sequence[Interval], ranking: Ranking
) -> dict[str, Position]:
    """Return the ranks that each unit may still take, whatever the missing figures will be."""
    # In old records, possible ranks ignored tie-breakers and shared ranks.
    if undone("late-unit-reopens-no-rank"):
        return _former_possible_positions(cards, totals, ranking)
    bounds = []
    for index, (card, total) in enumerate(zip(cards, totals, strict=True)):
        tie_breakers: list[Fraction | int | None] = [value.exact for value in card.ties]
        if ranking.listed_last:
            tie_breakers.append(-index)  # who is listed earlier is ahead
        bounds.append(_key_bounds(total, tie_breakers))
    # Integers sort many times faster than fractions.
    bounds = _in_integers(bounds)
    ranks = zip(cards, _best_ranks(bounds, ranking), _worst_ranks(bounds, ranking), strict=True)
    return {
        card.unit: Position(card.unit, rank=None, best=best, worst=worst)
        for card, best, worst in ranks
    }


def _key_bounds(
    total: Interval, tie_breakers: Sequence[Fraction | int | None]
) -> tuple[KeyBound, KeyBound]:
    """Return a unit's worst and best possible sort key, of total and tie-breakers; an unknown one may be anything."""
    low = tuple(-inf if number is None else number for number in (total.low, *tie_breakers))
    high = tuple(inf if number is None else number for number in (total.high, *tie_breakers))
    return low, high


def _in_integers(bounds: Sequence[tuple[KeyBound, KeyBound]]) -> list[tuple[KeyBound, KeyBound]]:
    """Return *bounds* with integers that are ordered as their fractions are; infinities stay."""
    numbers = [number for pair in bounds for key in pair for number in key]
    finite = [number.as_integer_ratio() for number in numbers if type(number) is not float]
    if not finite:
        return list(bounds)
    # All finite numbers are converted together, and then handed out again in the same order.
    integers = iter(_ordered_alike(finite))

    def converted(key: KeyBound) -> KeyBound:
        return tuple([number if type(number) is float else next(integers) for number in key])

    return [(converted(low), converted(high)) for low, high in bounds]


def _best_ranks(bounds: Sequence[tuple[KeyBound, KeyBound]], ranking: Ranking) -> list[int]:
    """Return each unit's rank if it ends at its best and all others at their worst."""
    lows = sorted(low for low, _ in bounds)
    surely_ahead = [_count_above(lows, high) for _, high in bounds]
    if ranking.method is not Method.DENSE:
        return [1 + units for units in surely_ahead]
    # Ranks go 1, 1, 2, so what counts is not how many units are ahead, but how many ranks they take.
    ranks = []
    for units_ahead, ranks_taken in zip(surely_ahead, _dense_ranks_taken(bounds), strict=True):
        if units_ahead:
            # They take at least one. The `max` is for the replay of old records, in which the count may be 0.
            ranks.append(1 + max(ranks_taken, 1))
        else:
            ranks.append(1)
    return ranks


def _dense_ranks_taken(bounds: Sequence[tuple[KeyBound, KeyBound]]) -> list[int]:
    """Return for each unit how many places are surely taken by better units, where ranks go 1, 1, 2.

    Tied units then take one place together. So this is the fewest different results that the units ahead can end
    with: totals of 70 to 80 and of 75 to 90 may still tie, and take one place. *bounds* are each unit's worst and
    best key, which is its total followed by its tie-breakers.
    """
    # Early records assumed that all units ahead might share one place.
    if undone("finished-totals-take-places"):
        return [0] * len(bounds)
    # Later ones counted only results that were known exactly.
    if undone("separate-ranges-take-places"):
        return _former_dense_ranks_taken(bounds)
    # Those two totals with tie-breakers of 1 and 2 cannot tie, yet the first count finds one key for both. The second
    # finds two, but leaves out units with an unknown tie-breaker. Either may be too low, so the greater one holds.
    of_all_units = _fewest_distinct_keys(bounds)
    by_tie_breakers = _fewest_keys_per_tie_breakers(bounds)
    return [
        max(_count_above(of_all_units, best), _count_above(by_tie_breakers, best))
        for _, best in bounds
    ]


def _former_dense_ranks_taken(bounds: Sequence[tuple[KeyBound, KeyBound]]) -> list[int]:
    """Return for each unit the places ahead as old records counted them: by the finished keys, or the known totals.

    A key begins with the total, so `key[:1]` is the key of the total alone.
    """
    keys = sorted({low for low, high in bounds if low == high})
    totals = sorted({low[:1] for low, high in bounds if low[0] == high[0]})
    return [max(_count_above(keys, high), _count_above(totals, high[:1])) for _, high in bounds]


def _fewest_keys_per_tie_breakers(bounds: Iterable[tuple[KeyBound, KeyBound]]) -> list[KeyBound]:
    """Return the fewest keys, in rising order, at which the units with known tie-breakers can end.

    Each key takes one dense rank, so the fewest give those behind their best rank. Totals of 70 to 80 and of 75 to 90
    may both end at 75. But with tie-breakers of 1 and 2 the units do not tie, and have the keys `(70, 1)`, `(75, 2)`.
    """
    by_tie_breakers = defaultdict(list)
    for low, high in bounds:
        tie_breakers = low[1:]  # what follows the total
        if tie_breakers == high[1:]:
            by_tie_breakers[tie_breakers].append((low, high))
    return sorted(key for group in by_tie_breakers.values() for key in _fewest_distinct_keys(group))


def _fewest_distinct_keys(bounds: Iterable[tuple[KeyBound, KeyBound]]) -> list[KeyBound]:
    """Return the fewest keys, in rising order, such that every unit can end at one of them.

    For totals of 70 to 80, 75 to 90 and 95 to 99, they are 75 and 95.
    """
    keys: list[KeyBound] = []
    # From the top down, a unit that cannot reach the last key adds its own lowest.
    for low, high in sorted(bounds, reverse=True):
        if not keys or high < keys[-1]:
            keys.append(low)
    return keys[::-1]


def _worst_ranks(bounds: Sequence[tuple[KeyBound, KeyBound]], ranking: Ranking) -> list[int]:
    """Return each unit's rank if it ends at its worst and all others at their best."""
    finished = [high for low, high in bounds if low == high]
    unfinished = [high for low, high in bounds if low != high]
    if ranking.method is Method.DENSE:
        # Finished units with one key take one dense rank, while the unfinished may all differ.
        finished = list(set(finished))
    highs = sorted(finished + unfinished)
    ranks = []
    for low, high in bounds:
        ahead = _count_above(highs, low)
        if low != high:  # The unit's own best key was counted.
            ahead -= 1
        ranks.append(1 + ahead)
    return ranks


def _count_above(ordered: Sequence[KeyBound], key: KeyBound) -> int:
    return len(ordered) - bisect_right(ordered, key)


def _former_possible_positions(
    cards: Sequence[Scorecard], totals: Sequence[Interval], ranking: Ranking
) -> dict[str, Position]:
    """Return the possible ranks of old records, in which any equal total might come first."""
    bounds = [_key_bounds(total, ()) for total in totals]
    highs = sorted(high for _, high in bounds)
    positions = {}
    for card, (low, _), best in zip(cards, bounds, _best_ranks(bounds, ranking), strict=True):
        # At worst, a unit is last among all whose best total reaches its own least.
        worst = len(cards) - bisect_left(highs, low)
        positions[card.unit] = Position(card.unit, rank=None, best=best, worst=worst)
    return positions
