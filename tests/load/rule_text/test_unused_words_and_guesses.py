"""An applied rule uses every comparison, per cent, word of choice and number of points.

The wordings are made up, and the expected points are model-labelled.
"""

from __future__ import annotations

import pytest
from tests.load.rule_text.worded import imported, is_listed, totals
from tests.office.drafting.tables import as_csv, as_docx, rows_of

import covenant_rules as cr

# Each wording of a criterion of 10 points, with the words that a reading would leave unused.
GUESSES = {
    "Đạt từ ≥ 95% và < 98%: trừ 2 điểm. Đạt < 95%: trừ 5 điểm": "< 95%",
    "Lỗi nhẹ trừ 2 điểm; lỗi nặng trừ 5 điểm (chỉ trừ theo mức cao nhất)": "cao nhất",
    "Lỗi nhẹ trừ 2 điểm; lỗi nặng trừ 5 điểm. Không cộng dồn": "Không cộng dồn",
    "Lỗi nhẹ trừ 2 điểm; hoặc lỗi nặng trừ 5 điểm": "hoặc",
    "Chỉ chọn một mức: vụ nhỏ trừ 1 điểm; vụ lớn trừ 5 điểm": "một mức",
    "Chậm từ 3 ngày trừ 1 điểm; chậm từ 9 ngày trừ 2 điểm (cộng dồn)": "cộng dồn",
    "Lỗi nhẹ trừ 2 điểm. Lỗi nặng trừ 5 điểm. Lấy mức cao hơn": "cao hơn",
    "Mỗi lỗi trừ 1 điểm (chỉ trừ lần đầu)": "lần đầu",
    "Chậm quá ba ngày trừ 1 điểm": "quá ba",
    "Yêu cầu: đạt trên 90%. Mỗi hồ sơ trễ trừ 1 điểm": "trên 90%",
    "Cứ giảm 1% trừ 3 điểm": "1%",
    "Vắng quá 3 buổi thì mỗi buổi trừ 1 điểm": "quá 3",
    "Từ lần thứ hai trở đi, mỗi lần trừ 1 điểm": "thứ hai",
    "Đạt từ 90% trở lên: 10 điểm; mỗi hồ sơ trễ trừ 1 điểm": "90%",
    "Mỗi lần chậm trừ 1 điểm. Phải nộp ít nhất 4 báo cáo": "ít nhất 4",
    "Không bị xử phạt: 10 điểm; bị xử phạt: 0 điểm": "xử phạt",
}


def questions_of(result):
    return " ".join(question.en for row in result.rows for question in row.questions)


def units_of(result):
    return {measure["unit"] for measure in result.definition()["measures"].values()}


@pytest.mark.parametrize("place", ["method", "under the title"])
@pytest.mark.parametrize(("text", "unused"), GUESSES.items(), ids=range(len(GUESSES)))
def test_a_guess_is_not_applied(text, unused, place):
    result = imported("10", text, place)

    assert units_of(result) == {"points"}
    assert [row.rule for row in result.rows if row.rule] == ["left"]
    assert unused in questions_of(result)
    assert "only proposed" in questions_of(result)


@pytest.mark.parametrize(
    ("text", "answers", "points"),
    [
        ("Chỉ chọn một mức: tốt 10 điểm; khá 6 điểm; yếu 0 điểm", ["khá"], 6),
        ("Chậm dưới 3 ngày trừ 1 điểm; chậm từ 3 ngày trừ 4 điểm (chỉ trừ mức cao nhất)", ["chậm từ 3 ngày"], 6),
        ("100% hồ sơ đúng hạn: 10 điểm; mỗi hồ sơ trễ trừ 1 điểm", [3], 7),
        ("Đạt 90% kế hoạch: 10 điểm; cứ giảm 1% trừ 1 điểm", [87], 7),
        ("Tốt: 10 · Khá: 6 · Yếu: 0", ["Khá"], 6),
        ("≥ 95%: 10đ · 80% đến dưới 95%: 6đ · < 80%: 0đ", [80], 6),
        ("Mỗi lần vắng · trễ trừ 1 điểm · tối đa 3 điểm", [5], 7),
    ],
    ids=range(7),
)  # fmt: skip
def test_a_rule_that_uses_its_words_is_applied(text, answers, points):
    result = imported("10", text)

    assert totals(result.definition(), [answers]) == [points]
    assert "only proposed" not in questions_of(result)


