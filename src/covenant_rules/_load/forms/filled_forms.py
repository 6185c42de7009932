"""An Excel form as it came back from a unit: its passport, and its rows by their hidden ids.

A row has two hidden ids: its *owner*, the unit that fills it in, and its key. Where the covenant lists tasks, they have
a plain sheet of their own. A `Box` is a cell of a grid, and a `Cell` is a value taken for a report.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from functools import cached_property
from itertools import islice

from attrs import define, evolve, field, frozen

from covenant_rules._common.diagnostics import Diagnostic, Findings, ReportError, Span, diagnostic
from covenant_rules._common.language import Language, Text
from covenant_rules._engine.compiled.bloc import Bloc, Registration
from covenant_rules._load.forms import form_v1
from covenant_rules._load.links.structuring import YEAR
from covenant_rules._load.reports.form_layout import (
    CHOICES,
    COLUMNS,
    NO,
    PRINTED_COLUMN_COUNT,
    REMARK_KEY_PREFIX,
    Kind,
    choice_word,
    kind_of_key,
)
from covenant_rules._load.tabular.cells import (
    EVIDENCE_PREFIX,
    SELF_SCORE,
    Cell,
    Origin,
    join_note_and_evidence,
)
from covenant_rules._load.tabular.grid import Box, Grid
from covenant_rules._load.tabular.headers import is_figure
from covenant_rules._load.tabular.labels import is_total
from covenant_rules._load.tabular.layout import Figures
from covenant_rules._load.tabular.rows import form_task_cells
from covenant_rules._load.tabular.special_answers import is_clear_answer
from covenant_rules._load.tabular.vocabulary import Vocabulary

PASSPORT = "covenant-rules"  # the name of the hidden sheet
PASSPORT_TITLE = "covenant-rules form"  # in its first cell
VERSION = "2"
PREFILLED = (
    "prefilled"  # begins a line of the passport, before the owner and the key of a special row
)

# The first row of every sheet of a form is hidden and names its columns, wherever they are moved.
COLUMN_NAME_PREFIX = "cr:"
OWNER, KEY = "of", "key"  # the columns of the hidden ids
ALL_COLUMNS = (*COLUMNS, OWNER, KEY)
VALUE, EVIDENCE, _, NOTE = COLUMNS[PRINTED_COLUMN_COUNT:]

FORM_OF_ANOTHER_UNIT = "E622"
FORM_OF_ANOTHER_YEAR = "E414"
SHEET_NOT_READ = "W901"
HIDDEN_ANSWERS = "W904"
OTHER_COVENANT = "E906"
UNKNOWN_VERSION = "E908"
PASSPORT_DAMAGED = "E909"
ROW_TWICE = "E911"
ROW_INSERTED = "E912"
OUTSIDE_INPUT_CELLS = "E913"
COLUMN_NOT_ONCE = "E915"
NOT_A_CHOICE = "E924"
WAIVER_WITHOUT_AUTHORITY = "E925"

# Positions among the texts of a row.
NUMBER = COLUMNS.index("number")
TITLE = COLUMNS.index("title")
POINTS = COLUMNS.index("points")
TARGET = COLUMNS.index("target")
MAX_ROWS_ABOVE = 100  # the row that names the columns
_FIELDS = ("version", "covenant", "edition", "digest", "stage", "language")


@frozen
class Passport:
    """What a form says of itself; *digest* is the hash of the covenant and the registrations behind it."""

    covenant: str
    edition: str
    digest: str
    stage: str
    language: Language
    version: str = VERSION

    def lines(self) -> Iterator[list[str]]:
        """Yield the rows of the hidden sheet."""
        yield [PASSPORT_TITLE]
        for name in _FIELDS:
            yield [name, getattr(self, name)]

    @classmethod
    def of(cls, grid: Grid) -> Passport | None:
        """Read the hidden sheet, which has a row such as `stage | self` for each field; None if it is damaged."""
        rows = range(2, 2 + len(_FIELDS))  # under its title
        fields = {grid.at(row, 1).text: grid.at(row, 2).text for row in rows}
        if set(fields) != set(_FIELDS) or fields["language"] not in ("vi", "en"):
            return None
        language: Language = "vi" if fields.pop("language") == "vi" else "en"
        return cls(**fields, language=language)


def split_note_and_evidence(note: str) -> tuple[str, str]:
    """Return the two columns of a form, note and evidence, for the note of a report."""
    if note.startswith(EVIDENCE_PREFIX):
        return "", note.removeprefix(EVIDENCE_PREFIX)
    remark, _, evidence = note.partition(f"\n{EVIDENCE_PREFIX}")
    return remark, evidence


def is_form(grids: Sequence[Grid]) -> bool:
    """Say whether a workbook was made as a form, even where its hidden sheet is gone."""
    return any(_version(grid) is not None or named_columns(grid) is not None for grid in grids)


def _version(grid: Grid) -> str | None:
    """Return the version of the form that *grid* is the passport of; None where it is none."""
    return grid.text(2, 2) if grid.text(1, 1) == PASSPORT_TITLE else None


def named_columns(grid: Grid) -> tuple[int, dict[str, list[int]]] | None:
    """Return the hidden row that names the columns of a page, and the columns of each name; None if it is no page.

    For a first row `cr:number | cr:title`, this is `(1, {"number": [1], "title": [2]})`.
    A name has several columns where somebody copied one.
    """
    for row in islice(grid.values, MAX_ROWS_ABOVE):
        columns: dict[str, list[int]] = {}
        for column, text in grid.filled_texts(row).items():
            if text.startswith(COLUMN_NAME_PREFIX):
                columns.setdefault(text.removeprefix(COLUMN_NAME_PREFIX), []).append(column)
        if columns:
            return row, columns
    return None


def open_form(grids: Sequence[Grid], bloc: Bloc) -> FilledForm:
    """Return a form with its rows, none of which is read yet.

    Raises:
        ReportError: it has lost its passport, or is of another version or covenant.
    """
    passport_sheet = next((grid for grid in grids if _version(grid) is not None), None)
    if passport_sheet is None:
        raise ReportError(diagnostic(PASSPORT_DAMAGED, grids[0].span(1, 1)))
    version = _version(passport_sheet)
    # Forms of version 1, which an early release wrote, are still read.
    if version not in ("1", VERSION):
        raise ReportError(diagnostic(UNKNOWN_VERSION, passport_sheet.span(2, 2), version=version))
    passport = Passport.of(passport_sheet)
    if passport is None:
        raise ReportError(diagnostic(PASSPORT_DAMAGED, passport_sheet.span(1, 1)))
    worksheets = [grid for grid in grids if grid is not passport_sheet]
    # Messages about the whole form point at a sheet that people can see, if there is one.
    first_sheet = worksheets[0] if worksheets else passport_sheet
    start = first_sheet.span(1, 1)
    if passport.covenant != bloc.covenant.id:
        raise ReportError(
            diagnostic(OTHER_COVENANT, start, found=passport.covenant, wanted=bloc.covenant.id)
        )
    form = FilledForm(passport, bloc, passport_sheet, start)
    # This files the rows by their hidden ids, and reads any sheet of tasks. The answers on the rows are read later.
    form.take_worksheets(worksheets)
    return form


Key = tuple[str, str]  # of a row: its unit and the id under which a report knows it


def row_name(texts: Sequence[str]) -> str:
    """Return the number and title of a row, by which a message names it: "1.1 Late reports"."""
    return " ".join(text for text in texts[:2] if text)[:120]


@frozen
class FilledRow:
    """A row of a form as it came back.

    *columns* has the position of each named column, and *filled* the text at each position that holds one.
    A name that this version of the form lacks gets the position 0, which is always blank.
    """

    grid: Grid
    origin: Origin
    number: int
    columns: Mapping[str, int]
    filled: Mapping[int, str]

    def __getitem__(self, name: str) -> Box:
        """Return the cell in a column; a blank one where this version has no such column."""
        return self.grid.at(self.number, self.columns.get(name, 0))

    def text(self, name: str) -> str:
        """Return the text in a column."""
        return self.filled.get(self.columns.get(name, 0), "")

    def problem(self, name: str) -> Diagnostic | None:
        """Return why the cell in a column cannot be taken, if it cannot."""
        return self.grid.problem(self.number, self.columns.get(name, 0))

    def is_blank(self, name: str) -> bool:
        """Say whether nothing stands in a column."""
        return not self.text(name) and self.problem(name) is None

    @property
    def texts(self) -> tuple[str, ...]:
        """Its texts in the order of `COLUMNS`."""
        return tuple(map(self.text, COLUMNS))

    @property
    def first_cell(self) -> Box:
        """Its leftmost cell that holds a text."""
        return self.grid.at(self.number, min(self.filled))


@define
class FilledForm:
    """One returned form while it is read.

    Attributes:
        start: its first cell, where a message about the whole form points.
        cells: the values that were taken for the report so far.
        rows: the rows of its tables, by owner and key.
        captions: the first cell of each row above or under a table; the very first has the covenant's title.
        skipped: the first cell of each added row that is no report, such as a total.
        has_unread_page: whether a page has damaged columns, so that missing rows cannot be told.
    """

    passport: Passport
    bloc: Bloc
    passport_sheet: Grid
    start: Span
    problems: list[Diagnostic] = field(factory=Findings)
    cells: list[Cell] = field(factory=list)
    rows: dict[Key, FilledRow] = field(factory=dict)
    captions: list[Box] = field(factory=list)
    skipped: list[Box] = field(factory=list)
    has_unread_page: bool = False

    @property
    def is_current(self) -> bool:
        """Whether the covenant and the registrations are still those that it was made from."""
        return self.passport.digest == self.bloc.covenant.digest

    @cached_property
    def prefilled(self) -> set[str]:
        """The special rows, such as waivers, that were filled in when the form was made, as `OWNER KEY`."""
        sheet = self.passport_sheet
        lines = (line for line in sheet.values if sheet.text(line, 1) == PREFILLED)
        return {sheet.text(line, 2) for line in lines}

    def take_worksheets(self, grids: Sequence[Grid]) -> None:
        """Collect the rows of all pages, take the tasks from the other sheets, and check the captions."""
        # The pages come first, since their rows tell whose form it is, which the sheet of tasks needs.
        other_sheets = []
        for grid in grids:
            if header := named_columns(grid):
                header_row, columns = header
                self._take_page(grid, header_row, columns)
            elif grid.values:
                other_sheets.append(grid)
        units = {unit for unit, _ in self.rows}
        if not self.bloc.registrations:
            # Where nobody is registered, a form names its units as any other report does.
            named_units = tuple(
                Registration(unit, Text.same(unit)) for unit in sorted(units) if unit
            )
            self.bloc = evolve(self.bloc, registrations=named_units)
        owner = units.pop() if len(units) == 1 else ""  # a form for several units has none
        for grid in other_sheets:
            self._take_tasks(grid, owner)
        self._check_owner(owner)
        self._check_year()

    def _check_year(self) -> None:
        """Refuse a form whose title names another year than the covenant's, as when last year's form is reused."""
        covenant = self.bloc.covenant
        # A current form is of this year, and one of another edition has a message of its own. Without captions there is
        # no title to look at.
        if self.is_current or self.passport.edition != covenant.edition or not self.captions:
            return
        title = self.captions[0]
        form_years = set(re.findall(YEAR, title.text))
        covenant_years = set(re.findall(YEAR, covenant.title.in_(self.passport.language)))
        # "Thi đua 2025" for "Thi đua 2026" is another year's. A title that only gains or loses a year was reworded.
        if form_years - covenant_years and covenant_years - form_years:
            years = ", ".join(sorted(form_years))
            self.add_problem(FORM_OF_ANOTHER_YEAR, title, years=years, title=covenant.title)

    def _take_tasks(self, grid: Grid, owner: str) -> None:
        """Read a sheet without hidden column names as the list of tasks; if it is none, warn that it is not read."""
        cells = None
        if self.bloc.covenant.tasks:
            # A task that names no unit or stage has those of the form.
            defaults = Figures(unit=owner, stage=self.passport.stage)
            cells = form_task_cells(grid, defaults, Vocabulary.of(self.bloc), self.problems)
        if cells is None:
            self.add_problem(SHEET_NOT_READ, grid.at(1, 1), sheet=grid.sheet and grid.sheet.name)
        else:
            self.cells += cells

    def _check_owner(self, owner: str) -> None:
        """Refuse a neighbour's form on which a unit has typed its own name over the neighbour's.

        The hidden ids still name the neighbour, *owner*, who would get these figures.
        """
        vocabulary = Vocabulary.of(self.bloc)
        # A form for several units, or for one that is not registered, has no name to compare.
        if owner not in vocabulary.unit_titles:
            return
        for box in self.captions:
            # The caption "Đơn vị: An Bình  ·  …" names the unit before its stage and edition.
            addressee, separator, _ = box.text.partition("·")
            name = addressee.partition(":")[2].strip()
            if separator and vocabulary.unit(name) not in (None, owner):
                self.add_problem(
                    FORM_OF_ANOTHER_UNIT, box, named=name, owner=vocabulary.unit_titles[owner]
                )
                return

    def _take_page(self, grid: Grid, header_row: int, named: Mapping[str, list[int]]) -> None:
        """Collect the rows of one page, unless one of its columns was deleted or copied."""
        columns = self._columns_of_page(grid, header_row, named)
        if columns is None:
            self.has_unread_page = True
            return
        self._warn_of_hidden_answers(grid, header_row, columns[VALUE])
        # On a form, points with a note may go beyond the evidence, as agreed points do.
        origin = Origin(grid, is_form=True)
        rows = [
            FilledRow(grid, origin, number, columns, grid.filled_texts(number))
            for number in grid.values
            if number != header_row
        ]
        # The table reaches from the first row that has an owner to the last.
        owned = [row.number for row in rows if row.text(OWNER)]
        table = range(owned[0], owned[-1] + 1) if owned else range(0)
        for row in rows:
            if row.filled:
                self._take_row(row, is_in_table=row.number in table)

    def _columns_of_page(
        self, grid: Grid, header_row: int, named: Mapping[str, list[int]]
    ) -> dict[str, int] | None:
        """Return where each of the form's columns stands; None after reporting those that are missing or repeated.

        *named* has all positions of each name in the header. Without exactly one, it is unclear which cell holds what.
        """
        names = ALL_COLUMNS if self.passport.version == VERSION else form_v1.COLUMNS
        counts = {name: len(named.get(name, [])) for name in names}
        damaged = [name for name in names if counts[name] != 1]
        for name in damaged:
            self.add_problem(
                COLUMN_NOT_ONCE, grid.at(header_row, 1), column=name, found=counts[name]
            )
        if damaged:
            return None
        return {name: named[name][0] for name in names}

    def _warn_of_hidden_answers(self, grid: Grid, header_row: int, value_column: int) -> None:
        hidden = [grid.at(row, value_column) for row in grid.hidden_rows if row != header_row]
        answers = [box for box in hidden if not box.is_blank]
        if answers:
            self.add_problem(HIDDEN_ANSWERS, answers[0], count=len(answers))

    def _take_row(self, row: FilledRow, *, is_in_table: bool) -> None:
        """Sort a row into `captions`, `skipped` or `rows` by its hidden ids, or report it as inserted or copied."""
        grid = row.grid
        owner, key = row.text(OWNER), row.text(KEY)
        if not owner and key.startswith(REMARK_KEY_PREFIX):
            # It is a title above the table, or a place to sign.
            self.captions.append(row.first_cell)
        elif not owner and not key:  # somebody inserted it
            first_cell = row.first_cell
            # Without ids it cannot be read. If it may hold a figure, that is an error, so that none is lost unnoticed.
            may_be_report = is_in_table or is_figure(row[VALUE].value)
            if may_be_report and not is_total(first_cell.text):
                self.add_problem(ROW_INSERTED, first_cell)
            else:  # a sum such as "Tổng cộng" (total), or a remark outside the table
                self.skipped.append(first_cell)
        elif (owner, key) in self.rows:
            # A copied row has the same hidden ids as its original, so there would be two answers.
            related = (self.rows[owner, key][VALUE].span,)
            self.add_problem(ROW_TWICE, row[VALUE], related=related, row=row_name(row.texts))
        else:
            self.rows[owner, key] = row
            # What was typed outside the form's own columns would not be read, so it is reported.
            added_columns = row.filled.keys() - row.columns.values()
            for column in sorted(added_columns):
                box = grid.at(row.number, column)
                self.add_problem(OUTSIDE_INPUT_CELLS, box, text=box.text[:40])

    def add_problem(self, code: str, box: Box, **values: object) -> None:
        """Note what is wrong with a cell."""
        self.problems.append(diagnostic(code, box.span, **values))  # type: ignore[arg-type]

    def take_self_score(self, unit: str, criterion: str, row: FilledRow) -> None:
        """Take the points that a unit gives itself on the row of a criterion."""
        if not row.is_blank(SELF_SCORE):
            self._add_cell(unit, f"{SELF_SCORE}:{criterion}", row, SELF_SCORE, "")

    def take_answer(self, unit: str, key: str, row: FilledRow) -> None:
        """Add the result and note of a row that asks for something to `cells`, or its faults to `problems`."""
        kind = kind_of_key(key)
        problems = [problem for name in (VALUE, EVIDENCE, NOTE) if (problem := row.problem(name))]
        note = join_note_and_evidence(row.text(NOTE), row.text(EVIDENCE))
        is_blank = row.is_blank(VALUE)
        is_reason_only = bool(note) and is_blank
        # Who clears a decision that the form showed takes it back. A blank cell would inherit it again.
        if is_blank and not problems and f"{unit} {row.text(KEY)}" in self.prefilled:
            self._add_cell(unit, key, row, VALUE, "", meant=NO)
            return
        # An exemption or a rejection is answered from a list, with its own word or with no.
        if kind in CHOICES and not row.problem(VALUE):
            box = row[VALUE]
            # A reason without a choice leaves open whether the unit means yes.
            if not is_clear_answer(kind, box.value) or is_reason_only:
                choice = choice_word(kind).in_(self.passport.language)
                problems.append(
                    diagnostic(NOT_A_CHOICE, box.span, value=box.text[:40], choice=choice)
                )
            # Nothing was chosen, so there is no cell to add.
            if is_blank:
                self.problems += problems
                return
        # In a row such as `waiver:1.1/2`, the result cell names the authority that waives the line. A reason alone is
        # not enough.
        if kind is Kind.WAIVER and is_reason_only:
            line = key.partition(":")[2]
            problems.append(diagnostic(WAIVER_WITHOUT_AUTHORITY, row[VALUE].span, line=line))
        if problems:
            self.problems += problems
        else:
            self._add_cell(unit, key, row, VALUE, note)

    def _add_cell(
        self, unit: str, key: str, row: FilledRow, column_name: str, note: str, meant: str = ""
    ) -> None:
        """Add the value in a column of *row*, or what its blank cell is *meant* to say."""
        column = row.columns[column_name]
        value = meant or row.grid.value(row.number, column)
        stage = self.passport.stage
        self.cells.append(Cell(unit, stage, key, value, note, row.origin, row.number, column))
