"""Turn the tables of a file into cells, refuse faulty headers, and warn of whatever was not read.

A table that `is_continuation` goes on from an earlier page, where its header stands.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from itertools import chain, islice, product, takewhile

from attrs import evolve

from covenant_rules._common.diagnostics import (
    Diagnostic,
    Span,
    column_letters,
    diagnostic,
    did_you_mean,
)
from covenant_rules._common.language import Text, id_of, word
from covenant_rules._common.names import clean_name
from covenant_rules._load.tabular.captions import captions_of_one_file
from covenant_rules._load.tabular.cells import BLOC, MEASURE, NOTE, STAGE, TASK, UNIT, VALUE, Cell
from covenant_rules._load.tabular.compared_columns import without_compared_columns
from covenant_rules._load.tabular.date_order import refuse_unclear_dates, shows_month_first
from covenant_rules._load.tabular.doubtful_rows import check_doubtful_rows
from covenant_rules._load.tabular.figures import figure_cells
from covenant_rules._load.tabular.found_table import Table
from covenant_rules._load.tabular.grid import Box, Grid, Position, cell_text
from covenant_rules._load.tabular.headers import is_figure
from covenant_rules._load.tabular.labels import (
    LIST,
    PERIOD,
    TASK_NUMBERS,
    column_role,
    is_column_numbering,
    is_signature,
)
from covenant_rules._load.tabular.layout import Figures, Layout, under_caption
from covenant_rules._load.tabular.lost_letters import HEAD_ROWS, check_cells
from covenant_rules._load.tabular.other_units import check_other_units
from covenant_rules._load.tabular.period_checks import check_periods
from covenant_rules._load.tabular.stray_money import MONEY_UNIT, check_stray_money
from covenant_rules._load.tabular.tables import continued_tables, find_tables
from covenant_rules._load.tabular.task_lists import task_cells
from covenant_rules._load.tabular.unread_figures import holds_figures
from covenant_rules._load.tabular.vocabulary import Vocabulary
lazy from covenant_rules._load.tabular.csv_rows import sound_rows

MISSING_COLUMN = "E501"
REPEATED_COLUMN = "E502"
UNKNOWN_COLUMN = "E503"
NO_TABLE = "E905"
NO_UNIT_NAMED = "E613"
MISSPELT_BLOC_COLUMN = "E536"
SKIPPED = "W614"
NO_ROWS = "W615"
SKIPPED_WORKSHEET = "W901"
HIDDEN_CELLS = "W904"

_MAX_LISTED = 8
_MAX_QUOTED = 28  # characters


def file_cells(
    grids: Sequence[Grid], file_name: str, vocabulary: Vocabulary, problems: list[Diagnostic]
) -> Iterator[Cell]:
    """Yield the cells of all tables of reports in one file, and warn of other worksheets that hold figures."""
    filled = [grid for grid in grids if grid.values]
    visible = [grid for grid in filled if not grid.hidden]
    tables = tables_by_grid(visible, vocabulary)
    if not any(tables.values()):
        # Accept a header of which no figure is known, so that errors can name its columns.
        tables = {grid: find_tables(grid, vocabulary, loosely=True) for grid in visible}
    if not any(tables.values()):
        problems.append(_no_table(grids, file_name, vocabulary))
        return
    if not any(
        table.rows and not _has_only_names(table.layout) for table in chain(*tables.values())
    ):
        problems.append(diagnostic(NO_ROWS, Span(file_name, 1, 1)))
    # Dates are read day first. If the file writes some as `03/25/2026`, then its `03/05/2026` is refused as unclear.
    is_month_first = vocabulary.dates and shows_month_first(chain(*tables.values()))
    for grid in filled:
        if tables.get(grid):
            cells = _cells(tables[grid], vocabulary, problems)
            yield from refuse_unclear_dates(cells, vocabulary) if is_month_first else cells
        elif grid.sheet and any(holds_figures(row, vocabulary) for row in grid.values.values()):
            problems.append(diagnostic(SKIPPED_WORKSHEET, grid.span(1, 1), sheet=grid.sheet.name))
    problems += check_stray_money(tables, vocabulary)
    for table in chain(*tables.values()):
        problems += check_other_units(table, vocabulary)


def tables_by_grid(grids: Sequence[Grid], vocabulary: Vocabulary) -> dict[Grid, list[Table]]:
    """Return the tables of each grid. In a Word document, a table may go on from the one before it."""
    by_grid = {}
    tables: list[Table] = []
    for grid in grids:
        if tables and grid.is_paged:
            tables = continued_tables(grid, tables[-1], vocabulary)
        else:
            tables = find_tables(grid, vocabulary)
        for table in tables:
            layout = under_caption(table.layout, table.caption, vocabulary)
            table.layout = without_compared_columns(layout, table.caption, vocabulary)
        by_grid[grid] = tables
    all_tables = list(chain(*by_grid.values()))
    captions = captions_of_one_file([table.caption for table in all_tables])
    for table, caption in zip(all_tables, captions, strict=True):
        table.caption = caption
    return by_grid


def form_task_cells(
    grid: Grid, defaults: Figures, vocabulary: Vocabulary, problems: list[Diagnostic]
) -> list[Cell] | None:
    """Return the tasks on a worksheet of a form; None where it is no list of tasks."""
    tables = [
        evolve(table, caption=defaults, skipped_rows=[])
        for table in find_tables(grid, vocabulary)
        if TASK in table.layout.roles
    ]
    return list(_cells(tables, vocabulary, problems)) if tables else None


def skipped_rows_warning(first_cells: Sequence[Box]) -> Diagnostic:
    """Return the warning that names rows which were not read."""
    rows = (
        word("files.skipped_row").filled(box.span.line, _quoted(box.text)) for box in first_cells
    )
    return diagnostic(SKIPPED, first_cells[0].span, parts=Text.joined("; ", rows))


def _no_table(grids: Sequence[Grid], file_name: str, vocabulary: Vocabulary) -> Diagnostic:
    """Return the error for a file without a table of reports; for a CSV file or frame, with the likely cause."""
    is_csv_or_frame = len(grids) == 1 and grids[0].sheet is None
    if is_csv_or_frame:
        (grid,) = grids
        if not grid.values:
            return diagnostic(NO_ROWS, Span(file_name, 1, 1))
        first_row = next(iter(grid.values))
        header = [cell_text(value) for value in grid.values[first_row]]
        if UNIT not in map(column_role, header):
            near = did_you_mean(UNIT, header)
            return diagnostic(MISSING_COLUMN, grid.span(first_row, 1), column=UNIT, suggestion=near)
    # The message gives some measures and a content or criterion as examples.
    titles = [measure.title for measure in vocabulary.covenant.measures.values()]
    measures = Text.joined("; ", titles[:3])
    node = next(iter(vocabulary.covenant.nodes), "1")
    return diagnostic(NO_TABLE, Span(file_name, 1, 1), measures=measures, node=node)


def _cells(
    tables: Sequence[Table], vocabulary: Vocabulary, problems: list[Diagnostic]
) -> Iterator[Cell]:
    """Yield the cells of the *tables* of one grid, except those with a faulty header, and add their diagnostics."""
    grid = tables[0].grid
    problems += _warn_of_hidden_cells(grid)
    skipped: dict[Text, Position] = {}
    for table in tables:
        if not grid.lines:  # a CSV file was checked whole
            problems += _check_letters(table, vocabulary)
        errors = list(_header_errors(table))
        if errors:
            if not table.is_continuation:  # else they were reported where the header stands
                problems += errors
            continue
        problems += check_periods(table, vocabulary)
        if grid.delimiter:  # a CSV file, in which cells may have shifted
            table.rows = list(sound_rows(table, vocabulary, problems))
        read = task_cells if TASK in table.layout.roles else figure_cells
        yield from read(table, vocabulary, problems)
        skipped.update(_skipped(table, vocabulary))
        if not vocabulary.unit_titles:
            problems += check_doubtful_rows(table)
        problems += _misspelt_bloc_column(table)
    if skipped:
        problems.append(_skipped_warning(grid, skipped))


def _check_letters(table: Table, vocabulary: Vocabulary) -> tuple[Diagnostic, ...]:
    """Return the error for lost letters in those cells of a workbook or frame that may hold any words.

    These are the titles above the header, the names of blocs, and without registrations the names of units.
    """
    grid = table.grid
    first_header_row = min(table.layout.header.rows, default=0)
    titles = takewhile(lambda row: row < first_header_row, islice(grid.values, HEAD_ROWS))
    roles = (BLOC,) if vocabulary.unit_titles else (UNIT, BLOC)
    columns = [table.layout.roles[role] for role in roles if role in table.layout.roles]
    title_cells = ((row, column) for row in titles for column in grid.filled_texts(row))
    return check_cells(grid, chain(title_cells, product(table.rows, columns)))


def _warn_of_hidden_cells(grid: Grid) -> Iterator[Diagnostic]:
    hidden = [(row, 1) for row in grid.hidden_rows]
    hidden += [(1, column) for column in grid.hidden_columns if column <= grid.width]
    if hidden:
        yield diagnostic(HIDDEN_CELLS, grid.span(*hidden[0]), count=len(hidden))


def _skipped_warning(grid: Grid, skipped: Mapping[Text, Position]) -> Diagnostic:
    """Return one warning that lists the first few *skipped* columns and rows, and counts the rest."""
    listed = list(skipped)
    first = grid.span(*skipped[listed[0]])
    if len(listed) > _MAX_LISTED:
        listed[_MAX_LISTED:] = [word("papers.more").filled(len(listed) - _MAX_LISTED)]
    return diagnostic(SKIPPED, first, parts=Text.joined("; ", listed))


def _header_errors(table: Table) -> Iterator[Diagnostic]:
    """Yield an error for each repeated, missing or unknown column, and one if nothing says whose figures they are."""
    layout = table.layout
    labels = layout.header.labels
    row = layout.header.rows[-1]
    span = table.grid.span
    for column, earlier in layout.repeated.items():
        label = labels[column][-1]
        other = labels.get(earlier, labels[column])[-1]
        if other == label:
            yield diagnostic(REPEATED_COLUMN, span(row, column), column=label)
        else:
            yield diagnostic(REPEATED_COLUMN, span(row, column), column=label, other=other)
    for name in _missing_columns(layout):
        near = did_you_mean(name, (labels[column][-1] for column in layout.skipped))
        yield diagnostic(MISSING_COLUMN, span(row, min(labels)), column=name, suggestion=near)
    for column in layout.unknown:
        allowed = ", ".join(_allowed_columns(layout))
        yield diagnostic(
            UNKNOWN_COLUMN, span(row, column), column=labels[column][-1], columns=allowed
        )
    # The unit may be named in each row, in the header, or above the table.
    has_units = UNIT in layout.roles or any(figures.unit for figures in layout.figures.values())
    if not has_units and not table.caption.unit:
        yield diagnostic(NO_UNIT_NAMED, span(row, min(labels)))


def _misspelt_bloc_column(table: Table) -> Iterator[Diagnostic]:
    """Refuse a program's skipped column such as `Blok`, without which all units would be ranked as one bloc."""
    layout = table.layout
    if not layout.header.uses_ids or BLOC in layout.roles:
        return
    for column in layout.skipped:
        label = layout.header.labels[column][-1]
        if did_you_mean(id_of(label), [BLOC]):
            span = table.grid.span(layout.header.rows[-1], column)
            yield diagnostic(MISSPELT_BLOC_COLUMN, span, column=label)


