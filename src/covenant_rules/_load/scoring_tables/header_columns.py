"""What the header of a scoring table says above each column, and which cells stand under it."""

from __future__ import annotations

import re
from collections import Counter, defaultdict
from collections.abc import Mapping, Sequence

from covenant_rules._common.semantics import undone
from covenant_rules._load.scoring_tables.header import Cells, Hint, hint_of
from covenant_rules._load.scoring_tables.numbering import parse_label
from covenant_rules._load.scoring_tables.printed import match_points, visible_text
from covenant_rules._load.tabular.grid import Grid

Headers = Mapping[int, tuple[str, ...]]


def header_texts(grid: Grid, header: Sequence[int]) -> Headers:
    """Return the distinct texts above each column, from the top. A merged cell stands above all its columns."""
    headers: dict[int, tuple[str, ...]] = {}
    for column in range(1, grid.width + 1):
        # Only the start of a very long cell is looked at.
        cells = (
            " ".join(visible_text(grid.merged_text(row, column)[:500]).split()) for row in header
        )
        texts = tuple(dict.fromkeys(filter(None, cells)))
        # A last cell such as “(điểm)” (points), or a dash, names nothing.
        if len(texts) > 1 and texts[-1][0] in "([-–…":
            texts = texts[:-1]
        # CSV has no merged cells: a name above two columns stands above the first only.
        on_the_left = headers.get(column - 1, ())
        lacks_top_cell = texts and not grid.merged_text(header[0], column)
        if lacks_top_cell and len(on_the_left) > len(texts):
            texts = (on_the_left[0], *texts)
        headers[column] = texts
    return headers


def column_hint(headers: Headers, column: int, unit_names: frozenset[str]) -> Hint:
    """Return the hint of the lowest header cell that has one; the names of units give none."""
    texts = [text for text in headers.get(column, ()) if text not in unit_names]
    lowest_first = [hint for hint in map(hint_of, reversed(texts)) if hint]
    if not lowest_first:
        return Hint.NONE
    # “Điểm” (points) under “Tự chấm” (self-scored) is somebody's score, and not the standard.
    is_under_score = lowest_first[0] is Hint.POINTS and Hint.SCORE in lowest_first
    if is_under_score and not _details_standard(headers, column):
        return Hint.SCORE
    return lowest_first[0]


def _details_standard(headers: Headers, column: int) -> bool:
    """Say whether a column is like “Điểm chi tiết” (detailed points), and shares its upper header with the standard."""
    *above, own = headers[column]
    is_named = re.search(r"(?i)chi tiết|thành phần|tối thiểu|từng|mức", own) is not None
    beside = (texts for texts in headers.values() if [*texts[:-1]] == above)
    return is_named and any(hint_of(texts[-1]) is Hint.STANDARD for texts in beside)


def align_with_header(
    grid: Grid, header: Sequence[int], body: Mapping[int, Cells]
) -> tuple[dict[int, Cells], dict[tuple[int, int], int]]:
    """Move each cell of the body to the first column of the header cell above it.

    Where the borders of two rows are a hair apart, Word splits a column in two. What looks like one column of points
    would then be spread over both. Return the new body, and for each row and new column the grid's column that the
    cell came from.
    """
    if not (header and grid.merged):
        return dict(body), {}
    under_header = _columns_under_header_cells(grid, header[-1], body)
    # A header cell with two cells under it in some row really has several columns, and they stay.
    divided = {start for (_, start), columns in under_header.items() if len(columns) > 1}
    aligned: dict[int, dict[int, str]] = defaultdict(dict)
    origins = {}
    for (number, start), columns in under_header.items():
        for column in columns:
            target = column if start in divided else start
            aligned[number][target] = body[number][column]
            origins[number, target] = column
    return dict(aligned), origins


def _columns_under_header_cells(
    grid: Grid, header_row: int, body: Mapping[int, Cells]
) -> dict[tuple[int, int], list[int]]:
    """Group the filled cells of each row by the header cell under which they stand.

    If a header cell is merged over columns 3 and 4, and row 7 has text in column 4, the result has `(7, 3): [4]`.
    """
    starts = {}
    for column in range(1, grid.width + 1):
        # The anchor of a merged cell is its top left corner.
        _, starts[column] = grid.merged_area_corners.get((header_row, column), (header_row, column))
    right_ends = {(top, left): right for top, left, _, right in grid.merged}
    # A column with a filled cell of its own is no sliver between two borders. The titles are such a column where
    # one header cell covers both the numbers and the titles.
    real_columns = {
        column
        for number, cells in body.items()
        for column in cells
        if right_ends.get((number, column), column) == column
    }
    number_columns = _number_columns(body)
    under_header: dict[tuple[int, int], list[int]] = defaultdict(list)
    for number, cells in body.items():
        for column in cells:
            start = starts[column]
            # A merged cell that begins in the middle of a header cell may have its left border drawn a little too far
            # left. So it goes under the header of its second column.
            is_wide = right_ends.get((number, column), column) > column
            if start != column and is_wide:
                # Only the row's number may precede a title. After the title comes, say, a unit of measure.
                is_first_text = all(
                    other in number_columns or parse_label(text)
                    for other, text in cells.items()
                    if start <= other < column
                )
                is_title = (
                    column in real_columns and is_first_text and not match_points(cells[column])
                )
                if not is_title or undone("merged-title-keeps-its-column"):
                    start = starts.get(column + 1, start)
            under_header[number, start].append(column)
    return under_header


def _number_columns(body: Mapping[int, Cells]) -> set[int]:
    """Return the columns that mostly hold the numbers of rows, such as "1.2" or "a)"."""
    lead: Counter[int] = Counter()  # of numbers over other texts
    for cells in body.values():
        for column, text in cells.items():
            lead[column] += 1 if parse_label(text) else -1
    return {column for column in lead if lead[column] > 0}
