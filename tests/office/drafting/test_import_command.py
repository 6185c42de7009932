"""`covenant-rules import`: the tables of offices become bloc-years that score as a person reads them."""

from __future__ import annotations

import zipfile
from fractions import Fraction
from pathlib import Path

import openpyxl
import pytest
import xlsxwriter
from attrs import evolve
from tests.docs.pages import DOCS, Reader, blocks
from tests.load.forms import person
from tests.office.drafting import tables
from tests.support.shared import shared_file

from covenant_rules._engine.compiled.covenant import Effect
from covenant_rules._engine.formula.quantity import Unit
from covenant_rules._engine.scoring.score import score
from covenant_rules._engine.scoring.unconfirmed import as_if_confirmed
from covenant_rules._load.loader import load
from covenant_rules._load.scoring_tables.numbering import split_label
from covenant_rules._load.scoring_tables.words import PATTERNS
from covenant_rules._office.cli import run
from covenant_rules._office.drafting.draft import import_table
from covenant_rules._office.drafting.items import Item
from covenant_rules._office.drafting.outline import outline_by_numbers

REAL = "tables/tien-giang-bang-diem.docx"  # github.com/synd276/chitieuthidua
UNIT = "don-vi-1"


def imported(table: Path, folder: Path, *options: str) -> Path:
    """Return the bloc-year that a table becomes, with one unit that a person wrote into its workbook."""
    assert run(["import", str(table), "--out", str(folder), "--lang", "en", *options]) == 0
    if not options:
        person.type_rows(folder / "covenant.xlsx", "Units", [{"Title (Vietnamese)": "Đơn vị 1"}])
    assert run(["check", str(folder)]) == 0
    return folder


def total(folder: Path, answers: dict[str, object]) -> Fraction:
    """Return the points of a unit that fills in its form: *answers*, and else nothing to praise or to blame."""
    form = folder / "reports" / "bieu-mau.xlsx"
    form.parent.mkdir()
    assert run(["form", str(folder), "--unit", UNIT, "--out", str(form)]) == 0
    covenant, book = load(folder).covenant, person.opened(form.read_bytes())
    awarded = {name for line in covenant.lines if line.effect is Effect.AWARD for name in line.measures}
    for key, measure in covenant.measures.items():
        choices = {Unit.LEVEL: measure.quantity.names, Unit.YES_NO: ("Không", "Có")}.get(measure.quantity.unit, (0,))
        person.cell(book, key, unit=UNIT).value = answers.get(key, choices[-1 if key in awarded else 0])
    form.write_bytes(person.saved(book))
    return score(as_if_confirmed(load(folder, reports=form.parent)))[UNIT].total


@pytest.mark.parametrize(("name", "pattern"), PATTERNS.items())
def test_each_pattern_finds_its_example(name, pattern):
    assert pattern.search(pattern.example), name


HEAD = ("TT", "Nội dung", "Đơn vị tính", "Điểm", "Cách chấm")  # what is no column of ours is passed over
KEPT = (("I", "Họp", "", "40", ""), ("1", "Dự họp", "", "40", "Khối chấm"), ("II", "Vi phạm", "", "", ""))


@pytest.mark.parametrize(
    ("points", "how", "line", "open_"),
    [
        ("-5", "", "penalty: core.if_any, with: {lose: 5}", 0),
        ("-2", "Mỗi vụ trừ 0,5 điểm", "penalty: core.per_case, at_most: 2, with: {each: 0.5}", 0),
        ("", "Trừ 0,5 điểm/vụ, tối đa trừ 2 điểm", "penalty: core.per_case, at_most: 2, with: {each: 0.5}", 0),
        ("", "Chậm dưới 5 ngày trừ 1 điểm, từ 5 ngày trừ 2 điểm", "penalty: core.levels", 0),
        ("20", "Từ 90% trở lên: 20 điểm, dưới 90%: 5 điểm", 'core.banded, with: {table: {">= 90": 20, "< 90": 5}}', 0),
        ("", "Cứ 02 vụ trừ 1 điểm", "penalty: core.exceed_points", 1),
        ("", "Mỗi vụ trừ 1 điểm, không quá 50% số điểm", "penalty: core.graded", 1),
        ("5 hoặc 10", "Khối chấm", "", 1),
        ("20", "Tốt: 15-20 điểm; khá: dưới 15 điểm", "core.graded", 1),
        ("20", "Đạt 100%: 20 điểm; cứ giảm 1% trừ 0,5 điểm", "{award: core.full}", 1),
    ],
)
def test_points_are_read_as_meant_or_told(points, how, line, open_):
    """A minus takes points, a cap stands beside any word, and what is not applied is asked about; totals are no rows."""
    rows = [
        HEAD,
        *KEPT,
        ("1", "Để xảy ra vụ việc", "vụ", points, how),
        ("", "Cộng mục II", "", "20" * (points == "20"), ""),
        ("", "Tổng (I+II)", "", "60", ""),
    ]
    found = import_table(tables.as_docx(rows))
    assert line in found.covenant
    assert len([row for row in found.rows if row.row == "5" and row.questions]) == open_
    assert "Cộng mục" not in found.covenant


