"""Small years with agreed points and missing figures, which the independent scorer fills in by trying all values."""

from __future__ import annotations

from itertools import product

from tests.differential.dice import Dice
from tests.differential.independent import score
from tests.differential.random_blocs import as_text
from tests.differential.reported import Reports

# Each line gives a point a case, so figures can explain every whole number that lies between two which they explain.
MOST_CASES = {"award": 4, "bonus": 3, "penalty": 3}
REGISTRATIONS = {"covenant": "small", "units": [{"unit": "u", "title": "u"}]}


def draw_covenant(dice):
    lines = [{kind: "core.per_case", "with": {"each": 1}, "from": {"count": kind}} for kind in MOST_CASES]
    criterion = {"id": "1.1", "title": "Work", "points": 4, "lines": lines}
    content = {"id": "1", "title": "Work", "points": 4, "criteria": [criterion]}
    if limits := dice.some(0.3, bonus=2, penalty=2, floor=dice.of(0, 1), ceiling=dice.of(4, 5)):
        dice.of(criterion, content)["limits"] = limits
    measures = {kind: {"title": kind, "unit": "count", "low": 0, "high": most} for kind, most in MOST_CASES.items()}
    return {
        "covenant": "small",
        "edition": "2026",
        "title": "Small",
        "year": {"from": "2026-01-01", "to": "2026-12-31"},
        "rounding": {"decimals": 2, "mode": "half_up", "at": "total"},
        "ranking": {"method": "dense", "precision": "rounded", "ties": "shared"},
        "when_missing": "pending",
        "limits": {"bonus": 1, "penalty": 1},
        "measures": measures,
        "contents": [content],
    }


def rows_of(values):
    row = {"unit": "u", "stage": "final", "note": "why"}
    return [row | {"measure": name, "value": str(value)} for name, value in values.items()]


def scored(covenant, values):
    (unit,) = score(as_text(covenant), REGISTRATIONS, Reports(rows_of(values), [], {}))
    return unit


def explaining_figures(covenant, known, part, agreed):
    """Return all figures, filled in to come nearest to the *agreed* points, with the least bonus and penalty."""

    def distance(figures):
        got = scored(covenant, figures).got
        return abs(got["points", part] - agreed), got["bonus", part] + got["penalty", part]

    choices = [[known[kind]] if kind in known else range(most + 1) for kind, most in MOST_CASES.items()]
    return min((dict(zip(MOST_CASES, values, strict=True)) for values in product(*choices)), key=distance)


def draw_year(seed):
    """Return a covenant, its rows, and the unit as it should be scored."""
    dice = Dice(seed)
    covenant = draw_covenant(dice)
    known = {kind: dice.randint(0, MOST_CASES[kind]) for kind in dice.sample(list(MOST_CASES), dice.randint(0, 2))}
    part, agreed = dice.of("1", "1.1"), dice.randint(-4, 8)
    criterion_limits = covenant["contents"][0]["criteria"][0].get("limits", {})
    if criterion_limits.keys() & {"floor", "ceiling"}:
        # Under a content's number, a reported bonus or penalty counts in full, and no blank is taken to bring its
        # criterion to a limit. The least bonus and penalty would do just that, so they are not the rule there.
        part = "1.1"
    decision = {f"agreed:{part}": agreed}
    figures = explaining_figures(covenant, known, part, agreed)
    return covenant, rows_of(known | decision), scored(covenant, figures | decision)
