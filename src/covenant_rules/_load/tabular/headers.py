"""Find the header of a table: the rows that it takes, and the columns that name units, measures and tasks.

A label announces a role: `Đơn vị` the units, `Chỉ tiêu` the measures, `ĐVT` the unit of measure.
The *sample* is the first rows under a header. A *group* is a label above several columns, such as `Quý I` above
`Kế hoạch` (plan) and `Thực hiện` (result).
"""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping, Sequence
from itertools import product
from numbers import Number

from attrs import frozen

from covenant_rules._common.memo import once_per_value
from covenant_rules._common.names import clean_name
from covenant_rules._common.stages import usual_stage
from covenant_rules._engine.formula.units_of_measure import is_unit_of_measure
from covenant_rules._load.tabular.cells import (
    LONG_TABLE_COLUMNS,
    MEASURE,
    OPTIONAL_COLUMNS,
    TASK,
    UNIT,
)
from covenant_rules._load.tabular.grid import CellNumber, Grid, cell_text
from covenant_rules._load.tabular.identity import name_column
from covenant_rules._load.tabular.labels import (
    ASIDE,
    PERSON,
    TASK_NUMBERS,
    UNIT_OF_MEASURE,
    column_role,
    names_other_figures,
)
from covenant_rules._load.tabular.unit_headers import HeaderCells, names_of_units
from covenant_rules._load.tabular.vocabulary import Vocabulary

MAX_HEADER_ROWS = 4
SAMPLE_ROWS = 30  # under a header, to see what a column holds
_FIRST_COLUMNS = 6  # in which names are looked for under an unknown header
_FIGURE = re.compile(r"[+-]?[0-9][0-9.,/ -]*%?")  # `1.200`, `95,5%`, `25/03/2026`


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
    # The rows below show what each column holds. A second row of the header would mislead, and is left out.
    sample = rows[index + 1 : index + 1 + SAMPLE_ROWS]
    if len(sample) > 1 and _may_be_subheader(grid, sample[0], texts):
        sample = sample[1:]
    names = _name_columns(grid, texts, sample, vocabulary)
    if not names:
        return None
    header_rows = _header_rows(grid, rows, index, names, vocabulary)
    labels = _labels(grid, header_rows)
    unit_names: frozenset[str] = frozenset()
    if UNIT not in names:  # the units may stand side by side in the header
        unit_names = names_of_units(labels.values(), vocabulary, usual_stage)
    # The exact header `unit` marks a program's table.
    uses_ids = UNIT in texts.values()
    return Header(tuple(header_rows), labels, names, uses_ids, unit_names)


def _header_rows(
    grid: Grid, rows: Sequence[int], index: int, names: Mapping[str, int], vocabulary: Vocabulary
) -> list[int]:
    """Return `rows[index]` with up to two rows of groups right above it, and the rows that continue it below."""
    row = rows[index]
    header_rows = [row]
    if row <= 0:  # the header of a frame is row 0 alone
        return header_rows
    for above in reversed(rows[max(0, index - 2) : index]):
        is_adjacent = above + 1 == header_rows[0]
        if not is_adjacent or not _groups_columns(grid, above, names, vocabulary):
            break
        header_rows.insert(0, above)
    for below in rows[index + 1 : index + MAX_HEADER_ROWS]:
        if not _continues_header(grid, below, row, names, vocabulary):
            break
        header_rows.append(below)
    return header_rows


def _may_be_subheader(grid: Grid, row: int, above: Mapping[int, str]) -> bool:
    """Say whether a row may be the second row of a header, such as `Kế hoạch | Thực hiện` under `Quý I`.

    Such a row has no figure, and leaves the column of the units blank.
    """
    start = min(grid.filled_columns(row), default=0)
    lacks_unit = any(column_role(above.get(column, "")) == UNIT for column in range(1, start))
    return lacks_unit and not any(map(is_figure, grid.values[row]))


def _name_columns(
    grid: Grid, texts: Mapping[int, str], sample: Sequence[int], vocabulary: Vocabulary
) -> dict[str, int]:
    """Return the columns of names by role, under a row with these *texts* by column.

    A program's header `unit`, `measure` or `task` decides at once. Under an office's labels the sample decides,
    since `Đơn vị` (unit) also heads units of measure, and a column of names may have any label.
    """
    exact = _exact_columns(texts)
    allowed_in_long_table = {*LONG_TABLE_COLUMNS, *OPTIONAL_COLUMNS}
    if {UNIT, MEASURE} <= set(texts.values()) <= allowed_in_long_table:
        # A shortcut for `unit,measure,value`, which needs no index of the measures' titles.
        return {UNIT: exact[UNIT], MEASURE: exact[MEASURE]}
    search = _ColumnSearch(grid, texts, sample, vocabulary)
    registered_units = exact.get(UNIT) or search.registered_units()
    tasks = exact.get(TASK) or search.tasks()
    measures = units_of_measure = None
    if tasks is None:  # a list of tasks has no measures
        measures = exact.get(MEASURE) or search.measures(other_than=registered_units)
        if measures is None:
            measures, units_of_measure = search.split_measures(other_than=registered_units)
    units = registered_units or search.units_by_label(
        other_than=units_of_measure, has_measures=measures is not None
    )
    columns = {UNIT: units, MEASURE: measures, TASK: tasks}
    return {role: column for role, column in columns.items() if column is not None}


