"""The worksheet Review: what it shows, and what each edit does."""

import io
import re
import zipfile
from fractions import Fraction

import docx
import openpyxl
import pytest
from tests.docs.pages import DOCS
from tests.load.rule_review.review_worksheet import Workbook
from tests.load.rule_text.drawn_rules import CORE, around, only_criterion
from tests.load.rule_text.worded import imported, totals

import covenant_rules as cr
from covenant_rules._engine.scoring.unconfirmed import as_if_confirmed
from covenant_rules._load.rule_review.fingerprints import fingerprint
from covenant_rules._load.rule_text.reading import reading_of
from covenant_rules._office.cli import run
from covenant_rules._office.xlsx.form import form

LATE = ("Báo cáo", "10", "Mỗi báo cáo chậm trừ 2 điểm, không quá 6 điểm")
BANDS = ("Hồ sơ", "5", "Từ 98% trở lên: 5 điểm; từ 95% đến dưới 98%: 3 điểm; dưới 95%: 0 điểm")
RANGES = ("Văn hóa", "10", "Tốt: 9-10 điểm. Không gửi thì không xếp hạng")
GUESS = ("Sự cố", "10", "Lỗi nhẹ trừ 2 điểm; lỗi nặng trừ 5 điểm (chỉ trừ theo mức cao nhất)")
UNREAD_BONUS = "TT;Nội dung;Điểm;Cách chấm\nI;Chung;5\n1;Họp;5\nII;Điểm cộng\n2;Sáng kiến;;Từ 1 đến 3 điểm".encode()
UNITS = {"covenant": "bang-diem", "units": [{"unit": "a", "title": "A"}]}


@pytest.fixture(scope="module")
def written(tmp_path_factory):
    folder = tmp_path_factory.mktemp("imported")
    book = Workbook.imported(folder, [LATE, BANDS, RANGES, GUESS, ("Họp", "5", "")])
    book.confirm("1", "2")
    book.refresh()
    return book


@pytest.fixture
def book(written, tmp_path):
    (tmp_path / "covenant.xlsx").write_bytes(written.path.read_bytes())
    return Workbook(tmp_path / "covenant.xlsx")


def open_rows(book):
    warning = book.warnings().get("W906")
    return warning.values["criteria"].vi if warning else ""


def points(book, number, answer):
    bloc = as_if_confirmed(book.load())
    (measure,) = {name for line in bloc.covenant.nodes[number].lines for name in line.measures}
    return cr.evaluate(bloc, {measure: answer}).card.criteria[number].points.exact


def test_a_row_has_the_words_the_reading_examples_and_a_state(written):
    row = written.shown("2")

    assert (row["title"], row["points"], row["wording"]) == BANDS
    assert row["reading"] == (
        "Hỏi “Hồ sơ”: từ 98% trở lên được 5 điểm; từ 95% đến dưới 98% được 3 điểm; dưới 95% được 0 điểm."
    )
    assert row["examples"] == "98%: 5 điểm\n97,99%: 3 điểm\n95%: 3 điểm\n94,99%: 0 điểm"
    assert written.shown("1")["examples"].endswith("3 trường hợp: 4 điểm")
    states = [written.shown(number)["state"].partition("\n")[0] for number in "135"]
    assert states == ["Đã xác nhận", "Cần xác nhận", "Người chấm ghi điểm"]
    assert (open_rows(written), set(written.warnings())) == ("3, 4", {"W906"})


@pytest.mark.parametrize("column", ["correction", "reading"])
def test_an_edited_reading_is_applied_and_shown_back(book, column):
    before = book.load().covenant
    book.review("1", **{column: book.shown("1")["reading"].replace("trừ 2", "trừ 1,5")})
    warnings = book.warnings()

    assert points(book, "1", 2) == 7
    assert book.load().covenant.measures == before.measures
    assert "1 trường hợp: 8,5 điểm" in warnings["W907"].message("vi")
    assert "lời quy định cho 8 điểm, cách tính cho 8,5 điểm" in warnings["W905"].message("vi")


def test_confirming_does_not_hide_words_that_say_otherwise(book):
    book.review("1", correction="Mỗi báo cáo chậm trừ 3 điểm", state="Đã xác nhận")
    assert "W905" in book.warnings()

    book.review("1", wording="Mỗi báo cáo chậm trừ 3 điểm")
    assert "W905" not in book.warnings()


