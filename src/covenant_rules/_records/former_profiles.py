"""The sectors' profiles as they were for the records of format 1, which name a profile and do not hold it."""

from __future__ import annotations

from collections.abc import Container, Mapping
from typing import Any

from attrs import evolve

from covenant_rules._common.frozen import FrozenDict
from covenant_rules._common.semantics import undone
from covenant_rules._engine.rules.loading import Plugin
from covenant_rules._engine.rules.registry import Registry

# These read the same share as the line of the standard points, which is at its best where there was no work.
_BONUSES_FOR_NO_WORK = (
    "courts.prosecution_on_time_excess",
    "courts.quashed_margin",
    "courts.resolution_excess",
    "courts.right_charges_excess",
    "districts.cultural_hamlets_excess",
    "districts.health_insurance_excess",
)
_FORMER_BONUS_RULES = FrozenDict(
    {
        "oversight.complaints_bonus": "oversight.complaints_excess",
        "oversight.recovered_bonus": "oversight.recovered_excess",
    }
)


def with_former_profiles(registry: Registry, recorded_rules: Container[str]) -> Registry:
    """Return *registry* with its profiles on the rules that a record names, and without the undone corrections."""
    replaced = {
        rule: former
        for rule, former in _FORMER_BONUS_RULES.items()
        if f"{former}@1" in recorded_rules and f"{rule}@1" not in recorded_rules
    }
    if not replaced and not undone("no-work-no-bonus"):
        return registry
    plugins = tuple(_former_plugin(plugin, replaced) for plugin in registry.plugins)
    return evolve(registry, plugins=plugins)


def _former_plugin(plugin: Plugin, replaced: Mapping[str, str]) -> Plugin:
    if plugin.sector not in ("courts", "districts", "oversight") or plugin.outcome.sector is None:
        return plugin
    sector = plugin.outcome.sector
    profiles = {
        name: evolve(profile, slots=tuple(_former_slot(slot, replaced) for slot in profile.slots))
        for name, profile in sector.profiles.items()
    }
    return Plugin.of(evolve(sector, profiles=FrozenDict(profiles)))


def _former_slot(slot: Mapping[str, Any], replaced: Mapping[str, str]) -> Mapping[str, Any]:
    match slot.get("lines"):
        case [award, bonus] if bonus.get("bonus") in replaced:
            return {**slot, "lines": [award, {**bonus, "bonus": replaced[bonus["bonus"]]}]}
        case [award, bonus] if bonus.get("bonus") in _BONUSES_FOR_NO_WORK:
            if undone("no-work-no-bonus"):
                return {**slot, "lines": [award, {**bonus, "from": award["from"]}]}
    return slot
