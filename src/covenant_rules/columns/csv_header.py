"""The header of a CSV file that polars scans."""

from collections.abc import Iterable, Sequence

from covenant_rules.files.tabular.cells import MEASURE, NOTE, OPTIONAL, STAGE, UNIT, VALUE
from covenant_rules.text.language import normalise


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
