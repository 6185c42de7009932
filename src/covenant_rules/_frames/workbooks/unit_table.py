"""The one table of a long worksheet, with a row for each unit and a column for each measure."""

import polars as pl
from attrs import evolve

from covenant_rules._common.diagnostics import Diagnostic, Severity
from covenant_rules._common.progress import track_progress
from covenant_rules._engine.formula.quantity import UNITS_IN_WORDS
from covenant_rules._frames.like_folder import like_folder
from covenant_rules._frames.not_plain import NotPlainError
from covenant_rules._frames.outcome import Outcome, Request
from covenant_rules._frames.reading.cells import BadCell
from covenant_rules._frames.reading.names import LABEL_COLUMNS, ColumnMeaning
from covenant_rules._frames.reading.oddities import without_oddities
from covenant_rules._frames.reading.sources import ROW, SERIAL, SKIPPED, Source
from covenant_rules._frames.workbooks import guards
from covenant_rules._frames.workbooks.cell_texts import Original, column_texts
from covenant_rules._frames.workbooks.sheet_xml import LongSheet
from covenant_rules._load.report_files import read_form_or_scores
from covenant_rules._load.tabular.cells import BLOC, NOTE, UNIT
from covenant_rules._load.tabular.figures import figure_columns
from covenant_rules._load.tabular.labels import EVIDENCE, ROW_NUMBER
from covenant_rules._load.tabular.layout import Layout
from covenant_rules._load.tabular.period_checks import has_doubtful_periods
from covenant_rules._load.tabular.rows import tables_by_grid
from covenant_rules._load.tabular.vocabulary import Vocabulary

_NUMBERS = "#"  # a label by which `without_oddities` knows the column of serial numbers


