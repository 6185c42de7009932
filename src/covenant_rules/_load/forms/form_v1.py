"""Excel forms of version 1, written by release 666de8e8.

They have the unit of measure where later forms say how a row is scored, and no column for self-scores.
Their passport has a line for each row that was printed: the word `row`, the row's unit and key, three further cells,
and then its texts, which begin with number, title, points and target.
"""

from __future__ import annotations

from collections.abc import Mapping

from attrs import evolve

lazy from covenant_rules._load.reports.form_layout import Row
lazy from covenant_rules._load.tabular.grid import Grid

COLUMNS = ("number", "title", "points", "target", "unit", "value", "evidence", "note", "of", "key")
# The columns of the passport. Between the key and the texts stand `page`, `asked` and `extra`.
_TAG, _UNIT, _KEY, _FIRST_TEXT = 1, 2, 3, 7


def printed_rows(
    passport: Grid, current: Mapping[tuple[str, str], tuple[str, Row]], *, same_covenant: bool
) -> dict[tuple[str, str], tuple[str, Row]]:
    """Return the rows to expect on a form of version 1: today's, with the texts that its hidden sheet says it printed.

    That release worded its rows otherwise, so today's texts would make an untouched form look edited. *current* has
    today's rows, each with its page, by unit and key.
    """
    if same_covenant:
        # Nothing has changed, so just the rows that it printed are expected, as it printed them.
        rows = {}
        stored_count = 4  # number, title, points and target
    else:
        # Points, targets and new rows stay today's, so that the covenant's changes show as differences.
        rows = dict(current)
        stored_count = 2  # number and title
    for line in passport.values:
        key = (passport.text(line, _UNIT), passport.text(line, _KEY))
        if passport.text(line, _TAG) == "row" and key in current:
            page, row = current[key]
            stored = [passport.text(line, _FIRST_TEXT + index) for index in range(stored_count)]
            rows[key] = (page, evolve(row, texts=(*stored, *row.texts[stored_count:])))
    return rows
