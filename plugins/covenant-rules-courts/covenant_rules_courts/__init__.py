"""Criteria of courts, procuracies and civil enforcement in emulation covenants."""

from covenant_rules.plugin import Sector, hookimpl
from covenant_rules_courts import (
    assembly_targets,
    conciliation,
    court,
    criteria,
    enforcement,
    files_returned,
    measures,
    procuracy,
    profiles,
    quotas,
    reform,
)
from covenant_rules_courts.base import courts

__all__ = [
    "assembly_targets",
    "conciliation",
    "court",
    "courts",
    "covenant_rules_sector",
    "criteria",
    "enforcement",
    "files_returned",
    "measures",
    "procuracy",
    "profiles",
    "quotas",
    "reform",
]


@hookimpl
def covenant_rules_sector() -> Sector:
    """Return the sector to the engine."""
    return courts
