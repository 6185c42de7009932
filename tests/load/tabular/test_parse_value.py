"""Numbers, dates and answers as people type them. Expected values are model-labelled."""

from datetime import date
from decimal import Decimal
from fractions import Fraction
from itertools import product

import pytest
from hypothesis import given
from hypothesis import strategies as st

from covenant_rules._common.diagnostics import NumberError
from covenant_rules._engine.formula.quantity import Quantity
from covenant_rules._load.tabular.cells import plain_cell
from covenant_rules._load.tabular.grid import CellNumber
from covenant_rules._load.tabular.special_answers import row_holds
from covenant_rules._load.tabular.values import _PLAIN_ANSWERS, parse_value, plain_number_parser, reading_problem

COUNT = Quantity("count", 0, 5000)
PERCENT = Quantity("percent", 0, 100, decimals=1)
MONEY = Quantity("money", 0, 10**13)
AMOUNT = Quantity("number", -(10**6), 10**6, decimals=2)
FINE = Quantity("number", 0, 10**6, decimals=3)
DATE = Quantity("date")


def read(text, quantity, **context):
    try:
        return parse_value(text, quantity, **context)
    except NumberError as error:
        return error.diagnostics[0].code


@pytest.mark.parametrize(
    ("text", "quantity", "decimal_mark", "expected"),
    [
        ("1.500", COUNT, None, 1500),
        ("1.500", COUNT, ".", "E160"),
        ("2.000", COUNT, None, "E160"),
        ("2.000", COUNT, ",", 2000),
        ("2.000", COUNT, ".", "E160"),
        ("9.000", COUNT, None, "E160"),
        ("95.500", PERCENT, None, Fraction(191, 2)),
        ("12.345", AMOUNT, None, "E160"),
        ("2.500", FINE, None, Fraction(5, 2)),
        ("2.500", FINE, ",", 2500),
        ("2,500", FINE, ",", Fraction(5, 2)),
        ("2,500", FINE, None, "E160"),
        ("\u22121\xa0234,5", AMOUNT, None, Fraction(-2469, 2)),
        ("1,234.5", AMOUNT, None, Fraction(2469, 2)),
        ("1.23.456", AMOUNT, None, "E151"),
        ("1,500 tỷ", MONEY, None, "E160"),
        ("2 nghìn tỷ", MONEY, None, 2 * 10**12),
        ("1 tỷ rưỡi", MONEY, None, 1_500_000_000),
        ("1 tỷ 2", MONEY, None, "E151"),
        ("5 USD", MONEY, None, "E162"),
        ("12 trường hợp", COUNT, None, 12),
        ("12 trở lên", COUNT, None, "E162"),
        ("2 ngày", Quantity("min"), None, "E162"),
        ("191/200", PERCENT, None, "E151"),
        ("2026-03-05 00:00:00", DATE, None, date(2026, 3, 5).toordinal()),
        ("05/3/26", DATE, None, "E159"),
    ],
)
def test_a_value_is_read_only_if_it_has_one_meaning(text, quantity, decimal_mark, expected):
    assert read(text, quantity, decimal_mark=decimal_mark) == expected


@pytest.mark.parametrize(
    ("title", "expected"),
    [
        ("Thu", 3 * 10**9),
        ("Thu (triệu đồng)", 3000),
        ("Thu, tỷ đồng", 3),
        ("Thu (1.000 đồng)", 3 * 10**6),
        ("Thu (tỷ lệ cao)", 3 * 10**9),
    ],
)
def test_the_title_says_in_what_money_is_counted(title, expected):
    assert read("3 tỷ", MONEY, title=title) == expected


@pytest.mark.slow
@given(st.from_regex(r"[0-9]{1,4}(\.[0-9]{1,3})?", fullmatch=True), st.sampled_from([COUNT, PERCENT, FINE, DATE]))
def test_the_quick_parser_agrees_with_the_whole_one(text, quantity):
    assert plain_number_parser(quantity)(text) in (None, read(text, quantity))


@pytest.mark.parametrize("quantity", [COUNT, PERCENT, FINE, DATE, Quantity("yes_no")])
def test_the_quick_parser_agrees_on_what_a_database_gives(quantity):
    decimals = [Decimal(text) for text in ("0", "1", "1.0", "95.50", "1.500", "1E+2", "-0", "NaN")]
    for value in [True, False, "True", "False", *decimals]:
        assert plain_number_parser(quantity)(plain_cell(value)) in (None, read(value, quantity))


def test_the_quick_parser_agrees_on_every_answer_that_it_knows():
    parse = plain_number_parser(Quantity("yes_no"))
    assert [parse(text) for text in ("1.0", "Có", "true", "KHÔNG", "1.000", "1,0", "x")] == [
        1,
        1,
        1,
        0,
        None,
        None,
        None,
    ]
    for text in _PLAIN_ANSWERS:
        assert parse(text) == read(text, Quantity("yes_no")), text


LEVELS = Quantity("level", names=("1.1", "1.10", "1", "Loại 1"))
HALVES = Quantity("points", 0, 10, decimals=1, step=Fraction(1, 2))


@pytest.mark.bulk
@pytest.mark.parametrize("title", ["Thu", "Thu (triệu đồng)"])
@pytest.mark.parametrize(
    "quantity",
    [COUNT, PERCENT, MONEY, AMOUNT, FINE, DATE, LEVELS, HALVES, Quantity("yes_no"), Quantity("percent", decimals=None)],
)
def test_a_spreadsheets_number_that_is_read_quickly_is_read_alike_and_needs_no_warning(quantity, title):
    parse = plain_number_parser(quantity)
    digits = ("0", "1", "1.1", "2.5", "1.125", "66.66", "66.6666666666667", "100.5", "1500", "46086", "-3")
    formats = product((False, True), (None, 0, 1, 2), ("", "tỷ", "₫", "người"), ("", "Loại"))
    for shown, (percent, places, unit, label) in product(digits, formats):
        cell = CellNumber(shown, percent, places, unit, label)
        if (number := parse(plain_cell(cell))) is not None:
            assert number == read(cell, quantity, title=title), repr(cell)
            assert reading_problem(cell, quantity, title) is None, repr(cell)


@pytest.mark.parametrize(
    ("cell", "quantity", "expected"),
    [
        (CellNumber("950", places=0), COUNT, 950),
        (CellNumber("95.5", percent=True, places=1), PERCENT, Fraction(191, 2)),
        (CellNumber("0"), Quantity("yes_no"), 0),
        (CellNumber("1.1", places=2), LEVELS, 1),
    ],
)
def test_the_usual_numbers_of_a_spreadsheet_are_plain(cell, quantity, expected):
    assert plain_number_parser(quantity)(plain_cell(cell)) == expected


def test_decimals_and_booleans_of_a_database_are_plain():
    assert plain_number_parser(PERCENT)(plain_cell(Decimal("95.50"))) == Fraction(191, 2)
    assert plain_number_parser(Quantity("yes_no"))(plain_cell(value=False)) == 0


@pytest.mark.parametrize(
    ("mark", "yes", "no"),
    [
        ("invalid", "Không hợp lệ", "Hợp lệ"),
        ("not_applicable", "không thuộc diện", "áp dụng"),
        ("waiver", "UBND tỉnh", "không miễn"),
    ],
)
def test_a_word_is_not_taken_for_its_opposite(mark, yes, no):
    assert row_holds(mark, yes)
    assert not row_holds(mark, no)
