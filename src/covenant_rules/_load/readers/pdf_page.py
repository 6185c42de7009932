"""One page of a PDF as it is displayed: the cells of its ruled tables, and its letters.

pdfplumber finds tables by the lines and rectangles of a page, so shapes that are no borders are hidden from it first.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import pairwise
from typing import Any

from attrs import frozen

from covenant_rules._load.readers.pdf_geometry import Bounds, Shape, bounds_of, cell_at
from covenant_rules._load.readers.pdf_letters import (
    THICKEST_RULE,
    Letter,
    Strike,
    letter_of,
    main_direction,
    split_stamps,
    strikes_through,
    text_of,
    with_strikes,
)


@frozen(eq=False)
class Ruling:
    """The cells of one table, and the smaller tables that stand inside them."""

    cells: tuple[Bounds, ...]
    insets: tuple[Ruling, ...] = ()

    @property
    def bounds(self) -> Bounds:
        """The rectangle around all cells."""
        lefts, tops, rights, bottoms = zip(*self.cells, strict=True)
        return Bounds(min(lefts), min(tops), max(rights), max(bottoms))

    @property
    def has_columns(self) -> bool:
        """Whether some cells stand side by side; a table without them may only frame the page."""
        return len({cell.left for cell in self.cells}) > 1


@frozen
class Page:
    """A page, turned so that most of its text runs from left to right.

    Attributes:
        tables: from the top.
        stamps: the words that are laid over the page, and are not among its letters.
        strays: the words beside or between the cells of a table, which stand in none of them.
    """

    letters: Sequence[Letter]
    tables: Sequence[Ruling]
    stamps: Sequence[str]
    strays: str


def displayed(page: Any) -> Page:
    """Return what a page of pdfplumber shows."""
    letters = [letter_of(char) for char in page.chars]
    strikes = list(strikes_through(letters, [*page.lines, *page.rects, *page.curves]))
    quarters = main_direction(letters)
    tables = _find_tables(page, strikes, quarters)
    letters = [letter.turned(quarters) for letter in with_strikes(letters, strikes)]
    cells = [cell for table in tables for cell in table.cells]
    kept, stamps = split_stamps(letters, cells)
    return Page(kept, tables, stamps, text_of(_strays(kept, tables)))


def _find_tables(page: Any, strikes: Sequence[Strike], quarters: int) -> list[Ruling]:
    """Return the tables of a page that is turned by so many right angles, from the top."""
    # pdfplumber would take shading, strikes and drawings for borders, so they are hidden from it. Shapes are dicts,
    # which no set can hold, so their ids stand for them.
    no_borders = _inner_shading(page)
    no_borders |= {id(strike.shape) for strike in strikes if strike.is_exact}
    no_borders |= {id(curve) for curve in page.curves if _is_drawing(curve)}
    tables = page.filter(lambda shape: id(shape) not in no_borders).find_tables()
    rulings = [
        Ruling(tuple(Bounds(*cell).turned(quarters) for cell in table.cells))
        for table in tables
        if len(table.cells) > 1  # a single cell is only a frame
    ]
    return sorted(_outermost(rulings), key=lambda table: table.bounds.top)


def _strays(letters: Sequence[Letter], tables: Sequence[Ruling]) -> Iterator[Letter]:
    """Yield the upright letters that stand at the height of a table, but in none of its cells."""
    cells = [cell for table in tables for cell in table.cells]
    heights = [(table.bounds.top, table.bounds.bottom) for table in tables]
    cell = None
    for letter in letters:
        middle = letter.bounds.middle
        _, y = middle
        if letter.direction == 0 and any(top <= y < bottom for top, bottom in heights):
            cell = cell_at(middle, cells, likely=cell)
            if cell is None:
                yield letter


def _outermost(rulings: Sequence[Ruling]) -> Iterator[Ruling]:
    """Yield the tables that stand in no cell of another, each with those that stand in its own."""
    insets = {outer: tuple(inner for inner in rulings if _holds(outer, inner)) for outer in rulings}
    inside = {inner for its_insets in insets.values() for inner in its_insets}
    for ruling in rulings:
        if ruling not in inside:
            cells, touching = _without_insets(ruling.cells)
            yield Ruling(cells, (*insets[ruling], *touching))


def _without_insets(cells: Sequence[Bounds]) -> tuple[tuple[Bounds, ...], list[Ruling]]:
    """Return a table's own cells, and the smaller tables that stand inside them.

    Where an inset touches the outer table's borders, pdfplumber lists its cells among the outer ones. They are told
    apart by lying wholly inside another cell.
    """
    tops = {cell.top for cell in cells}
    # Only a cell within whose height another begins can hold an inset.
    tall = [cell for cell in cells if any(cell.top < top < cell.bottom for top in tops)]
    enclosed = (
        tuple(cell for cell in cells if cell != outer and outer.encloses(cell)) for outer in tall
    )
    insets = [Ruling(inner_cells) for inner_cells in enclosed if inner_cells]
    inset_cells = {cell for inset in insets for cell in inset.cells}
    return tuple(cell for cell in cells if cell not in inset_cells), insets


def _holds(outer: Ruling, inner: Ruling) -> bool:
    """Say whether *inner* stands in one cell of *outer*, which must have columns: else it may only frame the page."""
    if outer is inner or not outer.has_columns:
        return False
    bounds = inner.bounds
    return any(cell.encloses(bounds) for cell in outer.cells)


def _is_drawing(curve: Shape) -> bool:
    """Say whether a path is a picture, such as a letter of a watermark that Word saves as its outline."""
    is_slanted = any(
        min(abs(x - next_x), abs(y - next_y)) > 1
        for (x, y), (next_x, next_y) in pairwise(curve["pts"])
    )
    return curve["fill"] and is_slanted and min(curve["width"], curve["height"]) > THICKEST_RULE


def _inner_shading(page: Any) -> set[int]:
    """Return the ids of the rectangles that are no borders: backgrounds, and shading behind single lines of a cell.

    The shading of a whole cell stays, since a shaded header often has no other borders.
    """
    shaded = [
        rect
        for rect in page.rects
        if not rect["stroke"] and min(rect["width"], rect["height"]) > THICKEST_RULE
    ]
    # What covers half the page is a background.
    cells = [
        rect for rect in shaded if 2 * rect["width"] * rect["height"] < page.width * page.height
    ]
    outermost = [rect for rect in cells if not any(_is_inside(rect, other) for other in cells)]
    return {*map(id, shaded)} - {*map(id, outermost)}


def _is_inside(rect: Shape, other: Shape) -> bool:
    is_smaller = rect["width"] * rect["height"] < other["width"] * other["height"]
    return is_smaller and bounds_of(other).encloses(bounds_of(rect))
