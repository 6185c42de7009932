"""The share of non-leaders among the people who are proposed for awards, in one or several blocs.

A policy may set a *goal*: that enough of these people hold no leading post. A share's `part` counts those,
and its `whole` all who are proposed.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence
from fractions import Fraction

from covenant_rules._common.language import key_for_count, say, word
from covenant_rules._engine.awards.evaluate import State
from covenant_rules._engine.awards.reasons import ShareFound
from covenant_rules._engine.awards.words import share_text
from covenant_rules._engine.compiled.printed_numbers import format_share
from covenant_rules._explain.results.tables import standings_by_bloc
from covenant_rules._office.docx.year import Year


def share_lines(blocs: Sequence[Year]) -> Iterator[str]:
    """Yield a line for each goal, which says how many of the proposed people hold no leading post.

    Blocs that set the same goal for the same awards are added into one line. A movement's stands alone.
    """
    for movement, shares in _shares_to_add_up(blocs):
        is_anybody_proposed = any(share.whole for share in shares.values())
        if not is_anybody_proposed:
            continue
        text = _sum_text(blocs[0], list(shares.values()))
        bloc_count = sum(len(standings_by_bloc(year.standings)) for year in shares)
        if movement is not None and len(blocs) > 1:  # among other lines, say whose this is
            yield f"{movement.title}. {text}"
        elif bloc_count > 1 or len(blocs) > 1:  # it adds "(over 3 blocs)"
            key = key_for_count("minutes.over_blocs", Fraction(bloc_count))
            yield say(key, blocs[0].language, text, bloc_count)
        else:
            yield text


def _shares_to_add_up(blocs: Sequence[Year]) -> list[tuple[Year | None, dict[Year, ShareFound]]]:
    """Return, for each goal, the movement that sets it (None for blocs) and the share reached in each year with it."""
    by_goal = defaultdict[tuple[Year | None, object], dict[Year, ShareFound]](dict)
    for bloc in blocs:
        if not bloc.conclusions:  # it has no policy of awards
            continue
        # The blocs of one covenant have one share between them, which counts once.
        year = bloc.whole or bloc
        movement = year if bloc.is_movement else None
        for share in bloc.conclusions.shares:
            goal = (share.rule.non_leaders, frozenset(share.rule.of))
            by_goal[movement, goal][year] = share
    return [(movement, shares) for (movement, _), shares in by_goal.items()]


def _sum_text(year: Year, shares: Sequence[ShareFound]) -> str:
    """Return *shares* of one goal, added up: "TITLE: 6 of 10 people, or 60 %; needed …: met"."""
    rule = shares[0].rule
    part = sum(share.part for share in shares)
    whole = sum(share.whole for share in shares)
    # The states of verdicts serve here for undecided (OPEN), met (GIVEN) and not met (REFUSED).
    if any(share.state is State.OPEN for share in shares):
        state = State.OPEN
    elif rule.non_leaders.met(part, whole):
        state = State.GIVEN
    else:
        state = State.REFUSED
    percent = format_share(Fraction(part), Fraction(whole), year.language)
    goal = share_text(rule.non_leaders, year.language)
    verdict = word(f"awards.share_{state}")
    return year.say("share_and_goal", rule.title, part, whole, percent, goal, verdict)
