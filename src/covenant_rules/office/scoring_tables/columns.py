"""Which column of a scoring table holds what: the cells decide, and headers break ties."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Mapping, Sequence
from fractions import Fraction
from itertools import pairwise

from attrs import frozen

from covenant_rules.office.scoring_tables.header import Cells, Hint
from covenant_rules.office.scoring_tables.numbering import parse_label
from covenant_rules.office.scoring_tables.printed import IN_TITLE, TOTAL_START, match_points

MOSTLY = Fraction(4, 5)
_POINTS_ORDER = (
    Hint.STANDARD,
    Hint.POINTS,
    Hint.WEIGHT,
    Hint.NONE,
    Hint.BONUS,
    Hint.PENALTY,
    Hint.SCORE,
)
_CODE = re.compile(r"[A-ZĐ]{1,5}[._-]?\d[\d.]{0,12}")


@frozen
class TableColumns:
    """The columns that `import_table` reads, counted from 1; 0 means detect it.

    >>> import covenant_rules as cr
    >>> columns = cr.TableColumns(text=2, points=3)
    """

    number: int = 0
    text: int = 0
    points: int = 0


@frozen
class Columns:
    """The columns of a scoring table, counted from 1; 0 where there is none.

    Attributes:
        groups: columns before the text that name a section beside its first row.
        method: where the table says how a row is scored.
        detail: a second column of standard points, for the parts or levels of a row.
        group_points: the same column, where it holds the points of the groups.
    """

    numbers: tuple[int, ...]
    groups: tuple[int, ...]
    text: int
    points: int
    method: int = 0
    detail: int = 0
    group_points: int = 0
    bonus: int = 0
    penalty: int = 0

    @property
    def read(self) -> set[int]:
        """The columns that give the outline, its points and its rules."""
        figures = {self.points, self.detail, self.bonus, self.penalty}
        return {*self.numbers, *self.groups, self.text, self.method, *figures}


def is_wording(text: str) -> bool:
    """Say whether a cell holds words, as opposed to a label, a code or points."""
    if parse_label(text) or match_points(text) or _CODE.fullmatch(text):
        return False
    return any(map(str.isalpha, text))


def choose_columns(
    body: Sequence[Cells], hints: Mapping[int, Hint], choice: TableColumns
) -> Columns | None:
    """Return the columns of a table, or None where it has no text with points beside it."""
    filled = Counter(column for cells in body for column in cells)
    worded = Counter(column for cells in body for column in cells if is_wording(cells[column]))
    numeric = Counter(
        column for cells in body for column in cells if _begins_with_points(cells[column])
    )
    wordy = [
        column
        for column in sorted(worded)
        if 2 * worded[column] > filled[column] and hints.get(column) is not Hint.NUMBER
    ]
    first_text = choice.text or min(wordy, default=0)
    if not first_text:
        return None
    figures = [
        column
        for column in sorted(numeric)
        if column > first_text and 3 * numeric[column] >= filled[column]
    ]
    ranked = [
        column
        for hint in _POINTS_ORDER
        for column in figures
        if hints.get(column, Hint.NONE) is hint
    ]
    points = choice.points or next(iter(ranked), 0)
    if not choice.points and hints.get(points) not in (Hint.STANDARD, Hint.POINTS):
        titles = (cells.get(first_text, "").partition("\n")[0] for cells in body)
        if 2 * sum(bool(IN_TITLE.search(title)) for title in titles) > len(body):
            points = 0
        elif not points:
            return None
    before_points = [
        column
        for column in wordy
        if column < points and hints.get(column) not in (Hint.REMARK, Hint.METHOD)
    ]
    text = choice.text or _text_column(body, before_points, points, hints) or first_text
    groups = tuple(column for column in before_points if column < text and not choice.text)
    numbers = tuple(
        column for column in sorted(filled) if column < text and column not in (*wordy, points)
    )

    def hinted(columns: Sequence[int], *wanted: Hint) -> int:
        free = [column for column in columns if column > text and column != points]
        return next((column for hint in wanted for column in free if hints.get(column) is hint), 0)

    detail = hinted(figures, Hint.STANDARD, Hint.POINTS)
    if not any(detail in cells and points not in cells for cells in body):
        detail = 0  # it has points only beside the standard: somebody's scores
    beside_points = {
        column for cells in body if points in cells or detail in cells for column in cells
    }
    method = (
        hinted(sorted(filled), Hint.METHOD)
        or hinted(wordy, Hint.STANDARD)
        or hinted(sorted({*wordy} & beside_points), Hint.TEXT)
    )
    if not choice.text and hints.get(text) is Hint.METHOD and hints.get(method) is Hint.TEXT:
        # The criteria stand to the right of their method.
        criteria_column = method
        method = text
        text = criteria_column
    group_points = 0
    if (
        detail and hints.get(method) is Hint.TEXT
    ):  # a section and its points stand beside its criteria
        groups = (*groups, text)
        group_points = points
        text = method
        points = detail
        detail = group_points
        method = hinted(wordy, Hint.METHOD)
    return Columns(
        (choice.number,) if choice.number else numbers,
        groups,
        text,
        points,
        method=method,
        group_points=group_points,
        detail=detail,
        bonus=hinted(sorted(filled), Hint.BONUS),
        penalty=hinted(sorted(filled), Hint.PENALTY),
    )


def _begins_with_points(text: str) -> bool:
    return match_points(text.partition("\n")[0]) is not None


def _text_column(
    body: Sequence[Cells], candidates: Sequence[int], points: int, hints: Mapping[int, Hint]
) -> int:
    """Return the first column that has new words in most rows with points."""
    criteria = (cells for cells in body if not any(map(TOTAL_START.match, cells.values())))
    scored: list[Cells] = [{}, *(cells for cells in criteria if points in cells)]
    counts = Counter(
        column
        for above, cells in pairwise(scored)
        for column in cells
        if cells[column] != above.get(column)
    )
    for outer, inner in pairwise(candidates):
        if hints.get(inner) is Hint.TEXT and any(
            inner in cells and outer not in cells for cells in scored
        ):
            counts[outer] = 0  # it is merged downwards beside several criteria
    most = max((counts[column] for column in candidates), default=0)
    return next((column for column in candidates if counts[column] >= MOSTLY * most), 0)
