"""Which edition of a rule a name means: `sector.rule@2` is pinned, and `sector.rule` is bare."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

from covenant_rules._engine.rules.rule import Rule

NAMING_A_RULE = ("rule", "award", "bonus", "penalty", "veto")  # keys of a definition


def edition_name(rule: Rule) -> str:
    """Return the pinned name of *rule*."""
    return f"{rule.id}@{rule.edition}"


def follows_newest(rule_id: str) -> bool:
    """Say whether the bare name of a rule means its newest edition, and not its first."""
    # Stored covenants name the core rules without an edition, and keep their fingerprints.
    return not rule_id.startswith("core.")


def bare_names(editions: Iterable[tuple[str, int]]) -> dict[str, str]:
    """Return the pinned name that each bare name means, among these ids and *editions*.

    >>> bare_names([("core.a", 1), ("core.a", 2), ("parks.b", 1), ("parks.b", 2)])
    {'core.a': 'core.a@1', 'parks.b': 'parks.b@2'}
    """
    chosen: dict[str, int] = {}
    for rule_id, edition in editions:
        choose = max if follows_newest(rule_id) else min
        chosen[rule_id] = choose(edition, chosen.get(rule_id, edition))
    return {rule_id: f"{rule_id}@{edition}" for rule_id, edition in chosen.items()}


def may_have_meant_earlier_edition(name: str, rule: Rule) -> bool:
    """Say whether *name*, which finds *rule* today, may once have found an earlier edition."""
    return "@" not in name and rule.edition != 1 and follows_newest(rule.id)


def stable_rule_name(rule: Rule) -> str:
    """Return the shortest name that will always mean this edition of *rule*."""
    if rule.edition == 1 and not follows_newest(rule.id):
        return rule.id
    return edition_name(rule)


def with_rules_renamed(value: Any, names: Mapping[str, str], key: object = None) -> Any:
    """Return a *value* in a definition with its rules renamed by *names*; *key* is the key that it stands under."""
    if isinstance(value, Mapping):
        return {name: with_rules_renamed(inner, names, name) for name, inner in value.items()}
    if isinstance(value, list | tuple):
        return [with_rules_renamed(inner, names) for inner in value]
    return names.get(value, value) if key in NAMING_A_RULE else value
