"""What becomes of a unit's targets when it takes other units in, or gives them up again.

A target that *adds up*, such as 1,500 ha of forest, holds only for the *extent* that the unit had when it was set:
the units that were merged into it, with their shares. A rate, such as 95 %, holds for any extent.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping
from typing import Any

import covenant_rules as cr
from attrs import frozen

from covenant_rules_server.models import Sheet
from covenant_rules_server.state.fillings import TARGET_NAMES, fixed_target
from covenant_rules_server.state.renames import Renames
from covenant_rules_server.state.rules import Rules, stored_rules
from covenant_rules_server.state.target_values import targets_by_field, written_value
from covenant_rules_server.state.targets import Target

WHOLE = 100  # per cent
AMOUNTS = ("money", "count", "number")


@frozen
class AddingTarget:
    """A unit's target that adds up, with the *key* of its field and the *settings* that the field fills.

    It has neither if its number is written into the filling of a slot. The *title* is the unit's own, where it has one.
    """

    criterion: Any
    title: cr.Text
    key: str = ""
    settings: tuple[Target, ...] = ()
    is_set: bool = True


def extent_of(registration: cr.Registration) -> dict[str, Any]:
    """Return the per cent that a unit has taken in of each former unit."""
    return {former: registration.shares.get(former, WHOLE) for former in registration.merged_from}


def adding_targets(rules: Rules, unit: str, others: Collection[str], ways: Mapping[str, str]) -> list[AddingTarget]:
    """Return the targets of a unit that no longer hold when the *others* join or leave it.

    *ways* says how the figures of a measure are merged, where that is being changed. A unit's own indicator in a slot
    is among them only if one of the others has it too.
    """
    registration = rules.registrations[unit]
    fields = targets_by_field(rules, unit)
    targets = []
    for criterion in rules.bloc.covenant.criteria:
        filling = registration.slots.get(criterion.id)
        if filling and not any(_has_indicator(rules, other, filling) for other in others):
            continue
        title = (filling and filling.title) or criterion.title
        lines = {line.id: line for line in (filling or criterion).lines}
        for key, settings in fields.items():
            first = settings[0]
            if first.line in lines and _adds_up(rules, lines[first.line].measures, first, ways):
                is_set = (first.line, first.setting) in registration.targets
                targets.append(AddingTarget(criterion, title, key, tuple(settings), is_set))
        fixed = fixed_target(filling)
        if fixed and _adds_up(rules, [name for line in lines.values() for name in line.measures], fixed, ways):
            targets.append(AddingTarget(criterion, title))
    return targets


def _has_indicator(rules: Rules, other: str, filling: Any) -> bool:
    """Say whether the *other* unit has registered the indicator of a *filling*, or may have before it was merged."""
    if other not in rules.registrations or rules.registrations[other].unit != other:
        return True
    return any(_indicator(theirs) == _indicator(filling) for theirs in rules.registrations[other].slots.values())


def _indicator(filling: Any) -> object:
    return filling.title.vi.casefold() if filling.title else {name for line in filling.lines for name in line.measures}


def _adds_up(rules: Rules, names: Collection[str], target: Any, ways: Mapping[str, str]) -> bool:
    """Say whether a target on the measures *names* is an amount. It is, unless they merge as a mean or an extreme."""
    measures = rules.bloc.covenant.measures
    merges = {ways.get(name) or measures[name].merge for name in names if name in measures}
    is_level = target.setting in TARGET_NAMES  # the step of a bonus, say, does not grow with the unit
    return is_level and target.quantity.unit in AMOUNTS and merges <= {"sum", None}


def earlier_targets(sheet: int, rules: Rules, unit: str, extent: Mapping[str, Any]) -> dict[str, Any]:
    """Return the targets that a unit had when it last had this *extent*, as written, by their fields in *rules*."""
    year = Sheet.objects.select_related("year").get(pk=sheet).year
    for pk, renames in year.sheet_set.filter(pk__lte=sheet).order_by("-pk").values_list("pk", "renames"):
        earlier = stored_rules(year.cache_key, pk, 0)
        registration = earlier.registrations.get(unit)
        if registration and registration.unit == unit and extent_of(registration) == extent:
            return _written_targets(earlier, unit, Renames().between(earlier, rules))
        if unit in renames.get("units", {}).values():  # before this edition, the id was another unit's or none's
            break
    return {}


def _written_targets(rules: Rules, unit: str, new_keys: Mapping[str, str]) -> dict[str, Any]:
    entry = next(entry for entry in rules.registrations_with([unit])["units"] if entry["unit"] == unit)
    values = {}
    for key, settings in targets_by_field(rules, unit).items():
        if key in new_keys:
            values[new_keys[key]] = written_value(rules, entry.get("targets") or {}, settings)
    return {key: value for key, value in values.items() if value is not None}