def _exact_columns(texts: Mapping[int, str]) -> dict[str, int]:
    """Return the first column under each of a program's headers `unit`, `measure` and `task`."""
    return {  # reversed, so that the first of two equal headers wins
        text: column
        for column, text in reversed(list(texts.items()))
        if text in (UNIT, MEASURE, TASK)
    }


class _ColumnSearch:
    """Looks for the columns of names under a row with these *texts*. Each search gives None if it finds none."""

    def __init__(
        self, grid: Grid, texts: Mapping[int, str], sample: Sequence[int], vocabulary: Vocabulary
    ) -> None:
        self._grid = grid
        self._texts = texts
        self._sample = sample
        self._vocabulary = vocabulary
        # The ids `unit`, `measure` and `task` need no search, and a measure's title heads figures.
        self._role_by_column = {
            column: column_role(text)
            for column, text in texts.items()
            if text not in (UNIT, MEASURE, TASK) and vocabulary.key_for(text) is None
        }
        self._unannounced: list[int] = []
        is_programs_table = UNIT in texts.values()  # a column is headed by the id `unit`
        if not is_programs_table:
            self._sample = [row for row in sample if not _is_like_header(grid, row, vocabulary)]
            # An office may put names under a label that does not announce them: one that is usually set aside,
            # such as `Mã` (code), that of the tasks, or an unknown one, whose role is None.
            other_columns = self._labelled(ASIDE, TASK, None)
            self._unannounced = list(filter(self._may_hold_names, other_columns))

    def registered_units(self) -> int | None:
        """Return the column with the most names of registered units."""
        columns = [*self._labelled(PERSON, UNIT), *self._unannounced]
        return self._with_most_names(columns, self._vocabulary.units)

    def units_by_label(self, *, other_than: int | None, has_measures: bool) -> int | None:
        """Return the column of units or people by its label alone, for a table that names no registered unit."""
        columns = [column for column in self._labelled(PERSON, UNIT) if column != other_than]
        if has_measures:
            # A `Đơn vị` (unit) whose cells are units of measure, such as `%` or `ha`, names nobody.
            columns = [column for column in columns if not self._has_unit_of_measure(column)]
        return name_column({column: self._texts[column] for column in columns})

    def tasks(self) -> int | None:
        """Return the column of tasks, if labels such as `Hệ số` (coefficient) show that the table lists some."""
        if self._labelled(*TASK_NUMBERS) and self._vocabulary.covenant.tasks:
            return next(iter(self._labelled(TASK, MEASURE)), None)
        return None

    def measures(self, *, other_than: int | None) -> int | None:
        """Return the column with the most titles of measures."""
        columns = self._possible_measures(other_than)
        return self._with_most_names(columns, self._vocabulary.candidate_keys)

    def split_measures(self, *, other_than: int | None) -> tuple[int, int] | tuple[None, None]:
        """Return the first two columns whose cells name a measure only together: `Diện tích` (area) and `ha`."""
        text = self._grid.text
        pairs = product(self._possible_measures(other_than), self._labelled(UNIT_OF_MEASURE, UNIT))
        for names, units in pairs:
            for row in self._sample:
                if self._vocabulary.name_with_unit(text(row, names), text(row, units)):
                    return names, units
        return None, None

    def _possible_measures(self, other_than: int | None) -> list[int]:
        columns = [*self._labelled(MEASURE), *self._unannounced]
        return [column for column in columns if column != other_than]

    def _labelled(self, *roles: str | None) -> list[int]:
        """Return the columns whose labels announce one of *roles*, in the order of these."""
        role_of = self._role_by_column
        return [column for role in roles for column in role_of if role_of[column] == role]

    def _may_hold_names(self, column: int) -> bool:
        """Say whether a column stands on the left, is headed by no unit, and ends the sample in no whole number."""
        return (
            column <= _FIRST_COLUMNS
            and not self._vocabulary.units(self._texts[column])
            and not any(self._grid.text(row, column).isdecimal() for row in self._sample[-2:])
        )

    def _has_unit_of_measure(self, column: int) -> bool:
        return any(is_unit_of_measure(self._grid.text(row, column)) for row in self._sample)

    def _with_most_names(
        self, columns: Sequence[int], meanings_of: Callable[[str], Sequence[str]]
    ) -> int | None:
        """Return the one of *columns* with the most known names in the sample; one with two meanings counts half."""
        scores = {}
        for column in columns:
            meanings = (meanings_of(self._grid.text(row, column)) for row in self._sample)
            if score := sum(1 / len(ids) for ids in meanings if ids):
                scores[column] = score
        return max(scores, key=scores.__getitem__, default=None)


