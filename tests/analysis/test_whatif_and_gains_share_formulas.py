"""A formula is built once for each form of a covenant: not for each unit of `what_if`, nor for each gain on a page."""

import pickle
from fractions import Fraction
from unittest.mock import patch

import pytest

import covenant_rules as cr
from covenant_rules import model as m
from covenant_rules._analysis import gains, scenario_totals
from covenant_rules._office.html import page

SHARE = m.Measure("Share", "percent", low=0, high=100, decimals=1)


def covenant(**keys):
    contents = [
        m.Content(name, name, 50, [m.Criterion(f"{name}.1", name, 50, rule="core.percentage", from_={"value": name})])
        for name in ("a", "b")
    ]
    return m.Covenant(
        "own",
        "2026",
        "Own",
        contents=contents,
        measures={"a": SHARE, "b": SHARE},
        when_missing="pending",
        **m.USUAL,
        **keys,
    )


@pytest.mark.bulk
def test_what_if_builds_one_formula_for_a_large_bloc():
    rows = [{"unit": f"xa-{number}", "a": 20 + number % 80, "b": 100 - number % 7} for number in range(250)]
    bloc = cr.load(covenant(), reports=rows)

    with patch.object(scenario_totals, "build_whole_formula", wraps=scenario_totals.build_whole_formula) as whole:
        scenarios = cr.what_if(bloc, [cr.Assumption("weight", "a", [1, 2])])

    assert whole.call_count == 1
    for scenario, weight in enumerate((1, 2)):
        totals = {row["unit"]: Fraction(weight * row["a"] + row["b"], 2) for row in rows}
        for unit, total in totals.items():
            assert scenarios.total(unit, scenario).exact == total
            assert scenarios.ranks(unit)[scenario] == 1 + sum(other > total for other in totals.values())


def test_scenarios_are_whole_in_a_pickle():
    bloc = cr.load(
        covenant(), reports=[{"unit": "x", "a": 60, "b": 20}, {"unit": "y", "a": 30, "b": 70}, {"unit": "z", "a": 2}]
    )
    scenarios = pickle.loads(pickle.dumps(cr.what_if(bloc, [cr.Assumption("weight", "a", [1, 4])])))

    assert [str(scenarios.total("z", scenario)) for scenario in (0, 1)] == ["1..51", "4..54"]
    assert [position.shown for position in scenarios.standings["x"]] == ["2–3", "(1)"]
    assert scenarios.cards["x"][1].contents["b"].points.exact == 10


def test_a_scenario_counts_a_target_that_falls_below_its_floor():
    slot = m.Criterion("1.1", "Own", 10, registered=m.Slot(unfilled="zero", floors={"target": 70}))
    penalty = m.Line(penalty="core.per_case", with_={"each": 3}, from_={"count": "registration.below_floor"})
    signing = m.Criterion("1.2", "Signing", 10, lines=[m.Line(award="core.full"), penalty])
    contents = [m.Content("1", "Tasks", 20, [slot, signing])]
    filling = {"rule": "core.target_met", "with": {"target": "registered", "better": "higher"}, "from": {"actual": "a"}}
    units = {
        "covenant": "own",
        "units": [{"unit": "x", "title": "X", "slots": {"1.1": filling}, "targets": {"1.1": {"target": 80}}}],
    }
    sheet = m.Covenant(
        "own", "2026", "Own", contents=contents, measures={"a": SHARE}, when_missing="pending", **m.USUAL
    )
    bloc = cr.load(sheet, registrations=units, reports=[{"unit": "x", "a": 90}])

    scenarios = cr.what_if(bloc, [cr.Assumption("target", "1.1", [80, 69], name="target")])

    assert [scenarios.total("x", scenario).exact for scenario in (0, 1)] == [20, 17]


def test_gains_prepare_a_covenant_once_for_all_units():
    bloc = cr.load(covenant(), reports=[{"unit": name, "a": 60, "b": 100} for name in ("x", "y", "z")])

    with patch.object(gains, "SharedFormulas", wraps=gains.SharedFormulas) as shared_formulas:
        points = [[gain.after for gain in gains.compute_gains(bloc, result.card).gains] for result in cr.score(bloc)]

    assert points == [[Fraction("60.1"), 62]] * 3
    assert shared_formulas.call_count == 1


@pytest.mark.bulk
@pytest.mark.parametrize(("limit", "units_tried"), [(12, 2), (11, 0)])
def test_the_limit_of_a_page_counts_periods(limit, units_tried):
    periods = [m.Period(name, name, 1) for name in ("t1", "t2", "t3")]
    figures = {f"{measure}@{period.id}": 50 for measure in ("a", "b") for period in periods}
    standings = cr.score(cr.load(covenant(periods=periods), reports=[{"unit": name, **figures} for name in ("x", "y")]))

    with (
        patch.object(page, "MOST_TRIED", limit),
        patch.object(page, "compute_gains", wraps=page.compute_gains) as searches,
    ):
        cr.render(standings, "html")

    assert searches.call_count == units_tried
