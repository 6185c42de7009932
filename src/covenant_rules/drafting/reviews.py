"""The key `review` of each imported criterion: what is still open, and the fingerprint of what was read."""

from __future__ import annotations

from collections.abc import Sequence
from textwrap import shorten
from typing import Any

from attrs import frozen

from covenant_rules.compiler.rule_review.fingerprints import fingerprint
from covenant_rules.compiler.rule_text.reading import single_lines
from covenant_rules.drafting.items import Item, Question
from covenant_rules.drafting.writing import plain_values
from covenant_rules.text.language import Text, word

MAX_TITLE = 40


@frozen
class Drafted:
    """A criterion of the draft with its row, and the reading of a rule that is only *proposed* for it."""

    item: Item
    body: dict[str, Any]
    proposed: str | None = None


def add_reviews(criteria: Sequence[Drafted], questions: Sequence[Question]) -> None:
    """Give each criterion its `review`. A question about a heading or a remark goes to the criterion beside it."""
    if not criteria:
        return
    owners = {row.row: drafted for drafted in criteria for row in drafted.item.walk()}
    reasons: dict[str, dict[Text, None]] = {drafted.body["id"]: {} for drafted in criteria}
    for question in questions:
        row = question.item.row
        owner = owners.get(row) or _neighbour(question.item, criteria)
        reason = question.reason
        if row not in owners:
            title = shorten(question.item.title, MAX_TITLE, placeholder="…")
            reason = word("rule_review.of_row").filled(row, title, reason)
        reasons[owner.body["id"]][reason] = None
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


def _neighbour(item: Item, criteria: Sequence[Drafted]) -> Drafted:
    """Return the first criterion under a heading, or the last one before a remark."""
    before = [drafted for drafted in criteria if _position(drafted.item) < _position(item)]
    if before and (not item.items or len(before) == len(criteria)):
        return before[-1]
    return criteria[len(before)]


def _position(item: Item) -> list[int]:
    return [int(number) for number in item.row.split(":") if number.isdecimal()]
