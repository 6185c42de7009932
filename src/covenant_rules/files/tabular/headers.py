"""Find the header of a table: the rows that it takes, and the columns that name units and measures."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Mapping, Sequence
from itertools import product
from numbers import Number

from attrs import frozen

from covenant_rules.files.tabular.cells import (
    LONG_TABLE_COLUMNS,
    MEASURE,
    OPTIONAL_COLUMNS,
    TASK,
    UNIT,
)
from covenant_rules.files.tabular.grid import CellNumber, Grid, cell_text
from covenant_rules.files.tabular.labels import (
    ASIDE,
    PERSON,
    TASK_NUMBERS,
    UNIT_OF_MEASURE,
    column_role,
    names_other_figures,
)
from covenant_rules.files.tabular.unit_headers import HeaderCells, names_of_units
from covenant_rules.files.tabular.vocabulary import Vocabulary
from covenant_rules.formula.units_of_measure import is_unit_of_measure
from covenant_rules.text.memo import once_per_value
from covenant_rules.text.names import clean_name
from covenant_rules.text.stages import usual_stage

MAX_HEADER_ROWS = 4
SAMPLE_ROWS = 30  # under a header, to see what a column holds
_FIRST_COLUMNS = 6  # in which names are looked for under an unknown header
_FIGURE = re.compile(r"[+-]?[0-9][0-9.,/ -]*%?")


@frozen
class Header:
    """The header of a table.

    Attributes:
        rows: the rows that it takes.
        labels: by column, its texts from the top down.
        names: the column of the units, of the measures and of the tasks, as far as there are any.
        uses_ids: whether it is written as programs write it, with a column `unit`.
        unit_names: the labels that name units, although they are also the names of stages.
        stages: the cells in which such a label does name the stage.
    """

    rows: tuple[int, ...]
    labels: Mapping[int, tuple[str, ...]]
    names: Mapping[str, int]
    uses_ids: bool
    unit_names: frozenset[str] = frozenset()
    stages: HeaderCells = frozenset()


def is_figure(value: object) -> bool:
    """Say whether a cell holds a number or a date in digits, and no words."""
    return isinstance(value, CellNumber | Number) or bool(_FIGURE.fullmatch(cell_text(value)))


def header_at(grid: Grid, rows: Sequence[int], index: int, vocabulary: Vocabulary) -> Header | None:
    """Return the header that `rows[index]` is part of; None where no column under it holds names."""
    row = rows[index]
    texts = {column: cell_text(value) for column, value in enumerate(grid.values[row], 1)}
    sample = rows[index + 1 : index + 1 + SAMPLE_ROWS]
    if len(sample) > 1 and _may_be_subheader(grid, sample[0], texts):
        sample = sample[1:]
    names = _name_columns(grid, texts, sample, vocabulary)
    if not names:
        return None
    taken = [row]
    if row > 0:  # the header of a frame has one row
        for above in reversed(rows[max(0, index - 2) : index]):
            if above + 1 != taken[0] or not _groups_columns(grid, above, names, vocabulary):
                break
            taken.insert(0, above)
        for below in rows[index + 1 : index + MAX_HEADER_ROWS]:
            if not _continues_header(grid, below, row, names, vocabulary):
                break
            taken.append(below)
    labels = _labels(grid, taken)
    unit_names: frozenset[str] = frozenset()
    if UNIT not in names:
        unit_names = names_of_units(labels.values(), vocabulary, usual_stage)
    return Header(tuple(taken), labels, names, UNIT in texts.values(), unit_names)


def _may_be_subheader(grid: Grid, row: int, above: Mapping[int, str]) -> bool:
    """Say whether a row has no figure, and nothing under `Đơn vị` or left of it."""
    start = min(grid.filled_columns(row), default=0)
    lacks_unit = any(column_role(above.get(column, "")) == UNIT for column in range(1, start))
    return lacks_unit and not any(map(is_figure, grid.values[row]))


def _name_columns(
    grid: Grid, texts: Mapping[int, str], sample: Sequence[int], vocabulary: Vocabulary
) -> dict[str, int]:
    """Return the columns of names. Content decides: `Đơn vị` also heads units of measure."""
    exact = {
        text: column
        for column, text in reversed(list(texts.items()))
        if text in (UNIT, MEASURE, TASK)
    }
    if {UNIT, MEASURE} <= set(texts.values()) <= {*LONG_TABLE_COLUMNS, *OPTIONAL_COLUMNS}:
        return {UNIT: exact[UNIT], MEASURE: exact[MEASURE]}  # without indexing every title
    roles = {
        column: column_role(text)
        for column, text in texts.items()
        if text not in exact and vocabulary.measure(text) is None
    }

    def labelled(*wanted: str | None) -> list[int]:
        return [column for role in wanted for column in roles if roles[column] == role]

    def best(columns: Sequence[int], matches: Callable[[str], Sequence[str]]) -> int | None:
        scores = {
            column: sum(1 / len(ids) for row in sample if (ids := matches(grid.text(row, column))))
            for column in columns
        }
        return max(filter(scores.get, scores), key=scores.__getitem__, default=None)

    if UNIT not in exact:
        sample = [row for row in sample if not _lists_names(grid, row, vocabulary)]
    unlabelled = [
        column
        for column in labelled(ASIDE, TASK, None)
        if column <= _FIRST_COLUMNS
        and UNIT not in exact
        and not vocabulary.units(texts[column])
        and not any(grid.text(row, column).isdecimal() for row in sample[-2:])
    ]
    unit_columns = labelled(PERSON, UNIT)
    unit = exact.get(UNIT) or best([*unit_columns, *unlabelled], vocabulary.units)
    task = exact.get(TASK)
    if task is None and labelled(*TASK_NUMBERS) and vocabulary.covenant.tasks:
        task = next(iter(labelled(TASK, MEASURE)), None)
    others = [column for column in [*labelled(MEASURE), *unlabelled] if column != unit]
    measure = None if task else exact.get(MEASURE) or best(others, vocabulary.keys)
    beside = None
    if measure is None and not task:
        pairs = product(others, labelled(UNIT_OF_MEASURE, UNIT))
        measure, beside = _measures_with_units(grid, pairs, sample, vocabulary)
    if unit is None:
        named = [
            column
            for column in unit_columns
            if column != beside and not (measure and best([column], _as_unit_of_measure))
        ]
        # Where units come from the file, their names say more than their codes.
        unit = min(named, key=lambda column: texts[column].lower().startswith("mã"), default=None)
    columns = {UNIT: unit, MEASURE: measure, TASK: task}
    return {role: column for role, column in columns.items() if column is not None}


def _measures_with_units(
    grid: Grid, pairs: Iterable[tuple[int, int]], sample: Sequence[int], vocabulary: Vocabulary
) -> tuple[int, int] | tuple[None, None]:
    """Return the first of the *pairs* of columns that holds a measure's name and its unit, such as `ha`."""
    for names, units in pairs:
        for row in sample:
            if vocabulary.name_with_unit(grid.text(row, names), grid.text(row, units)):
                return names, units
    return None, None


