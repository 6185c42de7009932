"""Recognises an unchanged rule whose formula differs only because Python now sorts in another order.

Tracing `sorted([a, b, c])[1]` writes down each comparison that Python makes. Releases up to 0.25.0 also ran on Pythons
that made other comparisons, so their records may hold another formula, and another fingerprint, of the same function.
"""

from __future__ import annotations

from collections.abc import Mapping

from attrs import evolve

from covenant_rules._common.frozen import FrozenDict
from covenant_rules._engine.formula.tracer.agreement import agree_on_samples
from covenant_rules._engine.rules.definitions import rule_definition
from covenant_rules._engine.rules.editions import edition_name
from covenant_rules._engine.rules.loading import Plugin
from covenant_rules._engine.rules.registry import Registry
from covenant_rules._engine.rules.rule import Rule
from covenant_rules._records.former_core_rules import is_same_rule

LAST_ON_OLDER_PYTHONS = 24  # the version of the semantics in 0.25.0


def rules_traced_otherwise(
    embedded: Registry, installed: Registry, semantics: int
) -> dict[str, Rule]:
    """Return by name the *installed* rules that have another formula than in a record, but the same values."""
    if semantics > LAST_ON_OLDER_PYTHONS:
        return {}
    rules = {}
    for sector in embedded.sectors.values():
        installed_sector = installed.sector(sector.id)
        if installed_sector is None:
            continue
        for name, recorded in sector.editions.items():
            rule = installed_sector.editions.get(name)
            if rule is None or is_same_rule(name, recorded.fingerprint, rule.fingerprint):
                continue
            if _have_same_values(recorded, rule):
                rules[name] = rule
    return rules


def with_editions(registry: Registry, rules: Mapping[str, Rule]) -> Registry:
    """Return *registry* with *rules* in place of the editions that have their names."""
    plugins = []
    for sector in registry.sectors.values():
        editions = {name: rules.get(name, rule) for name, rule in sector.editions.items()}
        by_id = {name: editions[edition_name(rule)] for name, rule in sector.rules.items()}
        plugins.append(
            Plugin.of(evolve(sector, rules=FrozenDict(by_id), editions=FrozenDict(editions)))
        )
    return Registry(tuple(plugins))


def _have_same_values(recorded: Rule, rule: Rule) -> bool:
    formulas = rule.reading.formulas
    recorded_formulas = recorded.reading.formulas
    return (
        rule_definition(recorded).parts == rule_definition(rule).parts
        and recorded_formulas.keys() == formulas.keys()
        and all(agree_on_samples(recorded_formulas[words], formulas[words]) for words in formulas)
    )
