"""A criterion says which documents to hand in: they are imported, kept and printed, and change nothing else.

The tables are made up, and the expected texts are model-labelled.
"""

from __future__ import annotations

import io

import docx
import openpyxl
import pytest
from tests.office.drafting.tables import as_csv, as_docx, rows_of

import covenant_rules as cr
from covenant_rules._office.xlsx.covenant import bloc_workbook

HEAD = "TT|Nội dung|Điểm chuẩn|Tự chấm|Tài liệu kiểm chứng\n"
UNITS = [{"unit": "xa-a", "title": "Xã A"}]
LONG = "Kế hoạch có ký số, biên bản họp và báo cáo kết quả của cả bốn quý trong năm"
ODD_TEXTS = [
    "=SUM(A1:A2)",
    "- Sổ văn bản đi.\n- 04 báo cáo quý.",
    "<b>Ảnh</b> & {{ title }} {% if x %} {}",
    "1,50",
    "có",
    "[Mẫu 01]: bản chính # đã ký",
    "Quyết định ngày 15/11/2025",
]


def criteria_of(node):
    for child in node.get("contents") or node["criteria"]:
        yield from criteria_of(child) if "criteria" in child else [child]


def imported_documents(drawing, write=as_docx):
    covenant = cr.import_table(write(rows_of(drawing))).definition()
    return [criterion.get("documents") for criterion in criteria_of(covenant)]


def covenant_with(*documents):
    table = "TT|Nội dung|Điểm|Cách chấm\n1|Báo cáo|40|Mỗi báo cáo chậm trừ 2 điểm\n2|Kế hoạch|60|"
    covenant = cr.import_table(as_csv(rows_of(table))).definition() | {"edition": "2025"}
    reports = next(criteria_of(covenant))
    reports["review"] = {"confirmed": reports["review"]["read"]}
    for criterion, text in zip(criteria_of(covenant), documents, strict=False):
        criterion["documents"] = text
    return covenant


def documents_in(bloc):
    return [criterion.documents for criterion in bloc.covenant.criteria]


def signed_cells(bloc, language="vi"):
    paper = cr.papers(cr.score(bloc), language=language, warnings=[])["giao-uoc.docx"]
    return [cell.text for table in docx.Document(io.BytesIO(paper)).tables for row in table.rows for cell in row.cells]


@pytest.mark.parametrize(
    ("header", "expected"),
    [
        ("Tài liệu kiểm chứng¶(số, ngày ban hành)", "Biên bản"),
        ("CÁC MINH CHỨNG", "Biên bản"),
        ("Hồ sơ chứng minh", "Biên bản"),
        ("Documents to hand in", "Biên bản"),
        ("Ghi chú", None),
        ("Tài liệu tham khảo", None),
        ("Nguồn kiểm chứng", "Biên bản"),
        ("Kết quả và tài liệu kiểm chứng", "Biên bản"),
        ("Người kiểm chứng", None),
        ("Cơ quan thẩm định, kiểm chứng", None),
        ("Đơn vị cung cấp minh chứng", None),
        ("Thời hạn nộp minh chứng", None),
        ("Kết quả kiểm chứng", None),
        ("Có minh chứng (có/không)", None),
    ],
)
@pytest.mark.parametrize(
    "drawing",
    [
        "TT|Nội dung|Điểm|{}\n1|Dự họp|4|Biên bản\n2|Báo cáo|6|-",
        "TT|Nội dung|{}|Điểm\n1|Dự họp|Biên bản|4\n2|Báo cáo|x|6",
    ],
)
def test_the_column_is_known_by_its_header(header, expected, drawing):
    assert imported_documents(drawing.format(header), as_csv) == [expected, None]


def test_a_header_above_the_column_may_name_who_fills_it():
    drawing = "TT|Nội dung|Điểm|Đơn vị tự chấm|<\n^|^|^|Điểm|Minh chứng\n1|Dự họp|4||Biên bản\n2|Báo cáo|6||"

    assert imported_documents(drawing) == ["Biên bản", None]


