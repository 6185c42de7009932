"""The rows of one unit, read a column at a time into one `Bundle`: its figures, or the sums of its tasks.

Only what is plain is taken here. Anything else raises `NotPlainError`, and the ordinary reader gets the unit's rows.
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

from covenant_rules.compiled.switches import id_at_period
from covenant_rules.files.tabular.cells import MEASURE, NOTE, TASK, FigurePosition
from covenant_rules.files.tabular.csv_blocks import Columns
from covenant_rules.files.tabular.grid import cell_text
from covenant_rules.files.tabular.labels import LIST, PERIOD, TASK_NUMBERS, is_total
from covenant_rules.files.tabular.row_facts import read_facts
from covenant_rules.files.tabular.tables import Table
from covenant_rules.files.tabular.task_lists import (
    COEFFICIENT,
    COUNT,
    SUMS,
    resolve_list_id,
    task_counts,
)
from covenant_rules.files.tabular.values import parse_value
from covenant_rules.files.tabular.vocabulary import Vocabulary
from covenant_rules.formula.quantity import Quantity
from covenant_rules.model.terms import TaskList
from covenant_rules.text.diagnostics import NumberError
from covenant_rules.text.memo import MemoizedFunction

WEIGHT_SCALE = 10**6  # of coefficients
# The five sums of a list are parts of one integer, so that a task costs one addition.
SUM_BITS = 128


class NotPlainError(Exception):
    """Some cell needs the ordinary reader."""


@define
class UnitRows:
    """What the rows of one unit at one stage have given so far."""

    lines: array[int] = field(factory=partial(array, "I"))
    is_plain: bool = True
    values: dict[str, Fraction] = field(factory=dict)
    notes: dict[str, str] = field(factory=dict)
    sums: dict[_List, int] = field(factory=dict)
    first_lines: array[int] = field(factory=partial(array, "I"))  # of each list in *sums*
    tasks: array[int] = field(factory=partial(array, "q"))  # a hash of each


class FigureBundler:
    """Takes rows with a measure and its value."""

    lists_tasks = False

    def __init__(self, table: Table, vocabulary: Vocabulary) -> None:
        roles = table.layout.roles
        (self.column,) = table.layout.figures
        self.run_columns: list[int] = []
        self._measure_column = roles[MEASURE]
        self._note_column = roles.get(NOTE)
        self._parsers = vocabulary.plain_parsers
        self._keys = {key: key for key in self._parsers}  # all units share one string
        self._notes = MemoizedFunction(_plain_note)

    def add(self, unit: UnitRows, columns: Columns, rows: slice, _line: int) -> None:
        """Take neighbouring *rows* of *unit*."""
        try:
            keys = list(map(self._keys.__getitem__, columns[self._measure_column - 1][rows]))
        except KeyError as error:
            raise NotPlainError from error
        parsers = map(self._parsers.__getitem__, keys)
        numbers = list(map(call, parsers, columns[self.column - 1][rows]))
        if NoneType in set(map(type, numbers)):
            raise NotPlainError
        unit.values.update(zip(keys, numbers, strict=True))  # type: ignore[arg-type]
        if self._note_column is not None:
            notes = map(self._notes.__getitem__, columns[self._note_column - 1][rows])
            unit.notes.update(filter(itemgetter(1), zip(keys, notes, strict=True)))

    def finish(self, unit: UnitRows) -> Callable[[], Iterable[FigurePosition]]:
        """Complete the values of *unit*, and return what gives their positions."""
        if len(unit.values) < len(unit.lines):  # a figure stands twice
            raise NotPlainError
        return partial(_positions, tuple(unit.values), unit.lines, self.column)


def _plain_note(text: str) -> str:
    if text.strip().isdigit():  # a decimal comma may have parted a number
        raise NotPlainError
    return cell_text(text)


def _positions(keys: Sequence[str], lines: Iterable[int], column: int) -> Iterator[FigurePosition]:
    return zip(keys, lines, repeat(column))


@define(eq=False)
class _List:
    """One list in one period: the keys of its sums, what a task adds to them, and what makes a figure of each."""

    keys: Sequence[str]
    weights: MemoizedFunction[tuple[str, ...], int]
    figures: Sequence[MemoizedFunction[int, Fraction]]


class TaskBundler:
    """Takes rows that are tasks."""

    lists_tasks = True

    def __init__(self, table: Table, vocabulary: Vocabulary) -> None:
        roles = table.layout.roles
        self.column = roles[TASK]
        self._table = table
        self._vocabulary = vocabulary
        self._list_roles = [role for role in (LIST, PERIOD) if role in roles]
        self.run_columns = [roles[role] for role in self._list_roles]
        self._numbers = itemgetter(*(roles[name] - 1 for name in TASK_NUMBERS))
        self._note_column = roles.get(NOTE)
        self._notes = MemoizedFunction(_plain_note)
        self._names = MemoizedFunction(_task_name)
        self._coefficients = MemoizedFunction(partial(_whole_number, COEFFICIENT, WEIGHT_SCALE))
        self._counts = MemoizedFunction(partial(_whole_number, COUNT, 1))
        self._lists_as_written = MemoizedFunction(self._list)
        self._lists: dict[tuple[str, str], _List] = {}
        self._weights: dict[str, MemoizedFunction[tuple[str, ...], int]] = {}
        self._figures: dict[tuple[Quantity, int], MemoizedFunction[int, Fraction]] = {}

    def add(self, unit: UnitRows, columns: Columns, rows: slice, line: int) -> None:
        """Take neighbouring *rows* of one list of *unit*, the first of which stands on *line*."""
        written = tuple([columns[column - 1][rows.start] for column in self.run_columns])
        own = self._lists_as_written[written]
        numbers = zip(*map(itemgetter(rows), self._numbers(columns)), strict=True)
        weights = list(map(own.weights.__getitem__, numbers))
        names = map(self._names.__getitem__, columns[self.column - 1][rows])
        unit.tasks.extend(map(hash, zip(repeat(own), names, weights)))
        if self._note_column is not None:
            set(map(self._notes.__getitem__, columns[self._note_column - 1][rows]))
        if own not in unit.sums:
            unit.first_lines.append(line)
        unit.sums[own] = sum(weights, unit.sums.get(own, 0))

    def finish(self, unit: UnitRows) -> Callable[[], Iterable[FigurePosition]]:
        """Complete the values of *unit*, and return what gives their positions."""
        if len(set(unit.tasks)) < len(unit.tasks):  # a task may stand twice
            raise NotPlainError
        mask = 2**SUM_BITS - 1
        for own, sums in unit.sums.items():
            rest = sums
            for key, figures in zip(own.keys, own.figures, strict=True):
                unit.values[key] = figures[rest & mask]
                rest >>= SUM_BITS
        return partial(_positions_of_sums, tuple(unit.values), unit.first_lines, self.column)

    def _list(self, texts: tuple[str, ...]) -> _List:
        written: dict[str, object] = dict(zip(self._list_roles, texts, strict=True))
        lists = self._vocabulary.covenant.tasks
        name = resolve_list_id(cell_text(written.pop(LIST, "")), lists)
        facts = read_facts(self._table, self._table.header_end, written, self._vocabulary, [])
        if name is None or facts is None:
            raise NotPlainError
        if (name, facts.period) not in self._lists:
            self._lists[name, facts.period] = self._new_list(name, facts.period, lists[name])
        return self._lists[name, facts.period]

    def _new_list(self, name: str, period: str, rules: TaskList) -> _List:
        keys = [id_at_period(f"{name}.{part}", period or None) for part in SUMS]
        measures = self._vocabulary.measures
        if not all(key in measures for key in keys):
            raise NotPlainError
        scale = WEIGHT_SCALE * 100 * rules.each_fault.denominator
        figures = []
        for key in keys:
            quantity = measures[key].quantity
            fresh = MemoizedFunction(partial(_figure, quantity, scale))
            figures.append(self._figures.setdefault((quantity, scale), fresh))
        weights = self._weights.setdefault(name, MemoizedFunction(partial(self._weight, rules)))
        return _List(keys, weights, figures)

    def _weight(self, rules: TaskList, numbers: tuple[str, ...]) -> int:
        counts = task_counts(*map(self._counts.__getitem__, numbers[1:]), rules=rules)
        weight = self._coefficients[numbers[0]]
        if weight * max(counts) >> (SUM_BITS - 32):  # no file has 2**32 rows
            raise NotPlainError
        packed = 0
        for count in reversed(counts):
            packed = packed << SUM_BITS | weight * count
        return packed


def _task_name(text: str) -> str:
    name = cell_text(text)
    if is_total(name):
        raise NotPlainError
    return name


def _whole_number(quantity: Quantity, scale: int, text: str) -> int:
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
    return _positions(keys, (line for line in lines for _ in SUMS), column)
