"""Test kits for covenants, rules and plugins; the only package that needs Hypothesis."""

from __future__ import annotations

from importlib import import_module
from typing import TYPE_CHECKING, Any

__all__ = ["BlocYear", "ConformanceFailure", "bloc_years", "conformance", "invariants"]

if TYPE_CHECKING:
    from covenant_rules.testing.covenants.suite import invariants
    from covenant_rules.testing.kit import conformance
    from covenant_rules.testing.subject import ConformanceFailure
    from covenant_rules.testing.years.strategy import bloc_years
    from covenant_rules.testing.years.year import BlocYear

_MODULES = {
    "BlocYear": "years.year",
    "bloc_years": "years.strategy",
    "conformance": "kit",
    "ConformanceFailure": "subject",
    "invariants": "covenants.suite",
}


def __getattr__(name: str) -> Any:
    """Import the kit when it is first used: pytest loads this package at every start."""
    if name not in _MODULES:
        raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
    return getattr(import_module(f"{__name__}.{_MODULES[name]}"), name)
