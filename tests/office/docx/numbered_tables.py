"""Blocs whose measures are named after their rows, as those of imported tables are."""

from itertools import groupby
from typing import NamedTuple

import covenant_rules as cr

WHOLE = 1000
QUARTERS = [{"id": "q1", "title": "Quarter 1", "weight": 1}, {"id": "q2", "title": "Quarter 2", "weight": 1}]


class Row(NamedTuple):
    """A criterion. The first unit reports *value*, and the second 1 more."""

    heading: str
    title: str
    value: int
    kind: str = "count"  # or "target", "rate" or "percent"
    measure: str = "People"


def numbered_bloc(name, rows, *, layout="contents", start=1, periods=False, edition=2026, units=None, ids="{}-1"):
    """Return the standings of two units. The *layout* has the headings as "contents", as "headings", or is "flat"."""
    measures = {}
    reports = [{"unit": unit} for unit in units or (f"{name}-a", f"{name}-b")]

    def declare(key, title, values, unit="count"):
        measures[key] = {"title": title, "unit": unit, "low": 0, "high": 9999, "merge": "sum"}
        for report, value in zip(reports, values, strict=True):
            report.update({f"{key}@q1": value, f"{key}@q2": 2 * value} if periods else {key: value})
        return key

    def criterion_of(number, row):
        unit = "percent" if row.kind == "percent" else "count"
        figure = declare(ids.format(number), row.measure, (row.value, row.value + 1), unit)
        if row.kind == "rate":
            whole = declare(f"{number}-2", "Residents", (WHOLE, WHOLE))
            figure = {"ratio": {"of": figure, "to": whole, "if_zero": 0}, "low": 0, "high": 100}
        scoring = {"points": 10, "with": {"target": 50, "below": "nothing"}} if row.kind == "target" else {"points": 0}
        return {"id": number, "title": row.title, "indicator": {"figure": figure, "better": "higher"}, **scoring}

    sections = []
    for number, (heading, members) in enumerate(groupby(rows, lambda row: row.heading), start):
        criteria = [criterion_of(f"{number}.{place}", row) for place, row in enumerate(members, 1)]
        sections.append(section(str(number), heading, criteria))
    work = {"id": "work", "title": "Work", "points": 10, "rule": "core.full"}
    if layout == "contents":
        contents = [section("tasks", "Tasks", [work]), *sections]
    elif layout == "headings":
        contents = [section("all", name, [work, *sections])]
    else:
        contents = [section("all", name, [work, *(row for part in sections for row in part["criteria"])])]
    covenant = {
        "covenant": name,
        "edition": str(edition),
        "title": name,
        "when_missing": "pending",
        "rounding": {"decimals": 2, "mode": "half_up", "at": "total"},
        "ranking": {"method": "competition", "precision": "rounded", "ties": "shared"},
        "measures": measures,
        "contents": contents,
    }
    if periods:
        covenant["periods"] = QUARTERS
    return cr.score(cr.load(covenant, reports=reports))


def section(number, title, criteria):
    return {"id": number, "title": title, "points": sum(row["points"] for row in criteria), "criteria": criteria}
