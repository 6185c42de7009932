"""Conditions on a figure over the periods, where the penalty that asks for it begins in July."""

from datetime import date

import pytest

import covenant_rules as cr
from covenant_rules import model as m
from covenant_rules._load.reports.form_layout import _deciding_figures, lay_out_pages

FROM_JULY = m.Dates(date(2026, 7, 1))
QUARTERS = m.periods_of(2026, "quarter")
LAN = m.Registration("lan", "Lan")


def year(late, over="sum", limit="<= 2", *, dated="criterion", unit=LAN, by_quarter=False):
    """Return a year in which class A asks for the *limit*; *dated* is the part that begins in July, if any."""
    line_dates = {"valid": FROM_JULY} if dated == "line" else {}
    line = m.Line(penalty="core.per_case", with_={"each": 1}, at_most=9, **line_dates)
    criteria = [m.Criterion("work", "Work", 100, rule="core.full")]
    if dated:
        criteria.append(m.Criterion("late", "Late", 0, lines=[line], valid=m.Dates() if line_dates else FROM_JULY))
    measures = {"late": m.Measure("Late", "count", low=0, high=99)}
    covenant = cr.covenant_of("Staff", criteria, periods=QUARTERS, measures=measures)
    condition = m.Measured("measure", limit, "late", over=over)
    ladder = [m.ClassRule("a", "A", ">= 80", when=[condition], otherwise="next"), m.ClassRule("b", "B", "< 80")]
    policy = m.Awards(compare="rounded", classes=ladder, periods=[m.PeriodRules(ladder)] if by_quarter else [])
    rows = [{"unit": "lan", "period": period.id, "late": count} for period, count in zip(QUARTERS, late, strict=True)]
    return cr.load(covenant, registrations=[unit], reports=rows, awards=policy)


def class_of(bloc, period=None):
    return cr.conclude(cr.score(bloc, period=period)).classes.get("lan")


@pytest.mark.parametrize("dated", ["criterion", "line"])
@pytest.mark.parametrize("before", [None, 0, 9])
@pytest.mark.parametrize(("over", "value"), [("sum", 1 + 3), ("mean", 2), ("minimum", 1), ("maximum", 3)])
def test_only_the_periods_that_ask_for_the_figure_count(over, value, before, dated):
    late = [before, before, 1, 3]

    assert class_of(year(late, over, f"<= {value}", dated=dated)) == "a"
    assert class_of(year(late, over, f"< {value}", dated=dated)) == "b"


def test_a_period_that_asks_for_the_figure_is_awaited():
    assert class_of(year([0, 0, 1, None])) is None


def test_a_figure_that_only_a_condition_uses_is_asked_in_every_period():
    assert class_of(year([None, 0, 1, 0], dated=None)) is None
    assert class_of(year([2, 0, 1, 0], dated=None)) == "b"
    assert _deciding_figures(year([0] * 4, dated=None)) == ["late@q1", "late@q2", "late@q3", "late@q4"]


def test_nobody_is_asked_for_the_earlier_periods():
    bloc = year([None, None, 1, 0])

    assert _deciding_figures(bloc) == ["late@q3", "late@q4"]
    assert not cr.score(bloc)["lan"].card.missing


def test_a_sum_of_earlier_periods_alone_is_zero():
    leaver = m.Registration("lan", "Lan", active=m.Dates(last=date(2026, 6, 30)))

    assert class_of(year([None] * 4, unit=leaver)) == "a"
    assert class_of(year([None] * 4, by_quarter=True), "q1") == "a"


def test_a_maximum_of_earlier_periods_alone_still_asks_for_the_figure():
    assert class_of(year([None] * 4, "maximum", by_quarter=True), "q1") is None
    assert class_of(year([3, None, None, None], "maximum", by_quarter=True), "q1") == "b"


@pytest.mark.parametrize(("over", "value"), [("mean", 2), ("minimum", 1), ("maximum", 3)])
def test_somebody_who_worked_only_in_earlier_periods_is_tested_by_those(over, value):
    leaver = m.Registration("lan", "Lan", active=m.Dates(last=date(2026, 6, 30)))

    assert class_of(year([1, 3, None, None], over, f"<= {value}", unit=leaver)) == "a"
    assert class_of(year([1, 3, None, None], over, f"< {value}", unit=leaver)) == "b"


@pytest.mark.parametrize(("last_day", "asked"), [(date(2026, 6, 30), {"late@q1", "late@q2"}), (None, set())])
def test_only_somebody_who_worked_in_no_later_period_is_asked_for_the_earlier_ones(last_day, asked):
    later = None if last_day else 0
    unit = m.Registration("lan", "Lan", active=m.Dates(last=last_day))
    bloc = year([None, None, later, later], "maximum", unit=unit)
    on_form = {row.key for page in lay_out_pages(bloc, ["lan"], "en", {}, "final") for row in page.rows}

    assert class_of(bloc) == (None if asked else "a")
    assert set(cr.score(bloc)["lan"].card.missing) == asked
    assert set(cr.score(bloc, period="q1")["lan"].card.missing) <= asked
    assert on_form & {"late@q1", "late@q2"} == asked
