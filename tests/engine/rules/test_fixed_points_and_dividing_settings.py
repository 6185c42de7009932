"""A rule with fixed points, or with a setting that divides, is judged by the line that uses it."""

from fractions import Fraction
from typing import Annotated, Literal

import pytest
from hypothesis import given
from hypothesis import strategies as st

import covenant_rules as cr
from covenant_rules import model as m
from covenant_rules.plugin import Amount, Like, Number, Points, Quantity, Sector

Count = Annotated[Number, Quantity("count", low=0, high=10_000)]
Few = Annotated[Number, Quantity("count", low=0, high=100)]
Kind = Annotated[Number, Quantity("level", names=["town", "village"])]


def rule(function):
    return Sector(function.__name__, vi="Văn phòng", en="Office").rule(vi="Quy tắc", en="Rule")(function)


@rule
def audience(people: Count, /, *, points: Points) -> Points:
    return points if people >= 100 else 3


@rule
def without_standard(people: Count, /) -> Points:
    return 3 if people >= 100 else 0


@rule
def deduction(late: Few, /, *, each: Few, points: Points) -> Points:
    return points - each * min(late, 3)


@rule
def revenue(collected: Count, /, *, target: Count, points: Points) -> Points:
    return min(points, points * collected / target)


@rule
def alike(collected: Count, /, *, target: Annotated[Number, Like("collected")], points: Points) -> Points:
    return min(points, points * collected / target)


@rule
def overspent(spent: Count, /, *, allowed: Few, budget: Count, points: Points) -> Points:
    return max(points - max(100 * (spent - budget) / budget - allowed, 0), 0)


@rule
def chosen(done: Count, /, *, target: Count, way: Literal["share", "met"], points: Points) -> Points:
    if way == "met":
        return points if done >= target else 0
    return min(points, points * done / target)


@rule
def by_kind(done: Count, kind: Kind, /, *, target: Count, points: Points) -> Points:
    share = min(done / target, 1)
    return points * share if kind == "town" else points


def covenant(function, points, measures=None, **settings):
    return cr.covenant_of(
        "Covenant", [m.Criterion("1", "Task", points, rule=function, with_=settings)], measures=measures
    )


def errors(covenant, **parts):
    return [problem for problem in cr.check(covenant, **parts) if problem.severity == "error"]


def codes(covenant, **parts):
    return [problem.code for problem in errors(covenant, **parts)]


@given(points=st.integers(1, 12), each=st.integers(0, 4), late=st.integers(0, 5))
def test_a_line_loads_just_where_its_rule_fits(points, each, late):
    written = covenant(deduction, points, each=each)

    if 3 * each <= points:
        assert cr.evaluate(written, {"1": late}).points == points - each * min(late, 3)
    else:
        assert codes(written) == ["E341"]


@pytest.mark.parametrize("function", [audience, without_standard])
def test_fixed_points_must_fit_the_criterion(function):
    assert codes(covenant(function, 3)) == []

    (problem,) = errors(covenant(function, 2))
    assert problem.code == "E341"
    assert "raise the standard" in problem.help("en")


def test_fixed_points_must_fit_a_bonus_and_a_slot():
    bonus = m.Criterion("1", "Extra", 0, lines=[m.Line(bonus=audience, points=2)])
    assert codes(cr.covenant_of("Covenant", [bonus])) == ["E341"]

    slot = m.Criterion("1", "Own", 2, registered=m.Slot(unfilled="pending"))
    measures = {"people": m.Measure("People", "count", low=0, high=500)}
    unit = m.Registration("a", "A", slots={"1": m.Filling(rule=audience, from_={"people": "people"})})
    assert codes(cr.covenant_of("Covenant", [slot], measures=measures), registrations=[unit]) == ["E341"]


@rule
def one_point(people: Count, /) -> Points:
    return 1 if people >= 100 else 0


@pytest.mark.parametrize(("function", "most"), [(without_standard, 3), (one_point, 1)])
def test_the_points_of_a_fixed_bonus_are_called_unused_only_where_it_loads_without_them(function, most):
    def codes_of(standard, points):
        lines = [m.Line(award="core.percentage")] if standard else []
        criterion = m.Criterion("1", "Extra", standard, lines=[*lines, m.Line(bonus=function, points=points)])
        return {problem.code for problem in cr.check(cr.covenant_of("Covenant", [criterion]))} & {"E341", "W165"}

    assert (codes_of(standard=0, points=None), codes_of(standard=0, points=most)) == ({"E341"}, set())
    assert (codes_of(standard=10, points=None), codes_of(standard=10, points=most)) == (set(), {"W165"})


def test_the_help_for_a_penalty_beyond_its_criterion_leads_to_the_whole_deduction():
    def as_points(late: Count, /) -> Points:
        return min(late, 50)

    def as_amount(late: Count, /) -> Amount:
        return min(late, 50)

    def with_penalty(function):
        base = m.Criterion("base", "Base", 100, rule="core.percentage")
        fine = m.Criterion("late", "Late", 0, lines=[m.Line(penalty=rule(function))])
        return cr.covenant_of("Covenant", [base, fine])

    (problem,) = errors(with_penalty(as_points))
    assert problem.code == "E341"
    assert "as Amount" in problem.help("en")
    assert cr.evaluate(with_penalty(as_amount), {"base": 100, "late": 6}).points == 100 - 6


def test_fixed_points_must_fit_where_a_rule_is_called_alone():
    (loaded,) = cr.load(covenant(audience, 6)).covenant.lines

    assert loaded.rule.points(5, points=3) == 3
    with pytest.raises(cr.CovenantError, match="E341"):
        loaded.rule.points(5, points=2)


