"""Which fields of a year's files are carried into the next year.

The rules of a covenant and of its awards all last. What units register, the facts of the year and its sources say
so field by field, in their metadata.
"""

from __future__ import annotations

from enum import Enum, auto
from typing import Any

from attrs import Attribute


class Lifetime(Enum):
    """What `next_year` does with a field."""

    LASTS = auto()
    REVIEWED = auto()  # kept, but it often changes
    ONE_YEAR = auto()
    EMPTIED = auto()  # of one year, but conditions need the section to be there


LASTS = {"lifetime": Lifetime.LASTS}
REVIEWED = {"lifetime": Lifetime.REVIEWED}
ONE_YEAR = {"lifetime": Lifetime.ONE_YEAR}
EMPTIED = {"lifetime": Lifetime.EMPTIED}


def lifetime_of(field: Attribute[Any]) -> Lifetime:
    """Return whether *field* is carried into the next year; every field must state that in its metadata."""
    lifetime: Lifetime = field.metadata["lifetime"]
    return lifetime
