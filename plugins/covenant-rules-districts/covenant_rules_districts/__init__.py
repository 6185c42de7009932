"""Criteria of districts, from the summing-up of cluster no. 1 and the half-year report of Kiên Giang."""

from covenant_rules.plugin import Sector, hookimpl
from covenant_rules_districts import (
    countryside,
    criteria,
    economy,
    measures,
    profiles,
    safety,
    schools,
    society,
    universal_education,
)
from covenant_rules_districts.sector import districts

__all__ = [
    "countryside",
    "criteria",
    "districts",
    "economy",
    "measures",
    "profiles",
    "safety",
    "schools",
    "society",
    "universal_education",
]


@hookimpl
def covenant_rules_sector() -> Sector:
    """Return the sector."""
    return districts
