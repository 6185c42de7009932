"""Arithmetic on pairs of integers equals that of the standard library."""

import decimal
from fractions import Fraction
from itertools import product
from math import floor

import pytest

from covenant_rules._engine.formula import rationals
from covenant_rules._engine.formula.rounding import RoundingMode
from covenant_rules._engine.formula.table import Band, Row, Table
from covenant_rules._engine.formula.tree import Op, compute

NUMBERS = [Fraction(text) for text in ("-7/3", "-1", "-1/2", "0", "1/6", "1/2", "5/6", "4", "1e30")]


def test_operators_give_lowest_terms():
    for a, b, c in product(NUMBERS, repeat=3):
        cases = [
            (rationals.add, (a, b, c), a + b + c),
            (rationals.multiply, (a, b, c), a * b * c),
            (rationals.minimum, (a, b, c), min(a, b, c)),
            (rationals.maximum, (a, b, c), max(a, b, c)),
            (rationals.subtract, (a, b), a - b),
            (rationals.at_least, (a, b), a >= b),
            (rationals.more, (a, b), a > b),
        ]
        if c:
            cases.append((rationals.divide, (a, c), a / c))
            cases.append((rationals.steps, (a, b, c), max(0, floor((a - b) / c))))
        for operator, arguments, expected in cases:
            assert operator([number.as_integer_ratio() for number in arguments]) == expected.as_integer_ratio()


@pytest.mark.parametrize("mode", RoundingMode)
def test_rounding_equals_that_of_decimals(mode):
    for hundredths in range(-130, 131):
        number = decimal.Decimal(hundredths) / 100
        expected = number.quantize(decimal.Decimal("0.1"), f"ROUND_{mode.name}")
        assert rationals.rounded([number.as_integer_ratio()], (1, mode)) == expected.as_integer_ratio()


def test_bands_are_found_on_and_beside_their_limits():
    bands = [Band.parse(text, Fraction) for text in ("< -1/2", "-1/2", "0 <..< 1/3", "1/3 .. 1", "> 3/2")]
    table = Table(("value",), tuple(Row((band,), Fraction(n)) for n, band in enumerate(bands)), Fraction(9))
    for value in (Fraction(n, 24) for n in range(-30, 48)):
        expected = next((n for n, band in enumerate(bands) if band.holds(value)), 9)
        assert compute(Op.TABLE, [value], table) == expected
