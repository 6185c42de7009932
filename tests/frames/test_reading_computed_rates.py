"""The quick readers of computed figures give what `parse_value` gives, to the last digit."""

from decimal import Decimal
from fractions import Fraction
from math import ceil, floor
from operator import sub
from random import Random
from unittest.mock import Mock

import polars as pl
import pytest
from hypothesis import example, given, settings
from hypothesis import strategies as st

import covenant_rules as cr
from covenant_rules._common.diagnostics import NumberError
from covenant_rules._engine.formula.computed_numbers import meant_fraction
from covenant_rules._engine.formula.quantity import Quantity
from covenant_rules._frames import tables
from covenant_rules._frames.reading import cells
from covenant_rules._frames.reading.names import ColumnMeaning, Kind
from covenant_rules._load.tabular.cells import plain_cell
from covenant_rules._load.tabular.values import parse_value, plain_number_parser

UNDECLARED = Quantity("number", -(10**17), 10**17, 15)
QUANTITIES = [
    UNDECLARED,
    Quantity("percent", 0, 100, 15),
    Quantity("number", -(10**6), 10**6, 18),
    Quantity("percent", 0, 1000, 12),
    Quantity("money", 0, 10**17, 2),
    Quantity("count", 0, 1000),
]
FORMS = {
    "float": lambda number: number,
    "text": repr,
    "text of 17 digits": "{:.17g}".format,
    "decimal": lambda number: Decimal(f"{number:.18f}"),
}

QUOTIENTS = st.builds(
    lambda factor, part, whole: factor * part / whole,
    st.sampled_from([1, 100, -100, 10**6]),
    st.integers(0, 10**5),
    st.integers(1, 12) | st.integers(1, 2 * 10**5),
)
HUNDREDTHS = st.integers(0, 10**7).map(lambda count: count / 100)
NEAR_QUOTIENTS = st.builds(lambda quotient, noise: quotient + noise * 1e-15, QUOTIENTS, st.integers(-1100, 1100))
# A five in the sixteenth digit leaves the rounding to the float's last bits.
NEAR_TIES = st.builds(
    lambda digits, exponent: float(f"{digits}5e{exponent}"), st.integers(10**14, 10**15 - 1), st.integers(-19, 0)
)
FLOATS = st.one_of(QUOTIENTS, st.builds(sub, HUNDREDTHS, HUNDREDTHS), NEAR_QUOTIENTS, NEAR_TIES, st.floats(-1e16, 1e16))
# The simple fraction lies just beyond a number of nine decimals, on either side.
BEYOND_TYPED = [446 / 99_001 + 5e-13, 99 / 99_010 - 5e-13]


def one_by_one(cell, quantity):
    """Return the figure in a cell, or None if it is refused."""
    try:
        return parse_value(cell, quantity)
    except NumberError:
        return None


def as_column(values, quantity):
    """Return the figures of a column, with None for a refused cell."""
    words = {"x": ColumnMeaning(Kind.MEASURE, "x", quantity)}
    read = cells.read_cells(pl.DataFrame({"x": values}), words, lambda: None)
    return [None if top is None else Fraction(top, read.scales["x"]) for top in read.numbers["x"]]


@pytest.mark.slow
@pytest.mark.parametrize("form", FORMS)
@settings(max_examples=60, deadline=None)
@given(st.lists(FLOATS, min_size=20, max_size=40), st.sampled_from(QUANTITIES))
@example([*BEYOND_TYPED, 99.99999999999999, 9223.9999999999, 0.09999999999999999], UNDECLARED)
def test_computed_figures_are_read_like_single_cells(form, floats, quantity):
    values = list(map(FORMS[form], floats))
    wanted = [one_by_one(value, quantity) for value in values]

    assert as_column(values, quantity) == wanted
    parse = plain_number_parser(quantity)
    for value, figure in zip(values, wanted, strict=True):
        assert parse(plain_cell(value) or "") in (None, figure)


@given(NEAR_QUOTIENTS | st.sampled_from(BEYOND_TYPED))
def test_the_meant_fraction_is_the_nearest_simple_one(computed):
    """The rule is that of docs/exact-rules.md, with the standard library's search."""
    number = Fraction(computed)
    nearest = number.limit_denominator(100_000)
    if abs(nearest - number) > Fraction(1, 10**12):
        nearest = number
    below = Fraction(floor(number * 10**9), 10**9)
    above = Fraction(ceil(number * 10**9), 10**9)

    assert meant_fraction(number) == sorted([below, nearest, above])[1]


@pytest.mark.parametrize("form", FORMS)
def test_no_computed_rate_is_left_to_the_reader_of_single_cells(monkeypatch, form):
    dice = Random(1)
    # 997 is a prime, so that no rate has just three decimals, which could be thousands.
    values = [FORMS[form](100 * dice.randint(1, 996) / 997) for _ in range(200)]
    wanted = [parse_value(value, UNDECLARED) for value in values]
    monkeypatch.setattr(cells, "_parse_cell", None)

    assert as_column(values, UNDECLARED) == wanted
    assert list(map(plain_number_parser(UNDECLARED), map(plain_cell, values))) == wanted


def test_computed_rates_show_the_decimal_mark_of_their_table_in_few_shapes(monkeypatch):
    criterion = cr.Criterion("1", "Thu", 60, rule="core.achievement", with_={"target": 25})
    bloc = cr.load(cr.covenant_of("Giao ước", [criterion]))
    figures = ["12.500", *(repr(22 + part / 997) for part in range(1, 200))]
    shown = Mock(wraps=tables.shown_decimal_mark)
    monkeypatch.setattr(tables, "shown_decimal_mark", shown)

    scores = cr.score(bloc, {"unit": [f"u{row}" for row in range(len(figures))], "1": figures})

    assert scores.table["total"][0] == 30  # half of the target
    assert shown.call_count <= 1 + 2**4  # each of four decimals is a zero or not
