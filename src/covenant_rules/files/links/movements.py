"""The themed movements among a year's sources: those that run during it, and those that run on after it."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date

from covenant_rules.compiled.bloc import Bloc
from covenant_rules.compiled.covenant import Covenant
from covenant_rules.files.links.meaning import year_of
from covenant_rules.files.links.structuring import LAST_YEAR
from covenant_rules.scoring.standing import Standings


def movements_during(covenant: Covenant, sources: Mapping[str, Standings]) -> set[str]:
    """Return the names of the movements that share a day with *covenant*, in whatever year they began."""
    return {
        name
        for name, source in sources.items()
        if source.covenant.themed and source.covenant.year.meets(covenant.year)
    }


def running_movements(bloc: Bloc) -> set[str]:
    """Return the names of the linked movements whose dates go beyond the year of *bloc*."""
    last_day = bloc.covenant.year.last
    if last_day is None:
        year = year_of(None, bloc.covenant.edition)
        last_day = date.max if year is None else date(year, 12, 31)

    running = set()
    for name in _movements(bloc):
        days = bloc.sources[name].covenant.year
        has_dates = days.first is not None or days.last is not None
        if has_dates and (days.last is None or days.last > last_day):
            running.add(name)
    return running


def ended_movements(bloc: Bloc) -> set[str]:
    """Return the names of the other linked movements, which must not earn points a second time."""
    return _movements(bloc) - running_movements(bloc)


def _movements(bloc: Bloc) -> set[str]:
    # A drive that is held every year links its own last round, and a province's drive those of its blocs.
    renewed = {LAST_YEAR, *bloc.links.member_blocs}
    return {name for name, source in bloc.sources.items() if source.covenant.themed} - renewed
