"""Checks at load, scoring, forms and papers agree on who is there, and on what holds in a period."""

import io
from datetime import date

import docx
import polars as pl
import pytest
from attrs import evolve
from tests.support.staff_years import (
    FROM_JULY,
    UNTIL_JUNE,
    YEAR,
    classes,
    covenant,
    error_codes,
    leave,
    mark,
    people,
    per_case,
    person,
    rows,
)

import covenant_rules as cr
from covenant_rules import model as m

PASS, FAIL = m.ClassRule("a", "A", ">= 50"), m.ClassRule("b", "B", "< 50")
HALF_OF_UNITS = m.Quota("points", percent=50, of="units", rounding="down", exception=m.Amount(at_most=9))


def winners(bloc, period=None):
    return sorted(unit for unit, name in classes(bloc, period).items() if name == "a")


def warning_codes(bloc):
    return {warning.code for warning in bloc.warnings}


def after_mergers(period=None, quota=HALF_OF_UNITS, **raise_to):
    """Eight communes become four in July, and a meeting raises the quota of class A."""
    former = [f"old{number}" for number in range(8)]
    units = people(*former)
    units += [person(f"new{n}", merged_from=former[2 * n : 2 * n + 2], merged_in="q3") for n in range(4)]
    reports = rows("work", **{name: [80 - n] * 2 for n, name in enumerate(former)})
    reports += rows("work", **{f"new{n}": [None, None, 99 - n, 99 - n] for n in range(4)})
    ladder = [m.ClassRule("a", "A", ">= 50", quota=quota, otherwise="next"), FAIL]
    facts = m.Facts(exceptions=[m.Raised("a", "Flood relief", "The province", period=period, **raise_to)])
    awards = m.Awards(compare="rounded", classes=ladder, periods=[m.PeriodRules(ladder)], facts=facts)
    return cr.load(covenant([mark()]), registrations=units, reports=reports, awards=awards)


@pytest.mark.parametrize(("period", "usual"), [(None, 2), ("q1", 4), ("q3", 2)])
def test_a_raise_is_measured_against_the_units_that_the_quota_counts(period, usual):
    assert len(winners(after_mergers(period, at_most=usual + 1), period)) == usual + 1
    lowered = after_mergers(period, at_most=usual - 1)
    for decided in (period, None):  # the year rests on its periods
        with pytest.raises(cr.CovenantError) as error:
            winners(lowered, decided)
        assert error_codes(error) == {"E684"}


def test_a_raise_from_three_places_to_half_of_four_units_is_refused():
    three = m.Quota("points", at_most=3, of="units", rounding="down", exception=m.Amount(percent=90))
    bloc = after_mergers(quota=three, percent=50)
    with pytest.raises(cr.CovenantError) as error:
        winners(bloc)

    assert error_codes(error) == {"E684"}


def test_results_can_be_shown_beside_a_refused_raise():
    """A host decides by a policy that it passes in, so that its pages open to remove the decision."""
    bloc = after_mergers(at_most=1)
    standings = evolve(cr.score(bloc), bloc=evolve(bloc, awards=None))

    assert "a" in cr.conclude(standings, bloc.awards).classes.values()


def test_a_raise_is_measured_without_those_on_leave():
    """Half of the three who work is one place, so two places are a raise."""
    ladder = [m.ClassRule("a", "A", ">= 50", quota=HALF_OF_UNITS, otherwise="next"), FAIL]
    facts = m.Facts(exceptions=[m.Raised("a", "Flood relief", "The province", period="q1", at_most=2)])
    awards = m.Awards(compare="rounded", periods=[m.PeriodRules(ladder)], facts=facts)
    reports = rows("work", an=[90], binh=[80], chi=[70])
    reports += [*leave("lan", "q1"), *leave("ha", "q1"), *leave("minh", "q1")]

    assert winners(cr.load(covenant([mark()]), reports=reports, awards=awards), "q1") == ["an", "binh"]


def last_place_fails(rank):
    last = m.Named("last", "Last place", [m.Measured("rank", rank)])
    rules = m.PeriodRules([PASS, FAIL], vetoes=[last], vetoed="b")
    leaver = person("minh", active=UNTIL_JUNE, ranked=False, because="Retired", ranked_in_periods=True)
    return cr.load(
        covenant([mark()]),
        registrations=[*people("lan", "ha"), leaver],
        reports=rows("work", lan=[90], ha=[80], minh=[70]),
        awards=m.Awards(compare="rounded", periods=[rules], classes=[PASS, FAIL]),
    )


