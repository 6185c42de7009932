"""A drawn province as one query in floats. It checks nothing, and knows the shape of the agencies."""

from __future__ import annotations

from pathlib import Path

import polars as pl
from polars import col

from benchmarks.drawn_provinces import ANSWERS, BODIES, CLASSES, MARKS
from benchmarks.peers.agencies_in_polars import AGENCY_SIZE, TEAM_SIZE

MONTH = ["unit", "period"]


def results(province: Path) -> pl.DataFrame:
    """Return each person's `class`, and the total in hundredths as `low`, since a gap counts as 0."""
    people, months, tasks = (
        pl.scan_parquet(province / f"{name}.parquet") for name in ("people", "months", "tasks")
    )
    calendar = pl.LazyFrame({"month": range(1, 13)}).with_columns(period=pl.format("t{}", "month"))
    worked = (
        people.with_columns(number=col("unit").str.strip_prefix("cc-").cast(pl.Int64))
        .join(calendar, how="cross")
        .filter(col("month") >= col("joined").dt.month())
        .join(months, MONTH, how="left")
        .filter(~col("on_leave").fill_null(value=False))
        .join(tasks.group_by(MONTH).agg(shares=_sum_of_shares()), MONTH, how="left")
        .with_columns(col("shares").fill_null(0), common=pl.sum_horizontal(*MARKS))
        .with_columns(points=col("common") + 70 * col("shares") / 3)
        .with_columns(points=_with_leaders(TEAM_SIZE))
        .with_columns(points=_with_leaders(AGENCY_SIZE))
    )
    is_whole = (col("month") > col("joined").dt.month()) | (col("joined").dt.day() == 1)
    years = worked.group_by("unit").agg(
        low=_hundredths(col("points").mean()), whole_months=is_whole.sum()
    )
    rated = people.join(years, "unit", how="left").with_columns(level=_level())
    return rated.select("unit", "low", _class().alias("class")).collect()


def _hundredths(points: pl.Expr) -> pl.Expr:
    """Round half up. The tiny amount lifts a float that falls just short of the half."""
    return (100 * points + 0.5 + 1e-9).floor().cast(pl.Int64)


def _sum_of_shares() -> pl.Expr:
    """Return quantity, quality and progress together, each from 0 to 1."""
    weight, done = col("coefficient"), col("done")
    assigned = (weight * col("assigned")).sum()
    quantity, quality, progress = (
        ((weight * count.clip(0)).sum() / assigned).clip(0, 1)
        for count in (done, done - col("defects") / 4, done - col("late") / 4)
    )
    return quantity + quality + progress


def _with_leaders(size: int) -> pl.Expr:
    """Return each month's points, with those of the first of every *size* people by Article 15.3."""
    is_leader = col("number") % size == 0
    fails = ~is_leader & (_hundredths(col("points")) < 5000)
    nobody_fails = ~fails.any().over(col("number") // size, "month")
    # Three further shares, each a whole if it is met and else a half.
    leading = (3 + pl.sum_horizontal(nobody_fails, *ANSWERS)) / 2
    points = col("common") + 70 * (col("shares") + leading) / 6
    return pl.when(is_leader, col("month") >= col("leads_from")).then(points).otherwise("points")


def _level() -> pl.Expr:
    """Return the position in `CLASSES` before the quota."""
    by_points = pl.sum_horizontal(col("low") < least for least in (9000, 7000, 5000))
    by_body = col("body").replace_strict(BODIES, range(4), default=0)
    by_violation = pl.when(col("violation").is_not_null()).then(3)
    is_rated = col("low").is_not_null() & ((col("whole_months") >= 6) | col("is_sick"))
    return pl.when(is_rated).then(pl.max_horizontal(by_points, by_body, by_violation))


def _class() -> pl.Expr:
    places = (col("level") <= 1).sum().over("group") // 6  # a fifth of those who stay good
    rank = pl.when(col("level") == 0).then("low").rank("max", descending=True).over("group")
    level = pl.when(rank > places).then(1).otherwise("level")
    return level.replace_strict(range(4), CLASSES, default=None)
