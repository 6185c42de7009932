"""An official who follows a page: types its tables into Excel, fills in its forms.

Above a table a comment says where it goes: `<!-- khoi-xa/covenant.xlsx: Đơn vị -->`
is a worksheet into which it is typed, and `<!-- bieu-mau/ -->` a folder of forms, with a column for each unit.
"""

import re
from datetime import datetime

import openpyxl
from tests.load.forms import person

from covenant_rules._common.language import id_of

from .pages import DOCS, FENCE, blocks

TABLE = re.compile(r"^<!-- ([^:\n]+?)(?:: ([^\n]+?))? -->\n+((?:\|.*\n)+)", re.MULTILINE)


def steps(name):
    """Return the blocks and the tables of a page in order: blocks as they are, tables as file, sheet and rows."""
    text = (DOCS / name).read_text(encoding="utf-8")
    starts = [match.start() for match in FENCE.finditer(text)]
    found = dict(zip(starts, blocks(DOCS / name), strict=True))
    for match in TABLE.finditer(text):
        head, _, *rows = ([cell.strip() for cell in line.strip()[1:-1].split("|")] for line in match[3].splitlines())
        found[match.start()] = (match[1], match[2], head, rows)
    return [step for _, step in sorted(found.items())]


def typed(text):
    """Return what Excel makes of what a person types."""
    if re.fullmatch(r"\d\d/\d\d/\d{4}", text):
        return datetime.strptime(text, "%d/%m/%Y")
    number = re.fullmatch(r"\d+(?:[.,]\d+)?", text)
    return float(text.replace(",", ".")) if number else text.replace("<br>", "\n") or None


def do(folder, file, sheet, head, rows):
    """Do what a table of the page says."""
    path = folder / file
    if path.suffix == ".xlsx" and sheet is None:  # one form
        _fill(path, {words: typed(text) for words, text in rows})
    elif path.suffix == ".xlsx" and len(head) > 2:
        cells = ({name: typed(text) for name, text in zip(head, row, strict=True)} for row in rows)
        person.type_rows(path, sheet, cells)
    elif path.suffix == ".xlsx":  # a cell and what it says
        book = openpyxl.load_workbook(path)
        for place, text in rows:
            book[sheet][place] = typed(text)
        book.save(path)
    else:
        for column, unit in enumerate(head[1:], 1):
            _fill(path / f"{id_of(unit)}.xlsx", {row[0]: typed(row[column]) for row in rows})


def _fill(path, answers):
    """Type *answers*, by the words of their rows, into a form."""
    book = person.opened(path.read_bytes())
    rows = [(page, row) for page, row, _, key in person.rows(book) if not re.search("[#:]", key)]
    asked = {  # the unit stands behind the words
        re.sub(r" \([^()]*\)$", "", page.cell(row, 2).value): page.cell(row, person.VALUE) for page, row in rows
    }
    for words, value in answers.items():
        asked[words].value = value
    path.write_bytes(person.saved(book))
