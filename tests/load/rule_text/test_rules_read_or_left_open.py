"""What the grammar makes of made-up wordings. The expected points are model-labelled."""

from __future__ import annotations

from fractions import Fraction

import pytest
from tests.load.rule_text.worded import PLACES, imported, is_listed, totals
from tests.office.drafting.tables import as_csv, rows_of

import covenant_rules as cr
from covenant_rules._load.rule_text.writer import Writer

# Each wording of a criterion of 10 points, with answers and what they give.
READ = {
    "Mỗi vụ tồn\nđọng trừ 2\nđiểm (trừ tối đa\n6 điểm)": {1: 8, 5: 4},
    "Tốt: 10đ | Khá: 6đ | Yếu: 0đ": {"Khá": 6},
    "Đã có: điểm tối đa; đang làm: 1/2*điểm tối đa; chưa làm: 0 điểm": {"đang làm": 5},
    "Nợ từ 300 triệu đến 1 tỷ trừ 4 điểm, trên 1 tỷ trừ 10 điểm": {"Nợ từ 300 triệu đến 1 tỷ": 6, "trên 1 tỷ": 0},
    "Giải Nhất 10đ; giải Nhì 6đ; không có giải 0đ": {"Giải Nhất": 10, "giải Nhì": 6},
    "Trừ 0,5/lần": {3: "8.5"},
    "Đúng giờ (+10đ); vi phạm (-4đ)": {0: 10, 1: 6},
    "Mỗi ngày chậm trừ 1 điểm; không gửi: 0 điểm": {(2, 0): 8, (0, 1): 0},
    "Mỗi đề tài cấp tỉnh được 3 điểm, cấp xã được 1 điểm": {(1, 4): 7},
    "Có sổ: 6 điểm\nCó ký tên sau mỗi ca: 4 điểm": {(False, True): 4},
    "Không đạt kế hoạch thì tính điểm theo tỷ lệ hoàn thành": {70: 7},
    "a) Giữ sổ được 5 điểm, mỗi lỗi trừ 1 điểm\nb) Giữ kho được 5 điểm, mỗi vụ trừ 1 điểm": {(9, 1): 4},
    "Đạt ≥ 90%: 10 điểm; đạt ≥ 80%: 6 điểm; còn lại: 1 điểm": {90: 10, 89: 6, 80: 6, 79: 1},
    "≥ 95% → 10đ; 80% ≤ tỷ lệ < 95% → 3đ; < 80% → 0đ": {95: 10, 80: 3, 79: 0},
    "Có từ 3 mô hình trở lên: 10; có 2 mô hình: 5; có 1 mô hình: 2; không có: 0": {4: 10, 2: 5, 0: 0},
    "Từ 1.500 tấn trở lên: điểm tối đa. Dưới 1.500 tấn: 1/2 điểm tối đa": {1500: 10, 1499: 5},
    "10 điểm nếu gửi đúng hạn, 4 điểm nếu gửi chậm": {"gửi đúng hạn": 10, "gửi chậm": 4},
    "Đạt/Không đạt": {"Đạt": 10, "Không đạt": 0},
    "Có kế hoạch được 4 điểm và có báo cáo được 6 điểm": {(True, False): 4, (False, True): 6},
    "Có quy chế: 4 điểm; không có: 0 điểm toàn tiêu chí. Có báo cáo: 6 điểm": {
        ("Có quy chế", True): 10,
        ("không có", True): 0,
    },
    "Mỗi tin được đăng: 1,5 điểm (tối đa 10 điểm)": {2: 3, 7: 10},
    "Mỗi tin 1 điểm, mỗi bài 3 điểm": {(1, 2): 7, (5, 5): 10},
    "Gửi chậm trừ 0,5đ/lần; không gửi trừ 4đ/lần": {(1, 1): "5.5", (0, 9): 0},
    "Không nộp: trừ toàn bộ 10 điểm/lần": {0: 10, 1: 0},
    "10 điểm: gửi đúng hạn\n4 điểm: gửi chậm": {"gửi chậm": 4},
    "Mỗi lần vi phạm bị trừ 20% số điểm, tối đa 3 lần": {1: 8, 5: 4},
    "Vắng 1 buổi trừ 1 điểm, 2 buổi trừ 3 điểm, 3 buổi trở lên trừ hết điểm": {"2 buổi": 7},
    "Điểm = (số hồ sơ trực tuyến : tổng số hồ sơ) x 10": {85: "8.5"},
    "Tỷ lệ ≥ 80%: điểm tối đa; tỷ lệ < 80%: Điểm = Tỷ lệ/80% * điểm tối đa": {90: 10, 60: "7.5"},
    "100%: 10; từ 80% đến dưới 100%: tỷ lệ x 5; dưới 80%: 1": {100: 10, 90: "4.5", 79: 1},
    "Tính theo công thức: (b/a)*điểm tối đa\nNếu tỷ lệ b/a<0.8 thì điểm đánh giá là 0": {80: 8, 79: 0},
    "Điểm = (b/a)*10 + (c/a)*4\nTrường hợp a = 0 thì đạt điểm tối đa": {(5, 3, 1): "6.8", (0, 0, 0): 10},
    "Tỷ lệ từ 0,8% trở lên: 10 điểm; dưới 0,8%: 5 điểm": {"0,8%": 10, "0,79%": 5},
    "Tỷ lệ ≥ 0,9%: điểm tối đa; tỷ lệ < 0,9%: Điểm = Tỷ lệ/0,9% * điểm tối đa": {"0,9%": 10, "0,45%": 5},
}


