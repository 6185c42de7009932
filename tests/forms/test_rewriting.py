"""`form` is run again on the folder in which the filled forms are kept."""

from __future__ import annotations

from pathlib import Path

import pytest
from openpyxl import load_workbook

from covenant_rules.cli import run

from . import sheet

pytestmark = pytest.mark.slow


@pytest.fixture
def command(tmp_path):
    arguments = ["form", str(sheet.write(tmp_path / "bloc")), "--out", str(tmp_path / "forms")]
    assert run(arguments) == 0
    return arguments


def fill(path, cell, value, worksheet="Nội dung 1"):
    book = load_workbook(path)
    book[worksheet][cell] = value
    book.save(path)
    return path.read_bytes()


@pytest.mark.parametrize(("cell", "value"), [("F10", 0), ("G10", "BC 12"), ("H9", 5), ("F10", "=1+1")])
def test_a_filled_form_is_kept_and_a_missing_one_written(command, tmp_path, capsys, cell, value):
    kept, missing = sorted((tmp_path / "forms").iterdir())
    filled = fill(kept, cell, value)
    missing.unlink()

    assert run(command) != 0
    assert "E567" in capsys.readouterr().err
    assert kept.read_bytes() == filled
    assert missing.exists()
    assert run([*command, "--replace"]) == 0
    assert not load_workbook(kept)["Nội dung 1"][cell].value


def test_blank_forms_are_renewed_but_no_other_file(command, tmp_path):
    path = tmp_path / "forms/so-noi-vu.xlsx"

    assert run([*command, "--lang", "en"]) == 0
    assert "Other cases" in load_workbook(path).sheetnames
    for data in (b"PK\x03\x04damaged", b"unit,ho_so\nso-noi-vu,9"):
        path.write_bytes(data)
        assert run(command) != 0
        assert path.read_bytes() == data


def test_tasks_alone_are_kept(tmp_path):
    path = tmp_path / "form.xlsx"
    command = ["form", str(Path(__file__).parents[2] / "specs/rule-forms/R36"), "--out", str(path)]
    assert run([*command, "--lang", "en"]) == 0
    assert run(command) == 0
    filled = fill(path, "B12", "Đề án", "Nhiệm vụ")

    assert run(command) != 0
    assert path.read_bytes() == filled


def test_two_stages_share_a_folder(command, tmp_path):
    assert run([*command, "--stage", "half_year"]) == 0

    names = {path.stem for path in (tmp_path / "forms").iterdir()}
    assert names == {"so-noi-vu", "so-tai-chinh", "so-noi-vu-so-ket", "so-tai-chinh-so-ket"}
