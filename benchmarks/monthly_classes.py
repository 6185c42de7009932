"""Decide twelve months and their year, beside loading and scoring them: `python -m benchmarks.monthly_classes`."""

from __future__ import annotations

import gc
import random
import sys
from time import process_time
from typing import NamedTuple

import covenant_rules as cr
from covenant_rules import model as m

SIZES = (300, 3000)
ROUNDS = 3
MONTHS = m.periods_of(2026)
BANDS = {"top": ">= 90", "good": "70 ..< 90", "done": "50 ..< 70", "failed": "< 50"}
LEAVE, UNFINISHED = 0.03, 0.02  # the share of months with each


class Seconds(NamedTuple):
    """The processor time of each step."""

    load: float
    score: float
    decide: float


def covenant() -> m.Covenant:
    """Return a table of conduct and work, which is scored each month."""
    criteria = [
        m.Criterion("conduct", "Conduct", 30, graded=0.5),
        m.Criterion("work", "Work", 70, rule="core.percentage"),
    ]
    measures = {"unfinished": m.Measure("Unfinished tasks", "count", low=0, high=99)}
    rounding = m.Rounding(1, "half_up", "period")
    return cr.covenant_of("Staff", criteria, measures=measures, periods=MONTHS, rounding=rounding)


def classes(**conditions: list[m.InPeriods]) -> list[m.ClassRule]:
    """Return four classes, of which the best is for a fifth of those who are good or better."""
    fifth = m.Quota("points", percent=20, of="class top, good", counted="before", rounding="down")
    return [
        m.ClassRule(
            name,
            name.title(),
            band,
            when=conditions.get(name, ()),
            quota=fifth if name == "top" else None,
            otherwise=None if name == "failed" else "next",
        )
        for name, band in BANDS.items()
    ]


def awards() -> m.Awards:
    """Return a quota and a veto for each month, and classes of the year that count the months in all three ways."""
    unfinished = m.Named("unfinished", "Unfinished", [m.Measured("measure", ">= 1", "unfinished")])
    of_year = classes(
        top=[m.InPeriods("failed", count=0), m.InPeriods("top", count=">= 1")],
        good=[m.InPeriods(["top", "good"], percent=">= 75")],
        done=[m.InPeriods("failed", running="< 2")],
    )
    each_month = m.PeriodRules(classes(), vetoes=[unfinished], vetoed="failed")
    return m.Awards(compare="rounded", periods=[each_month], classes=of_year)


def drawn_rows(people: int) -> list[dict[str, object]]:
    """Return a row for each person and month, with some leave."""
    draw = random.Random(people)  # noqa: S311
    rows: list[dict[str, object]] = []
    for number in range(people):
        level = draw.uniform(45, 100)
        for month in MONTHS:
            unit = f"p{number}"
            if draw.random() < LEAVE:
                rows.append({"unit": unit, f"not_applicable:@{month.id}": "yes", "note": "Leave"})
                continue
            figures = {
                "conduct": 30 - draw.randint(0, 8) / 2,
                "work": min(100, round(level + draw.uniform(-8, 8), 1)),
                "unfinished": int(draw.random() < UNFINISHED),
            }
            rows.append({"unit": unit, "period": month.id, **figures})
    return rows


def run(rows: list[dict[str, object]]) -> tuple[Seconds, list[cr.Conclusions]]:
    """Load the year, score each month and the year, and decide each; return the times and the decisions."""
    gc.collect()
    start = process_time()
    bloc = cr.load(covenant(), reports=rows, awards=awards())
    loaded = process_time()
    standings = [
        cr.score(bloc, period=period) for period in (*(month.id for month in MONTHS), None)
    ]
    scored = process_time()
    decisions = [cr.conclude(each) for each in standings]
    for conclusions in decisions:
        assert any(conclusions.classes.values())  # reading them is a part of the job
    return Seconds(loaded - start, scored - loaded, process_time() - scored), decisions


def main(sizes: tuple[int, ...] = SIZES) -> None:
    """Print the least time of each step, and the two ratios."""
    run(drawn_rows(sizes[0]))  # imports and generated code are paid for once
    print("| people | load | score | decide | decide ÷ (load + score) | all ÷ first row |")  # noqa: T201
    print("|---:|---:|---:|---:|---:|---:|")  # noqa: T201
    first = None
    for people in sizes:
        rows = drawn_rows(people)
        rounds = [run(rows)[0] for _ in range(ROUNDS)]
        best = Seconds(*map(min, zip(*rounds, strict=True)))
        first = first or sum(best)
        times = " | ".join(f"{seconds:.2f} s" for seconds in best)
        ratios = f"{best.decide / (best.load + best.score):.2f} | {sum(best) / first:.1f}"
        print(f"| {people} | {times} | {ratios} |")  # noqa: T201


if __name__ == "__main__":
    main(tuple(map(int, sys.argv[1:])) or SIZES)
