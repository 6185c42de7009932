"""Read the worksheets of an xlsx workbook into grids; a formula gives its saved value.

In the XML, a cell has its reference `r` such as `B7`, the number `s` of its style, and its *kind* `t`: `n` number,
`b` yes or no, `e` error, `d` date, `s` the index of a shared string, `str` the text of a formula, or `inlineStr`.
Its children are the value `v` and the formula `f`.
"""

from __future__ import annotations

import re
from bisect import bisect_left, bisect_right
from collections.abc import Callable, Iterator, Mapping, Sequence
from itertools import islice
from string import ascii_uppercase
from typing import NamedTuple
from xml.etree.ElementTree import Element, fromstring
from zipfile import BadZipFile

from attrs import define, field

from covenant_rules._common.diagnostics import ReportError, Sheet, Span, diagnostic, importing_extra
from covenant_rules._common.memo import MemoizedFunction
from covenant_rules._load.readers.display import (
    CONDITIONAL_FORMAT,
    MAX_NAMED_CELLS,
    Look,
    Remarked,
    Remarks,
    Run,
    cost_of,
    displayed_text,
    displayed_value,
)
from covenant_rules._load.readers.number_formats import (
    ERROR_VALUE,
    UNSAVED_FORMULA,
    read_iso_date,
    read_number,
)
from covenant_rules._load.readers.ooxml import Package, name_of, read_package
from covenant_rules._load.readers.xlsx_styles import Styles, look_of
from covenant_rules._load.tabular.grid import TOO_MANY_CELLS, Area, BadCell, CellNumber, Grid
from covenant_rules._load.tabular.limits import MAX_CELLS, MAX_COLUMNS, MAX_ROWS

MAX_MERGED_AREAS = 200_000
MAX_CELL_LENGTH = 32_767  # Excel shows no more
_TRUE = ("1", "true")
# A character by its code, such as “_x000D_” for a carriage return.
_ESCAPE = re.compile("_x([0-9A-Fa-f]{4})_")
_MAX_SEARCHED_ROWS = 100
_CELLS_AT_ONCE = 500  # more keep the garbage collector busy

_RichText = Sequence[tuple[str, Look | None]]  # a run without a look has that of its cell


def with_workbook[T](data: bytes, file_name: str, read: Callable[[Workbook], T]) -> T:
    """Return what *read* makes of an open xlsx workbook. Any failure becomes a `ReportError`."""
    return read_package(data, file_name, lambda package: read(Workbook(package)))


def read_workbook(data: bytes, shown: str) -> tuple[Grid, ...]:
    """Return the worksheets of a workbook, in their order.

    Raises:
        ReportError: the file is no workbook, is protected, or too large.
    """
    return read_package(data, shown, lambda package: tuple(Workbook(package).grids()))


def _column_number(letters: str) -> int:
    """Return 28 for `AB`. openpyxl could tell, but importing it takes a fifth of a short command."""
    if not re.fullmatch("[A-Za-z]{1,3}", letters):
        raise BadZipFile("a cell has no column")
    number = 0
    for letter in letters.upper():
        number = number * len(ascii_uppercase) + ascii_uppercase.index(letter) + 1
    return number


class _SheetEntry(NamedTuple):
    """A sheet as the workbook lists it. Its *kind* may also be a chart, and *part* is its file in the zip."""

    title: str
    is_hidden: bool
    kind: str
    part: str


