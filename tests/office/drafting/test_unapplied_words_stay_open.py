"""Whatever `import` does not apply stays open, and stands in the covenant to sign."""

import re
from fractions import Fraction
from io import BytesIO

import openpyxl
import pytest
from docx import Document
from tests.load.rule_review.review_worksheet import Workbook
from tests.load.rule_text.drawn_rules import CORE
from tests.load.rule_text.worded import imported, totals
from tests.office.drafting.tables import as_docx, rows_of
from tests.support.refusals import load_as_read
from tests.support.shared import shared_file

import covenant_rules as cr
from covenant_rules._engine.compiled.titles import content_number
from covenant_rules._load.rule_text.open_rules import NO_RULES
from covenant_rules._load.rule_text.typed import scored_criteria
from covenant_rules._load.scoring_tables.words import number
from covenant_rules._office.xlsx.covenant import bloc_workbook
from covenant_rules._office.xlsx.form import form

HEAD = "TT|Nội dung|Điểm chuẩn|Cách chấm\n"
PLAIN = "1|Đoàn kết|20|\n2|Báo cáo|10|\n"
REAL = [
    "da-nang.xlsx", "hai-phong.docx", "lam-dong.docx", "nd335.docx", "ngan-hang.docx", "nghia-lam.xlsx", "ptit.docx",
    "so-tay.docx", "tien-giang-bang-diem.docx", "tphcm.docx",
]  # fmt: skip


def draft_of(rows, below="", head=HEAD):
    return cr.import_table(as_docx(rows_of(head + rows), below), name="bang.docx")


def bloc_of(draft):
    covenant = draft.definition()
    units = {"covenant": covenant["covenant"], "units": [{"unit": "a", "title": "A"}]}
    return cr.load(covenant, registry=CORE, registrations=units)


def open_titles(draft):
    return [criterion.title.vi for criterion in bloc_of(draft).covenant.criteria if criterion.caution]


def filled_total(tmp_path, covenant, rows):
    path = tmp_path / "a.docx"
    path.write_bytes(as_docx(rows_of("TT|Nội dung|Điểm chuẩn|Tự chấm\n" + rows)))
    return cr.score(load_as_read(covenant, registry=CORE, reports=path))["a"].total


def signed_paper(bloc):
    document = Document(BytesIO(cr.papers(cr.score(bloc))["giao-uoc.docx"]))
    return letters(" ".join(node.text or "" for node in document.element.iter() if node.tag.endswith("}t")))


def letters(text):
    return "".join(re.findall(r"\w", text.casefold()))


def questions(covenant):
    return [measure["title"] for measure in covenant["measures"].values()]


@pytest.mark.slow
@pytest.mark.parametrize("name", REAL)
def test_each_doubt_about_a_real_table_is_open_where_it_applies_and_its_row_is_printed(name):
    draft = cr.import_table(shared_file(f"tables/{name}"))
    bloc = bloc_of(draft)
    criteria = {criterion["id"]: criterion for criterion in scored_criteria(draft.definition()["contents"])}
    doubted = [row for row in draft.rows if row.questions]

    with_rules = {one.id for one in bloc.covenant.criteria if any(line.rule.id not in NO_RULES for line in one.lines)}
    assert set(bloc.covenant.unconfirmed) >= with_rules
    paper = signed_paper(bloc) if doubted else ""
    for row in doubted:
        assert row.marks, row
        for marked in row.marks:
            assert bloc.covenant.nodes[marked].caution is not None
            assert all(question.vi in criteria[marked]["review"]["open"]["vi"] for question in row.questions)
        assert row.role == "total" or letters(row.title) in paper, row


@pytest.mark.parametrize(
    ("words", "answers", "total"),
    [
        ("Đơn vị có cán bộ bị kỷ luật trừ 5 điểm vào tổng điểm.", [5], 25),
        (
            "Mỗi sáng kiến được cấp tỉnh công nhận trong năm thi đua thì đơn vị được cộng thêm 0,5 điểm vào tổng điểm.",
            [2],
            32,
        ),
        ("Gửi sớm cộng 1 điểm, gửi muộn trừ 3 điểm.", [1, 3], 28),
        ("Để xảy ra tham nhũng: hạ một bậc xếp loại.", [], 30),
        ("Tổng điểm thưởng không quá 10 điểm.", [], 30),
    ],
)
def test_a_rule_under_the_table_is_an_open_criterion(words, answers, total):
    draft = draft_of(PLAIN, words)
    bloc = bloc_of(draft)

    assert [bool(criterion.caution) for criterion in bloc.covenant.criteria] == [False, False, True]
    assert "W905" not in {warning.code for warning in bloc.warnings}
    assert totals(draft.definition(), [[20, 10, *answers]]) == [total]
    assert letters(words) in signed_paper(bloc)


