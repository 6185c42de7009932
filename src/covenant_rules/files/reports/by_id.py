"""Cells straight from figures that a program names by id, with no search for the layout of a table.

Each function gives None for anything unusual, which the reader of tables then reads and explains.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from fractions import Fraction
from functools import partial

from attrs import frozen

from covenant_rules.files.tabular.cells import (
    BLOC,
    DEFAULT_STAGE,
    LONG,
    MARKS,
    MEASURE,
    NOTE,
    OPTIONAL,
    STAGE,
    TASK,
    UNIT,
    VALUE,
    Bundle,
    Cell,
    Origin,
    Placed,
    plain_text,
)
from covenant_rules.files.tabular.frame_reader import plain
from covenant_rules.files.tabular.grid import Grid, cell_text
from covenant_rules.files.tabular.labels import is_column_numbering, may_be_no_unit
from covenant_rules.files.tabular.values import parse_value
from covenant_rules.files.tabular.vocabulary import Vocabulary
from covenant_rules.text.diagnostics import NumberError, Span

FIGURES = "figures"
_FACTS_OF_A_ROW = frozenset({UNIT, *OPTIONAL})
_MARK = re.compile(rf"({'|'.join(MARKS)}):[\w./@-]{{1,200}}", re.ASCII)
_RESERVED = frozenset({*LONG, *OPTIONAL, TASK})


@frozen(eq=False)
class FigureNames:
    """Locates the figures of one mapping by their names; the first is in row 1."""

    names: Sequence[str]
    file: str = FIGURES

    def span(self, row: int, _column: int, /) -> Span:
        """Return the location of a figure."""
        return Span(self.file, row, 1, path=self.names[row - 1])

    def noted(self, row: int, _column: int, /) -> str:
        """Return the location as a report keeps it."""
        return f"{self.file}:{self.names[row - 1]}"


def cells_of_figures(
    unit: str, stage: str, figures: Mapping[str, object], origin: Origin, vocabulary: Vocabulary
) -> list[Cell] | None:
    """Return the *figures* of a registered unit as one bundle; None unless all are valid and named by id."""
    numbers = _numbers(figures, vocabulary)
    if not numbers:
        return None
    first = Cell(unit, stage, "", None, "", origin, 1, 1)
    rows = range(1, len(figures) + 1)
    return [_bundled(first, figures, numbers, rows, [1] * len(rows))]


def cells_of_rows(grid: Grid, vocabulary: Vocabulary) -> list[Cell] | None:
    """Return the cells of mappings, each with one figure or with all of a unit; None unless all names are ids."""
    keys = grid.keys
    if UNIT not in keys or len(set(keys)) < len(keys):
        return None
    columns = {key: column for column, key in enumerate(keys, 1)}
    figure_columns = {key: columns[key] for key in keys if key not in _FACTS_OF_A_ROW}
    is_long = figure_columns.keys() == {MEASURE, VALUE}
    is_wide = figure_columns.keys() <= vocabulary.measures.keys()
    if not is_long and not (is_wide and _RESERVED.isdisjoint(figure_columns)):
        return None

    origin = Origin(
        grid, header_row=0, unit_column=columns[UNIT], measure_column=columns.get(MEASURE)
    )
    cells = []
    written_stages = set()
    for number in range(1, len(grid.values)):
        row = dict(zip(keys, grid.values[number], strict=True))
        unit = _unit(row[UNIT], vocabulary)
        if unit is None:
            return None
        stage = cell_text(row.get(STAGE))
        written_stages.add(stage)
        note = cell_text(row.get(NOTE))
        bloc = cell_text(row.get(BLOC))
        first = Cell(unit, stage or DEFAULT_STAGE, "", None, note, origin, number, 0, bloc)
        if is_long:
            cell = _one_figure(first, row, columns[VALUE], vocabulary)
        else:
            cell = _all_figures(first, row, figure_columns, vocabulary)
        if cell is None:
            return None
        cells.append(cell)
    if cells and _may_number_columns(cells[0], grid):
        return None
    lacks_some_stage = "" in written_stages and len(written_stages) > 1
    return None if lacks_some_stage else cells


def _may_number_columns(first: Cell, grid: Grid) -> bool:
    """Say whether the first row is like `[1] [2] [3]`, which a table copied from a paper has under its header."""
    if first.unit.isalnum():
        return False
    return is_column_numbering([cell_text(value) for value in grid.values[first.row]])


def _unit(written: object, vocabulary: Vocabulary) -> str | None:
    """Return the id of a registered unit or, where none is registered, a name that can only be a unit's."""
    if type(written) not in (str, int):
        return None
    name = str(written)
    if vocabulary.unit_titles:
        return name if name in vocabulary.unit_titles else None
    return None if name != cell_text(name) or may_be_no_unit(name) else name


