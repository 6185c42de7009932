"""The first agencies of a drawn province in plain fractions, with the ranges that gaps leave.

Everything is computed twice: with all that is missing at its `WORST`, and at its `BEST`.
A *level* is a position in `CLASSES`.
"""

from __future__ import annotations

from collections import defaultdict
from fractions import Fraction
from pathlib import Path
from statistics import mean
from typing import Any

import polars as pl

from benchmarks.drawn_provinces import ANSWERS, BODIES, CLASSES, MARKS

WORST, BEST = CASES = (0, 1)  # also the share that a missing figure earns
Row = dict[str, Any]


def results(province: Path, count: int) -> dict[str, tuple[int | None, int | None, str | None]]:
    """Return the least and greatest total in hundredths, and the class, of the first *count* people."""
    year = _Year(province, count)
    totals = {unit: [year.total(unit, case) for case in CASES] for unit in year.people}
    groups = defaultdict(list)
    for unit, person in year.people.items():
        if year.is_rated(unit):
            groups[person["group"]].append(person | {"totals": totals[unit]})
    classes: dict[str, str] = {}
    for members in groups.values():
        classes |= _certain_classes(members)
    return {unit: (low, high, classes.get(unit)) for unit, (low, high) in totals.items()}


class _Year:
    def __init__(self, province: Path, count: int) -> None:
        people = pl.read_parquet(province / "people.parquet").head(count)
        is_chosen = pl.col("unit").is_in(people["unit"].to_list())
        staff, months, tasks = (
            pl.scan_parquet(province / f"{name}.parquet").filter(is_chosen).collect()
            for name in ("staff", "months", "tasks")
        )
        self.people = {row["unit"]: row for row in people.to_dicts()}
        self._staff = dict(staff.group_by("leader").agg("unit").rows())
        self._months = months.rows_by_key(["unit", "period"], named=True, unique=True)
        self._tasks = tasks.rows_by_key(["unit", "period"], named=True)
        self._known_points: dict[tuple[str, int, int], Fraction] = {}

    def total(self, unit: str, case: int) -> int | None:
        points = [self._points(unit, month, case) for month in self._months_worked(unit)]
        return _hundredths(mean(points)) if points else None

    def is_rated(self, unit: str) -> bool:
        person = self.people[unit]
        months = self._months_worked(unit)
        joined = person["joined"]
        whole_months = sum(month > joined.month or joined.day == 1 for month in months)
        return bool(months) and (whole_months >= 6 or person["is_sick"])

    def _months_worked(self, unit: str) -> list[int]:
        return [month for month in range(1, 13) if self._worked(unit, month)]

    def _worked(self, unit: str, month: int) -> bool:
        on_leave = self._figure(unit, month, "on_leave", if_missing=False)
        return month >= self.people[unit]["joined"].month and not on_leave

    def _figure(self, unit: str, month: int, name: str, if_missing: Any) -> Any:
        value = self._months.get((unit, f"t{month}"), {}).get(name)
        return if_missing if value is None else value

    def _points(self, unit: str, month: int, case: int) -> Fraction:
        key = (unit, month, case)
        if key not in self._known_points:
            marks = [self._figure(unit, month, name, most * case) for name, most in MARKS.items()]
            shares = _task_shares(self._tasks.get((unit, f"t{month}"), []), case)
            shares += self._leader_shares(unit, month, case)
            # Marks are quarters, which floats add exactly.
            self._known_points[key] = Fraction(sum(marks)) + 70 * mean(shares)
        return self._known_points[key]

    def _leader_shares(self, unit: str, month: int, case: int) -> list[Fraction]:
        leads_from = self.people[unit]["leads_from"]
        if leads_from is None or month < leads_from:
            return []
        present = [own for own in self._staff[unit] if self._worked(own, month)]
        nobody_fails = all(_hundredths(self._points(own, month, case)) >= 5000 for own in present)
        answers = [self._figure(unit, month, name, case) for name in ANSWERS]
        return [Fraction(1) if is_met else Fraction(1, 2) for is_met in (nobody_fails, *answers)]


def _hundredths(points: Fraction) -> int:
    return int(100 * points + Fraction(1, 2))


def _task_shares(tasks: list[Row], case: int) -> list[Fraction]:
    """Return quantity, quality and progress. Tasks count in quarters, and drawn coefficients in halves."""
    if not tasks:
        return [Fraction(case)] * 3
    assigned = done = good = timely = 0
    for task in tasks:
        weight = int(2 * task["coefficient"])
        assigned += weight * 4 * task["assigned"]
        done += weight * 4 * task["done"]
        good += weight * max(0, 4 * task["done"] - task["defects"])
        timely += weight * max(0, 4 * task["done"] - task["late"])
    return [Fraction(min(count, assigned), assigned) for count in (done, good, timely)]


def _level(person: Row, case: int) -> int:
    if person["violation"] or (person["body"] == "open" and case == WORST):
        return 3
    by_points = sum(person["totals"][case] < least for least in (9000, 7000, 5000))
    by_body = BODIES.index(person["body"]) if person["body"] in BODIES else 0
    return max(by_points, by_body)


def _certain_classes(group: list[Row]) -> dict[str, str]:
    """Return the classes that are the same in both cases, after the quota."""
    levels = defaultdict(set)
    for case, rivals_case in ((WORST, BEST), (BEST, WORST)):
        places = sum(_level(person, case) <= 1 for person in group) // 6
        rivals = [person for person in group if _level(person, rivals_case) == 0]
        for person in group:
            others = [rival["totals"][rivals_case] for rival in rivals if rival is not person]
            has_place = sum(total >= person["totals"][case] for total in others) < places
            levels[person["unit"]].add(max(_level(person, case), 0 if has_place else 1))
    return {unit: CLASSES[min(own)] for unit, own in levels.items() if len(own) == 1}
