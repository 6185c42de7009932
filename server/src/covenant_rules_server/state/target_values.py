"""The target values in the registrations, which must follow their indicators from one edition to the next.

One field of the form may ask for the target of several lines, such as an indicator's award and its bonus.
A unit's values are written by line or by criterion: `{"1.2": {"target": 90}}`.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Mapping, Sequence
from fractions import Fraction
from typing import Any

from covenant_rules_server.state.caching import MAX_YEARS, cached
from covenant_rules_server.state.fillings import fixed_target
from covenant_rules_server.state.rules import Rules
from covenant_rules_server.state.targets import Target, open_targets, row_key, slot_key
from covenant_rules_server.wording import language


@cached(MAX_YEARS)
def target_columns(rules: Rules) -> dict[str, dict[str, Fraction]]:
    """Return the values by field and then by unit. Those of slots are left out, since they go with their fillings."""
    covenant = rules.bloc.covenant
    covenant_lines = {line.id for line in covenant.lines}
    columns: dict[str, dict[str, Fraction]] = defaultdict(dict)
    for registration in rules.bloc.registrations:
        for target in open_targets(covenant, registration):
            value = registration.targets.get((target.line, target.setting))
            if value is None or target.line not in covenant_lines:
                continue
            # A bonus may repeat the target of its award. The form asks only once, so the repeat is left out.
            has_own_field = row_key(covenant, registration, target) == target.key
            if has_own_field:
                columns[target.key][registration.unit] = value
    return dict(columns)


def printed_targets(rules: Rules, unit: str) -> dict[str, str]:
    """Return the values of a unit for a reader, those of its slots too, by the fields that ask for them."""
    covenant = rules.bloc.covenant
    registration = rules.registrations[unit]
    values: dict[str, str] = {}
    for target in open_targets(covenant, registration):
        value = registration.targets.get((target.line, target.setting))
        if value is not None:
            values.setdefault(row_key(covenant, registration, target), target.quantity.format(value, language()))
    # A slot may have its number inside its filling, and not among the unit's `targets`.
    for slot, filling in registration.slots.items():
        if fixed := fixed_target(filling):
            values[slot_key(slot, "target")] = fixed.quantity.format(fixed.value, language())
    return values


def left_behind(old: Rules, new: Rules, partners: Mapping[str, str], rename: Callable[[str], str] = str) -> set[str]:
    """Return the fields whose values stay under their old key, while their indicator has moved or is gone.

    If a row is inserted so that "Revenue" moves from 1.2 to 1.3, but the registrations are not changed,
    the values of revenue are left behind under 1.2.

    Args:
        old: the edition in force.
        new: the draft.
        partners: the new key of each old one.
        rename: gives the new id of a unit.
    """
    old_columns = target_columns(old)
    new_columns = target_columns(new)

    def has_values_under(key: str, new_key: str) -> bool:
        """Say whether each remaining unit has the same number under *new_key* as it had under *key*."""
        values = {rename(unit): value for unit, value in old_columns[key].items() if rename(unit) in new.titles}
        return bool(values) and values.items() <= new_columns.get(new_key, {}).items()

    # Where the numbers have followed their indicator, both its old and its new field are in order.
    followed = {key: partners[key] for key in old_columns if key in partners and has_values_under(key, partners[key])}
    rightly_filled = {*followed, *followed.values()}
    return {key for key in old_columns if key not in rightly_filled and has_values_under(key, key)}


def with_targets_moved(rules: Rules, moves: Mapping[str, str]) -> Rules:
    """Return the rules with each unit's values moved to other fields; *moves* gives the new key of each old one.

    A value is dropped if no field has its new key, or if that field keeps a value of its own.
    """
    if not moves:
        return rules
    registrations = rules.definition("registrations")
    for entry in registrations["units"]:
        written = entry.pop("targets", None) or {}
        _move_targets(rules, entry["unit"], written, moves)
        if any(written.values()):
            entry["targets"] = {name: settings for name, settings in written.items() if settings}
    return rules.replace(registrations=registrations)


def _move_targets(rules: Rules, unit: str, written: dict[str, Any], moves: Mapping[str, str]) -> None:
    """Move one unit's values within *written*, which has them by line and setting, from old to new keys of fields."""
    targets = targets_by_field(rules, unit)
    # All are taken out before any is put back, since two fields may change places.
    moving_values = {key: _take_value(rules, written, targets[key]) for key in moves}
    for key, new_key in moves.items():
        keeps_own_value = new_key not in moves and unit in target_columns(rules).get(new_key, {})
        if moving_values[key] is not None and not keeps_own_value:
            for target in targets[new_key]:
                written.setdefault(target.line, {})[target.setting] = moving_values[key]


def renumbered_targets(rules: Rules, written: Mapping[str, Any], new_ids: Mapping[str, str]) -> dict[str, Any]:
    """Return the values that a unit has *written*, under the new ids of their criteria; the others are dropped."""
    values = {}
    for name, settings in written.items():
        criterion = _criteria_of_lines(rules).get(name, name)
        if criterion not in new_ids:
            continue
        # A line is named by its criterion and position, such as `1.2/1`, or has an id of its own, which stays.
        prefix, slash, position = name.partition("/")
        new_name = f"{new_ids[criterion]}{slash}{position}" if prefix == criterion else name
        values[new_name] = settings
    return values


def targets_by_field(rules: Rules, unit: str) -> dict[str, list[Target]]:
    """Return the open targets of a unit, by the field that asks for them."""
    covenant = rules.bloc.covenant
    registration = rules.registrations[unit]
    targets = defaultdict(list)
    for target in open_targets(covenant, registration):
        targets[row_key(covenant, registration, target)].append(target)
    return targets


def written_value(rules: Rules, written: Mapping[str, Any], targets: list[Target]) -> Any:
    """Return the value that a unit has *written* for one field, under its lines or their criterion, or None."""
    for target in targets:
        for name in (target.line, _criteria_of_lines(rules)[target.line]):
            if target.setting in (written.get(name) or {}):
                return written[name][target.setting]
    return None


def set_value(rules: Rules, written: dict[str, Any], targets: Sequence[Target], value: Any) -> None:
    """Change the value of one field in what a unit has *written*; None removes it."""
    if written_value(rules, written, list(targets)) == value:
        return
    _take_value(rules, written, list(targets))
    if value is not None:
        for target in targets:
            written.setdefault(target.line, {})[target.setting] = value


def _take_value(rules: Rules, written: dict[str, Any], targets: list[Target]) -> Any:
    """Remove the value of one field from what a unit has *written*, and return it."""
    value = written_value(rules, written, targets)
    for target in targets:
        for name in (target.line, _criteria_of_lines(rules)[target.line]):
            (written.get(name) or {}).pop(target.setting, None)
    return value


@cached(MAX_YEARS)
def _criteria_of_lines(rules: Rules) -> dict[str, str]:
    """Return the id of the criterion of each line, also of those that units put into slots."""
    holders: list[tuple[str, Any]] = [(criterion.id, criterion) for criterion in rules.bloc.covenant.criteria]
    for registration in rules.bloc.registrations:
        holders += registration.slots.items()
    return {line.id: name for name, holder in holders for line in holder.lines}
