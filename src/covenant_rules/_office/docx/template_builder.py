"""Builds the Word templates from their sources in `templates/`, in the layout of Decree 30/2020.

A line of a source is one paragraph: `Style| text`, or running text. `@letterhead` draws the heading, and `@rule`
a short line. `@left`, `@right` and `@end` enclose two columns that stay on one page.
The sources are text, so that a diff shows their changes.
"""

from __future__ import annotations

from functools import cache
from importlib.resources import files
from io import BytesIO
from typing import Any

import docx
from attrs import frozen
from docx.document import Document
from docx.enum.style import WD_STYLE_TYPE
from docx.enum.text import WD_ALIGN_PARAGRAPH, WD_TAB_ALIGNMENT, WD_TAB_LEADER
from docx.oxml import OxmlElement
from docx.oxml.ns import qn
from docx.shared import Mm, Pt

from covenant_rules._common.atomic_write import DAY_ZERO, reproducible_zip
from covenant_rules._common.language import Language, say
from covenant_rules._office.docx.tables import TEXT_WIDTH

TEMPLATES = (
    "giao-uoc",
    "bao-cao",
    "bien-ban",
    "to-trinh",
    "tong-hop",
    "giai-trinh",
    "mau-01",
    "mau-02",
)


@frozen
class _Style:
    """The looks of a paragraph; the size and the space *before* and *after* it are in points."""

    size: int = 13
    align: str = "LEFT"
    bold: bool = False
    italic: bool = False
    before: int = 0
    after: int = 0
    indent: bool = False
    keep: bool = False  # with the next paragraph


# Paragraphs of the text stand at least 6 pt apart (Decree 30/2020, Appendix I, II.6.e).
STYLES = {
    "Text": _Style(align="JUSTIFY", before=6, indent=True),
    "Kept": _Style(align="JUSTIFY", before=6, after=4, indent=True, keep=True),
    "Item": _Style(align="JUSTIFY", before=6, indent=True),
    "Last": _Style(align="JUSTIFY", before=6, indent=True, keep=True),
    "Blank": _Style(before=6, keep=True),
    "Field": _Style(before=6),
    "Kind": _Style(14, "CENTER", bold=True, before=14, keep=True),
    "Subject": _Style(align="CENTER", bold=True, keep=True),
    "Section": _Style(bold=True, before=8, after=4, indent=True, keep=True),
    "Centre": _Style(align="CENTER", before=4),
    "Aside": _Style(align="CENTER", italic=True, before=4),
    "Legend": _Style(12, "CENTER", italic=True, before=8, after=4, keep=True),
    "Criterion": _Style(bold=True, italic=True, before=6, indent=True, keep=True),
    "Date": _Style(11, "CENTER", italic=True, before=4),
    "Note": _Style(11, before=2),
    "Parent": _Style(12, "CENTER"),
    "Issuer": _Style(12, "CENTER", bold=True),
    "Signer": _Style(align="CENTER", bold=True),
    "Name": _Style(align="CENTER", bold=True, before=50),
    "Recipients": _Style(12, bold=True, italic=True, before=4),
    "Table Text": _Style(11, before=2, after=2),
    "Small": _Style(8, italic=True),
    "Form": _Style(12, "RIGHT", bold=True),
    "Appendix": _Style(14, "CENTER", bold=True, keep=True),
    "Joint": _Style(2, keep=True),
    "End": _Style(1),
}


@cache
def default_template(name: str, language: Language) -> bytes:
    """Return a template as a Word file; the same source gives the same bytes."""
    document = docx.Document(BytesIO(_blank_document(language)))
    source = (
        files(__package__).joinpath(f"templates/{name}.{language}.txt").read_text(encoding="utf-8")
    )
    container: Any = document  # where the next paragraph goes: the page, or one of two columns
    for line in filter(None, source.splitlines()):
        directive, _, argument = line.partition(" ")
        if directive == "@letterhead":
            _add_letterhead(document, argument, language)
        elif directive == "@rule":
            _add_rule(document, 55)
        elif directive == "@left":
            container, right = _add_columns(document, 80)
        elif directive == "@right":
            container = right
        elif directive == "@end":
            container = document
            _add(document, "End", "")
        elif directive.endswith("|"):  # `Style| text`, where the source writes a tab as `\t`
            _add(container, directive[:-1], argument.replace("\\t", "\t"))
        else:
            _add(container, "Text", line)
    return _saved(document)


@cache
def _blank_document(language: Language) -> bytes:
    """Return the empty Word file on which all templates are built: its styles, its page and its language."""
    document = docx.Document()
    document.core_properties.author = ""
    document.core_properties.comments = ""
    document.core_properties.modified = DAY_ZERO
    _remove_unused_parts(document)
    for element in document.styles.element.iter(qn("w:lang")):
        element.set(qn("w:val"), "vi-VN" if language == "vi" else "en-GB")
    _add_styles(document)
    _set_up_page(document)
    return _saved(document)


def _remove_unused_parts(document: Document) -> None:
    """Remove all but the default styles, and the other parts of python-docx's own template that no paper needs."""
    # Those styles are 800 kB that would be parsed again for each paper.
    for element in list(document.styles.element):
        if element.tag != qn("w:docDefaults") and element.get(qn("w:default")) != "1":
            document.styles.element.remove(element)
    unused = ("stylesWithEffects", "numbering", "thumbnail", "customXml")
    for relationships in (document.part.rels, document.part.package.rels):
        for key, relationship in list(relationships.items()):
            if relationship.reltype.endswith(unused):
                del relationships[key]


