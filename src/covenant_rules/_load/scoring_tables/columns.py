"""Which column of a scoring table holds what: the cells decide, and headers break ties."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Mapping, Sequence
from fractions import Fraction
from itertools import pairwise

from attrs import evolve, frozen

from covenant_rules._common.language import fold_for_search
from covenant_rules._load.scoring_tables.header import Cells, Hint
from covenant_rules._load.scoring_tables.numbering import parse_label
from covenant_rules._load.scoring_tables.printed import IN_TITLE, TOTAL_START, match_points

MOSTLY = Fraction(4, 5)
# Which header is preferred for the column of standard points, from the best.
_POINTS_ORDER = (
    Hint.STANDARD,
    Hint.POINTS,
    Hint.WEIGHT,
    Hint.NONE,
    Hint.BONUS,
    Hint.PENALTY,
    Hint.SCORE,
)
# `Ghi chú` (notes) or `Tài liệu kiểm chứng` (evidence), but not `Tiêu chí và minh chứng` (criteria and evidence).
_ONLY_REMARKS = re.compile(r"ghi chu|notes|evidence|(ho so,? |tai lieu,? )*(kiem|minh) chung")
# A code such as “TC1.2”.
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
        detail: a second column of standard points, for the components or levels of a row.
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
    body: Sequence[Cells],
    headers: Mapping[int, Sequence[str]],
    hints: Mapping[int, Hint],
    choice: TableColumns,
) -> Columns | None:
    """Decide which column holds what, or return None where the table has no text with points beside it.

    A usual table runs “TT | Nội dung | Điểm chuẩn | Cách chấm” (number, text, standard points, method). *hints* are
    what the headers suggest. A column that the user has named in *choice* is never guessed.
    """
    # Find the points first: they are a column of numbers to the right of the first column of words.
    filled = Counter(column for cells in body for column in cells)
    wordy = _wordy_columns(body, hints, filled)
    first_text = choice.text or min(wordy, default=0)
    if not first_text:
        return None
    figures = [column for column in _figure_columns(body, filled) if column > first_text]
    points = choice.points or _points_column(body, hints, figures, first_text)
    if points is None:
        return None

    # Of the columns of words before the points, one names the criteria. Those to its left name their sections, and
    # the other columns to its left hold their numbers.
    before_points = [
        column
        for column in wordy
        if column < points and hints.get(column) not in (Hint.REMARK, Hint.METHOD)
    ]
    text = choice.text or _text_column(body, before_points, points, hints) or first_text
    groups = () if choice.text else tuple(column for column in before_points if column < text)
    numbers = tuple(
        column for column in sorted(filled) if column < text and column not in (*wordy, points)
    )
    columns = Columns((choice.number,) if choice.number else numbers, groups, text, points)

    # Add the optional columns.
    columns = evolve(columns, detail=_detail_column(body, hints, columns, figures))
    columns = evolve(columns, method=_method_column(body, hints, columns, wordy))
    titles = _hinted(wordy, hints, columns, Hint.TEXT)
    text_header = fold_for_search(" ".join(headers.get(text, ())))
    if titles and not choice.text and _ONLY_REMARKS.match(text_header):
        # Only notes or documents stand before the points, and the criteria after them.
        method = 0 if columns.method == titles else columns.method
        columns = evolve(columns, text=titles, method=method)
    else:
        columns = _corrected_for_unusual_layouts(columns, hints, wordy, choice)
    return evolve(
        columns,
        bonus=_hinted(sorted(filled), hints, columns, Hint.BONUS),
        penalty=_hinted(sorted(filled), hints, columns, Hint.PENALTY),
    )


def _corrected_for_unusual_layouts(
    columns: Columns, hints: Mapping[int, Hint], wordy: Sequence[int], choice: TableColumns
) -> Columns:
    """Return *columns*, corrected where the one that was taken for the method is headed as the criteria's text."""
    if hints.get(columns.method) is not Hint.TEXT:
        return columns
    # The criteria stand to the right of their method.
    if hints.get(columns.text) is Hint.METHOD and not choice.text:
        return evolve(columns, text=columns.method, method=columns.text)
    # Text and points come twice: first for the section, then for the criterion.
    if columns.detail:
        return _with_sections_beside(columns, hints, wordy)
    return columns


def _wordy_columns(
    body: Sequence[Cells], hints: Mapping[int, Hint], filled: Mapping[int, int]
) -> list[int]:
    """Return the columns in which most of the *filled* cells hold words, unless their header says `number`."""
    worded = Counter(column for cells in body for column in cells if is_wording(cells[column]))
    return [
        column
        for column in sorted(worded)
        if 2 * worded[column] > filled[column] and hints.get(column) is not Hint.NUMBER
    ]


