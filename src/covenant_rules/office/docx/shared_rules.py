"""Rules that several rows of the covenant share: the first row prints one, and the others refer to it."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Mapping, Sequence

from attrs import frozen

from covenant_rules.compiled.titles import printed_number
from covenant_rules.wording.quotations import MAX_REPEATED


@frozen
class SharedRule:
    """The *text* of a rule, and the id of the *first* criterion that has it."""

    text: str
    first: str


def shared_rules(wordings: Mapping[str, Sequence[str]]) -> dict[str, SharedRule]:
    """Return the rule of each criterion that shares one, in the wording that most rows have in common.

    *wordings* has the ways to word the rule of each criterion, the plainest first.
    """
    rows: dict[str, list[str]] = defaultdict(list)
    for criterion, texts in wordings.items():
        for text in dict.fromkeys(texts):
            if len(text) > MAX_REPEATED:
                rows[text].append(criterion)
    shared: dict[str, SharedRule] = {}
    for text in sorted(rows, key=lambda text: len(rows[text]), reverse=True):
        sharing: list[str] = []
        for criterion in rows[text]:
            # Only a row whose id is printed can be referred to.
            if criterion not in shared and (sharing or printed_number(criterion) == criterion):
                sharing.append(criterion)
        if len(sharing) > 1:
            shared |= dict.fromkeys(sharing, SharedRule(text, sharing[0]))
    return shared
