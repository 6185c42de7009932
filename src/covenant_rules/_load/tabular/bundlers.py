"""Gather the rows of one unit in a long table into one `Bundle`: its figures, or the sums of its tasks.

This is a shortcut for large files. It works on whole slices of columns, and parses each distinct text once.
A cell that is not plain raises `NotPlainError`, and then the ordinary reader gets all rows of that unit.

A list of tasks comes to five `SUMS`: assigned, done, undone, good and timely. They are *packed* into one integer,
`SUM_BITS` bits for each and the first sum lowest, so that a task costs one addition. A task's *weight* is what it
adds to that integer.
"""

from __future__ import annotations

from array import array
from collections.abc import Callable, Iterable, Iterator, Sequence
from fractions import Fraction
from functools import partial
from itertools import repeat
from operator import call, itemgetter
from types import NoneType

from attrs import define, field

from covenant_rules._common.diagnostics import NumberError
from covenant_rules._common.memo import MemoizedFunction, once_per_value
from covenant_rules._engine.compiled.bloc import original_of
from covenant_rules._engine.compiled.covenant import Covenant
from covenant_rules._engine.compiled.switches import id_at_period
from covenant_rules._engine.formula.quantity import Quantity
from covenant_rules._engine.model.terms import TaskList
from covenant_rules._load.tabular.cells import MEASURE, NOTE, TASK, FigurePosition
from covenant_rules._load.tabular.csv_blocks import Columns
from covenant_rules._load.tabular.found_table import Table
from covenant_rules._load.tabular.grid import cell_text
from covenant_rules._load.tabular.labels import LIST, PERIOD, TASK_NUMBERS, is_total
from covenant_rules._load.tabular.row_facts import read_facts
from covenant_rules._load.tabular.task_lists import (
    COEFFICIENT,
    COUNT,
    SUMS,
    resolve_list_id,
    task_counts,
)
from covenant_rules._load.tabular.values import parse_value
from covenant_rules._load.tabular.vocabulary import Vocabulary

WEIGHT_SCALE = 10**6  # makes a whole number of a coefficient with up to six decimals
SUM_BITS = 128
# While each task adds less than this, no sum outgrows its bits, since no file has 2**32 rows.
_TOO_LARGE_ADDEND = 2 ** (SUM_BITS - 32)
_MAX_KEPT_NUMBERS = 2**15  # in each cache that outlives a file


class NotPlainError(Exception):
    """Some cell needs the ordinary reader."""


@define
class UnitRows:
    """What the rows of one unit at one stage have given so far.

    Attributes:
        lines: the line of each row in the file.
        values, notes: the figures and their notes, by key.
        sums: the packed sums of each list of tasks.
        first_lines: the line of the first task of each list in *sums*.
        tasks: a hash of each task, to notice one that stands twice.
    """

    lines: array[int] = field(factory=partial(array, "I"))
    is_plain: bool = True
    values: dict[str, Fraction] = field(factory=dict)
    notes: dict[str, str] = field(factory=dict)
    sums: dict[_List, int] = field(factory=dict)
    first_lines: array[int] = field(factory=partial(array, "I"))
    tasks: array[int] = field(factory=partial(array, "q"))


class FigureBundler:
    """Bundles rows that each hold one figure, such as `an-binh,ho_so,95`."""

    lists_tasks = False

    def __init__(self, table: Table, vocabulary: Vocabulary) -> None:
        roles = table.layout.roles
        (self.column,) = table.layout.figures
        self.list_columns: list[int] = []
        self._measure_column = roles[MEASURE]
        self._note_column = roles.get(NOTE)
        self._parsers = vocabulary.plain_parsers
        self._keys = {key: key for key in self._parsers}  # all units share one string
        self._notes = MemoizedFunction(_plain_note)

    def add(self, unit: UnitRows, columns: Columns, rows: slice, _line: int) -> None:
        """Add the figures and notes in neighbouring *rows* to *unit*.

        Any cell that needs a closer look raises `NotPlainError`.
        """
        try:
            # For speed, each operation maps over a slice of a whole column. Columns are numbered from 1, hence `- 1`.
            keys = list(map(self._keys.__getitem__, columns[self._measure_column - 1][rows]))
        except KeyError as error:  # a title, a special row or a typo instead of a key
            raise NotPlainError from error
        parsers = map(self._parsers.__getitem__, keys)
        numbers = list(map(call, parsers, columns[self.column - 1][rows]))
        # A parser gives None for a value that is not plain. Types compare faster than fractions.
        if NoneType in set(map(type, numbers)):
            raise NotPlainError
        unit.values.update(zip(keys, numbers, strict=True))  # type: ignore[arg-type]
        if self._note_column is not None:
            notes = map(self._notes.__getitem__, columns[self._note_column - 1][rows])
            filled_notes = filter(itemgetter(1), zip(keys, notes, strict=True))
            unit.notes.update(filled_notes)

    def finish(self, unit: UnitRows) -> Callable[[], Iterable[FigurePosition]]:
        """Check that *unit* gave each figure once, and return a function that yields where they stand."""
        if len(unit.values) < len(unit.lines):
            raise NotPlainError
        return partial(_positions, tuple(unit.values), unit.lines, self.column)