@pytest.mark.parametrize("text", READ)
def test_a_rule_is_read_without_a_doubt(text):
    result = imported("10", text)
    answers = [answer if isinstance(answer, tuple) else (answer,) for answer in READ[text]]

    assert totals(result.definition(), answers) == [*map(Fraction, READ[text].values())]
    assert not is_listed(result)
    assert [row.rule for row in result.rows if row.rule] == ["read"]


@pytest.mark.parametrize(
    "text",
    [
        "Tốt: 9-10 điểm; khá: 7-8 điểm; kém: 0 điểm",
        "Tùy mức độ trừ từ 1 đến 3 điểm",
        "Điểm = (1 - tỷ lệ trễ hạn) x 10",
        "Điểm = tỷ lệ x 20",
        "Không nộp: trừ luôn cả 10 điểm",
        "Đúng hạn: 8 điểm; chậm: 4 điểm; không gửi: 0 điểm",
        "Mỗi lần chậm trừ 1 điểm; tái phạm thì nhân đôi",
        "Mỗi lần chậm trừ 1.000 điểm",
        "Mỗi báo cáo chậm trừ 1/2 điểm",
        "Mỗi báo cáo chậm trừ nửa điểm",
    ],
)
@pytest.mark.parametrize("place", PLACES[:2])
def test_a_rule_that_is_not_read_whole_is_listed_stored_and_left_to_a_person(text, place):
    result = imported("10", text, place)
    (criterion,) = result.definition()["contents"][0]["criteria"]

    assert [line["award"] for line in criterion["lines"]] == ["core.graded"]
    assert criterion["wording"] == text
    assert [row.rule for row in result.rows if row.questions] == ["left"]


def test_entered_points_are_held_to_the_stated_levels():
    text = "Từ 90%: 10 điểm; dưới 90%: 5 điểm. Xã miền núi thì xét theo năm trước"
    result = imported("10", text)
    (line,) = result.definition()["contents"][0]["criteria"][0]["lines"]

    assert sorted(line["with"]["levels"].values()) == [0, 5, 10]
    assert is_listed(result)


