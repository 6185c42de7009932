"""The tables and the plot of `benchmarks.scale`. A *timer* is "processor" or "clock"."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from itertools import product
from pathlib import Path
from statistics import median

from attrs import frozen

from benchmarks.report import describe_rounds, format_duration
from benchmarks.scale_sides import DUCKDB, OURS, POLARS, ZEN, Usage
from benchmarks.scale_tables import Job

PEERS = (DUCKDB, POLARS, ZEN)
TIMERS = {"clock": "by the clock", "processor": "processor time"}
TIMES_HEADER = (
    "| table | rows | {} | ÷ DuckDB | ÷ polars | ÷ zen-engine |\n|---|---:|---:|---:|---:|---:|"
)
MEMORY_HEADER = (
    "| table | rows | memory in MB: ours / DuckDB / polars | totals misrounded: DuckDB / polars / zen-engine |\n"
    "|---|---:|---:|---:|"
)
COLOURS = {OURS: "#1f5f8b", DUCKDB: "#e08a2e", POLARS: "#3a9a6b", ZEN: "#888888"}


@frozen
class Result:
    """What one side used in each round of a job, and how many of its totals are misrounded."""

    rounds: Sequence[Usage]
    misrounded: int

    def seconds(self, timer: str) -> float:
        """Return the median of the rounds."""
        return median(getattr(usage, timer) for usage in self.rounds)


Results = Mapping[Job, Mapping[str, Result]]


def tables(results: Results) -> str:
    """Return a table of times for each timer, and one of memory and misrounded totals."""
    parts = []
    for timer, title in TIMERS.items():
        rows = [_row(job, _time_cells(sides, timer)) for job, sides in results.items()]
        parts.append("\n".join([TIMES_HEADER.format(title), *rows]))
    ratios = [
        _ratios(sides[OURS], sides[peer], timer)
        for sides, peer, timer in product(results.values(), (DUCKDB, POLARS), TIMERS)
    ]
    rows = [_row(job, _memory_and_error_cells(sides)) for job, sides in results.items()]
    return "\n\n".join([*parts, describe_rounds(ratios), "\n".join([MEMORY_HEADER, *rows])])


def _row(job: Job, cells: Sequence[str]) -> str:
    return f"| {job.title} | {job.rows:,} | {' | '.join(cells)} |"


def _time_cells(sides: Mapping[str, Result], timer: str) -> list[str]:
    ours = sides[OURS]
    ratios = [
        f"{ours.seconds(timer) / sides[peer].seconds(timer):.2f} ×" if peer in sides else ""
        for peer in PEERS
    ]
    return [format_duration(ours.seconds(timer)), *ratios]


def _ratios(ours: Result, theirs: Result, timer: str) -> list[float]:
    """Return the ratio in each round in which both sides ran."""
    rounds = zip(ours.rounds, theirs.rounds, strict=False)
    return [getattr(own, timer) / getattr(other, timer) for own, other in rounds]


def _memory_and_error_cells(sides: Mapping[str, Result]) -> list[str]:
    peaks = [sides[side].rounds[0].megabytes for side in (OURS, DUCKDB, POLARS)]
    memory = [f"{peak:,.0f}" for peak in peaks if peak is not None]
    errors = [f"{sides[peer].misrounded:,}" if peer in sides else "–" for peer in PEERS]
    return [" / ".join(memory), " / ".join(errors)]


def draw_plot(path: Path, results: Results, titles: Sequence[str]) -> None:
    """Draw time against rows, in a panel for the jobs with each of *titles*."""
    from matplotlib import rc_context  # noqa: PLC0415  (only --write needs it)
    from matplotlib.figure import Figure  # noqa: PLC0415

    figure = Figure(figsize=(9, 3.8), layout="constrained")
    (panels,) = figure.subplots(1, len(titles), sharey=True, squeeze=False)
    for axes, title in zip(panels, titles, strict=True):
        jobs = [job for job in results if job.title == title]
        for side, colour in COLOURS.items():
            by_rows = {job.rows: results[job][side] for job in jobs if side in results[job]}
            processor = [result.seconds("processor") for result in by_rows.values()]
            clock = [result.seconds("clock") for result in by_rows.values()]
            axes.loglog(list(by_rows), clock, "o-", color=colour, markersize=4, label=side)
            axes.loglog(list(by_rows), processor, ":", color=colour)
        axes.set(title=f"{title}: {len(jobs[0].criteria)} criteria", xlabel="rows")
        axes.xaxis.set_major_formatter("{x:,.0f}")
        axes.yaxis.set_major_formatter("{x:g} s")
        axes.tick_params(which="minor", labelbottom=False, labelleft=False)
        axes.grid(color="#e5e5e5")
    panels[0].set_ylabel("by the clock (dotted: processor time)")
    figure.legend(
        *panels[0].get_legend_handles_labels(),
        loc="outside lower center",
        ncols=len(COLOURS),
        frameon=False,
    )
    with rc_context({"svg.hashsalt": "benchmarks"}):
        figure.savefig(path, metadata={"Date": None})
