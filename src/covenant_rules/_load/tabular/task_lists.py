"""Read lists of tasks, and add up each list into five figures, its `SUMS`.

A table of tasks has a row for each, with five *numbers*: a coefficient, and the counts assigned, done, defective and
late. The cell of a task has its list as the measure, a `Task` as the value, and its name as the note.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from fractions import Fraction
from math import lcm
from operator import itemgetter
from typing import Any, NamedTuple

from attrs import evolve

from covenant_rules._common.diagnostics import Diagnostic, NumberError, diagnostic
from covenant_rules._common.names import NameIndex
from covenant_rules._common.semantics import undone
from covenant_rules._engine.formula.quantity import Quantity, Unit
from covenant_rules._load.tabular.cells import TASK, UNIT, Cell, Origin
from covenant_rules._load.tabular.grid import CellNumber, cell_text
from covenant_rules._load.tabular.labels import LIST, TASK_NUMBERS, is_total
from covenant_rules._load.tabular.row_facts import rows_with_facts
from covenant_rules._load.tabular.values import parse_value, plain_number_parser
from covenant_rules._load.tabular.zero_figures import as_refusal, first_zero_key
lazy from covenant_rules._engine.model.terms import TaskList
lazy from covenant_rules._load.tabular.found_table import Table
lazy from covenant_rules._load.tabular.vocabulary import Vocabulary

INCOMPLETE_TASK = "W507"

SUMS = ("assigned", "done", "undone", "good", "timely")
COEFFICIENT = Quantity(Unit.NUMBER, low=0, high=1_000, decimals=None)
COUNT = Quantity(Unit.COUNT, low=0, high=1_000_000)
Count = Any  # a whole number, or a column of them


class Task(NamedTuple):
    """A task: how often one of it counts, and how many were assigned, done, defective and late."""

    coefficient: Fraction
    assigned: int
    done: int
    defects: int
    late: int

    @property
    def counts(self) -> tuple[int, ...]:
        """Its numbers without the coefficient."""
        return self[1:]


def task_cells(table: Table, vocabulary: Vocabulary, problems: list[Diagnostic]) -> Iterator[Cell]:
    """Yield a cell for each task. Its value is None if a number is blank or invalid, which is added to *problems*."""
    roles = table.layout.roles
    column = roles[TASK]
    origin = Origin(
        table.grid,
        header_row=table.header_end if UNIT in roles else None,
        unit_column=roles.get(UNIT),
        measure_column=roles.get(LIST, column),
        code_column=table.layout.code_column,
        office_column=table.layout.office_column,
        lists_tasks=True,
    )
    parser = _TaskParser(table, vocabulary, problems)
    numbers_of = itemgetter(*(roles[name] - 1 for name in TASK_NUMBERS))
    for row, values, (unit, stage, period, bloc) in rows_with_facts(table, vocabulary, problems):
        name = cell_text(values[column - 1])
        numbers = numbers_of(values)
        task_list = cell_text(values[roles[LIST] - 1]) if LIST in roles else ""
        task = parser.recall(numbers)
        if task is None:  # some number is new, blank or invalid
            has_coefficient = bool(cell_text(numbers[0]))
            # A row `Tổng cộng` without a coefficient is the list's total. Old records read it as a task.
            if not has_coefficient and is_total(name) and not undone("total-is-no-task"):
                table.skipped_rows.append(row)
                continue
            if not table.layout.header.uses_ids and not name and not any(map(cell_text, numbers)):
                continue  # a spare row of a form
            task = parser.parse(numbers, row, name, unit, task_list)
        # The list's name stays as it is written, even if blank; it is resolved when the tasks are added up.
        key = f"{task_list}@{period}" if period else task_list
        yield Cell(unit, stage, key, task, name, origin, row, column, bloc)


class _TaskParser:
    """Parses the numbers of tasks, each spelling once."""

    def __init__(self, table: Table, vocabulary: Vocabulary, problems: list[Diagnostic]) -> None:
        self.table = table
        self.vocabulary = vocabulary
        self.problems = problems
        self.coefficients: dict[object, Fraction] = {}
        self.counts: dict[object, int] = {}
        self._parse_plain_count = plain_number_parser(COUNT)

    def recall(self, numbers: Sequence[object]) -> Task | None:
        """Return the task, if all its numbers were parsed before."""
        coefficient, assigned, done, defects, late = numbers
        counts = self.counts
        try:
            return Task(
                self.coefficients[coefficient],
                counts[assigned],
                counts[done],
                counts[defects],
                counts[late],
            )
        except KeyError, TypeError:  # a new value, or one that cannot be hashed
            return None

    def parse(
        self, numbers: Sequence[object], row: int, name: str, unit: str, task_list: str
    ) -> Task | None:
        """Return the task, or None with the reason added to the problems."""
        parsed = []
        for role, value in zip(TASK_NUMBERS, numbers, strict=True):
            column = self.table.layout.roles[role]
            if not cell_text(value):
                span = self.table.grid.span(row, column)
                warning = diagnostic(INCOMPLETE_TASK, span, task=name, unit=unit)
                list_id = resolve_list_id(task_list, self.vocabulary.covenant.tasks)
                sums = (f"{list_id}.{sum_name}" for sum_name in SUMS)
                self.problems.append(as_refusal(warning, first_zero_key(sums, self.vocabulary)))
                return None
            try:
                parsed.append(self._parse_number(value, is_count=role != "coefficient"))
            except NumberError as error:
                span = self.table.grid.span(row, column)
                self.problems += [evolve(problem, span=span) for problem in error.diagnostics]
        # The loop went on after an invalid number, so that each gets its error.
        if len(parsed) != len(numbers):
            return None
        coefficient, *counts = parsed
        return Task(coefficient, *map(int, counts))

    def _parse_number(self, value: object, *, is_count: bool) -> Fraction:
        number = self._parse_plain_count(value) if is_count and type(value) is str else None
        if number is None:
            number = parse_value(value, COUNT if is_count else COEFFICIENT)
        # Only these are remembered for `recall`, since 1 and True would be the same key.
        if isinstance(value, str | CellNumber):
            if is_count:
                self.counts[value] = int(number)
            else:
                self.coefficients[value] = number
        return number


def repeated_tasks(cells: Sequence[Cell]) -> Iterator[tuple[Cell, Cell]]:
    """Yield each task of one list that repeats an earlier one, as a pair of the earlier cell and its own.

    Within a file, a repeat has the same name and numbers. In another file its name is enough, since that may be
    a corrected copy of the list.
    """
    if len({cell.note for cell in cells}) == len(cells):  # all names differ
        return
    by_name: dict[str, Cell] = {}
    by_content: dict[tuple[str, object], Cell] = {}
    for cell in cells:
        namesake = by_name.setdefault(cell.note, cell)
        twin = by_content.setdefault((cell.note, cell.value), cell)
        if namesake.origin.grid.file != cell.origin.grid.file:
            yield namesake, cell
        elif twin is not cell and cell.value is not None:
            yield twin, cell


def total_rows(cells: Sequence[Cell]) -> list[Cell]:
    """Return the tasks that are named like a total, such as `Tổng cộng`, and whose counts are the sums of the rest."""
    labelled = [cell for cell in cells if is_total(cell.note)]
    if not labelled:
        return []
    counts = [
        cell.value.counts
        for cell in cells
        if isinstance(cell.value, Task) and not is_total(cell.note)
    ]
    sums = tuple(map(sum, zip(*counts, strict=True)))
    return [cell for cell in labelled if isinstance(cell.value, Task) and cell.value.counts == sums]


def task_list_figures(tasks: Iterable[Task], rules: TaskList) -> dict[str, Fraction]:
    """Return what a list comes to: each count times its coefficient, less what defects and delays take.

    Each defect or delay takes a part of one task away, but never more than was done (Decree 335/2025, Article 14).

    >>> from covenant_rules._engine.model.terms import TaskList
    >>> rules = TaskList(None, each_fault=Fraction(25), none_assigned=Fraction(0))
    >>> {name: float(sum) for name, sum in task_list_figures([Task(2, 5, 4, 1, 0)], rules).items()}
    {'assigned': 10.0, 'done': 8.0, 'undone': 2.0, 'good': 7.5, 'timely': 8.0}
    """
    # The sums are integers over a common denominator, which is many times faster than fractions.
    weighted = [(task.coefficient.as_integer_ratio(), task) for task in tasks]
    common_denominator = lcm(*(denominator for (_, denominator), _ in weighted))
    sums = [0] * len(SUMS)
    for (numerator, denominator), task in weighted:
        weight = numerator * common_denominator // denominator
        counts = task_counts(task.assigned, task.done, task.defects, task.late, rules=rules)
        for place, count in enumerate(counts):
            sums[place] += weight * count
    # `task_counts` counts each task as so many parts that a fault takes a whole number of them.
    parts_of_task = 100 * rules.each_fault.denominator
    scale = common_denominator * parts_of_task
    return {name: Fraction(total, scale) for name, total in zip(SUMS, sums, strict=True)}


def task_counts(
    assigned: Count,
    done: Count,
    defects: Count,
    late: Count,
    *,
    rules: TaskList,
    maximum: Callable[..., Any] = max,
) -> tuple[Count, ...]:
    """Return what a task adds to the sums assigned, done, undone, good and timely, before its coefficient.

    `rules.each_fault` is the per cent of one task that a defect or delay takes away. To keep the results whole,
    one task counts 100 times the denominator of that. At 25 %, four done with one defect make 375 good.
    The counts may be whole columns, with a *maximum* that takes those.
    """
    fault, denominator = rules.each_fault.as_integer_ratio()
    one_task = denominator * 100
    return (
        assigned * one_task,
        done * one_task,
        maximum(0, assigned - done) * one_task,
        maximum(0, done * one_task - fault * defects),
        maximum(0, done * one_task - fault * late),
    )


def resolve_list_id(written: str, lists: Mapping[str, TaskList]) -> str | None:
    """Return the id of the list that a row names by id or title, or None. A blank means the only list."""
    if not written and len(lists) == 1:
        return next(iter(lists))
    return NameIndex({name: task_list.title for name, task_list in lists.items()}).find(written)
