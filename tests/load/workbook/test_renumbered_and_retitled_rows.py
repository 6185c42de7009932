"""Edits of a workbook that the state machine of `tests/properties/test_edited_years.py` does not make."""

import io
import json

import docx
import openpyxl
import pytest
from tests.load.rule_text.drawn_rules import CORE
from tests.properties.edits.workbook import CRITERIA, GENERAL, MEASURES, REVIEW, UNITS, Worksheet, command
from tests.support.refusals import load_as_read

import covenant_rules as cr
from covenant_rules._common.semantics import undoing
from covenant_rules._office.xlsx.covenant import bloc_workbook

pytestmark = pytest.mark.bulk

FIGURES = {"unit": "a", "water": 40, "jobs": 45, "late": 2, "absent": 1, "5": 7}
TOTAL = 10 + 15 + 18 + 19 + 7  # the targets are 80 and 60
BONUS = {
    "id": "more",
    "bonus": "core.achievement",
    "points": "10",
    "with": {"target": "registered"},
    "from": {"actual": "late"},
}


def assigned(number, title, figure):
    rule = {"target": "registered", "below": "proportion"}
    indicator = {"figure": figure, "better": "higher"}
    return {"id": number, "title": title, "points": "20", "indicator": indicator, "with": rule}


def deduction(number, title, figure):
    rule = {"rule": "core.declining", "with": {"each": "1"}, "from": {"count": figure}}
    return {"id": number, "title": title, "points": "20", **rule}


class Edited:
    """The workbook of one unit, with two targets in content I and three more criteria in content II."""

    def __init__(self, folder, **first):
        rate = {"unit": "percent", "low": "0", "high": "100"}
        cases = {"title": "Số lần", "unit": "count", "low": "0", "high": "100"}
        targets = [assigned("1", "Nước", "water") | first, assigned("2", "Việc làm", "jobs")]
        others = [
            deduction("3", "Báo cáo", "late"),
            deduction("4", "Dự họp", "absent"),
            {"id": "5", "title": "Sáng kiến", "points": "20", "graded": "1"},
        ]
        covenant = cr.import_table("TT;Nội dung;Điểm\n1;Việc;100".encode()).definition()
        covenant["measures"] = {
            "water": {"title": "Tỷ lệ nước sạch", **rate},
            "jobs": {"title": "Tỷ lệ có việc làm", **rate},
            "late": {**cases},
            "absent": {**cases},
        }
        covenant["contents"] = [
            {"id": "I", "title": "Kinh tế", "points": "40", "criteria": targets},
            {"id": "II", "title": "Phong trào", "points": "60", "criteria": others},
        ]
        levels = {"1": {"target": "80"}, "2": {"target": "60"}}
        units = [{"unit": "a", "title": "Xã A", "targets": levels}]
        parts = {"covenant.yaml": covenant, "registrations.yaml": {"units": units}}
        self.id = covenant["covenant"]
        self.folder = folder
        self.book = openpyxl.load_workbook(io.BytesIO(bloc_workbook(parts, CORE, "en")))
        self.units = self[UNITS].cells

    def __getitem__(self, key):
        return next(one for one in map(Worksheet, self.book) if key in one.columns)

    def type(self, worksheet, key, value, cells):
        self[worksheet].type(self[worksheet].row(key, value), cells)

    def exchange(self, first, second):
        for cell in self[CRITERIA].cells["A"]:
            cell.value = {first: second, second: first}.get(cell.value, cell.value)

    def load(self, **parts):
        self.book.save(self.folder / "covenant.xlsx")
        return load_as_read(self.folder, registry=CORE, **parts)

    def outcome(self, **parts):
        """Return the total, and the code and place of each warning about edits."""
        bloc = self.load(**{"reports": [FIGURES], **parts})
        told = [one for one in bloc.warnings if one.code in ("W456", "E934", "E935")]
        return cr.score(bloc)["a"].total, [f"{one.code} {one.span.within}" for one in told]


@pytest.fixture
def year(tmp_path):
    return Edited(tmp_path)