@pytest.mark.bulk
def test_a_confirmation_lapses_when_the_rule_changes(book):
    book.review("3", correction="Mỗi lỗi trừ 9 điểm")
    book.refresh()
    book.confirm("3")
    book.refresh()
    assert (open_rows(book), book.shown("3")["state"]) == ("4", "Đã xác nhận")
    assert book.load().covenant.nodes["3"].wording == RANGES[2]

    book.criterion("3", below=2, at_most=9)
    assert open_rows(book) == "3, 4"
    assert book.warnings()["W905"].values["criterion"].vi == "3"


def test_what_was_changed_elsewhere_is_not_confirmed_unseen(book):
    book.criterion("3", rule="Mỗi lỗi trừ 9 điểm")
    book.review("3", state="Đã xác nhận")

    assert open_rows(book) == "3, 4"


def test_a_proposal_counts_only_once_it_is_chosen(book):
    assert "trừ 5 điểm" in book.shown("4")["correction"]
    assert [line.rule.id for line in book.load().covenant.nodes["4"].lines] == ["core.graded"]

    book.review("4", state="Dùng đề xuất")
    assert "core.graded" not in [line.rule.id for line in book.load().covenant.nodes["4"].lines]
    assert open_rows(book) == "3"


def test_a_right_correction_of_a_guess_is_not_held_against_the_guess(book):
    book.review("4", correction="Hỏi “Lỗi”: chọn một mức: “Không” trừ 0; “Nhẹ” trừ 2; “Nặng” trừ 5")

    assert points(book, "4", "Nặng") == 5
    assert "W905" not in book.warnings()


@pytest.mark.parametrize(
    "cells",
    [
        {"points": "12"},
        {"examples": "1: 3 điểm"},
        {"state": "xong"},
        {"state": "Dùng đề xuất"},
        {"correction": "Mỗi lần trừ 1 điểm", "reading": "Mỗi lần trừ 3 điểm"},
        {"correction": "Mỗi lần trừ 1 điểm", "key": None},
    ],
)
def test_an_edit_that_is_not_used_is_named(book, cells):
    book.review("1", **cells)

    assert book.warnings()["E932"].span.line == 4


@pytest.mark.parametrize("standard", [12, 12.5])
def test_points_may_be_changed_alike_on_both_worksheets_and_the_examples_cleared(book, standard):
    book.criterion("1", points=standard)
    book.review("1", points=standard, examples=None)

    assert points(book, "1", 1) == standard - 2


@pytest.mark.parametrize(
    ("criteria", "review"),
    [
        ({"wording": "Mỗi lần trừ 1 điểm"}, {"wording": "Mỗi lần trừ 3 điểm"}),
        ({"rule": "Mỗi lần trừ 1 điểm"}, {"correction": "Mỗi lần trừ 3 điểm"}),
    ],
)
def test_edits_on_both_worksheets_are_named(book, criteria, review):
    book.criterion("1", **criteria)
    book.review("1", **review)

    assert "E932" in book.warnings()


@pytest.mark.parametrize(
    ("text", "code"),
    [
        ("Làm cho tốt", "E963"),
        ("Hỏi “Lỗi”: mỗi trường hợp trừ 1.000 điểm", "E963"),
        ("Hỏi “Tỷ lệ”: từ 90% trở lên được 10 điểm; dưới 80% được 0 điểm", "E330"),
    ],
)
def test_a_faulty_correction_is_refused_at_its_cell(book, text, code):
    book.review("1", correction=text)
    problems = cr.check(book.path, registry=CORE)
    (error,) = (one for one in problems if one.code.startswith(("E", "W907")))

    assert (error.code, error.span.line, error.span.column) == (code, 4, 8)


@pytest.mark.parametrize(
    "correction",
    [
        "Tỷ lệ từ 0,80% trở lên: 5 điểm; dưới 0,80%: 2,5 điểm",
        "Hỏi “Tỷ lệ”: đạt 0,8% thì được 5 điểm, chưa đạt thì tính theo tỷ lệ.",
    ],
)
def test_a_corrected_per_cent_below_one_is_no_fraction(book, correction):
    book.review("2", correction=correction)
    assert [points(book, "2", answer) for answer in ("0,8%", "0,4%")] == [5, 2.5]

    book.refresh()
    assert [points(book, "2", answer) for answer in ("0,8%", "0,4%")] == [5, 2.5]
    assert "Hỏi" in book.shown("2")["reading"]
    assert "0,8%" in book.shown("2")["reading"]


