"""Criteria of the provincial police (Công an tỉnh) in emulation covenants.

Importing a subject's module declares its measures, rules and criteria, so each module is imported here.
"""

from covenant_rules.plugin import Sector, hookimpl
from covenant_rules_police import (
    crime,
    criteria,
    discipline,
    drill_training,
    duty,
    investigation,
    measures,
    people,
    profiles,
    public_order,
    quotas,
    safe_places,
    wanted_persons,
)
from covenant_rules_police.base import police

__all__ = [
    "covenant_rules_sector",
    "crime",
    "criteria",
    "discipline",
    "drill_training",
    "duty",
    "investigation",
    "measures",
    "people",
    "police",
    "profiles",
    "public_order",
    "quotas",
    "safe_places",
    "wanted_persons",
]


@hookimpl
def covenant_rules_sector() -> Sector:
    """Return the sector to the engine."""
    return police
