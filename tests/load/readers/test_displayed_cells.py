"""A cell is read as it is displayed, or named. The expected values are model-labelled."""

from decimal import Decimal
from fractions import Fraction
from io import BytesIO
from pathlib import Path

import docx
import openpyxl
import pytest
from docx.enum.style import WD_STYLE_TYPE
from docx.oxml import parse_xml
from docx.oxml.ns import nsdecls
from hypothesis import Phase, given, settings
from hypothesis import strategies as st
from openpyxl.formatting.rule import FormulaRule
from openpyxl.styles import Font
from tests.support.formatted_tables import (
    LOOKS,
    MILLIONS,
    WRITERS,
    Number,
    Text,
    ods_file,
    ods_number,
    ods_row,
    ods_text,
    read_column,
    write_docx,
    write_xls,
    write_xlsx,
)

import covenant_rules as cr
from covenant_rules._load.readers.formats import read_grids

IN_MILLIONS = {"": 1, "nghìn": Fraction(1, 1000), "triệu": 1, "tỷ": 1000, "tỷ đồng": 1000}
MINUTES = "title: Thời gian, unit: min, low: 0, high: 99999, decimals: 1"
HOURS = "title: Thời gian, unit: hour, low: 0, high: 99999, decimals: 1"
DONG = "title: Thu, unit: money, low: 0, high: 999999999999"
DOLLARS = "title: Thu (USD), unit: money, low: 0, high: 99999"
NUMBER = "title: Thu, unit: number, low: 0, high: 99999"
COUNT = "title: Số vụ, unit: count, low: 0, high: 99999"


@st.composite
def numbers(draw):
    places = draw(st.integers(0, 2))
    thousands = draw(st.integers(0, 3))
    stored = Decimal(draw(st.integers(1, 99_999))).scaleb(-places) * 1000**thousands
    unit = draw(st.sampled_from(list(IN_MILLIONS)))
    return Number(stored, thousands, places, unit, draw(st.sampled_from(["plain", "bold", "struck"])))


def texts(looks):
    runs = st.tuples(st.integers(1, 99).map(str), st.sampled_from(looks))
    return st.lists(runs, min_size=1, max_size=3).map(lambda drawn: Text(tuple(drawn)))


def seen(cell):
    """Return the figure that a reader sees, in millions, and whether the file holds something else."""
    if isinstance(cell, Text):
        digits = "".join(text for text, look in cell.runs if look in ("plain", "bold"))
        return int(digits) if digits else None, any(look not in ("plain", "bold") for _, look in cell.runs)
    if cell.look == "struck":
        return None, True
    figure = Fraction(cell.text.split()[0].replace(",", "")) * IN_MILLIONS[cell.unit]
    return figure, cell.thousands > 0 and not cell.unit


@pytest.mark.slow
@pytest.mark.parametrize("kind", WRITERS)
@settings(max_examples=25, deadline=None, phases=[Phase.generate])
@given(data=st.data())
def test_the_displayed_figure_is_read_or_the_cell_is_named(kind, data):
    looks = [*LOOKS, "hidden"] if kind == "docx" else list(LOOKS)
    if data.draw(st.integers(0, 3)) < 3:  # a raised digit has the whole file refused
        looks.remove("raised")
    cells = data.draw(st.lists(numbers() | texts(looks), min_size=1, max_size=6))
    raised = {row for row, cell in enumerate(cells) if "raised" in dict(map(reversed, getattr(cell, "runs", ())))}
    differing = {row for row, cell in enumerate(cells) if seen(cell)[1]}
    if kind == "docx":  # Word stores the text that it shows
        differing -= {row for row, cell in enumerate(cells) if isinstance(cell, Number) and cell.look != "struck"}

    figures, named = read_column(WRITERS[kind](cells))

    if raised:
        assert (figures, set(named)) == (None, raised)
    else:
        assert set(named) == differing
        assert figures == {row: seen(cell)[0] for row, cell in enumerate(cells) if seen(cell)[0]}