def _is_like_header(grid: Grid, row: int, vocabulary: Vocabulary) -> bool:
    """Say whether a row names several units or several measures, as only a header does."""
    values = grid.values[row][: 2 * _FIRST_COLUMNS]
    return _has_several_names(
        vocabulary, tuple(value for value in values if isinstance(value, str))
    )


@once_per_value
def _has_several_names(vocabulary: Vocabulary, values: tuple[str, ...]) -> bool:
    """Say whether *values* name two units or two measures. It is cached, since each row above may be a header."""
    texts = [cell_text(value) for value in values if value and not is_figure(value)]
    return any(
        len(set(filter(None, map(find, texts)))) > 1
        for find in (vocabulary.unit, vocabulary.key_for)
    )


def _begins_right_of_names(filled_columns: Sequence[int], names: Mapping[str, int]) -> bool:
    return bool(filled_columns) and filled_columns[0] > max(names.values())


def _groups_columns(grid: Grid, row: int, names: Mapping[str, int], vocabulary: Vocabulary) -> bool:
    """Say whether a row above the header holds groups, and so is part of the header and no title.

    It does if it begins right of the columns of names, and names a period, stage, plan, unit or measure.
    A unit or measure counts only if these have no column of names.
    """
    columns = grid.filled_columns(row)
    if not _begins_right_of_names(columns, names):
        return False
    texts = (grid.text(row, column) for column in columns)
    return any(
        vocabulary.period(text)
        or usual_stage(text)
        or (len(columns) > 1 and names_other_figures(text, vocabulary.covenant.edition))
        or (UNIT not in names and vocabulary.unit(text))
        or (MEASURE not in names and vocabulary.key_for(text))
        for text in texts
    )


def _continues_header(
    grid: Grid, row: int, top: int, names: Mapping[str, int], vocabulary: Vocabulary
) -> bool:
    """Say whether a *row* under the header's row *top* still belongs to the header, as the second does here.

    Đơn vị  | Quý I    |           | Diện tích
            | Kế hoạch | Thực hiện | ha
    """
    first_column = min(names.values())
    merged_from_row, _ = grid.merged_area_corners.get((row, first_column), (row, first_column))
    if merged_from_row <= top:  # the label of the names is merged down into this row
        return True
    if column_role(grid.text(row, first_column)) == UNIT_OF_MEASURE:  # a row `ĐVT | % | ha`
        return True
    columns = grid.filled_columns(row)
    if not _begins_right_of_names(columns, names):
        return False  # a name or a serial number begins a report
    # A cell under a blank, as `Thực hiện` is, belongs to the group on its left. But a whole number is a figure.
    has_cell_under_blank = any(not grid.text(top, column) for column in columns)
    if has_cell_under_blank:
        return not any(grid.text(row, column).isdecimal() for column in columns)
    # Otherwise some cell must be a unit of measure: a known one, or one that completes the measure's title above it.
    return any(
        is_unit_of_measure(grid.text(row, column).strip("()"))
        or vocabulary.name_with_unit(grid.text(top, column), grid.text(row, column)) is not None
        for column in columns
    )


def _labels(grid: Grid, rows: Sequence[int]) -> dict[int, tuple[str, ...]]:
    """Return the distinct labels of each column in the header's *rows*, from the top.

    A CSV file has no merged cells, so a group stands above its first column only. The third column of this header
    takes `Quý I` from its left, and has the labels `("Quý I", "Thực hiện")`.

    Đơn vị  | Quý I    |
            | Kế hoạch | Thực hiện
    """
    labels = {}
    texts_to_left: list[str] = []
    for column in range(1, max(len(grid.values[row]) for row in rows) + 1):
        lowest_cell = (rows[-1], column)
        _, merged_from_column = grid.merged_area_corners.get(lowest_cell, lowest_cell)
        if merged_from_column != column:
            continue  # the right half of a wide column
        texts = [clean_name(grid.merged_text(row, column)) for row in rows]
        blanks_on_top = next((depth for depth, text in enumerate(texts) if text), 0)
        # A group has further labels under it, as `Quý I` has and `Đơn vị` has not.
        has_group_to_left = any(texts_to_left[blanks_on_top:])
        if has_group_to_left:
            texts = texts_to_left[:blanks_on_top] + texts[blanks_on_top:]
        texts_to_left = texts
        if any(texts):
            labels[column] = tuple(dict.fromkeys(filter(None, texts)))
    return labels
