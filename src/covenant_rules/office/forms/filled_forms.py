"""A form as it came back: its passport, and its rows by their hidden ids.

The passport is a hidden sheet that says for which covenant of which edition the form was made.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from itertools import islice

from attrs import define, evolve, field, frozen

from covenant_rules.compiled.bloc import Bloc, Registration
from covenant_rules.files.links.structuring import YEAR
from covenant_rules.files.reports.form_layout import (
    CHOICES,
    COLUMNS,
    PRINTED_COLUMN_COUNT,
    SAYS,
    Kind,
    choice_word,
    kind_of_key,
)
from covenant_rules.files.tabular.cells import (
    EVIDENCE_PREFIX,
    SELF_SCORE,
    Cell,
    Origin,
    join_note_and_evidence,
)
from covenant_rules.files.tabular.grid import Box, Grid
from covenant_rules.files.tabular.headers import is_figure
from covenant_rules.files.tabular.labels import is_total
from covenant_rules.files.tabular.layout import Figures
from covenant_rules.files.tabular.marks import is_clear_answer
from covenant_rules.files.tabular.rows import form_task_cells
from covenant_rules.files.tabular.vocabulary import Vocabulary
from covenant_rules.office.forms import form_v1
from covenant_rules.text.diagnostics import Diagnostic, Findings, ReportError, Span, diagnostic
from covenant_rules.text.language import Language, Text

PASSPORT = "covenant-rules"  # the name of the hidden sheet
FORM = "covenant-rules form"
VERSION = "2"

# The first row of every sheet of a form is hidden and names its columns, wherever they are moved.
COLUMN_NAME_PREFIX = "cr:"
OF, KEY = "of", "key"
MARKED = (*COLUMNS, OF, KEY)
VALUE, EVIDENCE, _, NOTE = COLUMNS[PRINTED_COLUMN_COUNT:]

FORM_OF_ANOTHER_UNIT = "E622"
FORM_OF_ANOTHER_YEAR = "W426"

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
        yield [FORM]
        for name in _FIELDS:
            yield [name, getattr(self, name)]

    @classmethod
    def of(cls, grid: Grid) -> Passport | None:
        """Return what the hidden sheet says; None where it was damaged."""
        said = {grid.at(row, 1).text: grid.at(row, 2).text for row in range(2, 2 + len(_FIELDS))}
        if set(said) != set(_FIELDS) or said["language"] not in ("vi", "en"):
            return None
        language: Language = "vi" if said.pop("language") == "vi" else "en"
        return cls(**said, language=language)


def split_note_and_evidence(note: str) -> tuple[str, str]:
    """Return the two columns of a form, note and evidence, for the note of a report."""
    if note.startswith(EVIDENCE_PREFIX):
        return "", note.removeprefix(EVIDENCE_PREFIX)
    said, _, cited = note.partition(f"\n{EVIDENCE_PREFIX}")
    return said, cited


def is_form(grids: Sequence[Grid]) -> bool:
    """Say whether a workbook was made as a form, even where its hidden sheet is gone."""
    return any(_version(grid) is not None or marked_columns(grid) is not None for grid in grids)


def _version(grid: Grid) -> str | None:
    """Return the version of the form that *grid* is the passport of; None where it is none."""
    return grid.text(2, 2) if grid.text(1, 1) == FORM else None


def marked_columns(grid: Grid) -> tuple[int, dict[str, list[int]]] | None:
    """Return the row that names the columns of a form, and where each name stands."""
    for row in islice(grid.values, MAX_ROWS_ABOVE):
        named: dict[str, list[int]] = {}
        for column, text in grid.filled_texts(row).items():
            if text.startswith(COLUMN_NAME_PREFIX):
                named.setdefault(text.removeprefix(COLUMN_NAME_PREFIX), []).append(column)
        if named:
            return row, named
    return None


def open_form(grids: Sequence[Grid], bloc: Bloc) -> FilledForm:
    """Return a form with its rows, none of which is read yet.

    Raises:
        ReportError: it has lost its passport, or is of another version or covenant.
    """
    hidden = next((grid for grid in grids if _version(grid) is not None), None)
    if hidden is None:
        raise ReportError(diagnostic("E909", grids[0].span(1, 1)))
    if _version(hidden) not in ("1", VERSION):
        raise ReportError(diagnostic("E908", hidden.span(2, 2), version=_version(hidden)))
    passport = Passport.of(hidden)
    if passport is None:
        raise ReportError(diagnostic("E909", hidden.span(1, 1)))
    others = [grid for grid in grids if grid is not hidden]
    first = (others or [hidden])[0].span(1, 1)
    if passport.covenant != bloc.covenant.id:
        raise ReportError(
            diagnostic("E906", first, found=passport.covenant, wanted=bloc.covenant.id)
        )
    form = FilledForm(passport, bloc, hidden, first)
    form.take_worksheets(others)
    return form


Key = tuple[str, str]  # of a row: its unit and the id under which a report knows it


def row_name(texts: Sequence[str]) -> str:
    """Return what a reader finds a row by."""
    return " ".join(text for text in texts[:2] if text)[:120]


@frozen
class FilledRow:
    """A row of a form as it came back; *filled* has the text of each column that holds one."""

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


@define
class FilledForm:
    """The *rows* of one form, the *cells* that were taken from them so far, and what is wrong with it."""

    passport: Passport
    bloc: Bloc
    hidden: Grid
    start: Span
    problems: list[Diagnostic] = field(factory=Findings)
    cells: list[Cell] = field(factory=list)
    rows: dict[Key, FilledRow] = field(factory=dict)
    headings: list[Box] = field(factory=list)
    skipped: list[Box] = field(factory=list)
    broken: bool = False

    @property
    def is_current(self) -> bool:
        """Whether the covenant and the registrations are still those that it was made from."""
        return self.passport.digest == self.bloc.covenant.digest

    def take_worksheets(self, grids: Sequence[Grid]) -> None:
        """Find the rows of all pages, and take the tasks that are listed beside them."""
        loose = []
        for grid in grids:
            if named := marked_columns(grid):
                self._take_page(grid, *named)
            elif grid.values:
                loose.append(grid)
        units = {unit for unit, _ in self.rows}
        if not self.bloc.registrations:
            # Where nobody is registered, a form names its units as any other report does.
            named_units = tuple(
                Registration(unit, Text.same(unit)) for unit in sorted(units) if unit
            )
            self.bloc = evolve(self.bloc, registrations=named_units)
        owner = units.pop() if len(units) == 1 else ""
        for grid in loose:
            self._take_tasks(grid, owner)
        self._check_heading(owner)
        self._check_year()

    def _check_year(self) -> None:
        """Warn of a title with another year, where the edition does not tell the two covenants apart."""
        covenant = self.bloc.covenant
        if self.is_current or self.passport.edition != covenant.edition or not self.headings:
            return
        title = self.headings[0]
        printed = set(re.findall(YEAR, title.text))
        wanted = set(re.findall(YEAR, covenant.title.in_(self.passport.language)))
        # A title that only gains or loses a year was reworded.
        if printed - wanted and wanted - printed:
            years = ", ".join(sorted(printed))
            self.add_problem(FORM_OF_ANOTHER_YEAR, title, years=years, title=covenant.title)

    def _take_tasks(self, grid: Grid, owner: str) -> None:
        cells = None
        if self.bloc.covenant.tasks:
            defaults = Figures(unit=owner, stage=self.passport.stage)
            cells = form_task_cells(grid, defaults, Vocabulary.of(self.bloc), self.problems)
        if cells is None:
            self.add_problem("W901", grid.at(1, 1), sheet=grid.sheet and grid.sheet.name)
        else:
            self.cells += cells

    def _check_heading(self, owner: str) -> None:
        """Refuse a neighbour's form with another name typed over it: the hidden ids are still theirs."""
        vocabulary = Vocabulary.of(self.bloc)
        if owner not in vocabulary.unit_titles:
            return
        for box in self.headings:
            name = box.text.partition("·")[0].partition(":")[2].strip()
            if "·" in box.text and vocabulary.unit(name) not in (None, owner):
                self.add_problem(
                    FORM_OF_ANOTHER_UNIT, box, named=name, owner=vocabulary.unit_titles[owner]
                )
                return

    def _take_page(self, grid: Grid, head: int, marked: Mapping[str, list[int]]) -> None:
        names: Sequence[str] = MARKED
        if self.passport.version != VERSION:
            names = form_v1.COLUMNS
        wrong = [name for name in names if len(marked.get(name, [])) != 1]
        for name in wrong:
            self.add_problem("E915", grid.at(head, 1), column=name, found=len(marked.get(name, [])))
        if wrong:
            self.broken = True  # whose rows are missing cannot be told
            return
        columns = {name: marked[name][0] for name in names}
        unseen = [grid.at(row, columns[VALUE]) for row in grid.hidden_rows if row != head]
        if unseen := [box for box in unseen if not box.is_blank]:
            self.add_problem("W904", unseen[0], count=len(unseen))
        origin = Origin(grid, may_agree=True)
        rows = [
            FilledRow(grid, origin, number, columns, grid.filled_texts(number))
            for number in grid.values
            if number != head
        ]
        owned = [row.number for row in rows if row.text(OF)]
        table = range(owned[0], owned[-1] + 1) if owned else range(0)
        for row in rows:
            if row.filled:
                self._take_row(row, is_in_table=row.number in table)

    def _take_row(self, row: FilledRow, *, is_in_table: bool) -> None:
        grid = row.grid
        key = (row.text(OF), row.text(KEY))
        if not key[0] and key[1].startswith(SAYS):
            # What stands above and under the table belongs to no unit.
            self.headings.append(grid.at(row.number, min(row.filled)))
        elif not any(key):
            first = grid.at(row.number, min(row.filled))
            may_be_report = is_in_table or is_figure(row[VALUE].value)
            if may_be_report and not is_total(first.text):
                self.add_problem("E912", first)
            else:
                self.skipped.append(first)
        elif key in self.rows:
            related = (self.rows[key][VALUE].span,)
            self.add_problem("E911", row[VALUE], related=related, row=row_name(row.texts))
        else:
            self.rows[key] = row
            for column in sorted(row.filled.keys() - row.columns.values()):
                box = grid.at(row.number, column)
                self.add_problem("E913", box, text=box.text[:40])

    def add_problem(self, code: str, box: Box, **values: object) -> None:
        """Note what is wrong with a cell."""
        self.problems.append(diagnostic(code, box.span, **values))  # type: ignore[arg-type]

    def take_self_score(self, unit: str, criterion: str, row: FilledRow) -> None:
        """Take the points that a unit gives itself on the row of a criterion."""
        if not row.is_blank(SELF_SCORE):
            self._add_cell(unit, f"{SELF_SCORE}:{criterion}", row, SELF_SCORE, "")

    def take_answer(self, unit: str, key: str, row: FilledRow) -> None:
        """Take what was filled in on a row that asks for something."""
        kind = kind_of_key(key)
        problems = [found for name in (VALUE, EVIDENCE, NOTE) if (found := row.problem(name))]
        note = join_note_and_evidence(row.text(NOTE), row.text(EVIDENCE))
        is_blank = row.is_blank(VALUE)
        if kind in CHOICES and not row.problem(VALUE):
            box = row[VALUE]
            if not is_clear_answer(kind, box.value) or (note and is_blank):
                said = choice_word(kind).in_(self.passport.language)
                problems.append(diagnostic("E924", box.span, value=box.text[:40], choice=said))
            if is_blank:
                self.problems += problems
                return
        if kind is Kind.WAIVER and note and is_blank:
            problems.append(diagnostic("E925", row[VALUE].span, line=key.partition(":")[2]))
        if problems:
            self.problems += problems
        else:
            self._add_cell(unit, key, row, VALUE, note)

    def _add_cell(self, unit: str, key: str, row: FilledRow, name: str, note: str) -> None:
        column = row.columns[name]
        value = row.grid.value(row.number, column)
        stage = self.passport.stage
        self.cells.append(Cell(unit, stage, key, value, note, row.origin, row.number, column))
