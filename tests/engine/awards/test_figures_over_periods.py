"""Conditions and tie-breakers on a figure over the periods, where the criterion that reads it has dates."""

from datetime import date

import pytest
from tests.support.staff_years import (
    FROM_JULY,
    UNTIL_JUNE,
    awards_of,
    classes,
    covenant,
    error_codes,
    ladder,
    leave,
    mark,
    over,
    people,
    per_case,
    person,
    ranks,
    rows,
)

import covenant_rules as cr
from covenant_rules import model as m

ALL_YEAR = {"late@q1", "late@q2", "late@q3", "late@q4"}
PENALTIES = {
    "criterion": [per_case("late", valid=FROM_JULY)],
    "line": [per_case("late", line_valid=FROM_JULY)],
    "none": [],
}


def year(late, way="sum", limit="<= 2", *, dated="criterion", more=(), marks=(99,) * 4, **keys):
    """Return a year in which class A asks for the *limit*, in the year and in each quarter."""
    condition = over(way, "late", limit)
    awards = awards_of(condition, periods=[m.PeriodRules(ladder(condition))])
    reports = [*rows("work", lan=marks), *rows("late", lan=late), *more]
    table = covenant([mark(), *PENALTIES[dated]], "late")
    return cr.load(table, registrations=[person("lan", **keys)], reports=reports, awards=awards)


def keys_on_form(bloc, unit):
    return {row.key for page in cr.questions(bloc, unit) for row in page.rows}


@pytest.mark.parametrize("dated", PENALTIES)
@pytest.mark.parametrize(("way", "value"), [("sum", 1 + 7 + 2 + 2), ("mean", 3), ("minimum", 1), ("maximum", 7)])
def test_every_period_counts_whatever_the_dates(way, value, dated):
    assert classes(year([1, 7, 2, 2], way, f"<= {value}", dated=dated)) == {"lan": "a"}
    assert classes(year([1, 7, 2, 2], way, f"< {value}", dated=dated)) == {"lan": "b"}


@pytest.mark.parametrize("dated", PENALTIES)
def test_the_periods_before_the_penalty_are_awaited_and_asked(dated):
    bloc = year([None, None, 1, 0], dated=dated)

    assert classes(bloc) == {}
    assert set(cr.score(bloc)["lan"].card.missing) == {"late@q1", "late@q2"}
    assert keys_on_form(bloc, "lan") >= ALL_YEAR


def test_a_penalty_from_july_does_not_raise_the_first_quarter():
    assert classes(year([4, 3, 0, 0]), "q1") == {"lan": "b"}


def test_a_leaver_is_tested_by_the_periods_worked():
    assert classes(year([1, 1], marks=[99] * 2, active=UNTIL_JUNE)) == {"lan": "a"}
    assert classes(year([1, 2], marks=[99] * 2, active=UNTIL_JUNE)) == {"lan": "b"}


def test_after_leave_the_form_has_every_figure_that_is_awaited():
    bloc = year([], "maximum", marks=[95, 95], more=leave("lan", "q3", "q4"))

    assert set(cr.score(bloc)["lan"].card.missing) == {"late@q1", "late@q2"}
    assert keys_on_form(bloc, "lan") >= {"late@q1", "late@q2"}


def replaced_penalty(late, overdue, *when):
    criteria = [mark(), per_case("late", valid=UNTIL_JUNE), per_case("overdue", valid=FROM_JULY)]
    reports = rows("work", lan=[99] * 4) + rows("late", lan=late) + rows("overdue", lan=overdue)
    table = covenant(criteria, "late", "overdue")
    return cr.load(table, registrations=people("lan"), reports=reports, awards=awards_of(*when))


def test_a_condition_does_not_end_with_its_penalty():
    no_late_report = over("sum", "late", "0")

    assert classes(replaced_penalty([0, 0], [None, None, 5, 5], no_late_report)) == {}
    assert classes(replaced_penalty([0, 0, 5, 5], [None, None, 5, 5], no_late_report)) == {"lan": "b"}


def test_next_year_asks_for_an_ended_figure_that_a_condition_still_names():
    parts = cr.next_year(replaced_penalty([], [], over("sum", "late", "0")))
    del parts["links"]
    following = cr.load(parts.pop("covenant"), **parts)

    assert keys_on_form(following, "lan") >= ALL_YEAR


