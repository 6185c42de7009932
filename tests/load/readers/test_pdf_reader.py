"""A PDF gives the draft of the table that it displays, or says what it left out."""

from __future__ import annotations

import pytest
from tests.office.drafting.tables import as_docx
from tests.support import pdf

import covenant_rules as cr

WIDTHS = (40, 150, 60, 250)
# The rows are 22 points high, from 790 down; the columns begin at 50, 90, 240 and 300.
ROWS = [
    ("TT", "Nội dung", "Điểm", "Cách chấm"),
    ("1", "Gửi báo cáo", "20", "Mỗi lần chậm trừ 0,5 điểm"),
    ("2", "Dự họp", "30", "Mỗi lần vắng trừ 5 điểm"),
    ("", "Tổng cộng", "50", ""),
]


def changed(row, column, text):
    rows = [list(cells) for cells in ROWS]
    rows[row][column] = text
    return rows


def imported(rows=ROWS, **looks):
    return cr.import_table(pdf.document(rows, widths=WIDTHS, **looks))


def in_word(rows=ROWS):
    return cr.import_table(as_docx(rows)).definition()


def warnings_of(result):
    return [(one.code, one.values["stored"].en) for one in result.diagnostics]


@pytest.mark.parametrize("rotate", [0, 90, 180, 270])
@pytest.mark.parametrize(
    ("row", "column", "text", "struck"),
    [
        (1, 3, "Mỗi lần chậm trừ 0,~2~5 điểm", "2"),
        (2, 3, "~Không dự trừ 9 điểm.~\nMỗi lần vắng trừ 5 điểm", "Không dự trừ 9 điểm."),
        (2, 2, "~1~30", "1"),
    ],
)
def test_struck_text_is_left_out_however_the_page_lies(row, column, text, struck, rotate):
    result = imported(changed(row, column, text), rotate=rotate)
    (warning,) = result.diagnostics

    assert result.definition() == in_word()
    assert warnings_of(result) == [("W626", struck)]
    assert (warning.span.line, warning.span.column) == (row + 1, column + 1)


def test_underlined_text_is_read():
    result = imported(drawing="306 753 150 0.5 re f")

    assert (result.definition(), result.diagnostics) == (in_word(), ())


def test_a_line_that_runs_beyond_its_words_is_named():
    result = imported(drawing="400 757 100 0.5 re f")

    assert result.definition() == in_word()
    assert warnings_of(result) == [("W976", "0,5 điểm")]


@pytest.mark.parametrize(
    "matrix",
    ["3 3 -3 3 250 690", "1 0.2 -0.2 1 320 750", "3 0 0 3 320 748", "1.3 0 0 1.3 270 735", "0 1 -1 0 500 720"],
    ids=["diagonal", "slanted", "large", "over a border", "upwards"],
)  # fmt: skip
def test_a_stamp_is_no_part_of_the_table(matrix):
    result = imported(stamps=[("DỰ THẢO 2", matrix)])

    assert result.definition() == in_word()
    assert warnings_of(result) == [("W975", "DỰ THẢO 2")]


def test_a_header_is_read_upwards():
    result = imported([("^TT", "Nội dung", "^Điểm", "Cách chấm"), *ROWS[1:]])

    assert (result.definition(), result.diagnostics) == (in_word(), ())


@pytest.mark.parametrize("width", [100, 140], ids=["free", "touching the border"])
def test_a_box_in_a_cell_does_not_end_the_table(width):
    rows = changed(2, 3, "Chấm theo mức:")
    box = "".join(f"310 {y} 100 14 re 410 {y} {width} 14 re S\n" for y in (714, 700))
    words = {"Tốt": "315 717", "30 điểm": "415 717", "Khá": "315 703", "9 điểm": "415 703"}
    stamps = [(text, f"1 0 0 1 {place}") for text, place in words.items()]
    rows[2][1] = "Dự họp\n-\n-\n-"
    data = pdf.document(rows[:3], rows[3:], widths=WIDTHS, stamps=stamps, drawing=box)
    rows[2][3] = "Chấm theo mức:\nTốt: 30 điểm\nKhá: 9 điểm"
    rows[2][1] = "Dự họp - - -"

    assert cr.import_table(data).definition() == in_word(rows)


def test_words_beside_the_cells_are_named():
    result = imported(stamps=[("x 2", "1 0 0 1 560 754")])

    assert warnings_of(result) == [("W978", "x 2")]


def test_a_rule_below_the_table_is_named():
    result = imported(stamps=[("Nộp muộn trừ 2 điểm", "1 0 0 1 50 600")])

    assert [warning.code for warning in result.diagnostics] == ["W974"]


def test_a_pdf_without_borders_says_so():
    with pytest.raises(cr.CovenantError, match="E979"):
        imported([], title="1 Dự họp đầy đủ 4 điểm")
