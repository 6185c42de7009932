"""Read any supported file into grids. Its first bytes tell the format, since suffixes are often wrong."""

from __future__ import annotations

from pathlib import PurePath
from typing import Any

from covenant_rules._common.diagnostics import ReportError, Span, diagnostic, importing_extra
from covenant_rules._common.language import word
from covenant_rules._load.tabular.frame_reader import parquet_table, read_arrow
from covenant_rules._load.tabular.grid import Grid
lazy from covenant_rules._load.readers import docx_reader, ods_reader, ooxml, xlsx_reader
lazy from covenant_rules._load.tabular.csv_reader import read_csv

DAMAGED_FILE = "E901"
UNKNOWN_FORMAT = "E929"

USUAL_SUFFIXES = (".csv", ".xlsx", ".parquet", ".xls", ".ods", ".docx")
SUFFIXES = (*USUAL_SUFFIXES, ".xlsm", ".tsv", ".txt", "")
PARQUET_MAGIC = b"PAR1"  # with which such a file begins
_ZIP_MAGIC = b"PK\3\4"  # xlsx, ods and docx
_XLS_MAGIC = b"\xd0\xcf\x11\xe0"
_PDF_MAGIC = b"%PDF"
_NEVER_TEXT = (".xlsx", ".xlsm", ".ods", ".docx", ".parquet")
_SEARCHED_BYTES = 1_000_000  # for the table of a web page, which may follow long styles


def read_grids(data: bytes, file_name: str) -> tuple[Grid, ...]:
    """Return the tables of a CSV, xlsx, xls, ods, docx or Parquet file.

    Raises:
        ReportError: the file is of another kind, damaged, protected, or too large.
    """
    if data.startswith(_ZIP_MAGIC):
        return _read_zipped(data, file_name)
    if data.startswith(_XLS_MAGIC):
        with importing_extra("office"):
            from covenant_rules._load.readers.xls_reader import read_old_workbook  # noqa: PLC0415  (slow to import)

        return read_old_workbook(data, file_name)
    if data.startswith(PARQUET_MAGIC):
        return (read_arrow(parquet_table(data, file_name), file_name),)
    if PurePath(file_name).suffix.lower() in _NEVER_TEXT:
        raise ReportError(diagnostic(DAMAGED_FILE, Span(file_name, 1, 1)))
    if data.startswith(_PDF_MAGIC):
        raise unknown_format_error(file_name, ".pdf")
    if _is_markup(data, file_name):
        raise unknown_format_error(file_name, "HTML/XML", own_help=word("files.web_page"))
    return (read_csv(data, file_name),)


def _read_zipped(data: bytes, file_name: str) -> tuple[Grid, ...]:
    """Return the tables of an ods, docx or xlsx file, told apart by its entries; diagnostics call it *file_name*."""
    members = ooxml.read_package(data, file_name, lambda package: package.archive.namelist())
    if "content.xml" in members:
        return ods_reader.read_open_document(data, file_name)
    if any(member.startswith("word/") for member in members):
        return docx_reader.read_document(data, file_name)
    return xlsx_reader.read_workbook(data, file_name)


def is_csv(data: bytes, file_name: str) -> bool:
    """Say whether `read_grids` takes a file for CSV."""
    is_binary = data.startswith((_ZIP_MAGIC, _XLS_MAGIC, PARQUET_MAGIC, _PDF_MAGIC))
    is_never_text = PurePath(file_name).suffix.lower() in _NEVER_TEXT
    return not (is_binary or is_never_text or _is_markup(data, file_name))


def _is_markup(data: bytes, file_name: str) -> bool:
    """Say whether a file is XML, a web page or a web archive, which programs export under the suffix `.xls`."""
    if data[:100].lstrip(b"\xef\xbb\xbf \r\n").startswith(b"<"):
        return True
    # Without its byte order mark and zero bytes, UTF-16 has the same tags as UTF-8.
    head = data[:_SEARCHED_BYTES].replace(b"\0", b"").lstrip(b"\xff\xfe \r\n").lower()
    # A page may also begin with a heading. Then its suffix must tell it from CSV with tags in a note.
    may_be_page = head.startswith((b"<", b"mime-version:")) or file_name.lower().endswith(".xls")
    return may_be_page and b"<table" in head and b"<tr" in head


def unknown_format_error(file_name: str, kind: str, **values: Any) -> ReportError:
    """Return the error for a file of a *kind* that no reader takes."""
    kinds = ", ".join(USUAL_SUFFIXES)
    return ReportError(
        diagnostic(UNKNOWN_FORMAT, Span(file_name, 1, 1), kind=kind, kinds=kinds, **values)
    )
