"""The part `sectors` of a record: the rules, measures and profiles that a decision used, as data.

With it, a record can be verified where the plugins are not installed. A *registry* holds the sectors by their ids.
A *profile* is a set of filled slots that a registration may name. `Ready` is a ready criterion, condition or quota.
"""

from __future__ import annotations

import json
import re
from collections.abc import Iterable, Iterator, Mapping
from datetime import date
from fractions import Fraction
from functools import cache
from typing import Any

from attrs import evolve, frozen
from cattrs import Converter

from covenant_rules._common.diagnostics import CovenantError, Span
from covenant_rules._common.frozen import FrozenDict
from covenant_rules._common.language import Text
from covenant_rules._compiler.documents.yaml_parser import MAX_UNIT_VALUES, parse_yaml
from covenant_rules._engine.compiled.bloc import Bloc
from covenant_rules._engine.formula.quantity import Measure, Quantity
from covenant_rules._engine.formula.reading import EVERY, Parameter, Reading, Yield
from covenant_rules._engine.formula.tree import symbols
from covenant_rules._engine.rules.definitions import with_scalars_as_text
from covenant_rules._engine.rules.editions import bare_names, edition_name
from covenant_rules._engine.rules.loading import Plugin
from covenant_rules._engine.rules.ready import Ready
from covenant_rules._engine.rules.registry import Registry
from covenant_rules._engine.rules.rule import Better, Origin, Rule
from covenant_rules._engine.rules.sector import IDENTIFIER, LoadedSector, Profile
from covenant_rules._engine.rules.sector_copies import reader_of
from covenant_rules._load.applied_rules import applied_rules
from covenant_rules._records.formulas import (
    MAX_PRECISION,
    StoredNode,
    restore_formula,
    store_formula,
)
from covenant_rules._records.record import MOST_NAMED, Json, canonical

MAX_BYTES = 4_000_000

# What data of the wrong shape raises, in cattrs or later in the engine, which trusts its rules.
MALFORMED = (
    ArithmeticError,
    AttributeError,
    LookupError,
    RecursionError,
    StopIteration,
    TypeError,
    ValueError,
)


@frozen
class _StoredFormula:
    nodes: tuple[StoredNode, ...]
    choices: tuple[str, ...] = ()


@frozen
class _StoredRule:
    id: str
    edition: int
    title: Text
    parameters: tuple[Parameter, ...]
    promise: Yield
    formulas: tuple[_StoredFormula, ...]
    better: Better | None = None
    formerly: tuple[str, ...] = ()
    result: Quantity | None = None


@frozen
class _StoredSector:
    title: Text
    origin: Origin
    rules: tuple[_StoredRule, ...] = ()
    measures: tuple[Measure, ...] = ()
    profiles: tuple[Profile, ...] = ()
    ready: tuple[Ready, ...] = ()


def needed_registry(bloc: Bloc, registry: Registry) -> Registry:
    """Return as much of *registry* as the texts of *bloc* need in order to load.

    A record stores this cut-down registry, so that it stays small and can be verified without the plugins.
    """
    applied = applied_rules(bloc)
    rule_names = {*applied, *_rules_for_floors(bloc, applied, registry)}
    profile_names = set(_named_profiles(bloc, registry))
    measure_names = {*bloc.covenant.measures, *bloc.covenant.computed}
    names = {*rule_names, *profile_names, *bloc.covenant.ready, *measure_names}
    plugins = []
    # A name such as `core.declining` begins with its sector. Each such sector is copied with only what is named.
    for sector_id in sorted({name.partition(".")[0] for name in names if "." in name}):
        sector = registry.sector(sector_id)
        if sector is None:  # a covenant's own measures may have a dot, too
            continue
        prefix = f"{sector_id}."
        rules = [
            _as_applied(name, sector, applied) for name in sector.editions if name in rule_names
        ]
        measures = [measure for name, measure in sector.measures.items() if name in measure_names]
        profiles = [
            profile for profile in sector.profiles.values() if prefix + profile.id in profile_names
        ]
        ready = [entry for entry in bloc.covenant.ready.values() if entry.id.startswith(prefix)]
        plugins.append(
            _plugin(sector_id, sector.title, sector.origin, rules, measures, profiles, ready)
        )
    return Registry(tuple(plugins))


def _as_applied(name: str, sector: LoadedSector, applied: Mapping[str, Rule]) -> Rule:
    """Return the bloc's own rule *name*, with the numbers that it read from outside when the bloc was loaded.

    The bloc may have been loaded with another version or file of the plugin. If the installed *sector* then has
    another formula, that one is returned, and the texts no longer load to this bloc.
    """
    own = applied.get(name)
    reader = reader_of(sector, name)
    if own is not None and reader is not None and reader.is_reader_of(own):
        return own
    installed = sector.editions[name]
    return own if own is not None and own.fingerprint == installed.fingerprint else installed


