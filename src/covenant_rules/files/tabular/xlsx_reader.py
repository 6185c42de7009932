"""Workbooks as offices send them: every cell with its place, its value exact, or why it cannot be taken.

openpyxl says which formats are dates, and which day a number stands for.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from datetime import datetime, time
from fractions import Fraction
from xml.etree.ElementTree import Element
from zipfile import BadZipFile

from attrs import define, evolve, frozen

from covenant_rules.files.tabular.cells import Box, CellNumber
from covenant_rules.files.tabular.ooxml import Package, name_of, read_package
from covenant_rules.formula.quantity import shortest_decimal
from covenant_rules.text.diagnostics import ReportError, Sheet, Span, diagnostic, from_extra
from covenant_rules.text.language import exact_text

MOST_MERGED = 100_000  # areas, and cells in them
FARTHEST_ROW, FARTHEST_COLUMN = 500_000, 5_000
DIGITS = 15  # what Excel keeps of a number
_YES = ("1", "true")
_QUOTED = re.compile(r'"[^"]*"|\\.|\[[^\]]*\]')

Place = tuple[int, int]  # row and column, from 1


@frozen
class Grid:
    """One worksheet: its cells that hold something, by row and column from 1."""

    file: str
    sheet: Sheet
    hidden: bool
    boxes: Mapping[Place, Box]
    merged: frozenset[Place]
    unseen: tuple[int, ...]  # rows that are hidden
    unseen_columns: tuple[int, ...]

    def at(self, row: int, column: int) -> Box:
        """Return a cell; one that is merged with others cannot be taken."""
        box = self.boxes.get((row, column))
        found = box or Box(None, Span(self.file, row, column, sheet=self.sheet))
        if (row, column) in self.merged:
            return Box(found.value, found.span, diagnostic("E919", found.span))
        return found

    @property
    def rows(self) -> dict[int, list[int]]:
        """The columns that hold something, by row, both in order."""
        found: dict[int, list[int]] = {}
        for row, column in sorted(self.boxes):
            found.setdefault(row, []).append(column)
        return found


def read_workbook(data: bytes, shown: str) -> tuple[Grid, ...]:
    """Return the worksheets of a workbook, in their order.

    Raises:
        ReportError: the file is no workbook, is protected, or too large.
        MissingPackageError: openpyxl is missing.
    """
    with from_extra("report"):
        import openpyxl  # noqa: F401, PLC0415  (an extra)
    return read_package(data, shown, lambda package: tuple(_Workbook(package).grids()))


@define
class _Workbook:
    """Reads the parts of one workbook."""

    package: Package
    strings: Sequence[str] = ()
    formats: Sequence[str] = ()  # of every style that a cell may have

    def grids(self) -> Iterator[Grid]:
        """Yield the worksheets."""
        from openpyxl.utils.datetime import MAC_EPOCH, WINDOWS_EPOCH  # noqa: PLC0415  (an extra)

        ((_, book),) = self.package.linked("", "officeDocument").values()
        parts = self.package.linked(book, "")
        kinds = dict(parts.values())
        if "sharedStrings" in kinds:
            self.strings = [
                _text(one) for _, one in self.package.elements(kinds["sharedStrings"], "si")
            ]
        if "styles" in kinds:
            self.formats = self._styles(kinds["styles"])
        epoch, sheets = WINDOWS_EPOCH, []
        for name, element in self.package.elements(book, "workbookPr", "sheet"):
            if name == "sheet":
                (link,) = (v for key, v in element.items() if key.endswith("}id"))
                sheets.append((element.get("name", ""), element.get("state"), *parts[link]))
            elif element.get("date1904") in _YES:
                epoch = MAC_EPOCH
        if len({part for *_, part in sheets}) < len(sheets):
            raise BadZipFile("two sheets are one part")
        for number, (title, state, kind, part) in enumerate(sheets, 1):
            if kind == "worksheet":
                hidden = state not in (None, "visible")
                yield self._grid(part, Sheet(number, title), epoch, hidden=hidden)

    def _styles(self, part: str) -> list[str]:
        """Return the number format of every style that a cell may have."""
        from openpyxl.styles.numbers import BUILTIN_FORMATS  # noqa: PLC0415  (an extra)

        own, found = dict[str, str](), list[str]()
        for name, element in self.package.elements(part, "numFmt", "cellXfs"):
            if name == "numFmt":
                own[element.get("numFmtId", "")] = element.get("formatCode", "")
            for style in element if name == "cellXfs" else ():
                number = style.get("numFmtId", "0")
                found.append(own.get(number) or BUILTIN_FORMATS.get(int(number), ""))
        return found

    def _grid(self, part: str, sheet: Sheet, epoch: datetime, *, hidden: bool) -> Grid:
        from openpyxl.utils import coordinate_to_tuple  # noqa: PLC0415  (an extra)

        shown, boxes, areas = self.package.whole.file, dict[Place, Box](), list[str]()
        folded, folded_rows = list[tuple[int, int]](), list[int]()
        reading, row = _Reading(self.strings, self.formats, epoch), 0
        for name, element in self.package.elements(part, "mergeCell", "col", "row"):
            if name == "mergeCell":
                areas.append(element.get("ref", ""))
            elif name == "col" and element.get("hidden") in _YES:
                folded.append((int(element.get("min", 0)), int(element.get("max", 0))))
            elif name == "row":
                row, column = int(element.get("r", row + 1)), 0
                for cell in element:
                    place = cell.get("r")
                    at, column = coordinate_to_tuple(place) if place else (row, column + 1)
                    span = Span(shown, row, column, sheet=sheet)
                    box = reading.box(cell, span)
                    if box is not None:
                        if at != row:
                            raise BadZipFile("a cell of another row")
                        if row > FARTHEST_ROW or column > FARTHEST_COLUMN:
                            raise ReportError(diagnostic("E904", span))
                        boxes[row, column] = box
                if element.get("hidden") in _YES:
                    folded_rows.append(row)
        rows, filled = {row for row, _ in boxes}, sorted({column for _, column in boxes})
        unseen = tuple(row for row in folded_rows if row in rows)
        merged = _merged(
            areas, Span(shown, max(rows, default=0), max(filled, default=0), sheet=sheet)
        )
        columns = tuple(n for n in filled if any(first <= n <= last for first, last in folded))
        return Grid(shown, sheet, hidden, boxes, merged, unseen, columns)


def _text(element: Element) -> str:
    """Return a text that may have parts of several formats; how it is pronounced is left out."""
    runs = (run for run in element if name_of(run) != "rPh")
    texts = (part.text or "" for run in runs for part in run.iter() if name_of(part) == "t")
    return "".join(texts).replace("x005F_", "")


def _merged(areas: Sequence[str], last: Span) -> frozenset[Place]:
    """Return all places of merged *areas* up to the *last* that matters: an area may be the whole sheet."""
    from openpyxl.utils import range_boundaries  # noqa: PLC0415  (an extra)

    found: list[Place] = []
    if len(areas) > MOST_MERGED:
        raise ReportError(diagnostic("E904", last))
    for area in areas:
        left, top, right, bottom = range_boundaries(area)
        across = range(left, min(right, last.column) + 1)
        for row in range(top, min(bottom, last.line) + 1):
            found += [(row, column) for column in across]
            if len(found) > MOST_MERGED:  # areas that lie upon each other
                raise ReportError(diagnostic("E904", last))
    return frozenset(found)


class _Reading:
    """Knows what the cells of a workbook mean: its texts, its formats, and its first day."""

    def __init__(self, strings: Sequence[str], formats: Sequence[str], epoch: datetime) -> None:
        from openpyxl.styles.numbers import is_date_format, is_timedelta_format  # noqa: PLC0415

        codes = {
            code: [str(n) for n, one in enumerate(formats) if one == code] for code in {*formats}
        }
        self.strings, self.epoch = strings, epoch
        self.percents = {n for code in codes if "%" in _QUOTED.sub("", code) for n in codes[code]}
        self.days = {n for code in codes if is_date_format(code) for n in codes[code]}
        self.spans = {n for code in codes if is_timedelta_format(code) for n in codes[code]}

    def box(self, cell: Element, span: Span) -> Box | None:
        """Return what stands in a cell, or None."""
        parts = {name_of(part): part for part in cell}
        if "f" in parts:  # the value that it had last is for who only drafts
            formula = _refused("E917", f"={parts.pop('f').text or ''}", span)
            last = self._held(cell, parts, span)
            return formula if last is None else evolve(formula, value=last.value)
        return self._held(cell, parts, span)

    def _held(self, cell: Element, parts: Mapping[str, Element], span: Span) -> Box | None:
        kind, text = cell.get("t", "n"), parts["v"].text if "v" in parts else None
        if kind == "inlineStr":
            text = _text(parts["is"]) if "is" in parts else None
        if not text:
            return None
        match kind:
            case "s":
                return Box(self.strings[int(text)], span)
            case "b":
                return Box(bool(int(text)), span)
            case "e":
                return _refused("E918", text, span)
            case "n":
                return self._number(text, cell.get("s", "0"), span)
            case "d":
                return _day(datetime.fromisoformat(text), span)
        return Box(text, span)

    def _number(self, text: str, style: str, span: Span) -> Box:
        from openpyxl.utils.datetime import from_excel  # noqa: PLC0415  (an extra)

        if style in self.days:
            try:
                return _day(
                    from_excel(float(text), self.epoch, timedelta=style in self.spans), span
                )
            except (OverflowError, ValueError):  # Excel shows no day either
                return _refused("E918", "#VALUE!", span)
        percent = style in self.percents
        if not percent and len(text) <= DIGITS and text.isdecimal() and text[0] != "0":
            return Box(CellNumber(text), span)  # most cells: a whole number as it stands
        number = shortest_decimal(float(text))
        if not number.is_finite() or abs(number) >= 10**DIGITS:
            return Box(text, span, diagnostic("E923", span, digits=DIGITS))
        shown = exact_text(Fraction(number * 100 if percent else number))
        return Box(CellNumber(shown, percent), span)


def _refused(code: str, text: str, span: Span) -> Box:
    return Box(text, span, diagnostic(code, span, text=text[:40]))


def _day(value: object, span: Span) -> Box:
    if isinstance(value, datetime) and value.time() == time():
        return Box(value.date(), span)
    return Box(str(value), span, diagnostic("E921", span, value=value))  # with a time of day