def test_rows_and_columns_may_be_moved(book):
    book.review("1", correction="Mỗi lần trừ 3 điểm")
    workbook = openpyxl.load_workbook(book.path)
    worksheet = workbook.worksheets[-1]
    worksheet.move_range("A4:I4", rows=9)
    worksheet.insert_cols(3)
    worksheet.delete_rows(1)
    workbook.save(book.path)

    assert points(book, "1", 1) == 7


@pytest.mark.slow
def test_check_writes_nothing_and_sheet_keeps_the_old_file(book, capsys):
    folder = str(book.path.parent)
    book.review("1", correction="Mỗi lần trừ 3 điểm")
    edited = book.path.read_bytes()

    assert run(["check", folder]) == 0
    assert run(["sheet", folder, "--out", str(book.path)]) != 0
    assert book.path.read_bytes() == edited
    assert run(["sheet", folder, "--out", str(book.path), "--replace", "--lang", "vi"]) == 0
    assert (book.path.parent / "ban-cu/1/covenant.xlsx").read_bytes() == edited
    assert "mỗi trường hợp trừ 3 điểm" in book.shown("1")["reading"]
    capsys.readouterr()
    run(["check", folder])
    assert "ban-cu" not in "".join(capsys.readouterr())


@pytest.mark.bulk
def test_forms_and_the_covenant_to_sign_carry_the_cautions(book):
    book.review("1", correction="Mỗi lần trừ 3 điểm")
    bloc = cr.load(book.path, registry=CORE, registrations=UNITS)
    paper = docx.Document(io.BytesIO(cr.papers(cr.score(bloc))["giao-uoc.docx"]))
    signed = {row.cells[1].text: row.cells[-1].text for table in paper.tables for row in table.rows if row.cells[1:]}
    rows = [row for page in cr.questions(bloc, "a") for row in page.rows]
    asked = {row.title: row.how for row in rows if row.kind == "criterion"}

    for texts in (signed, asked):
        assert "lời quy định khác cách tính" in texts[LATE[0]]
        assert "Lưu ý" not in texts[BANDS[0]]
        assert "chưa được xác nhận" in texts[RANGES[0]]
    assert signed[BANDS[0]].startswith(f"Quy định: {BANDS[2]}")
    assert "\nCách tính áp dụng:\n" in signed[LATE[0]]


PER_CASE = "Hỏi “Số báo cáo chậm”: mỗi trường hợp trừ 2 điểm, tối đa 6 điểm."
TARGET = "Ask “Rừng (ha)”, more is better, summed: meeting the target earns full points, and a miss earns 0 points."


@pytest.mark.bulk
@pytest.mark.parametrize(
    ("rule", "wording", "is_quoted"),
    [
        (PER_CASE, PER_CASE, False),
        (TARGET, TARGET, False),
        (PER_CASE, "Hỏi “Số báo cáo chậm”: mỗi báo cáo quý nộp chậm trừ 2 điểm, tối đa 6 điểm.", True),
        (PER_CASE, f"{PER_CASE} Tính theo dấu bưu điện.", True),
        (PER_CASE.replace("2", "3"), PER_CASE, True),
        (TARGET.replace("more is", "less is"), TARGET, True),
        ("Người chấm ghi điểm.", PER_CASE, True),
    ],
    ids=["cases", "target", "own words", "remark", "other amount", "other direction", "entered points"],
)
def test_typed_sentences_are_quoted_only_if_they_say_more_than_the_rule(rule, wording, is_quoted):
    covenant = cr.apply_wording(imported("10", "").definition(), "1", rule)
    only_criterion(covenant)["wording"] = wording
    bloc = cr.load(covenant, registry=CORE, registrations=UNITS)
    paper = docx.Document(io.BytesIO(cr.papers(cr.score(bloc))["giao-uoc.docx"]))
    signed = [row.cells[-1].text for table in paper.tables for row in table.rows]
    asked = [row.how for page in cr.questions(bloc, "a") for row in page.rows]

    for texts in (signed, asked):
        assert any(wording in text for text in texts) == is_quoted


def test_ten_ordinary_criteria_fit_one_landscape_page(tmp_path):
    book = Workbook.imported(tmp_path, [LATE, BANDS] * 4 + [RANGES, GUESS])
    worksheet = openpyxl.load_workbook(book.path).worksheets[-1]
    # A4 without the margins, and the width of a digit of the workbook's font, in points.
    page_width, page_height, digit = 771, 501, 6
    columns = worksheet.column_dimensions.values()
    width = sum(digit * one.width * (one.max - one.min + 1) for one in columns if not one.hidden)
    height = sum(row.height or 0 for row in worksheet.row_dimensions.values() if not row.hidden)

    assert worksheet.page_setup.orientation == "landscape"
    assert height * page_width / width <= page_height


