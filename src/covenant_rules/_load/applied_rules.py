"""The rules that a loaded bloc owns."""

from __future__ import annotations

from covenant_rules._engine.compiled.bloc import Bloc
from covenant_rules._engine.compiled.covenant import rules_of
from covenant_rules._engine.rules.editions import edition_name
from covenant_rules._engine.rules.rule import Rule


def applied_rules(bloc: Bloc) -> dict[str, Rule]:
    """Return the rules of the covenant and of what units registered, by `sector.rule@edition`."""
    rules = list(rules_of(bloc.covenant))
    for registration in bloc.registrations:
        for filling in registration.slots.values():
            rules.extend(line.rule for line in filling.lines)
    return {edition_name(rule): rule for rule in rules}
