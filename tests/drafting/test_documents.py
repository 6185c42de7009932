"""Tables in PDF and .doc files, and what a document says about itself."""

from __future__ import annotations

import subprocess
import zlib
from fractions import Fraction

import pytest
from docx import Document
from tests.drafting.tables import as_csv, rows_of
from tests.support import pdf
from tests.support.shared import shared_file

import covenant_rules as cr
from covenant_rules.office.readers import old_word, pdf_reader

HEAD = ("TT", "Nội dung", "Điểm chuẩn")
LONG_TITLE = "Giải quyết hồ sơ của người dân và doanh nghiệp đúng thời hạn đã hẹn"
FIRST = [
    HEAD,
    ("1", f"{LONG_TITLE}\nTừ 90% trở lên: 6 điểm\nDưới 90%: 0 điểm", "6"),
    ("2", "Dự họp", "4"),
]
SECOND = [HEAD, ("", "của khối", ""), ("3", "Gửi báo cáo", "5"), ("", "Tổng cộng", "15")]


def test_a_table_runs_over_the_pages_of_a_pdf():
    result = cr.import_table(pdf.document(FIRST, SECOND, title="BẢNG ĐIỂM NĂM 2026"))
    covenant = result.definition()
    criteria = covenant["contents"][0]["criteria"]

    assert [criterion["title"] for criterion in criteria] == [
        LONG_TITLE,
        "Dự họp của khối",
        "Gửi báo cáo",
    ]
    assert criteria[0]["lines"][0]["with"]["table"] == {">= 90": 6, "< 90": 0}
    assert (result.printed_total, result.agrees) == (15, True)
    assert (covenant["title"], covenant["edition"]) == ("BẢNG ĐIỂM NĂM 2026", "2026")


def test_a_scanned_page_among_others_is_named():
    (warning,) = cr.import_table(pdf.document(FIRST, None)).diagnostics

    assert (warning.code, warning.values["pages"].en) == ("W973", "2")


@pytest.mark.parametrize(
    ("data", "code"),
    [
        (pdf.document(None), "E968"),
        (pdf.document([("TT", "Néi dung", "§iÓm"), ("1", "Dù häp ®ñ", "4")]), "E969"),
        (b"%PDF-1.4\nnothing", "E967"),
    ],
    ids=["scan", "old font", "damaged"],
)
def test_a_pdf_without_usable_text_is_refused(data, code):
    with pytest.raises(cr.CovenantError, match=code):
        cr.import_table(data)


@pytest.mark.parametrize(
    "limit", ["MAX_PAGES", "MAX_CHARS_ON_PAGE", "MAX_RULES_ON_PAGE", "MAX_UNPACKED"]
)
def test_a_pdf_beyond_a_limit_is_refused(monkeypatch, limit):
    monkeypatch.setattr(pdf_reader, limit, 1)
    data = pdf.document(FIRST, SECOND) + b"stream\n" + zlib.compress(b" " * 100)

    with pytest.raises(cr.CovenantError, match="E970"):
        cr.import_table(data)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "total", "sections"),
    [("bnv-1187", 100, "9.5 9 12 10.5 14.5 12 16 16.5"), ("nd335", 30, "10 10 10")],
)
def test_a_real_pdf_gives_its_total_and_sections(name, total, sections):
    result = cr.import_table(shared_file(f"tables/pdf/{name}.pdf"))
    points = [content["points"] for content in result.definition()["contents"]]

    assert (result.printed_total, result.perfect_total) == (total, total)
    assert points == [*map(Fraction, sections.split())]


@pytest.mark.slow
def test_tables_under_their_own_headings_are_not_joined():
    result = cr.import_table(shared_file("tables/pdf/so-tay.pdf"))

    assert [warning.code for warning in result.diagnostics] == ["W951", "W953"]
    assert "(a+b+c)/3" in result.diagnostics[0].message("en")


@pytest.mark.slow
@pytest.mark.external
@pytest.mark.skipif(old_word.find_libreoffice() is None, reason="needs LibreOffice")
def test_an_old_word_file_is_converted(tmp_path):
    document = Document()
    table = document.add_table(len(FIRST), len(HEAD))
    for row, texts in zip(table.rows, FIRST, strict=True):
        for cell, text in zip(row.cells, texts, strict=True):
            cell.text = text
    document.add_paragraph("Người lập")  # LibreOffice saves no table that ends a document
    document.save(str(tmp_path / "bang.docx"))
    profile = f"-env:UserInstallation={(tmp_path / 'profile').as_uri()}"
    command = [
        old_word.find_libreoffice(),
        profile,
        "--headless",
        "--convert-to",
        "doc",
        "bang.docx",
    ]
    subprocess.run(command, cwd=tmp_path, check=True, capture_output=True, timeout=120)

    assert cr.import_table(tmp_path / "bang.doc").perfect_total == 10


@pytest.mark.parametrize(("data", "code"), [(b"\xd0\xcf\x11\xe0", "E971"), (b"<html>", "E972")])
def test_an_old_word_file_that_is_not_converted_says_how_to_save_it(monkeypatch, data, code):
    monkeypatch.setattr(old_word, "find_libreoffice", lambda: None)

    with pytest.raises(cr.CovenantError, match=code) as caught:
        cr.import_table(data, name="bang.doc")

    assert "Save As" in caught.value.diagnostics[0].help("en")


@pytest.mark.parametrize(
    "drawing",
    [
        "TT|Đơn vị|Tổng điểm\n1|Văn phòng|95\n2|Thanh tra|90",
        "TT|Họ và tên|Điểm tối đa|Điểm đạt\n1|Người thứ nhất|100|95\n2|Người thứ hai|100|90",
        "TT|Tên|Điểm|Xếp hạng\n1|Đông Sơn|95|1\n2|Tây Sơn|90|2",
        "TT|Thành viên|Điểm\n1|Xã Đông Sơn|95\n2|Phường Tây Sơn|90",
    ],
)
def test_a_list_of_results_is_no_covenant(drawing):
    table = as_csv(rows_of(drawing))

    with pytest.raises(cr.CovenantError, match="E962"):
        cr.import_table(table)
    assert cr.import_table(table, columns=cr.TableColumns(points=3)).perfect_total
