"""Workbooks that are written: formats and A4 pages; text always stays text."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence
from fractions import Fraction
from io import BytesIO
from textwrap import wrap
from typing import Any
from zipfile import ZipFile

from xlsxwriter import Workbook
from xlsxwriter.format import Format
from xlsxwriter.worksheet import Worksheet

from covenant_rules.output.atomic_write import DAY_ZERO
from covenant_rules.text.language import decimal_places, normalise

FONT = {"font_name": "Times New Roman", "font_size": 12}
A4 = 9
LONGEST_NAME = 31  # of a sheet
LONGEST_TEXT = 32_000  # Excel holds 32 767 characters in a cell
DIGITS = 15
LINE_HEIGHT = 16  # points, for a line of the font
MARGINS = (15, 10, 15, 18)  # left, right, top, bottom, in millimetres
MAX_HEIGHT = 409  # points, the most that Excel allows a row
MAX_FOOTER = 220
_FORBIDDEN = re.compile(r"[\[\]:*?/\\\x00-\x1f]")
_FIXED_HEIGHT = re.compile(rb'(<row [^>]*) customHeight="1"')

_CELL = {"border": 1, "border_color": "#808080", "valign": "top", "text_wrap": True}
_STRONG, _BAND = {**_CELL, "bold": True}, {**_CELL, "bold": True, "bg_color": "#EEF2F6"}
_FILL = {**_CELL, "locked": False, "bg_color": "#FFF8DC"}
_ABOVE = {"valign": "vcenter", "text_wrap": True}
FORMATS: Mapping[str, Mapping[str, Any]] = {
    "title": {**_ABOVE, "bold": True, "font_size": 14, "align": "center"},
    "subtitle": {**_ABOVE, "align": "center"},
    "hint": {**_ABOVE, "italic": True},
    "head": {**_CELL, **_ABOVE, "bold": True, "align": "center", "bg_color": "#D9E2EC"},
    "text": _CELL,
    "aside": {**_CELL, "align": "left", "indent": 1},
    "center": {**_CELL, "align": "center"},
    "number": {**_CELL, "align": "right"},
    "strong": _STRONG,
    "strong_center": {**_STRONG, "align": "center"},
    "strong_number": {**_STRONG, "align": "right"},
    "band": _BAND,
    "band_center": {**_BAND, "align": "center"},
    "band_number": {**_BAND, "align": "right"},
    "unit": {**_STRONG, "bg_color": "#D9E2EC"},
    "fill": {**_FILL, "align": "right"},
    "fill_date": {**_FILL, "align": "right", "num_format": "dd/mm/yyyy"},
    "fill_text": {**_FILL, "num_format": "@"},
    "note": {"valign": "top", "text_wrap": True},
    "sign": {"bold": True, "align": "center", "valign": "top", "text_wrap": True},
    "date": {**_ABOVE, "italic": True, "align": "center"},
    "plain": {},
}


class Book:
    """A workbook that is being written; nothing written to it can become a formula or a link."""

    def __init__(self, title: str) -> None:
        """Begin an empty workbook."""
        options = {
            "in_memory": True,
            "strings_to_formulas": False,
            "strings_to_urls": False,
            "strings_to_numbers": False,
            "default_format_properties": FONT,
        }
        self.stream = BytesIO()
        self.workbook = Workbook(self.stream, options)
        self.workbook.set_properties({"title": title, "created": DAY_ZERO})
        self.formats: dict[tuple[str, str], Format] = {}
        self.names = {"history"}  # which Excel keeps for itself

    def style(self, name: str, number: str = "") -> Format:
        """Return a format by its name, with a number format of its own where one is given."""
        if (name, number) not in self.formats:
            given = {**FONT, **FORMATS[name], **({"num_format": number} if number else {})}
            self.formats[name, number] = self.workbook.add_format(given)
        return self.formats[name, number]

    def sheet(self, name: str) -> Worksheet:
        """Return a new sheet under *name*, made short, allowed and unique as Excel asks."""
        allowed = _FORBIDDEN.sub(" ", normalise(name)).strip().strip("' ") or "-"
        shown = _cut(allowed, LONGEST_NAME).rstrip("' ")
        number = 1
        while shown.casefold() in self.names:
            number += 1
            end = f" ({number})"
            shown = _cut(allowed, LONGEST_NAME - len(end)).strip() + end
        self.names.add(shown.casefold())
        return self.workbook.add_worksheet(shown)

    def merged(
        self,
        sheet: Worksheet,
        row: int,
        widths: Sequence[int],
        words: str,
        style: str,
        first: int = 0,
    ) -> None:
        """Write *words* across the columns of *widths*, from the column *first* on."""
        last = first + len(widths) - 1
        sheet.merge_range(row, first, row, last, "", self.style(style))
        sheet.write_string(row, first, text(words), self.style(style))
        fit(sheet, row, [words], [sum(widths)])

    def data(self) -> bytes:
        """Return the whole file."""
        self.workbook.close()
        return _with_growing_rows(self.stream)


def _cut(name: str, length: int) -> str:
    """Return the start of *name*. Excel counts UTF-16 units, of which an emoji has two."""
    return name.encode("utf-16-le", "ignore")[: 2 * length].decode("utf-16-le", "ignore")


def _with_growing_rows(package: BytesIO) -> bytes:
    """Return a workbook whose rows still grow with what is typed into them, since our heights are estimates.

    xlsxwriter marks every height as the user's choice, and has no option against that.
    """
    rewritten = BytesIO()
    with ZipFile(package) as source, ZipFile(rewritten, "w") as target:
        for member in source.infolist():
            content = source.read(member)
            if member.filename.startswith("xl/worksheets/"):
                content = _FIXED_HEIGHT.sub(rb"\1", content)
            target.writestr(member, content)
    return rewritten.getvalue()


def text(value: str) -> str:
    """Return *value* as a cell can hold it."""
    return normalise(value)[:LONGEST_TEXT]


def as_number(value: Fraction) -> float | None:
    """Return the number that a cell holds for *value*, or None where no cell holds it exactly.

    A decimal of 15 digits is the shortest one of its float, so it is read back as it was.
    """
    places = decimal_places(value)
    if places is None or abs(value) * 10**places >= 10**DIGITS:
        return None
    return float(value)


def page(sheet: Worksheet, *, footer: str, head_row: int) -> None:
    """Set *sheet* up for A4: as wide as the page, its head on every page, pages counted."""
    sheet.set_paper(A4)
    sheet.set_landscape()
    sheet.set_margins(*(millimetres * 10 / 254 for millimetres in MARGINS))
    sheet.fit_to_pages(1, 0)
    sheet.repeat_rows(head_row)
    sheet.freeze_panes(head_row + 1, 0)
    # Digits right after `&8` would be read as the font size. Excel holds 255 characters, and the digest stands last.
    if len(footer) + footer.count("&") > MAX_FOOTER:
        footer = f"{footer[:80]}…{footer[-20:]}"
    sheet.set_footer(f"&L&8 {footer.replace('&', '&&')}&R&8&P/&N")
    sheet.hide_gridlines(2)


def fit(sheet: Worksheet, row: int, texts: Iterable[str], widths: Iterable[int]) -> None:
    """Make *row* as high as its texts need in columns of *widths*.

    A row of one line is left alone, so that Excel still grows it with what is typed there.
    """
    lines = 1
    for words, width in zip(texts, widths, strict=False):
        if len(words) > width or "\n" in words:
            lines = max(lines, _lines(words, width))
    if lines > 1:
        sheet.set_row(row, min(LINE_HEIGHT * lines + 2, MAX_HEIGHT))


def _lines(words: str, width: int) -> int:
    """Return how many lines *words* take: letters are a little narrower than a column counts them."""
    room = width * 21 // 20
    return sum(1 if len(line) <= room else len(wrap(line, room)) or 1 for line in words.split("\n"))
