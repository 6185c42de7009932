"""Finds ties that a tie-breaker on the bonus decides the wrong way round, because of a ceiling on the points.

A ceiling comes off the bonus first. Of two units at the ceiling, the one with more other points keeps less of its
bonus, so a tie-breaker on the bonus prefers the other one. An upper limit on bonus less penalty, `net_high`, does the
same. A card's `ties` are its values for the covenant's tie-breakers, in their order.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence
from fractions import Fraction
from itertools import groupby

from attrs import evolve

from covenant_rules.compiled.covenant import Content, Covenant, Effect, TieBreaker
from covenant_rules.model.caps import Limits
from covenant_rules.scoring.cards import scorecard_of
from covenant_rules.scoring.ranking import compared_total
from covenant_rules.scoring.standing import Result, Standings

TIE_UNDER_CEILING = "W694"


def ceilings_over(
    covenant: Covenant, breaker: TieBreaker
) -> Iterator[tuple[Covenant | Content, str]]:
    """Yield the covenant or the contents whose caps act on the bonus of *breaker*, each with the cap's name.

    A ceiling on the points cuts the bonus first, so a tie-breaker on the bonus may then favour the weaker unit. Other
    tie-breakers have no such caps.
    """
    if breaker.what != "bonus":
        return
    # A tie-breaker names one content, or with None the whole covenant.
    # A content without standard points has only bonuses, so its ceiling is a plain cap on them.
    nodes: list[Covenant | Content] = [
        content
        for content in covenant.contents
        if content.points and breaker.node in (None, content.id)
    ]
    if breaker.node is None:
        nodes.append(covenant)
    for node in nodes:
        if node.limits.ceiling is not None:
            yield node, "ceiling"
        # `net_high` limits bonus less penalty. Without penalties it is a plain cap on the bonus, which is harmless.
        if node.limits.net_high is not None and _has_penalties(node):
            yield node, "net_high"


def _has_penalties(node: Covenant | Content) -> bool:
    lines = (line for criterion in node.criteria for line in criterion.lines)
    return any(line.effect is Effect.PENALTY for line in lines)


def reversed_ranks(standings: Standings) -> Iterator[tuple[Result, Result]]:
    """Yield, for each tie that a bonus broke, a unit and one below it that earned more before the ceiling."""
    covenant = standings.covenant
    for index, breaker in enumerate(covenant.ranking.tie_breakers):
        if not any(ceilings_over(covenant, breaker)):
            continue  # it is not on the bonus, or no ceiling limits that bonus
        # Score the tied units again as if there were no ceiling.
        uncapped = evolve(standings.bloc, covenant=_without_ceilings(covenant, breaker))
        for tied in _tied_before(standings, index):
            cards = (scorecard_of(uncapped, result.unit, standings.stage) for result in tied)
            earned = [
                (result, card.unrounded.exact)
                for result, card in zip(tied, cards, strict=True)
                if card.unrounded.exact is not None
            ]
            if pair := _first_reversal(earned, index):
                yield pair


def _without_ceilings(covenant: Covenant, breaker: TieBreaker) -> Covenant:
    """Return *covenant* without the caps that act on the bonus of *breaker*."""
    caps = list(ceilings_over(covenant, breaker))

    def other_limits(node: Covenant | Content) -> Limits:
        return evolve(node.limits, **{name: None for owner, name in caps if owner is node})

    contents = (evolve(content, limits=other_limits(content)) for content in covenant.contents)
    return evolve(covenant, contents=tuple(contents), limits=other_limits(covenant))


def _tied_before(standings: Standings, index: int) -> list[list[Result]]:
    """Return the groups of units that were still equal when the tie-breaker at *index* parted them, best first."""
    groups = defaultdict[object, list[Result]](list)
    for result in standings:
        if result.rank is not None:
            total = compared_total(result.card, standings.covenant)
            groups[result.card.bloc, total, result.card.ties[:index]].append(result)
    # Each group is in the order of ranks, so its first and last differ if any two do.
    return [
        tied for tied in groups.values() if tied[0].card.ties[index] != tied[-1].card.ties[index]
    ]


def _first_reversal(
    earned: Sequence[tuple[Result, Fraction]], index: int
) -> tuple[Result, Result] | None:
    """Return a unit that won by the tie-breaker at *index*, and one that lost to it with more points; or None.

    *earned* holds the tied units, best rank first, each with its points before the ceiling.
    """
    ahead: list[tuple[Result, Fraction]] = []
    # Go down the ranks, taking units with the same bonus together, and hold the best of each such group against all
    # units above it.
    for _, same_bonus in groupby(earned, key=lambda entry: entry[0].card.ties[index]):
        behind = list(same_bonus)
        loser, loser_points = max(behind, key=lambda entry: entry[1])
        for winner, winner_points in ahead:
            if winner_points < loser_points:
                return winner, loser
        ahead += behind
    return None
