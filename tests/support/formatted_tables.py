"""One column of formatted figures, written as xlsx, xls, ods and docx by code that is not the product's."""

from decimal import Decimal
from io import BytesIO
from xml.sax.saxutils import escape
from zipfile import ZipFile

import docx
import xlsxwriter
import xlwt
from attrs import frozen
from docx.oxml import OxmlElement
from docx.oxml.ns import qn

import covenant_rules as cr

COVENANT = """
covenant: c
edition: "1"
title: Giao ước
source: x
scale: 100
rounding: {decimals: 2, mode: half_up, at: total}
ranking: {method: competition, precision: rounded, ties: shared}
when_missing: pending
measures:
  m: {%s}
contents:
  - id: "1"
    title: Nhiệm vụ
    points: 100
    criteria:
      - {id: "1.1", title: Thu, points: 100, rule: core.proportional, with: {target: 90, exceed: stop}, from: {actual: m}}
"""
MILLIONS = "title: Thu (triệu đồng), unit: money, low: -1000000000000, high: 1000000000000, decimals: 6"
FAR_RESULT = "W424"  # The cells are of any size, whatever the target.
OTHER_SCALE = "W655"  # random figures lie far apart
LOOKS = ("plain", "bold", "struck", "raised")


@frozen
class Text:
    """Runs of text, each with one of `LOOKS`; in Word also `hidden` or `lifted`, which is raised by position."""

    runs: tuple[tuple[str, str], ...]
    code: str = "General"


@frozen
class Number:
    """A number under a format; `own_code` replaces the one that the other fields make."""

    stored: Decimal | float
    thousands: int = 0
    places: int = 0
    unit: str = ""
    look: str = "plain"
    own_code: str = ""

    @property
    def code(self):
        decimals = "." + "0" * self.places if self.places else ""
        return self.own_code or "#,##0" + decimals + "," * self.thousands + (f'" {self.unit}"' if self.unit else "")

    @property
    def text(self):
        return f"{self.stored / 1000**self.thousands:,.{self.places}f} {self.unit}".strip()


def read_column(data, measure=MILLIONS):
    """Return the figures by row, or None where the file is refused, and the codes of the diagnostics by row."""
    try:
        bloc = cr.load((COVENANT % measure).encode(), reports=data)
    except cr.CovenantError as error:
        return None, _by_row(error.diagnostics)
    figures = {int(report.unit[1:]): report.values["m"] for report in bloc.reports if report.values}
    return figures, _by_row(bloc.warnings)


def _by_row(diagnostics):
    codes = {}
    for problem in diagnostics:
        if problem.span and problem.span.sheet and problem.code not in (OTHER_SCALE, FAR_RESULT):
            codes.setdefault(problem.span.line - 2, []).append(problem.code)
    return codes


def write_xlsx(cells):
    stream = BytesIO()
    with xlsxwriter.Workbook(stream, {"in_memory": True}) as book:
        sheet = book.add_worksheet()
        sheet.set_column(1, 1, 40)

        def style(look, code="General"):
            font = {"bold": look == "bold", "font_strikeout": look == "struck", "font_script": int(look == "raised")}
            return book.add_format(font | {"num_format": code})

        sheet.write_row(0, 0, ["unit", "m"])
        for row, cell in enumerate(cells, 1):
            sheet.write(row, 0, f"u{row - 1}")
            if isinstance(cell, Number):
                sheet.write_number(row, 1, float(cell.stored), style(cell.look, cell.code))
            elif len(cell.runs) == 1:
                sheet.write_string(row, 1, cell.runs[0][0], style(cell.runs[0][1], cell.code))
            else:
                sheet.write_rich_string(row, 1, *(part for text, look in cell.runs for part in (style(look), text)))
    return stream.getvalue()


