"""Places on the page of a PDF, and how they turn with text that does not run from left to right."""

from __future__ import annotations

import math
from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

Shape = Mapping[str, Any]  # a character, line or rectangle, as pdfplumber gives it

QUARTER = 90
MAX_SLANT = 3  # degrees


class Bounds(NamedTuple):
    """A rectangle; positions grow to the right and downwards."""

    left: float
    top: float
    right: float
    bottom: float

    @property
    def middle(self) -> tuple[float, float]:
        """Its centre."""
        return (self.left + self.right) / 2, (self.top + self.bottom) / 2

    @property
    def middle_x(self) -> float:
        """How far to the right its centre lies."""
        return (self.left + self.right) / 2

    @property
    def middle_y(self) -> float:
        """How far down its centre lies."""
        return (self.top + self.bottom) / 2

    def holds(self, point: tuple[float, float]) -> bool:
        """Say whether *point* lies in it; the right and lower sides belong to its neighbours."""
        x, y = point
        return self.left <= x < self.right and self.top <= y < self.bottom

    def encloses(self, other: Bounds) -> bool:
        """Say whether *other* lies in it, give or take a point."""
        begins_inside = other.left >= self.left - 1 and other.top >= self.top - 1
        return begins_inside and other.right <= self.right + 1 and other.bottom <= self.bottom + 1

    def turned(self, quarters: int) -> Bounds:
        """Return it as it lies after the page was turned clockwise by so many right angles."""
        bounds = self
        for _ in range(quarters % 4):
            bounds = Bounds(-bounds.bottom, bounds.left, -bounds.top, bounds.right)
        return bounds


def bounds_of(shape: Shape) -> Bounds:
    """Return the rectangle around a shape."""
    return Bounds(shape["x0"], shape["top"], shape["x1"], shape["bottom"])


def cell_at(
    point: tuple[float, float], cells: Sequence[Bounds], *, likely: Bounds | None
) -> Bounds | None:
    """Return the cell that holds *point*; the *likely* one is tried first, which saves the search."""
    if likely is not None and likely.holds(point):
        return likely
    return next((cell for cell in cells if cell.holds(point)), None)


def direction_of(char: Shape) -> int | None:
    """Return the right angles by which a character is turned anticlockwise; None if it is slanted."""
    # The first two numbers of its matrix point along the line of writing.
    along_x, along_y = char["matrix"][:2]
    degrees = math.degrees(math.atan2(along_y, along_x))
    if char["adv"] < 0:  # a negative size of the font turns it round
        degrees += 2 * QUARTER
    quarters = round(degrees / QUARTER)
    if abs(degrees - quarters * QUARTER) > MAX_SLANT:
        return None
    return quarters % 4


def descent_of(char: Shape, direction: int) -> float:
    """Return how far the rectangle of a character reaches below the line on which it is written."""
    x, y = char["matrix"][4:]  # where it starts on that line
    # Its foot is the bottom, right, top or left side of the rectangle, by its direction.
    descents: tuple[float, ...] = (y - char["y0"], char["x1"] - x, char["y1"] - y, x - char["x0"])
    return descents[direction]
