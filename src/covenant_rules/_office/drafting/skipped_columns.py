"""A table in which no rule was read may still have rules, as under the header “How it is scored” of an English one.

People then enter its points. They need those words for that, so the words are kept and their column is named.
"""

from __future__ import annotations

from collections.abc import Sequence

from covenant_rules._load.rule_text.open_rules import has_rule
from covenant_rules._load.rule_text.reading import single_lines
from covenant_rules._load.scoring_tables.columns import is_wording
from covenant_rules._load.scoring_tables.header import Hint
from covenant_rules._load.scoring_tables.table import ScoringTable
from covenant_rules._office.drafting.documents import criteria_by_row
from covenant_rules._office.drafting.reviews import Drafted
from covenant_rules._office.drafting.rule_text import MAX_WORDING
from covenant_rules._office.drafting.selection import Candidate
from covenant_rules._office.drafting.writing import plain_values


def keep_skipped_words(
    candidate: Candidate, criteria: Sequence[Drafted]
) -> list[tuple[ScoringTable, int]]:
    """Where no criterion has a rule, add the words of the skipped columns to the wordings; return those columns."""
    if any(has_rule(single_lines(plain_values(drafted.body))) for drafted in criteria):
        return []
    bodies = {drafted.item: drafted.body for drafted in criteria}
    items_by_row = criteria_by_row(candidate, criteria)
    skipped = {table: _skipped_columns(table) for table in candidate.tables}
    columns: dict[tuple[ScoringTable, int], None] = {}  # an ordered set
    for name, row in candidate.rows.items():
        for column in skipped[row.table]:
            if not is_wording(row.cell(column)):
                continue
            for item in items_by_row[name]:
                wording = bodies[item]["wording"] or ""
                if row.cell(column) not in wording:  # words about points are there already
                    bodies[item]["wording"] = f"{wording}\n{row.cell(column)}".strip()[:MAX_WORDING]
                    columns[row.table, column] = None
    return list(columns)


def _skipped_columns(table: ScoringTable) -> list[int]:
    """Return the unread columns that may say how rows are scored: those whose header speaks of points, if any does.

    A header that is known to mean something else, such as evidence or a unit's own score, rules its column out.
    """
    if table.columns.method:  # the table's rules stand there
        return []
    unread = [
        column
        for column in sorted(table.headers.keys() - table.columns.read)
        if column > table.columns.text
        and any(is_wording(cells.get(column, "")) for cells in table.body.values())
    ]
    about_points = [column for column in unread if table.hint(column) is Hint.POINTS]
    return about_points or [column for column in unread if table.hint(column) is Hint.NONE]