def _set_up_page(document: Document) -> None:
    """Set an A4 page, with its number in the header and the field `receipt` in the footer."""
    section = document.sections[0]
    section.page_width = Mm(210)
    section.page_height = Mm(297)
    section.top_margin = Mm(20)
    section.bottom_margin = Mm(20)
    section.left_margin = Mm(30)
    section.right_margin = Mm(15)
    section.header_distance = Mm(10)
    section.footer_distance = Mm(10)
    section.different_first_page_header_footer = True  # the first page bears no number
    number = section.header.paragraphs[0]
    number.style = "Centre"
    number._p.append(OxmlElement("w:fldSimple", {qn("w:instr"): "PAGE"}))  # noqa: SLF001  (python-docx has no fields)
    for footer in (section.footer, section.first_page_footer):
        footer.paragraphs[0].text = "{{ receipt }}"
        footer.paragraphs[0].style = "Small"


def _add_styles(document: Document) -> None:
    """Set the base font, and add a Word style for each of `STYLES`, by which the sources name their paragraphs."""
    normal = document.styles["Normal"]
    normal.font.name = "Times New Roman"
    # Word keeps separate fonts for East Asian and complex scripts, which `font.name` does not set.
    for script in ("w:eastAsia", "w:cs"):
        normal.element.rPr.rFonts.set(qn(script), normal.font.name)
    normal.font.size = Pt(13)
    normal.paragraph_format.line_spacing = 1
    normal.paragraph_format.widow_control = True
    for name, looks in STYLES.items():
        style = document.styles.add_style(name, WD_STYLE_TYPE.PARAGRAPH)
        style.base_style = normal
        style.font.size = Pt(looks.size)
        style.font.bold = looks.bold
        style.font.italic = looks.italic
        layout = style.paragraph_format
        layout.alignment = getattr(WD_ALIGN_PARAGRAPH, looks.align)
        layout.space_before = Pt(looks.before)
        layout.space_after = Pt(looks.after)
        layout.first_line_indent = Mm(10 if looks.indent else 0)
        layout.keep_with_next = looks.keep
        layout.keep_together = looks.keep
        layout.page_break_before = name in ("Form", "Appendix")
        if name in ("Blank", "Field"):  # a tab draws dots up to the right margin, to write on
            layout.tab_stops.add_tab_stop(
                Mm(TEXT_WIDTH), WD_TAB_ALIGNMENT.RIGHT, WD_TAB_LEADER.DOTS
            )


def _add(container: Any, style: str, text: str) -> Any:
    paragraph = container.add_paragraph(text)
    paragraph._p.style = style  # noqa: SLF001  (by id: looking up each name is most of the time)
    return paragraph


def _add_columns(document: Document, left_width: int) -> tuple[Any, Any]:
    """Add a table of one row that stays on one page, and return its two cells, emptied of their paragraphs."""
    table = document.add_table(rows=1, cols=2)
    table.autofit = False
    row = table.rows[0]
    row._tr.get_or_add_trPr().append(OxmlElement("w:cantSplit"))  # noqa: SLF001
    for column, cell, width in zip(
        table.columns, row.cells, (left_width, TEXT_WIDTH + 4 - left_width), strict=True
    ):
        column.width = Mm(width)  # LibreOffice looks here, Word at the cell
        cell.width = Mm(width)
        cell._tc.clear_content()  # noqa: SLF001
    return row.cells[0], row.cells[1]


def _add_rule(container: Any, indent: int) -> None:
    """Add a horizontal line that ends *indent* millimetres from each side: the border of an empty paragraph."""
    paragraph = _add(container, "End", "")
    borders = OxmlElement("w:pBdr")
    borders.append(
        OxmlElement("w:bottom", {qn("w:val"): "single", qn("w:sz"): "6", qn("w:space"): "1"})
    )
    paragraph._p.get_or_add_pPr().append(borders)  # noqa: SLF001  (python-docx has no borders)
    paragraph.paragraph_format.left_indent = Mm(indent)
    paragraph.paragraph_format.right_indent = Mm(indent)
    paragraph.paragraph_format.space_after = Pt(4)


def _add_letterhead(document: Document, abbreviation: str, language: Language) -> None:
    """Add the office on the left, and the state and its motto on the right.

    A paper whose kind has an *abbreviation*, such as "BC" for a report, also gets a number and a date.
    """
    left, right = _add_columns(document, 70)
    _add(left, "Parent", "{{ office.parent | upper }}")
    _add(left, "Issuer", "{{ office.name | upper }}")
    _add_rule(left, 22)
    _add(right, "Issuer", say("minutes.nation", language))
    _add(right, "Signer", say("minutes.motto", language))
    _add_rule(right, 19)
    if abbreviation:
        _add(left, "Centre", say("minutes.number", language, abbreviation, "{{ office.code }}"))
        _add(right, "Aside", "{{ office.dateline }}")


def _saved(document: Document) -> bytes:
    stream = BytesIO()
    document.save(stream)
    return reproducible_zip(stream.getvalue())