@define
class Workbook:
    """Reads the parts of one workbook.

    Attributes:
        values: those that were read, since many cells repeat them.
        columns: the number of a column by its letters.
        since_1904: whether its dates count from that year.
        awaits_calculation: whether it asks Excel to calculate all formulas on opening.
    """

    package: Package
    strings: list[str | _RichText] = field(factory=list)
    styles: Styles = field(factory=Styles)
    values: dict[tuple[str, str, str], object] = field(factory=dict)  # by kind, text and style
    columns: MemoizedFunction[str, int] = field(factory=lambda: MemoizedFunction(_column_number))
    parts: list[str] = field(factory=list)  # of the worksheets that were read, in their order
    since_1904: bool = False
    awaits_calculation: bool = False
    cell_count: int = 0

    def grids(self) -> Iterator[Grid]:
        """Yield the worksheets, after reading the strings and styles that they share."""
        # The package links to exactly one main part, and that to all others.
        ((_, book),) = self.package.linked("", "officeDocument").values()
        links = self.package.linked(book, "")
        part_by_kind = dict(links.values())
        if "sharedStrings" in part_by_kind and not self.strings:
            items = self.package.elements(part_by_kind["sharedStrings"], "si")
            self.strings = [_shared_string(item) for _, item in items]
        if "styles" in part_by_kind:
            self.styles = Styles.read(self.package, part_by_kind["styles"])
        for number, entry in enumerate(self._read_book(book, links), 1):
            if entry.kind == "worksheet":
                self.parts.append(entry.part)
                yield self._grid(entry.part, Sheet(number, entry.title), hidden=entry.is_hidden)

    def values_of(self, cells: Iterator[str]) -> Iterator[tuple[str, object]]:
        """Yield the XML and the value of each of *cells*, such as `><v>95</v></c>`; refuse one that needs its place."""
        while batch := list(islice(cells, _CELLS_AT_ONCE)):
            elements = fromstring(f"<row><c{'<c'.join(batch)}</row>")  # noqa: S314  (it declares no entity)
            for xml, element in zip(batch, elements, strict=True):
                value = self._value(element, "") if len(element) else None
                if isinstance(value, Remarked) or getattr(value, "code", "") == UNSAVED_FORMULA:
                    raise ValueError(value)
                yield xml, value

    def sample_number(self, tag: str) -> CellNumber | None:
        """Return how a 7 is read in a cell that begins like ` s="2">`, if all positive numbers are read like that.

        Under `0.00 "đ"` this is `7.00 đ`. It is None for a date, a scale, a warning, or words before the digits.
        """
        cell = fromstring(f"<c{tag}<v>7</v></c>")  # noqa: S314
        sections = self.styles.of(cell.get("s", "0")).number_format.sections
        if cell.get("t", "n") != "n" or any(section.condition for section in sections):
            return None
        value = self._value(cell, "")
        return value if type(value) is CellNumber and not value.label else None

    def _read_book(self, book: str, links: Mapping[str, tuple[str, str]]) -> list[_SheetEntry]:
        """Return the sheets that the main part lists, and keep its settings for dates and calculation."""
        sheets = []
        for name, element in self.package.elements(book, "workbookPr", "calcPr", "sheet"):
            if name == "sheet":
                (link,) = (value for key, value in element.items() if key.endswith("}id"))
                kind, part = links[link]
                is_hidden = element.get("state") not in (None, "visible")
                sheets.append(_SheetEntry(element.get("name", ""), is_hidden, kind, part))
            self.since_1904 |= element.get("date1904") in _TRUE
            self.awaits_calculation |= element.get("fullCalcOnLoad") in _TRUE
        # Such a file is damaged, and would have the same worksheet read again and again.
        if len({sheet.part for sheet in sheets}) < len(sheets):
            raise BadZipFile("two sheets are one part")
        return sheets

    def _grid(self, part: str, sheet: Sheet, *, hidden: bool) -> Grid:
        """Return the filled rows of a worksheet, with its merged and hidden cells; refuse one that is too large."""
        file = self.package.whole.file
        rows: dict[int, tuple[object, ...]] = {}
        merged: list[Area] = []
        hidden_rows = []
        hidden_columns: list[int] = []
        conditional: list[Area] = []
        remarks = Remarks()
        row = 0
        wanted = ("mergeCell", "col", "row", "conditionalFormatting")
        for name, element in self.package.elements(part, *wanted):
            is_hidden = element.get("hidden") in _TRUE
            if name == "row":
                row = int(element.get("r", row + 1))  # without a number, it is the next one
                values = tuple(self._row(element, row, remarks))
                self.cell_count += len(values)
                if not values:
                    continue
                if row >= MAX_ROWS or len(values) >= MAX_COLUMNS or self.cell_count > MAX_CELLS:
                    farthest = Span(file, row, len(values), sheet=sheet)
                    raise ReportError(diagnostic(TOO_MANY_CELLS, farthest))
                if row < 1 or row in rows:
                    raise BadZipFile("a row has no number of its own")  # reported as a damaged file
                rows[row] = values
                if is_hidden:
                    hidden_rows.append(row)
            elif name == "mergeCell":
                merged.append(_area(element.get("ref", "")))
            elif name == "conditionalFormatting":
                # We do not work out its conditions, so the cells that it may strike or alter get a warning below.
                conditional += self._misleading_areas(element)
            elif name == "col" and is_hidden:
                hidden_columns += _column_range(element)
            if len(merged) > MAX_MERGED_AREAS or len(hidden_columns) > MAX_COLUMNS:
                raise ReportError(diagnostic(TOO_MANY_CELLS, Span(file, 1, 1, sheet=sheet)))
        rows = dict(sorted(rows.items()))  # a file may list them in any order
        _note_conditional_cells(conditional, rows, remarks)
        return Grid(
            file,
            rows,
            sheet,
            merged=tuple(merged),
            hidden=hidden,
            hidden_rows=tuple(hidden_rows),
            hidden_columns=tuple(hidden_columns),
            warnings=remarks.warnings(file, sheet),
        )

    def _misleading_areas(self, formatting: Element) -> list[Area]:
        """Return the areas of a conditional format, if one of its rules may strike a cell or show another number."""
        if not any(rule.get("dxfId") in self.styles.conditional for rule in formatting):
            return []
        references = formatting.get("sqref", "").split()
        return [_area(reference) for reference in references[:MAX_NAMED_CELLS]]

    def _row(self, element: Element, row: int, remarks: Remarks) -> list[object]:
        """Return the values of a row up to its last filled cell, with None in the gaps; *remarks* gets its warnings."""
        namespace = element.tag.removesuffix("row")
        digits = str(row)
        values: list[object] = []
        column = 0
        for cell in element:
            reference = cell.get("r")
            # `B7` in row 7 leaves `B`. A reference to another row leaves digits, which are refused as a column. A
            # cell without a reference is the next one.
            letters = reference and reference.removesuffix(digits)
            column = self.columns[letters] if letters else column + 1
            value = self._value(cell, namespace) if len(cell) else None
            if type(value) is Remarked:
                value = remarks.take(value, row, column)
            if value is None:
                continue
            # Usually it is the next cell. Otherwise empty cells were skipped, or the cells are out of order.
            if column == len(values) + 1:
                values.append(value)
            else:
                values += [None] * (column - len(values))
                values[column - 1] = value
        return values

    def _value(self, cell: Element, namespace: str) -> object:
        """Return what a cell displays; a formula without a saved result is an error."""
        kind = cell.get("t", "n")
        text = cell.findtext(namespace + "v")
        style = cell.get("s", "0")
        if kind == "inlineStr":  # its text stands in the cell, and not among the shared strings
            runs = [run for item in cell.findall(namespace + "is") for run in _rich_text(item)]
            return self._text(runs, style)
        # Most cells have no formula, and this saves the search for one.
        has_only_a_value = text is not None and len(cell) == 1
        formula = None if has_only_a_value else cell.findtext(namespace + "f")
        if formula is not None:
            # Libraries that cannot calculate save nothing or 0, and ask Excel to do it on opening.
            is_placeholder = text == "0" and self.awaits_calculation and kind != "s"
            # Only a formula of text can have an empty result.
            is_unsaved = text is None or (not text and kind != "str")
            if is_placeholder or is_unsaved:
                return displayed_value(
                    BadCell(UNSAVED_FORMULA, f"={formula}"), self.styles.of(style).look
                )
        if not text:
            return None
        # A shortcut for plain text in a plain style.
        if kind == "s" and style not in self.styles.affecting_text:
            string = self.strings[int(text)]
            if isinstance(string, str):
                return string or None
        # Many cells repeat a value in the same style, so each is worked out once.
        if (kind, text, style) not in self.values:
            self.values[kind, text, style] = self._saved_value(kind, text, style)
        return self.values[kind, text, style]

    def _saved_value(self, kind: str, text: str, style: str) -> object:
        """Return what the stored *text* of a cell of this *kind* displays in a style."""
        cell_style = self.styles.of(style)
        value: object
        match kind:
            case "n":  # a number, which its format may show as a date or in millions
                display = cell_style.number_format.display_of(float(text))
                value = read_number(float(text), display, since_1904=self.since_1904)
            case "b":
                value = text in _TRUE
            case "e":
                value = BadCell(ERROR_VALUE, text)
            case "d":
                value = read_iso_date(text)
            case "s":  # the index of a shared string that has fonts, or a style that changes it
                # One long text may be read again in many styles, so that work counts towards the limit of cells.
                string = self.strings[int(text)]
                pieces = [(string, None)] if isinstance(string, str) else string
                self.cell_count += cost_of([Run(piece) for piece, _ in pieces])
                if self.cell_count > MAX_CELLS:
                    raise ReportError(diagnostic(TOO_MANY_CELLS, self.package.whole))
                return self._text(pieces, style)
            case _:  # the text that a formula gave
                return self._text([(_unescape(text), None)], style)
        return displayed_value(value, cell_style.look)

    def _text(self, pieces: _RichText, style: str) -> object:
        """Return a text as its cell displays it. A piece without a look of its own has that of the cell."""
        cell_style = self.styles.of(style)
        runs = [Run(text, look or cell_style.look) for text, look in pieces]
        return displayed_text(cell_style.number_format.runs_of(runs))


