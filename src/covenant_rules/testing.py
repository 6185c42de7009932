"""Test kits for covenants, rules and plugins; they need the extra `testing`."""

from covenant_rules._common.diagnostics import importing_extra as _from_extra

with _from_extra("testing"):
    from covenant_rules._testing.covenants.suite import invariants
    from covenant_rules._testing.kit import conformance
    from covenant_rules._testing.subject import ConformanceFailure
    from covenant_rules._testing.years.strategy import bloc_years
    from covenant_rules._testing.years.year import BlocYear

__all__ = ["BlocYear", "ConformanceFailure", "bloc_years", "conformance", "invariants"]
