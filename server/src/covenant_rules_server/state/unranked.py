"""A unit that its bloc did not rank is not ranked in the province, unless the board says otherwise.

A province takes its units from the records of its member blocs, which its links name under `units`.
Its own registrations need an entry only for a unit of which they say more, such as `ranked: false`.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

import covenant_rules as cr

from covenant_rules_server.state.rules import Rules, as_list, recorded_standings
from covenant_rules_server.wording import both_languages


def follow_blocs(
    rules: Rules, registrations: Mapping[str, Any], links: Mapping[str, Any], records: Mapping[str, str]
) -> dict[str, Any]:
    """Return a province's *registrations*, updated for each unit whose bloc has changed whether it is ranked.

    *rules* are those before the edit; *links* and *records* are about to replace theirs.
    """
    before = _members(rules, rules.definition("links"), rules.sources)
    after = _members(rules, links, records)
    entries = {entry["unit"]: dict(entry) for entry in registrations.get("units", ())}
    for unit in before.keys() - after.keys():
        entries.pop(unit, None)  # or it would stay without a result, and leave every rank open
    for unit, member in after.items():
        was_ranked = unit not in before or before[unit].ranked
        if member.ranked == was_ranked:  # so what the board has said of it stays
            continue
        entry = entries.setdefault(unit, {"unit": unit, "title": both_languages(member.title)})
        entry.pop("ranked", None)
        entry.pop("because", None)
        if not member.ranked:
            entry["ranked"] = "false"
        if member.unranked_because:
            entry["because"] = member.unranked_because
    if list(entries.values()) == registrations.get("units", []):  # nothing has changed
        return dict(registrations)
    if not entries:
        return {}
    return {"covenant": rules.bloc.covenant.id, **registrations, "units": list(entries.values())}


def _members(rules: Rules, links: Mapping[str, Any], records: Mapping[str, str]) -> dict[str, cr.Registration]:
    """Return how each unit is registered in its own bloc, by its id in the province."""
    members = {}
    for name in as_list(links.get("units")):
        # For a unit with another id in the province, `match` gives its id or ids in the bloc.
        match = (links["sources"][name] or {}).get("match") or {}
        province_ids = {tuple(as_list(bloc_ids)): province_id for province_id, bloc_ids in match.items()}
        if name in rules.failed and records[name] == rules.sources[name]:  # it does not verify, so only names are known
            registrations = tuple(cr.Registration(unit, title) for unit, title in rules.failed[name].units.items())
        else:
            registrations = recorded_standings(records[name].encode()).bloc.registrations
        for registration in registrations:
            members[province_ids.get((registration.unit,), registration.unit)] = registration
    return members
