"""Which units of a year do not go on into the next."""

from __future__ import annotations

from datetime import date

from covenant_rules._engine.compiled.bloc import Bloc
from covenant_rules._engine.compiled.calendar import days_of_year


def ended_units(bloc: Bloc) -> set[str]:
    """Return the units whose last day is no later than the year's, but for jurors, which the covenant still names."""
    last_day = days_of_year(bloc.covenant).last or date.min
    return {
        registration.unit
        for registration in bloc.registrations
        if (registration.active.last or date.max) <= last_day
        and registration.unit not in bloc.covenant.jurors.values()
    }