def _may_be_decimals(note: str) -> bool:
    """Say whether a note is only digits: `95,5` may have been split into the value 95 and the note 5."""
    return note.strip().isdigit()


def _plain_note(text: str) -> str:
    if _may_be_decimals(text):
        raise NotPlainError
    return cell_text(text)


def _positions(keys: Sequence[str], lines: Iterable[int], column: int) -> Iterator[FigurePosition]:
    return zip(keys, lines, repeat(column))


@define(eq=False)
class _List:
    """One list of tasks in one period.

    Attributes:
        keys: the key of each of its five sums.
        weights: gives the weight of a task from its five numbers as they are written.
        figures: for each sum, gives the figure from its unpacked integer.
    """

    keys: Sequence[str]
    weights: MemoizedFunction[tuple[str, ...], int]
    figures: Sequence[MemoizedFunction[int, Fraction]]


class TaskBundler:
    """Bundles rows that each hold one task, with its coefficient and its four counts.

    The same few texts fill most rows. So they are looked up in a `MemoizedFunction`: a dict that parses a new key,
    and raises `NotPlainError` if that is not plain.

    Attributes:
        column: the column of the task's name.
        list_columns: the columns of the list and the period, which are the same in all rows of one `add`.
    """

    lists_tasks = True

    def __init__(self, table: Table, vocabulary: Vocabulary) -> None:
        roles = table.layout.roles
        self.column = roles[TASK]
        self._table = table
        self._vocabulary = vocabulary
        self._list_roles = [role for role in (LIST, PERIOD) if role in roles]
        self.list_columns = [roles[role] for role in self._list_roles]
        self._number_columns = [roles[name] for name in TASK_NUMBERS]
        self._note_column = roles.get(NOTE)
        self._may_be_decimals_by_note = MemoizedFunction(_may_be_decimals)
        self._name_by_text = MemoizedFunction(_task_name)
        # A list may be spelt in several ways, which all lead to one entry under its id and period.
        self._list_by_texts: dict[tuple[str, ...], _List] = {}
        self._list_by_id_and_period: dict[tuple[str, str], _List] = {}

    def add(self, unit: UnitRows, columns: Columns, rows: slice, line: int) -> None:
        """Add the tasks in neighbouring *rows* of one list to the sums of *unit*; the first stands on *line*.

        For speed, each operation maps over a slice of a whole column. Columns are numbered from 1, hence `- 1`.
        """
        # All these rows name the same list and period, so the first speaks for them.
        list_and_period = tuple([columns[column - 1][rows.start] for column in self.list_columns])
        if list_and_period not in self._list_by_texts:
            self._list_by_texts[list_and_period] = self._list(list_and_period)
        task_list = self._list_by_texts[list_and_period]
        # Turn the five numbers of each task into the one integer that it adds to the list's sums.
        number_columns = [columns[column - 1][rows] for column in self._number_columns]
        weight_of = task_list.weights.__getitem__
        weights = list(map(weight_of, zip(*number_columns, strict=True)))
        # Keep a hash of each task, by which `finish` notices one that stands twice.
        name_of = self._name_by_text.__getitem__
        names = map(name_of, columns[self.column - 1][rows])
        unit.tasks.extend(map(hash, zip(repeat(task_list), names, weights)))
        if self._note_column is not None:  # the notes of tasks are checked, but not kept
            notes = columns[self._note_column - 1][rows]
            if any(map(self._may_be_decimals_by_note.__getitem__, notes)):
                raise NotPlainError
        # Diagnostics about a sum point at the first task of its list.
        if task_list not in unit.sums:
            unit.first_lines.append(line)
        unit.sums[task_list] = sum(weights, unit.sums.get(task_list, 0))

    def finish(self, unit: UnitRows) -> Callable[[], Iterable[FigurePosition]]:
        """Unpack the sums of *unit* into its values, and return a function that yields where they stand."""
        if len(set(unit.tasks)) < len(unit.tasks):  # equal hashes: a task may stand twice
            raise NotPlainError
        # One integer holds the five sums of a list. Take the lowest one, and shift the next into its place.
        lowest_sum_mask = 2**SUM_BITS - 1
        for task_list, packed_sums in unit.sums.items():
            remaining = packed_sums
            for key, figure_by_sum in zip(task_list.keys, task_list.figures, strict=True):
                unit.values[key] = figure_by_sum[remaining & lowest_sum_mask]
                remaining >>= SUM_BITS
        return partial(_positions_of_sums, tuple(unit.values), unit.first_lines, self.column)

    def _list(self, texts: tuple[str, ...]) -> _List:
        """Return the list that a row names by its *texts* in the columns of the list and the period."""
        written = dict(zip(self._list_roles, texts, strict=True))
        lists = self._vocabulary.covenant.tasks
        name = resolve_list_id(cell_text(written.get(LIST, "")), lists)
        # Resolve just the period. The ordinary reader reports a bad one, so the problem and its row do not matter here.
        period_cell: dict[str, object] = {PERIOD: written[PERIOD]} if PERIOD in written else {}
        any_row = self._table.header_end
        facts = read_facts(self._table, any_row, period_cell, self._vocabulary, problems=[])
        if name is None or facts is None:  # an unknown list or period
            raise NotPlainError
        period = facts.period
        if (name, period) not in self._list_by_id_and_period:
            self._list_by_id_and_period[name, period] = self._new_list(name, period, lists[name])
        return self._list_by_id_and_period[name, period]

    def _new_list(self, name: str, period: str, rules: TaskList) -> _List:
        """Return the list *name* in a *period*, sharing what other periods and files have parsed already."""
        keys = [id_at_period(f"{name}.{sum_name}", period or None) for sum_name in SUMS]
        measures = self._vocabulary.measures
        # The covenant does not ask for these sums, as when the period is left out; the ordinary reader says so.
        if not all(key in measures for key in keys):
            raise NotPlainError
        # To keep the sums whole, a task counts for so many parts that a fault takes a whole number of them.
        # If a fault takes 12.5 %, which is 25/2, then a task has 200 parts and the fault takes 25.
        parts_of_task = 100 * rules.each_fault.denominator
        scale = WEIGHT_SCALE * parts_of_task  # coefficients are scaled too
        covenant = original_of(self._vocabulary.covenant)
        figures = [_figures_by_sum(covenant, measures[key].quantity, scale) for key in keys]
        return _List(keys, _weights_by_numbers(covenant, name), figures)


