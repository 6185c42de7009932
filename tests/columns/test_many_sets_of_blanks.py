"""A frame whose rows have their points in other columns is scored unit by unit, and gives what columns give."""

from unittest.mock import patch

import polars as pl
import pytest
from polars.testing import assert_frame_equal

import covenant_rules as cr
from covenant_rules.columns.scorer import Scorer

NAMES = [f"person {number}" for number in range(9)]


def covenant():
    return cr.covenant_of("Marks", [cr.Criterion(name, "Work", 10, graded=1) for name in "abcd"])


def frame(units, blank=None, **columns):
    """Each bit of a row's number leaves one criterion blank, and the others have 9 points."""
    points = {
        f"points:{name}": [blank if number >> bit & 1 else "9" for number in range(len(units))]
        for bit, name in enumerate("abcd")
    }
    return pl.DataFrame({"unit": units, **points, **columns})


@pytest.mark.parametrize("blank", [None, ""])
def test_such_a_frame_needs_no_formula_for_each_set(blank):
    with patch.object(Scorer, "scored", side_effect=AssertionError):
        table = cr.score(covenant(), frame(range(9), blank, bloc=[7] * 9)).table

    blanks = [number.bit_count() for number in range(9)]
    assert table.select("low", "high").rows() == [(36 - 9 * count, 36 + count) for count in blanks]


@pytest.mark.parametrize(
    "given",
    [
        frame(NAMES),
        frame(range(9), bloc=[7, 8, 9] * 3),
        frame(["Lan", *NAMES[:7], "Lan"]),
        frame(["An  Bình ", *NAMES[:8]], bloc=["Cụm 1"] * 8 + ["cụm 1"]),
        frame([None, *NAMES[:8]]),
        frame(NAMES).with_columns(pl.Series("points:a", ["99", *["9"] * 8])),
    ],
    ids=["names", "integers", "namesakes", "spellings", "a blank name", "a wrong cell"],
)
def test_its_rows_names_and_types_are_those_of_columns(given):
    scores = cr.score(covenant(), given)
    with patch("covenant_rules.columns.batch._needs_many_formulas", return_value=False):
        in_columns = cr.score(covenant(), given)

    assert_frame_equal(scores.table, in_columns.table)
    assert [(cell.row, cell.column) for cell in scores.bad] == [(cell.row, cell.column) for cell in in_columns.bad]
