"""Read an OpenDocument spreadsheet into grids.

The file writes equal rows, columns or cells once, with a count of their *repeats*. So a small file can stand for a
huge table, and each repeat is counted against the limits before it is expanded.
"""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Iterator, Mapping
from xml.etree.ElementTree import Element

from attrs import define, field

from covenant_rules._common.diagnostics import ReportError, Sheet, Span, diagnostic
from covenant_rules._load.readers.display import CONDITIONAL_FORMAT, Remarked, Remarks
from covenant_rules._load.readers.ods_cells import cell_value
from covenant_rules._load.readers.ods_styles import DATA_STYLES, Styles, attributes_of
from covenant_rules._load.readers.ooxml import Package, name_of, read_package
from covenant_rules._load.tabular.grid import TOO_MANY_CELLS, Area, Grid, cell_text
from covenant_rules._load.tabular.limits import (
    MAX_CELLS,
    MAX_COLUMNS,
    MAX_REPEATED_CELLS,
    MAX_REPEATED_ROWS,
    MAX_ROWS,
)

REPEATED_ROWS = "E633"
_MAX_DASHED_ROWS = 100  # that are kept of one repeated row
_STYLE_CHANGE_COST = 100  # cells; inside a repeated cell each change of style has it read again


def read_open_document(data: bytes, shown: str) -> tuple[Grid, ...]:
    """Return the worksheets of an ods file.

    Raises:
        ReportError: the file is damaged, protected, or too large.
    """
    return read_package(data, shown, lambda package: tuple(_grids(package)))


def _grids(package: Package) -> Iterator[Grid]:
    """Yield the worksheets. An element arrives when it ends, so a table comes after its own rows and columns."""
    styles = Styles()
    if "styles.xml" in package.archive.namelist():
        for _, element in package.elements("styles.xml", "style", *DATA_STYLES):
            styles.add(element)
    table = _Table(package.whole, styles)
    number = 0
    wanted = ("style", *DATA_STYLES, "table-column", "table-row", "table")
    for name, element in package.elements("content.xml", *wanted):
        attributes = attributes_of(element)
        if name == "table-row":
            table.add_rows(element, attributes)
        elif name == "table-column":
            table.add_columns(attributes)
        elif name == "table":
            number += 1
            yield table.grid(Sheet(number, attributes.get("name", "")), attributes)
            table = _Table(package.whole, styles, table.counts)
        else:
            styles.add(element)


@define
class _Counts:
    """What the whole file holds so far. Repeats are counted apart, since they cost the file nothing."""

    cells: int = 0
    repeated_rows: int = 0
    repeated_cells: int = 0


