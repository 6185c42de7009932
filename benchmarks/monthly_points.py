"""A year of monthly self-scores in points, beside the same year in figures and a plain loop.

Each of our calls has a process of its own, so that its memory is known. This module is also that process.
"""

from __future__ import annotations

import json
import logging
import sys
from calendar import monthrange
from collections.abc import Iterator
from fractions import Fraction
from functools import partial
from itertools import product
from pathlib import Path
from random import Random

from attrs import frozen

import covenant_rules as cr
from benchmarks.timing import (
    Comparison,
    middles,
    rounds_for,
    scaled,
    time_once,
    time_process,
    verdict,
)
from benchmarks.workloads import HEAD

SIZES = (100, 1000)
MONTHS = range(1, 13)
CONTENTS = {str(content): [f"{content}.{row}" for row in range(1, 5)] for content in range(1, 6)}
CRITERIA = [criterion for criteria in CONTENTS.values() for criterion in criteria]
FINED = [criteria[0] for criteria in CONTENTS.values()]
MAY_BE_EXEMPT = [criteria[1] for criteria in CONTENTS.values()]
STANDARD = 5  # the points of each criterion
MOST_LATE = 5  # each costs a point
MARKS = (5, 5, 5, 4.5, 4, 3)
SHARE_BLANK = 0.02
SHARE_ON_LEAVE = 0.2
SHARE_WITH_DECISION = 0.1

# The lowest and the highest unrounded total of each person, as exact text.
Ranges = dict[str, list[str]]


@frozen
class Person:
    """One person's *marks* by criterion and month, of which a meeting may have *agreed* one."""

    name: str
    months: list[int]
    exempt: str | None
    marks: dict[tuple[str, int], float]
    agreed: tuple[str, int] | None


@frozen
class Run:
    """What one of our calls cost, and what it gave."""

    seconds: float
    megabytes: float
    ranges: Ranges


def monthly_points(folder: Path, scale: float) -> Iterator[Comparison]:
    """Each size in points and in figures."""
    for size in SIZES:
        count = scaled(size, scale)
        yield from middles(_one_round(folder, seed, count) for seed in range(rounds_for(scale)))


def _one_round(folder: Path, seed: int, count: int) -> Iterator[Comparison]:
    loop_seconds, expected = time_once(partial(_plain_ranges, _draw_people(seed, count)))
    in_points = _measure(folder, "points", seed, count)
    in_figures = _measure(folder, "figures", seed, count)
    peers = [
        (f"in figures, {in_figures.megabytes:,.0f} MB", in_figures.seconds, in_figures.ranges),
        ("a plain loop in fractions", loop_seconds, expected),
    ]
    for peer, seconds, ranges in peers:
        results = verdict(sum(in_points.ranges[name] != ranges[name] for name in ranges))
        call = f"{count:,} people in points"
        yield Comparison(
            call, in_points.seconds, peer, seconds, results, megabytes=in_points.megabytes
        )


def _measure(folder: Path, way: str, seed: int, count: int) -> Run:
    answer = folder / f"{way}.json"
    _, megabytes = time_process(
        [sys.executable, "-m", __name__, way, str(seed), str(count), answer]
    )
    seconds, ranges = json.loads(answer.read_text("utf-8"))
    return Run(seconds, megabytes, ranges)


def _draw_people(seed: int, count: int) -> list[Person]:
    dice = Random(seed)  # noqa: S311
    return [_draw_person(dice, f"Người số {number}") for number in range(count)]


def _draw_person(dice: Random, name: str) -> Person:
    leave = range(0)
    if dice.random() < SHARE_ON_LEAVE:
        first = dice.choice(MONTHS)
        leave = range(first, first + dice.randint(1, 3))
    months = [month for month in MONTHS if month not in leave]
    exempt = dice.choice(MAY_BE_EXEMPT) if dice.random() < SHARE_WITH_DECISION else None
    marks = {
        (criterion, month): dice.choice(MARKS)
        for criterion, month in product(CRITERIA, months)
        if criterion != exempt and dice.random() > SHARE_BLANK
    }
    agreed = dice.choice(list(marks)) if dice.random() < SHARE_WITH_DECISION else None
    return Person(name, months, exempt, marks, agreed)


