"""A rate earns the same points whoever divided, and whichever way it came."""

from decimal import Decimal
from fractions import Fraction

import polars as pl
import pytest
from hypothesis import example, given, settings
from hypothesis import strategies as st
from tests.properties.quotients import forms

import covenant_rules as cr
from covenant_rules import model as m
from covenant_rules._engine.formula.quantity import fit_to_quantity

QUOTIENTS = st.integers(2, 5000).flatmap(lambda whole: st.tuples(st.integers(1, whole), st.just(whole)))


def totals(covenant, figure):
    """Return the total of *figure* by each route."""
    bloc = cr.load(covenant, reports=[{"unit": "a", "x": figure}])
    routes = {
        "rows": cr.score(bloc)["a"].total,
        "evaluate": cr.evaluate(covenant, {"x": figure}).points,
        "record": cr.verify(cr.record(bloc)).standings["a"].total,
    }
    if not isinstance(figure, Fraction):
        frame = pl.DataFrame({"unit": ["a"], "x": [figure]})
        routes["frame"] = cr.score(cr.load(covenant, reports=frame))["a"].total
        routes["columns"] = cr.score(bloc.covenant, frame).table["total"][0]
    if isinstance(figure, str):
        routes["csv"] = cr.score(cr.load(covenant, reports=f"unit;x\na;{figure}\n".encode()))["a"].total
    return routes


def assert_earns(covenant, figures, points):
    for figure in figures:
        routes = totals(covenant, figure)
        assert routes == dict.fromkeys(routes, points), repr(figure)


def with_target(target, better="higher", decimals=None):
    criterion = cr.Criterion("x", "Rate", 10, rule="core.target_met", with_={"target": target, "better": better})
    measures = {} if decimals is None else {"x": cr.Measure("Rate", "percent", low=0, high=100, decimals=decimals)}
    return cr.covenant_of("Covenant", [criterion], measures=measures)


@pytest.mark.slow
@settings(max_examples=8, deadline=None)
@given(QUOTIENTS, st.sampled_from([1, 100]))
@example((1, 30), 1)
@example((1, 30000), 1)
@example((2, 3), 100)
def test_a_quotient_earns_its_points_on_every_route(quotient, scale):
    part, whole = quotient
    covenant = cr.covenant_of(
        "Covenant", [cr.Criterion("x", "Rate", 100, rule="core.achievement", with_={"target": scale})]
    )
    hundredths = (20000 * part + whole) // (2 * whole)

    assert_earns(covenant, forms(part, whole, scale), Fraction(hundredths, 100))


@pytest.mark.bulk
@pytest.mark.parametrize("decimals", [None, 1])
@pytest.mark.parametrize(("part", "better"), [(29, "higher"), (7, "lower")])
def test_a_rate_on_its_target_meets_it(part, better, decimals):
    assert part / 50 * 100 != 2 * part

    assert_earns(with_target(2 * part, better, decimals), forms(part, 50), 10)


@pytest.mark.parametrize("better", ["higher", "lower"])
@pytest.mark.parametrize("target", [*forms(1, 3), "33,3333333333333333"], ids=repr)
def test_a_computed_target_is_met_by_the_same_rate(target, better):
    covenant = with_target(target, better)

    assert {cr.evaluate(covenant, {"x": figure}).points for figure in forms(1, 3)} == {10}


@pytest.mark.parametrize("figure", [*forms(1991, 2000), *forms(2, 3)], ids=repr)
def test_declared_decimals_hold(figure):
    problems = cr.check(with_target(58, decimals=1), reports=[{"unit": "a", "x": figure}])

    assert "E157" in [problem.code for problem in problems]


@pytest.mark.parametrize(
    ("digits", "points"),
    [("57.9999999999999", 10), ("57.999999999999990", 10), ("57.99999999999", 0), ("57.999999999", 0)],
)
def test_the_value_decides_and_not_its_spelling(digits, points):
    assert_earns(with_target(58), [digits, float(digits), Decimal(digits), Fraction(digits)], points)


@pytest.mark.parametrize("decimals", [None, 2])
def test_a_difference_on_its_target_meets_it(decimals):
    assert_earns(with_target(1.8, decimals=decimals), [10.35 - 8.55, repr(10.35 - 8.55)], 10)


QUANTITIES = st.builds(
    cr.Quantity, st.sampled_from(["percent", "number"]), decimals=st.sampled_from([None, 0, 2, 10, 15, 18])
)
FRACTIONS = st.fractions(-100, 100, max_denominator=100_000)
NOISE = st.integers(-3000, 3000).map(lambda count: Fraction(count, 10**15))