def test_targets_stay_with_their_renumbered_criteria(year):
    year.exchange("1", "2")
    assert year.outcome() == (TOTAL, [])
    with undoing(["renumbering-is-followed"]):
        assert float(year.outcome()[0]) == round(20 * 40 / 60 + 20 * 45 / 80 + 44, 2)


def warnings_of(year, code):
    return [one for one in year.load().warnings if one.code == code]


def test_a_column_that_follows_its_words_names_both_criteria(year):
    year.exchange("1", "2")
    year.units["B3"] = 60
    year.units["C3"] = 80
    message = warnings_of(year, "W981")[0].message("en")
    assert "2 “Nước”, as its words say, and not for criterion 1 “Việc làm”" in message
    year.units["B2"] = "Target 1"
    year.units["C2"] = "Target 2"
    assert year.outcome()[0] == TOTAL


def test_columns_of_the_same_words_move_on_together(year):
    year.type(MEASURES, "id", "jobs", {"title.vi": "Tỷ lệ nước sạch"})
    year.units["C2"] = year.units["B2"].value.replace("1", "2")
    year.exchange("2", "6")
    year.exchange("1", "2")
    assert year.outcome() == (TOTAL, [])


def test_a_year_in_the_middle_of_an_edit_is_scored_only_once_it_is_rewritten(year):
    year.type(GENERAL, "key", "ranking.tie_breakers", {"value": "points of: 3"})
    year.exchange("3", "4")
    year.load()
    with pytest.raises(cr.SpecError, match="E934"):
        cr.load(year.folder, registry=CORE, reports=[FIGURES])

    command("en", "sheet", year.folder, "--out", year.folder / "covenant.xlsx", "--replace")
    assert cr.score(cr.load(year.folder, registry=CORE, reports=[FIGURES]))["a"].total == TOTAL


def test_a_moved_number_is_told_with_the_new_one(year):
    year.type(GENERAL, "key", "ranking.tie_breakers", {"value": "points of: 3"})
    year.exchange("3", "4")
    (warning,) = warnings_of(year, "E934")
    assert warning.message("en").startswith("“Báo cáo” has become number 4")


def test_a_post_does_not_take_over_the_criterion_that_got_its_number(year):
    general = year[GENERAL]
    general.cells.append([None, "clerk: [3]\nleader: [5]", "posts"])
    year.exchange("3", "4")
    (warning,) = warnings_of(year, "E934")
    assert warning.message("en").startswith("“Báo cáo” has become number 4")
    assert warning.span.within == f"General!B{general.cells.max_row}"


def test_the_column_of_a_deleted_criterion_is_to_be_deleted(year):
    year[CRITERIA].cut(4, 1)
    year.type(CRITERIA, "id", "2", {"id": "1", "points": 40})
    (warning,) = warnings_of(year, "W456")
    assert "nước sạch" in warning.message("en")
    assert "delete it" in warning.help("en")


@pytest.mark.parametrize(("number", "count"), [("2", 1), ("3", 1), ("5", 0)])
def test_a_copied_row_is_refused_if_it_has_no_figure_of_its_own(year, number, count):
    criteria = year[CRITERIA]
    _, _, *cells = (cell.value for cell in criteria.cells[criteria.row("id", number)])
    criteria.paste(4, [["9", "Đào tạo", *cells]])
    year.type(CRITERIA, "id", "I", {"points": 60})
    assert [one.values["other"].en for one in warnings_of(year, "E933")] == [number] * count


def test_a_new_heading_is_refused_only_above_a_repeated_title(tmp_path):
    year = Edited(tmp_path, title="Báo cáo")
    year.type(CRITERIA, "id", "I", {"title.vi": "Xã hội"})
    (warning,) = warnings_of(year, "W983")
    assert "1 “Xã hội / Báo cáo”" in warning.message("en")


def test_headers_may_be_renumbered_by_hand(year):
    year.exchange("1", "2")
    year.units["B2"] = year.units["B2"].value.replace("1", "2")
    year.units["C2"] = year.units["C2"].value.replace("2", "1")
    assert year.outcome() == (TOTAL, [])


