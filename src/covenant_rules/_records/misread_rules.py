"""The rules of a record that its release *misread*: it made another formula of them than Python runs.

A rule is a Python function, and its *reading* is the formula that the library makes of it. To verify an old record,
each such rule gets back the *former* reading that has the recorded fingerprint.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable
from copy import copy
from functools import partial
from typing import Any

from attrs import evolve

from covenant_rules._common.diagnostics import CovenantError, Diagnostic, diagnostic
from covenant_rules._common.frozen import FrozenDict
from covenant_rules._common.semantics import MISSED_TARGET, PROVED_GUESSES, REAL_VALUES, undoing
from covenant_rules._engine.formula.reading import Reading, read
from covenant_rules._engine.rules.loading import Plugin, call_plugin_hook, find_entry_points
from covenant_rules._engine.rules.registry import Registry
from covenant_rules._engine.rules.rule import Origin, Rule, fingerprint_of
from covenant_rules._engine.rules.sector import LoadedSector, Sector, load_sector
from covenant_rules._records.corrections import (
    Correction,
    corrections_since,
    rule_corrections_since,
)
from covenant_rules._records.former_core_rules import is_same_rule
from covenant_rules._records.former_tracing import former_readings
from covenant_rules._records.record import Record

MISREAD = "W344"
FIRST_WITH_REAL_VALUES = 15  # a version of the semantics
# A plugin that is not allowed, not alone, or whose import or hook failed, is not asked again.
NOT_OF_RULES = ("P141", "P142", "P143", "P144", "P145", "P146", "P147")


def as_released(record: Record, registry: Registry) -> tuple[Registry, list[Diagnostic]]:
    """Return *registry* with its rules as the release that made *record* understood them, and warnings about that.

    The library turns each rule's Python function into a formula, and earlier releases got some wrong. To recompute
    their records, such a rule gets its faulty formula back, with a warning that names the later correction. A formula
    counts only if the installed function still gives it, so a record cannot bring its own.
    """
    semantics = int(record.parts.get("semantics", 1))
    corrections = rule_corrections_since(semantics)
    # That of the core rules also changed the formula of each rule that calls one.
    corrections += [one for one in corrections_since(semantics) if one.name == MISSED_TARGET]
    if not corrections:  # rules are still read as in that release
        return registry, []
    recorded: dict[str, str] = record.parts["rules"]
    plugins = []
    warnings = []
    for plugin in registry.plugins:
        prefix = f"{plugin.sector}."
        fingerprints = {name: recorded[name] for name in recorded if name.startswith(prefix)}
        rules_that_differ = [
            name
            for name in fingerprints
            if not _has_fingerprint(registry, name, fingerprints[name])
        ]
        former_sector = None
        # The record uses this sector, and some rule of it is read otherwise or refused today.
        if fingerprints and (rules_that_differ or not _loads_all_rules(plugin)):
            former_sector = _former_sector(plugin, fingerprints.values(), semantics)
        if former_sector is None:
            plugins.append(plugin)
            continue
        # Use the sector as it was read then, and warn of each rule that thereby regains its recorded formula.
        former_plugin = Plugin.of(former_sector)
        plugins.append(former_plugin)
        former_registry = Registry((former_plugin,))
        for name in rules_that_differ:
            if _has_fingerprint(former_registry, name, fingerprints[name]):
                warnings += _misreading_warnings(name, former_registry[name], corrections)
    return evolve(registry, plugins=tuple(plugins)), warnings


def _misreading_warnings(
    name: str, former_rule: Rule, corrections: Iterable[Correction]
) -> list[Diagnostic]:
    """Return the warning that the rule *name* was misread, naming that one of *corrections* which mended the fault."""
    correction_name = _correction_that_mended(former_rule)
    return [
        diagnostic(MISREAD, rule=name, name=correction.name, description=correction.description)
        for correction in corrections
        if correction.name == correction_name
    ]


def _has_fingerprint(registry: Registry, name: str, fingerprint: str) -> bool:
    try:
        return is_same_rule(name, registry[name].fingerprint, fingerprint)
    except CovenantError:
        return False


def _correction_that_mended(rule: Rule) -> str | None:
    """Return the name of the correction since which a rule's function no longer gives this formula.

    It is None if the formula was right, and the rule is missing today only because its whole sector is refused.
    """
    readings = () if rule.function is None else former_readings(rule.function)
    for reading, correction in readings:
        if fingerprint_of(reading) == rule.fingerprint:
            return correction
    return None


def _loads_all_rules(plugin: Plugin) -> bool:
    """Say whether no rule of a sector is refused today. Rules may be read only on first use, so this touches each."""
    sector = plugin.outcome.sector
    try:
        return sector is not None and all(sector.editions.values())
    except CovenantError:
        return False


def _former_sector(
    plugin: Plugin, recorded: Collection[str], semantics: int
) -> LoadedSector | None:
    """Return the sector of *plugin* as the release read it that *recorded* these fingerprints, or else None."""
    sector = plugin.outcome.sector
    if sector is None or not _loads_all_rules(plugin):
        return _loaded_with_former_readings(plugin, recorded, semantics)
    # The sector loads today, so only the readings of its rules need to be exchanged.
    editions = {name: _as_recorded(rule, recorded) for name, rule in sector.editions.items()}
    rules = {name: editions[f"{name}@{rule.edition}"] for name, rule in sector.rules.items()}
    return evolve(sector, rules=FrozenDict(rules), editions=FrozenDict(editions))


def _loaded_with_former_readings(
    plugin: Plugin, recorded: Collection[str], semantics: int
) -> LoadedSector | None:
    """Load a sector that is refused today once more, with former readings; None if it does not load even so."""
    declared = _declared_sector(plugin)
    if declared is None:
        return None
    # A draft is a rule that is declared but not read yet. Each gets a reader that also knows the former readings.
    drafts = [
        evolve(draft, read=partial(_read_as_then, draft.read, recorded, semantics))
        for draft in declared.drafts
    ]
    # A sector is frozen, and `evolve` would leave out all that was declared on it. So a copy is changed by force.
    former = copy(declared)
    object.__setattr__(former, "drafts", drafts)
    try:
        return load_sector(former, plugin.origin)
    except CovenantError:
        return None


def _read_as_then(
    read_rule: Callable[..., Rule],
    recorded: Collection[str],
    semantics: int,
    rule_id: str,
    origin: Origin,
) -> Rule:
    """Return the rule that *read_rule* makes of its former reading; each release that misread rules guessed levels."""
    with undoing([REAL_VALUES if semantics < FIRST_WITH_REAL_VALUES else PROVED_GUESSES]):
        return read_rule(rule_id, origin=origin, reader=partial(_best_reading, recorded=recorded))


def _declared_sector(plugin: Plugin) -> Sector | None:
    """Return the sector as its author declared it, if nothing but its rules kept it from loading."""
    if any(reason.code in NOT_OF_RULES for reason in plugin.reasons):
        return None
    claims, _ = find_entry_points()  # the entry points by which packages offer sectors
    for claim in claims:
        if (claim.name, claim.origin) == (plugin.sector, plugin.origin):
            declared = call_plugin_hook(claim)
            return declared if isinstance(declared, Sector) else None
    return None


def _as_recorded(rule: Rule, recorded: Collection[str]) -> Rule:
    """Return *rule* with the former reading that has one of the *recorded* fingerprints, unless today's has one."""
    if rule.function is None or rule.fingerprint in recorded:
        return rule
    former = _recorded_reading(rule.function, recorded)
    return rule if former is None else evolve(rule, reading=former)


def _recorded_reading(function: Callable[..., Any], recorded: Collection[str]) -> Reading | None:
    readings = (reading for reading, _ in former_readings(function))
    return next((reading for reading in readings if fingerprint_of(reading) in recorded), None)


def _best_reading(function: Callable[..., Any], recorded: Collection[str]) -> Reading:
    """Return the recorded reading of a rule's function, else today's, else the first former one that succeeds."""
    former = _recorded_reading(function, recorded)
    if former is not None:
        return former
    try:
        return read(function)
    except CovenantError:
        for reading, _ in former_readings(function):
            return reading
        raise
