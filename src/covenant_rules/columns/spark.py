"""Scores on Spark: the scorer of one machine, run on every partition of a cluster.

All units of a bloc are brought together, so points, ranks and types are those of `covenant_rules.score`.
`numbered` renames the columns of a frame to `c0`, `c1`, ….
Every machine of the cluster needs the extra `spark` and the plugins of the covenant; see docs/large-tables.md.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from typing import TYPE_CHECKING

import pyarrow as pa
from attrs import evolve

from covenant_rules.columns.batch import ScoredFrame, as_table, score_frame
from covenant_rules.columns.outcome import Request, minimal_bloc
from covenant_rules.columns.spark_tasks import numbered, with_task_sums
from covenant_rules.columns.tables import pick_stage
from covenant_rules.compiled.bloc import Bloc, Registration
from covenant_rules.compiled.covenant import Covenant
from covenant_rules.files.tabular.cells import (
    AGREED,
    BLOC,
    DEFAULT_STAGE,
    MEASURE,
    STAGE,
    STATED,
    UNIT,
    VALUE,
)
from covenant_rules.files.tabular.labels import column_role, stage_id
from covenant_rules.text.diagnostics import ReportError
from covenant_rules.text.language import Language, normalise
from covenant_rules.text.names import clean_text
from covenant_rules.text.stages import stage_key

if TYPE_CHECKING:
    from pyspark.sql import Column, DataFrame

ORDER = "#order"
KEY = "#key"
# What is left of a name without these is the same in all its spellings.
NOT_CONSONANT_OR_DIGIT = "[^bcfghjklmnpqrstvwxz0-9]"


def score(  # noqa: PLR0913  (each is a decision of the caller)
    df: DataFrame,
    covenant: Bloc | Covenant,
    *,
    registrations: Sequence[Registration] = (),
    lines: bool = False,
    strict: bool = True,
    stage: str | None = None,
    period: str | None = None,
    all_registered: bool = False,
    tasks: DataFrame | None = None,
    decimals: int | None = None,
    executor: str = "auto",  # noqa: ARG001
) -> DataFrame:
    """Return the scores of *df*, a row for each unit, with its rank in its bloc.

    Args:
        df: evidence in wide or long form; without a column `bloc` all units are one bloc.
        covenant: the covenant, or a bloc for its covenant and what its units signed.
        registrations: what the units signed; without them no unit has filled a slot.
        lines: whether the points of every line are given too.
        strict: whether a refused cell stops the job; else its unit has the status `refused`, and
            `refused` names the cell.
        stage: the stage to score; by default the only one, or `final`.
        period: a part of the year to score alone, such as `q1`, `t3` or `t1..t5`.
        all_registered: whether registered units without a row are scored and ranked too, as in a folder.
        tasks: lists of tasks, a row for each, beside *df* in long form. An invalid task always stops the job.
        decimals: round contents, lines, bonus and penalty to so many places by the covenant's mode, so that
            they are numeric columns. Totals, statuses and ranks stay the same.
        executor: has no effect; accepted for earlier programs.

    Raises:
        ReportError: a column is unknown; while the job runs, Spark reports a cell that is refused.
    """

    def to_output(scores: ScoredFrame) -> pa.Table:
        if strict and scores.bad:
            raise ReportError([cell.found for cell in scores.bad])
        return pa.table(scores)

    request = Request(
        minimal_bloc(covenant, registrations),
        stage,
        period,
        lines=lines,
        all_registered=all_registered,
        decimals=decimals,
    )
    return _score_partitions(df, request, to_output, tasks)


def refused(
    df: DataFrame,
    covenant: Bloc | Covenant,
    *,
    language: Language,
    registrations: Sequence[Registration] = (),
    stage: str | None = None,
) -> DataFrame:
    """Return the refused cells of *df*: unit, column, value, code, and the reason in *language*."""

    def to_output(scores: ScoredFrame) -> pa.Table:
        # A row's number counts within its partition, so it would mean nothing to the caller.
        cells = as_table(scores.bad, language).drop("row")
        return pa.table(cells.select(UNIT, *cells.drop(UNIT).columns))

    return _score_partitions(df, Request(minimal_bloc(covenant, registrations), stage), to_output)


def _output_schema(
    input_schema: pa.Schema,
    request: Request,
    to_output: Callable[[ScoredFrame], pa.Table],
    *,
    has_blocs: bool,
) -> pa.Schema:
    """Return the columns and types that *to_output* will give, found by scoring a table without rows."""
    schema = _score_table(input_schema.empty_table(), request, to_output).schema
    # The scores of an empty table may lack the column of blocs. A list of refused cells never has one.
    is_table_of_scores = "status" in schema.names
    if has_blocs and is_table_of_scores and BLOC not in schema.names:
        return schema.insert(1, pa.field(BLOC, pa.string()))
    return schema


def _score_partitions(
    figures: DataFrame,
    request: Request,
    to_output: Callable[[ScoredFrame], pa.Table],
    tasks: DataFrame | None = None,
) -> DataFrame:
    """Score *figures* and *tasks* in partitions, and return what *to_output* makes of the scores of each.

    All partitions must score the same stage and give the same types, and Spark needs these types beforehand. So the
    stage, and the names of the measures that decide the types, are looked up in the whole table first.
    """
    rows = figures if tasks is None else with_task_sums(figures, tasks, request.bloc)
    has_stages = bool(_column_of(STAGE, rows, request))
    if _needs_one_machine(request, has_stages=has_stages):
        return rows.sparkSession.createDataFrame(_score_table(rows.toArrow(), request, to_output))
    # The look-ups avoid `rows`, since each query on it would sum the tasks again.
    if has_stages:
        stage, spellings = _stage([figures] if tasks is None else [figures, tasks], request)
        request = evolve(request, stage=stage)
        rows = _at_stage(rows, spellings, request)
        figures = _at_stage(figures, spellings, request)
    key = _partition_key(rows, figures, request)
    return _score_on_cluster(rows, key, _with_reported_names(request, figures), to_output)


def _score_on_cluster(
    rows: DataFrame,
    key: Column | None,
    request: Request,
    to_output: Callable[[ScoredFrame], pa.Table],
) -> DataFrame:
    """Score the *rows* of one stage in the partitions that *key* gives them."""
    from pyspark.sql.pandas.types import from_arrow_schema, to_arrow_schema  # noqa: PLC0415

    names = rows.columns
    registrations = request.bloc.registrations
    bloc_column = _column_of(BLOC, rows, request)
    has_blocs = bool(bloc_column) or any(member.bloc for member in registrations)
    schema = _output_schema(to_arrow_schema(rows.schema), request, to_output, has_blocs=has_blocs)

    def score_partition(batches: Iterator[pa.RecordBatch]) -> Iterator[pa.RecordBatch]:
        if all_batches := list(batches):
            table = pa.Table.from_batches(all_batches).rename_columns(names)
            yield from _score_table(table, request, to_output).cast(schema).to_batches()

    return _partitioned(rows, key).mapInArrow(score_partition, from_arrow_schema(schema))


def _needs_one_machine(request: Request, *, has_stages: bool) -> bool:
    """Say whether a table is scored unit by unit, so that only its figures can decide the types of the results.

    It is then not spread over the cluster, but fetched and scored on this machine, within the limits of a folder.
    """
    has_corrections = has_stages and bool(request.year_covenant.corrects)
    has_mergers = any(member.merged_from for member in request.bloc.registrations)
    return has_corrections or request.scores_absent_units or has_mergers


def _with_reported_names(request: Request, df: DataFrame) -> Request:
    """Return *request* with the names that *df* reports anywhere, so that all partitions give the same types."""
    reported = _reported(df, request)
    # Stated or agreed points may be any fraction, and so make the results text.
    fractions = any(name.startswith((f"{STATED}:", f"{AGREED}:")) for name in reported)
    return evolve(request, fractions=fractions, names_in_other_partitions=reported)


def _score_table(
    table: pa.Table, request: Request, to_output: Callable[[ScoredFrame], pa.Table]
) -> pa.Table:
    """Score *table* on this machine, and return the output with plain strings in place of polars' string views."""
    output = to_output(score_frame(request, table))
    types = {
        field.name: pa.string() if field.type == pa.string_view() else field.type
        for field in output.schema
    }
    return output.cast(pa.schema(types))


