"""The rows of a unit's form as a page shows them, each with all that was said about it."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping, Sequence

from attrs import frozen
from django.db.models import Prefetch

from covenant_rules_server.forms.figures import shown_value
from covenant_rules_server.models import Evidence, Figure, Opinion
from covenant_rules_server.state import tasks
from covenant_rules_server.state.permissions import FormRights
from covenant_rules_server.state.questions import Question, questionnaire
from covenant_rules_server.state.snapshots import FINAL, Answer, Snapshot

SPARE_TASKS = 2  # empty rows; the page's script adds more, and so does saving


@frozen
class FormRow:
    """A question with its answer: the stored one, or one that is typed and still *unsaved*."""

    question: Question
    answer: Answer
    counted: str
    editable: bool = False
    unsaved: bool = False
    due: bool = False
    problem: str = ""
    history: Sequence[Figure] = ()
    files: Sequence[Evidence] = ()

    @property
    def is_used(self) -> bool:
        """Whether anybody said anything here."""
        return bool(self.history or self.files or self.unsaved or self.problem)

    @property
    def value(self) -> str:
        """The value in its field."""
        return shown_value(self.question, self.answer.value)

    @property
    def choices(self) -> tuple[tuple[str, str], ...]:
        """The options of its list. A value that was stored in other words is among them, or saving would drop it."""
        choices = self.question.choices
        if self.value and self.value not in dict(choices):
            return (*choices, (self.value, self.value))
        return choices

    @property
    def is_day(self) -> bool:
        """Whether a picker of dates can hold the value."""
        quantity = self.question.quantity
        return bool(quantity and quantity.unit == "date" and re.fullmatch(r"(\d{4}-\d\d-\d\d)?", self.value))

    @property
    def is_unsigned(self) -> bool:
        """Whether a phone's keypad of digits is enough, which may lack a minus."""
        quantity = self.question.quantity
        return bool(quantity and quantity.low is not None and quantity.low >= 0)

    def task_cells(self) -> Iterator[list[tuple[str, object, str]]]:
        """Yield column, heading and text of the cells of each task."""
        for task in [*tasks.load_tasks(self.value), *[{}] * SPARE_TASKS]:
            yield [(column, label, task.get(column, "")) for column, label in tasks.COLUMNS.items()]


@frozen
class FormSection:
    """The rows under a heading: those in view, and those behind a link."""

    heading: Question
    rows: list[FormRow]
    collapsed: list[FormRow]


def form_sections(
    snapshot: Snapshot,
    unit: str,
    rights: FormRights,
    typed: Mapping[str, Answer],
    problems: Mapping[str, str],
    due: Collection[str],
) -> list[FormSection]:
    """Return the form of a unit with what was *typed* and not saved; *due* keys are missing or to be looked at."""
    of_unit = {"round": snapshot.round.holder_id, "unit": unit}
    opinions = Prefetch("opinions", Opinion.objects.select_related("by"), to_attr="peer_opinions")
    history = defaultdict(list)
    for figure in Figure.objects.filter(**of_unit, pk__lte=snapshot.version.figure).prefetch_related(opinions):
        history[figure.measure].append(figure)
    files = defaultdict(list)
    for file in Evidence.objects.filter(**of_unit, removed=False).defer("data"):
        files[file.measure].append(file)
    answers = snapshot.answers(unit)
    counted = answers.at(FINAL)

    def row_of(question: Question) -> FormRow:
        key = question.key
        stored = answers.shown(rights.stage, key) if rights.stage else Answer()
        return FormRow(
            question,
            answer=typed.get(key, stored),
            counted=counted.get(key, Answer()).value,
            editable=bool(rights.stage) and not rights.refusal(question),
            unsaved=key in typed,
            due=key in due or key in problems,
            problem=problems.get(key, ""),
            history=history.get(key, ()),
            files=files.get(key, ()),
        )

    sections = []
    for section in questionnaire(snapshot, unit).sections:
        here = (row for row in section.questions if row.key in problems or not rights.is_elsewhere(row.key))
        rows = [row for row in map(row_of, here) if row.is_used or not row.question.spare]
        collapsed = []
        if section.seldom:
            collapsed = [row for row in rows if row.editable and row.question.is_asked and not row.is_used]
            rows = [row for row in rows if row.is_used or not row.question.is_asked]
        if rows or collapsed:
            sections.append(FormSection(section.heading, rows, collapsed))
    return sections