def test_bare_headers_of_moved_numbers_are_refused(year):
    year.exchange("1", "2")
    year.units["B2"] = "Target 2"
    year.units["C2"] = "Chỉ tiêu 1"
    assert year.outcome() == (TOTAL, ["E934 Units!B2", "E934 Units!C2"])


@pytest.mark.parametrize("words", [": Tỷ lệ có việc làm (%)", " (việc làm)", "\nViệc làm"])
def test_a_pasted_header_that_names_another_criterion_is_refused(year, words):
    year.units["B2"] = f"Chỉ tiêu 1{words}"
    with pytest.raises(cr.SpecError) as refusal:
        year.load()
    (error,) = refusal.value.diagnostics
    assert (error.code, error.values["wanted"].en) == ("E987", "Target 2")


@pytest.mark.parametrize("header", ["Target 1", "Target 1: Tỷ lệ", "Target 1: NS, in %, at least"])
def test_a_shortened_header_is_read(year, header):
    year.units["B2"] = header
    assert year.outcome() == (TOTAL, [])


def test_a_narrower_question_does_not_take_the_targets_in_silence(year):
    year.type(MEASURES, "id", "water", {"title.vi": "Tỷ lệ nước"})
    assert year.outcome() == (TOTAL, ["E935 Units!B2"])


def test_a_new_row_does_not_take_the_targets_of_a_deleted_one_in_silence(year):
    year[CRITERIA].cut(4, 1)
    year[REVIEW].cut(year[REVIEW].row("review.number", "1"), 1)
    rule = "Hỏi “Bảo hiểm (%)”, càng cao càng tốt: đạt chỉ tiêu thì đủ điểm, không đạt thì 0 điểm"
    year[CRITERIA].paste(4, [["1", "Y tế", "Criterion", 20, rule]])
    assert "E935" in [warning.code for warning in year.load().warnings]


def test_a_correction_follows_a_criterion_with_a_new_number_and_title(year):
    correction = "Start with 20 points.\nAsk “Số lần”: for each case take 3 points."
    year.type(REVIEW, "review.number", "3", {"review.correction": correction})
    year.type(CRITERIA, "id", "3", {"title.vi": "Chế độ thông tin"})
    year.exchange("3", "4")
    assert year.outcome() == (TOTAL - 4, [])


@pytest.mark.slow
def test_ready_criteria_without_titles_are_known_when_renumbered(tmp_path):
    covenant = cr.import_table("TT;Nội dung;Điểm\n1;Việc;40".encode()).definition()
    covenant["measures"] = {}
    covenant["ranking"]["tie_breakers"] = [{"points": "1"}]
    covenant["contents"][0]["criteria"] = [
        {"id": number, "use": name, "points": "20", "with": {"target": "80"}}
        for number, name in (("1", "police.clearance"), ("2", "courts.civil_settlement"))
    ]
    path = tmp_path / "covenant.xlsx"
    path.write_bytes(bloc_workbook({"covenant.yaml": covenant}, cr.Registry.discover(), "en"))
    book = openpyxl.load_workbook(path)
    book["Criteria"]["A4"] = "2"
    book["Criteria"]["A5"] = "1"
    book.save(path)
    codes = {warning.code for warning in load_as_read(path).warnings}
    assert codes & {"E934", "W907"} == {"E934"}


def test_a_renumbered_content_is_refused(year):
    year.type(GENERAL, "key", "ranking.tie_breakers", {"value": "points of: I"})
    year.exchange("I", "II")
    assert year.outcome() == (TOTAL, ["E934 General!B18"])


def test_a_moved_number_in_a_file_beside_the_workbook_is_refused(year):
    when = [{"not": {"percent": {"of": "3", "is": "< 95"}}}, {"points": "4"}]
    award = {"id": "co", "title": "Cờ", "when": when, "quota": {"at_most": "none"}}
    awards = {"covenant": year.id, "compare": "rounded", "awards": [award]}
    year.exchange("3", "4")
    assert year.outcome(awards=awards)[1] == ["E934 awards[0].when[0].not.percent.of"]


