"""Wordings that compare a result with a target. The points are worked out by hand, and model-labelled."""

from __future__ import annotations

from fractions import Fraction

import pytest
from tests.load.rule_text.targets import imported
from tests.office.drafting.tables import as_csv, rows_of

import covenant_rules as cr
from covenant_rules._engine.rules.registry import Registry
from covenant_rules._engine.scoring.unconfirmed import as_if_confirmed

REGISTERED = "Đạt chỉ tiêu đăng ký: 20 điểm. Vượt mỗi 1% cộng 0,5 điểm, tối đa 2 điểm. Thấp hơn mỗi 1% trừ 1 điểm"
PLAN = "Đạt 100% kế hoạch được 20 điểm; cứ giảm 1% trừ 3 điểm"
RATIO = "Điểm = (thực hiện/chỉ tiêu đăng ký) x 20, tối đa 20 điểm"


def lines_of(result):
    return result.definition()["contents"][0]["criteria"][0]["lines"]


def total(result, reports, targets):
    registrations = {"covenant": "bang-diem", "units": [{"unit": "a", "title": "Xã A", "targets": targets}]}
    bloc = cr.load(result.definition(), registry=Registry.of(), registrations=registrations, reports=reports)
    card = cr.score(as_if_confirmed(bloc))["a"].card
    assert card.unrounded.low == card.unrounded.high
    return card.unrounded.low


@pytest.mark.parametrize(
    ("title", "method", "target", "points_by_figure"),
    [
        ("Tỷ lệ tốt nghiệp", REGISTERED, 95, {"95": "20", "97.2": "21", "100": "22", "91.6": "17", "50": "0"}),
        ("Số học viên", REGISTERED, 200, {"204": "21", "194": "17"}),
        ("Giải ngân", PLAN, None, {"95": "5", "104": "20", "99.5": "20", "10": "0"}),
        (
            "Thu thuế",
            "Hoàn thành dự toán: 20 điểm; mỗi 5% thiếu trừ 2 điểm, tối đa 6 điểm",
            None,
            {"89": "16", "0": "14"},
        ),
        ("Tỷ lệ đúng hạn", "Đạt từ 95% trở lên: 20 điểm; cứ thấp hơn 0,5% thì trừ 1 điểm", None, {"93": "16"}),
        ("Tỷ lệ hộ nghèo", "Đạt chỉ tiêu: 20 điểm; cứ tăng 0,1% trừ 1 điểm", 2, {"2.3": "17", "1": "20"}),
        ("Số học sinh giỏi", RATIO, 16, {"12": "15", "30": "20"}),
        ("Trồng rừng", "Kết quả thực hiện / kế hoạch giao × điểm chuẩn", None, {"80": "16", "120": "20"}),
        ("Việc được giao", "Tính theo tỷ lệ % hoàn thành", None, {"15": "3"}),
    ],
)
def test_a_unit_reports_its_result(title, method, target, points_by_figure):
    result = imported(title, method)
    targets = {
        f"1/{place}": {"target": target} for place, line in enumerate(lines_of(result), 1) if target and "with" in line
    }

    assert result.agrees
    for figure, points in points_by_figure.items():
        assert Fraction(points) == total(result, f"unit,1,2,II\na,{figure},0,0".encode(), targets)


def test_a_filled_table_needs_no_targets():
    filled = "Đơn vị: Xã A\nTT|Nội dung|Điểm chuẩn|Điểm đạt\n1|Tỷ lệ tốt nghiệp|20|18,5\n2|Dự họp|5|4\nII|Khác|9|9"

    assert Fraction("31.5") == total(imported("Tỷ lệ tốt nghiệp", REGISTERED), as_csv(rows_of(filled)), {})


def test_what_the_words_leave_open_is_asked():
    (row,) = (row for row in imported("Tỷ lệ tốt nghiệp", REGISTERED).rows if row.questions)

    for choice in ("whole steps", "percentage points", "on top"):
        assert any(choice in question.en for question in row.questions)


@pytest.mark.parametrize(
    "method",
    [
        f"{PLAN}; dưới 70%: 0 điểm",
        f"{PLAN} nếu không có lý do",
        PLAN.replace("1%", "1% so với năm trước"),
        PLAN.replace("1%", "0%"),
        PLAN.replace("20", "15"),
        REGISTERED.replace(", tối đa 2 điểm", ""),
        REGISTERED.replace("Thấp", "Cao"),
        REGISTERED.rpartition(".")[0] + "; báo cáo chậm trừ 1 điểm",
        RATIO.replace("x 20", "x 10"),
        RATIO.replace("đa 20", "đa 25"),
    ],
)
def test_words_that_say_more_or_less_give_no_target(method):
    assert not any("target" in line.get("with", ()) for line in lines_of(imported("Giải ngân", method)))


def test_no_rules_means_no_targets():
    assert [line["award"] for line in lines_of(imported("Giải ngân", PLAN, rules=False))] == ["core.graded"]


def test_a_bonus_inside_the_scale_is_earned_case_by_case():
    result = imported("Sáng kiến", "Mỗi sáng kiến cộng 6 điểm, tối đa 20 điểm", "Điểm thưởng")

    assert [total(result, f"unit,1,2,II\na,{count},0,0".encode(), {}) for count in (0, 2, 4)] == [0, 12, 20]
    assert not any(row.questions for row in result.rows)


@pytest.mark.parametrize(
    ("method", "title"),
    [
        ("Mỗi báo cáo trễ hạn trừ 1 điểm", "Số báo cáo trễ hạn"),
        ("Vắng 01 buổi bị trừ 2 điểm", "Số trường hợp: Vắng 01 buổi"),
        ("Chậm mỗi ngày trừ 5 điểm, trừ tối đa 10 điểm", "Số trường hợp: Chậm mỗi ngày"),
        ("không gửi báo cáo trừ 3 điểm/lần", "Số lần: không gửi báo cáo"),
        ("Trừ 5 điểm/trường hợp, tối đa 10 điểm", "Kỷ luật: số trường hợp"),
        ("Mỗi vụ trừ 1 điểm nếu bị khởi tố", "Số vụ bị khởi tố"),
        ("Nộp chậm: trừ 3 điểm", "Số trường hợp: Nộp chậm"),
        ("Mỗi lần hỏng thiết bị trừ 3 điểm", "Số lần hỏng thiết bị"),
    ],
)
def test_a_count_is_named_for_what_is_counted(method, title):
    assert title == imported("Kỷ luật", method).definition()["measures"]["1-1"]["title"]


def test_nobody_is_left_after_the_rest():
    (line,) = lines_of(imported("Chỉ số", "Nhóm đầu: 20 điểm; còn lại: 12 điểm"))

    assert line["with"]["levels"] == {"còn lại": 12, "Nhóm đầu": 20}


def test_an_exemption_in_a_title_is_asked():
    result = imported("Bán trú (không áp dụng với trường không có bán trú)", "")

    assert [row.row for row in result.rows if row.questions] == ["3"]
