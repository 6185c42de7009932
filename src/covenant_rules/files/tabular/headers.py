"""Find the header of a table: the rows that it takes, and the columns that name units, measures and tasks.

A *label* is a text in the header. Its *role* is what it announces: `Đơn vị` the units, `Chỉ tiêu` the measures,
`ĐVT` the unit of measure. A *column of names* holds units, measures or tasks; `names` gives its number by role.
The *sample* is the first rows under a header. A *group* is a label above several columns, such as `Quý I` above
`Kế hoạch` (plan) and `Thực hiện` (result).
"""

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
    # What each other label announces, or None. A column that is headed by a measure holds figures, and no names.
    roles = {
        column: column_role(text)
        for column, text in texts.items()
        if text not in exact and vocabulary.key_for(text) is None
    }

    def labelled(*wanted: str | None) -> list[int]:
        return [column for role in wanted for column in roles if roles[column] == role]

    # In an office's table, names may also stand under a label that does not announce them.
    unlabelled = []
    if UNIT not in exact:
        sample = [row for row in sample if not _lists_names(grid, row, vocabulary)]
        other_columns = labelled(ASIDE, TASK, None)
        unlabelled = _may_hold_names(grid, other_columns, texts, sample, vocabulary)

    # The units are in the column with the most registered names.
    unit_columns = labelled(PERSON, UNIT)
    unit = exact.get(UNIT) or _best_column(
        grid, [*unit_columns, *unlabelled], sample, vocabulary.units
    )

    task = exact.get(TASK)
    # Labels such as `Hệ số` (coefficient) and `Được giao` (assigned) show a list of tasks.
    if task is None and labelled(*TASK_NUMBERS) and vocabulary.covenant.tasks:
        task = next(iter(labelled(TASK, MEASURE)), None)

    # The measures are in the column with the most known titles. A list of tasks has none.
    measure = None
    unit_of_measure = None
    if not task:
        candidates = [column for column in [*labelled(MEASURE), *unlabelled] if column != unit]
        measure = exact.get(MEASURE) or _best_column(
            grid, candidates, sample, vocabulary.candidate_keys
        )
        if measure is None:
            # A title may be split over two columns, as `Diện tích` (area) and `ha`.
            pairs = product(candidates, labelled(UNIT_OF_MEASURE, UNIT))
            measure, unit_of_measure = _measures_with_units(grid, pairs, sample, vocabulary)

    if unit is None:  # no column holds a registered unit, so the label decides
        candidates = [column for column in unit_columns if column != unit_of_measure]
        unit = _unit_column_by_label(grid, candidates, texts, sample, has_measures=bool(measure))
    columns = {UNIT: unit, MEASURE: measure, TASK: task}
    return {role: column for role, column in columns.items() if column is not None}


def _exact_columns(texts: Mapping[int, str]) -> dict[str, int]:
    """Return the first column under each of a program's headers `unit`, `measure` and `task`."""
    return {  # reversed, so that the first of two equal headers wins
        text: column
        for column, text in reversed(list(texts.items()))
        if text in (UNIT, MEASURE, TASK)
    }


def _unit_column_by_label(
    grid: Grid,
    columns: Sequence[int],
    texts: Mapping[int, str],
    sample: Sequence[int],
    *,
    has_measures: bool,
) -> int | None:
    """Return which of the *columns*, whose labels all announce units or people, holds their names; None if none."""
    if has_measures:
        # A `Đơn vị` (unit) whose cells are units of measure, such as `%` or `ha`, names nobody.
        columns = [
            column
            for column in columns
            if not _best_column(grid, [column], sample, _as_unit_of_measure)
        ]
    # The units' names say more than their codes, which stand under `Mã đơn vị`.
    return min(columns, key=lambda column: texts[column].lower().startswith("mã"), default=None)


def _may_hold_names(
    grid: Grid,
    columns: Sequence[int],
    texts: Mapping[int, str],
    sample: Sequence[int],
    vocabulary: Vocabulary,
) -> list[int]:
    """Return those *columns* that may hold names although their labels do not say so.

    Such a column stands on the left, is not headed by a unit, and has no whole number at the end of the sample.
    """
    return [
        column
        for column in columns
        if column <= _FIRST_COLUMNS
        and not vocabulary.units(texts[column])
        and not any(grid.text(row, column).isdecimal() for row in sample[-2:])
    ]


