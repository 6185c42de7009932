"""A long form as a list of steps, each short enough for a phone."""

from __future__ import annotations

from collections.abc import Iterator

from attrs import evolve, frozen
from django.utils.translation import gettext as _

from covenant_rules_server.views.form_rows import FormRow, FormSection
from covenant_rules_server.wording import printed_number

LONG_FORM = 20  # fields; a form with no more stays one page
STEP_SIZE = 8  # fields; a step ends with the criterion that reaches so many
SHORTEST_STEP = 4


@frozen
class FormStep:
    """Sections that a phone shows together."""

    title: str
    sections: list[FormSection]
    optional: bool = False

    @property
    def rows(self) -> list[FormRow]:
        """The rows in view that ask for something."""
        return [row for section in self.sections for row in section.rows if row.question.is_asked]

    @property
    def asked(self) -> int:
        """How many rows the unit has to fill in."""
        return sum(row.question.juror is None for row in self.rows)

    @property
    def left(self) -> int:
        """How many of them are missing."""
        return sum(row.is_own_gap for row in self.rows)

    @property
    def open(self) -> int:
        """How many rows are wrong, or are to be looked at again."""
        return sum(bool(row.problem) or (row.due and not row.missing) for row in self.rows)


def form_steps(sections: list[FormSection]) -> list[FormStep]:
    """Return a step for each content, or for each part of a long one, and one for all that is seldom needed."""
    usual = [section for section in sections if not section.seldom]
    if sum(_fields(section.rows) for section in usual) <= LONG_FORM:
        return [FormStep("", sections)]
    steps = []
    for section in usual:
        title = f"{printed_number(section.heading.number)} {section.heading.title}".strip()
        parts = list(_parts(section.rows))
        for number, rows in enumerate(parts, start=1):
            suffix = f" ({number}/{len(parts)})" if len(parts) > 1 else ""
            steps.append(FormStep(f"{title}{suffix}", [evolve(section, rows=rows)]))
    if seldom := [section for section in sections if section.seldom]:
        steps.append(FormStep(_("Trường hợp đặc biệt"), seldom, optional=True))
    return steps


def _fields(rows: list[FormRow]) -> int:
    return sum(row.question.is_asked and row.question.cell in ("", "target") for row in rows)  # a slot is one row


def _parts(rows: list[FormRow]) -> Iterator[list[FormRow]]:
    """Cut before a heading or criterion that follows a field, so that no criterion is torn apart."""
    start = 0
    for position, row in enumerate(rows):
        is_seam = row.question.kind in ("section", "criterion") and position and rows[position - 1].question.is_asked
        if is_seam and _fields(rows[start:position]) >= STEP_SIZE and _fields(rows[position:]) >= SHORTEST_STEP:
            yield rows[start:position]
            start = position
    yield rows[start:]
