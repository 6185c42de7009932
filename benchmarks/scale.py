"""Score 10,000 to two million rows beside DuckDB and polars, and the smaller tables beside zen-engine."""

from __future__ import annotations

import sys
from argparse import ArgumentParser
from collections.abc import Mapping, Sequence
from concurrent.futures import ProcessPoolExecutor
from contextlib import ExitStack
from importlib.util import find_spec
from multiprocessing import get_context
from pathlib import Path
from tempfile import TemporaryDirectory

import polars as pl
from attrs import evolve

from benchmarks import report
from benchmarks.peers.at_scale import exact_hundredths
from benchmarks.scale_report import Result, draw_plot, tables
from benchmarks.scale_sides import (
    OURS,
    POLARS,
    POLARS_IN_MEMORY,
    SIDES,
    ZEN,
    run,
    warm_up,
    write_table,
)
from benchmarks.scale_tables import Job, as_exported, draw_table

PAGE = Path(__file__).parents[1] / "docs/benchmarks.md"
IMAGE = "![Time against rows for the library, DuckDB, polars and zen-engine](scale.svg)"
ROUNDS = 5
SMALL = 100_000  # the most rows of `--small`, and of zen-engine
MILLION = 1_000_000
SIZES = (10_000, SMALL, MILLION, 2 * MILLION)
CHECKED_ROWS = 200
PLOTTED = ("officials", "money")
JOBS = (
    *(Job(covenant, rows) for covenant in PLOTTED for rows in SIZES),
    Job("rates", MILLION),
    Job("officials", MILLION // 2, "CSV"),
    Job("officials", MILLION // 2, "Parquet"),
    Job("officials", SMALL, is_dirty=True),
    Job("money", SMALL, is_dirty=True),
    Job("officials", SMALL, has_two_decimals=True),
    Job("money", SMALL, has_two_decimals=True),
)
WORKBOOK = Job("rates", SMALL, "Excel")


def measure(job: Job, rounds: int) -> dict[str, Result]:
    """Return the result of each side. Each has a new process, and they take turns in every round."""
    clean = draw_table(job)
    table = as_exported(clean, job) if job.is_dirty else clean
    has_zen = job.title in PLOTTED and job.rows <= SMALL and find_spec("zen")
    sides = [side for side in SIDES if side != ZEN or has_zen]
    usages = {side: [] for side in sides}
    totals = {}
    with TemporaryDirectory() as folder, ExitStack() as stack:
        path = write_table(job, table, Path(folder))
        workers = {
            side: stack.enter_context(ProcessPoolExecutor(1, get_context("spawn")))
            for side in sides
        }
        warming = [worker.submit(warm_up, side, job, path) for side, worker in workers.items()]
        for future in warming:
            future.result()
        for side, worker in workers.items():
            usage, totals[side] = worker.submit(run, side, job, path, wants_totals=True).result()
            usages[side].append(usage)
        for _ in range(rounds - 1):
            for side, worker in workers.items():
                usage, _ = worker.submit(run, side, job, path, wants_totals=False).result()
                usages[side].append(usage)
    # A row with a gap has a range of totals, which no peer gives.
    is_complete = table.select(pl.all_horizontal(pl.all().is_not_null())).to_series()
    misrounded = count_misrounded(job, clean.filter(is_complete), totals)
    results = {side: Result(usages[side], misrounded[side]) for side in sides}
    engines = (results[POLARS], results.pop(POLARS_IN_MEMORY))
    return results | {POLARS: min(engines, key=lambda result: result.seconds("processor"))}


def count_misrounded(
    job: Job, rows: pl.DataFrame, totals: Mapping[str, pl.DataFrame]
) -> dict[str, int]:
    """Return how many totals of each side are a hundredth off; fractions decide wherever the sides differ.

    Raises:
        ValueError: a total of ours is wrong, or a peer's is missing or further off.
    """
    units = rows.select("unit")
    for side, own in totals.items():
        in_order = units.join(own, on="unit", how="left", maintain_order="left")
        rows = rows.with_columns(in_order["total"].alias(side))
    is_disputed = pl.any_horizontal(pl.col(*totals).ne_missing(pl.col(OURS)))
    counts = dict.fromkeys(totals, 0)
    criteria = job.criteria
    for row in rows.filter(is_disputed | (pl.int_range(pl.len()) < CHECKED_ROWS)).to_dicts():
        exact = exact_hundredths(criteria, row)
        for side in totals:
            tolerance = 0 if side == OURS else 1
            if row[side] is None or abs(row[side] - exact) > tolerance:
                message = (
                    f"{job.title}: {side} gives {row['unit']} {row[side]} hundredths, not {exact}"
                )
                raise ValueError(message)
            counts[side] += row[side] != exact
    return counts


def main(arguments: Sequence[str] | None = None) -> None:
    """Print the tables; each job is named on the standard error as it begins."""
    parser = ArgumentParser(prog="python -m benchmarks.scale", description=__doc__)
    parser.add_argument("--small", action="store_true", help=f"one round of at most {SMALL:,} rows")
    parser.add_argument("--workbook", action="store_true", help="the workbook, and no other table")
    parser.add_argument(
        "--write", action="store_true", help="update docs/benchmarks.md and docs/scale.svg"
    )
    options = parser.parse_args(arguments)
    if options.workbook and not find_spec("fastexcel"):
        parser.error("--workbook needs fastexcel: pip install --group bench")
    if (
        options.write
        and not options.workbook
        and not (find_spec("matplotlib") and find_spec("zen"))
    ):
        parser.error("--write needs matplotlib and zen-engine: pip install --group bench")
    jobs = [evolve(job, rows=min(job.rows, SMALL)) for job in JOBS] if options.small else JOBS
    if options.workbook:
        jobs = [WORKBOOK]
    results = {}
    for job in dict.fromkeys(jobs):
        print(f"{job.title}: {job.rows:,} rows", file=sys.stderr)  # noqa: T201
        rounds = 1 if options.small else ROUNDS
        results[job] = measure(job, rounds)
    print(tables(results), report.describe_machine(), sep="\n\n")  # noqa: T201
    if options.write and options.workbook:
        report.update_page(PAGE, "workbook", tables(results))
    elif options.write:
        report.update_page(PAGE, "scale", f"{IMAGE}\n\n{tables(results)}")
        draw_plot(PAGE.with_name("scale.svg"), results, PLOTTED)


if __name__ == "__main__":
    main()
