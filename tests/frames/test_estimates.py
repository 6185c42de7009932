"""Floats never decide: sums of many quotients on an edge or a tie, or within 1e-20 of one, equal plain fractions."""

from fractions import Fraction
from math import ceil, floor, gcd, trunc
from random import Random

import numpy as np
import polars as pl
import pytest

import covenant_rules as cr
from covenant_rules._engine.formula.program import Code
from covenant_rules._frames import tables
from covenant_rules._frames.exact import estimates, program
from covenant_rules._frames.reading import sources

POINTS = 5
HALF = Fraction(1, 2)
ROUNDINGS = {"half_up": lambda x: floor(x + HALF), "half_even": round, "down": trunc, "ceiling": ceil}


def own_targets(count, mode):
    """Return a covenant of so many amounts, each of which earns its share of the unit's own target."""
    money = {"unit": "money", "low": 0, "high": 10**13}
    rule = {"points": POINTS, "rule": "core.towards_target", "with": {"target": "registered", "better": "higher"}}
    criteria = [{"id": f"c{n}", "title": f"Thu {n}", "from": {"actual": f"m{n}"}, **rule} for n in range(count)]
    return cr.load({
        "covenant": "thu", "edition": "2026", "title": "Thu", "when_missing": "pending",
        "measures": {f"m{n}": {"title": f"Tiền {n}", **money} for n in range(count)},
        "contents": [{"id": "k", "title": "Thu ngân sách", "points": POINTS * count, "criteria": criteria}],
        "rounding": {"decimals": 2, "mode": mode, "at": "total"},
        "ranking": {"method": "competition", "precision": "exact", "ties": "shared"},
    }).covenant  # fmt: skip


