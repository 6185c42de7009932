"""Who is passed over for an award, and what stopped them."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Mapping
from functools import cached_property

from attrs import frozen

from covenant_rules.awards.clauses import ordinal
from covenant_rules.awards.evaluate import State, meaning
from covenant_rules.awards.reasons import Verdict
from covenant_rules.model.conditions import AllOf, Condition, Marked, Measured, Not, inside
from covenant_rules.model.policy import AwardRule, Order, Policy
from covenant_rules.output.wording.grounds import Grounds
from covenant_rules.output.wording.tables import MAX_ACCOUNTS
from covenant_rules.scoring.standing import Result
from covenant_rules.text.language import Text, word


@frozen(eq=False)
class PassedOver:
    """Tells those who could expect an award why they do not get it.

    Attributes:
        is_brief: whether to tell only of withdrawals and lost ties, as an overview does.
    """

    grounds: Grounds
    is_brief: bool = False

    def of_award(self, verdicts: Iterable[Verdict], *, is_large: bool) -> Iterator[Text]:
        """Yield a sentence for each of one award's *verdicts* that needs one; a large bloc gets the first ones."""
        refusals = [verdict for verdict in verdicts if verdict.state is State.REFUSED]
        untold = 0
        if is_large:
            refusals = list(filter(self._could_expect, refusals))
            untold = len(refusals) - MAX_ACCOUNTS
            refusals = refusals[:MAX_ACCOUNTS]
        yield from filter(None, map(self.sentence, refusals))
        if untold > 0:
            yield word("minutes.more_passed_over").filled(untold)

    def of_unit(self, unit: str) -> Iterator[Text]:
        """Yield a sentence for each award for which a unit is passed over."""
        verdicts = (self.grounds.conclusions.verdict(award, unit) for award in self._contenders)
        return filter(None, map(self.sentence, verdicts))

    def sentence(self, verdict: Verdict) -> Text | None:
        """Return why an award is refused, or None if nobody would ask."""
        if verdict.state is not State.REFUSED:
            return None
        grounds = self.grounds
        conclusions = grounds.conclusions
        name = grounds.names[verdict.who]
        title = conclusions.policy.title(verdict.name)
        cause = grounds.lost_place(verdict)
        if cause is not None:
            return word("minutes.passed_over").filled(name, title, cause)
        if not self._could_expect(verdict):
            return None
        causes = Text.joined("; ", map(grounds.cause, grounds.deciding_blockers(verdict)))
        if any(rule.elected and rule.id == verdict.name for rule in conclusions.policy.awards):
            return word("minutes.not_elected").filled(name, title, causes)
        rank = conclusions.standings[verdict.who].rank
        if rank is None:
            return word("minutes.passed_over").filled(name, title, causes)
        return word("minutes.passed_over_at").filled(
            name, grounds.titled(ordinal(rank)), title, causes
        )

    def _could_expect(self, verdict: Verdict) -> bool:
        return not self.is_brief and verdict.who in self._contenders.get(verdict.name, ())

    @cached_property
    def _contenders(self) -> Mapping[str, set[str]]:
        """For each award of units, those that have the votes or the rank for it, or rank as high as a winner."""
        contenders: dict[str, set[str]] = {}
        for rule in self.grounds.conclusions.policy.awards:
            if rule.to_people:
                continue
            units: set[str] = set()
            if rule.quota is not None and rule.quota.order is Order.VOTES:
                units.update(
                    self.grounds.evaluator.truth(Marked("passed", (rule.quota.ballot or "",))).sure
                )
            if not rule.elected:
                units.update(self._with_the_rank(rule), self._level_with_a_winner(rule))
            contenders[rule.id] = units
        return contenders

    @cached_property
    def _winners(self) -> Mapping[str, list[Result]]:
        standings = self.grounds.conclusions.standings
        winners = defaultdict[str, list[Result]](list)
        for verdict in self.grounds.conclusions.verdicts:
            if (
                verdict.sort == "award"
                and verdict.state is State.GIVEN
                and verdict.who in standings
            ):
                winners[verdict.name].append(standings[verdict.who])
        return winners

    def _with_the_rank(self, rule: AwardRule) -> Iterator[str]:
        """Yield the units with a rank that an award names; if it names none, the best for its number of places."""
        conclusions = self.grounds.conclusions
        limits = list(_limits_on_rank(conclusions.policy, AllOf(rule.when)))
        for limit in limits:
            yield from self.grounds.evaluator.truth(limit, rule.id).sure
        if limits:
            return
        places = 1
        if rule.quota is not None:
            places = rule.quota.at_most or 1
        excluded = Counter[str | None]()
        for condition in rule.when:
            match condition:
                case Not(Marked("award", names)):
                    excluded.update(
                        winner.card.bloc for name in names for winner in self._winners[name]
                    )
        for result in conclusions.standings:
            if result.rank is not None and result.rank <= places + excluded[result.card.bloc]:
                yield result.unit

    def _level_with_a_winner(self, rule: AwardRule) -> Iterator[str]:
        """Yield the units that rank at least as high as some winner in their bloc."""
        last_rank = Counter[str | None]()
        for winner in self._winners[rule.id]:
            bloc = winner.card.bloc
            last_rank[bloc] = max(last_rank[bloc], winner.position.best or 0)
        for result in self.grounds.conclusions.standings:
            rank = result.position.worst
            if rank is not None and rank <= last_rank[result.card.bloc]:
                yield result.unit


def _limits_on_rank(policy: Policy, condition: Condition) -> Iterator[Measured]:
    """Yield the conditions that name a last rank, also those within named conditions."""
    for part in inside(condition):
        match part:
            case Measured("rank", band) if band.high is not None:
                yield part
            case Marked("holds"):
                yield from _limits_on_rank(policy, meaning(policy, part))
