"""The key under which a figure is kept. Only this module takes one apart.

A key is `PREFIX:NAME:CELL@PERIOD`, of which a plain measure has only the name. When an edition gives up a measure,
the keys of its figures are *retired*, as in `~7~late`.
"""

from __future__ import annotations

from enum import StrEnum

from attrs import evolve, frozen

RETIRED = "~"  # begins the id of a unit or measure that a later edition no longer has


class Prefix(StrEnum):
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
    """A key, taken apart.

    Attributes:
        name: the id of a measure, criterion, line or list of tasks; empty where a whole period is meant.
        cell: which setting of a target, or which cell of a slot.
        period: empty for the whole year.
    """

    prefix: Prefix
    name: str
    cell: str = ""
    period: str = ""

    @classmethod
    def parse(cls, key: str) -> Key:
        """Return a key taken apart; a retired one as it was before."""
        stem, _at, period = key.partition("@")
        stem = stem.rpartition(RETIRED)[2]
        prefix, colon, rest = stem.partition(":")
        if not colon or prefix not in tuple(Prefix):  # without a known prefix, all of it is the id of a measure
            return cls(Prefix.MEASURE, stem, period=period)
        name, _colon, cell = rest.partition(":")
        return cls(Prefix(prefix), name, cell, period)

    def __str__(self) -> str:
        text = f"{self.prefix}:{self.name}" if self.prefix else self.name
        if self.cell:
            text += f":{self.cell}"
        return in_period(text, self.period)

    @property
    def is_special(self) -> bool:
        """Whether the key is of a special row, which the answer "no" withdraws."""
        return self.prefix in (Prefix.POINTS, Prefix.AGREED, Prefix.NOT_APPLICABLE, Prefix.INVALID, Prefix.WAIVER)

    @property
    def stem(self) -> str:
        """The key without its period."""
        return str(evolve(self, period=""))


def with_prefix(key: str, prefix: Prefix) -> str:
    """Return the key of another row of the same criterion and period: `agreed:1.2@t3` for `points:1.2@t3`."""
    return str(evolve(Key.parse(key), prefix=prefix))


def has_prefix(key: str, prefix: Prefix) -> bool:
    """Say whether a key that is not retired names a row of that kind. This is quicker than parsing it."""
    return key.startswith(f"{prefix}:")


def split_period(key: str) -> tuple[str, str]:
    """Return a key without its period, retired or not, and that period."""
    stem, _at, period = key.partition("@")
    return stem, period


def period_of(key: str) -> str:
    """Return the period that a key is of, or nothing."""
    return split_period(key)[1]


def in_period(stem: str, period: str | None) -> str:
    """Return the key of a stem in a period, or in the whole year."""
    return f"{stem}@{period}" if period else stem