def nearly_one(dice, side):
    """Return two quotients whose sum is 1, or above or below it by less than 1e-22, as *side* is 0, 1 or -1."""
    while True:
        first, second = (dice.randrange(10**11, 10**13) for _ in range(2))
        if not side:
            part = dice.randrange(first)
            return [(part, first), (first - part, first)]
        if gcd(first, second) == 1:
            part = side * pow(second, -1, first) % first
            return [(part, first), ((first * second + side - part * second) // first, second)]


def next_to_an_edge(dice, count):
    """Return an odd *count* of quotients whose points lie at a hundredth, half of one, or half of the 8th decimal."""
    edge = Fraction(dice.randrange(200, 204), 200) + dice.choice([0, 0, HALF / 10**8])
    quotients = [(edge / POINTS).as_integer_ratio(), *nearly_one(dice, dice.choice([-1, 0, 1]))]
    while len(quotients) < count:
        quotients += nearly_one(dice, 0)
    assert abs(points_of(quotients) - POINTS * (count // 2) - edge) < Fraction(1, 10**20)
    dice.shuffle(quotients)
    return quotients


def columns_of(rows):
    columns = {"unit": [f"u{n}" for n in range(len(rows))]}
    for n, quotients in enumerate(zip(*rows, strict=True)):
        columns[f"m{n}"], columns[f"target:c{n}.target"] = zip(*quotients, strict=True)
    return columns


def points_of(quotients):
    return POINTS * sum(Fraction(*pair) for pair in quotients)


@pytest.mark.slow
@pytest.mark.parametrize(("count", "mode", "decimals", "form", "is_sorted"), [
    (3, "half_up", None, "csv", True),
    (5, "ceiling", 2, "parquet", False),
    (9, "half_even", 2, "csv", False),
    (31, "down", None, "frame", False),
    (51, "half_up", 2, "frame", True),
])  # fmt: skip
def test_totals_next_to_an_edge_or_a_tie_are_those_of_fractions(
    count, mode, decimals, form, is_sorted, monkeypatch, tmp_path
):
    monkeypatch.setattr(sources, "SMALL_CELLS", 0)
    monkeypatch.setattr(tables, "CHUNK", 130)
    monkeypatch.setattr(program, "BLOCK", 100)
    monkeypatch.setattr(program, "FEW_ROWS", 20)
    dice = Random(count)
    rows = [next_to_an_edge(dice, count) for _ in range(240)]
    blocs = [f"b{n // 20 if is_sorted else n % 12}" for n in range(len(rows))]
    columns = {"bloc": blocs, **columns_of(rows)}
    covenant = own_targets(count, mode)
    if form == "frame":
        scores = cr.score(covenant, pl.DataFrame(columns), decimals=decimals).table
    else:
        getattr(pl.DataFrame(columns), f"write_{form}")(tmp_path / f"in.{form}")
        cr.batch(covenant, tmp_path / f"in.{form}", tmp_path / "out.parquet", decimals=decimals)
        scores = pl.read_parquet(tmp_path / "out.parquet")

    exact = list(map(points_of, rows))
    rounded = [Fraction(ROUNDINGS[mode](100 * total), 100) for total in exact]
    assert scores["total"].to_list() == rounded
    assert list(map(Fraction, scores["points:k"])) == (rounded if decimals else exact)
    units = list(zip(blocs, exact, strict=True))
    ranks = [1 + sum(other > total for its_bloc, other in units if its_bloc == bloc) for bloc, total in units]
    assert scores["rank"].to_list() == ranks


@pytest.mark.slow
def test_totals_with_more_digits_than_a_float_has_are_ranked_among_others():
    """The fewer targets a unit meets, the longer is its fraction: here up to 450 digits."""
    dice = Random(1)
    rows = []
    for met in range(40):
        targets = [dice.randrange(10**12, 10**13) for _ in range(40)]
        rows.append([(own if n < met else dice.randrange(own // 2, own), own) for n, own in enumerate(targets)])
    exact = list(map(points_of, rows))
    scores = cr.score(own_targets(40, "half_up"), pl.DataFrame(columns_of(rows))).table
    assert scores["rank"].to_list() == [1 + sum(other > total for other in exact) for total in exact]


ROWS = 20
EXACTLY = {
    Code.ADD: np.add,
    Code.SUBTRACT: np.subtract,
    Code.MULTIPLY: np.multiply,
    Code.MINIMUM: np.minimum,
    Code.MAXIMUM: np.maximum,
}


def drawn_number(dice, depth, bits):
    """Return an estimate and its exact rows. Quotients are often nearly equal, so that their differences cancel."""
    if not depth:
        spread = 2 ** dice.choice([2, bits // 2, bits])
        top, divisor = (np.array([2**bits + dice.randrange(spread) for _ in range(ROWS)], object) for _ in range(2))
        top = dice.choice([top, top, -top, top % 3])
        factor = [np.array([7]), np.array([3])]
        return estimates.estimate(Code.QUOTIENT, [*factor, top, divisor], ROWS), top * Fraction(7, 3) / divisor
    code = dice.choice([*EXACTLY, Code.SELECT, Code.INVERSE])
    left, exact_left = drawn_number(dice, depth - 1, bits)
    if code is Code.INVERSE:  # that of zero may be anything
        return estimates.estimate(code, [left], ROWS), 1 / np.where(exact_left == 0, HALF, exact_left)
    right, exact_right = drawn_number(dice, dice.randrange(depth), bits)
    if code is Code.SELECT:
        condition = np.arange(ROWS) % 2
        return estimates.estimate(code, [condition, left, right], ROWS), np.where(condition, exact_left, exact_right)
    return estimates.estimate(code, [left, right], ROWS), EXACTLY[code](exact_left, exact_right)


@pytest.mark.parametrize("bits", [10, 50, 90, 600])
def test_an_estimate_keeps_its_bound_or_is_no_number(bits):
    """Products of 600 bits overflow and underflow."""
    dice = Random(bits)
    checked = 0
    for _ in range(150):
        number, exact = drawn_number(dice, dice.randrange(5), bits)
        for value, error, right in zip(number.value, number.error, exact, strict=True):
            if not np.isnan(value):
                assert abs(Fraction(value) - right) <= Fraction(error)
                checked += 1
    assert checked > 100 * ROWS
