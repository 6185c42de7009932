"""The classes and awards of a year as lines of text: who is proposed for what, and why somebody is not.

Those who could expect an award but do not get it are *passed over*.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from functools import cached_property, partial

from attrs import evolve, frozen

from covenant_rules._common.language import Language, Text, say, word
from covenant_rules._common.stages import stage_name
from covenant_rules._engine.awards.conclude import Conclusions
from covenant_rules._engine.awards.evaluate import State
from covenant_rules._engine.awards.reasons import ShareFound, Verdict
from covenant_rules._engine.awards.words import share_text
from covenant_rules._engine.model.policy import AwardRule, ClassRule, Policy
from covenant_rules._engine.scoring.periods import scored_term
from covenant_rules._explain.account.mid_year import mid_year_notice, title_at_stage
from covenant_rules._explain.results.grounds import Grounds, names_of
from covenant_rules._explain.results.own_reasons import OwnReasons
from covenant_rules._explain.results.passed_over import PassedOver
from covenant_rules._explain.results.tables import MAX_ACCOUNTS

SIGNS: Mapping[State, str] = {State.GIVEN: "✓", State.REFUSED: "✗", State.OPEN: "?"}


def receivers(conclusions: Conclusions, rule: ClassRule | AwardRule) -> tuple[list[str], list[str]]:
    """Return who gets a class or an award, and of whom it is not decided."""
    verdicts = [
        verdict
        for verdict in conclusions.verdicts
        if (verdict.sort, verdict.name) == (rule.sort, rule.id)
    ]
    winners = [verdict.who for verdict in verdicts if verdict.state is State.GIVEN]
    undecided = [verdict.who for verdict in verdicts if verdict.state is State.OPEN]
    return winners, undecided


def remarks(conclusions: Conclusions) -> Iterator[Text]:
    """Yield the notes under the awards.

    They say where more units registered for an award than it has places, whether enough of the people
    who are proposed have no leading post, and that facts are made up, if they are.
    """
    names = names_of(conclusions)
    policy = conclusions.policy
    for conflict in conclusions.conflicts:
        units = Text.joined(", ", (names[unit] for unit in conflict.registered))
        title = policy.title(conflict.award, "award")
        yield word("awards.conflict").filled(
            len(conflict.registered), title, conflict.places, units
        )
    yield from map(share_remark, conclusions.shares)
    if is_illustrative(policy):
        yield word("awards.illustrative")


def is_illustrative(policy: Policy) -> bool:
    """Say whether facts or ballots of the year are made up."""
    year = policy.year
    return year.illustrative or any(count.illustrative for count in year.ballots.values())


def share_remark(share: ShareFound) -> Text:
    """Return how many of the proposed people have no leading post: "TITLE: 2 of 5, needed …: NOT met"."""
    needed = Text.each(partial(share_text, share.rule.non_leaders))
    state = word(f"awards.share_{share.state}")
    return word("awards.share").filled(share.rule.title, share.part, share.whole, needed, state)


def conclusion_lines(conclusions: Conclusions, language: Language) -> list[str]:
    """Return all conclusions as lines of text: awards, elections, classes, and remarks."""
    policy = conclusions.policy
    grounds = Grounds(conclusions)
    passed_over = _passed_over(grounds, is_brief=False)
    if not (policy.awards or policy.classes):
        return [say("awards.none_stated", language)]
    lines = [_stage_notice(conclusions, language)]
    # The policy holds an election to an office as an award that is `elected`. These get their own heading.
    for heading, is_election in (("awards.heading", False), ("awards.offices", True)):
        rules = [rule for rule in policy.awards if rule.elected is is_election]
        if rules:
            lines.append(f"{say(heading, language)}:")
        for rule in rules:
            lines += _award_lines(grounds, rule, passed_over[rule.id], language)
    if policy.classes:
        lines += _class_lines(grounds, language)
    lines += [remark.in_(language) for remark in remarks(conclusions)]
    return lines


def proposal_lines(conclusions: Conclusions, language: Language) -> list[str]:
    """Return only who is proposed for which award, and on what grounds."""
    grounds = Grounds(conclusions)
    passed_over = _passed_over(grounds, is_brief=True)
    proposals: list[str] = []
    for rule in conclusions.policy.awards:
        if not rule.elected:
            proposals.extend(_award_lines(grounds, rule, passed_over[rule.id], language))
    if not proposals:
        return []
    heading = title_at_stage(word("awards.heading"), conclusions.standings.stage)
    return [f"{heading.in_(language)}:", *proposals]


def _class_lines(grounds: Grounds, language: Language) -> Iterator[str]:
    """Yield a heading, and a line such as "An Bình: Good" for each unit. A small bloc also gets the reasons."""
    conclusions = grounds.conclusions
    yield f"{say('awards.classes', language)}:"
    undecided = {
        verdict.who
        for verdict in conclusions.verdicts
        if verdict.sort == "class" and verdict.state is State.OPEN
    }
    for unit, class_id in conclusions.classes.items():
        if class_id is None:
            title = word("awards.open" if unit in undecided else "awards.none")
        else:
            title = conclusions.policy.title(class_id)
        yield f"  {grounds.names[unit].in_(language)}: {title.in_(language)}"
        if len(conclusions.standings) <= MAX_ACCOUNTS and unit in conclusions.standings:
            for text in grounds.class_reasons(unit, is_shared=True):
                yield f"    - {text.in_(language)}"


def _passed_over(grounds: Grounds, *, is_brief: bool) -> Mapping[str, list[Text]]:
    is_large = len(grounds.conclusions.standings) > MAX_ACCOUNTS
    return PassedOver(grounds, is_brief).by_award(grounds.names, is_large=is_large)


def _award_lines(
    grounds: Grounds, rule: AwardRule, passed_over: Iterable[Text], language: Language
) -> Iterator[str]:
    """Yield the winners of an award with their grounds, then who is passed over, then who is undecided."""
    names = grounds.names
    verdicts = [
        verdict
        for verdict in grounds.conclusions.verdicts
        if (verdict.sort, verdict.name) == ("award", rule.id)
    ]
    winners = [verdict for verdict in verdicts if verdict.state is State.GIVEN]
    undecided = [verdict for verdict in verdicts if verdict.state is State.OPEN]
    title = rule.title.in_(language)
    if not winners:
        yield f"  {title}: {say('awards.open' if undecided else 'awards.nobody', language)}"
    for verdict in winners:
        yield f"  {title}: {names[verdict.who].in_(language)}"
        yield from (f"    - {text.in_(language)}" for text in grounds.of(verdict).values())
    for text in passed_over:
        yield f"    {text.in_(language)}"
    for verdict in undecided:
        awaited = grounds.awaited(verdict).in_(language)
        yield f"    ? {names[verdict.who].in_(language)}: {say('awards.open', language)}. {awaited}"


def why_lines(conclusions: Conclusions, verdict: Verdict, language: Language) -> list[str]:
    """Return one decision with every reason: what is met, what is not, and what would change it."""
    return _why_lines(Grounds(conclusions), verdict, language)


def _why_lines(grounds: Grounds, verdict: Verdict, language: Language) -> list[str]:
    """Return a line such as "Flag — Hòa Lợi: NO", each reason after ✓, ✗ or ?, the stage, and the source."""
    conclusions = grounds.conclusions
    title = conclusions.policy.title(verdict.name, verdict.sort)
    name = grounds.names[verdict.who]
    state = say(f"awards.{verdict.state}", language).upper()
    lines = [f"{title.in_(language)} — {name.in_(language)}: {state}"]
    if grounds.is_below_own_class(verdict):  # this "NO" is no failure, so that is said first
        lines.append(f"  {say('awards.class_above', language)}")
    for reason in grounds.reasons(verdict):
        lines.append(f"  {SIGNS[reason.state]} {grounds.obstacle(reason).in_(language)}.")
        remedy = grounds.change(reason)
        if remedy is not None:
            lines.append(f"      → {remedy.in_(language)}")
    lines.append(_stage_notice(conclusions, language))
    if verdict.source:
        lines.append(say("awards.source", language, verdict.source))
    return lines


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


def _stage_notice(conclusions: Conclusions, language: Language) -> str:
    """Return "By the self-scored figures" or the like; at mid-year, that the results are provisional."""
    standings = conclusions.standings
    if notice := mid_year_notice(standings.stage, themed=standings.covenant.themed):
        return notice.in_(language)
    by_stage = say("awards.stage", language, stage_name(standings.stage))
    term = scored_term(standings.covenant)
    return by_stage if term is None else f"{term.title.in_(language)}. {by_stage}"
