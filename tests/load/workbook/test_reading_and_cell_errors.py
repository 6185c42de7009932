"""What is wrong in a workbook is told by its cell, and a workbook stands where `covenant.yaml` stood."""

from __future__ import annotations

import re
from datetime import date
from fractions import Fraction

import openpyxl
import pytest
from tests.docs.pages import DOCS
from tests.load.forms import person

from covenant_rules._common.language import words
from covenant_rules._compiler.structuring import IDENTIFIER
from covenant_rules._engine.formula.table import Band
from covenant_rules._engine.model.conditions import Marked, Measured, Not
from covenant_rules._engine.rules.registry import Registry
from covenant_rules._load.loader import check, inspect_files
from covenant_rules._load.workbook.cell_syntax import choice_words
from covenant_rules._load.year_files import Files
from covenant_rules._office.cli import run

CORE = Registry.of()
SHEET = """
covenant: vi-du
edition: "2026"
title: Giao ước thi đua
source: Quyết định 1
scale: 10
year: {from: 2026-01-01, to: 2026-12-31}
rounding: {decimals: 2, mode: half_up, at: total}
ranking: {method: dense, precision: rounded, ties: shared}
when_missing: pending
measures:
  settled: {title: Tỷ lệ giải quyết, unit: percent, low: 0, high: 100}
  late: {title: Báo cáo trễ, unit: count, low: 0, high: 100}
contents:
  - id: "1"
    title: Nội dung
    points: 10
    criteria:
      - id: "1.10"
        title: Giải quyết hồ sơ
        points: 10
        limits: {penalty: 2}
        lines:
          - award: core.banded
            with: {table: {">= 90": 10, "< 90": 5}}
            from: {value: settled}
          - penalty: core.per_case
            with: {each: 0.5}
            from: {count: late}
"""


@pytest.fixture
def folder(tmp_path):
    """A bloc-year's folder whose sheet is a workbook."""
    (tmp_path / "old").mkdir()
    (tmp_path / "old/covenant.yaml").write_text(SHEET, encoding="utf-8")
    (tmp_path / "new").mkdir()
    assert run(["sheet", str(tmp_path / "old"), "--out", str(tmp_path / "new/covenant.xlsx")]) == 0
    return tmp_path / "new"


def edited(folder, **cells):
    """Return the errors of the sheet after *cells* of its first worksheet were filled in, each with its place."""
    book = openpyxl.load_workbook(folder / "covenant.xlsx")
    for cell, value in cells.items():
        book.worksheets[0][cell] = value
    book.save(folder / "covenant.xlsx")
    found = check(folder, registry=CORE)
    return [(one.code, one.span.within) for one in found if one.code.startswith("E")]


@pytest.mark.slow
def test_a_sheet_that_excel_saved_is_still_right(folder):
    """Saving alone changes nothing; new points and a band are read."""
    assert edited(folder) == []
    assert edited(folder, F5=">= 80: 10\n< 80: 2.5") == []
    (line, _) = inspect_files(Files.of(folder), CORE).bloc.covenant.contents[0].criteria[0].items
    assert [line.formula.data.points([Fraction(value)]) for value in (79, 80)] == [Fraction("2.5"), 10]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("cells", "code", "place"),
    [
        ({"E6": "core.per_cas"}, "E204", "E6"),  # a rule misspelt
        ({"F5": ">= 90: 10\n< 90: 2,500"}, "E160", "F5"),  # a comma that could part thousands
        ({"F5": ">= 90: 10\n< 80: 5"}, "E330", "F5"),  # values without a band
        ({"F5": ">= 90: 10\n>= 90: 5"}, "E113", "F5"),  # a band twice
        ({"H6": "each: 0.5\nech: 1"}, "E245", "H6"),  # a setting that the rule does not have
        ({"C6": "Trừ"}, "E216", "C6"),  # no kind of row
        ({"C4": "Chấm điểm"}, "E944", "C4"),  # a line under a content alone, and what follows hangs in the air
        ({"C6": "– Trừ điểm"}, "E944", "C6"),  # a member without a group
        ({"D4": "=5+5"}, "E917", "D4"),  # a formula
        ({"D4": "mười"}, "E151", "D4"),
        ({"Q4": "giới hạn"}, "E203", "Q4"),
        ({"O4": 2, "Q4": "limits: {penalty: 1}"}, "E113", "Q4"),  # said in two cells
        ({"E6": None}, "E210", "C6"),
    ],
)
def test_an_error_is_told_by_its_cell(folder, cells, code, place):
    assert (code, f"Bảng điểm!{place}") in edited(folder, **cells)


