"""What becomes of the facts about a unit when it is merged or removed, and when its merger is undone."""

from __future__ import annotations

from collections.abc import Mapping
from copy import deepcopy
from typing import Any

from attrs import frozen

from covenant_rules_server.models import Sheet, Votes
from covenant_rules_server.state.facts import TABLES
from covenant_rules_server.state.rules import Rules, stored_rules


@frozen
class BeforeMerger:
    """The *rules* under which a unit last had its own registration, and the facts that were *entered* by their end."""

    rules: Rules
    entered: Mapping[str, Any]
    sheet: int

    @classmethod
    def of(cls, sheet: int, unit: str) -> BeforeMerger | None:
        """Search the editions up to *sheet*. There is none if the unit was a predecessor from the start."""
        year = Sheet.objects.select_related("year").get(pk=sheet).year
        votes = Votes.objects.filter(year=year)
        for pk, at, renames in year.sheet_set.filter(pk__lte=sheet).order_by("-pk").values_list("pk", "at", "renames"):
            rules = stored_rules(year.cache_key, pk, 0)
            if any(registration.unit == unit for registration in rules.bloc.registrations):
                return cls(rules, votes.values_list("facts", flat=True).last() or {}, pk)
            if unit in renames.get("units", {}).values():  # before this edition, the id was another unit's or none's
                return None
            votes = votes.filter(at__lt=at)
        return None


def with_people_moved(facts: Mapping[str, Any], successors: Mapping[str, str]) -> dict[str, Any]:
    """Return *facts* in which the people of each merged unit belong to its successor."""
    if not facts.get("people"):
        return dict(facts)
    people = [{**row, "unit": successors.get(row["unit"], row["unit"])} for row in facts["people"]]
    return {**facts, "people": people}


def with_unit_restored(facts: Mapping[str, Any], earlier: Mapping[str, Any], unit: str) -> dict[str, Any]:
    """Return *facts* with what the *earlier* ones said about *unit*, in the sections that they still have.

    Its people return to it. Its votes return unless the ballot has been counted anew.
    """
    restored = deepcopy(dict(facts))
    for name, table in TABLES.items():
        own_rows = [row for row in table.rows(earlier.get(name)) if row.get("unit") == unit]
        if name not in facts or not own_rows:
            continue
        rows = table.rows(restored[name])
        if name == "people":
            own_people = {row["person"] for row in own_rows}
            rows = [{**row, "unit": unit} if row["person"] in own_people else row for row in rows]
        else:
            rows += [row for row in own_rows if row not in rows]
        restored[name] = table.section(rows, facts[name])
    for ballot, tally in (restored.get("ballots") or {}).items():
        earlier_votes = ((earlier.get("ballots") or {}).get(ballot) or {}).get("votes") or {}
        if unit in earlier_votes and "votes" in tally and tally["votes"].items() <= earlier_votes.items():
            tally["votes"][unit] = earlier_votes[unit]
    return restored
