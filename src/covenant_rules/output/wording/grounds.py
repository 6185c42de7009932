"""The reasons of awards with names and decimals; JSON and records keep ids and exact fractions."""

from __future__ import annotations

from collections.abc import Mapping
from fractions import Fraction
from functools import cached_property
from typing import TYPE_CHECKING

from attrs import evolve, frozen

from covenant_rules.awards.evaluate import State
from covenant_rules.awards.phrases import (
    Figure,
    InPeriod,
    Item,
    Limits,
    Part,
    Phrase,
    Quoted,
    Subjects,
    ViolationKind,
    Wording,
    parts_of,
)
from covenant_rules.awards.reasons import POINTS_ABOVE
from covenant_rules.compiled.covenant import Effect
from covenant_rules.formula.interval import Interval
from covenant_rules.model.conditions import Marked
from covenant_rules.scoring.statement.line_workings import vetoes_text
from covenant_rules.scoring.statement.numbers import format_figure, format_points, rounded_beside
from covenant_rules.scoring.statement.titles import line_titles, printed_number, status_reason
from covenant_rules.text.language import Language, Text, decimal_places, id_of, word

if TYPE_CHECKING:
    from covenant_rules.awards.conclude import Conclusions
    from covenant_rules.awards.facts import Fact
    from covenant_rules.awards.reasons import Reason, Verdict

MAX_ORIGINS = 3
_VETOES = ("awards.vetoed", "awards.not_vetoed")
_DEPARTURES = ("awards.withdrawn", "awards.disqualified")
_PLACES_LOST = ("awards.equal_none", "awards.no_place", "awards.gives_way")
# What is the case where a condition fails for want of any fact.
_LACKS = {
    "awards.asks_rank": "awards.no_rank",
    "awards.running": "awards.never_held",
    "awards.within": "awards.never_held",
    "awards.times_within": "awards.never_held",
}


def names_of(conclusions: Conclusions) -> dict[str, Text]:
    """Return the names of all units and people by their ids."""
    units = {result.unit: result.title for result in conclusions.standings}
    return units | {person.person: person.title for person in conclusions.policy.year.people}


