"""A link with `over` is refused where it would wait for figures that its source never asks for.

Expected values are model-labelled.
"""

from datetime import date

import pytest

import covenant_rules as cr
from covenant_rules import model as m
from covenant_rules._office.cli import run

QUARTERS = m.periods_of(2026, "quarter")
UNTIL_JUNE = m.Dates(last=date(2026, 6, 30))
COUNT = m.Measure("Late reports", "count", low=0, high=99)
UNITS = [m.Registration("lan", "Lan"), m.Registration("head", "Head")]
NO_ERRORS = {f"errors@{quarter.id}": 0 for quarter in QUARTERS}
REPORTS = [
    {"unit": "lan", "late@q1": 1, "late@q2": 3} | NO_ERRORS,
    {"unit": "head", "late@q1": 0, "late@q2": 0} | NO_ERRORS,
]


def penalty(name, **keys):
    line = m.Line(penalty="core.per_case", with_={"each": 1}, at_most=20)
    return m.Criterion(name, name, 0, lines=[line], **keys)


def table(*penalties):
    criteria = [m.Criterion("base", "Base", 100, rule="core.full"), *penalties]
    return cr.covenant_of("Table", criteria, periods=QUARTERS, measures={each.id: COUNT for each in penalties})


def year_of(is_own, link, key="staff_late", **dates):
    """Return a year whose head loses a point for each late report of Lan, who is asked for them until June."""
    late, staff_late = penalty("late", valid=UNTIL_JUNE), penalty("staff_late", **dates)
    source = m.Source(path="." if is_own else None, match={"head": ["lan"]})
    links = m.Links(sources={"s": source}, figures={key: m.Link(from_="s", take="figure", default=0, **link)})
    if is_own:
        return cr.load(table(late, penalty("errors"), staff_late), registrations=UNITS, reports=REPORTS, links=links)
    staff = cr.load(table(late, penalty("errors")), registrations=UNITS, reports=REPORTS)
    return cr.load(table(staff_late), registrations=UNITS[1:], links=links, sources={"s": staff})


EACH = {"of": "late", "period": "each", "over": "sum"}
in_both_sources = pytest.mark.parametrize("is_own", [True, False], ids=["this year", "another folder"])


@pytest.mark.parametrize(
    "link",
    [
        EACH,
        EACH | {"over": "maximum"},
        EACH | {"is_": ">= 1"},
        EACH | {"period": "q3"},
        {"of": "late@q3", "over": "sum"},
    ],
)
@in_both_sources
def test_a_link_that_would_wait_for_ever_is_refused(is_own, link):
    with pytest.raises(cr.CovenantError, match=r"E588.*`late` in Quarter 3") as raised:
        year_of(is_own, link)

    assert raised.value.bloc is not None  # the year stays open to be mended


@in_both_sources
def test_a_criterion_with_the_same_dates_takes_each_period(is_own):
    year = year_of(is_own, EACH, valid=UNTIL_JUNE)

    assert cr.score(year)["head"].total == (99 + 97 + 100 + 100) / 4


@in_both_sources
def test_a_link_that_fills_one_period_needs_no_other(is_own):
    assert cr.score(year_of(is_own, EACH, "staff_late@q2"), period="q2")["head"].total == 97


@in_both_sources
def test_a_link_without_over_finds_no_result_there(is_own):
    year = year_of(is_own, {"of": "late", "period": "each"})

    assert cr.score(year)["head"].total == (99 + 97 + 100 + 100) / 4


AWARDS = """
covenant: covenant
compare: rounded
vetoed: none
classes:
  - {id: a, title: A, points: ">= 50", when: [{measure: {of: late, over: sum, is: "<= 2"}}], otherwise: next}
  - {id: b, title: B, points: "< 50"}
"""


@pytest.mark.parametrize("period", ["each", "q1..q4"])
def test_a_figure_that_a_condition_asks_for_is_not_refused_where_only_points_are_wanted(tmp_path, period):
    link = m.Link(from_="s", take="figure", of="late", period=period, over="sum", default=0)
    parts = {
        "covenant": table(penalty("late", valid=UNTIL_JUNE), penalty("staff_late")),
        "registrations": m.Registrations("covenant", UNITS),
        "links": m.Links(sources={"s": m.Source(path=".", match={"head": ["lan"]})}, figures={"staff_late": link}),
    }
    for name, part in parts.items():
        (tmp_path / f"{name}.yaml").write_text(m.to_yaml(part), "utf-8")
    (tmp_path / "awards.yaml").write_text(AWARDS, "utf-8")
    (tmp_path / "reports.csv").write_text("unit,period,late\nlan,q1,1\nlan,q2,1\nlan,q3,1\nlan,q4,1\n", "utf-8")

    assert run(["score", str(tmp_path)]) == 0