def test_a_word_of_choice_counts_in_the_notes_too():
    table = "TT|Nội dung|Điểm|Cách chấm|Ghi chú\n1|Sự cố|10|Nhẹ trừ 2 điểm; nặng trừ 5 điểm|Chỉ tính mức cao nhất"

    assert units_of(cr.import_table(as_csv(rows_of(table)))) == {"points"}


def test_the_amounts_beside_a_guessed_one_stay_rules():
    result = imported("10", "Mỗi lần chậm trừ 1 điểm\nGiải ngân dưới 80% trừ 3 điểm")

    assert totals(result.definition(), [(2, 0), (2, 3)]) == [8, 5]
    assert units_of(result) == {"count", "points"}


def test_a_guess_in_a_cell_is_entered_although_the_rest_is_not_read():
    table = "TT|Nội dung|Điểm|Điểm trừ\n1|Thu nợ¶Nhân hệ số 2|10|\n|Thu dưới 80%||3"

    assert units_of(cr.import_table(as_csv(rows_of(table)))) == {"points"}


def test_a_typed_rule_keeps_its_meaning():
    covenant = cr.apply_wording(imported("10", "").definition(), "1", "Thu dưới 80% trừ 3 điểm")

    assert totals(covenant, [(0,), (2,)]) == [10, 7]


def test_a_rule_without_its_exemption_is_not_counted_as_read():
    result = imported("10", "Có: 10 điểm; không: 0 điểm. Không áp dụng đối với các xã")

    assert [row.rule for row in result.rows if row.rule] == ["left"]
    assert totals(result.definition(), [("Có",)]) == [10]


@pytest.mark.parametrize(
    "name",
    ["Được công nhận", "Có xác nhận", "Có chuẩn bị", "Có máy tính", "Tra cứu được", "Loại đạt", "Đạt"],
)  # fmt: skip
def test_a_level_is_named_by_all_before_its_colon(name):
    (measure,) = imported("10", f"{name}: 10 điểm; Không đạt: 0").definition()["measures"].values()

    assert measure["names"] == ["Không đạt", name]


@pytest.mark.parametrize(
    ("text", "stored", "points"),
    [
        ("Được công nhận: 10 điểm; không được công nhận: 0 điểm", "Được công", 10),
        ("Được công nhận: 10 điểm; không được công nhận: 0 điểm", "không được công", 0),
        ("Tốt: 10 điểm; Đạt: 5 điểm; Kém: 0 điểm", "Đạt: 5 điểm", 5),
    ],
)
def test_a_report_may_name_a_level_as_a_release_offered_it(text, stored, points):
    covenant = cr.apply_wording(imported("10", "").definition(), "1", text)

    assert totals(covenant, [(stored,)]) == [points]


@pytest.mark.parametrize("words", ["cho điểm 0 trong trường hợp trễ hạn", "điểm 5 nếu thiếu phụ lục"])
@pytest.mark.parametrize(
    "rows",
    ["1|Nộp đề án ({})|10|", "1|Nộp đề án|10|{}", "I|Đề án ({})|10|\n1|Nộp|4|\n2|Sửa|6|"],
    ids=["title", "evidence", "heading"],
)
def test_a_number_beside_the_word_for_points_is_listed(rows, words):
    table = f"TT|Nội dung|Điểm|Minh chứng\n{rows.format(words)}"

    assert words in questions_of(cr.import_table(as_csv(rows_of(table))))


