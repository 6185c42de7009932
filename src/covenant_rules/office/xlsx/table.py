"""A table of results on a worksheet of its own; a cell holds the number that it shows."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from itertools import zip_longest
from math import ceil
from textwrap import wrap

from covenant_rules.compiled.printed_numbers import format_points, to_finite_decimal
from covenant_rules.formula.interval import Interval
from covenant_rules.office.xlsx.writer import LINE_HEIGHT, MAX_HEIGHT, Book, fit, page, text
from covenant_rules.output.wording.tables import Cell
from covenant_rules.text.language import Language, decimal_places, say

MAX_LINES = MAX_HEIGHT // LINE_HEIGHT - 1
MAX_IN_LANDSCAPE = 30  # rows of a table to sign
MAX_ON_ONE_PAGE = 70
ROWS_ON_A_PAGE = 60
ROWS_ABOVE_SIGNATURES = 5
ROOM_TO_SIGN = 4  # rows
Value = str | Interval | Cell | None


class Table:
    """Rows under two *titles* and *heads*, each with its width; with a *letterhead* it can be signed."""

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
        self.sheet = book.sheet(name)
        self.widths = [width for _, width in heads]
        self.decimals = decimals
        self.language = language
        self.letterhead = letterhead
        self.row = 0
        self.table_end = 0
        for column, width in enumerate(self.widths):
            self.sheet.set_column(column, column, width)
        if letterhead:
            self._side_by_side(
                letterhead["parent"].upper(), say("minutes.nation", language), "subtitle"
            )
            self._side_by_side(letterhead["name"].upper(), say("minutes.motto", language))
            self.row += 1
        self.note(titles[0], "title")
        self.note(titles[1], "subtitle")
        self.head_row = self.row
        self.put([head for head, _ in heads], ["head"])

    def put(self, cells: Sequence[Value], styles: Sequence[str]) -> None:
        """Write a row, the last of *styles* for all further cells; text too long for Excel goes on below."""
        columns: list[Sequence[Value]] = [
            _split(value, width) if isinstance(value, str) else [value]
            for value, width in zip(cells, self.widths, strict=True)
        ]
        for values in zip_longest(*columns):
            texts = [
                self._write(column, value, styles[min(column, len(styles) - 1)])
                for column, value in enumerate(values)
            ]
            fit(self.sheet, self.row, texts, self.widths)
            self.row += 1
        self.table_end = self.row

    def note(self, words: str, style: str = "note") -> None:
        """Write a line across the table."""
        for part in _split(words, sum(self.widths)):
            self.book.merged(self.sheet, self.row, self.widths, part, style)
            self.row += 1

    def finish(self, footer: str) -> None:
        """Add the signatures, and set the worksheet up for printing."""
        page(self.sheet, footer=footer, head_row=self.head_row)
        if self.letterhead:
            self._sign(self.letterhead)
        self.sheet.freeze_panes(self.head_row + 1, 2)
        self.sheet.print_area(0, 0, self.row - 1, len(self.widths) - 1)

    def _write(self, column: int, value: Value, style: str) -> str:
        if isinstance(value, Interval):
            value = Cell(value)
        if isinstance(value, Cell):
            style = style if style.endswith("number") else f"{style}_number"
            points = value.points
            if points is None:
                value = "—" if value.applies else say("standings.exempt", self.language)
            elif points.exact is None:
                value = value.mark + format_points(points, self.language)
            else:
                number = to_finite_decimal(points.exact)
                decimals = max(self.decimals, decimal_places(number) or 0)
                mark = f'"{value.mark}"' if value.mark else ""
                number_format = f"{mark}0.{'0' * decimals}".rstrip(".")
                self.sheet.write_number(
                    self.row, column, float(number), self.book.style(style, number_format)
                )
                return ""
        words = text(value or "")
        self.sheet.write_string(self.row, column, words, self.book.style(style))
        return words

    def _side_by_side(
        self, left: str, right: str, left_style: str = "sign", right_style: str = "sign"
    ) -> None:
        self.book.merged(self.sheet, self.row, self.widths[:2], left, left_style)
        self.book.merged(self.sheet, self.row, self.widths[2:], right, right_style, first=2)
        # Bold capitals are wider than `fit` counts letters.
        fit(
            self.sheet,
            self.row,
            [left, right],
            [sum(self.widths[:2]) * 3 // 4, sum(self.widths[2:]) * 3 // 4],
        )
        self.row += 1

    def _page_breaks(self) -> list[int]:
        """Return even pages, since Excel cannot keep the last rows together with the signatures."""
        pages = ceil(self.row / ROWS_ON_A_PAGE)
        breaks = [self.row * page // pages for page in range(1, pages)]
        last_units = self.table_end - ROWS_ABOVE_SIGNATURES
        if self.row - last_units <= ROWS_ON_A_PAGE:
            breaks[-1] = min(breaks[-1], last_units)
        return breaks

    def _sign(self, letterhead: Mapping[str, str]) -> None:
        self._side_by_side("", letterhead["dateline"], right_style="date")
        self._side_by_side(
            say("papers.form_made", self.language), letterhead["signer_title"].upper()
        )
        self.row += ROOM_TO_SIGN
        self._side_by_side(letterhead["secretary_name"], letterhead["signer_name"])
        self.sheet.center_horizontally()
        if self.row <= MAX_ON_ONE_PAGE:
            self.sheet.fit_to_pages(1, 1)
        else:
            self.sheet.set_h_pagebreaks(self._page_breaks())
        if self.row > MAX_IN_LANDSCAPE:
            self.sheet.set_portrait()


def _split(words: str, width: int) -> list[str]:
    """Return *words* in as many parts as rows are needed for them."""
    if 2 * len(words) // width + words.count("\n") < MAX_LINES:
        return [words]
    lines = [line for paragraph in words.split("\n") for line in wrap(paragraph, width)]
    if len(lines) <= MAX_LINES:
        return [words]
    return [
        "\n".join(lines[start : start + MAX_LINES]) for start in range(0, len(lines), MAX_LINES)
    ]
