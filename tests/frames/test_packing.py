"""A long column of floats or levels is read as a short one is, though over a coarser scale."""

import sys
from fractions import Fraction
from random import Random
from unittest.mock import patch

import polars as pl
import pytest
from hypothesis import given, settings
from hypothesis import strategies as st
from tests.frames.dirty_tables import AS_IF_LARGE, all_that_is_read, covenant
from tests.support.shortcuts import replaced

import covenant_rules as cr
from covenant_rules._engine.formula.quantity import Quantity, Unit
from covenant_rules._frames.not_plain import NotPlainError
from covenant_rules._frames.reading import packing
from covenant_rules._frames.reading.cells import read_cells
from covenant_rules._frames.reading.names import ColumnMeaning, Kind

ODD_FLOATS = [63.5, 64, 127, 128, -129, 32768, 0.125, 0.1 + 0.2, 1e-7, 1e9, 1e15, 1e308, -0.0]
ODD_FLOATS += [float("nan"), float("inf"), None]
QUANTITIES = st.builds(
    Quantity,
    st.just(Unit.POINTS),
    low=st.sampled_from([None, Fraction(0), Fraction(-5), Fraction(1)]),
    high=st.sampled_from([None, Fraction(15), Fraction(7), Fraction(10**9)]),
    decimals=st.sampled_from([None, 0, 1, 2, 12]),
    step=st.sampled_from([None, None, Fraction(1), Fraction(3)]),
)


@st.composite
def float_columns(draw):
    """Draw floats with a few odd ones, as a slice of two chunks."""
    parts = draw(st.sampled_from([1, 2, 4, 10, 100]))
    cells = [top / parts for top in draw(st.lists(st.integers(0, 15), min_size=20, max_size=30))]
    for odd in draw(st.lists(st.sampled_from(ODD_FLOATS), max_size=2)):
        cells[draw(st.integers(0, len(cells) - 1))] = odd
    column = pl.Series("x", cells, pl.Float64)
    return pl.concat([column[:13], column[13:]], rechunk=draw(st.booleans()))[draw(st.integers(0, 11)) :]


def read(column, meaning, *, is_long):
    with patch.multiple(packing, MANY_CELLS=1 if is_long else sys.maxsize, SAMPLE=4, BLOCK=8):
        try:
            cells = read_cells(column.to_frame("x"), {"x": meaning}, lambda: None)
        except NotPlainError:  # as for 1e308, which no column holds
            return None
    assert cells.numbers["x"].dtype in (pl.Int64, pl.Int128)
    values = [None if top is None else Fraction(top, cells.scales["x"]) for top in cells.numbers["x"]]
    return values, [(row, str(problem)) for row, _, problem in cells.findings]


@pytest.mark.slow
@given(float_columns(), QUANTITIES, st.sampled_from([Kind.MEASURE, Kind.TARGET, Kind.STATED]))
@settings(max_examples=200, deadline=None)
def test_a_packed_column_has_the_plain_values_in_at_least_64_bits(column, quantity, kind):
    meaning = ColumnMeaning(kind, "x", quantity)

    assert read(column, meaning, is_long=True) == read(column, meaning, is_long=False)


@pytest.mark.parametrize("odd", ["B", None, "", " a", "E"])
def test_packed_levels_are_the_plain_ones(odd):
    levels = Quantity(Unit.LEVEL, low=Fraction(0), high=Fraction(2), decimals=0, names=("C", "B", "A"))
    meaning = ColumnMeaning(Kind.MEASURE, "x", levels)
    column = pl.Series(["A", "C", odd, "B", "A"])

    assert read(column, meaning, is_long=True) == read(column, meaning, is_long=False)


def test_marks_are_read_as_halves():
    marks = pl.DataFrame({"x": [4.5, 3.0, None] * packing.MANY_CELLS})

    cells = read_cells(marks, {"x": ColumnMeaning(Kind.MEASURE, "x", Quantity(Unit.POINTS, decimals=1))}, lambda: None)

    assert (cells.numbers["x"].head(3).to_list(), cells.scales["x"]) == ([9, 6, None], 2)


def table_of_floats():
    """Return three chunks of 20 rows: whole rates and points, then halves, then quarters."""
    dice = Random(1)
    rows = [
        {
            "unit": f"CB{100 + number}",
            "bloc": f"Huyện {number // 7}",
            "revenue": float(dice.randrange(2 * 10**6, 5 * 10**6)),
            "solved": float(dice.randrange(20)),
            "received": float(dice.randrange(20, 30)),
            "late": dice.choice([0.0, 1.0, 2.0, None]),
            "rate": 70 + dice.randrange(30) / 2 ** (number // 20) if number % 9 else None,
            "points:c3": 5 - dice.randrange(4) / 2 ** (number // 20),
            "target:c0.target": dice.randrange(2, 5) * 1e6,
            "target:c4.target": 80 + dice.randrange(9) / 2 ** (number // 20),
        }
        for number in range(60)
    ]
    return pl.DataFrame(rows)


@pytest.mark.slow
@pytest.mark.parametrize("terms", [{}, {"missing": "zero"}, {"revenue": "core.against_leader"}, {"compared": "mean"}])
def test_chunks_with_scales_of_their_own_get_the_same_scores(terms):
    def scores(many_cells):
        with replaced(AS_IF_LARGE | {"_frames.reading.packing.MANY_CELLS": many_cells}):
            return all_that_is_read(cr.score(covenant(**terms), table_of_floats(), decimals=None))

    assert scores(1) == scores(sys.maxsize)


@pytest.mark.parametrize(("odd", "code"), [(1.0, "E156"), (9.5, "E156"), (2.0, "E158")])
def test_a_packed_mark_keeps_its_limits_and_its_step(odd, code):
    step = Fraction(3, 2) if code == "E158" else None
    marks = Quantity(Unit.POINTS, low=Fraction(3, 2), high=Fraction(9), decimals=1, step=step)
    column = pl.DataFrame({"x": [odd, *[1.5, 4.5, 9.0] * packing.MANY_CELLS]})

    cells = read_cells(column, {"x": ColumnMeaning(Kind.MEASURE, "x", marks)}, lambda: None)

    assert [(row, problem.code) for row, _, problem in cells.findings] == [(0, code)]
