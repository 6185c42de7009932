"""The letters of a page as a reader takes them: struck ones are gone, and stamps are no part of a table.

A letter's `direction` counts right angles, so 0 is ordinary text, and its `upright` bounds are those on a page turned
to read it. Its *baseline* is the line on which it is written.
"""

from __future__ import annotations

from bisect import bisect_left, bisect_right
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from statistics import median

from attrs import evolve, frozen

from covenant_rules._load.readers.pdf_geometry import (
    Bounds,
    Shape,
    bounds_of,
    cell_at,
    descent_of,
    direction_of,
)

THICKEST_RULE = 3  # points; a thicker rectangle is the shading of a cell
# All of these are fractions of the size of the letters.
LOWEST_STRIKE = 0.12  # above the line of writing; an underline lies below that line
HIGHEST_STRIKE = 0.55
USUAL_DESCENT = 0.2
OVERHANG = 0.35  # a strike ends with its letters, while a border goes on
STAMP_SIZE = 2


@frozen
class Letter:
    """One character.

    Attributes:
        text: empty where it is struck, since it still takes its room.
        direction: the right angles by which it is turned anticlockwise; None if it is slanted.
        descent: how far its bounds reach below the line on which it is written.
        struck: the character, where it is struck.
        is_crossed: whether a line runs through it that may or may not strike it.
    """

    text: str
    bounds: Bounds
    direction: int | None
    descent: float = 0
    colour: str = ""
    struck: str = ""
    is_crossed: bool = False

    @property
    def upright(self) -> Bounds:
        """Its bounds on a page that is turned so that it can be read."""
        return self.bounds.turned(self.direction or 0)

    @property
    def size(self) -> float:
        """The height of its font."""
        return self.upright.bottom - self.upright.top

    @property
    def style(self) -> tuple[int, str, int | None]:
        """What the letters of one stamp share."""
        return round(self.size), self.colour, self.direction

    def turned(self, quarters: int) -> Letter:
        """Return it as it lies after the page was turned clockwise by so many right angles."""
        if not quarters:
            return self
        direction = None if self.direction is None else (self.direction - quarters) % 4
        return evolve(self, bounds=self.bounds.turned(quarters), direction=direction)


def letter_of(char: Shape) -> Letter:
    """Return a character of pdfplumber as a letter."""
    direction = direction_of(char)
    colour = str(char["non_stroking_color"])
    letter = Letter(char["text"], bounds_of(char), direction, colour=colour)
    descent = descent_of(char, direction or 0)
    if not 0 <= descent <= letter.size / 2:  # raised text, or a page whose corner is not at 0
        descent = USUAL_DESCENT * letter.size
    return evolve(letter, descent=descent)


def main_direction(letters: Iterable[Letter]) -> int:
    """Return the direction in which most of the text runs."""
    counts = Counter(letter.direction for letter in letters if letter.text.strip())
    return max(range(4), key=counts.__getitem__)


def text_of(letters: Iterable[Letter]) -> str:
    """Return *letters* in the order of the file, to be quoted."""
    return " ".join("".join(letter.text for letter in letters).split())


@frozen
class Strike:
    """A line through letters, which are given by their positions; an exact one ends where they end."""

    shape: Shape
    positions: tuple[int, ...]
    is_exact: bool


def strikes_through(letters: Sequence[Letter], shapes: Sequence[Shape]) -> Iterator[Strike]:
    """Yield each thin shape that runs through the middle of some letters, and so may strike them out.

    Text may run in several directions. For each, the shapes are turned with it, so that a strike is always level.
    """
    for direction in {letter.direction for letter in letters} - {None}:
        # Sorted by baseline, the letters just under a shape can be found by bisection.
        by_baseline = sorted(
            (letter.upright.bottom - letter.descent, position)
            for position, letter in enumerate(letters)
            if letter.direction == direction
        )
        baselines = [baseline for baseline, _ in by_baseline]
        positions = [position for _, position in by_baseline]
        # No letter whose baseline is farther below a shape than this can be struck by it.
        reach = HIGHEST_STRIKE * max(letters[position].size for position in positions)
        for shape in shapes:
            line = bounds_of(shape).turned(direction or 0)
            thickness = line.bottom - line.top
            if thickness > min(THICKEST_RULE, line.right - line.left):
                continue  # shading, or an upright line
            first = bisect_left(baselines, line.middle_y)
            end = bisect_right(baselines, line.middle_y + reach)
            nearby = positions[first:end]
            crossed = [position for position in nearby if _crosses(line, letters[position])]
            crossed_letters = [letters[position] for position in crossed]
            # A line through spaces alone strikes nothing.
            if any(letter.text.strip() for letter in crossed_letters):
                is_exact = _ends_with(line, crossed_letters)
                yield Strike(shape, tuple(sorted(crossed)), is_exact)


