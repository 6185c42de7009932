"""Refuse the days of a unit's service where the periods have no dates to compare them with."""

from __future__ import annotations

from datetime import date

from covenant_rules._compiler.documents.problems import PathKey, Problems
from covenant_rules._engine.compiled.bloc import Registration, days_answered_for
from covenant_rules._engine.compiled.covenant import Covenant
from covenant_rules._engine.model.terms import ALWAYS, Dates

SERVICE_BESIDE_UNDATED_PERIOD = "E400"


def check_service_days(
    unit: Registration, covenant: Covenant, path: PathKey, problems: Problems
) -> None:
    """Report a unit that joins or leaves during the year, unless the periods' dates tell which of them it served."""
    if len(covenant.periods) <= 1:  # a sole period is served whatever the days
        return
    undated = next((period for period in covenant.periods if period.valid == ALWAYS), None)
    if undated is not None and _is_part_of(days_answered_for(covenant, unit), covenant.year):
        problems.add(SERVICE_BESIDE_UNDATED_PERIOD, path, who=unit.title, period=undated.id)


def _is_part_of(active: Dates, year: Dates) -> bool:
    """Say whether *active* has some days of *year* but not all. A year without dates may hold any day."""
    begins_late = (active.first or date.min) > (year.first or date.min)
    ends_early = (active.last or date.max) < (year.last or date.max)
    return active.meets(year) and (begins_late or ends_early)