def test_a_rule_on_the_third_of_three_stays_when_one_of_them_leaves_later():
    assert winners(last_place_fails(">= 3"), "q1") == ["ha", "lan"]
    with pytest.raises(cr.CovenantError, match="E873"):
        last_place_fails(">= 4")


def test_a_quota_of_no_place_is_not_warned_of_where_nobody_has_come_yet():
    ladder = [m.ClassRule("a", "A", ">= 50", quota=HALF_OF_UNITS, otherwise="next"), FAIL]
    awards = m.Awards(compare="rounded", periods=[m.PeriodRules(ladder)], classes=[PASS, FAIL])

    def codes(first_day_of_an):
        units = [person("an", active=first_day_of_an), person("binh", active=FROM_JULY)]
        return {each.code for each in cr.check(covenant([mark()]), registrations=units, awards=awards)}

    assert "W872" not in codes(FROM_JULY)
    assert "W872" in codes(m.Dates())  # half of one unit, until June


@pytest.mark.parametrize(
    ("keys", "marks", "periods", "total"),
    [
        ({"active": FROM_JULY}, [60, 60, 90, 90], "q1 q2 q3 q4", 75),
        ({"active": FROM_JULY, "merged_in": "q1"}, [60, 60, 90, 90], "q1 q2 q3 q4", 75),
        ({"active": UNTIL_JUNE}, [60, 70], "q1 q2", 65),
        ({"active": UNTIL_JUNE, "merged_in": "q1"}, [60, 70], "q1 q2", 65),
    ],
)
def test_a_merged_unit_answers_from_its_merger_until_its_last_day(keys, marks, periods, total):
    units = [person("new", merged_from=["old"], **keys)]
    bloc = cr.load(covenant([mark()]), registrations=units, reports=rows("work", new=marks))
    frame = pl.DataFrame({"unit": ["new"]} | {f"work@q{n}": [each] for n, each in enumerate(marks, start=1)})

    assert bloc.periods_answered_for(bloc.registrations[0]) == tuple(periods.split())
    assert cr.score(bloc)["new"].total == total
    assert cr.score(cr.load(covenant([mark()]), registrations=units), frame).table["total"].to_list() == [total]


def test_a_unit_that_takes_another_in_keeps_its_earlier_periods():
    units = [person("old"), person("an", merged_from=["old"], merged_in="q3", active=m.Dates(date(2026, 4, 1)))]
    bloc = cr.load(covenant([mark()]), registrations=units)

    assert [bloc.periods_answered_for(unit) for unit in bloc.registrations] == [("q1", "q2"), ("q2", "q3", "q4")]


def test_the_last_day_of_a_merged_unit_needs_periods_with_dates():
    halves = [m.Period("h1", "First half", 1), m.Period("h2", "Second half", 1)]
    table = covenant([mark()], periods=halves, year=YEAR)

    assert cr.load(table, registrations=[person("new", merged_from=["old"], active=FROM_JULY)])
    with pytest.raises(cr.CovenantError, match="E400"):
        cr.load(table, registrations=[person("new", merged_from=["old"], active=UNTIL_JUNE)])


@pytest.mark.parametrize(
    ("keys", "is_owed"),
    [({"merged_from": ["x", "y"], "merged_in": "q3"}, False), ({"merged_from": ["z"], "active": FROM_JULY}, True)],
)
def test_a_merged_unit_owes_a_target_only_for_a_criterion_of_its_days(keys, is_owed):
    settings = {"rule": "core.achievement", "with_": {"target": "registered"}, "from_": {"actual": "done"}}
    table = covenant([m.Criterion("plan", "Plan", 100, valid=UNTIL_JUNE, **settings), mark(valid=FROM_JULY)], "done")
    units = [*(person(name, targets={"plan": {"target": 10}}) for name in ("x", "y")), person("new", **keys)]

    assert ("W410" in warning_codes(cr.load(table, registrations=units))) == is_owed


