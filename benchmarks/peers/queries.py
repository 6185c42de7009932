"""polars and DuckDB: queries in whole hundredths that write the columns of `batch`."""

from __future__ import annotations

from pathlib import Path

import duckdb
import polars as pl

from benchmarks.workloads import CRITERIA

CONTENTS = {f"points:k{first}": range(first, first + 5) for first in range(0, CRITERIA, 5)}
PENALISED = [f"b{n}" for n in range(4, CRITERIA, 5)]
SQL_RULES = (
    "least(1000, (a# + 350) // 700)",
    "greatest(0, 1000 - 75 * a#)",
    "case when a# >= 95 then 1000 when a# >= 80 then 750 else 0 end",
    "case when b# = 0 then 1000 else least(1000, (20000 * a# + 9 * b#) // (18 * b#)) end",
    "greatest(0, least(1000, (5 * (a# * 10)::bigint + 2) // 4) - 50 * b#)",
)


def scan(path: Path) -> pl.LazyFrame:
    """Return the rows of a CSV or Parquet file."""
    return pl.scan_csv(path) if path.suffix == ".csv" else pl.scan_parquet(path)


def write(rows: pl.LazyFrame, path: Path) -> Path:
    """Write a CSV or Parquet file."""
    if path.suffix == ".csv":
        rows.sink_csv(path)
    else:
        rows.sink_parquet(path)
    return path


def _hundredths(number: int) -> pl.Expr:
    a = pl.col(f"a{number}")
    b = pl.col(f"b{number}")
    match number % 5:
        case 0:
            return ((a + 350) // 700).clip(0, 1000)
        case 1:
            return (1000 - 75 * a).clip(0)
        case 2:
            return pl.when(a >= 95).then(1000).when(a >= 80).then(750).otherwise(0)
        case 3:
            return (
                pl.when(b == 0)
                .then(1000)
                .otherwise(((20000 * a + 9 * b) // (18 * b)).clip(0, 1000))
            )
    tenths = (a * 10).round().cast(pl.Int64)
    return (((5 * tenths + 2) // 4).clip(0, 1000) - 50 * b).clip(0)


def with_polars(rows: pl.LazyFrame) -> pl.LazyFrame:
    """Return the scores and ranks of the generated covenant."""
    contents = {name: sum(map(_hundredths, criteria)) for name, criteria in CONTENTS.items()}
    rows = rows.select(
        "unit", "bloc", bonus=0, penalty=50 * pl.sum_horizontal(PENALISED), **contents
    )
    rows = rows.with_columns(total=pl.sum_horizontal(*contents)).with_columns(
        pl.col("total", "bonus", "penalty", *contents).cast(pl.Decimal(38, 2)) / 100,
        rank=pl.col("total").rank("min", descending=True).over("bloc"),
    )
    return rows.with_columns(
        status=pl.lit("final"), low="total", high="total", rank_best="rank", rank_worst="rank"
    )


def with_duckdb(source: Path, target: Path) -> Path:
    """Write the scores and ranks of the generated covenant, in any order."""
    columns = ["unit", "bloc", "0.00 as bonus", f"0.50 * ({' + '.join(PENALISED)}) as penalty"]
    for name, criteria in CONTENTS.items():
        hundredths = " + ".join(SQL_RULES[n % 5].replace("#", str(n)) for n in criteria)
        columns.append(f'({hundredths})::integer * 0.01 as "{name}"')
    total = " + ".join(f'"{name}"' for name in CONTENTS)
    is_csv = source.suffix == ".csv"
    rows = duckdb.read_csv(str(source)) if is_csv else duckdb.read_parquet(str(source))
    rows = rows.project(", ".join(columns)).project(f"*, {total} as total")
    rows = rows.project("*, rank() over (partition by bloc order by total desc) as rank")
    rows = rows.project(
        "*, 'final' as status, total as low, total as high, rank as rank_best, rank as rank_worst"
    )
    if is_csv:
        rows.write_csv(str(target))
    else:
        rows.write_parquet(str(target))
    return target
