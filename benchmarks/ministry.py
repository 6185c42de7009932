"""Rate two million drawn officials with `examples/ministry.py`, and compare the results. It needs Linux."""

from __future__ import annotations

import os
import re
import subprocess
import sys
from argparse import ArgumentParser
from collections import Counter
from collections.abc import Sequence
from concurrent.futures import ProcessPoolExecutor
from contextlib import suppress
from multiprocessing import get_context
from pathlib import Path
from tempfile import TemporaryDirectory
from time import perf_counter, process_time

import polars as pl
from polars import col

from benchmarks import report
from benchmarks.drawn_provinces import write_province
from benchmarks.peers import provinces_in_fractions, provinces_in_polars
from benchmarks.peers.agencies_in_polars import AGENCY_SIZE
from benchmarks.scale_sides import Usage
from benchmarks.timing import Comparison, time_call, verdict
from benchmarks.workloads import ROOT

EXAMPLE = ROOT / "examples/ministry.py"
PAGE = ROOT / "docs/benchmarks.md"
PROVINCES = 40
PROVINCE_SIZE = 50_000
IN_FRACTIONS = 4 * AGENCY_SIZE  # people of each province
SECONDS_BETWEEN_LOOKS = 0.25


def run_example(provinces: Sequence[Path]) -> Usage:
    """Return the example's times, with its start, and the sum of its processes' peaks of memory."""
    peaks: dict[str, float] = {}
    processor, clock = _seconds_of_children(), perf_counter()
    command = [sys.executable, str(EXAMPLE), *map(str, provinces)]
    with subprocess.Popen(command, stdout=subprocess.DEVNULL) as process:  # noqa: S603
        while process.poll() is None:
            with suppress(subprocess.TimeoutExpired):
                process.wait(SECONDS_BETWEEN_LOOKS)
            peaks |= _peak_megabytes(process.pid)
    if process.returncode:
        raise subprocess.CalledProcessError(process.returncode, command)
    return Usage(_seconds_of_children() - processor, perf_counter() - clock, sum(peaks.values()))


def _seconds_of_children() -> float:
    times = os.times()
    return times.children_user + times.children_system


def _peak_megabytes(parent: int) -> dict[str, float]:
    """Return the peak so far of a process and of each of its children, by their ids."""
    peaks = {}
    for folder in Path("/proc").glob("[0-9]*"):
        with suppress(OSError, KeyError):  # the process has just ended
            status = (folder / "status").read_text(encoding="utf-8", errors="replace")
            numbers = dict(re.findall(r"(\w+):\s+(\d+)", status))
            if str(parent) in (numbers["Pid"], numbers["PPid"]):
                peaks[numbers["Pid"]] = int(numbers["VmHWM"]) / 1024
    return peaks


def compare(province: Path, by_query: pl.DataFrame) -> Counter[str]:
    """Count the example's results of each kind, and the people for whom a peer's are `differing`."""
    ours = pl.read_parquet(province / "results.parquet")
    ours = ours.with_columns((col("total", "low", "high") * 100).cast(pl.Int64))
    both = ours.join(by_query, "unit", how="full", suffix="_query", validate="1:1")
    agrees = (
        col("unit").eq_missing(col("unit_query"))
        & col("low").eq_missing(col("low_query"))
        & col("total").eq_missing(pl.when(col("low") == col("high")).then("low"))
        # The query knows no open class; only the fractions check that one is rightly open.
        & (col("class").is_null() | col("class").eq_missing(col("class_query")))
    )
    differing = set(both.filter(~agrees).select(pl.coalesce("unit", "unit_query")).to_series())
    exact = provinces_in_fractions.results(province, IN_FRACTIONS)
    sample = ours.filter(col("unit").is_in(list(exact))).select("unit", "low", "high", "class")
    differing |= {unit for unit, *result in sample.rows() if tuple(result) != exact[unit]}
    return Counter(
        people=len(ours),
        totals=ours["total"].count(),
        ranges=len(ours.filter(col("low") < col("high"))),
        classes=ours["class"].count(),
        open_classes=len(both.filter(col("class").is_null(), col("class_query").is_not_null())),
        in_fractions=len(sample),
        differing=len(differing),
    )


def one_province(folder: Path, scale: float) -> Comparison:
    """Return the example's row beside those of the officials' folders."""
    count = AGENCY_SIZE * max(1, round(scale * PROVINCE_SIZE / AGENCY_SIZE))
    write_province(folder, count)
    usage = run_example([folder])
    peer_seconds, by_query = time_call(provinces_in_polars.results, folder)
    results = verdict(compare(folder, by_query)["differing"])
    call = f"{count:,} officials from tables, by `ministry.py`"
    return Comparison(call, usage.processor, "polars", peer_seconds, results)


def measure(folder: Path, province_count: int, size: int) -> tuple[Usage, Usage, Counter[str]]:
    """Return the usage of the example, that of the query, and the counts of `compare`."""
    provinces = [folder / str(number) for number in range(province_count)]
    with ProcessPoolExecutor(mp_context=get_context("spawn")) as pool:
        firsts = range(0, province_count * size, size)
        list(pool.map(write_province, provinces, [size] * province_count, firsts))
    ours = run_example(provinces)
    processor, clock = process_time(), perf_counter()
    by_query = [provinces_in_polars.results(province) for province in provinces]
    theirs = Usage(process_time() - processor, perf_counter() - clock, None)
    return ours, theirs, sum(map(compare, provinces, by_query), Counter())


def table(province_count: int, ours: Usage, theirs: Usage, counts: Counter[str]) -> str:
    """Return the table for the manual."""
    rows = {
        "time by the clock": _time_and_ratio(ours.clock, theirs.clock),
        "processor time": _time_and_ratio(ours.processor, theirs.processor),
        "peak memory of all processes together": f"{ours.megabytes:,.0f} MB",
        "totals compared with the query": f"{counts['totals']:,}",
        "ranges whose low end was compared with it": f"{counts['ranges']:,}",
        "classes compared with it": f"{counts['classes']:,}",
        "classes left open": f"{counts['open_classes']:,}",
        "people also compared with fractions": f"{counts['in_fractions']:,}",
        "people whose results differ": f"{counts['differing']:,}",
    }
    header = f"| {counts['people']:,} officials in {province_count} provinces | one run |"
    lines = [f"| {name} | {value} |" for name, value in rows.items()]
    return "\n".join([header, "|---|---:|", *lines])


def _time_and_ratio(seconds: float, peer_seconds: float) -> str:
    return f"{report.format_duration(seconds)}, or {seconds / peer_seconds:.2f} × polars"


def main(arguments: Sequence[str] | None = None) -> None:
    """Print the table, and fail if any result differs."""
    parser = ArgumentParser(prog="python -m benchmarks.ministry", description=__doc__)
    parser.add_argument(
        "--provinces", type=int, default=PROVINCES, help=f"how many, of {PROVINCE_SIZE:,} people"
    )
    parser.add_argument("--write", action="store_true", help="update docs/benchmarks.md")
    options = parser.parse_args(arguments)
    with TemporaryDirectory() as folder:
        ours, theirs, counts = measure(Path(folder), options.provinces, PROVINCE_SIZE)
    text = table(options.provinces, ours, theirs, counts)
    print(text, report.describe_machine(), sep="\n\n")  # noqa: T201
    if counts["differing"]:
        sys.exit("Some results differ.")
    if options.write:
        report.update_page(PAGE, "ministry", text)


if __name__ == "__main__":
    main()
