"""One table of a PDF, joined from the pages over which it runs.

A table's *edges* are where its columns begin and end, in points from the left of the page.
"""

from __future__ import annotations

import re
from collections.abc import Sequence

from attrs import define, field

from covenant_rules._common.diagnostics import Sheet
from covenant_rules._load.readers.display import Remarked, Remarks
from covenant_rules._load.readers.pdf_cells import Cell, texts_of
from covenant_rules._load.tabular.grid import Area, Grid

CAPTION_LINES = 30
SAME_EDGE = 4


@define
class PagedTable:
    """A table while its pages are read.

    Attributes:
        caption: the lines above it.
        below: the paragraphs after it.
        first_rows: the texts of its first three rows, which a later page may repeat as its header.
    """

    caption: list[str]
    rows: list[list[Cell]]
    below: list[str] = field(factory=list)
    left_out: list[Remarked] = field(factory=list)  # words on its pages that are in no cell
    first_rows: list[list[str]] = field(init=False)

    def __attrs_post_init__(self) -> None:
        self.first_rows = [texts_of(row) for row in self.rows[:3]]

    @property
    def edges(self) -> list[float]:
        """Where its columns begin and end."""
        return _clustered([x for row in self.rows for cell in row for x in (cell.left, cell.right)])

    def continues_with(self, other: PagedTable) -> bool:
        """Say whether *other* has no words above it, and the same edges but for one; at least two must agree."""
        own = self.edges
        theirs = other.edges
        shift = own[0] - theirs[0]  # facing pages have different margins
        shared = sum(any(abs(x + shift - edge) <= SAME_EDGE for edge in own) for x in theirs)
        needed = min(len(own), len(theirs)) - 1
        return not other.caption and needed > 1 and shared >= needed

    def extend(self, other: PagedTable) -> None:
        """Add the rows of the next page without its repeated header, and rejoin a row that the page break has cut."""
        # Facing pages have different margins, so the new cells are moved under the old ones.
        shift = self.edges[0] - other.edges[0]
        rows = other.rows
        for cell in (cell for row in rows for cell in row):
            cell.left += shift
            cell.right += shift
        for first in self.first_rows:
            if rows and texts_of(rows[0]) == first:
                rows = rows[1:]
        if rows and self._join_cut_row(rows[0]):
            rows = rows[1:]
        self.rows += rows

    def _join_cut_row(self, row: Sequence[Cell]) -> bool:
        """Mend a row that a page break has cut in two, and say whether *row*, the first of its page, was such a rest.

        A rest has an empty first cell, where a new row would have its number. Its text goes on in a small letter, or
        is only the amount that belongs after “Có sổ:” (has a register). Each text is appended to the cell above it.
        """
        filled = [cell for cell in row if cell.text]
        ends_with_colon = any(cell.text.endswith(":") for cell in self.rows[-1])
        is_amount = ends_with_colon and all(
            re.fullmatch(r"[\d.,]+(?: điểm)?", cell.text) for cell in filled
        )
        continues_text = is_amount or any(cell.text[0].islower() for cell in filled)
        is_cut = continues_text and not row[0].text
        # A cell that is merged downwards also belongs to the rows below, so its row must stay.
        if not is_cut or any(cell.height > 1 for cell in filled):
            return False
        beginnings = [self._last_cell_at(cell.left) for cell in filled]
        if None in beginnings:  # some text has no cell above it to go into
            return False
        for cell, beginning in zip(filled, filter(None, beginnings), strict=True):
            separator = " " if is_amount or cell.text[0].islower() else "\n"
            beginning.text = f"{beginning.text}{separator}{cell.text}".strip()
            beginning.remarks += cell.remarks
        return True

    def _last_cell_at(self, left: float) -> Cell | None:
        from_bottom = (cell for row in reversed(self.rows) for cell in reversed(row))
        return next((cell for cell in from_bottom if abs(cell.left - left) <= SAME_EDGE), None)

    def grid(self, position: int, shown: str) -> Grid:
        """Return the table as a grid. It is number *position* in the file that diagnostics call *shown*."""
        edges = self.edges
        values: dict[int, list[str | None]] = {}
        merged: list[Area] = []
        remarks = Remarks()
        # Words that are in no cell are reported at the first one.
        for remark in dict.fromkeys(self.left_out):
            remarks.take(remark, 1, 1)
        for number, row in enumerate(self.rows, 1):
            texts: list[str | None] = [None] * (len(edges) - 1)
            for cell in row:
                # Column 1 lies between `edges[0]` and `edges[1]`. A cell is at least one column wide.
                first_column = min(_nearest(edges, cell.left) + 1, len(texts))
                last_column = max(_nearest(edges, cell.right), first_column)
                texts[first_column - 1] = cell.text or None
                for remark in cell.remarks:
                    remarks.take(remark, number, first_column)
                if last_column > first_column or cell.height > 1:
                    last_row = number + cell.height - 1
                    merged.append((number, first_column, last_row, last_column))
            if any(texts):
                values[number] = texts
        caption = "\n".join(self.caption[-CAPTION_LINES:])
        sheet = Sheet(position, f"Bảng {position}")  # “Table 1”, since it has no name of its own
        return Grid(
            shown,
            values,
            sheet,
            tuple(merged),
            caption=caption,
            is_paged=True,
            warnings=remarks.warnings(shown, sheet),
            below="\n".join(self.below),
        )


def _clustered(positions: Sequence[float]) -> list[float]:
    """Return the positions in order, with those that nearly coincide as one."""
    edges: list[float] = []
    for position in sorted(set(positions)):
        if not edges or position - edges[-1] > SAME_EDGE:
            edges.append(position)
    return edges


def _nearest(edges: Sequence[float], position: float) -> int:
    """Return the index of the edge that is nearest to *position*."""
    return min(range(len(edges)), key=lambda index: abs(edges[index] - position))