def _rules_for_floors(bloc: Bloc, applied: Mapping[str, Rule], registry: Registry) -> Iterator[str]:
    """Yield the edition name of some rule for each floor that no applied rule has as a setting.

    A slot's floor is the lowest value that units may register for a setting, such as `target`. The loader accepts it
    only if it knows a rule with that setting.
    """
    slots = [criterion.slot for criterion in bloc.covenant.criteria if criterion.slot]
    floors = {name for slot in slots for name in slot.floors}
    floors -= {setting.name for rule in applied.values() for setting in rule.settings}
    for floor in floors:
        for rule in registry.rules.values():
            if any(setting.name == floor for setting in rule.settings):
                yield edition_name(rule)
                break


def _named_profiles(bloc: Bloc, registry: Registry) -> Iterator[str]:
    """Yield `sector.profile` for each profile that a unit names; a loaded registration no longer knows it."""
    text = bloc.texts.get("registrations.yaml", "").removeprefix("\ufeff")
    if "profile" not in text:  # saves parsing the text
        return
    document: Any = parse_yaml(text, "registrations.yaml", limit=MAX_UNIT_VALUES).value
    names = {unit["profile"].text for unit in document["units"] if unit.get("profile")}
    if not names:
        return
    for sector in registry.sectors.values():
        for profile_id in sector.profiles:
            if names & {profile_id, f"{sector.id}.{profile_id}"}:
                yield f"{sector.id}.{profile_id}"


def _plugin(
    sector_id: str,
    title: Text,
    origin: Origin,
    rules: Iterable[Rule],
    measures: Iterable[Measure],
    profiles: Iterable[Profile],
    ready: Iterable[Ready],
) -> Plugin:
    """Return a plugin whose sector has only these members."""
    oldest_first = sorted(rules, key=lambda rule: (rule.id, rule.edition))
    editions = {edition_name(rule): rule for rule in oldest_first}
    # The edition that a covenant means when it names a rule without one.
    default_editions = bare_names((rule.id, rule.edition) for rule in oldest_first)
    sector = LoadedSector(
        sector_id,
        title,
        origin,
        rules=FrozenDict({rule_id: editions[name] for rule_id, name in default_editions.items()}),
        measures=FrozenDict({measure.id: measure for measure in measures}),
        profiles=FrozenDict({profile.id: profile for profile in profiles}),
        editions=FrozenDict(editions),
        ready=FrozenDict({entry.id: entry for entry in ready}),
    )
    return Plugin.of(sector)


def store_sectors(registry: Registry) -> Json:
    """Return *registry* as a record holds it, or None where it could not be read back.

    A plugin may hold a formula beyond the limits. Its years can still be recorded; such a record needs the plugin.
    """
    stored = {
        sector.id: _converter().unstructure(_store_sector(sector))
        for sector in registry.sectors.values()
    }
    restored = restore_sectors(stored)
    if restored is None or _fingerprints(restored) != _fingerprints(registry):
        return None
    return stored


def _store_sector(sector: LoadedSector) -> _StoredSector:
    """Return a sector as data. Numbers in its free-form definitions become text, since a record holds no others."""
    return _StoredSector(
        sector.title,
        sector.origin,
        rules=tuple(map(_store_rule, sector.editions.values())),
        measures=tuple(
            evolve(measure, computed=with_scalars_as_text(measure.computed))
            for measure in sector.measures.values()
        ),
        profiles=tuple(
            evolve(profile, slots=tuple(with_scalars_as_text(profile.slots)))
            for profile in sector.profiles.values()
        ),
        ready=tuple(map(_written_ready, sector.ready.values())),
    )


def _fingerprints(registry: Registry) -> dict[str, str]:
    sectors = registry.sectors.values()
    return {name: rule.fingerprint for sector in sectors for name, rule in sector.editions.items()}


def _written_ready(ready: Ready) -> Ready:
    """Return a ready definition as the loader sees it, with every scalar as text, and without its worked cases."""
    return evolve(
        ready,
        definition=with_scalars_as_text(ready.definition),
        defaults=with_scalars_as_text(ready.defaults),
        optional=with_scalars_as_text(ready.optional),
        indicator=with_scalars_as_text(ready.indicator),
        cases=(),
    )


