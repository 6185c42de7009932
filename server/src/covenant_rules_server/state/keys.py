"""The key under which a figure is kept. Only this module takes one apart.

A key is `MARK:NAME:PART@PERIOD`, of which a plain measure has only the name: `late`, `points:1.2@t12`,
`slot:2.1:title`. Without its period it is a *subject*. When an edition gives up a measure, the keys of its figures
are *retired* with a prefix, as in `~7~late`.
"""

from __future__ import annotations

from enum import StrEnum

from attrs import evolve, frozen

RETIRED = "~"  # begins the id of a unit or measure that a later edition no longer has


class Mark(StrEnum):
    """The kind of row that a key names: a plain measure, stated points, an exemption, a target and so on."""

    MEASURE = ""
    POINTS = "points"
    AGREED = "agreed"
    SELF_SCORE = "self_score"
    NOT_APPLICABLE = "not_applicable"
    INVALID = "invalid"
    WAIVER = "waiver"
    TASKS = "tasks"
    SLOT = "slot"
    TARGET = "target"


@frozen
class Key:
    """A key in its parts.

    Attributes:
        name: the id of a measure, criterion, line or list of tasks; empty where a whole period is meant.
        part: which setting of a target, or which part of a slot.
        period: empty for the whole year.
    """

    mark: Mark
    name: str
    part: str = ""
    period: str = ""

    @classmethod
    def parse(cls, key: str) -> Key:
        """Return the parts of a key; of a retired one, those that it had."""
        subject, _at, period = key.partition("@")
        subject = subject.rpartition(RETIRED)[2]
        mark, colon, rest = subject.partition(":")
        if not colon or mark not in tuple(Mark):  # without a known mark, all of it is the id of a measure
            return cls(Mark.MEASURE, subject, period=period)
        name, _colon, part = rest.partition(":")
        return cls(Mark(mark), name, part, period)

    def __str__(self) -> str:
        text = f"{self.mark}:{self.name}" if self.mark else self.name
        if self.part:
            text += f":{self.part}"
        return in_period(text, self.period)

    @property
    def is_special(self) -> bool:
        """Whether the key is of a special row, which the answer "no" withdraws."""
        return self.mark in (Mark.POINTS, Mark.AGREED, Mark.NOT_APPLICABLE, Mark.INVALID, Mark.WAIVER)

    @property
    def subject(self) -> str:
        """The key without its period."""
        return str(evolve(self, period=""))


def split_period(key: str) -> tuple[str, str]:
    """Return a key without its period, retired or not, and that period."""
    subject, _at, period = key.partition("@")
    return subject, period


def period_of(key: str) -> str:
    """Return the period that a key is of, or nothing."""
    return split_period(key)[1]


def in_period(subject: str, period: str | None) -> str:
    """Return the key of a subject in a period, or in the whole year."""
    return f"{subject}@{period}" if period else subject
