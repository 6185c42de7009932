"""The quick readers of numbers give what `parse_value` gives, however a number is spelt."""

from fractions import Fraction
from itertools import product

import polars as pl
import pytest

from covenant_rules.columns import cells
from covenant_rules.columns.names import Kind, Word
from covenant_rules.files.tabular.values import parse_value, plain_number_parser
from covenant_rules.formula.quantity import Quantity
from covenant_rules.text.diagnostics import NumberError

WHOLES = ("0", "7", "012", "950", "2500", "2.500", "2.000", "0.500", "2,500", "1.234.567", "1,234,567", "12.34.567", "1 234")
TEXTS = ["".join(parts) for parts in product(("", "-"), WHOLES, ("", ",", ",0", ",5", ",25", ",125", ".5", ".125"))]


@pytest.mark.parametrize("mark", [None, ".", ","])
@pytest.mark.parametrize("high", [1000, 10**7])
@pytest.mark.parametrize("decimals", [0, 1, 3, None])
def test_every_spelling_has_one_meaning(mark, high, decimals):
    quantity = Quantity("money", low=-high, high=high, decimals=decimals)
    column = cells.read_cells(pl.DataFrame({"x": TEXTS}), {"x": Word(Kind.MEASURE, "x", quantity)}, lambda: mark)
    parse_plain = plain_number_parser(quantity)
    for text, top in zip(TEXTS, column.numbers["x"], strict=True):
        try:
            expected = parse_value(text, quantity, decimal_mark=mark)
        except NumberError:
            expected = None
        assert (None if top is None else Fraction(top, column.scales["x"])) == expected, text
        assert parse_plain(text) in (None, expected), text


def test_vietnamese_numbers_are_read_as_a_column(monkeypatch):
    monkeypatch.setattr(cells, "parse_value", None)
    word = Word(Kind.MEASURE, "x", Quantity("money", decimals=1))
    column = cells.read_cells(pl.DataFrame({"x": ["95,5", "2.500", None, "1.234.567,8"]}), {"x": word}, lambda: ",")
    assert column.numbers["x"].to_list() == [955, 25_000, None, 12_345_678]


@pytest.mark.parametrize("kind", [str, float])
def test_billions_of_any_precision_are_read_as_a_column(monkeypatch, kind):
    monkeypatch.setattr(cells, "parse_value", None)
    table = pl.DataFrame({"x": [kind("1007919003"), kind("2500000000.25"), kind("0.000001")]})
    column = cells.read_cells(table, {"x": Word(Kind.TARGET, "x", Quantity("money", decimals=None))}, lambda: None)
    assert column.numbers["x"].to_list() == [1007919003_000000, 2500000000_250000, 1]
