"""Read a workbook of Excel 97-2003 into grids.

xlrd keeps number formats, without which a cell that shows 95% would be read as 0.95. It counts rows and columns from
0, and grids from 1.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from io import StringIO
from itertools import pairwise
from typing import Any

import xlrd
from attrs import define
from xlrd import compdoc

from covenant_rules._common.diagnostics import (
    MissingPackageError,
    ReportError,
    Sheet,
    Span,
    diagnostic,
)
from covenant_rules._load.readers.display import (
    PLAIN,
    Look,
    Remarked,
    Remarks,
    Run,
    Script,
    cost_of,
    displayed_text,
    displayed_value,
)
from covenant_rules._load.readers.format_codes import CellStyle, parse_format
from covenant_rules._load.readers.number_formats import ERROR_VALUE, read_number
from covenant_rules._load.tabular.grid import TOO_MANY_CELLS, BadCell, Grid
from covenant_rules._load.tabular.limits import MAX_CELLS

PROTECTED_OR_OLD = "E902"
_SCRIPTS = {1: Script.RAISED, 2: Script.LOWERED}


def read_old_workbook(data: bytes, shown: str) -> tuple[Grid, ...]:
    """Return the worksheets of an xls file.

    Raises:
        ReportError: it has a password, is damaged, or is another kind of old Office file.
    """
    try:
        _check_short_streams(data)
        book = xlrd.open_workbook(
            file_contents=data,
            formatting_info=True,
            on_demand=True,
            ragged_rows=True,
            logfile=StringIO(),
            # In PHPExcel's files, the chain of short streams runs on into the workbook's sectors.
            # xlrd still refuses a chain that is longer or shorter than the workbook, and so a loop.
            ignore_workbook_corruption=True,
        )
        return tuple(_Workbook.of(book, shown).grids())
    except ReportError, MissingPackageError:
        raise
    except Exception as error:  # a damaged record may end in any error
        raise ReportError(diagnostic(PROTECTED_OR_OLD, Span(shown, 1, 1))) from error


def _check_short_streams(data: bytes) -> None:
    """Refuse a damaged file whose chain of short sectors loops: xlrd would follow it until memory runs out.

    An xls file is a small file system. A small workbook is stored in it as short sectors, each of which names the next.
    """
    document = compdoc.CompDoc(data, logfile=StringIO())
    next_sectors = document.SSAT  # for each short sector, the one that follows it
    visited = set()
    for entry in document.dirlist:
        is_short = entry.tot_size < document.min_size_std_stream
        if not is_short or entry.name.lower() not in ("workbook", "book"):
            continue
        sector = entry.first_SID
        while 0 <= sector < len(next_sectors):
            if sector in visited:
                raise compdoc.CompDocError("a sector is used twice")
            visited.add(sector)
            sector = next_sectors[sector]


@define
class _Workbook:
    """Reads the worksheets of one *book* of xlrd, and counts their cells together."""

    book: Any
    file: str
    looks: Sequence[Look]  # of its fonts
    styles: Sequence[CellStyle]
    cell_count: int = 0

    @classmethod
    def of(cls, book: Any, file: str) -> _Workbook:
        looks = [_look(font) for font in book.font_list]
        styles = [
            CellStyle(
                parse_format(book.format_map[style.format_key].format_str or ""),
                looks[style.font_index] if style.font_index < len(looks) else PLAIN,
            )
            for style in book.xf_list
        ]
        return cls(book, file, looks, styles)

    def grids(self) -> Iterator[Grid]:
        for number, worksheet in enumerate(self.book, 1):
            yield self._grid(worksheet, Sheet(number, worksheet.name))

    def _grid(self, worksheet: Any, sheet: Sheet) -> Grid:
        """Return the rows of a worksheet that show anything, with its merged and hidden cells."""
        # A worksheet that is too large is refused before any of its cells is read.
        stored_cells = sum(map(worksheet.row_len, range(worksheet.nrows)))
        self._count_cells(stored_cells, sheet, row=1, column=1)
        rows = {}
        remarks = Remarks()
        for row, cells in enumerate(worksheet.get_rows(), 1):
            values = []
            for column, cell in enumerate(cells, 1):
                style = self.styles[cell.xf_index]
                if cell.ctype == xlrd.XL_CELL_TEXT:
                    # The font may change inside a text, so that only some of its words are struck.
                    font_changes = worksheet.rich_text_runlist_map.get((row - 1, column - 1), ())
                    runs = _runs(cell.value, style.look, font_changes, self.looks)
                    if font_changes or style.affects_text:  # formatted text takes longer
                        self._count_cells(cost_of(runs), sheet, row, column)
                    value = displayed_text(style.number_format.runs_of(runs))
                else:
                    value = _value(cell, style, since_1904=self.book.datemode == 1)
                    value = displayed_value(value, style.look)
                if isinstance(value, Remarked):  # keep its warning, and go on with the bare value
                    value = remarks.take(value, row, column)
                values.append(value)
            while values and values[-1] is None:
                values.pop()
            if values:
                rows[row] = values
        # xlrd counts from 0 and excludes the ends, so only the starts move by 1 for a grid, which includes them.
        areas = worksheet.merged_cells
        return Grid(
            self.file,
            rows,
            sheet,
            merged=tuple((top + 1, left + 1, bottom, right) for top, bottom, left, right in areas),
            hidden=worksheet.visibility != 0,
            hidden_rows=tuple(row for row in _hidden(worksheet.rowinfo_map) if row in rows),
            hidden_columns=_hidden(worksheet.colinfo_map),
            warnings=remarks.warnings(self.file, sheet),
        )

    def _count_cells(self, count: int, sheet: Sheet, row: int, column: int) -> None:
        """Add to the cells of the file, and refuse it at this place once they are too many."""
        self.cell_count += count
        if self.cell_count > MAX_CELLS:
            raise ReportError(diagnostic(TOO_MANY_CELLS, Span(self.file, row, column, sheet=sheet)))


def _hidden(settings: dict[int, Any]) -> tuple[int, ...]:
    return tuple(index + 1 for index, setting in settings.items() if setting.hidden)


def _look(font: Any) -> Look:
    return Look(bool(font.struck_out), _SCRIPTS.get(font.escapement, Script.BASELINE))


def _value(cell: Any, style: CellStyle, *, since_1904: bool) -> object:
    """Return the value of a cell that holds no text. Some workbooks count their dates *since_1904*."""
    if cell.ctype in (xlrd.XL_CELL_NUMBER, xlrd.XL_CELL_DATE):
        display = style.number_format.display_of(cell.value)
        return read_number(cell.value, display, since_1904=since_1904)
    if cell.ctype == xlrd.XL_CELL_BOOLEAN:
        return bool(cell.value)
    if cell.ctype == xlrd.XL_CELL_ERROR:
        return BadCell(ERROR_VALUE, xlrd.error_text_from_code[cell.value])
    return None


def _runs(
    text: str, first: Look, changes: Sequence[tuple[int, int]], looks: Sequence[Look]
) -> list[Run]:
    """Return the runs of a text that begins in the look *first*.

    Each of *changes* is a position, and the index in *looks* of the font from there on. Positions count units of
    UTF-16, which are two bytes each.
    """
    if not changes:
        return [Run(text, first)]
    encoded = text.encode("utf-16-le", "surrogatepass")
    starts = [0, *(2 * start for start, _ in changes), len(encoded)]
    fonts = [first, *(looks[font] for _, font in changes)]
    return [
        Run(encoded[start:end].decode("utf-16-le", "replace"), look)
        for (start, end), look in zip(pairwise(starts), fonts, strict=True)
    ]