class UnitTable:
    """The table of a *sheet*. Its `source` has only the rows of units, as texts under ids."""

    def __init__(self, sheet: LongSheet, request: Request) -> None:
        """Find the table, turn its cells into texts, drop the rows that are no units, and check the rest."""
        self._sheet = sheet
        self._layout, self._meanings = _only_table(sheet, request)
        self._measures = [meaning.name for meaning in self._meanings.values()]
        self._header_line = self._layout.header.rows[-1]
        self._first_line = self._header_line + 1  # that of the row whose `ROW` is 0
        rows, self._originals = self._read_texts()
        whole = Source(
            rows,
            len(rows),
            sheet.head.file,
            self._header_line,
            worksheet=sheet,
            letterhead=sheet.head.values,
        )
        source = without_oddities(whole, request.registry)  # such as "Tổng cộng" (total)
        units = source.rows.rename({_NUMBERS: SERIAL}, strict=False)
        self._units = self._with_merged_blocs(units.lazy().collect(), rows)
        self._require_judged_alike(rows)
        is_titled = not (self._layout.header.uses_ids or request.bloc.registrations)
        self.source = like_folder(evolve(source, rows=self._units), is_titled=is_titled)

    def _read_texts(self) -> tuple[pl.DataFrame, dict[tuple[str, int], Original]]:
        """Return the filled rows under the header, and their originals by column and `ROW`.

        Each column keeps its place, even an unread one, since messages point there.
        """
        columns = []
        originals: dict[tuple[str, int], Original] = {}
        for number, xml in enumerate(track_progress(self._sheet.columns, "file"), 1):
            name = self._column_name(number)
            cells = xml[self._header_line :].alias(name)
            texts, by_row = column_texts(self._sheet, cells, self._meanings.get(number))
            columns.append(texts)
            originals |= {(name, row): original for row, original in by_row.items()}
        rows = pl.DataFrame(columns).with_row_index(ROW)
        is_filled = pl.any_horizontal(pl.exclude(ROW).is_not_null())
        return rows.filter(is_filled), originals

    def _column_name(self, number: int) -> str:
        """Return what a CSV file would call the column, such as `unit` for "Đơn vị", or the id of a measure."""
        if number in self._meanings:
            return self._meanings[number].name
        roles = self._layout.roles
        names = {roles[UNIT]: UNIT, roles.get(BLOC): BLOC, roles.get(ROW_NUMBER): _NUMBERS}
        return names.get(number, f"{SKIPPED}{number}")

    def _with_merged_blocs(self, units: pl.DataFrame, rows: pl.DataFrame) -> pl.DataFrame:
        """Return the *units* with their blocs: where C5:C9 are merged, all five units get the bloc in C5."""
        top_rows = self._tops_of_merged_blocs(units, rows)
        if not top_rows:
            return units
        top_row = pl.col(ROW).replace(top_rows)
        bloc = top_row.replace_strict(rows[ROW], rows[BLOC], default=None)
        return units.with_columns(bloc.alias(BLOC))

    def _tops_of_merged_blocs(self, units: pl.DataFrame, rows: pl.DataFrame) -> dict[int, int]:
        """Return, for each unit's row in a merged area, the area's top row. Only a unit's bloc may be merged."""
        # A grid cuts merged areas off at its last row, so it needs the true one.
        last_line = self._first_line + rows[ROW][-1]
        grid = evolve(self._sheet.head, values={last_line: rows.row(-1)})
        unit_rows = set(units[ROW])
        top_rows = {}
        for (line, column), (top, left) in grid.merged_area_corners.items():
            row = line - self._first_line
            if row not in unit_rows:
                continue
            if not column == left == self._layout.roles.get(BLOC):
                raise NotPlainError
            top_rows[row] = top - self._first_line
        return top_rows

    def _require_judged_alike(self, rows: pl.DataFrame) -> None:
        skipped = rows.join(self._units, on=ROW, how="anti")
        head_rows = {line - self._first_line for line in self._sheet.head.values}
        guards.require_clear_names(self._units, skipped)
        guards.require_signatures_last(self._units, skipped)
        guards.require_quiet_columns(self._units, self._layout)
        numbers = [m.name for m in self._meanings.values() if m.quantity.unit not in UNITS_IN_WORDS]
        guards.require_seen_figures(self._units, rows, numbers, head_rows)

    def completed(self, outcome: Outcome) -> Outcome:
        """Add to *outcome* what only the cells know: a refused cell's own value, and warnings about formats.

        It may still fall back, since the last guard needs to know which cells were refused.
        """
        guards.require_shared_figures(self._units, self._measures, outcome)
        bad = tuple(map(self._with_original, outcome.bad))
        return evolve(outcome, bad=bad, warnings=(*outcome.warnings, *self._cell_warnings()))

    def _with_original(self, refused: BadCell) -> BadCell:
        """Return a *refused* text as its cell: `#DIV/0!` is then called a formula's error, and not just no number."""
        original = self._originals.get((refused.column, refused.at))
        if original is None:
            return refused
        error = refused.found
        if original.problem and original.problem.severity is Severity.ERROR:
            error = evolve(original.problem, span=error.span)
        return evolve(refused, value=original.cell, found=error)

    def _cell_warnings(self) -> list[Diagnostic]:
        """Return the warnings about the formats of the units' cells, such as that 66.666 was read as the 66.7 shown."""
        unit_rows = set(self._units[ROW])
        warnings = []
        for (name, row), (_, problem) in self._originals.items():
            if problem and problem.severity is Severity.WARNING and row in unit_rows:
                column = self.source.header.index(name) + 1
                span = self._sheet.head.span(self._first_line + row, column)
                warnings.append(evolve(problem, span=span))
        return warnings


def _only_table(sheet: LongSheet, request: Request) -> tuple[Layout, dict[int, ColumnMeaning]]:
    """Return the layout in the head of *sheet*, and the measures of its columns, which must need no converting."""
    vocabulary = Vocabulary.of(request.bloc)
    visible = [grid for grid in sheet.grids if grid.values and not grid.hidden]
    tables = tables_by_grid(visible, vocabulary)
    grids_with_tables = [grid for grid in visible if tables[grid]]
    # A cell that is struck through, for example, gets a warning at its place.
    has_remarks = sheet.book.styles.conditional or any(grid.warnings for grid in visible)
    is_form = read_form_or_scores(sheet.grids, request.bloc, []) is not None
    if has_remarks or is_form or grids_with_tables != [sheet.head]:
        raise NotPlainError
    table = tables[sheet.head][0]
    columns = figure_columns(table, vocabulary)
    # Any further role, such as a column of stages, means that a unit has several rows.
    has_row_per_unit = table.layout.roles.keys() - {BLOC, ROW_NUMBER, NOTE, EVIDENCE} == {UNIT}
    # A column without a parser is unknown, or converted. A measure `note` would be taken for the notes.
    are_plain = all(column.parser and column.key not in LABEL_COLUMNS for column in columns)
    if not (has_row_per_unit and columns and are_plain) or table.caption.stage:
        raise NotPlainError
    if table.layout.year_column or has_doubtful_periods(table, [], vocabulary):
        raise NotPlainError
    meanings = request.registry.known_columns.meanings
    return table.layout, {column.number: meanings[column.key] for column in columns}
