"""Lists of tasks on Spark: each partition sums those of its units into a long table, as one machine does."""

from __future__ import annotations

import json
from collections.abc import Iterator

import polars as pl
import pyarrow as pa
lazy from pyspark.sql import Column, DataFrame
lazy from pyspark.sql import functions as F  # noqa: N812
lazy from pyspark.sql.types import NumericType, StructField

from covenant_rules._common.diagnostics import MAX_PROBLEMS, Diagnostic, ReportError, diagnostic
from covenant_rules._engine.compiled.bloc import Bloc
from covenant_rules._frames.not_plain import NotPlainError
from covenant_rules._frames.reading.sources import Source, as_frame
from covenant_rules._frames.tasks.task_sums import sums_read_singly, task_sums
from covenant_rules._frames.tasks.task_tables import TaskTable
from covenant_rules._load.report_files import frame_cells
from covenant_rules._load.tabular.cells import (
    BLOC,
    LONG_TABLE_COLUMNS,
    STAGE,
    UNIT,
    VALUE,
    row_by_row,
)
from covenant_rules._load.tabular.identity import name_column
from covenant_rules._load.tabular.labels import column_role
from covenant_rules._load.tabular.rows import MISSING_COLUMN
from covenant_rules._load.tabular.vocabulary import Vocabulary

SUM_COLUMNS = (*LONG_TABLE_COLUMNS, STAGE, BLOC)
# What is left of a name without these is the same in all its spellings.
NOT_CONSONANT_OR_DIGIT = "[^bcfghjklmnpqrstvwxz0-9]"


def with_task_sums(df: DataFrame, tasks: DataFrame, bloc: Bloc) -> DataFrame:
    """Return evidence in long form with further rows: the sums of *tasks*.

    Raises:
        ReportError: one of the two lacks a column.
    """
    names = tasks.columns
    unit_column = name_column(dict(enumerate(names)))
    lacking = [name for name in LONG_TABLE_COLUMNS if name not in df.columns]
    if lacking or unit_column is None:
        column = lacking[0] if lacking else UNIT
        raise ReportError(diagnostic(MISSING_COLUMN, column=column, suggestion=None))
    # Spark sends this to every partition, so it holds only what summing needs.
    small_bloc = Bloc(bloc.covenant, bloc.registrations)

    def sum_partition(batches: Iterator[pa.RecordBatch]) -> Iterator[pa.RecordBatch]:
        if all_batches := list(batches):
            table = pa.Table.from_batches(all_batches).rename_columns(names)
            yield from summed_tasks(small_bloc, table).to_batches()

    schema = ", ".join(f"{name} string" for name in SUM_COLUMNS)
    # All tasks of a unit go to one partition, however its name is spelt.
    key = rough_key(tasks, names[unit_column])
    sums = numbered(tasks).repartition(key).mapInArrow(sum_partition, schema)
    # Give the sums the same columns as *df*, so that they can be appended; tasks without stages bring none.
    if STAGE not in map(column_role, names):
        sums = sums.drop(STAGE)
    df, sums = _with_one_bloc_column(_with_text_values(df), sums, tasks)
    return df.unionByName(sums, allowMissingColumns=True)


def with_blocs_typed_as(df: DataFrame, tasks: DataFrame) -> DataFrame:
    """Return *tasks* with their blocs as *df* has them. Beside a number, 1, 1.0 and "01" are one bloc; NaN is none."""
    own = _numeric_bloc(tasks)
    other = _numeric_bloc(df)
    if own:
        tasks = tasks.withColumn(own.name, F.when(~F.isnan(own.name), tasks[own.name]))
    if own and other:
        return tasks.withColumn(own.name, tasks[own.name].try_cast(other.dataType))
    return _with_blocs_spelt_as(df, tasks) if own or other else tasks


def _with_blocs_spelt_as(df: DataFrame, tasks: DataFrame) -> DataFrame:
    """Return *tasks* with each bloc as the one text of *df* that is the same number, if there is just one."""
    own = _bloc_column(tasks)
    other = _bloc_column(df)
    if own is None or other is None:
        return tasks
    number = "decimal(38, 18)"  # as a double, the name "2D" would be 2
    texts = df.select(F.trim(df[other].cast("string")).alias(BLOC))
    groups = texts.groupBy(texts[BLOC].try_cast(number).cast("string")).agg(F.collect_set(BLOC))
    spellings = {code: names[0] for code, names in groups.dropna().collect() if len(names) == 1}
    text = tasks[own].cast("string")
    lookup = F.from_json(F.lit(json.dumps(spellings)), "map<string, string>")
    return tasks.withColumn(own, F.coalesce(lookup[text.try_cast(number).cast("string")], text))


