"""One spelling of a sector's definitions, so that `verify` does not take a tidied plugin for a changed one.

Two things can be written in two ways. A rule may be named with or without its edition, as in `core.declining@1`.
A ready criterion may be an *indicator*, which names a figure and its better side, or have that as a line with a rule.
"""

from __future__ import annotations

from collections.abc import Mapping

from attrs import evolve

from covenant_rules._engine.rules.definitions import Definition, definitions_of
from covenant_rules._engine.rules.editions import stable_rule_name, with_rules_renamed
from covenant_rules._engine.rules.indicators import TARGET
from covenant_rules._engine.rules.ready import PLACEHOLDER, Ready
from covenant_rules._engine.rules.rule import Rule
from covenant_rules._engine.rules.sector import LoadedSector


def comparable_definitions(
    sector: LoadedSector, rules: Mapping[str, Rule]
) -> dict[str, Definition]:
    """Return the definitions of *sector*, with plain indicators written out and the bare names of *rules* pinned."""
    ready = {name: written_out(entry) for name, entry in sector.ready.items()}
    definitions = definitions_of(evolve(sector, ready=ready))
    pinned = {name: stable_rule_name(rule) for name, rule in rules.items()}
    return {
        name: evolve(definition, parts=with_rules_renamed(definition.parts, pinned))
        for name, definition in definitions.items()
    }


def written_out(ready: Ready) -> Ready:
    """Return a plain indicator with the line of `core.target_met` that means the same; anything else as it is.

    A plain one has only a figure, its better side and perhaps a target, and no lines, options or points of its own.
    """
    indicator = ready.indicator
    is_plain = indicator.keys() - {TARGET} == {"figure", "better"}
    if not is_plain or ready.definition.get("lines") or ready.optional or ready.points is not None:
        return ready
    # Without a target of its own, it has a placeholder for the one that a covenant gives.
    settings = {TARGET: indicator.get(TARGET, PLACEHOLDER + TARGET), "better": indicator["better"]}
    line = {"award": "core.target_met", "with": settings, "from": {"actual": indicator["figure"]}}
    return evolve(ready, definition={**ready.definition, "lines": [line]})
