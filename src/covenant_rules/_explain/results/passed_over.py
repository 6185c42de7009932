"""Sentences on who is passed over for an award, and why: "B ranks 2nd but is not proposed for “Flag”, because …".

Most refusals need no sentence. One is told if the unit is a *contender*, whose rank or votes let it expect the award,
or if it *lost a place*, as by a tie or a withdrawal. An *office*, such as head of the bloc, is an elected award.
The `truth` of a condition has the units for which it is `sure`, and those for which it is still `possible`.
A *verdict* decides one award for one unit or person, and a *refusal* is a verdict that says no.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from enum import Enum, auto
from fractions import Fraction
from functools import cached_property
from typing import NamedTuple

from attrs import frozen

from covenant_rules._common.language import Text, word
from covenant_rules._engine.awards.evaluate import State, Truth, expand_named_conditions
from covenant_rules._engine.awards.quotas import Quotas
from covenant_rules._engine.awards.reasons import Verdict
from covenant_rules._engine.formula.table import Band
from covenant_rules._engine.model.conditions import (
    AllOf,
    AnyOf,
    Condition,
    Marked,
    Measured,
    Not,
    walk_condition,
)
from covenant_rules._engine.model.policy import AwardRule, Order, Policy, ballots_tested
from covenant_rules._explain.awards.clauses import ordinal
from covenant_rules._explain.results.grounds import (
    Grounds,
    is_crowded_out,
    is_departure,
    is_vetoed,
    lost_place,
    places_filled,
)
from covenant_rules._explain.results.tables import MAX_ACCOUNTS


class _Kind(Enum):
    """What stopped somebody: an event such as a withdrawal, a requirement, or a quota that ignores votes."""

    EVENT = auto()
    ORDER_DESPITE_VOTES = auto()
    REQUIREMENT = auto()


class _Cause(NamedTuple):
    """Refusals that are equal in all of this share a sentence; offices stand apart from awards."""

    kind: _Kind
    text: Text
    is_office: bool


@frozen(eq=False)
class PassedOver:
    """Tells those who could expect an award why they do not get it, and tells each cause once.

    Attributes:
        is_brief: whether to tell only of withdrawals and lost ties, as an overview does.
    """

    grounds: Grounds
    is_brief: bool = False

    def by_award(self, entrants: Iterable[str], *, is_large: bool) -> Mapping[str, list[Text]]:
        """Return the sentences under each award, for a paper that shows the ranking and the winners.

        Those of *entrants* who miss the same awards for the same cause share a sentence, which stands under
        the first of these awards. A large bloc gets a limited number for each award, and a count of the rest.
        """
        # Group those who need a sentence by (their cause, the awards that they miss for it).
        refusal_counts = Counter[str]()
        losers_of = defaultdict[tuple[_Cause, tuple[str, ...]], list[str]](list)
        for who in entrants:
            refusals = []
            for verdict in self._refusals_to_explain(who, is_large=is_large):
                award = verdict.name
                refusal_counts[award] += 1
                if not is_large or refusal_counts[award] <= MAX_ACCOUNTS:
                    refusals.append(verdict)
            for cause, awards in self._by_cause(refusals, is_shared=True).items():
                losers_of[cause, tuple(awards)].append(who)

        # Write one sentence for each group, and count those whom a large bloc leaves out.
        sentences: dict[str, list[Text]] = {award: [] for award in self._rules}
        for (cause, missed), losers in losers_of.items():
            sentences[missed[0]].append(self._sentence(losers, missed, cause))
        for award, count in refusal_counts.items():
            if is_large and count > MAX_ACCOUNTS:
                left_out = count - MAX_ACCOUNTS
                sentences[award].append(word("minutes.more_passed_over").filled(left_out))
        return sentences

    def of_unit(self, unit: str) -> list[Text]:
        """Return the sentences for a unit's own paper, which shows no ranking."""
        refusals = filter(self._needs_reason, self._refusals.get(unit, ()))
        causes = self._by_cause(refusals, is_shared=False)
        return [self._sentence([unit], awards, cause) for cause, awards in causes.items()]

    def class_reasons(self, unit: str, *, is_shared: bool) -> list[Text]:
        """Return the sentences that explain a unit's class or a veto against it, without telling a veto twice.

        Where the policy has no classes, the sentence on a missed award may name the veto already.
        *is_shared* is for a paper on all units, which has no sentence for what its ranking shows.
        """
        if not self.grounds.conclusions.policy.classes:
            for verdict in filter(self._needs_reason, self._refusals.get(unit, ())):
                has_sentence = not (is_shared and self._is_shown_by_ranking(verdict))
                # That sentence names the veto, unless a withdrawal or a lost tie is given as the cause instead.
                if has_sentence and is_vetoed(verdict) and lost_place(verdict) is None:
                    return []
        return self.grounds.class_reasons(unit, is_shared=is_shared)

    def _refusals_to_explain(self, who: str, *, is_large: bool) -> Iterator[Verdict]:
        """Yield the refusals of one unit or person that need a sentence in a paper that shows the ranking."""
        for verdict in self._refusals.get(who, ()):
            if is_large and who not in self._contenders[verdict.name]:
                continue  # to work out the reasons of thousands would take too long
            # No sentence is needed where the ranking shows that better units took all places.
            if self._needs_reason(verdict) and not self._is_shown_by_ranking(verdict):
                yield verdict

    def _by_cause(self, refusals: Iterable[Verdict], *, is_shared: bool) -> dict[_Cause, list[str]]:
        """Return the awards that one unit or person misses, grouped by their cause.

        A lost place is the whole cause, if there is one. Otherwise the deciding blockers are.
        *is_shared* prefers words that fit other units too, so that they can share the sentence.
        """
        grounds = self.grounds
        awards = defaultdict[_Cause, list[str]](list)
        for verdict in refusals:
            event = lost_place(verdict)
            if event is None:
                kind = _Kind.REQUIREMENT
                blockers = grounds.deciding_blockers(verdict)
            else:
                kind = _Kind.EVENT
                blockers = [event]
            if is_crowded_out(verdict) and verdict.who in self._first_in_votes[verdict.name]:
                kind = _Kind.ORDER_DESPITE_VOTES
            clauses = []
            for blocker in blockers:
                shared = grounds.shared_cause(verdict, blocker) if is_shared else None
                clauses.append(shared or grounds.cause(blocker))
            text = Text.joined("; ", dict.fromkeys(clauses))
            cause = _Cause(kind, text, self._rules[verdict.name].elected)
            awards[cause].append(verdict.name)
        return awards

    def _sentence(self, entrants: Sequence[str], awards: Sequence[str], cause: _Cause) -> Text:
        """Return the sentence on *entrants* who miss *awards* for one cause."""
        grounds = self.grounds
        names = Text.joined("; ", (grounds.names[who] for who in entrants))
        titles = self._titles(awards)
        plural = "_several" if len(entrants) > 1 else ""
        if cause.kind is _Kind.EVENT:  # "B does not get “Flag”: withdrew (…)"
            return word(f"minutes.passed_over{plural}").filled(names, titles, cause.text)
        if cause.kind is _Kind.ORDER_DESPITE_VOTES:  # "B has the most votes but is not proposed …"
            return word(f"minutes.most_votes{plural}").filled(names, titles, cause.text)
        if cause.is_office:  # "B passed the ballot but is not elected as “Head”, because …"
            return word(f"minutes.not_elected{plural}").filled(names, titles, cause.text)
        is_person = self._rules[awards[0]].to_people
        rank = None if is_person else grounds.conclusions.standings[entrants[0]].rank
        if rank is None or len(entrants) > 1:  # no single rank can be named
            return word(f"minutes.not_proposed{plural}").filled(names, titles, cause.text)
        place = grounds.titled(ordinal(rank))
        return word("minutes.passed_over_at").filled(names, place, titles, cause.text)

    def _titles(self, awards: Sequence[str]) -> Text:
        *first, last = (Text.same("“{}”").filled(self._rules[award].title) for award in awards)
        if not first:
            return last
        return word("minutes.nor").filled(Text.joined(", ", first), last)

    def _needs_reason(self, verdict: Verdict) -> bool:
        """Say whether a refusal deserves a sentence, because the candidate could have expected the award.

        That is so if it lost a place, as by a tie or a withdrawal, or if its rank or votes made it a contender.
        A brief paper tells only of lost places. A candidate that gets another award instead needs no sentence.
        """
        has_lost_place = lost_place(verdict) is not None
        if self.is_brief and not has_lost_place:
            return False
        if self._is_contender(verdict):
            return not self._has_another(verdict)
        if not has_lost_place or self._has_another(verdict):
            return False
        # It lost a place, but was no contender.
        # The ranking is of units, so it cannot show that a person had nothing to expect.
        is_person = self._rules[verdict.name].to_people
        unmet = [reason for reason in verdict.reasons if reason.state is not State.GIVEN]
        has_left = any(map(is_departure, unmet))  # it withdrew or was disqualified
        if is_person or not has_left:
            return True
        # Leaving cost a unit nothing if it fails another condition too, or if better ranks take all places.
        return all(map(is_departure, unmet)) and not self._is_shown_by_ranking(verdict)

    def _is_contender(self, verdict: Verdict) -> bool:
        return verdict.who in self._contenders[verdict.name]

    def _has_another(self, verdict: Verdict) -> bool:
        """Say whether somebody gets another award instead of this one, which the lists of winners show.

        Either this award excludes the other, or it is meant for units that did less well.
        """
        rule = self._rules[verdict.name]
        if rule.elected:  # no award makes up for an office
            return False
        own_awards = self._awards_of.get(verdict.who, ())
        # An unmet condition such as "does not get the flag" has the other award among its facts.
        for reason in verdict.blockers:
            if any(fact.what == "award" and fact.name in own_awards for fact in reason.facts):
                return True
        if not own_awards or rule.to_people:
            return False
        # The first unit, which has the flag, is not passed over for a certificate meant for ranks 2 to 4.
        return any(self._is_too_good(verdict.who, condition, rule) for condition in rule.when)

    def _is_too_good(self, unit: str, condition: Condition, rule: AwardRule) -> bool:
        """Say whether a unit fails *condition* by doing too well, as the first does where ranks 2 to 4 are asked."""
        evaluator = self.grounds.evaluator
        match condition:
            case Marked("class", required):  # all required classes are below the unit's
                best_first = [rating.id for rating in self.grounds.conclusions.policy.classes]
                own = self.grounds.classes[unit]
                if own is None:
                    return False
                lower_classes = best_first[best_first.index(own) + 1 :]
                return set(required) <= set(lower_classes)
            case Not(Measured("rank", band)) if band.holds(Fraction(1)):  # "not among the first 3"
                return unit not in evaluator.truth(condition, rule.id).possible
            case Measured("rank", band) if band.low is not None:
                # Of "rank 2 to 4", test only "rank 2 or worse": a ranked unit that fails this is too good.
                bad_enough = Measured("rank", Band(low=band.low, with_low=band.with_low))
                is_ranked = self.grounds.conclusions.standings[unit].position.best is not None
                return is_ranked and unit not in evaluator.truth(bad_enough, rule.id).possible
            case Measured("points", band, None) if band.high is not None:
                # Likewise, of "a total from 80 to below 90", test only "below 90".
                low_enough = Measured("points", Band(high=band.high, with_high=band.with_high))
                return unit not in evaluator.truth(low_enough).possible
        return False

    def _is_shown_by_ranking(self, verdict: Verdict) -> bool:
        """Say whether the printed ranking explains a refusal by itself: higher ranks took all places of the award.

        It cannot for people, who are not ranked, nor for a unit that passed the ballot by which the places are given,
        nor for one that got more votes than a winner.
        """
        rule = self._rules[verdict.name]
        if rule.to_people or verdict.who in self._with_the_votes(rule):
            return False
        if verdict.who in self._first_in_votes[rule.id]:
            return False
        places = places_filled(verdict) or self._stated_places(rule, verdict.who)
        return self.grounds.winners.take_all_places_above(rule, verdict.who, places)

    def _stated_places(self, rule: AwardRule, unit: str) -> int:
        """Return how many places of an award a unit competes for; 0 if the quota alone does not say."""
        quotas = (other.quota for other in self._rules.values())
        # Another award may pass its unused places on to this one, whose number then depends on that decision.
        inherits_places = any(quota and quota.unused == rule.id for quota in quotas)
        if rule.quota is None or inherits_places:
            return 0
        # A quota may be divided, as among blocs or groups, and a unit competes only within its own pool.
        own_pool = self._quotas.division(rule.quota).pool_of[unit]
        return self._quotas.most(rule, own_pool) or 0

    @cached_property
    def _quotas(self) -> Quotas:
        facts = self.grounds.evaluator.facts
        return Quotas(facts, facts)

    @cached_property
    def _rules(self) -> Mapping[str, AwardRule]:
        return {rule.id: rule for rule in self.grounds.conclusions.policy.awards}

    @cached_property
    def _refusals(self) -> Mapping[str, list[Verdict]]:
        """The awards that each unit or person has lost, in the policy's order; at mid-year there are none."""
        if self.grounds.is_mid_year:
            return {}
        order = {award: place for place, award in enumerate(self._rules)}
        refusals = defaultdict[str, list[Verdict]](list)
        for verdict in self.grounds.conclusions.verdicts:
            if verdict.sort == "award" and verdict.state is State.REFUSED:
                refusals[verdict.who].append(verdict)
        for verdicts in refusals.values():
            verdicts.sort(key=lambda verdict: order[verdict.name])
        return refusals

    @cached_property
    def _awards_of(self) -> Mapping[str, set[str]]:
        """The awards of each unit or person; an office is no award in place of another."""
        awards = defaultdict[str, set[str]](set)
        for verdict in self.grounds.conclusions.verdicts:
            is_given = verdict.sort == "award" and verdict.state is State.GIVEN
            if is_given and not self._rules[verdict.name].elected:
                awards[verdict.who].add(verdict.name)
        return awards

    @cached_property
    def _contenders(self) -> Mapping[str, set[str]]:
        """For each award, the units that have the votes or the rank for it, or rank as high as a winner.

        For an office only the votes count. Of people, only those with the most votes are contenders.
        """
        contenders = {award: set(first) for award, first in self._first_in_votes.items()}
        for rule in self._rules.values():
            if rule.to_people:
                continue
            contenders[rule.id].update(self._with_the_votes(rule))
            if not rule.elected:
                contenders[rule.id].update(self._with_the_rank(rule))
                contenders[rule.id].update(
                    result.unit
                    for result in self.grounds.conclusions.standings
                    if self.grounds.winners.is_level_or_above(rule, result.unit)
                )
                contenders[rule.id] -= self._of_other_groups(rule)
        return contenders

    def _of_other_groups(self, rule: AwardRule) -> set[str]:
        """Return the units that cannot expect an award because it is for another group, while theirs has its own.

        A quota gives all groups the same number of places, so a bloc may write one award for each group instead.
        """
        eligible_by_award = self._eligible_by_award
        if rule.id not in eligible_by_award:  # it is open to all groups
            return set()
        with_own_award = {unit for eligible in eligible_by_award.values() for unit in eligible.sure}
        return with_own_award.difference(eligible_by_award[rule.id].possible)

    @cached_property
    def _eligible_by_award(self) -> Mapping[str, Truth]:
        """For each award to units that is kept for some groups, the units in those groups."""
        eligible = {}
        for rule in self._rules.values():
            limits = tuple(_limits_on_group(self.grounds.conclusions.policy, AllOf(rule.when)))
            if limits and not rule.to_people and not rule.elected:
                eligible[rule.id] = self.grounds.evaluator.truth(AllOf(limits))
        return eligible

    def _with_the_votes(self, rule: AwardRule) -> Collection[str]:
        """Return those who passed the ballot by which an award's quota chooses."""
        if rule.quota is None or rule.quota.order is not Order.VOTES:
            return ()
        return self.grounds.evaluator.truth(Marked("passed", (rule.quota.ballot or "",))).sure

    @cached_property
    def _first_in_votes(self) -> Mapping[str, set[str]]:
        """For each award that asks to pass a ballot, those with the most votes, if a winner has fewer."""
        conclusions = self.grounds.conclusions
        winners = defaultdict[str, list[str]](list)
        for award in conclusions.awards:
            winners[award.name].append(award.unit)
        first: dict[str, set[str]] = {award: set() for award in self._rules}
        for rule in self._rules.values():
            if rule.quota is not None and rule.quota.order is Order.VOTES:
                continue  # whoever passed is a contender anyway
            for votes in self._votes_for(rule):
                most = max(votes.values(), default=0)
                if any(votes.get(winner, 0) < most for winner in winners[rule.id]):
                    first[rule.id].update(who for who in votes if votes[who] == most)
        return first

    def _votes_for(self, rule: AwardRule) -> Iterator[Mapping[str, int]]:
        """Yield the votes of an award's candidates in each counted ballot that it asks them to pass."""
        policy = self.grounds.conclusions.policy
        people = {person.person for person in policy.year.people}
        for ballot, to in dict.fromkeys(ballots_tested(policy, AllOf(rule.when), rule.to)):
            if to is rule.to and ballot in policy.year.ballots:
                votes = policy.year.ballots[ballot].votes or {}
                yield {who: votes[who] for who in votes if (who in people) == rule.to_people}

    def _with_the_rank(self, rule: AwardRule) -> Iterator[str]:
        """Yield the units whose rank lets them expect an award."""
        conclusions = self.grounds.conclusions
        # If the award asks for a rank, such as "among the first 3", they are the units that surely have it.
        limits = list(_limits_on_rank(conclusions.policy, AllOf(rule.when)))
        if limits:
            for limit in limits:
                yield from self.grounds.evaluator.truth(limit, rule.id).sure
            return

        # Otherwise they are the best, as many as it has places, or just the first if it states no number.
        places = 1
        if rule.quota is not None:
            places = rule.quota.at_most or 1
        # Winners of an award that rules this one out take no place, so each lets one more rank expect it.
        excluding_awards: list[str] = []
        for condition in rule.when:
            match condition:
                case Not(Marked("award", names)):
                    excluding_awards.extend(names)
        for result in conclusions.standings:
            bloc = result.card.bloc
            excluded = sum(self.grounds.winners.count(award, bloc) for award in excluding_awards)
            if result.rank is not None and result.rank <= places + excluded:
                yield result.unit


