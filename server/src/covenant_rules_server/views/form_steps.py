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
    def own_count(self) -> int:
        """How many rows the unit itself has to fill in, and not a juror or the appraiser."""
        return sum(row.question.juror is None for row in self.rows)

    @property
    def missing_count(self) -> int:
        """How many of the unit's own rows are missing."""
        return sum(row.is_own_gap for row in self.rows)

    @property
    def recheck_count(self) -> int:
        """How many rows are wrong, or are to be looked at again."""
        return sum(bool(row.problem) or (row.due and not row.missing) for row in self.rows)


def form_steps(sections: list[FormSection]) -> list[FormStep]:
    """Return a step for each content, or for each chunk of a long one, and one for all that is seldom needed."""
    usual = [section for section in sections if not section.seldom]
    if sum(_count_fields(section.rows) for section in usual) <= LONG_FORM:  # a short form is one step without a title
        return [FormStep("", sections)]
    steps = []
    for section in usual:
        title = f"{printed_number(section.heading.number)} {section.heading.title}".strip()
        chunks = list(_split_rows(section.rows))
        for number, rows in enumerate(chunks, start=1):
            suffix = f" ({number}/{len(chunks)})" if len(chunks) > 1 else ""
            steps.append(FormStep(f"{title}{suffix}", [evolve(section, rows=rows)]))
    if seldom := [section for section in sections if section.seldom]:
        steps.append(FormStep(_("Trường hợp đặc biệt"), seldom, optional=True))
    return steps


def _count_fields(rows: list[FormRow]) -> int:
    """Count the rows to fill in. A slot has several cells, of which only its target is counted."""
    return sum(row.question.is_asked and row.question.cell in ("", "target") for row in rows)


def _split_rows(rows: list[FormRow]) -> Iterator[list[FormRow]]:
    """Yield the rows in chunks of about `STEP_SIZE` fields, without tearing a criterion apart."""
    start = 0
    for position, row in enumerate(rows):
        follows_field = position > 0 and rows[position - 1].question.is_asked
        if not (row.question.kind in ("section", "criterion") and follows_field):
            continue  # a chunk may only begin with the heading or criterion after a field
        if _count_fields(rows[start:position]) >= STEP_SIZE and _count_fields(rows[position:]) >= SHORTEST_STEP:
            yield rows[start:position]
            start = position
    yield rows[start:]
