"""Whether a form on disk has entries, which would be lost if a new form were written over it.

The sheet of tasks has no hidden row. A file that is no readable form counts as one with entries, to be safe.
"""

from __future__ import annotations

from pathlib import Path

from attrs import frozen

from covenant_rules._common.diagnostics import CovenantError
from covenant_rules._common.language import Language, say
from covenant_rules._compiler.documents.problems import read_data
from covenant_rules._load.forms.filled_forms import OWNER, PASSPORT_TITLE, Passport, named_columns
from covenant_rules._load.readers.formats import read_grids
from covenant_rules._load.reports.form_layout import COLUMNS, PRINTED_COLUMN_COUNT
from covenant_rules._load.tabular.cells import UNIT
from covenant_rules._load.tabular.grid import Grid
from covenant_rules._load.tabular.labels import LIST, PERIOD

TASK_HEADER_ROW = 2


@frozen
class StoredForm:
    """The stage of a file, None where it is no form; and whether anything was entered in it."""

    stage: str | None
    has_entries: bool


def stored_form(path: Path) -> StoredForm:
    """Return the stage of the form at *path*, and whether it has entries.

    The file is read without its covenant, which may have changed since.
    """
    if not path.is_file() or not path.stat().st_size:
        return StoredForm(None, has_entries=False)
    # A file that cannot be read, or is no form, may hold anybody's work. So it counts as filled in, and is kept.
    try:
        grids = read_grids(read_data(path, path.name), path.name)
    except CovenantError:
        return StoredForm(None, has_entries=True)
    passport_sheet = next((grid for grid in grids if grid.text(1, 1) == PASSPORT_TITLE), None)
    passport = None if passport_sheet is None else Passport.of(passport_sheet)
    if passport is None:
        return StoredForm(None, has_entries=True)
    sheets = (grid for grid in grids if grid is not passport_sheet)
    has_entries = any(_has_entries(sheet, passport.language) for sheet in sheets)
    return StoredForm(passport.stage, has_entries)


def _has_entries(sheet: Grid, language: Language) -> bool:
    """Say whether anybody filled in a cell of a page, or of the sheet of tasks."""
    if sheet.warnings:  # what is struck through was also typed by somebody
        return True
    header = named_columns(sheet)
    # Only the sheet of tasks has no hidden row that names its columns.
    if header is None:
        return _lists_tasks(sheet, language)
    header_row, columns = header
    if OWNER not in columns:  # without it, the table's rows cannot be told from its titles
        return True
    input_columns = [
        column for name in COLUMNS[PRINTED_COLUMN_COUNT:] for column in columns.get(name, ())
    ]
    owner_column = columns[OWNER][0]
    table_rows = (row for row in sheet.values if row > header_row and sheet.text(row, owner_column))
    return any(sheet.text(row, column) for row in table_rows for column in input_columns)


def _lists_tasks(sheet: Grid, language: Language) -> bool:
    """Say whether anybody has typed into the sheet of tasks.

    A blank one already has the unit, the list and the period in its rows, so only cells in other columns count.
    """
    preprinted_heads = {say(f"files.task_head_{role}", language) for role in (UNIT, LIST, PERIOD)}
    return any(
        sheet.text(TASK_HEADER_ROW, column) not in preprinted_heads
        for row in sheet.values
        if row > TASK_HEADER_ROW
        for column in sheet.filled_columns(row)
    )