@pytest.mark.parametrize(
    ("text", "treatment"),
    [
        ("Không phát sinh hồ sơ thì được điểm tối đa", "full"),
        ("Đơn vị không được giao thì giảm trừ điểm tối đa tương ứng", "rescale_sheet"),
    ],
)
def test_an_exemption_says_what_becomes_of_the_points(text, treatment):
    result = imported("10", f"Từ 90% trở lên: 10 điểm; dưới 90%: 0 điểm. {text}")

    assert result.definition()["contents"][0]["criteria"][0]["not_applicable"] == treatment


@pytest.mark.parametrize(
    ("section", "text", "answer", "points"),
    [
        ("Điểm trừ", "Khối xem xét căn cứ biên bản", 3, -3),
        ("Điểm trừ", "Mỗi vụ trừ 1 điểm", 40, -3),
        ("Điểm thưởng", "Từ 50% đến dưới 80% cộng 1 điểm; từ 80% cộng 3 điểm", 79, 1),
        ("Điểm thưởng, điểm trừ", "Tối đa -3 điểm", 3, -3),
    ],
)
def test_a_bonus_or_penalty_keeps_its_printed_maximum(section, text, answer, points):
    covenant = imported("3", text, section=section).definition()

    assert totals(covenant, [(answer,)]) == [points]
    assert cr.load(covenant).covenant.contents[0].points == 0


def test_a_header_says_that_points_are_for_each_case():
    table = "TT|Nội dung|Điểm chuẩn|Điểm trừ mỗi lỗi\n1|Ghi sổ|10|0,5"

    assert totals(cr.import_table(as_csv(rows_of(table))).definition(), [(3,)]) == [Fraction("8.5")]


def test_a_cap_in_the_last_row_is_listed():
    table = "Nội dung|Điểm\n1. Trồng cây|\n- Ven đường|40\n- Ở trường|35\nĐiểm cộng tối đa của mục 1 là 60 điểm|"

    assert [row.row for row in cr.import_table(as_csv(rows_of(table))).rows if row.questions] == ["5"]


def test_a_rule_that_does_not_load_is_left_to_a_person(monkeypatch):
    monkeypatch.setattr(Writer, "count", lambda *_, **__: "no-such-measure")
    result = imported("10", "Mỗi lần chậm trừ 1 điểm")

    assert result.perfect_total == 10
    assert [row.rule for row in result.rows if row.questions] == ["left"]


@pytest.mark.parametrize(
    "text",
    [
        "Không tham gia: mất hết",
        "Chỉ đạt khi mọi tổ đều xong",
        "Trừ 2 điểm/lần, từ lần thứ 3 trừ 5 điểm/lần",
        "Dẫn đầu được điểm tối đa, đơn vị sau giảm dần 1 điểm",
    ],
)
def test_a_condition_that_is_not_computed_is_listed(text):
    assert is_listed(imported("10", text))


@pytest.mark.parametrize(
    ("section", "text", "answer", "points"),
    [
        ("Điểm thưởng (tối đa 5 điểm cộng thêm)", "Mỗi mô hình cộng 2 điểm", 4, 5),
        ("Điểm thưởng", "Cứ vượt 5% kế hoạch cộng 1 điểm, tối đa 4 điểm", 112, 2),
        ("Điểm thưởng", "Giải nhất cộng 5 điểm; giải nhì cộng 3 điểm", "giải nhì", 3),
    ],
)
def test_a_bonus_without_printed_points_is_read(section, text, answer, points):
    rows = [
        ["TT", "Nội dung", "Điểm chuẩn", "Cách chấm"],
        ["I", "Chuyên môn", "10"],
        ["1", "Dự họp", "10"],
        ["II", section],
        ["1", "Thành tích", "", text],
    ]

    assert totals(cr.import_table(as_csv(rows)).definition(), [(10, answer)]) == [10 + points]


def test_a_negative_number_in_the_bonus_column_is_a_listed_penalty():
    rows = [
        ["TT", "Nội dung", "Điểm chuẩn", "Điểm thưởng", "Điểm trừ"],
        ["1", "Phát động thi đua", "3"],
        ["1.1", "Phát động muộn", "", "-1"],
        ["2", "Dự họp", "7"],
    ]
    result = cr.import_table(as_csv(rows))

    assert totals(result.definition(), [(0, 7), (1, 7)]) == [10, 9]
    assert is_listed(result)


