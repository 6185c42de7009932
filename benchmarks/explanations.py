"""What people wait for: the HTML report and the accounts of communes with targets of their own."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path
from random import Random
from statistics import median

import covenant_rules as cr
from benchmarks.timing import Timing, rounds_for, scaled, time_once
from covenant_rules import model

COMMUNES = 50
TARGETS = 20
RULE = {"target": "registered", "below": "ratio", "each": 1, "per": "5%", "most": 5, "steps_of": "whole"}


def explanations(_: Path, scale: float) -> Iterator[Timing]:
    """Time each call on years that nothing has explained yet."""
    count = scaled(COMMUNES, scale)
    calls = {
        f"the HTML report of {count} communes with {TARGETS} targets each, in both languages": _report,
        "the accounts of those communes, in one language": _accounts,
    }
    for call, timed in calls.items():
        rounds = [timed(_standings(count, f"{call} {number}")) for number in range(rounds_for(scale))]
        yield Timing(call, median(rounds))


def _report(standings: cr.Standings) -> float:
    seconds, _ = time_once(lambda: cr.render(standings, "html"))
    return seconds


def _accounts(standings: cr.Standings) -> float:
    seconds, _ = time_once(lambda: [result.ledger.text("vi") for result in standings])
    return seconds


def _standings(count: int, seed: str) -> cr.Standings:
    """Return a drawn year whose results lie within a fifth of their targets."""
    dice = Random(seed)  # noqa: S311
    criteria = []
    measures = {}
    for number in range(1, TARGETS + 1):
        measure = f"result{number}"
        measures[measure] = cr.Measure(f"Kết quả {number} (ha)", "number", low=0, high=10**9, decimals=2)
        indicator = model.Indicator(measure, "higher" if number % 5 else "lower")
        criteria.append(cr.Criterion(f"1.{number}", f"Chỉ tiêu {number}", 50, indicator=indicator, with_=RULE))

    units = []
    rows = []
    for number in range(count):
        unit = f"xa-{number}"
        targets = {}
        for criterion, measure in zip(criteria, measures, strict=True):
            target = dice.randint(100, 900)
            targets[criterion.id] = {"target": target}
            rows.append({"unit": unit, "measure": measure, "value": round(target * dice.uniform(0.8, 1.2))})
        units.append(model.Registration(unit, f"Xã số {number}", targets=targets))

    covenant = cr.covenant_of(seed, criteria, edition="2026", measures=measures)
    return cr.score(cr.load(covenant, registrations=units, reports=rows))
