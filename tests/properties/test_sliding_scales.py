"""Sliding scales over computed rates: a sound one loads and equals its function, and an unsound one is refused."""

import re
from fractions import Fraction
from itertools import product
from random import Random

import pytest
from tests.properties.rule_source import function_of

from covenant_rules._common.diagnostics import CovenantError
from covenant_rules._common.language import Text
from covenant_rules._engine.formula.tree import Calculation
from covenant_rules._engine.rules.rule import Origin, build_rule

HEADER = """\
from typing import Annotated
from covenant_rules.plugin import *
Rate = Annotated[Number, Quantity("percent", low=0, high=100, decimals=1)]
Part = Annotated[Number, Quantity("count", low=0, high=9999)]
Whole = Annotated[Number, Quantity("count", low=1, high=9999)]
def rule(done: Part, other: Part, due: Whole, /, *, lower: Rate, upper: Rate, points: Points) -> {result}:
"""
# In rates and scales, a semicolon ends a line.
RATES = [
    "rate = 100 * done / due",
    "rate = done / due * 100",
    "rate = 100 * (done + other) / due",
    "rate = 100 * done / (due + other)",
    "rate = 100 * (done - due) / due",
    "rate = 100 - 100 * done / due",
    "rate = min(100 * done / due, 100)",
    "rate = round(100 * done / due, 1)",
    "rate = 60 * done / due + 40 * other / due",
    "rate = 50 * (done / due + other / (due + 20))",
    "rate = 100 * ratio(done, other, if_zero=1)",
    "rate = 100 * done / other if other else 100",
    "if done + other == 0: return points; rate = 100 * done / (done + other)",
    "if due <= other: return 0; rate = 100 * done / (due - other)",
    "if done > due: return 0; rate = 100 * (due - done) / due",
]
SCALES = [
    "return points if rate {above} upper else points * rate / upper",
    "if rate {below} lower: return 0; return points if rate {above} upper else rate / upper * points",
    "if rate {below} lower: return 0; if rate {above} upper: return points; return points * (rate - lower) / (upper - lower)",
    "if rate {below} lower: return points; if rate {above} upper: return 0; return points * (upper - rate) / (upper - lower)",
    "if rate {above} upper: return 0; if rate {below} lower: return points; return points - points * (rate - lower) / (upper - lower)",
    "if lower {below} rate {below} upper: return points / 2 + points / 2 * (rate - lower) / (upper - lower); return 0",
    "if rate {above} upper: return points; if rate {above} lower: return points * (1 - (upper - rate) / (upper - lower) / 4); return 0",
    "if rate {above} upper: return points; if rate {above} lower: return points * (1 + (rate - lower) / (upper - lower)) / 2; return points * rate / lower / 2",
    "return points if rate {below} upper else points * upper / rate",
    "if rate {above} upper: return points; return max(0, points * (1 - 2 * (upper - rate) / upper))",
    "if rate {below} 50: return 0; if rate {above} upper: return points; return points * (rate - 50) / (upper - 50)",
    "if rate {below} upper / 2: return 0; if rate {above} upper: return points; return points * (2 * rate / upper - 1)",
]
SLIPS = [
    ("(rate - lower)", "rate"),
    ("(upper - lower)", "(lower - upper)"),
    ("(upper - lower)", "upper"),
    ("(upper - rate)", "(100 - rate)"),
    ("/ upper", "/ lower"),
    ("upper:", "upper + 10:"),
    ("lower:", "lower - 10:"),
    ("points *", "points * 11 / 10 *"),
]
COUNTS = [(0, 1, 9, 10, 11, 19, 20, 30, 39), (0, 10, 20), (20,)]
SETTINGS = [(0, 0), (0, 50), (50, 0), (50, 50), (50, 90), (90, 50), (10, 100), (100, 100), (0, 56), (5, 5)]


def function_with(body, result="Points"):
    lines = "".join(f"    {line}\n" for line in body.split("; "))
    return function_of(HEADER.format(result=result) + lines)


def rule_of(function):
    return build_rule("own.rule", function, title=Text.same("Rule"), origin=Origin("own", "1"))


def drawn_scale(chance):
    scale = chance.choice(SCALES).format(above=chance.choice([">", ">="]), below=chance.choice(["<", "<="]))
    if chance.random() < 0.5:
        scale = scale.replace(*chance.choice(SLIPS))
    return f"{chance.choice(RATES)}; {scale}"


def results_of(function, limits=SETTINGS):
    """Return values with the points that Python gives them; None if it divides by zero or leaves 0 to 10."""
    results = []
    for counts, (lower, upper) in product(product(*COUNTS), limits):
        figures = dict(zip(("done", "other", "due"), map(Fraction, counts), strict=True))
        settings = {"lower": Fraction(lower), "upper": Fraction(upper), "points": Fraction(10)}
        try:
            points = function(*figures.values(), **settings)
        except ZeroDivisionError:
            return None
        if not 0 <= points <= 10:
            return None
        results.append((figures | settings, points))
    return results


def scales(seed, count, *, sound):
    chance = Random(seed)
    found = {}
    while len(found) < count:
        body = drawn_scale(chance)
        results = results_of(function_with(body))
        if (results is not None) == sound:
            found[body] = results
    return found


def assert_equals_python(body, results):
    calculation = Calculation.of([rule_of(function_with(body)).reading.formula({})])
    for values, points in results:
        assert calculation(values) == (points,), (body, values)


@pytest.mark.slow
def test_sound_scales_load_and_equal_their_functions():
    for body, results in scales(1, 25, sound=True).items():
        assert_equals_python(body, results)


@pytest.mark.slow
def test_unsound_scales_are_refused_or_lose_the_settings_that_break_them():
    refusals = []
    for body in scales(1, 25, sound=False):
        try:
            rule = rule_of(function_with(body))
        except CovenantError as error:
            refusals.append(str(error))
            continue
        least = {parameter.name: parameter.quantity.low for parameter in rule.parameters}
        allowed = [(lower, upper) for lower, upper in SETTINGS if lower >= least["lower"] and upper >= least["upper"]]
        results = results_of(function_with(body), allowed)
        assert results, body
        assert_equals_python(body, results)
    assert refusals
    assert all(re.search(r"P10[34].*could not prove", refusal) for refusal in refusals)


def test_a_scale_may_give_a_figure():
    body = "rate = 100 * done / due; return 100 * (rate - lower) / (upper - lower) if lower < rate < upper else 0"

    assert rule_of(function_with(body, "Rate")).points(12, 0, 20, lower=50, upper=90, points=1) == 25
    with pytest.raises(CovenantError, match="E264"):
        rule_of(function_with(body.replace("return 100", "return 101"), "Rate"))


def test_a_rule_that_the_first_proof_accepts_keeps_its_impossible_branch():
    """The fingerprint is that of 0.10.0."""
    body = "rate = 100 * done / due; if rate >= upper: return points; if upper == 0: return 0; return min(points * rate / upper, points)"

    assert rule_of(function_with(body)).fingerprint == "fp:7d8c403bb6b66178"


def test_a_limit_that_is_not_proved_can_be_stated_as_the_help_says():
    arch = "share = min(done / due, 1); result = points * 4 * share * (1 - share)"
    with pytest.raises(CovenantError, match="could not prove") as caught:
        rule_of(function_with(f"{arch}; return result"))

    assert "…" not in str(caught.value)
    assert "clamp(result, 0, points)" in str(caught.value)
    rule = rule_of(function_with(f"{arch}; return clamp(result, 0, points)"))
    assert rule.points(4, 12, 20, lower=0, upper=0, points=10) == Fraction("6.4")
