"""The text of each cell of a PDF's table, and what it shows that is not read."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from attrs import define, field

from covenant_rules._load.readers.display import LEFT_OUT, Remarked
from covenant_rules._load.readers.pdf_geometry import Bounds
from covenant_rules._load.readers.pdf_letters import Letter, main_direction, text_of
from covenant_rules._load.readers.pdf_page import Page, Ruling
from covenant_rules._load.readers.pdf_text import lines_of, paragraphs_of

STAMP = "W975"
MAY_BE_STRUCK = "W976"
IN_NO_CELL = "W978"


@define
class Cell:
    """A cell that is so many rows in *height*; the next page may add to its text."""

    left: float
    right: float
    text: str
    height: int = 1
    remarks: list[Remarked] = field(factory=list)


def rows_of(ruling: Ruling, letters: Sequence[Letter]) -> list[list[Cell]]:
    """Return the cells of a table, each in the row in which it begins. A letter belongs where its middle is."""
    row_borders = sorted({y for cell in ruling.cells for y in (cell.top, cell.bottom)})
    rows: list[list[Cell]] = [[] for _ in row_borders[1:]]
    middles = [(letter.bounds.middle, letter) for letter in letters]
    # The letters between two borders, each with its x, are searched once for all cells of that height.
    strips: dict[tuple[float, float], list[tuple[float, Letter]]] = {}
    for bounds in sorted(ruling.cells):
        left, top, right, bottom = bounds
        if (top, bottom) not in strips:
            strips[top, bottom] = [(x, letter) for (x, y), letter in middles if top <= y < bottom]
        inside = [letter for x, letter in strips[top, bottom] if left <= x < right]
        insets = [inset for inset in ruling.insets if bounds.encloses(inset.bounds)]
        text = _text_with_insets(bounds, inside, insets)
        first_row = row_borders.index(top)
        height = row_borders.index(bottom) - first_row
        rows[first_row].append(Cell(left, right, text, height, list(_remarks(inside))))
    return rows


def texts_of(row: Sequence[Cell]) -> list[str]:
    """Return the words of the cells that hold any."""
    return [" ".join(cell.text.split()) for cell in row if cell.text]


def left_out(page: Page) -> Iterator[Remarked]:
    """Yield the words over and among the tables of a page that belong to no cell."""
    for stamp in page.stamps:
        yield Remarked(code=STAMP, stored=stamp, value=None)
    if page.strays:
        yield Remarked(code=IN_NO_CELL, stored=page.strays, value=None)


def _remarks(letters: Sequence[Letter]) -> Iterator[Remarked]:
    """Yield a warning for a cell's struck letters, for those that may be struck, and for those that run another way."""
    direction = main_direction(letters)
    words = {
        LEFT_OUT: "".join(letter.struck for letter in letters).strip(),
        MAY_BE_STRUCK: text_of(letter for letter in letters if letter.is_crossed),
        STAMP: text_of(letter for letter in letters if letter.direction != direction),
    }
    for code, stored in words.items():
        if stored:
            yield Remarked(code=code, stored=stored, value=None)


def _text_with_insets(cell: Bounds, letters: Sequence[Letter], insets: Sequence[Ruling]) -> str:
    """Return the text of a cell, with a line for each row of a table inside it, as in a Word file."""
    paragraphs = []
    rest = letters
    for inset in sorted(insets, key=lambda inset: inset.bounds.top):
        bounds = inset.bounds
        above = [letter for letter in rest if letter.bounds.middle_y < bounds.top]
        paragraphs.append(_text(cell, above))
        paragraphs += [": ".join(texts_of(row)) for row in rows_of(inset, letters)]
        # Go on with the letters that are neither above this inner table nor in it.
        rest = [
            letter
            for letter in rest
            if letter.bounds.middle_y >= bounds.top
            and not any(inner.holds(letter.bounds.middle) for inner in inset.cells)
        ]
    paragraphs.append(_text(cell, rest))
    return "\n".join(filter(None, paragraphs))


def _text(cell: Bounds, letters: Sequence[Letter]) -> str:
    """Return the text of a cell, in whichever direction it is written."""
    direction = main_direction(letters)
    upright = [letter.turned(direction) for letter in letters if letter.direction == direction]
    turned = cell.turned(direction)
    return paragraphs_of(lines_of(upright), turned.left, turned.right)
