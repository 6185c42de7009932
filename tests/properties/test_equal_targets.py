"""A computed result and an equal target are read as one number, under every shipped rule."""

from fractions import Fraction
from itertools import product
from random import Random

import polars as pl
import pytest
from tests.properties.effort import examples
from tests.properties.quotients import forms

import covenant_rules as cr
from covenant_rules import model as m
from covenant_rules._engine.compiled.targets import target_uses
from covenant_rules._engine.formula.quantity import UNITS_IN_WORDS, Unit
from covenant_rules._engine.formula.tree import Symbol


def targets_held_against_figures(rule):
    """Yield each choice of *rule* with each of its targets, and the evidence that it is held against."""
    options = {one.name: one.choices for one in rule.settings if one.choices}
    evidence = frozenset(one.name for one in rule.evidence)
    for words in product(*options.values()):
        choices = dict(zip(options, words, strict=True))
        for target, use in target_uses(rule, choices, evidence):
            figure = use.unclamped_result
            if isinstance(figure, Symbol) and figure.quantity.unit not in (*UNITS_IN_WORDS, Unit.COUNT):
                yield choices, target, figure.name


def finest_measure(quantity):
    if quantity.unit in (*UNITS_IN_WORDS, Unit.COUNT):
        return cr.Measure("Figure", quantity.unit, low=quantity.low, high=quantity.high, names=quantity.names)
    unit = Unit.NUMBER if quantity.unit is Unit.ANY else quantity.unit
    return cr.Measure("Figure", unit, low=quantity.low or 0, high=quantity.high or 100, decimals=15)


def year_of(rule, choices, target, figure, numbers):
    """Return a year in which each unit signs one of *numbers* as its target, and reports the same."""
    settings = {one.name: 1 for one in rule.settings if one.name != "points"}
    settings |= {one.name: {">= 1": 1, "< 1": 0} for one in rule.settings if one.table}
    line = m.Line(
        bonus=f"{rule.id}@{rule.edition}",
        with_=settings | choices | {target: "registered"},
        from_={one.name: f"x_{one.name}" for one in rule.evidence},
        id="line",
    )
    measures = {f"x_{one.name}": finest_measure(rule.quantity_of(one.name)) for one in rule.evidence}
    criterion = cr.Criterion("1", "Task", 10, lines=[m.Line(award="core.full"), line])
    covenant = cr.covenant_of("Covenant", [criterion], measures=measures)
    units = []
    rows = []
    for unit, number in enumerate(numbers):
        units.append(m.Registration(unit, f"Unit {unit}", targets={"line": {target: number}}))
        rows.append({"unit": unit, **dict.fromkeys(measures, 1), f"x_{figure}": number})
    return cr.load(covenant, registrations=m.Registrations("covenant", units), reports=rows)


@pytest.mark.slow
def test_a_result_equal_to_its_target_meets_it():
    """The two are read as one number, so the rule decides as it does for any exact hit."""
    dice = Random(0)
    numbers = [10 / 3, 5 / 3, Fraction(7, 3), *(dice.uniform(1, 4) for _ in range(examples(100)))]
    tried = set()
    for sector in cr.Registry.discover().sectors.values():
        for rule in sector.editions.values():
            if rule.reading.result is not None:  # it computes a figure, and gives no points
                continue
            for choices, target, figure in targets_held_against_figures(rule):
                bloc = year_of(rule, choices, target, figure, numbers)
                signed = {one.unit: one.targets["line", target] for one in bloc.registrations}
                reported = {one.unit: one.values[f"x_{figure}"] for one in bloc.reports}
                assert signed == reported, rule.id
                tried.add(rule.id)

    assert {"core.target_met", "courts.resolution", "military.volunteers"} <= tried


def with_target(target):
    settings = {"target": target, "below": "nothing"}
    criterion = cr.Criterion("x", "Rate", 10, rule="courts.resolution", with_=settings)
    return cr.covenant_of("Covenant", [criterion])


@pytest.mark.bulk
@pytest.mark.parametrize("rate", [*forms(5, 6), "83,33333333333333%", 83.12345678901234], ids=repr)
def test_a_sectors_target_is_met_on_every_route(rate):
    units = [m.Registration("a", "A", targets={"x": {"target": rate}})]
    row = {"unit": "a", "x": rate}
    registrations = m.Registrations("covenant", units)
    bloc = cr.load(with_target("registered"), registrations=registrations, reports=[row])

    assert cr.evaluate(with_target(rate), {"x": rate}).points == 10
    assert cr.evaluate(with_target(rate), {"x": "83.123456789"}).points == 0
    assert cr.verify(cr.record(bloc)).standings["a"].total == 10
    if not isinstance(rate, Fraction):
        frame = pl.DataFrame([row | {"target:x.target": rate}])
        assert cr.score(bloc.covenant, frame).table["total"][0] == 10


@pytest.mark.bulk
@pytest.mark.parametrize(
    ("rule", "choices"), [("courts.resolution", {"below": "nothing"}), ("core.target_met", {"better": "higher"})]
)
@pytest.mark.parametrize("order", [1, -1])
def test_one_column_holds_the_targets_of_a_rate_and_of_two_counts(rule, choices, order, monkeypatch):
    # A small table may be scored once more, unit by unit.
    monkeypatch.setattr("covenant_rules._frames.batch.SMALL_CELLS", 0)
    measures = {name: cr.Measure(name, "count", low=0, high=100) for name in ("done", "due")}
    measures["rate"] = cr.Measure("Rate", "percent", low=0, high=100, decimals=15)
    slot = cr.Criterion("1", "Task", 10, registered=m.Slot("pending"))
    ratio = {"ratio": {"of": "done", "to": "due", "if_zero": 100}, "low": 0, "high": 100}
    (evidence,) = cr.Registry.discover()[rule].evidence
    settings = choices | {"target": "registered"}
    units = []
    for unit, figure in {"a": "rate", "b": ratio}.items():
        filling = m.Filling(title="Rate", rule=rule, with_=settings, from_={evidence.name: figure})
        units.append(m.Registration(unit, unit, slots={"1": filling}))
    covenant = cr.covenant_of("Covenant", [slot], measures=measures)
    bloc = cr.load(covenant, registrations=m.Registrations("covenant", units[::order]))
    # Five sixths are rounded down, and two thirds up.
    rows = [
        {"unit": "a", "rate": 250 / 3, "target:1.target": 250 / 3},
        {"unit": "b", "done": 2, "due": 3, "target:1.target": 200 / 3},
    ]

    assert list(cr.score(bloc, pl.DataFrame(rows)).table["total"]) == [10, 10]
