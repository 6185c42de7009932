"""Compares the dates of movements with those of a year that links them.

A *movement* is a campaign on one theme, with a covenant of its own that says `themed`. It may begin before the
year and run on after it. A covenant's `year` holds its `first` and `last` day, either of which may be missing.
"""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date, timedelta

from covenant_rules._common.stages import is_half_year
from covenant_rules._engine.compiled.bloc import Bloc
from covenant_rules._engine.compiled.covenant import Covenant
from covenant_rules._engine.model.terms import Dates
from covenant_rules._engine.scoring.standing import Standings
from covenant_rules._load.links.meaning import year_of
from covenant_rules._load.links.structuring import LAST_YEAR

HALF_A_YEAR = timedelta(days=180)  # from 1 January to 30 June


def movements_during(covenant: Covenant, sources: Mapping[str, Standings]) -> set[str]:
    """Return the names of the movements that share a day with *covenant*, in whatever year they began."""
    return {
        name
        for name, source in sources.items()
        if source.covenant.themed and source.covenant.year.meets(covenant.year)
    }


def running_movements(bloc: Bloc) -> set[str]:
    """Return the names of the linked movements whose dates go beyond the year of *bloc*."""
    last_day = _days(bloc.covenant).last
    return {name for name in _movements(bloc) if _outlasts(bloc.sources[name].covenant, last_day)}


def began_before(movement: Covenant, year: Covenant) -> bool:
    """Say whether a *movement* began before *year*, so that its stages are not those of that year."""
    return _days(year).after(movement.year.first)


def is_running(movement: Covenant, year: Standings) -> bool:
    """Say whether a *movement* goes on after the time that the results of *year* cover."""
    days = _days(year.covenant)
    # Where a part of the year is scored alone, the other periods have no weight.
    is_part_of_year = any(not period.weight for period in year.covenant.periods)
    is_mid_year = is_half_year(year.stage) or is_part_of_year
    # A movement that began last autumn has no stage for this mid-year, so its dates must tell whether it is over.
    if is_mid_year and days.first is not None and began_before(movement, year.covenant):
        return _outlasts(movement, days.first + HALF_A_YEAR)
    # One that began this year has its own mid-year stage. So even at mid-year, its dates count only if it goes on
    # after the year's last day.
    return _outlasts(movement, days.last)


def lasts_several_years(covenant: Covenant) -> bool:
    """Say whether *covenant* is a movement that is still running a year after its first day."""
    first = covenant.year.first
    last = covenant.year.last
    if not covenant.themed or first is None or last is None:
        return False
    return (last.year, last.month, last.day) >= (first.year + 1, first.month, first.day)


def _days(covenant: Covenant) -> Dates:
    """Return the days of a year; those that it does not state are taken from its edition."""
    year = year_of(None, covenant.edition)
    if year is None:
        return covenant.year
    return Dates(covenant.year.first or date(year, 1, 1), covenant.year.last or date(year, 12, 31))


def _outlasts(movement: Covenant, last_day: date | None) -> bool:
    """Say whether *movement* ends after *last_day*. One with a start but no end does; one without dates does not."""
    days = movement.year
    if days.last is None:
        return days.first is not None
    return last_day is not None and days.last > last_day


def ended_movements(bloc: Bloc) -> set[str]:
    """Return the names of the linked movements that are over by this year's end, and must not earn points again."""
    return _movements(bloc) - running_movements(bloc)


def _movements(bloc: Bloc) -> set[str]:
    """Return the names of the sources that are movements, but for those that are linked anew each year."""
    # A drive that is held every year links its own last round, and a province's drive those of its blocs.
    renewed = {LAST_YEAR, *bloc.links.member_blocs}
    return {name for name, source in bloc.sources.items() if source.covenant.themed} - renewed
