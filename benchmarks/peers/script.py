"""Plain Python with `Fraction`."""

from __future__ import annotations

import csv
from bisect import bisect_right
from collections.abc import Callable, Iterable, Mapping
from fractions import Fraction
from math import floor
from pathlib import Path

from benchmarks.workloads import CRITERIA

Rows = Iterable[Mapping[str, str]]
Totals = dict[str, int]  # hundredths of a point, by unit
HALF = Fraction(1, 2)
DEDUCTION = Fraction(3, 4)
MIDDLE_BAND = Fraction(15, 2)


def totals(rows: Rows) -> Totals:
    """Return the totals of the generated covenant."""
    return {
        row["unit"]: sum(floor(_points(row, n) * 100 + HALF) for n in range(CRITERIA))
        for row in rows
    }


def _points(row: Mapping[str, str], number: int) -> Fraction | int:
    a = Fraction(row[f"a{number}"])
    match number % 5:
        case 0:
            return min(10, a / 70_000)
        case 1:
            return max(0, 10 - DEDUCTION * a)
        case 2:
            return 10 if a >= 95 else MIDDLE_BAND if a >= 80 else 0
        case 3:
            b = Fraction(row[f"b{number}"])
            return min(10, 100 * a / b / 9) if b else 10
    return max(0, min(10, a / 8) - HALF * Fraction(row[f"b{number}"]))


def standings(path: Path, score: Callable[[Rows], Totals]) -> dict[str, tuple[int, int]]:
    """Return the total and the rank of every unit of a CSV file."""
    with path.open(encoding="utf-8", newline="") as file:
        by_unit = score(csv.DictReader(file))
    order = sorted(by_unit.values())
    return {
        unit: (total, len(order) - bisect_right(order, total) + 1)
        for unit, total in by_unit.items()
    }
