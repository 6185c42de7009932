"""From Word, the grid holds what a reader sees."""

from __future__ import annotations

import pytest
from tests.support.word import cell, document, run, table

from covenant_rules._common.diagnostics import ReportError
from covenant_rules._load.readers.docx_reader import read_document

STYLES = (
    '<style styleId="a"><basedOn val="b"/></style><style styleId="b"><basedOn val="a"/><rPr><strike/></rPr></style>'
)


@pytest.mark.parametrize(
    ("markup", "seen"),
    [
        (run(1, "<strike/>") + run(2), "2"),
        (run(1, '<strike val="0"/>') + run(2), "12"),
        (run(1, "<vanish/>") + run(2), "2"),
        (run(1, '<rStyle val="a"/>') + run(2), "2"),
        (run(1, "<rPrChange><rPr><strike/></rPr></rPrChange>"), "1"),
        (run(1) + run(2, '<vertAlign val="superscript"/>'), "1²"),
        (f"<del>{run(1)}</del><ins>{run(2)}</ins><moveFrom>{run(3)}</moveFrom><moveTo>{run(4)}</moveTo>", "24"),
        (f"{run(3)}<oMath><f><num>{run(1)}</num><den>{run(2)}</den></f></oMath>", "3 1/2"),
        (f"<sSup><e><d>{run(1)}</d></e><sup>{run(2)}</sup></sSup><rad>{run(4)}</rad>", "(1)²√(4)"),
        ('<r><sym font="Symbol" char="F0B3"/></r>' + run(90), "≥90"),
        (run("\xa3", '<rFonts ascii="Symbol"/>') + '<r><sym font="Wingdings" char="F0FC"/></r>', "≤✓"),
        ("<r><noBreakHyphen/><t>1</t><br/><object/></r>", "-1\n[…]"),
        (f"<r><instrText>=SUM(ABOVE)</instrText></r><sdt><sdtContent>{run(7)}</sdtContent></sdt>", "7"),
        (f"{run(1)}<Choice><p>{run(2)}</p></Choice><Fallback><p>{run(2)}</p></Fallback>", "1\n2"),
        (run("a\u200bb"), "ab"),
        (f"{run('a')}</p>{table(cell('b') + cell(2))}<p>", "a\nb: 2"),
    ],
)
def test_a_cell_holds_what_is_seen(markup, seen):
    (grid,) = read_document(document(table(f"<tc><p>{markup}</p></tc>{cell('')}"), styles=STYLES), "a.docx")

    assert grid.text(1, 1) == seen


def test_cells_keep_their_columns():
    rows = (
        cell("a", '<gridSpan val="2"/>') + cell("b", '<vMerge val="restart"/>'),
        "<trPr><del/></trPr>" + cell("gone"),
        '<trPr><gridBefore val="1"/></trPr>' + cell("c") + cell("covered", "<vMerge/>"),
    )
    (grid,) = read_document(document(table(f"<tc><p>{run('Title')}</p>{table(*rows)}</tc>")), "a.docx")

    assert grid.values == {1: ["a", None, "b"], 2: [None, "c", None]}
    assert grid.merged == ((1, 1, 1, 2), (1, 3, 2, 3))
    assert grid.caption == "Title"


def test_automatic_numbers_are_counted():
    formats = [("upperRoman", "%1."), ("decimal", "%1.%2"), ("lowerLetter", "%3)"), ("bullet", "\uf0b7")]
    levels = "".join(
        f'<lvl ilvl="{depth}"><start val="1"/><numFmt val="{style}"/><lvlText val="{text}"/></lvl>'
        for depth, (style, text) in enumerate(formats)
    )
    numbering = (
        f'<abstractNum abstractNumId="7">{levels}</abstractNum><num numId="1"><abstractNumId val="7"/></num>'
        '<num numId="2"><abstractNumId val="7"/><lvlOverride ilvl="0"><startOverride val="9"/></lvlOverride></num>'
    )
    above, *inside = (
        f'<p><pPr><numPr><ilvl val="{depth}"/><numId val="{name}"/></numPr></pPr></p>'
        for name, depth in ("10", "11", "12", "12", "13", "11", "10", "11", "20", "20")
    )
    body = above + table(*(f"<tc>{paragraph}</tc>" for paragraph in inside))
    (grid,) = read_document(document(body, numbering=numbering), "a.docx")

    assert [row[0] for row in grid.values.values()] == ["I.1", "a)", "b)", "-", "I.2", "II.", "II.1", "IX.", "X."]


def test_a_cell_wider_than_word_allows_names_the_limit():
    with pytest.raises(ReportError, match=r"(?s)E901.*more than 1000 columns.*copy only the scoring table"):
        read_document(document(table(cell("a", '<gridSpan val="999999999999"/>'))), "a.docx")


@pytest.mark.slow
def test_endless_markup_is_refused_before_it_is_unpacked():
    with pytest.raises(ReportError, match=r"E903.*the file is too large"):
        read_document(document(" " * 60_000_000), "a.docx")
