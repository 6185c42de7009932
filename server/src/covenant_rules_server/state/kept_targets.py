"""Carry the targets in force over to a new edition of the texts that says nothing of them.

Units type their targets on the server, so the head's own workbook has empty columns for them.
A *field* of the form of targets has the key `target:LINE:SETTING`, or `slot:CRITERION:target` for a slot.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from contextlib import suppress
from typing import Any

import covenant_rules as cr

from covenant_rules_server.state.fillings import fixed_target, retarget, written_filling
from covenant_rules_server.state.keys import Key, Prefix
from covenant_rules_server.state.meanings import Meaning, meanings, partners
from covenant_rules_server.state.renames import Renames, unit_partners
from covenant_rules_server.state.rules import Rules
from covenant_rules_server.state.target_values import (
    printed_targets,
    renumbered_targets,
    targets_by_field,
    written_value,
)
from covenant_rules_server.state.targets import Target

Entry = dict[str, Any]  # what the registrations write of one unit


def with_targets_kept(old: Rules, new: Rules, keys: Mapping[str, str], units: Mapping[str, str]) -> Rules:
    """Return the *new* edition with the units' targets copied from the *old* one, where it gives none itself.

    A field is copied only if *new* leaves it empty for all *units*. Both *keys* and *units* give new ids by old ones.
    A target that *new* refuses is left out, and the head sees that in the review of the edit.
    """
    keys = {key: new_key for key, new_key in keys.items() if Key.parse(key).prefix in (Prefix.TARGET, Prefix.SLOT)}
    units = {unit: new_unit for unit, new_unit in units.items() if new_unit in new.registrations}
    if not keys or not units:
        return new
    filled_fields = {key for unit in units.values() for key in printed_targets(new, unit)}
    empty_fields = {key: new_key for key, new_key in keys.items() if new_key not in filled_fields}

    # Slots come first, since their fillings bring the lines that some of the numbers belong to.
    for key, new_key in empty_fields.items():
        field = Key.parse(key)
        if field.prefix == Prefix.SLOT and field.cell == "target":
            with suppress(cr.CovenantError):
                new = _with_slot(old, new, field.name, Key.parse(new_key).name, units)
    try:
        return _with_targets(old, new, empty_fields, units)
    except cr.CovenantError:  # some value is refused, so take the fields one by one and skip those
        for key, new_key in empty_fields.items():
            with suppress(cr.CovenantError):
                new = _with_targets(old, new, {key: new_key}, units)
        return new


def with_renamed_targets(old: Rules, new: Rules, renames: Renames) -> Rules:
    """Return *new* with the old targets that can be carried over only thanks to the head's answers in *renames*.

    Units and fields whose titles are unchanged need no answer. For the others, the head has said which new unit or
    field each old one is, or has confirmed that a reworded field is still the same.
    """
    old_meanings = meanings(old)
    new_meanings = meanings(new)
    paired_by_title = partners(old_meanings, new_meanings)
    confirmed = {key: key for key in renames.confirmed}
    # A field keeps its numbers only if they still count the same thing: tonnes do not become hectares.
    paired_by_head = {
        key: new_key
        for key, new_key in {**confirmed, **renames.keys}.items()
        if key in old_meanings and key not in paired_by_title and new_key in new_meanings
        if _counted_in(old_meanings[key]) == _counted_in(new_meanings[new_key])
    }
    # A unit that only the head recognised keeps its targets, unless the new edition gives it some.
    recognised_units = unit_partners(old, new)
    for unit, new_unit in renames.units.items():
        if unit not in recognised_units and new_unit in new.registrations and not printed_targets(new, new_unit):
            new = with_targets_kept(old, new, paired_by_title, {unit: new_unit})
    return with_targets_kept(old, new, paired_by_head, {unit: renames.unit(unit) for unit in old.titles})


def _counted_in(meaning: Meaning) -> tuple[str, ...]:
    """Return the scale of a target and the brackets that end its title, which tell tonnes from hectares."""
    return *meaning.counted_in, *re.findall(r"\([^(]*\)$", meaning.title.vi)


def _with_targets(old: Rules, new: Rules, keys: Mapping[str, str], units: Mapping[str, str]) -> Rules:
    """Return *new* with the number that each unit registered in *old* copied into its new field.

    *keys* gives the new field of each old one, and *units* the new id of each unit.
    """
    registrations = new.registrations_with()
    for old_entry, new_entry in _paired_entries(old, registrations, units):
        old_targets = targets_by_field(old, old_entry["unit"])
        new_targets = targets_by_field(new, new_entry["unit"])
        for key, new_key in keys.items():
            value = written_value(old, old_entry.get("targets") or {}, old_targets[key])
            for target in new_targets[new_key]:  # one field may serve several lines
                if value is not None and _is_same_figure(old_targets[key][0], target, key):
                    new_entry.setdefault("targets", {}).setdefault(target.line, {})[target.setting] = value
                    _keep_signing_date(old_entry, new_entry)
    return _with_registrations(new, registrations)


def _with_slot(old: Rules, new: Rules, slot: str, new_slot: str, units: Mapping[str, str]) -> Rules:
    """Return *new* with what the *units* had registered for *slot*, which is now *new_slot*."""
    registrations = new.registrations_with()
    old_measures = old.definition("covenant").get("measures", {}) | old.definition("registrations").get("measures", {})
    is_unfilled = not any(new_slot in new.registrations[unit].slots for unit in units.values())
    for old_entry, new_entry in _paired_entries(old, registrations, units):
        old_filling = old.registrations[old_entry["unit"]].slots.get(slot)
        new_filling = new.registrations[new_entry["unit"]].slots.get(new_slot)
        old_target = fixed_target(old_filling)
        if old_filling and is_unfilled:
            # No unit fills the slot in the new edition: copy the whole filling, with its values and measures.
            filling = written_filling(old.bloc.covenant, old_entry, slot)
            if values := renumbered_targets(old, old_entry.get("targets") or {}, {slot: new_slot}):
                new_entry.setdefault("targets", {}).update(values)
            _copy_measures(old_filling, old_measures, new, registrations)
        elif old_filling and old_target and new_filling and new_filling.title == old_filling.title:
            # The new edition names the same indicator without a number: copy only that.
            filling = written_filling(new.bloc.covenant, new_entry, new_slot)
            retarget(filling, old_target.setting, old_target.value)
        else:  # the unit had no number to keep, or the new edition does not give it the same indicator
            continue
        new_entry.setdefault("slots", {})[new_slot] = filling
        _keep_signing_date(old_entry, new_entry)
    return _with_registrations(new, registrations)


def _copy_measures(filling: Any, old_measures: Mapping[str, Any], new: Rules, registrations: dict[str, Any]) -> None:
    """Copy into *registrations* the old measures that a loaded *filling* reads and the *new* covenant lacks."""
    for line in filling.lines:
        for name in line.measures:
            if name in old_measures and name not in new.bloc.covenant.measures:
                registrations.setdefault("measures", {})[name] = old_measures[name]


def _is_same_figure(old: Target, new: Target, key: str) -> bool:
    """Say whether two paired fields ask about the same; a slot stays the same field under another indicator."""
    return Key.parse(key).prefix != Prefix.SLOT or old.unit_hint == new.unit_hint


def _paired_entries(
    old: Rules, registrations: Mapping[str, Any], units: Mapping[str, str]
) -> Iterator[tuple[Entry, Entry]]:
    """Yield the old entry of each of *units* with its entry in the new *registrations*, which the caller may change."""
    new_entries = {entry["unit"]: entry for entry in registrations["units"]}
    for old_entry in old.registrations_with()["units"]:
        if new_entry := new_entries.get(units.get(old_entry["unit"])):
            yield old_entry, new_entry


def _keep_signing_date(old_entry: Entry, new_entry: Entry) -> None:
    if "signed" in old_entry:
        new_entry.setdefault("signed", old_entry["signed"])


def _with_registrations(rules: Rules, registrations: Mapping[str, Any]) -> Rules:
    return rules if registrations == rules.registrations_with() else rules.replace(registrations=registrations)
