"""Scores on Spark: the scorer of one machine, run on every partition of a cluster.

All units of a bloc are brought together, so points, ranks and types are those of `covenant_rules.score`.
`numbered` renames the columns of a frame to `c0`, `c1`, ….
Every machine of the cluster needs the extra `spark` and the plugins of the covenant; see docs/large-tables.md.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from fractions import Fraction
from functools import reduce

import polars as pl
import pyarrow as pa
from attrs import evolve
lazy from pyspark.sql import Column, DataFrame, Row, Window
lazy from pyspark.sql import functions as F  # noqa: N812
lazy from pyspark.sql.pandas.types import from_arrow_schema, to_arrow_schema

from covenant_rules._common.diagnostics import MAX_PROBLEMS, ReportError, diagnostic
from covenant_rules._common.language import Language
from covenant_rules._common.names import clean_text, name_key
from covenant_rules._common.stages import stage_key
from covenant_rules._engine.compiled.bloc import Bloc, Registration
from covenant_rules._engine.compiled.covenant import Covenant
from covenant_rules._engine.formula.rounding import TABLE_DECIMALS
from covenant_rules._engine.model import covenant as model
from covenant_rules._engine.scoring.report_checks import UNKNOWN_STAGE
from covenant_rules._frames.batch import score_frame
from covenant_rules._frames.batch_files import as_table
from covenant_rules._frames.outcome import Request, minimal_bloc
from covenant_rules._frames.reading.cells import BadCell
from covenant_rules._frames.scores.scored import ScoredFrame
from covenant_rules._frames.tables import pick_stage
from covenant_rules._frames.tasks.spark_tasks import (
    numbered,
    rough_key,
    text_at,
    with_blocs_typed_as,
    with_task_sums,
)
from covenant_rules._load.reports.drafts import TWO_BLOCS
from covenant_rules._load.tabular.cells import BLOC, DEFAULT_STAGE, MEASURE, STAGE, UNIT, VALUE
from covenant_rules._load.tabular.identity import name_column
from covenant_rules._load.tabular.labels import PERIOD, column_role, stage_id
from covenant_rules._load.tabular.vocabulary import Vocabulary

ORDER = "#order"
KEY = "#key"


def score(  # noqa: PLR0913  (each is a decision of the caller)
    df: DataFrame,
    covenant: Bloc | Covenant | model.Covenant,
    *,
    registrations: Sequence[Registration] = (),
    lines: bool = False,
    strict: bool = True,
    stage: str | None = None,
    period: str | None = None,
    all_registered: bool = False,
    tasks: DataFrame | None = None,
    decimals: int | None = TABLE_DECIMALS,
) -> DataFrame:
    """Return the scores of *df*, a row for each unit, with its rank in its bloc.

    The scores hold no warnings; `refused` lists them, with `warnings=True`.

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
        decimals: to how many places contents, lines, bonus and penalty are rounded, by the covenant's mode.
            None gives exact fractions, as text. Statuses and ranks always follow the exact points.

    Raises:
        ReportError: a column is unknown, or under *strict* a unit's tasks name another bloc than its figures.
            While the job runs, Spark reports a cell that is refused.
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
    return _score_partitions(df, request, to_output, tasks, strict=strict)


def refused(
    df: DataFrame,
    covenant: Bloc | Covenant | model.Covenant,
    *,
    language: Language,
    registrations: Sequence[Registration] = (),
    stage: str | None = None,
    warnings: bool = False,
) -> DataFrame:
    """Return the refused cells of *df*: unit, column, value, code, and the reason in *language*.

    With *warnings*, these are listed too, each with only its code and its reason. That reads *df* once more.
    """

    def to_table(cells: Sequence[BadCell]) -> pa.Table:
        # A row's number counts within its partition, so it would mean nothing to the caller.
        table = as_table(cells, language).drop("row")
        return pa.table(table.select(UNIT, *table.drop(UNIT).columns))

    def list_warnings(scores: ScoredFrame) -> pa.Table:
        return to_table([BadCell(0, "", None, warning) for warning in scores.warnings])

    request = Request(minimal_bloc(covenant, registrations), stage)
    refusals = _score_partitions(df, request, lambda scores: to_table(scores.bad))
    if not warnings:
        return refusals
    listed = _score_partitions(df, request, list_warnings)
    # Every partition gives the same warnings about the header.
    return refusals.unionByName(listed.distinct())


