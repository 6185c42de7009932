"""Find the scoring tables among the grids of a file."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Callable, Iterator, Mapping, Sequence
from functools import cached_property

from attrs import evolve, frozen

from covenant_rules.files.tabular.grid import Grid
from covenant_rules.files.tabular.unit_headers import (
    HeaderCells,
    names_of_units,
    stages_named_like_units,
)
from covenant_rules.files.tabular.vocabulary import Vocabulary
from covenant_rules.office.scoring_tables.columns import Columns, TableColumns, choose_columns
from covenant_rules.office.scoring_tables.header import (
    Cells,
    Hint,
    find_header,
    hint_of,
    numbers_columns,
)
from covenant_rules.office.scoring_tables.printed import match_points, visible_text

NO_CHOICE = TableColumns()
Headers = Mapping[int, tuple[str, ...]]
OwnUnit = Callable[[Grid, Sequence[str]], str]  # whose table it is, by its grid and preamble


@frozen(eq=False)
class ScoringTable:
    """A grid that has a column of text and standard points.

    Attributes:
        headers: the header cells above each column, from the top.
        body: the rows under the header, by number.
        origins: the column of the grid, for each cell that *body* has in another column.
        preamble: the lines above the header.
        unit_names: the header cells that name units, although their words suggest something else.
        stages: the header cells that name stages, although units have such names.
        is_continuation: whether it has no header, and goes on with the table before it.
    """

    grid: Grid
    headers: Headers
    columns: Columns
    body: Mapping[int, Cells]
    origins: Mapping[tuple[int, int], int]
    preamble: tuple[str, ...]
    unit_names: frozenset[str] = frozenset()
    stages: HeaderCells = frozenset()
    is_continuation: bool = False

    @property
    def position(self) -> int:
        """Which table or worksheet of its file it is, from 1."""
        return self.grid.sheet.number if self.grid.sheet else 1

    @cached_property
    def remark_columns(self) -> list[int]:
        """The columns of notes and evidence that are not one unit's among several."""
        return [
            column
            for column, texts in self.headers.items()
            if len(texts) == 1 and self.hint(column) is Hint.REMARK
        ]

    def hint(self, column: int) -> Hint:
        """Return what the header of a column suggests."""
        return _column_hint(self.headers, column, self.unit_names)

    @property
    def unread_columns(self) -> list[int]:
        """The columns whose own header speaks of points or weights, and whose cells are not read."""
        columns = self.columns
        read = {columns.points, columns.detail, columns.method, columns.bonus, columns.penalty}
        unread = []
        for column in sorted(self.headers.keys() - read - {columns.text, *columns.groups}):
            cells = [row[column] for row in self.body.values() if column in row]
            hint = self.hint(column)
            is_scale = hint in (Hint.WEIGHT, Hint.STANDARD) and bool(cells)
            is_amount = hint in (Hint.POINTS, Hint.BONUS, Hint.PENALTY)
            if is_scale or (is_amount and any(map(match_points, cells))):
                unread.append(column)
        return unread

    def origin(self, row: int, column: int) -> tuple[int, int]:
        """Return where a cell of the body stands in the grid."""
        return row, self.origins.get((row, column), column)


def find_scoring_tables(
    grids: Sequence[Grid],
    choice: TableColumns = NO_CHOICE,
    vocabulary: Vocabulary | None = None,
    own_unit: OwnUnit | None = None,
) -> Iterator[ScoringTable]:
    """Yield the grids that can be read as a scoring table; with a *vocabulary*, units may head its columns."""
    previous = None
    for grid in grids:
        previous = _scoring_table(grid, previous, choice, vocabulary, own_unit)
        if previous is not None:
            yield previous


