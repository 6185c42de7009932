"""Periods with dates follow their dates, however they are listed."""

from datetime import date
from fractions import Fraction

import polars as pl
import pytest
from tests.support.quarters import awards, classes, ladder

import covenant_rules as cr
from covenant_rules import model as m

MONTHS = m.periods_of(2026)
SCHOOL_YEAR = [*MONTHS[8:], *m.periods_of(2027)[:5]]
NEWEST_FIRST = MONTHS[::-1]
BY_TEXT = sorted(MONTHS, key=lambda period: period.id)
WORK = m.Criterion("work", "Work", 100, graded=1)
any_list = pytest.mark.parametrize("periods", [MONTHS, NEWEST_FIRST, BY_TEXT], ids=["in order", "newest first", "text"])


def marks(periods, failed=()):
    """Month n earns 50 + n points, and a *failed* one 40."""
    return [
        {"unit": "lan", "period": each.id, "work": 40 if each.id in failed else 50 + int(each.id[1:])}
        for each in periods
    ]


def marked(periods, failed=(), **parts):
    return cr.load(cr.covenant_of("Staff", [WORK], periods=periods), reports=marks(periods, failed), **parts)


def total(periods, name):
    return cr.score(marked(periods), period=name)["lan"].total


def has_run(periods, *failed):
    policy = awards(classes=ladder(done=[m.InPeriods("failed", running="< 2")]))
    return classes(marked(periods, failed, awards=policy)) == {"lan": "failed"}


@any_list
def test_a_range_has_the_months_between_its_ends(periods):
    assert [total(periods, name) for name in ("t1..t3", "t9..t11", "q2..q4")] == [52, 60, 58]


@any_list
def test_a_frame_has_the_same_range(periods):
    rows = pl.DataFrame([row | {"unit": f"p{number}"} for number in range(400) for row in marks(periods)])

    scores = cr.score(cr.covenant_of("Staff", [WORK], periods=periods), rows, period="t1..t3")

    assert set(scores.table["total"]) == {52}


@any_list
def test_a_run_consists_of_neighbouring_months(periods):
    assert (has_run(periods, "t9", "t10"), has_run(periods, "t1", "t10")) == (True, False)


def test_a_school_year_that_is_listed_by_month_runs_over_new_year():
    periods = sorted(SCHOOL_YEAR, key=lambda period: period.valid.first.month)

    assert (has_run(periods, "t12", "t1"), has_run(periods, "t5", "t9")) == (True, False)
    assert total(periods, "t11..t2") == Fraction(61 + 62 + 51 + 52, 4)


@any_list
def test_a_post_is_held_from_its_month_on(periods):
    criteria = [WORK, m.Criterion("team", "Team", 100, graded=1)]
    table = cr.covenant_of("Staff", criteria, posts={"clerk": ["work"], "leader": ["team"]}, periods=periods)
    rows = [{"unit": "lan", "period": each.id, "work": 60, "team": 90} for each in periods]
    lan = m.Registration("lan", "Lan", post={"t1": "clerk", "t7": "leader"})

    bloc = cr.load(table, registrations=[lan], reports=rows)

    assert cr.score(bloc)["lan"].total == 75
    assert cr.next_year(bloc, "2027")["registrations"]["units"][0]["post"] == "leader"


def test_the_list_counts_where_dates_are_missing_or_overlap():
    undated = [m.Period(name, name) for name in ("t11", "t12", "t1", "t2")]
    review = m.Period("t13", "Review", valid=m.Dates(date(2026, 1, 1), date(2026, 12, 31)))

    assert total(undated, "t12..t1") == Fraction(62 + 51, 2)
    assert total([*undated[:2], *MONTHS[:2]], "t12..t1") == Fraction(62 + 51, 2)
    assert total([*MONTHS, review], "t12..t13") == Fraction(62 + 63, 2)


def test_a_list_that_runs_newest_first_keeps_its_backward_ranges():
    counting = ladder(done=[m.InPeriods("done", count=1, among=["t12..t7"])])
    policy = awards(m.PeriodRules(ladder(), of=["t12..t7", "t6..t1"]), classes=counting)

    assert [total(NEWEST_FIRST, name) for name in ("t12..t8", "q4..q2")] == [60, 58]
    assert classes(marked(NEWEST_FIRST, awards=policy)) == {"lan": "done"}


@pytest.mark.parametrize(("periods", "name"), [(MONTHS, "t12..t2"), (BY_TEXT, "t12..t2"), (BY_TEXT, "t10..t9")])
def test_another_backward_range_is_refused(periods, name):
    with pytest.raises(cr.CovenantError, match="E640"):
        total(periods, name)


@any_list
def test_the_definition_keeps_the_list_as_it_was_written(periods):
    written = cr.definition(marked(periods))["covenant"]["periods"]

    assert [period["id"] for period in written] == [period.id for period in periods]