def test_a_link_to_a_moved_number_of_the_same_year_is_refused(year):
    link = {"from": "own", "take": "points", "of": "3", "rounding": "down"}
    links = {"sources": {"own": {"path": "."}}, "figures": {"5": link}}
    (year.folder / "links.yaml").write_text(json.dumps(links), "utf-8")
    year.exchange("3", "4")
    year.book.save(year.folder / "covenant.xlsx")
    assert "E934" in [message.code for message in cr.check(year.folder, registry=CORE)]


@pytest.mark.parametrize("kind", ["csv", "xlsx"])
@pytest.mark.parametrize(("label", "count"), [("4", 1), ("points:5", 1), ("Sáng kiến", 0), ("late", 0)])
def test_a_report_is_refused_only_where_it_names_a_moved_number(year, kind, label, count):
    path = year.folder / f"reports.{kind}"
    if kind == "csv":
        path.write_text(f"unit,measure,value\na,{label},4\n", "utf-8")
    else:
        table = openpyxl.Workbook()
        table.active.append(["unit", label])
        table.active.append(["a", 4])
        table.save(path)
    year.exchange("4", "5")
    assert [warning.code for warning in year.load().warnings].count("E934") == count


@pytest.mark.slow
def test_sheet_names_the_moved_numbers_of_reports_before_it_forgets_them(year):
    (year.folder / "reports.csv").write_text("unit,measure,value\na,points:3,9\n", "utf-8")
    year.exchange("3", "4")
    year.load()
    printed = command("en", "sheet", year.folder, "--out", year.folder / "covenant.xlsx", "--replace")
    assert "E934" in printed
    assert "points:3" in printed


def test_two_targets_of_one_criterion_have_a_column_each(tmp_path):
    year = Edited(tmp_path, lines=[BONUS])
    year.units["C3"] = 4
    assert year.outcome() == (TOTAL + 5, [])


@pytest.mark.parametrize("header", ["Target 1: Số lần, as a number, at least", "Chỉ tiêu 1"])
def test_the_one_column_that_0_9_wrote_for_two_targets_is_the_lines(tmp_path, header):
    year = Edited(tmp_path, lines=[BONUS])
    year.units.delete_cols(2)
    year.units["B2"] = header
    year.units["B3"] = 4
    year[UNITS].type(3, {"more": "targets: {1/1: {target: 80}}"})
    assert year.outcome() == (TOTAL + 5, [])


@pytest.mark.parametrize("header", ["Target 1: Tỷ lệ nước sạch, in %, at least", "Chỉ tiêu 1"])
def test_a_line_that_is_added_later_does_not_take_the_indicators_column(tmp_path, header):
    year = Edited(tmp_path, lines=[BONUS])
    year.units.delete_cols(3)
    year.units["B2"] = header
    assert year.load().registrations[0].targets == {("1/1", "target"): 80, ("2/1", "target"): 60}


def imported_year(edition, figures, names="ab"):
    """Score two communes by a table with a row for each of the *figures*, which both report."""
    rows = [f"{number};{title};20" for number, title in enumerate(figures, 1)]
    covenant = cr.import_table("\n".join(["TT;Nội dung;Điểm", *rows]).encode()).definition()
    rule = "càng cao càng tốt, cộng lại: đạt chỉ tiêu thì đủ điểm, không đạt thì 0 điểm"
    for number in ("1", "2"):
        covenant = cr.apply_wording(covenant, number, f"Hỏi “Diện tích (ha)”, {rule}")
    covenant |= {"edition": edition, "year": {"from": f"{edition}-01-01", "to": f"{edition}-12-31"}}
    covenant |= {"covenant": f"cum-{names}", "title": f"Cụm {names}"}
    levels = {"1": {"target": 100}, "2": {"target": 100}}
    units = [{"unit": unit, "title": f"Xã {unit}", "targets": levels} for unit in names]
    reported = dict(zip(covenant["measures"], figures.values(), strict=True))
    registrations = {"covenant": covenant["covenant"], "units": units}
    reports = [{"unit": unit, **reported} for unit in names]
    return cr.score(cr.load(covenant, registrations=registrations, reports=reports))


