"""Find the tables in a grid. Their rows are reports, or are skipped as totals, headings and signatures."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence

from attrs import evolve

from covenant_rules._common.memo import once_per_value
from covenant_rules._common.semantics import undone
from covenant_rules._load.tabular.captions import read_caption
from covenant_rules._load.tabular.cells import MEASURE, UNIT
from covenant_rules._load.tabular.doubtful_units import (
    is_outermost,
    rows_of_units,
    with_columns_of_units,
)
from covenant_rules._load.tabular.found_table import NO_CAPTION, Table
from covenant_rules._load.tabular.grid import Grid, cell_text
from covenant_rules._load.tabular.headers import Header, header_at, is_figure
from covenant_rules._load.tabular.identity import family_name_column, with_whole_names
from covenant_rules._load.tabular.labels import column_role
from covenant_rules._load.tabular.layout import Layout, layout_of
from covenant_rules._load.tabular.row_sorter import DASHES, RowSorter, is_merged_label
from covenant_rules._load.tabular.totals import Label, label_kind
from covenant_rules._load.tabular.vocabulary import Vocabulary

MAX_TITLE_ROWS = 40
# What may stand between the two parts of a table that the end of a page has cut: `Trang 2 (tiếp theo)`.
_BETWEEN_PAGES = re.compile(r"(trang|tiếp theo|tiếp|[\W\d])*+", re.IGNORECASE)


def find_tables(grid: Grid, vocabulary: Vocabulary, *, loosely: bool = False) -> list[Table]:
    """Return the tables of reports in *grid*; a header that stands again begins another one.

    With *loosely* a header counts even where none of its figures is known, so that errors can name them.
    """
    family_names = family_name_column(grid, vocabulary)
    grid = with_whole_names(grid, family_names)
    rows = list(grid.values)
    layout = _first_layout(grid, rows, vocabulary, loosely=loosely)
    if layout is None:
        return []
    titles = rows[: rows.index(layout.header.rows[0])]
    tables = _sort_rows(_table(grid, layout, titles, vocabulary), vocabulary)
    for table in tables:
        table.family_name_column = family_names
    return tables


def continued_tables(grid: Grid, previous: Table, vocabulary: Vocabulary) -> list[Table]:
    """Return the tables in a Word table, which may be the rest of the *previous* one after the end of a page."""
    # It can go on only if no more than a page number stands between the two, and they have as many columns.
    is_adjacent = _BETWEEN_PAGES.fullmatch(grid.caption) is not None
    may_go_on = is_adjacent and grid.width == previous.grid.width
    continuation = Table(
        with_whole_names(grid, previous.family_name_column),
        previous.layout,
        previous.caption,
        is_continuation=True,
        family_name_column=previous.family_name_column,
    )
    if may_go_on and RowSorter(continuation, vocabulary).begins_with_report():
        # It has no header of its own, and its first rows may still be of the last unit on the page before.
        if previous.rows and UNIT in previous.layout.roles:
            last_row = previous.rows[-1]
            written = previous.grid.text(last_row, previous.layout.roles[UNIT])
            continuation.unit_above = previous.implied_units().get(last_row, written)
        return _sort_rows(continuation, vocabulary)
    tables = find_tables(grid, vocabulary)
    if tables:
        # It has a header of its own, but what was said above the previous table may still hold for it.
        has_titles = tables[0].layout.header.rows[0] > min(grid.values)
        _inherit_caption(tables[0], previous, is_adjacent=is_adjacent and not has_titles)
    return tables


def _inherit_caption(table: Table, previous: Table, *, is_adjacent: bool) -> None:
    """Give *table* the caption of the *previous* one if nothing stands between them.

    Else it takes only the unit of money, if it has the same header and states none of its own.
    """
    is_repeated = table.layout.header.labels == previous.layout.header.labels
    if is_adjacent:
        table.caption = previous.caption
    elif is_repeated and not table.caption.unit_of_measure:
        table.caption = evolve(table.caption, unit_of_measure=previous.caption.unit_of_measure)


def _sort_rows(first: Table, vocabulary: Vocabulary) -> list[Table]:
    """Walk down a grid, and add each row to its table, as a report or as a skipped row.

    The result is the *first* table, and any that begin further down under another header or a unit's name.
    """
    grid = first.grid
    rows = list(grid.values)
    tables = [first]
    sorter = RowSorter(first, vocabulary)
    may_take_shortcut = not vocabulary.unit_titles and first.is_long_frame
    for index, row in enumerate(rows):
        table = tables[-1]
        # In a program's long frame, most rows have an ordinary name and a figure, and need none of the tests below.
        if may_take_shortcut and sorter.is_plainly_named_report(row):
            table.plainly_named.add(row)
            table.rows.append(row)
            continue
        if row <= table.header_end:
            continue
        if sorter.has_known_name(row):
            # What looked like a signature above did not end the table.
            sorter.is_under_table = False
            table.rows.append(row)
        elif sorter.may_be_header(row) and (layout := _layout_at(grid, rows, index, vocabulary)):
            tables.append(_table_under_next_header(table, layout, vocabulary))
            sorter = RowSorter(tables[-1], vocabulary)
        elif unit := sorter.unit_in_heading(row):
            # A row `Xã An Bình` among the measures begins that unit's table, under the same header.
            if table.rows:
                tables.append(evolve(table, rows=[], skipped_rows=[]))
                sorter = RowSorter(tables[-1], vocabulary)
            tables[-1].caption = evolve(table.caption, unit=unit)
        elif sorter.holds_report(row):
            table.rows.append(row)
        else:
            table.skipped_rows.append(row)
    # Without registrations, a row that was skipped as a total may be a unit with such a name.
    if not vocabulary.unit_titles:
        for table in tables:
            _take_doubtful_units(table, vocabulary)
    return tables


def _table_under_next_header(previous: Table, layout: Layout, vocabulary: Vocabulary) -> Table:
    """Return the table that a further header, with this *layout*, begins below the *previous* table.

    Its titles are the rows that were skipped since the last report.
    """
    last = previous.rows[-1] if previous.rows else previous.header_end
    titles = [skipped for skipped in previous.skipped_rows if skipped > last]
    table = _table(previous.grid, layout, titles, vocabulary)
    _inherit_caption(table, previous, is_adjacent=not titles)
    return table


def _take_doubtful_units(table: Table, vocabulary: Vocabulary) -> None:
    """Take back the rows and columns that were skipped as totals, but whose figures are a unit's.

    `Tổng hợp` may mean "summary", or the General Affairs department. Where that stays open, it is noted for an error.
    """
    if UNIT not in table.layout.roles:  # the units are columns
        sure_columns = list(table.layout.figures)
        table.layout = with_columns_of_units(table.grid, table.layout, table.rows, vocabulary)
        for column, figures in table.layout.figures.items():
            is_doubtful = label_kind(figures.unit) is Label.DOUBTFUL
            if is_doubtful and is_outermost([column], sure_columns):
                table.doubtful_units[figures.unit] = (table.header_end, column)
        return
    under_header = (row for row in table.skipped_rows if row > table.header_end)
    skipped = [row for row in under_header if not is_merged_label(table, row)]
    rows, unsettled = rows_of_units(table.grid, table.layout, table.rows, skipped, vocabulary)
    if rows:
        table.rows = sorted([*table.rows, *rows])
        table.skipped_rows = [row for row in table.skipped_rows if row not in rows]
    column = table.layout.roles[UNIT]
    for row in unsettled:
        table.doubtful_units[table.grid.merged_text(row, column)] = (row, column)


def _first_layout(
    grid: Grid, rows: Sequence[int], vocabulary: Vocabulary, *, loosely: bool
) -> Layout | None:
    """Return the layout of the first header among the top rows of a grid, or None."""
    # A program's rows are mappings, whose keys mostly decide the layout alone; that result is cached.
    if UNIT in grid.keys and (layout := _layout_of_keys(vocabulary, tuple(grid.keys))):
        return layout
    is_frame = 0 in grid.values
    rows_to_try = 1 if is_frame else MAX_TITLE_ROWS
    for index in range(min(len(rows), rows_to_try)):
        if layout := _layout_at(grid, rows, index, vocabulary, loosely=loosely):
            is_misread = _is_sideways(grid, layout.header, vocabulary)
            return None if is_misread and not undone("measures-are-no-units") else layout
    return None


def _is_sideways(grid: Grid, header: Header, vocabulary: Vocabulary) -> bool:
    """Say whether the supposed column of measures names fewer of them than the first row of its table does.

    Under `county,revenue,online`, a county Online is not the measure `online`, and `revenue` is no unit.
    But a column of nothing but measures is trusted, and a word is a surer name of a measure than a letter is.
    """
    if header.names.keys() != {MEASURE}:
        return False
    column = header.names[MEASURE]
    labels = header.labels.get(column, ())
    if any(label == MEASURE or column_role(label) == MEASURE for label in labels):
        return False  # a label such as `Chỉ tiêu` leaves no doubt
    # Titles may precede the first row, and a row of figures below it may have been taken for the header.
    top_rows = (row for row in grid.values if row <= header.rows[-1])
    in_first_row = max(
        (_measures_in_row(grid, row, header, vocabulary) for row in top_rows), key=len
    )
    if len(in_first_row) <= 1:  # the column was chosen because it names one
        return False
    names = {row: grid.text(row, column) for row in grid.values if row > header.rows[-1]}
    in_column = {key: name for name in names.values() for key in vocabulary.candidate_keys(name)}
    column_has_letters = _are_letters(in_column.values())
    if column_has_letters != _are_letters(in_first_row):  # the letters are teams, such as A and B
        return column_has_letters
    # A name that is alone in its row, as in a signature, says nothing about the column.
    listed = [name for row, name in names.items() if name and _has_several_cells(grid, row)]
    lists_only_measures = all(map(vocabulary.candidate_keys, listed))
    if lists_only_measures and (len(in_column) > 1 or column_has_letters):
        return False
    return len(in_first_row) > len(in_column)


def _has_several_cells(grid: Grid, row: int) -> bool:
    return len([value for value in grid.values[row] if cell_text(value)]) > 1


def _are_letters(names: Iterable[str]) -> bool:
    return all(len(name) == 1 and name.isalpha() for name in names)


def _measures_in_row(grid: Grid, row: int, header: Header, vocabulary: Vocabulary) -> list[str]:
    """Return a name for each measure that a *row* in or above the *header* has; a registered unit is none."""
    texts = [cell_text(value) for value in grid.values[row]]
    if not any(map(is_figure, grid.values[header.rows[-1]])):
        # Above a header of words, `1,2,3` numbers the columns, even if measures have these ids.
        texts = [text for text in texts if not is_figure(text.strip("()"))]
    names = {vocabulary.candidate_keys(text): text for text in texts if not vocabulary.units(text)}
    return [name for keys, name in names.items() if keys]


@once_per_value
def _layout_of_keys(vocabulary: Vocabulary, keys: tuple[str, ...]) -> Layout | None:
    """Return the layout of mappings whose keys alone decide it; a server sends the same ones all day."""
    layout = _layout_at(Grid("", {0: keys}), [0], 0, vocabulary)
    return None if layout is None or layout.skipped else layout


def _layout_at(
    grid: Grid, rows: Sequence[int], index: int, vocabulary: Vocabulary, *, loosely: bool = False
) -> Layout | None:
    """Return the layout if `rows[index]` is the header of a table of reports, and None if not.

    An office's header must have something that the covenant asks for. With *loosely* unknown figures will do,
    if the column of names has a known label such as `Đơn vị` (unit).
    """
    header = header_at(grid, rows, index, vocabulary)
    if header is None:
        return None
    layout = layout_of(header, vocabulary)
    if header.uses_ids:
        return layout
    if any(_is_labelled(grid, rows[index], column) for column in header.names.values()):
        is_header = layout.is_recognised or (loosely and bool(layout.figures))
    else:
        # Without such a label the row may be a mere title. It is a header only if a known unit or measure
        # follows soon, with no further row of labels in between.
        below = [row for row in rows[index : index + MAX_TITLE_ROWS] if row > header.rows[-1]]
        is_header = _reaches_known_name(grid, below, layout, vocabulary) and layout.is_recognised
    return layout if is_header else None


def _reaches_known_name(
    grid: Grid, rows: Sequence[int], layout: Layout, vocabulary: Vocabulary
) -> bool:
    """Say whether the *rows* under a supposed header lead on to a known unit or measure.

    They do not if a column of figures holds words before that: the real header is then further down.
    """
    for row in rows:
        for column in layout.header.names.values():
            name = grid.text(row, column)
            if vocabulary.units(name) or vocabulary.candidate_keys(name):
                return True
        texts = [grid.text(row, column) for column in layout.figures]
        # A dash stands for a missing figure, and is no word. In old records it counted as one.
        if not undone("dash-hides-no-header"):
            texts = [text for text in texts if text.strip(DASHES)]
        if any(text and not is_figure(text.strip("()")) for text in texts):
            return False
    return False


def _is_labelled(grid: Grid, row: int, column: int) -> bool:
    """Say whether a cell is a known label of a column. With a colon, as `Đơn vị:`, it begins a caption instead."""
    text = grid.text(row, column)
    return column_role(text) is not None and not text.endswith(":")


def _table(grid: Grid, layout: Layout, titles: list[int], vocabulary: Vocabulary) -> Table:
    """Return a table that has no reports yet, with the caption that its rows of *titles* give."""
    if layout.header.uses_ids and not titles and not grid.caption:
        return Table(grid, layout, NO_CAPTION)
    lists_units = UNIT in layout.roles or any(figures.unit for figures in layout.figures.values())
    caption = read_caption(grid, titles, vocabulary, has_one_unit=not lists_units)
    return Table(grid, layout, caption, skipped_rows=titles)
