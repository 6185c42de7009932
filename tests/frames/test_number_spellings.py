"""The quick readers of numbers give what `parse_value` gives, however a number is spelt."""

import re
from fractions import Fraction
from itertools import product

import polars as pl
import pytest
from tests.frames.dirty_tables import covenant

from covenant_rules._common.diagnostics import NumberError
from covenant_rules._engine.formula.quantity import Quantity
from covenant_rules._frames.reading import cells
from covenant_rules._frames.reading.names import ColumnMeaning, Kind, known_columns_of
from covenant_rules._load.reports.builder import READ_LIKE_OTHER_UNITS, borrowed_mark_warning
from covenant_rules._load.tabular.values import parse_value, plain_number_parser

WHOLES = (
    "0",
    "7",
    "012",
    "950",
    "2500",
    "2.500",
    "2.000",
    "0.500",
    "2,500",
    "1.234.567",
    "1,234,567",
    "12.34.567",
    "1 234",
)
TEXTS = ["".join(parts) for parts in product(("", "-"), WHOLES, ("", ",", ",0", ",5", ",25", ",125", ".5", ".125"))]


@pytest.mark.parametrize("mark", [None, ".", ","])
@pytest.mark.parametrize("high", [1000, 10**7])
@pytest.mark.parametrize("decimals", [0, 1, 3, None])
def test_every_spelling_has_one_meaning(mark, high, decimals):
    quantity = Quantity("money", low=-high, high=high, decimals=decimals)
    column = cells.read_cells(
        pl.DataFrame({"x": TEXTS}), {"x": ColumnMeaning(Kind.MEASURE, "x", quantity)}, lambda: mark
    )
    parse_plain = plain_number_parser(quantity)
    for text, top in zip(TEXTS, column.numbers["x"], strict=True):
        try:
            expected = parse_value(text, quantity, decimal_mark=mark)
        except NumberError:
            expected = None
        assert (None if top is None else Fraction(top, column.scales["x"])) == expected, text
        assert parse_plain(text) in (None, expected), text


def read_texts(columns, quantities, mark):
    words = {name: ColumnMeaning(Kind.MEASURE, name, quantity) for name, quantity in quantities.items()}
    return cells.read_cells(pl.DataFrame(columns), words, lambda: mark)


@pytest.mark.parametrize("mark", [None, ".", ","])
@pytest.mark.parametrize("decimals", [0, 1, 3, None])
def test_stacked_and_sampled_columns_are_read_like_single_cells(monkeypatch, mark, decimals):
    """Most spellings are not in the sample, and the columns of one quantity fill more than one stack."""
    wide = Quantity("money", low=-(10**7), high=10**7, decimals=decimals)
    narrow = Quantity("money", low=0, high=1000, decimals=decimals)
    quantities = {"a": wide, "b": narrow, "c": wide, "d": wide}
    texts = [None, *TEXTS]
    columns = {name: texts[shift:] + texts[:shift] for shift, name in enumerate(quantities)}
    monkeypatch.setattr(cells, "STACK", len(texts) + 1)
    monkeypatch.setattr(cells, "SAMPLE", 20)
    quick = read_texts(columns, quantities, mark)
    monkeypatch.setattr(cells, "plain_numerators", lambda column, _: pl.Series(dtype=pl.Int64).clear(len(column)))
    ordinary = read_texts(columns, quantities, mark)

    assert (quick.numbers.to_dicts(), quick.scales, quick.findings) == (
        ordinary.numbers.to_dicts(),
        ordinary.scales,
        ordinary.findings,
    )


@pytest.mark.parametrize("mark", [".", ","])
@pytest.mark.parametrize("decimals", [1, 3, None])
def test_a_borrowed_mark_is_named_in_exactly_the_cells_that_a_folder_warns_of(mark, decimals):
    quantity = Quantity("money", low=-(10**7), high=10**7, decimals=decimals)
    for text in [*TEXTS, "1234.567"]:
        if re.search(cells.THREE_DIGITS, text):
            expected = borrowed_mark_warning(text, quantity, "", mark)
            wrong = read_texts({"x": [text]}, {"x": quantity}, mark).findings
            found = [problem for _, _, problem in wrong if problem.code == READ_LIKE_OTHER_UNITS]
            assert found == ([expected] if expected else []), text


def test_vietnamese_numbers_are_read_as_a_column(monkeypatch):
    monkeypatch.setattr(cells, "_parse_cell", None)
    word = ColumnMeaning(Kind.MEASURE, "x", Quantity("money", decimals=1))
    column = cells.read_cells(pl.DataFrame({"x": ["95,5", "2.500", None, "1.234.567,8"]}), {"x": word}, lambda: ",")
    assert column.numbers["x"].to_list() == [955, 25_000, None, 12_345_678]


