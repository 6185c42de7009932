"""The covenants and drawn tables of `benchmarks.scale`. Each criterion has 5 points, and is of one of six *kinds*.

The criterion `c3` has its figure in the column `c3`, or `c3_value`, beside `c3_whole` or `target:c3.target`.
"""

from __future__ import annotations

from itertools import count

import numpy as np
import polars as pl
from attrs import frozen

SEED = 2026
BLOC_SIZE = 50
LEVELS = {"D": 0, "C": 2, "B": 4, "A": 5}
PLACES = ("An Biên", "Tân Hòa", "Vĩnh Thuận", "Mỹ Đức", "Định Hóa", "Kỳ Sơn", "Phú Thạnh")
COUNT = {"unit": "count", "low": 0, "high": 100_000}
# The kinds of the criteria in each content.
COVENANTS = {
    "officials": [["mark"] * 10, ["rate"] * 3, ["level", "faults", "faults"]],
    "rates": [["rate"] * 5, ["rate"] * 5, ["band"] * 4 + ["faults"] * 4 + ["level"] * 2],
    "money": [["money"] * 5, ["money"] * 5],
    "warm-up": [["faults", "rate"]],
}


@frozen
class Criterion:
    """A criterion, with the names of its columns."""

    id: str
    kind: str

    @property
    def value(self) -> str:
        """The column of its figure."""
        return self.id if self.kind == "mark" else f"{self.id}_value"

    @property
    def divisor(self) -> str:
        """The column of a rate's whole, or of the target for money."""
        return f"target:{self.id}.target" if self.kind == "money" else f"{self.id}_whole"


@frozen
class Job:
    """A table under one of `COVENANTS`, as a "frame", "CSV", "Parquet" or "Excel". The scores of Excel are CSV."""

    covenant: str
    rows: int
    form: str = "frame"
    is_dirty: bool = False
    has_two_decimals: bool = False

    @property
    def title(self) -> str:
        """Its covenant, and what tells it from the default call on a clean frame."""
        words = [self.covenant]
        if self.form != "frame":
            words.append(self.form)
        if self.is_dirty:
            words.append("dirty")
        if self.has_two_decimals:
            words.append("two decimals")
        return ", ".join(words)

    @property
    def has_dots(self) -> bool:
        """Whether amounts are text such as `1.250.000`."""
        return self.is_dirty and self.covenant == "money"

    @property
    def contents(self) -> dict[str, list[Criterion]]:
        """The criteria of each content, by its id."""
        numbers = count()
        return {
            f"k{position}": [Criterion(f"c{next(numbers)}", kind) for kind in kinds]
            for position, kinds in enumerate(COVENANTS[self.covenant])
        }

    @property
    def criteria(self) -> list[Criterion]:
        """The criteria of all contents."""
        return [criterion for criteria in self.contents.values() for criterion in criteria]


def covenant_source(job: Job) -> dict:
    """Return the covenant of a job, as `load` takes it."""
    measures = {}
    contents = []
    for content, criteria in job.contents.items():
        rules = []
        for criterion in criteria:
            rule, own_measures = _rule_and_measures(criterion)
            measures |= own_measures
            rules.append({"id": criterion.id, "title": criterion.id, "points": 5, **rule})
        contents.append(
            {"id": content, "title": content, "points": 5 * len(rules), "criteria": rules}
        )
    return {
        "covenant": job.covenant,
        "edition": "2026",
        "title": "Giao ước đo tốc độ",
        "rounding": {"decimals": 2, "mode": "half_up", "at": "total"},
        "ranking": {"method": "competition", "precision": "rounded", "ties": "shared"},
        "when_missing": "pending",
        "measures": {name: {"title": name, **measure} for name, measure in measures.items()},
        "contents": contents,
    }


