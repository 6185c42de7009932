"""Links as an official types them into covenant.xlsx."""

import openpyxl
import pytest

import covenant_rules as cr
from covenant_rules import model
from covenant_rules.cli import run
from covenant_rules.files.covenant_xlsx.links import COLUMNS

from .years import award, write

pytestmark = pytest.mark.slow
SOURCE = {"kind": "Nguồn", "from": "Năm trước", "path": '"..\\2024"'}
FIGURE = {"kind": "lấy số liệu", "from": "năm trước", "name": "Tỷ lệ", "take": "Số liệu", "of": "Tỷ lệ"}


def as_workbook(folder, *options):
    workbook = folder.parent / "covenant.xlsx"
    assert run(["sheet", str(folder), "--out", str(workbook), *options]) == 0
    for file in folder.glob("*.yaml"):
        file.unlink()
    return workbook.rename(folder / workbook.name)


def typed(tmp_path, *rows):
    write(tmp_path / "2024", {"a": 90, "b": 40}, year=2024)
    file = as_workbook(write(tmp_path / "2025", {"a": None, "c": None}), "--lang", "vi")
    book = openpyxl.load_workbook(file)
    for row in rows:
        book["Liên kết"].append([row.get(key.removeprefix("link.")) for key in COLUMNS])
    book.save(file)
    return file


def test_rows_in_words(tmp_path):
    match = {"kind": "Ghép đơn vị", "from": "Năm trước", "name": "c", "of": "a, b"}
    group = {"kind": "Lập nhóm", "from": "Năm trước", "name": "Dẫn đầu", "take": "điểm", "is": "từ 89,5 trở lên", "over": "thấp nhất"}
    file = typed(tmp_path, FIGURE | {"over": "bình quân"}, match, SOURCE, group)
    bloc = cr.load(file.parent)
    assert {result.unit: result.total for result in cr.score(bloc)} == {"a": 90, "c": 65}
    assert {unit: member.value.exact for unit, member in bloc.links.groups["Dẫn đầu"].items()} == {"a": 1, "c": 0}
    assert not cr.verify(cr.record(bloc), sources={"Năm trước": tmp_path / "2024"}).warnings
    (file.parent / "links.yaml").write_text("sources: {}")
    assert "E945" in [problem.code for problem in cr.check(file.parent)]


def test_an_uploaded_workbook_opens_no_path(tmp_path):
    file = typed(tmp_path, SOURCE | {"path": str(tmp_path / "2024")}, FIGURE)
    assert [problem.code for problem in cr.check(file.read_bytes())] == ["E451"]


@pytest.mark.parametrize(
    ("row", "code", "column"),
    [
        (FIGURE | {"take": None}, "E482", 1),
        (FIGURE | {"path": "x"}, "E483", 3),
        (FIGURE | {"take": "tiền"}, "E216", 5),
        (FIGURE | {"of": "Doanh thu"}, "E455", 6),
        (FIGURE | {"name": "Doanh thu"}, "E461", 4),
        (SOURCE, "E113", 3),
    ],
)
def test_a_mistake_names_its_cell(tmp_path, row, code, column):
    (problem,) = cr.check(typed(tmp_path, SOURCE, row))
    assert (problem.code, problem.span.line, problem.span.column) == (code, 4, column)


def test_a_decided_class_in_words(tmp_path):
    file = typed(tmp_path)
    book = openpyxl.load_workbook(file)
    row = next(row for row in book["Quy định chung"].rows if row[2].value == "awards.facts.decided")
    row[1].value = "c: Tốt; UBND tỉnh; bão số 3: ngập; mất điện"
    book.save(file)
    assert cr.load(file).awards.year.decided == (model.Decided("c", "good", "UBND tỉnh", "bão số 3: ngập; mất điện"),)


@pytest.mark.parametrize("language", ["vi", "en"])
def test_next_year_stays_a_workbook(tmp_path, language):
    twice = award("twice", {"earlier": {"award": "flag", "running": 2}})
    folder = write(tmp_path / "2025", {"a": 90, "b": 40}, awards=[twice], facts={"earlier": []})
    as_workbook(folder, "--lang", language)
    for name, expected in (("2026", ("flag",)), ("2027", ("flag", "twice"))):
        assert run(["next-year", str(folder), "--out", str(tmp_path / name), "--lang", language]) == 0
        folder = tmp_path / name
        assert [file.name for file in folder.iterdir()] == ["covenant.xlsx"]
        (folder / "reports.csv").write_text("unit,x\na,80\nb,70\n")
        assert cr.conclude(cr.score(cr.load(folder))).of("a") == expected