@pytest.mark.parametrize("write", [write_xlsx, write_xls])
@pytest.mark.parametrize(
    ("stored", "code", "measure", "figure", "said"),
    [
        (1_540_000_000, '0.0,,," tỷ"', MILLIONS, 1540, ""),
        (2_500_000, '[>=1000000000]0.0,,," tỷ";[>=1000000]0.0,," triệu";0', MILLIONS, "2.5", ""),
        (1_500_000, "#,##0,", MILLIONS, 1500, "W627"),
        (80_000_000_000, "#,##0,,", DONG, 80_000_000_000, "W627"),
        (80_000_000_000, '0.0,,," tỷ"', DONG, 80_000_000_000, ""),
        (80, '0.0" tỷ"', DONG, 80_000_000_000, ""),
        (80, '0.0" tỷ"', NUMBER, None, "E532"),
        (1500, '0.0," nghìn"', COUNT, 1500, ""),
        (1500, '0.0,"K"', COUNT, 1500, ""),
        (1500, "#,##0 [$₫-42A]", MILLIONS, 1500, "W169"),
        (999_999, "#,##0 [$₫-42A]", MILLIONS, 999_999, "W169"),
        (1_000_000, "#,##0 [$₫-42A]", MILLIONS, None, "E532"),
        (1_000_000, '"đồng "0', MILLIONS, None, "E532"),
        (1_000_000, "#,##0 [$₫-42A]", DONG, 1_000_000, ""),
        (1500, "#,##0 [$₫-42A]", "title: Thu, unit: money, low: 0, high: 9999", 1500, ""),
        (1500, '"$"#,##0.00', DONG, None, "E532"),
        (1500, "[$£-809]* #,##0", MILLIONS, None, "E532"),
        (1500, "[$USD] #,##0", MILLIONS, None, "E532"),
        (1500, '"$"0" triệu"', MILLIONS, None, "E532"),
        (1500, '"$"#,##0.00', DOLLARS, 1500, ""),
        (0.05, '"Triệu USD "0.00', DOLLARS, 50_000, ""),
        (1500, '"Triệu đồng "#,##0', DONG, 1_500_000_000, ""),
        (1500, '"Thu: tỷ đồng "0', MILLIONS, None, "E532"),
        (1500, '"đồng "0', MILLIONS, 1500, "W169"),
        (1500, '"Triệu đồng "#,##0', MILLIONS, 1500, ""),
        (1_500_000_000, '"Triệu đồng "#,##0,,', DONG, 1_500_000_000, "W627"),
        (1500, '"Đạt "0', MILLIONS, 1500, ""),
        (1500, '"Tỷ lệ "0', NUMBER, 1500, ""),
        (12, '0" vụ"', COUNT, 12, ""),
        (12, '0" tấn"', COUNT, None, "E532"),
        (12, '0"%"', COUNT, None, "E922"),
        (0, '_(* #,##0_);_(* \\(#,##0\\);_(* "-"_);_(@_)', COUNT, 0, ""),
        (-5, "#,##0_);(#,##0)", MILLIONS, -5, ""),
        (-5, "0;[Red]0", MILLIONS, -5, ""),
        (-5, "0;0", MILLIONS, None, "E630"),
        (5, "\\-0", MILLIONS, None, "E630"),
        (15, '0".000"', MILLIONS, None, "E630"),
        (15, '0"."0', MILLIONS, None, "E630"),
        (1500, '#"."##0', MILLIONS, 1500, ""),
        (5, ";;;", COUNT, None, "W626"),
        (1.5, "# ?/4", MILLIONS, "1.5", ""),
        (1500, "0.0E+00", MILLIONS, 1500, ""),
        (25.5 / 24, "[h]:mm", MINUTES, 1530, ""),
        (750 / 86400, "h:mm:ss", MINUTES, "12.5", ""),
        (1.5 / 24, "h:mm", HOURS, "1.5", ""),
        (1.5 / 24, "h:mm", MINUTES, None, "E168"),
        (1.5 / 24, "h:mm AM/PM", HOURS, None, "E921"),
        (1.5 / 24, "[h]:mm", COUNT, None, "E921"),
        (2, '0" giờ"', MINUTES, 120, ""),
    ],
)
def test_number_formats(write, stored, code, measure, figure, said):
    figures, named = read_column(write([Number(stored, own_code=code)]), measure)

    assert (figures or {}).get(0) == (None if figure is None else Fraction(figure))
    assert named.get(0, []) == said.split()


@pytest.mark.parametrize("write", [write_xlsx, write_xls])
@pytest.mark.parametrize("unit", ["number", "count", "percent", "points", "day", "money"])
def test_without_a_stated_scale_a_format_changes_no_figure(write, unit):
    words = ["", "nghìn", "triệu", "tỷ"]  # each names the scale that its format divides by
    cells = [Number(80, thousands, 1, "") for thousands in range(4)]
    if unit != "money":  # đồng is a scale
        cells += [Number(80, thousands, 1, word) for thousands, word in enumerate(words)]

    figures, _ = read_column(write(cells), f"title: Kết quả, unit: {unit}, low: 0, high: 100")

    assert figures == dict.fromkeys(range(len(cells)), 80)


def test_a_format_of_text_names_its_unit_or_hides_it():
    cells = [Text((("18", "plain"),), '@" tỷ"'), Text((("7", "plain"),), ";;;")]

    assert read_column(write_xlsx(cells)) == ({0: 18_000}, {1: ["W626"]})


def test_a_conditional_format_that_strikes_is_named():
    book = openpyxl.load_workbook(BytesIO(write_xlsx([Number(1), Number(2)])))
    book.active.conditional_formatting.add("B2:B2", FormulaRule(["TRUE"], font=Font(bold=True)))
    book.active.conditional_formatting.add("B3:B9", FormulaRule(["TRUE"], font=Font(strike=True)))
    stream = BytesIO()
    book.save(stream)

    assert read_column(stream.getvalue()) == ({0: 1, 1: 2}, {1: ["W628"]})


