"""The share of non-leaders among the proposed people of one or several blocs, against its goal."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence
from fractions import Fraction

from covenant_rules.awards.evaluate import State
from covenant_rules.awards.reasons import ShareFound
from covenant_rules.awards.words import share_text
from covenant_rules.compiled.printed_numbers import format_share
from covenant_rules.office.docx.year import Year
from covenant_rules.output.wording.tables import standings_by_bloc
from covenant_rules.text.language import key_for_count, say, word


def share_lines(blocs: Sequence[Year]) -> Iterator[str]:
    """Yield each share, added over the blocs that set the same goal for the same awards; a movement's stands alone."""
    goals = defaultdict[tuple[Year | None, object], dict[Year, ShareFound]](dict)
    for bloc in blocs:
        if not bloc.conclusions:
            continue
        for share in bloc.conclusions.shares:
            # The blocs of one covenant have one share between them.
            whole = bloc.whole or bloc
            movement = whole if bloc.is_movement else None
            goals[movement, (share.rule.non_leaders, frozenset(share.rule.of))][whole] = share
    for (movement, _), shares in goals.items():
        if not any(share.whole for share in shares.values()):
            continue
        text = _added(blocs[0], list(shares.values()))
        count = sum(len(standings_by_bloc(year.standings)) for year in shares)
        if movement is not None and len(blocs) > 1:
            text = f"{movement.title}. {text}"
        elif count > 1 or len(blocs) > 1:
            key = key_for_count("minutes.over_blocs", Fraction(count))
            text = say(key, blocs[0].language, text, count)
        yield text


def _added(year: Year, shares: Sequence[ShareFound]) -> str:
    rule = shares[0].rule
    part = sum(share.part for share in shares)
    whole = sum(share.whole for share in shares)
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