@pytest.mark.slow
def test_the_report_adds_up_last_years_figures_of_the_same_criterion():
    before = imported_year("2026", {"Trồng rừng": 111, "Khai hoang": 333})
    now = imported_year("2027", {"Nuôi tôm": 170, "Trồng rừng": 130})
    report = docx.Document(io.BytesIO(cr.papers(now, previous=before)["bao-cao-tong-ket.docx"]))
    texts = [paragraph.text for paragraph in report.paragraphs]
    assert any("260" in text and "222" in text for text in texts)
    assert not any("666" in text for text in texts)


@pytest.mark.slow
def test_the_summary_pairs_the_criteria_of_a_unit_that_changed_its_cluster():
    before = [
        imported_year("2026", {"Trồng rừng": 111, "Khai hoang": 333}, "ab"),
        imported_year("2026", {"Khai hoang": 444, "Trồng rừng": 122}, "cd"),
    ]
    figures = {"Nuôi tôm": 170, "Trồng rừng": 130}
    now = [imported_year("2027", figures, names) for names in ("ac", "bd")]
    summary = docx.Document(io.BytesIO(cr.papers(now, previous=before)["tong-hop.docx"]))
    texts = [paragraph.text for paragraph in summary.paragraphs]
    assert any("520" in text and "466" in text for text in texts)
    assert not any("1.110" in text for text in texts)


def retitled(folder, former, question, title, worksheet=CRITERIA):
    """Return a year whose first criterion was written with the *former* title, and has a new one."""
    year = Edited(folder, title=former)
    year.type(MEASURES, "id", "water", {"title.vi": question})
    if worksheet == CRITERIA:
        year.type(CRITERIA, "id", "1", {"title.vi": title})
    else:
        year.type(REVIEW, "review.number", "1", {"review.title": title})
    return year


@pytest.mark.parametrize("worksheet", [CRITERIA, REVIEW])
@pytest.mark.parametrize(
    ("former", "question", "title"),
    [
        ("Kế hoạch năm 2026", "Kế hoạch năm 2026", "Kế hoạch năm 2027"),
        ("Kế hoạch (năm 2026)", "Kế hoạch (năm 2026)", "Kế hoạch (năm 2027)"),
        ("Trồng rừng", "Trồng rừng (ha)", "Diện tích cây ăn quả"),
        ("Trồng rừng", "Trồng rừng: đã nghiệm thu", "Diện tích cây ăn quả"),
        ("Nước sạch (%)", "Nước sạch", "Bảo hiểm y tế (%)"),
        ("Thu (triệu đồng)", "Thu (triệu đồng)", "Thu (tỷ đồng)"),
        ("Đường thôn 1", "Đường thôn 1", "Đường thôn 12"),
    ],
)
def test_an_old_question_is_named_until_it_is_changed(tmp_path, former, question, title, worksheet):
    year = retitled(tmp_path, former, question, title, worksheet)
    (warning,) = warnings_of(year, "W995")
    assert warning.span.within == "Measures!B3"
    assert question in warning.message("en")
    year.type(MEASURES, "id", "water", {"title.vi": title})
    assert not warnings_of(year, "W995")


@pytest.mark.parametrize(
    ("former", "question", "title"),
    [
        ("Trồng rừng", "Trồng rừng (ha)", "Trồng rừng"),
        ("Trồng rừng", "Trồng rừng (ha)", "Diện tích trồng rừng trong năm"),
        ("Trồng rừng (ha)", "Trồng rừng (ha)", "Trồng rừng tập trung (ha)"),
        ("Trồng rừng (ha)", "Trồng rừng (ha)", "Trồng rừng"),
        ("Tỉ lệ hoà giải", "Tỉ lệ hoà giải", "TỶ LỆ HÒA GIẢI."),
        ("Trồng rừng", "Số ha trồng rừng", "Lâm nghiệp"),
        ("Báo cáo", "Báo cáo nộp chậm", "Chế độ thông tin"),
    ],
)
def test_a_question_that_still_fits_or_has_its_own_words_is_left_alone(tmp_path, former, question, title):
    assert not warnings_of(retitled(tmp_path, former, question, title), "W995")


