"""What a reader can tell from the ranking and the lists of winners alone, so that a paper need not explain it.

While figures are missing, a unit's rank is a range from its `best` to its `worst`; both are None if it is not ranked.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Mapping, Sequence
from functools import cached_property
from math import inf

from attrs import frozen

from covenant_rules._engine.awards.evaluate import State
from covenant_rules._engine.model.policy import ALL
lazy from covenant_rules._engine.awards.conclude import Conclusions
lazy from covenant_rules._engine.model.policy import AwardRule, ClassRule
lazy from covenant_rules._engine.scoring.standing import Position, Result


@frozen
class _Holders:
    """The units of one bloc that get a class or an award.

    Attributes:
        best_rank_of_last: the best rank that the last of the ranked ones can still have.
        worst_rank: the worst rank that any can have; infinite if one is not ranked.
    """

    count: int = 0
    best_rank_of_last: int = 0
    worst_rank: float = 0

    @classmethod
    def of(cls, positions: Sequence[Position]) -> _Holders:
        return cls(
            count=len(positions),
            best_rank_of_last=max(position.best or 0 for position in positions),
            worst_rank=max(position.worst or inf for position in positions),
        )


@frozen(eq=False)
class Winners:
    """Compares a unit with those of its bloc that get a class or an award."""

    conclusions: Conclusions

    def count(self, award: str, bloc: str | None) -> int:
        """Return how many units of *bloc* get an award."""
        return self._holders.get(("award", award, bloc), _Holders()).count

    def is_level_or_above(self, rule: ClassRule | AwardRule, unit: str) -> bool:
        """Say whether a unit ranks at least as high as some winner."""
        rank = self.conclusions.standings[unit].position.worst
        return rank is not None and rank <= self._winners_in_bloc(rule, unit).best_rank_of_last

    def take_all_places_above(self, rule: ClassRule | AwardRule, unit: str, places: int) -> bool:
        """Say whether the winners in a unit's bloc take all *places*, and all surely rank above the unit."""
        if not is_undivided(rule):
            return False  # the lists do not show who competes with whom
        rank = self.conclusions.standings[unit].position.best
        winners = self._winners_in_bloc(rule, unit)
        return rank is not None and 0 < places <= winners.count and winners.worst_rank < rank

    def _winners_in_bloc(self, rule: ClassRule | AwardRule, unit: str) -> _Holders:
        bloc = self.conclusions.standings[unit].card.bloc
        return self._holders.get((rule.sort, rule.id, bloc), _Holders())

    @cached_property
    def _holders(self) -> Mapping[tuple[str, str, str | None], _Holders]:
        """The winners' count and ranks, by "class" or "award", its id, and their bloc."""
        standings = self.conclusions.standings
        positions: dict[tuple[str, str, str | None], list[Position]] = defaultdict(list)
        for verdict in self.conclusions.verdicts:
            if verdict.state is State.GIVEN and verdict.who in standings:
                result = standings[verdict.who]
                positions[verdict.sort, verdict.name, result.card.bloc].append(result.position)
        return {key: _Holders.of(of_winners) for key, of_winners in positions.items()}


def is_undivided(rule: ClassRule | AwardRule) -> bool:
    """Say whether all units of a bloc compete for the same places of a quota."""
    quota = rule.quota
    return quota is not None and not quota.by_class and quota.within in (None, ALL)


def ranks_above(first: Result, second: Result) -> bool:
    """Say whether one unit surely ranks above another of its bloc."""
    worst = first.position.worst
    best = second.position.best
    return worst is not None and best is not None and worst < best
