"""Lists of tasks: a table with a row for each task becomes the figures that a sheet takes of the whole list."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from fractions import Fraction
from operator import add
from typing import TYPE_CHECKING

from attrs import evolve, frozen

from covenant_rules.files.tabular.cells import (
    DEFAULT_STAGE,
    NOTE,
    STAGE,
    TASK,
    UNIT,
    Box,
    Cell,
    plain_value,
)
from covenant_rules.formula.quantity import Quantity, Unit
from covenant_rules.sheet.switches import at_period
from covenant_rules.text.diagnostics import Diagnostic, NumberError, diagnostic, did_you_mean
from covenant_rules.text.language import unmarked

if TYPE_CHECKING:
    from covenant_rules.sheet.covenant import TaskList

COUNT = Quantity(Unit.COUNT, low=0, high=1_000_000)
NUMBERS = {
    "coefficient": Quantity(Unit.NUMBER, low=0, high=1_000, decimals=None),
    **dict.fromkeys(("assigned", "done", "defects", "late"), COUNT),
}
COLUMNS = (UNIT, TASK, *NUMBERS)
LIST, PERIOD = "list", "period"
BESIDE = (STAGE, PERIOD, LIST, NOTE)
_TOTAL = re.compile(r"(tong|cong|total)\b")


@frozen
class Task:
    """A task: how often one of it counts, and how many were assigned, done, defective and late."""

    coefficient: Fraction
    assigned: Fraction
    done: Fraction
    defects: Fraction
    late: Fraction


def from_tasks(
    head: Sequence[Box], rows: Iterator[Sequence[Box]], problems: list[Diagnostic]
) -> Iterator[Cell]:
    """Yield each task of a table as a cell of its list; one that is not filled in is None there."""
    names = [box.text for box in head]
    before = len(problems)
    for name in (name for name in COLUMNS if name not in names):
        near = did_you_mean(name, names)
        problems.append(diagnostic("E501", head[0].span, column=name, suggestion=near))
    known = (*COLUMNS, *BESIDE)
    for box in (box for box in head if box.text not in known):
        shown = ", ".join(known)
        problems.append(diagnostic("E503", box.span, column=box.text, columns=shown))
    for row in rows if len(problems) == before else ():
        held = dict(zip(names, row, strict=True))
        refused = [box.problem for box in row if box.problem]
        if refused or all(box.is_blank for box in row):
            problems += refused
            continue
        at, who = held[TASK], held[UNIT]
        blank = [held[name] for name in NUMBERS if held[name].is_blank]
        if blank:
            problems.append(diagnostic("W507", blank[0].span, task=at.text, unit=who.text))
        task = None if blank else _task(held, problems)
        stage, period, named = (held[n].text if n in held else "" for n in (STAGE, PERIOD, LIST))
        measure, listed = at_period(named, period or None), held.get(LIST, at).span
        place = (at.span, listed, who.span)
        yield Cell(who.text, stage or DEFAULT_STAGE, measure, task, at.text, *place, is_task=True)


def _task(held: dict[str, Box], problems: list[Diagnostic]) -> Task | None:
    numbers = {}
    for name, quantity in NUMBERS.items():
        try:
            numbers[name] = quantity.accept(plain_value(held[name].value, quantity))
        except NumberError as error:
            problems += [evolve(one, span=held[name].span) for one in error.diagnostics]
    return Task(**numbers) if len(numbers) == len(NUMBERS) else None


def counted_again(cells: Iterable[Cell]) -> Iterator[Cell]:
    """Yield the rows of a list that say again what stands above them: the same task, or the total of all."""
    above, total = set[tuple[str, Task]](), [Fraction(0)] * 4
    for cell in cells:
        task = cell.value
        if isinstance(task, Task):
            counts = [task.assigned, task.done, task.defects, task.late]
            is_total = len(above) > 1 and counts == total and _TOTAL.match(unmarked(cell.note))
            if is_total or (cell.note, task) in above:
                yield cell
            above.add((cell.note, task))
            total = list(map(add, total, counts))


def figures(tasks: Iterable[Task], rules: TaskList) -> dict[str, Fraction]:
    """Return what a list comes to: each count times its coefficient, less what defects and delays take.

    Each of them takes a part of one task away, but never more than was done (Decree 335/2025, Article 14).

    >>> from covenant_rules.sheet.covenant import TaskList
    >>> rules = TaskList(None, each_fault=Fraction(25), none_assigned=Fraction(0))
    >>> {name: float(sum) for name, sum in figures([Task(2, 5, 4, 1, 0)], rules).items()}
    {'assigned': 10.0, 'done': 8.0, 'undone': 2.0, 'good': 7.5, 'timely': 8.0}
    """
    found, part = defaultdict[str, Fraction](Fraction), rules.each_fault / 100
    for one in tasks:
        own = {
            "assigned": one.assigned,
            "done": one.done,
            "undone": max(Fraction(0), one.assigned - one.done),
            "good": max(Fraction(0), one.done - part * one.defects),
            "timely": max(Fraction(0), one.done - part * one.late),
        }
        for name, count in own.items():
            found[name] += one.coefficient * count
    return dict(found)