@pytest.mark.slow
def test_columns_may_be_moved_and_remarks_added(folder):
    """The first row, which is hidden, says what a column holds; one without a key is passed over."""
    before = inspect_files(Files.of(folder), CORE).bloc.covenant.contents
    book = openpyxl.load_workbook(folder / "covenant.xlsx")
    book.worksheets[0].insert_cols(1, 2)
    book.worksheets[0]["A4"] = "hỏi lại phòng tổ chức"
    book.worksheets[0].insert_rows(2)
    book.save(folder / "covenant.xlsx")
    assert inspect_files(Files.of(folder), CORE).bloc.covenant.contents == before


def test_what_the_whole_sheet_lacks_is_told_where_it_stands(folder):
    book = openpyxl.load_workbook(folder / "covenant.xlsx")
    general = book["Quy định chung"]
    (row,) = (row for row in general.iter_rows() if row[2].value == "rounding.mode")
    row[1].value = None
    book.save(folder / "covenant.xlsx")
    (found,) = (one for one in check(folder, registry=CORE) if one.code == "E202")
    assert found.span.within == f"Quy định chung!B{row[0].row}"


def test_two_sheets_in_a_folder_are_one_too_many(folder, capsys):
    """Nobody could say which of them counts."""
    assert run(["sheet", str(folder), "--out", str(folder / "covenant.yaml")]) == 0
    assert run(["score", str(folder)]) == 1
    assert "E945" in capsys.readouterr().err
    assert run(["sheet", str(folder), "--out", str(folder.parent / "x.yaml")]) == 1
    (folder / "covenant.xlsx").unlink()
    assert not [one for one in check(folder, registry=CORE) if one.code.startswith("E")]


def test_another_workbook_is_no_sheet(tmp_path):
    book = openpyxl.Workbook()
    book.active.append(["TT", "Nội dung", "Điểm chuẩn"])
    book.save(tmp_path / "covenant.xlsx")
    assert [one.code for one in check(tmp_path, registry=CORE)] == ["E943"]


def test_a_text_that_no_cell_holds_is_not_cut(tmp_path, capsys):
    (tmp_path / "covenant.yaml").write_text(SHEET.replace("Quyết định 1", "x" * 33_000), encoding="utf-8")
    assert run(["sheet", str(tmp_path), "--out", str(tmp_path / "x.xlsx")]) == 1
    assert "E946" in capsys.readouterr().err
    assert not (tmp_path / "x.xlsx").exists()


# Units, classes and awards, in words

TITLE, SORT = "Tên", "Loại quyết định"
CLASSES = [
    {SORT: "Xếp loại", TITLE: "Tốt", "Tổng điểm": "từ 7,5 trở lên"},
    {SORT: "xếp loại", TITLE: "Chưa tốt", "Tổng điểm": "dưới 7,5"},
]


def ballot():
    """Return the row of a ballot among five members, with its votes."""
    how = [
        "thành viên: 5",
        "tính trên số: có mặt",
        "tỷ lệ thông qua: > 50 %",
        "hình thức: bỏ phiếu kín",
        "gửi phiếu bằng văn bản: không",
        "tỷ lệ dự họp: >= 2/3",
        "dự họp đếm số: có mặt",
    ]
    result = "có mặt: 5\nXã Tân Hòa: 4\nXã An Bình: 1"
    return {SORT: "Bỏ phiếu", TITLE: "Suy tôn", "Kết quả, danh sách": result, "Quy định khác": "\n".join(how)}


def general(folder, **values):
    """Write *values* beside their keys among the general rules; awards look at rounded totals."""
    book = openpyxl.load_workbook(folder / "covenant.xlsx")
    values = {"awards.compare": "Tổng điểm đã làm tròn", **values}
    for row in book["Quy định chung"].iter_rows():
        row[1].value = values.get(row[2].value, row[1].value)
    book.save(folder / "covenant.xlsx")


def award(condition):
    return {SORT: "Khen thưởng", TITLE: "Cờ", "Điều kiện": condition, "Số suất": "không giới hạn"}


