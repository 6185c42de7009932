"""What offices do to a form, or to the workbook of the year, and expect to be understood."""

import openpyxl
import pytest
from tests.load.forms import person
from tests.support.folders import CORE
from tests.support.office import COVENANT, HALF_YEARS, REGISTRATIONS, TASKS
from tests.support.slots import covenant_with, slot

import covenant_rules as cr
from covenant_rules._common.language import word
from covenant_rules._load.loader import inspect_files
from covenant_rules._load.year_files import Files
from covenant_rules._office.cli import run
from covenant_rules._office.xlsx.form import form


def load(covenant=COVENANT, book=None):
    reports = None if book is None else person.saved(book)
    return cr.load(covenant.encode(), registrations=REGISTRATIONS.encode(), reports=reports, registry=CORE)


def blank_form(covenant=COVENANT, language="vi"):
    return person.opened(form(load(covenant), unit="a", language=language))


def test_points_with_who_decided_replace_the_evidence():
    book = blank_form()
    person.cell(book, "ho_so").value = 90
    person.cell(book, "points:1.1").value = 30
    with pytest.raises(cr.CovenantError, match="E522"):
        load(book=book)
    person.cell(book, "points:1.1", person.NOTE).value = "họp cụm"
    bloc = load(book=book)
    assert bloc.reports[0].agreed == {"1.1": "họp cụm"}
    assert cr.score(bloc)["a"].card.criteria["1.1"].points.exact == 30
    assert load(book=person.opened(form(bloc, unit="a", prefill="final"))).reports == bloc.reports


@pytest.mark.parametrize(("language", "name"), [("vi", "Nhiệm vụ"), ("en", "Tasks")])
def test_a_form_takes_tasks_and_points_for_one_period(language, name):
    """Done: 2 x 3 of 2 x 4."""
    covenant = (
        COVENANT.replace(
            "value: ho_so", "value: {ratio: {of: work.done, to: work.assigned, if_zero: 0}, low: 0, high: 100}"
        )
        + HALF_YEARS
        + TASKS
    )
    book = blank_form(covenant, language)
    assert not [key for _, key in person.asked(book) if key.startswith("work.")]
    for column, value in enumerate(["Đề án", 2, 4, 3, 0, 0], 3):
        book[name].cell(3, column, value)
    person.cell(book, "points:1.3@h2").value = 7
    (report,) = load(covenant, book).reports
    assert (report.values["work.done@h1"], report.values["work.assigned@h1"]) == (6, 8)
    assert report.stated == {"1.3@h2": 7}


def test_a_signed_form_without_its_last_worksheet_outlives_a_new_title():
    book = blank_form()
    person.cell(book, "vu").value = "3 vụ"
    book.worksheets[0].append([None, "Nguyễn Văn A"])
    book.remove(book["Trường hợp khác"])
    bloc = load(COVENANT.replace("Số vụ khiếu nại", "Số đơn khiếu nại"), book)
    assert bloc.reports[0].values == {"vu": 3}
    assert {warning.code for warning in bloc.warnings} == {"W614", "W621"}
    with pytest.raises(cr.CovenantError, match="E907"):
        load(COVENANT.replace("(đồng)", "(triệu đồng)"), book)


def test_a_mark_that_said_no_is_prefilled_as_no():
    bloc = cr.with_frame(load(), [{"unit": "a", "invalid:ho_so": "hợp lệ", "note": "đã kiểm tra"}])
    assert load(book=person.opened(form(bloc, unit="a", prefill="final"))).reports == bloc.reports


def test_a_title_of_another_row_is_no_rewording():
    book = blank_form()
    person.cell(book, "#1.1", 2).value = "Ngân sách"
    with pytest.raises(cr.CovenantError, match="E914"):
        load(book=book)


def test_a_neighbours_form_is_not_booked_to_the_neighbour():
    book = blank_form()
    heading = book.worksheets[0]["A4"]
    heading.value = heading.value.replace("Tân Thạnh", "Cộng Hòa")
    with pytest.raises(cr.CovenantError, match="E622"):
        load(book=book)


def test_every_unit_gets_a_file_that_windows_allows(tmp_path):
    (tmp_path / "covenant.yaml").write_text(COVENANT, "utf-8")
    units = REGISTRATIONS.replace("unit: a", "unit: con").replace("unit: b", "unit: D")
    (tmp_path / "registrations.yaml").write_text(units, "utf-8")
    assert run(["form", str(tmp_path), "--out", str(tmp_path / "Bieu mau 15.12")]) == 0
    stems = {path.stem.lower() for path in (tmp_path / "Bieu mau 15.12").iterdir()}
    assert len(stems - {"con"}) == 4


