"""Read a CSV file of reports."""

from __future__ import annotations

import csv
import re
from collections.abc import Iterable, Iterator, Sequence
from io import StringIO

from covenant_rules.files.tabular.cells import (
    MEASURE,
    MOST_COLUMNS,
    MOST_ROWS,
    NOTE,
    OPTIONAL,
    STAGE,
    UNIT,
    VALUE,
    Box,
    Cell,
)
from covenant_rules.files.tabular.rows import from_rows
from covenant_rules.text.diagnostics import Diagnostic, ReportError, Span, diagnostic
from covenant_rules.text.language import normalise


def from_csv(text: str, shown: str, problems: list[Diagnostic]) -> Iterator[Cell]:
    """Yield the cells of a CSV file; the problems of its form are added."""
    return from_rows(_lines(text, shown, problems), problems)


def _lines(text: str, shown: str, problems: list[Diagnostic]) -> Iterator[list[Box]]:
    """Yield the rows of a CSV file that are as long as its first; the others are added to *problems*."""
    lines = text.split("\n")
    if len(lines) > MOST_ROWS:
        raise ReportError(diagnostic("E108", Span(shown, MOST_ROWS, 1), limit=MOST_ROWS))
    first, _, delimiter = heading(lines)
    reader = csv.reader(StringIO(text), delimiter=delimiter, strict=True)
    names: list[str] = []
    after: list[int] = []
    try:
        for row in reader:
            if reader.line_num < first or not "".join(row).strip():
                continue
            del row[MOST_COLUMNS + 1 :]  # one too many is enough to be told
            begins = reader.line_num - "".join(row).count("\n")
            if not names:
                names = named(row)
                after = words_after_numbers(names, delimiter)
            row = fitted(row, names)  # noqa: PLW2901
            spans = _spans(len(names), lines, begins, shown, delimiter)
            if len(row) != len(names):
                problems.append(diagnostic("E504", spans[0], found=len(row), wanted=len(names)))
                continue
            parted = [n for n in after if _is_parted(row, n)]
            if parted:
                at, column = spans[parted[0]], names[parted[0]]
                problems.append(diagnostic("E507", at, column=column, text=row[parted[0]]))
            else:
                yield [Box(cell, span) for cell, span in zip(row, spans, strict=False)]
    except csv.Error:
        number = min(max(reader.line_num, 1), len(lines))
        line = lines[number - 1]
        problems.append(diagnostic("E505", Span(shown, number, 1, max(1, len(line)), line)))
    if not names and not problems:
        problems.append(diagnostic("E110", Span(shown, 1, 1)))


def heading(lines: Iterable[str]) -> tuple[int, str, str]:
    """Return the first line of a CSV file that holds something: its number, its text, and its delimiter."""
    filled = ((number, line) for number, line in enumerate(lines, 1) if line.strip(' \t\r\n,;"'))
    number, line = next(filled, (0, ""))
    return number, line, max(",;\t", key=line.count)


def named(header: Sequence[str]) -> list[str]:
    """Return the columns of a CSV file without the empty ones that spreadsheets leave at its end."""
    names = [normalise(cell.strip()) for cell in header]
    while len(names) > 1 and not names[-1]:
        names.pop()
    return names


def fitted(row: Sequence[str], names: Sequence[str]) -> list[str]:
    """Return *row* as long as the header, where only blank cells are too many, or only a note is missing."""
    width = len(names)
    if len(row) == width:
        return [*row]
    if any(cell.strip() for cell in row[width:]) or not {*names[len(row) :]} <= {*OPTIONAL}:
        return [*row]
    return [*row[:width], *[""] * (width - len(row))]


DIGITS = r"^\s*[0-9]+\s*$"
WHOLE = r"^\s*[+-]?[0-9]+\s*$"


def words_after_numbers(header: Sequence[str], delimiter: str) -> list[int]:
    """Return the columns of words that stand behind a value in a CSV file with commas.

    A decimal comma parts a number into two cells, and its decimals come to stand there: such a cell
    has `DIGITS` only, behind a `WHOLE` number.
    """
    if delimiter != ",":
        return []
    values = {VALUE} if MEASURE in header else {*header} - {UNIT, *OPTIONAL}
    return [
        number
        for number, name in enumerate(header)
        if name in (STAGE, NOTE) and number and header[number - 1] in values
    ]


def _is_parted(row: Sequence[str], number: int) -> bool:
    return bool(re.match(DIGITS, row[number]) and re.match(WHOLE, row[number - 1]))


def _spans(count: int, lines: Sequence[str], begins: int, shown: str, delimiter: str) -> list[Span]:
    """Return the places of the first *count* cells; in a row with line breaks, those of its first line."""
    text = lines[begins - 1] if begins <= len(lines) else ""
    # What stands in quotes parts no cells.
    plain = re.sub('"[^"]*"?', lambda quoted: "-" * len(quoted[0]), text) if '"' in text else text
    spans: list[Span] = []
    column = 1
    for cell in plain.split(delimiter, count)[:count]:
        spans.append(Span(shown, begins, column, len(cell) or 1, text))
        column += len(cell) + 1
    return spans + [Span(shown, begins, len(text) + 1, 1, text)] * (count - len(spans))
