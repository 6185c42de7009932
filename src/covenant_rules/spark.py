"""Score a data frame or many folders on Spark; see docs/large-tables.md."""

from covenant_rules.text.diagnostics import importing_extra as _from_extra

with _from_extra("spark"):
    from covenant_rules.columns.spark import refused, score
    from covenant_rules.folders.spark import score_folders

__all__ = ["refused", "score", "score_folders"]
