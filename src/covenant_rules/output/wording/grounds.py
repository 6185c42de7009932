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
from covenant_rules.scoring.statement.numbers import format_figure, format_points, rounded_beside
from covenant_rules.scoring.statement.titles import printed_number, status_reason
from covenant_rules.text.language import Language, Text, decimal_places, id_of, word

if TYPE_CHECKING:
    from covenant_rules.awards.conclude import Conclusions
    from covenant_rules.awards.facts import Fact
    from covenant_rules.awards.reasons import Reason, Verdict

MAX_ORIGINS = 3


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
        lines = self.conclusions.standings.covenant.lines
        titles: dict[str, Text] = {
            line.id: Text.same("“{}”").filled(line.title)
            for line in lines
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

    def titled(self, part: Part) -> Text:
        """Return *part* with names and titles in place of ids."""
        return _TitledWording(self).text(part)

    def reason(self, reason: Reason) -> Text:
        """Return what a reason asks for."""
        for fact in reason.facts:
            if fact.phrase == reason.phrase:
                return self._fact(fact, reason)
        return self.titled(reason.phrase)

    def change(self, reason: Reason) -> Text:
        """Return what would change a reason that is not met."""
        return self.titled(reason.remedy or reason.phrase)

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
        if self.facts_of(reason) is None:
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
        bands = [part.band for part in parts_of(reason.phrase) if isinstance(part, Limits)]
        limits = tuple(limit for band in bands for limit in band.limits)
        text = _TitledWording(self, limits, subject).text(fact.phrase)
        if fact.what in ("class", "award") and fact.value.exact is None:
            return word("awards.may_yet").filled(text)
        return text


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
