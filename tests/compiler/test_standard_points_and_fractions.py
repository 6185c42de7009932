"""Points under a mean, marks above their limit, and points that are fractions."""

from fractions import Fraction

import polars as pl
import pytest

import covenant_rules as cr
from covenant_rules import model as m

THIRD = Fraction(100, 3)


def share(key, points, **more):
    return cr.Criterion(key, f"Criterion {key}", points, rule="core.percentage", **more)


def covenant(items, **terms):
    return cr.covenant_of("Covenant", items, source="made up", **terms)


def told(code, diagnostics):
    return [problem for problem in diagnostics if problem.code == code]


def weighted(first, second, **terms):
    tasks = cr.Content("1", "Tasks", first, [share("a", first)], weight=70)
    movements = cr.Content("2", "Movements", second, [share("b", second)], weight=30)
    return covenant([tasks, movements], combine="mean", **terms)


def one_content(first, second):
    return covenant([cr.Content("1", "Tasks", 100, [share("a", first), share("b", second)], combine="mean")])


@pytest.mark.parametrize(
    ("written", "perfect", "stated"),
    [
        (weighted(70, 30), 58, 70),
        (weighted(70, 30, scale=100), 58, 100),
        (weighted(70, 30, scale=58), 58, None),
        (weighted(100, 100), 100, None),
        (weighted(100, 100, scale=105, limits=m.Limits(bonus=5)), 100, None),
        (one_content(50, 50), 50, 100),
        (one_content(100, 100), 100, None),
    ],
)
def test_a_mean_that_misses_its_points_is_told_and_kept(written, perfect, stated):
    bloc = cr.load(written, reports=[{"unit": "an", "a": 100, "b": 100}])
    assert cr.score(bloc)["an"].total == perfect
    if stated is None:
        assert not told("W321", bloc.warnings)
    else:
        (warning,) = told("W321", bloc.warnings)
        assert warning.affects_results
        assert f"gets {perfect} and not {stated}" in warning.message("en")


@pytest.mark.parametrize("in_slot", [False, True])
def test_a_scale_may_include_the_bonus_of_an_indicator(in_slot):
    rule = {"below": "proportion", "each": 1, "most": 10}
    if in_slot:
        task = cr.Criterion("1", "Task", 100, registered=m.Slot("pending", with_=rule))
    else:
        task = cr.Criterion("1", "Task", 100, use="police.clearance", with_={"target": 75, **rule})
    assert not told("W303", cr.load(covenant([task], scale=100)).warnings)
    assert not told("W303", cr.load(covenant([task], scale=110)).warnings)
    (warning,) = told("W303", cr.load(covenant([task], scale=120)).warnings)
    assert "(bonus 10)" in warning.message("en")


@pytest.mark.parametrize(("year", "warnings"), [(2024, 0), (2026, 1)])
def test_an_indicator_of_ended_bodies_is_told(year, warnings):
    jobs = cr.Criterion("1", "Jobs", 100, use="districts.jobs", with_={"target": 100, "below": "proportion"})
    written = m.to_dict(covenant([jobs])) | {"year": {"from": f"{year}-01-01", "to": f"{year}-12-31"}}
    assert len(told("W318", cr.load(written).warnings)) == warnings


@pytest.mark.parametrize(("effect", "points", "total"), [("award", 5, 85), ("bonus", 0, 85), ("penalty", 0, 75)])
@pytest.mark.parametrize(("mark", "warnings"), [(5, 0), (5.5, 1), (25, 1)])
def test_a_cut_mark_is_told_on_every_route(effect, points, total, mark, warnings):
    line = cr.Line(**{effect: "core.graded"}, with_={"step": 0.5}, points=5)
    written = covenant([share("a", 100), cr.Criterion("b", "Entered", points, lines=[line])])
    rows = [{"unit": "an", "a": 80, "b": mark}]

    bloc = cr.load(written, reports=rows)
    assert cr.score(bloc)["an"].total == total
    assert [warning.span.path for warning in told("W657", bloc.warnings)] == ["[0].b"] * warnings

    signed = cr.load(written)
    assert len(told("W657", cr.score(signed, pl.DataFrame(rows)).warnings)) == warnings

    for _ in range(45):  # from the 40th call on, the checks are compiled
        cr.evaluate(signed, {"a": 80, "b": 1})
    assert len(told("W657", cr.evaluate(signed, {"a": 80, "b": mark}).warnings)) == warnings


@pytest.mark.parametrize(
    ("criteria", "combine"),
    [
        ([share("a", THIRD), share("b", 2 * THIRD)], "sum"),
        ([share("a", 100, weight=Fraction(1, 3)), share("b", 100, weight=Fraction(2, 3))], "mean"),
    ],
)
def test_points_and_weights_may_be_fractions(criteria, combine):
    written = covenant(criteria, combine=combine, rounding=m.Rounding(2, "down", "total"))
    rows = [{"unit": "an", "a": 70, "b": 100}]

    bloc = cr.load(m.to_yaml(written).encode(), reports=rows)

    assert not bloc.warnings
    assert cr.verify(cr.record(bloc)).standings["an"].total == 90
    assert pl.DataFrame(cr.score(cr.load(written), pl.DataFrame(rows)))["total"].to_list() == [90]


def test_a_typed_weight_is_a_fraction_but_typed_points_may_be_a_score():
    written = m.to_dict(covenant([share("a", 100), share("b", 100)], combine="mean"))
    first, second = written["contents"][0]["criteria"]
    first["weight"] = "1/3"
    second["weight"] = "4/6"
    assert cr.evaluate(cr.load(written), {"a": 70, "b": 100}).points == 90

    first["points"] = "9/10"
    assert told("E161", cr.check(written))


def of_marks(*criteria):
    return covenant(criteria, measures=dict.fromkeys("xy", m.Measure("Mark", "number", low=0, high=100, decimals=1)))


def banded(points, source="x"):
    table = {">= 9": 10, "5 ..< 9": points, "< 5": 0}
    return cr.Criterion("1", "Row", 10, rule="core.banded", with_={"table": table}, from_={"value": source})


@pytest.mark.parametrize("points", [Fraction(2, 3), Fraction(100, 21)], ids=str)
def test_a_table_a_sum_and_a_step_may_hold_fractions(points):
    thirds = {"sum": {"x": Fraction(1, 3), "y": Fraction(2, 3)}}
    written = of_marks(banded(points, thirds), cr.Criterion("2", "Mark", 10, graded=Fraction(2, 3)))

    bloc = cr.load(m.to_yaml(written).encode(), reports=[{"unit": "an", "x": 3, "y": 6, "2": 2}])

    assert cr.verify(cr.record(bloc)).standings["an"].card.unrounded.low == points + 2
    assert f"5 to less than 9: {points} points" in cr.rule_in_words(bloc, "1", language="en")


def test_a_copy_adds_the_fractions_of_a_figure_that_it_reads_twice():
    original = banded(4, {"sum": {"x": Fraction(1, 3), "y": Fraction(1, 3)}})
    bloc = cr.load(of_marks(original, cr.Criterion("2", "Copy", 10, like="1", from_={"y": "x"})))

    assert cr.evaluate(bloc, {"x": "13.5", "y": 0}).points == 0 + 10  # a third is 4.5, and two thirds are 9


@pytest.mark.parametrize(
    ("criterion", "code"), [(banded("9/10"), "E161"), (banded(4, {"sum": {"x": "1.500"}}), "E160")]
)
def test_a_cell_or_a_factor_with_two_readings_is_refused(criterion, code):
    assert told(code, cr.check(of_marks(criterion)))
