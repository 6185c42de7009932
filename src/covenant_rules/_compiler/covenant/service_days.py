"""Refuse the days of a unit's service where the periods have no dates to compare them with."""

from __future__ import annotations

from datetime import date

from covenant_rules._compiler.documents.problems import PathKey, Problems
from covenant_rules._engine.compiled.bloc import Registration, days_answered_for, days_away
from covenant_rules._engine.compiled.covenant import Covenant
from covenant_rules._engine.model.terms import ALWAYS, Dates

SERVICE_BESIDE_UNDATED_PERIOD = "E400"


def check_service_days(
    unit: Registration, covenant: Covenant, path: PathKey, problems: Problems
) -> None:
    """Report a unit that joins, leaves or is away in its source, unless the periods' dates tell which it served."""
    if len(covenant.periods) <= 1:  # a sole period is served whatever the days
        return
    undated = next((period for period in covenant.periods if period.valid == ALWAYS), None)
    if undated is None:
        return
    days = days_answered_for(covenant, unit)
    if not days.meets(covenant.year):  # it served in no period
        return
    was_away = any(absence.meets(covenant.year) for absence in days_away(unit))
    if was_away or _is_part_of(days, covenant.year):
        problems.add(SERVICE_BESIDE_UNDATED_PERIOD, path, who=unit.title, period=undated.id)


def _is_part_of(active: Dates, year: Dates) -> bool:
    """Say whether *active* has some days of *year* but not all. A year without dates may hold any day."""
    begins_late = (active.first or date.min) > (year.first or date.min)
    ends_early = (active.last or date.max) < (year.last or date.max)
    return active.meets(year) and (begins_late or ends_early)
