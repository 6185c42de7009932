"""Find the tables of reports in a grid, and tell their rows from titles, totals and signatures."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence

from attrs import define, field

from covenant_rules.files.tabular.captions import read_caption
from covenant_rules.files.tabular.cells import MEASURE, TASK, UNIT
from covenant_rules.files.tabular.grid import MERGED_CELL, BadCell, Grid, cell_text
from covenant_rules.files.tabular.headers import header_at, is_figure
from covenant_rules.files.tabular.labels import (
    ROW_NUMBER,
    TASK_NUMBERS,
    column_role,
    is_column_numbering,
    is_signature,
    is_total,
)
from covenant_rules.files.tabular.layout import Figures, Layout, layout_of
from covenant_rules.files.tabular.vocabulary import Vocabulary
from covenant_rules.text.memo import once_per_value

MAX_TITLE_ROWS = 40
_HEADING = re.compile(r"([IVX]+|[A-Z])[.)] |(?i:cụm|khối|nhóm) ")


@define
class Table:
    """One table of a grid.

    Attributes:
        caption: what is said of all its figures.
        rows: the rows that hold figures.
        skipped_rows: the others under its header, and the titles above it.
    """

    grid: Grid
    layout: Layout
    caption: Figures
    rows: list[int] = field(factory=list)
    skipped_rows: list[int] = field(factory=list)

    @property
    def value_columns(self) -> list[int]:
        """The columns of figures, or of the counts of tasks."""
        roles = self.layout.roles
        return [*self.layout.figures, *(roles[name] for name in TASK_NUMBERS if name in roles)]

    def read_rows(self) -> Iterator[tuple[int, Sequence[object]]]:
        """Yield each row with its number, as long as the header and with merged names filled in."""
        width = max(*self.layout.header.labels, *self.layout.roles.values())
        value_columns = self.value_columns
        for row in self.rows:
            values = self.grid.values[row]
            if len(values) < width or self.grid.merged:
                values = [*values, *[None] * (width - len(values))]
                if self.grid.merged:
                    self._unmerge(row, values, value_columns)
            yield row, values

    def _unmerge(self, row: int, values: list[object], value_columns: Sequence[int]) -> None:
        for column in (*self.layout.roles.values(), *value_columns):
            anchor = self.grid.anchors.get((row, column))
            if anchor and anchor != (row, column) and (text := self.grid.text(*anchor)):
                # One figure across two units may be of each, or of both together.
                values[column - 1] = BadCell(MERGED_CELL, text) if column in value_columns else text


def find_tables(grid: Grid, vocabulary: Vocabulary, *, loosely: bool = False) -> list[Table]:
    """Return the tables of reports in *grid*; a header that stands again begins another one.

    With *loosely* a header counts even where none of its figures is known, so that they can be named.
    """
    rows = list(grid.values)
    layout = _first_layout(grid, rows, vocabulary, loosely=loosely)
    if layout is None:
        return []
    titles = rows[: rows.index(layout.header.rows[0])]
    tables = [_table(grid, layout, titles, vocabulary)]
    sorter = _RowSorter(tables[0], vocabulary)
    for index, row in enumerate(rows):
        table = tables[-1]
        if row <= table.layout.header.rows[-1]:
            continue
        if sorter.has_known_name(row):
            sorter.is_under_table = False
            table.rows.append(row)
        elif sorter.may_be_header(row) and (layout := _layout_at(grid, rows, index, vocabulary)):
            last = table.rows[-1] if table.rows else table.layout.header.rows[-1]
            between = [skipped for skipped in table.skipped_rows if skipped > last]
            tables.append(_table(grid, layout, between, vocabulary))
            if not between:  # the header of a new page
                tables[-1].caption = table.caption
            sorter = _RowSorter(tables[-1], vocabulary)
        elif sorter.holds_report(row):
            table.rows.append(row)
        else:
            table.skipped_rows.append(row)
    return tables


def _first_layout(
    grid: Grid, rows: Sequence[int], vocabulary: Vocabulary, *, loosely: bool
) -> Layout | None:
    if UNIT in grid.keys and (layout := _layout_of_keys(vocabulary, tuple(grid.keys))):
        return layout
    for index in range(min(len(rows), 1 if 0 in grid.values else MAX_TITLE_ROWS)):
        if layout := _layout_at(grid, rows, index, vocabulary, loosely=loosely):
            return layout
    return None


@once_per_value
def _layout_of_keys(vocabulary: Vocabulary, keys: tuple[str, ...]) -> Layout | None:
    """Return the layout of mappings whose keys alone decide it; a server sends the same ones all day."""
    layout = _layout_at(Grid("", {0: keys}), [0], 0, vocabulary)
    return None if layout is None or layout.skipped else layout


def _layout_at(
    grid: Grid, rows: Sequence[int], index: int, vocabulary: Vocabulary, *, loosely: bool = False
) -> Layout | None:
    header = header_at(grid, rows, index, vocabulary)
    if header is None:
        return None
    layout = layout_of(header, vocabulary)
    if header.uses_ids:
        return layout
    if any(_is_labelled(grid, rows[index], column) for column in header.names.values()):
        return layout if layout.is_recognised or (loosely and layout.figures) else None
    # Without a known label only the last row above the names is their header; others are titles.
    under = [row for row in rows[index : index + MAX_TITLE_ROWS] if row > header.rows[-1]]
    for row in under:
        for column in header.names.values():
            name = grid.text(row, column)
            if vocabulary.units(name) or vocabulary.keys(name):
                return layout if layout.is_recognised else None
        texts = [grid.text(row, column) for column in layout.figures]
        if any(text and not is_figure(text.strip("()")) for text in texts):
            break
    return None


def _is_labelled(grid: Grid, row: int, column: int) -> bool:
    text = grid.text(row, column)
    return column_role(text) is not None and not text.endswith(":")


def _table(grid: Grid, layout: Layout, titles: list[int], vocabulary: Vocabulary) -> Table:
    is_plain = layout.header.uses_ids and not titles and not grid.caption
    caption = Figures() if is_plain else read_caption(grid, titles, vocabulary)
    return Table(grid, layout, caption, skipped_rows=titles)


class _RowSorter:
    """Tells the rows of one table that are reports. A row with figures is one, unless it is a total."""

    def __init__(self, table: Table, vocabulary: Vocabulary) -> None:
        self.table = table
        self.grid = table.grid
        self.vocabulary = vocabulary
        names = table.layout.header.names
        self.role = next(role for role in (UNIT, MEASURE, TASK) if role in names)
        self.column = names[self.role]
        self.known_names: set[str] = set()
        self.is_under_table = False

    def has_known_name(self, row: int) -> bool:
        value = self.grid.value(row, self.column)
        if type(value) is str and value in self.known_names:
            return True
        name = self.grid.merged_text(row, self.column)
        if name not in self.known_names:
            matches = self.vocabulary.units if self.role == UNIT else self.vocabulary.keys
            if not matches(name) or self._numbers_columns(row):
                return False
            self.known_names.add(name)
        return True

    def may_be_header(self, row: int) -> bool:
        name = self.grid.text(row, self.column)
        is_label = column_role(name) or name in self.table.layout.header.labels.get(self.column, ())
        return bool(is_label) and 0 not in self.grid.values

    def holds_report(self, row: int) -> bool:
        """Say whether a row with an unknown name is a report: of a new unit, or a mistake to name."""
        name = self.grid.merged_text(row, self.column)
        first = next(filter(None, map(cell_text, self.grid.values[row])), "")
        is_rule = not name and not any(
            cell_text(value).strip("-–—") for value in self.grid.values[row]
        )
        if is_rule or is_total(name or first) or self._numbers_columns(row):
            return False
        values = [
            text for column in self.table.value_columns if (text := self.grid.text(row, column))
        ]
        if any(map(is_figure, values)):
            if name and not self.is_under_table:
                self.known_names.add(name)
            return True
        # A level such as `Đã ký` or a post under `Chức vụ` signs nothing.
        self.is_under_table |= is_signature(first) or (not name and any(map(is_signature, values)))
        if self.is_under_table:
            return False
        return bool(values) or (bool(name) and self._lists_unit(row))

    def _lists_unit(self, row: int) -> bool:
        """Say whether a row without figures is a unit that has not reported, and no heading."""
        layout = self.table.layout
        if self.role != UNIT:
            return False
        if ROW_NUMBER in layout.roles:
            return self.grid.text(row, layout.roles[ROW_NUMBER]).isdecimal()
        if self.vocabulary.unit_titles:
            return len(self.grid.filled_columns(row)) > 1 or 0 in self.grid.values
        is_heading = _HEADING.match(self.grid.text(row, self.column)) and not layout.header.uses_ids
        return not is_heading and (row, self.column) not in self.grid.anchors

    def _numbers_columns(self, row: int) -> bool:
        if self.table.rows:
            return False
        name = self.grid.text(row, self.column)
        vocabulary = self.vocabulary
        may_be_id = self.table.layout.header.uses_ids and not vocabulary.unit_titles
        if name in vocabulary.unit_titles or (may_be_id and name.isalnum()):
            return False
        return is_column_numbering([cell_text(value) for value in self.grid.values[row]])