def _crosses(line: Bounds, letter: Letter) -> bool:
    """Say whether a line passes the middle of a letter, at the height of a strike."""
    bounds = letter.upright
    above_baseline = bounds.bottom - letter.descent - line.middle_y
    is_at_height = LOWEST_STRIKE * letter.size <= above_baseline <= HIGHEST_STRIKE * letter.size
    return is_at_height and line.left <= bounds.middle_x <= line.right


def _ends_with(line: Bounds, letters: Sequence[Letter]) -> bool:
    """Say whether a line hardly reaches beyond the letters that it crosses; a border would go on."""
    before = min(letter.upright.left for letter in letters) - line.left
    after = line.right - max(letter.upright.right for letter in letters)
    return max(before, after) <= OVERHANG * max(letter.size for letter in letters)


def with_strikes(letters: Sequence[Letter], strikes: Sequence[Strike]) -> list[Letter]:
    """Return *letters* with those under an exact strike emptied, and those under another line marked as crossed."""
    marked = list(letters)
    for strike in strikes:
        for position in strike.positions:
            if strike.is_exact:
                marked[position] = evolve(letters[position], text="", struck=letters[position].text)
            else:
                marked[position] = evolve(marked[position], is_crossed=True)
    return marked


def split_stamps(
    letters: Sequence[Letter], cells: Sequence[Bounds]
) -> tuple[list[Letter], list[str]]:
    """Return the letters that belong to the page, and the words that are laid over its *cells*.

    Those are slanted, far larger than the rest, or run over borders in a style of their own.
    """
    styles = Counter(letter.style for letter in letters if letter.direction == 0)
    usual_style = max(styles, key=styles.__getitem__, default=None)
    usual_size = median([letter.size for letter in letters if letter.direction == 0] or [0])
    slanted = text_of(letter for letter in letters if letter.direction is None)
    stamps = [_without_repeats(slanted)]  # a watermark may tile the page
    kept: list[Letter] = []
    for run in _runs(letter for letter in letters if letter.direction is not None):
        if run[0].style == usual_style:  # the commonest size and colour is the page's own text
            kept += run
            continue
        places = _cells_under(run, cells)
        is_large = run[0].size > STAMP_SIZE * usual_size
        is_over_a_cell = any(places)
        crosses_a_border = len(places) > 1
        if is_over_a_cell and (is_large or crosses_a_border):
            stamps.append(text_of(run))
        else:
            kept += run
    return kept, [*filter(None, stamps)]


def _without_repeats(text: str) -> str:
    """Return the shortest piece of which *text* is a repetition.

    >>> _without_repeats("COPYCOPYCOPY"), _without_repeats("DRAFT")
    ('COPY', 'DRAFT')
    """
    # Written twice, a text next occurs in itself after one such piece.
    length = (text * 2).find(text, 1)
    return text[:length]


def _runs(letters: Iterable[Letter]) -> list[list[Letter]]:
    """Return the stretches of letters that were written one after the other, in one line."""
    runs: list[list[Letter]] = []
    for letter in letters:
        if runs and _follows(runs[-1][-1], letter):
            runs[-1].append(letter)
        else:
            runs.append([letter])
    return runs


def _follows(before: Letter, letter: Letter) -> bool:
    gap = letter.upright.left - before.upright.right
    is_level = abs(letter.upright.bottom - before.upright.bottom) < 1
    is_close = abs(gap) <= OVERHANG * letter.size
    return before.style == letter.style and is_level and is_close


def _cells_under(run: Sequence[Letter], cells: Sequence[Bounds]) -> set[Bounds | None]:
    """Return the cells in which the visible letters of a run stand; None is the space outside."""
    places: set[Bounds | None] = set()
    cell = None
    for middle in (letter.bounds.middle for letter in run if letter.text.strip()):
        cell = cell_at(middle, cells, likely=cell)
        places.add(cell)
    return places
