"""The ruled tables of a PDF that has a text layer. A table that runs over pages becomes one grid."""

from __future__ import annotations

import io
import logging
import re
import zlib
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from typing import Any

from attrs import define, field

from covenant_rules.files.tabular.grid import Area, Grid
from covenant_rules.files.tabular.limits import MEGABYTE
from covenant_rules.office.readers.display import Remarked, Remarks
from covenant_rules.office.readers.pdf_cells import Cell, left_out, rows_of, texts_of
from covenant_rules.office.readers.pdf_letters import Letter
from covenant_rules.office.readers.pdf_page import displayed
from covenant_rules.office.readers.pdf_text import is_garbled, lines_of, paragraphs_of
from covenant_rules.text.diagnostics import (
    CovenantError,
    ReportError,
    Sheet,
    Span,
    diagnostic,
    importing_extra,
)

DAMAGED_PDF = "E967"
NO_TEXT = "E968"
GARBLED_TEXT = "E969"
PDF_TOO_LARGE = "E970"
NO_RULED_TABLE = "E979"

MAX_BYTES = 50 * MEGABYTE
MAX_UNPACKED = 300 * MEGABYTE
MAX_PAGES = 200  # the longest scoring table that we know has 21
MAX_CHARS_ON_PAGE = 30_000
MAX_RULES_ON_PAGE = 4_000  # the search for cells is quadratic in them
MIN_CHARS_ON_PAGE = 20
CAPTION_LINES = 30
SAME_EDGE = 4


@define
class _Table:
    caption: list[str]
    rows: list[list[Cell]]
    below: list[str] = field(factory=list)
    left_out: list[Remarked] = field(factory=list)  # words on its pages that are in no cell
    first_rows: list[list[str]] = field(init=False)

    def __attrs_post_init__(self) -> None:
        self.first_rows = [texts_of(row) for row in self.rows[:3]]

    @property
    def edges(self) -> list[float]:
        """Where its columns begin and end."""
        return _clustered([x for row in self.rows for cell in row for x in (cell.left, cell.right)])

    def continues_with(self, other: _Table) -> bool:
        """Say whether *other* has the same columns, and no words above it."""
        own = self.edges
        theirs = other.edges
        shift = own[0] - theirs[0]  # facing pages have different margins
        shared = sum(any(abs(x + shift - edge) <= SAME_EDGE for edge in own) for x in theirs)
        return not other.caption and shared >= min(len(own), len(theirs)) - 1 > 1

    def extend(self, other: _Table) -> None:
        """Add the rows of the next page without its repeated header; mend a row that the page has cut."""
        shift = self.edges[0] - other.edges[0]
        rows = other.rows
        for cell in (cell for row in rows for cell in row):
            cell.left += shift
            cell.right += shift
        for first in self.first_rows:
            if rows and texts_of(rows[0]) == first:
                rows = rows[1:]
        if rows and self._mend(rows[0]):
            rows = rows[1:]
        self.rows += rows

    def _mend(self, rest: Sequence[Cell]) -> bool:
        filled = [cell for cell in rest if cell.text]
        ends_open = any(cell.text.endswith(":") for cell in self.rows[-1])
        is_amount = ends_open and all(
            re.fullmatch(r"[\d.,]+(?: điểm)?", cell.text) for cell in filled
        )
        is_cut = (is_amount or any(cell.text[0].islower() for cell in filled)) and not rest[0].text
        if not is_cut or any(cell.height > 1 for cell in filled):
            return False
        above = [cell for row in self.rows for cell in row]
        beginnings = [
            next((one for one in reversed(above) if abs(one.left - cell.left) <= SAME_EDGE), None)
            for cell in filled
        ]
        if None in beginnings:
            return False
        for cell, beginning in zip(filled, filter(None, beginnings), strict=True):
            joint = " " if is_amount or cell.text[0].islower() else "\n"
            beginning.text = f"{beginning.text}{joint}{cell.text}".strip()
            beginning.remarks += cell.remarks
        return True

    def grid(self, position: int, shown: str) -> Grid:
        """Return the table as a grid."""
        edges = self.edges
        values: dict[int, list[str | None]] = {}
        merged: list[Area] = []
        remarks = Remarks()
        for remark in dict.fromkeys(self.left_out):
            remarks.take(remark, 1, 1)
        for number, row in enumerate(self.rows, 1):
            texts: list[str | None] = [None] * (len(edges) - 1)
            for cell in row:
                first = min(_nearest(edges, cell.left), len(texts) - 1)
                last = max(_nearest(edges, cell.right), first + 1)
                texts[first] = cell.text or None
                for remark in cell.remarks:
                    remarks.take(remark, number, first + 1)
                if last > first + 1 or cell.height > 1:
                    merged.append((number, first + 1, number + cell.height - 1, last))
            if any(texts):
                values[number] = texts
        caption = "\n".join(self.caption[-CAPTION_LINES:])
        sheet = Sheet(position, f"Bảng {position}")
        return Grid(
            shown,
            values,
            sheet,
            tuple(merged),
            caption=caption,
            is_paged=True,
            warnings=remarks.warnings(shown, sheet),
            below="\n".join(self.below),
        )


