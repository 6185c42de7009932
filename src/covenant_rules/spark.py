"""Score a data frame or many folders on Spark; see docs/large-tables.md."""

from covenant_rules._common.diagnostics import importing_extra as _from_extra

with _from_extra("spark"):
    from covenant_rules._api.folders.spark import score_folders
    from covenant_rules._frames.spark import refused, score

__all__ = ["refused", "score", "score_folders"]
