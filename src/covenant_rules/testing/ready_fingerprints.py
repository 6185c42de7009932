"""The fingerprints that releases 0.4 to 0.7 committed for ready definitions.

They bind a plugin until its next `--commit`, which replaces them by those of `meanings.py`.
"""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping
from itertools import islice, product

from attrs import evolve

from covenant_rules.formula.words import fingerprint
from covenant_rules.rules.definitions import INDICATOR, USE
from covenant_rules.rules.editions import with_rules_renamed
from covenant_rules.rules.ready import Ready
from covenant_rules.rules.rule import Rule
from covenant_rules.rules.sector import LoadedSector

READY = "ready: "  # before the id, which a rule may have too
# Words for people, and whether a share beyond its limits is scored or refused.
WITHOUT_POINTS = ("title", "source", "wording", "capped")
SETTINGS = "with"
MOST_SPELLINGS = 1024  # ten rules in one definition, each pinned or not


def former_key(name: str) -> str:
    """Return the key under which those releases committed the definition *name*."""
    return name.replace(USE, READY)


def had_ready_fingerprint(key: str, committed: str, sector: LoadedSector) -> bool:
    """Say whether the definition *key* had that fingerprint, maybe before its rules were pinned or renamed."""
    ready = sector.ready[key.removeprefix(READY).removeprefix(INDICATOR)]
    if fingerprints_of(ready, sector)[key] == committed:
        return True
    parts = _essence([ready.definition, ready.optional, ready.indicator])
    known = {**sector.rules, **sector.editions}
    texts = _texts([parts, _reached(parts, sector)])
    applied = {name: known[name] for name in texts if name in known}
    choices = [_spellings(rule, sector) for rule in applied.values()]
    for spellings in islice(product(*choices), MOST_SPELLINGS):
        names = dict(zip(applied, spellings, strict=True))
        bare = {names[name]: rule for name, rule in applied.items() if "@" not in names[name]}
        measures = {
            name: evolve(measure, computed=with_rules_renamed(measure.computed, names))
            for name, measure in sector.measures.items()
        }
        former_sector = evolve(sector, rules={**sector.rules, **bare}, measures=measures)
        former_ready = evolve(
            ready,
            definition=with_rules_renamed(ready.definition, names),
            optional=with_rules_renamed(ready.optional, names),
            indicator=with_rules_renamed(ready.indicator, names),
        )
        if fingerprints_of(former_ready, former_sector)[key] == committed:
            return True
    return False


def _spellings(rule: Rule, sector: LoadedSector) -> list[str]:
    ids = [rule.id, *sector.rules[rule.id].formerly]
    return [*ids, *(f"{rule_id}@{rule.edition}" for rule_id in ids)]


def fingerprints_of(ready: Ready, sector: LoadedSector) -> dict[str, str]:
    """Return the fingerprint of a definition, and that of its indicator, which it may be given later."""
    parts = [
        str(ready.kind),
        _essence(ready.definition),
        _settings(ready.defaults),
        [[name, _essence(line)] for name, line in ready.optional.items()],
        _in_order(ready.points),
    ]
    marks = {READY + ready.id: _hash(parts, sector)}
    if ready.indicator:
        marks[INDICATOR + ready.id] = _hash(_essence(ready.indicator), sector)
    return marks


def _hash(parts: object, sector: LoadedSector) -> str:
    return fingerprint(json.dumps([parts, _reached(parts, sector)], sort_keys=True))


def _reached(parts: object, sector: LoadedSector) -> dict[str, object]:
    """Return what the names in *parts* stand for: the sector's computed measures, and rules without an edition."""
    reached: dict[str, object] = {}
    waiting = list(_texts(parts))
    while waiting:
        name = waiting.pop()
        if name in reached:
            continue
        computed = sector.measures[name].computed if name in sector.measures else None
        if computed:
            reached[name] = _essence(computed)
            waiting.extend(_texts(reached[name]))
        elif name in sector.rules:
            reached[name] = sector.rules[name].edition
    return reached


def _essence(value: object) -> object:
    """Return part of a definition as JSON, without the keys that change no points."""
    if isinstance(value, Mapping):
        return {
            str(key): _settings(inner) if key == SETTINGS else _essence(inner)
            for key, inner in value.items()
            if key not in WITHOUT_POINTS
        }
    if isinstance(value, list | tuple):
        return [_essence(inner) for inner in value]
    return _in_order(value)


def _settings(settings: object) -> object:
    if not isinstance(settings, Mapping):
        return _in_order(settings)
    return {str(name): _in_order(value) for name, value in settings.items()}


def _in_order(value: object) -> object:
    """Return a setting as JSON; the rows of a table keep their order, since the first that fits counts."""
    if isinstance(value, Mapping):
        return [[str(key), _in_order(inner)] for key, inner in value.items()]
    if isinstance(value, list | tuple):
        return [_in_order(inner) for inner in value]
    return str(value)


def _texts(value: object) -> Iterator[str]:
    if isinstance(value, dict):
        yield from _texts([*value, *value.values()])
    elif isinstance(value, list):
        for inner in value:
            yield from _texts(inner)
    elif isinstance(value, str):
        yield value
