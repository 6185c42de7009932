"""Choose the candidates who get the places of a quota, also while their order or the number of places is uncertain.

Candidates are ordered by a *key*, the greatest first. While figures are missing, a key is a range from a worst to a
best case. Among equals, one *chosen* by a meeting goes first.
"""

from __future__ import annotations

from bisect import bisect_left, bisect_right
from collections.abc import Callable, Sequence
from fractions import Fraction
from functools import partial
from math import inf

from attrs import frozen

from covenant_rules._engine.awards.evaluate import State
from covenant_rules._engine.awards.phrases import Fragment, Phrase, Subjects, phrase
from covenant_rules._engine.formula.interval import Interval
from covenant_rules._engine.model.policy import Ties

MOST_NAMED = 10  # rivals that a reason names; to name all would make the reasons quadratic
_STATE_IN_A_TIE = {Ties.ALL: State.GIVEN, Ties.NONE: State.REFUSED, Ties.UNDECIDED: State.OPEN}
_SortKey = tuple[tuple[float, Fraction | int], bool]  # a candidate's key, and whether it is chosen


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
    """Return for each candidate whether they get a place, get none, or are undecided, with the reason.

    The quota has between *low* and *high* places. A candidate gets one if that holds in their worst case, and is
    refused if even their best case is not enough. *ties* says what happens to equals who compete for the last place.
    """
    # Each key is a pair `(key, is_chosen)`, and the greater one goes first.
    worst, best = _worst_and_best_keys(candidates)
    sure = [candidate.who for candidate in candidates if candidate.sure]
    is_all_known = low == high and len(sure) == len(candidates) and worst == best
    # The sure candidates, best first. A reason names some of them, and `rivals` below are their positions here.
    ranking = sorted(sure, key=worst.__getitem__, reverse=True)
    # These are in rising order, so that `bisect` can count the keys above a candidate's.
    worst_of_sure = sorted(worst[who] for who in sure)
    best_of_all = sorted(best.values())
    placed = []
    for candidate in candidates:
        who = candidate.who
        surely_ahead = len(sure) - bisect_right(worst_of_sure, best[who])
        surely_behind = bisect_left(best_of_all, worst[who])
        maybe_ahead_or_equal = len(best_of_all) - 1 - surely_behind  # of all the others
        if high == 0:
            state, reason, rivals = State.REFUSED, "no_place", range(0)
        elif surely_ahead >= high:  # all places are taken
            last_placed = worst[ranking[high - 1]]
            last_key, _is_chosen = last_placed
            own_key, _is_chosen = worst[who]
            if own_key == last_key:  # the meeting chose another of the equals
                state, reason, rivals = State.REFUSED, "not_chosen", range(high)
            else:
                # Name all who tie for the last place too: to name one would say that it has the place.
                placed_or_tied = len(sure) - bisect_left(worst_of_sure, last_placed)
                state, reason, rivals = State.REFUSED, "full", range(placed_or_tied)
        elif candidate.sure and maybe_ahead_or_equal < low:  # a place is left even if they all win
            state, reason, rivals = State.GIVEN, "within_quota", range(surely_ahead)
        elif is_all_known:  # so this is a tie for the last place
            tied = range(surely_ahead, maybe_ahead_or_equal + 1)
            state, reason, rivals = _STATE_IN_A_TIE[ties], f"equal_{ties}", tied
        else:  # it depends on something that is still missing
            state, reason, rivals = State.OPEN, "order_open", range(surely_ahead)
        placed.append(Placed(who, state, partial(_explain, reason, who, ranking, rivals, high)))
    return tuple(placed)


def _worst_and_best_keys(
    candidates: Sequence[Candidate],
) -> tuple[dict[str, _SortKey], dict[str, _SortKey]]:
    """Return each candidate's sort key in their worst and in their best case; the two are equal once all is known."""
    worst = {}
    best = {}
    for candidate in candidates:
        worst[candidate.who] = (_sortable(candidate.key.low, -inf), candidate.chosen)
        best[candidate.who] = (_sortable(candidate.key.high, inf), candidate.chosen)
    return worst, best


def _sortable(end: Fraction | None, unbounded: float) -> tuple[float, Fraction | int]:
    """Return a key that sorts exactly like the fraction *end*, but faster: its whole billionths, and the rest."""
    if end is None:
        return unbounded, 0
    scaled, rest = divmod(end.numerator * 10**9, end.denominator)
    return scaled, Fraction(rest, end.denominator) if rest else 0


def _explain(
    reason: str, who: str, ranking: Sequence[str], named: range, places: int
) -> tuple[Phrase, Phrase]:
    """Return the phrases of a *reason* and of its remedy; *named* are the positions of the rivals in *ranking*.

    For `full` they read "the quota of 1 is used up: ahead are a" and "needed: a place among the first 1 of …".
    """
    # In a tie (a reason `equal_…`) the candidate itself is among the named, but is no rival.
    # So one more position is read than may be shown, and the count is one less.
    names = [ranking[position] for position in named[: MOST_NAMED + 1] if ranking[position] != who]
    rival_count = len(named) - 1 if reason.startswith("equal") else len(named)
    rivals: Fragment = Subjects(tuple(names[:MOST_NAMED]))
    if rival_count > MOST_NAMED:
        rivals = phrase("others", rivals, rival_count - MOST_NAMED)  # "… and 3 more"
    remedies = {
        "no_place": "larger_base",
        "full": "be_first",
        "within_quota": "be_first",
        "order_open": "others_needed",
    }
    return phrase(reason, places, rivals), phrase(remedies.get(reason, "be_ahead"), places)
