"""Which units of a year do not go on into the next."""

from __future__ import annotations

from datetime import date

from covenant_rules._engine.compiled.bloc import Bloc
from covenant_rules._engine.compiled.calendar import days_of_year
from covenant_rules._load.definition import definition


def ended_units(bloc: Bloc) -> set[str]:
    """Return the units whose last day is no later than the year's, but for jurors, which the covenant still names.

    A unit that leaves one bloc of a province at the year's very end goes on, since it may join another.
    """
    last_day = days_of_year(bloc.covenant).last or date.min
    ended = {
        registration.unit
        for registration in bloc.registrations
        if (registration.active.last or date.max) <= last_day
        and registration.unit not in bloc.covenant.jurors.values()
    }
    if ended and bloc.links.member_blocs:
        written = definition(bloc)["registrations"] or {"units": []}
        ended -= _leaving_bloc_on(last_day, bloc) - {unit["unit"] for unit in written["units"]}
    return ended


def _leaving_bloc_on(day: date, province: Bloc) -> set[str]:
    """Return the units whose last day in a bloc of *province* is *day*, but for those that were merged."""
    units = set()
    for extract in province.links.extracts.values():
        for unit, attendance in extract.attendance.items():
            if attendance.active.last == day and unit not in extract.merged_away:
                units.add(unit)
    return units