def test_fixed_points_must_fit_a_scenario():
    bloc = cr.load(covenant(deduction, 10, each=1), reports=[{"unit": "a", "1": 2}])

    def vary(standards, each):
        return cr.what_if(
            bloc, [cr.Assumption("standard", "1", standards), cr.Assumption("setting", "1", each, "each")]
        )

    vary((3, 10), (1,))
    vary((6, 10), (1, 2))
    for standards, each in (((2, 10), (1,)), ((3, 10), (1, 2))):
        with pytest.raises(cr.CovenantError, match="E835"):
            vary(standards, each)


@pytest.mark.parametrize("function", [revenue, alike])
class TestASettingThatDivides:
    def test_it_may_be_any_number_above_zero(self, function):
        assert cr.evaluate(covenant(function, 20, target=400), {"1": 300}).points == 15
        assert cr.evaluate(covenant(function, 20, target=0.5), {"1": 1}).points == 20
        assert codes(covenant(function, 20, target=0)) == ["E156"]

    def test_a_unit_cannot_register_zero(self, function):
        unit = m.Registration("a", "A", targets={"1": {"target": 0}})

        assert codes(covenant(function, 20, target="registered"), registrations=[unit]) == ["E156"]

    def test_a_unit_cannot_report_zero(self, function):
        written = covenant(function, 20, target={"from": "plan"})
        rows = [{"unit": "a", "1": 3, "plan": 4}, {"unit": "b", "1": 3, "plan": 0}]

        assert cr.score(cr.load(written, reports=rows[:1]))["a"].total == 15
        assert codes(written, reports=rows) == ["E156"]
        assert [(cell.row, cell.column) for cell in cr.score(cr.load(written), rows).bad] == [(2, "plan")]

    def test_its_measure_must_begin_above_zero(self, function):
        def declared(low):
            plan = m.Measure("Plan", "count", low=low, high=100)
            return errors(covenant(function, 20, {"plan": plan}, target={"from": "plan"}))

        (problem,) = declared(0)
        assert problem.code == "E244"
        assert "raise the measure's `low` above 0, such as to 1" in problem.help("en")
        assert declared(1) == []


def test_only_the_setting_that_divides_loses_its_zero():
    assert cr.evaluate(covenant(overspent, 10, allowed=0, budget=200), {"1": 206}).points == 7
    assert codes(covenant(overspent, 10, allowed=5, budget=0)) == ["E156"]


def test_a_setting_may_divide_under_one_choice():
    assert cr.evaluate(covenant(chosen, 10, target=4, way="share"), {"1": 3}).points == 7.5
    assert codes(covenant(chosen, 10, target=0, way="share")) == ["E156"]


def test_the_function_alone_gives_what_its_line_gives():
    assert cr.evaluate(covenant(by_kind, 10, target=4), {"1_done": 2, "1_kind": "town"}).points == 5
    assert by_kind(2, "town", target=4, points=10) == 5
    assert by_kind(2, "village", target=4, points=10) == 10


def by_a_figure(done: Count, due: Count, /, *, points: Points) -> Points:
    return min(points, points * done / due)


def by_a_difference(done: Count, /, *, worst: Count, best: Count, points: Points) -> Points:
    return points * min(max((done - worst) / (best - worst), 0), 1)


def uncapped(done: Count, /, *, target: Count, points: Points) -> Points:
    return points * done / target


def fixed_beside_a_ratio(done: Count, /, *, target: Count, points: Points) -> Points:
    return 8 if done >= target else 8 * done / target


@pytest.mark.parametrize(
    ("function", "code", "advice"),
    [
        (by_a_figure, "P103", "test the divisor first"),
        (by_a_difference, "P103", "test the divisor first"),
        (uncapped, "P104", "clamp(result, 0, points)"),
        (fixed_beside_a_ratio, "P104", "`points` in place of any fixed number"),
    ],
)
def test_what_no_line_can_prove_is_refused_with_its_own_fault(function, code, advice):
    with pytest.raises(cr.CovenantError) as caught:
        cr.load(covenant(rule(function), 8))

    (problem,) = caught.value.diagnostics
    assert problem.code == code
    assert advice in problem.help("en")


@rule
def whole_per_cent(share: Annotated[Number, Quantity("percent", low=0, high=100)], /, *, points: Points) -> Points:
    return points * share / 100


@pytest.mark.parametrize(
    ("measures", "advice"),
    [
        ({}, "the `Quantity` of `share` in rule `whole_per_cent.whole_per_cent`"),
        ({"c": m.Measure("Own", "percent", low=0, high=100)}, "raise `decimals` in the covenant"),
    ],
)
def test_too_many_decimals_lead_to_whoever_declared_the_figure(measures, advice):
    signed = cr.covenant_of("T", [m.Criterion("c", "C", 10, rule=whole_per_cent)], measures=measures)

    with pytest.raises(cr.CovenantError, match="E157") as caught:
        cr.load(signed, reports=[{"unit": "a", "c": 76.5}])

    assert advice in caught.value.diagnostics[0].help("en")


def test_following_that_advice_for_a_published_rule_takes_the_decimals():
    measures = {"c": m.Measure("Own", "percent", low=0, high=100, decimals=2)}
    signed = cr.covenant_of("T", [m.Criterion("c", "C", 10, rule=whole_per_cent)], measures=measures)

    assert cr.evaluate(signed, {"c": 76.5}).points == Fraction("7.65")


def test_negative_decimals_have_a_grain():
    assert Quantity("day", low=0, high=90, decimals=-1).grain == 10