@pytest.mark.slow
def test_a_row_without_a_title_of_its_own_is_not_taken_for_a_retitled_one():
    covenant = cr.import_table("TT;Nội dung;Điểm\n1;Việc;20".encode()).definition()
    registry = cr.Registry.discover()
    title = next(one.title.vi for one in registry.ready_criteria if one.id == "police.clearance")
    covenant["measures"] = {"own": {"title": title, "unit": "count", "low": "0", "high": "1000"}}
    ready = {"use": "police.clearance", "with": {"target": "80"}, "from": {"police.solved_cases": "own"}}
    covenant["contents"][0]["criteria"] = [{"id": "1", "points": "20", **ready}]
    bloc = cr.load(bloc_workbook({"covenant.yaml": covenant}, registry, "en"))
    assert "W995" not in [warning.code for warning in bloc.warnings]


def test_a_title_that_is_changed_on_both_worksheets_is_noticed(tmp_path):
    year = retitled(tmp_path, "Trồng rừng", "Trồng rừng (ha)", "Cây ăn quả")
    year.type(REVIEW, "review.number", "1", {"review.title": "Cây ăn quả"})
    assert len(warnings_of(year, "W995")) == 1


def test_exchanged_titles_are_noticed_but_exchanged_numbers_change_no_question(year):
    year.type(MEASURES, "id", "water", {"title.vi": "Nước"})
    year.type(MEASURES, "id", "jobs", {"title.vi": "Việc làm"})
    year.exchange("1", "2")
    assert not warnings_of(year, "W995")
    year.exchange("1", "2")
    year.type(CRITERIA, "id", "1", {"title.vi": "Việc làm"})
    year.type(CRITERIA, "id", "2", {"title.vi": "Nước"})
    assert [one.values["question"].vi for one in warnings_of(year, "W995")] == ["Nước", "Việc làm"]


@pytest.mark.slow
@pytest.mark.parametrize(("header", "is_told"), [("Trồng rừng", False), ("jobs", True)])
def test_no_command_asks_to_change_a_question_that_a_report_answers(tmp_path, header, is_told):
    year = retitled(tmp_path, "Trồng rừng", "Trồng rừng", "Cây ăn quả")
    year.units["B2"] = "Target 1"
    (tmp_path / "reports.csv").write_text(f"unit,{header}\na,40\n", "utf-8")
    assert bool(warnings_of(year, "W995")) is is_told
    assert ("W995" in command("en", "form", tmp_path, "--out", tmp_path / "forms")) is is_told
    rewriting = ("en", "sheet", tmp_path, "--out", tmp_path / "covenant.xlsx", "--replace")
    assert ("W995" in command(*rewriting)) is is_told
    assert "W995" not in command(*rewriting)
    assert cr.load(tmp_path).covenant.measures["water"].title.vi == "Trồng rừng"


@pytest.mark.slow
def test_rewriting_names_the_folder_of_the_old_file_without_a_warning(year):
    year.load()
    path = year.folder / "covenant.xlsx"
    old = path.read_bytes()
    printed = command("en", "sheet", year.folder, "--out", path, "--replace")
    assert f"moved to `{year.folder / 'ban-cu' / '1'}`" in printed
    assert "W635" not in printed
    assert (year.folder / "ban-cu/1/covenant.xlsx").read_bytes() == old


def test_figures_that_come_later_end_the_warning_of_an_old_question(tmp_path):
    bloc = retitled(tmp_path, "Trồng rừng", "Trồng rừng", "Cây ăn quả").load()
    assert "W995" in [warning.code for warning in bloc.warnings]
    assert "W995" not in [warning.code for warning in cr.with_frame(bloc, [FIGURES]).warnings]
