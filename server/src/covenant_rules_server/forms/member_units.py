"""The ids and names that the units of member blocs have in their province.

An id carries the unit's violations, votes and earlier awards. So a unit keeps its id while it is in its bloc, and a
namesake that comes later gets another, with its bloc's title after its name. Such an id stands under the `match` of
the bloc's source, and has an entry in the registrations. Other units need no entry, since they come from their blocs.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

import covenant_rules as cr

from covenant_rules_server.forms.drafts import new_id, put, vietnamese
from covenant_rules_server.models import Year
from covenant_rules_server.state.facts import rename_units
from covenant_rules_server.state.failed_records import LAST_YEAR
from covenant_rules_server.state.rules import Rules, as_list, recorded_standings
from covenant_rules_server.state.snapshots import Snapshot
from covenant_rules_server.state.sources import source_rounds
from covenant_rules_server.state.unranked import units_of_bloc
from covenant_rules_server.wording import both_languages

type Units = Mapping[str, cr.Registration]  # how units are registered in their bloc, by their ids in the province


class MemberUnits:
    """Fits a province's *rules* to the *links* and *records* that are about to replace theirs. It edits *links*."""

    def __init__(self, year: Year, rules: Rules, links: dict[str, Any], records: Mapping[str, str]) -> None:
        self.year = year
        self.rules = rules
        self.sources = links["sources"]
        self.records = records
        self.chosen = as_list(links.get("units"))
        self.members = _units_by_bloc(rules)
        self.entries = {entry["unit"]: entry for entry in rules.registrations_with()["units"]}
        self.taken_ids: set[str] = set()

    def parts(self, awards: dict[str, Any], joining: Mapping[str, Year]) -> dict[str, Any]:
        """Return the registrations and the *awards* that fit. *joining* has the year of each bloc that is new here."""
        registrations = self.rules.registrations_with()
        for name in self.members.keys() - self.chosen:  # a bloc that leaves takes its entries with it
            for unit in self._match(name):
                self.entries.pop(unit, None)

        last_year, awaited_ids = self._last_years_units(joining)
        known = {name: units for name, units in (self.members | last_year).items() if name in self.chosen}
        # The present members come first. One that keeps a record which does not verify has no units to follow.
        names = sorted(filter(self._is_sound, self.chosen), key=lambda name: name not in self.members)
        blocs = {name: recorded_standings(self.records[name].encode()) for name in names}
        returning = {name: self._keep_ids(name, standings, known.get(name, {})) for name, standings in blocs.items()}
        self.taken_ids.update(awaited_ids, *(known[name] for name in self.chosen if name not in blocs))
        for name, standings in blocs.items():
            self._give_ids(name, standings, returning[name])
        for units in known.values():
            for unit in units.keys() - self.taken_ids:  # it has left its bloc, and would leave every rank open
                self.entries.pop(unit, None)

        removed = self.rules.titles.keys() - self.entries.keys() - self.taken_ids
        if removed and awards.get("facts"):
            awards["facts"] = rename_units(awards["facts"], lambda unit: None if unit in removed else unit)
        registrations = {**registrations, "units": list(self.entries.values())} if self.entries else {}
        return {"registrations": registrations, "awards": awards}

    def _is_sound(self, name: str) -> bool:
        return name not in self.rules.failed or self.records[name] != self.rules.sources[name]

    def _last_years_units(self, joining: Mapping[str, Year]) -> tuple[dict[str, Units], set[str]]:
        """Return the units that each *joining* bloc gave this province last year.

        Also return the ids of those that are still in a bloc which has not been chosen yet.
        """
        province = self.year.previous
        if province is None:
            return {}, set()
        rules = Snapshot.of(province.final_round()).rules
        units = _units_by_bloc(rules)
        names = source_rounds(province, rules)
        last_year = {}
        for name, bloc in joining.items():  # it may have had another title, and so another name
            earlier_name = names.get(bloc.previous.final_round().pk, name) if bloc.previous else name
            last_year[name] = units.pop(earlier_name, {})

        present_rounds = source_rounds(self.year, self.rules)
        awaited_ids: set[str] = set()
        for round_id, name in names.items():
            for bloc in Year.objects.filter(previous__rounds=round_id):
                if bloc.final_round().pk not in present_rounds:
                    titles = Snapshot.of(bloc.final_round()).rules.titles
                    awaited_ids.update(unit for unit, earlier in units.get(name, {}).items() if earlier.unit in titles)
        return last_year, awaited_ids & self.entries.keys()

    def _keep_ids(self, name: str, standings: cr.Standings, known: Units) -> set[str]:
        """Let the *known* units that are still in the bloc *name* keep their ids, and return their ids in the bloc."""
        titles = {result.unit: result.title for result in standings}
        match = {unit: theirs for unit, theirs in self._match(name).items() if not _has_left(unit, known, titles)}
        is_joining = name not in self.members
        returning = set()
        for unit, earlier in known.items():
            if earlier.unit not in titles or unit in self.taken_ids or (is_joining and unit not in self.entries):
                continue
            if any(earlier.unit in as_list(theirs) for other, theirs in match.items() if other != unit):
                continue  # it counts only as a part of another unit
            returning.add(earlier.unit)
            self.taken_ids.add(unit)
            title = titles[earlier.unit]
            is_namesake = unit != earlier.unit
            if is_namesake:
                match[unit] = earlier.unit
            # A name that the province gave it stays, unless the bloc changes its own or it names last year's bloc.
            if unit in self.entries and (title != earlier.title or (is_joining and is_namesake)):
                self._retitle(unit, _with_bloc(title, standings) if is_namesake else both_languages(title))
        put(self.sources[name], "match", match)
        return returning

    def _retitle(self, unit: str, title: object) -> None:
        """Give a unit another title, and confirm in the link to last year that it is still the same."""
        self.entries[unit]["title"] = title
        last_year = self.rules.bloc.sources.get(LAST_YEAR)
        if LAST_YEAR in self.sources and last_year and any(result.unit == unit for result in last_year):
            self.sources[LAST_YEAR]["match"] = {unit: unit} | self._match(LAST_YEAR)

    def _give_ids(self, name: str, standings: cr.Standings, returning: set[str]) -> None:
        """Give each unit of the bloc *name* that is not *returning* its own id, or a new one if that is in use."""
        match = self._match(name)
        matched = {unit for units in match.values() for unit in as_list(units)}
        for result in standings:
            if result.unit in matched or result.unit in returning:
                continue
            # A bloc that is new here may use the id of a registered unit with another name.
            entry = self.entries.get(result.unit)
            clashes = entry and name not in self.members and vietnamese(entry["title"]) != result.title.vi
            unit = result.unit
            if unit in self.taken_ids or clashes:
                unit = new_id(f"{result.unit} {name}", self.taken_ids)
                self.entries.setdefault(unit, {"unit": unit, "title": _with_bloc(result.title, standings)})
                match[unit] = result.unit
            self.taken_ids.add(unit)
        self.taken_ids.update(match)
        put(self.sources[name], "match", match)

    def _match(self, source: str) -> dict[str, Any]:
        return dict(self.sources[source].get("match") or {})


def _units_by_bloc(rules: Rules) -> dict[str, Units]:
    """Return the units of each member bloc of a province."""
    links = rules.definition("links")
    names = (name for name in as_list(links.get("units")) if name in rules.sources)
    return {name: units_of_bloc(rules, name, links["sources"][name], rules.sources[name]) for name in names}


def _has_left(unit: str, known: Units, present: Mapping[str, cr.Text]) -> bool:
    return unit in known and known[unit].unit not in present


def _with_bloc(title: cr.Text, standings: cr.Standings) -> str:
    """Return the name of a unit with that of its bloc after it, to tell it from another of the same name."""
    return f"{title.vi} ({standings.covenant.title.vi})"
