"""Scores on Spark: the scorer of one machine, run on every partition of a cluster.

All units of a bloc are brought together, so points, ranks and types are those of `covenant_rules.score`.
Every machine of the cluster needs `covenant-rules[spark]` and the plugins of the sheet; see docs/spark.md.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from typing import TYPE_CHECKING

import pyarrow as pa

from covenant_rules.columns.batch import ScoredFrame, as_table, score_frame
from covenant_rules.files.tabular.cells import BLOC, MEASURE, STAGE, UNIT
from covenant_rules.sheet.bloc import Registration
from covenant_rules.sheet.covenant import Covenant
from covenant_rules.text.diagnostics import ReportError, diagnostic
from covenant_rules.text.language import Language

if TYPE_CHECKING:
    from pyspark.sql import DataFrame

ORDER = "#order"


def score(
    df: DataFrame,
    covenant: Covenant,
    *,
    registrations: Sequence[Registration] = (),
    lines: bool = False,
    strict: bool = True,
    executor: str = "auto",  # noqa: ARG001
) -> DataFrame:
    """Return the scores of *df*, a row for each unit, with its rank in its bloc.

    Args:
        df: evidence in wide form, of one stage; without a column `bloc` all units are one bloc.
        covenant: the sheet.
        registrations: what the units signed; without them no unit has filled a slot.
        lines: whether the points of every line are given too.
        strict: whether a refused cell stops the job; else its unit is left out, and `refused` names the cell.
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
    covenant: Covenant,
    *,
    language: Language,
    registrations: Sequence[Registration] = (),
) -> DataFrame:
    """Return the refused cells of *df*: unit, column, value, code, and the reason in *language*."""

    def found(evidence: pa.Table, scores: ScoredFrame) -> pa.Table:
        table, rows = pa.table(as_table(scores.bad, language)), [c.row - 1 for c in scores.bad]
        units = evidence.column(UNIT).take(pa.array(rows, pa.int64())).cast(pa.string())
        return table.set_column(0, UNIT, units)  # the rows of a part are nobody's

    return _mapped(df, covenant, registrations, found, lines=False)


def _mapped(
    df: DataFrame,
    covenant: Covenant,
    registrations: Sequence[Registration],
    found: Callable[[pa.Table, ScoredFrame], pa.Table],
    *,
    lines: bool,
) -> DataFrame:
    """Return what *found* makes of the scores of every partition, in which blocs are whole."""
    from pyspark.sql import functions as F  # noqa: N812, PLC0415
    from pyspark.sql.pandas.types import from_arrow_schema, to_arrow_schema  # noqa: PLC0415

    if STAGE in df.columns:
        raise ReportError(diagnostic("E827", column=STAGE))
    if MEASURE in df.columns:  # what its parts hold would decide the columns of each
        raise ReportError(diagnostic("E828"))

    def scored(table: pa.Table) -> pa.Table:
        return found(table, score_frame(covenant, table, registrations, lines=lines))

    evidence = to_arrow_schema(df.schema)
    kinds = {f.name: f.type for f in scored(evidence.empty_table()).schema}
    schema = pa.schema({n: pa.string() if k == pa.string_view() else k for n, k in kinds.items()})

    def change(batches: Iterator[pa.RecordBatch]) -> Iterator[pa.RecordBatch]:
        if held := list(batches):
            yield from scored(pa.Table.from_batches(held)).cast(schema).to_batches()

    together = df.withColumn(ORDER, F.monotonically_increasing_id())
    together = together.repartition(BLOC if BLOC in df.columns else 1).sortWithinPartitions(ORDER)
    return together.drop(ORDER).mapInArrow(change, from_arrow_schema(schema))
