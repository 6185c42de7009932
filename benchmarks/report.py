"""The table and the chart of docs/benchmarks.md."""

from __future__ import annotations

import os
import platform
import re
from collections.abc import Sequence
from contextlib import suppress
from importlib.metadata import PackageNotFoundError, version
from operator import attrgetter
from pathlib import Path
from statistics import median

from benchmarks.timing import EQUAL, Comparison

HEADER = "| call | time | against | time | ratio | results |\n|---|---:|---|---:|---:|---|"
FAMILIES_HEADER = (
    "| call | our median time | against | median ratio | worst ratio | worst on | we win on | totals |\n"
    "|---|---:|---|---:|---:|---|---:|---|"
)
BEGIN = "<!-- measured: begin -->"
END = "<!-- measured: end -->"
PACKAGES = ("covenant-rules", "polars", "duckdb", "zen-engine", "openfisca-core")


def tables(comparisons: Sequence[Comparison]) -> str:
    """Return the median and the worst of the shipped families, and under them the other comparisons."""
    families = [_families_row(own) for own in _by_call(comparisons) if own[0].family]
    others = [table_row(comparison) for comparison in comparisons if not comparison.family]
    parts = ((FAMILIES_HEADER, families), (HEADER, others))
    return "\n\n".join("\n".join([header, *rows]) for header, rows in parts if rows)


def _by_call(comparisons: Sequence[Comparison]) -> list[list[Comparison]]:
    groups: dict[tuple[str, str], list[Comparison]] = {}
    for comparison in comparisons:
        groups.setdefault((comparison.call, comparison.peer), []).append(comparison)
    return list(groups.values())


def _families_row(comparisons: Sequence[Comparison]) -> str:
    worst = max(comparisons, key=attrgetter("ratio"))
    differing = [f"{own.family}: {own.results}" for own in comparisons if own.results != EQUAL]
    cells = (
        worst.call,
        _duration(median(own.seconds for own in comparisons)),
        worst.peer,
        f"**{median(own.ratio for own in comparisons):.2f}**",
        f"{worst.ratio:.2f}",
        worst.family,
        f"{sum(own.ratio < 1 for own in comparisons)} of {len(comparisons)}",
        "; ".join(differing) or EQUAL,
    )
    return f"| {' | '.join(cells)} |"


def table_row(comparison: Comparison) -> str:
    """Return one row under `HEADER`."""
    cells = (
        f"{comparison.family}: {comparison.call}".removeprefix(": "),
        _duration(comparison.seconds),
        comparison.peer,
        _duration(comparison.peer_seconds),
        f"{comparison.ratio:.2f}",
        comparison.results,
    )
    return f"| {' | '.join(cells)} |"


def _duration(seconds: float) -> str:
    return f"{seconds:.2f} s" if seconds >= 0.1 else f"{seconds * 1000:.2f} ms"


def describe_machine() -> str:
    """Return the hardware and the versions that were measured."""
    processor = platform.processor() or platform.machine()
    with suppress(OSError, IndexError):
        processor = re.findall(
            r"model name\s*: (.*)", Path("/proc/cpuinfo").read_text(encoding="utf-8")
        )[0]
    parts = [
        processor,
        f"{os.cpu_count()} cores",
        platform.system(),
        f"Python {platform.python_version()}",
    ]
    for package in PACKAGES:
        with suppress(PackageNotFoundError):
            parts.append(f"{package} {version(package)}")
    return ", ".join(parts) + "."


def update_page(page: Path, comparisons: Sequence[Comparison]) -> None:
    """Replace what stands between `BEGIN` and `END`."""
    before, rest = page.read_text(encoding="utf-8").split(BEGIN)
    _, after = rest.split(END)
    table = tables(comparisons)
    page.write_text(
        f"{before}{BEGIN}\n\n{table}\n\n{describe_machine()}\n\n{END}{after}", encoding="utf-8"
    )


def draw_chart(path: Path, comparisons: Sequence[Comparison]) -> None:
    """Draw each median ratio as a bar from 1, and each family as a dot."""
    from matplotlib import rc_context  # noqa: PLC0415  (only --write needs it)
    from matplotlib.figure import Figure  # noqa: PLC0415

    calls = _by_call(comparisons)
    figure = Figure(figsize=(10, 1 + 0.3 * len(calls)), layout="constrained")
    axes = figure.subplots()
    for row, own in enumerate(calls):
        ratios = [comparison.ratio for comparison in own]
        middle = median(ratios)
        axes.barh(row, middle - 1, left=1, color="#2b7bba" if middle < 1 else "#e08a2e")
        axes.plot(ratios, [row] * len(ratios), ".", color="#333333", markersize=4)
    labels = [f"{own[0].call} ÷ {own[0].peer}".replace("`", "") for own in calls]
    axes.set_yticks(range(len(labels)), labels, fontsize=8)
    axes.set_ylim(len(labels), -1)
    axes.set_xscale("log", base=2)
    axes.xaxis.set_major_formatter("{x:g}")
    axes.axvline(1, color="grey", linewidth=0.8)
    axes.set_xlabel("our time ÷ theirs; left of 1 we are faster")
    with rc_context({"svg.fonttype": "none", "svg.hashsalt": "benchmarks"}):
        figure.savefig(path, metadata={"Date": None})