@given(QUANTITIES, st.integers(-(10**15) + 1, 10**15 - 1), st.integers(0, 9))
def test_a_typed_number_is_never_moved(quantity, digits, decimals):
    typed = Fraction(digits, 10**decimals)

    assert fit_to_quantity(typed, quantity) == typed


@given(QUANTITIES, FRACTIONS, st.lists(NOISE, min_size=2, max_size=6))
# This fraction lies within the noise of a number that a person could type.
@example(cr.Quantity("number", decimals=15), Fraction(10, 99_999), [Fraction(-5, 10**14), Fraction(0)])
def test_reading_keeps_the_order_and_is_final(quantity, fraction, noises):
    numbers = sorted([round(fraction, 9), *(round(fraction, 16) + noise for noise in noises)])
    values = [fit_to_quantity(number, quantity) for number in numbers]

    assert [fit_to_quantity(value, quantity) for value in values] == values
    # With ten decimals, a number beside one that fits is no figure at all.
    allowed = [value for value in values if quantity.decimals != 10 or round(value, 10) == value]
    assert allowed == sorted(allowed)


@given(st.integers(0, 10_000), st.integers(0, 10_000), st.sampled_from([2, 15, None]))
def test_a_difference_of_two_rates_is_exact(before, after, decimals):
    fall = before / 100 - after / 100
    quantity = cr.Quantity("percent", decimals=decimals)

    assert {quantity.accept(form) for form in (fall, repr(fall), Decimal(fall))} == {Fraction(before - after, 100)}


def test_a_scale_does_not_enlarge_the_noise():
    money = cr.Measure("Revenue", "money", low=0, high=10**12)
    criterion = cr.Criterion(
        "x", "Revenue", 10, rule="core.target_met", with_={"target": 8 * 10**8, "better": "higher"}
    )

    assert_earns(cr.covenant_of("Covenant", [criterion], measures={"x": money}), [f"{99.35 - 98.55} tỷ"], 10)


@pytest.mark.parametrize(("part", "whole"), [(2, 3), (11, 12), (123_457, 999_983)])
@pytest.mark.parametrize(("fewer", "points"), [(0, 10), (1, 0)])
def test_two_counts_meet_their_computed_rate_on_every_route(part, whole, fewer, points):
    counts = {name: cr.Measure(name, "count", low=0, high=10**7) for name in ("done", "due")}
    rate = {"ratio": {"of": "done", "to": "due", "if_zero": 100}, "low": 0, "high": 100}
    criterion = cr.Criterion(
        "1",
        "Rate",
        10,
        rule="core.target_met",
        with_={"target": "registered", "better": "higher"},
        from_={"actual": rate},
    )
    covenant = cr.covenant_of("Covenant", [criterion], measures=counts)
    row = {"unit": "a", "done": part - fewer, "due": whole}
    for target in forms(part, whole):
        units = [{"unit": "a", "title": "A", "targets": {"1": {"target": target}}}]
        bloc = cr.load(covenant, registrations={"covenant": "covenant", "units": units}, reports=[row])
        assert cr.verify(cr.record(bloc)).standings["a"].total == points, repr(target)
        if not isinstance(target, Fraction):
            frame = pl.DataFrame([{**row, "target:1.target": target}])
            assert cr.score(bloc.covenant, frame).table["total"][0] == points, repr(target)


def test_a_large_sum_of_floats_is_forgiven_on_every_route():
    money = cr.Measure("Revenue", "money", low=0, high=10**12)
    criterion = cr.Criterion(
        "x", "Revenue", 10, rule="core.target_met", with_={"target": 12 * 10**9, "better": "higher"}
    )
    digits = "11999999999.999998"

    assert_earns(
        cr.covenant_of("Covenant", [criterion], measures={"x": money}), [float(digits), Decimal(digits), digits], 10
    )


@pytest.mark.parametrize("better", ["higher", "lower"])
def test_units_meet_the_computed_targets_of_their_slots(better):
    rate = cr.Measure("Rate", "percent", low=0, high=100, decimals=15)
    covenant = cr.covenant_of(
        "Covenant", [cr.Criterion("1", "Task", 10, registered=m.Slot("pending"))], measures={"x": rate}
    )
    figures = [*forms(1, 3), *forms(1, 7)]
    units = [
        m.Registration(
            unit,
            f"Unit {unit}",
            slots={
                "1": m.Filling(
                    title="Rate",
                    rule="core.target_met",
                    with_={"target": figure, "better": better},
                    from_={"actual": "x"},
                )
            },
        )
        for unit, figure in enumerate(figures)
    ]
    rows = [{"unit": unit, "x": figure} for unit, figure in enumerate(figures)]

    bloc = cr.load(covenant, registrations=m.Registrations("covenant", units), reports=rows)

    assert {result.total for result in cr.score(bloc)} == {10}
