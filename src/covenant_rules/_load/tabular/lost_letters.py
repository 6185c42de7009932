"""Find Vietnamese letters that were lost in saving, so that `Tổng cộng` (total) becomes no unit `T?ng c?ng`.

A code page of Windows turns each letter that it lacks into `?`. The marks stay when the file is saved again as UTF-8 or
as a workbook, so the encoding alone does not show them.
"""

from __future__ import annotations

import re
from collections.abc import Iterable
from itertools import islice

from covenant_rules._common.diagnostics import Diagnostic, Span, diagnostic
from covenant_rules._load.tabular.cells import NOTE
from covenant_rules._load.tabular.grid import Grid, Position
from covenant_rules._load.tabular.labels import column_role

LOST_LETTERS = "E634"

HEAD_ROWS = 50  # in which titles and the header are sought
# UTF-8 that was opened as Windows-1252 and saved again, as `káº¿t` for `kết`, or a byte that was replaced.
GARBLED = ("\ufffd", "áº", "á»", "Ä‘", "Äƒ", "Æ°", "Æ¡")
# Before a letter, as in `k?t`, but not in the `?id=` of a web address.
_BEFORE_LETTER = re.compile(r"\?(?=[^\W\d_])(?![\w-]{1,40}=)")
# After the consonants that begin a syllable, as in `s?`. A real question has a vowel or an abbreviation there.
_AFTER_INITIAL = re.compile(
    r"\b([bcdđðghlmnrstvxBCDĐÐGHLMNRSTVX]|[CcGgKkNnPpTt]h|[Nn]gh?|[Tt]r)\?(?![\w-]{1,40}=)"
)
_QUOTATION = re.compile("«([^«»]*)»")  # `«Khá»` ends like a garbled letter
_MAX_QUOTED = 40  # characters


def has_lost_letters(text: str) -> bool:
    """Say whether letters of *text* were replaced by question marks, or garbled.

    >>> has_lost_letters("Th? tr?n"), has_lost_letters("Đã gửi BC? Ai ký?")
    (True, False)
    """
    if "?" in text and (_BEFORE_LETTER.search(text) or _AFTER_INITIAL.search(text)):
        return True
    if text.isascii():
        return False
    unquoted = _QUOTATION.sub(r"\1", text)
    return any(sign in unquoted for sign in GARBLED)


def lost_letters_error(text: str, span: Span | None) -> Diagnostic:
    """Return the error for the cell that holds *text*."""
    return diagnostic(LOST_LETTERS, span, word=text[:_MAX_QUOTED])


def check_letters(grid: Grid) -> tuple[Diagnostic, ...]:
    """Return the error for the first cell of a CSV file that lost letters. Notes change no result, and pass."""
    header_of_notes = {
        column: row
        for row, cells in islice(grid.values.items(), HEAD_ROWS)
        for column, cell in enumerate(cells, 1)
        if column_role(str(cell)) == NOTE
    }
    outside_notes = (
        (row, column)
        for row, cells in grid.values.items()
        for column in range(1, len(cells) + 1)
        if row <= header_of_notes.get(column, row)
    )
    return check_cells(grid, outside_notes)


def check_cells(grid: Grid, positions: Iterable[Position]) -> tuple[Diagnostic, ...]:
    """Return the error for the first of these cells that lost letters, if any did."""
    for row, column in positions:
        cells = grid.values.get(row, ())
        text = cells[column - 1] if column <= len(cells) else None
        if isinstance(text, str) and has_lost_letters(text):
            return (lost_letters_error(text, grid.span(row, column)),)
    return ()