def read_pdf(data: bytes, shown: str) -> tuple[tuple[Grid, ...], list[int]]:
    """Return the ruled tables of a PDF, and the numbers of the pages that are only pictures.

    Raises:
        ReportError: it is damaged or too large, a scan, without a ruled table, or its text is garbled.
        MissingPackageError: the extra `pdf` is not installed.
    """
    with importing_extra("pdf"):
        import pdfplumber  # noqa: PLC0415  (optional)

    start = Span(shown, 1, 1)
    if len(data) > MAX_BYTES or _unpacks_too_far(data):
        raise _too_large(start)
    reader = _Reader(start)
    with _refusing_damage(start), pdfplumber.open(io.BytesIO(data)) as document:
        if len(document.pages) > MAX_PAGES:
            raise _too_large(start)
        for page in document.pages:
            reader.read(page)
            page.close()
    if reader.pictures and not reader.tables:
        raise ReportError(diagnostic(NO_TEXT, start))
    if is_garbled(" ".join(reader.words)):
        raise ReportError(diagnostic(GARBLED_TEXT, start))
    if not reader.tables:
        raise ReportError(diagnostic(NO_RULED_TABLE, start))
    grids = (table.grid(position, shown) for position, table in enumerate(reader.tables, 1))
    return tuple(grids), reader.pictures


@define
class _Reader:
    start: Span
    tables: list[_Table] = field(factory=list)
    pictures: list[int] = field(factory=list)
    words: list[str] = field(factory=list)
    between: list[str] = field(factory=list)  # the lines since the last table

    def read(self, page: Any) -> None:
        if len(page.chars) > MAX_CHARS_ON_PAGE or len(page.edges) > 4 * MAX_RULES_ON_PAGE:
            raise _too_large(self.start)
        shown = displayed(page)
        page_area = page.width * page.height
        is_covered = any(2 * image["width"] * image["height"] > page_area for image in page.images)
        is_bare = len(shown.letters) < MIN_CHARS_ON_PAGE
        if not shown.tables and (is_covered or (is_bare and (page.images or page.curves))):
            self.pictures.append(page.page_number)
            return
        top = float("-inf")
        for index, ruling in enumerate(shown.tables):
            self._read_lines(shown.letters, top, ruling.bounds.top)
            top = ruling.bounds.bottom
            part = _Table(self.between, rows_of(ruling, shown.letters))
            self.between = []
            self.words += [cell.text for row in part.rows for cell in row]
            if index == 0 and self.tables and self.tables[-1].continues_with(part):
                self.tables[-1].extend(part)
            else:
                self.tables.append(part)
            if index == 0:
                self.tables[-1].left_out += left_out(shown)
        self._read_lines(shown.letters, top, float("inf"))

    def _read_lines(self, letters: Sequence[Letter], top: float, bottom: float) -> None:
        outside = [
            letter
            for letter in letters
            if letter.direction == 0 and top < letter.bounds.middle[1] < bottom
        ]
        lines = lines_of(outside)
        self.words += [line.text for line in lines]
        lines = [line for line in lines if not re.fullmatch(r"(?i)(?:trang )?[\d /-]+", line.text)]
        self.between += [line.text for line in lines]
        if self.tables and lines:
            edges = self.tables[-1].edges
            self.tables[-1].below.append(paragraphs_of(lines, edges[0], edges[-1]))


def _clustered(positions: Sequence[float]) -> list[float]:
    edges: list[float] = []
    for position in sorted(set(positions)):
        if not edges or position - edges[-1] > SAME_EDGE:
            edges.append(position)
    return edges


def _nearest(edges: Sequence[float], position: float) -> int:
    return min(range(len(edges)), key=lambda index: abs(edges[index] - position))


def _too_large(start: Span) -> ReportError:
    return ReportError(
        diagnostic(PDF_TOO_LARGE, start, limit=MAX_BYTES // MEGABYTE, pages=MAX_PAGES)
    )


def _unpacks_too_far(data: bytes) -> bool:
    """Say whether the compressed streams exceed the limit; pdfminer would unpack them whole."""
    room = MAX_UNPACKED
    for stream in re.finditer(rb"stream\r?\n(?=[x\x08\x18(8HXh])", data):
        unpacker = zlib.decompressobj()
        try:
            for offset in range(stream.end(), len(data), 4096):
                room -= len(unpacker.decompress(data[offset : offset + 4096])) + 4096
                if room < 0:
                    return True
                if unpacker.eof:
                    break
        except zlib.error:
            continue
    return False


@contextmanager
def _refusing_damage(start: Span) -> Iterator[None]:
    """Turn whatever the PDF library raises into one refusal, and keep its log off the screen."""
    log = logging.getLogger("pdfminer")
    quiet = logging.NullHandler()
    log.addHandler(quiet)
    try:
        yield
    except CovenantError:
        raise
    except Exception as error:  # on a damaged file it raises errors of every kind
        raise ReportError(diagnostic(DAMAGED_PDF, start)) from error
    finally:
        log.removeHandler(quiet)
