"""Find the table on a worksheet of `covenant.xlsx`: which worksheet it is, its columns, and its rows of data.

Columns are known by their keys, so they may be moved, and those without a key hold remarks. Where the hidden row of
keys was deleted, the visible headers stand in.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from functools import cache
from itertools import islice
from typing import TypeAlias

from attrs import frozen

from covenant_rules._common.diagnostics import Diagnostic
from covenant_rules._common.language import say, word, words
from covenant_rules._common.names import NameIndex, name_key
from covenant_rules._load.tabular.grid import Box, Grid
from covenant_rules._load.tabular.labels import is_signature, is_total
from covenant_rules._load.tabular.rows import skipped_rows_warning
from covenant_rules._load.tabular.tables import MAX_TITLE_ROWS
from covenant_rules._load.workbook import period_rows
from covenant_rules._load.workbook.review import REVIEW
from covenant_rules._load.workbook.target_headers import Header
from covenant_rules._load.workbook.targets import is_target_header
from covenant_rules._load.workbook.worksheets import HEAD, KEY, WORKSHEETS, column_heading

MIN_HEADER_KEYS = len(HEAD)  # as many as the narrowest worksheet has

Row: TypeAlias = list[tuple[str, Box]]  # cells, each with the key of its column


@frozen
class Table:
    """The table on a worksheet: its *main_key*, the row that gave its keys, and those *keys* by column."""

    grid: Grid
    main_key: str
    key_row: int
    keys: Mapping[int, str]


def find_table(grid: Grid) -> Table | None:
    """Return the table of a worksheet, by its hidden keys or its visible headers; None if it is not ours."""
    for row in islice(grid.values, MAX_TITLE_ROWS):
        texts = grid.filled_texts(row)
        is_first_row = row == next(iter(grid.values))
        for main_key, sheet in WORKSHEETS.items():
            if main_key in texts.values():
                # The hidden keys are written in the first row. Further down, a main key such as `unit` may be an
                # ordinary word in a cell, so more keys must stand beside it.
                known_keys = set(sheet.keys) & set(texts.values())
                if is_first_row or len(known_keys) >= MIN_HEADER_KEYS:
                    return Table(grid, main_key, row, texts)
            if keys := _keys_by_header(texts, main_key):  # the hidden row may have been deleted
                return Table(grid, main_key, row, keys)
    return _table_without_main_key(grid)


def _table_without_main_key(grid: Grid) -> Table | None:
    """Recognise a worksheet from which people have deleted columns, such as that of its main key; None if we cannot.

    The hidden keys that are left may fit only one of our worksheets. Otherwise the name on its tab must tell.
    """
    by_name = _main_keys_by_sheet_name(grid)
    for row in islice(grid.values, MAX_TITLE_ROWS):
        texts = grid.filled_texts(row)
        # A key with a dot, such as `title.vi`, is no word that an office would head a worksheet of its own with.
        if any("." in text for text in texts.values()):
            by_keys = [
                key for key, sheet in WORKSHEETS.items() if set(texts.values()) <= set(sheet.keys)
            ]
            # Keys such as `id` and `title.vi` fit several worksheets, of which the name may pick one.
            candidates = [key for key in by_name if key in by_keys] or by_keys
            if len(candidates) == 1:
                return Table(grid, candidates[0], row, texts)
        # This is no row of hidden keys, but it may hold the visible headers of the worksheet that the tab names.
        for main_key in by_name:
            if keys := _keys_by_header(texts, main_key, is_known=True):
                return Table(grid, main_key, row, keys)
    return None


def _main_keys_by_sheet_name(grid: Grid) -> list[str]:
    """Return the main keys that fit the name on a worksheet's tab: `kind` for `Bảng điểm` or `Criteria`."""
    name = name_key(grid.sheet.name) if grid.sheet else ""
    main_keys = []
    for main_key, sheet in WORKSHEETS.items():
        if main_key == KEY:  # The general settings mean nothing without their column of keys.
            continue
        if name in (
            name_key(say(f"worksheets.{sheet.name}", language)) for language in ("vi", "en")
        ):
            main_keys.append(main_key)
    return main_keys


def _keys_by_header(
    texts: Mapping[int, str], main_key: str, *, is_known: bool = False
) -> dict[int, str]:
    """Return the key of each column if *texts* are the visible headers of the worksheet with *main_key*; else `{}`.

    An office's own table may share a few headers with ours. So the row needs the main key's header, and more than half
    of all. If it *is_known* already which worksheet this is, fewer will do, as long as every other cell of the row
    heads a column of targets.
    """
    index = _header_index(main_key)
    keys = {column: key for column, text in texts.items() if (key := index.find(text))}
    # Older workbooks lack the first two of these columns. The others are written only where they are needed.
    optional = {"wording", "documents", REVIEW, *period_rows.COLUMNS}
    expected = set(WORKSHEETS[main_key].keys) - optional
    is_header = main_key in keys.values() and 2 * len(keys) > len(expected)
    if is_known and not is_header:
        others = (text for column, text in texts.items() if column not in keys)
        is_header = all(map(is_target_header, others))
    return keys if is_header else {}


