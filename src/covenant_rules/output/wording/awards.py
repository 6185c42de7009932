"""What was concluded, in words: who is proposed for what, and why; and why somebody is not."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from functools import cached_property, partial
from typing import TYPE_CHECKING

from attrs import evolve, frozen

from covenant_rules.account.mid_year import mid_year_notice, title_at_stage
from covenant_rules.awards.evaluate import State
from covenant_rules.awards.words import share_text
from covenant_rules.output.wording.grounds import Grounds, names_of
from covenant_rules.output.wording.own_reasons import OwnReasons
from covenant_rules.output.wording.passed_over import PassedOver
from covenant_rules.output.wording.tables import MAX_ACCOUNTS
from covenant_rules.text.language import Language, Text, say, word
from covenant_rules.text.stages import stage_name

if TYPE_CHECKING:
    from covenant_rules.awards.conclude import Conclusions
    from covenant_rules.awards.reasons import ShareFound, Verdict
    from covenant_rules.model.policy import AwardRule, ClassRule, Policy

SIGNS: Mapping[State, str] = {State.GIVEN: "✓", State.REFUSED: "✗", State.OPEN: "?"}


def receivers(found: Conclusions, rule: ClassRule | AwardRule) -> tuple[list[str], list[str]]:
    """Return who gets a class or an award, and of whom it is not decided."""
    mine = [one for one in found.verdicts if (one.sort, one.name) == (rule.sort, rule.id)]
    given = [one.who for one in mine if one.state is State.GIVEN]
    return given, [one.who for one in mine if one.state is State.OPEN]


def remarks(found: Conclusions) -> Iterator[Text]:
    """Yield conflicts between registrations and quotas, the shares asked for, and what is made up."""
    names, policy = names_of(found), found.policy
    for one in found.conflicts:
        units = Text.joined(", ", (names[unit] for unit in one.registered))
        title = policy.title(one.award)
        yield word("awards.conflict").filled(len(one.registered), title, one.places, units)
    yield from map(share_remark, found.shares)
    if is_illustrative(policy):
        yield word("awards.illustrative")


def is_illustrative(policy: Policy) -> bool:
    """Say whether facts or ballots of the year are made up."""
    year = policy.year
    return year.illustrative or any(count.illustrative for count in year.ballots.values())


def share_remark(share: ShareFound) -> Text:
    """Return a share as it came out, beside the one that is asked for."""
    needed = Text.each(partial(share_text, share.rule.non_leaders))
    state = word(f"awards.share_{share.state}")
    return word("awards.share").filled(share.rule.title, share.part, share.whole, needed, state)


def conclusion_lines(found: Conclusions, language: Language) -> list[str]:
    """Return all conclusions as lines of text: awards, elections, classes, and remarks."""
    return list(_lines(found, language))


def proposal_lines(conclusions: Conclusions, language: Language) -> list[str]:
    """Return only who is proposed for which award, and on what grounds."""
    grounds = Grounds(conclusions)
    passed_over = _passed_over(grounds, is_brief=True)
    proposals: list[str] = []
    for rule in conclusions.policy.awards:
        if not rule.elected:
            proposals.extend(_award(grounds, rule, passed_over[rule.id], language))
    if not proposals:
        return []
    heading = title_at_stage(word("awards.heading"), conclusions.standings.stage)
    return [f"{heading.in_(language)}:", *proposals]


def _lines(found: Conclusions, language: Language) -> Iterator[str]:
    policy = found.policy
    grounds = Grounds(found)
    passed_over = _passed_over(grounds, is_brief=False)
    names = grounds.names
    if not (policy.awards or policy.classes):
        yield say("awards.none_stated", language)
        return
    yield _figures(found, language)
    for key, elected in (("heading", False), ("offices", True)):
        chosen = [one for one in policy.awards if one.elected is elected]
        if chosen:
            yield f"{say(f'awards.{key}', language)}:"
            for rule in chosen:
                yield from _award(grounds, rule, passed_over[rule.id], language)
    if policy.classes:
        yield f"{say('awards.classes', language)}:"
        undecided = {v.who for v in found.verdicts if v.sort == "class" and v.state is State.OPEN}
        for unit, name in found.classes.items():
            missing = word("awards.open" if unit in undecided else "awards.none")
            title = missing if name is None else policy.title(name)
            yield f"  {names[unit].in_(language)}: {title.in_(language)}"
            if len(found.standings) <= MAX_ACCOUNTS and unit in found.standings:
                for text in grounds.class_reasons(unit, is_shared=True):
                    yield f"    - {text.in_(language)}"
    yield from (remark.in_(language) for remark in remarks(found))


def _passed_over(grounds: Grounds, *, is_brief: bool) -> Mapping[str, list[Text]]:
    is_large = len(grounds.conclusions.standings) > MAX_ACCOUNTS
    return PassedOver(grounds, is_brief).by_award(grounds.names, is_large=is_large)


def _award(
    grounds: Grounds, rule: AwardRule, passed_over: Iterable[Text], language: Language
) -> Iterator[str]:
    conclusions = grounds.conclusions
    names = grounds.names
    verdicts = [
        verdict
        for verdict in conclusions.verdicts
        if (verdict.sort, verdict.name) == ("award", rule.id)
    ]
    given = [verdict for verdict in verdicts if verdict.state is State.GIVEN]
    undecided = [verdict for verdict in verdicts if verdict.state is State.OPEN]
    title = rule.title.in_(language)
    if not given:
        yield f"  {title}: {say('awards.open' if undecided else 'awards.nobody', language)}"
    for verdict in given:
        yield f"  {title}: {names[verdict.who].in_(language)}"
        yield from (f"    - {text.in_(language)}" for text in grounds.of(verdict).values())
    for text in passed_over:
        yield f"    {text.in_(language)}"
    for verdict in undecided:
        asked = grounds.awaited(verdict).in_(language)
        yield f"    ? {names[verdict.who].in_(language)}: {say('awards.open', language)}. {asked}"


def why_lines(found: Conclusions, verdict: Verdict, language: Language) -> list[str]:
    """Return one decision with every reason: what is met, what is not, and what would change it."""
    return _why_lines(Grounds(found), verdict, language)


def _why_lines(grounds: Grounds, verdict: Verdict, language: Language) -> list[str]:
    found = grounds.conclusions
    title = found.policy.title(verdict.name)
    who = grounds.names[verdict.who]
    state = say(f"awards.{verdict.state}", language).upper()
    told = [f"{title.in_(language)} — {who.in_(language)}: {state}"]
    if grounds.is_below_own_class(verdict):
        told.append(f"  {say('awards.class_above', language)}")
    for reason in grounds.reasons(verdict):
        told.append(f"  {SIGNS[reason.state]} {grounds.obstacle(reason).in_(language)}.")
        change = grounds.change(reason)
        if change is not None:
            told.append(f"      → {change.in_(language)}")
    told.append(_figures(found, language))
    return [*told, say("awards.source", language, verdict.source)] if verdict.source else told


@frozen(eq=False)
class Explanations:
    """Answers `Conclusions.why`; what all units of a year share is worked out once."""

    conclusions: Conclusions

    @cached_property
    def grounds(self) -> Grounds:
        """The reasons of the conclusions, in words."""
        return Grounds(self.conclusions)

    def in_full(self, verdicts: Iterable[Verdict], language: Language) -> str:
        """Return a paragraph for each of *verdicts*, with a line for each reason."""
        paragraphs = (_why_lines(self.grounds, verdict, language) for verdict in verdicts)
        return "\n\n".join("\n".join(paragraph) for paragraph in paragraphs)

    def sentences_for_paper(self, unit: str, language: Language, *, is_personal: bool) -> list[str]:
        """Return the sentences of a unit's signed account, or of a person's form, without their full stops."""
        reasons = self._of_form if is_personal else self._of_account
        # On one line each, or a note could pass for a sentence of its own.
        return [" ".join(text.in_(language).splitlines()) for text in reasons.of(unit)]

    @cached_property
    def _of_account(self) -> OwnReasons:
        return OwnReasons(self.grounds)

    @cached_property
    def _of_form(self) -> OwnReasons:
        return OwnReasons(evolve(self.grounds, is_personal=True))


def _figures(found: Conclusions, language: Language) -> str:
    """Return whose figures the conclusions rest on, such as self-scored ones."""
    stage = found.standings.stage
    if notice := mid_year_notice(stage, themed=found.standings.covenant.themed):
        return notice.in_(language)
    return say("awards.stage", language, stage_name(stage))
