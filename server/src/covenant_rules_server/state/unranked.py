"""A unit that its bloc did not rank is not ranked in the province, unless the board says otherwise."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

import covenant_rules as cr

from covenant_rules_server.state.rules import Rules, as_list, recorded_standings
from covenant_rules_server.wording import both_languages


def follow_blocs(
    rules: Rules, registrations: Mapping[str, Any], links: Mapping[str, Any], records: Mapping[str, str]
) -> dict[str, Any]:
    """Return *registrations* with what the blocs changed since *rules* about who is ranked."""
    before = _members(rules, rules.definition("links"), rules.sources)
    after = _members(rules, links, records)
    entries = {entry["unit"]: dict(entry) for entry in registrations.get("units", ())}
    for unit in before.keys() - after.keys():
        entries.pop(unit, None)  # or it would stay without a result, and leave every rank open
    for unit, member in after.items():
        was_ranked = unit not in before or before[unit].ranked
        if member.ranked == was_ranked:
            continue
        entry = entries.setdefault(unit, {"unit": unit, "title": both_languages(member.title)})
        entry.pop("ranked", None)
        entry.pop("because", None)
        if not member.ranked:
            entry["ranked"] = "false"
        if member.unranked_because:
            entry["because"] = member.unranked_because
    if list(entries.values()) == registrations.get("units", []):
        return dict(registrations)
    return {"covenant": rules.bloc.covenant.id, **registrations, "units": list(entries.values())} if entries else {}


def _members(rules: Rules, links: Mapping[str, Any], records: Mapping[str, str]) -> dict[str, cr.Registration]:
    """Return how each unit is registered in its own bloc, by its id in the province."""
    members = {}
    for name in as_list(links.get("units")):
        match = (links["sources"][name] or {}).get("match") or {}
        ids = {tuple(as_list(theirs)): ours for ours, theirs in match.items()}
        if name in rules.failed and records[name] == rules.sources[name]:
            registrations = tuple(cr.Registration(unit, title) for unit, title in rules.failed[name].units.items())
        else:
            registrations = recorded_standings(records[name].encode()).bloc.registrations
        for registration in registrations:
            members[ids.get((registration.unit,), registration.unit)] = registration
    return members
