"""How criteria are scored, in the words that the library prints on a unit's form.

The library gives a form as pages of rows. A criterion has a heading row with its `number`, and then rows that ask
for its figures. The `how` of a row says how it is scored.
"""

from __future__ import annotations

from typing import Any

import covenant_rules as cr
from attrs import evolve

from covenant_rules_server.state.keys import period_of
from covenant_rules_server.state.rules import Rules
from covenant_rules_server.wording import label, language


def sample_rows(rules: Rules) -> list[Any]:
    """Return the rows of the contents as a unit without targets sees them."""
    sample = evolve(rules.bloc, registrations=(cr.Registration("sample", cr.Text.same("sample")),))
    *content_pages, _special_cases = cr.questions(sample, "sample", language=language())
    return [row for page in content_pages for row in page.rows[1:]]  # the first row names the unit


def rule_sentences(rules: Rules, node: str) -> list[str]:
    """Return the library's words for how the criterion *node* is scored, each rule after its question."""
    later_periods = [period.id for period in rules.bloc.covenant.periods][1:]  # they repeat the rows of the first
    sentences = []
    criterion_id = ""
    for row in sample_rows(rules):
        criterion_id = row.number or criterion_id  # a row without a number belongs to the heading above it
        if criterion_id != node or period_of(row.key) in later_periods:
            continue
        if row.is_asked:
            sentences.append(f"{row.title}: {row.how}" if row.how else row.title)
        elif rule := _without_documents(row, rules.bloc.covenant):
            sentences.append(rule)
    return sentences


def _without_documents(row: Any, covenant: cr.Covenant) -> str:
    """Return how a row is scored. For a criterion that text ends with the documents to hand in, which are cut off."""
    how: str = row.how
    if row.kind != "criterion":
        return how
    criterion: Any = covenant.nodes[row.number]
    documents = (criterion.documents or "").strip()
    return how.removesuffix(documents).rstrip().removesuffix(f"{label('documents')}:").rstrip()