@pytest.mark.parametrize(
    ("rows", "total"),
    [
        ("1|Đoàn kết|20|\n2|Hỗ trợ khối|2 điểm/lần¶Không quá 10 điểm|\n3|Báo cáo|10|", 34),
        ("|Đoàn kết|20|\n|Hỗ trợ khối|2 điểm/lần¶Không quá 10 điểm|\n|Báo cáo|10|", 34),
        ("1|Đoàn kết|20|\n2|Hỗ trợ khối|Theo thực tế|\n3|Báo cáo|10|", 34),
        ("1|Đoàn kết|20|\n2|Hỗ trợ khối|Trừ tùy mức độ|\n3|Báo cáo|10|", 26),
    ],
)
def test_a_row_whose_points_are_words_is_entered_by_a_person(rows, total):
    draft = draft_of(rows)

    assert open_titles(draft) == ["Hỗ trợ khối"]
    assert totals(draft.definition(), [[20, 4, 10]]) == [total]


@pytest.mark.parametrize(
    "heading",
    [
        "II|Chính trị (Vi phạm tiêu chí nào thì trừ hết điểm tiêu chí đó)|10|",
        "II|Chính trị|10|Xã đảo thì điểm nhân đôi",
        "II|Chính trị. Mỗi báo cáo chậm trừ hai điểm|10|",
        "II|Chính trị (nộp chậm bị trừ một điểm)|10|",
    ],
)
def test_the_rule_of_a_heading_marks_all_that_stands_under_it(heading):
    under = "1|Phân công|6|\n2|Học tập|4|\n2.1|Nghị quyết|3|\n2.2|Pháp luật|1|"
    draft = draft_of(f"I|Chuyên môn|20|\n1|Kế hoạch|20|\n{heading}\n{under}\nIII|Khác|5|\n1|Văn nghệ|5|")

    assert open_titles(draft) == ["Phân công", "Nghị quyết", "Pháp luật"]


@pytest.mark.parametrize("title", ["Báo cáo. Mỗi báo cáo chậm trừ hai điểm", "Báo cáo (nộp chậm bị trừ một điểm)"])
def test_points_that_a_title_spells_out_are_marked(title):
    draft = draft_of(f"I|Chuyên môn|30|\n1|{title}|20|\n2|Kế hoạch|10|")

    (marked,) = open_titles(draft)
    assert marked.startswith("Báo cáo")


def test_an_exclusion_under_the_total_has_a_row_of_its_own():
    words = "Đơn vị vi phạm pháp luật không được xét thi đua"

    assert open_titles(draft_of(f"{PLAIN}|Tổng cộng|30|\n|{words}||")) == [words]


def test_a_column_that_is_not_read_marks_the_rows_that_fill_it():
    draft = draft_of("1|Y tế|10|2\n2|Thuế|10|\n3|Học|10|3", head="TT|Nội dung|Điểm|Hệ số\n")

    assert open_titles(draft) == ["Y tế", "Học"]


def test_unused_rows_with_points_are_open_and_printed():
    draft = draft_of(f"{PLAIN}|Tổng cộng|30|\n3|Loại xuất sắc|27|")

    assert draft.perfect_total == 30
    assert len(open_titles(draft)) == 1
    assert letters("Loại xuất sắc [27 điểm]") in signed_paper(bloc_of(draft))


@pytest.mark.parametrize("unit", [" (triệu đồng)", " (ĐVT: tỷ đồng)", ", đơn vị tính: ha"])
@pytest.mark.parametrize(
    "words", ["Đạt 100% kế hoạch: 40 điểm; cứ giảm 1% trừ 1 điểm", "Từ 90% kế hoạch trở lên: 40 điểm; dưới 90%: 0 điểm"]
)
def test_a_question_for_a_per_cent_of_the_plan_names_no_other_unit_and_takes_more_than_all(unit, words):
    covenant = draft_of(f"1|Kết quả thu{unit}|40|{words}").definition()

    assert questions(covenant)[0].removesuffix(", so với kế hoạch") == "Kết quả thu"
    assert totals(covenant, [[104]]) == [40]


