"""The covenants of `benchmarks.scale`, written by hand for polars, DuckDB and zen-engine, and in plain fractions.

Each call builds and plans its query. It takes a frame and returns one, or takes a file and writes *out*.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from fractions import Fraction
from functools import reduce
from math import floor
from operator import add
from pathlib import Path

import polars as pl

from benchmarks.scale_tables import LEVELS, Criterion, Job

SQL = {
    "mark": "{value}",
    "level": "case {value} when 'A' then 5 when 'B' then 4 when 'C' then 2 else 0 end",
    "faults": "greatest(0, 5 - {value} / 2)",
    "band": "case when {value} >= 95 then 5 when {value} >= 80 then 3 else 0 end",
    "rate": "case when {divisor} = 0 then 5 else 5 * {value} / {divisor} end",
    "money": "least(5, 5 * {value} / {divisor})",
}
ZEN = {
    "mark": "{value}",
    "level": "({value} == 'A' ? 5 : {value} == 'B' ? 4 : {value} == 'C' ? 2 : 0)",
    "faults": "max([0, 5 - {value} / 2])",
    "band": "({value} >= 95 ? 5 : {value} >= 80 ? 3 : 0)",
    "rate": "({divisor} == 0 ? 5 : 5 * {value} / {divisor})",
    "money": "min([5, 5 * {value} / {divisor}])",
}


def by_polars(job: Job, table: pl.DataFrame | Path, out: Path, engine: str = "auto") -> object:
    """Return the contents, total and rank of each unit."""
    scans = {"frame": pl.DataFrame.lazy, "CSV": pl.scan_csv, "Parquet": pl.scan_parquet}
    rows = pl.LazyFrame(_by_fastexcel(table)) if job.form == "Excel" else scans[job.form](table)
    if job.has_dots:
        digits = pl.exclude("unit", "bloc").str.replace_all(".", "", literal=True)
        rows = rows.with_columns(digits.cast(pl.Int64))
    contents = {name: reduce(add, map(_expression, own)) for name, own in job.contents.items()}
    rows = rows.select("unit", "bloc", **contents)
    rows = rows.with_columns(total=reduce(add, map(pl.col, contents)))
    rows = rows.with_columns(pl.col("total", *contents).round(2, "half_away_from_zero"))
    rows = rows.with_columns(rank=pl.col("total").rank("min", descending=True).over("bloc"))
    if job.form == "frame":
        return rows.collect(engine=engine)
    sink = rows.sink_parquet if job.form == "Parquet" else rows.sink_csv
    return sink(out, engine=engine)


def _by_fastexcel(path: Path) -> object:
    """Return the first worksheet as an Arrow batch."""
    import fastexcel  # noqa: PLC0415  (the group `bench` is optional)

    return fastexcel.read_excel(path).load_sheet(0, eager=True)


def _expression(criterion: Criterion) -> pl.Expr:
    value, divisor = pl.col(criterion.value), pl.col(criterion.divisor)
    match criterion.kind:
        case "mark":
            return value
        case "level":
            return (
                pl.when(value == "A")
                .then(5)
                .when(value == "B")
                .then(4)
                .when(value == "C")
                .then(2)
                .otherwise(0)
            )
        case "faults":
            return (5 - value / 2).clip(lower_bound=0)
        case "band":
            return pl.when(value >= 95).then(5).when(value >= 80).then(3).otherwise(0)
        case "rate":
            return pl.when(divisor == 0).then(5).otherwise(5 * value / divisor)
        case _:
            return (5 * value / divisor).clip(upper_bound=5)


def by_duckdb(job: Job, table: object, out: Path) -> object:
    """Return the contents, total and rank of each unit, in any order."""
    import duckdb  # noqa: PLC0415  (it would add to the memory of the other sides)

    column = """replace("{}", '.', '')::bigint""" if job.has_dots else '"{}"'
    sums = []
    for name, criteria in job.contents.items():
        terms = [
            SQL[criterion.kind].format(
                value=column.format(criterion.value), divisor=column.format(criterion.divisor)
            )
            for criterion in criteria
        ]
        sums.append(f"{' + '.join(terms)} as {name}")
    rounded = [f"round({name}, 2) as {name}" for name in job.contents]
    source = "figures" if job.form in ("frame", "Excel") else f"'{table}'"
    query = f"""
        select unit, bloc, {", ".join(rounded)}, round({" + ".join(job.contents)}, 2) as total,
            rank() over (partition by bloc order by total desc) as rank
        from (select unit, bloc, {", ".join(sums)} from {source})
    """  # noqa: S608
    if job.form == "Excel":
        duckdb.register("figures", _by_fastexcel(table))
    if job.form != "frame":
        return duckdb.execute(f"copy ({query}) to '{out}'")
    duckdb.register("figures", table)
    return duckdb.sql(query).to_arrow_table()


def rows_for_zen(job: Job, table: pl.DataFrame) -> list[dict]:
    """Return the rows as dicts, under names that an expression can hold."""
    names = {criterion.divisor: f"{criterion.id}_divisor" for criterion in job.criteria}
    return table.rename(names, strict=False).to_dicts()


def by_zen(job: Job, rows: Sequence[dict], _out: Path) -> dict[str, list]:
    """Return only the total of each unit, by a compiled expression, which is the engine's quickest call."""
    import zen  # noqa: PLC0415  (the group `bench` is optional)

    terms = [
        ZEN[criterion.kind].format(value=criterion.value, divisor=f"{criterion.id}_divisor")
        for criterion in job.criteria
    ]
    total = zen.compile_expression(f"round({' + '.join(terms)}, 2)")
    return {
        "unit": [row["unit"] for row in rows],
        "total": [float(total.evaluate(row)) for row in rows],
    }


def exact_hundredths(criteria: Sequence[Criterion], row: Mapping[str, object]) -> int:
    """Return the total of a clean row in hundredths, rounded half up."""
    return floor(
        100 * sum(_exact_points(criterion, row) for criterion in criteria) + Fraction(1, 2)
    )


def _exact_points(criterion: Criterion, row: Mapping) -> Fraction | int:
    value = row[criterion.value]
    match criterion.kind:
        case "mark":
            return Fraction(value)
        case "level":
            return LEVELS[value]
        case "faults":
            return max(0, 5 - Fraction(value, 2))
        case "band" if value < 80:
            return 0
        case "band":
            return 5 if value >= 95 else 3
        case _:
            return min(5, Fraction(5 * value, row[criterion.divisor]))
