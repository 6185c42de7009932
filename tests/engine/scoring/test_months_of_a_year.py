"""A year of months or quarters: their dates, their weights, and who is rated on which."""

from datetime import date, timedelta
from itertools import pairwise

import pytest

import covenant_rules as cr
from covenant_rules import model as m

MARK = m.Criterion("mark", "Mark", 100, graded=1)
YEAR = m.Dates(date(2026, 1, 1), date(2026, 12, 31))
UNDATED = [m.Period(f"t{month}", f"Month {month}") for month in range(1, 13)]
JULY = date(2026, 7, 1)


@pytest.mark.parametrize(("by", "count"), [("month", 12), ("quarter", 4)])
@pytest.mark.parametrize("year", [2026, 2028, 2100])
def test_the_periods_cover_each_day_of_the_year_once(year, by, count):
    periods = m.periods_of(year, by)
    days = [period.valid for period in periods]

    assert len({period.id for period in periods}) == count
    assert (days[0].first, days[-1].last) == (date(year, 1, 1), date(year, 12, 31))
    assert all(earlier.last + timedelta(1) == later.first for earlier, later in pairwise(days))
    assert [each.first for each in days] == [date(year, month, 1) for month in range(1, 13, 12 // count)]
    assert all(period.title.vi != period.title.en and period.weight == 1 for period in periods)


def test_a_wrong_argument_names_what_is_wanted():
    with pytest.raises(ValueError, match='"month" or "quarter"'):
        m.periods_of(2026, "week")
    with pytest.raises(TypeError, match="`year`"):
        m.periods_of("2026")


def test_a_period_without_a_weight_counts_once_in_a_file_too():
    halves = [m.Period("h1", "First"), m.Period("h2", "Second", 2)]
    written = m.to_dict(cr.covenant_of("Staff", [MARK], periods=halves))
    rows = [{"unit": "an", "period": "h1", "mark": 60}, {"unit": "an", "period": "h2", "mark": 90}]

    assert written["periods"][0].pop("weight") == "1"  # or the digest of a stored covenant would change
    assert cr.score(cr.load(written, reports=rows))["an"].total == (60 + 2 * 90) / 3


def year_of(active, months, **terms):
    covenant = cr.covenant_of("Staff", [MARK], when_missing="zero", **terms)
    rows = [{"unit": "an", "period": f"t{month}", "mark": 90} for month in months]
    return cr.load(covenant, registrations=[m.Registration("an", "An", active=active)], reports=rows)


@pytest.mark.parametrize("terms", [{"year": YEAR}, {}])
@pytest.mark.parametrize(("active", "months"), [(m.Dates(JULY), range(7, 13)), (m.Dates(None, JULY), range(1, 8))])
def test_days_of_service_need_periods_with_dates(active, months, terms):
    with pytest.raises(cr.CovenantError, match="E400") as caught:
        year_of(active, months, periods=UNDATED, **terms)

    assert caught.value.bloc is not None
    assert "periods_of" in caught.value.diagnostics[0].help("en")
    assert cr.score(year_of(active, months, periods=m.periods_of(2026), **terms))["an"].total == 90


@pytest.mark.parametrize("active", [m.Dates(date(2020, 7, 1)), YEAR, m.Dates(None, date(2030, 1, 1))])
def test_somebody_who_serves_all_year_needs_no_dates(active):
    assert cr.score(year_of(active, range(1, 13), periods=UNDATED, year=YEAR))["an"].total == 90


@pytest.mark.parametrize(
    ("condition", "is_met"),
    [
        (m.Measured("measure", 70, "mark@q1"), True),
        (m.Measured("measure", 320, "mark", over="sum"), True),
        (m.Measured("measure", 80, "mark", over="mean"), True),
        (m.Measured("measure", "> 70", "mark", over="minimum"), False),
        (m.Measured("measure", ">= 90", "mark", over="maximum"), True),
    ],
)
def test_a_condition_takes_a_figure_of_one_period_or_over_the_year(condition, is_met):
    covenant = cr.covenant_of("Staff", [MARK], periods=m.periods_of(2026, "quarter"))
    rows = [{"unit": "an", "period": f"q{number}", "mark": mark} for number, mark in enumerate([70, 80, 80, 90], 1)]
    awards = m.Awards(compare="rounded", awards=[m.AwardRule("prize", "Prize", [condition], None)])

    assert bool(cr.conclude(cr.score(cr.load(covenant, reports=rows, awards=awards))).of("an")) is is_met


def test_only_a_measure_is_taken_over_the_year():
    with pytest.raises(TypeError, match="`over` needs a measure"):
        m.Measured("points", ">= 50", over="minimum")


@pytest.mark.parametrize(("at", "year"), [("period", "90.0"), ("total", "89.9")])
def test_rounding_each_period_makes_the_year_the_mean_of_the_printed_periods(at, year):
    """89.96 and 89.86 are printed as 90.0 and 89.9, whose mean of 89.95 goes up. Their own mean is 89.91."""
    work = m.Criterion("work", "Work", 100, rule="core.percentage")
    halves = [m.Period("h1", "First"), m.Period("h2", "Second")]
    covenant = cr.covenant_of("Staff", [work], periods=halves, rounding=m.Rounding(1, "half_up", at))
    bloc = cr.load(covenant, reports=[{"unit": "an", "work@h1": "89.96", "work@h2": "89.86"}])

    totals = [str(cr.score(bloc, period=period)["an"].decimal) for period in ("h1", "h2", None)]
    assert totals == ["90.0", "89.9", year]