@pytest.mark.parametrize(
    ("reading", "highest"),
    [
        ("cứ thấp hơn 100% đủ 5% thì trừ 1 điểm", "1000"),
        ("đạt 100% thì được 10 điểm, chưa đạt thì tính theo tỷ lệ", "1000"),
        ("từ 100% trở lên được 10 điểm; còn lại được 0 điểm", "1000"),
        ("từ 95% trở lên được 10 điểm; còn lại được 0 điểm", "100"),
        ("từ 90% đến 100% được 10 điểm; còn lại được 0 điểm", "100"),  # 104 would get nothing
        ("được 10 điểm nhân với tỷ lệ phần trăm", "100"),
    ],
)
def test_a_typed_per_cent_may_pass_100_where_its_rule_says_what_follows(reading, highest):
    covenant = cr.apply_wording(imported("10", "").definition(), "1", f"Hỏi “Giải ngân”: {reading}.")

    assert [measure["high"] for measure in covenant["measures"].values()] == [highest]
    assert totals(covenant, [[highest]]) == [10]


def test_an_amount_alone_is_asked_by_the_title_of_its_row():
    draft = draft_of("I|Nhiệm vụ|20|\n1|Đoàn kết|20|\nII|Điểm cộng||\n1|Được biểu dương||Cộng 02 điểm.")

    assert questions(draft.definition()) == ["Đoàn kết", "Được biểu dương"]


def test_a_rule_that_is_stated_twice_is_marked():
    draft = draft_of("1|Tài sản (Mỗi vi phạm trừ 1 điểm)¶- Kiểm kê đúng hạn. (Mỗi vi phạm trừ 1 điểm)|10|")

    assert any("hỏi hai lần" in question.vi for row in draft.rows for question in row.questions)


@pytest.mark.parametrize(("cell", "points"), [("0,125", "1/8"), ("- 0.25", "1/4"), ("1/2", "1/2"), ("1,125", None)])
def test_a_cell_is_read_like_a_number_in_a_sentence(cell, points):
    assert number(cell) == (points and Fraction(points))


@pytest.mark.bulk
def test_unused_words_of_a_correction_survive_its_confirmation(tmp_path):
    book = Workbook.imported(tmp_path, [("Kỷ luật", "10", "Hội đồng xem xét theo mức độ")])
    words = "Bị nhắc nhở trừ 2 điểm, bị phê bình trừ 5 điểm (chỉ trừ theo mức cao nhất)"
    book.review("1", correction=words, state="Đã xác nhận")
    assert {"W906", "W965"} <= {warning.code for warning in book.load().warnings}

    book.refresh()
    assert "mức cao nhất" in book.shown("1")["state"]


@pytest.mark.slow
def test_a_confirmation_outweighs_a_guess_until_the_rule_changes(tmp_path):
    title = "Điều lệnh (bài kiểm tra tối đa là 50 điểm)\n- Loại giỏi: không trừ điểm.\n- Không đạt: trừ hết điểm chuẩn."
    book = Workbook.imported(tmp_path, [(title, "4", "")])
    reading = "Hỏi “Xếp loại”: chọn một mức: “Giỏi” trừ 0 điểm; “Khá” trừ 1,5 điểm; “Không đạt” trừ 4 điểm."
    book.review("1", correction=reading, state="Đã xác nhận")
    assert "W905" in book.warnings()

    book.refresh()
    book.review("1", state="Đã xác nhận")
    book.refresh()
    assert book.warnings() == {}

    book.review("1", correction=reading.replace("1,5", "3"))
    assert "W905" in book.warnings()


def test_a_typed_rule_takes_the_whole_place_of_a_ready_criterion():
    covenant = imported("20", "").definition()
    (criterion,) = scored_criteria(covenant["contents"])
    del criterion["lines"], covenant["measures"]
    criterion |= {"use": "police.clearance", "with": {"target": 75}}

    assert totals(cr.apply_wording(covenant, "1", "Mỗi trường hợp trừ 2 điểm"), [[3]]) == [14]
    del criterion["title"]
    with pytest.raises(cr.SpecError, match="no title of its own"):
        cr.apply_wording(covenant, "1", "Mỗi trường hợp trừ 2 điểm")