@pytest.mark.parametrize("page", ["import.md", "vi/nhap-bang-diem.md"])
def test_the_readings_of_the_manual_are_read(page):
    text = (DOCS / page).read_text(encoding="utf-8")
    rows = re.search(r"\| (?:reading|cách hiểu) \|.*\n.*\n((?:\|.*\n)+)", text)[1]
    sentences = [row.split("|")[1].strip() for row in rows.splitlines()]
    # These give the standard points, as the bands do, so each is read alone.
    assigned = cr.apply_wording(imported("10", "").definition(), "1", sentences.pop(5))
    proportion = cr.apply_wording(imported("10", "").definition(), "1", sentences.pop(4))
    covenant = cr.apply_wording(imported("10", "").definition(), "1", "\n".join(sentences))
    levels = next(one["names"] for one in covenant["measures"].values() if "names" in one)

    # 6 by the band; 2 + 1 + 2 taken, but at most 4; 1.25 for 2.5 %, and 3 entered.
    assert totals(covenant, [(1, 3, levels[1], 90, 102.5, 0, 3)]) == [Fraction("6.25")]
    assert totals(proportion, [(47.5,), (100,)]) == [5, 10]
    (measure,) = assigned["measures"]
    units = [
        {"unit": "a", "title": "Xã A", "targets": {"1": {"target": 200}}},
        {"unit": "b", "title": "Xã B", "targets": {"1": {"target": 100}}},
    ]
    signed = {"covenant": assigned["covenant"], "units": units}
    reports = [{"unit": unit, "measure": measure, "value": 150} for unit in "ab"]
    standings = cr.score(cr.load(assigned, registrations=signed, reports=reports))
    assert [standings[unit].total for unit in "ab"] == [7.5, 10]


def test_an_office_sentence_may_stand_among_those_of_a_reading():
    text = 'Hỏi "Số vụ tồn": mỗi vụ trừ 1 điểm\nMỗi sáng kiến cộng 0,5 điểm, tối đa 1 điểm'
    covenant = cr.apply_wording(imported("10", "").definition(), "1", text)

    assert next(iter(covenant["measures"].values()))["title"] == "Số vụ tồn"
    assert totals(covenant, [(3, 5)]) == [8]


@pytest.mark.parametrize(
    ("text", "best"),
    [
        ("Loại A cộng 3 điểm; loại B cộng 2 điểm", "Loại A"),
        ("Tốt: 3 điểm; Khá: 2 điểm", "Tốt"),
        ("Mỗi sáng kiến cộng 1 điểm, tối đa 3 điểm", 7),
    ],
)
def test_a_bonus_without_a_maximum_takes_any_rule(text, best):
    covenant = cr.apply_wording(cr.import_table(UNREAD_BONUS).definition(), "2", text)

    assert totals(covenant, [(5, best)]) == [8]


@pytest.mark.bulk
def test_a_maximum_that_the_table_does_not_state_is_not_printed(tmp_path):
    book = Workbook.of_table(tmp_path, UNREAD_BONUS)
    bloc = cr.load(book.path, registry=CORE, registrations=UNITS)
    paper = docx.Document(io.BytesIO(cr.papers(cr.score(bloc))["giao-uoc.docx"]))
    signed = " ".join(cell.text for table in paper.tables for row in table.rows for cell in row.cells)
    page = zipfile.ZipFile(io.BytesIO(form(bloc, unit="a"))).read("xl/worksheets/sheet1.xml")
    prompts = " ".join(re.findall('prompt="([^"]*)"', page.decode()))
    row = book.shown("2")

    assert row["reading"] == "Người chấm ghi điểm cộng."
    assert not re.search(r"\d{3}", f"{signed} {prompts} {row['examples']}")