def write_xls(cells):
    def style(look, code="General"):
        font = f"font: bold {int(look == 'bold')}, struck_out {int(look == 'struck')}"
        return xlwt.easyxf(font + ", escapement superscript" * (look == "raised"), code)

    book = xlwt.Workbook()
    sheet = book.add_sheet("Sheet1")
    sheet.write(0, 0, "unit")
    sheet.write(0, 1, "m")
    for row, cell in enumerate(cells, 1):
        sheet.write(row, 0, f"u{row - 1}")
        if isinstance(cell, Number):
            sheet.write(row, 1, float(cell.stored), style(cell.look, cell.code))
        elif len(cell.runs) == 1:
            sheet.write(row, 1, cell.runs[0][0], style(cell.runs[0][1], cell.code))
        else:
            sheet.write_rich_text(row, 1, [(text, style(look).font) for text, look in cell.runs])
    stream = BytesIO()
    book.save(stream)
    return stream.getvalue()


_ODS_FONTS = {
    "plain": "",
    "bold": 'fo:font-weight="bold"',
    "struck": 'style:text-line-through-style="solid"',
    "raised": 'style:text-position="super 58%"',
}


def write_ods(cells):
    styles = [_ods_style(look, "text", look) for look in LOOKS]
    rows = [ods_row(ods_text("unit"), ods_text("m"))]
    for index, cell in enumerate(cells):
        if isinstance(cell, Number):
            styles.append(
                f'<number:number-style style:name="N{index}"><number:number number:decimal-places="{cell.places}"'
                f' number:display-factor="{1000**cell.thousands}"/></number:number-style>'
            )
            styles.append(_ods_style(f"ce{index}", "table-cell", cell.look, f'style:data-style-name="N{index}"'))
            xml = ods_number(cell.stored, cell.text, f'table:style-name="ce{index}"')
        else:
            spans = (f'<text:span text:style-name="{look}">{escape(text)}</text:span>' for text, look in cell.runs)
            xml = ods_text("".join(spans))
        rows.append(ods_row(ods_text(f"u{index}"), xml))
    return ods_file("".join(rows), "".join(styles))


def _ods_style(name, family, look, more=""):
    font = f"<style:text-properties {_ODS_FONTS[look]}/>"
    return f'<style:style style:name="{name}" style:family="{family}" {more}>{font}</style:style>'


def ods_text(xml):
    return f'<table:table-cell office:value-type="string"><text:p>{xml}</text:p></table:table-cell>'


def ods_number(stored, text, more=""):
    attributes = f'office:value-type="float" office:value="{stored}" {more}'
    return f"<table:table-cell {attributes}><text:p>{text}</text:p></table:table-cell>"


def ods_row(*cells, repeats=1):
    return f'<table:table-row table:number-rows-repeated="{repeats}">{"".join(cells)}</table:table-row>'


def ods_file(rows, styles=""):
    prefixes = ("office", "table", "text", "style", "number", "fo")
    namespaces = " ".join(f'xmlns:{name}="urn:oasis:names:tc:opendocument:xmlns:{name}:1.0"' for name in prefixes)
    stream = BytesIO()
    with ZipFile(stream, "w") as archive:
        archive.writestr(
            "content.xml",
            f"<office:document-content {namespaces}><office:automatic-styles>{styles}</office:automatic-styles>"
            f'<office:body><office:spreadsheet><table:table table:name="Sheet1">{rows}</table:table>'
            "</office:spreadsheet></office:body></office:document-content>",
        )
    return stream.getvalue()


def write_docx(cells):
    document = docx.Document()
    table = document.add_table(len(cells) + 1, 2)
    table.cell(0, 0).text = "unit"
    table.cell(0, 1).text = "m"
    for row, cell in enumerate(cells, 1):
        table.cell(row, 0).text = f"u{row - 1}"
        runs = [(cell.text.replace(",", " "), cell.look)] if isinstance(cell, Number) else cell.runs
        for text, look in runs:
            run = table.cell(row, 1).paragraphs[0].add_run(text)
            run.font.bold = look == "bold"
            run.font.strike = look == "struck"
            run.font.hidden = look == "hidden"
            run.font.superscript = look == "raised"
            if look == "lifted":
                run.element.rPr.append(OxmlElement("w:position", {qn("w:val"): "8"}))
    stream = BytesIO()
    document.save(stream)
    return stream.getvalue()


WRITERS = {"xlsx": write_xlsx, "xls": write_xls, "ods": write_ods, "docx": write_docx}