def _bloc_column(df: DataFrame) -> str | None:
    return next((name for name in df.columns if column_role(name) == BLOC), None)


def _numeric_bloc(df: DataFrame) -> StructField | None:
    blocs = (field for field in df.schema if column_role(field.name) == BLOC)
    return next((field for field in blocs if isinstance(field.dataType, NumericType)), None)


def _with_one_bloc_column(
    df: DataFrame, sums: DataFrame, tasks: DataFrame
) -> tuple[DataFrame, DataFrame]:
    """Return *df* and the *sums* of *tasks* with their blocs under one name and type.

    Blocs that are numbers in both tables stay numbers. Tasks without blocs bring none.
    """
    task_type = next((dtype for name, dtype in tasks.dtypes if column_role(name) == BLOC), None)
    if task_type is None:
        return df, sums.drop(BLOC)
    column = _bloc_column(df)
    if column is None:
        return df, sums
    df = df.withColumnRenamed(column, BLOC)
    if _numeric_bloc(tasks) and _numeric_bloc(df):
        return df, sums.withColumn(BLOC, sums[BLOC].cast(task_type))
    return df.withColumn(BLOC, df[BLOC].cast("string")), sums


def _with_text_values(df: DataFrame) -> DataFrame:
    """Return a long table with its units and values as text, as the sums have them."""
    has_floats = dict(df.dtypes)[VALUE] in ("float", "double")
    # Outside ANSI mode, `cast` would write a decimal zero as `0E-10`.
    df = df.withColumns({name: F.col(name).try_cast("string") for name in (UNIT, VALUE)})
    if has_floats:
        # Spark writes 25,000,000 as `2.5E7`, which as text would be a number that Excel has cut.
        padded = F.expr(f"try_cast({VALUE} as decimal(38, 20))").try_cast("string")
        digits = F.regexp_replace(padded, r"\.?0+$", "")
        df = df.withColumn(VALUE, F.coalesce(F.when(F.col(VALUE).contains("E"), digits), VALUE))
    return df


def numbered(df: DataFrame) -> DataFrame:
    """Return *df* with the columns `c0`, `c1`, …, since Spark takes a dot in a name for a path into a struct."""
    return df.toDF(*(f"c{number}" for number, _ in enumerate(df.columns)))


def rough_key(df: DataFrame, column: str) -> Column:
    """Return what all spellings of the names in *column* share, once *df* is numbered; null for a blank.

    "Cụm 1" and "CUM 1" both become "cm1". So does "Cam 1", but different names may share a partition without harm.
    """
    name = text_at(df.columns.index(column))
    return F.when(name != "", F.regexp_replace(F.lower(name), NOT_CONSONANT_OR_DIGIT, ""))


def text_at(position: int) -> Column:
    """Return the column at a *position* of a numbered frame as text without blanks around it; null is empty."""
    text = F.coalesce(F.col(f"c{position}").cast("string"), F.lit(""))
    return F.regexp_replace(text, r"(?U)^\s+|\s+$", "")


def summed_tasks(bloc: Bloc, tasks: pa.Table) -> pa.Table:
    """Return the sums of each unit's lists under `SUM_COLUMNS`.

    Raises:
        ReportError: a task is invalid.
    """
    vocabulary = Vocabulary.of(bloc)
    try:
        if bloc.covenant.corrects:  # only the readers of a folder compare the tasks of two stages
            raise NotPlainError  # noqa: TRY301
        table = TaskTable(Source.of(as_frame(tasks, vocabulary)), vocabulary)
        tables_by_first_row = {0: table}
        sums = task_sums(tables_by_first_row, vocabulary)
    except NotPlainError:
        # Columns cannot read it, so it is read cell by cell, like a file in a folder.
        problems: list[Diagnostic] = []
        cells = list(row_by_row(frame_cells(tasks, "frame", bloc, problems)))
        line_offset_by_file = {"frame": -1}  # a frame's lines count from 1, and its rows from 0
        sums = sums_read_singly(cells, line_offset_by_file, vocabulary, problems)
    if sums.bad:
        errors = [cell.found for cells in sums.bad.values() for cell in cells]
        raise ReportError(errors[:MAX_PROBLEMS])
    schema = pa.schema(dict.fromkeys(SUM_COLUMNS, pa.string()))
    # Of a unit that was read singly, only the first row names the bloc.
    own_bloc = pl.col(BLOC).replace("", None).forward_fill().over(UNIT)
    return pa.table(sums.rows.with_columns(own_bloc).select(SUM_COLUMNS)).cast(schema)
