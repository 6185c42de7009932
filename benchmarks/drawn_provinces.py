"""Drawn officials in the four tables of `examples/ministry.py`.

An agency is one group of 50 people. Its first person is the head over all, and every tenth leads the next nine.
The draw has leave, sickness, newcomers, promotions, violations, heads who wait for their body's class, and gaps.
"""

from __future__ import annotations

from pathlib import Path

import numpy as np
import polars as pl
from numpy.random import Generator
from polars import col

from benchmarks.peers.agencies_in_polars import AGENCY_SIZE, TEAM_SIZE

TABLES = ("people", "staff", "months", "tasks")
MARKS = {f"1.{item}": 5 if item <= 2 else 2.5 for item in range(1, 11)}  # with their most points
ANSWERS = ("organised", "united")
CLASSES = ("hoan-thanh-xuat-sac", "hoan-thanh-tot", "hoan-thanh", "khong-hoan-thanh")
BODIES = ("to-chuc-xuat-sac", "to-chuc-tot", "to-chuc-hoan-thanh", "to-chuc-khong-hoan-thanh")
VIOLATIONS = ("suy-thoai", "ky-luat", "tham-nhung")
TASKS = [f"Giải quyết hồ sơ loại {kind}" for kind in range(10)]


def write_province(folder: Path, count: int, first: int = 0, gaps: float = 0.002) -> None:
    """Write *count* people, numbered from *first*. About the share *gaps* of them lack some figure."""
    dice = np.random.default_rng([count, first])
    people = _people(dice, np.arange(first, first + count))
    calendar = _calendar(dice, people)
    # A gap is a mark, a month's marks or a month's tasks, in any of twelve months.
    chance = gaps / 3 / 12
    tables = (
        people.drop("number"),
        _staff(people),
        _months(dice, calendar, chance),
        _tasks(dice, calendar, chance),
    )
    folder.mkdir(parents=True)
    for name, table in zip(TABLES, tables, strict=True):
        table.write_parquet(folder / f"{name}.parquet", compression="snappy")


def _some(dice: Generator, share: float, count: int) -> pl.Series:
    return pl.Series(dice.random(count) < share)


def _people(dice: Generator, numbers: np.ndarray) -> pl.DataFrame:
    count = len(numbers)
    days = np.where(_some(dice, 1 / 30, count), dice.integers(1, 365, count), 0)
    promoted = np.where(_some(dice, 0.1, count), dice.integers(2, 13, count), 1)
    bodies = dice.choice([*BODIES, "open"], count, p=[0.3, 0.5, 0.1, 0.05, 0.05])
    violations = dice.choice(VIOLATIONS, count)
    return pl.DataFrame({"number": numbers}).with_columns(
        unit=pl.format("cc-{}", "number"),
        group=pl.format("phong-{}", col("number") // AGENCY_SIZE),
        joined=pl.Series(np.datetime64("2026-01-01") + days.astype("timedelta64[D]")),
        leads_from=pl.when(col("number") % TEAM_SIZE == 0).then(pl.Series(promoted)),
        is_sick=_some(dice, 0.025, count),
        violation=pl.when(_some(dice, 0.005, count)).then(pl.Series(violations)),
        body=pl.when(col("number") % AGENCY_SIZE == 0).then(pl.Series(bodies)),
    )


def _staff(people: pl.DataFrame) -> pl.DataFrame:
    pairs = pl.concat(
        people.select(leader=pl.format("cc-{}", col("number") // size * size), unit="unit")
        for size in (TEAM_SIZE, AGENCY_SIZE)
    )
    return pairs.filter(col("leader") != col("unit")).unique(maintain_order=True)


def _calendar(dice: Generator, people: pl.DataFrame) -> pl.DataFrame:
    """Return each month since a person joined, with a `weakness` from 0 to 1 that lowers its figures."""
    count = len(people)
    leave_begins = dice.integers(1, 13, count)
    people = people.with_columns(
        takes_leave=col("is_sick") | _some(dice, 0.025, count),
        leave_begins=leave_begins,
        leave_ends=leave_begins + dice.integers(0, 8, count),
        weakness=0.8 * dice.random(count) ** 4,
    )
    rows = people.join(pl.DataFrame({"month": range(1, 13)}), how="cross").sort("number", "month")
    rows = rows.filter(col("month") >= col("joined").dt.month())
    return rows.select(
        "unit",
        period=pl.format("t{}", "month"),
        on_leave=col("takes_leave") & col("month").is_between("leave_begins", "leave_ends"),
        leads=col("month") >= col("leads_from"),
        weakness=pl.when(_some(dice, 0.01, len(rows))).then(0.9).otherwise("weakness"),
    )


def _months(dice: Generator, calendar: pl.DataFrame, gap_chance: float) -> pl.DataFrame:
    count = len(calendar)
    figures = {}
    for name, most in MARKS.items():
        quarters_lost = dice.binomial(8, calendar["weakness"].to_numpy())
        is_given = ~col("on_leave") & ~_some(dice, gap_chance / len(MARKS), count)
        figures[name] = pl.when(is_given).then(pl.Series(most - quarters_lost / 4))
    for name in ANSWERS:
        is_given = col("leads") & ~col("on_leave") & ~_some(dice, gap_chance, count)
        figures[name] = pl.when(is_given).then(_some(dice, 0.9, count))
    months = calendar.select("unit", "period", "on_leave", **figures)
    return months.filter(col("on_leave") | ~_some(dice, gap_chance, count))


def _tasks(dice: Generator, calendar: pl.DataFrame, gap_chance: float) -> pl.DataFrame:
    months = calendar.filter(~col("on_leave") & ~_some(dice, gap_chance, len(calendar)))
    rows = months.select("unit", "period", "weakness").join(
        pl.DataFrame({"task": TASKS}), how="cross", maintain_order="left_right"
    )
    count = len(rows)
    assigned = dice.integers(5, 41, count, dtype=np.int32)
    share_done = (1 - 1.4 * rows["weakness"].to_numpy() * dice.random(count)).clip(0)
    taken_over = dice.random(count) < 0.05
    return rows.drop("weakness").with_columns(
        coefficient=dice.integers(1, 7, count) / 2,
        assigned=assigned,
        done=(assigned * share_done).round().astype(np.int32) + taken_over,
        defects=dice.integers(0, 3, count, dtype=np.int32),
        late=dice.integers(0, 3, count, dtype=np.int32),
    )
