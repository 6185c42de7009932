"""Read a CSV file into a grid, whatever its delimiter."""

from __future__ import annotations

import csv
import re
from collections.abc import Sequence
from itertools import islice

from attrs import evolve

from covenant_rules._common.diagnostics import ReportError, Span, diagnostic
from covenant_rules._common.progress import track_progress
from covenant_rules._compiler.documents.problems import hidden_character_error, unicode_text
from covenant_rules._load.tabular.grid import TOO_MANY_CELLS, Grid
from covenant_rules._load.tabular.labels import column_role
from covenant_rules._load.tabular.limits import (
    MAX_CELLS,
    MAX_COLUMNS,
    MAX_LINES,
    MAX_TEXT_BYTES,
    MEGABYTE,
)
from covenant_rules._load.tabular.lost_letters import check_letters, has_lost_letters

FILE_TOO_LARGE = "E106"
TOO_MANY_VALUES = "E108"
EMPTY_FILE = "E110"
UNCLOSED_QUOTE = "E505"
CELL_TOO_LONG = "E576"

DELIMITERS = ",;\t|"
DIGITS_PATTERN = r"^\s*[0-9]+\s*$"
INTEGER_PATTERN = r"^\s*[+-]?[0-9]+\s*$"
_SAMPLE_LINES = 40
_SAMPLE_CELLS = 200


def read_csv(data: bytes, file_name: str) -> Grid:
    """Return the rows of a CSV file by the line on which each begins.

    Raises:
        ReportError: it is empty, too large, no text, or has a quote that is not closed.
    """
    if len(data) > MAX_TEXT_BYTES:
        limit = MAX_TEXT_BYTES // MEGABYTE
        raise ReportError(diagnostic(FILE_TOO_LARGE, Span(file_name, 1, 1), limit=limit))
    text = unicode_text(data, file_name, ReportError)
    # NUL is in no text, and a right-to-left override shows digits in another order.
    for character in "\0\u202e":
        if character in text:
            raise ReportError(hidden_character_error(file_name, text, text.index(character)))
    if text.count("\n") > MAX_LINES:
        raise ReportError(
            diagnostic(TOO_MANY_VALUES, Span(file_name, MAX_LINES, 1), limit=MAX_LINES)
        )
    lines = text.split("\n")
    # Excel lets a first line `sep=;` name the delimiter.
    if declared := re.fullmatch(r'"?sep=([,;\t|])"?', lines[0]):
        delimiter = declared[1]
        lines[0] = ""
    else:
        delimiter = find_delimiter(lines)
    if text.count(delimiter) > MAX_CELLS:
        raise ReportError(diagnostic(TOO_MANY_VALUES, Span(file_name, 1, 1), limit=MAX_CELLS))
    rows = _rows(lines, delimiter, file_name)
    if not rows:
        raise ReportError(diagnostic(EMPTY_FILE, Span(file_name, 1, 1)))
    grid = Grid(file_name, rows, lines=lines, delimiter=delimiter)
    return evolve(grid, warnings=check_letters(grid)) if has_lost_letters(text) else grid


def find_delimiter(lines: Sequence[str]) -> str:
    """Return the delimiter that splits a known header out of one of the first lines, else the one in most of them.

    >>> find_delimiter(["Báo cáo, năm 2026", "Đơn vị;Thu", "An Bình;95,5"])
    ';'
    """
    filled = (line for line in lines if line.strip(f' "\r\n{DELIMITERS}'))
    sample = list(islice(filled, _SAMPLE_LINES))
    unquoted = [re.sub('"[^"]*"', "", line) for line in sample]
    # The most frequent one is tried first. Commas also stand in titles and numbers, so they lose a tie.
    candidates = sorted(";\t|,", key=lambda sign: -sum(sign in line for line in unquoted))
    for delimiter in candidates:
        for line in sample:
            cells = line.split(delimiter, _SAMPLE_CELLS)
            if len(cells) > 1 and any(column_role(cell.strip(' "\r\n')) for cell in cells):
                return delimiter
    return candidates[0]


def _rows(lines: Sequence[str], delimiter: str, file_name: str) -> dict[int, tuple[str, ...]]:
    """Return the rows that are not blank, by the number of the line on which each begins."""
    ended = (line + "\n" for line in track_progress(lines, "file"))
    reader = csv.reader(ended, delimiter=delimiter, strict=True, skipinitialspace=True)
    rows = {}
    distinct: dict[str, str] = {}  # equal cells share one string
    number = 1  # of the line on which the next row begins; a quoted cell may span several
    try:
        for row in reader:
            if "".join(row).strip():
                if len(row) > MAX_COLUMNS:
                    raise ReportError(diagnostic(TOO_MANY_CELLS, Span(file_name, number, 1)))
                rows[number] = tuple(map(distinct.setdefault, row, row))
            number = reader.line_num + 1
    except csv.Error as error:
        # The module `csv` has one error for a cell that is too long and for a wrong quote.
        line = lines[number - 1]
        limit = csv.field_size_limit()
        if len(line) > limit:
            start = Span(file_name, number, 1)
            raise ReportError(diagnostic(CELL_TOO_LONG, start, limit=limit)) from error
        span = Span(file_name, number, 1, max(1, len(line)), line)
        raise ReportError(diagnostic(UNCLOSED_QUOTE, span)) from error
    return rows