# All files under one covenant's text share these two caches, so their results must depend on nothing in a file
# but the key. A replay compiles its own covenant, and so shares neither.


@once_per_value
def _figures_by_sum(
    _covenant: Covenant, quantity: Quantity, scale: int
) -> MemoizedFunction[int, Fraction]:
    return MemoizedFunction(partial(_figure, quantity, scale), _MAX_KEPT_NUMBERS)


@once_per_value
def _weights_by_numbers(covenant: Covenant, list_id: str) -> MemoizedFunction[tuple[str, ...], int]:
    """Return the weight of a task in a list, by its coefficient and its four counts as they are written."""
    rules = covenant.tasks[list_id]
    parse_coefficient = partial(_whole_number, COEFFICIENT, WEIGHT_SCALE)
    coefficient_by_text = MemoizedFunction(parse_coefficient, _MAX_KEPT_NUMBERS)
    count_by_text = MemoizedFunction(partial(_whole_number, COUNT, 1), _MAX_KEPT_NUMBERS)

    def weight(numbers: tuple[str, ...]) -> int:
        coefficient_text, *count_texts = numbers
        counts = task_counts(*map(count_by_text.__getitem__, count_texts), rules=rules)
        coefficient = coefficient_by_text[coefficient_text]
        if coefficient * max(counts) >= _TOO_LARGE_ADDEND:  # a sum might overflow into the next
            raise NotPlainError
        packed = 0
        for count in reversed(counts):
            packed = (packed << SUM_BITS) | (coefficient * count)
        return packed

    return MemoizedFunction(weight, _MAX_KEPT_NUMBERS)


def _task_name(text: str) -> str:
    name = cell_text(text)
    if is_total(name):
        raise NotPlainError
    return name


def _whole_number(quantity: Quantity, scale: int, text: str) -> int:
    """Return the number in *text* times *scale*; it is plain only if that is a whole number."""
    if not cell_text(text):
        raise NotPlainError
    try:
        number = parse_value(text, quantity) * scale
    except NumberError as error:
        raise NotPlainError from error
    if number.denominator != 1:
        raise NotPlainError
    return number.numerator


def _figure(quantity: Quantity, scale: int, total: int) -> Fraction:
    figure = Fraction(total, scale)
    try:
        quantity.check(figure)
    except NumberError as error:
        raise NotPlainError from error
    return figure


def _positions_of_sums(
    keys: Sequence[str], lines: Sequence[int], column: int
) -> Iterator[FigurePosition]:
    """Return the position of each sum, which is the first task of its list; *lines* has one for each list."""
    return _positions(keys, (line for line in lines for _ in SUMS), column)