def test_a_table_goes_on_where_a_page_ends():
    """The second part has no head; who signs under it, and a row whose points are merged with those above, give nothing."""
    parts = (
        [HEAD, *KEPT[:2]],
        [
            ("II", "Phong trào", "", "60", ""),
            ("1", "Tham gia", "", "60", "Khối chấm"),
            ("2", "Dự hội thi", "", "", "Khối chấm"),
        ],
        [("Nơi nhận", "TM. KHỐI")],
    )
    found = import_table(tables.as_docx(*parts))
    assert [content["points"] for content in found.definition()["contents"]] == [40, 60]
    assert [row.title for row in found.rows if row.questions] == ["Dự hội thi"]


def test_a_number_that_excel_counts_is_the_one_that_it_shows(tmp_path):
    """Offices let Excel count the rows; without their numbers they would stand under one another."""
    with xlsxwriter.Workbook(tmp_path / "bang.xlsx") as book:
        sheet = book.add_worksheet()
        for row, cells in enumerate(
            [("TT", "Nội dung", "Điểm"), ("I", "Họp", 30), (1, "Dự họp", 10), (None, "Phát biểu", 20)]
        ):
            sheet.write_row(row, 0, cells)
        sheet.write_formula("A4", "=A3+1", value=2)
    (content,) = import_table(tmp_path / "bang.xlsx").definition()["contents"]
    assert [one["points"] for one in content["criteria"]] == [10, 20]


@pytest.mark.parametrize(
    ("numbers", "around"),
    [
        ("A I 1 2 II 1 B I", ". A A.I A.I A A.II . B"),
        ("1 a b 2 a đ e", ". 1 1 . 2 2 2"),
        ("1 1.1 1.2 1.10 2 2.1", ". 1 1 1 . 2"),
        ("XÂY_DỰNG_ĐẢNG 1 2 KINH_TẾ 1", ". XÂY_DỰNG_ĐẢNG XÂY_DỰNG_ĐẢNG . KINH_TẾ"),
        ("I.Đảng 1 II.Kinh_tế 1", ". I . II"),
    ],
)
def test_numbers_say_what_stands_under_what(numbers, around):
    """A section may have its number and its title in one cell that is merged over all columns, or no number."""
    labelled = (split_label(one.replace("_", " ") if len(one) > 4 else f"{one}) x") for one in numbers.split())
    top, _ = outline_by_numbers([Item("1", text, label) for label, text in labelled])

    def path(item: Item) -> str:
        above = path(item.parent) if item.parent and item.parent is not top else ""
        return f"{above}.{item.label.number or item.text}".strip(".")

    def found(item: Item) -> list[str]:
        return [one for inner in item.children for one in ("." if item is top else path(item), *found(inner))]

    assert " ".join(found(top)).replace("1.1.", "1.") == around.replace("_", " ")