@frozen(eq=False)
class Grounds:
    """Words the reasons of *conclusions* for people.

    Attributes:
        defines_groups: whether the paper says elsewhere what each linked group is, so that its name is enough.
    """

    conclusions: Conclusions
    defines_groups: bool = False

    @cached_property
    def names(self) -> Mapping[str, Text]:
        """The names of all units and people."""
        return names_of(self.conclusions)

    @cached_property
    def classes(self) -> Mapping[str, str | None]:
        """The class of each unit."""
        return self.conclusions.classes

    @cached_property
    def quoted_titles(self) -> Mapping[str, Text]:
        """What stands for the id of a veto line or of a linked group."""
        covenant = self.conclusions.standings.covenant
        titles: dict[str, Text] = {
            line.id: line_titles(covenant, [line.id])
            for line in covenant.lines
            if line.effect is Effect.VETO
        }
        if self.defines_groups:
            return titles
        for group, members in self.conclusions.standings.bloc.links.groups.items():
            origins = list(dict.fromkeys(member.origin for member in members.values()))
            if len(origins) > MAX_ORIGINS:
                origins[MAX_ORIGINS:] = [Text.same("…")]
            if origins:
                titles[group] = Text.joined(", ", origins)
        return titles

    @cached_property
    def violation_titles(self) -> Mapping[str, Text]:
        """For each kind of violation that is written as an id, the title of the veto about it."""
        titles: dict[str, Text] = {}
        for veto in self.conclusions.policy.vetoes:
            match veto.when:
                case [Marked("violation", (kind,))] if kind == id_of(kind):
                    titles.setdefault(kind, veto.title)
        return titles

    def is_below_own_class(self, verdict: Verdict) -> bool:
        """Say whether *verdict* refuses a class only because the unit has, or has the points for, a higher one."""
        if verdict.sort != "class" or verdict.state is not State.REFUSED:
            return False
        order: list[str | None] = [rule.id for rule in self.conclusions.policy.classes]
        if self.classes.get(verdict.who) in order[: order.index(verdict.name)]:
            return True
        return any(reason.phrase == POINTS_ABOVE for reason in verdict.reasons)

    def class_reasons(self, unit: str) -> list[Text]:
        """Return why a unit has no class, or not the one that its points reach, and any veto against it."""
        policy = self.conclusions.policy
        card = self.conclusions.standings[unit].card
        because = status_reason(card)
        if not card.is_classified and because is not None:
            return [because]
        total = (card.total if policy.rounded else card.unrounded).exact
        reasons = []
        for rule in policy.classes:
            if total is not None and rule.points.holds(total) and rule.id != self.classes[unit]:
                verdict = self.conclusions.verdict(rule.id, unit)
                if self.is_below_own_class(verdict):
                    continue
                unmet = [reason for reason in verdict.reasons if reason.state is verdict.state]
                bars = {bar.title for bar in policy.unclassified}
                barring = [reason.says for reason in unmet if reason.says in bars]
                if barring:
                    sentence = word(f"minutes.unrated_{verdict.state}")
                    return [sentence.filled(Text.joined("; ", barring))]
                if unmet:
                    causes = Text.joined("; ", map(self.obstacle, unmet))
                    sentence = word(f"minutes.class_{verdict.state}")
                    reasons.append(sentence.filled(rule.title, causes))
        veto = self._veto(unit)
        return reasons if veto is None else [veto]

    def _veto(self, unit: str) -> Text | None:
        """Return what a veto does to a unit, with the facts that bring it; None where none surely strikes."""
        policy = self.conclusions.policy
        rules = policy.classes or [rule for rule in policy.awards if not rule.to_people]
        if not rules:
            return None
        for reason in self.conclusions.verdict(rules[0].id, unit).reasons:
            if _key_of(reason) in _VETOES and reason.state is not State.OPEN and reason.facts:
                causes = Text.joined("; ", (self._cause(fact, reason) for fact in reason.facts))
                own_class = self.classes[unit]
                if own_class is not None:
                    return word("minutes.vetoed_into").filled(policy.title(own_class), causes)
                key = "vetoed_unrated" if policy.classes and policy.vetoed is None else "vetoed"
                return word(f"minutes.{key}").filled(causes)
        return None

    def _cause(self, fact: Fact, reason: Reason) -> Text:
        """Return a fact that brings a veto."""
        if fact.what != "struck":
            return self._fact(fact, reason)
        standings = self.conclusions.standings
        return vetoes_text(standings.bloc, standings[fact.who].card, [fact.name])

    def passed_over(self, verdict: Verdict) -> Text | None:
        """Return why an award is refused although neither its conditions nor a rival are the cause."""
        if verdict.state is not State.REFUSED:
            return None
        for reason in verdict.blockers:
            if _key_of(reason) in (*_DEPARTURES, *_PLACES_LOST):
                return self.titled(reason.phrase)
        return None

    def titled(self, part: Part) -> Text:
        """Return *part* with names and titles in place of ids."""
        return _TitledWording(self).text(part)

    def reason(self, reason: Reason) -> Text:
        """Return what a reason asks for."""
        for fact in reason.facts:
            if fact.phrase == reason.phrase:
                text = self._fact(fact, reason)
                # A cross beside the bare fact would seem to deny it.
                return word("awards.barred_by").filled(text) if _is_bar(reason) else text
        rival = _rival_award(reason)
        if rival is not None and reason.state is State.GIVEN:
            return word("awards.without_other").filled(self.titled(rival))
        if rival is not None:
            return word("awards.not_with").filled(self.titled(rival))
        return self.titled(reason.phrase)

    def change(self, reason: Reason) -> Text:
        """Return what would change a reason that is not met."""
        if reason.state is State.REFUSED and _rival_award(reason) is not None:
            return word("awards.has_other")
        if reason.remedy is None or reason.remedy == reason.phrase:
            # Said alone, the condition would read as a verdict.
            return word("awards.needed").filled(self.titled(reason.phrase))
        return self.titled(reason.remedy)

    def obstacle(self, reason: Reason) -> Text:
        """Return a reason with the unit's own number, or what else is the case."""
        asked = self.reason(reason)
        linked = self.conclusions.standings.bloc.links.groups
        origins = [
            linked[fact.name][fact.who].origin
            for fact in reason.facts
            if fact.what == "group" and fact.value.low and fact.who in linked.get(fact.name, ())
        ]
        is_met = reason.state is State.GIVEN
        if origins and not is_met and all(fact.what == "group" for fact in reason.facts):
            return word("sentences.bound_by").filled(Text.joined("; ", origins))
        if not reason.facts or self.facts_of(reason) is None:
            return asked
        facts = self._facts(reason, subject=_subject_of(reason.phrase))
        return word("minutes.in_fact").filled(asked, facts)

    def awaited(self, verdict: Verdict) -> Text:
        """Return the reasons of a verdict that are open, and then each of their facts once."""
        reasons = [reason for reason in verdict.reasons if reason.state is State.OPEN]
        asked = Text.joined("; ", map(self.reason, reasons))
        facts = {
            self._fact(fact, reason): None
            for reason in reasons
            if self.facts_of(reason) is not None
            for fact in reason.facts
        }
        return Text.joined(" — ", [asked, Text.joined("; ", facts)]) if facts else asked

    def facts_of(self, reason: Reason) -> Text | None:
        """Return the facts behind a reason with their sources; None where they say no more than it does."""
        facts = self._facts(reason)
        if not reason.facts and reason.state is State.REFUSED and _key_of(reason) in _LACKS:
            return word(_LACKS[_key_of(reason)])
        if _is_bar(reason) and not reason.facts[0].source:
            return None
        if not reason.facts or facts == self.reason(reason):
            return None
        return facts

    def of(self, verdict: Verdict) -> dict[Fact, Text]:
        """Return each fact of a verdict in words; one about a person's unit says so."""
        texts = {}
        for reason in verdict.reasons:
            for fact in reason.facts:
                text = self._fact(fact, reason)
                texts[fact] = (
                    text if fact.who == verdict.who else word("sentences.own_unit").filled(text)
                )
        return texts

    def _facts(self, reason: Reason, subject: Part | None = None) -> Text:
        texts = []
        for fact in reason.facts:
            text = self._fact(fact, reason, subject)
            texts.append(Text.same("{} [{}]").filled(text, fact.source) if fact.source else text)
        return Text.joined("; ", texts)

    def _fact(self, fact: Fact, reason: Reason, subject: Part | None = None) -> Text:
        result = self.conclusions.standings.get(fact.who)
        if result is not None and fact.phrase == result.card.because:
            return status_reason(result.card) or fact.says
        if fact.what == "struck" and fact.value.low:
            return word("awards.struck").filled(self._cause(fact, reason))
        bands = [part.band for part in parts_of(reason.phrase) if isinstance(part, Limits)]
        limits = tuple(limit for band in bands for limit in band.limits)
        text = _TitledWording(self, limits, subject).text(fact.phrase)
        if fact.what in ("class", "award") and fact.value.exact is None:
            return word("awards.may_yet").filled(text)
        return text


