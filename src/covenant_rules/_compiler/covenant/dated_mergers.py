"""A merger that counts from a period (`merged_in`): the former units end there, and the merged one begins."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date, timedelta

from attrs import evolve

from covenant_rules._compiler.documents.problems import Problems
from covenant_rules._engine.compiled.bloc import Registration
from covenant_rules._engine.compiled.covenant import Covenant
from covenant_rules._engine.compiled.roster import Roster
from covenant_rules._engine.model.terms import Dates, Period

UNKNOWN_PERIOD = "E431"
PERIOD_WITHOUT_DATES = "E578"
FORMER_UNIT_NOT_LISTED = "E579"
NO_FORMER_UNITS = "E580"


def with_dates_of_mergers(
    roster: Roster, covenant: Covenant, positions: Mapping[str, int], problems: Problems
) -> Roster:
    """Return *roster* with the days that follow from each `merged_in`; *positions* are those of the units in the file.

    A merged unit begins with that period, unless it states its own first day. A unit that was taken over in full ends
    the day before, and is ranked only until then.
    """
    periods = {
        unit.unit: period
        for unit in roster.units
        if (period := _period_of_merger(unit, roster, covenant, positions, problems))
    }
    if not periods:
        return roster
    absorbed = set(roster.absorbed)
    units = []
    for written in roster.units:
        unit = written
        if unit.unit in periods and unit.active.first is None:
            unit = evolve(unit, active=Dates(periods[unit.unit].valid.first, unit.active.last))
        successors = roster.successors.get(unit.unit, ())
        if unit.unit in absorbed and all(successor in periods for successor in successors):
            last_merger = max((periods[each] for each in successors), key=covenant.periods.index)
            unit = _ended_before(last_merger, unit)
        units.append(unit)
    return Roster(tuple(units))


def _period_of_merger(
    unit: Registration,
    roster: Roster,
    covenant: Covenant,
    positions: Mapping[str, int],
    problems: Problems,
) -> Period | None:
    """Return the period that a unit's `merged_in` names; None if it has none, or an error was added."""
    if unit.merged_in is None:
        return None
    path = ("units", positions[unit.unit], "merged_in")
    periods = {period.id: period for period in covenant.periods}
    period = periods.get(unit.merged_in)
    unlisted = [former for former in unit.merged_from if former not in roster.registrations]
    if not unit.merged_from:
        problems.add(NO_FORMER_UNITS, path, key=True)
    elif period is None:
        problems.add_unknown_name(UNKNOWN_PERIOD, path, period=unit.merged_in, periods=periods)
    elif period is covenant.periods[0]:  # no earlier period needs the former units
        return period
    elif any(each.valid.first is None for each in covenant.periods[1:]):
        problems.add(PERIOD_WITHOUT_DATES, path, who=unit.title)
    elif unlisted:
        problems.add(FORMER_UNIT_NOT_LISTED, path, former=unlisted[0], period=period.title)
    else:
        return period
    return None


def _ended_before(merger: Period, unit: Registration) -> Registration:
    active = unit.active
    if merger.valid.first is not None:
        eve = merger.valid.first - timedelta(days=1)
        active = Dates(active.first, min(active.last or date.max, eve))
    ranked_before = merger.id if unit.ranked else None
    return evolve(unit, active=active, ranked=False, ranked_before=ranked_before)
