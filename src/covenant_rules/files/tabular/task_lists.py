"""Lists of tasks: a table with a row for each task becomes the figures of the whole list."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from fractions import Fraction
from math import lcm
from operator import itemgetter
from typing import TYPE_CHECKING, Any, NamedTuple

from attrs import evolve

from covenant_rules.files.tabular.cells import TASK, UNIT, Cell, Origin
from covenant_rules.files.tabular.grid import CellNumber, cell_text
from covenant_rules.files.tabular.labels import LIST, TASK_NUMBERS, is_total
from covenant_rules.files.tabular.row_facts import rows_with_facts
from covenant_rules.files.tabular.values import parse_value
from covenant_rules.formula.quantity import Quantity, Unit
from covenant_rules.text.diagnostics import Diagnostic, NumberError, diagnostic
from covenant_rules.text.names import NameIndex
from covenant_rules.text.semantics import undone

if TYPE_CHECKING:
    from covenant_rules.files.tabular.tables import Table
    from covenant_rules.files.tabular.vocabulary import Vocabulary
    from covenant_rules.model.terms import TaskList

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


def task_cells(table: Table, vocabulary: Vocabulary, problems: list[Diagnostic]) -> Iterator[Cell]:
    """Yield each task as a cell of its list, with its name as the note; None if it is not filled in."""
    roles = table.layout.roles
    column = roles[TASK]
    origin = Origin(
        table.grid,
        header_row=table.header_end if UNIT in roles else None,
        unit_column=roles.get(UNIT),
        measure_column=roles.get(LIST, column),
        lists_tasks=True,
    )
    parser = _TaskParser(table, problems)
    numbers_of = itemgetter(*(roles[name] - 1 for name in TASK_NUMBERS))
    for row, values, (unit, stage, period, bloc) in rows_with_facts(table, vocabulary, problems):
        name = cell_text(values[column - 1])
        numbers = numbers_of(values)
        task = parser.recall(numbers)
        if task is None:
            if not cell_text(numbers[0]) and is_total(name) and not undone("total-is-no-task"):
                table.skipped_rows.append(row)
                continue
            if not table.layout.header.uses_ids and not name and not any(map(cell_text, numbers)):
                continue  # a spare row of a form
            task = parser.parse(numbers, row, name, unit)
        task_list = cell_text(values[roles[LIST] - 1]) if LIST in roles else ""
        key = f"{task_list}@{period}" if period else task_list
        yield Cell(unit, stage, key, task, name, origin, row, column, bloc)


class _TaskParser:
    """Parses the numbers of tasks, each spelling once."""

    def __init__(self, table: Table, problems: list[Diagnostic]) -> None:
        self.table = table
        self.problems = problems
        self.coefficients: dict[object, Fraction] = {}
        self.counts: dict[object, int] = {}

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
        except (KeyError, TypeError):
            return None

    def parse(self, numbers: Sequence[object], row: int, name: str, unit: str) -> Task | None:
        """Return the task, or None with the reason added to the problems."""
        parsed = []
        for role, value in zip(TASK_NUMBERS, numbers, strict=True):
            column = self.table.layout.roles[role]
            if not cell_text(value):
                span = self.table.grid.span(row, column)
                self.problems.append(diagnostic(INCOMPLETE_TASK, span, task=name, unit=unit))
                return None
            try:
                parsed.append(self._parse_number(value, is_count=role != "coefficient"))
            except NumberError as error:
                span = self.table.grid.span(row, column)
                self.problems += [evolve(problem, span=span) for problem in error.diagnostics]
        return Task(parsed[0], *map(int, parsed[1:])) if len(parsed) == len(numbers) else None

    def _parse_number(self, value: object, *, is_count: bool) -> Fraction:
        number = parse_value(value, COUNT if is_count else COEFFICIENT)
        if isinstance(value, str | CellNumber):  # as keys, 1 and True would be the same
            if is_count:
                self.counts[value] = int(number)
            else:
                self.coefficients[value] = number
        return number


def repeated_tasks(cells: Sequence[Cell]) -> Iterator[tuple[Cell, Cell]]:
    """Yield each task that stands again, after its first row.

    In another file its name is enough, since that may be a corrected copy of the list.
    """
    if len({cell.note for cell in cells}) == len(cells):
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
    """Return the rows that are called a total and whose counts are the sum of all others."""
    labelled = [cell for cell in cells if is_total(cell.note)]
    if not labelled:
        return []
    counts = [
        cell.value[1:] for cell in cells if isinstance(cell.value, Task) and not is_total(cell.note)
    ]
    sums = tuple(map(sum, zip(*counts, strict=True)))
    return [cell for cell in labelled if isinstance(cell.value, Task) and cell.value[1:] == sums]


def task_list_figures(tasks: Iterable[Task], rules: TaskList) -> dict[str, Fraction]:
    """Return what a list comes to: each count times its coefficient, less what defects and delays take.

    Each of them takes a part of one task away, but never more than was done (Decree 335/2025, Article 14).

    >>> from covenant_rules.model.terms import TaskList
    >>> rules = TaskList(None, each_fault=Fraction(25), none_assigned=Fraction(0))
    >>> {name: float(sum) for name, sum in task_list_figures([Task(2, 5, 4, 1, 0)], rules).items()}
    {'assigned': 10.0, 'done': 8.0, 'undone': 2.0, 'good': 7.5, 'timely': 8.0}
    """
    # The sums are integers over a common denominator, which is many times faster than fractions.
    weighted = [(task.coefficient.as_integer_ratio(), task) for task in tasks]
    common = lcm(*(denominator for (_, denominator), _ in weighted))
    sums = [0] * len(SUMS)
    for (numerator, denominator), task in weighted:
        weight = numerator * common // denominator
        for place, count in enumerate(task_counts(*task[1:], rules=rules)):
            sums[place] += weight * count
    scale = common * rules.each_fault.denominator * 100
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
    """Return what a task adds to each of `SUMS`, in hundredths over the denominator of `each_fault`.

    The counts may be whole columns, with a *maximum* that takes those.
    """
    fault, denominator = rules.each_fault.as_integer_ratio()
    whole = denominator * 100
    return (
        assigned * whole,
        done * whole,
        maximum(0, assigned - done) * whole,
        maximum(0, done * whole - fault * defects),
        maximum(0, done * whole - fault * late),
    )


def resolve_list_id(written: str, lists: Mapping[str, TaskList]) -> str | None:
    """Return the id of the list that a row names; where there is only one, it need not."""
    if not written and len(lists) == 1:
        return next(iter(lists))
    return NameIndex({name: task_list.title for name, task_list in lists.items()}).find(written)
