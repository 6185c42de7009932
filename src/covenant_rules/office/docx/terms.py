"""The terms of the covenant to sign on vetoes, classes, awards and ballots."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping
from fractions import Fraction
from functools import cached_property
from itertools import combinations

from attrs import evolve, frozen

from covenant_rules.awards.phrases import Quoted, joined, phrase
from covenant_rules.awards.words import condition_phrase, share_text
from covenant_rules.compiled.covenant import Effect
from covenant_rules.compiled.printed_numbers import format_figure
from covenant_rules.formula.table import Band
from covenant_rules.model.conditions import Condition, Measured
from covenant_rules.model.policy import (
    ALL,
    LOST,
    NEXT,
    Amount,
    AwardRule,
    Ballot,
    Base,
    ClassRule,
    Order,
    Policy,
    Quota,
)
from covenant_rules.model.terms import rounds_total
from covenant_rules.office.docx.general_terms import PERCENT, day_text, general_terms, total_name
from covenant_rules.office.docx.linked_terms import linked_terms
from covenant_rules.office.docx.year import Year
from covenant_rules.output.wording.grounds import Grounds
from covenant_rules.text.language import decimal_places, key_for_count, say


def agreed_terms(year: Year) -> Iterator[str]:
    """Yield a paragraph for each general term, and for each veto, class, award and ballot."""
    yield from general_terms(year)
    yield from linked_terms(year)
    policy = year.standings.bloc.awards
    if policy is not None:
        yield from _PolicyTerms(year, policy).paragraphs()
    elif Effect.VETO in year.effects:
        yield say("terms.vetoed", year.language, "")


def _overlap(first: Band, second: Band) -> bool:
    """Say whether some number is in both bands; if so, one is at, between or just beyond their limits."""
    limits = sorted({Fraction(0), *first.limits, *second.limits})
    between = [(low + high) / 2 for low, high in combinations(limits, 2)]
    numbers = (limits[0] - 1, *limits, *between, limits[-1] + 1)
    return any(first.holds(number) and second.holds(number) for number in numbers)


@frozen(eq=False)
class _PolicyTerms:
    """The paragraphs of one policy of awards."""

    year: Year
    policy: Policy

    @cached_property
    def grounds(self) -> Grounds:
        """The words of conditions."""
        return evolve(self.year.grounds, defines_groups=True)

    @cached_property
    def common_clauses(self) -> list[str]:
        """The clauses on which several quotas all agree, so that they are printed once."""
        quotas = [self._selection(rule.quota) for rule in self.policy.decisions if rule.quota]
        common = []
        for key in ("rounding", "order", "ties"):
            clauses = [selection[key] for selection in quotas if key in selection]
            if len(clauses) > 1 and len(set(clauses)) == 1:
                common.append(clauses[0])
        return common

    def say(self, key: str, *values: object) -> str:
        return say(f"terms.{key}", self.year.language, *values)

    def paragraphs(self) -> Iterator[str]:
        policy = self.policy
        for sentences in (self._comparison(), self._vetoes()):
            paragraph = ". ".join(sentences)
            if paragraph:
                yield paragraph
        for bar in policy.unclassified:
            key = "unclassified_pending" if bar.pending else "unclassified"
            yield self.say(key, bar.title, self._all_of(bar.when))
        yield from map(self._class, policy.classes)
        yield from map(self._award, policy.awards)
        if self.common_clauses:
            yield self.say("quotas", "; ".join(self.common_clauses))
        for share in policy.shares:
            least = share_text(share.non_leaders, self.year.language)
            missed = self.say(f"missed_{share.missed}")
            yield self.say("non_leaders", share.title, self._names(share.of), least, missed)
        if policy.withdrawal is not None:
            yield self.say(f"withdrawal_{policy.withdrawal}")
        if policy.disqualification is not None:
            yield self.say(f"disqualification_{policy.disqualification}")
        yield from self._definitions()

    def _comparison(self) -> Iterator[str]:
        covenant = self.year.standings.covenant
        if self.policy.decisions and rounds_total(covenant.rounding):
            total = total_name(covenant, self.year.language, is_rounded=self.policy.rounded)
            yield self.say("compared", total)
        pairs = combinations(self.policy.classes, 2)
        if any(_overlap(higher.points, lower.points) for higher, lower in pairs):
            yield self.say("first_class")

    def _vetoes(self) -> Iterator[str]:
        policy = self.policy
        if not policy.vetoes and Effect.VETO not in self.year.effects:
            return
        for veto in policy.vetoes:
            yield self.say("veto", veto.title, self._all_of(veto.when))
        rating = ""
        if policy.vetoed is not None:
            rating = self.say("vetoed_class", policy.title(policy.vetoed))
        elif policy.classes:
            rating = self.say("vetoed_no_class")
        yield self.say("vetoed", rating)
        if any(award.to_people for award in policy.awards):
            yield self.say("vetoed_people")

    def _class(self, rule: ClassRule) -> str:
        clauses = self._conditions([Measured("points", rule.points), *rule.asks])
        clauses += self._quota(rule)
        paragraph = f"{self.year.say('class', rule.title)}: {'; '.join(clauses)}"
        if rule.asks or rule.quota:
            paragraph += f". {self._otherwise(rule)}"
        return paragraph

    def _otherwise(self, rule: ClassRule) -> str:
        below = self.policy.below(rule)
        if below is None:
            return self.say("otherwise_none")
        lower = next(rating for rating in self.policy.classes if rating.id == below)
        if not lower.asks and lower.quota is None:
            return self.say("otherwise_class", lower.title)
        key = "otherwise_next" if rule.otherwise == NEXT else "otherwise_class_anyway"
        return self.say(key, lower.title)

    def _award(self, rule: AwardRule) -> str:
        clauses = [self.say("to_people")] if rule.to_people else []
        clauses += self._conditions(rule.when)
        clauses += self._quota(rule)
        return f"{rule.title.in_(self.year.language)}: {'; '.join(clauses) or self.say('to_all')}"

    def _conditions(self, conditions: Iterable[Condition]) -> list[str]:
        phrases = (condition_phrase(self.policy, condition) for condition in conditions)
        return [self.grounds.titled(asked).in_(self.year.language) for asked in phrases]

    def _all_of(self, conditions: Iterable[Condition]) -> str:
        return "; ".join(self._conditions(conditions)) or self.say("always")

    def _names(self, names: Iterable[str]) -> str:
        quoted = (Quoted(name, self.policy.title(name)) for name in names)
        return self.grounds.titled(joined(phrase("or"), quoted)).in_(self.year.language)

    def _quota(self, rule: ClassRule | AwardRule) -> Iterator[str]:
        quota = rule.quota
        if quota is None:
            return
        to_people = isinstance(rule, AwardRule) and rule.to_people
        if quota.amount is not None:
            yield self._amount(quota, quota.amount, to_people=to_people)
        for rating, amount in quota.by_class.items():
            places = self._amount(quota, amount, to_people=to_people)
            yield self.say("by_class", places, self.policy.title(rating))
        if quota.at_least:
            yield self.say("at_least", quota.at_least)
        if quota.exception is not None:
            yield self.say("exception", self._amount(quota, quota.exception, to_people=to_people))
        yield from self._division(quota)
        for clause in self._selection(quota).values():
            if clause not in self.common_clauses:
                yield clause
        if quota.unused != LOST:
            yield self.say("unused", self.policy.title(quota.unused))

    def _amount(self, quota: Quota, amount: Amount, *, to_people: bool) -> str:
        if amount.percent is None or quota.of is None:
            places = amount.at_most or 0
            return self.say(
                key_for_count("places_people" if to_people else "places", places), places
            )
        share = format_figure(amount.percent, PERCENT, self.year.language)
        if decimal_places(amount.percent) is None:  # 33.33 % of 3 is less than a place
            share = str(amount.percent / 100)
        base = self._base(quota.of)
        if quota.of.kind == "class":
            base = self.say("counted_after" if quota.after else "counted_before", base)
        return self.say("share", share, base)

    def _base(self, base: Base) -> str:
        return self.say(f"of_{base.kind}", base.number or self._names(base.names))

    def _division(self, quota: Quota) -> Iterator[str]:
        if quota.by_class:
            return  # its amounts are those of one unit
        spans_blocs = quota.within == ALL or (quota.order is Order.VOTES and not quota.within)
        if self.year.bloc:
            yield self.say("within_all" if spans_blocs else "within_bloc", self.year.kind)
        if quota.within in ("group", "unit"):
            yield self.say(f"within_{quota.within}")
        if quota.except_groups:
            yield self.say("except_groups", self._names(quota.except_groups))

    def _selection(self, quota: Quota) -> Mapping[str, str]:
        """Return how a quota is rounded, in which order it is filled, and who wins a tie, by key."""
        clauses = {}
        if quota.rounding is not None:
            clauses["rounding"] = self.say(f"rounding_{quota.rounding}")
        clauses["order"] = self.say(f"order_{quota.order}", self.policy.title(quota.ballot or ""))
        if quota.order is Order.POINTS and Effect.BONUS in self.year.effects:
            clauses["order"] = self.say("order_points_with_bonus")
        clauses["ties"] = self.say(f"cut_{quota.ties}")
        return clauses

    def _definitions(self) -> Iterator[str]:
        """Yield the meaning of what conditions and quotas name."""
        policy = self.policy
        for named in policy.conditions:
            yield self.say("condition", named.title, self._all_of(named.when))
        titles = defaultdict[str, list[str]](list)
        for ballot in policy.ballots:
            rules = "; ".join(self._ballot(ballot))
            titles[rules].append(f"“{ballot.title.in_(self.year.language)}”")
        for rules, own in titles.items():
            yield f"{', '.join(own)}: {rules}"
        for report in policy.due:
            yield self.say("due", report.title, day_text(report.due, self.year.language))
        for group, members in policy.year.groups.items():
            names = [self.year.names[who] for who in members if who in self.year.names]
            if names:
                yield self.say("group", group, "; ".join(names))

    def _ballot(self, ballot: Ballot) -> Iterator[str]:
        language = self.year.language
        manner = self.say(f"manner_{ballot.manner}")
        majority = share_text(ballot.passes, language)
        whole = self.say(f"whole_{ballot.denominator}")
        yield self.say("ballot", manner, ballot.members, majority, whole)
        if ballot.written:
            yield self.say("written")
        if ballot.quorum.counts is not None:
            attending = self.say(f"whole_{ballot.quorum.counts}")
            yield self.say("quorum", attending, share_text(ballot.quorum.share, language))