def _lists_names(grid: Grid, row: int, vocabulary: Vocabulary) -> bool:
    """Say whether a row names several units or several measures, as only a header does."""
    values = grid.values[row][: 2 * _FIRST_COLUMNS]
    return _has_several_names(
        vocabulary, tuple(value for value in values if isinstance(value, str))
    )


@once_per_value
def _has_several_names(vocabulary: Vocabulary, values: tuple[str, ...]) -> bool:
    """Judge each row once: it lies under every candidate for a header above it."""
    texts = [cell_text(value) for value in values if value and not is_figure(value)]
    return any(
        len(set(filter(None, map(find, texts)))) > 1
        for find in (vocabulary.unit, vocabulary.measure)
    )


def _as_unit_of_measure(text: str) -> Sequence[str]:
    return [text] if is_unit_of_measure(text) else []


def _groups_columns(grid: Grid, row: int, names: Mapping[str, int], vocabulary: Vocabulary) -> bool:
    """Say whether a row above the header names the period, stage, unit or measure of columns."""
    columns = grid.filled_columns(row)
    if not columns or columns[0] <= max(names.values()):
        return False
    texts = (grid.text(row, column) for column in columns)
    return any(
        vocabulary.period(text)
        or usual_stage(text)
        or (len(columns) > 1 and names_other_figures(text, vocabulary.covenant.edition))
        or (UNIT not in names and vocabulary.unit(text))
        or (MEASURE not in names and vocabulary.measure(text))
        for text in texts
    )


def _continues_header(
    grid: Grid, row: int, top: int, names: Mapping[str, int], vocabulary: Vocabulary
) -> bool:
    first = min(names.values())
    if grid.anchors.get((row, first), (row, first))[0] <= top:
        return True
    if column_role(grid.text(row, first)) == UNIT_OF_MEASURE:
        return True
    columns = grid.filled_columns(row)
    if not columns or columns[0] <= max(names.values()):
        return False
    # Without merged cells, a second row shows by a gap above it, or holds units of measure.
    is_under_group = any(not grid.text(top, column) for column in columns)
    if is_under_group:
        return not any(grid.text(row, column).isdecimal() for column in columns)
    return any(
        is_unit_of_measure(grid.text(row, column).strip("()"))
        or vocabulary.name_with_unit(grid.text(top, column), grid.text(row, column))
        for column in columns
    )


def _labels(grid: Grid, rows: Sequence[int]) -> dict[int, tuple[str, ...]]:
    labels = {}
    left: list[str] = []
    for column in range(1, max(len(grid.values[row]) for row in rows) + 1):
        if grid.anchors.get((rows[-1], column), (0, column))[1] != column:
            continue  # the right half of a wide column
        texts = [clean_name(grid.merged_text(row, column)) for row in rows]
        # A CSV file has no merged cells: the title of a group stands above its first column only.
        gap = next((level for level, text in enumerate(texts) if text), 0)
        if any(left[gap:]):
            texts[:gap] = left[:gap]
        left = texts
        if any(texts):
            labels[column] = tuple(dict.fromkeys(filter(None, texts)))
    return labels
