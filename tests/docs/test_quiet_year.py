"""A correct year whose units and targets are entered gets "No errors", from the Word table to the next year."""

import re

import openpyxl
import pytest

from covenant_rules._office.cli import run

from .official import do, steps
from .pages import Reader

pytestmark = pytest.mark.slow
VERDICTS = {"en": "No errors.", "vi": "Không có lỗi."}
NEXT_TARGET = 260


def printed_codes(text):
    return set(re.findall(r"\[([EW]\d+)\]", text))


def checked(folder, language, capsys):
    capsys.readouterr()
    run(["check", str(folder), "--lang", language])
    return capsys.readouterr().err


def enter_targets(path):
    book = openpyxl.load_workbook(path)
    units = book["Units" if "Units" in book else "Đơn vị"]
    (column,) = (head.column for head in units[2] if re.match("Target|Chỉ tiêu", head.value or ""))
    for row in units.iter_rows(min_row=3):
        if row[0].value:
            row[column - 1].value = NEXT_TARGET
    book.save(path)


@pytest.mark.parametrize(("name", "language"), [("one-year.md", "en"), ("vi/mot-nam-thi-dua.md", "vi")])
def test_the_year_of_an_official_is_quiet(name, language, tmp_path, capsys):
    (tmp_path / "site").mkdir()
    reader = Reader.in_(tmp_path, tmp_path / "site")
    verdict = VERDICTS[language]
    is_correct = False
    for step in steps(name):
        if isinstance(step, tuple):
            do(tmp_path, *step)
            if is_correct:
                assert checked(tmp_path / "khoi-xa", language, capsys).startswith(verdict), step
        else:
            reader.follow(step)
            is_correct = is_correct or verdict in step.text

    assert is_correct
    assert checked(tmp_path / "khoi-xa", language, capsys).startswith(verdict)

    following = tmp_path / "khoi-xa-2027"
    assert printed_codes(checked(following, language, capsys)) == {"W410"}
    enter_targets(following / "covenant.xlsx")
    # Forms print the targets, so they are written once those are known.
    assert run(["form", str(following), "--stage", "half_year", "--out", str(following / "reports")]) == 0
    assert checked(following, language, capsys).startswith(verdict)
