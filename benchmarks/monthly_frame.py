"""A wide frame of monthly points, beside the same frame in figures, DuckDB and polars.

Each call has a process of its own, so that its memory is known. This module is also that process.
"""

from __future__ import annotations

import json
import logging
import sys
from collections.abc import Callable, Iterator
from functools import partial
from itertools import product
from pathlib import Path
from typing import TYPE_CHECKING

import numpy as np
import polars as pl
from attrs import frozen

import covenant_rules as cr
from benchmarks.monthly_points import (
    CRITERIA,
    FINED,
    MARKS,
    MONTHS,
    MOST_LATE,
    SHARE_BLANK,
    SHARE_ON_LEAVE,
    STANDARD,
    figures_of,
    monthly_covenant,
)
from benchmarks.timing import (
    Comparison,
    middles,
    rounds_for,
    scaled,
    time_once,
    time_process,
    verdict,
)

if TYPE_CHECKING:
    import duckdb

SIZES = (1000, 50_000)
PEERS = {"figures": "in figures", "duckdb": "DuckDB", "polars": "polars"}
# By the end of a total's range, what a blank counts in each criterion.
BLANKS = {
    "low": {name: -MOST_LATE if name in FINED else 0 for name in CRITERIA},
    "high": dict.fromkeys(CRITERIA, STANDARD),
}


@frozen
class Run:
    """What one call cost, and each person's lowest and highest total in hundredths."""

    seconds: float
    megabytes: float
    totals: list[list[int]]


def monthly_frame(folder: Path, scale: float) -> Iterator[Comparison]:
    """Each size in points, against each peer."""
    for size in SIZES:
        count = scaled(size, scale)
        yield from middles(_one_round(folder, seed, count) for seed in range(rounds_for(scale)))


def _one_round(folder: Path, seed: int, count: int) -> Iterator[Comparison]:
    ours = measure(folder, "points", seed, count)
    if ours.totals != _exact_totals(draw_marks(seed, count)):
        raise AssertionError("our totals are wrong")
    for side, title in PEERS.items():
        peer = measure(folder, side, seed, count)
        differing = sum(own != other for own, other in zip(ours.totals, peer.totals, strict=True))
        yield Comparison(
            f"a frame of {count:,} people in points",
            ours.seconds,
            f"{title}, {peer.megabytes:,.0f} MB",
            peer.seconds,
            verdict(differing),
            megabytes=ours.megabytes,
        )


def measure(folder: Path, side: str, seed: int, count: int) -> Run:
    """Run one *side* in a new process."""
    answer = folder / f"{side}.json"
    command = [
        sys.executable,
        "-m",
        "benchmarks.monthly_frame",
        side,
        str(seed),
        str(count),
        answer,
    ]
    _, megabytes = time_process(command)
    seconds, totals = json.loads(answer.read_text("utf-8"))
    return Run(seconds, megabytes, totals)


@frozen(eq=False)
class Marks:
    """Who is on leave in each month, and the *points* by criterion and month; NaN is a blank."""

    on_leave: dict[int, np.ndarray]
    points: dict[tuple[str, int], np.ndarray]


def draw_marks(seed: int, count: int) -> Marks:
    """Return the year of *count* people."""
    dice = np.random.default_rng(seed)
    first = dice.choice(MONTHS, count)
    length = dice.integers(1, 4, count) * (dice.random(count) < SHARE_ON_LEAVE)
    on_leave = {month: (first <= month) & (month < first + length) for month in MONTHS}
    points = {}
    for criterion, month in product(CRITERIA, MONTHS):
        is_blank = on_leave[month] | (dice.random(count) < SHARE_BLANK)
        points[criterion, month] = np.where(is_blank, np.nan, dice.choice(MARKS, count))
    return Marks(on_leave, points)