@pytest.mark.parametrize("kind", [str, float])
def test_billions_of_any_precision_are_read_as_a_column(monkeypatch, kind):
    monkeypatch.setattr(cells, "_parse_cell", None)
    table = pl.DataFrame({"x": [kind("1007919003"), kind("2500000000.25"), kind("0.000001")]})
    column = cells.read_cells(
        table, {"x": ColumnMeaning(Kind.TARGET, "x", Quantity("money", decimals=None))}, lambda: None
    )
    assert column.numbers["x"].to_list() == [1007919003_000000, 2500000000_250000, 1]


@pytest.mark.slow
@pytest.mark.parametrize("mark", [None, ".", ","])
@pytest.mark.parametrize("name", ["revenue", "rate", "late", "target:c0.target", "target:c4.target"])
def test_padding_and_units_are_read_like_single_cells(monkeypatch, mark, name):
    meanings = {name: known_columns_of([covenant()], has_registrations=False).meanings[name]}
    endings = ("", " ", "00", "%", "\xa0%", " đ", " tỷ", " rưỡi", " vụ", "/2", "e2")
    table = pl.DataFrame({name: [text + ending for text in TEXTS for ending in endings]})
    quick = cells.read_cells(table, meanings, lambda: mark)
    monkeypatch.setattr(cells, "_spelt_numbers", lambda column, *_: pl.Series(dtype=pl.Int64).clear(len(column)))
    ordinary = cells.read_cells(table, meanings, lambda: mark)
    assert quick.numbers[name].to_list() == ordinary.numbers[name].to_list()
    assert (quick.scales, quick.findings) == (ordinary.scales, ordinary.findings)


@pytest.mark.parametrize("name", ["revenue", "target:c0.target"])
def test_exported_amounts_are_read_as_a_column(monkeypatch, name):
    monkeypatch.setattr(cells, "_parse_cell", None)
    meanings = {name: known_columns_of([covenant()], has_registrations=False).meanings[name]}
    texts = ["1.250.000", "1,250,000.00", "1250000.0000", " 1 250 000 ", "1.250.000\xa0₫"]
    assert set(cells.read_cells(pl.DataFrame({name: texts}), meanings, lambda: None).numbers[name]) == {1_250_000}


@pytest.mark.parametrize(
    ("text", "high", "mark"), [("62.345", 100, None), ("62,345", 9999, "."), ("62,345", 10**6, ",")]
)
def test_three_decimals_are_read_as_a_column(monkeypatch, text, high, mark):
    monkeypatch.setattr(cells, "_parse_cell", None)
    column = read_texts({"x": [text, None, "7"]}, {"x": Quantity("number", low=0, high=high, decimals=3)}, mark)
    assert column.numbers["x"].to_list() == [62_345, None, 7000]


@pytest.mark.parametrize("decimals", [0, 2, None])
def test_grouped_amounts_are_read_alike_in_short_and_long_columns(monkeypatch, decimals):
    columns = {"x": ["1.250.000", "1,250,000", *TEXTS, "0.250.000", "1.250,000", "999.999.999.999.999.999"]}
    quantities = {"x": Quantity("money", decimals=decimals)}
    short = read_texts(columns, quantities, None)
    monkeypatch.setattr(cells, "SAMPLE", 2)
    long = read_texts(columns, quantities, None)
    assert (long.numbers.rows(), long.scales, long.findings) == (short.numbers.rows(), short.scales, short.findings)


LONG_DECIMALS = ["6666667", "123456789", "0000000001", "3333333333333", "9999999999999", "5000000000000"]
LONG_DECIMALS += ["28571428571429", "00000000000001", "99999999999999", "666666666666667"]


@pytest.mark.parametrize("kind", [Kind.MEASURE, Kind.TARGET, Kind.STATED])
@pytest.mark.parametrize("decimals", [0, 1, 7, 9, 12, 15, None])
@pytest.mark.parametrize("unit", ["percent", "money"])
def test_long_decimals_are_read_like_single_cells(monkeypatch, kind, decimals, unit):
    meanings = {"x": ColumnMeaning(kind, "x", Quantity(unit, low=-1, high=2000, decimals=decimals))}
    parts = product(["0", "-0", "7", "66", "100", "1.234", "1,234", "1 234", "2000"], ".,", LONG_DECIMALS, ["", "%"])
    table = pl.DataFrame({"x": ["".join(text) for text in parts]})
    quick = cells.read_cells(table, meanings, lambda: None)
    monkeypatch.setattr(cells, "_spelt_numbers", lambda column, *_: pl.Series(dtype=pl.Int64).clear(len(column)))
    ordinary = cells.read_cells(table, meanings, lambda: None)

    assert quick.numbers.rows() == ordinary.numbers.rows()
    assert (quick.scales, quick.findings) == (ordinary.scales, ordinary.findings)


@pytest.mark.parametrize("text", ["66,6666666666667", "66.6666666666667%", "66,6666666666667 %"])
def test_long_decimals_are_read_as_a_column(monkeypatch, text):
    monkeypatch.setattr(cells, "_parse_cell", None)
    column = read_texts({"x": [text]}, {"x": Quantity("percent", low=0, high=100, decimals=15)}, None)
    assert Fraction(column.numbers["x"][0], column.scales["x"]) == Fraction("66.6666666666667")