def _column_range(element: Element) -> range:
    """Return the columns that a `col` element stands for, cut short so that a huge range cannot fill the memory."""
    first = int(element.get("min", 0))
    last = int(element.get("max", 0))
    return range(first, last + 1)[:MAX_COLUMNS]


def _area(reference: str) -> Area:
    """Return the top, left, bottom and right of a range such as `B2:C5`. Whole columns or rows run to the limits."""
    if usual := re.fullmatch("([A-Z]+)([1-9][0-9]*):([A-Z]+)([1-9][0-9]*)", reference):
        first_column, first_row, last_column, last_row = usual.groups()
        left = _column_number(first_column)
        right = _column_number(last_column)
        return int(first_row), left, int(last_row), right
    with importing_extra("office"):
        from openpyxl.utils import range_boundaries  # noqa: PLC0415  (it is slow to import)

    left, top, right, bottom = range_boundaries(reference)
    return top or 1, left or 1, bottom or MAX_ROWS, right or MAX_COLUMNS


def _note_conditional_cells(
    areas: Sequence[Area], rows: Mapping[int, Sequence[object]], remarks: Remarks
) -> None:
    """Warn at the first filled cell of each area that has a conditional format.

    Only a spreadsheet program can tell which of its cells that format strikes.
    """
    numbers = list(rows)
    for top, left, bottom, right in areas[:MAX_NAMED_CELLS]:
        inside = numbers[bisect_left(numbers, top) : bisect_right(numbers, bottom)]
        cells = (
            (row, column, value)
            for row in inside[:_MAX_SEARCHED_ROWS]
            for column, value in enumerate(rows[row][left - 1 : right], left)
            if value is not None
        )
        for row, column, value in islice(cells, 1):
            remarks.take(Remarked(value, CONDITIONAL_FORMAT, str(value)), row, column)


