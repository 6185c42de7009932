"""Score a Spark data frame; see docs/large-tables.md."""

from covenant_rules.text.diagnostics import from_extra as _from_extra

with _from_extra("spark"):
    from covenant_rules.columns.spark import refused, score

__all__ = ["refused", "score"]
