"""What runs in the process of one *side* of `benchmarks.scale`: the library, or a peer."""

from __future__ import annotations

import gc
import re
from functools import cache, partial
from pathlib import Path
from time import perf_counter, process_time

import polars as pl
import pyarrow as pa
from attrs import evolve, frozen

import covenant_rules as cr
from benchmarks.peers import at_scale
from benchmarks.scale_tables import Job, covenant_source, draw_table

OURS = "covenant-rules"
DUCKDB = "DuckDB"
POLARS = "polars"
POLARS_IN_MEMORY = "polars, in memory"
ZEN = "zen-engine"
WARM_UP_ROWS = 300


@frozen
class Usage:
    """The seconds of one call, and the peak memory of its process so far, which only Linux tells."""

    processor: float
    clock: float
    megabytes: float | None


def by_library(job: Job, table: pl.DataFrame | Path, out: Path) -> object:
    """Load the covenant anew, so that no call finds a plan, and score the table."""
    from covenant_rules._load.compiled_definition import RECENT_DEFINITIONS  # noqa: PLC0415  (peers need no compiler)

    RECENT_DEFINITIONS.clear()
    covenant = cr.load(covenant_source(job)).covenant
    options = {"decimals": 2} if job.has_two_decimals else {}
    if job.form == "frame":
        return cr.score(covenant, table, **options).table
    return cr.batch(covenant, table, out, **options)


SIDES = {
    OURS: by_library,
    DUCKDB: at_scale.by_duckdb,
    POLARS: at_scale.by_polars,
    POLARS_IN_MEMORY: partial(at_scale.by_polars, engine="in-memory"),
    ZEN: at_scale.by_zen,
}


def write_table(job: Job, table: pl.DataFrame, folder: Path) -> Path:
    """Write the input of a job. A frame travels as one Arrow batch, which is read without a second copy."""
    path = folder / f"{job.covenant}.{job.form.lower()}"
    if job.form == "CSV":
        table.write_csv(path)
    elif job.form == "Excel":
        path = path.with_suffix(".xlsx")
        _write_workbook(table, path)
    elif job.form == "Parquet":
        table.write_parquet(path)
    else:
        arrow = table.rechunk().to_arrow(compat_level=pl.CompatLevel.newest())
        with pa.ipc.new_file(path, arrow.schema) as writer:
            writer.write_table(arrow)
    return path


def _write_workbook(table: pl.DataFrame, path: Path) -> None:
    import xlsxwriter  # noqa: PLC0415  (it would add to the memory of all sides)

    with xlsxwriter.Workbook(path) as book:
        sheet = book.add_worksheet()
        for place, column in enumerate(table):
            sheet.write_column(0, place, [column.name, *column])


@cache
def _input_for(side: str, job: Job, path: Path) -> object:
    """Return the table in the form that suits a side best."""
    if job.form != "frame":
        return path
    with pa.OSFile(str(path)) as file:
        arrow = pa.ipc.open_file(file).read_all()
    if side == DUCKDB:
        return arrow
    frame = pl.DataFrame(arrow)
    return at_scale.rows_for_zen(job, frame) if side == ZEN else frame


def warm_up(side: str, job: Job, path: Path) -> None:
    """Score a few rows under another covenant, so that imports and the start of threads are not timed."""
    small = evolve(job, covenant="warm-up", rows=WARM_UP_ROWS)
    folder = path.with_name(side)
    folder.mkdir()
    run(side, small, write_table(small, draw_table(small), folder), wants_totals=False)
    _input_for(side, job, path)


def run(
    side: str, job: Job, path: Path, *, wants_totals: bool
) -> tuple[Usage, pl.DataFrame | None]:
    """Time one call on the table at *path*. Return its usage, and perhaps each unit's total in hundredths."""
    table = _input_for(side, job, path)
    out = path.with_name("scores.csv") if job.form == "Excel" else path.with_stem("scores")
    out.unlink(missing_ok=True)
    gc.collect()
    processor, clock = process_time(), perf_counter()
    scores = SIDES[side](job, table, out)
    usage = Usage(process_time() - processor, perf_counter() - clock, _peak_megabytes())
    if not wants_totals:
        return usage, None
    if job.form != "frame":
        read = pl.read_parquet if job.form == "Parquet" else pl.read_csv
        scores = read(out, columns=["unit", "total"])
    hundredths = (100 * pl.col("total").cast(pl.Float64)).round().cast(pl.Int64)
    return usage, pl.DataFrame(scores).select("unit", total=hundredths)


def _peak_megabytes() -> float | None:
    # `getrusage` would also count the parent's memory.
    status = Path("/proc/self/status")
    if not status.exists():
        return None
    return int(re.findall(r"VmHWM:\s*(\d+)", status.read_text(encoding="utf-8"))[0]) / 1024
