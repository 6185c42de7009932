"""A figure may be named after its numbered criterion, as `1.1_bonus`; other names with a dot are still checked."""

from typing import Annotated

import pytest
from tests.api.stored_tables import errors_of

import covenant_rules as cr
from covenant_rules import model as m
from covenant_rules.plugin import Number, Points, Quantity, Sector

Count = Annotated[Number, Quantity("count", low=0, high=999)]
sector = Sector("plans", vi="Thử", en="Trial")


@sector.rule(vi="Kế hoạch", en="Plans")
def share(assigned: Count, expected: Count, /, *, points: Points) -> Points:
    return points * min(assigned / expected, 1) if expected else 0


def graded(name, **keys):
    return m.Line(with_={"step": 0.5}, from_=name and {"given": name}, **keys)


def row(mark, bonus):
    lines = [graded(mark, award="core.graded"), graded(bonus, bonus="core.graded", points=2)]
    return m.Criterion("1.1", "Row", 5, lines=lines)


@pytest.mark.parametrize(("mark", "bonus"), [("1.1", "1.1_bonus"), (None, "1.1_bonus"), (None, "1.1-b")])
def test_a_mark_and_its_bonus_are_two_figures(mark, bonus):
    covenant = cr.covenant_of("Covenant", [row(mark, bonus)])

    assert cr.evaluate(covenant, {"1.1": 4, bonus: 1.5}).points == 5.5
    assert covenant.measures["1.1"].title.en == "Row"
    assert covenant.measures[bonus].title.en.startswith("Row (")


def test_an_only_figure_may_end_with_its_parameter():
    late = m.Criterion("1.1", "Late", 10, rule="core.declining", with_={"each": 2}, from_={"count": "1.1_count"})

    assert cr.evaluate(cr.covenant_of("Covenant", [late]), {"1.1_count": 3}).points == 4


@pytest.mark.parametrize("name", ["1.11", "1.2_bonus", "1.1.bonus", "police.ofences"])
def test_any_other_name_with_a_dot_is_refused(name):
    assert [error.code for error in errors_of([row(None, name)])] == ["E230"]


@pytest.mark.parametrize("rule", ["core.percentage", share])
def test_the_criteria_of_an_earlier_covenant_still_need_its_measures(rule):
    old = cr.covenant_of("Covenant", [m.Criterion("1.1", "Row", 5, rule=rule)])

    assert {error.code for error in errors_of(old.contents)} == {"E230"}


def test_a_name_that_would_be_given_anyway_is_refused_with_a_help_that_works():
    (error,) = errors_of([row("1.1", "bonus")])
    covenant = cr.covenant_of("Covenant", [row(None, "bonus")])

    assert "leave it out of `from`" in error.help("en")
    assert cr.evaluate(covenant, {"1.1": 4, "bonus": 1.5}).points == 5.5


def test_a_row_whose_id_has_an_ending_keeps_its_own_figure():
    other = m.Criterion("1.1-a", "Other", 2, graded=0.5)
    covenant = cr.covenant_of("Covenant", [other, row(None, "1.1-a")])

    assert cr.evaluate(covenant, {"1.1": 4, "1.1-a": 1}).points == 6


def test_an_account_prints_no_ratio_of_a_figure_to_itself():
    plans = m.Criterion("1", "Plans", 10, rule=share, from_={"assigned": "plans", "expected": "plans"})
    bloc = cr.load(cr.covenant_of("Covenant", [plans]), reports=[{"unit": "an", "plans": 18}])
    account = cr.score(bloc)["an"].ledger.text("en")
    print(account)

    assert "18" in account
    assert "18/18" not in account
