"""Open rules stand in groups by what they do. The table is made up, and its points are model-labelled."""

import openpyxl
import pytest
from tests.load.rule_text.worded import imported

import covenant_rules as cr

from .review_worksheet import Workbook

TABLE = [
    ("Hồ sơ", "10", "Từ 90% trở lên: 10 điểm; dưới 90%: 4 điểm"),
    ("Báo cáo", "10", "Mỗi lần chậm trừ 3 điểm"),
    ("Dự họp", "10", ""),
    ("Kỷ luật", "10", "Mỗi lần bị nhắc nhở mất 1 điểm"),
    ("Trực", "10", "Mỗi lần muộn trừ 1 điểm. Bỏ trực trừ 2 điểm."),
    ("Kế hoạch", "10", "Có kế hoạch: 10 điểm"),
]


def summaries(words):
    return cr.describe_rules(cr.load(imported("10", words).definition()), ["1"], language="en", in_groups=True)


@pytest.mark.parametrize(
    ("words", "group", "effect", "points"),
    [
        ("Mỗi lần bị nhắc nhở mất 1 điểm", "giving", "GIVEN", [0, 1, 2, 10]),
        ("Có kế hoạch: 10 điểm", "giving", "EARNS", [0, 10]),
        ("Mỗi lần chậm trừ 1 điểm, tối đa 4 điểm", "taking", "EACH", [10, 9, 8, 6]),
        ("Nộp chậm trừ 2 điểm", "taking", "ONCE", [10, 8, 8]),
        ("Từ 90% trở lên: 10 điểm; dưới 90%: 4 điểm", "scaled", "HIGHER", [4, 10]),
        ("Dưới 5%: 10 điểm; từ 5% trở lên: 4 điểm", "scaled", "LOWER", [10, 4]),
        ("Giỏi: 10 điểm; Khá: 8 điểm; Đạt: 6 điểm; Yếu: 3 điểm; Kém: 0 điểm", "scaled", "level", [0, 3, 6, 8, 10]),
    ],
)
def test_a_summary_says_which_way_the_points_go(words, group, effect, points):
    summary = summaries(words)["1"]

    assert summary["group"] == group
    assert effect in summary["effect"]
    assert [int(example.split()[-2]) for example in summary["examples"]] == points


@pytest.mark.parametrize("words", ["", "Cứ 02 vụ trừ 1 điểm", "Mỗi lần muộn trừ 1 điểm. Bỏ trực trừ 2 điểm."])
def test_entered_points_a_doubt_and_several_questions_have_none(words):
    assert summaries(words) == {}


def first_cells(book):
    return [row[0] for row in openpyxl.load_workbook(book.path).worksheets[-1].iter_rows(min_row=4, values_only=True)]


def test_the_worksheet_shows_groups_until_all_is_confirmed(tmp_path):
    book = Workbook.imported(tmp_path, TABLE)
    cells = first_cells(book)

    assert "".join(cell if cell.isdigit() else "|" for cell in cells) == "|5|46|2|1|3"
    assert "CHO điểm" in cells[cells.index("4") - 1]
    assert book.shown("4")["examples"].startswith("0 trường hợp: 0 điểm\n1 trường hợp: 1 điểm\n2 trường hợp: 2 điểm")

    book.confirm("1", "2", "4", "5", "6")
    book.refresh()
    assert first_cells(book) == list("123456")


def test_a_state_may_be_filled_down_over_headings_but_a_rule_there_is_refused(tmp_path):
    book = Workbook.imported(tmp_path, TABLE)
    workbook = openpyxl.load_workbook(book.path)
    for cell in workbook.worksheets[-1]["G"][3:]:
        cell.value = "Đã xác nhận"
    workbook.save(book.path)
    assert (book.load().covenant.unconfirmed, book.warnings()) == ((), {})

    book.review(first_cells(book)[0], correction="Mỗi lần trừ 1 điểm")
    assert "E932" in book.warnings()