def _partitioned(df: DataFrame, key: Column | None) -> DataFrame:
    """Return *df* numbered, the rows of each *key* in one partition and in their order; without a key, all in one."""
    from pyspark.sql import functions as F  # noqa: N812, PLC0415

    # Moving rows between partitions loses their order, which may break ties, so it is noted and restored.
    rows = numbered(df).withColumn(ORDER, F.monotonically_increasing_id())
    rows = rows.repartition(1) if key is None else rows.withColumn(KEY, key).repartition(KEY)
    return rows.sortWithinPartitions(ORDER).drop(ORDER, KEY)


def _partition_key(rows: DataFrame, figures: DataFrame, request: Request) -> Column | None:
    """Return what the numbered *rows* of one bloc share, or None if all must stay together."""
    from pyspark.sql import Window  # noqa: PLC0415
    from pyspark.sql import functions as F  # noqa: N812, PLC0415

    bloc = _column_of(BLOC, rows, request)
    # A registered unit may have only one row. To see a second one under another bloc, all must be in one partition.
    if bloc is None or request.bloc.registrations:
        return None
    key = _name_key(rows, bloc)
    distinct = numbered(figures).select(_name_key(figures, bloc).alias(KEY)).distinct()
    # Null comes first, if some row lacks its bloc.
    first_keys = [row[KEY] for row in distinct.sort(KEY).take(3)]
    if None not in first_keys:
        return key
    # Such a row goes with the other rows of its unit.
    if unit := _column_of(UNIT, rows, request):
        key = F.coalesce(key, F.min(key).over(Window.partitionBy(_text(rows.columns.index(unit)))))
    # A unit without any bloc shares its partition with two blocs, since beside only one it would be ranked in that.
    return F.when(~key.isin(first_keys[1:]), key)


