"""A target may be a figure of the bloc, and the rows may name that bloc. Every call then gives the same points."""

import polars as pl
import pytest
from tests.frames.frames import expected, got, same
from tests.support.years import core

import covenant_rules as cr
from covenant_rules import model as m

pytestmark = pytest.mark.bulk

STEPS = {"better": "higher", "steps_of": "whole", "each": 1.5}
# The settings beside the target.
SETTINGS = {
    "core.achievement": {},
    "core.against_leader": {"best_rate": 200, "best_result": 7},
    "core.banded_share": {"table": {"< 50": 1, "50 ..< 100": 3, ">= 100": 6}},
    "core.exceed_points": {"per": 2, **STEPS},
    "core.exceed_relative": {"per": 25, **STEPS},
    "core.exceed_relative@2": {"per": 25, **STEPS},
    "core.proportional": {"exceed": "stop"},
    "core.reduction": {},
    "core.target_met": {"better": "higher"},
    "core.target_ratio": {"better": "lower"},
    "core.towards_target": {"better": "higher"},
}
DONE = m.Measure("Done", "number", low=1, high=50)  # above 0, so that a rule may divide by it
ROWS = [{"unit": f"u{n}", "bloc": f"b{n % 2}", "done": 1 + n * n % 47} for n in range(20)]


def test_every_core_rule_with_a_target_is_tried():
    with_target = {name for name in core().rules if "target" in [p.name for p in core()[name].parameters]}

    assert with_target <= SETTINGS.keys()


@pytest.mark.parametrize("aggregate", ["mean", "median", "maximum"])
@pytest.mark.parametrize("rule", SETTINGS)
def test_every_call_agrees_on_a_target_from_the_bloc(rule, aggregate):
    settings = SETTINGS[rule] | {"target": {"from": {"bloc": aggregate, "of": "done"}}}
    criterion = m.Criterion("done", "Done", 6, rule=rule, with_=settings)
    covenant = cr.covenant_of("Covenant", [criterion], measures={"done": DONE}, registry=core())
    bloc = cr.load(covenant, reports=ROWS, registry=core())
    results = expected(bloc)

    assert same(results, got(cr.score(bloc.covenant, pl.DataFrame(ROWS), ledger=True, decimals=None)))
    for row in ROWS:
        assert cr.evaluate(bloc, {"done": row["done"]}, unit=row["unit"]).points == results[row["unit"]]["total"]
