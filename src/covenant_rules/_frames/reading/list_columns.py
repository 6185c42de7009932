"""Refuses lists in a column of names, such as `bloc`. Polars cannot make text of them."""

from __future__ import annotations

import polars as pl

from covenant_rules._common.diagnostics import ReportError, diagnostic
from covenant_rules._common.language import word
from covenant_rules._frames.reading.sources import Source
from covenant_rules._load.tabular.cells import NOTE
from covenant_rules._load.tabular.labels import column_role

UNREADABLE_FRAME = "E801"


def refuse_lists_of_names(source: Source) -> None:
    """Raise `ReportError` for such a column. A list in place of a figure is refused in its own cell."""
    for name, kind in source.rows.collect_schema().items():
        if isinstance(kind, pl.List | pl.Array) and column_role(name) not in (None, NOTE):
            reason = word("calls.lists_in_column").filled(name)
            advice = word("calls.one_value_in_a_cell")
            raise ReportError(diagnostic(UNREADABLE_FRAME, reason=reason, own_help=advice))
