"""Officials with task lists on local Spark, in the processor time of Python and Java together."""

from __future__ import annotations

import os
import sys
from collections.abc import Iterator
from contextlib import suppress
from importlib.util import find_spec
from pathlib import Path
from typing import TYPE_CHECKING

import polars as pl

import covenant_rules as cr
from benchmarks.peers import officials_in_polars
from benchmarks.results import compare
from benchmarks.sizes import GROUP_SIZE, write_officials
from benchmarks.timing import Comparison, Timing, scaled, time_once

if TYPE_CHECKING:
    from pyspark.sql import SparkSession

WARM_UP = 500
OFFICIALS = 3000
NOT_A_LEADER = ("'not_applicable:2.2' as measure", "'yes' as value")
SETTINGS = {
    "spark.ui.enabled": "false",
    "spark.ui.showConsoleProgress": "false",
    "spark.sql.shuffle.partitions": 2,
    "spark.driver.bindAddress": "127.0.0.1",
    "spark.driver.host": "127.0.0.1",
}


def _seconds_of_tree(process: int) -> float:
    """Return the processor time of a process and its descendants, as Linux counts it."""
    folder = Path(f"/proc/{process}")
    ticks = (folder / "stat").read_text(encoding="utf-8").rpartition(")")[2].split()[11:15]
    seconds = sum(map(int, ticks)) / os.sysconf("SC_CLK_TCK")
    for children in folder.glob("task/*/children"):
        with suppress(OSError):  # a thread may end meanwhile
            seconds += sum(map(_seconds_of_tree, map(int, children.read_bytes().split())))
    return seconds


def spark(folder: Path, scale: float) -> Iterator[Comparison | Timing]:
    """A first job with the start of Java, and then a larger one beside polars."""
    if not find_spec("pyspark"):
        return
    from pyspark.sql import SparkSession  # noqa: PLC0415  (an extra)

    os.environ["PYSPARK_PYTHON"] = sys.executable
    few = scaled(WARM_UP, scale)
    count = scaled(OFFICIALS, scale)
    first = folder / "first"
    second = folder / "second"
    for year, size in ((first, few), (second, count)):
        year.mkdir()
        write_officials(year, size, "csv")

    start = _seconds_of_tree(os.getpid())
    with SparkSession.builder.master("local[1]").config(map=SETTINGS).getOrCreate() as session:
        _score(session, first)
        warm = _seconds_of_tree(os.getpid())
        ours = _score(session, second)
        seconds = _seconds_of_tree(os.getpid()) - warm
    peer_seconds, theirs = time_once(
        lambda: officials_in_polars.scores(second / "reports").collect()
    )
    results = compare(ours, theirs, officials_in_polars.RESULTS)
    call = f"`spark.score` of {count:,} officials, Java warm"
    yield Comparison(call, seconds, "polars", peer_seconds, results)
    yield Timing(f"starting Spark, and a first job of {few:,} officials", warm - start)


def _score(session: SparkSession, year: Path) -> pl.DataFrame:
    from covenant_rules.spark import score  # noqa: PLC0415  (an extra)

    marks = session.read.csv(str(year / "reports/marks.csv"), header=True)
    tasks = session.read.csv(str(year / "reports/tasks.csv"), header=True)
    posts = marks.select("unit").distinct().selectExpr("unit", *NOT_A_LEADER)
    bloc = f"string(int(substr(unit, 2)) div {GROUP_SIZE}) as bloc"
    evidence = marks.union(posts).selectExpr("*", bloc)
    covenant = cr.load((year / "covenant.yaml").read_bytes()).covenant
    return pl.DataFrame(score(evidence, covenant, tasks=tasks).toArrow())
