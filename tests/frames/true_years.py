"""A small covenant with its totals in plain fractions, and ways to write its figures down in several rows."""

from fractions import Fraction
from functools import cache
from math import floor

import polars as pl

import covenant_rules as cr

WEIGHTS = {"h1": 1, "h2": 2}
TITLES = {"rate": "Mức hài lòng", "late": "Báo cáo trễ", "done": "Hồ sơ đã xong"}
TARGET = "target:c.target"
LABELS = ("unit", "bloc", "stage", "period", "note")


def source(*, periods, target="registered"):
    count = {"unit": "count", "low": 0, "high": 9999}
    measures = {"rate": {"unit": "percent", "low": 0, "high": 100, "decimals": 1}, "late": count, "done": count}
    penalty = {"penalty": "core.per_case", "with": {"each": 2}, "from": {"count": "late"}}
    criteria = {
        "a": {"points": 40, "rule": "core.percentage", "from": {"value": "rate"}, "when_invalid": "zero"},
        "b": {"points": 30, "lines": [{"award": "core.full"}, penalty], "not_applicable": "full"},
        "c": {"points": 30, "rule": "core.achievement", "with": {"target": target}, "from": {"actual": "done"}},
    }
    listed = [{"id": name, "title": f"Tiêu chí {name}", **terms} for name, terms in criteria.items()]
    return {
        "covenant": "rows",
        "edition": "2026",
        "title": "Giao ước",
        "when_missing": "zero",
        "rounding": {"decimals": 2, "mode": "half_up", "at": "total"},
        "ranking": {"method": "competition", "precision": "rounded", "ties": "shared"},
        "measures": {name: {"title": TITLES[name], **measure} for name, measure in measures.items()},
        "contents": [{"id": "k", "title": "Nội dung", "points": 100, "criteria": listed}],
        "periods": [{"id": name, "title": f"Kỳ {name[1]}", "weight": n} for name, n in WEIGHTS.items() if periods],
        "corrects": {"final": "review", "review": "self"},
    }


@cache
def covenant(**terms):
    return cr.load(source(**terms)).covenant


def true_total(rows):
    """Return the total of a unit from its wide *rows*, one for each period."""
    weights = [WEIGHTS.get(row.get("period"), 1) for row in rows]
    total = Fraction(0)
    for weight, row in zip(weights, rows, strict=True):
        points = Fraction(40 * row.get("rate", 0), 100) + 30 - 2 * row.get("late", 0)
        points += min(30, Fraction(30 * row.get("done", 0), row[TARGET]))
        total += points * weight / sum(weights)
    return Fraction(floor(100 * total + Fraction(1, 2)), 100)


def as_long(rows):
    """Return a row for each cell of the wide *rows*."""
    long = []
    for row in rows:
        labels = {name: row[name] for name in LABELS if name in row}
        long += [labels | {"measure": name, "value": str(cell)} for name, cell in row.items() if name not in LABELS]
    return long


def frame(rows):
    return pl.DataFrame(rows, infer_schema_length=None)
