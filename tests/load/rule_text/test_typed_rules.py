"""A rule is mended by typing it: in one cell of the workbook, or through `apply_wording`."""

from __future__ import annotations

import openpyxl
import pytest
from tests.load.rule_text.worded import imported, totals
from tests.office.drafting.tables import as_csv, rows_of

import covenant_rules as cr
from covenant_rules._office.cli import run

BANDS = "Từ 90% trở lên: 10 điểm\nDưới 90%: 4 điểm"
TABLE = "TT|Nội dung|Điểm|Cách chấm\n1|Hồ sơ|10|Tốt: 9-10 điểm\n2|Họp|5|Mỗi lần vắng trừ 1 điểm"
ROWS = {"criterion 1": 4, "its line": 5, "criterion 2": 6, "its penalty": 8}


def typed(folder, row: str, text: str):
    (folder / "bang.csv").write_bytes(as_csv(rows_of(TABLE)))
    assert run(["import", str(folder / "bang.csv"), "--out", str(folder / "khoi"), "--lang", "vi"]) == 0
    path = folder / "khoi" / "covenant.xlsx"
    book = openpyxl.load_workbook(path)
    sheet = book.worksheets[0]
    column = next(cell.column for cell in sheet[1] if cell.value == "rule")
    sheet.cell(ROWS[row], column, text)
    book.save(path)
    return path.parent


def codes(folder) -> set[str]:
    return {problem.code for problem in cr.check(folder)} - {"W306"}


@pytest.mark.slow
@pytest.mark.parametrize("row", ["criterion 1", "its line"])
def test_one_cell_mends_a_row(tmp_path, row):
    folder = typed(tmp_path, row, BANDS)
    covenant = cr.definition(cr.load(folder))["covenant"]

    assert totals(covenant, [(0, 90), (2, 89)]) == [15, 7]
    assert covenant["contents"][0]["criteria"][0]["wording"] == "Tốt: 9-10 điểm"
    assert {"W906", "W907"} <= codes(folder)


@pytest.mark.slow
def test_a_typed_line_leaves_the_other_lines(tmp_path):
    covenant = cr.definition(cr.load(typed(tmp_path, "its penalty", "Mỗi lần vắng trừ 2 điểm")))["covenant"]

    assert totals(covenant, [(10, 2)]) == [11]
    assert covenant["contents"][0]["criteria"][1]["wording"] == "Mỗi lần vắng trừ 1 điểm"
    assert "W905" in codes(tmp_path / "khoi")


@pytest.mark.slow
def test_without_the_review_a_typed_rule_is_the_wording_as_in_earlier_releases(tmp_path):
    path = typed(tmp_path, "criterion 1", BANDS) / "covenant.xlsx"
    book = openpyxl.load_workbook(path)
    del book["Soát quy tắc"]
    book.save(path)

    assert cr.load(path).covenant.nodes["1"].wording == BANDS
    assert codes(path.parent) == {"W906"}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("text", "code"), [("Có dự: 5 điểm; vắng: 0 điểm", "W966"), ("Cứ 2 lần vắng trừ 1 điểm", "W965")]
)
def test_what_a_typed_rule_replaces_or_assumes_is_named(tmp_path, text, code):
    assert code in codes(typed(tmp_path, "criterion 2", text))


@pytest.mark.slow
def test_an_error_quotes_the_clause_at_its_cell(tmp_path):
    folder = typed(tmp_path, "its line", f"{BANDS}\nXã đảo thì nhân đôi")
    (error,) = (problem for problem in cr.check(folder) if problem.code.startswith("E"))

    assert (error.code, error.span.line) == ("E963", 5)
    assert "“Xã đảo thì nhân đôi”" in error.message("vi")


@pytest.mark.slow
def test_errors_call_settings_as_the_cells_do(tmp_path):
    problems = cr.check(typed(tmp_path, "its line", "Theo mức — core.banded"))
    messages = " ".join(problem.message("vi") for problem in problems)

    assert all(words in messages for words in ("bước", "điểm được chấm", "số liệu"))
    assert "given" not in messages


def test_a_figure_of_the_old_rule_is_not_taken_for_one_of_the_new():
    before = imported("10", "").definition()
    after = cr.apply_wording(before, "1", BANDS)

    assert totals(after, [(90,), (89,)]) == [10, 4]
    assert after["measures"].keys().isdisjoint(before["measures"])
    assert totals(before, [(7,)]) == [7]


def test_a_typed_penalty_keeps_the_printed_maximum():
    covenant = cr.apply_wording(imported("3", "", section="Điểm trừ").definition(), "1", "Mỗi vụ trừ 1 điểm")

    assert totals(covenant, [(2,), (9,)]) == [-2, -3]


@pytest.mark.parametrize(
    ("criterion", "text", "code"),
    [
        ("I", BANDS, "E964"),
        ("1", "", "E963"),
        ("1", "Làm cho tốt", "E963"),
        ("1", "Từ 90%: 10 điểm; từ 70% đến 80%: 5 điểm", "E963"),
    ],
)
def test_a_text_that_is_no_whole_rule_is_refused(criterion, text, code):
    with pytest.raises(cr.SpecError, match=code):
        cr.apply_wording(imported("10", "").definition(), criterion, text)
