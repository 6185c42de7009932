"""The tables of docs/benchmarks.md."""

from __future__ import annotations

import os
import platform
import re
import sys
import sysconfig
from collections.abc import Iterator, Sequence
from contextlib import suppress
from importlib.metadata import PackageNotFoundError, version
from operator import attrgetter
from pathlib import Path
from statistics import median

from benchmarks.timing import EQUAL, Comparison, Timing

Measurement = Comparison | Timing

HEADER = "| call | time | against | time | ratio | results |\n|---|---:|---|---:|---:|---|"
FAMILIES_HEADER = (
    "| call | our median time | against | its median time | median ratio | worst ratio | worst on | results |\n"
    "|---|---:|---|---:|---:|---:|---|---|"
)
TIMINGS_HEADER = "| work without a peer | time | longest | longest on |\n|---|---:|---:|---|"
UNITS = {"h": 3600, "min": 60, "s": 1, "ms": 1e-3, "µs": 1e-6}
PACKAGES = ("covenant-rules", "openpyxl", "polars", "duckdb", "zen-engine", "pyspark")


def tables(measurements: Sequence[Measurement]) -> str:
    """Return the median and the worst of the families, then the other comparisons, and then our times alone."""
    comparisons = _by_call(measurements, Comparison)
    families = [_families_row(own) for own in comparisons if own[0].family]
    others = [table_row(own[0]) for own in comparisons if not own[0].family]
    timings = [_timings_row(own) for own in _by_call(measurements, Timing)]
    parts = ((FAMILIES_HEADER, families), (HEADER, others), (TIMINGS_HEADER, timings))
    return "\n\n".join(
        "\n".join([header, *_without_repeats(rows)]) for header, rows in parts if rows
    )


def _without_repeats(rows: Sequence[str]) -> Iterator[str]:
    """Yield the rows; one that only sets another peer beside the call above it leaves out our side."""
    above = None
    for row in rows:
        call, _, rest = row.split(" | ", 2)
        if call == above:
            yield f"||| {rest}"
        else:
            yield row
        above = call


def _by_call(measurements: Sequence[Measurement], kind: type) -> list[list]:
    groups: dict[tuple[str, str], list] = {}
    for measurement in measurements:
        if isinstance(measurement, kind):
            peer = measurement.peer if isinstance(measurement, Comparison) else ""
            groups.setdefault((measurement.call, peer), []).append(measurement)
    return list(groups.values())


def _timings_row(timings: Sequence[Timing]) -> str:
    longest = max(timings, key=attrgetter("seconds"))
    cells = (
        longest.call,
        format_duration(median(own.seconds for own in timings)),
        format_duration(longest.seconds) if longest.family else "",
        longest.family,
    )
    return f"| {' | '.join(cells)} |"


def _families_row(comparisons: Sequence[Comparison]) -> str:
    worst = max(comparisons, key=attrgetter("ratio"))
    differing = [f"{own.family}: {own.results}" for own in comparisons if own.results != EQUAL]
    rounds = zip(*(own.ratios for own in comparisons), strict=True)
    cells = (
        worst.call,
        format_duration(median(own.seconds for own in comparisons)),
        worst.peer,
        format_duration(median(own.peer_seconds for own in comparisons)),
        f"**{median(own.ratio for own in comparisons):.2f} ×**"
        + format_range([median(ratios) for ratios in rounds]),
        f"{worst.ratio:.2f} ×",
        worst.family,
        "; ".join(differing) or EQUAL,
    )
    return f"| {' | '.join(cells)} |"


def table_row(comparison: Measurement) -> str:
    """Return one row under `HEADER`, or that of a timing under `TIMINGS_HEADER`."""
    if isinstance(comparison, Timing):
        return _timings_row([comparison])
    cells = (
        f"{comparison.family}: {comparison.call}".removeprefix(": "),
        format_duration(comparison.seconds) + _memory(comparison),
        comparison.peer,
        format_duration(comparison.peer_seconds),
        f"{comparison.ratio:.2f} ×" + format_range(comparison.ratios),
        comparison.results,
    )
    return f"| {' | '.join(cells)} |"


def format_range(ratios: Sequence[float]) -> str:
    """Return the lowest and highest of several ratios, in brackets."""
    if len(ratios) <= 1:
        return ""
    return f" ({min(ratios):.2f} to {max(ratios):.2f})"


def _memory(measurement: Measurement) -> str:
    megabytes = getattr(measurement, "megabytes", None)
    return "" if megabytes is None else f", {megabytes:,.0f} MB"


def format_duration(seconds: float) -> str:
    """Return a time with three digits, in the largest unit of which it has at least one."""
    for unit, length in UNITS.items():
        if seconds >= length:
            return f"{float(f'{seconds / length:.3g}'):g} {unit}"
    return f"{seconds * 1e6:.2f} µs"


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
        f"Python {platform.python_version()} ({_python_build()})",
    ]
    for package in PACKAGES:
        with suppress(PackageNotFoundError):
            parts.append(f"{package} {version(package)}")
    return ", ".join(parts) + "."


def _python_build() -> str:
    """Return who built this Python, and whether with a profile, which makes it much faster."""
    flags = " ".join(
        str(value) for value in sysconfig.get_config_vars("CONFIG_ARGS", "PY_CORE_CFLAGS")
    )
    packager = re.search(r"packaged by ([^|]+) \|", sys.version)
    build = packager[1] if packager else platform.python_compiler()
    if "--enable-optimizations" in flags or "-fprofile-use" in flags:
        return f"{build}, optimised"
    return build


def update_page(page: Path, section: str, new_tables: str) -> None:
    """Replace the tables between the two comments that name *section*."""
    begin = f"<!-- {section}: begin -->"
    end = f"<!-- {section}: end -->"
    before, rest = page.read_text(encoding="utf-8").split(begin)
    _, after = rest.split(end)
    parts = [begin, new_tables, describe_machine(), end]
    page.write_text(before + "\n\n".join(parts) + after, encoding="utf-8")
