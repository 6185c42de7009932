"""Officials who lead nobody, from the files of their marks and task lists to totals."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

import polars as pl

import covenant_rules as cr
from benchmarks.peers import officials_in_polars
from benchmarks.results import compare
from benchmarks.sizes import write_officials
from benchmarks.timing import Comparison, Timing, middle_of, rounds_for, scaled, time_once

OFFICIALS = 3000


def officials(folder: Path, scale: float) -> Iterator[Comparison | Timing]:
    """A year through `batch` beside polars."""
    count = scaled(OFFICIALS, scale)
    write_officials(folder, count, "csv")
    reports = folder / "reports"
    ours = folder / "ours.parquet"
    theirs = folder / "theirs.parquet"
    covenant = (folder / "covenant.yaml").read_bytes()
    registrations = (folder / "registrations.yaml").read_bytes()
    load_seconds, bloc = time_once(lambda: cr.load(covenant, registrations=registrations))

    def measure() -> Comparison:
        seconds, _ = time_once(lambda: cr.batch(bloc, reports, ours))
        peer_seconds, _ = time_once(
            lambda: officials_in_polars.scores(reports).sink_parquet(theirs)
        )
        tables = map(pl.read_parquet, (ours, theirs))
        results = compare(*tables, officials_in_polars.RESULTS)
        call = f"`batch` of {count:,} officials without leaders, to totals"
        return Comparison(call, seconds, "polars", peer_seconds, results)

    yield middle_of(measure, rounds_for(scale))
    yield Timing(f"`load` of the covenant and {count:,} officials' registrations", load_seconds)
