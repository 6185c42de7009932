"""Scores on Spark: the scorer of one machine, run on every partition of a cluster.

All units of a bloc are brought together, so points, ranks and types are those of `covenant_rules.score`.
Every machine of the cluster needs `covenant-rules[spark]` and the plugins of the sheet; see docs/spark.md.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from typing import TYPE_CHECKING

import pyarrow as pa
from attrs import evolve

from covenant_rules.columns.batch import ScoredFrame, as_table, request_for, score_frame
from covenant_rules.files.tabular.cells import AGREED, BLOC, MEASURE, STAGE, STATED, UNIT
from covenant_rules.files.tabular.labels import column_role
from covenant_rules.sheet.bloc import Bloc, Registration
from covenant_rules.sheet.covenant import Covenant
from covenant_rules.text.diagnostics import ReportError, diagnostic
from covenant_rules.text.language import Language

if TYPE_CHECKING:
    from pyspark.sql import DataFrame

ORDER = "#order"
# What is left of a name without these is the same in all its spellings.
NOT_CONSONANT_OR_DIGIT = "[^bcfghjklmnpqrstvwxz0-9]"


def score(
    df: DataFrame,
    covenant: Bloc | Covenant,
    *,
    registrations: Sequence[Registration] = (),
    lines: bool = False,
    strict: bool = True,
    executor: str = "auto",  # noqa: ARG001
) -> DataFrame:
    """Return the scores of *df*, a row for each unit, with its rank in its bloc.

    Args:
        df: evidence in wide form, of one stage; without a column `bloc` all units are one bloc.
        covenant: the sheet, or a bloc for its sheet and what its units signed.
        registrations: what the units signed; without them no unit has filled a slot.
        lines: whether the points of every line are given too.
        strict: whether a refused cell stops the job; else its unit has the status `refused`, and
            `refused` names the cell.
        executor: has no effect; the number of rows decides what runs them.

    Raises:
        ReportError: a column means nothing; while the job runs, Spark reports a cell that is refused.
    """

    def found(_: pa.Table, scores: ScoredFrame) -> pa.Table:
        if strict and scores.bad:
            raise ReportError([cell.found for cell in scores.bad])
        return pa.table(scores)

    return _mapped(df, covenant, registrations, found, lines=lines)


def refused(
    df: DataFrame,
    covenant: Bloc | Covenant,
    *,
    language: Language,
    registrations: Sequence[Registration] = (),
) -> DataFrame:
    """Return the refused cells of *df*: unit, column, value, code, and the reason in *language*."""

    def found(evidence: pa.Table, scores: ScoredFrame) -> pa.Table:
        table, rows = pa.table(as_table(scores.bad, language)), [c.row - 1 for c in scores.bad]
        units = (
            evidence.column(_column_of(UNIT, evidence.column_names) or 0)
            .take(pa.array(rows, pa.int64()))
            .cast(pa.string())
        )
        return table.set_column(0, UNIT, units)  # the rows of a part are nobody's

    return _mapped(df, covenant, registrations, found, lines=False)


def _mapped(
    df: DataFrame,
    covenant: Bloc | Covenant,
    registrations: Sequence[Registration],
    found: Callable[[pa.Table, ScoredFrame], pa.Table],
    *,
    lines: bool,
) -> DataFrame:
    """Return what *found* makes of the scores of every partition, in which blocs are whole."""
    from pyspark.sql import functions as F  # noqa: N812, PLC0415
    from pyspark.sql.pandas.types import from_arrow_schema, to_arrow_schema  # noqa: PLC0415

    if isinstance(covenant, Bloc):
        registrations = registrations or covenant.registrations
    sheet = covenant.covenant if isinstance(covenant, Bloc) else covenant
    names = df.columns
    heads = [name for name in names if name not in sheet.measures]
    if stage := _column_of(STAGE, heads):
        raise ReportError(diagnostic("E827", column=stage))
    if _column_of(MEASURE, heads):  # what its parts hold would decide the columns of each
        raise ReportError(diagnostic("E828"))
    bloc = _column_of(BLOC, heads)
    fractions = any(name.startswith((f"{STATED}:", f"{AGREED}:")) for name in names)

    def scored(table: pa.Table) -> pa.Table:
        request = request_for(sheet, registrations, stage=None, period=None, lines=lines)
        table = found(table, score_frame(evolve(request, fractions=fractions), table))
        kinds = {
            f.name: pa.string() if f.type == pa.string_view() else f.type for f in table.schema
        }
        return table.cast(pa.schema(kinds))

    if any(member.merged_from for member in registrations):
        # Merged figures decide the types of the scores. All that is registered fits on the driver.
        return df.sparkSession.createDataFrame(scored(df.toArrow()))
    schema = scored(to_arrow_schema(df.schema).empty_table()).schema
    has_blocs = bloc or any(member.bloc for member in registrations)
    if has_blocs and "status" in schema.names and BLOC not in schema.names:
        schema = schema.insert(1, pa.field(BLOC, pa.string()))

    def change(batches: Iterator[pa.RecordBatch]) -> Iterator[pa.RecordBatch]:
        if held := list(batches):
            yield from (
                scored(pa.Table.from_batches(held).rename_columns(names)).cast(schema).to_batches()
            )

    # Spark takes a dot in the name of a column for a path into a struct.
    together = df.toDF(*(f"c{number}" for number, _ in enumerate(names)))
    together = together.withColumn(ORDER, F.monotonically_increasing_id())
    if bloc is None or registrations:  # a registered unit has one row, whichever bloc that names
        together = together.repartition(1)
    else:
        name = F.lower(F.col(f"c{names.index(bloc)}").cast("string"))
        together = together.repartition(F.regexp_replace(name, NOT_CONSONANT_OR_DIGIT, ""))
    return (
        together.sortWithinPartitions(ORDER)
        .drop(ORDER)
        .mapInArrow(change, from_arrow_schema(schema))
    )


def _column_of(role: str, names: Sequence[str]) -> str | None:
    return next((name for name in names if column_role(name) == role), None)
