"""Which units of a year do not go on into the next."""

from __future__ import annotations

from datetime import date

from covenant_rules._engine.compiled.bloc import Bloc
from covenant_rules._engine.compiled.calendar import days_of_year
from covenant_rules._load.definition import definition


def ended_units(bloc: Bloc) -> set[str]:
    """Return the units whose last day is no later than the year's, but for jurors, which the covenant still names.

    Only the year's own registrations count. A unit that has left one bloc of a province may go on in another.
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
        ended &= {unit["unit"] for unit in written["units"]}
    return ended
