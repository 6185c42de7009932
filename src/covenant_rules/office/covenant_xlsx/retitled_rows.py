"""The warning for a row with a new title whose question on Measures still repeats the former one.

The question is never changed while reading, since stored tables of figures have it as a header.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from covenant_rules.compiler.documents.problems import PathKey
from covenant_rules.files.old_questions import OLD_QUESTION
from covenant_rules.office.covenant_xlsx.renumbering import Renumbering, title_of
from covenant_rules.office.covenant_xlsx.review import TITLE
from covenant_rules.office.rule_review.fingerprints import text_hash
from covenant_rules.office.rule_text.questions import stated_unit_of
from covenant_rules.office.rule_text.typed import measures_used_by, scored_criteria
from covenant_rules.text.diagnostics import Diagnostic, Span, diagnostic
from covenant_rules.text.names import name_key

Values = Mapping[str, Any]


def check_old_questions(
    covenant: Values, renumbering: Renumbering, cells: Mapping[PathKey, Span]
) -> Iterator[Diagnostic]:
    """Warn of each question that repeats a title which none of the rows that ask it has kept."""
    measures = covenant.get("measures") or {}
    readers: dict[str, list[dict[str, Any]]] = {}
    for criterion in scored_criteria(covenant.get("contents")):
        for name in measures_used_by(criterion, measures):
            readers.setdefault(name, []).append(criterion)
    changed = _changed_titles(covenant, renumbering)
    for name, criteria in readers.items():
        cell = cells.get(("measures", name, "title", "vi"))
        if cell is None:  # somebody has just typed this question in a rule
            continue
        question = title_of(measures[name])
        for criterion in criteria:
            number = str(criterion.get("id"))
            if any(_is_outdated(question, former, criteria) for former in changed.get(number, ())):
                yield diagnostic(
                    OLD_QUESTION,
                    cell,
                    criterion=number,
                    title=title_of(criterion),
                    question=question,
                    measure=name,
                )
                break


def _changed_titles(covenant: Values, renumbering: Renumbering) -> dict[str, list[str]]:
    """Return the titles that were written for each retitled criterion, or for its number.

    Titles that are typed one row further down look like new numbers, so the number counts too.
    """
    titles = {
        str(criterion.get("id")): title_of(criterion)
        for criterion in scored_criteria(covenant.get("contents"))
        if criterion.get("title")  # a ready criterion may take its title from its sector
    }
    questions = list(map(title_of, (covenant.get("measures") or {}).values()))
    # Review has only the hash of a title. The words stand where the title was not changed.
    texts = [*renumbering.titles.values(), *questions]
    texts += [stated_unit_of(question)[0] for question in questions]
    texts += [row.cells[TITLE].text for row, _ in renumbering.rows if TITLE in row.cells]
    by_hash = {text_hash(text): text for text in texts}
    changed: dict[str, list[str]] = {}
    for row, paired in renumbering.rows:
        former = by_hash.get(str(row.key.get("cells", {}).get(TITLE)))
        for number in (paired, row.key.get("id")):
            if former and number in titles and former != titles[number]:
                changed.setdefault(number, []).append(former)
    return changed


def _is_outdated(question: str, former: str, criteria: Sequence[Values]) -> bool:
    """Say whether *question* repeats the *former* title, and no title of *criteria* still fits it."""
    name = name_key(stated_unit_of(former)[0])
    asked = name_key(question.rstrip("?"))
    if asked not in (name, name_key(former)) and not asked.startswith((f"{name} (", f"{name} :")):
        return False
    titles = [title_of(criterion) for criterion in criteria]
    return not any(_contains(title, former) or _contains(title, question) for title in titles)


def _contains(title: str, words: str) -> bool:
    """Say whether *title* has all the *words*; their unit of measure may be left out, but not changed."""
    name, unit = map(name_key, stated_unit_of(words))
    own_unit = name_key(stated_unit_of(title)[1])
    has_other_unit = bool(unit and own_unit) and unit != own_unit
    return f" {name} " in f" {name_key(title)} " and not has_other_unit