@pytest.mark.slow
def test_names_alone_make_units_and_awards(folder):
    """Whoever has no ids is called by name; a commune that was merged in July has its day and its parts."""
    units = [
        {"Tên đơn vị": "Xã An Bình", "Xếp hạng": "Không", "Lý do không xếp hạng": "xã điểm"},
        {"Tên đơn vị": "Xã Tân Hòa", "Có từ ngày": "01/07/2026", "Sáp nhập từ": "Xã Hòa Bình, Xã Hòa An"},
    ]
    person.type_rows(folder / "covenant.xlsx", "Đơn vị", units)
    person.type_rows(folder / "covenant.xlsx", "Xếp loại, khen thưởng", [*CLASSES, ballot(), award("xếp loại: Tốt")])
    (missing,) = check(folder, registry=CORE)
    assert (missing.code, missing.span.sheet.name) == ("E878", "Quy định chung")
    general(folder)
    bloc = inspect_files(Files.of(folder), CORE).require_bloc()
    first, second = bloc.registrations
    assert (first.unit, first.ranked, first.unranked_because) == ("xa-an-binh", False, "xã điểm")
    assert (second.active.first, second.merged_from) == (date(2026, 7, 1), ("xa-hoa-binh", "xa-hoa-an"))
    assert second.former_names["xa-hoa-an"].vi == "Xã Hòa An"
    assert [one.points.low for one in bloc.awards.classes] == [Fraction("7.5"), None]
    assert bloc.awards.awards[0].when == (Marked("class", ("tot",)),)
    assert bloc.awards.year.ballots["suy-ton"].votes == {"xa-tan-hoa": 4, "xa-an-binh": 1}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("page", "classes"),
    [
        ("vi/nhap-bang-diem.md", {"Hoàn thành xuất sắc": "Tốt"}),
        ("import.md", {"Excellent": "Tốt", "Nomination": "Suy tôn"}),
    ],
)
def test_the_conditions_that_a_page_shows_are_read(folder, page, classes):
    """Each stands as it is written there; the names are those of this workbook."""
    shown = re.findall(r"^\| `([^`]+: [^`]+)` \|", (DOCS / page).read_text(encoding="utf-8"), re.MULTILINE)
    assert len(shown) == 6
    text = "\n".join(shown)
    for name, own in classes.items():
        text = text.replace(name, own)
    person.type_rows(
        folder / "covenant.xlsx", "Đơn vị", [{"Tên đơn vị": f"Xã {one}"} for one in ("Tân Hòa", "An Bình")]
    )
    person.type_rows(folder / "covenant.xlsx", "Xếp loại, khen thưởng", [*CLASSES, ballot(), award(text)])
    general(folder, **{"awards.facts.violations": "không có"})
    assert inspect_files(Files.of(folder), CORE).require_bloc().awards.awards[0].when == (
        Measured("rank", Band(Fraction(1), Fraction(1))),
        Measured("points", Band(low=Fraction(90))),
        Marked("class", ("tot",)),
        Measured("weakest", Band(low=Fraction(85)), "criteria"),
        Not(Marked("violation", ("any",))),
        Marked("passed", ("suy-ton",)),
    )


def test_a_word_stands_for_one_thing_and_never_is_another_id():
    """Else a cell could say two things."""
    keys = {name.rpartition(".")[0] for name in words("choices")}
    for key in keys:
        for language in ("vi", "en"):
            said = [one.in_(language).casefold() for one in choice_words(key).values()]
            assert len({*said}) == len(said), key
            labels = [text for name, text in zip(choice_words(key), said, strict=True) if text != name]
            assert not [text for text in labels if IDENTIFIER.fullmatch(text)], key


def test_what_two_files_say_is_told_with_both_names(folder, capsys):
    """The units stand in the workbook and beside it."""
    person.type_rows(folder / "covenant.xlsx", "Đơn vị", [{"Tên đơn vị": "Xã Tân Hòa"}])
    (folder / "registrations.yaml").write_text("covenant: vi-du\nunits: []\n", encoding="utf-8")
    assert run(["score", str(folder), "--lang", "vi"]) == 1
    assert "cả `covenant.xlsx` và `registrations.yaml` đều ghi các đơn vị" in capsys.readouterr().err


@pytest.mark.slow
def test_the_missing_class_of_a_vetoed_unit_is_told_at_its_own_cell(folder):
    veto = {SORT: words("worksheets")["sort_vetoes"].vi, TITLE: "Kỷ luật", "Điều kiện": "có vi phạm: bất kỳ"}
    person.type_rows(folder / "covenant.xlsx", "Xếp loại, khen thưởng", [*CLASSES, veto])
    general(folder)
    page = openpyxl.load_workbook(folder / "covenant.xlsx")["Quy định chung"]
    (empty,) = (row[1] for row in page.iter_rows() if row[2].value == "awards.vetoed")
    (missing,) = (problem for problem in check(folder, registry=CORE) if problem.code == "E878")
    assert str(missing.span).endswith(person.place(empty))
