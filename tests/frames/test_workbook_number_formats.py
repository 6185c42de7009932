"""A number that is read with its whole column gets the text that it would get alone. The inputs were chosen."""

from io import BytesIO
from itertools import product
from types import SimpleNamespace

import polars as pl
import pytest
import xlsxwriter
from tests.support.shortcuts import shortcuts_at_once

from covenant_rules._engine.formula.quantity import Quantity
from covenant_rules._frames.not_plain import NotPlainError
from covenant_rules._frames.reading.names import ColumnMeaning, Kind
from covenant_rules._frames.workbooks import cell_texts
from covenant_rules._frames.workbooks.cell_texts import _figure_text
from covenant_rules._frames.workbooks.number_texts import number_texts
from covenant_rules._frames.workbooks.sheet_xml import LongSheet
from covenant_rules._load.readers.xlsx_reader import with_workbook
from covenant_rules._load.tabular.grid import CellNumber, cell_text

pytestmark = pytest.mark.bulk

COMMA_STYLE = r'_-* #,##0\ _₫_-;\-* #,##0\ _₫_-;_-* "-"??\ _₫_-;_-@_-'
MONEY_FORMATS = [
    "General",
    "#,##0",
    "#,##0.00",
    COMMA_STYLE,
    r'#,##0\ "₫"',
    '#,##0 "đ"',
    "#,##0 [$₫-42A]",
    "[$₫-42A]#,##0",
]
RATE_FORMATS = ["0%", "0.0%", "0.00%"]
OTHER_FORMATS = [
    *("0.0", "0.000", "0.0#", "0.0000%", "@", "0.00E+00", "# ?/?", "000", "[Red]0", "0;[Red]-0", "$#,##0.00"),
    *('0 "tỷ"', '0.0,," triệu"', "#,##0,", '0.0,"k"', '0 "ha"', '0 "người"', '0 "%"', '0 "USD"', '"Thôn" 0', '0"000"'),
    *('[>50]0 "tỷ";0', '"-"0', '"Có";;"Không"', ";;;", "dd/mm/yyyy", "h:mm", '0% "đ"'),
]
NUMBERS = [
    *(0, 1, 7, -3, 0.5, 1.1, 2.5, 2.125, 12.345, 71.25, 95, 100, 100.5, 1500, 46086, 1_250_000, 1_234_567.89),
    *(0.005, 0.01, 0.025, 0.07, 0.29, 0.575, 0.9555, 0.02125, 2 / 3, 500 / 7, 0.1 + 0.2 + 1, 29 / 50 * 100),
    *(1 - 1e-16, 99.99999999999999, 10**12 + 0.5, 10**13, 10**15, 123_456_789_012.345),
]
MONEY = (Quantity("money", 0, 10**13), "Thu ngân sách")
RATE = (Quantity("percent", 0, 100, decimals=2), "Tỷ lệ")
MEASURES = [
    MONEY,
    RATE,
    *((Quantity("percent", 0, 200, decimals=decimals), "Tỷ lệ") for decimals in (0, 1, 4, 15, None)),
    *((Quantity("money", 0, 10**9, decimals=3), f"Thu ({unit})") for unit in ("đồng", "triệu đồng", "USD")),
    *((Quantity("number", -9, 10**9, decimals=2), f"Kết quả ({unit})") for unit in ("ha", "%", "đồng", "‰")),
    (Quantity("count", 0, 10**7), "Số vụ"),
    (Quantity("day", 0, 400, decimals=1), "Số ngày"),
    (Quantity("points", 0, 100, decimals=1, step="0.5"), "Điểm"),
    (Quantity("level", names=("1.1", "1.10", "7")), "Mức"),
    (Quantity("yes_no"), "Có kế hoạch"),
    (Quantity("date"), "Ngày gửi"),
]