@pytest.mark.bulk
def test_a_section_without_rows_has_its_own_number_on_a_form_that_is_read_back(tmp_path):
    draft = draft_of("A|Chung|20|\n1|Đoàn kết|20|\nB|Chuyên môn|10|\n2|Báo cáo|10|\nC|Sáng kiến|5|")
    bloc = bloc_of(draft)
    path = tmp_path / "a.xlsx"
    path.write_bytes(form(bloc, unit="a"))
    rows = [row for page in openpyxl.load_workbook(path) for row in page.values]

    assert {row[0] for row in rows if row[1] == "Sáng kiến" and row[0]} == {"C"}
    assert [content_number(bloc.covenant, content.id) for content in bloc.covenant.contents] == ["A", "B", "C"]
    units = {"covenant": "bang", "units": [{"unit": "a", "title": "A"}]}
    problems = cr.check(draft.definition(), registry=CORE, registrations=units, reports=path)
    assert [problem.code for problem in problems if problem.code.startswith("E")] == []


@pytest.mark.parametrize("method", ["(a+b+c)/3", "Tính theo (a + b + c) : 3", "(A+B)/2"])
def test_a_formula_of_letters_stays_open_without_the_word_for_a_formula(method):
    assert open_titles(draft_of(f"{PLAIN}3|Dự họp|10|{method}\n")) == ["Dự họp"]


@pytest.mark.parametrize("place", ["method", "under the title", "sub-rows", "notes"])
@pytest.mark.parametrize(
    "words",
    [
        "Không áp dụng đối với cấp xã",
        "Không đánh giá đối với cấp xã",
        "Chỉ áp dụng cho UBND cấp huyện",
        "Cấp xã không áp dụng",
    ],
)
def test_words_that_leave_units_out_stay_open_and_the_rule_holds_for_the_others(words, place):
    draft = imported("2", f"Tỷ lệ x 2. {words}", place)
    (criterion,) = scored_criteria(draft.definition()["contents"])

    assert [row.rule for row in draft.rows if row.rule] == ["left"]
    assert "may not apply to a unit" in criterion["review"]["open"]["en"]
    assert totals(draft.definition(), [[50]]) == [1]


@pytest.mark.parametrize(
    "rows",
    [
        "I|Chung|10|\n1|Dự họp|10|Không đánh giá đối với cấp xã",
        "I|Chung (không đánh giá đối với cấp xã)|10|\n1|Dự họp|10|",
        "I|Chung|10|Không đánh giá đối với cấp xã\n1|Dự họp|10|",
    ],
    ids=["criterion", "title of a heading", "beside a heading"],
)
@pytest.mark.parametrize("column", ["Cách chấm", "Ghi chú"])
def test_words_that_leave_units_out_stay_open_without_a_rule(rows, column):
    draft = draft_of(f"{rows}\nII|Khác|5|\n1|Văn nghệ|5|", head=f"TT|Nội dung|Điểm|{column}\n")

    assert open_titles(draft) == ["Dự họp"]


@pytest.mark.parametrize("cases", ["các trường hợp đã rút", "tỷ lệ dưới 1%"])
def test_words_that_leave_cases_out_exempt_no_unit(cases):
    draft = imported("2", f"Tỷ lệ x 2. Không áp dụng đối với {cases}")

    assert not any("may not apply" in question.en for row in draft.rows for question in row.questions)


@pytest.mark.parametrize(
    ("words", "marked"),
    [
        ("Chấm theo tỷ lệ hoàn thành", ["Việc một", "Việc hai"]),
        ("Tính điểm theo tỷ lệ giải ngân", ["Việc một", "Việc hai"]),
        ("Theo báo cáo của đơn vị", []),
    ],
)
def test_the_method_beside_a_heading_is_printed_and_its_rule_stays_open(words, marked):
    draft = draft_of(f"I|Nhóm A|20|{words}\n1|Việc một|10|\n2|Việc hai|10|\nII|Khác|5|\n1|Văn nghệ|5|")

    assert open_titles(draft) == marked
    assert letters(words) in signed_paper(bloc_of(draft))
    assert totals(draft.definition(), [[7, 8, 5]]) == [20]


def test_a_hidden_row_of_a_worksheet_is_read_and_named():
    book = openpyxl.Workbook()
    for row in rows_of(HEAD + PLAIN):
        book.active.append(row)
    book.active.row_dimensions[3].hidden = True
    stream = BytesIO()
    book.save(stream)
    draft = cr.import_table(stream.getvalue(), name="bang.xlsx")

    assert draft.perfect_total == 30
    assert [one.values["rows"].en for one in draft.diagnostics if one.code == "W954"] == ["3"]


