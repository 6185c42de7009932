"""Covenants and seeded figures for the benchmarks."""

from __future__ import annotations

from fractions import Fraction
from math import ceil, floor
from pathlib import Path

import numpy as np
import polars as pl
from attrs import evolve

import covenant_rules as cr

ROOT = Path(__file__).parents[1]
SEED = 2026
CRITERIA = 20
HEAD = {
    "covenant": "speed",
    "edition": "2026",
    "title": "Giao ước đo tốc độ",
    "rounding": {"decimals": 2, "mode": "half_up", "at": "criterion"},
    "ranking": {"method": "competition", "precision": "rounded", "ties": "shared"},
    "when_missing": "pending",
}
COUNT = {"title": "Số vụ", "unit": "count", "low": 0, "high": 1000}
MONEY = {"title": "Số tiền", "unit": "money", "low": 0, "high": 1_000_000}
PERCENT = {"title": "Tỷ lệ", "unit": "percent", "low": 0, "high": 150, "decimals": 1}


def proportional(source: object, target: int) -> dict:
    """Return a line that gives points in proportion, up to *target*."""
    settings = {"target": target, "exceed": "stop"}
    return {"award": "core.proportional", "with": settings, "from": {"actual": source}}


def _covenant(measures: dict, rules: list[dict]) -> dict:
    """Return a covenant of criteria worth 10 points each, five to a content."""
    criteria = [
        {"id": f"c{n}", "title": f"Tiêu chí {n}", "points": 10, **rule}
        for n, rule in enumerate(rules)
    ]
    contents = [
        {"id": f"k{n}", "title": f"Nội dung {n}", "points": 50, "criteria": criteria[n : n + 5]}
        for n in range(0, len(criteria), 5)
    ]
    return {**HEAD, "measures": measures, "contents": contents}


def generated_covenant() -> dict:
    """Return five kinds of criteria in turn: target, deduction, bands, ratio, target with penalty."""
    measures = {}
    rules = []
    for number in range(CRITERIA):
        a = f"a{number}"
        b = f"b{number}"
        match number % 5:
            case 0:
                measures[a] = MONEY
                rule = {"lines": [proportional(a, 700_000)]}
            case 1:
                measures[a] = COUNT
                rule = {"rule": "core.declining", "with": {"each": 0.75}, "from": {"count": a}}
            case 2:
                measures[a] = PERCENT
                table = {">= 95": 10, "80 ..< 95": 7.5, "otherwise": 0}
                rule = {"rule": "core.banded", "with": {"table": table}, "from": {"value": a}}
            case 3:
                measures |= {a: COUNT, b: COUNT}
                ratio = {"ratio": {"of": a, "to": b, "if_zero": 100}, "low": 0, "high": 100}
                rule = {"lines": [proportional(ratio, 90)]}
            case _:
                measures |= {a: PERCENT, b: COUNT}
                penalty = {"penalty": "core.per_case", "with": {"each": 0.5}, "from": {"count": b}}
                rule = {"limits": {"floor": 0}, "lines": [proportional(a, 80), penalty]}
        rules.append(rule)
    return _covenant(measures, rules)


def decision_covenant() -> dict:
    """Return a covenant of 20 decision tables with four columns each."""
    rows = [
        {"when": {"cases": ">= 900"}, "points": 0},
        {"when": {"rate": ">= 95", "growth": ">= 100"}, "points": 10},
        {"when": {"rate": ">= 80", "late": "<= 300"}, "points": 8},
        {"when": {"growth": "60 .. 120", "cases": "<= 500"}, "points": 6},
        {"when": {"rate": ">= 50"}, "points": 4},
        {"otherwise": 1},
    ]
    columns = {"rate": PERCENT, "growth": PERCENT, "cases": COUNT, "late": COUNT}
    measures = {f"{name}{n}": kind for n in range(CRITERIA) for name, kind in columns.items()}
    rules = [
        {
            "rule": "core.decision",
            "with": {"rows": rows},
            "from": {name: f"{name}{n}" for name in columns},
        }
        for n in range(CRITERIA)
    ]
    return _covenant(measures, rules)


def revenue_bloc() -> cr.Bloc:
    """Return a district's usual covenant, ten sums of money against the unit's own plans, with one report."""
    measures = {}
    rules = []
    report = {"unit": "example"}
    for number in range(10):
        collected = f"collected{number}"
        planned = f"planned{number}"
        for name in (collected, planned):
            measures[name] = MONEY | {"title": f"Số tiền {name}", "high": 10**13}
        share = {"ratio": {"of": collected, "to": planned, "if_zero": 100}, "low": 0, "high": 10**5}
        rules.append({"lines": [proportional(share, 100)]})
        report |= {collected: 45 * 10**9, planned: 50 * 10**9}
    rounding = HEAD["rounding"] | {"at": "total"}
    return cr.load(_covenant(measures, rules) | {"rounding": rounding}, reports=[report])


