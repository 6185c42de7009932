"""Cut the XML of a long worksheet into columns, if it is written as spreadsheet programs write it.

The XML is split as text, which is much quicker than parsing it. Take this row:

    <row r="7" ht="30"><c r="A7" t="s"><v>4</v></c><c r="B7" s="2"><v>95</v></c></row>

Cut at `<row r="`, it has the line 7 and the *tag* ` ht="30"`. Cut at `<c r="`, it gives column B the XML
` s="2"><v>95</v></c>`. Patterns make sure that a parser would have found the same rows and cells.
"""

import re
from collections.abc import Iterable

import polars as pl

from covenant_rules._frames.not_plain import FEWEST_ROWS, NotPlainError
from covenant_rules._load.readers.xlsx_reader import Workbook
from covenant_rules._load.tabular.grid import Grid
from covenant_rules._load.tabular.limits import MAX_CELLS, MAX_ROWS

HEAD_ROWS = 120  # the titles, the header, and the rows that show what its columns hold
_ROWS_AT_ONCE = 2_000  # few enough to stay in the cache of the processor
_ELEMENTS_PER_CELL = 3  # at most, as in `<c><f/><v>95</v></c>`
_ROW_START = b'<row r="'
_CELL_START = '<c r="'
_SHORTEST_CELL = '<c r="A1"><v>1</v></c>'
_ATTRIBUTES = '( [A-Za-z0-9:]+="[A-Za-z0-9:.$ -]*")* ?'  # ` ht="30" customHeight="1"`
# `<?xml version="1.0" encoding="UTF-8"?><worksheet …><sheetData>`, with no comment in it.
_USUAL_TOP = rb"(?i)\W*(xml version=.1\.0. encoding=.utf-8[^>]*\W*)?worksheet [^!?]*<sheetData>\s*"
# What follows `_ROW_START`: `7" ht="30"><c r="`, or for an empty row `7"/>` or `7"></row>`.
_USUAL_ROW = rf'^[1-9][0-9]*"{_ATTRIBUTES}(/>$|>\s*({_CELL_START}|</row>$))'
_EMPTY_CELL = '^( s="[0-9]+")?( t="n")? ?/>$'  # ` s="2"/>`, as in a row that is coloured to its end
# `<f>IF(B7&lt;5,0,1)</f>`, or `<f t="shared" si="0"/>` in a cell that repeats another's formula.
_FORMULA = rf"<f{_ATTRIBUTES}(/>|>([^<&\x00-\x08]|&(lt|gt|amp|quot|apos);)*</f>)"


class LongSheet:
    """The largest worksheet of a *book*.

    Attributes:
        columns: for each column from A on, the XML of its cell in each line; null where there is no cell.
        head: what the ordinary reader makes of the worksheet's first rows.
        grids: the same for all worksheets; the others are read whole.
    """

    def __init__(self, book: Workbook) -> None:
        """Cut the worksheet into rows and cells, and let the ordinary reader read all but its later rows."""
        self.book = book
        self._part = _largest_worksheet(book)
        self._top, row_texts, self._bottom = _cut_into_rows(book, self._part)
        self._rows = _usual_rows(row_texts)
        cells = pl.concat(map(_cut_into_cells, self._rows.iter_slices(_ROWS_AT_ONCE)))
        self.columns = self._as_columns(cells)
        # The ordinary reader keeps the limits of the whole file, so it must count what it will not see.
        book.cell_count += len(self.columns) * len(self.columns[0])
        book.package.count += _ELEMENTS_PER_CELL * len(cells) + len(self._rows)
        self.head, self.grids = self.excerpt()

    def excerpt(self, lines: Iterable[int] = ()) -> tuple[Grid, list[Grid]]:
        """Replace the worksheet in the book by its head and some further *lines*. Return its grid, and all grids."""
        is_filled = pl.col("xml").str.contains("</v>|</is>")
        is_in_head = is_filled.cum_sum() <= HEAD_ROWS
        is_hidden = pl.col("tag").str.contains('hidden="[1t]')  # a warning counts these rows
        has_new_tag = pl.col("tag").is_first_distinct()  # only a parser sees that a tag is damaged
        is_asked_for = pl.col("line").is_in(list(lines))
        rows = self._rows.filter(is_in_head | is_hidden | has_new_tag | is_asked_for)
        xml = _ROW_START.join([self._top, *rows["xml"].cast(pl.Binary)]) + self._bottom
        self.book.package.replaced[self._part] = xml
        grids = list(self.book.grids())
        return grids[self.book.parts.index(self._part)], grids

    def _as_columns(self, cells: pl.DataFrame) -> list[pl.Series]:
        """Put the XML of each of the *cells* into its place: that of B7 is the seventh of the second column."""
        line_count = self._rows["line"][-1]
        empty_column = cells["xml"].clear(line_count)
        # The reader refuses the letters `B8`, which a cell of line 8 leaves in line 7.
        numbers = {letters: self.book.columns[letters] for letters in cells["letters"].unique()}
        columns = {}
        for column in _without_empty(cells).partition_by("letters"):
            number = numbers[column["letters"][0]]
            has_cell_twice = number in columns or column["line"].n_unique() < len(column)
            if has_cell_twice or number * line_count > MAX_CELLS:
                raise NotPlainError
            columns[number] = empty_column.clone().scatter(column["line"] - 1, column["xml"])
        return [columns.get(number, empty_column) for number in range(1, max(columns) + 1)]


