"""Agencies as Decree 335 has them, with leaders and leave: `python -m benchmarks.agencies OFFICIALS`.

The command runs `covenant-rules score` on so many officials, and compares its table with the peer's.
"""

from __future__ import annotations

import os
import sys
from collections.abc import Iterator
from pathlib import Path
from random import Random
from tempfile import TemporaryDirectory

import polars as pl
import yaml

import covenant_rules as cr
from benchmarks.ministry import one_province
from benchmarks.peers import agencies_in_polars
from benchmarks.peers.agencies_in_polars import AGENCY_SIZE, TEAM_SIZE
from benchmarks.sizes import MONTHS, write_officials
from benchmarks.timing import (
    Comparison,
    Timing,
    scaled,
    time_call,
    time_folders,
    time_once,
    verdict,
)

OFFICIALS = 3000
NATION = 2_000_000
SHARE_ON_LEAVE = 0.05
SHARE_OF_WEAK_MONTHS = 0.03
PERIODS = [f"t{month}" for month in range(1, MONTHS + 1)]
FAILING = {"from": "staff", "take": "points", "period": "each", "is": "< 50", "over": "sum"}


def write_agencies(folder: Path, count: int, first: int = 0) -> None:
    """Write one year of *count* officials. Every tenth leads a team, and every fiftieth heads an agency."""
    folder.mkdir(parents=True)
    write_officials(folder, count, "csv", first)
    dice = Random(first)  # noqa: S311
    registrations = yaml.safe_load((folder / "registrations.yaml").read_bytes())
    names = [unit["unit"] for unit in registrations["units"]]
    staff = {}
    leave = []
    for number, name in enumerate(names):
        if number % TEAM_SIZE == 0:
            registrations["units"][number]["post"] = "lanh-dao"
            size = TEAM_SIZE if number % AGENCY_SIZE else AGENCY_SIZE
            staff[name] = names[number + 1 : number + size]
        elif dice.random() < SHARE_ON_LEAVE:
            start = dice.randrange(MONTHS)
            leave += [(name, period) for period in PERIODS[start : start + dice.randint(1, 5)]]
    links = {"sources": {"staff": {"path": ".", "match": staff}}, "figures": {"failing": FAILING}}
    for name, document in (("registrations", registrations), ("links", links)):
        (folder / f"{name}.yaml").write_text(yaml.safe_dump(document), encoding="utf-8")
    _adapt_reports(folder / "reports", list(staff), leave, dice)


def _adapt_reports(
    reports: Path, leaders: list[str], leave: list[tuple[str, str]], dice: Random
) -> None:
    """Take out the months of leave, make some months weak, and add what leaders report."""
    month = ["unit", "period"]
    away = pl.DataFrame(leave, dict.fromkeys(month, pl.String), orient="row")
    tasks = pl.read_csv(reports / "tasks.csv").join(away, month, "anti", maintain_order="left")
    months = tasks.select(month).unique(maintain_order=True)
    is_weak = pl.Series([dice.random() < SHARE_OF_WEAK_MONTHS for _ in range(len(months))])
    tasks = tasks.join(months.with_columns(is_weak=is_weak), month, maintain_order="left")
    done = pl.when("is_weak").then(pl.col("done") // 8 + 2).otherwise("done")
    tasks.with_columns(done=done).drop("is_weak").write_csv(reports / "tasks.csv")

    marks = pl.read_csv(reports / "marks.csv", infer_schema=False)
    marks = marks.with_columns(period=pl.col("measure").str.extract("@(.*)"))
    marks = marks.join(away, month, "anti", maintain_order="left")
    marks = marks.drop("period").with_columns(note=pl.lit(None, pl.String))
    rows = [(name, f"not_applicable:@{period}", "yes", "nghỉ ốm") for name, period in leave]
    for name in leaders:
        for period in PERIODS:
            for fact in ("organised", "united"):
                answer = "yes" if dice.random() < 0.9 else "no"
                rows.append((name, f"{fact}@{period}", answer, None))
    marks.vstack(pl.DataFrame(rows, marks.schema, orient="row")).write_csv(reports / "marks.csv")


def write_nation(folder: Path, count: int, part_size: int = AGENCY_SIZE) -> None:
    """Write *count* officials into subfolders of *part_size* each."""
    for first in range(0, count, part_size):
        write_agencies(folder / f"part-{first:07}", min(part_size, count - first), first)


def count_differing(ours: pl.DataFrame, theirs: pl.DataFrame) -> int:
    """Return how many officials have another total or class in one table than in the other."""
    both = ours.join(theirs, on="unit", how="full")
    has_same_total = (pl.col("total") - pl.col("total_right")).abs() < 1e-6
    return len(both) - len(both.filter(has_same_total, pl.col("class") == pl.col("class_right")))


def _classes(nation: Path) -> pl.DataFrame:
    rows = []
    for folder in sorted(nation.iterdir()):
        standings = cr.score(cr.load(folder))
        classes = cr.conclude(standings).classes
        rows += [(result.unit, float(result.total), classes[result.unit]) for result in standings]
    return pl.DataFrame(rows, ["unit", "total", "class"], orient="row")


def agencies(folder: Path, scale: float) -> Iterator[Comparison | Timing]:
    """From files to classes beside polars, as one year, as a folder for each agency, and from tables."""
    count = scaled(OFFICIALS, scale)
    for name, part_size in (("one year", count), ("agencies", AGENCY_SIZE)):
        write_nation(folder / name, count, part_size)
        seconds, ours = time_once(lambda name=name: _classes(folder / name))
        peer_seconds, theirs = time_call(agencies_in_polars.classes, folder / name)
        call = f"{count:,} officials from folders, as {name}"
        yield Comparison(call, seconds, "polars", peer_seconds, verdict(count_differing(ours, theirs)))
        projection = f"two million officials in folders of {part_size:,}, projected"
        yield Timing(projection, seconds * NATION / count)
    yield one_province(folder / "province", scale)


def measure_recipe(folder: Path, count: int) -> str:
    """Return the time, the memory and the verdict of the command on *count* officials."""
    nation = folder / "nation"
    table = folder / "classes.csv"
    write_nation(nation, count)
    waited, seconds, megabytes = time_folders(nation, table)
    results = verdict(count_differing(pl.read_csv(table), agencies_in_polars.classes(nation)))
    return (
        f"{count:,} officials: {waited:.0f} s on {os.cpu_count()} cores, {seconds:.0f} s of processor time, "
        f"{megabytes:.0f} MB in the largest process; totals and classes: {results}"
    )


if __name__ == "__main__":
    with TemporaryDirectory() as temporary:
        print(measure_recipe(Path(temporary), int(sys.argv[1])))  # noqa: T201