def registrations(units: int, covenant: str = "speed") -> dict:
    """Return the registrations of the units `u0`, `u1`, …."""
    return {
        "covenant": covenant,
        "units": [{"unit": f"u{n}", "title": f"Xã {n}"} for n in range(units)],
    }


def with_names(figures: pl.DataFrame) -> pl.DataFrame:
    """Return *figures* as those of numbered units, in blocs of 100."""
    row = pl.int_range(pl.len())
    return figures.select(
        pl.format("u{}", row).alias("unit"), pl.format("b{}", row // 100).alias("bloc"), pl.all()
    )


def generated_figures(units: int) -> pl.DataFrame:
    """Return figures for `generated_covenant`, in blocs of 100."""
    dice = np.random.default_rng(SEED)
    columns = {}
    for first in range(0, CRITERIA, 5):
        received = dice.integers(20, 1001, units)
        columns[f"a{first}"] = dice.integers(300_000, 900_000, units)
        columns[f"a{first + 1}"] = dice.integers(0, 16, units)
        columns[f"a{first + 2}"] = dice.integers(600, 1101, units) / 10
        columns[f"a{first + 3}"] = dice.integers(received // 2, received + 1)
        columns[f"b{first + 3}"] = received
        columns[f"a{first + 4}"] = dice.integers(600, 1101, units) / 10
        columns[f"b{first + 4}"] = dice.integers(0, 16, units)
    return with_names(pl.DataFrame(columns))


def with_gaps(figures: pl.DataFrame, share: float) -> pl.DataFrame:
    """Return *figures* with a *share* of the measures' cells empty."""
    dice = np.random.default_rng(SEED)
    measures = [
        name for name in figures.columns if name not in ("unit", "bloc") and ":" not in name
    ]
    return figures.with_columns(
        pl.when(pl.Series(dice.random(len(figures)) >= share)).then(name).alias(name)
        for name in measures
    )


def real_folders() -> list[Path]:
    """Return every real covenant of `specs/` once, with its illustration where it has one."""
    folders = sorted(path.parent for path in (ROOT / "specs").glob("*/*/*/covenant.yaml"))
    return [
        folder
        for folder in folders
        if folder.with_name(f"{folder.name}-illustration") not in folders
    ]


def enlarged(bloc: cr.Bloc, units: int) -> tuple[cr.Bloc, pl.DataFrame]:
    """Return *bloc* with many units that signed like its first, and drawn figures that it accepts."""
    copies = [
        evolve(first, unit=f"u{n}", merged_from=())
        for first in bloc.registrations[:1]
        for n in range(units)
    ]
    large = cr.Bloc(bloc.covenant, tuple(copies))  # without links, so every figure is in the table
    dice = np.random.default_rng(SEED)
    marks = [f"@{period.id}" for period in bloc.covenant.periods] or [""]
    steps = {
        line.measures[0]: source.quantity.step
        for line in bloc.covenant.lines
        for source in line.sources.values()
        if source.quantity.step and len(line.measures) == 1
    }
    quantities = {
        name + mark: evolve(measure.quantity, step=steps.get(name, measure.quantity.step))
        for name, measure in bloc.covenant.measures.items()
        for mark in marks
    }
    distinct = min(units, 50)
    columns = {
        name: [_draw(quantity, dice) for _ in range(distinct)]
        for name, quantity in quantities.items()
    }
    for attempt in range(12):  # a part above its whole is drawn again, ever smaller
        refused = cr.score(large, with_names(pl.DataFrame(columns))).bad
        for cell in refused:
            columns[cell.column][cell.row - 1] = _draw(quantities[cell.column], dice, 0.3**attempt)
        if not refused:
            break
    accepted = sorted(set(range(distinct)) - {cell.row - 1 for cell in refused})
    return large, with_names(pl.DataFrame(columns)[np.resize(accepted, units)])


def _draw(quantity: cr.Quantity, dice: np.random.Generator, shrink: float = 1) -> object:
    grain = quantity.grain or Fraction(1, 100)
    first = ceil((quantity.low or 0) / grain)
    steps = 1500 if quantity.high is None else min(1500, floor(quantity.high / grain) - first)
    value = (first + int(dice.integers(0, steps + 1) * shrink)) * grain
    return (
        quantity.format(value, "en")
        if quantity.unit in ("level", "date", "yes_no")
        else float(value)
    )
