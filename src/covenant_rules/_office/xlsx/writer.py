"""What all written workbooks share: named styles, A4 pages and row heights. Text always stays text.

Rows and columns are counted from 0, as in xlsxwriter, and widths are in characters.
"""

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

from covenant_rules._common.atomic_write import DAY_ZERO
from covenant_rules._common.language import decimal_places, normalise

FONT = {"font_name": "Times New Roman", "font_size": 12}
A4 = 9  # Excel's code for that paper
LONGEST_NAME = 31  # of a sheet
LONGEST_TEXT = 32_000  # Excel holds 32 767 characters in a cell
DIGITS = 15  # that a cell holds exactly
LINE_HEIGHT = 16  # points, for a line of the font
MARGINS = (15, 10, 15, 18)  # left, right, top, bottom, in millimetres
MAX_HEIGHT = 409  # points, the most that Excel allows a row
MAX_FOOTER = 220  # Excel holds 255 characters, with the codes for font and page number
_FORBIDDEN_IN_NAME = re.compile(r"[\[\]:*?/\\\x00-\x1f]")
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

    def __init__(self, title: str, occasion: str = "") -> None:
        options = {
            "in_memory": True,
            "strings_to_formulas": False,
            "strings_to_urls": False,
            "strings_to_numbers": False,
            "default_format_properties": FONT,
        }
        self.stream = BytesIO()
        self.workbook = Workbook(self.stream, options)
        # Results name their period and stage, so that those of another one do not simply replace them.
        keywords = {"keywords": occasion} if occasion else {}
        self.workbook.set_properties({"title": title, "created": DAY_ZERO} | keywords)
        self.formats: dict[tuple[str, str], Format] = {}
        self.taken_names = {"history"}  # of sheets; Excel keeps this one for itself

    def style(self, name: str, number_format: str = "") -> Format:
        """Return the format *name* of `FORMATS`, with *number_format* in place of its own where one is given."""
        if (name, number_format) not in self.formats:
            properties = {**FONT, **FORMATS[name]}
            if number_format:
                properties["num_format"] = number_format
            self.formats[name, number_format] = self.workbook.add_format(properties)
        return self.formats[name, number_format]

    def add_sheet(self, name: str) -> Worksheet:
        """Add a sheet under *name*, made short, allowed and unique as Excel asks: a second "A/B" is "A B (2)"."""
        # A name may neither begin nor end with an apostrophe, nor be empty.
        allowed = _FORBIDDEN_IN_NAME.sub(" ", normalise(name)).strip().strip("' ") or "-"
        unique = _cut(allowed, LONGEST_NAME).rstrip("' ")
        number = 1
        while unique.casefold() in self.taken_names:
            number += 1
            suffix = f" ({number})"
            unique = _cut(allowed, LONGEST_NAME - len(suffix)).strip() + suffix
        self.taken_names.add(unique.casefold())
        return self.workbook.add_worksheet(unique)

    def write_merged(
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
        sheet.write_string(row, first, clean_text(words), self.style(style))
        fit_row(sheet, row, [words], [sum(widths)])

    def to_bytes(self) -> bytes:
        """Close the workbook, and return the whole file."""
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


def clean_text(value: str) -> str:
    """Return *value* normalised, and cut to what a cell can hold."""
    return normalise(value)[:LONGEST_TEXT]


def as_number(value: Fraction) -> float | None:
    """Return the number that a cell holds for *value*, or None where no cell holds it exactly.

    A decimal of 15 digits is the shortest one of its float, so it is read back as it was.
    """
    places = decimal_places(value)
    # It has no finite decimal, as 1/3 has none, or more digits than Excel keeps.
    if places is None or abs(value) * 10**places >= 10**DIGITS:
        return None
    return float(value)


def set_up_page(sheet: Worksheet, *, footer: str, head_row: int) -> None:
    """Set *sheet* up for A4: as wide as the page, its head on every page and always in view, pages counted."""
    sheet.set_paper(A4)
    sheet.set_landscape()
    sheet.set_margins(*(millimetres * 10 / 254 for millimetres in MARGINS))  # in inches
    sheet.fit_to_pages(1, 0)  # one page wide, and as many long as it takes
    sheet.repeat_rows(head_row)
    sheet.freeze_panes(head_row + 1, 0)
    # An ampersand is written twice. A long footer loses its middle, since the digest stands last.
    if len(footer) + footer.count("&") > MAX_FOOTER:
        footer = f"{footer[:80]}…{footer[-20:]}"
    # In 8 points: the footer on the left, "page/pages" on the right. The space keeps digits apart from that size.
    sheet.set_footer(f"&L&8 {footer.replace('&', '&&')}&R&8&P/&N")
    sheet.hide_gridlines(2)  # on the screen and in print


def fit_row(sheet: Worksheet, row: int, texts: Iterable[str], widths: Iterable[int]) -> None:
    """Make *row* as high as its texts need in columns of *widths*.

    A row of one line is left alone, so that Excel still grows it with what is typed there.
    """
    lines = 1
    for words, width in zip(texts, widths, strict=False):
        if len(words) > width or "\n" in words:
            lines = max(lines, _line_count(words, width))
    if lines > 1:
        sheet.set_row(row, min(LINE_HEIGHT * lines + 2, MAX_HEIGHT))


def fits_one_row(words: str, width: int) -> bool:
    """Say whether Excel's highest row shows all of *words* in a column of *width*."""
    return LINE_HEIGHT * _line_count(words, width) <= MAX_HEIGHT


def _line_count(words: str, width: int) -> int:
    """Return how many lines *words* take in a column of *width*."""
    room = width * 21 // 20  # letters are a little narrower than a column counts them
    count = 0
    for paragraph in words.split("\n"):
        count += 1 if len(paragraph) <= room else max(len(wrap(paragraph, room)), 1)
    return count
