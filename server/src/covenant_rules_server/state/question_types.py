"""A form as plain values: a questionnaire has sections, and a section has rows, which are called questions."""

from __future__ import annotations

from fractions import Fraction
from functools import cached_property

import covenant_rules as cr
from attrs import frozen

from covenant_rules_server.state.keys import Key, Prefix
from covenant_rules_server.wording import printed_number


@frozen
class Question:
    """One row of a form: a heading or remark, whose key begins with `#`, or something to fill in.

    Attributes:
        number: the number of its criterion.
        how: how it is scored, or what to enter.
        choices: the answers to choose from, each as its stored value and its label.
        unit_hint: the title of its measure, which may say that it is counted in millions.
        juror: the unit that gives this mark; empty where only the appraiser enters it; None where the unit does.
        spare: whether it is shown only when it has an answer.
        in_force: for the target of a filled slot, the indicator that a number alone is for.
        slot_title: for a cell of a slot, the title of that slot.
    """

    key: str
    kind: str
    title: str
    number: str = ""
    points: str = ""
    target: str = ""
    how: str = ""
    quantity: cr.Quantity | None = None
    choices: tuple[tuple[str, str], ...] = ()
    unit_hint: str = ""
    juror: str | None = None
    spare: bool = False
    in_force: str = ""
    slot_title: str = ""

    @property
    def is_asked(self) -> bool:
        """Whether something may be filled in."""
        return not self.key.startswith("#")

    @property
    def cell(self) -> str:
        """The cell of a slot's row that it asks for, such as `title` for `slot:2.1:title`; else nothing."""
        key = Key.parse(self.key)
        return key.cell if key.prefix == Prefix.SLOT else ""

    @property
    def slot(self) -> str:
        """The id of the slot in whose row it stands; nothing for any other question."""
        return Key.parse(self.key).name if self.cell else ""

    @property
    def full_title(self) -> str:
        """Its title in a list, where the cells of all slots would read alike."""
        if not self.cell:
            return self.title
        return f"{printed_number(self.slot)} {self.slot_title}: {self.title}".strip()

    @property
    def highest_mark(self) -> Fraction | None:
        """The most that a juror may give; None where this is no mark, or one that is chosen from a list."""
        if self.juror and self.quantity and not self.choices:
            return self.quantity.high
        return None


@frozen
class Section:
    """Rows under a heading; those that are *seldom* needed are collapsed while they are empty."""

    heading: Question
    questions: list[Question]
    seldom: bool = False


@frozen
class Questionnaire:
    """A whole form; the *deciding* rows give no points, but may settle a tie, a class or an award."""

    sections: tuple[Section, ...]
    deciding: frozenset[str] = frozenset()

    @cached_property
    def by_key(self) -> dict[str, Question]:
        """The rows that ask for something."""
        questions = (question for section in self.sections for question in section.questions)
        return {question.key: question for question in questions if question.is_asked}


def section_heading(title: str) -> Question:
    """Return the row that heads a section."""
    return Question("#", "section", title)
