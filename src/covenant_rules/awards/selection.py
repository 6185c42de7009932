"""Which candidates get the places of a quota, also while their order or the number of places is uncertain."""

from __future__ import annotations

from bisect import bisect_left, bisect_right
from collections.abc import Callable, Sequence
from fractions import Fraction
from functools import partial
from math import inf

from attrs import frozen

from covenant_rules.awards.evaluate import State
from covenant_rules.awards.phrases import Part, Phrase, Subjects, phrase
from covenant_rules.formula.interval import Interval
from covenant_rules.model.policy import Ties

MOST_NAMED = 10  # rivals that a reason names; to name all would make the reasons quadratic
_TIES = {Ties.ALL: State.GIVEN, Ties.NONE: State.REFUSED, Ties.UNDECIDED: State.OPEN}


@frozen
class Candidate:
    """Somebody who may have a place; *key* decides the order, the greater the earlier.

    *sure* says that it surely meets the conditions; *key* has two ends while it is not known.
    One that a meeting has *chosen* goes before its equals.
    """

    who: str
    sure: bool
    key: Interval
    chosen: bool = False


@frozen
class Placed:
    """Whether one candidate got a place in a quota; *explain* returns why, and what would change it."""

    who: str
    state: State
    explain: Callable[[], tuple[Phrase, Phrase]]


def select(candidates: Sequence[Candidate], low: int, high: int, ties: Ties) -> tuple[Placed, ...]:
    """Return for each candidate whether they get one of *low* to *high* places, get none, or are undecided."""
    worst = {}
    best = {}
    for candidate in candidates:
        worst[candidate.who] = (*_sortable(candidate.key.low, -inf), candidate.chosen)
        best[candidate.who] = (*_sortable(candidate.key.high, inf), candidate.chosen)
    lows = sorted(worst[candidate.who] for candidate in candidates if candidate.sure)
    highs = sorted(best.values())
    sure = [candidate.who for candidate in candidates if candidate.sure]
    order = sorted(sure, key=worst.__getitem__, reverse=True)
    is_settled = low == high and len(lows) == len(candidates) and worst == best
    placed = []
    for candidate in candidates:
        who = candidate.who
        ahead = len(lows) - bisect_right(lows, best[who])
        rivals = len(highs) - bisect_left(highs, worst[who]) - 1  # all who are not surely behind
        if ahead >= high:
            state = State.REFUSED
            reason = "full" if high else "no_place"
            if high and worst[order[high - 1]][:-1] == worst[who][:-1]:  # equal but for the choice
                reason = "not_chosen"
        elif candidate.sure and rivals < low:
            state = State.GIVEN
            reason = "within_quota"
        elif is_settled:
            state = _TIES[ties]
            reason = f"equal_{ties}"
        else:
            state = State.OPEN
            reason = "order_open"
        # A reason names those who are tied, or else as many of those surely ahead as fill the places.
        named = range(min(ahead, high))
        if reason.startswith("equal"):
            named = range(ahead, rivals + 1)
        elif reason == "full":  # to name one of several equals would say that it has the place
            last = worst[order[high - 1]]
            named = range(len(lows) - bisect_left(lows, last))
        explain = partial(_explain, reason, who, order, named, high)
        placed.append(Placed(who, state, explain))
    return tuple(placed)


def _sortable(end: Fraction | None, unbounded: float) -> tuple[float, Fraction | int]:
    """Return a key that sorts exactly like *end*, but nearly always by comparing integers."""
    if end is None:
        return unbounded, 0
    scaled, rest = divmod(end.numerator * 10**9, end.denominator)
    return scaled, Fraction(rest, end.denominator) if rest else 0


def _explain(
    reason: str, who: str, order: Sequence[str], named: range, places: int
) -> tuple[Phrase, Phrase]:
    names = [order[place] for place in named[: MOST_NAMED + 1] if order[place] != who]
    rivals = len(named) - 1 if reason.startswith("equal") else len(named)
    others: Part = Subjects(tuple(names[:MOST_NAMED]))
    if rivals > MOST_NAMED:
        others = phrase("others", others, rivals - MOST_NAMED)
    changes = {
        "no_place": "larger_base",
        "full": "be_first",
        "within_quota": "be_first",
        "order_open": "others_needed",
    }
    return phrase(reason, places, others), phrase(changes.get(reason, "be_ahead"), places)
