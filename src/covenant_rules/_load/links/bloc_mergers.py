"""The mergers in a province's blocs, after which a unit's figure of last year is that of only a part of it."""

from __future__ import annotations

from covenant_rules._common.language import Text
from covenant_rules._engine.compiled.bloc import Bloc
from covenant_rules._engine.compiled.covenant import Covenant
from covenant_rules._engine.compiled.links import Merger


def mergers_by_unit(bloc: Bloc) -> dict[str, Merger]:
    """Return the merger of each unit of *bloc* that took in others."""
    titles = {registration.unit: registration.title for registration in bloc.registrations}
    # The source may itself have its units from further ones, as a province has.
    mergers = {
        unit: merger
        for extract in bloc.links.extracts.values()
        for unit, merger in extract.mergers.items()
        if unit in titles
    }
    periods = bloc.covenant.periods
    for unit in bloc.registrations:
        if not unit.merged_from:
            continue
        # Only a former unit of a merger with `merged_in` is still registered.
        known_titles = {**unit.former_names, **titles}
        formers = {name: known_titles.get(name, Text.same(name)) for name in unit.merged_from}
        start = bloc.covenant.period_ids.index(unit.merged_in) if unit.merged_in else 0
        first_day = periods[start].valid.first if start else None
        mergers[unit.unit] = Merger(formers, tuple(each.id for each in periods[:start]), first_day)
    return mergers


def holds_in(merger: Merger, period: str | None, covenant: Covenant) -> bool:
    """Say whether a *period* of this *covenant*, or its whole year for None, reaches into the time of *merger*."""
    days = next((each.valid for each in covenant.periods if each.id == period), covenant.year)
    # The source need not have the periods of this covenant, as a bloc of quarters has no months.
    if days.last and merger.first_day:
        return days.last >= merger.first_day
    return period not in merger.earlier_periods