def _rule_and_measures(criterion: Criterion) -> tuple[dict, dict]:
    value = criterion.value
    whole = criterion.divisor
    match criterion.kind:
        case "mark":
            return {"graded": 0.5}, {}
        case "level":
            rule = {"rule": "core.levels", "with": {"levels": LEVELS}, "from": {"level": value}}
            return rule, {value: {"unit": "level", "names": list(LEVELS)}}
        case "faults":
            rule = {"rule": "core.declining", "with": {"each": 0.5}, "from": {"count": value}}
            return rule, {value: COUNT}
        case "band":
            bands = {">= 95": 5, "80 ..< 95": 3, "< 80": 0}
            rule = {"rule": "core.banded", "with": {"table": bands}, "from": {"value": value}}
            return rule, {value: {"unit": "percent", "low": 0, "high": 100, "decimals": 1}}
        case "rate":
            rate = {"ratio": {"of": value, "to": whole, "if_zero": 100}, "low": 0, "high": 100}
            rule = {"rule": "core.percentage", "from": {"value": rate}}
            return rule, {value: COUNT | {"part_of": whole}, whole: COUNT}
        case _:
            settings = {"target": "registered", "better": "higher"}
            rule = {"rule": "core.towards_target", "with": settings, "from": {"actual": value}}
            return rule, {value: {"unit": "money", "low": 0, "high": 10**13}}


def draw_table(job: Job) -> pl.DataFrame:
    """Return the clean rows of a job. Officials have codes, and other units Vietnamese names."""
    dice = np.random.default_rng(SEED)
    columns = {}
    for criterion in job.criteria:
        columns |= _draw_columns(criterion, job, dice)
    row = pl.int_range(pl.len())
    if job.covenant == "officials":
        unit = pl.format("CB{}", row + 10**7)
    else:
        unit = pl.format("Xã {} {}", pl.lit(pl.Series(PLACES)).gather(row % len(PLACES)), row)
    bloc = pl.format("Cụm {}", row // BLOC_SIZE)
    return pl.DataFrame(columns).select(unit.alias("unit"), bloc.alias("bloc"), pl.all())


def _draw_columns(criterion: Criterion, job: Job, dice: np.random.Generator) -> dict:
    value = criterion.value
    rows = job.rows
    match criterion.kind:
        case "mark":
            return {value: dice.integers(6, 11, rows) / 2}
        case "level":
            return {value: pl.Series(list(LEVELS)).gather(dice.integers(0, len(LEVELS), rows))}
        case "faults":
            return {value: dice.poisson(0.4, rows)}
        case "band":
            return {value: dice.integers(700, 1001, rows) / 10}
        case "rate":
            whole = dice.integers(5, 40 if job.covenant == "officials" else 3000, rows)
            part = (whole * dice.uniform(0.7, 1.3, rows)).astype(int)
            return {value: np.minimum(part, whole), criterion.divisor: whole}
        case _:
            target = dice.integers(500, 90_000, rows) * 10**6
            amount = (target * dice.uniform(0.7, 1.2, rows)).astype(int)
            return {value: amount, criterion.divisor: target}


def as_exported(table: pl.DataFrame, job: Job) -> pl.DataFrame:
    """Return a dirty table: one row in ten lacks a figure, and it has dots in its amounts or else self-scores."""
    criteria = job.criteria
    if job.has_dots:
        backwards = pl.exclude("unit", "bloc").cast(pl.String).str.reverse()
        grouped = backwards.str.replace_all(r"(\d{3})", "$1.")
        table = table.with_columns(grouped.str.reverse().str.strip_chars("."))
    else:
        mark = criteria[0]
        disagrees = pl.int_range(pl.len()) % 5 == 0
        table = table.with_columns((pl.col(mark.value) - disagrees).alias(f"self_score:{mark.id}"))
    gaps = pl.Series(np.random.default_rng(SEED + 1).integers(0, 10 * len(criteria), len(table)))
    return table.with_columns(
        pl.when(gaps != position).then(criterion.value)
        for position, criterion in enumerate(criteria)
    )
