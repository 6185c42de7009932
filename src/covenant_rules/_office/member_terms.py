"""The results of a province's blocs for the month or quarter that the province's papers are about."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from covenant_rules._engine.awards.conclude import as_when_recorded
from covenant_rules._engine.compiled.calendar import days_of
from covenant_rules._engine.compiled.covenant import Covenant
from covenant_rules._engine.model.terms import ALWAYS, Dates, Period
from covenant_rules._engine.scoring.periods import scored_term, term_named
from covenant_rules._engine.scoring.score import score
from covenant_rules._engine.scoring.standing import Standings
from covenant_rules._engine.scoring.unconfirmed import as_source


def in_term_of(province: Standings, members: Mapping[str, Standings]) -> Mapping[str, Standings]:
    """Return the *members* scored for the same periods as the *province*.

    If one of them lacks such periods, all stay as they are, so that no quarter stands beside a year.
    """
    if scored_term(province.covenant) is None:
        return members
    terms = {}
    for name, member in members.items():
        periods = _same_periods(province.covenant, member.covenant)
        if not periods:
            return members
        terms[name] = term_named(member.covenant, f"{periods[0].id}..{periods[-1].id}").name
    return {name: _scored_for(terms[name], member) for name, member in members.items()}


def _same_periods(province: Covenant, member: Covenant) -> list[Period]:
    """Return the periods of *member* that last just as long as those that *province* scores, or else none.

    Periods without dates are known by their ids.
    """
    wanted = [period for period in province.periods if period.weight]
    candidates = [period for period in member.periods if period.weight]
    if any(period.valid == ALWAYS for period in (*wanted, *candidates)):
        ids = {period.id for period in wanted}
        namesakes = [period for period in candidates if period.id in ids]
        return namesakes if len(namesakes) == len(ids) else []
    days = _days(wanted, province)
    inside = [period for period in candidates if period.valid.meets(days)]
    return inside if inside and _days(inside, member) == days else []


def _days(periods: Sequence[Period], covenant: Covenant) -> Dates:
    return days_of(Dates(periods[0].valid.first, periods[-1].valid.last), covenant)


def _scored_for(term: str, member: Standings) -> Standings:
    with as_when_recorded(member):
        return score(as_source(member.bloc), stage=member.stage, period=term)
