"""Targets of 0 or less, and a scale whose ends are equal: a result below its target never counts as met."""

import json
from pathlib import Path

import polars as pl
import pytest

import covenant_rules as cr
from covenant_rules import model as m
from covenant_rules._engine.compiled.targets import targets_of

SIGNED = {name: m.Measure(name.title(), "number", low=-1000, high=1000) for name in ("profit", "plan")}
PROFITS = (10, -50, -60, -200)
RATE = {"value": {"ratio": {"of": "profit", "to": "plan", "if_zero": 100}, "low": 0, "high": 100, "capped": True}}


def firms(rule, settings, source=None):
    criterion = m.Criterion("c", "Profit", 10, rule=rule, with_=settings, from_=source or {"actual": "profit"})
    return cr.covenant_of("Firms", [criterion], measures=SIGNED)


def rows(profits, plan):
    return [{"unit": f"u{number}", "profit": profit, "plan": plan} for number, profit in enumerate(profits)]


def totals(covenant, reports):
    standings = cr.score(cr.load(covenant, reports=reports))
    points = [standings[row["unit"]].total for row in reports]
    assert cr.score(cr.load(covenant), pl.DataFrame(reports)).table["total"].to_list() == points
    return points


@pytest.mark.parametrize("is_reported", [False, True])
@pytest.mark.parametrize(("plan", "points"), [(-50, [10, 10, 8, 0]), (0, [10, 0, 0, 0]), (20, [5, 0, 0, 0])])
def test_a_greater_loss_than_planned_earns_less(plan, points, is_reported):
    covenant = firms("core.achievement", {"target": {"from": "plan"} if is_reported else plan})
    assert totals(covenant, rows(PROFITS, plan)) == points


def test_units_that_all_have_the_best_result_get_full_points():
    ends = {"worst": "minimum", "best": "maximum"}
    covenant = firms("core.scaled", {end: {"from": {"bloc": way, "of": "profit"}} for end, way in ends.items()})
    assert totals(covenant, rows((50, 50), plan=0)) == [10, 10]


@pytest.mark.parametrize(
    "covenant",
    [
        firms("core.percentage", None, RATE),
        firms("core.against_leader", {"target": {"from": "plan"}}),
        firms("core.against_leader", {"target": -50}),
    ],
)
def test_a_share_of_a_planned_loss_is_refused(covenant):
    with pytest.raises(cr.CovenantError, match=r"E500.*-50"):
        cr.load(covenant, reports=rows(PROFITS, plan=-50))
    scores = cr.score(cr.load(covenant), pl.DataFrame(rows(PROFITS, plan=-50)))
    assert len({cell.unit for cell in scores.bad}) == len(PROFITS)


def test_a_share_of_a_planned_profit_is_scored():
    assert totals(firms("core.percentage", None, RATE), rows((10, -50), plan=20)) == [5, 0]


def test_a_record_keeps_the_full_points_that_it_gave_for_a_loss():
    record = Path(__file__).parents[2] / "records/history/corrections/missed-target-is-not-met.json"
    verification = cr.verify(record.read_bytes())
    assert (verification.corrections, verification.standings["a"].total) == (("missed-target-is-not-met",), 10)


def test_levels_keep_their_order_in_a_store_that_sorts_keys():
    written = m.Criterion("c", "Level", 10, rule="core.levels", with_={"levels": {"poor": 0, "fair": 7, "good": 10}})
    stored = m.read(m.Criterion, json.loads(json.dumps(m.to_dict(written), sort_keys=True)))
    assert list(cr.covenant_of("Levels", [stored]).measures["c"].names) == ["poor", "fair", "good"]


@pytest.mark.parametrize(
    ("rule", "settings", "direction"),
    [
        ("core.achievement", {"target": 20}, 1),
        ("core.scaled", {"worst": 20, "best": 80}, 1),
        ("core.scaled", {"worst": 80, "best": 20}, -1),
    ],
)
def test_the_formula_shows_which_way_is_better(rule, settings, direction):
    """Floors, the words for a target and the checks for fractions all ask this."""
    (line,) = cr.load(firms(rule, settings)).covenant.lines
    assert {target.direction for target in targets_of(line)} == {direction}


def test_a_target_that_a_unit_may_register_as_a_loss_is_still_one_to_reach():
    covenant = firms("core.achievement", {"target": "registered"})
    units = [m.Registration("a", "An", targets={"c": {"target": -50}})]
    standings = cr.score(cr.load(covenant, registrations=units, reports=[{"unit": "a", "profit": -60}]))

    assert "short of the target of −50 by 10" in standings["a"].ledger.text("en")
