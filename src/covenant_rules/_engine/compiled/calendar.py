"""What holds and who is there in each period, as far as the signed texts say; no report is needed.

Checks at load, scoring, forms, links and next year all ask here. A unit's own days are `days_answered_for` of
`bloc.py`, and `scoring/participation.py` adds what a report says, such as leave and exemptions.
Where a function takes *periods*, none at all stand for the whole year.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import date
from typing import NamedTuple

from covenant_rules._common.memo import once_per_value
from covenant_rules._engine.compiled.bloc import Bloc, Registration, days_away, periods_answered_for
from covenant_rules._engine.compiled.covenant import Covenant, Criterion, Line
from covenant_rules._engine.compiled.links import Attendance
from covenant_rules._engine.compiled.posts import parts_of_other_posts
from covenant_rules._engine.compiled.roster import roster_of
from covenant_rules._engine.model.terms import ALWAYS, Dates


class CriterionLine(NamedTuple):
    """A line with the criterion that it belongs to."""

    criterion: Criterion
    line: Line

    @property
    def has_dates(self) -> bool:
        """Whether the line or its criterion holds only on some days."""
        return self.criterion.valid != ALWAYS or self.line.valid != ALWAYS


def days_of_year(covenant: Covenant) -> Dates:
    """Return the covenant's `year`; an end that it does not state is that of its periods."""
    spans = [period.valid for period in covenant.periods]
    first = min((span.first for span in spans if span.first), default=None)
    last = max((span.last for span in spans if span.last), default=None)
    return Dates(covenant.year.first or first, covenant.year.last or last)


def days_of(days: Dates, covenant: Covenant) -> Dates:
    """Return *days* with each open end closed by the year's, so that “from July” ends in December."""
    year = days_of_year(covenant)
    return Dates(days.first or year.first, days.last or year.last)


@once_per_value
def lines_in(covenant: Covenant, period: str, post: str = "") -> Mapping[str, CriterionLine]:
    """Return by id the lines that hold in *period*: by their dates, their criterion's, and the *post*, if any."""
    days = next(each.valid for each in covenant.periods if each.id == period)
    lacking = parts_of_other_posts(covenant, post)
    return {
        line.id: CriterionLine(criterion, line)
        for criterion in covenant.criteria
        if criterion.id not in lacking and criterion.valid.meets(days)
        for line in criterion.lines
        if line.valid.meets(days)
    }


def scored_periods(covenant: Covenant) -> tuple[str, ...]:
    """Return the ids of the term that is scored alone, while the other periods have no weight; none for the year."""
    scored = tuple(period.id for period in covenant.periods if period.weight)
    return scored if len(scored) < len(covenant.periods) else ()


def is_there(covenant: Covenant, registration: Registration, periods: Sequence[str]) -> bool:
    """Say whether a unit is there in any of *periods*. In the whole year, every unit is."""
    if not periods or registration.active == ALWAYS:
        return True
    return not set(periods).isdisjoint(periods_answered_for(covenant, registration))


def periods_away(covenant: Covenant, registration: Registration) -> frozenset[str]:
    """Return the periods, as `@q2`, that a unit which is taken from a source missed there from end to end."""
    dated = [period for period in covenant.periods if period.valid != ALWAYS]
    return frozenset(
        period.mark
        for absence in days_away(registration)
        for period in dated
        if _lies_within(days_of(period.valid, covenant), absence)
    )


def is_away_throughout(covenant: Covenant, registration: Registration) -> bool:
    """Say whether a unit that is taken from a source was away there for all of a year without periods."""
    if covenant.periods or covenant.year == ALWAYS:
        return False
    return any(_lies_within(covenant.year, absence) for absence in days_away(registration))


def _lies_within(inner: Dates, outer: Dates) -> bool:
    begins_within = (inner.first or date.min) >= (outer.first or date.min)
    ends_within = (inner.last or date.max) <= (outer.last or date.max)
    return begins_within and ends_within


def is_ranked(covenant: Covenant, registration: Registration, periods: Sequence[str]) -> bool:
    """Say whether a unit is ranked in *periods*. One that merges only later is, although the year does not rank it."""
    if registration.ranked or not periods:
        return registration.ranked
    return registration.ranked_in_periods or registration.ranked_before in _periods_after(
        periods, covenant
    )


def merged_away(bloc: Bloc, periods: Sequence[str]) -> frozenset[str]:
    """Return the units that others have taken over in full by the end of *periods*."""
    roster = roster_of(bloc)
    later = _periods_after(periods, bloc.covenant)
    waiting = {unit.unit for unit in roster.units if unit.merged_in in later}
    return frozenset(
        unit for unit in roster.absorbed if waiting.isdisjoint(roster.successors[unit])
    )


def ends_before_merger(covenant: Covenant, attendance: Attendance | None) -> bool:
    """Say whether all that *covenant* scores is over before a source's unit with this *attendance* is merged."""
    if attendance is None or not attendance.ends_in_merger:
        return False
    scored = [period for period in covenant.periods if period.weight]
    end = days_of(scored[-1].valid, covenant).last if scored else covenant.year.last
    return (end or date.max) <= (attendance.active.last or date.min)


def _periods_after(periods: Sequence[str], covenant: Covenant) -> tuple[str | None, ...]:
    if not periods:
        return ()
    last = covenant.period_ids.index(periods[-1])
    return covenant.period_ids[last + 1 :]
