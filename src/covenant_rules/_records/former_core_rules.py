"""The core rules as they were before the correction `missed-target-is-not-met`.

A corrected rule keeps its name and edition, so an old record names it with a former fingerprint. That counts as the
same rule, and a replay takes the one formula or the other, like any other correction.
"""

from __future__ import annotations

from functools import cache

from attrs import evolve

from covenant_rules._common.frozen import FrozenDict
from covenant_rules._common.semantics import CORE_FORMULAS, undoing, undone
from covenant_rules._engine.formula.reading import read
from covenant_rules._engine.rules.editions import edition_name
from covenant_rules._engine.rules.loading import Plugin
from covenant_rules._engine.rules.registry import CORE, Registry
from covenant_rules._engine.rules.rule import Rule

_CORRECTED_RULES = frozenset({"core.achievement@1", "core.scaled@1"})


@cache
def _former_and_corrected(name: str) -> tuple[Rule, Rule]:
    with undoing([]):  # the result is shared by all replays
        corrected = Registry.of()[name]
    assert corrected.function is not None
    with undoing([CORE_FORMULAS]):
        return evolve(corrected, reading=read(corrected.function)), corrected


def _corrected_fingerprint(name: str, fingerprint: str) -> str:
    """Return the *fingerprint* of the rule *name*, or today's if it is that of the rule before its correction."""
    if name not in _CORRECTED_RULES:
        return fingerprint
    former, corrected = _former_and_corrected(name)
    return corrected.fingerprint if fingerprint == former.fingerprint else fingerprint


def with_core_rules_of_replay(registry: Registry) -> Registry:
    """Return *registry* with the former core rules while their correction is undone, and else with today's."""
    sector = registry.sector(CORE)
    if sector is None:
        return registry
    replacements = {}
    for name in _CORRECTED_RULES.intersection(sector.editions):
        former, corrected = _former_and_corrected(name)
        wanted, other = corrected, former
        if undone("missed-target-is-not-met"):
            wanted, other = former, corrected
        if sector.editions[name].fingerprint == other.fingerprint:
            replacements[name] = evolve(wanted, origin=sector.origin)
    if not replacements:
        return registry
    editions = {**sector.editions, **replacements}
    rules = {name: editions[edition_name(rule)] for name, rule in sector.rules.items()}
    core = Plugin.of(evolve(sector, rules=FrozenDict(rules), editions=FrozenDict(editions)))
    plugins = (core if plugin.sector == CORE else plugin for plugin in registry.plugins)
    return evolve(registry, plugins=tuple(plugins))


def is_same_rule(name: str, fingerprint: str, other: str) -> bool:
    """Say whether two fingerprints of the rule *name* differ by no more than the correction."""
    return _corrected_fingerprint(name, fingerprint) == _corrected_fingerprint(name, other)
