"""polars and DuckDB: a translated covenant as a query in floats, which gives contents, total and rank."""

from __future__ import annotations

import duckdb
import polars as pl

from benchmarks.peers.translation import Translation


class PolarsQuery:
    """A lazy query, whose expressions are built beforehand. At these sizes it is quickest *in_memory*."""

    def __init__(self, sql: Translation, *, in_memory: bool = False) -> None:
        self.name = "polars, in memory" if in_memory else "polars"
        self._engine = "in-memory" if in_memory else "auto"
        *self._stages, self._results = (
            {name: pl.sql_expr(text) for name, text in stage.items()}
            for stage in (*sql.stages, sql.results)
        )

    def score(self, frame: pl.DataFrame) -> pl.DataFrame:
        """Return the scores of a frame."""
        return self._scores(frame.lazy()).collect(engine=self._engine)

    def _scores(self, rows: pl.LazyFrame) -> pl.LazyFrame:
        for stage in self._stages:
            rows = rows.with_columns(**stage)
        rows = rows.select("unit", **self._results)
        return rows.with_columns(rank=pl.col("total").rank("min", descending=True))


class DuckDBQuery:
    """A query on an open connection. Its rows come in any order."""

    name = "DuckDB"

    def __init__(self, sql: Translation) -> None:
        self._connection = duckdb.connect()
        query = "figures"
        for stage in sql.stages:
            query = f"(select *, {_named(stage)} from {query})"  # noqa: S608
        query = f"(select unit, {_named(sql.results)} from {query})"  # noqa: S608
        self._query = f"select *, rank() over (order by total desc) as rank from {query}"  # noqa: S608

    def score(self, frame: pl.DataFrame) -> pl.DataFrame:
        """Return the scores of a frame."""
        self._connection.register("figures", frame.to_arrow())
        return self._connection.sql(self._query).pl()


def _named(expressions: dict[str, str]) -> str:
    return ", ".join(f'{text} as "{name}"' for name, text in expressions.items())
