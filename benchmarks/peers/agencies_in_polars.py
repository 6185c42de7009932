"""Totals and classes under Decree 335, with leaders and leave, as a query written for that covenant."""

from __future__ import annotations

from pathlib import Path

import polars as pl

from benchmarks.peers.officials_in_polars import RESULT_POINTS, monthly_shares, rounded

TEAM_SIZE = 10
AGENCY_SIZE = 50


def classes(nation: Path) -> pl.DataFrame:
    """Return the total and the class of each official in the subfolders of *nation*."""
    marks = pl.scan_csv(nation / "*/reports/marks.csv", infer_schema=False)
    marks = marks.group_by("unit", period=pl.col("measure").str.split("@").list.last()).agg(
        common=pl.col("value").cast(pl.Float64, strict=False).sum(),
        merits=(pl.col("value") == "yes").sum(),
    )
    # A month of leave has no tasks, so the join drops it.
    months = monthly_shares(nation / "*/reports/tasks.csv").join(marks, on=["unit", "period"])
    months = months.with_columns(
        points=pl.col("common") + RESULT_POINTS * pl.col("share"),
        number=pl.col("unit").str.slice(1).cast(pl.Int64),
    )
    for size in (TEAM_SIZE, AGENCY_SIZE):
        months = months.with_columns(points=_with_leaders(size))
    years = months.group_by("unit", agency=pl.col("number") // AGENCY_SIZE)
    totals = years.agg(total=rounded(pl.col("points").mean()))
    return totals.with_columns(_class().alias("class")).collect()


def _with_leaders(size: int) -> pl.Expr:
    """Return each month's points, with those of the first in each group of *size* by Article 15.3."""
    is_leader = pl.col("number") % size == 0
    fails = ~is_leader & (rounded(pl.col("points")) < 50)
    nobody_fails = ~fails.any().over(pl.col("number") // size, "period")
    # Three further shares, each a whole if it is met and else a half.
    leading = (3 + nobody_fails.cast(pl.Int64) + pl.col("merits")) / 2
    points = pl.col("common") + RESULT_POINTS * (3 * pl.col("share") + leading) / 6
    return pl.when(is_leader).then(points).otherwise("points")


def _class() -> pl.Expr:
    total = pl.col("total")
    places = (total >= 70).sum().over("agency") // 6  # a fifth of those who stay good
    has_place = total.rank("max", descending=True).over("agency") <= places
    return (
        pl.when(total >= 90, has_place)
        .then(pl.lit("hoan-thanh-xuat-sac"))
        .when(total >= 70)
        .then(pl.lit("hoan-thanh-tot"))
        .when(total >= 50)
        .then(pl.lit("hoan-thanh"))
        .otherwise(pl.lit("khong-hoan-thanh"))
    )
