"""The fingerprints that releases 0.4 to 0.7 committed for ready definitions, such as a sector's criteria.

They bind a plugin until its next `--commit`, which replaces them by those of `_engine/rules/meanings.py`.
So what is hashed here must stay exactly as it was: the definition as JSON, with what the names in it refer to.
A rule has several *spellings*: its id or a former one, bare or pinned.
"""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping
from itertools import islice, product

from attrs import evolve

from covenant_rules._engine.formula.words import fingerprint
from covenant_rules._engine.rules.definitions import INDICATOR, USE
from covenant_rules._engine.rules.editions import with_rules_renamed
from covenant_rules._engine.rules.ready import Ready
from covenant_rules._engine.rules.rule import Rule
from covenant_rules._engine.rules.sector import LoadedSector

READY = "ready: "  # before the id, which a rule may have too
# Words for people, and whether a share beyond its limits is scored or refused.
WITHOUT_POINTS = ("title", "source", "wording", "capped")
SETTINGS = "with"
MOST_SPELLINGS = 1024  # ten rules in one definition, each pinned or not


def key_before_0_8(name: str) -> str:
    """Return the key under which those releases committed the definition *name*."""
    return name.replace(USE, READY)


def had_ready_fingerprint(key: str, committed: str, sector: LoadedSector) -> bool:
    """Say whether the definition *key* had the fingerprint *committed*, maybe before its rules were pinned or renamed.

    The hash does not tell how the rules were spelt then, so each combination of spellings is tried.
    """
    ready = sector.ready[key.removeprefix(READY).removeprefix(INDICATOR)]
    if fingerprints_of(ready, sector)[key] == committed:
        return True
    # It differs as it is written today. Rewrite it with each earlier way to name its rules, and hash that.
    rules = _rules_named_by(ready, sector)
    choices = [_spellings(rule, sector) for rule in rules.values()]
    for spellings in islice(product(*choices), MOST_SPELLINGS):
        former_names = dict(zip(rules, spellings, strict=True))
        former_ready = evolve(
            ready,
            definition=with_rules_renamed(ready.definition, former_names),
            optional=with_rules_renamed(ready.optional, former_names),
            indicator=with_rules_renamed(ready.indicator, former_names),
        )
        former_sector = _respelt_sector(sector, rules, former_names)
        if fingerprints_of(former_ready, former_sector)[key] == committed:
            return True
    return False


def _rules_named_by(ready: Ready, sector: LoadedSector) -> dict[str, Rule]:
    """Return the sector's rules that a definition or its computed measures use, by the names written there."""
    content = _scoring_json([ready.definition, ready.optional, ready.indicator])
    known = {**sector.rules, **sector.editions}
    strings = _strings_in([content, _referenced(content, sector)])
    return {name: known[name] for name in strings if name in known}


def _respelt_sector(
    sector: LoadedSector, rules: Mapping[str, Rule], former_names: Mapping[str, str]
) -> LoadedSector:
    """Return *sector* with another spelling of *rules* in its computed measures.

    *former_names* maps today's spelling to the earlier one, as in `{"police.rate@1": "police.rate"}`.
    """
    # The hash includes the edition that a bare name means. So in that example, `police.rate` must mean edition 1 again,
    # even if the sector has a second one: the entry is `{"police.rate": <edition 1>}`.
    unpinned = {
        former_names[name]: rule for name, rule in rules.items() if "@" not in former_names[name]
    }
    measures = {
        name: evolve(measure, computed=with_rules_renamed(measure.computed, former_names))
        for name, measure in sector.measures.items()
    }
    return evolve(sector, rules={**sector.rules, **unpinned}, measures=measures)


def _spellings(rule: Rule, sector: LoadedSector) -> list[str]:
    ids = [rule.id, *sector.rules[rule.id].formerly]
    return [*ids, *(f"{rule_id}@{rule.edition}" for rule_id in ids)]


def fingerprints_of(ready: Ready, sector: LoadedSector) -> dict[str, str]:
    """Return the fingerprints of a definition by key. Its indicator has one of its own, since it may be added later."""
    content = [
        str(ready.kind),
        _scoring_json(ready.definition),
        _settings_json(ready.defaults),
        [[name, _scoring_json(line)] for name, line in ready.optional.items()],
        _ordered_json(ready.points),
    ]
    fingerprints = {READY + ready.id: _hash(content, sector)}
    if ready.indicator:
        fingerprints[INDICATOR + ready.id] = _hash(_scoring_json(ready.indicator), sector)
    return fingerprints


def _hash(content: object, sector: LoadedSector) -> str:
    return fingerprint(json.dumps([content, _referenced(content, sector)], sort_keys=True))


def _referenced(content: object, sector: LoadedSector) -> dict[str, object]:
    """Return what the names in *content* stand for, directly or through other measures.

    A computed measure of the sector stands for its definition, and a rule without an edition for today's edition.
    """
    referenced: dict[str, object] = {}
    pending = list(_strings_in(content))
    while pending:
        name = pending.pop()
        if name in referenced:
            continue
        computed = sector.measures[name].computed if name in sector.measures else None
        if computed:
            referenced[name] = _scoring_json(computed)
            pending.extend(_strings_in(referenced[name]))
        elif name in sector.rules:
            referenced[name] = sector.rules[name].edition
    return referenced


def _scoring_json(value: object) -> object:
    """Return part of a definition as JSON, without the keys that change no points."""
    if isinstance(value, Mapping):
        return {
            str(key): _settings_json(inner) if key == SETTINGS else _scoring_json(inner)
            for key, inner in value.items()
            if key not in WITHOUT_POINTS
        }
    if isinstance(value, list | tuple):
        return [_scoring_json(inner) for inner in value]
    return _ordered_json(value)


def _settings_json(settings: object) -> object:
    """Return settings as JSON. They stay a dict, whose keys the hash sorts; only a table within keeps its order."""
    if not isinstance(settings, Mapping):
        return _ordered_json(settings)
    return {str(name): _ordered_json(value) for name, value in settings.items()}


def _ordered_json(value: object) -> object:
    """Return a setting as JSON. A table becomes pairs, which keep their order, since the first row that fits counts.

    >>> _ordered_json({">= 90": 5, "otherwise": 0})
    [['>= 90', '5'], ['otherwise', '0']]
    """
    if isinstance(value, Mapping):
        return [[str(key), _ordered_json(inner)] for key, inner in value.items()]
    if isinstance(value, list | tuple):
        return [_ordered_json(inner) for inner in value]
    return str(value)


def _strings_in(value: object) -> Iterator[str]:
    """Yield every string in some JSON, the keys too."""
    if isinstance(value, dict):
        yield from _strings_in([*value, *value.values()])
    elif isinstance(value, list):
        for inner in value:
            yield from _strings_in(inner)
    elif isinstance(value, str):
        yield value
