"""What the board's summary of one year holds: its blocs, and the themed movements that run in it.

Each of them is a `Year` of the server, whose *edition* is the calendar year, such as "2026". A *province* is one whose
units come from its member blocs. A *movement* has its own first and last day, which may lie in other years.
"""

from __future__ import annotations

from datetime import date, timedelta
from typing import NamedTuple

import covenant_rules as cr
from attrs import frozen

from covenant_rules_server.models import Audience, Publication, Round, Year
from covenant_rules_server.state.results import latest_publication
from covenant_rules_server.state.rules import recorded_standings
from covenant_rules_server.state.snapshots import Snapshot
from covenant_rules_server.state.sources import resting_on_old

HALF_A_YEAR = timedelta(days=180)  # from 1 January to 30 June


class _Days(NamedTuple):
    """The days that a summary covers."""

    first: date
    last: date


@frozen
class SummaryYears:
    """The *published* results, and the names of the years that are *unpublished* or rest on *outdated* sources.

    Blocs that are scored *by_periods* have no mid-year review to publish.
    """

    published: dict[Publication, cr.Standings]
    unpublished: list[str]
    outdated: list[str]
    by_periods: list[str]


def summary_years(edition: str, kind: str) -> SummaryYears:
    """Return the published results that the summary of one calendar year adds up, for one *kind* of round.

    It covers the blocs of that *edition* and the movements that run in it, but no ratings of persons.
    """
    blocs, provinces, movements = _years_by_sort(edition)
    by_periods = [year for year in blocs if kind == Round.Kind.MIDYEAR and _has_only_periods(year)]
    publications = _results_of_blocs([year for year in blocs if year not in by_periods], provinces, kind)
    days = _days(blocs, edition, kind)
    for year, bloc in movements:
        if _runs_in(bloc, days, is_of_edition=year.edition == edition):
            publications[year] = _results_of_movement(year, bloc, kind, days)

    published = {year: publication for year, publication in publications.items() if publication}
    return SummaryYears(
        published={publication: recorded_standings(bytes(publication.record)) for publication in published.values()},
        unpublished=[year.title for year in publications if year not in published],
        outdated=[name for year, publication in published.items() for name in resting_on_old(year, publication)],
        by_periods=[year.title for year in by_periods],
    )


def _has_only_periods(year: Year) -> bool:
    kinds = set(year.rounds.values_list("kind", flat=True))
    return Round.Kind.PERIOD in kinds and Round.Kind.MIDYEAR not in kinds


def _years_by_sort(edition: str) -> tuple[list[Year], list[Year], list[tuple[Year, cr.Bloc]]]:
    """Return the blocs of an *edition*, its provinces, and the movements that may run in it, each with its rules."""
    blocs = []
    provinces = []
    movements = []
    # A movement of several years keeps its first edition and is not copied to the next year.
    # So every year without a successor is looked at too.
    years = Year.objects.filter(edition=edition) | Year.objects.filter(successors=None)
    for year in years.filter(rates_persons=False).distinct():
        bloc = _bloc_of(year)
        if bloc is not None and bloc.covenant.themed:
            movements.append((year, bloc))
        elif year.edition == edition and bloc is not None and bloc.links.member_blocs:
            provinces.append(year)
        elif year.edition == edition:
            blocs.append(year)
    return blocs, provinces, movements


def _results_of_blocs(blocs: list[Year], provinces: list[Year], kind: str) -> dict[Year, Publication | None]:
    """Return the latest publication of each bloc, or None for an unpublished one.

    Published *provinces* take their place only while no bloc is published, or their units would count twice.
    """
    of_blocs = {year: latest_publication(year, kind) for year in blocs}
    if any(of_blocs.values()):
        return of_blocs
    of_provinces = {year: publication for year in provinces if (publication := latest_publication(year, kind))}
    return dict(of_provinces) if of_provinces else of_blocs


def _bloc_of(year: Year) -> cr.Bloc | None:
    try:
        return Snapshot.of(year.final_round()).rules.bloc
    except cr.CovenantError:  # such as a missing plugin, which its record does not need
        return None


def _days(blocs: list[Year], edition: str, kind: str) -> _Days | None:
    """Return the first and the last day that the summary covers, if the blocs or their *edition* say so."""
    spans = [bloc.covenant.year for bloc in map(_bloc_of, blocs) if bloc is not None]
    days = [day for span in spans if span.first and span.last for day in (span.first, span.last)]
    if not days:  # no bloc states its dates, so the calendar year is taken, if the edition is one
        try:
            days = [date.fromisoformat(f"{edition}-01-01"), date.fromisoformat(f"{edition}-12-31")]
        except ValueError:
            return None
    first = min(days)
    last = max(days)
    if kind == Round.Kind.MIDYEAR:
        return _Days(first, first + HALF_A_YEAR)
    return _Days(first, last)


def _runs_in(movement: cr.Bloc, days: _Days | None, *, is_of_edition: bool) -> bool:
    """Say whether a movement has begun by the last of *days* and, if of another edition, not ended before them."""
    span = movement.covenant.year
    if days is None or span.first is None or span.last is None:
        return is_of_edition
    return span.first <= days.last and (is_of_edition or days.first <= span.last)


def _results_of_movement(year: Year, movement: cr.Bloc, kind: str, days: _Days | None) -> Publication | None:
    """Return the publication that stands for a movement in a summary of these *days*.

    Its rounds follow its own calendar: it may end by mid-year, outlast the year, or have begun years before.
    """
    span = movement.covenant.year
    if days is not None and span.first is not None and span.first < days.first:  # it began earlier
        if span.last is not None and span.last <= days.last:  # and has ended
            return latest_publication(year, Round.Kind.FINAL) or latest_publication(year, Round.Kind.MIDYEAR)
        # It goes on, and either round may have been published again in a later year, so the latest counts.
        published = Publication.objects.filter(round__year=year, round__kind__in=(Round.Kind.MIDYEAR, Round.Kind.FINAL))
        return published.exclude(audience=Audience.WITHDRAWN).defer("page", "minutes").last()
    # It did not begin earlier. If it has not published this kind of round, the other kind stands in.
    other_kind = Round.Kind.FINAL if kind == Round.Kind.MIDYEAR else Round.Kind.MIDYEAR
    return latest_publication(year, kind) or latest_publication(year, other_kind)