REPORTS = "1|Điểm trừ về báo cáo|{}|\na|Báo cáo chậm|8|8\nb|Báo cáo sai|12|6\n"
MEETINGS = "2|Điểm trừ về hội họp|10|\na|Đi muộn|4|4\nb|Vắng họp|6|0\n"
NESTED = (REPORTS.format(20) + MEETINGS).replace("1|Điểm trừ v", "1.1|V").replace("2|Điểm trừ v", "1.2|V")


@pytest.mark.parametrize(
    ("lists", "lost", "is_open"),
    [
        (REPORTS.format(20) + MEETINGS, 18, False),
        (REPORTS.format(13) + MEETINGS, 18, True),
        (REPORTS.format(13), 13, False),
        ("1|Điểm trừ|15|\n" + NESTED, 15, False),
        (REPORTS.format(13) + "2|Điểm thưởng|2|\na|Sáng kiến|2|\n", 13, False),
    ],
    ids=["sums", "a real cap", "one list", "a cap above both", "beside bonuses"],
)
def test_no_list_of_penalties_caps_another(tmp_path, lists, lost, is_open):
    rows = f"I|Nhiệm vụ|70|70\nII|Kỷ luật|30|\n{lists}"
    draft = draft_of(rows, head="TT|Nội dung|Điểm chuẩn|Tự chấm\n")

    assert filled_total(tmp_path, draft.definition(), rows) == 100 - lost
    assert open_titles(draft) == ["Kỷ luật"] * is_open


@pytest.mark.parametrize(
    "rows",
    [
        "-|Mỗi báo cáo chậm trừ 1 điểm||\n" + MEETINGS,
        "1|Điểm trừ về báo cáo|3|\na|Mỗi báo cáo chậm|1|\nb|Mỗi báo cáo sai|2|\n" + MEETINGS,
    ],
)
def test_no_list_caps_penalties_for_each_case(rows):
    draft = draft_of(f"I|Nhiệm vụ|70|\nII|Kỷ luật|30|\n{rows}", head="TT|Nội dung|Điểm chuẩn|Tự chấm\n")

    assert not any("penalty" in dict(criterion.limits) for criterion in bloc_of(draft).covenant.criteria)
    assert open_titles(draft) == ["Kỷ luật"]


def marks(rows, head="TT|Nội dung|Điểm chuẩn\n"):
    return " ".join(question.en for row in draft_of(rows, head=head).rows for question in row.questions)


IN_CELLS = "a|Mỗi báo cáo chậm|-1\nb|Mỗi lần vắng|-2"
IN_WORDS = "a|Mỗi báo cáo chậm trừ 1 điểm|\nb|Mỗi lần vắng trừ 2 điểm|"
DASHED = "-|Mỗi báo cáo chậm|-1\n-|Mỗi lần vắng|-2"


@pytest.mark.parametrize(
    ("rows", "is_marked"),
    [
        (f"2.1|Điểm trừ|-10\n{IN_CELLS}", True),
        (f"2.1|Điểm trừ|10\n{IN_CELLS}", True),
        (f"2.1|Điểm trừ|10\n{IN_WORDS}", True),
        ("2.1|Điểm thưởng|10\na|Sáng kiến|+3\nb|Mô hình mới|+1", True),
        (f"|Điểm trừ:|-10\n{DASHED}", True),
        (f"|Điểm trừ về hội họp:|-10\n{DASHED}", True),
        (f"-|Điểm trừ|-10\n{DASHED}", True),
        (f"2.1|Điểm trừ|\n{IN_CELLS}", False),
        ("2.1|Điểm trừ|10\na|Mỗi báo cáo chậm|1\nb|Mỗi lần vắng|2", False),
        ("2.1|Bị trừ điểm khi nộp chậm:|-2\n2.2|Sai mẫu|-1", False),
        (f"-|Nộp chậm|-2\n{DASHED}", False),
        (f"{DASHED}\n-|Điểm trừ|-2", False),
    ],
)
def test_a_heading_whose_number_does_not_cap_its_list_is_marked(rows, is_marked):
    reasons = marks(f"1|Thu ngân sách|70\n2|Kỷ luật|30\n{rows}")

    assert ("not applied as their cap" in reasons) == is_marked


@pytest.mark.parametrize(("first", "second", "is_marked"), [(-2, 3, True), (-2, -3, False), (2, 3, False)])
def test_a_plain_amount_in_a_list_of_signed_ones_is_marked(first, second, is_marked):
    reasons = marks(f"1|Thu ngân sách|70\n2|Kỷ luật|30\n2.1|Điểm trừ|\na|Mỗi lần chậm|{first}\nb|Mỗi lần vắng|{second}")

    assert ("Mỗi lần vắng [3 điểm]” is not applied" in reasons) == is_marked


