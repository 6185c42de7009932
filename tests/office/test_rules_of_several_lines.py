"""A rule of several lines keeps its lines and their nesting in the covenant to sign and on the Excel form."""

from io import BytesIO

from docx import Document
from openpyxl import load_workbook
from tests.support.listed_rules import bloc_of, by_area, sittings

import covenant_rules as cr
from covenant_rules._office.xlsx.form import form

HIGHEST_ROW = 409  # points, in Excel


def test_word_indents_a_deeper_line_with_all_that_wraps():
    bloc = bloc_of(sittings, held=2, present=75, online=True, late=3)
    paper = Document(BytesIO(cr.papers(cr.score(bloc))["giao-uoc.docx"]))

    paragraphs = paper.tables[-1].rows[-1].cells[-1].paragraphs

    lines = cr.rule_in_words(bloc, "c", language="vi").splitlines()
    assert [paragraph.text for paragraph in paragraphs] == [line.strip() for line in lines]
    layouts = {paragraph.text[0]: paragraph.paragraph_format for paragraph in paragraphs}
    assert 0 < layouts["+"].left_indent < layouts["•"].left_indent
    assert layouts["•"].first_line_indent < 0


def test_a_rule_too_long_for_one_row_goes_on_below_and_the_form_is_still_read(tmp_path):
    bloc = bloc_of(by_area, area="miền núi", held=1, present=75, late=2)
    path = tmp_path / "a.xlsx"
    path.write_bytes(form(bloc, unit="a", prefill="final"))
    sheet = load_workbook(path).worksheets[0]

    cells = [cell for cell in sheet["E"] if "\n  • " in (cell.value or "")]

    assert len(cells) > 1
    assert " ".join(cell.value for cell in cells).split() == cr.rule_in_words(bloc, "c", language="vi").split()
    for cell in cells:
        assert len(cell.value.splitlines()) * cell.font.size < sheet.row_dimensions[cell.row].height < HIGHEST_ROW
    returned = cr.load(cr.covenant_of("Giao ước", [cr.Criterion("c", "Kỳ họp", 10, rule=by_area)]), reports=path)
    assert cr.score(returned)["a"].decimal == 3 + 3 - 2
