"""Find the tables of reports in a grid, and tell their rows from titles, totals and signatures."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from itertools import filterfalse

from attrs import define, evolve, field

from covenant_rules.files.tabular.captions import read_caption
from covenant_rules.files.tabular.cells import MEASURE, TASK, UNIT
from covenant_rules.files.tabular.doubtful_units import rows_of_units, with_columns_of_units
from covenant_rules.files.tabular.grid import MERGED_CELL, BadCell, Grid, Position, cell_text
from covenant_rules.files.tabular.headers import SAMPLE_ROWS, header_at, is_figure
from covenant_rules.files.tabular.labels import (
    ROW_NUMBER,
    UNIT_OF_MEASURE,
    column_role,
    is_column_numbering,
    is_signature,
    is_total,
    may_be_no_unit,
)
from covenant_rules.files.tabular.layout import Figures, Layout, layout_of
from covenant_rules.files.tabular.totals import Label, label_kind
from covenant_rules.files.tabular.vocabulary import Vocabulary
from covenant_rules.text.memo import once_per_value
from covenant_rules.text.semantics import is_replay, undone

MAX_TITLE_ROWS = 40
MANY_ROWS = 200  # from so many on, a frame is read by columns
_DASHES = "-–—"
_NO_CAPTION = Figures()
_HEADING = re.compile(r"([IVX]+|[A-Z])[.)] |(?i:cụm|khối|nhóm|biểu|bảng|phụ lục) |.*: ")
_GROUP_NUMBER = re.compile(r"([IVX]+|[A-H])([.)]|$)")
_GROUP_TITLE = re.compile(r"([IVX]+|[A-H])[.)] ")
_YEAR = re.compile("20[1-4][0-9]")
_BETWEEN_PAGES = re.compile(r"(trang|tiếp theo|tiếp|[\W\d])*+", re.IGNORECASE)


@define
class Table:
    """One table of a grid.

    Attributes:
        caption: what is said of all its figures.
        rows: the rows that hold figures.
        skipped_rows: the others under its header, and the titles above it.
        is_continuation: whether its header stands in an earlier grid.
        unit_above: in a continuation, the last unit of the page before.
        doubtful_units: the place of each unit whose name could also label a total.
        plainly_named: the rows of a long frame whose names are known to be no totals, signers or ditto marks.
    """

    grid: Grid
    layout: Layout
    caption: Figures
    rows: list[int] = field(factory=list)
    skipped_rows: list[int] = field(factory=list)
    is_continuation: bool = False
    unit_above: str = ""
    doubtful_units: dict[str, Position] = field(factory=dict, init=False)
    plainly_named: set[int] = field(factory=set, init=False)

    @property
    def is_long_frame(self) -> bool:
        """Whether it is a program's table of many rows, each with nothing but a `unit` and figures."""
        is_frame = 0 in self.grid.values and self.layout.header.uses_ids
        is_bare = self.layout.roles.keys() == {UNIT} and self.caption == _NO_CAPTION
        return len(self.grid.values) > MANY_ROWS and is_frame and is_bare and not is_replay()

    @property
    def header_end(self) -> int:
        """The row of the grid under which its own rows begin."""
        return 0 if self.is_continuation else self.layout.header.rows[-1]

    def read_rows(self) -> Iterator[tuple[int, Sequence[object]]]:
        """Yield each row with its number, as long as the header and with merged names filled in."""
        width = self.layout.width
        implied_units = self.implied_units()
        for row in self.rows:
            values = self.grid.values[row]
            if len(values) < width or self.grid.merged:
                values = [*values, *[None] * (width - len(values))]
                if self.grid.merged:
                    self._unmerge(row, values)
            if row in implied_units:
                values = list(values)
                values[self.layout.roles[UNIT] - 1] = implied_units[row]
            yield row, values

    def implied_units(self) -> dict[int, str]:
        """Return the unit of each row that leaves it out, where units stand beside their first row only."""
        header = self.layout.header
        if header.uses_ids or not {UNIT, MEASURE} <= header.names.keys():
            return {}
        units = {min(self.rows, default=0) - 1: self.unit_above}
        implied = {}
        previous = ""
        for row in self.rows:
            name = self.grid.text(row, header.names[UNIT])
            if name and name == previous:  # where names are repeated, a gap is a slip
                return {}
            previous = name
            units[row] = name or units.get(row - 1, "")
            if units[row] and not name:
                implied[row] = units[row]
        return implied

    def _unmerge(self, row: int, values: list[object]) -> None:
        value_columns = self.layout.value_columns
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
    return _sort_rows(_table(grid, layout, titles, vocabulary), vocabulary)


