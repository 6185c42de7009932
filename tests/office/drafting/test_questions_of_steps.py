"""What an imported rule by steps asks for, and that the 0 at which its steps begin is no target."""

import openpyxl
import pytest
from tests.load.rule_text.drawn_rules import CORE
from tests.load.rule_text.worded import confirmed, imported
from tests.office.drafting.tables import as_csv

import covenant_rules as cr
from covenant_rules._explain.rules.indicators import Basis, indicators_of

STEPS = "Cứ 2 lần vắng họp trừ 1 điểm"


def questions(covenant):
    return [measure["title"] for measure in covenant["measures"].values()]


@pytest.mark.parametrize(
    ("words", "question"),
    [
        (STEPS, "Số lần vắng họp"),
        ("Mỗi 02 báo cáo chậm trừ 1 điểm", "Số báo cáo chậm"),
        ("Vắng họp: cứ 2 lần trừ 1 điểm", "Vắng họp: số lần"),
        ("Trừ 1 điểm cho mỗi 3 ngày chậm", "Số ngày chậm"),
    ],
)
def test_a_count_in_steps_is_asked_as_a_count(words, question):
    assert questions(imported("10", words).definition()) == [question]


def test_typed_words_keep_the_question_by_which_stored_reports_name_them():
    assert questions(cr.apply_wording(imported("10", "").definition(), "1", STEPS)) == [STEPS]


@pytest.mark.parametrize(("words", "has_target"), [(STEPS, False), ("Đạt 90%: 10 điểm; cứ giảm 1% trừ 1 điểm", True)])
def test_only_a_stated_level_is_a_target(words, has_target):
    covenant = cr.load(confirmed(imported("10", words).definition()), registry=CORE).covenant
    bases = [indicator.basis for line in covenant.lines for indicator in indicators_of(line, line.sources.values())]
    assert (Basis.TARGET in bases) == has_target


def test_the_form_shows_no_target_for_steps_from_zero():
    covenant = confirmed(imported("10", STEPS).definition())
    bloc = cr.load(covenant, registrations=[cr.model.Registration("an", "An")], registry=CORE)
    rows = [row for page in cr.questions(bloc, "an") for row in page.rows]

    assert rows
    assert not any(row.target for row in rows)


@pytest.mark.parametrize(
    "words", ["Đạt 100% kế hoạch: 20 điểm; cứ giảm 1% trừ 1 điểm", "Điểm = thực hiện/kế hoạch x 20"]
)
def test_a_title_that_names_the_plan_is_asked_as_it_stands(words):
    title = "Thu ngân sách so với kế hoạch"
    table = as_csv([("TT", "Nội dung", "Điểm chuẩn", "Cách chấm"), ("1", title, 20, words)])
    assert questions(cr.import_table(table).definition()) == [title]


@pytest.mark.slow
@pytest.mark.parametrize(("printed", "warnings"), [("0", []), ("2", ["W279"])])
def test_a_form_that_printed_the_0_as_a_target_is_read_as_before(printed, warnings, tmp_path):
    covenant = confirmed(imported("10", STEPS).definition())
    units = {"covenant": covenant["covenant"], "units": [{"unit": "a", "title": "An"}]}
    path = tmp_path / "form.xlsx"
    cr.write_form(cr.load(covenant, registrations=units, registry=CORE), path, unit="a")
    book = openpyxl.load_workbook(path)
    (row,) = (row for sheet in book for row in sheet if len(row) > 5 and str(row[1].value).startswith("Số lần"))
    row[3].value, row[5].value = printed, 3
    book.save(path)

    bloc = cr.load(covenant, registrations=units, reports=path, registry=CORE)
    assert [warning.code for warning in bloc.warnings] == warnings
    assert cr.score(bloc)["a"].total == 10 - 3 // 2
