"""The targets in force, which stay when a new edition says nothing of them.

Units type their targets on the server, so the head's own workbook has empty columns for them.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from contextlib import suppress
from typing import Any

import covenant_rules as cr

from covenant_rules_server.state.fillings import fixed_target, retarget, written_filling
from covenant_rules_server.state.keys import Key, Mark
from covenant_rules_server.state.levels import printed_levels, renumbered_levels, targets_by_field, written_level
from covenant_rules_server.state.meanings import Meaning, meanings, partners
from covenant_rules_server.state.renames import Renames, unit_partners
from covenant_rules_server.state.rules import Rules
from covenant_rules_server.state.targets import Target

Entry = dict[str, Any]  # what the registrations write of one unit


def with_targets_kept(old: Rules, new: Rules, keys: Mapping[str, str], units: Mapping[str, str]) -> Rules:
    """Return *new* with the targets of *old* in each field that it leaves empty for all *units*.

    Both *keys* and *units* give new ids by old ones. What *new* refuses is left out, and the proposal lists it.
    """
    keys = {key: new_key for key, new_key in keys.items() if Key.parse(key).mark in (Mark.TARGET, Mark.SLOT)}
    units = {unit: new_unit for unit, new_unit in units.items() if new_unit in new.registrations}
    if not keys or not units:
        return new
    stated = {key for unit in units.values() for key in printed_levels(new, unit)}
    empty = {key: new_key for key, new_key in keys.items() if new_key not in stated}
    for key, new_key in empty.items():
        field = Key.parse(key)
        if (field.mark, field.part) == (Mark.SLOT, "target"):
            with suppress(cr.CovenantError):
                new = _with_slot(old, new, field.name, Key.parse(new_key).name, units)
    try:
        return _with_levels(old, new, empty, units)
    except cr.CovenantError:
        for key, new_key in empty.items():
            with suppress(cr.CovenantError):
                new = _with_levels(old, new, {key: new_key}, units)
        return new


def with_renamed_targets(old: Rules, new: Rules, renames: Renames) -> Rules:
    """Return *new* with the targets of the indicators and units that only the head could recognise in it."""
    before = meanings(old)
    after = meanings(new)
    sure = partners(before, after)
    unchanged = {key: key for key in renames.confirmed}
    answered = {
        key: new_key
        for key, new_key in {**unchanged, **renames.keys}.items()
        if key not in sure and new_key in after and _counted_in(before[key]) == _counted_in(after[new_key])
    }
    known = unit_partners(old, new)
    for unit, new_unit in renames.units.items():
        if unit not in known and new_unit in new.registrations and not printed_levels(new, new_unit):
            new = with_targets_kept(old, new, sure, {unit: new_unit})
    return with_targets_kept(old, new, answered, {unit: renames.unit(unit) for unit in old.titles})


def _counted_in(meaning: Meaning) -> tuple[str, ...]:
    """Return the scale of a target and the brackets that end its title, which tell tonnes from hectares."""
    return *meaning.counted_in, *re.findall(r"\([^(]*\)$", meaning.title.vi)


def _with_levels(old: Rules, new: Rules, keys: Mapping[str, str], units: Mapping[str, str]) -> Rules:
    registrations = new.registrations_with()
    for before, entry in _paired_entries(old, registrations, units):
        asked_before = targets_by_field(old, before["unit"])
        asked = targets_by_field(new, entry["unit"])
        for key, new_key in keys.items():
            level = written_level(old, before.get("targets") or {}, asked_before[key])
            for target in asked[new_key]:
                if level is not None and _is_same_figure(asked_before[key][0], target, key):
                    entry.setdefault("targets", {}).setdefault(target.line, {})[target.setting] = level
                    _keep_date(before, entry)
    return _with_registrations(new, registrations)


def _with_slot(old: Rules, new: Rules, slot: str, new_slot: str, units: Mapping[str, str]) -> Rules:
    """Keep the fillings of a slot that no unit fills, and the numbers of those that are named without one."""
    registrations = new.registrations_with()
    measures = old.definition("covenant").get("measures", {}) | old.definition("registrations").get("measures", {})
    is_unfilled = not any(new_slot in new.registrations[unit].slots for unit in units.values())
    for before, entry in _paired_entries(old, registrations, units):
        filling = old.registrations[before["unit"]].slots.get(slot)
        named = new.registrations[entry["unit"]].slots.get(new_slot)
        fixed = fixed_target(filling)
        if filling and is_unfilled:
            written = written_filling(old.bloc.covenant, before, slot)
            if levels := renumbered_levels(old, before.get("targets") or {}, {slot: new_slot}):
                entry.setdefault("targets", {}).update(levels)
            for name in (name for line in filling.lines for name in line.measures):
                if name in measures and name not in new.bloc.covenant.measures:
                    registrations.setdefault("measures", {})[name] = measures[name]
        elif filling and fixed and named and named.title == filling.title:
            written = written_filling(new.bloc.covenant, entry, new_slot)
            retarget(written, fixed.setting, fixed.value)
        else:
            continue
        entry.setdefault("slots", {})[new_slot] = written
        _keep_date(before, entry)
    return _with_registrations(new, registrations)


def _is_same_figure(old: Target, new: Target, key: str) -> bool:
    """Say whether two paired fields ask about the same; a slot stays the same field under another indicator."""
    return Key.parse(key).mark != Mark.SLOT or old.unit_hint == new.unit_hint


def _paired_entries(
    old: Rules, registrations: Mapping[str, Any], units: Mapping[str, str]
) -> Iterator[tuple[Entry, Entry]]:
    entries = {entry["unit"]: entry for entry in registrations["units"]}
    for before in old.registrations_with()["units"]:
        if entry := entries.get(units.get(before["unit"])):
            yield before, entry


def _keep_date(before: Entry, entry: Entry) -> None:
    if "signed" in before:
        entry.setdefault("signed", before["signed"])


def _with_registrations(rules: Rules, registrations: Mapping[str, Any]) -> Rules:
    return rules if registrations == rules.registrations_with() else rules.replace(registrations=registrations)
