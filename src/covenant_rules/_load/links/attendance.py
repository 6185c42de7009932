"""The days and the leave of a source's units, which stay theirs in a year that takes those units."""

from __future__ import annotations

from itertools import groupby

from attrs import evolve

from covenant_rules._engine.compiled.bloc import Bloc, Registration, days_away
from covenant_rules._engine.compiled.calendar import days_of, days_of_year, merged_away
from covenant_rules._engine.compiled.covenant import Covenant
from covenant_rules._engine.compiled.links import Attendance, Extract
from covenant_rules._engine.model.terms import ALWAYS, Dates
from covenant_rules._engine.scoring.evidence import evidence_of
from covenant_rules._engine.scoring.participation import Participation
from covenant_rules._engine.scoring.standing import Standings
from covenant_rules._load.links.meaning import is_earlier_year

WHOLE_YEAR = Attendance(ALWAYS, away=(), ranked_in_periods=False)


def attendance_by_unit(standings: Standings) -> dict[str, Attendance]:
    """Return the attendance of each unit that came, left, was on leave, or is ranked only in its periods."""
    evidence = evidence_of(standings.bloc, standings.stage)
    merged_later = _merged_during_year(standings.bloc)
    by_unit = {}
    for unit in standings.bloc.registrations:
        participation = evidence.of(unit.unit).participation
        # The source may itself have the unit from a further one, as a province has.
        away = dict.fromkeys((*_times_missed(participation), *days_away(unit)))
        active = _days_within_year(participation.active, standings.covenant)
        ends_in_merger = unit.unit in merged_later
        attendance = Attendance(active, tuple(away), unit.ranked_in_periods, ends_in_merger)
        if attendance != WHOLE_YEAR:
            by_unit[unit.unit] = attendance
    return by_unit


def _days_within_year(active: Dates, covenant: Covenant) -> Dates:
    """Return *active* without a first or a last day that takes nothing from the year of *covenant*.

    A unit that leaves its bloc with the year may go on in another, so it has not ended in the province.
    """
    year = days_of_year(covenant)
    first = active.first
    if first and year.first and first <= year.first:
        first = None
    last = active.last
    if last and year.last and last >= year.last:
        last = None
    return Dates(first, last)


def _merged_during_year(bloc: Bloc) -> set[str]:
    """Return the units that stand for themselves in some first periods, and are then merged, here or in a source."""
    first_period = [period.id for period in bloc.covenant.periods[:1]]
    units = set(merged_away(bloc, ()) - merged_away(bloc, first_period))
    for extract in bloc.links.extracts.values():
        units.update(unit for unit, there in extract.attendance.items() if there.ends_in_merger)
    return units


def _times_missed(participation: Participation) -> list[Dates]:
    """Return the days of each run of periods that a unit did not work, such as April to June for three months."""
    dated = [period for period in participation.covenant.periods if period.valid != ALWAYS]
    times = []
    for is_worked, periods in groupby(dated, key=lambda each: each.id in participation.worked):
        if not is_worked:
            run = list(periods)
            days = Dates(run[0].valid.first, run[-1].valid.last)
            times.append(days_of(days, participation.covenant))
    return times


def with_attendance(member: Registration, extract: Extract, covenant: Covenant) -> Registration:
    """Return a unit that is taken from a source with the attendance that it has in the *extract*."""
    attendance = extract.attendance.get(member.unit)
    if attendance is None:
        return member
    # A year that rates the results of an earlier one includes those who left then. A movement does not.
    rates_earlier_year = is_earlier_year(extract, covenant) and not covenant.themed
    if rates_earlier_year and not attendance.active.meets(days_of_year(covenant)):
        return member
    return evolve(
        member,
        active=attendance.active,
        ranked_in_periods=attendance.ranked_in_periods,
        _away=attendance.away,
    )
