"""Long and wide tables of reports become cells."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from covenant_rules.files.tabular.cells import (
    DEFAULT_STAGE,
    LONG,
    MEASURE,
    MOST_CELLS,
    MOST_COLUMNS,
    NOTE,
    OPTIONAL,
    STAGE,
    TASK,
    UNIT,
    VALUE,
    Box,
    Cell,
)
from covenant_rules.text.diagnostics import Diagnostic, ReportError, Span, diagnostic, did_you_mean


def header_problems(header: Sequence[str], spans: Sequence[Span]) -> Iterator[Diagnostic]:
    """Yield what is wrong with the first row of a table of reports, long or wide."""
    seen: set[str] = set()
    for number, name in enumerate(header):
        if name in seen:
            yield diagnostic("E502", spans[number], column=name)
        seen.add(name)
    if UNIT not in header:
        near = did_you_mean(UNIT, header)
        yield diagnostic("E501", spans[0], column=UNIT, suggestion=near)
    if (MEASURE in header) != (VALUE in header):
        absent = VALUE if MEASURE in header else MEASURE
        yield diagnostic("E501", spans[0], column=absent)
    elif MEASURE in header and UNIT in header:
        for number, name in enumerate(header):
            if name not in (*LONG, *OPTIONAL):
                known = ", ".join((*LONG, *OPTIONAL))
                yield diagnostic("E503", spans[number], column=name, columns=known)


def from_rows(rows: Iterator[Sequence[Box]], problems: list[Diagnostic]) -> Iterator[Cell]:
    """Yield the cells of a table of reports whose first row names its columns; problems are added.

    Long form has the columns unit, measure, value and may have stage and note; any other columns
    beside unit and stage make it the wide form, one column for each measure. A column `task` makes it a
    list of tasks.
    """
    head = next(rows, None)
    if head is None:
        return
    if len(head) > MOST_COLUMNS:
        raise ReportError(diagnostic("E904", head[MOST_COLUMNS].span))
    names = [box.text for box in head]
    if TASK in names:
        from covenant_rules.files.tabular.task_lists import from_tasks  # noqa: PLC0415  (most sheets have none)

        yield from from_tasks(head, rows, problems)
        return
    wrong = [box.problem for box in head if box.problem]
    wrong += header_problems(names, [box.span for box in head])
    problems += wrong
    if wrong:
        return
    at = {name: number for number, name in enumerate(names)}
    others = [number for name, number in at.items() if name not in (UNIT, *OPTIONAL)]
    columns = [at[VALUE]] if MEASURE in at else others
    stages: dict[str, Span] = {}  # as they are written, with the first cell of each
    for count, row in enumerate(rows, 1):
        if count * len(head) > MOST_CELLS:
            raise ReportError(diagnostic("E108", row[0].span, limit=MOST_CELLS))
        refused = [box.problem for box in row if box.problem]
        problems += refused
        if refused or all(box.is_blank for box in row):
            continue
        unit = row[at[UNIT]]
        said = row[at[STAGE]] if STAGE in at else None
        stage = (said.text if said else "") or DEFAULT_STAGE
        if said is not None:
            stages.setdefault(said.text, said.span)
        note = row[at[NOTE]].text if NOTE in at else ""
        for number in columns:
            if number != columns[0] and MEASURE not in at and row[number].is_blank:
                continue  # the first cell of a row says whose it is
            box, name = row[number], row[at[MEASURE]] if MEASURE in at else head[number]
            # In wide form the note is that of the whole row, and says nothing of a blank cell.
            told = "" if MEASURE not in at and box.is_blank else note
            yield Cell(unit.text, stage, name.text, box.value, told, box.span, name.span, unit.span)
    named = next((stage for stage in stages if stage not in ("", DEFAULT_STAGE)), None)
    if "" in stages and named:
        problems.append(diagnostic("W512", stages[""], stage=named))