@pytest.mark.slow
def test_the_real_table(tmp_path, capsys):
    folder = imported(shared_file(REAL), tmp_path / "khoi")
    covenant = load(folder).covenant
    said = capsys.readouterr().out

    assert {one.id: one.points for one in covenant.contents} == {"1": 80, "2": 2, "3": 10, "4": 3, "5": 5}
    assert {one.headings[0].id: one.headings[0].points for one in covenant.contents[0].criteria} == {
        "a": 30,
        "b": 15,
        "C": 25,
        "d": 10,
    }
    assert all(sum(one.points for one in content.criteria) == content.points for content in covenant.contents)
    assert [len(content.criteria) for content in covenant.contents] == [9 + 4 + 11 + 2, 2, 3, 3, 2]
    assert said.startswith("The table prints a total of 100; a perfect unit gets 100 before bonuses: they agree.")
    doubts = [line for line in said.splitlines() if line.startswith("  ")]
    assert [line.split(":")[0].strip() for line in doubts] == [
        "11",
        "19",
        "21",
        "22",
        "34",
        "62, 182",
        "78",
        "81",
        "132",
        "147",
    ]
    rows = openpyxl.load_workbook(folder / "covenant.xlsx")["Criteria"].iter_rows(values_only=True)
    assert sum(str(cell).startswith("CHƯA RÕ: ") for row in rows for cell in row) == 8
    # Every criterion of this table has a rule.
    assert covenant.unconfirmed == tuple(criterion.id for criterion in covenant.criteria)


@pytest.mark.slow
def test_the_yaml_for_those_who_ask_for_it_says_the_same(tmp_path):
    """The sheet is that of the workbook; its comments are the remarks."""
    found, written = (
        load(imported(shared_file(REAL), tmp_path / name, *options)).covenant
        for name, options in (("workbook", ()), ("yaml", ("--yaml",)))
    )
    assert evolve(found, digest="") == evolve(written, digest="")
    assert (tmp_path / "yaml/covenant.yaml").read_text(encoding="utf-8").count("CHƯA RÕ: ") == 11


@pytest.mark.slow
def test_a_form_of_the_real_table_scores_as_by_hand(tmp_path):
    answers = {
        "a1.1": 2, "a1.2": 2,  # 2 × 0.5 + 2 × 0.5 = 2, at most 1.5
        "a4.1.1": 0, "a4.1.2": 0,  # entered, since a count would not use their per cents
        "a.7.6": 1,  # + 1
        "b2.2": 3,  # 1.5, at most 1
        "C1": "Tỷ lệ thu gom chất thải đô thị đạt từ 97% đến dưới 98%.",  # 4 of 5
        "C5.3-2": "Không",  # no report: none of 3
        "3.3.3.1": "Giải quyết trễ hạn từ 1% đến dưới 7%",  # - 1.5
        "3.3.2.1": "Giải quyết trước hạn từ 10% trở lên",  # nothing: there were late ones
        "C4.2": 100, "4.1": 1,  # in full
        "4.3.1": 7,  # 1.4, at most 1
    }  # fmt: skip
    assert (
        total(imported(shared_file(REAL), tmp_path / "khoi"), answers)
        == 100 - Fraction("1.5") + 1 - 1 - 1 - 3 - Fraction("1.5") + 1
    )


@pytest.mark.slow
def test_a_landscape_table_with_merged_heads(tmp_path, capsys):
    folder = imported(tables.landscape(tmp_path / "bang.docx"), tmp_path / "khoi")

    assert "Rows to look at" not in capsys.readouterr().out
    # 20.5 for 80 to 95 %; 6 late reports cost 12, at most 10; the plan was made; a jury gave 20, an appraiser 15
    assert total(folder, {"I.1": 94, "I.2-1": 6, "II.1": 20, "II.2": 15}) == Fraction("20.5") + 10 + 10 + 20 + 15


@pytest.mark.slow
def test_a_worksheet_with_sections(tmp_path, capsys):
    folder = imported(tables.sections(tmp_path / "bang.xlsx"), tmp_path / "khoi")

    assert "(1):\n  4: the reading does not use the threshold or per cent of “Cứ vượt 1%" in capsys.readouterr().out
    answers = {"A.1": 100, "A.1-1": 5, "A.2": 90, "B.1-1": 3, "B.2": 2, "C.1": "Có", "C.2": 3}
    # 20, and 5 entered; 90 % of 30; 40 less 4.5, at most 4; 10 less 2 × 0.25; a model 2, three initiatives 3
    assert total(folder, answers) == 20 + 5 + 27 + 36 + Fraction("9.5") + 2 + 3


@pytest.mark.slow
def test_a_sheet_that_is_there_is_left_alone(tmp_path, capsys):
    table, folder = tables.sections(tmp_path / "bang.xlsx"), tmp_path / "khoi"
    imported(table, folder)
    mine = (folder / "covenant.xlsx").read_bytes()

    assert run(["import", str(table), "--out", str(folder)]) == 1
    assert "E942" in capsys.readouterr().err
    assert (folder / "covenant.xlsx").read_bytes() == mine