def _output_schema(
    input_schema: pa.Schema,
    request: Request,
    to_output: Callable[[ScoredFrame], pa.Table],
    *,
    has_blocs: bool,
) -> pa.Schema:
    """Return the columns and types that *to_output* will give, found by scoring a table without rows."""
    schema = _with_plain_strings(to_output(score_frame(request, input_schema.empty_table()))).schema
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
    *,
    strict: bool = False,
) -> DataFrame:
    """Score *figures* and *tasks* in partitions, and return what *to_output* makes of the scores of each.

    All partitions must score the same stage, so it is looked up in the whole table first.
    """
    figures = _with_local_times(figures)
    if tasks is not None:
        tasks = with_blocs_typed_as(figures, tasks)
    rows = figures if tasks is None else with_task_sums(figures, tasks, request.bloc)
    has_stages = bool(_column_of(STAGE, rows, request))
    # The look-ups avoid `rows`, since each query on it would sum the tasks again.
    tables = [figures] if tasks is None else [figures, tasks]
    if _needs_one_machine(request, has_stages=has_stages):
        rows = _with_strays_refused(rows, _stray_tasks(request, *tables), strict=strict)
        output = to_output(score_frame(request, rows.toArrow()))
        return rows.sparkSession.createDataFrame(_with_plain_strings(output))
    # The rows of other stages stay, since a unit that has no others is awaited.
    key_tables = tables
    if has_stages:
        stage, spellings = _stage(tables, request)
        request = evolve(request, stage=stage)
        tables = [_at_stage(table, spellings, request) for table in tables]
    rows = _with_strays_refused(rows, _stray_tasks(request, *tables), strict=strict)
    key = _partition_key(rows, key_tables, request)
    if key is not None:
        request = evolve(request, rates_in_other_partitions=_telling_rates(tables[0], request))
    return _score_on_cluster(rows, key, request, to_output)


def _stray_tasks(request: Request, figures: DataFrame, tasks: DataFrame | None = None) -> list[Row]:
    """Return the `unit` and `bloc` of tasks whose unit has its figures in another bloc, its `home`."""
    # A registered unit has no namesake, so the scorer itself refuses its second bloc.
    if tasks is None or request.bloc.registrations:
        return []
    members = []
    for table in (figures, tasks):
        column = _column_of(BLOC, table, request)
        if column is None:
            return []
        bloc = text_at(table.columns.index(column))
        pairs = numbered(table).where(bloc != "").select(_unit_names(table, request), bloc)
        pairs = pairs.toDF(UNIT, BLOC).distinct()
        keys = {"unit_key": _exact_key(pairs[UNIT]), "bloc_key": _exact_key(pairs[BLOC])}
        members.append(pairs.withColumns(keys))
    of_figures, of_tasks = members
    without_figures = of_tasks.join(of_figures, ["unit_key", "bloc_key"], "anti")
    homes = of_figures.select("unit_key", BLOC).toDF("unit_key", "home")
    return without_figures.join(homes, "unit_key").collect()


def _with_strays_refused(rows: DataFrame, strays: Sequence[Row], *, strict: bool) -> DataFrame:
    """Return *rows* such that each unit with stray tasks is refused, since their sums would pass for a namesake's."""
    if not strays:
        return rows
    if strict:
        errors = [
            diagnostic(TWO_BLOCS, unit=row[UNIT], first=row["home"], second=row[BLOC])
            for row in strays[:MAX_PROBLEMS]
        ]
        raise ReportError(errors)
    homes = {(row["unit_key"], row["bloc_key"]): row["home"] for row in strays}

    def home_of(unit: str | None, bloc: object) -> str | None:
        return homes.get((name_key(unit or ""), name_key(str(bloc))))

    # The sums join their unit, with a text in place of each number, for which the scorer refuses it.
    home = F.udf(home_of, "string", useArrow=False)(UNIT, BLOC)
    bloc = F.coalesce(home.cast(rows.schema[BLOC].dataType), rows[BLOC])
    value = F.when(home.isNull(), rows[VALUE]).otherwise("in two blocs")
    return rows.withColumns({BLOC: bloc, VALUE: value})


def _with_local_times(df: DataFrame) -> DataFrame:
    """Return *df* with its timestamps as the session shows them, since in UTC a day may be the one before."""
    rows = numbered(df)
    times = [name for name, dtype in rows.dtypes if dtype == "timestamp"]
    local = {name: rows[name].cast("timestamp_ntz") for name in times}
    return rows.withColumns(local).toDF(*df.columns) if local else df