def read_as_column(numbers, codes, measure):
    """Return the meaning, and each text that a column gives with the cell that the ordinary reader makes of it."""
    meaning = measure and ColumnMeaning(Kind.MEASURE, "figure", *measure)
    file = BytesIO()
    with xlsxwriter.Workbook(file) as book:
        worksheet = book.add_worksheet()
        for row, (number, code) in enumerate(product(numbers, codes)):
            worksheet.write_number(row, 0, number, book.add_format({"num_format": code}))

    def read(book):
        sheet = LongSheet(book)
        cells = sheet.columns[0].cast(pl.String)
        texts = number_texts(sheet, cells, meaning)
        values = book.values_of(iter(cells.filter(texts.is_not_null())))
        return [(text, cell) for text, (_, cell) in zip(texts.drop_nulls(), values, strict=True)]

    with shortcuts_at_once():
        return meaning, with_workbook(file.getvalue(), "in.xlsx", read)


@pytest.mark.parametrize("measure", MEASURES, ids=ascii)
def test_a_figure_has_the_same_text_as_alone_and_needs_no_message(measure):
    meaning, pairs = read_as_column(NUMBERS, MONEY_FORMATS + RATE_FORMATS + OTHER_FORMATS, measure)

    assert [(text, None) for text, _ in pairs] == [_figure_text(cell, meaning) for _, cell in pairs]


def test_so_has_a_number_under_no_measure():
    _, pairs = read_as_column(NUMBERS, MONEY_FORMATS + RATE_FORMATS + OTHER_FORMATS, None)

    assert len(pairs) > len(NUMBERS) * len(MONEY_FORMATS)
    assert [text for text, _ in pairs] == [cell_text(cell) for _, cell in pairs]


@pytest.mark.parametrize(
    ("number", "codes", "measure", "texts"),
    [
        (1_250_000, MONEY_FORMATS, MONEY, "1250000|1250000|1250000.00|1250000|1250000 ₫|1250000 đ|1250000 ₫|1250000 ₫"),
        (0.57, RATE_FORMATS, RATE, "57%|57.0%|57.00%"),
        (500 / 7, ["General"], (Quantity("percent", 0, 100, decimals=15), "Tỷ lệ"), "71.4285714285714"),
    ],
    ids=ascii,
)
def test_usual_formats_are_read_as_a_column(number, codes, measure, texts):
    _, pairs = read_as_column([number], codes, measure)

    assert [text for text, _ in pairs] == texts.split("|")


def read_singly(cells, meaning):
    """Return the figure or refusal that each cell's text gives, and the cell's own error or warning."""
    sheet = SimpleNamespace(book=SimpleNamespace(values_of=lambda _: enumerate(cells)))
    texts, originals = cell_texts._read_singly(sheet, pl.Series("figure", []), meaning)
    problems = {row: original for row, original in originals.items() if original.problem}
    return [cell_texts._figure_or_error(text, meaning) for text in texts], problems


@pytest.mark.parametrize("measure", [*MEASURES, (Quantity("level", decimals=1, names=("1.1", "7")), "Mức")], ids=ascii)
def test_numbers_that_are_displayed_alike_keep_their_own_figures_and_messages(measure, monkeypatch):
    meaning = ColumnMeaning(Kind.MEASURE, "figure", *measure)
    digits = ["66.66666", "66.66667", "1.1004", "0.49996", "-0.00004", "100.00004", "250.00004", "1"]
    formats = list(product([False, True], [None, 0, 1, 2, 3, 4], ["", "tỷ"], ["", "$", "Đạt"]))
    cells = [True, "1", *(CellNumber(shown, *code) for shown, code in product(digits, formats))]
    with monkeypatch.context() as patch:
        patch.setattr(cell_texts, "_as_displayed", lambda *_: None)
        cells = [cell for cell in cells if has_text(cell, meaning)]
        expected = read_singly(cells, meaning)

    assert len(cells) > len(formats)
    assert read_singly(cells, meaning) == expected


def has_text(cell, meaning):
    try:
        _figure_text(cell, meaning)
    except NotPlainError:
        return False
    return True


def test_rates_that_are_displayed_alike_are_spelt_once(monkeypatch):
    spelt = []
    monkeypatch.setattr(cell_texts, "_spelling_of", lambda _figure, text, _meaning: spelt.append(text) or text)
    cells = [CellNumber(shown, percent=True, places=2) for shown in ("66.666", "66.6712")]

    _, problems = read_singly(cells, ColumnMeaning(Kind.MEASURE, "figure", *RATE))

    assert spelt == ["66.67%"]
    assert "66.666" in problems[0].problem.message("en")
    assert "66.6712" in problems[1].problem.message("en")