def questions_of(result):
    return " ".join(question.en for row in result.rows for question in row.questions)


@pytest.mark.parametrize(
    ("text", "points_by_answers", "question"),
    [
        (
            "Vượt 1% kế hoạch cộng 0,5 điểm, tối đa 2 điểm",
            {(100, 7): 7, (102, 10): 11, (150, 10): 12},
            "a person enters the standard points",
        ),
        (
            "Hoàn thành dự toán: 10 điểm; cứ vượt 2% cộng 1 điểm, tối đa 3 điểm",
            {(99, False): 0, (105, True): 12, (150, True): 13},
            "what a missed target gives",
        ),
        ("Đạt 100% kế hoạch: 10 điểm; giảm 1% trừ 2 điểm, tối đa 6 điểm", {(98,): 6, (50,): 4}, "whole steps"),
        (
            "Nợ phí trên 9 triệu trừ 4 điểm; thất thoát trên 5 triệu trừ 6 điểm",
            {("Nợ phí trên 9 triệu",): 6},
            "they do not add up",
        ),
        ("Nợ dưới 9 triệu trừ 4 điểm; từ 9 triệu trừ thêm 6 điểm", {("Nợ dưới 9 triệu",): 6}, "they do not add up"),
    ],
)
def test_what_a_rule_leaves_open_is_asked(text, points_by_answers, question):
    result = imported("10", text)

    assert totals(result.definition(), [*points_by_answers]) == [*points_by_answers.values()]
    assert question in questions_of(result)


def test_no_points_for_each_case_are_left_to_a_person():
    result = imported("3", "không gửi: 0 điểm, tối đa 1 điểm\n- mỗi mô hình cộng 1 điểm")

    assert [row.rule for row in result.rows if row.questions] == ["left"]


@pytest.mark.parametrize("cap", ["", ", tối đa 10 điểm"])
def test_steps_that_could_make_up_the_standard_are_left_to_a_person(cap):
    result = imported("10", f"Vượt 1% kế hoạch cộng 0,5 điểm{cap}")

    assert [row.rule for row in result.rows if row.questions] == ["left"]


def test_a_fall_from_an_earlier_year_is_not_measured_against_the_plan():
    table = (
        "TT|Nội dung|Điểm chuẩn|Cách chấm\n"
        "1|Sản lượng so với năm trước (trừ phần nghỉ theo kế hoạch)|10|Cứ giảm 5% trừ 1 điểm"
    )
    result = cr.import_table(as_csv(rows_of(table)))

    assert totals(result.definition(), [(0,), (3,)]) == [0, 3]  # entered by a person
    assert "only proposed" in questions_of(result)


def test_a_penalty_belongs_to_the_part_in_its_line():
    text = "- Giữ sổ được 4 điểm. Mỗi lỗi trừ 1 điểm.\n- Giữ kho được 6 điểm. Mỗi vụ trừ 2 điểm."
    result = imported("10", text)

    assert totals(result.definition(), [(0, 0), (9, 1), (1, 9)]) == [10, 4, 3]


@pytest.mark.parametrize(
    "text",
    [
        "- Giữ sổ được 4 điểm.\n- Giữ kho được 6 điểm. Mỗi vụ trừ 2 điểm.",
        "- Giữ sổ được 4 điểm. Mỗi lỗi trừ 1 điểm.\n- Giữ kho được 6 điểm.\nMỗi vụ trừ 2 điểm.",
        "- Giữ sổ được 4 điểm. Làm mất trừ 8 điểm.\n- Giữ kho được 6 điểm.",
    ],
)
def test_a_penalty_that_may_be_for_all_parts_is_shown_in_full(text):
    bloc = cr.load(imported("10", text).definition())
    assert (bloc.covenant.unconfirmed, cr.describe_rules(bloc, ["1"], in_groups=True)) == (("1",), {})


