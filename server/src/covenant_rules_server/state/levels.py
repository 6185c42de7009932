"""The levels of targets in the registrations, which must follow their indicators from one edition to the next."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Mapping
from fractions import Fraction
from typing import Any

from covenant_rules_server.state.caching import MAX_YEARS, cached
from covenant_rules_server.state.fillings import fixed_target
from covenant_rules_server.state.rules import Rules
from covenant_rules_server.state.targets import Target, open_targets, row_key, slot_key
from covenant_rules_server.wording import language


@cached(MAX_YEARS)
def level_columns(rules: Rules) -> dict[str, dict[str, Fraction]]:
    """Return the level of each unit, by the field that asks for it. Those of slots go with their fillings."""
    covenant = rules.bloc.covenant
    lines = {line.id for line in covenant.lines}
    columns: dict[str, dict[str, Fraction]] = defaultdict(dict)
    for registration in rules.bloc.registrations:
        for target in open_targets(covenant, registration):
            level = registration.targets.get((target.line, target.setting))
            if level is not None and target.line in lines and row_key(covenant, registration, target) == target.key:
                columns[target.key][registration.unit] = level
    return dict(columns)


def printed_levels(rules: Rules, unit: str) -> dict[str, str]:
    """Return the levels of a unit for a reader, those of its slots too, by the fields that ask for them."""
    covenant = rules.bloc.covenant
    registration = rules.registrations[unit]
    levels: dict[str, str] = {}
    for target in open_targets(covenant, registration):
        level = registration.targets.get((target.line, target.setting))
        if level is not None:
            levels.setdefault(row_key(covenant, registration, target), target.quantity.format(level, language()))
    for slot, filling in registration.slots.items():
        if fixed := fixed_target(filling):
            levels[slot_key(slot, "target")] = fixed.quantity.format(fixed.value, language())
    return levels


def left_behind(old: Rules, new: Rules, partners: Mapping[str, str], rename: Callable[[str], str] = str) -> set[str]:
    """Return the fields whose levels stay under their number, while their indicator has moved or has no partner.

    Args:
        old: the edition in force.
        new: the draft.
        partners: the new key of each old one.
        rename: gives the new id of a unit.
    """
    before = level_columns(old)
    after = level_columns(new)

    def is_found_under(key: str, new_key: str) -> bool:
        levels = {rename(unit): level for unit, level in before[key].items() if rename(unit) in new.titles}
        return bool(levels) and levels.items() <= after.get(new_key, {}).items()

    carried = {key: partners[key] for key in before if key in partners and is_found_under(key, partners[key])}
    settled = {*carried, *carried.values()}
    return {key for key in before if key not in settled and is_found_under(key, key)}


def with_levels_moved(rules: Rules, moves: Mapping[str, str]) -> Rules:
    """Return the rules with the levels of some fields under others; those for which none asks are dropped."""
    if not moves:
        return rules
    registrations = rules.definition("registrations")
    for entry in registrations["units"]:
        written = entry.pop("targets", None) or {}
        asked = targets_by_field(rules, entry["unit"])
        taken = {key: _take_level(rules, written, asked[key]) for key in moves}
        for key, new_key in moves.items():
            has_own_level = new_key not in moves and entry["unit"] in level_columns(rules).get(new_key, {})
            if taken[key] is not None and not has_own_level:
                for target in asked[new_key]:
                    written.setdefault(target.line, {})[target.setting] = taken[key]
        if any(written.values()):
            entry["targets"] = {name: settings for name, settings in written.items() if settings}
    return rules.replace(registrations=registrations)


def renumbered_levels(rules: Rules, written: Mapping[str, Any], new_ids: Mapping[str, str]) -> dict[str, Any]:
    """Return the levels that a unit has *written*, under the new ids of their criteria; the others are dropped."""
    levels = {}
    for name, settings in written.items():
        criterion = _criteria_of_lines(rules).get(name, name)
        if criterion not in new_ids:
            continue
        start, slash, position = name.partition("/")
        new_name = new_ids[criterion] + slash + position if start == criterion else name
        levels[new_name] = settings
    return levels


def targets_by_field(rules: Rules, unit: str) -> dict[str, list[Target]]:
    """Return the open targets of a unit, by the field that asks for them."""
    covenant = rules.bloc.covenant
    registration = rules.registrations[unit]
    targets = defaultdict(list)
    for target in open_targets(covenant, registration):
        targets[row_key(covenant, registration, target)].append(target)
    return targets


def written_level(rules: Rules, written: Mapping[str, Any], targets: list[Target]) -> Any:
    """Return the level that a unit has *written* for one field, under its lines or their criterion, or None."""
    for target in targets:
        for name in (target.line, _criteria_of_lines(rules)[target.line]):
            if target.setting in (written.get(name) or {}):
                return written[name][target.setting]
    return None


def _take_level(rules: Rules, written: dict[str, Any], targets: list[Target]) -> Any:
    """Remove the level of one field from what a unit has *written*, and return it."""
    level = written_level(rules, written, targets)
    for target in targets:
        for name in (target.line, _criteria_of_lines(rules)[target.line]):
            (written.get(name) or {}).pop(target.setting, None)
    return level


@cached(MAX_YEARS)
def _criteria_of_lines(rules: Rules) -> dict[str, str]:
    """Return the id of the criterion of each line, also of those that units put into slots."""
    holders: list[tuple[str, Any]] = [(criterion.id, criterion) for criterion in rules.bloc.covenant.criteria]
    for registration in rules.bloc.registrations:
        holders += registration.slots.items()
    return {line.id: name for name, holder in holders for line in holder.lines}
