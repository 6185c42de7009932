"""What would be lost if a new form were written over a file."""

from __future__ import annotations

from pathlib import Path

from attrs import frozen

from covenant_rules.compiler.documents.problems import read_data
from covenant_rules.files.reports.form_layout import COLUMNS, PRINTED_COLUMN_COUNT
from covenant_rules.files.tabular.cells import UNIT
from covenant_rules.files.tabular.formats import read_grids
from covenant_rules.files.tabular.grid import Grid
from covenant_rules.files.tabular.labels import LIST, PERIOD
from covenant_rules.office.forms.filled_forms import FORM, OF, Passport, marked_columns
from covenant_rules.text.diagnostics import CovenantError
from covenant_rules.text.language import Language, say

TASK_HEADER_ROW = 2


@frozen
class StoredForm:
    """The stage of a file, None where it is no form; and whether anything was entered in it."""

    stage: str | None
    has_entries: bool


def stored_form(path: Path) -> StoredForm:
    """Look at a file without its covenant, which may have changed since."""
    if not path.is_file() or not path.stat().st_size:
        return StoredForm(None, has_entries=False)
    try:
        grids = read_grids(read_data(path, path.name), path.name)
    except CovenantError:
        return StoredForm(None, has_entries=True)
    hidden = next((grid for grid in grids if grid.text(1, 1) == FORM), None)
    passport = None if hidden is None else Passport.of(hidden)
    if passport is None:
        return StoredForm(None, has_entries=True)
    pages = (grid for grid in grids if grid is not hidden)
    return StoredForm(passport.stage, any(_has_entries(page, passport.language) for page in pages))


def _has_entries(page: Grid, language: Language) -> bool:
    if page.warnings:  # what is struck through was also typed by somebody
        return True
    marked = marked_columns(page)
    if marked is None:
        printed = {say(f"files.task_head_{role}", language) for role in (UNIT, LIST, PERIOD)}
        return any(
            page.text(TASK_HEADER_ROW, column) not in printed
            for row in page.values
            if row > TASK_HEADER_ROW
            for column in page.filled_columns(row)
        )
    header_row, columns = marked
    if OF not in columns:
        return True
    answers = [
        column for name in COLUMNS[PRINTED_COLUMN_COUNT:] for column in columns.get(name, ())
    ]
    rows = (row for row in page.values if row > header_row and page.text(row, columns[OF][0]))
    return any(page.text(row, column) for row in rows for column in answers)