def continued_tables(grid: Grid, previous: Table, vocabulary: Vocabulary) -> list[Table]:
    """Return the tables of a Word table that may go on from *previous*, with or without a header."""
    is_adjacent = _BETWEEN_PAGES.fullmatch(grid.caption) is not None
    may_go_on = is_adjacent and grid.width == previous.grid.width
    table = Table(grid, previous.layout, previous.caption, is_continuation=True)
    if not (may_go_on and _RowSorter(table, vocabulary).begins_with_report()):
        tables = find_tables(grid, vocabulary)
        if tables:
            has_titles = tables[0].layout.header.rows[0] > min(grid.values)
            _inherit_caption(tables[0], previous, is_adjacent=is_adjacent and not has_titles)
        return tables
    if previous.rows and UNIT in previous.layout.roles:
        last = previous.rows[-1]
        written = previous.grid.text(last, previous.layout.roles[UNIT])
        table.unit_above = previous.implied_units().get(last, written)
    return _sort_rows(table, vocabulary)


def _inherit_caption(table: Table, previous: Table, *, is_adjacent: bool) -> None:
    """Keep the caption on a new page, and the unit of money wherever the same header stands again."""
    is_repeated = table.layout.header.labels == previous.layout.header.labels
    if is_adjacent:
        table.caption = previous.caption
    elif is_repeated and not table.caption.unit_of_measure:
        table.caption = evolve(table.caption, unit_of_measure=previous.caption.unit_of_measure)


def _sort_rows(first: Table, vocabulary: Vocabulary) -> list[Table]:
    """Give each row of a grid to its *first* table, or to one that begins further down."""
    grid = first.grid
    rows = list(grid.values)
    tables = [first]
    sorter = _RowSorter(first, vocabulary)
    has_new_units = not vocabulary.unit_titles and first.is_long_frame
    for index, row in enumerate(rows):
        table = tables[-1]
        if has_new_units and sorter.is_plainly_named_report(row):
            table.plainly_named.add(row)
            table.rows.append(row)
            continue
        if row <= table.header_end:
            continue
        if sorter.has_known_name(row):
            sorter.is_under_table = False
            table.rows.append(row)
        elif sorter.may_be_header(row) and (layout := _layout_at(grid, rows, index, vocabulary)):
            last = table.rows[-1] if table.rows else table.header_end
            between = [skipped for skipped in table.skipped_rows if skipped > last]
            tables.append(_table(grid, layout, between, vocabulary))
            _inherit_caption(tables[-1], table, is_adjacent=not between)
            sorter = _RowSorter(tables[-1], vocabulary)
        elif unit := sorter.unit_in_heading(row):
            if table.rows:
                tables.append(evolve(table, rows=[], skipped_rows=[]))
                sorter = _RowSorter(tables[-1], vocabulary)
            tables[-1].caption = evolve(table.caption, unit=unit)
        elif sorter.holds_report(row):
            table.rows.append(row)
        else:
            table.skipped_rows.append(row)
    if not vocabulary.unit_titles:
        for table in tables:
            _take_doubtful_units(table, vocabulary)
    return tables


def _take_doubtful_units(table: Table, vocabulary: Vocabulary) -> None:
    """Take back the rows and columns that were skipped as totals, but whose figures are a unit's."""
    if UNIT not in table.layout.roles:
        table.layout = with_columns_of_units(table.grid, table.layout, table.rows, vocabulary)
        for column, figures in table.layout.figures.items():
            if label_kind(figures.unit) is Label.DOUBTFUL:
                table.doubtful_units[figures.unit] = (table.header_end, column)
        return
    under_header = (row for row in table.skipped_rows if row > table.header_end)
    skipped = [row for row in under_header if not _is_merged_label(table, row)]
    if rows := rows_of_units(table.grid, table.layout, table.rows, skipped, vocabulary):
        table.rows = sorted([*table.rows, *rows])
        table.skipped_rows = [row for row in table.skipped_rows if row not in rows]
        column = table.layout.roles[UNIT]
        for row in sorted(rows):
            table.doubtful_units.setdefault(table.grid.merged_text(row, column), (row, column))


def _is_merged_label(table: Table, row: int) -> bool:
    """Say whether the name in a row also covers a column in which units have their number or rank."""
    grid = table.grid
    column = table.layout.roles.get(UNIT)
    if column is None or not grid.merged or undone("merged-label-is-no-unit"):
        return False
    anchor = grid.anchors.get((row, column))
    if anchor is None:
        return False
    nearby = [*table.rows[-1:], *range(row + 1, row + SAMPLE_ROWS)]
    for other in {anchor[1], column + 1} - {column, *table.layout.value_columns}:
        is_covered = grid.anchors.get((row, other)) == anchor
        if is_covered and any(is_figure(grid.value(near, other)) for near in nearby):
            return True
    return False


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
        if not undone("dash-hides-no-header"):
            texts = [text for text in texts if text.strip(_DASHES)]
        if any(text and not is_figure(text.strip("()")) for text in texts):
            break
    return None