def _has_only_names(layout: Layout) -> bool:
    """Say whether no column of a table could hold a figure, as in `[{"unit": "an"}]`."""
    is_long = MEASURE in layout.roles or TASK in layout.roles
    return not (is_long or layout.figures or layout.skipped or layout.unknown)


def _missing_columns(layout: Layout) -> list[str]:
    """Return the names of the columns that a table needs and lacks."""
    if TASK in layout.roles:  # a list of tasks needs all five numbers
        return [name for name in TASK_NUMBERS if name not in layout.roles]
    # A long table needs both a column of measures and one of values.
    if MEASURE in layout.roles:
        return [] if layout.figures else [VALUE]
    has_value_column = (VALUE,) in layout.header.labels.values()
    return [MEASURE] if has_value_column else []


def _allowed_columns(layout: Layout) -> tuple[str, ...]:
    """Return the names of the columns that a list of tasks, or else a long table, may have."""
    if TASK in layout.roles:
        return (UNIT, TASK, *TASK_NUMBERS, STAGE, PERIOD, LIST, NOTE)
    return (UNIT, MEASURE, VALUE, STAGE, NOTE, BLOC)


def _skipped(table: Table, vocabulary: Vocabulary) -> Iterator[tuple[Text, Position]]:
    """Yield the description and position of each column that was not read, and then of such rows with figures."""
    if not table.is_continuation:  # else they were named where the header stands
        yield from _skipped_columns(table)
    yield from _unlabelled_columns(table)
    yield from _unread_rows(table, vocabulary)


