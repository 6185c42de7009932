"""A rule above or below the table is named."""

from io import BytesIO

import pytest
from docx import Document

import covenant_rules as cr

ROWS = [("TT", "Nội dung", "Điểm chuẩn"), ("1", "Dự họp", "4"), ("2", "Gửi báo cáo", "6"), ("", "Tổng cộng", "10")]
RULES = [
    "Ghi chú: Đơn vị có cán bộ bị kỷ luật bị trừ 5 điểm vào tổng điểm.",
    "Mỗi sáng kiến được công nhận được cộng thêm 0,5đ.",
    "Đơn vị không đăng ký thi đua thì không được xét khen thưởng.",
    "Để xảy ra tham nhũng: hạ một bậc xếp loại.",
]
NO_RULES = ["BẢNG CHẤM ĐIỂM NĂM 2026", "Tổng cộng 10 điểm", "II. Điểm thưởng 5 điểm", "Nơi nhận: như trên"]


def imported(above=(), below=()):
    document = Document()
    for text in above:
        document.add_paragraph(text)
    table = document.add_table(len(ROWS), 3)
    for row, texts in zip(table.rows, ROWS, strict=True):
        for cell, text in zip(row.cells, texts, strict=True):
            cell.text = text
    for text in below:
        document.add_paragraph(text)
    stream = BytesIO()
    document.save(stream)
    return cr.import_table(stream.getvalue(), name="bang.docx")


def named(draft):
    return [warning.values["text"].vi for warning in draft.diagnostics if warning.code == "W974"]


@pytest.mark.parametrize("place", ["above", "below"])
def test_rules_around_a_word_table_are_quoted_and_other_text_is_not(place):
    draft = imported(**{place: [*NO_RULES, *RULES]})

    assert named(draft) == RULES
    assert draft.perfect_total == 10


CLASSES = ["Xếp loại:", "Loại A: từ 9 điểm trở lên", "Loại B: từ 7 đến dưới 9 điểm", "Loại C: dưới 7 điểm"]


def worksheet(*below):
    lines = [*(";".join(row) for row in ROWS), *below]
    return cr.import_table("\n".join(lines).encode())


def quoted(draft):
    return [(warning.code, warning.values["text"].vi) for warning in draft.diagnostics]


@pytest.mark.parametrize("cells", ["{};;", ";{};"])
@pytest.mark.parametrize("notes", [CLASSES, CLASSES[1:], ["XẾP LOẠI", *CLASSES[1:]], ["Ghi chú:", *CLASSES]])
def test_classes_under_the_total_of_a_worksheet_are_read_like_paragraphs_under_a_word_table(notes, cells):
    in_rows = worksheet(*map(cells.format, notes))
    in_word = imported(below=notes)

    criteria = in_rows.definition()["contents"][0]["criteria"]
    assert [each.keys() & {"wording", "review"} for each in criteria] == [set(), set()]
    assert in_rows.definition()["contents"][1:] == in_word.definition()["contents"][1:]
    assert quoted(in_rows) == quoted(in_word)


def test_bonuses_under_the_total_keep_their_heading():
    draft = worksheet(*(f";{line};" for line in CLASSES), ";Điểm thưởng;", "1;Có sáng kiến;2")

    assert (draft.perfect_total, draft.highest_total) == (10, 12)
    assert "Loại" not in draft.covenant


@pytest.mark.parametrize(
    "rows",
    [
        [";Tổng cộng;10", ";Điểm thưởng;", "1;Có sáng kiến;2", *(f";{line};" for line in CLASSES)],
        [f";{line};" for line in CLASSES],
        [";Tổng cộng;10", f"a);{CLASSES[1]};", f"b);{CLASSES[2]};", ";Tổng điểm tự chấm;"],
    ],
)
def test_classes_are_no_wording_wherever_the_table_ends(rows):
    lines = [*(";".join(row) for row in ROWS[:-1]), *rows]

    assert "Loại" not in cr.import_table("\n".join(lines).encode()).covenant


