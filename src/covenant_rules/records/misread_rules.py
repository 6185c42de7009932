"""The rules of a record that its release read otherwise than Python runs them."""

from __future__ import annotations

from collections.abc import Callable, Collection
from copy import copy
from functools import partial
from typing import Any

from attrs import evolve

from covenant_rules.compat.corrections import rule_corrections_since
from covenant_rules.compat.former_tracing import former_readings
from covenant_rules.formula.reading import Reading, read
from covenant_rules.records.record import Record
from covenant_rules.rules.loading import Plugin, call_plugin_hook, find_entry_points
from covenant_rules.rules.registry import Registry
from covenant_rules.rules.rule import Rule, fingerprint_of
from covenant_rules.rules.sector import LoadedSector, Sector, load_sector
from covenant_rules.text.diagnostics import CovenantError, Diagnostic, diagnostic
from covenant_rules.text.frozen import FrozenDict

MISREAD = "W344"
# A plugin that is not allowed, not alone, or whose import or hook failed, is not asked again.
NOT_OF_RULES = ("P141", "P142", "P143", "P144", "P145", "P146", "P147", "P148")


def as_released(record: Record, registry: Registry) -> tuple[Registry, list[Diagnostic]]:
    """Return *registry* with the misread rules of *record* read as they were then, and a warning for each.

    A formula counts only if the installed function still gives it, so a record cannot bring its own.
    """
    corrections = rule_corrections_since(int(record.parts.get("semantics", 1)))
    if not corrections:
        return registry, []
    recorded: dict[str, str] = record.parts["rules"]
    plugins = []
    warnings = []
    for plugin in registry.plugins:
        own = {
            name: mark for name, mark in recorded.items() if name.startswith(f"{plugin.sector}.")
        }
        changed = [name for name, mark in own.items() if not _has(registry, name, mark)]
        sector = None
        if own and (changed or not _reads_whole(plugin)):
            sector = _former_sector(plugin, own.values())
        if sector is None:
            plugins.append(plugin)
            continue
        plugins.append(Plugin.of(sector))
        former = Registry((plugins[-1],))
        for name in changed:
            if not _has(former, name, own[name]):
                continue
            ended_by = _correction_of(former[name])
            warnings += [
                diagnostic(MISREAD, rule=name, name=one.name, description=one.description)
                for one in corrections
                if one.name == ended_by
            ]
    return evolve(registry, plugins=tuple(plugins)), warnings


def _has(registry: Registry, name: str, fingerprint: str) -> bool:
    try:
        return registry[name].fingerprint == fingerprint
    except CovenantError:
        return False


def _correction_of(rule: Rule) -> str | None:
    """Return the correction that ended the reading of *rule*; None if it was right.

    A sound rule may be missing today only because its sector is refused as a whole.
    """
    readings = () if rule.function is None else former_readings(rule.function)
    return next((name for one, name in readings if fingerprint_of(one) == rule.fingerprint), None)


def _reads_whole(plugin: Plugin) -> bool:
    """Say whether no rule of a lazy sector is refused today; verification looks at all of them."""
    sector = plugin.outcome.sector
    try:
        return sector is not None and all(sector.editions.values())
    except CovenantError:
        return False


def _former_sector(plugin: Plugin, recorded: Collection[str]) -> LoadedSector | None:
    """Return the sector of *plugin* with the former reading of each rule that is recorded so, or refused today."""
    sector = plugin.outcome.sector
    if sector is not None and _reads_whole(plugin):
        editions = {name: _as_recorded(rule, recorded) for name, rule in sector.editions.items()}
        rules = {name: editions[f"{name}@{rule.edition}"] for name, rule in sector.rules.items()}
        return evolve(sector, rules=FrozenDict(rules), editions=FrozenDict(editions))
    declared = _declared_sector(plugin)
    if declared is None:
        return None
    reader = partial(_reading, recorded=recorded)
    drafts = [evolve(draft, read=partial(draft.read, reader=reader)) for draft in declared.drafts]
    former = copy(declared)
    object.__setattr__(former, "drafts", drafts)  # `evolve` would leave out all that was declared
    try:
        return load_sector(former, plugin.origin)
    except CovenantError:
        return None


def _declared_sector(plugin: Plugin) -> Sector | None:
    """Return the sector as its author declared it, if nothing but its rules kept it from loading."""
    if any(reason.code in NOT_OF_RULES for reason in plugin.reasons):
        return None
    claims, _ = find_entry_points()
    for claim in claims:
        if (claim.name, claim.origin) == (plugin.sector, plugin.origin):
            declared = call_plugin_hook(claim)
            return declared if isinstance(declared, Sector) else None
    return None


def _as_recorded(rule: Rule, recorded: Collection[str]) -> Rule:
    if rule.function is None or rule.fingerprint in recorded:
        return rule
    former = _recorded_reading(rule.function, recorded)
    return rule if former is None else evolve(rule, reading=former)


def _recorded_reading(function: Callable[..., Any], recorded: Collection[str]) -> Reading | None:
    readings = (reading for reading, _ in former_readings(function))
    return next((reading for reading in readings if fingerprint_of(reading) in recorded), None)


def _reading(function: Callable[..., Any], recorded: Collection[str]) -> Reading:
    former = _recorded_reading(function, recorded)
    if former is not None:
        return former
    try:
        return read(function)
    except CovenantError:
        for reading, _ in former_readings(function):
            return reading
        raise
