"""No digit that the papers do not show decides a rank, and a possible rank can be reached."""

from fractions import Fraction
from itertools import product
from random import Random

import polars as pl
import pytest
from tests.upgrade.corrected_years import covenant, exempt_year, share

import covenant_rules as cr


def load(terms, rows):
    header, *body = rows
    return cr.load(terms, reports=[dict(zip(header, row, strict=True)) for row in body])


def totals(terms, rows):
    return [result.total for result in cr.score(load(terms, rows))]


@pytest.mark.parametrize(
    ("points", "at", "exempt", "total"),
    [
        ("100/3", "criterion", "yz", "99.99"),  # 3 × 33.33
        ("50/3", "criterion", "yz", "50.01"),  # 3 × 16.67
        ("100/3", "line", "yz", "99.99"),
        ("100/3", "criterion", "I", "99.99"),
        ("100/3", "line", "I", "99.99"),
        ("100/3", "content", "yz", "100"),
        ("100/3", "total", "I", "100"),
    ],
)
def test_an_exempt_unit_gets_what_a_perfect_one_earns(points, at, exempt, total):
    parts, rows = exempt_year(points, at, exempt)

    assert totals(parts["covenant"], rows) == [Fraction(total) + 10] * 2


def test_an_exempt_unit_gets_its_lines_rounded_one_by_one():
    line = {"award": "core.percentage", "points": "50/3", "from": {"value": "x"}}
    criterion = {"id": "x", "title": "Hồ sơ", "points": "100/3", "not_applicable": "full"}
    terms = covenant([criterion | {"combine": "sum", "lines": [line, line]}, share("y", 10)], at="line")
    rows = [
        ["unit", "measure", "value", "note"],
        ["an", "x", 100, ""],
        ["an", "y", 0, ""],
        ["binh", "y", 0, ""],
        ["binh", "not_applicable:x", "yes", "Không có việc"],
    ]

    assert totals(terms, rows) == [Fraction("33.34")] * 2  # 2 × 16.67


@pytest.mark.bulk
@pytest.mark.parametrize("breaks_ties", [False, True])
@pytest.mark.parametrize("seed", range(25))
def test_the_best_dense_rank_is_that_of_the_best_completion(seed, breaks_ties):
    """A total is the known figure `a` and up to 2 points more; trying whole points finds every tie."""
    dice = Random(seed)
    known = [dice.randrange(9) for _ in range(5)]
    late = [dice.choice([None, None, 0, 1]) for _ in known]
    late[0] = None
    breakers = [dice.randrange(2) * breaks_ties for _ in known]
    terms = covenant([share("a", 100), share("b", 2)], method="dense")
    terms["measures"]["c"] = {"title": "Sáng kiến", "unit": "count", "low": 0, "high": 9}
    terms["ranking"]["tie_breakers"] = [{"highest": "c"}]
    rows = [["unit", "a", "b", "c"]]
    for unit, (a, b, c) in enumerate(zip(known, late, breakers, strict=True)):
        rows.append([f"xa-{unit}", a, None if b is None else 50 * b, c])

    best = [len(known)] * len(known)
    possible = []
    for points in late:
        if points is None:
            possible.append(range(3))
        else:
            possible.append([points])
    for earned in product(*possible):
        keys = [(a + b, c) for a, b, c in zip(known, earned, breakers, strict=True)]
        for unit, key in enumerate(keys):
            best[unit] = min(best[unit], 1 + len({other for other in keys if other > key}))

    standings = cr.score(load(terms, rows))
    assert [standings[f"xa-{unit}"].position.best for unit in range(5)] == best


@pytest.mark.parametrize(
    ("at", "and_total", "key", "points", "is_named"),
    [
        ("criterion", False, "points:x", "85.1212", True),
        ("criterion", False, "agreed:x", "85.1212", True),
        ("line", False, "points:x", "85.1212", True),
        ("content", False, "points:I", "85.1212", True),
        ("content", False, "points:x", "85.1212", False),
        ("criterion", True, "points:x", "85.1212", False),
        ("total", False, "points:x", "85.1212", False),
        ("criterion", False, "points:x", "85.12", False),
    ],
)
def test_stated_points_that_nothing_rounds_are_named(at, and_total, key, points, is_named):
    terms = covenant([share("x", 100)], at=at)
    terms["rounding"]["and_total"] = and_total
    rows = [{"unit": "an", key: points, "note": "Hội nghị"}]

    of_rows = cr.load(terms, reports=rows).warnings
    of_frame = cr.score(cr.load(terms), pl.DataFrame(rows)).warnings
    for warnings in (of_rows, of_frame):
        assert [warning.code for warning in warnings].count("W665") == is_named
