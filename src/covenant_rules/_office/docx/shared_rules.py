"""Rules that several rows of the covenant share: the first row prints one, and the others refer to it."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Mapping, Sequence

from attrs import frozen

from covenant_rules._engine.compiled.titles import printed_number
from covenant_rules._explain.rules.quotations import MAX_REPEATED


@frozen
class SharedRule:
    """The *text* of a rule, and the id of the *first* criterion that has it."""

    text: str
    first: str


def shared_rules(wordings: Mapping[str, Sequence[str]]) -> dict[str, SharedRule]:
    """Return, for each criterion whose rule reads like that of others, the shared text and the row that prints it.

    *wordings* has the ways to word the rule of each criterion, the plainest first. The wording that most rows have
    is settled first, so that the fewest rules are printed. A short rule is not shared, but simply repeated.
    """
    criteria_by_text: dict[str, list[str]] = defaultdict(list)
    for criterion, texts in wordings.items():
        for text in dict.fromkeys(texts):
            if len(text) > MAX_REPEATED:
                criteria_by_text[text].append(criterion)
    commonest_first = sorted(
        criteria_by_text, key=lambda text: len(criteria_by_text[text]), reverse=True
    )
    shared: dict[str, SharedRule] = {}
    for text in commonest_first:
        group: list[str] = []
        for criterion in criteria_by_text[text]:
            if criterion in shared:  # it shares a commoner wording already
                continue
            # The others refer to the first by its id, so only a row whose id is printed can be first.
            if group or printed_number(criterion) == criterion:
                group.append(criterion)
        if len(group) > 1:
            shared |= dict.fromkeys(group, SharedRule(text, first=group[0]))
    return shared
