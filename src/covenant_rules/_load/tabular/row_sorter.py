"""Tell the rows of a table that are reports from totals, headings, signatures and further headers.

A row's *name* is its unit, or else its measure or task. Its *values* are its filled cells in the columns of figures.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from itertools import filterfalse

from covenant_rules._common.semantics import undone
from covenant_rules._load.tabular.cells import MEASURE, TASK, UNIT
from covenant_rules._load.tabular.found_table import Table
from covenant_rules._load.tabular.grid import cell_text
from covenant_rules._load.tabular.headers import SAMPLE_ROWS, is_figure
from covenant_rules._load.tabular.labels import (
    ROW_NUMBER,
    UNIT_OF_MEASURE,
    column_role,
    is_column_numbering,
    is_post,
    is_signature,
    is_total,
    may_be_no_unit,
    names_maxima,
)
from covenant_rules._load.tabular.totals import Label, label_kind
from covenant_rules._load.tabular.vocabulary import Vocabulary

DASHES = "-–—"
# `II. Các xã`, `Cụm 1` (cluster 1), `Ghi chú: …` (note).
HEADING = re.compile(r"([IVX]+|[A-Z])[.)] |(?i:cụm|khối|nhóm|biểu|bảng|phụ lục) |.*: ")
GROUP_NUMBER = re.compile(r"([IVX]+|[A-H])([.)]|$)")  # `II`, `B.`
_GROUP_TITLE = re.compile(r"([IVX]+|[A-H])[.)] ")  # `II. Các xã`
_YEAR = re.compile("20[1-4][0-9]")


class RowSorter:
    """Judges the rows of one table from the top down. A row with figures is a report, unless it is a total.

    Attributes:
        role: whether a row's name is a unit, a measure or a task.
        column: the column of the names.
        known_names: the names that have begun a report so far.
        is_under_table: whether a signature or footnote was passed, after which rows of mere words are no reports.
    """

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
        """Say whether a row names a registered unit, a measure, or what an earlier report named; remember it if so."""
        value = self.grid.value(row, self.column)
        if type(value) is str and value in self.known_names:  # the usual case needs no cleaning
            return True
        name = self.grid.merged_text(row, self.column)
        if name not in self.known_names:
            meanings_of = (
                self.vocabulary.units if self.role == UNIT else self.vocabulary.candidate_keys
            )
            if not meanings_of(self._full_name(name, row)) or self._is_column_numbering(row):
                return False
            self.known_names.add(name)
        return True

    def is_plainly_named_report(self, row: int) -> bool:
        """Say quickly that a row of a frame has a figure and an ordinary name, and remember that name if so.

        This is a shortcut for `holds_report`, which still judges the first row and all for which this is False.
        """
        if not self.table.rows or self.is_under_table:
            return False
        name = self.grid.text(row, self.column)
        if may_be_no_unit(name) or not any(map(is_figure, self._each_value(row))):
            return False
        self.known_names.add(name)
        return True

    def _full_name(self, name: str, row: int) -> str:
        """Return a measure's name with the row's unit of measure, as `Diện tích (ha)`, if only both find it."""
        column = self.table.layout.roles.get(UNIT_OF_MEASURE)
        if self.role != MEASURE or column is None:
            return name
        return self.vocabulary.name_with_unit(name, self.grid.merged_text(row, column)) or name

    def may_be_header(self, row: int) -> bool:
        """Say whether a row has a label in place of a name: a usual one such as `Đơn vị`, or this table's own."""
        if 0 in self.grid.values:  # a frame has no other header than that row
            return False
        name = self.grid.text(row, self.column)
        is_label = column_role(name) or name in self.table.layout.header.labels.get(self.column, ())
        return bool(is_label)

    def begins_with_report(self) -> bool:
        """Say whether the grid's first row with values is a report, and no header.

        If so, the grid may be the rest of a table that the end of a page has cut.
        """
        for row in self.grid.values:
            values = self._values(row)
            if values and not self._is_column_numbering(row):
                # A year such as `2026` may be a label too.
                has_number = any(text[0].isdigit() and not _YEAR.fullmatch(text) for text in values)
                names_measures = any(
                    map(self.vocabulary.candidate_keys, filterfalse(is_figure, values))
                )
                is_header = names_measures or self.may_be_header(row)
                return not is_header and (has_number or self.has_known_name(row))
        return False

    def unit_in_heading(self, row: int) -> str | None:
        """Return the registered unit that a row without values names in the column of measures, or None.

        Such a row heads that unit's own list of measures.
        """
        if self.role != MEASURE or self._values(row):
            return None
        below = self.grid.text(row + 1, self.column)
        if column_role(below):  # it is the title of a table with its own header
            return None
        return self.vocabulary.unit(self.grid.merged_text(row, self.column))

    def holds_report(self, row: int) -> bool:
        """Say whether a row with an unknown name is a report: of a new unit, or with a mistake that gets an error.

        It also remembers the name of a row with figures, and notes when the signatures under the table begin.
        """
        name = self.grid.merged_text(row, self.column)
        cells = self.grid.values[row]
        first_text = next(filter(None, map(cell_text, cells)), "")
        is_only_dashes = not name and not any(cell_text(cell).strip(DASHES) for cell in cells)
        # A filler, a total and a row such as `A 1 2 3` are no reports, whatever numbers they hold.
        if is_only_dashes or self._may_be_total(name, first_text) or self._is_column_numbering(row):
            return False
        if self._heads_group(row) or is_merged_label(self.table, row):  # a subtotal or a heading
            return False
        if any(map(is_figure, self._each_value(row))):
            if name and not self.is_under_table:
                self.known_names.add(name)
            return True
        # The row has only words. Beside a name, `Chủ tịch` (chair) is a value, and no signature.
        values = self._values(row)
        is_signed = is_signature(first_text) or (not name and any(map(is_signature, values)))
        # Words in a column of figures may be answers, such as `Đạt` (met). A name alone may be a unit yet to report.
        may_report = bool(values) or (bool(name) and self._lists_unit(row))
        self.is_under_table |= is_signed
        if not self.is_under_table:
            return may_report
        may_be_unit = is_post(name) if is_signed else may_report
        latest_row = self.table.rows[-1] if self.table.rows else self.table.header_end
        if name and may_be_unit and row - 1 == latest_row:
            self.table.signed_under_report.append(row)
        return False

    def _may_be_total(self, name: str, first_text: str) -> bool:
        """Say whether a row is labelled as a total; among unregistered units, `Công` is a name and `Cộng` a sum."""
        if name and self.role == UNIT and not self.vocabulary.unit_titles:
            return label_kind(name) is not Label.NAME
        return is_total(name or first_text) or (self.role == UNIT and names_maxima(name))

    def _values(self, row: int) -> list[str]:
        return list(self._each_value(row))

    def _each_value(self, row: int) -> Iterator[str]:
        texts = (self.grid.text(row, column) for column in self.table.layout.value_columns)
        return filter(None, texts)

    def _heads_group(self, row: int) -> bool:
        """Say whether a row is numbered `I` above the units `1`, `2`, so that its figures are their sums."""
        layout = self.table.layout
        has_row_for_each_unit = self.role == UNIT and len(layout.header.names) <= 1
        if not has_row_for_each_unit:
            return False
        # Old records looked for such groups only in an office's table.
        if layout.header.uses_ids and undone("subtotal-under-ids"):
            return False
        # The number has a column of its own, or begins the name.
        column = layout.roles.get(ROW_NUMBER, self.column)
        # A program's `A` or `B.2` may be an id, so there a title must follow the number.
        may_be_id = layout.header.uses_ids and column == self.column
        pattern = _GROUP_TITLE if may_be_id else GROUP_NUMBER
        is_group = pattern.match(self.grid.text(row, column)) is not None
        return is_group and self.grid.text(row + 1, column)[:1].isdigit()

    def _lists_unit(self, row: int) -> bool:
        """Say whether a row with an unknown name and no values is a unit that has not reported, and no heading."""
        layout = self.table.layout
        if self.role != UNIT:
            return False
        if ROW_NUMBER in layout.roles:
            # Units are numbered `1`, `2`, and headings `I` or not at all.
            return self.grid.text(row, layout.roles[ROW_NUMBER]).isdecimal()
        if self.vocabulary.unit_titles:
            # An unregistered name alone in its row is a heading, except in a frame, which has none.
            is_frame = 0 in self.grid.values
            return len(self.grid.filled_columns(row)) > 1 or is_frame
        is_heading = HEADING.match(self.grid.text(row, self.column)) and not layout.header.uses_ids
        # A heading is also often merged across the table.
        return not is_heading and (row, self.column) not in self.grid.merged_area_corners

    def _is_column_numbering(self, row: int) -> bool:
        """Say whether a row before the first report only numbers the columns, as `A 1 2 3` does."""
        if self.table.rows:
            return False
        name = self.grid.text(row, self.column)
        vocabulary = self.vocabulary
        may_be_id = self.table.layout.header.uses_ids and not vocabulary.unit_titles
        if name in vocabulary.unit_titles or (may_be_id and name.isalnum()):
            return False  # `A` is a unit's id, and 1, 2 and 3 are its figures
        return is_column_numbering([cell_text(value) for value in self.grid.values[row]])


def is_merged_label(table: Table, row: int) -> bool:
    """Say whether a row's name is merged across a column in which the units have their number or rank.

    Such a name labels a group or a total, and is no unit.
    """
    grid = table.grid
    column = table.layout.roles.get(UNIT)
    # Old records did not tell a label by its merged cells.
    if column is None or not grid.merged or undone("merged-label-is-no-unit"):
        return False
    corner = grid.merged_area_corners.get((row, column))  # the top left cell of the merged area
    if corner is None:
        return False
    _, leftmost_column = corner
    latest_report = table.rows[-1:]  # of those found so far, if there is any
    nearby_rows = [*latest_report, *range(row + 1, row + SAMPLE_ROWS)]
    # The merged name may cover a column on either side, such as that of the serial numbers on its left.
    # If the rows nearby have a number there, this row lacks what each unit has.
    for neighbour in (leftmost_column, column + 1):
        if neighbour == column or neighbour in table.layout.value_columns:
            continue
        is_covered = grid.merged_area_corners.get((row, neighbour)) == corner
        if is_covered and any(is_figure(grid.value(near, neighbour)) for near in nearby_rows):
            return True
    return False