@pytest.mark.parametrize(
    "rows",
    [
        ["Điểm liệt", "Bị khởi tố thì không xếp loại"],
        ["Khuyến khích", "Sáng kiến: 2 điểm"],
        ["Chỉ số từ 90 điểm trở lên: 2 điểm"],
    ],
)
def test_other_words_under_the_total_stay_in_the_draft(rows):
    assert rows[-1] in worksheet(*(f";{row};" for row in rows)).covenant


def test_the_bound_of_a_class_is_no_award_of_points():
    classes = ["Loại A: tổng điểm đạt 9 điểm trở lên", "Loại B: tổng điểm đạt 7 điểm trở lên"]

    criteria = worksheet(*(f";{line};" for line in classes)).definition()["contents"][0]["criteria"]

    assert [each.keys() & {"wording", "review"} for each in criteria] == [set(), set()]


@pytest.mark.parametrize("total", [[], [";Tổng cộng;10"]])
def test_the_last_criterion_keeps_bands_that_go_by_a_class(total):
    bands = ["Chấm theo kết quả xếp loại:", "Từ 90 điểm trở lên đạt 6 điểm", "Dưới 90 điểm đạt 3 điểm"]
    lines = [*(";".join(row) for row in ROWS[:-1]), *(f";{line};" for line in bands), *total]

    assert "core.banded" in cr.import_table("\n".join(lines).encode()).covenant


def test_a_heading_with_a_range_is_no_class():
    assert worksheet(";Điểm thưởng (từ 1 đến 5 điểm);", "1;Có sáng kiến;2", "2;Có mô hình;3").highest_total == 15


def test_a_heading_after_a_subtotal_keeps_its_rows():
    table = "TT;Nội dung;Điểm\n;Chuyên môn (10 điểm);\n1;Dự họp;4\n2;Báo cáo;6\n;Cộng;10\n"
    table += ";Đoàn thể (5 điểm);\n1;Công đoàn;2\n2;Thanh niên;3"

    assert cr.import_table(table.encode()).perfect_total == 15


def test_a_rule_above_the_header_of_a_worksheet_is_quoted():
    lines = [f"{RULES[0]};;", *(";".join(row) for row in ROWS)]

    assert named(cr.import_table("\n".join(lines).encode())) == RULES[:1]


@pytest.mark.parametrize("place", ["above", "below"])
@pytest.mark.parametrize(
    "paragraph",
    [
        "Chỉ tiêu nào không được giao thì số điểm đó chia đều cho các chỉ tiêu còn lại.",
        "Điểm của từng chỉ tiêu xác định theo mức độ hoàn thành kế hoạch năm.",
        "Đơn vị dẫn đầu nhận 50 điểm, các đơn vị sau giảm dần 2 điểm.",
        "Thiếu hồ sơ minh chứng sẽ mất điểm của tiêu chí ấy.",
        "Điểm được làm tròn đến một chữ số thập phân.",
        "Các xã miền núi được ưu tiên 15 điểm.",
        "Xuất sắc 10 điểm; trung bình 5 điểm.",
        "Kết quả thấp hơn kế hoạch bao nhiêu thì điểm giảm bấy nhiêu.",
        "Báo cáo sai sự thật thì hủy điểm của nội dung đó.",
        "Từ 900 điểm trở lên: Hoàn thành xuất sắc.",
    ],
)
def test_a_rule_in_unknown_words_is_quoted_and_makes_no_criterion(paragraph, place):
    others = [
        *NO_RULES,
        "Các đơn vị tự chấm điểm và gửi về Cụm trưởng.",
        "Tổng số điểm: 10 điểm",
        "Bảng chấm điểm thi đua năm 2026",
    ]
    draft = imported(**{place: [*others, paragraph]})

    assert [warning.values["text"].vi for warning in draft.diagnostics if warning.code == "W988"] == [paragraph]
    assert [len(content["criteria"]) for content in draft.definition()["contents"]] == [2]
