"""Find the scoring tables among the grids of a file.

A filled-in table may have a column for each unit or stage, whose names a `Vocabulary` knows.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from functools import cached_property

from attrs import evolve, frozen

from covenant_rules._load.scoring_tables.columns import Columns, TableColumns, choose_columns
from covenant_rules._load.scoring_tables.header import (
    Cells,
    Hint,
    find_header,
    hint_of,
    numbers_columns,
)
from covenant_rules._load.scoring_tables.header_columns import (
    Headers,
    align_with_header,
    column_hint,
    header_texts,
)
from covenant_rules._load.scoring_tables.printed import match_points, visible_text
from covenant_rules._load.tabular.grid import Grid
from covenant_rules._load.tabular.unit_headers import (
    HeaderCells,
    names_of_units,
    stages_named_like_units,
)
from covenant_rules._load.tabular.vocabulary import Vocabulary

NO_CHOICE = TableColumns()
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
        is_personal: whether it is filled in for one person, whose name stands above it.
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
    is_personal: bool = False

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
        return column_hint(self.headers, column, self.unit_names)

    @property
    def unread_columns(self) -> list[int]:
        """The columns whose own header speaks of points or weights, and whose cells are not read."""
        columns = self.columns
        read = {columns.points, columns.detail, columns.method, columns.bonus, columns.penalty}
        unread = []
        for column in sorted(self.headers.keys() - read - {columns.text, *columns.groups}):
            cells = [row[column] for row in self.body.values() if column in row]
            hint = self.hint(column)
            # Weights and standards count whatever their cells hold; the others only with points in them.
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
    """Return a grid as a scoring table, or as the continuation of the *previous* one; None if it is neither."""
    rows = _filled_rows(grid)
    header = find_header(rows)
    if previous is not None and _continues(grid, rows, header, previous):
        # The rest of a table after a page break keeps the headers and columns of its beginning.
        preamble = tuple(grid.caption.splitlines())
        return evolve(
            previous, grid=grid, body=rows, origins={}, preamble=preamble, is_continuation=True
        )
    headers = header_texts(grid, header)
    body, origins = align_with_header(grid, header, _body(rows, header))
    preamble = _preamble(grid, rows, header)
    unit_names: frozenset[str] = frozenset()
    stages: HeaderCells = frozenset()
    if vocabulary is not None:
        # A filled-in table may have a column for each unit. A unit's name may read like a header of points, so such
        # names are found first, and give no hint about their columns.
        unit_names = names_of_units(headers.values(), vocabulary, _suggests_numbers)
        # But a header with a unit's name may also mean a stage of scoring. Knowing whose table it is helps to tell.
        unit = own_unit(grid, preamble) if unit_names and own_unit else ""
        stages = stages_named_like_units(headers.values(), vocabulary, unit)
        if not unit and previous is not None and previous.headers == headers:
            stages = previous.stages  # a new page repeats the header, but not the unit
        unit_names -= {text for _, text in stages}
    hints = {column: column_hint(headers, column, unit_names) for column in headers}
    columns = choose_columns([*body.values()], headers, hints, choice)
    if columns is None:
        return None
    # An import needs the numbers to tell headings from criteria. A filled table is read by its titles.
    if vocabulary is None and not columns.numbers:
        columns = evolve(columns, numbers=_columns_headed_as_numbers(headers, body, columns))
    return ScoringTable(grid, headers, columns, body, origins, preamble, unit_names, stages)


def _columns_headed_as_numbers(
    headers: Headers, body: Mapping[int, Cells], columns: Columns
) -> tuple[int, ...]:
    """Return the unused columns that are headed “TT” or “STT” (number), also to the right of the titles.

    They must begin as a numbering does, since “TT” may also head figures: “thực tế” (actual).
    """
    numbers = []
    for column, texts in headers.items():
        is_headed = " ".join(texts).upper() in ("TT", "STT") and column not in columns.read
        first = next((cells[column] for cells in body.values() if column in cells), "")
        if is_headed and first.rstrip(".") in ("A", "I", "1"):
            numbers.append(column)
    return tuple(numbers)


def _filled_rows(grid: Grid) -> dict[int, Cells]:
    rows: dict[int, Cells] = {}
    for number, values in grid.values.items():
        texts = (
            (column, visible_text(value))
            for column, value in enumerate(values, 1)
            if value is not None
        )
        if cells := {column: text for column, text in texts if text}:
            rows[number] = cells
    return rows


def _body(rows: Mapping[int, Cells], header: Sequence[int]) -> dict[int, Cells]:
    """Return the rows under the header, without those that repeat it or only number the columns."""
    header_rows = [rows[number] for number in header]
    return {
        number: cells
        for number, cells in rows.items()
        if number > max(header, default=-1)
        and cells not in header_rows
        and not numbers_columns(cells)
    }


def _preamble(grid: Grid, rows: Mapping[int, Cells], header: Sequence[int]) -> tuple[str, ...]:
    """Return the lines above the header: the grid's caption, and then its own first rows."""
    above = [cells for number, cells in rows.items() if number < min(header, default=0)]
    lines = "\n".join([grid.caption, *("\t".join(cells.values()) for cells in above)])
    return tuple(lines.strip().splitlines())


def _suggests_numbers(text: str) -> bool:
    """Say whether a header suggests something that a unit's column could be taken for."""
    return hint_of(text) not in (Hint.NONE, Hint.NUMBER, Hint.TEXT)


def _continues(
    grid: Grid, rows: Mapping[int, Cells], header: Sequence[int], previous: ScoringTable
) -> bool:
    """Say whether a grid goes on with the table *previous*, as after the end of a page.

    It is as wide, and above any header of its own it has a row with text and points in the same columns.
    """
    columns = previous.columns
    return grid.width == previous.grid.width and any(
        columns.text in cells and match_points(cells.get(columns.points, ""))
        for number, cells in rows.items()
        if not header or number < header[0]
    )
