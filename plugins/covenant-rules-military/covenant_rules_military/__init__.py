"""Criteria of the provincial military command and the border guard in emulation covenants."""

from covenant_rules.plugin import Sector, hookimpl
from covenant_rules_military import (
    border,
    criteria,
    enlistment,
    fitness,
    measures,
    profiles,
    readiness,
    reserves,
    sponsorship,
    titles,
    training,
)
from covenant_rules_military.base import military

__all__ = [
    "border",
    "covenant_rules_sector",
    "criteria",
    "enlistment",
    "fitness",
    "measures",
    "military",
    "profiles",
    "readiness",
    "reserves",
    "sponsorship",
    "titles",
    "training",
]


@hookimpl
def covenant_rules_sector() -> Sector:
    """Return the sector to the engine."""
    return military
