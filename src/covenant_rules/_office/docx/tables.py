"""Tables, the bar chart and the room for signatures, as Word XML; their looks come from the template's styles.

*Twips* are Word's twentieths of a point. To *keep* a paragraph or a row is to hold it on one page with the next.
"""

from __future__ import annotations

import re
from collections.abc import Sequence
from fractions import Fraction
from html import escape
from textwrap import wrap

from attrs import frozen
from markupsafe import Markup

from covenant_rules._explain.rules.lists import INDENT, ITEM_MARKERS

TEXT_WIDTH = 165  # millimetres between the margins
MAX_KEPT_TOGETHER = 12  # rows of a table that is not broken across pages
MAX_UNBROKEN = 46  # lines of a row that surely fits a page; Word cuts off one that does not
LIST_INDENT = 3  # millimetres for each depth of a list
MAX_LIST_DEPTH = 6  # deeper lines would leave no room in their column
_LIST_ITEM = re.compile(rf" *[{ITEM_MARKERS}] ")
_ALIGNMENTS = {"l": "left", "c": "center", "r": "right"}
_NOT_IN_XML = re.compile("[\x00-\x08\x0b\x0c\x0e-\x1f\ud800-\udfff\ufffe\uffff]")
_SIDES = ("top", "left", "bottom", "right", "insideH", "insideV")
_BORDERS = "".join(f'<w:{side} w:val="single" w:sz="4" w:color="000000"/>' for side in _SIDES)


@frozen
class Row:
    """A row of text; a *heading* is bold and stays with the next row, a *remark* follows the second cell."""

    cells: Sequence[str]
    bold: bool = False
    heading: bool = False
    centred: bool = False
    remark: str = ""


def xml_text(text: str) -> Markup:
    """Return *text* as character data; docxtpl would turn `{_{` into `{{`, so underscores are escaped too."""
    return Markup(escape(_NOT_IN_XML.sub("\ufffd", text)).replace("_", "&#95;"))  # noqa: S704


def table(
    heads: Sequence[str],
    rows: Sequence[Row],
    widths: Sequence[int],
    alignments: str,
    *,
    together: bool = True,
    signed: bool = False,
    caption: str = "",
) -> Markup:
    """Return a ruled table whose head is repeated on each page.

    *widths* and *alignments* have one item for each column, and the width 0 takes what is left.
    A short table stays *together*, and a long one never leaves its last row alone. The end of one that
    is *signed* stays with what follows it.
    """
    widths = [width or TEXT_WIDTH - sum(widths) for width in widths]
    # Word repeats rows with these properties at the top of each page.
    repeated = "<w:cantSplit/><w:tblHeader/>"
    xml_rows = []
    if caption:
        title = [_paragraph(caption, "l", bold=True, italic=True, keep=True)]
        xml_rows.append(_row(title, [sum(widths)], repeated, spans=[len(widths)]))
    head = [_paragraph(text, "c", bold=True, keep=True) for text in heads]
    xml_rows.append(_row(head, widths, repeated))
    is_short = together and len(rows) <= MAX_KEPT_TOGETHER
    for number, row in enumerate(rows, 1):
        is_last = number == len(rows)
        is_last_but_one = number == len(rows) - 1
        keep = signed if is_last else (is_short or row.heading or is_last_but_one)
        xml_rows.append(_body_row(row, widths, alignments, keep=keep))
    return _table(xml_rows, widths, f"<w:tblBorders>{_BORDERS}</w:tblBorders>")