def _key_of(reason: Reason) -> str:
    return reason.phrase.key if isinstance(reason.phrase, Phrase) else ""


def _is_bar(reason: Reason) -> bool:
    """Say whether *reason* is a fact that rules somebody out, and no condition."""
    is_on_record = any(fact.what in ("barred", "unclassified") for fact in reason.facts)
    return is_on_record and reason.state is State.REFUSED


def _rival_award(reason: Reason) -> Part | None:
    """Return the awards that *reason* asks somebody not to get."""
    match reason.phrase:
        case Phrase("awards.not", (Phrase("awards.asks_award", (awards,)),)):
            return awards
    return None


def _subject_of(part: Part) -> Part | None:
    """Return the measure or the points that a phrase gives a number for."""
    match part:
        case Phrase("awards.number", (subject, _)):
            return subject
        case Phrase("awards.in_period", (asked, _)):
            return _subject_of(asked)
    return None


@frozen
class _TitledWording(Wording):
    """Words phrases for people.

    Attributes:
        limits: the thresholds beside which numbers are read; 89.9967 must not be printed as the 90 that it misses.
        subject: what the sentence has named already, so that its number stands alone.
    """

    grounds: Grounds
    limits: tuple[Fraction, ...] = ()
    subject: Part | None = None

    def words(self, part: Part, language: Language) -> str:
        grounds = self.grounds
        match part:
            case Subjects(ids):
                names = (grounds.names.get(who, Text.same(who)) for who in ids)
                return Text.joined("; ", names).in_(language)
            case Item(node):
                title = grounds.conclusions.standings.covenant.nodes[node].title
                return printed_number(node) or f"“{title.in_(language)}”"
            case InPeriod(name):
                periods = grounds.conclusions.standings.covenant.periods
                return next(period.title for period in periods if period.id == name).in_(language)
            case Quoted(name, title) if title == Text.same(name) and name in grounds.quoted_titles:
                return grounds.quoted_titles[name].in_(language)
            case ViolationKind(kind) if kind in grounds.violation_titles:
                return f"“{grounds.violation_titles[kind].in_(language)}”"
            case Phrase("awards.number", (subject, value)) if subject == self.subject:
                return self.words(value, language)
            case Phrase("awards.total_exact", (Interval() as total,)) if _is_shortened(total):
                return self.words(evolve(part, key="awards.total_shortened"), language)
        return super().words(part, language)

    def number(self, value: Fraction, language: Language) -> str:
        if decimal_places(value) is None:
            return format_points(rounded_beside(value, *self.limits), language)
        return super().number(value, language)

    def figure(self, figure: Figure, language: Language) -> str:
        value = figure.value
        if decimal_places(value) is None:
            value = rounded_beside(value, *self.limits)
        return format_figure(value, figure.quantity, language)


def _is_shortened(value: Interval) -> bool:
    """Say whether an end of *value* has no last decimal."""
    return any(end is not None and decimal_places(end) is None for end in (value.low, value.high))
