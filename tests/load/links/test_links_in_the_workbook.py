"""Links as an official types them into covenant.xlsx."""

from fractions import Fraction
from pathlib import Path
from shutil import copytree

import openpyxl
import pytest
from attrs import evolve

import covenant_rules as cr
from covenant_rules import model
from covenant_rules._load.workbook.cell_syntax import cell_value, facts_from_lines, words_to_ids
from covenant_rules._load.workbook.links import COLUMNS
from covenant_rules._office.cli import run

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


@pytest.mark.parametrize("stages", ["self, final", "[self, final]", "Tự chấm, final", "Tự chấm; final"])
def test_a_link_serves_each_stage_of_a_typed_list(stages, tmp_path):
    file = typed(tmp_path, SOURCE, FIGURE | {"stages": stages})
    assert cr.score(cr.load(file.parent))["a"].total == 90


def test_rows_in_words(tmp_path):
    match = {"kind": "Ghép đơn vị", "from": "Năm trước", "name": "c", "of": "a, b"}
    group = {
        "kind": "Lập nhóm",
        "from": "Năm trước",
        "name": "Dẫn đầu",
        "take": "điểm",
        "is": "từ 89,5 trở lên",
        "over": "thấp nhất",
    }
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
    (problem,) = [problem for problem in cr.check(typed(tmp_path, SOURCE, row)) if problem.severity == "error"]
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


def test_next_year_says_that_this_one_has_no_reports(tmp_path, capsys):
    assert run(["next-year", str(write(tmp_path / "2025", {"a": None})), "--out", str(tmp_path / "2026")]) == 0
    assert "W455" in capsys.readouterr().err
    assert "W455" in {problem.code for problem in cr.check(tmp_path / "2026")}


def test_one_column_holds_the_target_of_all_lines_of_a_criterion(tmp_path):
    line = {"with": {"target": "registered", "exceed": "stop"}, "from": {"actual": "x"}}
    lines = [{"award": "core.proportional", **line}, {"bonus": "core.proportional", "points": 5, **line}]
    criteria = [
        {"id": "1.1", "title": "Thu", "points": 50, "lines": lines},
        {"id": "1.10", "title": "Chi", "points": 50, "like": "1.1"},
    ]
    contents = [{"id": "1", "title": "Một", "points": 100, "criteria": criteria}]
    file = as_workbook(write(tmp_path / "2025", {"a": 40}, contents=contents), "--lang", "vi")
    book = openpyxl.load_workbook(file)
    units = book["Đơn vị"]
    assert [units["B2"].value, units["C2"].value] == [
        f"Chỉ tiêu {criterion}: Tỷ lệ, tính bằng %, tối thiểu" for criterion in ("1.1", "1.10")
    ]
    for cell, value in {"B3": 80, "C2": "chi tieu 1.10 (%)", "C3": "62,5", "O2": "Chỉ tiêu 9", "O3": 1}.items():
        units[cell] = value
    book.save(file)
    bloc = cr.load(file)
    assert cr.score(bloc)["a"].total == 55 * (Fraction(40, 80) + Fraction(400, 625))
    assert [warning.span.column for warning in bloc.warnings if warning.code == "W456"] == [15]


@pytest.mark.parametrize(
    ("key", "text", "expected"),
    [
        ("with", "chỉ tiêu: Đăng kí", {"target": "registered"}),
        (
            "ranking.tie_breakers",
            "Điểm nội dung A\nít điểm trừ hơn\nnhiều điểm trừ hơn",
            [{"points": "A"}, "penalty", "nhiều điểm trừ hơn"],
        ),
        ("more", "tỷ lệ thông qua: trên 50%\ntỷ lệ dự họp: ít nhất 2/3", {"passes": "> 50%", "quorum/share": ">= 2/3"}),
        ("when", "đã được các năm trước: Cờ, 2 năm liền", [{"earlier": {"award": "Cờ", "running": "2"}}]),
        (
            "when",
            "không phải: đã được các năm trước: Cờ 3 lần trong 5 năm",
            [{"not": {"earlier": {"award": "Cờ", "times": "3", "within": "5"}}}],
        ),
        ("groups", "Văn phòng: A, B\nTrống: không có", {"Văn phòng": ["A", "B"], "Trống": []}),
        (
            "ballots",
            "có mặt: 9 người\na: 3 phiếu\nb: 6/9\nc: 1/2",
            {"present": "9", "votes": {"a": "3", "b": "6", "c": "1/2"}},
        ),
    ],
)
def test_cells_as_officials_word_them(key, text, expected):
    value = words_to_ids(cell_value(text, None, key), key, awards=key in ("more", "ballots", "when"))
    assert facts_from_lines(key, value) == expected


def test_next_year_says_that_history_needs_dates(tmp_path, capsys):
    covenant = write(tmp_path / "2025", {"a": 1}) / "covenant.yaml"
    covenant.write_text(
        model.to_yaml(evolve(model.read(model.Covenant, covenant), year=model.Dates())), encoding="utf-8"
    )
    assert run(["next-year", str(covenant), "--out", str(tmp_path / "2026")]) == 0
    assert "W457" in capsys.readouterr().err


def test_posts_and_groups_stand_beside_each_person(tmp_path):
    decree = copytree(Path(__file__).parents[3] / "specs/nghi-dinh-335/2026", tmp_path / "2026")
    file = as_workbook(decree / "cong-chuc", "--lang", "vi")
    book = openpyxl.load_workbook(file)
    people = book["Đơn vị"]
    assert [people["K3"].value, people["L3"].value] == ["lanh-dao", "lanh-dao, dung-dau"]
    people.append({"A": "Anh Nam", "K": "Tháng 1: chuyên môn\ntháng 4: Lãnh đạo", "L": "Văn phòng; Ốm đau thai sản"})
    people.append({"A": "Chị Lan", "K": "Lãnh đạo", "L": "Tổ mới"})
    book.save(file)
    bloc = cr.load(file, reports=[])
    nam, lan = bloc.registrations[-2:]
    assert (nam.posts["t3"], nam.posts["t4"], lan.posts["t1"]) == ("chuyen-mon", "lanh-dao", "lanh-dao")
    groups = bloc.awards.year.groups
    assert (groups["van-phong"][-1], groups["om-dau-thai-san"], groups["Tổ mới"]) == (
        "anh-nam",
        ("b6", "anh-nam"),
        ("chi-lan",),
    )