def tied(before_july, tie_breaker):
    """Return a year in which both have 93, and Bình was late twice since July."""
    table = covenant([mark(), per_case("late", valid=FROM_JULY)], "late", tie_breakers=[tie_breaker])
    reports = rows("work", an=[93] * 4, binh=[93, 93, 94, 94])
    reports += rows("late", an=[before_july, before_july, 0, 0], binh=[0, 0, 1, 1])
    return cr.load(table, registrations=people("an", "binh"), reports=reports)


def test_a_tie_breaker_on_the_figure_counts_all_year():
    assert ranks(tied(2, {"lowest": "late"})) == {"binh": 1, "an": 2}
    assert ranks(tied(None, {"lowest": "late"})) == {}


def test_a_tie_breaker_on_the_penalty_waits_for_nothing():
    assert ranks(tied(None, "penalty")) == {"an": 1, "binh": 2}


def replaced_mark(*when, tie_breakers=(), **keys):
    """Work ends in June, and Output takes over."""
    criteria = [mark("conduct", 30), mark("work", 70, valid=UNTIL_JUNE), mark("output", 70, valid=FROM_JULY)]
    reports = rows("conduct", lan=[30] * 4) + rows("work", lan=[70, 70]) + rows("output", lan=[None, None, 70, 50])
    return cr.load(covenant(criteria, tie_breakers=tie_breakers), reports=reports, awards=awards_of(*when, **keys))


@pytest.mark.parametrize(
    "keys",
    [
        {"when": [over("minimum", "work", ">= 56")]},
        {"when": [m.Measured("measure", ">= 56", "work@q3")]},
        {"tie_breakers": [{"highest": "work"}, {"highest": "output"}]},
        {"periods": [m.PeriodRules(ladder(m.Measured("measure", ">= 56", "work")))]},
    ],
)
def test_a_test_of_a_mark_outside_its_dates_is_refused_and_the_year_opens(keys):
    with pytest.raises(cr.CovenantError) as error:
        replaced_mark(*keys.pop("when", ()), **keys)

    assert error_codes(error) == {"E588"}
    assert error.value.bloc is not None


def test_a_mark_may_be_tested_within_its_dates():
    first_half = m.PeriodRules(ladder(m.Measured("measure", ">= 56", "work")), of=["q1", "q2"])
    bloc = replaced_mark(m.Measured("measure", ">= 56", "work@q2"), periods=[first_half])

    assert (classes(bloc, "q1"), classes(bloc)) == ({"lan": "a"}, {"lan": "a"})


@pytest.mark.parametrize(("limit", "expected"), [(85, "a"), (86, "b")])
def test_the_percentages_of_both_marks_may_be_tested(limit, expected):
    """Output has 120 of 140 points, which is 85.7 %."""
    when = [m.Measured("percent", f">= {limit}", part) for part in ("work", "output")]

    assert classes(replaced_mark(*when)) == {"lan": expected}


def test_a_penalty_of_next_year_may_be_asked_for_information():
    asked = m.Criterion("asked", "Late reports", 0, indicator=m.Indicator("late", "lower"))
    table = covenant([mark(), per_case("late", valid=m.Dates(date(2027, 1, 1))), asked], "late")
    reports = rows("work", lan=[95] * 4) + rows("late", lan=[1, 0, 1, 0])

    assert classes(cr.load(table, reports=reports, awards=awards_of(over("sum", "late", "<= 1")))) == {"lan": "b"}


@pytest.mark.parametrize(
    "line",
    [
        m.Line(penalty="core.graded", points=5, with_={"step": 1}, from_={"given": "figure"}),
        m.Line(bonus="core.banded", with_={"table": {">= 3": 2, "< 3": 0}}, from_={"value": "figure"}),
    ],
    ids=["an entered deduction", "an index"],
)
def test_a_figure_in_points_that_is_no_mark_is_asked_all_year(line):
    criteria = [mark(), m.Criterion("new", "New", 0, lines=[line], valid=FROM_JULY)]
    measures = {"figure": m.Measure("Figure", "points", low=0, high=5)}
    table = cr.covenant_of("Staff", criteria, measures=measures, periods=m.periods_of(2026, "quarter"))
    reports = rows("work", lan=[95] * 4, ha=[95, 95, None, 95]) + leave("ha", "q3")
    reports += rows("figure", lan=[2, 0, 1, 1], ha=[0, 0, None, 3])
    bloc = cr.load(table, reports=reports, awards=awards_of(over("sum", "figure", "<= 3")))

    assert classes(bloc) == {"lan": "b", "ha": "a"}
