"""The errors of a large table's header, found from its first rows.

Columns refuse any name that they do not know, but the readers of a folder may know it. Those would read all rows
before they answered, so they first get only a few.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from itertools import chain, islice
from pathlib import Path

import polars as pl
from attrs import evolve

from covenant_rules._common.diagnostics import Diagnostic, ReportError
from covenant_rules._compiler.documents.in_memory import Given
from covenant_rules._frames.by_unit import score_by_unit
from covenant_rules._frames.outcome import Request
from covenant_rules._frames.reading.names import NAME_ERRORS
from covenant_rules._frames.reading.sources import MANY_ROWS, ROW, Source
from covenant_rules._load.reports.special_rows import UNKNOWN_MEASURE
from covenant_rules._load.tabular.cells import MEASURE, UNIT
from covenant_rules._load.tabular.headers import Header
from covenant_rules._load.tabular.labels import column_role
from covenant_rules._load.tabular.layout import is_unknown_id
from covenant_rules._load.tabular.rows import MISSING_COLUMN, REPEATED_COLUMN, UNKNOWN_COLUMN


def check_header(request: Request, source: Source, original: Path | Given) -> None:
    """Raise a `ReportError` with those errors of the header that no later row can mend."""
    of_any_rows = evolve(request, stage=None, all_registered=False)
    try:
        score_by_unit(of_any_rows, Given(source.file, _first_rows(source, original)))
    except ReportError as error:
        if errors := [
            problem for problem in error.diagnostics if _is_final(problem, source.header)
        ]:
            raise ReportError(errors) from None


def _is_final(error: Diagnostic, header: Sequence[str]) -> bool:
    """Say whether an *error* of the first rows would refuse the whole table too."""
    if error.code in (MISSING_COLUMN, REPEATED_COLUMN, UNKNOWN_COLUMN):
        return True
    # In a long table, or one with units side by side, a wrong name costs only its unit the score.
    if UNIT not in header or MEASURE in map(column_role, header):
        return False
    if error.code == UNKNOWN_MEASURE:
        # A later table may show that a title is spare and no typo, while an unknown id is always refused.
        return is_unknown_id(error.values["measure"].en, Header((), {}, {}, uses_ids=True))
    return error.code in NAME_ERRORS


def _first_rows(
    source: Source, original: Path | Given
) -> bytes | Sequence[Mapping[object, object]] | pl.DataFrame:
    """Return the beginning of a table in the form that the caller gave, so that errors name the same places."""
    if source.delimiter:  # a CSV file
        with Path(source.file).open("rb") as stream:
            return b"".join(islice(stream, MANY_ROWS))
    if isinstance(original, Given) and isinstance(original.content, list | tuple):
        # A key may first appear in a later dict, and is then not lacking.
        blank_row = dict.fromkeys(chain.from_iterable(original.content))
        return [{**blank_row, **row} for row in original.content[:MANY_ROWS]]
    return source.rows.lazy().drop(ROW).head(MANY_ROWS).collect()