WRAPPED = "TT|Nội dung|Điểm chuẩn|Điểm đạt\n1|Chăm sóc cây¶xanh ven đường|6|5\n2|Dự họp¶giao ban|4|4"


@pytest.mark.parametrize(
    ("rest", "title"), [("xanh ven đường", "Chăm sóc cây xanh ven đường"), ("mỗi cây chết trừ 1 điểm", "Chăm sóc cây")]
)
def test_a_title_that_a_line_break_cuts_is_joined_but_takes_in_no_rule(rest, title):
    table = WRAPPED.replace("xanh ven đường", rest)
    covenant = cr.import_table(as_csv(rows_of(table))).definition()

    assert covenant["contents"][0]["criteria"][0]["title"] == title


@pytest.mark.parametrize("title", ["Chăm sóc cây xanh ven đường", "Chăm sóc cây"])
def test_a_filled_table_with_a_cut_title_matches_all_of_it_or_its_start(title):
    blank = WRAPPED.replace("Chăm sóc cây¶xanh ven đường", title)
    covenant = cr.import_table(as_csv(rows_of(blank))).definition()
    bloc = cr.load(covenant, reports=as_csv(rows_of(f"Đơn vị: Xã A\n{WRAPPED}")))

    assert [standing.total for standing in cr.score(bloc)] == [9]
    assert not bloc.warnings


def test_numbered_rows_with_rules_of_their_own_are_criteria_and_no_levels():
    table = (
        "Nội dung|Điểm\nI. Phong trào|6\n"
        "1. Hội diễn¶Góp tiết mục: 2 đ/lần|6\n"
        "2. Hội thao¶Ra sân: 1 đ/lần|3\n"
        "II. Dự họp|4"
    )
    covenant = cr.import_table(as_csv(rows_of(table))).definition()

    assert [one["title"] for one in covenant["contents"][0]["criteria"]] == ["Hội diễn", "Hội thao"]
    assert totals(covenant, [(1, 2, 4), (0, 9, 4), (3, 3, 4)]) == [8, 7, 10]


def test_one_unread_row_leaves_the_other_penalties_of_a_list_applied():
    table = (
        "TT|Nội dung|Điểm chuẩn\nI|Chuyên môn|20\n1|Dự họp|20\nII|Điểm trừ|\n1|Nền nếp:|\n"
        "-|Quên khóa cổng: trừ 2 điểm/lần|\n"
        "-|Làm hỏng máy: trừ từ 1 đến 5 điểm|\n"
        "-|Bỏ ca trực: trừ 3 điểm/lần|"
    )
    result = cr.import_table(as_csv(rows_of(table)))

    assert totals(result.definition(), [(20, 2, 1, 0), (20, 0, 1, 4)]) == [13, 13]
    assert [row.row for row in result.rows if row.questions] == ["7"]


def test_a_rate_that_may_pass_the_whole_is_asked_about_and_is_better_when_higher():
    head = ["TT", "Nội dung", "Điểm chuẩn", "Cách chấm"]
    row = ["1", "Tỷ lệ hồ sơ đúng hạn", "10", "Đạt 100% được 10 điểm, cứ giảm 1% trừ 0,5 điểm"]

    result = cr.import_table(as_csv([head, ["I", "Chuyên môn"], row]))

    assert "allowed to pass 100 %" in questions_of(result)
    assert totals(result.definition(), [(98,)]) == [9]
    assert cr.prove(result.definition())


def test_a_formula_for_a_missed_plan_pays_outside_the_bands_beside_one_for_meeting_it():
    text = "Không đạt kế hoạch: tỷ lệ hoàn thành x điểm tương ứng; Đạt kế hoạch: tỷ lệ x 10; Dưới 50%: 0 điểm"

    covenant = cr.apply_wording(imported("10", "").definition(), "1", text)

    assert totals(covenant, [(40,), (80,)]) == [0, 8]
