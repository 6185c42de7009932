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

HEADER = "| call | our time | against | its time | ratio |\n|---|---:|---|---:|---:|"
FAMILIES_HEADER = (
    "| call | our time | against | its time | ratio | worst ratio |\n|---|---:|---|---:|---:|---|"
)
TIMINGS_HEADER = "| work without a peer | time |\n|---|---:|"
UNITS = {"h": 3600, "min": 60, "s": 1, "ms": 1e-3, "µs": 1e-6}
PACKAGES = ("covenant-rules", "openpyxl", "polars", "duckdb", "fastexcel", "zen-engine", "pyspark")
NO_BREAK_SPACE = "\N{NO-BREAK SPACE}"


def tables(measurements: Sequence[Measurement]) -> str:
    """Return the median and the worst of the families, then the other comparisons, and then our times alone."""
    comparisons = _by_call(measurements, Comparison)
    families = [_families_row(own) for own in comparisons if own[0].family]
    others = [table_row(own[0]) for own in comparisons if not own[0].family]
    timings = [_timings_row(own) for own in _by_call(measurements, Timing)]
    parts = [
        "\n".join([header, *_without_repeats(rows)])
        for header, rows in ((FAMILIES_HEADER, families), (HEADER, others))
        if rows
    ]
    if comparisons:
        rounds = describe_rounds([_ratios_by_round(own) for own in comparisons])
        parts.append(f"{_describe_results(measurements)} {rounds}")
    if timings:
        parts.append("\n".join([TIMINGS_HEADER, *timings]))
    return "\n\n".join(parts)


def _describe_results(measurements: Sequence[Measurement]) -> str:
    exceptions = [
        f"{_title(own)}, against {own.peer}: {own.results}."
        for own in measurements
        if isinstance(own, Comparison) and own.results != EQUAL
    ]
    return "\n".join(exceptions) or "All results are equal."


def _ratios_by_round(comparisons: Sequence[Comparison]) -> list[float]:
    """Return the ratio of one row in each round; that of several families is their median."""
    return [median(ratios) for ratios in zip(*(own.ratios for own in comparisons), strict=True)]


def describe_rounds(rows: Sequence[Sequence[float]]) -> str:
    """Return how often the comparisons ran and how much they varied, from each one's ratios by round."""
    repeated = [ratios for ratios in rows if len(ratios) > 1]
    if not repeated:
        return "Each of our calls ran once."
    shares = [ratio / median(ratios) for ratios in repeated for ratio in ratios]
    return (
        f"A repeated comparison gives each side's median of {len(repeated[0])} rounds; the ratios of single rounds lay "
        f"up to {100 * (1 - min(shares)):.0f} % below their median and {100 * (max(shares) - 1):.0f} % above."
    )


def _without_repeats(rows: Sequence[str]) -> Iterator[str]:
    """Yield the rows; one that only sets another peer beside the call and time above it leaves out our side."""
    above = None
    for row in rows:
        call, our_time, rest = row.split(" | ", 2)
        if (call, our_time) == above:
            yield f"||| {rest}"
        else:
            yield row
        above = (call, our_time)


def _by_call(measurements: Sequence[Measurement], kind: type) -> list[list]:
    groups: dict[tuple[str, str], list] = {}
    for measurement in measurements:
        if isinstance(measurement, kind):
            peer = measurement.peer if isinstance(measurement, Comparison) else ""
            groups.setdefault((measurement.call, peer), []).append(measurement)
    return list(groups.values())


def _timings_row(timings: Sequence[Timing]) -> str:
    longest = max(timings, key=attrgetter("seconds"))
    time = format_duration(median(own.seconds for own in timings))
    if longest.family:
        time += f"; at most {format_duration(longest.seconds)} ({longest.family})"
    return f"| {longest.call} | {time} |"


def _families_row(comparisons: Sequence[Comparison]) -> str:
    worst = max(comparisons, key=attrgetter("ratio"))
    seconds = median(own.seconds for own in comparisons)
    peer_seconds = median(own.peer_seconds for own in comparisons)
    cells = (
        worst.call,
        format_duration(seconds),
        worst.peer,
        format_duration(peer_seconds),
        f"{seconds / peer_seconds:.2f} ×",
        f"{worst.ratio:.2f} × ({worst.family})",
    )
    return f"| {' | '.join(cells)} |"


def table_row(comparison: Measurement) -> str:
    """Return one row under `HEADER`, or that of a timing under `TIMINGS_HEADER`."""
    if isinstance(comparison, Timing):
        return _timings_row([comparison])
    cells = (
        _title(comparison),
        format_duration(comparison.seconds) + _memory(comparison),
        comparison.peer,
        format_duration(comparison.peer_seconds),
        f"{comparison.ratio:.2f} ×",
    )
    return f"| {' | '.join(cells)} |"


def _title(comparison: Comparison) -> str:
    return f"{comparison.family}: {comparison.call}".removeprefix(": ")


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
    # A narrow column must not part a number from its unit.
    new_tables = re.sub(rf"(?<=\d) (?=×|%|(MB|{'|'.join(UNITS)})\b)", NO_BREAK_SPACE, new_tables)
    parts = [begin, new_tables, describe_machine(), end]
    page.write_text(before + "\n\n".join(parts) + after, encoding="utf-8")