@pytest.mark.parametrize(
    ("rows", "is_marked"),
    [
        ("2|Giải ngân|30\n|Báo cáo|30", True),
        ("2|Giải ngân|30\nBáo cáo|<|30", True),
        ("2|Giải ngân|30\n-|Báo cáo|30", False),
        ("2|Giải ngân|\n|Báo cáo|30", False),
        ("2|Giải ngân|30\n|Báo cáo|30\n|Tổng cộng|70", False),
    ],
)
def test_a_description_that_may_be_a_criterion_without_its_number_is_marked(rows, is_marked):
    reasons = marks(f"1|Thu ngân sách|40\n{rows}")

    assert "“Báo cáo [30 điểm]” was taken to describe" in reasons if is_marked else not reasons


LATE = "Mỗi văn bản trễ trừ 5 điểm. "


def without_rules(words):
    return cr.import_table(as_docx(rows_of(f"{HEAD}1|Tham mưu|30|{words}")), name="bang.docx", rules=False)


@pytest.mark.parametrize(
    ("words", "bonus"),
    [
        (LATE + "Mỗi đề án cộng 5 điểm, tối đa 10 điểm", 10),
        (LATE + "Giải nhất cộng 3 điểm, giải nhì cộng 2 điểm", 3),
        (LATE + "Có đề án cộng 3 điểm; có mô hình cộng 4 điểm", 7),
        (LATE + "Có đề án cộng 3 điểm; có mô hình cộng 4 điểm; tổng điểm cộng không quá 5 điểm", 5),
        (LATE + "Tùy mức độ trừ từ 1 đến 3 điểm. Có đề án cộng 2 điểm", 2),
    ],
)
def test_without_rules_a_bonus_is_proposed_as_entered_points(tmp_path, words, bonus):
    draft = without_rules(words)
    book = Workbook(tmp_path / "covenant.xlsx")
    book.path.write_bytes(bloc_workbook({"covenant.yaml": draft.definition(with_notes=True)}, CORE, "vi"))
    book.review("1", state="Dùng đề xuất")

    assert (draft.highest_total, open_titles(draft)) == (30, ["Tham mưu"])
    assert filled_total(tmp_path, book.path, f"1|Tham mưu|30|{30 + bonus}") == 30 + bonus
    with pytest.raises(cr.CovenantError, match="E522"):
        filled_total(tmp_path, book.path, f"1|Tham mưu|30|{31 + bonus}")


@pytest.mark.parametrize(
    ("words", "is_open"),
    [
        (LATE + "Mỗi đề án cộng 5 điểm", True),
        (LATE, False),
        ("Có kế hoạch cộng 10 điểm; có báo cáo cộng 20 điểm", False),
        ("Mỗi đề án cộng 5 điểm, tối đa 30 điểm", False),
    ],
)
def test_without_rules_only_a_bonus_beyond_the_standard_opens_a_row(words, is_open):
    assert open_titles(without_rules(words)) == ["Tham mưu"] * is_open


@pytest.mark.parametrize("rules", [True, False])
def test_a_figure_for_information_is_proposed_with_its_unit_of_measure(rules):
    rows = rows_of("TT|Nội dung|ĐVT|Điểm chuẩn|Cách chấm\n1|Đoàn kết||20|\n2|Rừng trồng mới|ha||Không tính điểm")
    draft = cr.import_table(as_docx(rows), name="bang.docx", rules=rules)

    assert "proposed: Hỏi “Rừng trồng mới (ha)”" in draft.covenant.replace('"', "")


@pytest.mark.parametrize(("heading", "highest", "is_doubted"), [("Điểm thưởng", 13, False), ("Khuyến khích", 16, True)])
def test_a_signed_amount_above_a_list_after_parts_is_its_cap_or_is_marked(heading, highest, is_doubted):
    rows = f"I|Chung|10\n1|Báo cáo|10\na|Kế hoạch|6\nb|Sơ kết|4\nc|{heading}|+3\n-|Sáng kiến|+2\n-|Mô hình|+1"
    draft = draft_of(rows)

    assert draft.highest_total == highest
    assert ("may be the cap" in marks(rows)) == is_doubted
    assert "W905" not in {warning.code for warning in cr.load(draft.covenant.encode()).warnings}