def _limits_on_rank(policy: Policy, condition: Condition) -> Iterator[Measured]:
    """Yield the conditions that name a last rank, also those within named conditions."""
    match condition:
        case Measured("rank", band) if band.high is not None:
            yield condition
        case Marked("holds"):  # refers to named conditions
            yield from _limits_on_rank(policy, expand_named_conditions(policy, condition))
        case AllOf(operands) | AnyOf(operands):
            for operand in operands:
                yield from _limits_on_rank(policy, operand)


def _limits_on_group(policy: Policy, condition: Condition) -> Iterator[Condition]:
    """Yield the operands of *condition* that keep an award for some groups of units, such as only the communes."""
    match condition:
        case Marked("holds"):  # refers to named conditions
            yield from _limits_on_group(policy, expand_named_conditions(policy, condition))
        case AllOf(operands) | AnyOf((_,) as operands):
            # Each of these operands is required. That is not so for one among several alternatives.
            for operand in operands:
                yield from _limits_on_group(policy, operand)
        case _ if _asks_only_for_groups(condition):
            yield condition


def _asks_only_for_groups(condition: Condition) -> bool:
    simple = (
        test for test in walk_condition(condition) if not isinstance(test, Not | AllOf | AnyOf)
    )
    return all(isinstance(test, Marked) and test.what == "group" for test in simple)
