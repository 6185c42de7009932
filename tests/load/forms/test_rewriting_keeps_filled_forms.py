"""`form` is run again on the folder in which the filled forms are kept."""

from __future__ import annotations

from errno import EACCES
from pathlib import Path

import pytest
from openpyxl import load_workbook
from openpyxl.styles import Font
from tests.load.forms import sheet

from covenant_rules._office.cli import run

pytestmark = pytest.mark.slow


@pytest.fixture
def command(tmp_path):
    arguments = ["form", str(sheet.write(tmp_path / "bloc")), "--out", str(tmp_path / "forms")]
    assert run(arguments) == 0
    return arguments


def moved_files(folder):
    return {f"{path.parent.name}/{path.name}": path.read_bytes() for path in folder.glob("ban-cu/*/*")}


def fill(path, cell, value, worksheet="Nội dung 1"):
    book = load_workbook(path)
    book[worksheet][cell] = value
    book.save(path)
    return path.read_bytes()


@pytest.mark.parametrize(("cell", "value"), [("F10", 0), ("G10", "BC 12"), ("H9", 5), ("F10", "=1+1")])
def test_a_filled_form_is_moved_and_a_blank_one_written(command, tmp_path, capsys, cell, value):
    path = tmp_path / "forms/so-noi-vu.xlsx"
    blank = path.read_bytes()
    filled = fill(path, cell, value)

    assert run(command) == 0
    assert "W572" in capsys.readouterr().err
    assert path.read_bytes() == blank
    assert moved_files(path.parent) == {"1/so-noi-vu.xlsx": filled}


def test_each_run_has_one_warning_and_its_own_folder(command, tmp_path, capsys):
    forms = tmp_path / "forms"
    expected = {}
    for number in ("1", "2"):
        for path in list(forms.glob("*.xlsx")):
            expected[f"{number}/{path.name}"] = fill(path, "F10", number)
        assert run(command) == 0
        warning = capsys.readouterr().err
        assert warning.count("[W572]") == 1
        assert str(forms / "ban-cu" / number) in warning
        assert "--unit" in warning

    assert moved_files(forms) == expected


def test_one_unit_leaves_the_others_in_place(command, tmp_path):
    path = tmp_path / "forms/so-noi-vu.xlsx"
    filled = fill(path, "F10", 1)

    assert run([*command, "--unit", "so-tai-chinh"]) == 0
    assert path.read_bytes() == filled


def test_prefilling_again_follows_a_change(command, tmp_path):
    path = tmp_path / "forms/so-noi-vu.xlsx"
    for late in (2, 2, 3):
        (tmp_path / "bloc/reports.csv").write_text(f"unit,stage,bao_cao_tre\nso-noi-vu,self,{late}\n")
        assert run([*command, "--prefill", "self"]) == 0

    assert 3 in [cell.value for cell in load_workbook(path)["Nội dung 1"]["F"]]
    assert list(moved_files(path.parent)) == ["1/so-noi-vu.xlsx"]


@pytest.mark.parametrize("data", [b"PK\x03\x04damaged", b"unit,ho_so\nso-noi-vu,9"])
def test_blank_forms_are_renewed_and_other_files_moved(command, tmp_path, data):
    forms = tmp_path / "forms"
    (forms / "so-noi-vu.xlsx").write_bytes(data)

    assert run([*command, "--lang", "en"]) == 0
    assert "Other cases" in load_workbook(forms / "so-tai-chinh.xlsx").sheetnames
    assert moved_files(forms) == {"1/so-noi-vu.xlsx": data}


def test_a_form_that_cannot_be_moved_is_not_overwritten(command, tmp_path, capsys, monkeypatch):
    def refuse(*_):
        raise PermissionError(EACCES, "open in Excel")

    path = tmp_path / "forms/so-noi-vu.xlsx"
    filled = fill(path, "F10", 1)
    monkeypatch.setattr(Path, "rename", refuse)
    monkeypatch.setattr("os.link", refuse)

    assert run(command) != 0
    assert "E560" in capsys.readouterr().err
    assert path.read_bytes() == filled


def test_tasks_alone_are_kept(tmp_path):
    path = tmp_path / "form.xlsx"
    command = ["form", str(Path(__file__).parents[3] / "specs/rule-forms/R36"), "--out", str(path)]
    assert run([*command, "--lang", "en"]) == 0
    assert run(command) == 0
    filled = fill(path, "B12", "Đề án", "Nhiệm vụ")

    assert run(command) == 0
    assert moved_files(tmp_path) == {"1/form.xlsx": filled}


def test_blank_forms_give_their_names_to_another_stage(command, tmp_path):
    assert run([*command, "--stage", "half_year"]) == 0

    assert {path.stem for path in (tmp_path / "forms").iterdir()} == {"so-noi-vu", "so-tai-chinh"}


def test_two_stages_share_a_folder(command, tmp_path):
    fill(tmp_path / "forms/so-noi-vu.xlsx", "F10", 1)
    assert run([*command, "--stage", "half_year"]) == 0

    names = {path.stem for path in (tmp_path / "forms").iterdir()}
    assert names == {"so-noi-vu", "so-tai-chinh", "so-noi-vu-so-ket", "so-tai-chinh-so-ket"}


def test_a_struck_entry_is_kept_too(command, tmp_path):
    path = tmp_path / "forms/so-noi-vu.xlsx"
    book = load_workbook(path)
    book.active["F10"] = 1
    book.active["F10"].font = Font(strike=True)
    book.save(path)
    struck = path.read_bytes()

    assert run(command) == 0

    assert (tmp_path / "forms/ban-cu/1/so-noi-vu.xlsx").read_bytes() == struck
