"""Tables of tasks, and the long tables of figures in their folder, as one long table.

A file is known by its `start`, which is its first `ROW`.
"""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path

import polars as pl
from attrs import evolve

from covenant_rules._common.diagnostics import Diagnostic
from covenant_rules._frames.not_plain import NotPlainError
from covenant_rules._frames.reading.lost_letters import refuse_lost_letters
from covenant_rules._frames.reading.names import LABEL_COLUMNS
from covenant_rules._frames.reading.oddities import without_oddities
from covenant_rules._frames.reading.sources import (
    ROW,
    SKIPPED,
    UNREADABLE,
    JoinedFile,
    Source,
    as_text,
    scan,
)
from covenant_rules._frames.reading.unit_registry import UnitRegistry
from covenant_rules._frames.tasks.task_sums import task_sums
from covenant_rules._frames.tasks.task_tables import TaskTable
from covenant_rules._load.report_files import report_files_in
from covenant_rules._load.tabular.cells import (
    BLOC,
    DEFAULT_STAGE,
    LONG_TABLE_COLUMNS,
    MEASURE,
    STAGE,
    TASK,
    UNIT,
    VALUE,
)
from covenant_rules._load.tabular.labels import column_role
from covenant_rules._load.tabular.vocabulary import Vocabulary

MANY_TASKS = 10_000  # fewer are scored unit by unit sooner than columns are planned; measured


def lists_tasks(source: Source) -> bool:
    """Say whether the rows of a table are tasks."""
    return TASK in map(column_role, source.header)


def folder_with_tasks(folder: Path, registry: UnitRegistry) -> Source:
    """Return the reports in a folder, its lists of tasks included, as one long table.

    Raises:
        NotPlainError: it has too few tasks to gain by columns, or a file that only the readers of a folder can read.
    """
    warnings: list[Diagnostic] = []
    try:
        paths = [Path(str(path)) for path in report_files_in(folder, warnings)]
        sources = [scan(path, Vocabulary.of(registry.bloc)) for path in paths]
        whole = joined(sources, registry)
    except (*UNREADABLE, OSError) as error:  # those readers name the file
        raise NotPlainError from error
    return evolve(whole, file=str(folder), warnings=(*warnings, *whole.warnings))


def joined(sources: Sequence[Source], registry: UnitRegistry) -> Source:
    """Return the files *sources* as one long table.

    A file of figures is taken as it is. A file of tasks is replaced by the sums of each unit's list.

    Raises:
        NotPlainError: they have few tasks, or only the readers of a folder can read one of them.
    """
    # Few tasks are scored sooner unit by unit.
    if sum(source.count for source in sources if lists_tasks(source)) < MANY_TASKS:
        raise NotPlainError
    for source in sources:
        refuse_lost_letters(source, registry)
    vocabulary = Vocabulary.of(registry.bloc)
    files, tasks_by_start, figures_by_start = _sort_files(sources, vocabulary)
    # Only figures in long form can stand in one table with the sums.
    headers = (set(source.header) for source in figures_by_start.values())
    if not all(header.issuperset(LONG_TABLE_COLUMNS) for header in headers):
        raise NotPlainError
    # Put the files together in their order. A column of stages or blocs is kept if any file has one.
    sums = task_sums(tasks_by_start, vocabulary)
    all_columns = {name for file in files for name in file.header}
    unused_columns = {STAGE, BLOC} - all_columns  # the sums always have both
    tables = []
    warnings: list[Diagnostic] = []
    for file in files:
        if file.start in figures_by_start:
            source = _long_table(figures_by_start[file.start], registry)
            rows = source.rows.lazy().with_columns(pl.col(ROW) + file.start)
            warnings += source.warnings
        else:  # a file of tasks, of which only the sums are kept
            row_count = tasks_by_start[file.start].source.count
            rows = _rows_from(sums.rows.lazy(), file.start, row_count).drop(unused_columns)
        if STAGE in all_columns and STAGE not in file.header:
            rows = rows.with_columns(pl.lit(DEFAULT_STAGE).alias(STAGE))
        tables.append(rows.collect())
    whole = _with_bloc_in_every_row(pl.concat(tables, how="diagonal"))
    return Source(
        whole,
        len(whole),
        sources[0].file,
        bad=sums.bad,
        warnings=(*warnings, *sums.warnings),
        joined_files=tuple(files),
    )


def _sort_files(
    sources: Sequence[Source], vocabulary: Vocabulary
) -> tuple[list[JoinedFile], dict[int, TaskTable], dict[int, Source]]:
    """Return where each file will stand in the joined table, then the files of tasks, and those of figures.

    The rows of all files are numbered through, and each file is kept under the number of its first row.
    """
    files = []
    tasks_by_start = {}
    figures_by_start = {}
    start = 0
    for source in sources:
        if lists_tasks(source):
            tasks_by_start[start] = TaskTable(source, vocabulary)
            header = _long_header(tasks_by_start[start])
        else:
            figures_by_start[start] = source
            header = source.header
        files.append(JoinedFile(start, source.file, source.header_line, tuple(header)))
        start += source.count
    return files, tasks_by_start, figures_by_start


def _rows_from(rows: pl.LazyFrame, start: int, count: int) -> pl.LazyFrame:
    """Return the rows whose `ROW` is one of the *count* numbers from *start* on."""
    return rows.filter(pl.col(ROW).is_between(start, start + count, closed="left"))


def _long_header(tasks: TaskTable) -> list[str]:
    """Return the header of *tasks* by the roles of its columns, so that a message about a sum can point into it."""
    roles = {name: role for role, name in tasks.columns.items()}
    roles[tasks.columns[TASK]] = VALUE  # a sum stands where its first task does
    return [roles.get(name, name) for name in tasks.source.header]


def _long_table(source: Source, registry: UnitRegistry) -> Source:
    """Return a file of figures in long form with all cells as text, so that it can be joined with sums of tasks.

    Rows and columns that a folder would skip, such as a total, are left out.

    Raises:
        NotPlainError: it has a refused row, a further column, or floats of 32 bits.
    """
    source = without_oddities(evolve(source, rows=source.rows.lazy().collect()), registry)
    # Floats of 32 bits get warnings about lost digits, for which the joined table would no longer have their type.
    rows = source.rows.drop(pl.selectors.starts_with(SKIPPED))
    schema = rows.collect_schema()
    if (
        source.bad
        or not schema.keys() <= {ROW, *LABEL_COLUMNS, MEASURE, VALUE}
        or pl.Float32 in schema.values()
    ):
        raise NotPlainError
    return evolve(source, rows=rows.with_columns(pl.exclude(ROW).cast(pl.String)))


def _with_bloc_in_every_row(rows: pl.DataFrame) -> pl.DataFrame:
    """Return *rows* with each unit's bloc in all its rows, since one file may name it for the others."""
    if BLOC not in rows:
        return rows
    blocs = rows.select(UNIT, BLOC).unique().filter(as_text(BLOC).str.strip_chars() != "")
    if blocs.is_empty() or not blocs[UNIT].is_unique().all():
        raise NotPlainError  # no unit names a bloc, or one names two
    return rows.with_columns(
        pl.col(UNIT).replace_strict(blocs[UNIT], blocs[BLOC], default=None).alias(BLOC)
    )