@pytest.mark.parametrize("terms", [{}, {"year": YEAR}])
@pytest.mark.parametrize("year", [2025, 2026])
def test_a_line_of_another_year_is_questioned_also_where_only_periods_have_dates(year, terms):
    days = m.Dates(date(year, 1, 1), date(year, 12, 31))
    bloc = cr.load(covenant([mark(), per_case("late", line_valid=days)], "late", **terms))

    assert ("W314" in warning_codes(bloc)) == (year == 2025)


def two_new_penalties(mistyped):
    return covenant([mark(), per_case("late", valid=mistyped), per_case("badge", valid=FROM_JULY)], "late", "badge")


CASES = rows("work", lan=[90] * 4) + rows("late", lan=[None, None, 5, 5]) + rows("badge", lan=[None, None, 2, 2])


def test_a_mistyped_year_is_refused_beside_another_new_criterion():
    table = two_new_penalties(m.Dates(date(2025, 7, 1), date(2025, 12, 31)))
    wide = {f"{key}@{row['period']}": [row[key]] for row in CASES for key in row.keys() - {"unit", "period"}}

    with pytest.raises(cr.CovenantError, match="E587"):
        cr.load(table, reports=CASES)
    assert {cell.found.code for cell in cr.score(table, pl.DataFrame({"unit": ["lan"], **wide})).bad} == {"E587"}


def test_last_years_criterion_passes_beside_its_successor_from_january():
    criteria = [
        mark(),
        per_case("late", valid=m.Dates(last=date(2025, 12, 31))),
        per_case("badge", valid=m.Dates(date(2026, 1, 1))),
    ]
    bloc = cr.load(covenant(criteria, "late", "badge"), reports=CASES + rows("badge", lan=[0, 0]))

    assert cr.score(bloc)["lan"].total == 90 - (2 + 2) / 4


def merging_builders():
    """In the first quarter, four communes built 100 + 100 + 10 + 10 houses. The first two merge in July."""
    line = m.Line(award="core.proportional", with_={"target": 10, "exceed": "stop"}, from_={"actual": "houses"})
    table = covenant([mark(points=80), m.Criterion("built", "Built", 20, lines=[line])], "houses")
    units = [*people("v", "w", "x", "y"), person("z", merged_from=["x", "y"], merged_in="q3")]
    reports = rows("work", v=[70] * 4, w=[74] * 4, x=[79] * 2, y=[70] * 2, z=[None, None, 75, 75])
    reports += rows("houses", v=[10] * 4, w=[10] * 4, x=[100] * 2, y=[100] * 2, z=[None, None, 20, 20])
    return cr.load(table, registrations=units, reports=reports)


def province_of_builders():
    table = covenant([mark("share", step=0.01)], periods=(), covenant="province")
    other = cr.load(covenant([mark()], periods=()), reports=[{"unit": "far", "work": 80}])
    sources = {"a": merging_builders(), "b": other}
    link = m.Link(from_=list(sources), take="points", rounding="half_up")
    links = m.Links(sources={name: m.Source() for name in sources}, figures={"share": link}, units=list(sources))
    return cr.load(table, links=links, sources=sources)


@pytest.mark.slow
@pytest.mark.parametrize(("year", "title"), [(merging_builders, "bao-cao"), (province_of_builders, "tong-hop")])
def test_the_years_report_keeps_the_houses_of_former_units(year, title):
    papers = cr.papers(cr.score(year()), language="en")
    report = next(paper for name, paper in papers.items() if name.startswith(title))
    body = docx.Document(io.BytesIO(report)).element.body
    paragraphs = ["".join(paragraph.xpath(".//w:t/text()")) for paragraph in body.xpath(".//w:p")]

    assert any("Quarter 1" in paragraph and "220" in paragraph for paragraph in paragraphs), paragraphs


def test_no_unit_of_a_merger_is_asked_for_a_target_outside_its_days():
    def planned(name, valid):
        return m.Criterion(name, name, 100, rule="core.achievement", with_={"target": "registered"}, valid=valid)

    units = [person("old"), person("new", merged_from=["old"], merged_in="q3")]
    problems = cr.check(covenant([planned("spring", UNTIL_JUNE), planned("autumn", FROM_JULY)]), registrations=units)
    asked = {(each.values["unit"].en, each.values["line"].en) for each in problems if "line" in each.values}

    assert asked == {("old", "spring"), ("new", "autumn")}