def _score_on_cluster(
    rows: DataFrame,
    key: Column | None,
    request: Request,
    to_output: Callable[[ScoredFrame], pa.Table],
) -> DataFrame:
    """Score *rows* in the partitions that *key* gives them."""
    names = rows.columns
    registrations = request.bloc.registrations
    bloc_column = _column_of(BLOC, rows, request)
    has_blocs = bool(bloc_column) or any(member.bloc for member in registrations)
    schema = _output_schema(to_arrow_schema(rows.schema), request, to_output, has_blocs=has_blocs)

    def score_partition(batches: Iterator[pa.RecordBatch]) -> Iterator[pa.RecordBatch]:
        if all_batches := list(batches):
            table = pa.Table.from_batches(all_batches).rename_columns(names)
            output = _with_plain_strings(to_output(_score_part(table, request)))
            # Where all blocs are blank, the scores come without that column.
            if BLOC in schema.names and BLOC not in output.schema.names:
                output = output.add_column(1, BLOC, pa.nulls(len(output)))
            yield from output.cast(schema).to_batches()

    return _partitioned(rows, key).mapInArrow(score_partition, from_arrow_schema(schema))


def _needs_one_machine(request: Request, *, has_stages: bool) -> bool:
    """Say whether a table has corrections, merged units, or units that need no row.

    It is then not spread over the cluster, but fetched and scored on this machine, within the limits of a folder.
    """
    has_corrections = has_stages and bool(request.year_covenant.corrects)
    has_mergers = any(member.merged_from for member in request.bloc.registrations)
    return has_corrections or request.scores_absent_units or has_mergers


def _score_part(table: pa.Table, request: Request) -> ScoredFrame:
    """Score the rows of one partition. If all are of other stages, their units are awaited, as in a whole table."""
    try:
        return score_frame(request, table)
    except ReportError as error:
        units = name_column({name: name for name in table.column_names})
        if error.diagnostics[0].code != UNKNOWN_STAGE or units is None:
            raise
    if request.bloc.registrations:  # only `all_registered` awaits those
        return score_frame(request, table.schema.empty_table())
    blocs = [name for name in table.column_names if column_role(name) == BLOC]
    rows = pl.DataFrame(table.select([units, *blocs[:1]]))
    rows.columns = [UNIT, BLOC][: rows.width]
    rows = rows.unique(maintain_order=True).with_columns(pl.lit(request.stage).alias(STAGE))
    return score_frame(request, rows)


def _telling_rates(df: DataFrame, request: Request) -> dict[str, list[Fraction]]:
    """Return by measure the per cents that show its scale: the extremes above 1, a bare 1, and the greatest below."""
    vocabulary = Vocabulary.of(request.bloc)
    names = df.columns
    measure, value = _column_of(MEASURE, df, request), _column_of(VALUE, df, request)
    if measure and value:
        cells = [(text_at(names.index(measure)), text_at(names.index(value)))]
    else:
        rates = [
            n for n, name in enumerate(names) if vocabulary.key_for(name) in vocabulary.percentages
        ]
        cells = [(F.lit(names[n]), text_at(n)) for n in rates]
    if not cells or not vocabulary.percentages:
        return {}
    pairs = F.array(*(F.struct(name.alias(MEASURE), text.alias(VALUE)) for name, text in cells))
    number = F.translate(VALUE, ",% ", ".").try_cast("decimal(20,9)")
    small = F.when((number > 0) & (number <= 1) & ~F.col(VALUE).contains("%"), number)
    above_one = F.when(number > 1, number)
    extremes = numbered(df).select(F.inline(pairs)).groupBy(MEASURE)
    rows = extremes.agg(
        F.min(above_one), F.max(above_one), F.max(small), F.max(F.when(small < 1, small))
    )
    return {
        vocabulary.key_for(name) or name: [Fraction(rate) for rate in found if rate is not None]
        for name, *found in rows.collect()
    }


def _with_plain_strings(output: pa.Table) -> pa.Table:
    """Return *output* with plain strings in place of polars' string views."""
    types = {
        field.name: pa.string() if field.type == pa.string_view() else field.type
        for field in output.schema
    }
    return output.cast(pa.schema(types))


def _partitioned(df: DataFrame, key: Column | None) -> DataFrame:
    """Return *df* numbered, the rows of each *key* in one partition and in their order; without a key, all in one."""
    # Moving rows between partitions loses their order, which may break ties, so it is noted and restored.
    rows = numbered(df).withColumn(ORDER, F.monotonically_increasing_id())
    rows = rows.repartition(1) if key is None else rows.withColumn(KEY, key).repartition(KEY)
    return rows.sortWithinPartitions(ORDER).drop(ORDER, KEY)


