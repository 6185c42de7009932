"""A leader's staff that changes during the year, and links by which a quarter would wait for its year."""

import pytest
from tests.support.quarters import QUARTERS, awards, classes, ladder

import covenant_rules as cr
from covenant_rules import model as m

MARKS = {"lan": 90, "minh": 70, "an": 50}
MEAN = m.Link(from_="staff", take="points", over="mean", period="each")


def covenant(**terms):
    work = m.Criterion("work", "Work", 100, rule="core.percentage")
    return cr.covenant_of("Staff", [work], periods=m.periods_of(2026, "quarter"), **terms)


def rows(marks):
    return [{"unit": unit, "period": quarter, "work": mark} for unit, mark in marks.items() for quarter in QUARTERS]


def office(match, link=MEAN, policy=None, figure="work", more=()):
    links = m.Links(sources={"staff": m.Source(path=".", match=match)}, figures={figure: link})
    units = [m.Registration(unit, f"Mrs {unit}") for unit in (*MARKS, "head", "deputy")]
    reports = [*rows(MARKS), *more]
    return cr.load(
        covenant(edition="2026"), registrations=units, reports=reports, links=links, awards=policy or awards()
    )


def totals(bloc, unit="head"):
    return [cr.score(bloc, period=quarter)[unit].total for quarter in QUARTERS]


def test_each_quarter_takes_the_staff_of_its_time():
    bloc = office({"head": ["lan"], "Mrs head@q2..q4": ["lan", "minh"], "head@q4": ["an"]})

    assert totals(bloc) == [90, 80, 80, 50]
    assert cr.score(bloc)["head"].total == 75
    assert classes(bloc, "q4")["head"] == "done"
    assert cr.verify(cr.record(bloc, period="q2")).standings["head"].total == 80


def test_two_may_lead_each_other_in_turn():
    match = {"head@h1": ["deputy"], "deputy@h1": ["lan"], "deputy@h2": ["head"], "head@h2": ["an"]}

    assert totals(office(match)) == totals(office(match), "deputy") == [90, 90, 50, 50]


def test_the_staff_may_be_those_of_another_covenant():
    staff = cr.load(covenant(), reports=rows(MARKS))
    links = m.Links(sources={"staff": m.Source(match={"head": "lan", "head@q3..q4": "an"})}, figures={"work": MEAN})

    bloc = cr.load(covenant(), registrations=[m.Registration("head", "Head")], links=links, sources={"staff": staff})

    assert totals(bloc) == [90, 90, 50, 50]


@pytest.mark.parametrize(
    ("match", "code"),
    [
        ({"head@q5": ["lan"]}, "E640"),
        ({"haed@q1": ["lan"]}, "E510"),
        ({"head@q1..q2": ["lan"], "head@q2..q3": ["an"]}, "E859"),
        ({"head@q1": ["deputy"], "deputy": ["head"]}, "E479"),
    ],
)
def test_a_mistake_in_a_dated_key_is_refused(match, code):
    with pytest.raises(cr.CovenantError) as caught:
        office(match)

    assert [problem.code for problem in caught.value.diagnostics if problem.code[0] == "E"] == [code]


@pytest.mark.parametrize(
    ("figure", "keys"),
    [
        ("work", {"take": "points", "over": "mean"}),
        ("work@q1", {"take": "points", "over": "mean", "period": "q2"}),
        ("work@q4", {"take": "class", "of": "top", "over": "percent"}),
    ],
)
def test_a_quarter_with_classes_waits_for_nothing_later(figure, keys):
    with pytest.raises(cr.CovenantError, match="E867"):
        office({"head": ["lan"]}, m.Link(from_="staff", **keys), awards(classes=ladder()), figure)


def test_a_quarter_may_take_what_came_before_it():
    bloc = office({"head": ["lan"]}, m.Link(from_="staff", take="points", period="h1"), figure="work@q3")

    assert totals(bloc) == [None, None, 90, None]


def test_next_year_keeps_the_rules_and_starts_from_the_last_lists():
    by_group = m.PeriodRules(ladder(top=[m.Marked("group", ["best", "new"]), m.Not(m.Marked("violation", "any"))]))
    facts = m.Facts(
        groups={"best": ["lan"], "best@q3..q4": ["minh"], "new@q1": ["an"]},
        violations=[m.Violation("an", "late", period="q1")],
    )
    bloc = office({"head": ["lan"], "head@q4": ["an"], "head@q2": ["minh"]}, policy=awards(by_group, facts=facts))

    parts = cr.next_year(bloc)

    assert parts["awards"]["facts"] == {"groups": {"best": ["minh"], "new": []}, "violations": []}
    assert parts["links"]["sources"]["staff"]["match"] == {"head": ["an"]}
    assert totals(cr.load(parts.pop("covenant"), **parts, reports=rows(MARKS))) == [50] * 4


def test_a_dated_list_that_fills_no_figure_is_refused():
    staff = cr.load(covenant(), reports=rows(MARKS))
    best = m.Link(from_="staff", take="points", is_=">= 90")
    links = m.Links(sources={"staff": m.Source(match={"head@q3": "lan"})}, groups={"best": best})
    units = [m.Registration("head", "Head")]

    with pytest.raises(cr.CovenantError, match="E866"):
        cr.load(covenant(), registrations=units, awards=awards(), links=links, sources={"staff": staff})
