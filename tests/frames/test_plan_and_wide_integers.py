"""Plans: what they need, and that no value passes its bounds silently, whichever way it is run."""

from __future__ import annotations

from fractions import Fraction
from pathlib import Path
from random import Random

import numpy as np
import polars as pl
import pytest
from polars.exceptions import ColumnNotFoundError
from tests.differential.covenants import ends_of, known_of

import covenant_rules as cr
from covenant_rules._common.language import exact_text
from covenant_rules._engine.formula import tree
from covenant_rules._engine.formula.interval import Interval
from covenant_rules._engine.formula.quantity import Quantity
from covenant_rules._engine.formula.rounding import RoundingMode, round_exact
from covenant_rules._engine.formula.tree import Op, Symbol
from covenant_rules._frames.exact import program
from covenant_rules._frames.exact.arrays import narrowed
from covenant_rules._frames.exact.inputs import Inputs
from covenant_rules._frames.exact.plan import Plan, plan
from covenant_rules._frames.exact.results import exact_column
from covenant_rules._frames.exact.wide_rows import partly_wide

SPECS = Path(__file__).parents[2] / "specs"
R01 = SPECS / "rule-forms" / "R01"


def known(**ranges):
    """Return columns of numbers and of pairs of ends."""
    rows = len(next(iter(ranges.values())))
    found = {
        n: [Interval.of(*x) if isinstance(x, tuple) else Interval.point(Fraction(x)) for x in own]
        for n, own in ranges.items()
    }
    return known_of(found, rows, dict.fromkeys(found, Interval(None, None)))


def run(node, **values):
    """Return the values of one formula over columns of whole numbers."""
    return ends_of({"x": node}, known(**values))["x"][0]


def test_a_plan_without_a_column_says_which():
    """A symbol that no column is given for is an error with its name."""
    made = plan(cr.load(R01).covenant)
    name = made.symbols()[0].name
    with pytest.raises(ColumnNotFoundError, match=name):
        made.run(Inputs(pl.DataFrame({"unit": ["a"]}), {}, {}), {"total": 2})


def test_a_value_beyond_its_quantity_is_computed_for_what_it_is():
    """At most 10 is declared, so `minimum(a, 10)` is lowered to `a`; 11 must not come out as 11."""
    a = Symbol("a", Quantity("count", low=0, high=10))
    capped = tree.minimum(a, tree.constant(10))
    assert [3, 10, 10] == run(capped, a=[3, 11, 12])
    assert [3, 10, 10] == run(capped, a=[3, 11, 2**70])


def test_a_column_that_no_result_needs_is_looked_at_too():
    """At most 10 is declared, so `a >= 11` never holds and `a` is not needed; with 11 it holds."""
    a = Symbol("a", Quantity("count", low=0, high=10))
    assert [0] * 8 + [1] == run(tree.at_least(a, tree.constant(11)), a=[*range(8), 11])


def test_a_tie_at_half_goes_away_from_zero():
    """2.5, -2.5, 2.4 and -2.6 as halves and fifths: 3, -3, 2, -3."""
    a, b = Symbol("a", Quantity("number", -100, 100)), Symbol("b", Quantity("count", 1, 10))
    node = tree.rounded(tree.apply(Op.DIVIDE, a, b), 0, RoundingMode.HALF_UP)
    assert [3, -3, 2, -3] == run(node, a=[5, -5, 12, -13], b=[2, 2, 5, 5])


@pytest.mark.parametrize("mode", RoundingMode)
def test_a_value_that_can_be_only_just_below_zero_is_rounded_like_any_other(mode):
    for low in (-4, -5, -9, -10):
        tenths = tree.multiply(Symbol("a", Quantity("number", low, 30)), tree.constant(Fraction(1, 10)))
        expected = [round_exact(Fraction(a, 10), 0, mode) for a in range(low, 31)]
        assert run(tree.rounded(tenths, 0, mode), a=range(low, 31)) == expected