def _partition_key(rows: DataFrame, tables: Sequence[DataFrame], request: Request) -> Column | None:
    """Return what the numbered *rows* of one bloc share, or None if all must stay together.

    The *tables* are the figures and any tasks, from which *rows* were made. Blocs that must be scored together
    all get the key null.
    """
    bloc = _column_of(BLOC, rows, request)
    # A registered unit may have only one row. To see a second one under another bloc, all must be in one partition.
    if bloc is None or request.bloc.registrations:
        return None
    key = rough_key(rows, bloc)
    members = reduce(type(rows).union, [_units_and_blocs(table, request) for table in tables])
    lacks_bloc = bool(members.where(F.isnull(KEY)).take(1))
    together = _blocs_of_moved_units(tables[0], request)
    if not lacks_bloc:
        return F.when(~key.isin(together), key) if together else key
    # A unit without any bloc may be in each, so no bloc has ranks.
    by_name = members.groupBy(_exact_key(F.col(UNIT))).agg(F.count(KEY).alias("blocs"))
    if by_name.where(F.col("blocs") == 0).take(1):
        return None
    # Any other such row goes with the other rows of its unit.
    same_name = Window.partitionBy(_exact_key(_unit_names(rows, request)))
    key = F.coalesce(key, F.min(key).over(same_name))
    together += _blocs_of_unclear_namesakes(members)
    return F.when(~key.isin(together), key)


def _blocs_of_moved_units(df: DataFrame, request: Request) -> list[str]:
    """Return the keys of the blocs in which a name has rows for different measures or periods, and none for the same.

    Only together can these be judged to be namesakes, or one unit that has moved.
    """
    bloc, stage, measure, period = (
        _column_of(role, df, request) for role in (BLOC, STAGE, MEASURE, PERIOD)
    )
    unit = name_column(
        {name: name for name in df.columns if name not in request.year_covenant.measures}
    )
    if not (unit and bloc and (measure or period)):
        return []
    facts = [text_at(df.columns.index(name)) for name in (stage, measure, period) if name]
    rows = numbered(df).select(rough_key(df, unit), rough_key(df, bloc), F.concat_ws("@", *facts))
    by_name = (
        rows.toDF(UNIT, KEY, MEASURE)
        .groupBy(UNIT)
        .agg(
            F.collect_set(KEY).alias("blocs"),
            (F.size(F.collect_set(MEASURE)) == F.count("*")).alias("shares_none"),
        )
    )
    moved = by_name.where(F.col("shares_none") & (F.size("blocs") > 1))
    return [row[0] for row in moved.select(F.explode("blocs")).distinct().collect()]


def _units_and_blocs(df: DataFrame, request: Request) -> DataFrame:
    """Return the `UNIT` of each row, and the `KEY` of its bloc, which is null if it names none."""
    bloc = _column_of(BLOC, df, request)
    key = rough_key(df, bloc) if bloc else F.lit(None).cast("string")
    return numbered(df).select(_unit_names(df, request).alias(UNIT), key.alias(KEY))


def _blocs_of_unclear_namesakes(members: DataFrame) -> list[str]:
    """Return the keys of the blocs among *members* that share a name, of which some row has no bloc.

    Whose row that is can be settled only beside all these namesakes.
    """
    names = members.distinct().withColumn(UNIT, _exact_key(F.col(UNIT))).groupBy(UNIT)
    blocs = names.agg(F.collect_set(KEY).alias("blocs"), F.max(F.isnull(KEY)).alias("has_blank"))
    unclear = blocs.where(F.col("has_blank") & (F.size("blocs") > 1))
    return [row[0] for row in unclear.select(F.explode("blocs")).distinct().collect()]


def _unit_names(df: DataFrame, request: Request) -> Column:
    """Return the names of the units once *df* is numbered; blanks if no column is known to hold them."""
    measures = request.year_covenant.measures
    column = name_column({name: name for name in df.columns if name not in measures})
    return text_at(df.columns.index(column)) if column else F.lit("")


def _exact_key(names: Column) -> Column:
    """Return what all spellings of a name share, and no other name. This runs Python, unlike `rough_key`."""
    # Without `useArrow`, Spark tries to read the kind of function from its type hints, and warns.
    return F.udf(name_key, "string", useArrow=False)(names)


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
    rows = numbered(df).where(text_at(df.columns.index(column)).isin(spellings))
    return rows.toDF(*df.columns)


def _distinct(rows: DataFrame, position: int) -> list[str]:
    return sorted(row[0] for row in rows.select(text_at(position)).distinct().collect())


def _column_of(role: str, df: DataFrame, request: Request) -> str | None:
    """Return the first column with a *role* such as `bloc`, by its id or its title; a measure's id has no role."""
    names = (name for name in df.columns if name not in request.year_covenant.measures)
    return next((name for name in names if column_role(name) == role), None)
