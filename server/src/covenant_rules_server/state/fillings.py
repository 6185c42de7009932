"""The filling of a slot: the indicator or lines that a unit registered for it, with its target.

A written one is `{"use": ID, "with": {"target": 90}}`, for example. A unit may instead name a *profile* of its sector,
which fills its slots in their order.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from copy import deepcopy
from fractions import Fraction
from typing import Any

import covenant_rules as cr
from attrs import frozen

LEFT_TO_UNITS = "registered"
TARGET_NAMES = ("target", "ceiling", "drop")  # the sectors' words for it


@frozen
class FixedTarget:
    """A target that is written into a filling, under the name *setting*."""

    setting: str
    value: Fraction
    quantity: cr.Quantity


def fixed_target(filling: Any) -> FixedTarget | None:
    """Return the target of a loaded filling, or None if it has none or leaves the number open.

    Of several scoring lines the last has the target, since those before are further conditions.
    """
    scoring_lines = [line for line in filling.lines if line.effect == "award"] if filling else []
    for line in reversed(scoring_lines):
        for parameter in line.rule.settings:
            if parameter.name not in TARGET_NAMES:
                continue
            if parameter.name not in line.settings:  # the number is registered apart from the filling
                return None
            # A target is counted like the figure that it is compared with, if the rule names one.
            counted_like = line.sources.get(parameter.like) or parameter
            return FixedTarget(parameter.name, line.settings[parameter.name], counted_like.quantity)
    return None


def written_filling(covenant: cr.Covenant, entry: Mapping[str, Any], slot: str) -> dict[str, Any]:
    """Return a copy of the written filling of a slot: from the unit's *entry*, or else from its profile."""
    if slot in (entry.get("slots") or {}):
        return deepcopy(dict(entry["slots"][slot]))
    # A profile lists its fillings without ids: its first is for the covenant's first slot, and so on.
    slots = [criterion.id for criterion in covenant.criteria if criterion.slot]
    for sector in cr.Registry.discover().sectors.values():
        for profile in sector.profiles.values():
            if entry.get("profile") in (profile.id, f"{sector.id}.{profile.id}"):
                return deepcopy(dict(profile.slots[slots.index(slot)]))
    return {}


def retarget(filling: dict[str, Any], setting: str, target: str | Fraction) -> None:
    """Change the target of a written filling in place."""
    if "use" in filling or "lines" not in filling:  # a ready criterion or an indicator has one set of settings
        settings = filling.get("with") or {}
        # The written settings may call the target otherwise, such as `ceiling`. That name is kept.
        target_name = next((name for name in TARGET_NAMES if name in settings), setting)
        filling["with"] = {**settings, target_name: target}
    else:
        _retarget_lines(filling, setting, target)


def _retarget_lines(filling: dict[str, Any], setting: str, target: str | Fraction) -> None:
    """Change the target in a filling's last scoring line, and in each bonus or penalty that repeats that number."""
    lines = [line for line in written_lines(filling) if setting in line["with"]]
    scoring_line = [line for line in lines if "award" in line][-1]
    old_target = scoring_line["with"][setting]
    for line in lines:
        repeats_target = "award" not in line and line["with"][setting] == old_target
        if line is scoring_line or repeats_target:
            line["with"] = {**line["with"], setting: target}


def written_lines(node: dict[str, Any]) -> Iterator[dict[str, Any]]:
    """Yield the lines of a criterion, which may be written flat or in groups."""
    if "with" in node:
        yield node
    for key in ("lines", "best_of", "mean", "sum"):
        for line in node.get(key) or []:
            yield from written_lines(line)