def test_the_way_follows_from_the_number_of_rows():
    """2.5 is 3 in a few rows, which are folded, in some, and in many, which take several blocks."""
    a, b = Symbol("a", Quantity("number", -100, 100)), Symbol("b", Quantity("count", 1, 10))
    node = tree.rounded(tree.apply(Op.DIVIDE, a, b), 0, RoundingMode.HALF_UP)
    for rows in (1, 17, 999, 100_001):
        found = Plan({"x": node}).run(
            Inputs(pl.DataFrame({"a": [5] * rows, "b": [2] * rows}), {"a": 1, "b": 1}, {}), {"x": 0}
        )
        assert found["x"].to_list() == [3] * rows


@pytest.mark.parametrize("high", [2**62, 2**64, 2**100, 2**120])
def test_numbers_of_any_size_are_exact(high):
    """A share of a great number is its own floor, in 64 bits, in 128 and beyond."""
    big, share = Symbol("big", Quantity("money", 0, high)), Symbol("b", Quantity("count", 1, 7))
    part = tree.ratio(tree.multiply(big, tree.constant(2000)), share, tree.constant(0))
    node = tree.rounded(part, 0, RoundingMode.FLOOR)
    values, parts = [0, 1, high - 1, high // 3, high], [7, 3, 7, 6, 1]
    expected = [value * 2000 // part for value, part in zip(values, parts, strict=True)]
    assert expected == run(node, big=values, b=parts)


def test_products_beyond_64_bits_are_exact():
    """(2^40 + 1)(2^41 + 3) - 2^81 = 3·2^40 + 2^41 + 3 = 5·2^40 + 3, model-calculated."""
    a, b = (Symbol(name, Quantity("count", 0, 2**42)) for name in "ab")
    node = tree.subtract(tree.multiply(a, b), tree.constant(2**81))
    assert [5 * 2**40 + 3] == run(node, a=[2**40 + 1], b=[2**41 + 3])


def test_a_sum_of_unlike_fractions_that_is_whole_is_seen():
    """1/7 + 5/9 + 1/3 + 3/7 + 1/7 + 1/3 + 45/77 + 332/693 is exactly 3 (over 693: 99 + 385 + 231 + 297
    + 99 + 231 + 405 + 332 = 2079), and 2.9999999999999996 in floats: rounded down it is 3."""
    names = "abcdefgh"
    limits = Quantity("count", 1, 2**30)
    parts = [tree.apply(Op.DIVIDE, Symbol(n, limits), Symbol(n.upper(), limits)) for n in names]
    node = tree.rounded(tree.add(*parts), 0, RoundingMode.FLOOR)
    tops, bottoms = [1, 5, 1, 3, 1, 1, 45, 332], [7, 9, 3, 7, 7, 3, 77, 693]
    columns = {n: [top] for n, top in zip(names, tops, strict=True)}
    columns |= {n.upper(): [bottom] for n, bottom in zip(names, bottoms, strict=True)}
    assert [3] == run(node, **columns)


def test_missing_evidence_gives_the_ends():
    """Half of `a`, of which 0 to 10 is possible, is between 0 and 5 while `a` is missing, else known."""
    a = Symbol("a", Quantity("count", 0, 10))
    given = Inputs(pl.DataFrame({"a": [7, None]}), {"a": 1}, {})
    found = ends_of({"x": tree.multiply(tree.constant(Fraction(1, 2)), a)}, given)
    assert found["x"] == ([Fraction(7, 2), 0], [Fraction(7, 2), 5])


def test_an_end_that_is_open_leaves_the_result_open():
    """The maximum of a bloc is at least 4, or known to be 3: twice it is 8 or more, and 6."""
    a = Symbol("a", Quantity("count", 0))
    given = Inputs(pl.DataFrame({"a": [None, 3], "a<": [4, 3], "a>": [None, 3]}), {"a": 1}, {})
    found = ends_of({"x": tree.multiply(tree.constant(2), a)}, given)
    assert found["x"] == ([8, 6], [None, 6])


def test_results_that_turn_with_what_is_missing_are_folded():
    """`a / b` is 7 where `b` is 0; with `a` = 6 and `b` missing from 0 to 3 it is 2 at least and 7 at most.

    The unit beside it, of which `a` is missing, has 0 to 10 thirds.
    """
    a, b = (Symbol(name, Quantity("count", 0, high)) for name, high in (("a", 10), ("b", 3)))
    given = Inputs(pl.DataFrame({"a": [6, None], "b": [None, 3]}), {"a": 1, "b": 1}, {})
    results = {"x": tree.ratio(a, b, tree.constant(7)), "y": tree.add(a, b)}
    found = ends_of(results, given)
    assert found == {"x": ([2, 0], [7, Fraction(10, 3)]), "y": ([6, 3], [9, 13])}


def shares(count, high):
    """Return the sum of *count* shares, each with a divisor of its own."""
    quantity = Quantity("count", 1, high)
    return tree.add(
        *(tree.apply(Op.DIVIDE, Symbol(f"a{n}", quantity), Symbol(f"b{n}", quantity)) for n in range(count))
    )


def next_to_a_half(count, high, seed):
    """Return columns for `shares`, and their sums: k + 1/2 exactly, or off by less than any float can tell."""
    dice = Random(seed)
    rows = []
    for offset in [0, 1, -1] * 20:
        pairs = [(1, 2)]
        for _ in range(count // 2 - 1):
            whole = dice.randrange(high // 2, high)
            part = dice.randrange(1, whole)
            pairs += [(part, whole), (whole - part, whole)]
        whole = dice.randrange(high // 2, high - 1)
        pairs += [(whole - 1, whole), (1, whole + offset)]
        rows.append(pairs)
    columns = {
        f"{name}{n}": [row[n][side] for row in rows] for n in range(len(rows[0])) for side, name in enumerate("ab")
    }
    return columns, [sum(Fraction(*pair) for pair in row) for row in rows]


@pytest.mark.parametrize(
    ("count", "high"), [(4, 2**40), (8, 2**30), (40, 2**40)], ids=["wide", "wider", "beyond floats"]
)
@pytest.mark.parametrize("sign", [1, -1])
def test_rows_on_an_edge_are_rounded_and_compared_exactly(count, high, sign):
    columns, sums = next_to_a_half(count, high, seed=count)
    value = tree.multiply(tree.constant(sign), shares(count + 1, high))
    edge = sign * sums[0]
    assert run(tree.at_least(value, tree.constant(edge)), **columns) == [int(sign * total >= edge) for total in sums]
    for mode in RoundingMode:
        assert run(tree.rounded(value, 0, mode), **columns) == [round_exact(sign * total, 0, mode) for total in sums]


@pytest.mark.parametrize("sign", [1, -1])
def test_a_wide_divisor_on_an_edge_or_next_to_zero_is_exact(sign):
    columns, sums = next_to_a_half(4, 2**40, seed=2)
    for less in (0, sums[0]):
        divisor = tree.multiply(tree.constant(sign), tree.subtract(shares(5, 2**40), tree.constant(less)))
        quotient = tree.ratio(tree.constant(5), divisor, tree.ONE)
        capped = tree.apply(Op.MAXIMUM, tree.minimum(quotient, tree.constant(9)), tree.constant(-9))
        expected = [1 if total == less else max(min(5 * sign // (total - less), 9), -9) for total in sums]
        assert run(tree.rounded(capped, 0, RoundingMode.FLOOR), **columns) == expected


@pytest.mark.parametrize("mode", RoundingMode)
def test_only_rows_next_to_an_edge_need_wide_integers(mode, monkeypatch):
    dice = Random(1)
    on_edge, _ = next_to_a_half(4, 2**40, seed=1)
    columns = {name: cells[:3] + [dice.randrange(2**39, 2**40) for _ in range(500)] for name, cells in on_edge.items()}
    lengths = []
    computed = program._computed

    def counting(*args):
        result = computed(*args)
        lengths.append(len(partly_wide(result).wide))
        return result

    monkeypatch.setattr(program, "_computed", counting)
    decimals = 0 if mode in (RoundingMode.HALF_UP, RoundingMode.HALF_EVEN) else 1  # a half is then an edge
    run(tree.rounded(shares(5, 2**40), decimals, mode), **columns)
    assert max(lengths) == 3


def of_any_width(dice, bits):
    """Return a number next to a power of two, where overflows begin, or any other of at most so many *bits*."""
    power = 2 ** dice.randrange(bits)
    return dice.choice([1, -1]) * dice.choice([power - 1, power, power + 1, dice.randrange(power)])


@pytest.mark.parametrize("bits", [6, 7, 14, 15, 30, 31, 32, 33, 62, 63, 64, 70])
def test_narrow_and_wide_rows_of_one_column_are_all_exact(bits, monkeypatch):
    monkeypatch.setattr(program, "BLOCK", 128)
    dice = Random(bits)
    a, b, c = (Symbol(name, Quantity("number", -(2**bits), 2**bits, decimals=0)) for name in "abc")
    product = tree.multiply(a, b)
    share = tree.ratio(product, c, tree.ZERO)
    formulas = {
        tree.add(a, b, c): lambda a, b, c: a + b + c,
        tree.subtract(product, c): lambda a, b, c: a * b - c,
        tree.apply(Op.MINIMUM, product, c): lambda a, b, c: min(a * b, c),
        tree.apply(Op.MAXIMUM, product, tree.constant(2**63)): lambda a, b, _: max(a * b, 2**63),
        tree.apply(Op.WHEN, tree.at_least(product, c), product, a): lambda a, b, c: a * b if a * b >= c else a,
        share: lambda a, b, c: Fraction(a * b, c) if c else 0,
        tree.rounded(share, 0, RoundingMode.FLOOR): lambda a, b, c: a * b // c if c else 0,
    }
    rows = [[of_any_width(dice, bits) for _ in "abc"] for _ in range(600)]
    rows += [[2**bits] * 3, [-(2**bits)] * 3]
    columns = dict(zip("abc", zip(*rows, strict=True), strict=True))
    for formula, expected in formulas.items():
        assert run(formula, **columns) == [expected(*row) for row in rows]


def test_one_wide_row_does_not_widen_the_others():
    quantity = Quantity("count", 0, 2**40)
    product = tree.multiply(Symbol("a", quantity), Symbol("b", quantity))
    figures = [*range(100), 2**40]
    results, _ = Plan({"x": product}).values(["x"], known(a=figures, b=figures))
    assert results["x"][0].wide.tolist() == [2**80]


@pytest.mark.parametrize("scale", [1, 2**70])
def test_a_fraction_is_written_as_a_decimal_wherever_it_is_one(scale):
    tops = np.array([top * scale for top in (0, 30, -5, 2, 1)])
    bottoms = np.array([bottom * scale for bottom in (7, 3, 4, 6, 2**20)])
    assert exact_column(tops, bottoms, None).to_list() == ["0", "10", "-1.25", "1/3", "0.00000095367431640625"]


@pytest.mark.parametrize("bits", [8, 31, 32, 51, 52, 53, 62, 63, 66])
def test_fractions_of_any_width_are_written_in_lowest_terms(bits):
    dice = Random(bits)
    pairs = [(1 - 2**bits, 2**bits - 1), (0, 2**bits), (2**bits - 1, 1)]
    for _ in range(3000):
        common = dice.randrange(1, 2 ** dice.randrange(1, bits))
        most = 2**bits // common
        pairs.append((common * dice.randint(-most, most), common * dice.randint(1, most)))
    tops, bottoms = (narrowed(np.array(side, object)) for side in zip(*pairs, strict=True))
    assert exact_column(tops, bottoms, None).to_list() == [exact_text(Fraction(*pair)) for pair in pairs]