def _store_rule(rule: Rule) -> _StoredRule:
    formulas = rule.reading.formulas.items()
    return _StoredRule(
        rule.id,
        rule.edition,
        rule.title,
        rule.parameters,
        rule.reading.promise,
        tuple(_StoredFormula(store_formula(formula), choices) for choices, formula in formulas),
        rule.better,
        rule.formerly,
        rule.reading.result,
    )


def restore_sectors(stored: Json) -> Registry | None:
    """Return the registry that a record holds, or None where it is malformed or beyond the limits."""
    if len(stored) > MOST_NAMED or len(canonical(stored)) > MAX_BYTES:
        return None
    try:
        return Registry(tuple(_restore_sector(name, sector) for name, sector in stored.items()))
    except (CovenantError, *MALFORMED):
        return None


def _restore_sector(sector_id: str, stored: Json) -> Plugin:
    sector = _converter().structure(stored, _StoredSector)
    _check_ids(sector_id, sector)
    rules = [_restore_rule(rule, sector.origin) for rule in sector.rules]
    return _plugin(
        sector_id,
        sector.title,
        sector.origin,
        rules,
        sector.measures,
        sector.profiles,
        sector.ready,
    )


def _check_ids(sector_id: str, sector: _StoredSector) -> None:
    """Raise a `ValueError` unless every id is well formed and belongs to this sector, as in `core.declining`."""
    ids = [rule.id for rule in sector.rules]
    ids += [measure.id for measure in sector.measures]
    ids += [f"{sector_id}.{profile.id}" for profile in sector.profiles]
    ids += [ready.id for ready in sector.ready]
    for full_id in ids:
        owner, _, name = full_id.partition(".")
        if owner != sector_id or not IDENTIFIER.fullmatch(name):
            raise ValueError("no id of this sector")
    if not IDENTIFIER.fullmatch(sector_id):
        raise ValueError("no id of a sector")


def _restore_rule(rule: _StoredRule, origin: Origin) -> Rule:
    formulas = {formula.choices: restore_formula(formula.nodes) for formula in rule.formulas}
    # `EVERY` is the symbol for a parameter that takes any number of figures.
    names = {EVERY, *(parameter.name for parameter in rule.parameters)}
    if any(symbol.name not in names for symbol in symbols(*formulas.values())):
        raise ValueError("a symbol is no parameter")
    place = Span(rule.id, 1, 1)
    reading = Reading(rule.parameters, rule.promise, FrozenDict(formulas), place, rule.result)
    return Rule(
        rule.id,
        rule.title,
        reading,
        origin,
        better=rule.better,
        edition=rule.edition,
        formerly=rule.formerly,
    )


@cache
def _converter() -> Converter:
    """Return the converter between the stored classes and JSON, in which every number is text, such as `"5/2"`."""
    converter = Converter(
        omit_if_default=True,
        forbid_extra_keys=True,
        detailed_validation=False,
        unstruct_collection_overrides={tuple: list},
    )
    for kind in (int, Fraction, date):
        converter.register_unstructure_hook(kind, str)
    # A bool is an int, and would otherwise become text too.
    converter.register_unstructure_hook(bool, bool)
    # A record may come from anybody, so numbers are read only in plain spelling, and of a limited length.
    converter.register_structure_hook(bool, lambda value, _: value is True)
    converter.register_structure_hook(date, lambda text, _: date.fromisoformat(text))
    converter.register_structure_hook(int, lambda text, _: int(_matching(r"[0-9]{1,9}", text)))
    converter.register_structure_hook(
        Fraction, lambda text, _: Fraction(_matching(r"-?[0-9]{1,40}(/[0-9]{1,40})?", text))
    )
    # A record sorts its keys, but in a slot their order counts: it is that of the columns and rows of tables.
    # So a slot is stored as one string of JSON.
    slot_type = Mapping[str, Any]
    converter.register_unstructure_hook_func(
        lambda kind: kind == slot_type, lambda slot: json.dumps(slot, ensure_ascii=False)
    )
    converter.register_structure_hook_func(
        lambda kind: kind == slot_type, lambda text, _: with_scalars_as_text(dict(json.loads(text)))
    )
    structure_quantity = converter.get_structure_hook(Quantity)

    def bounded_quantity(stored: Json, kind: type) -> Any:
        if int(stored.get("decimals") or 0) > MAX_PRECISION:
            raise ValueError("precision beyond the limit")
        return structure_quantity(stored, kind)

    converter.register_structure_hook(Quantity, bounded_quantity)
    return converter


def _matching(pattern: str, text: str) -> str:
    if not re.fullmatch(pattern, text):
        raise ValueError("no number, or too long a one")
    return text