def test_cells_beyond_fifty_are_counted():
    (grid,) = read_grids(write_xlsx([Number(1, look="struck")] * 60), "a.xlsx")

    assert [warning.code for warning in grid.warnings] == ["W626"] * 50 + ["W629"]
    assert "10 more cells" in grid.warnings[-1].message("en")


def ods_table(*rows):
    return ods_file(ods_row(ods_text("unit"), ods_text("m"), ods_text("note")) + "".join(rows))


@pytest.mark.parametrize(("stored", "text", "code"), [(0, "#DIV/0!", "E918"), (0, "#N/A", "E918"), (7, "9", "E630")])
def test_an_ods_number_that_displays_something_else_is_refused(stored, text, code):
    assert read_column(ods_table(ods_row(ods_text("u0"), ods_number(stored, text)))) == (None, {0: [code]})


def test_an_ods_cell_has_the_style_of_its_column():
    styles = (
        '<style:style style:name="s" style:family="table-cell">'
        '<style:text-properties style:text-line-through-style="solid"/></style:style>'
    )
    columns = '<table:table-column/><table:table-column table:default-cell-style-name="s"/><table:table-column/>'
    data = ods_file(columns + ods_row(ods_number(8, "8", 'table:number-columns-repeated="3"')), styles)

    (grid,) = read_grids(data, "a.ods")

    assert grid.filled_columns(1) == [1, 3]
    assert [(warning.code, warning.span.column) for warning in grid.warnings] == [("W626", 2)]


def test_an_ods_row_filled_down_is_not_expanded():
    first = ods_row(ods_text("u0"), ods_number(8, "8"))
    dashes = ods_row("<table:table-cell/>" * 2, ods_text("-"), repeats=1_000_000)

    assert read_column(ods_table(first, dashes))[0] == {0: 8}
    with pytest.raises(cr.CovenantError, match="E633"):
        read_grids(ods_table(first, dashes.replace(">-<", ">x<")), "a.ods")


def word_tables(document):
    stream = BytesIO()
    document.save(stream)
    return read_grids(stream.getvalue(), "a.docx")


def test_a_word_digit_is_raised_by_its_position_beside_the_others():
    (grid,) = read_grids(write_docx([Text((("1", "plain"), ("2", "lifted"))), Text((("12", "lifted"),))]), "a.docx")

    assert [grid.text(2, 2), grid.text(3, 2)] == ["1²", "12"]


def test_a_word_paragraph_is_struck_by_its_style():
    document = docx.Document()
    document.styles.add_style("Old", WD_STYLE_TYPE.PARAGRAPH).font.strike = True
    cell = document.add_table(1, 1).cell(0, 0)
    cell.text = "Gửi báo cáo"
    cell.add_paragraph("Trễ trừ 2 điểm", "Old").add_run("Trừ 1 điểm").font.strike = False

    (grid,) = word_tables(document)

    assert grid.text(1, 1) == "Gửi báo cáo\nTrừ 1 điểm"
    assert "Trễ trừ 2 điểm" in grid.warnings[0].message("vi")


def test_a_table_in_a_text_box_with_a_long_attribute_is_found():
    document = docx.Document()
    table = document.add_table(1, 2)
    table.cell(0, 1).text = "30"
    box = parse_xml(f'<w:pict {nsdecls("w")} data="{"A" * 150_000}"><w:txbxContent/></w:pict>')
    box[0].append(table._tbl)
    document.add_paragraph().add_run().element.append(box)

    assert [grid.text(1, 2) for grid in word_tables(document)] == ["30"]


def test_word_numbers_come_through_a_list_style():
    document = docx.Document()
    level = '<w:lvl w:ilvl="0"><w:start w:val="2"/><w:numFmt w:val="upperRoman"/><w:lvlText w:val="%1"/></w:lvl>'
    for xml in (
        f'<w:abstractNum NS w:abstractNumId="90"><w:styleLink w:val="Muc"/>{level}</w:abstractNum>',
        '<w:abstractNum NS w:abstractNumId="91"><w:numStyleLink w:val="Muc"/></w:abstractNum>',
        '<w:num NS w:numId="92"><w:abstractNumId w:val="91"/></w:num>',
    ):
        document.part.numbering_part.element.append(parse_xml(xml.replace("NS", nsdecls("w"))))
    paragraph = document.add_table(1, 1).cell(0, 0).paragraphs[0]
    paragraph._p.get_or_add_pPr().get_or_add_numPr().get_or_add_numId().val = 92

    assert word_tables(document)[0].text(1, 1) == "II"


def test_a_record_keeps_the_figures_that_an_earlier_release_read():
    """Release 0.2.0 recorded a struck 8 before a 9 as 89 of 90, and 0.05 in a format of billions as 0.05."""
    record = Path(__file__).with_name("recorded-before-display.json").read_bytes()

    totals = [result.total for result in cr.verify(record).standings]

    assert totals == [Fraction("98.89"), Fraction("0.06")]
