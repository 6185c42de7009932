"""The tables of a Word document or a workbook as rows of text; a merged cell holds its text where it begins."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from pathlib import Path
from xml.etree.ElementTree import Element

from covenant_rules.files.documents.problems import LARGEST_FILE, read_data
from covenant_rules.files.tabular.ooxml import Package, name_of, read_package
from covenant_rules.files.tabular.xlsx_reader import read_workbook
from covenant_rules.text.diagnostics import ReportError, Span, diagnostic
from covenant_rules.text.language import normalise

KINDS = (".docx", ".xlsx")

Cells = Mapping[int, str]  # by column; blank ones are absent
Table = Mapping[int, Cells]  # by row, from 1


def read_tables(path: Path) -> tuple[Table, ...]:
    """Return the tables of a document, or the worksheets of a workbook that are not hidden.

    Raises:
        SpecError: there is no such file.
        ReportError: it is of another kind, damaged, protected, or too large.
        MissingPackageError: openpyxl is missing.
    """
    match path.suffix.lower():
        case ".docx":
            data = read_data(path, path.name)
            return read_package(data, path.name, lambda package: tuple(_tables(package)))
        case ".xlsx":
            return tuple(
                {
                    row: _cells(
                        (
                            (column, "…" if box.text.startswith(("=", "#")) else box.text)
                            for column in grid.filled_columns(row)
                            for box in [grid.at(row, column)]
                        ),
                        Span(path.name, 1, 1),
                    )
                    for row in grid.values
                }
                for grid in read_workbook(read_data(path, path.name), path.name)
                if not grid.hidden
            )
    raise ReportError(diagnostic("E940", file=path.name, kinds=", ".join(KINDS)))


def _tables(package: Package) -> Iterator[Table]:
    """Yield the tables of a document; one that stands in a cell comes before the one around it."""
    ((_, document),) = package.linked("", "officeDocument").values()
    for _, table in package.elements(document, "tbl"):
        rows = (one for one in table if name_of(one) == "tr")
        yield {number: _cells(_row(row), package.whole) for number, row in enumerate(rows, 1)}


def _row(row: Element) -> Iterator[tuple[int, str]]:
    column = 0
    for cell in (one for one in row.iter() if name_of(one) == "tc"):
        settings = {name_of(one): dict(_plain(one)) for part in cell[:1] for one in part}
        if settings.get("vMerge", {"val": "restart"}).get("val") == "restart":
            paragraphs = (one for one in cell.iter() if name_of(one) == "p")
            yield column, "\n".join(map(_text, paragraphs))
        column += int(settings.get("gridSpan", {}).get("val", 1))


def _plain(element: Element) -> Iterator[tuple[str, str]]:
    return ((key.rpartition("}")[2], value) for key, value in element.items())


def _text(paragraph: Element) -> str:
    breaks = {"br": "\n", "tab": " "}
    runs = ((name_of(one), one.text or "") for one in paragraph.iter())
    return "".join(text if name == "t" else breaks.get(name, "") for name, text in runs)


def refuse_much(letters: int, whole: Span) -> None:
    """Refuse a table with more text than a sheet may have.

    Raises:
        ReportError: it has.
    """
    if letters > LARGEST_FILE:
        raise ReportError(diagnostic("E106", whole, limit=LARGEST_FILE // 1_000_000))


def _cells(found: Iterator[tuple[int, str]], whole: Span) -> Cells:
    """Return cells by column, each line of them without what no eye sees."""
    cells = {}
    for column, text in found:
        refuse_much(len(text), whole)  # before it is looked at: a single cell may have megabytes
        lines = (" ".join(one.split()) for one in text.split("\n"))
        if shown := normalise("\n".join(filter(None, lines))):
            cells[column] = shown
    return cells
