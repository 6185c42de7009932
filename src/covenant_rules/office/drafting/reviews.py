"""The key `review` of each imported criterion: what is still open, and the fingerprint of what was read."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from textwrap import shorten
from typing import Any

from attrs import frozen

from covenant_rules.office.drafting.items import Item, Question
from covenant_rules.office.drafting.writing import plain_values
from covenant_rules.office.rule_review.fingerprints import fingerprint
from covenant_rules.office.rule_text.reading import single_lines
from covenant_rules.text.language import Text, word

MAX_TITLE = 40


@frozen
class Drafted:
    """A criterion of the draft with its row, and the reading of a rule that is only *proposed* for it."""

    item: Item
    body: dict[str, Any]
    proposed: str | None = None


def add_reviews(criteria: Sequence[Drafted], questions: Sequence[Question]) -> dict[str, list[str]]:
    """Give each criterion its `review`. Return, by row, the ids of the criteria that its questions mark."""
    if not criteria:
        return {}
    under: dict[Item, list[Drafted]] = {}
    for drafted in criteria:
        for heading in _headings_above(drafted.item):
            under.setdefault(heading, []).append(drafted)
    owners = {row.row: drafted for drafted in criteria for row in drafted.item.walk()}
    reasons: dict[str, dict[Text, None]] = {drafted.body["id"]: {} for drafted in criteria}
    marks: dict[str, dict[str, None]] = {}
    for question in questions:
        row = question.item.row
        owner = owners.get(row)
        if question.governs in under:
            marked = under[question.governs]
        else:
            marked = [owner or _neighbour(question.item, criteria)]
        title = shorten(question.item.title, MAX_TITLE, placeholder="…")
        of_row = word("rule_review.of_row").filled(row, title, question.reason)
        for drafted in marked:
            reasons[drafted.body["id"]][question.reason if drafted is owner else of_row] = None
            marks.setdefault(row, {})[drafted.body["id"]] = None
    for drafted in criteria:
        doubts = Text.joined("; ", reasons[drafted.body["id"]])
        values = plain_values(drafted.body)
        # Where a person enters all points, no rule was made of the words.
        has_rule = any("core.graded" not in line.values() for line in single_lines(values))
        review = {
            "open": {"vi": doubts.vi, "en": doubts.en} if doubts.vi else None,
            "proposed": drafted.proposed,
            "read": fingerprint(values) if has_rule else None,
        }
        drafted.body["review"] = {key: value for key, value in review.items() if value}
    return {row: list(ids) for row, ids in marks.items()}


def _headings_above(item: Item) -> Iterator[Item]:
    """Yield the rows above *item*, and last the root."""
    while item.under is not None:
        item = item.under
        yield item


def _neighbour(item: Item, criteria: Sequence[Drafted]) -> Drafted:
    """Return the first criterion under a heading, or the last one before a total."""
    in_table = [drafted for drafted in criteria if drafted.item.under is not None] or criteria
    before = [drafted for drafted in in_table if _position(drafted.item) < _position(item)]
    if before and (not item.items or len(before) == len(in_table)):
        return before[-1]
    return in_table[len(before)]


def _position(item: Item) -> list[int]:
    return [int(number) for number in item.row.split(":") if number.isdecimal()]