@pytest.mark.parametrize(
    ("words", "rule", "settings", "differs"),
    [
        ("Từ 95% trở lên được 50 điểm, thấp hơn được 20 điểm", "banded", {"table": {"< 95": 20, ">= 95": 50}}, False),
        ("Từ 95% trở lên được 50 điểm, thấp hơn được 20 điểm", "banded", {"table": {"< 90": 20, ">= 90": 50}}, True),
        ("Từ 95% trở lên được 50 điểm, thấp hơn được 20 điểm", "percentage", None, True),
        ("Từ 95% trở lên: 50 điểm; dưới 95%: 0 điểm", "banded", {"table": {"<= 95": 0, "> 95": 50}}, True),
        ("Điểm = tỷ lệ x điểm tối đa", "percentage", None, False),
        ("Hội đồng chấm", "percentage", None, True),
    ],
)  # fmt: skip
def test_a_written_covenant_is_compared_with_its_words(words, rule, settings, differs):
    criterion = {"id": "1", "title": "Hồ sơ", "points": 50, "wording": words}
    criterion |= {"rule": f"core.{rule}", "with": settings, "from": {"value": "rate"}}
    rate = {"title": "Tỷ lệ", "unit": "percent", "low": 0, "high": 100, "decimals": 1}
    covenant = around({key: value for key, value in criterion.items() if value}, {"rate": rate})

    assert ("W905" in {one.code for one in cr.load(covenant, registry=CORE).warnings}) == differs


def test_a_share_of_the_points_is_no_changed_figure():
    covenant = cr.apply_wording(imported("10", "").definition(), "1", "Hỏi “Đủ”: có thì 10; không thì 4")
    only_criterion(covenant)["wording"] = "Nếu chưa đủ thì đạt 40%* điểm tối đa. Xã đảo thì nhân đôi"

    assert "W905" not in {one.code for one in cr.load(covenant, registry=CORE).warnings}


def test_examples_of_weighted_shares_name_their_figures(tmp_path):
    words = "Tính điểm theo công thức: (b/a)*1.50 + (c/a)*1.00. Trong đó: a là số việc. b là đúng hạn. c là muộn."
    book = Workbook.imported(tmp_path, [("Nhiệm vụ", "1,5", words)])
    row = book.shown("1")
    book.review("1", correction=row["reading"].replace("nhân 1 điểm", "nhân 0,5 điểm"))

    assert row["examples"].splitlines() == [
        "“Đúng hạn” 10/10: 1,5 điểm",
        "“Đúng hạn” 9/10: 1,35 điểm",
        "“Muộn” 10/10: 1 điểm",
        "Mẫu số bằng 0: 0 điểm",
    ]
    assert "“Muộn” 10/10: 0,5 điểm" in book.warnings()["W907"].message("vi")
    assert "W905" in book.warnings()


@pytest.mark.parametrize("amount", ["1", "2", "7"])
def test_a_changed_amount_is_named_although_the_words_hold_that_number_elsewhere(tmp_path, amount):
    words = (
        "- Thiếu 01 loại sổ: trừ 2 điểm/loại.\n- Làm mất hồ sơ: trừ 10 điểm/lần.\n"
        "- Đã nhắc mà không sửa: trừ 2 điểm/nội dung."
    )
    book = Workbook.imported(tmp_path, [("Hồ sơ", "20", words)])
    corrected = book.shown("1")["reading"].replace("trừ 10 điểm", f"trừ {amount} điểm")
    unread = f"{words}\nXã đảo thì nhân đôi."
    book.review("1", correction=corrected, wording=unread, state="Đã xác nhận")

    assert f"ghi 10, cách tính dùng {amount}" in book.warnings()["W905"].message("vi")


def test_a_row_is_not_confirmed_while_it_holds_a_proposal(book):
    book.review("4", state="Đã xác nhận")
    assert "Dùng đề xuất" in book.warnings()["E932"].message("vi")
    assert open_rows(book) == "3, 4"

    book.review("4", correction=None)
    assert (open_rows(book), set(book.warnings())) == ("3", {"W906"})


@pytest.mark.slow
def test_a_rule_typed_for_points_that_were_entered_only_awaits_confirmation(book):
    book.review("3", state="Đã xác nhận")
    book.refresh()
    book.review("3", correction="Mỗi lỗi trừ 9 điểm")
    book.review("4", correction="Hỏi “Lỗi”: chọn một mức: “Không” trừ 0; “Nhẹ” trừ 2; “Nặng” trừ 5")
    book.refresh()

    assert set(book.warnings()) == {"W906"}
    for number in "34":
        assert book.shown(number)["state"].startswith("Cần xác nhận\nQuy tắc đã được sửa")