def _scoring_table(
    grid: Grid,
    previous: ScoringTable | None,
    choice: TableColumns,
    vocabulary: Vocabulary | None,
    own_unit: OwnUnit | None,
) -> ScoringTable | None:
    rows: dict[int, Cells] = {}
    for number, values in grid.values.items():
        texts = (
            (column, visible_text(value))
            for column, value in enumerate(values, 1)
            if value is not None
        )
        if cells := {column: text for column, text in texts if text}:
            rows[number] = cells
    header = find_header(rows)
    if previous is not None and _continues(grid, rows, header, previous):
        preamble = tuple(grid.caption.splitlines())
        return evolve(
            previous, grid=grid, body=rows, origins={}, preamble=preamble, is_continuation=True
        )
    header_cells = [rows[number] for number in header]
    body = {
        number: cells
        for number, cells in rows.items()
        if number > max(header, default=-1)
        and cells not in header_cells
        and not numbers_columns(cells)
    }
    headers = _headers(grid, header)
    aligned, origins = _align(grid, header, body)
    above = [cells for number, cells in rows.items() if number < min(header, default=0)]
    lines = "\n".join([grid.caption, *("\t".join(cells.values()) for cells in above)])
    preamble = tuple(lines.strip().splitlines())
    names: frozenset[str] = frozenset()
    stages: HeaderCells = frozenset()
    if vocabulary is not None:
        names = names_of_units(headers.values(), vocabulary, _suggests_numbers)
        unit = own_unit(grid, preamble) if names and own_unit else ""
        stages = stages_named_like_units(headers.values(), vocabulary, unit)
        if not unit and previous is not None and previous.headers == headers:
            stages = previous.stages  # a new page repeats the header, but not the unit
        names -= {text for _, text in stages}
    hints = {column: _column_hint(headers, column, names) for column in headers}
    columns = choose_columns([*aligned.values()], hints, choice)
    if columns is None:
        return None
    return ScoringTable(grid, headers, columns, aligned, origins, preamble, names, stages)


def _suggests_numbers(text: str) -> bool:
    """Say whether a header suggests something that a unit's column could be taken for."""
    return hint_of(text) not in (Hint.NONE, Hint.NUMBER, Hint.TEXT)


def _continues(
    grid: Grid, rows: Mapping[int, Cells], header: Sequence[int], previous: ScoringTable
) -> bool:
    """Say whether a table begins with rows like those of *previous*, as after the end of a page."""
    columns = previous.columns
    return grid.width == previous.grid.width and any(
        columns.text in cells and match_points(cells.get(columns.points, ""))
        for number, cells in rows.items()
        if not header or number < header[0]
    )


def _headers(grid: Grid, header: Sequence[int]) -> Headers:
    headers = {}
    for column in range(1, grid.width + 1):
        texts = (
            " ".join(visible_text(grid.merged_text(row, column)[:500]).split()) for row in header
        )
        headers[column] = tuple(dict.fromkeys(filter(None, texts)))
        if len(headers[column]) > 1 and headers[column][-1][0] in "([-–…":  # `(điểm)`, or a dash
            headers[column] = headers[column][:-1]
        # CSV has no merged cells: a name above two columns stands above the first only.
        is_uncovered = headers[column] and not grid.merged_text(header[0], column)
        if is_uncovered and len(headers.get(column - 1, ())) > len(headers[column]):
            headers[column] = (headers[column - 1][0], *headers[column])
    return headers


def _column_hint(headers: Headers, column: int, unit_names: frozenset[str]) -> Hint:
    """Return the hint of the lowest header cell that has one; what stands under a score is none of the standard."""
    texts = [text for text in headers.get(column, ()) if text not in unit_names]
    hints = [hint for hint in map(hint_of, reversed(texts)) if hint]
    if Hint.SCORE in hints and hints[0] is Hint.POINTS and not _details_standard(headers, column):
        return Hint.SCORE
    return hints[0] if hints else Hint.NONE


def _details_standard(headers: Headers, column: int) -> bool:
    """Say whether a column names a kind of points, under a header that holds the standard too."""
    *above, own = headers[column]
    is_named = re.search(r"(?i)chi tiết|thành phần|tối thiểu|từng|mức", own) is not None
    beside = (texts for texts in headers.values() if [*texts[:-1]] == above)
    return is_named and any(hint_of(texts[-1]) is Hint.STANDARD for texts in beside)


def _align(
    grid: Grid, header: Sequence[int], body: Mapping[int, Cells]
) -> tuple[dict[int, Cells], dict[tuple[int, int], int]]:
    """Join the columns that look like one: Word splits a column where borders are a hair apart."""
    if not (header and grid.merged):
        return dict(body), {}
    starts = {
        column: grid.anchors.get((header[-1], column), (0, column))[1]
        for column in range(1, grid.width + 1)
    }
    right_ends = {(top, left): right for top, left, _, right in grid.merged}
    under_header: dict[tuple[int, int], list[int]] = defaultdict(list)
    for number, cells in body.items():
        for column in cells:
            start = starts[column]
            if start != column and right_ends.get((number, column), column) > column:
                start = starts.get(
                    column + 1, start
                )  # it only begins under the header before its own
            under_header[number, start].append(column)
    divided = {start for (_, start), columns in under_header.items() if len(columns) > 1}
    aligned: dict[int, dict[int, str]] = defaultdict(dict)
    origins = {}
    for (number, start), columns in under_header.items():
        for column in columns:
            target = column if start in divided else start
            aligned[number][target] = body[number][column]
            origins[number, target] = column
    return dict(aligned), origins
