"""Refuse a correcting list of tasks that lacks a task of the list that it corrects.

A correcting list takes the place of the earlier one. But other corrections give only what changes, so a task that is
left out may be struck, or may be unchanged.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence

from covenant_rules._common.diagnostics import Diagnostic, diagnostic
from covenant_rules._common.language import fold_for_search
from covenant_rules._common.names import name_key
from covenant_rules._common.refusals import of_report
from covenant_rules._common.stages import corrected_stages, stage_key
from covenant_rules._common.unit_names import without_number_and_footnote
from covenant_rules._engine.compiled.switches import id_at_period
from covenant_rules._load.reports.drafts import Draft
from covenant_rules._load.tabular.cells import Cell
from covenant_rules._load.tabular.task_lists import SUMS, Task

TASK_LEFT_OUT = "E545"


def check_corrected_lists(
    lists: Mapping[tuple[Draft, str, str], Sequence[Cell]], corrects: Mapping[str, str]
) -> Iterator[Diagnostic]:
    """Yield a refusal for each list that lacks an earlier task. *lists* has the tasks by draft, list id and period."""
    by_stage = {
        (draft.unit, name, period, stage_key(draft.stage)): tasks
        for (draft, name, period), tasks in lists.items()
        if tasks
    }
    for (unit, name, period, stage), tasks in by_stage.items():
        keys = ((unit, name, period, earlier) for earlier in corrected_stages(stage, corrects))
        nearest = next((by_stage[key] for key in keys if key in by_stage), ())
        if lacking := _lacking_tasks(nearest, tasks):
            refusal = diagnostic(
                TASK_LEFT_OUT,
                tasks[0].value_span,
                unit=unit,
                task=lacking[0].note,
                earlier=lacking[0].stage,
                count=len(lacking),
            )
            sums = (id_at_period(f"{name}.{each}", period or None) for each in SUMS)
            yield of_report(refusal, tasks[0].unit, tasks[0].stage, *sums)


def _lacking_tasks(earlier: Sequence[Cell], later: Sequence[Cell]) -> list[Cell]:
    """Return the *earlier* tasks that *later* does not name. Two tasks of one name need two rows."""
    rows_left = Counter(map(_task_key, later))
    lacking = []
    for cell in earlier:
        is_struck = isinstance(cell.value, Task) and not any(cell.value.counts)
        if is_struck:  # it adds nothing under either reading
            continue
        name = _task_key(cell)
        rows_left[name] -= 1
        if rows_left[name] < 0:
            lacking.append(cell)
    return lacking


def _task_key(cell: Cell) -> str:
    """Return the name of a task, whatever its number in the list, and with or without its diacritics."""
    return fold_for_search(name_key(without_number_and_footnote(cell.note)))