def _figure_columns(body: Sequence[Cells], filled: Mapping[int, int]) -> list[int]:
    """Return the columns in which at least a third of the *filled* cells begin with points."""
    numeric = Counter(
        column for cells in body for column in cells if _begins_with_points(cells[column])
    )
    return [column for column in sorted(numeric) if 3 * numeric[column] >= filled[column]]


def _points_column(
    body: Sequence[Cells], hints: Mapping[int, Hint], figures: Sequence[int], text: int
) -> int | None:
    """Return the column of standard points among *figures*: 0 if the titles state them, and None if nothing does."""
    # Go by the headers: “Điểm chuẩn” (standard points) is the best sign, and “Tự chấm” (self-scored) the worst.
    best_first = (
        column
        for hint in _POINTS_ORDER
        for column in figures
        if hints.get(column, Hint.NONE) is hint
    )
    points = next(best_first, 0)
    if hints.get(points) in (Hint.STANDARD, Hint.POINTS):
        return points
    # No header names the points. Most titles may end with them: “Dự họp (5 điểm)” (meetings, 5 points).
    titles = (cells.get(text, "").partition("\n")[0] for cells in body)
    if 2 * sum(bool(IN_TITLE.search(title)) for title in titles) > len(body):
        return 0
    return points or None


def _hinted(
    candidates: Sequence[int], hints: Mapping[int, Hint], columns: Columns, *wanted: Hint
) -> int:
    """Return the first candidate right of the text, other than the points, with the earliest of the *wanted* hints."""
    free = [column for column in candidates if column > columns.text and column != columns.points]
    return next((column for hint in wanted for column in free if hints.get(column) is hint), 0)


def _detail_column(
    body: Sequence[Cells], hints: Mapping[int, Hint], columns: Columns, figures: Sequence[int]
) -> int:
    """Return a second column of standard points. One that is filled only beside the first holds somebody's scores."""
    detail = _hinted(figures, hints, columns, Hint.STANDARD, Hint.POINTS)
    has_rows_of_its_own = any(detail in cells and columns.points not in cells for cells in body)
    return detail if has_rows_of_its_own else 0


def _method_column(
    body: Sequence[Cells], hints: Mapping[int, Hint], columns: Columns, wordy: Sequence[int]
) -> int:
    """Return the column that says how rows are scored.

    Its header is like “Cách chấm” (how to score). Failing that, it holds words under a header like “Thang điểm”
    (scale of points), or is a second column of text in the rows that have points.
    """
    filled = sorted({column for cells in body for column in cells})
    scored_rows = (cells for cells in body if columns.points in cells or columns.detail in cells)
    beside_points = {column for cells in scored_rows for column in cells}
    return (
        _hinted(filled, hints, columns, Hint.METHOD)
        or _hinted(wordy, hints, columns, Hint.STANDARD)
        or _hinted(sorted({*wordy} & beside_points), hints, columns, Hint.TEXT)
    )


def _with_sections_beside(
    columns: Columns, hints: Mapping[int, Hint], wordy: Sequence[int]
) -> Columns:
    """Return the columns of a table that runs: section, its points, criterion, its points.

    What was taken for the text and its points are then the sections, and the supposed method is the text.
    """
    shifted = evolve(
        columns,
        groups=(*columns.groups, columns.text),
        group_points=columns.points,
        text=columns.method,
        points=columns.detail,
        detail=columns.points,
    )
    return evolve(shifted, method=_hinted(wordy, hints, shifted, Hint.METHOD))


def _begins_with_points(text: str) -> bool:
    return match_points(text.partition("\n")[0]) is not None


def _text_column(
    body: Sequence[Cells], candidates: Sequence[int], points: int, hints: Mapping[int, Hint]
) -> int:
    """Return which of several columns of words names the criteria, and not their sections; 0 without *candidates*.

    A criterion's name changes with each row that has points, while a section's name seldom does. So it is the first
    column that changes nearly as often as any.
    """
    criteria = (cells for cells in body if not any(map(TOTAL_START.match, cells.values())))
    # The empty row stands above the first, so that all its words are new.
    scored: list[Cells] = [{}, *(cells for cells in criteria if points in cells)]
    changes = Counter(
        column
        for above, cells in pairwise(scored)
        for column in cells
        if cells[column] != above.get(column)
    )
    # A column names sections too if it is empty in some scored row where the next, headed like a text, is filled.
    for outer, inner in pairwise(candidates):
        if hints.get(inner) is Hint.TEXT and any(
            inner in cells and outer not in cells for cells in scored
        ):
            changes[outer] = 0  # it is merged downwards beside several criteria
    most = max((changes[column] for column in candidates), default=0)
    return next((column for column in candidates if changes[column] >= MOSTLY * most), 0)
