"""A rule of several slopes: its form, read word for word, and its advice give what its function gives."""

from fractions import Fraction
from itertools import pairwise
from typing import Annotated

from hypothesis import example, given, settings
from hypothesis import strategies as st
from tests.properties.outline_reader import OutlineReader
from tests.support.small_covenants import covenant, criterion

import covenant_rules as cr
from covenant_rules.plugin import Number, Points, Quantity, Sector

HIGHEST = 40
Count = Annotated[Number, Quantity("count", low=0, high=HIGHEST)]
CASES = {"title": "Cases", "unit": "count", "low": 0, "high": HIGHEST}


@st.composite
def corners(draw):
    """Draw the corners of a line that rises to full points and falls again, as figures with their points."""
    halves = draw(st.lists(st.integers(1, 2 * HIGHEST - 1), min_size=4, max_size=4, unique=True))
    first, top, end_of_top, last = (Fraction(half, 2) for half in sorted(halves))
    low = st.integers(0, 9)
    return [(first, draw(low)), (top, 10), (end_of_top, 10), (last, draw(low))]


def points_at(figure, corners):
    if figure <= corners[0][0]:
        return corners[0][1]
    for (left, at_left), (right, at_right) in pairwise(corners):
        if figure <= right:
            return at_left + (at_right - at_left) * (figure - left) / (right - left)
    return corners[-1][1]


def bloc_of(corners):
    sector = Sector("own", vi="Riêng", en="Own", api=1)

    @sector.rule(vi="Quy tắc", en="Rule")
    def slopes(figure: Count, /, *, points: Points) -> Points:
        return min(max(points * points_at(figure, corners) / 10, 0), points)

    line = {"award": "own.slopes", "from": {"figure": "x"}}
    written = covenant([criterion(10, line)], {"x": CASES})
    return cr.load(written, reports=[{"unit": "a", "x": 0}], registry=cr.Registry.of(sector))


PLATEAU = [(Fraction(10), 0), (Fraction(35, 2), 10), (Fraction(20), 10), (Fraction(30), 4)]


@settings(max_examples=15, deadline=None)
@given(corners())
@example(PLATEAU)
def test_a_form_gives_every_figure_its_points_once(corners):
    page, _ = cr.questions(bloc_of(corners), "a", language="en")
    (how,) = [row.how for row in page.rows if row.is_asked]

    for figure in range(HIGHEST + 1):
        reader = OutlineReader(how.replace("“Cases”", "X0"), {"X0": Fraction(figure)}, "X0", {})
        assert reader.points() == points_at(figure, corners), how


def test_advice_leads_to_the_nearest_figure_with_the_most_points():
    bloc = bloc_of(PLATEAU)

    too_few = cr.evaluate(bloc, {"x": 3}).text("en")
    too_many = cr.evaluate(bloc, {"x": 25}).text("en")

    assert " points if the result rose to 18." in too_few
    assert " points if the result fell to 20." in too_many
