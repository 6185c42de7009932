"""A table of results on a worksheet of its own; a cell holds the number that it shows.

Points come as an `Interval`, whose `exact` is None while they are still a range, or as a `Cell`. That has its
`points`, says whether its criterion `applies`, and may have a `sign` that a note under the table explains.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from itertools import zip_longest
from math import ceil
from textwrap import wrap

from covenant_rules._common.language import Language, decimal_places, say
from covenant_rules._engine.compiled.printed_numbers import format_points, to_finite_decimal
from covenant_rules._engine.formula.interval import Interval
from covenant_rules._explain.results.tables import Cell
from covenant_rules._office.xlsx.writer import (
    LINE_HEIGHT,
    MAX_HEIGHT,
    Book,
    clean_text,
    fit_row,
    set_up_page,
)

MAX_LINES = MAX_HEIGHT // LINE_HEIGHT - 1  # of text in one row
MAX_IN_LANDSCAPE = 30  # rows of a table to sign
MAX_ON_ONE_PAGE = 70
ROWS_ON_A_PAGE = 60
ROWS_ABOVE_SIGNATURES = 5  # of the table, that are to stand on the same page
ROOM_TO_SIGN = 4  # rows
Value = str | Interval | Cell | None


class Table:
    """A worksheet that is written from the top: a title and a subtitle, the *heads* with their widths, rows and notes.

    With a *letterhead* it is a paper to sign. `row` is the next free row, and `table_end` the first under the table.
    """

    def __init__(
        self,
        book: Book,
        name: str,
        titles: tuple[str, str],
        heads: Sequence[tuple[str, int]],
        decimals: int,
        language: Language,
        letterhead: Mapping[str, str] | None = None,
    ) -> None:
        self.book = book
        self.sheet = book.add_sheet(name)
        self.widths = [width for _, width in heads]
        self.decimals = decimals
        self.language = language
        self.letterhead = letterhead
        self.row = 0
        self.table_end = 0
        for column, width in enumerate(self.widths):
            self.sheet.set_column(column, column, width)
        if letterhead:  # the office on the left, the state's name and motto on the right
            self._side_by_side(
                letterhead["parent"].upper(), say("minutes.nation", language), "subtitle"
            )
            self._side_by_side(letterhead["name"].upper(), say("minutes.motto", language))
            self.row += 1
        title, subtitle = titles
        self.add_note(title, "title")
        self.add_note(subtitle, "subtitle")
        self.head_row = self.row
        self.add_row([head for head, _ in heads], ["head"])

    def add_row(self, cells: Sequence[Value], styles: Sequence[str]) -> None:
        """Write a row; the last of *styles* holds for all further cells. A text too long for one row goes on below."""
        fragments_by_column: list[Sequence[Value]] = [
            split_over_rows(value, width) if isinstance(value, str) else [value]
            for value, width in zip(cells, self.widths, strict=True)
        ]
        for values in zip_longest(*fragments_by_column):
            texts = [
                self._write_cell(column, value, styles[min(column, len(styles) - 1)])
                for column, value in enumerate(values)
            ]
            fit_row(self.sheet, self.row, texts, self.widths)
            self.row += 1
        self.table_end = self.row

    def add_note(self, words: str, style: str = "note") -> None:
        """Write a line across the table."""
        for fragment in split_over_rows(words, sum(self.widths)):
            self.book.write_merged(self.sheet, self.row, self.widths, fragment, style)
            self.row += 1

    def finish(self, footer: str) -> None:
        """Add the signatures, and set the worksheet up for printing."""
        set_up_page(self.sheet, footer=footer, head_row=self.head_row)
        if self.letterhead:
            self._sign(self.letterhead)
        # The heads and the first two columns, which name a row, stay in view.
        self.sheet.freeze_panes(self.head_row + 1, 2)
        self.sheet.print_area(0, 0, self.row - 1, len(self.widths) - 1)

    def _write_cell(self, column: int, value: Value, style: str) -> str:
        """Write a cell of the current row, and return its text for the row's height; a number has none."""
        if isinstance(value, Interval):
            value = Cell(value)
        if not isinstance(value, Cell):
            return self._write_text(column, value or "", style)
        if not style.endswith("number"):  # points stand on the right, as in `band_number`
            style = f"{style}_number"
        points = value.points
        # No points to show: a dash, or the word for an exemption.
        if points is None:
            words = "—" if value.applies else say("standings.exempt", self.language)
            return self._write_text(column, words, style)
        # A figure is still missing, so the points are a range, which only text can show.
        if points.exact is None:
            return self._write_text(
                column, value.sign + format_points(points, self.language), style
            )
        number = to_finite_decimal(points.exact)
        # At least the covenant's decimals are shown, and more if the number has them.
        decimals = max(self.decimals, decimal_places(number) or 0)
        # The prefix is part of the format, so that the cell stays a number.
        prefix = f'"{value.sign}"' if value.sign else ""
        number_format = f"{prefix}0.{'0' * decimals}".rstrip(".")
        self.sheet.write_number(
            self.row, column, float(number), self.book.style(style, number_format)
        )
        return ""

    def _write_text(self, column: int, words: str, style: str) -> str:
        words = clean_text(words)
        self.sheet.write_string(self.row, column, words, self.book.style(style))
        return words

    def _side_by_side(
        self, left: str, right: str, left_style: str = "sign", right_style: str = "sign"
    ) -> None:
        """Write a row with *left* across the first two columns, and *right* across the rest."""
        left_widths, right_widths = self.widths[:2], self.widths[2:]
        self.book.write_merged(self.sheet, self.row, left_widths, left, left_style)
        self.book.write_merged(self.sheet, self.row, right_widths, right, right_style, first=2)
        # Bold capitals are wider than `fit_row` counts letters.
        room = [sum(left_widths) * 3 // 4, sum(right_widths) * 3 // 4]
        fit_row(self.sheet, self.row, [left, right], room)
        self.row += 1

    def _page_breaks(self) -> list[int]:
        """Return the rows at which new pages begin, so that the pages are of equal length.

        The signatures must not stand alone on the last page, and Excel cannot prevent that itself. So the last break
        moves up, if need be, until a few rows of the table are on that page too.
        """
        page_count = ceil(self.row / ROWS_ON_A_PAGE)
        breaks = [self.row * page // page_count for page in range(1, page_count)]
        latest_break = self.table_end - ROWS_ABOVE_SIGNATURES
        if self.row - latest_break <= ROWS_ON_A_PAGE:  # all from there on fits one page
            breaks[-1] = min(breaks[-1], latest_break)
        return breaks

    def _sign(self, letterhead: Mapping[str, str]) -> None:
        """Write the date and the places to sign, and choose the pages by the length of the whole paper."""
        self._side_by_side("", letterhead["dateline"], right_style="date")
        self._side_by_side(
            say("papers.form_made", self.language), letterhead["signer_title"].upper()
        )
        self.row += ROOM_TO_SIGN
        self._side_by_side(letterhead["secretary_name"], letterhead["signer_name"])
        self.sheet.center_horizontally()
        # A short paper is shrunk to one page. A longer one gets page breaks that keep the signatures with the table.
        if self.row <= MAX_ON_ONE_PAGE:
            self.sheet.fit_to_pages(1, 1)
        else:
            self.sheet.set_h_pagebreaks(self._page_breaks())
        if self.row > MAX_IN_LANDSCAPE:
            self.sheet.set_portrait()


def split_over_rows(words: str, width: int) -> list[str]:
    """Return *words* in fragments of at most `MAX_LINES` lines of *width*, since Excel limits the height of a row."""
    # A wrapped line is on average at least half full, so a short text need not be wrapped to tell.
    if 2 * len(words) // width + words.count("\n") < MAX_LINES:
        return [words]
    lines = [line for paragraph in words.split("\n") for line in wrap(paragraph, width)]
    if len(lines) <= MAX_LINES:
        return [words]
    return [
        "\n".join(lines[start : start + MAX_LINES]) for start in range(0, len(lines), MAX_LINES)
    ]
