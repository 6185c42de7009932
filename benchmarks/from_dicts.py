"""The README's own way at scale: `covenant_of`, a dict for each unit, `load` and `score`."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from fractions import Fraction
from functools import partial
from importlib.util import find_spec
from pathlib import Path
from random import Random

import covenant_rules as cr
from benchmarks.timing import Comparison, middles, rounds_for, scaled, time_once, verdict

UNITS = 10_000
CRITERIA_OF_A_KIND = 15
RATES = [f"rate_{number}" for number in range(CRITERIA_OF_A_KIND)]
COUNTS = [f"late_{number}" for number in range(CRITERIA_OF_A_KIND)]
EACH_LATE = 2.5


def from_dicts(_: Path, scale: float) -> Iterator[Comparison]:
    """Many units under a new covenant, beside both calls of zen-engine."""
    if not find_spec("zen"):
        return
    count = scaled(UNITS, scale)
    yield from middles(_one_round(seed, count) for seed in range(rounds_for(scale)))


def _one_round(seed: int, count: int) -> Iterator[Comparison]:
    from benchmarks.peers.with_zen import scorers  # noqa: PLC0415  (the group `bench` is optional)

    dice = Random(seed)  # noqa: S311
    points = {name: dice.randint(10, 60) for name in (*RATES, *COUNTS)}
    rows = [_draw_row(dice, number) for number in range(count)]
    seconds, ours = time_once(partial(_totals, points, rows))
    terms = [f"{points[name]} * {name} / 100" for name in RATES]
    terms += [f"max([0, {points[name]} - {EACH_LATE} * {name}])" for name in COUNTS]
    call = f"`covenant_of`, `load` and `score` of {count:,} dicts"
    for peer, score in scorers({}, {"total": f"round({' + '.join(terms)}, 2)"}).items():
        peer_seconds, theirs = time_once(partial(score, rows))
        pairs = zip(rows, theirs, strict=True)
        differing = sum(ours[row["unit"]] != Fraction(str(own["total"])) for row, own in pairs)
        yield Comparison(call, seconds, peer, peer_seconds, verdict(differing))


def _draw_row(dice: Random, number: int) -> dict:
    rates = {name: dice.randint(600, 1000) / 10 for name in RATES}
    counts = {name: dice.randint(0, 6) for name in COUNTS}
    return {"unit": f"Xã số {number}", **rates, **counts}


def _totals(points: dict[str, int], rows: Sequence[dict]) -> dict[str, Fraction]:
    """Do the work that is timed."""
    criteria = [cr.Criterion(name, name, points[name], rule="core.percentage") for name in RATES]
    criteria += [
        cr.Criterion(name, name, points[name], rule="core.declining", with_={"each": EACH_LATE})
        for name in COUNTS
    ]
    covenant = cr.covenant_of("Giao ước 2026", criteria, edition="2026")
    return {result.unit: result.total for result in cr.score(cr.load(covenant, reports=rows))}
