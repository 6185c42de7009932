"""Refuses lists in a column of names, such as `bloc`. Polars cannot make text of them."""

from __future__ import annotations

import polars as pl

from covenant_rules._frames.reading.sources import Source
from covenant_rules._load.tabular.frame_reader import refuse_lists_in


def refuse_lists_of_names(source: Source) -> None:
    """Raise `ReportError` for such a column."""
    for name, kind in source.rows.collect_schema().items():
        if isinstance(kind, pl.List | pl.Array):
            refuse_lists_in(name)