def _one_figure(
    first: Cell, row: Mapping[str, object], column: int, vocabulary: Vocabulary
) -> Cell | None:
    key = row[MEASURE]
    value = row[VALUE]
    if type(key) is not str or not (key in vocabulary.measures or _MARK.fullmatch(key)):
        return None
    if key in vocabulary.dates and exact_figure(key, value, vocabulary) is None:
        return None  # the other dates of a table tell whether the day comes first
    return first._replace(measure=key, value=value, column=column)


def _all_figures(
    first: Cell, row: Mapping[str, object], columns: Mapping[str, int], vocabulary: Vocabulary
) -> Cell | None:
    figures = {key: row[key] for key in columns if row[key] is not None and row[key] != ""}
    numbers = _numbers(figures, vocabulary)
    if not numbers:
        return None
    own_columns = [columns[key] for key in figures]
    return _bundled(first, figures, numbers, [first.row] * len(figures), own_columns)


def _numbers(figures: Mapping[str, object], vocabulary: Vocabulary) -> dict[str, Fraction] | None:
    parsers = vocabulary.plain_parsers
    numbers = {}
    for key, value in figures.items():
        # A form sends text, and the call of `exact_figure` costs more than parsing it.
        if type(value) is str and key in parsers:  # noqa: SIM108
            number = parsers[key](value)
        else:
            number = exact_figure(key, value, vocabulary)
        if number is None:
            return None
        numbers[key] = number
    return numbers


def exact_figure(key: str, value: object, vocabulary: Vocabulary) -> Fraction | None:
    """Return the value of a figure; None if *key* is no id, or *value* is invalid or text that needs interpreting."""
    parser = vocabulary.plain_parsers.get(key)
    if parser is None:
        return None
    text = plain_text(value)
    number = None if text is None else parser(text)
    if number is not None or isinstance(value, str):
        return number
    measure = vocabulary.measures[key]
    try:
        return parse_value(plain(value), measure.quantity, title=measure.title.vi)
    except NumberError:
        return None


def _bundled(
    first: Cell,
    figures: Mapping[str, object],
    numbers: Mapping[str, Fraction],
    rows: Sequence[int],
    columns: Sequence[int],
) -> Cell:
    """Return one cell that stands for all *figures*, which have the unit, stage and note of *first*."""
    positions = partial(_positions, tuple(figures), rows, columns)

    def cells() -> Iterator[Cell]:
        for key, row, column in positions():
            yield first._replace(measure=key, value=figures[key], row=row, column=column)

    unit, stage, _, _, note, origin, row, _, bloc = first
    notes = dict.fromkeys(numbers, note) if note else {}
    bundle = Bundle(numbers, notes, positions, rows, cells)
    return Cell(unit, stage, "", bundle, "", origin, row, columns[0], bloc)


def _positions(
    keys: Sequence[str], rows: Sequence[int], columns: Sequence[int]
) -> Iterator[Placed]:
    return zip(keys, rows, columns, strict=True)
