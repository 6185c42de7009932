"""Warn of definitions that a plugin changed after it committed their fingerprints in its `fingerprints.json`.

A definition is a rule, measure, profile or ready criterion, and goes by the name that it has in that file.
"""

from __future__ import annotations

from collections.abc import Iterator
from functools import lru_cache
from typing import TYPE_CHECKING

from covenant_rules.rules.definitions import INDICATOR, USE, definition_id
from covenant_rules.rules.published import Comparison
from covenant_rules.text.semantics import is_replay

if TYPE_CHECKING:
    from covenant_rules.compiler.covenant.lines import LineScope
    from covenant_rules.rules.loading import Committed
    from covenant_rules.rules.registry import Registry

CHANGED_PLUGIN = "W206"


def check_plugins(scope: LineScope, scorecard: str | None) -> None:
    """Warn once for each plugin that changed a definition which *scope* has used, or the *scorecard* itself."""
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
        changed = {
            definition_id(name)
            for name in names
            if _has_changed(name, plugin.sector, committed, scope.registry)
        }
        if changed:
            scope.problems.add(
                CHANGED_PLUGIN,
                ("covenant",),
                package=plugin.origin.package,
                version=plugin.origin.version,
                sector=plugin.sector,
                # The names get no backticks, in which the server's pages would take rule@1 for a measure and period.
                names=", ".join(sorted(changed)),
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
def _has_changed(name: str, sector_id: str, committed: Committed, registry: Registry) -> bool:
    """Say whether the definition *name* differs from its committed fingerprint.

    A damaged file or entry counts as a change. It never raises, since that would keep a year from loading.
    """
    if committed.entries is None:
        return True
    sector = registry.sector(sector_id)
    assert sector is not None
    try:
        return Comparison(sector, committed.entries, registry).change(name) is not None
    except (ArithmeticError, AttributeError, KeyError, TypeError, ValueError):
        return True
