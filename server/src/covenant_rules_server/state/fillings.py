"""What fills the slot of a unit, as the registrations write it, and the target in it."""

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
    """Return the target of a loaded filling. Of several it is the last: those before are further conditions."""
    awards = [line for line in filling.lines if line.effect == "award"] if filling else []
    for line in reversed(awards):
        for parameter in line.rule.settings:
            if parameter.name not in TARGET_NAMES:
                continue
            if parameter.name not in line.settings:
                return None
            source = line.sources.get(parameter.like) or parameter
            return FixedTarget(parameter.name, line.settings[parameter.name], source.quantity)
    return None


def written_filling(covenant: cr.Covenant, entry: Mapping[str, Any], slot: str) -> dict[str, Any]:
    """Return a copy of what the *entry* of a unit puts into a filled slot, itself or by its profile."""
    if slot in (entry.get("slots") or {}):
        return deepcopy(dict(entry["slots"][slot]))
    slots = [criterion.id for criterion in covenant.criteria if criterion.slot]
    for sector in cr.Registry.discover().sectors.values():
        for profile in sector.profiles.values():
            if entry.get("profile") in (profile.id, f"{sector.id}.{profile.id}"):
                return deepcopy(dict(profile.slots[slots.index(slot)]))
    return {}


def retarget(filling: dict[str, Any], setting: str, target: str | Fraction) -> None:
    """Give a written filling another target, in its standard points and in the lines that repeat that target."""
    if "use" in filling or "lines" not in filling:
        settings = filling.get("with") or {}
        name = next((name for name in TARGET_NAMES if name in settings), setting)
        filling["with"] = {**settings, name: target}
        return
    lines = [line for line in written_lines(filling) if setting in line["with"]]
    award = [line for line in lines if "award" in line][-1]
    before = award["with"][setting]
    for line in lines:
        if line is award or ("award" not in line and line["with"][setting] == before):
            line["with"] = {**line["with"], setting: target}


def written_lines(node: dict[str, Any]) -> Iterator[dict[str, Any]]:
    """Yield the lines of a criterion, which may be written flat or in groups."""
    if "with" in node:
        yield node
    for key in ("lines", "best_of", "mean", "sum"):
        for line in node.get(key) or []:
            yield from written_lines(line)
