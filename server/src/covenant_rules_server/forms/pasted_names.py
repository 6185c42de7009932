"""Reading the names of units or persons from a list that was pasted from Word or Excel.

Such a list may have a header (“STT” over the row numbers, “Tên đơn vị” over the names), further columns, and a line
of totals. *Filler* is a cell that is no name: a row number, the header of those numbers, a total or a caption.
"""

from __future__ import annotations

import csv
import re
import unicodedata
from io import StringIO

import covenant_rules as cr
from django import forms
from django.utils.translation import gettext as _

# What numbers an item of a list: `1.`, `(2)`, `a)` or a bullet.
LIST_PREFIX = re.compile(r"^(\(?\d{1,4}(?:[.)/]| ?[-–] )(?!\d)|[a-zđ][)/]\s|[-–+•*·]\s?)\s*")
TONES = "\u0300\u0301\u0303\u0309\u0323"
ROW_NUMBER = re.compile(r"\d{1,4}[.)/]?|[IVX]{1,4}\.?|[a-zđ][.)/]|[-–+•*·]")
NUMBER_HEADER = re.compile(r"s?tt|số (tt|thứ tự)|no\.?", re.IGNORECASE)
PERSON_HEADER = re.compile(r"họ,? (và )?tên", re.IGNORECASE)
UNIT_HEADER = re.compile(
    r"(tên )?(các )?((cơ quan|đơn vị|địa phương|tập thể|thành viên|xã|phường)[,/ ]*)+|tên|name|unit", re.IGNORECASE
)
# A total (“Tổng cộng: 12”) or a caption (“Danh sách …”, list of …).
NO_UNIT = re.compile(r"(tổng|tổng cộng|tổng số|cộng|total)(:.*|\s+\d.*)?|danh sách\b.*", re.IGNORECASE)


def read_names(text: str) -> list[str]:
    r"""Return the names without numbering, headers and totals. Under a header, only the column of names is read.

    >>> read_names("STT\tTên đơn vị\tGhi chú\n1\tXã A\tkhối trưởng\n2\tXã B\t")
    ['Xã A', 'Xã B']
    """
    rows, column = _rows_and_name_column(_read_rows(text))
    # Take the names from all rows but headers. One cell may list several, with semicolons between them.
    cells = [_name_in(row, column) for row in rows if _name_column(row) is None]
    names = [LIST_PREFIX.sub("", name.strip()).rstrip(",. ") for cell in cells for name in cell.split(";")]
    return _without_running_numbers([name for name in names if name and not _is_filler(name)])


def _rows_and_name_column(rows: list[list[str]]) -> tuple[list[list[str]], int | None]:
    """Return the rows to read, and the column in which the first header puts the names; None without a header."""
    for position, row in enumerate(rows):
        column = _name_column(row)
        if column is not None:
            # In a list of one column, what stands above a header may be the names of another list.
            first_row = position if len(row) > 1 else 0
            return rows[first_row:], column
    return rows, None


def _without_running_numbers(names: list[str]) -> list[str]:
    """Cut off bare numbers, as in `1 Xã A`, `2 Xã B`, but only if they count up through the whole list."""
    if len(names) > 1 and all(re.match(rf"0?{number} ", name) for number, name in enumerate(names, start=1)):
        return [name.partition(" ")[2] for name in names]
    return names


def name_key(name: str) -> str:
    """Return a key under which two spellings of a name are equal, whatever their case and the place of a tone mark.

    >>> name_key("Hòa Lợi") == name_key("hoà lợi")
    True
    """
    words = unicodedata.normalize("NFD", name.casefold()).split()
    # The stable sort moves the tone marks to the end of each word.
    return " ".join("".join(sorted(word, key=TONES.__contains__)) for word in words)


def _read_rows(text: str) -> list[list[str]]:
    """Return the cells of each line that is not blank, with their spaces tidied."""
    delimiter = _delimiter(text)
    try:  # Excel puts a cell with a line break in quotes
        rows = list(csv.reader(StringIO(text, newline=None), delimiter=delimiter, strict=True))
    except csv.Error:
        rows = [line.split(delimiter) for line in text.splitlines()]
    return [[" ".join(cr.read_value(cell).split()) for cell in row] for row in rows if any(map(str.strip, row))]


def _delimiter(text: str) -> str:
    """Return what separates the cells: a tab, or the comma or semicolon of a CSV file.

    Names have commas too, so a text counts as CSV only if it begins with a column of numbers: `STT,Tên` or `1;Xã A`.
    """
    first_cell = re.match(rf'\W*(?:{NUMBER_HEADER.pattern}|0?1)"?([,;])(?! )', text, re.IGNORECASE)
    return first_cell[0][-1] if first_cell and "\t" not in text else "\t"


def _name_column(row: list[str]) -> int | None:
    """Return the index of the column of names if *row* is a header, such as `["STT", "Tên đơn vị"]`; else None."""
    if any(map(ROW_NUMBER.fullmatch, row)):  # a numbered row holds data
        return None
    for header in (PERSON_HEADER, UNIT_HEADER):  # persons first: beside their names, a unit is their workplace
        for column, cell in enumerate(row):
            if not header.fullmatch(cell):
                continue
            # After a name, “Xã” (commune) or “Thành viên” (member) only says what that unit is. So a header must be
            # the first text of its row, say “tên” (name), or stand in a row that begins with the header of numbers.
            is_first_text = not any(other and not NUMBER_HEADER.fullmatch(other) for other in row[:column])
            if is_first_text or "tên" in cell.lower() or NUMBER_HEADER.fullmatch(row[0]):
                return column
    return None


def _name_in(row: list[str], column: int | None) -> str:
    """Return the name in a row: the cell in *column*, or else its only text. Refuse a row where that is unclear."""
    if any(map(NO_UNIT.fullmatch, row)):  # a total or a caption
        return ""
    texts = [cell for cell in row if cell and not _is_filler(cell)]
    if column is not None:
        name = row[column] if column < len(row) else ""
        if name in texts:
            return name
        if texts and not name:  # the cell for the name is blank, but others are not
            raise forms.ValidationError(
                _("Dòng “{}” để trống cột tên: ghi tên, hoặc bỏ dòng ấy.").format(" | ".join(texts))
            )
    if len(texts) > 1:  # nothing says which of them is the name, and it is not guessed
        message = _("Dòng “{}” có nhiều cột. Xin chỉ dán cột tên, hoặc dán kèm dòng tiêu đề có ô “Tên đơn vị”.")
        raise forms.ValidationError(message.format(" | ".join(texts)))
    return "".join(texts)


def _is_filler(text: str) -> bool:
    return any(pattern.fullmatch(text) for pattern in (ROW_NUMBER, NUMBER_HEADER, NO_UNIT))
