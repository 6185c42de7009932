"""Why one of two units with the same total is ranked after the other."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping
from fractions import Fraction
from itertools import pairwise

from covenant_rules._common.language import Text, word
from covenant_rules._engine.compiled.bloc import all_measures_of
from covenant_rules._engine.compiled.covenant import Covenant
from covenant_rules._engine.compiled.printed_numbers import format_figure, round_without_crossing
from covenant_rules._engine.formula.quantity import ANY, Quantity
from covenant_rules._engine.model.caps import MEASURE_TIE_BREAKERS
from covenant_rules._engine.scoring.ranking import compared_total
from covenant_rules._engine.scoring.standing import Result, Standings

LESS_IS_BETTER = ("penalty", "lowest")  # a card holds these negated


def broken_ties(standings: Standings) -> Iterator[Text]:
    """Yield a sentence for each two neighbours that a tie-breaker parted."""
    return (sentence for _, sentence in _parted(standings))


def ties_by_unit(standings: Standings) -> Mapping[str, list[Text]]:
    """Return the sentences of `broken_ties` that are about each unit."""
    sentences = defaultdict[str, list[Text]](list)
    for units, sentence in _parted(standings):
        for unit in units:
            sentences[unit].append(sentence)
    return sentences


def _parted(standings: Standings) -> Iterator[tuple[tuple[str, str], Text]]:
    """Yield each two neighbours that a tie-breaker parted, with "B has the same total as A, and follows it by …"."""
    covenant = standings.covenant
    for ahead, behind in pairwise(standings):
        # `broken_by` shows that a unit was in some tie, but not that it was with the unit just above it.
        if behind.position.broken_by is None:
            continue
        if ahead.rank == behind.rank or ahead.card.bloc != behind.card.bloc:
            continue
        if compared_total(ahead.card, covenant) == compared_total(behind.card, covenant):
            cause = _cause(ahead, behind, covenant)
            sentence = word("standings.broken").filled(behind.title, ahead.title, cause)
            yield (ahead.unit, behind.unit), sentence


def breaker_title(name: str, covenant: Covenant) -> Text:
    """Return a tie-breaker in words: `penalty` is "the penalty", and `penalty 1.2` is "the penalty of “TITLE”"."""
    kind, _, item_id = name.partition(" ")
    if not item_id:
        return word(f"standings.by_{kind}")
    item = (
        all_measures_of(covenant).get(item_id)
        if kind in MEASURE_TIE_BREAKERS
        else covenant.nodes.get(item_id)
    )
    return word(f"standings.by_{kind}_of").filled(item_id if item is None else item.title)


def _cause(ahead: Result, behind: Result, covenant: Covenant) -> Text:
    """Return the first tie-breaker in which two units differ, as "the bonus (2 against 5)".

    Both numbers keep enough decimals to look different. If none differs, the order of registration decided.
    """
    for breaker, better, worse in zip(
        covenant.ranking.tie_breakers, ahead.card.ties, behind.card.ties, strict=True
    ):
        if better == worse or better.exact is None or worse.exact is None:
            continue
        # A card holds a value negated where less is better.
        sign = -1 if breaker.what in LESS_IS_BETTER else 1
        # Each number is rounded so that it stays on its own side of the middle.
        between = sign * (better.exact + worse.exact) / 2
        quantity = ANY if breaker.source is None else breaker.source.quantity
        figures = (
            _figure(round_without_crossing(sign * value, between), quantity)
            for value in (worse.exact, better.exact)
        )
        return word("standings.against").filled(breaker_title(breaker.name, covenant), *figures)
    return word("standings.listed")


def _figure(value: Fraction, quantity: Quantity) -> Text:
    return Text.each(lambda language: format_figure(value, quantity, language))