TABLES = {
    "a heading speaks for all under it": (
        "I|Chuyên môn|10||Báo cáo năm\n1|Dự họp|4||Biên bản\n2|Kế hoạch|6||\nII|Phong trào|5||\n1|Hội thi|5||Ảnh",
        ["Báo cáo năm\nBiên bản", "Báo cáo năm", "Ảnh"],
    ),
    "levels and further rows belong to their criterion": (
        "1|Kế hoạch|4||Bản chính\n|Đúng hạn|4||Sổ văn bản\n|Trễ hạn|2||Sổ văn bản\n||||Ảnh\n2|Dự họp|6||\n|Tổng cộng|10||Ký tên",
        ["Bản chính\nSổ văn bản\nẢnh", None],
    ),
    "a merged cell and a ditto repeat, and a blank does not": (
        "1|Dự họp|1||Biên bản\n2|Báo cáo|2||^\n3|Kế hoạch|3||Như trên, kèm ảnh\n4|Hội thi|4||",
        ["Biên bản", "Biên bản", "Biên bản, kèm ảnh", None],
    ),
    "a scored row holds a unit's own evidence": (
        "1|Dự họp|1|0|Biên bản số 3\n2|Báo cáo|2||^\n3|Kế hoạch|3||Như trên\n4|Hội thi|4||Ảnh",
        [None, None, None, "Ảnh"],
    ),
    "so do the rows above and under a score": (
        "I|Chuyên môn|10||Báo cáo số 7\n1|Kế hoạch|4||Số 15\n|Đúng hạn|4|x|\n|Trễ hạn|2||\n2|Dự họp|6|5,5¶thiếu một buổi|\n||||Số 16",
        [None, None],
    ),
    "a rule is no document, nor is a ditto of it": (
        "1|Báo cáo|4||Mỗi báo cáo chậm trừ 2 điểm\n2|Dự họp|6||Như trên\n3|Kế hoạch|3||^\n4|Hội thi|4||Ảnh",
        [None, None, None, "Ảnh"],
    ),
    "nor is a rule in a further row or beside a longer title": (
        "1|Báo cáo¶(theo quý)|4||Sổ văn bản\n||||Không gửi trừ 4 điểm\n2|Dự họp¶(cả năm)|6||- Có: 6 điểm¶- Không: 0 điểm",
        ["Sổ văn bản", None],
    ),
    "a document may speak of other points": (
        "1|Lớp học|4||Danh sách học viên đạt từ 5 điểm trở lên\n2|Tiếp dân|6||Ảnh chụp 3 điểm tiếp công dân",
        ["Danh sách học viên đạt từ 5 điểm trở lên", "Ảnh chụp 3 điểm tiếp công dân"],
    ),
    "a document stays one with a remark on points in brackets": (
        "1|Trung tâm|4||Quyết định (không có trụ sở tối đa 3 điểm)\n2|Dự họp|6||Vắng trừ 1 điểm (mỗi buổi)",
        ["Quyết định (không có trụ sở tối đa 3 điểm)", None],
    ),
    "the sum of an empty form is no score": (
        "I|Chuyên môn|10|0|\n1|Dự họp|4||Biên bản\n2|Kế hoạch|6||Không cần",
        ["Biên bản", "Không cần"],
    ),
}


@pytest.mark.parametrize(("drawing", "expected"), TABLES.values(), ids=TABLES)
def test_each_cell_reaches_the_criteria_that_it_speaks_of(drawing, expected):
    assert imported_documents(HEAD + drawing) == expected


def test_a_column_of_rules_and_evidence_gives_only_its_documents():
    drawing = (
        "TT|Nội dung|Điểm|Cách chấm điểm và minh chứng\n1|Kế hoạch|4|Có (4 điểm); không (0 điểm)\n2|Dự họp|6|Biên bản"
    )

    assert imported_documents(drawing) == [None, "Biên bản"]


def test_a_section_beside_its_criteria_does_not_spread_the_first_ones_documents():
    drawing = "Lĩnh vực|Tiêu chí|Điểm|Minh chứng\nChuyên môn|Dự họp|4|Biên bản\n^|Kế hoạch|6|\nPhong trào|Hội thi|5|Ảnh\n^|Văn nghệ|5|"

    assert imported_documents(drawing) == ["Biên bản", None, "Ảnh", None]


def test_the_column_changes_no_rule_question_or_fingerprint():
    rows = rows_of(
        "TT|Nội dung|Điểm|Cách chấm|Minh chứng\n1|Báo cáo|4|Mỗi lần chậm trừ 1 điểm|Sổ văn bản\n2|Sáng kiến|6|Từ 1 đến 6 điểm|Quyết định"
    )
    with_column = cr.import_table(as_csv(rows))
    without = cr.import_table(as_csv([row[:-1] for row in rows]))
    covenant = with_column.definition()

    assert [criterion.pop("documents") for criterion in criteria_of(covenant)] == ["Sổ văn bản", "Quyết định"]
    assert covenant == without.definition()
    assert [one.message("en") for one in with_column.diagnostics] == [one.message("en") for one in without.diagnostics]


@pytest.mark.parametrize("text", ODD_TEXTS)
def test_any_text_is_kept_and_printed_as_it_is(text, tmp_path):
    bloc = cr.load(covenant_with(text), registrations=UNITS)
    workbook = bloc_workbook({"covenant.yaml": cr.definition(bloc)["covenant"]}, cr.Registry.of(), "en")
    cr.write_form(bloc, tmp_path / "form.xlsx", unit="xa-a")
    form_cells = [cell for sheet in openpyxl.load_workbook(tmp_path / "form.xlsx") for row in sheet for cell in row]
    printed = "Tài liệu kiểm chứng:" + ("\n" if "\n" in text else " ") + text

    assert documents_in(cr.load(workbook)) == [text, None]
    assert documents_in(cr.load(cr.next_year(bloc)["covenant"])) == [text, None]
    assert [cell.data_type for cell in form_cells if str(cell.value).endswith(printed)] == ["s"]
    assert sum(cell.endswith(printed) for cell in signed_cells(bloc)) == 1


