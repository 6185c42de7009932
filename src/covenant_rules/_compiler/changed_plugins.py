"""Warn of definitions that a plugin changed after it committed their fingerprints in its `fingerprints.json`.

A definition is a rule, measure, profile or ready criterion, and goes by the name that it has in that file.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator
from functools import lru_cache
from typing import Any

from covenant_rules._common.language import word
from covenant_rules._common.semantics import is_replay
from covenant_rules._engine.rules.definitions import INDICATOR, USE, definition_id
lazy from covenant_rules._compiler.covenant.scope import LineScope
lazy from covenant_rules._engine.rules.loading import Committed, Plugin
lazy from covenant_rules._engine.rules.published import Comparison
lazy from covenant_rules._engine.rules.registry import Registry

CHANGED_PLUGIN = "W206"
# The cause of a change is this, or else the name of the correction since which we no longer misread a rule.
_BY_AUTHOR = "author"


def check_plugins(scope: LineScope, scorecard: str | None) -> None:
    """Warn of each plugin in which the *scorecard*, or a definition that *scope* has used, has changed."""
    if is_replay():
        return
    names_by_sector: dict[str, list[str]] = {}
    for name in _names_in_use(scope, scorecard):
        sector_id, dot, _ = definition_id(name).partition(".")
        if dot:  # an id without a dot is the covenant's own
            names_by_sector.setdefault(sector_id, []).append(name)
    for plugin in scope.registry.plugins:
        names = names_by_sector.get(plugin.sector)
        if not names or plugin.outcome.committed is None:
            continue
        committed = plugin.outcome.committed
        names_by_cause: dict[str, set[str]] = defaultdict(set)
        for name in names:
            if cause := _cause_of_change(name, plugin.sector, committed, scope.registry):
                names_by_cause[cause].add(definition_id(name))
        for cause in sorted(names_by_cause):
            _warn(scope, plugin, names_by_cause[cause], cause)


def _warn(scope: LineScope, plugin: Plugin, names: set[str], cause: str) -> None:
    details: dict[str, Any] = {}
    if cause != _BY_AUTHOR:
        advice = word("calls.corrected_rule").filled(plugin.sector)
        details = {"correction": cause, "own_help": advice}
    scope.problems.add(
        CHANGED_PLUGIN,
        ("covenant",),
        package=plugin.origin.package,
        version=plugin.origin.version,
        sector=plugin.sector,
        # The names get no backticks, in which the server's pages would take rule@1 for a measure and period.
        names=", ".join(sorted(names)),
        **details,
    )


def _names_in_use(scope: LineScope, scorecard: str | None) -> Iterator[str]:
    yield from scope.rules_and_profiles
    yield from scope.measures
    yield from scope.computed
    for ready_id in scope.ready:
        yield USE + ready_id
        yield INDICATOR + ready_id
    if scorecard is not None:
        yield USE + scorecard


@lru_cache(maxsize=4096)  # thousands of covenants use the same definitions; no replay gets here
def _cause_of_change(
    name: str, sector_id: str, committed: Committed, registry: Registry
) -> str | None:
    """Return why the definition *name* differs from its committed fingerprint; None if it does not.

    A damaged file or entry counts as the plugin's change. It never raises, since that would keep a year from loading.
    """
    if committed.entries is None:
        return _BY_AUTHOR
    sector = registry.sector(sector_id)
    assert sector is not None
    comparison = Comparison(sector, committed.entries, registry)
    try:
        if comparison.change(name) is not None:
            return _BY_AUTHOR
        return comparison.correction(name)
    except ArithmeticError, AttributeError, KeyError, TypeError, ValueError:
        return _BY_AUTHOR