def test_of_a_long_reading_the_changed_sentence_is_shown(tmp_path):
    words = "\n".join(f"Mỗi lần chậm gửi báo cáo loại {kind} về khối trừ 1 điểm" for kind in "ABCDEFG")
    book = Workbook.imported(tmp_path, [("Báo cáo", "10", words)])
    before, _, after = book.shown("1")["reading"].rpartition("trừ 1")
    book.review("1", correction=f"{before}trừ 4{after}")

    assert "mỗi trường hợp trừ 4 điểm. Các câu khác như cũ" in book.warnings()["W907"].message("vi")


def test_a_sum_of_levels_is_no_stated_maximum():
    words = "- Cấp huyện: Giải Nhất 6đ, Giải Nhì 5đ.\n- Cấp tỉnh: Giải Nhất 15đ, Giải Nhì 12đ.\n- Xã đảo thì nhân đôi."
    table = UNREAD_BONUS.replace("Từ 1 đến 3 điểm".encode(), f'"{words}"'.encode())
    covenant = cr.import_table(table).definition()
    (criterion,) = covenant["contents"][1]["criteria"]

    assert reading_of(criterion, covenant["measures"]) == "Người chấm ghi điểm cộng."


def test_levels_that_may_not_count_together_are_only_proposed():
    words = "Mỗi lần chậm trừ 1 điểm; mỗi lần sai trừ 2 điểm. Không trừ đồng thời hai mức cho một việc."

    assert "proposed" in only_criterion(imported("10", words).definition())["review"]


def test_a_dropped_exemption_is_named():
    covenant = imported("10", f"{LATE[2]}. Không phát sinh thì được điểm tối đa").definition()
    del only_criterion(covenant)["not_applicable"]

    assert "W905" in {one.code for one in cr.load(covenant, registry=CORE).warnings}


def test_a_stored_fingerprint_keeps_its_meaning():
    """Workbooks store these hashes, so this is the value that was first written, and may never change."""
    line = {"penalty": "core.per_case", "with": {"each": "0.5"}, "from": {"count": "late"}}
    criterion = {"title": "Báo cáo", "points": "10", "wording": LATE[2], "lines": [line]}

    assert fingerprint(criterion) == "443f2f-9dcb67"


@pytest.mark.parametrize("question", ["Thu ngân sách, so với kế hoạch", "Số thu so với dự toán"])
def test_a_question_that_a_correction_repeats_is_asked_once(tmp_path, question):
    words = "Đạt 100% dự toán được 20 điểm; không đạt thì tính theo tỷ lệ thực hiện/dự toán x 20 điểm"
    book = Workbook.imported(tmp_path, [("Thu ngân sách", "20", words)])
    correction = (
        f"(1) Hỏi “{question}”: đạt 100% thì được 20 điểm, chưa đạt thì tính theo tỷ lệ.\n"
        f"(2) Hỏi “{question}”: cứ cao hơn 100% đủ 1% thì cộng 0,2 điểm, tối đa 3 điểm."
    )
    book.review("1", correction=correction)

    assert [points(book, "1", answer) for answer in (90, 110)] == [18, 22]


def test_a_ready_criterion_in_the_row_of_a_line_is_sent_to_its_criterion(tmp_path):
    pytest.importorskip("covenant_rules_communes")
    chosen = "Giải quyết đơn thư, phản ánh, kiến nghị — use: communes.petitions"
    book = Workbook.imported(tmp_path, [BANDS])
    book.criterion("1", below=1, rule=chosen)
    with pytest.raises(cr.SpecError) as raised:
        cr.load(book.path)
    (error,) = raised.value.diagnostics
    assert error.code == "E947"
    assert "in the row “Criterion” above, then delete this row" in error.help("en")

    book.criterion("1", rule=chosen)
    mended = openpyxl.load_workbook(book.path)
    mended.worksheets[0].delete_rows(error.span.line)
    mended.save(book.path)
    assert "communes.petitions_settled" in cr.load(book.path).covenant.measures


@pytest.mark.slow
@pytest.mark.parametrize("page", ["one-year.md", "vi/mot-nam-thi-dua.md"])
def test_a_judged_row_is_added_as_the_manual_says(tmp_path, page):
    kind, rule = re.search(r"\(“(.*?)”\) \w+ 10 .*“(.*)”", (DOCS / page).read_text("utf-8")).groups()
    book = Workbook.imported(tmp_path, [LATE])
    book.confirm("1")
    book.criterion("I", points=20)
    book.criterion("1", below=4, id="2", kind=kind, points=10, rule=rule, **{"title.vi": "Dân vận"})

    assert points(book, "2", 7) == 7
    assert not book.warnings()
