"""Whatever way the reports came in, their record gives the same results on its own."""

import tempfile
from pathlib import Path

import docx
import openpyxl
import pytest
from hypothesis import HealthCheck, given, settings
from tests.records.years import SHEET, UNITS
from tests.support.folders import write as write_bloc

import covenant_rules as cr
from covenant_rules.testing import bloc_years

ROWS = [["BÁO CÁO SỐ LIỆU", ""], ["Đơn vị", "vụ"], ["A", "1 vụ"], ["B", "3"]]


def write_table(path):
    if path.suffix == ".xlsx":
        workbook = openpyxl.Workbook()
        for row in ROWS:
            workbook.active.append(row)
        workbook.save(path)
    elif path.suffix == ".docx":
        document = docx.Document()
        table = document.add_table(0, 2)
        for row in ROWS:
            for cell, text in zip(table.add_row().cells, row, strict=True):
                cell.text = text
        document.save(path)
    else:
        path.write_text("".join(";".join(row) + "\r\n" for row in ROWS), encoding=path.stem)
    return path


@pytest.mark.parametrize("registered", [True, False])
@pytest.mark.parametrize("name", ["utf-8.csv", "utf-16.csv", "table.xlsx", "table.docx"])
def test_a_table_of_any_format_is_recorded(name, registered, tmp_path):
    """10 - 1 x 0.5 and 10 - 3 x 0.5."""
    folder = write_bloc(tmp_path / "bloc", SHEET, UNITS, "")
    if not registered:
        (folder / "registrations.yaml").unlink()
    bloc = cr.load(folder, reports=write_table(tmp_path / name))

    standings = cr.verify(cr.record(bloc)).standings

    assert [(result.title.vi, result.total) for result in standings] == [("A", 9.5), ("B", 8.5)]


@pytest.mark.slow
@settings(max_examples=25, deadline=None, suppress_health_check=list(HealthCheck))
@given(bloc_years() | bloc_years(complete=False))
def test_any_year_is_recorded_whole(year):
    with tempfile.TemporaryDirectory() as folder:
        bloc = cr.load(year.write(Path(folder)))

    verification = cr.verify(cr.record(bloc), registry=cr.Registry(()))

    assert verification.standings.to_dict()["units"] == cr.score(bloc).to_dict()["units"]


def test_a_stage_that_takes_back_a_rejection_is_recorded(tmp_path):
    """The final stage holds only corrections; with the rejection taken back, a has 10 - 1 x 0.5."""
    sheet = SHEET.replace("    measures:", "    corrects: {final: self}\n    measures:")
    sheet = sheet.replace("from: {count: n}", "from: {count: n}\n            when_invalid: zero")
    rows = [
        {"unit": "a", "stage": "self", "measure": "n", "value": "1", "note": ""},
        {"unit": "a", "stage": "self", "measure": "invalid:n", "value": "có", "note": "thiếu minh chứng"},
        {"unit": "a", "stage": "final", "measure": "invalid:n", "value": "không", "note": ""},
    ]
    bloc = cr.load(write_bloc(tmp_path, sheet, UNITS, ""), reports=rows)

    assert cr.verify(cr.record(bloc)).standings["a"].total == 9.5
