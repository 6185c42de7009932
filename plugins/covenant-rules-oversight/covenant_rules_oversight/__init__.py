"""Criteria of inspectorates and justice departments, and of the emulation work that every bloc shares."""

from covenant_rules.plugin import Sector, hookimpl
from covenant_rules_oversight import (
    campaigns,
    commendation,
    criteria,
    emulation,
    inspection,
    justice,
    measures,
    one_stop,
    profiles,
    titles,
)
from covenant_rules_oversight.sector import oversight

__all__ = [
    "campaigns",
    "commendation",
    "criteria",
    "emulation",
    "inspection",
    "justice",
    "measures",
    "one_stop",
    "oversight",
    "profiles",
    "titles",
]


@hookimpl
def covenant_rules_sector() -> Sector:
    """Return the sector."""
    return oversight