@pytest.mark.parametrize(("language", "header"), [("vi", "Tài liệu kiểm chứng"), ("en", "Documents to hand in")])
def test_the_workbook_has_a_column_for_them(language, header):
    parts = {"covenant.yaml": cr.definition(cr.load(covenant_with("Biên bản")))["covenant"]}
    sheet = openpyxl.load_workbook(io.BytesIO(bloc_workbook(parts, cr.Registry.of(), language))).worksheets[0]
    (column,) = [cells for cells in sheet.iter_cols(values_only=True) if cells[1] == header]

    assert [text for text in column[2:] if text] == ["Biên bản"]


def test_the_covenant_prints_a_long_shared_list_once_and_the_form_on_each_row():
    bloc = cr.load(covenant_with(LONG, LONG), registrations=UNITS)
    signed = [cell.rpartition("\n")[2] for cell in signed_cells(bloc) if "kiểm chứng" in cell]
    rows = [row for page in cr.questions(bloc, "xa-a", language="en") for row in page.rows if row.kind == "criterion"]

    assert signed == [f"Tài liệu kiểm chứng: {LONG}", "Tài liệu kiểm chứng: như mục 1"]
    assert [row.how.endswith(f"Documents to hand in: {LONG}") for row in rows] == [True, True]


def test_an_edit_refuses_no_filled_form_and_lapses_no_review(tmp_path):
    before = cr.load(covenant_with("Biên bản"), registrations=UNITS)
    cr.write_form(before, tmp_path / "form.xlsx", unit="xa-a")
    book = openpyxl.load_workbook(tmp_path / "form.xlsx")
    asked = [row for row in book.worksheets[0] if row[-1].value in before.covenant.measures]
    for row, value in zip(asked, (3, 50), strict=True):
        row[5].value = value
    book.save(tmp_path / "form.xlsx")

    after = cr.load(covenant_with("Sổ văn bản", "Ảnh"), registrations=UNITS, reports=tmp_path / "form.xlsx")

    assert cr.score(after)["xa-a"].card.unrounded.exact == 40 - 3 * 2 + 50
    assert [warning.code for warning in after.warnings] == [warning.code for warning in before.warnings]
    assert after.covenant.unconfirmed == ()


def test_a_copy_takes_the_rule_but_not_the_documents():
    covenant = covenant_with("Biên bản")
    criteria = covenant["contents"][0]["criteria"]
    copy = {"title": "Báo cáo quý", "points": 40, "like": "1"}
    criteria += [{"id": "3", **copy}, {"id": "4", **copy, "documents": "Ảnh"}]

    assert documents_in(cr.load(covenant)) == ["Biên bản", None, None, "Ảnh"]


def test_a_typed_rule_leaves_them_alone():
    covenant = cr.apply_wording(covenant_with("Biên bản"), "1", "Có: 40 điểm; không: 0 điểm")

    assert documents_in(cr.load(covenant)) == ["Biên bản", None]


def test_ready_criteria_and_slots_have_their_own():
    ready = {"use": "police.clearance", "with_": {"target": 75}}
    criteria = [
        cr.Criterion("1", "Phá án", 10, **ready, documents="Biểu thống kê"),
        cr.Criterion("2", "Phá án lần nữa", 10, **ready),
        cr.Criterion(
            "3", "Chỉ tiêu riêng", 10, registered=cr.model.Slot(unfilled="pending"), documents="Quyết định giao"
        ),
    ]
    units = [UNITS[0] | {"slots": {"3": {"use": "police.clearance", "with": {"target": 80}}}}]
    bloc = cr.load(cr.covenant_of("Khối", criteria), registrations=units)
    rows = [row for page in cr.questions(bloc, "xa-a") for row in page.rows if row.kind == "criterion"]

    assert [row.how.partition("Tài liệu kiểm chứng: ")[2] for row in rows] == ["Biểu thống kê", "", "Quyết định giao"]


def test_documents_before_the_points_do_not_become_the_titles():
    table = "Tài liệu kiểm chứng|Cách chấm|Điểm chuẩn|Nội dung\nBiên bản họp|Mỗi lần vắng trừ 2 điểm|20|Dự họp khối"
    draft = cr.import_table(as_csv(rows_of(table)))

    (criterion,) = criteria_of(draft.definition())
    assert (criterion["title"], criterion["documents"]) == ("Dự họp khối", "Biên bản họp")
    assert [row.rule for row in draft.rows] == ["read"]


@pytest.mark.parametrize("header", ["Nội dung nhận xét, đánh giá", "Chỉ tiêu theo dõi", "Tiêu chí và minh chứng"])
def test_titles_under_a_header_that_mentions_remarks_stay_the_titles(header):
    table = f"TT|{header}|Điểm chuẩn|Tiêu chí chấm điểm\n1|Dự họp khối|20|Mỗi lần vắng trừ 2 điểm"

    assert [row.title for row in cr.import_table(as_csv(rows_of(table))).rows] == ["Dự họp khối"]
