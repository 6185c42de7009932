"""The tables and the plot of `benchmarks.scale`. A *timer* is "processor" or "clock"."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from pathlib import Path
from statistics import median

from attrs import frozen

from benchmarks.report import format_duration, format_range
from benchmarks.scale_sides import DUCKDB, OURS, POLARS, ZEN, Usage
from benchmarks.scale_tables import Job

TIMES_HEADER = (
    "| table | rows | our time | by the clock | ÷ DuckDB | by the clock | ÷ polars | by the clock | ÷ zen-engine |\n"
    "|---|---:|---:|---:|---:|---:|---:|---:|---:|"
)
MEMORY_HEADER = (
    "| table | rows | our memory | DuckDB's | polars' | totals misrounded by DuckDB | by polars | by zen-engine |\n"
    "|---|---:|---:|---:|---:|---:|---:|---:|"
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
    """Return a table of times, and one of memory and misrounded totals."""
    lines = []
    for header, cells_of in ((TIMES_HEADER, _time_cells), (MEMORY_HEADER, _memory_and_error_cells)):
        rows = [
            f"| {job.title} | {job.rows:,} | {' | '.join(cells_of(sides))} |"
            for job, sides in results.items()
        ]
        lines += [header, *rows, ""]
    return "\n".join(lines).rstrip()


def _time_cells(sides: Mapping[str, Result]) -> list[str]:
    ours = sides[OURS]
    cells = [format_duration(ours.seconds("processor")), format_duration(ours.seconds("clock"))]
    for peer in (DUCKDB, POLARS):
        ratios = _ratios(ours, sides[peer], "processor")
        cells.append(f"{median(ratios):.2f} ×{format_range(ratios)}")
        cells.append(f"{median(_ratios(ours, sides[peer], 'clock')):.2f} ×")
    cells.append(f"{median(_ratios(ours, sides[ZEN], 'processor')):.2f} ×" if ZEN in sides else "")
    return cells


def _ratios(ours: Result, theirs: Result, timer: str) -> list[float]:
    """Return the ratio in each round in which both sides ran."""
    rounds = zip(ours.rounds, theirs.rounds, strict=False)
    return [getattr(own, timer) / getattr(other, timer) for own, other in rounds]


def _memory_and_error_cells(sides: Mapping[str, Result]) -> list[str]:
    peaks = [sides[side].rounds[0].megabytes for side in (OURS, DUCKDB, POLARS)]
    memory = ["" if peak is None else f"{peak:,.0f} MB" for peak in peaks]
    errors = [
        f"{sides[peer].misrounded:,}" if peer in sides else "" for peer in (DUCKDB, POLARS, ZEN)
    ]
    return memory + errors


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
            axes.loglog(list(by_rows), processor, "o-", color=colour, markersize=4, label=side)
            axes.loglog(list(by_rows), clock, ":", color=colour)
        axes.set(title=f"{title}: {len(jobs[0].criteria)} criteria", xlabel="rows")
        axes.xaxis.set_major_formatter("{x:,.0f}")
        axes.yaxis.set_major_formatter("{x:g} s")
        axes.tick_params(which="minor", labelbottom=False, labelleft=False)
        axes.grid(color="#e5e5e5")
    panels[0].set_ylabel("processor time (dotted: by the clock)")
    figure.legend(
        *panels[0].get_legend_handles_labels(),
        loc="outside lower center",
        ncols=len(COLOURS),
        frameon=False,
    )
    with rc_context({"svg.hashsalt": "benchmarks"}):
        figure.savefig(path, metadata={"Date": None})
