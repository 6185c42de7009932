"""Criteria of communes, wards and special zones, the level under the province since 1 July 2025."""

from covenant_rules.plugin import Sector, hookimpl
from covenant_rules_communes import (
    classification,
    criteria,
    legal_access,
    measures,
    profiles,
    rules,
    universal_education,
)
from covenant_rules_communes.sector import communes

__all__ = [
    "classification",
    "communes",
    "covenant_rules_sector",
    "criteria",
    "legal_access",
    "measures",
    "profiles",
    "rules",
    "universal_education",
]


@hookimpl
def covenant_rules_sector() -> Sector:
    """Return the sector."""
    return communes