def _skipped_columns(table: Table) -> Iterator[tuple[Text, Position]]:
    """Yield the columns with unknown labels, but not one such as `Người lập` (prepared by) that has no figure."""
    header = table.layout.header
    for column in table.layout.skipped:
        # These are read, to tell namesakes apart and to check the periods.
        if column in (table.layout.code_column, table.layout.year_column):
            continue
        label = _quoted(" ".join(header.labels[column]))
        values = (table.grid.value(row, column) for row in table.rows)
        if is_signature(label) and not any(map(is_figure, values)):
            continue
        description = word("files.skipped_column").filled(column_letters(column), label)
        yield description, (header.rows[-1], column)


def _unlabelled_columns(table: Table) -> Iterator[tuple[Text, Position]]:
    """Yield the columns that hold something but have no label, each described by its first filled cell."""
    grid = table.grid
    if len(table.layout.read_columns) >= grid.width:
        return
    seen = set(table.layout.read_columns)
    for row in table.rows:
        for column, value in enumerate(grid.values[row], 1):
            if column not in seen and (text := cell_text(value)):
                seen.add(column)
                letters = column_letters(column)
                yield word("files.skipped_column").filled(letters, _quoted(text)), (row, column)


def _unread_rows(table: Table, vocabulary: Vocabulary) -> Iterator[tuple[Text, Position]]:
    """Yield the description and position of each skipped row that holds figures or names a unit of money."""
    grid = table.grid
    header = table.layout.header
    # The titles above the header come last.
    for row in sorted(table.skipped_rows, key=lambda row: (row < header.rows[0], row)):
        columns = grid.filled_columns(row)
        texts = [grid.text(row, column) for column in columns]
        # A row `A, 1, 2` only numbers an office's columns, but in a program's table it may be a report.
        if is_column_numbering(texts) and not header.uses_ids:
            continue
        # Below the header, a note such as `ĐVT: triệu đồng` is not applied, although it bears on the figures.
        is_note_on_money = row > table.header_end and any(
            re.search(MONEY_UNIT, text, re.IGNORECASE) for text in texts
        )
        if is_note_on_money or holds_figures(grid.values[row], vocabulary):
            text = " ".join(texts[:2])
            yield word("files.skipped_row").filled(row, _quoted(text)), (row, columns[0])


def _quoted(text: str) -> str:
    return clean_name(text) if len(text) <= _MAX_QUOTED else f"{clean_name(text[:_MAX_QUOTED])}…"