@cache
def _header_index(main_key: str) -> NameIndex:
    """Return an index that finds a column's key by its header, in either language and as older releases wrote it."""
    sheet = WORKSHEETS[main_key]
    headers = {}
    for key in sheet.keys:
        current = column_heading(sheet.name, key)
        former = words("worksheets").get(f"former.{key}", current)
        headers[key] = (current.vi, current.en, former.vi, former.en)
    return NameIndex(headers)


def _visible_header_row(table: Table, rows: Sequence[int]) -> int:
    """Return the first of *rows* that holds the visible headers, or else the row that gave the keys."""
    for row in rows:
        if _keys_by_header(table.grid.filled_texts(row), table.main_key, is_known=True):
            return row
    return table.key_row


def target_headers(table: Table) -> dict[int, Header]:
    """Return the visible headers such as `Chỉ tiêu 1.2` (target 1.2) in the table of units, by their columns."""
    grid = table.grid
    top_rows = [row for row in islice(grid.values, MAX_TITLE_ROWS) if row > table.key_row]
    header_row = _visible_header_row(table, top_rows)
    texts = {column: grid.text(header_row, column) for column in grid.filled_columns(header_row)}
    return {
        column: Header.of(text, grid.span(header_row, column))
        for column, text in texts.items()
        if is_target_header(text)
    }


def data_rows(table: Table, warnings: list[Diagnostic]) -> list[int]:
    """Return the numbers of the rows that hold data, and warn of the titles, totals and signatures left out.

    An office may add a title above the headers, a row `Tổng cộng` (total), and `Người lập biểu` (prepared by)
    with a name under it.
    """
    grid = table.grid
    rows = [row for row in grid.values if row > table.key_row and grid.filled_columns(row)]
    header_row = _visible_header_row(table, rows[:MAX_TITLE_ROWS])
    kept = []
    skipped = []
    is_in_signatures = False  # true from a signature down to the next entry, for the names under it
    for row in rows:
        columns = grid.filled_columns(row)
        first_text = grid.text(row, columns[0])
        # A clear entry is always data. Any other row is data too, unless it looks like one of those additions.
        if _is_entry(table, columns, first_text):
            is_in_signatures = False
        else:
            is_in_signatures = is_in_signatures or is_signature(first_text)
            is_one_merged_cell = len(columns) == 1 and (row, columns[0]) in grid.merged_area_corners
            is_title = row < header_row or is_one_merged_cell
            if is_title or is_in_signatures or is_total(first_text):
                skipped.append(grid.at(row, columns[0]))
                continue
        if row != header_row:
            kept.append(row)
    if skipped:
        warnings.append(skipped_rows_warning(skipped))
    return kept


def _is_entry(table: Table, filled_columns: Sequence[int], first_text: str) -> bool:
    """Say whether a row is clearly data, even if its title looks like that of a total or a signature.

    It is if it has an id or a value in the column of the worksheet's main key, and at least one more cell.
    """
    identifying = [column for column, key in table.keys.items() if key in (table.main_key, "id")]
    first_column = filled_columns[0]
    # People also type “Total” or “Prepared by” into those two columns, which makes no entry. But in the column of
    # ids, `total` in small ASCII letters is a real id.
    is_id = table.keys.get(first_column) == "id" and first_text.isascii() and first_text.islower()
    may_be_label = first_column in identifying and not is_id
    if may_be_label and (is_total(first_text) or is_signature(first_text)):
        return False
    return len(filled_columns) > 1 and any(column in filled_columns for column in identifying)


def keyed_cells(table: Table, rows: Sequence[int], errors: list[Diagnostic]) -> Iterator[Row]:
    """Yield each of *rows* as a list of its cells, each with the key of its column.

    Columns without a key hold remarks and are left out, as is a row that repeats the headers. A cell that cannot be
    read stays in its row, and its problem is added to *errors*.
    """
    grid, keys = table.grid, table.keys
    header = word(f"worksheets.{table.main_key}")
    # Among the general settings, an empty cell is kept, so that the error for a missing setting can point at it.
    keeps_blanks = table.main_key == KEY
    for row in rows:
        columns = keys if keeps_blanks else grid.filled_columns(row)
        boxes = [(keys[column], grid.at(row, column)) for column in columns if column in keys]
        cells = [(key, box) for key, box in boxes if not box.is_blank or keeps_blanks]
        is_header = any(
            key == table.main_key and box.text in (header.vi, header.en) for key, box in cells
        )
        if cells and not is_header:
            errors += [box.problem for _, box in cells if box.problem]
            yield cells
