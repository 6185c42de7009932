"""Reads what was printed, as a person would: text and numbers, in English, with nothing of the writers."""

import re
from fractions import Fraction
from io import BytesIO, StringIO

import docx
import lxml.html
import openpyxl
from rich.console import Console

import covenant_rules as cr
from covenant_rules._office.docx.account import write_account
from covenant_rules._office.docx.year import Year
from covenant_rules._office.terminal.standings import StandingsTable


def number(text):
    """Return what a reader types into a calculator; None for a range."""
    text = text.split()[0].lstrip("*†").replace("−", "-")
    if text in ("—", "n/a"):
        return Fraction(0)
    assert "/" not in text
    return None if "–" in text else Fraction(text)


def word_text(data):
    paragraphs = docx.Document(BytesIO(data)).element.xpath("//w:p")
    return "\n".join(paragraph.text for paragraph in paragraphs)


def word_tables(data):
    tables = docx.Document(BytesIO(data)).tables
    return [[[cell.text for cell in row.cells] for row in table.rows] for table in tables]


def worksheets(data):
    """Return the rows of each worksheet as Excel shows them, without titles and notes."""

    def shown(cell):
        if isinstance(cell.value, int | float):
            return f"{cell.value:.{len(cell.number_format.partition('.')[2])}f}"
        return cell.value or ""

    return {
        sheet.title: [[shown(cell) for cell in row] for row in sheet.rows if row[1].value]
        for sheet in openpyxl.load_workbook(BytesIO(data))
    }


def english_page(standings):
    page = lxml.html.fromstring(cr.render(standings, "html").decode())
    for hidden in page.xpath('//span[@lang="vi"]'):
        hidden.drop_tree()
    return page


def page_tables(page):
    tables = page.xpath('//table[@class="standings"]')
    return [[[cell.text_content() for cell in row] for row in table.iter("tr")] for table in tables]


def printed(print_to, *arguments):
    """Return what a function prints to a console so wide that no row is folded."""
    screen = StringIO()
    print_to(Console(file=screen, width=400), *arguments)
    return screen.getvalue()


def terminal_tables(standings):
    screen = StringIO()
    Console(file=screen, width=400).print(StandingsTable(standings, "en"))
    tables = []
    for line in screen.getvalue().splitlines():
        cells = re.split(" {3,}", line.strip())
        if cells[0] == "Rank":
            tables.append([cells])
        elif tables and len(cells) == len(tables[-1][0]):
            tables[-1].append(cells)
    return [table for table in tables if "Total" in table[0]]


def ranking(tables):
    """Return the cells of each unit by their heads, also where a table goes on in another."""
    units = {}
    for heads, *rows in tables:
        if heads[0] == "Rank":
            for _, unit, *cells in rows:
                units.setdefault(unit, {}).update(zip(heads[2:], cells, strict=True))
    return units


# An account is read as rows of: whether it stands at the outermost level, its first word or number, its points.


def text_account(result):
    pattern = r"^( *)(\S+?)(?: .*)?: (\S*[\d—…])(?: of \S+(?: \d+/\d+)? points)?$"
    lines = (
        line
        for line in result.ledger.text("en").splitlines()[2:]
        if not line.lstrip()[:1].islower() or line.endswith(("points", "—"))
    )
    lines = (line for line in lines if not line.lstrip().startswith("The rule as worded"))
    return [(not indent, name, points) for indent, name, points in re.findall(pattern, "\n".join(lines), re.MULTILINE)]


def page_account(page, unit):
    rows = []
    for row in page.get_element_by_id(f"unit-{unit}").find_class("chapter")[0].xpath("h5 | p | details/summary"):
        name = row[0].text_content().split()[0].rstrip(".")
        rows.append((row.tag == "h5" or "sum" in row.classes, name, row[1].text_content()))
    total, *parts = rows  # a page begins with it
    return [*parts, total]


def word_account(standings, unit):
    table = docx.Document(BytesIO(write_account(Year(standings, "en"), unit))).tables[1]
    headings = {heading.id for criterion in standings.covenant.criteria for heading in criterion.headings}
    return [
        (
            bool(title.paragraphs[0].runs[0].bold) and name.text not in headings,
            name.text or title.text.split()[0],
            points.text,
        )
        for name, title, _, points in (row.cells for row in table.rows[1:])
    ]


def worksheet_account(sheet):
    return [
        (title.fill.patternType == "solid", name.value or title.value.split()[0], str(points.value))
        for name, title, _, points, _ in sheet.iter_rows(min_row=4)
        if title.value
    ]
