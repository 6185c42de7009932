"""Officials under Decree 335 who lead nobody and worked all year, as a query written by hand, in floats."""

from __future__ import annotations

from pathlib import Path

import polars as pl

RESULTS = ("points:1", "points:2", "total")
MONTHS = 12
RESULT_POINTS = 70
FAULT = 0.25  # of a product, for each defect or delay
NUDGE = 1e-9  # lifts a float that fell just short of a half


def rounded(points: pl.Expr) -> pl.Expr:
    """Return *points* with two decimals, a half rounded up."""
    return (points * 100 + 0.5 + NUDGE).floor() / 100


def monthly_shares(task_files: Path) -> pl.LazyFrame:
    """Return the mean of quantity, quality and timeliness, for each official and month."""
    done = pl.col("done")
    weight = pl.col("coefficient")
    assigned = (weight * pl.col("assigned")).sum()
    products = [done, done - FAULT * pl.col("defects"), done - FAULT * pl.col("late")]
    shares = [((weight * count.clip(0)).sum() / assigned).clip(0, 1) for count in products]
    tasks = pl.scan_csv(task_files, schema_overrides={"coefficient": pl.Float64})
    return tasks.group_by("unit", "period").agg(share=sum(shares) / len(shares))


def scores(reports: Path) -> pl.LazyFrame:
    """Return both contents, the total and the rank of each official, from `marks.csv` and `tasks.csv`."""
    marks = pl.scan_csv(reports / "marks.csv", schema_overrides={"value": pl.Float64})
    common = marks.group_by("unit").agg((pl.col("value").sum() / MONTHS).alias("points:1"))

    months = monthly_shares(reports / "tasks.csv")
    results = months.group_by("unit").agg(
        (RESULT_POINTS * pl.col("share").mean()).alias("points:2")
    )

    total = rounded(pl.col("points:1") + pl.col("points:2"))
    rows = common.join(results, on="unit").with_columns(total=total)
    return rows.with_columns(rank=pl.col("total").rank("min", descending=True))