def _largest_worksheet(book: Workbook) -> str:
    """Return its name in the zip file, such as `xl/worksheets/sheet1.xml`."""
    parts = book.package.archive.infolist()
    worksheets = [part for part in parts if "/worksheets/" in part.filename]
    return max(worksheets, key=lambda part: part.file_size).filename


def _cut_into_rows(book: Workbook, part: str) -> tuple[bytes, pl.Series, bytes]:
    """Return what precedes the rows of a *part*, each row such as `7" ht="30">…</row>`, and what follows."""
    top, *rows = _within_limits(book.package.archive.read(part)).split(_ROW_START, MAX_ROWS)
    if len(rows) < FEWEST_ROWS or not re.fullmatch(_USUAL_TOP, top):
        raise NotPlainError
    last_row, end_tag, rest = rows[-1].partition(b"</sheetData>")
    rows[-1] = last_row
    bottom = end_tag + rest
    has_row_outside = re.search(rb"[<:]row\b", top + bottom)  # such as one without a number
    if has_row_outside:
        raise NotPlainError
    texts = pl.Series(rows, dtype=pl.Binary).cast(pl.String)
    if not texts.str.ends_with(">").all():  # stripping copies all rows
        texts = texts.str.strip_chars_end(" \r\n")
    return top, texts, bottom


def _within_limits(data: bytes) -> bytes:
    """Return a worksheet's *data* unless it has too many rows or cells, which the ordinary reader refuses quickly."""
    after_last_start = data.rfind(_ROW_START) + len(_ROW_START)
    last_line = re.compile(rb"[0-9]{1,9}").match(data, after_last_start)
    if last_line is None or int(last_line[0]) >= MAX_ROWS:
        raise NotPlainError
    is_worth_counting = len(data) > len(_SHORTEST_CELL) * MAX_CELLS
    if is_worth_counting and data.count(b"</c>") > MAX_CELLS:
        raise NotPlainError
    return data


def _usual_rows(xml: pl.Series) -> pl.DataFrame:
    """Return the line, tag and XML of each row. All must be written as usual, and stand in their order."""
    lines, tags = xml.str.extract_groups('^([0-9]*)"([^>]*)').struct.unnest()
    lines = lines.cast(pl.Int32)
    # A row ends in just one of two ways: with `</row>`, or as the empty tag `<row r="7"/>`.
    is_closed = xml.str.ends_with("</row>") != tags.str.ends_with("/")
    are_usual = (xml.str.contains(_USUAL_ROW) & is_closed).all()
    are_in_order = (lines.diff() > 0).all()
    if not (are_usual and are_in_order):
        raise NotPlainError
    return pl.DataFrame({"line": lines, "tag": tags, "xml": xml})


def _cut_into_cells(rows: pl.DataFrame) -> pl.DataFrame:
    """Return the line, letters and XML of each cell of the *rows*, such as 7, `B` and ` s="2"><v>95</v></c>`."""
    row_xml = rows["xml"].str.strip_suffix("</row>")
    if row_xml.str.contains("<f", literal=True).any():  # only the saved result of a formula counts
        row_xml = row_xml.str.replace_all(_FORMULA, "<f/>")
    # Each piece is like `B7" s="2"><v>95</v></c>`, except the first, which is the row's own tag.
    pieces = row_xml.str.split(_CELL_START).list.slice(1)
    cells = rows.select("line", digits=pl.col("line").cast(pl.String), piece=pieces)
    cells = cells.explode("piece").drop_nulls()
    references, xml = cells["piece"].str.splitn('"', 2).struct.unnest()
    letters = references.str.strip_suffix(cells["digits"])
    # As categories, the many equal cells are stored and compared once.
    return cells.select(
        "line", letters=letters.cast(pl.Categorical), xml=xml.fill_null("").cast(pl.Categorical)
    )


def _without_empty(cells: pl.DataFrame) -> pl.DataFrame:
    """Drop the *cells* that are only formatted, so that one in column AMJ does not make a thousand columns."""
    distinct = cells["xml"].unique()
    empty = distinct.filter(distinct.cast(pl.String).str.contains(_EMPTY_CELL))
    if empty.is_empty():
        return cells
    return cells.filter(~pl.col("xml").is_in(empty.implode()))
