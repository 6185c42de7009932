"""Test kits for covenants, rules and plugins; the only package that needs Hypothesis.

`covenants/` tests a user's covenant, `years/` draws random bloc-years, and `pytest_plugin.py` runs the YAML examples
that `cases.py` reads. The rest is the conformance kit for plugins; start at `kit.py`:

1. `subject.py` loads the sector under test.
2. `checks.py` checks each rule on the calls that `samples.py` draws, with `schemas.py` and `fresh_processes.py`.
3. `ready_checks.py` and `told_checks.py` try each ready definition on its *worked cases*, its author's examples.
4. `published.py` compares the sector with what `plugins check --commit` has *committed* to its `fingerprints.json`.

A rule is its author's Python *function*, and also the *formula* traced from it, whose hash is its *fingerprint*.
It is *pinned* where it is named with its edition, as in `police.rate@2`. *Evidence* is the figures that it takes.
A *quantity* says which values are allowed, and its `grain` is their step, if any.
"""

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
