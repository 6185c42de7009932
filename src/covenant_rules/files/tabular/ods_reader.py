"""Read an OpenDocument spreadsheet into grids."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from xml.etree.ElementTree import Element

from attrs import define, evolve, field

from covenant_rules.files.tabular.grid import TOO_MANY_CELLS, Area, BadCell, CellNumber, Grid
from covenant_rules.files.tabular.limits import MAX_CELLS, MAX_COLUMNS, MAX_ROWS
from covenant_rules.files.tabular.number_formats import (
    ERROR_VALUE,
    UNSAVED_FORMULA,
    NumberFormat,
    read_iso_date,
)
from covenant_rules.files.tabular.ooxml import Package, name_of, read_package
from covenant_rules.text.diagnostics import ReportError, Sheet, Span, diagnostic

_WHITESPACE = {"s": " ", "tab": "\t", "line-break": "\n"}
_MAX_SPACES = 100


def read_open_document(data: bytes, shown: str) -> tuple[Grid, ...]:
    """Return the worksheets of an ods file.

    Raises:
        ReportError: the file is damaged, protected, or too large.
    """
    return read_package(data, shown, lambda package: tuple(_grids(package)))


def _grids(package: Package) -> Iterator[Grid]:
    hidden_styles = set()
    table = _Table(package.whole)
    number = 0
    wanted = ("style", "table-column", "table-row", "table")
    for name, element in package.elements("content.xml", *wanted):
        attributes = _attributes(element)
        if name == "table-row":
            table.add_rows(element, attributes)
        elif name == "table-column":
            table.add_columns(attributes)
        elif name == "table":
            number += 1
            yield Grid(
                package.whole.file,
                table.rows,
                Sheet(number, attributes.get("name", "")),
                merged=tuple(table.merged),
                hidden=attributes.get("style-name") in hidden_styles,
                hidden_rows=tuple(table.hidden_rows),
                hidden_columns=tuple(table.hidden_columns),
            )
            table = _Table(package.whole, table.cell_count)
        elif any(_attributes(child).get("display") == "false" for child in element):
            hidden_styles.add(attributes["name"])


@define
class _Table:
    """Collects one worksheet. Repeats are counted before they are expanded."""

    whole: Span
    cell_count: int = 0  # in the whole file
    rows: dict[int, list[object]] = field(factory=dict)
    merged: list[Area] = field(factory=list)
    hidden_rows: list[int] = field(factory=list)
    hidden_columns: list[int] = field(factory=list)
    next_row: int = 1
    next_column: int = 1

    def add_columns(self, attributes: Mapping[str, str]) -> None:
        end = min(self.next_column + _count(attributes, "columns-repeated"), MAX_COLUMNS)
        if attributes.get("visibility", "visible") != "visible":
            self._reserve(end - self.next_column, 0, 0)
            self.hidden_columns += range(self.next_column, end)
        self.next_column = end

    def add_rows(self, element: Element, attributes: Mapping[str, str]) -> None:
        values = self._values(element)
        rows = range(self.next_row, self.next_row + _count(attributes, "rows-repeated"))
        self.next_row = rows.stop
        if values:
            self._reserve(len(rows) * len(values), rows.stop, 0)
            self.rows.update(dict.fromkeys(rows, values))
            if attributes.get("visibility", "visible") != "visible":
                self.hidden_rows += rows

    def _values(self, row: Element) -> list[object]:
        values: list[object] = []
        column = 1
        for cell in row:
            attributes = _attributes(cell)
            repeats = _count(attributes, "columns-repeated")
            value = _value(cell, attributes) if name_of(cell) == "table-cell" else None
            if value is not None:
                self._reserve(0, 0, column + repeats)
                values += [None] * (column - 1 - len(values)) + [value] * repeats
            bottom = self.next_row + _count(attributes, "rows-spanned") - 1
            right = column + _count(attributes, "columns-spanned") - 1
            if bottom > self.next_row or right > column:
                self.merged.append((self.next_row, column, bottom, right))
            column += repeats
        return values

    def _reserve(self, cells: int, row: int, column: int) -> None:
        self.cell_count += cells
        if self.cell_count > MAX_CELLS or row > MAX_ROWS or column > MAX_COLUMNS:
            raise ReportError(diagnostic(TOO_MANY_CELLS, self.whole))


def _attributes(element: Element) -> dict[str, str]:
    """Return attributes by local name; LibreOffice's own value type, which knows errors, is last."""
    return {key.rpartition("}")[2]: value for key, value in element.items()}


def _count(attributes: Mapping[str, str], name: str) -> int:
    return max(1, int(attributes.get(f"number-{name}", 1)))


def _value(cell: Element, attributes: Mapping[str, str]) -> object:
    paragraphs = [_text(child) for child in cell if name_of(child) == "p"]
    text = "\n".join(paragraphs)
    match attributes.get("value-type"):
        case "float" | "currency" | "percentage" as kind:
            number = NumberFormat(percent=kind == "percentage").read(float(attributes["value"]))
            return _with_places(number, text) if isinstance(number, CellNumber) else number
        case "date" | "time":
            return read_iso_date(attributes.get("date-value", text))
        case "boolean":
            return attributes["boolean-value"] == "true"
        case "error":
            return BadCell(ERROR_VALUE, text)
        case None if "formula" in attributes and not paragraphs:
            return BadCell(UNSAVED_FORMULA, attributes["formula"])
    return text or attributes.get("string-value") or None


def _with_places(number: CellNumber, displayed: str) -> CellNumber:
    """Return *number* with as many decimal places as give the digits that the cell displays."""
    groups = re.findall("[0-9]+", displayed)
    for places in (0, *map(len, groups[-1:])):
        candidate = evolve(number, places=places)
        if re.sub("[^0-9]", "", candidate.displayed) == "".join(groups):
            return candidate
    return number


def _text(element: Element) -> str:
    name = name_of(element)
    if name in _WHITESPACE:
        return _WHITESPACE[name] * min(int(_attributes(element).get("c", 1)), _MAX_SPACES)
    return (element.text or "") + "".join(_text(child) + (child.tail or "") for child in element)