def _body_row(row: Row, widths: Sequence[int], alignments: str, *, keep: bool) -> str:
    """Return the XML of a row. If it has fewer cells than there are columns, its second cell spans the spare ones."""
    if len(row.cells) == 1:  # a heading across the whole table
        heading = _cell(row.cells[0], "l", bold=True, keep=keep)
        return _row([heading], [sum(widths)], "<w:cantSplit/>", spans=[len(widths)])
    spans = [1] * len(row.cells)
    spans[1] += len(widths) - len(row.cells)
    third_cell = 1 + spans[1]  # the column in which it begins
    cell_widths = [widths[0], sum(widths[1:third_cell]), *widths[third_cell:]]
    second_alignment = "l" if spans[1] > 1 else alignments[1]  # a cell that spans holds words
    cell_alignments = alignments[0] + second_alignment + alignments[third_cell:]
    cells = [
        _cell(text, "c" if row.centred else side, bold=row.bold or row.heading, keep=keep)
        for text, side in zip(row.cells, cell_alignments, strict=True)
    ]
    line_counts = list(map(_count_lines, row.cells, cell_widths))
    if row.remark:  # in italics, under the text of the second cell
        cells[1] += _paragraph(row.remark, "l", italic=True, keep=keep)
        line_counts[1] += _count_lines(row.remark, widths[1])
    # A row is kept whole only if it fits a page, since Word would cut off the rest of a longer one.
    fits_page = max(line_counts) <= MAX_UNBROKEN
    return _row(cells, cell_widths, "<w:cantSplit/>" if fits_page else "", spans=spans)


def _cell(text: str, side: str, *, bold: bool, keep: bool) -> str:
    """Return the paragraphs of a cell. A nested list gets one for each line, so that a wrapped line keeps its depth."""
    if not _has_nested_list(text):
        return _paragraph(text, side, bold=bold, keep=keep)
    paragraphs = []
    for line in text.split("\n"):
        hanging = LIST_INDENT if _LIST_ITEM.match(line) else 0
        layout = '<w:spacing w:before="20" w:after="20"/>'
        layout += f'<w:ind w:left="{_twips(_indent_of(line))}" w:hanging="{_twips(hanging)}"/>'
        paragraphs.append(_paragraph(line.lstrip(" "), side, bold=bold, keep=keep, more=layout))
    return "".join(paragraphs)


def _has_nested_list(text: str) -> bool:
    return any(line.startswith(INDENT) and _LIST_ITEM.match(line) for line in text.split("\n"))


def _indent_of(line: str) -> int:
    """Return how far from the left the words of a *line* in a list begin, after its marker."""
    depth = (len(line) - len(line.lstrip(" "))) // len(INDENT)
    if _LIST_ITEM.match(line):
        depth += 1
    return LIST_INDENT * min(depth, MAX_LIST_DEPTH)