def _plain_ranges(people: list[Person]) -> Ranges:
    ranges = {}
    for person in people:
        low = Fraction(0)
        high = Fraction(0)
        for month, criteria in product(person.months, CONTENTS.values()):
            applying = [criterion for criterion in criteria if criterion != person.exempt]
            factor = Fraction(len(criteria), len(applying))
            for criterion in applying:
                if (criterion, month) in person.marks:
                    points = factor * Fraction(person.marks[criterion, month])
                    low += points
                    high += points
                else:
                    low -= MOST_LATE if criterion in FINED else 0
                    high += factor * STANDARD
        ranges[person.name] = [str(end / len(person.months)) for end in (low, high)]
    return ranges


def monthly_covenant() -> dict:
    """Return the covenant, as a dict."""
    measures = {}
    criteria = {}
    for name in CRITERIA:
        rate, late = figures_of(name)
        measures[rate] = {"title": f"Tỷ lệ {name}", "unit": "percent", "low": 0, "high": 100}
        lines = [{"award": "core.percentage", "from": {"value": rate}}]
        if name in FINED:
            measures[late] = {"title": f"Trễ {name}", "unit": "count", "low": 0, "high": MOST_LATE}
            lines.append({"penalty": "core.per_case", "with": {"each": 1}, "from": {"count": late}})
        criteria[name] = {"id": name, "title": f"Việc {name}", "points": STANDARD, "lines": lines}
        if name in MAY_BE_EXEMPT:
            criteria[name]["not_applicable"] = "rescale"
    contents = [
        {
            "id": content,
            "title": f"Nội dung {content}",
            "points": STANDARD * len(names),
            "criteria": [criteria[name] for name in names],
        }
        for content, names in CONTENTS.items()
    ]
    rounding = HEAD["rounding"] | {"at": "total"}
    periods = list(map(_period, MONTHS))
    return HEAD | {
        "rounding": rounding,
        "measures": measures,
        "contents": contents,
        "periods": periods,
    }


def figures_of(criterion: str) -> tuple[str, str]:
    """Return the ids of the rate and of the count of late reports."""
    ending = criterion.replace(".", "_")
    return f"rate_{ending}", f"late_{ending}"


def _period(month: int) -> dict:
    _, last_day = monthrange(2026, month)
    days = {"from": f"2026-{month:02}-01", "to": f"2026-{month:02}-{last_day}"}
    return {"id": f"t{month}", "title": f"Tháng {month}", "weight": 1, "valid": days}


def _row(person: Person, way: str) -> dict:
    """Return a person's cells, with the marks as points or as the figures that earn them."""
    row = {"unit": person.name, "note": "Hội nghị"}
    row |= {f"not_applicable:@t{month}": "yes" for month in MONTHS if month not in person.months}
    if person.exempt:
        row[f"not_applicable:{person.exempt}"] = "yes"
    for (criterion, month), mark in person.marks.items():
        rate, late = figures_of(criterion)
        if (criterion, month) == person.agreed:
            row[f"agreed:{criterion}@t{month}"] = mark
        elif way == "points":
            row[f"points:{criterion}@t{month}"] = mark
        else:
            row[f"{rate}@t{month}"] = round(100 * mark / STANDARD)
            if criterion in FINED:
                row[f"{late}@t{month}"] = 0
    return row


def _ranges(rows: list[dict]) -> Ranges:
    """Do the work that is timed."""
    totals = {
        own.unit: own.card.unrounded for own in cr.score(cr.load(monthly_covenant(), reports=rows))
    }
    return {name: [str(total.low), str(total.high)] for name, total in totals.items()}


def main(way: str, seed: str, count: str, answer: str) -> None:
    """Write the seconds and the ranges of one year to the file *answer*."""
    logging.disable(logging.WARNING)  # they are still found, but would fill the screen
    rows = [_row(person, way) for person in _draw_people(int(seed), int(count))]
    Path(answer).write_text(json.dumps(time_once(partial(_ranges, rows))), "utf-8")


if __name__ == "__main__":
    main(*sys.argv[1:])