def test_points_in_brackets_are_listed():
    assert "Tốt (10), khá (7)" in questions_of(imported("10", "Tốt (10), khá (7)"))


def test_the_standard_points_in_a_title_are_not_listed():
    table = "TT|Nội dung|Điểm\n1|Nộp đề án theo điểm 2 khoản 3 (thang điểm 10)|10"

    assert not is_listed(cr.import_table(as_csv(rows_of(table))))


def test_a_second_column_of_points_is_read_and_a_third_is_named():
    table = """
        TT|Nội dung|Sử dụng khi chấm điểm|<|<
        ^|^|Điểm tối đa|Điểm chi tiết|Điểm tối thiểu
        1|Dự họp|20||10
        2|Kế hoạch|10||6
        |Có kế hoạch rõ việc||10|
        |Chưa rõ việc||6|
        |Không có||0|
    """
    result = cr.import_table(as_docx(rows_of(table)))

    assert totals(result.definition(), [(20, "Chưa rõ việc")]) == [26]
    assert [one.values["column"].en for one in result.diagnostics if one.code == "W960"] == [
        "Sử dụng khi chấm điểm Điểm tối thiểu"
    ]


@pytest.mark.parametrize("header", ["Điểm trừ một lỗi", "Điểm trừ cho 01 vụ", "Điểm trừ từng lần"])
def test_a_header_may_say_that_its_points_are_for_each_case(header):
    standard = rows_of("TT|Nội dung|Điểm chuẩn\n1|Dự họp|20")
    penalties = rows_of(f"TT|Nội dung|{header}\n1|Ghi sổ sai mẫu|0,5")

    assert totals(cr.import_table(as_docx(standard, penalties)).definition(), [(20, 3)]) == [18.5]


def test_letters_may_stand_among_running_numbers():
    table = """
        TT|Nội dung|Điểm
        1.|Tham mưu|20
        1|Việc một|10
        1a|Phần đầu|4
        1b|Phần sau|6
        2|Việc hai|10
        2.|Kiểm tra|20
        2.a)|Trong cơ quan|12
        3|Việc ba|5
        4|Việc bốn|4
        4a|Việc mới thêm|3
        2.b)|Ở cơ sở|8
        5|Việc năm|3
        6|Việc sáu|5
        |Tổng cộng|40
    """
    result = cr.import_table(as_csv(rows_of(table)))

    assert [content["points"] for content in result.definition()["contents"]] == [20, 20]
    assert not is_listed(result)


@pytest.mark.parametrize(
    ("text", "left_out"),
    [
        ("Từ 80% đến dưới 90%: 10 điểm", "79.99 %; 90 % or more"),
        ("Từ 80% đến dưới 90%: 10 điểm; không đạt: 0 điểm", "79.99 %; 90 % or more"),
        ("Từ 80% đến dưới 90%: 6 điểm; có kế hoạch: 4 điểm", "79.99 %; 90 % or more"),
        ("Có từ 2 đến 3 mô hình: 10 điểm", "0 to 1; 4 or more is"),
        ("Có kế hoạch: 10 điểm. Vượt từ 5% đến 10%: cộng 1 điểm", "4.99 %; 10.01 % or more"),
    ],
)
def test_a_lone_band_with_values_on_both_sides_stays_open(text, left_out):
    """On one side of it, a better result gets nothing."""
    (criterion,) = imported("10", text).definition()["contents"][0]["criteria"]

    assert left_out in criterion["review"]["open"]["en"]


@pytest.mark.parametrize(
    "text",
    [
        "Từ 80% trở lên: 10 điểm",
        "Từ 80% đến 100%: 10 điểm",
        "Từ 0% đến 5%: 10 điểm",
        "Đạt 90%: 10 điểm",
        "Từ 80% đến dưới 90%: 10 điểm; còn lại: 0 điểm",
    ],
)
def test_a_lone_band_that_leaves_no_doubt_is_read(text):
    assert not is_listed(imported("10", text))
