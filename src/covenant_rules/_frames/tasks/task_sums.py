"""Lists of tasks as rows of a long table, for frames, folders and Spark alike.

A unit with anything odd in them is read *singly*, by the readers of a folder, which word the diagnostics.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence

import polars as pl
from attrs import evolve, frozen

from covenant_rules._common.diagnostics import Diagnostic, Severity
from covenant_rules._common.names import clean_name
from covenant_rules._common.stages import stage_key
from covenant_rules._engine.compiled.switches import id_at_period
from covenant_rules._engine.formula.quantity import unambiguous_text
from covenant_rules._frames.checking.refused_cells import bad_cell, cells_at_fault
from covenant_rules._frames.exact.integers import DEFAULT_DECIMALS
from covenant_rules._frames.exact.results import exact_column
from covenant_rules._frames.not_plain import NotPlainError
from covenant_rules._frames.reading.cells import BadCell
from covenant_rules._frames.reading.sources import ROW, as_text
from covenant_rules._frames.reading.spellings import one_spelling
from covenant_rules._frames.tasks.task_tables import IS_ODD, LAST_ROW, UNIT_AS_WRITTEN, TaskTable
from covenant_rules._load.reports.builder import draft_reports
from covenant_rules._load.tabular.cells import BLOC, MEASURE, STAGE, UNIT, VALUE, Cell
from covenant_rules._load.tabular.labels import LIST, PERIOD
from covenant_rules._load.tabular.limits import MAX_ROWS
from covenant_rules._load.tabular.rows import file_cells
from covenant_rules._load.tabular.task_lists import SUMS
from covenant_rules._load.tabular.vocabulary import Vocabulary

TABLE = "#table"
SCHEMA = {ROW: pl.UInt32(), **dict.fromkeys((UNIT, STAGE, BLOC, MEASURE, VALUE), pl.String())}


@frozen(eq=False)
class TaskSums:
    """The sums of lists of tasks.

    Attributes:
        rows: under `SCHEMA`, each on the `ROW` of its list's first task. A row without a value stands for a
            refused task, or for a unit whose lists may all have gaps.
        bad: the refused cells, by their `ROW`.
    """

    rows: pl.DataFrame
    bad: Mapping[int, tuple[BadCell, ...]]
    warnings: Sequence[Diagnostic]


def task_sums(tables: Mapping[int, TaskTable], vocabulary: Vocabulary) -> TaskSums:
    """Return the sums of the tasks in some *tables*, each of which is given by the `ROW` that it starts on.

    All lists are first summed as columns. The units with anything odd in theirs, such as a missing number or a
    repeated task, are then read again by the slow readers of a folder, whose sums and messages count for them.

    Raises:
        NotPlainError: too many tasks are odd.
        ReportError: an error is not of one unit alone.
    """
    lists = pl.concat(
        table.lists().with_columns(pl.col(ROW) + start, pl.lit(start, pl.Int64).alias(TABLE))
        for start, table in tables.items()
    )
    lists = _with_odd_units(lists, vocabulary)
    problems: list[Diagnostic] = []
    cells: list[Cell] = []
    for (start,), odd in lists.filter(IS_ODD).partition_by(TABLE, as_dict=True).items():
        # Fetch all tasks of this file's odd units, by their names as written, and read them singly.
        table = tables[start]
        is_odd = as_text(table.columns[UNIT]).is_in(odd[UNIT_AS_WRITTEN].unique().implode())
        # The file need not be read beyond the last of those tasks.
        count = odd.select(pl.col(LAST_ROW).max()).item() + 1
        rows = table.source.rows.lazy().head(count).filter(is_odd).head(MAX_ROWS).collect()
        if len(cells) + len(rows) >= MAX_ROWS:
            raise NotPlainError
        cells += file_cells([table.grid(rows)], table.source.file, vocabulary, problems)
    # What must be added to a line of each file to give its `ROW`.
    line_offsets = {
        table.source.file: start - table.source.header_line - 1 for start, table in tables.items()
    }
    singly = sums_read_singly(cells, line_offsets, vocabulary, problems)
    plain = _long_rows(lists.filter(~pl.col(IS_ODD)))
    return evolve(singly, rows=pl.concat([singly.rows, plain]).sort(ROW, maintain_order=True))


def _with_odd_units(lists: pl.DataFrame, vocabulary: Vocabulary) -> pl.DataFrame:
    """Flag all lists of a unit as `IS_ODD` if any needs the slow readers, since these take a unit whole.

    Beside those marked already, that is a list which stands twice, in two files or under two spellings, and one whose
    id or period the covenant does not have.
    """
    if not vocabulary.unit_titles:  # nobody registered, so units have names and no ids
        lists = lists.with_columns(one_spelling(lists[UNIT].fill_null("")).alias(UNIT))
    keys = {stage: stage_key(stage) for stage in lists[STAGE].drop_nulls().unique()}
    owners = lists.select(UNIT, pl.col(STAGE).replace(keys), PERIOD, LIST)
    is_odd = lists[IS_ODD] | owners.hash_rows().is_duplicated()
    known = [
        {LIST: name, PERIOD: period or ""}
        for name in vocabulary.covenant.tasks
        for period in vocabulary.covenant.period_ids
    ]
    # A list lacks its period where the covenant has periods and the row names none.
    unknown = lists.join(pl.DataFrame(known), on=[LIST, PERIOD], how="anti")
    is_odd |= lists[ROW].is_in(unknown[ROW].implode())
    return lists.with_columns(is_odd).with_columns(pl.col(IS_ODD).any().over(UNIT))


def _long_rows(lists: pl.DataFrame) -> pl.DataFrame:
    """Return a row for each sum of each list; `done` of the list `work` in `q1` is the measure `work.done@q1`."""
    frames = []
    lists_and_periods = lists.select(LIST, PERIOD).unique().rows()
    list_and_period = lists.select(pl.concat_str(LIST, PERIOD, separator="@")).to_series()
    for sum_name in SUMS:
        measure_ids = {
            f"{list_id}@{period}": id_at_period(f"{list_id}.{sum_name}", period or None)
            for list_id, period in lists_and_periods
        }
        measures = list_and_period.replace_strict(measure_ids, return_dtype=pl.String)
        # With all their decimals, no sum can be taken for thousands.
        numerators = lists[sum_name].to_numpy()
        sums = exact_column(numerators, bottoms=10**DEFAULT_DECIMALS, decimals=DEFAULT_DECIMALS)
        figures = {MEASURE: measures, VALUE: sums.cast(pl.String)}
        frames.append(lists.select(ROW, UNIT, STAGE, BLOC, **figures))
    return pl.concat(frames).cast(pl.Schema(SCHEMA))


def sums_read_singly(
    cells: Sequence[Cell],
    line_offsets: Mapping[str, int],
    vocabulary: Vocabulary,
    problems: list[Diagnostic],
) -> TaskSums:
    """Sum the tasks in *cells* with the slow readers of a folder, and return the sums as rows of a long table.

    Each file's number in *line_offsets* is added to its lines, to give their `ROW` among all files. The readers add
    their errors and warnings to *problems*.
    """
    rows = []

    def add(cell: Cell, measure: str = "", value: str | None = None) -> int:
        """Append a row at the place of *cell*, and return its `ROW`."""
        row = cell.row + line_offsets[cell.origin.grid.file]
        unit = vocabulary.unit(cell.unit) or clean_name(cell.unit)
        rows.append((row, unit, cell.stage, cell.bloc, measure, value))
        return row

    # An empty row keeps a unit in the table even if it has no sums.
    for cell in _first_of_each_unit_and_stage(cells):
        add(cell)
    for draft in draft_reports(vocabulary, cells, problems):
        for measure, value in draft.values.items():
            add(draft.cells[measure], measure, unambiguous_text(value))
    # Each wrong task gets a row without a value, which carries its errors. A `BadCell` counts rows from 1.
    bad: dict[int, tuple[BadCell, ...]] = {}
    for cell, error in cells_at_fault(problems, cells):
        row = add(cell)
        bad[row] = (*bad.get(row, ()), evolve(bad_cell(cell, error, cell.unit), row=row + 1))
    warnings = [problem for problem in problems if problem.severity is Severity.WARNING]
    return TaskSums(pl.DataFrame(rows, SCHEMA, orient="row"), bad, warnings)


def _first_of_each_unit_and_stage(cells: Iterable[Cell]) -> Iterable[Cell]:
    firsts: dict[tuple[str, str], Cell] = {}
    for cell in cells:
        firsts.setdefault((cell.unit, cell.stage), cell)
    return firsts.values()
