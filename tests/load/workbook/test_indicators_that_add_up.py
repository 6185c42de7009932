"""A row of the workbook says that an own indicator adds up."""

from pathlib import Path

import openpyxl
import pytest
from tests.load.forms import person
from tests.office.docx.provinces import prose

import covenant_rules as cr
from covenant_rules._office.cli import run

DRIVE = Path(__file__).parents[3] / "specs/mau/cum-xa/dot-2026"
pytestmark = pytest.mark.slow


def workbook_with(folder, answers, unit_of_measure="ha"):
    workbook = folder / "covenant.xlsx"
    assert run(["sheet", str(DRIVE), "--out", str(workbook), "--lang", "en"]) == 0
    person.type_rows(workbook, "Rules of targets", [{"Id of the criterion": "1.2", "A miss earns": "its proportion"}])
    forest = {
        "Id of the criterion": "1.2",
        "Indicator (choose one, or name your own)": "Trồng rừng",
        "Unit (of your own)": unit_of_measure,
        "Direction (of your own)": "more is better",
        "Target": 40,
    }
    rows = [
        forest | {"Registered by": unit, "Adds up (if your own)": answer}
        for unit, answer in zip(("Xã A", "Xã B"), answers, strict=True)
    ]
    person.type_rows(workbook, "Registered targets", rows)
    return workbook


@pytest.mark.parametrize(
    ("answers", "merge"),
    [(("their sum", "Có"), "sum"), ((None, "yes"), "sum"), (("their mean", None), "mean"), ((None, None), None)],
)
def test_the_answer_reaches_the_measure_and_is_written_again(tmp_path, answers, merge):
    workbook = workbook_with(tmp_path, answers)
    assert cr.load(tmp_path).covenant.measures["trong-rung-ha"].merge == merge
    assert run(["sheet", str(tmp_path), "--out", str(workbook), "--replace"]) == 0
    assert cr.load(tmp_path).covenant.measures["trong-rung-ha"].merge == merge


@pytest.mark.parametrize("answers", [("yes", "their mean"), ("their mean", "yes")])
def test_rows_that_disagree_are_refused(tmp_path, answers):
    workbook_with(tmp_path, answers)
    assert [problem.code for problem in cr.check(tmp_path) if problem.severity == "error"] == ["E419"]


@pytest.mark.parametrize(
    ("unit_of_measure", "answer", "printed"),
    [
        ("lần", None, "came to 90"),
        ("lần", "their mean", "mean per unit of 45"),
        ("lần/người/năm", None, "mean per unit of 45"),
        ("lần/năm", "yes", "came to 90"),
    ],
)
def test_a_count_per_head_is_not_added(tmp_path, unit_of_measure, answer, printed):
    workbook_with(tmp_path, (answer, answer), unit_of_measure)
    (name,) = [name for name in cr.load(tmp_path).covenant.measures if name.startswith("trong-rung")]
    bloc = cr.load(tmp_path, reports=[{"unit": "xa-a", name: 42}, {"unit": "xa-b", name: 48}])
    summary = cr.papers([cr.score(bloc)], language="en")["tong-hop.docx"]
    assert printed in prose(summary)


def test_the_former_header_is_read_without_its_hidden_key(tmp_path):
    workbook = workbook_with(tmp_path, (None, None))
    book = openpyxl.load_workbook(workbook)
    (key,) = [cell for cell in book["Measures"][1] if cell.value == "merge"]
    key.offset(1).value = "Khi sáp nhập"
    book["Measures"].delete_rows(1)
    book.save(workbook)
    assert cr.load(tmp_path).covenant.measures["roads"].merge == "sum"
