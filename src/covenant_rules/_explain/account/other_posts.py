"""What an account leaves out, since it belongs to a post that the person does not hold, or is not in force."""

from __future__ import annotations

from collections.abc import Iterator

from attrs import evolve

from covenant_rules._engine.compiled.dated_criteria import changes_its_table, parts_out_of_force
from covenant_rules._engine.compiled.posts import parts_of_other_posts
from covenant_rules._engine.model.terms import NotApplicable
from covenant_rules._engine.scoring.evidence import UnitEvidence, evidence_of
from covenant_rules._explain.account.sums import applies_to_unit
lazy from covenant_rules._explain.account.ledger import Account, Chapter, Ledger


def periods_in_another_post(evidence: UnitEvidence, part: str) -> list[str | None]:
    """Return the periods that count, and in which the person's post drops the content or criterion *part*."""
    posts = evidence.registration.posts
    return [
        period
        for period in evidence.participation.counted_periods
        if period in posts
        and part in parts_of_other_posts(evidence.covenant, posts[period], (NotApplicable.DROP,))
    ]


def periods_out_of_force(evidence: UnitEvidence, part: str) -> list[str | None]:
    """Return the periods that count, and whose table lacks the content or criterion *part*."""
    counted = evidence.participation.counted_periods
    return [each for each in counted if part in parts_out_of_force(evidence.covenant, each)]


def periods_without(evidence: UnitEvidence, part: str) -> set[str | None]:
    """Return the periods that count, and in which *part* is another post's or is not in force."""
    return {*periods_in_another_post(evidence, part), *periods_out_of_force(evidence, part)}


def listed_chapters(ledger: Ledger, named: str | None) -> Iterator[Chapter]:
    """Yield the chapters of *ledger* without the parts that never count for the person, unless one is *named*."""
    card = ledger.card
    evidence = evidence_of(ledger.bloc, card.stage).of(card.unit)
    counted = set(evidence.participation.counted_periods)
    if not (evidence.registration.posts or changes_its_table(evidence.covenant)) or not counted:
        yield from ledger.chapters(named)
        return

    def is_listed(chapter: Chapter) -> bool:
        part = chapter.account.id
        # Another post's part may have points all the same, as by a floor, or those that an old record entered.
        if part == named or applies_to_unit(card, part):
            return True
        return periods_without(evidence, part) != counted

    headings_of = {criterion.id: criterion.headings for criterion in card.filled.criteria}
    for content in ledger.chapters(named):
        criteria = []
        headings: list[
            Account
        ] = []  # those that begin at an unlisted criterion pass to a later one
        for chapter in content.parts:
            above = {heading.id for heading in headings_of[chapter.account.id]}
            headings = [each for each in (*headings, *chapter.headings) if each.id in above]
            if is_listed(chapter):
                criteria.append(evolve(chapter, headings=tuple(headings)))
                headings = []
        if is_listed(content) or criteria:
            yield evolve(content, parts=tuple(criteria))
