"""Proving a covenant beside trying it, and beside proving a smaller one."""

from __future__ import annotations

from collections.abc import Iterator
from functools import partial
from pathlib import Path
from random import Random

import covenant_rules as cr
from benchmarks.timing import Comparison, middle_of, time_once
from covenant_rules.testing import invariants

CRITERIA = 60
GROWTH = 10
COVENANTS = 3
POINTS = 5
CONTENTS = 3
DRAWN_INVARIANTS = ("ranges_hold", "accounts_add_up", "routes_agree")


def _criterion(number: int, dice: Random) -> tuple[dict, dict]:
    """Return a criterion with its measures: a share of files, perhaps with a bonus or a penalty."""
    done = f"done{number}"
    due = f"due{number}"
    late = f"late{number}"
    files = {"title": "Files", "unit": "count", "low": 0, "high": 100_000}
    measures = {done: files, due: files}
    share = {"ratio": {"of": done, "to": due, "if_zero": 100}, "low": 0, "high": 100}
    target = dice.randint(60, 97)
    table = {f">= {target}": POINTS, f"50 ..< {target}": 3, "< 50": 0}
    awards = [
        {"award": "core.percentage", "from": {"value": share}},
        {"award": "core.banded", "with": {"table": table}, "from": {"value": share}},
        {
            "award": "core.proportional",
            "with": {"target": target, "exceed": "stop"},
            "from": {"actual": share},
        },
    ]
    lines = [dice.choice(awards)]
    addition = dice.choice(("bonus", "penalty", None))
    if addition == "bonus":
        steps = {
            "target": target,
            "per": 1,
            "each": "0.15",
            "better": "higher",
            "steps_of": "whole",
        }
        excess = {"bonus": "core.exceed_points", "with": steps, "from": {"actual": share}}
        lines.append({**excess, "at_most": 2, "only_if": "full"})
    elif addition == "penalty":
        measures[late] = {"title": "Late", "unit": "count", "low": 0, "high": 20}
        lines.append({"penalty": "core.per_case", "with": {"each": "0.5"}, "from": {"count": late}})
    criterion = {"id": f"c{number}", "title": "Item", "points": POINTS, "lines": lines}
    return {**criterion, "limits": {"floor": 0}}, measures


def drawn_covenant(size: int, dice: Random) -> dict:
    """Return a covenant of *size* criteria, with a cap on all bonuses."""
    drawn = [_criterion(number, dice) for number in range(size)]
    contents = []
    for number in range(CONTENTS):
        criteria = [criterion for criterion, _ in drawn[number::CONTENTS]]
        points = POINTS * len(criteria)
        contents.append(
            {"id": f"n{number}", "title": "Tasks", "points": points, "criteria": criteria}
        )
    return {
        "covenant": "proofs",
        "edition": "2026",
        "title": "Proofs",
        "rounding": {"decimals": 2, "mode": "half_up", "at": "total"},
        "ranking": {"method": "competition", "precision": "rounded", "ties": "shared"},
        "when_missing": "pending",
        "limits": {"bonus": 5},
        "measures": {name: one for _, measures in drawn for name, one in measures.items()},
        "contents": contents,
    }


def _prove(definition: dict) -> tuple[float, str]:
    seconds, proof = time_once(partial(cr.prove, definition, total=(0, None)))
    return seconds, str(proof.verdict)


def _try(definition: dict) -> None:
    test = invariants(definition)
    for invariant in DRAWN_INVARIANTS:
        test(invariant)


def proofs(_folder: Path, scale: float) -> Iterator[Comparison]:
    """Yield the median of several covenants; every call loads its own."""
    size = max(CONTENTS, round(CRITERIA * scale))
    rounds = max(1, round(COVENANTS * min(scale, 1)))
    dice = Random(0)  # noqa: S311  (test data, no secret)

    def beside_trying() -> Comparison:
        definition = drawn_covenant(size, dice)
        seconds, verdict = _prove(definition)
        trying, _ = time_once(partial(_try, definition))
        peer = "the three drawn `invariants`"
        return Comparison(f"`prove`, {size} criteria", seconds, peer, trying, verdict)

    def beside_fewer() -> Comparison:
        seconds, verdict = _prove(drawn_covenant(GROWTH * size, dice))
        fewer, _ = _prove(drawn_covenant(size, dice))
        call = f"`prove`, {GROWTH * size} criteria"
        return Comparison(call, seconds, f"`prove`, {size} criteria", fewer, verdict)

    yield middle_of(beside_trying, rounds)
    yield middle_of(beside_fewer, rounds)