def hostile(path: Path, document: str) -> Path:
    """Write a Word document of this XML."""
    office = "http://schemas.openxmlformats.org"
    link = (
        f'<Relationship Id="r" Type="{office}/officeDocument/2006/relationships/officeDocument" Target="word/d.xml"/>'
    )
    with zipfile.ZipFile(path, "w", zipfile.ZIP_DEFLATED) as archive:
        archive.writestr(
            "_rels/.rels", f'<Relationships xmlns="{office}/package/2006/relationships">{link}</Relationships>'
        )
        archive.writestr("word/d.xml", document)
    return path


LINE = "<tr><tc><p><r><t>1</t></r></p></tc><tc><p><r><t>xy</t></r></p></tc><tc><p><r><t>1</t></r></p></tc></tr>"
ROW = "<tr>{}</tr>".format("".join(f"<tc><p><r><t>{text}</t></r></p></tc>" for text in ("TT", "Nội dung", "Điểm")))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("document", "code"),
    [
        ('<!DOCTYPE d [<!ENTITY a "aaaa">]><body>&a;</body>', "E901"),
        (f"<body>{'<p/>' * 5_000_000}</body>", "E611"),
        (f"<body><tbl>{ROW}{LINE * 3_000}</tbl></body>", "E116"),
        (f"<body><tbl>{ROW}{LINE.replace('x', 'x ' * 1_000_001)}</tbl></body>", "E106"),
        (f"<body><tbl>{ROW}{LINE.replace('x', 'x ' * 600_000) * 2}</tbl></body>", "E106"),
        ("<body><tbl><tr><tc><p><r><t>a</t></r></p></tc></tr></tbl></body>", "E941"),
        (f"<body><tbl>{ROW}<tr><tc><tcPr><gridSpan val='999999999999'/></tcPr></tc></tr></tbl></body>", "E901"),
    ],
    ids=[
        "entities",
        "endless",
        "more rows than a sheet has lines",
        "a cell with more text than a sheet",
        "cells with more text than a sheet",
        "no scoring table",
        "a cell as wide as the world",
    ],
)
def test_a_hostile_document_is_refused(tmp_path, capsys, document, code):
    assert run(["import", str(hostile(tmp_path / "bang.docx", document)), "--out", str(tmp_path / "khoi")]) == 1
    assert code in capsys.readouterr().err


@pytest.mark.slow
def test_numbers_that_jump_nest_no_deeper_than_people_do(tmp_path):
    line = "<tr><tc><p><r><t>{}</t></r></p></tc><tc><p><r><t>xy</t></r></p></tc><tc><p><r><t>1</t></r></p></tc></tr>"
    rows = "".join(line.format(number) for _ in range(400) for number in (3, 1))
    imported(hostile(tmp_path / "bang.docx", f"<body><tbl>{ROW}{rows}</tbl></body>"), tmp_path / "khoi")


def test_what_a_cell_holds_writes_no_yaml(tmp_path):
    """A cell may hold anything: it stays a text, in comments too."""
    evil = "x y: {a: 1} # 'q' \"z\" \\\u202e | &b *c !d %e @f `g - h\u2028i: j"
    cells = ["1", evil, "5"], ["2", "yes", "5"], ["=cmd", "- {a: b}", "Trừ"]
    rows = "".join(
        "<tr>" + "".join(f"<tc><p><r><t>{t.replace('&', '&amp;')}</t></r></p></tc>" for t in row) + "</tr>"
        for row in cells
    )
    folder = imported(
        hostile(tmp_path / "bang.docx", f"<body><tbl>{ROW}{rows}</tbl></body>"), tmp_path / "khoi", "--yaml"
    )

    first, second = load(folder).covenant.contents[0].criteria
    assert first.title.vi.startswith("x y: {a: 1} # 'q' \"z\" \\")
    assert second.title.vi == "yes"


@pytest.mark.slow
@pytest.mark.parametrize("name", ["import.md", "vi/nhap-bang-diem.md"])
def test_the_pages_about_tables_are_true(tmp_path, monkeypatch, name):
    monkeypatch.chdir(tmp_path)
    for block in blocks(DOCS / name):
        Reader.in_(tmp_path, tmp_path).follow(block)
