"""Complete rows, rows with gaps and rows whose values are tried take different passes, and all equal the exact fold."""

from fractions import Fraction
from functools import partial
from random import Random

import polars as pl
import pytest
from tests.differential.covenants import differences, draw, ends_of
from tests.frames.calls import SLACK, count_calls

from covenant_rules._engine.formula import tree
from covenant_rules._engine.formula.quantity import SWITCH, Quantity
from covenant_rules._engine.formula.tree import Op, Symbol
from covenant_rules._frames.exact import plan
from covenant_rules._frames.exact.inputs import Inputs

pytestmark = pytest.mark.bulk

PART = Symbol("part", Quantity("count", 0, 10**6))
WHOLE = Symbol("whole", Quantity("count", 0, 10**6))
IS_HIGH = Symbol("is_high", SWITCH)


def test_a_missing_switch_is_tried_in_columns(monkeypatch):
    """With the switch a unit gets its part, and without it a third of its whole. Either may be more."""
    monkeypatch.setattr(plan.Plan, "_run_row_by_row", None)
    third = tree.multiply(WHOLE, tree.constant(Fraction(1, 3)))
    points = tree.add(tree.multiply(IS_HIGH, PART), tree.multiply(tree.subtract(tree.ONE, IS_HIGH), third))
    pairs = [(number % 7, number % 23) for number in range(60)]
    table = pl.DataFrame(pairs, ["part", "whole"], orient="row").with_columns(is_high=pl.lit(None, pl.Int64))

    low, high = ends_of({"x": points}, Inputs(table, dict.fromkeys(table.columns, 1), {}))["x"]
    assert low == [min(part, Fraction(whole, 3)) for part, whole in pairs]
    assert high == [max(part, Fraction(whole, 3)) for part, whole in pairs]


def test_a_figure_that_cannot_count_is_no_gap(monkeypatch):
    monkeypatch.setattr(plan.Plan, "_ranges", None)
    table = pl.DataFrame({"part": range(20), "whole": pl.Series([None] * 20, dtype=pl.Int64)})
    known = Inputs(table, {"part": 1, "whole": 1}, {"is_high": Fraction(1)})

    assert ends_of({"x": tree.when(IS_HIGH, PART, WHOLE)}, known)["x"] == ([*range(20)], [*range(20)])


def test_wide_fractions_cost_no_python_calls():
    divisors = [Symbol(f"d{number}", Quantity("count", 1, 10**6)) for number in range(5)]
    shares = plan.Plan({"x": tree.add(*(tree.apply(Op.DIVIDE, tree.ONE, divisor) for divisor in divisors))})
    dice = Random(1)
    counts = []
    for size in (400, 2400):
        table = pl.DataFrame({divisor.name: [dice.randint(10**5, 10**6) for _ in range(size)] for divisor in divisors})
        run = partial(shares.run, Inputs(table, dict.fromkeys(table.columns, 1), {}), {"x": None})
        assert Fraction(run()["x"][0]) == sum(Fraction(1, divisor) for divisor in table.row(0))
        counts.append(count_calls(run))

    assert counts[1] < counts[0] + SLACK


@pytest.mark.slow
def test_every_pass_equals_the_exact_fold_on_generated_covenants(monkeypatch):
    monkeypatch.setattr(plan, "WORTH_A_PROGRAM", 1)
    monkeypatch.setattr(plan, "ROWS_FOR_A_TRIAL", Fraction(1, 20))
    trials = []
    filled = plan.filled
    monkeypatch.setattr(plan, "filled", lambda *args: trials.append(args) or filled(*args))

    for seed in range(40):
        assert differences(draw(seed, 12)) == []
    assert trials