def _rich_text(element: Element) -> _RichText:
    """Return the runs of a text, up to the length that Excel shows; hints on pronunciation are left out."""
    runs: list[tuple[str, Look | None]] = []
    room = MAX_CELL_LENGTH
    for run in element:
        if name_of(run) == "t":  # plain text
            text = run.text
            font = None
        elif name_of(run) == "r":  # text with a font
            text = run.findtext("{*}t")
            font = run.find("{*}rPr")
        else:
            continue
        if text and room:
            runs.append((_unescape(text[:room]), None if font is None else look_of(font)))
            room = max(0, room - len(text))
    return runs


def _shared_string(element: Element) -> str | _RichText:
    """Return a shared string as plain text, or as runs if some have a font of their own."""
    if len(element) == 1 and name_of(element[0]) == "t":
        return _unescape(element[0].text or "")
    runs = _rich_text(element)
    if any(look for _, look in runs):
        return runs
    return "".join(text for text, _ in runs)


def _unescape(text: str) -> str:
    """Return as much of a text as Excel shows, with codes such as `_x000D_` as their characters."""
    shown = text[:MAX_CELL_LENGTH]
    if "_x" not in shown:
        return shown
    return _ESCAPE.sub(lambda escape: chr(int(escape[1], 16)), shown)