@define
class _Table:
    """Collects one worksheet. Repeats are counted before they are expanded."""

    whole: Span
    styles: Styles
    counts: _Counts = field(factory=_Counts)
    rows: dict[int, list[object]] = field(factory=dict)
    merged: list[Area] = field(factory=list)
    hidden_rows: list[int] = field(factory=list)
    hidden_columns: list[int] = field(factory=list)
    column_starts: list[int] = field(factory=lambda: [0])
    column_styles: list[str | None] = field(factory=lambda: [None])  # from each start on
    remarks: Remarks = field(factory=Remarks)
    next_row: int = 1
    next_column: int = 1

    def grid(self, sheet: Sheet, attributes: Mapping[str, str]) -> Grid:
        style = self.styles.inherited("table", attributes.get("style-name"))
        return Grid(
            self.whole.file,
            self.rows,
            sheet,
            merged=tuple(self.merged),
            hidden=style.get("display") == "false",
            hidden_rows=tuple(self.hidden_rows),
            hidden_columns=tuple(self.hidden_columns),
            warnings=self.remarks.warnings(self.whole.file, sheet),
        )

    def add_columns(self, attributes: Mapping[str, str]) -> None:
        """Note the default style of the next columns, and whether they are hidden."""
        end = min(self.next_column + _count(attributes, "columns-repeated"), MAX_COLUMNS)
        if attributes.get("visibility", "visible") != "visible":
            self._check_limits(added_cells=end - self.next_column)
            self.hidden_columns += range(self.next_column, end)
        self.column_starts.append(self.next_column)
        self.column_styles.append(attributes.get("default-cell-style-name"))
        self.next_column = end

    def add_rows(self, element: Element, attributes: Mapping[str, str]) -> None:
        """Add a row with its repeats, unless it is empty; refuse a file that repeats too many."""
        rows = range(self.next_row, self.next_row + _count(attributes, "rows-repeated"))
        values = self._values(element, attributes.get("default-cell-style-name"), rows)
        self.next_row = rows.stop
        if not values:
            return
        if len(rows) > _MAX_DASHED_ROWS and not any(
            cell_text(value).strip("-–—") for value in values
        ):
            rows = rows[:_MAX_DASHED_ROWS]  # a dash that was filled down a column says nothing more
        self._check_limits(added_cells=len(rows) * len(values), row=rows.stop)
        # Repeats have lower limits of their own, since a few bytes of the file can ask for a million of them.
        self.counts.repeated_rows += len(rows) - 1
        self.counts.repeated_cells += (len(rows) - 1) * len(values)
        if (
            self.counts.repeated_rows > MAX_REPEATED_ROWS
            or self.counts.repeated_cells > MAX_REPEATED_CELLS
        ):
            raise ReportError(
                diagnostic(REPEATED_ROWS, self.whole, row=rows.start, count=len(rows))
            )
        self.rows.update(dict.fromkeys(rows, values))
        if attributes.get("visibility", "visible") != "visible":
            self.hidden_rows += rows

    def _values(self, row: Element, row_style: str | None, rows: range) -> list[object]:
        """Return the values of a row, repeated over *rows*, up to its last filled cell; note its merged areas."""
        values: list[object] = []
        column = 1
        for cell in row:
            attributes = attributes_of(cell)
            repeats = _count(attributes, "columns-repeated")
            is_filled = len(cell) or "value-type" in attributes or "formula" in attributes
            # A cell that a merged one covers has another name, and shows nothing.
            if is_filled and name_of(cell) == "table-cell":
                self._check_limits(column=column + repeats)
                values += [None] * (column - 1 - len(values))  # the empty cells before it
                own_style = attributes.get("style-name", row_style)
                # A repeated cell may cross columns of different styles, and may display another value in each.
                for columns, style in self._columns_by_style(column, repeats, own_style):
                    if columns.start > column:  # the cell is read again, in another style
                        self._check_limits(added_cells=_STYLE_CHANGE_COST * len(list(cell.iter())))
                    values += [self._value(cell, attributes, style, rows, columns)] * len(columns)
            # A merged cell, filled or not, says how many rows and columns it spans.
            bottom = self.next_row + _count(attributes, "rows-spanned") - 1
            right = column + _count(attributes, "columns-spanned") - 1
            if bottom > self.next_row or right > column:
                self.merged.append((self.next_row, column, bottom, right))
            column += repeats
        while values and values[-1] is None:
            values.pop()
        return values

    def _columns_by_style(
        self, start: int, count: int, own_style: str | None
    ) -> Iterator[tuple[range, str | None]]:
        """Yield the columns of a repeated cell by style; without its own, it has that of each column."""
        end = start + count
        if own_style is not None:
            yield range(start, end), own_style
            return
        while start < end:
            # Columns are stored as stretches of one style. Go on to where the next stretch begins.
            following = bisect_right(self.column_starts, start)
            has_following = following < len(self.column_starts)
            stop = min(end, self.column_starts[following]) if has_following else end
            yield range(start, stop), self.column_styles[following - 1]
            start = stop

    def _value(
        self,
        cell: Element,
        attributes: Mapping[str, str],
        style: str | None,
        rows: range,
        columns: range,
    ) -> object:
        """Return the value of a cell that is repeated over *rows* and *columns*, and note its warning.

        One whose style may strike it under a condition gets a warning, since conditions are not worked out.
        """
        value = cell_value(
            cell, attributes, self.styles.inherited("table-cell", style), self.styles
        )
        if (
            value is not None
            and not isinstance(value, Remarked)
            and self.styles.may_be_struck(style)
        ):
            value = Remarked(value, CONDITIONAL_FORMAT, str(value))
        if isinstance(value, Remarked):
            return self.remarks.take_area(value, rows, columns)
        return value

    def _check_limits(self, *, added_cells: int = 0, row: int = 0, column: int = 0) -> None:
        """Count more cells, and refuse the file if it has too many, or reaches too far down or right."""
        self.counts.cells += added_cells
        if self.counts.cells > MAX_CELLS or row > MAX_ROWS or column > MAX_COLUMNS:
            raise ReportError(diagnostic(TOO_MANY_CELLS, self.whole))


def _count(attributes: Mapping[str, str], name: str) -> int:
    """Return an attribute such as `number-rows-repeated`, which is at least 1."""
    return max(1, int(attributes.get(f"number-{name}", 1)))