def _best_column(
    grid: Grid,
    columns: Sequence[int],
    sample: Sequence[int],
    meanings_of: Callable[[str], Sequence[str]],
) -> int | None:
    """Return the one of *columns* with the most known names in the sample; None if none has any.

    A name with two meanings counts half.
    """
    scores = {}
    for column in columns:
        meanings = (meanings_of(grid.text(row, column)) for row in sample)
        if score := sum(1 / len(ids) for ids in meanings if ids):
            scores[column] = score
    return max(scores, key=scores.__getitem__, default=None)


def _measures_with_units(
    grid: Grid, pairs: Iterable[tuple[int, int]], sample: Sequence[int], vocabulary: Vocabulary
) -> tuple[int, int] | tuple[None, None]:
    """Return the first of the *pairs* of columns whose cells name a measure only together: `Diện tích` and `ha`."""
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
    """Say whether *values* name two units or two measures. It is cached, since each row above may be a header."""
    texts = [cell_text(value) for value in values if value and not is_figure(value)]
    return any(
        len(set(filter(None, map(find, texts)))) > 1
        for find in (vocabulary.unit, vocabulary.key_for)
    )


def _as_unit_of_measure(text: str) -> Sequence[str]:
    return [text] if is_unit_of_measure(text) else []


def _groups_columns(grid: Grid, row: int, names: Mapping[str, int], vocabulary: Vocabulary) -> bool:
    """Say whether a row above the header holds groups, and so is part of the header and no title.

    It does if it begins right of the columns of names, and names a period, stage, plan, unit or measure.
    A unit or measure counts only if these have no column of names.
    """
    columns = grid.filled_columns(row)
    if not columns or columns[0] <= max(names.values()):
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
    """Say whether a *row* under the header's row *top* still belongs to the header."""
    name_column = min(names.values())
    merged_from_row, _ = grid.merged_area_corners.get((row, name_column), (row, name_column))
    if merged_from_row <= top:  # the label of the names is merged down into this row
        return True
    if column_role(grid.text(row, name_column)) == UNIT_OF_MEASURE:  # a row `ĐVT | % | ha`
        return True
    columns = grid.filled_columns(row)
    if not columns or columns[0] <= max(names.values()):
        return False  # a name or a serial number begins a report
    # A blank above one of its cells is the rest of a group such as `Quý I`. But a whole number is a figure.
    is_under_group = any(not grid.text(top, column) for column in columns)
    if is_under_group:
        return not any(grid.text(row, column).isdecimal() for column in columns)
    # Otherwise it continues the header only if it gives the units of measure, as `(%)` or `ha`.
    return any(
        is_unit_of_measure(grid.text(row, column).strip("()"))
        or vocabulary.name_with_unit(grid.text(top, column), grid.text(row, column))
        for column in columns
    )


def _labels(grid: Grid, rows: Sequence[int]) -> dict[int, tuple[str, ...]]:
    """Return the distinct labels of each column in the header's *rows*, from the top: `("Quý I", "Thực hiện")`."""
    labels = {}
    texts_to_left: list[str] = []
    for column in range(1, max(len(grid.values[row]) for row in rows) + 1):
        _, merged_from_column = grid.merged_area_corners.get((rows[-1], column), (0, column))
        if merged_from_column != column:
            continue  # the right half of a wide column
        texts = [clean_name(grid.merged_text(row, column)) for row in rows]
        # A CSV file has no merged cells, so a group stands above its first column only.
        # The blank cells at the top of a column therefore take the texts to their left.
        blank_count = next((level for level, text in enumerate(texts) if text), 0)
        if any(texts_to_left[blank_count:]):
            texts[:blank_count] = texts_to_left[:blank_count]
        texts_to_left = texts
        if any(texts):
            labels[column] = tuple(dict.fromkeys(filter(None, texts)))
    return labels
