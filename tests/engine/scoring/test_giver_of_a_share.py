"""A unit that gives a share away in July goes on, and its later figures are its own."""

from tests.support.merging_years import commune, taking_in, year_of

import covenant_rules as cr

UNITS = [commune("y"), taking_in("a", ["y"], "q3", shares={"y": 40})]


def test_the_takers_blank_is_not_filled_from_the_givers_rest():
    year = year_of(2026, UNITS, {"y": [100, 100, 60, 60], "a": [50, 50, None, 90]})

    totals = {result.unit: result.total for result in cr.score(year, period="q3")}

    assert totals == {"y": 60, "a": None}


def test_nobody_is_told_that_the_givers_figures_do_not_count():
    year = year_of(2026, UNITS, {"y": [100, 100, 60, 60], "a": [50, 50, 90, 90]})

    assert {result.unit: result.total for result in cr.score(year)} == {"y": 80, "a": 70}
    assert "W510" not in {warning.code for warning in year.warnings}


def test_a_taker_that_reports_less_than_the_giver_is_not_refused():
    year = year_of(2026, UNITS, {"y": [100, 100, 60, 60], "a": [5, 5, 9, 9]})

    assert cr.score(year)["a"].total == 7
