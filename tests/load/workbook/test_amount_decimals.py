"""Amounts in tỷ đồng, ha and km have three decimals, and no advice on a number leads to another refusal."""

import re
from fractions import Fraction

import openpyxl
import pytest
from hypothesis import given
from hypothesis import strategies as st
from tests.support.office import as_xlsx

import covenant_rules as cr
from covenant_rules._load.tabular.values import parse_value
from covenant_rules._office.cli import run

SENTENCE = "Hỏi “Thu ({})”, càng cao càng tốt: đạt chỉ tiêu thì đủ điểm, không đạt thì tính theo tỷ lệ."
TABLE = "STT,Tiêu chí,Điểm chuẩn\nI,Kinh tế,100\n1,Ngân sách,100\n1.1,Thu,60\n1.2,Tự chọn,40\n"


@pytest.mark.parametrize(
    ("unit", "decimals"),
    [("tỷ đồng", 3), ("Tỉ đồng/năm", 3), ("ha", 3), ("Km", 3), ("triệu đồng", 2), ("tạ/ha", 2), ("tỷ lệ", 2)],
)
def test_a_new_indicator_gets_the_decimals_of_its_unit(unit, decimals):
    covenant = cr.apply_wording({"contents": [{"id": "1", "points": 10}]}, "1", SENTENCE.format(unit))
    assert [int(measure["decimals"]) for measure in covenant["measures"].values()] == [decimals]


def type_into(book, row, cells):
    """Type into the worksheet that has these hidden keys."""
    for sheet in book:
        columns = {cell.value: cell.column for cell in sheet[1]}
        if cells.keys() <= columns.keys():
            for key, value in cells.items():
                sheet.cell(row, columns[key], value)
            return
    raise KeyError(cells)


def imported(folder):
    (folder / "bang.csv").write_text(TABLE, "utf-8")
    run(["import", str(folder / "bang.csv"), "--out", str(folder / "year"), "--lang", "en"])
    return openpyxl.load_workbook(folder / "year/covenant.xlsx")


@pytest.mark.slow
@pytest.mark.parametrize(("is_stored", "figure"), [(False, "192.583"), (True, "192.58")])
def test_a_stored_workbook_still_reads_two_shown_decimals(tmp_path, is_stored, figure):
    book = imported(tmp_path)
    row = next(row[0].row for row in book["Review"] if row[1].value == "Thu")
    type_into(book, row, {"review.correction": SENTENCE.format("tỷ đồng")})
    type_into(book, 3, {"title.vi": "Xã An", "merged_from": None})
    type_into(book, 3, {"slot.criterion": "1.2", "slot.below": "proportion"})
    type_into(
        book,
        3,
        {
            "slot.body": "Xã An",
            "slot.criterion": "1.2",
            "slot.indicator": "Rừng",
            "slot.unit": "ha",
            "slot.better": "higher",
            "slot.target": 200,
        },
    )
    if is_stored:  # 0.10.0 wrote no such row
        book["General"].delete_rows(book["General"].max_row)
    path = tmp_path / "year/covenant.xlsx"
    book.save(path)
    figures = as_xlsx([["unit", "Thu (tỷ đồng)", "Rừng (ha)"], ["Xã An", ("0.00", 192.583), ("0.00", 192.583)]])
    assert list(cr.load(path.parent, reports=figures).reports[0].values.values()) == [Fraction(figure)] * 2
    assert run(["sheet", str(path.parent), "--out", str(path), "--replace"]) == 0
    assert list(cr.load(path.parent, reports=figures).reports[0].values.values()) == [Fraction(figure)] * 2


def test_two_decimals_are_told_to_round():
    with pytest.raises(cr.CovenantError) as caught:
        cr.read_value("192,583", cr.Quantity("money", low=0, decimals=2))
    assert re.findall("`(.*?)`", caught.value.diagnostics[0].help("vi")) == ["192583", "192.58"]


@given(
    digits=st.from_regex(r"-?[1-9][0-9]{0,2}[.,][0-9]{3}", fullmatch=True),
    unit=st.sampled_from(["", "", " tỷ", " triệu", " nghìn đồng"]),
    mark=st.sampled_from([None, ".", ","]),
    low=st.sampled_from([None, 0, 100]),
    high=st.sampled_from([None, 500, 50_000]),
    decimals=st.sampled_from([None, 0, 1, 2, 3]),
    step=st.sampled_from([None, None, 5]),
)
def test_every_advised_spelling_is_taken(digits, unit, mark, low, high, decimals, step):
    quantity = cr.Quantity("money", low=low, high=high, decimals=decimals, step=step)

    def read(spelling):
        return parse_value(spelling + unit, quantity, title="Thu (triệu đồng)", decimal_mark=mark)

    try:
        read(digits)
        advice = ""
    except cr.CovenantError as error:
        advice = error.diagnostics[0].help("vi") + error.diagnostics[0].help("en")
    for spelling in re.findall(r"`(-?[0-9.,]+)`", advice):
        assert quantity.range.contains(read(spelling))
