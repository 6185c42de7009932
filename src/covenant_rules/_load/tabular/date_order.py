"""Refuse ambiguous dates in a file that writes the month first.

Dates are read day first. But if a file also has `03/25/2026`, its `03/05/2026` may be 5 March as well as 3 May.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator

from covenant_rules._load.tabular.cells import Cell
from covenant_rules._load.tabular.found_table import Table
from covenant_rules._load.tabular.grid import BadCell, cell_text
from covenant_rules._load.tabular.vocabulary import Vocabulary

UNCLEAR_DATE = "E624"

_MONTH = "0?([1-9]|1[0-2])"
_LATE_DAY = "(1[3-9]|2[0-9]|3[01])"
MONTH_FIRST = re.compile(rf"^ *{_MONTH}[-/.]{_LATE_DAY}[-/.][0-9]{{4}}")  # 03/25/2026
_DAY_FIRST = re.compile(rf" *{_LATE_DAY}[-/.]{_MONTH}[-/.][0-9]{{4}}")  # 25/03/2026
_EITHER = re.compile(rf"{_MONTH}[-/.]{_MONTH}[-/.][0-9]{{4}}")  # 03/05/2026


def shows_month_first(tables: Iterable[Table]) -> bool:
    """Say whether some date has the month first and none the day. Names and notes prove nothing."""
    is_month_first = False
    for table in tables:
        # A skipped column shows the file's habit as well as one that is read.
        for column in (*table.layout.figures, *table.layout.skipped):
            values = (table.grid.value(row, column) for row in table.rows)
            texts = {value for value in values if isinstance(value, str)}
            if any(map(_DAY_FIRST.match, texts)):
                return False
            is_month_first |= any(map(MONTH_FIRST.match, texts))
    return is_month_first


def refuse_unclear_dates(cells: Iterable[Cell], vocabulary: Vocabulary) -> Iterator[Cell]:
    """Yield *cells*, with a bad cell for each date whose day and month could be swapped."""
    for cell in cells:
        match = _EITHER.match(cell_text(cell.value)) if cell.measure in vocabulary.dates else None
        if match and match[1] != match[2]:  # `05/05/2026` is the same day either way
            yield cell._replace(value=BadCell(UNCLEAR_DATE, match[0]))
        else:
            yield cell
