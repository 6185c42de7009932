"""Read a workbook of Excel 97-2003 into grids.

xlrd keeps number formats, without which a cell that shows 95% would be read as 0.95.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from io import StringIO
from itertools import pairwise
from typing import Any

import xlrd
from xlrd import compdoc

from covenant_rules.files.tabular.grid import TOO_MANY_CELLS, BadCell, Grid
from covenant_rules.files.tabular.limits import MAX_CELLS
from covenant_rules.office.readers.display import (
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
from covenant_rules.office.readers.format_codes import CellStyle, parse_format
from covenant_rules.office.readers.number_formats import ERROR_VALUE, read_number
from covenant_rules.text.diagnostics import ReportError, Sheet, Span, diagnostic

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
        )
        return tuple(_grids(book, shown))
    except ReportError:
        raise
    except Exception as error:  # a damaged record may end in any error
        raise ReportError(diagnostic(PROTECTED_OR_OLD, Span(shown, 1, 1))) from error


def _check_short_streams(data: bytes) -> None:
    """Refuse a chain of short sectors that loops: xlrd would follow it until memory runs out."""
    document = compdoc.CompDoc(data, logfile=StringIO())
    next_sectors = document.SSAT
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


def _grids(book: Any, shown: str) -> Iterator[Grid]:
    looks = [_look(font) for font in book.font_list]
    styles = [
        CellStyle(
            parse_format(book.format_map[style.format_key].format_str or ""),
            looks[style.font_index] if style.font_index < len(looks) else PLAIN,
        )
        for style in book.xf_list
    ]
    cell_count = 0
    for number, worksheet in enumerate(book, 1):
        sheet = Sheet(number, worksheet.name)
        cell_count += sum(map(worksheet.row_len, range(worksheet.nrows)))
        if cell_count > MAX_CELLS:
            raise ReportError(diagnostic(TOO_MANY_CELLS, Span(shown, 1, 1, sheet=sheet)))
        rows = {}
        remarks = Remarks()
        for row, cells in enumerate(worksheet.get_rows(), 1):
            values = []
            for column, cell in enumerate(cells, 1):
                style = styles[cell.xf_index]
                if cell.ctype == xlrd.XL_CELL_TEXT:
                    changes = worksheet.rich_text_runlist_map.get((row - 1, column - 1), ())
                    runs = _runs(cell.value, style.look, changes, looks)
                    if changes or style.affects_text:
                        cell_count += cost_of(runs)
                    if cell_count > MAX_CELLS:
                        raise ReportError(
                            diagnostic(TOO_MANY_CELLS, Span(shown, row, column, sheet=sheet))
                        )
                    value = displayed_text(style.number_format.runs_of(runs))
                else:
                    value = _value(cell, style, since_1904=book.datemode == 1)
                    value = displayed_value(value, style.look)
                if isinstance(value, Remarked):
                    value = remarks.take(value, row, column)
                values.append(value)
            while values and values[-1] is None:
                values.pop()
            if values:
                rows[row] = values
        areas = worksheet.merged_cells  # from 0, and without their ends
        yield Grid(
            shown,
            rows,
            sheet,
            merged=tuple((top + 1, left + 1, bottom, right) for top, bottom, left, right in areas),
            hidden=worksheet.visibility != 0,
            hidden_rows=tuple(row for row in _hidden(worksheet.rowinfo_map) if row in rows),
            hidden_columns=_hidden(worksheet.colinfo_map),
            warnings=remarks.warnings(shown, sheet),
        )


def _hidden(settings: dict[int, Any]) -> tuple[int, ...]:
    return tuple(index + 1 for index, setting in settings.items() if setting.hidden)


def _look(font: Any) -> Look:
    return Look(bool(font.struck_out), _SCRIPTS.get(font.escapement, Script.BASELINE))


def _value(cell: Any, style: CellStyle, *, since_1904: bool) -> object:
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
    """Return the runs of a text; *changes* say from which unit of UTF-16 on each font holds."""
    if not changes:
        return [Run(text, first)]
    encoded = text.encode("utf-16-le", "surrogatepass")
    starts = [0, *(2 * start for start, _ in changes), len(encoded)]
    fonts = [first, *(looks[font] for _, font in changes)]
    return [
        Run(encoded[start:end].decode("utf-16-le", "replace"), look)
        for (start, end), look in zip(pairwise(starts), fonts, strict=True)
    ]
