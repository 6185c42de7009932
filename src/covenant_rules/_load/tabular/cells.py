"""Cells: one reported value with its location, whatever file it came from."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from decimal import Decimal
from fractions import Fraction
from typing import NamedTuple, Protocol

from attrs import evolve, field, frozen

from covenant_rules._common.diagnostics import LONGEST_NAME, Diagnostic, Span
from covenant_rules._common.refusals import of_report
from covenant_rules._load.tabular.grid import CellNumber

# The headers of columns, as programs write them.
UNIT, STAGE, MEASURE, VALUE, NOTE = "unit", "stage", "measure", "value", "note"
TASK = "task"  # a table with this column lists tasks
BLOC = "bloc"
# The prefixes of special rows: what a report says of a criterion, a line or a measure, beside its values.
STATED, WAIVER, NOT_APPLICABLE, INVALID = "points", "waiver", "not_applicable", "invalid"
# The points that a unit gives itself. They are compared with what its figures earn, and never counted.
SELF_SCORE = "self_score"
AGREED = "agreed"  # points that a meeting agreed on, whatever the covenant gives
PREFIXES = (STATED, AGREED, WAIVER, NOT_APPLICABLE, INVALID, SELF_SCORE)
LONG_TABLE_COLUMNS = (UNIT, MEASURE, VALUE)
OPTIONAL_COLUMNS = (STAGE, NOTE, BLOC)
DEFAULT_STAGE = "final"
MAX_PLAIN_NUMBER = 10**13  # with two decimals, the 15 digits that a float is read by
LARGEST_CELL = 10_000  # characters
MAX_STAGES = 60  # a year has as many weeks; each is compared with all others
ROUNDING_OF_SUMS = Fraction(1, 20)  # how far a sum that is written with one decimal may be off
EVIDENCE_PREFIX = "Căn cứ: "


class Locator(Protocol):
    """Says where a cell stands: a `Grid`, or the names under which a program gave its figures."""

    @property
    def file(self) -> str:
        """The name that diagnostics show."""

    def span(self, row: int, column: int, /) -> Span:
        """Return the location of a cell."""

    def noted(self, row: int, column: int, /) -> str:
        """Return the location as a report keeps it."""


class UnreadName(NamedTuple):
    """A skipped column or row, whose values would fit some *measures* that count as zero when they are missing."""

    name: str
    span: Span
    measures: tuple[str, ...]


@frozen(eq=False)
class Origin:
    """The table that cells come from.

    Attributes:
        decimal_mark: that of its numbers, where the reader knows it.
        header_row: the row that names the units or the measures, if these have no column of their own.
        unit_column, measure_column: the columns in which each row names its unit and its measure, if it does.
        code_column, office_column: those that may show two rows of one name to be namesakes.
        lists_tasks: whether each cell is a task.
        is_form: whether it is a form, on which stated points with a note count as agreed if the figures
            do not give them.
        lookalikes: its unknown names that are either spare or misspelt, with the measures that each resembles.
        mentions_points: whether it speaks of points where they could be taken for rates.
        unread: what it skips that may be a figure.
    """

    grid: Locator
    decimal_mark: str | None = None
    header_row: int | None = None
    unit_column: int | None = None
    measure_column: int | None = None
    lists_tasks: bool = False
    is_form: bool = False
    lookalikes: Mapping[str, set[str]] = field(factory=dict)
    mentions_points: bool = False
    code_column: int | None = None
    office_column: int | None = None
    unread: tuple[UnreadName, ...] = ()


class Cell(NamedTuple):
    """One value that a unit reports at a stage. It is a tuple since a file may have a million."""

    unit: str
    stage: str
    measure: str
    value: object
    note: str
    origin: Origin
    row: int
    column: int
    bloc: str = ""

    @property
    def value_span(self) -> Span:
        """Where the value stands."""
        span = self.origin.grid.span(self.row, self.column)
        # In a program's list of rows the place is like `[17].value`, which does not tell whose row that is.
        if span.path is not None and span.path.startswith("["):
            return evolve(span, text=f"{self.unit[:LONGEST_NAME]}, {self.measure[:LONGEST_NAME]}")
        return span

    @property
    def measure_span(self) -> Span:
        """Where its measure is named."""
        return self._label(self.origin.measure_column)

    @property
    def unit_span(self) -> Span:
        """Where its unit is named."""
        return self._label(self.origin.unit_column)

    @property
    def is_lookalike(self) -> bool:
        """Whether its name is no measure, and may be spare or misspelt."""
        return self.measure.partition("@")[0] in self.origin.lookalikes

    def located(self, problem: Diagnostic) -> Diagnostic:
        """Return *problem* at the place of the value; as a refusal, it is about this entry alone."""
        return of_report(evolve(problem, span=self.value_span), self.unit, self.stage, self.measure)

    def _label(self, column: int | None) -> Span:
        """Return where a name of this cell stands: in its row under *column*, or else in the header above it."""
        if column is not None:
            return self.origin.grid.span(self.row, column)
        row = self.origin.header_row
        return self.origin.grid.span(self.row if row is None else row, self.column)


FigurePosition = tuple[str, int, int]  # the key of a figure, its row and its column


class Bundle(NamedTuple):
    """Plain figures of one unit that are parsed already; as the value of one cell they stand for many.

    Attributes:
        values: the figures by key; of tasks, the sums of their lists.
        notes: the notes of those that have one.
        positions: gives where each stands; of a sum, the first task.
        rows: the rows that they come from.
        cells: gives the cells that they stand for.
    """

    values: Mapping[str, Fraction]
    notes: Mapping[str, str]
    positions: Callable[[], Iterable[FigurePosition]]
    rows: Sequence[int]
    cells: Callable[[], Iterable[Cell]]


class PlainRows(NamedTuple):
    """Neighbouring rows whose figures are parsed already; as the value of one cell they stand for a bundle each.

    Attributes:
        units: the name of each row's unit.
        figures: the figures of each row, by key.
        rows: the number of each row.
        columns: the number of the column of each key.
        cell_of_row: makes the cell with the bundle of one row, from its unit, figures and number.
    """

    units: Sequence[str]
    figures: Sequence[Mapping[str, Fraction]]
    rows: Sequence[int]
    columns: Mapping[str, int]
    cell_of_row: Callable[[str, Mapping[str, Fraction], int], Cell]

    def cell(self, index: int) -> Cell:
        """Return the cell with the bundle of one row."""
        return self.cell_of_row(self.units[index], self.figures[index], self.rows[index])


def row_by_row(cells: Iterable[Cell]) -> Iterator[Cell]:
    """Yield *cells*, and in place of `PlainRows` a bundle for each row, so that every cell names its unit."""
    for cell in cells:
        if isinstance(cell.value, PlainRows):
            yield from map(cell.value.cell, range(len(cell.value.rows)))
        else:
            yield cell


def expand_bundles(cells: Iterable[Cell]) -> Iterator[Cell]:
    """Yield *cells*, and in place of each bundle those that it stands for."""
    for cell in row_by_row(cells):
        if isinstance(cell.value, Bundle):
            yield from cell.value.cells()
        else:
            yield cell


def plain_cell(value: object) -> str | CellNumber | None:
    """Return a value as the quick parsers take it: as text that loses nothing, or as a spreadsheet's number.

    It is None for a huge number and for any other type. That includes a `ScaledNumber`, which has two readings.

    >>> plain_cell(95.5), plain_cell(10**15), plain_cell(Fraction(1, 3))
    ('95.5', None, None)
    """
    if type(value) is str or type(value) is CellNumber:
        return value
    if (type(value) is int or type(value) is float) and abs(value) < MAX_PLAIN_NUMBER:
        return str(value)
    if type(value) is bool or type(value) is Decimal:  # as a database gives them
        return str(value)
    return None


def join_note_and_evidence(note: str, evidence: str) -> str:
    r"""Return the one note of a report for what stands in the two columns of a form.

    >>> join_note_and_evidence("số liệu tạm tính", "QĐ 12/QĐ-UBND")
    'số liệu tạm tính\nCăn cứ: QĐ 12/QĐ-UBND'
    """
    return "\n".join(text for text in (note, evidence and f"{EVIDENCE_PREFIX}{evidence}") if text)
