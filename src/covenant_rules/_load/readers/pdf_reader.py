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

from covenant_rules._common.diagnostics import (
    CovenantError,
    ReportError,
    Span,
    diagnostic,
    importing_extra,
)
from covenant_rules._load.readers.pdf_cells import left_out, rows_of
from covenant_rules._load.readers.pdf_letters import Letter
from covenant_rules._load.readers.pdf_page import Page, displayed
from covenant_rules._load.readers.pdf_table import PagedTable
from covenant_rules._load.readers.pdf_text import is_garbled, lines_of, paragraphs_of
from covenant_rules._load.tabular.grid import Grid
from covenant_rules._load.tabular.limits import MEGABYTE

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


def read_pdf(data: bytes, shown: str) -> tuple[tuple[Grid, ...], list[int]]:
    """Return the ruled tables of a PDF, and the numbers of the pages that are only pictures.

    *shown* is the file's name in diagnostics.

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
    # A scan or a garbled font is named first, since it says more than that no table was found.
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
    """Collects the tables of a PDF page by page, the numbers of scanned pages, and all *words* to test the font."""

    start: Span
    tables: list[PagedTable] = field(factory=list)
    pictures: list[int] = field(factory=list)
    words: list[str] = field(factory=list)
    between: list[str] = field(factory=list)  # the lines since the last table

    def read(self, page: Any) -> None:
        """Add the tables of a page, and the lines around them. Its first table may continue the one before."""
        # The search for cells would take too long on a crowded page. A ruled line may be a rectangle, with four edges.
        if len(page.chars) > MAX_CHARS_ON_PAGE or len(page.edges) > 4 * MAX_RULES_ON_PAGE:
            raise _too_large(self.start)
        content = displayed(page)
        if _is_picture(page, content):
            self.pictures.append(page.page_number)
            return
        # Go down the page, reading in turn the lines above a table and the table itself.
        top = float("-inf")
        for index, ruling in enumerate(content.tables):
            self._read_lines(content.letters, top, ruling.bounds.top)
            top = ruling.bounds.bottom
            table = PagedTable(caption=self.between, rows=rows_of(ruling, content.letters))
            self.between = []
            self.words += [cell.text for row in table.rows for cell in row]
            is_first_on_page = index == 0
            if is_first_on_page and self.tables and self.tables[-1].continues_with(table):
                self.tables[-1].extend(table)
            else:
                self.tables.append(table)
            if is_first_on_page:  # the page's stamps and stray words are reported once
                self.tables[-1].left_out += left_out(content)
        self._read_lines(content.letters, top, float("inf"))

    def _read_lines(self, letters: Sequence[Letter], top: float, bottom: float) -> None:
        """Keep the text between two heights, both as the next table's caption and as what follows the last one."""
        outside = [
            letter
            for letter in letters
            if letter.direction == 0 and top < letter.bounds.middle_y < bottom
        ]
        lines = lines_of(outside)
        self.words += [line.text for line in lines]
        # Page numbers such as “Trang 2/5” (page 2 of 5) are dropped.
        lines = [line for line in lines if not re.fullmatch(r"(?i)(?:trang )?[\d /-]+", line.text)]
        self.between += [line.text for line in lines]
        if self.tables and lines:
            edges = self.tables[-1].edges
            self.tables[-1].below.append(paragraphs_of(lines, edges[0], edges[-1]))


def _is_picture(page: Any, content: Page) -> bool:
    """Say whether a page without tables is a scan: an image covers half of it, or it has drawings and hardly a word."""
    page_area = page.width * page.height
    is_covered = any(2 * image["width"] * image["height"] > page_area for image in page.images)
    is_bare = len(content.letters) < MIN_CHARS_ON_PAGE
    return not content.tables and bool(is_covered or (is_bare and (page.images or page.curves)))


def _too_large(start: Span) -> ReportError:
    return ReportError(
        diagnostic(PDF_TOO_LARGE, start, limit=MAX_BYTES // MEGABYTE, pages=MAX_PAGES)
    )


def _unpacks_too_far(data: bytes) -> bool:
    """Say whether the compressed streams exceed the limit; pdfminer would unpack them whole."""
    room = MAX_UNPACKED
    # The brackets hold the bytes with which zlib data can begin.
    for stream in re.finditer(rb"stream\r?\n(?=[x\x08\x18(8HXh])", data):
        unpacker = zlib.decompressobj()
        try:
            for offset in range(stream.end(), len(data), 4096):
                # The bytes that are read count too, which bounds the time.
                room -= len(unpacker.decompress(data[offset : offset + 4096])) + 4096
                if room < 0:
                    return True
                if unpacker.eof:
                    break
        except zlib.error:  # it only began like compressed data, or is damaged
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