def _exact_totals(marks: Marks) -> list[list[int]]:
    """Return the totals in whole numbers: each mark is a number of halves, and the mean is rounded half up."""
    worked = sum(~on_leave for on_leave in marks.on_leave.values())
    ends = []
    for blanks in BLANKS.values():
        halves = 0
        for (criterion, month), points in marks.points.items():
            counted = np.nan_to_num(points, nan=blanks[criterion]) * ~marks.on_leave[month]
            halves += (2 * counted).astype(np.int64)
        ends.append((100 * halves + worked) // (2 * worked))
    return np.transpose(ends).tolist()


def wide_frame(marks: Marks, *, in_figures: bool) -> pl.DataFrame:
    """Return a row for each person, with the marks as points or as the figures that earn them."""
    columns = {}
    for month, on_leave in marks.on_leave.items():
        columns[f"not_applicable:@t{month}"] = on_leave
    for (criterion, month), points in marks.points.items():
        rate, late = figures_of(criterion)
        if not in_figures:
            columns[f"points:{criterion}@t{month}"] = points
        else:
            columns[f"{rate}@t{month}"] = 100 * points / STANDARD
            if criterion in FINED:
                columns[f"{late}@t{month}"] = 0 * points
    frame = pl.DataFrame(columns, nan_to_null=True)
    return frame.with_columns(unit=pl.format("Người số {}", pl.int_range(pl.len())))


def _our_call(frame: pl.DataFrame) -> Callable[[], pl.DataFrame]:
    logging.disable(logging.WARNING)  # they are still found, but would fill the screen
    covenant = cr.load(monthly_covenant()).covenant
    # The first frame of a process imports the columns, and imports are not timed.
    other = cr.covenant_of("Other", [cr.Criterion("a", "Work", 1, graded=1)])
    cr.score(other, pl.DataFrame({"unit": ["a"], "a": [1]}))
    return lambda: cr.score(covenant, frame).table


def _in_duckdb(database: duckdb.DuckDBPyConnection) -> pl.DataFrame:
    ends = []
    for end, blanks in BLANKS.items():
        months = []
        for month in MONTHS:
            cells = [f'coalesce("points:{name}@t{month}", {blanks[name]})' for name in CRITERIA]
            months.append(f'case when not "not_applicable:@t{month}" then {" + ".join(cells)} end')
        ends.append(f"round(list_avg([{', '.join(months)}]), 2) as {end}")
    totals = f"select unit, {', '.join(ends)} from frame"  # noqa: S608  (all names are ours)
    return database.sql(f"select *, rank() over (order by low desc) from ({totals})").pl()  # noqa: S608


def _in_polars(frame: pl.DataFrame) -> pl.DataFrame:
    ends = {}
    for end, blanks in BLANKS.items():
        months = []
        for month in MONTHS:
            cells = [pl.col(f"points:{name}@t{month}").fill_null(blanks[name]) for name in CRITERIA]
            has_worked = ~pl.col(f"not_applicable:@t{month}")
            months.append(pl.when(has_worked).then(pl.sum_horizontal(cells)))
        ends[end] = pl.mean_horizontal(months).round(2, mode="half_away_from_zero")
    totals = frame.lazy().select("unit", **ends)
    return totals.with_columns(rank=pl.col("low").rank("min", descending=True)).collect()


def main(side: str, seed: str, count: str, answer: str) -> None:
    """Write the seconds and the totals of one frame to the file *answer*."""
    frame = wide_frame(draw_marks(int(seed), int(count)), in_figures=side == "figures")
    if side == "duckdb":
        import duckdb  # noqa: PLC0415  (it would add to the memory of the other sides)

        database = duckdb.connect()
        database.register("frame", frame.to_arrow())
        call = partial(_in_duckdb, database)
    elif side == "polars":
        call = partial(_in_polars, frame)
    else:
        call = _our_call(frame)
    seconds, scores = time_once(call)
    in_order = frame.select("unit").join(scores, "unit", maintain_order="left")
    hundredths = (pl.col(*BLANKS).cast(pl.Float64) * 100).round().cast(pl.Int64)
    Path(answer).write_text(json.dumps([seconds, in_order.select(hundredths).rows()]), "utf-8")


if __name__ == "__main__":
    main(*sys.argv[1:])
