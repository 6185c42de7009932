"""The tables of a Word document as grids of the text that a reader sees."""

from __future__ import annotations

from xml.etree.ElementTree import Element

from attrs import define, evolve, field

from covenant_rules._common.diagnostics import ReportError, Sheet, Span, diagnostic
from covenant_rules._common.language import word
from covenant_rules._common.names import clean_text
from covenant_rules._load.readers.display import Remarked, Remarks, displayed_text, seen_text
from covenant_rules._load.readers.docx_styles import Styles, properties
from covenant_rules._load.readers.docx_text import TextReader, children, rows_of
from covenant_rules._load.readers.ooxml import DAMAGED, TOO_LARGE, Package, name_of, read_package
from covenant_rules._load.tabular.grid import Area, Grid, cell_text
from covenant_rules._load.tabular.limits import MEGABYTE

MAX_MARKUP = 50 * MEGABYTE  # the limit of workbooks is far above what a document needs
MAX_COLUMNS = 1_000  # Word allows 63 cells in a row; uneven rows make the grid finer
CAPTION_PARAGRAPHS = 30


def read_document(data: bytes, shown: str) -> tuple[Grid, ...]:
    """Return the tables of a docx file in their order; *shown* is its name in diagnostics.

    Raises:
        ReportError: the file is damaged, protected or too large.
    """
    return read_package(data, shown, lambda package: _read_tables(package, shown))


def _read_tables(package: Package, shown: str) -> tuple[Grid, ...]:
    """Return the tables of the package's main document, unless its XML is too large to read."""
    markup = (
        part for part in package.archive.infolist() if part.filename.endswith((".xml", ".rels"))
    )
    if sum(part.file_size for part in markup) > MAX_MARKUP:
        raise ReportError(diagnostic(TOO_LARGE, package.whole, limit=MAX_MARKUP // MEGABYTE))
    # The package links to exactly one main part.
    ((_, document),) = package.linked("", "officeDocument").values()
    reader = _Reader(shown, TextReader(Styles.read(package, document)))
    for _, body in package.elements(document, "body"):
        reader.read_page(body)
    reader.close_last_table()
    return tuple(reader.grids)


def _too_many_columns(file: str) -> ReportError:
    start = Span(file, 1, 1)
    advice = word("files.copy_scoring_table")
    return ReportError(diagnostic(DAMAGED, start, columns=MAX_COLUMNS, own_help=advice))


def _is_frame(table: Element) -> bool:
    """Say whether a table only lays out a page that holds other tables, as pasted web pages do."""
    one_column = all(len([*children(row, "tc")]) == 1 for row in rows_of(table))
    return one_column and table.find(".//{*}tbl") is not None


@define
class _Reader:
    """Walks a document once and in order, since automatic numbers depend on all before them.

    *paragraphs* are those since the last table.
    """

    file: str
    text: TextReader
    grids: list[Grid] = field(factory=list)
    paragraphs: list[str] = field(factory=list)

    def read_page(self, page: Element) -> None:
        """Read the paragraphs and tables of the body, or of a table that only frames them."""
        for block in children(page, "p", "tbl"):
            if name_of(block) == "p":
                # A table inside a paragraph stands in a text box. It is read as a table, and not as its text.
                boxed = list(children(block, "tbl"))
                self.text.skipped_tables = set(boxed)
                self.paragraphs += clean_text(seen_text(self.text.paragraph(block))).splitlines()
                for table in boxed:
                    self._read_table(table)
            elif _is_frame(block):
                self.read_page(block)
            else:
                self._read_table(block)

    def close_last_table(self) -> None:
        """Give the table that was read last the paragraphs that followed it."""
        if self.grids:
            self.grids[-1] = evolve(self.grids[-1], below="\n".join(self.paragraphs))

    def _read_table(self, table: Element) -> None:
        self.close_last_table()
        self.grids.append(self._grid(table))
        self.paragraphs.clear()

    def _grid(self, table: Element) -> Grid:
        """Return a table as a grid. A merged cell has its text at its top left, and its area among the merged ones."""
        values: dict[int, list[str | None]] = {}
        areas: dict[tuple[int, int], Area] = {}  # of each cell, by its first row and column
        tops_above: dict[int, int] = {}  # by column: the row in which the cell above begins
        remarks = Remarks()
        for number, row in enumerate(rows_of(table), 1):
            texts: dict[int, str] = {}
            tops: dict[int, int] = {}
            # A row may begin some columns in (`gridBefore`), and a cell may span several columns (`gridSpan`).
            skipped_columns = max(0, int(properties(row, "trPr").get("gridBefore") or 0))
            column = 1 + skipped_columns
            for cell in children(row, "tc"):
                settings = properties(cell, "tcPr")
                width = max(1, int(settings.get("gridSpan") or 1))
                right = column + width - 1
                if right > MAX_COLUMNS:
                    raise _too_many_columns(self.file)
                # Word writes a cell that is merged downwards once in each row. All but the first have a `vMerge`
                # other than "restart", and only make the cell above them taller.
                is_merged_upwards = settings.get("vMerge", "restart") != "restart"
                if is_merged_upwards and column in tops_above:
                    tops[column] = tops_above[column]
                else:
                    tops[column] = number
                    value = displayed_text(self.text.cell(cell))
                    if isinstance(value, Remarked):  # some of it is struck or hidden
                        value = remarks.take(value, number, column)
                    texts[column] = cell_text(value)
                areas[tops[column], column] = (tops[column], column, number, right)
                column = right + 1
            tops_above = tops
            if any(texts.values()):
                values[number] = [texts.get(index) or None for index in range(1, column)]
        merged = tuple(filter(_spans_several_cells, areas.values()))
        return self._next_grid(values, merged, remarks)

    def _next_grid(
        self, values: dict[int, list[str | None]], merged: tuple[Area, ...], remarks: Remarks
    ) -> Grid:
        """Return the grid of the document's next table. The last paragraphs before it are its caption."""
        position = len(self.grids) + 1
        sheet = Sheet(position, f"Bảng {position}")  # “Table 1”, since it has no name of its own
        return Grid(
            self.file,
            values,
            sheet,
            merged=merged,
            caption="\n".join(self.paragraphs[-CAPTION_PARAGRAPHS:]),
            is_paged=True,
            warnings=remarks.warnings(self.file, sheet),
        )


def _spans_several_cells(area: Area) -> bool:
    top, left, bottom, right = area
    return (top, left) != (bottom, right)