@pytest.mark.slow
@pytest.mark.parametrize("keeps_keys", [True, False])
def test_the_workbook_of_the_year_takes_titles_totals_and_signatures(tmp_path, keeps_keys):
    (tmp_path / "covenant.yaml").write_text(COVENANT, "utf-8")
    (tmp_path / "new").mkdir()
    path = tmp_path / "new/covenant.xlsx"
    assert run(["sheet", str(tmp_path), "--out", str(path)]) == 0
    book = openpyxl.load_workbook(path)
    for row, text in enumerate(
        ["Xã Tân Thạnh", "Xã Tân Thành", "Tổng cộng: 2 đơn vị", "NGƯỜI LẬP BIỂU", "Nguyễn Văn A"], 3
    ):
        book["Đơn vị"].cell(row, 1, text)
    (awards,) = (sheet for sheet in book if sheet["A1"].value == "sort")
    for column, value in enumerate([word("worksheets.sort_classes").vi.upper(), "Tốt", 70], 1):
        awards.cell(3, column, value)
    for sheet in book:
        if not keeps_keys:
            sheet.delete_rows(1)
        sheet.insert_rows(1)
        sheet["A1"] = "CỤM THI ĐUA SỐ 1"
    book.save(path)
    loaded = inspect_files(Files.of(path), CORE)
    assert [unit.title.vi for unit in loaded.bloc.registrations] == ["Xã Tân Thạnh", "Xã Tân Thành"]
    assert len({unit.unit for unit in loaded.bloc.registrations}) == 2
    assert loaded.bloc.covenant.measures == load().covenant.measures
    assert {"W614", "E937"} <= {problem.code for problem in loaded.diagnostics}


def test_a_divided_units_form_may_lack_the_figure_of_another_successor():
    """The forms of 0.5.0 had no such row."""
    measures = {
        name: {"title": name, "unit": "count", "low": 0, "high": 99, "merge": "sum"} for name in ("patrols", "visits")
    }
    units = []
    for name in measures:
        filling = {"title": name, "indicator": {"figure": name, "better": "higher"}, "with": {"target": 10}}
        units.append(
            {
                "unit": name,
                "title": name,
                "merged_from": [f"{name}-east", "old"],
                "shares": {"old": 50},
                "slots": {"1.1": filling},
            }
        )
    parts = {"path": covenant_with(slot()), "registrations": {"covenant": "k", "measures": measures, "units": units}}
    book = person.opened(form(cr.load(**parts), unit="old"))
    asked, added = [(sheet, row, key) for sheet, row, _, key in person.rows(book) if key in measures]
    person.cell(book, asked[2]).value = 8
    added[0].delete_rows(added[1])

    assert cr.load(**parts, reports=person.saved(book)).at("final")["old"].values == {asked[2]: 8}


FURTHER_CRITERION = """\
      - id: "1.7"
        title: Kỷ luật
        points: 0
        lines: [{id: phat, penalty: core.per_case, with: {each: 1}, from: {count: vu}}]
"""
CORRECTED = (
    COVENANT.replace("when_invalid: zero", "when_invalid: zero, not_applicable: full")
    + FURTHER_CRITERION
    + "corrects: {appraised: final}\n"
)
DECISIONS = {
    "waiver:phat": "Hội đồng",
    "not_applicable:1.1": "có",
    "invalid:ho_so": "có",
    "agreed:1.1": 30,
    "points:1.3": 7,
}


def prefilled_correction(folder, key):
    """Write a year whose first stage has a decision, and return the opened form of its correction."""
    (folder / "reports").mkdir()
    (folder / "covenant.yaml").write_text(CORRECTED, "utf-8")
    (folder / "registrations.yaml").write_text(REGISTRATIONS, "utf-8")
    rows = f"unit,measure,value,note\na,ho_so,90,\na,{key},{DECISIONS[key]},Họp cụm\n"
    (folder / "reports" / "first.csv").write_text(rows, "utf-8")
    return person.opened(form(cr.load(folder), unit="a", stage="appraised", prefill="final"))


def corrected_report(folder, book):
    book.save(folder / "reports" / "second.xlsx")
    return cr.load(folder).at("appraised")["a"]


def decisions_in(report):
    return [*report.waivers, *report.not_applicable, *report.invalid, *report.stated]


@pytest.mark.parametrize("keeps_reason", [False, True])
@pytest.mark.parametrize("key", DECISIONS)
def test_clearing_a_prefilled_decision_withdraws_it(key, keeps_reason, tmp_path):
    book = prefilled_correction(tmp_path, key)
    assert decisions_in(corrected_report(tmp_path, book)) == [key.partition(":")[2]]

    person.cell(book, key).value = None
    if not keeps_reason:
        person.cell(book, key, person.NOTE).value = None
    report = corrected_report(tmp_path, book)

    assert decisions_in(report) == []
    assert report.values == {"ho_so": 90}


def test_cleared_points_may_be_entered_anew_in_the_usual_row(tmp_path):
    book = prefilled_correction(tmp_path, "agreed:1.1")
    person.cell(book, "agreed:1.1").value = None
    person.cell(book, "points:1.1").value = 25
    person.cell(book, "points:1.1", person.NOTE).value = "Họp lại"

    assert corrected_report(tmp_path, book).stated == {"1.1": 25}
