"""Excel forms of version 1, written by release 666de8e8.

They have the unit of measure where later forms say how a row is scored, and no column for self-scores.
Their hidden worksheet lists the rows that were printed.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING

from attrs import evolve

if TYPE_CHECKING:
    from covenant_rules.files.reports.form_layout import Row
    from covenant_rules.files.tabular.grid import Grid

COLUMNS = ("number", "title", "points", "target", "unit", "value", "evidence", "note", "of", "key")
_FIRST_TEXT = 7  # after `row`, unit, key, page, asked and extra


def printed_rows(
    passport: Grid, current: Mapping[tuple[str, str], tuple[str, Row]], *, same_covenant: bool
) -> dict[tuple[str, str], tuple[str, Row]]:
    """Return the *current* rows as a form of version 1 printed them.

    Where the covenant has changed since, points, targets and new rows stay today's, so that they are compared.
    """
    rows = {} if same_covenant else dict(current)
    kept = 4 if same_covenant else 2
    for line in passport.values:
        key = (passport.text(line, 2), passport.text(line, 3))
        if passport.text(line, 1) == "row" and key in current:
            page, row = current[key]
            texts = [passport.text(line, _FIRST_TEXT + index) for index in range(kept)]
            rows[key] = (page, evolve(row, texts=(*texts, *row.texts[kept:])))
    return rows