def _count_lines(text: str, width: int) -> int:
    """Return how many lines *text* takes at most in a column of *width* millimetres."""
    if _has_nested_list(text):
        lines = text.split("\n")
        return sum(_count_lines(line.lstrip(" "), width - _indent_of(line)) for line in lines)
    # The margins take 2 mm, a capital 2.8 mm, and a letter of ordinary text 1.9 mm.
    letters = max(1, (width - 2) * 10 // (28 if text.isupper() else 19))
    return sum(1 if len(line) <= letters else len(wrap(line, letters)) for line in text.split("\n"))


def number_width(rows: Sequence[Row]) -> int:
    """Return the width of a first column in which no number, such as `A.III.2.c`, is broken."""
    longest = max((len(row.cells[0]) for row in rows), default=0)
    return min(max(13, 2 * longest + 2), 26)


def bar_chart(bars: Sequence[tuple[str, Fraction, str]]) -> Markup:
    """Return a name, a bar from zero and a label for each value; bars are shaded paragraphs, so all stays editable."""
    widths = (65, 80, 20)  # of the name, the bar and the label
    room = _twips(widths[1] - 5)
    low = min(Fraction(0), *(value for _, value, _ in bars))
    high = max(Fraction(0), *(value for _, value, _ in bars))
    rows = []
    for number, (name, value, label) in enumerate(bars, 1):
        keep = number < len(bars)  # the whole chart stays on one page
        bar = ""
        if value:
            # The paragraph's room runs from `low` to `high`. Indents cut it to the part between 0 and the value.
            left = round(room * (min(value, Fraction(0)) - low) / (high - low))
            right = round(room * (high - max(value, Fraction(0))) / (high - low))
            bar = f'<w:shd w:val="clear" w:color="auto" w:fill="1F5F8B"/><w:ind w:left="{left}" w:right="{right}"/>'
        cells = [
            _paragraph(name, "l", keep=keep),
            _paragraph("", "l", keep=keep, more=bar),
            _paragraph(label, "r", keep=keep),
        ]
        rows.append(_row(cells, widths, "<w:cantSplit/>"))
    return _table(rows, widths)


def signature_grid(signers: Sequence[tuple[str, str]]) -> Markup:
    """Return room to sign for each title and name, three abreast, on one page with the text around it."""
    widths = (55, 55, 55)
    # Indents keep neighbouring titles apart, and the space above a name is the room to sign in.
    apart = '<w:ind w:left="110" w:right="110"/>'
    room = '<w:spacing w:before="900" w:after="160"/>'
    cells = [
        _paragraph(title.upper(), "c", bold=True, keep=True, more=apart)
        + _paragraph(name, "c", bold=True, keep=True, more=room)
        for title, name in signers
    ]
    while len(cells) % len(widths):  # empty cells fill the last row
        cells.append(_paragraph("", "c", keep=True))
    starts = range(0, len(cells), len(widths))
    return _table(
        [
            _row(cells[start : start + len(widths)], widths, "<w:cantSplit/>", "top")
            for start in starts
        ],
        widths,
    )


def _twips(millimetres: int) -> int:
    return millimetres * 14400 // 254


def _paragraph(
    text: str,
    side: str,
    *,
    bold: bool = False,
    italic: bool = False,
    keep: bool = False,
    more: str = "",
) -> str:
    """Return the XML of a paragraph in a cell; *more* is XML for further properties. Bold goes before italic."""
    keep_next = "<w:keepNext/>" if keep else ""
    properties = (
        f'<w:pStyle w:val="TableText"/>{keep_next}{more}<w:jc w:val="{_ALIGNMENTS[side]}"/>'
    )
    run = f'<w:t xml:space="preserve">{xml_text(text)}</w:t>'
    if bold or italic:
        run = f"<w:rPr>{'<w:b/>' if bold else '<w:i/>'}</w:rPr>{run}"
    return f"<w:p><w:pPr>{properties}</w:pPr><w:r>{run}</w:r></w:p>"


def _row(
    cells: Sequence[str],
    widths: Sequence[int],
    properties: str,
    vertical: str = "center",
    spans: Sequence[int] = (),
) -> str:
    """Return the XML of a row from that of its *cells*; *spans* says how many columns each of them covers."""
    merges = [f'<w:gridSpan w:val="{span}"/>' if span > 1 else "" for span in spans]
    xml_cells = (
        f'<w:tc><w:tcPr><w:tcW w:w="{_twips(width)}" w:type="dxa"/>{merge}'
        f'<w:vAlign w:val="{vertical}"/></w:tcPr>{cell}</w:tc>'
        for cell, width, merge in zip(cells, widths, merges or [""] * len(cells), strict=True)
    )
    return f"<w:tr><w:trPr>{properties}</w:trPr>{''.join(xml_cells)}</w:tr>"


def _table(rows: Sequence[str], widths: Sequence[int], borders: str = "") -> Markup:
    """Return the XML of a table with fixed column widths around the XML of its *rows*; nothing without rows."""
    if not rows:
        return Markup()
    margins = '<w:tblCellMar><w:left w:w="60" w:type="dxa"/><w:right w:w="60" w:type="dxa"/></w:tblCellMar>'
    properties = f'<w:tblW w:w="{_twips(sum(widths))}" w:type="dxa"/>{borders}<w:tblLayout w:type="fixed"/>{margins}'
    grid = "".join(f'<w:gridCol w:w="{_twips(width)}"/>' for width in widths)
    xml = f"<w:tbl><w:tblPr>{properties}</w:tblPr><w:tblGrid>{grid}</w:tblGrid>{''.join(rows)}</w:tbl>"
    return Markup(xml)  # noqa: S704  (all text went through `xml_text`)