def _name_key(df: DataFrame, column: str) -> Column:
    """Return what all spellings of the names in *column* share, once *df* is numbered; null for a blank.

    "Cụm 1" and "CUM 1" both become "cm1". Different blocs may share a partition without harm.
    """
    from pyspark.sql import functions as F  # noqa: N812, PLC0415

    name = _text(df.columns.index(column))
    return F.when(name != "", F.regexp_replace(F.lower(name), NOT_CONSONANT_OR_DIGIT, ""))


def _reported(df: DataFrame, request: Request) -> frozenset[str]:
    """Return the names that a table has figures under: its columns, or the measures of a long one."""
    names = df.columns
    measure = _column_of(MEASURE, df, request)
    value = _column_of(VALUE, df, request)
    if measure is None or value is None:
        return frozenset(names)
    filled = numbered(df).where(_text(names.index(value)) != "")
    return frozenset(map(normalise, _distinct(filled, names.index(measure))))


def _stage(tables: Sequence[DataFrame], request: Request) -> tuple[str, list[str]]:
    """Return the stage to score, and its spellings. A partition could not choose: it may lack that stage."""
    written = set()
    for table in tables:
        column = _column_of(STAGE, table, request)
        if column is None:  # its rows count as having a blank stage, which is the default one
            written.add("")
        else:
            written.update(_distinct(numbered(table), table.columns.index(column)))
    stages = {spelling: spelling or DEFAULT_STAGE for spelling in sorted(written)}
    chosen = pick_stage(list(stages.values()), request.stage, request.year_covenant.corrects)
    spellings = []
    for spelling, stage in stages.items():
        if stage_key(stage) == stage_key(chosen):
            # The rows that `with_task_sums` adds have their stage tidied, or replaced by its id.
            tidied = clean_text(stage)
            spellings += [spelling, tidied, stage_id(tidied)]
    return chosen, spellings


def _at_stage(df: DataFrame, spellings: list[str], request: Request) -> DataFrame:
    """Return the rows whose stage has one of the *spellings*; without that column it is blank."""
    column = _column_of(STAGE, df, request)
    if column is None:
        return df if "" in spellings else df.limit(0)
    rows = numbered(df).where(_text(df.columns.index(column)).isin(spellings))
    return rows.toDF(*df.columns)


def _distinct(rows: DataFrame, position: int) -> list[str]:
    return sorted(row[0] for row in rows.select(_text(position)).distinct().collect())


def _text(position: int) -> Column:
    """Return the column at a *position* of a numbered frame as text without blanks around it; null is empty."""
    from pyspark.sql import functions as F  # noqa: N812, PLC0415

    text = F.coalesce(F.col(f"c{position}").cast("string"), F.lit(""))
    return F.regexp_replace(text, r"(?U)^\s+|\s+$", "")


def _column_of(role: str, df: DataFrame, request: Request) -> str | None:
    """Return the first column with a *role* such as `bloc`, by its id or its title; a measure's id has no role."""
    names = (name for name in df.columns if name not in request.year_covenant.measures)
    return next((name for name in names if column_role(name) == role), None)
