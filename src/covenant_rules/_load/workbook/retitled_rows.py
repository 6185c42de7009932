"""The warning for a criterion with a new title whose question still repeats the former one.

The former titles are known from the hidden keys on the worksheet Review. The question, on the worksheet Measures, is
never changed while reading, since stored tables of figures have it as a header.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from covenant_rules._common.diagnostics import Diagnostic, Span, diagnostic
from covenant_rules._common.names import name_key
from covenant_rules._compiler.documents.problems import PathKey
from covenant_rules._load.old_questions import OLD_QUESTION
from covenant_rules._load.rule_review.fingerprints import text_hash
from covenant_rules._load.rule_text.questions import stated_unit_of
from covenant_rules._load.rule_text.typed import measures_used_by, scored_criteria
from covenant_rules._load.workbook.renumbering import Renumbering, title_of
from covenant_rules._load.workbook.review import TITLE

Values = Mapping[str, Any]


def check_old_questions(
    covenant: Values, renumbering: Renumbering, cells: Mapping[PathKey, Span]
) -> Iterator[Diagnostic]:
    """Warn where a criterion was retitled, but units would still be asked for the figure of its former title.

    If “Planting forest” becomes “Building roads” and its measure is still called “Planting forest (ha)”, units
    report the wrong thing. There is no warning while some criterion that reads the measure still fits it.
    """
    measures = covenant.get("measures") or {}
    criteria_by_measure: dict[str, list[dict[str, Any]]] = {}
    for criterion in scored_criteria(covenant.get("contents")):
        for name in measures_used_by(criterion, measures):
            criteria_by_measure.setdefault(name, []).append(criterion)
    former_titles = _former_titles(covenant, renumbering)
    for name, criteria in criteria_by_measure.items():
        cell = cells.get(("measures", name, "title", "vi"))
        # A measure without a cell of its own has just been typed in a rule, so it cannot be outdated.
        if cell is None:
            continue
        question = title_of(measures[name])
        for criterion in criteria:
            number = str(criterion.get("id"))
            titles = former_titles.get(number, ())
            if any(_is_outdated(question, former, criteria) for former in titles):
                yield diagnostic(
                    OLD_QUESTION,
                    cell,
                    criterion=number,
                    title=title_of(criterion),
                    question=question,
                    measure=name,
                )
                break  # one warning for a question is enough


def _former_titles(covenant: Values, renumbering: Renumbering) -> dict[str, list[str]]:
    """Return the titles that each of today's criteria may have had before, by its number.

    A row of Review tells a former title. It counts for the criterion that the row was paired with, and also for the
    one that has the row's old number: titles that are retyped one row further down look just like a renumbering.
    """
    present_titles = {
        str(criterion.get("id")): title_of(criterion)
        for criterion in scored_criteria(covenant.get("contents"))
        if criterion.get("title")  # a ready criterion may take its title from its sector
    }
    # A row keeps only the hash of its title, so look for a text in the workbook that has this hash.
    texts_by_hash = _possible_titles(covenant, renumbering)
    former_titles: dict[str, list[str]] = {}
    for row, present_number in renumbering.rows:
        title_hash = str(row.key.get("cells", {}).get(TITLE))
        former = texts_by_hash.get(title_hash)
        former_number = row.key.get("id")
        for number in (present_number, former_number):
            if former and number in present_titles and former != present_titles[number]:
                former_titles.setdefault(number, []).append(former)
    return former_titles


def _possible_titles(covenant: Values, renumbering: Renumbering) -> dict[str, str]:
    """Return each text of the workbook that may be a former title, by its hash, which is all that a key holds."""
    questions = list(map(title_of, (covenant.get("measures") or {}).values()))
    without_units = [name for name, _unit in map(stated_unit_of, questions)]
    on_review = [row.cells[TITLE].text for row, _ in renumbering.rows if TITLE in row.cells]
    texts = [*renumbering.titles.values(), *questions, *without_units, *on_review]
    return {text_hash(text): text for text in texts}


def _is_outdated(question: str, former: str, criteria: Sequence[Values]) -> bool:
    """Say whether *question* repeats the *former* title, and no title of *criteria* still fits it.

    `Trồng rừng (ha)` and `Trồng rừng: số lần trễ` (times late) both repeat the title `Trồng rừng` (planting forest).
    """
    former_name, _unit = map(name_key, stated_unit_of(former))
    question_key = name_key(question.rstrip("?"))
    is_same = question_key in (former_name, name_key(former))
    is_extended = question_key.startswith((f"{former_name} (", f"{former_name} :"))
    if not (is_same or is_extended):
        return False
    titles = [title_of(criterion) for criterion in criteria]
    return not any(_contains(title, former) or _contains(title, question) for title in titles)


def _contains(title: str, words: str) -> bool:
    """Say whether *title* has all the *words*; their unit of measure may be left out, but not changed."""
    name, unit = map(name_key, stated_unit_of(words))
    _, own_unit = map(name_key, stated_unit_of(title))
    has_other_unit = bool(unit and own_unit) and unit != own_unit
    return f" {name} " in f" {name_key(title)} " and not has_other_unit