def _is_labelled(grid: Grid, row: int, column: int) -> bool:
    text = grid.text(row, column)
    return column_role(text) is not None and not text.endswith(":")


def _table(grid: Grid, layout: Layout, titles: list[int], vocabulary: Vocabulary) -> Table:
    if layout.header.uses_ids and not titles and not grid.caption:
        return Table(grid, layout, _NO_CAPTION)
    lists_units = UNIT in layout.roles or any(figures.unit for figures in layout.figures.values())
    caption = read_caption(grid, titles, vocabulary, has_one_unit=not lists_units)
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
            if not matches(self._full_name(name, row)) or self._numbers_columns(row):
                return False
            self.known_names.add(name)
        return True

    def is_plainly_named_report(self, row: int) -> bool:
        """Say at a glance that a row of a frame `holds_report`, of a new unit; if so, the name becomes known."""
        if not self.table.rows or self.is_under_table:
            return False
        name = self.grid.text(row, self.column)
        if may_be_no_unit(name) or not any(map(is_figure, self._each_value(row))):
            return False
        self.known_names.add(name)
        return True

    def _full_name(self, name: str, row: int) -> str:
        column = self.table.layout.roles.get(UNIT_OF_MEASURE)
        if self.role != MEASURE or column is None:
            return name
        return self.vocabulary.name_with_unit(name, self.grid.merged_text(row, column)) or name

    def may_be_header(self, row: int) -> bool:
        if 0 in self.grid.values:  # a frame has no other header than that row
            return False
        name = self.grid.text(row, self.column)
        is_label = column_role(name) or name in self.table.layout.header.labels.get(self.column, ())
        return bool(is_label)

    def begins_with_report(self) -> bool:
        """Say whether the first row that fills a column of figures is a report, and no header."""
        for row in self.grid.values:
            values = self._values(row)
            if values and not self._numbers_columns(row):
                has_number = any(text[0].isdigit() and not _YEAR.fullmatch(text) for text in values)
                has_names = any(map(self.vocabulary.keys, filterfalse(is_figure, values)))
                is_header = has_names or self.may_be_header(row)
                return not is_header and (has_number or self.has_known_name(row))
        return False

    def unit_in_heading(self, row: int) -> str | None:
        """Return the registered unit that a row names above its own list of measures, or None."""
        if self.role != MEASURE or self._values(row):
            return None
        below = self.grid.text(row + 1, self.column)
        if column_role(below):  # the title of a table with its own header
            return None
        return self.vocabulary.unit(self.grid.merged_text(row, self.column))

    def holds_report(self, row: int) -> bool:
        """Say whether a row with an unknown name is a report: of a new unit, or a mistake to name."""
        name = self.grid.merged_text(row, self.column)
        first = next(filter(None, map(cell_text, self.grid.values[row])), "")
        is_rule = not name and not any(
            cell_text(value).strip(_DASHES) for value in self.grid.values[row]
        )
        if is_rule or self._may_be_total(name, first) or self._numbers_columns(row):
            return False
        if self._heads_group(row) or _is_merged_label(self.table, row):
            return False
        if any(map(is_figure, self._each_value(row))):
            if name and not self.is_under_table:
                self.known_names.add(name)
            return True
        values = self._values(row)
        # A level such as `Đã ký` or a post under `Chức vụ` signs nothing.
        self.is_under_table |= is_signature(first) or (not name and any(map(is_signature, values)))
        if self.is_under_table:
            return False
        return bool(values) or (bool(name) and self._lists_unit(row))

    def _may_be_total(self, name: str, first_cell: str) -> bool:
        if name and self.role == UNIT and not self.vocabulary.unit_titles:
            return label_kind(name) is not Label.NAME
        return is_total(name or first_cell)

    def _values(self, row: int) -> list[str]:
        return list(self._each_value(row))

    def _each_value(self, row: int) -> Iterator[str]:
        texts = (self.grid.text(row, column) for column in self.table.layout.value_columns)
        return filter(None, texts)

    def _heads_group(self, row: int) -> bool:
        """Say whether a row is `I` above the units `1`, `2`, so that its figures are their sums."""
        layout = self.table.layout
        if self.role != UNIT or len(layout.header.names) > 1:
            return False
        if layout.header.uses_ids and undone("subtotal-under-ids"):
            return False
        column = layout.roles.get(ROW_NUMBER, self.column)
        may_be_id = layout.header.uses_ids and column == self.column  # such as `A` or `B.2`
        is_group = (_GROUP_TITLE if may_be_id else _GROUP_NUMBER).match(self.grid.text(row, column))
        return bool(is_group) and self.grid.text(row + 1, column)[:1].isdigit()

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
