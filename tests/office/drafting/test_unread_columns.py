"""A column of rules is read or named, whatever its header. The tables are made up."""

import pytest
from tests.load.rule_text.worded import totals
from tests.office.drafting.tables import as_csv

import covenant_rules as cr

RULES = ["Mỗi báo cáo chậm trừ 2 điểm", "Mỗi lần vắng trừ 1 điểm"]
TARGETS = ["Đạt chỉ tiêu: đủ điểm; không đạt thì tính theo tỷ lệ", "Tính điểm theo tỷ lệ hoàn thành"]
HEADERS = ["Căn cứ chấm điểm", "Quy tắc chấm điểm", "Cơ sở đánh giá", "Thuyết minh", "Cách chấm"]


def imported(header, cells, position=3):
    rows = [["STT", "Tiêu chí", "Điểm chuẩn"], ["1", "Báo cáo", "10"], ["2", "Hội họp", "10"]]
    for row, cell in zip(rows, [header, *cells], strict=True):
        row.insert(position, cell)
    return cr.import_table(as_csv(rows))


def named(draft):
    return [one.values["column"].vi for one in draft.diagnostics if one.code == "W960"]


@pytest.mark.parametrize("cells", [RULES, TARGETS])
@pytest.mark.parametrize("position", [1, 2, 3])
@pytest.mark.parametrize("header", HEADERS)
def test_the_words_reach_the_covenant(header, position, cells):
    covenant = str(imported(header, cells, position).definition())

    assert [cell for cell in cells if cell not in covenant] == []


@pytest.mark.parametrize(("header", "position"), [("Căn cứ chấm điểm", 3), ("Cách chấm", 1)])
def test_an_unread_column_is_named_and_gives_no_rule(header, position):
    draft = imported(header, RULES, position)

    assert named(draft) == [header]
    assert "penalty" not in str(draft.definition())


def test_the_advised_header_is_read():
    draft = imported("Cách chấm", RULES)

    assert named(draft) == []
    assert totals(draft.definition(), [(1, 3)]) == [15]


def test_remarks_without_points_are_not_named():
    assert named(imported("Đơn vị tự đánh giá", ["Đã nộp đủ", "Dự đầy đủ"])) == []


def test_classes_under_the_total_do_not_make_scores_a_column_of_rules():
    rows = [
        ["STT", "Tiêu chí", "Điểm chuẩn", "Điểm tự chấm"],
        ["1", "Báo cáo", "60", "55"],
        ["2", "Hội họp", "40", "38"],
        ["", "Tổng cộng", "100", "93"],
        ["", "Tự xếp loại", "", "Xuất sắc: từ 90 điểm trở lên"],
    ]

    draft = cr.import_table(as_csv(rows))

    assert [row.questions for row in draft.rows if row.row in ("2", "3")] == [(), ()]


ENGLISH = ["Deduct 2 points for each late report", "Full points if nobody was absent"]


@pytest.mark.parametrize("position", [2, 3])
@pytest.mark.parametrize("header", ["How it is scored", "Scoring method"])
def test_a_table_without_any_rule_names_its_skipped_column_and_prints_its_words(header, position):
    draft = imported(header, ENGLISH, position)
    bloc = cr.load(draft.covenant.encode(), registrations=draft.registrations.encode())
    rows = [row for page in cr.questions(bloc, "don-vi-1") for row in page.rows if row.kind == "criterion"]

    assert [(one.code, one.values["column"].en) for one in draft.diagnostics] == [("W996", header)]
    assert [words in row.how for words, row in zip(ENGLISH, rows, strict=True)] == [True, True]
    assert (bloc.covenant.unconfirmed, bloc.warnings) == ((), ())


@pytest.mark.parametrize("header", ["Self-assessment", "Giải trình", "Đơn vị phụ trách"])
def test_a_column_that_is_known_to_hold_something_else_is_not_printed(header):
    draft = imported(header, ["Văn phòng", "Thanh tra"])
    assert "Văn phòng" not in str(draft.definition())
    assert draft.diagnostics == ()
