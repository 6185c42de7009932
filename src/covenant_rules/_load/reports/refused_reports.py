"""Which reports a refusal is about, so that it withholds only their stages.

A check that looks at whole reports runs at each stage, and finds an inherited fault again there. A reader sees a cell
only once, so its refusal is passed on here to the stages that inherit the cell.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from functools import cache

from covenant_rules._common.diagnostics import Diagnostic, Entry
from covenant_rules._common.refusals import about, entries_in_doubt
from covenant_rules._common.stages import corrected_stages, stage_key
from covenant_rules._load.reports.drafts import Draft, Drafts

# These doubt any figure of their file: a form of another year, a stray unit of money, other standard points, and a
# column of bonuses that may be uncounted.
OF_WHOLE_FILE = ("E414", "E533", "E949", "E953")


def pass_on_to_corrections(
    problems: list[Diagnostic],
    gathered: Drafts,
    completed: Collection[Draft],
    corrects: Mapping[str, str],
) -> None:
    """Let each refusal of a reader among *problems* name all those *completed* drafts that hold its cells."""

    @cache
    def drafts_by_unit() -> Mapping[str, list[Draft]]:
        by_unit = defaultdict(list)
        for draft in completed:
            by_unit[draft.unit].append(draft)
        return by_unit

    @cache
    def reports_from(file: str) -> list[Entry]:
        return [
            Entry(draft.unit, draft.stage)
            for draft in completed
            if any(cell.origin.grid.file == file for cell in draft.first_cells())
        ]

    def reports_holding(entries: Iterable[Entry]) -> list[Entry]:
        reports = []
        for unit, stage, key in entries:
            original = gathered.with_spelling(unit, stage)
            if original is None:  # a namesake has got a new name since, so no stage is spared
                return []
            reports += [
                Entry(draft.unit, draft.stage)
                for draft in drafts_by_unit()[original.unit]
                if draft is original or _inherits(draft, original, key, corrects)
            ]
        return reports

    for position, problem in enumerate(problems):
        if problem.code in OF_WHOLE_FILE and problem.span:
            problems[position] = about(problem, reports_from(problem.span.file))
        elif entries := entries_in_doubt(problem):
            problems[position] = about(problem, reports_holding(entries))


def _inherits(draft: Draft, original: Draft, key: str, corrects: Mapping[str, str]) -> bool:
    """Say whether *draft* corrects *original*, and leaves its entry *key* as it is."""
    if stage_key(original.stage) not in corrected_stages(draft.stage, corrects):
        return False
    if key not in original.cells:  # such as a waiver with a reason and no answer
        return key not in draft.cells
    # A row for the year may be inherited under the keys of some periods.
    return any(cell is original.cells[key] for cell in draft.cells.values())


def joined_across_stages(problems: Sequence[Diagnostic]) -> list[Diagnostic]:
    """Return *problems* with one refusal for a fault that was found at several stages."""
    joined: list[Diagnostic] = []
    positions: dict[Diagnostic, int] = {}
    for problem in problems:
        entries = entries_in_doubt(problem)
        position = positions.setdefault(problem, len(joined)) if entries else len(joined)
        if position == len(joined):
            joined.append(problem)
        else:
            joined[position] = about(problem, entries | entries_in_doubt(joined[position]))
    return joined
