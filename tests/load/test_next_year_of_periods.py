"""The year after one with periods, in which units came, left or merged, or the table changed."""

from datetime import date

import pytest
from attrs import evolve
from tests.support.quarters import QUARTERS, ladder

import covenant_rules as cr
from covenant_rules import model as m

PERIODS = m.periods_of(2026, "quarter")
FIRST_HALF = m.Dates(date(2026, 1, 1), date(2026, 6, 30))
SECOND_HALF = m.Dates(date(2026, 7, 1), date(2026, 12, 31))
SALES = {name: m.Measure(name, "count", low=1, high=99, merge="sum") for name in ("sales", "sales_before")}


def mark(name, **keys):
    return m.Criterion(name, name.title(), 100, graded=1, **keys)


def sales(target, **keys):
    settings = {"target": target, "exceed": "stop"}
    return m.Criterion(
        "sales", "Sales", 100, rule="core.proportional", with_=settings, from_={"actual": "sales"}, **keys
    )


def table(*criteria, periods=PERIODS, **terms):
    """Return a covenant in which only the periods have dates."""
    return cr.covenant_of("Staff", criteria or [mark("work")], periods=periods, edition="2026", **terms)


def unit(name, **keys):
    return m.Registration(name, name.title(), **keys)


def rows(name, quarters=QUARTERS, **figures):
    return [{"unit": name, "period": quarter, **figures} for quarter in quarters]


def year_after(old, reports=None, **sources):
    parts = cr.next_year(old)
    known = {"last-year": old, **sources}
    linked = {name: known[name] for name in parts["links"]["sources"]} if parts["links"] else None
    return cr.load(parts.pop("covenant"), **parts, reports=reports, sources=linked)


def ranks(bloc, period=None):
    return {result.unit: result.rank for result in cr.score(bloc, period=period)}


def test_the_dates_of_the_periods_tell_who_has_ended_and_who_is_new():
    units = [
        unit("x"),
        unit("y"),
        unit("z", merged_from=["x", "y"], merged_in="q3"),
        unit("leaver", active=FIRST_HALF),
        unit("new", active=m.Dates(date(2026, 7, 1)), ranked=False, because="New", ranked_in_periods=True),
    ]
    new = year_after(cr.load(table(), registrations=units), rows("z", work=80) + rows("new", work=90))

    assert ranks(new) == {"new": 1, "z": 2}


def test_a_unit_that_stays_unranked_keeps_its_ranks_in_the_periods():
    units = [unit("lan"), unit("head", ranked=False, because="Head", ranked_in_periods=True)]
    new = year_after(cr.load(table(), registrations=units), rows("lan", work=80) + rows("head", work=90))

    assert ranks(new, "q1") == {"head": 1, "lan": 2}
    assert ranks(new) == {"lan": 1, "head": None}


def test_a_table_that_was_written_for_next_year_holds_then():
    covenant = table(mark("old", valid=m.Dates(last=date(2026, 12, 31))), mark("new", valid=m.Dates(date(2027, 1, 1))))
    new = year_after(cr.load(covenant, registrations=[unit("lan")]), rows("lan", new=80))

    assert cr.score(new)["lan"].total == 80


def test_a_registered_target_keeps_no_ended_criterion():
    covenant = table(sales("registered", valid=FIRST_HALF), mark("work", valid=SECOND_HALF), measures=SALES)
    old = cr.load(covenant, registrations=[unit("lan", targets={"sales": {"target": 10}})])

    assert [criterion.id for criterion in year_after(old).covenant.criteria] == ["work"]


def test_the_last_table_goes_on_beside_an_ended_criterion_that_must_stay():
    copy = m.Criterion("new", "New", 100, like="old", valid=SECOND_HALF)
    old = cr.load(table(mark("old", valid=FIRST_HALF), copy), registrations=[unit("lan")])

    assert cr.score(year_after(old, rows("lan", new=80)))["lan"].total == 80


def test_a_link_ends_with_the_criterion_that_it_fills():
    source = cr.load(table(), registrations=[unit("lan")], reports=rows("lan", work=80))
    link = m.Link(from_="s", take="points", period="each")
    old = cr.load(
        table(mark("old", valid=FIRST_HALF), mark("new", valid=SECOND_HALF)),
        registrations=[unit("lan")],
        links=m.Links(sources={"s": m.Source()}, figures={"old": link, "new": link}),
        sources={"s": source},
    )

    assert cr.score(year_after(old, s=source))["lan"].total == 80


def test_an_ended_criterion_gets_no_link_to_last_year():
    compared = sales({"from": "sales_before"}, valid=FIRST_HALF)
    old = cr.load(table(compared, mark("work", valid=SECOND_HALF), measures=SALES), registrations=[unit("lan")])

    assert cr.score(year_after(old, rows("lan", work=80)))["lan"].total == 80


def test_a_unit_that_took_in_another_is_not_compared_with_a_part_of_itself():
    before, after = QUARTERS[:2], QUARTERS[2:]
    units = [unit("a", active=m.Dates(date(2020, 1, 1)), merged_from=["x"], merged_in="q3"), unit("x")]
    figures = rows("a", before, sales=10) + rows("x", before, sales=30) + rows("a", after, sales=40)
    old = cr.load(table(sales({"from": "sales_before"}), measures=SALES), registrations=units, reports=figures)

    waiting = year_after(old, rows("a", sales=20))
    assert [cr.score(waiting, period=quarter)["a"].total for quarter in QUARTERS] == [None, None, 50, 50]
    reported = year_after(old, rows("a", sales=20) + rows("a", before, sales_before=40))
    assert cr.score(reported)["a"].total == 50


def test_the_year_in_a_periods_title_moves_with_its_days():
    months = {"Tháng 12/2026": m.periods_of(2026)[-1], "Tháng 1/2027": m.periods_of(2027)[0]}
    periods = [evolve(period, title=title) for title, period in months.items()]
    old = cr.load(table(periods=periods), registrations=[unit("lan")])

    assert [period.title.vi for period in year_after(old).covenant.periods] == ["Tháng 12/2027", "Tháng 1/2028"]
    with pytest.raises(cr.CovenantError, match="12/2026"):
        year_after(old, rows("lan", ["Tháng 12/2026"], work=80))


def test_rules_that_name_a_period_with_its_year_hold_next_year():
    by_quarter = m.PeriodRules(ladder(), of=[f"Quý {number}/2026" for number in (1, 2, 3, 4)])
    of_year = ladder(top=[m.InPeriods("top", count=1, among=["Quý 4/2026"])])
    awards = m.Awards(compare="rounded", periods=[by_quarter], classes=of_year)
    new = year_after(cr.load(table(), registrations=[unit("lan")], awards=awards), rows("lan", work=99))

    assert cr.conclude(cr.score(new)).classes == {"lan": "top"}


def test_a_criterion_that_ends_next_year_keeps_its_last_day():
    two_each = m.Line(bonus="core.per_case", with_={"each": 2}, at_most=6)
    winter = m.Dates(date(2026, 10, 1), date(2027, 3, 31))
    campaign = m.Criterion("campaign", "Campaign", 0, lines=[two_each], when_missing="zero", valid=winter)
    old = cr.load(table(mark("work"), campaign), registrations=[unit("lan")])
    new = year_after(old, rows("lan", work=80, campaign=1))

    assert [cr.score(new, period=quarter)["lan"].total for quarter in QUARTERS] == [82, 80, 80, 80]


def test_a_change_that_is_planned_for_next_spring_ends_no_other_criterion():
    def half(name, days):
        return m.Criterion(name, name.title(), 50, graded=1, valid=days)

    covenant = table(
        half("old", FIRST_HALF),
        half("work", SECOND_HALF),
        half("conduct", m.Dates(last=date(2027, 3, 31))),
        half("manners", m.Dates(date(2027, 4, 1))),
    )
    figures = rows("lan", QUARTERS[:1], work=40, conduct=45) + rows("lan", QUARTERS[1:], work=40, manners=30)
    new = year_after(cr.load(covenant, registrations=[unit("lan")]), figures)

    assert [cr.score(new, period=quarter)["lan"].total for quarter in QUARTERS] == [85, 70, 70, 70]


def test_a_bonus_that_begins_with_the_new_year_replaces_no_criterion_with_standard_points():
    def bonus(name, days):
        two_each = m.Line(bonus="core.per_case", with_={"each": 2}, at_most=6)
        return m.Criterion(name, name.title(), 0, lines=[two_each], when_missing="zero", valid=days)

    this_year = m.Dates(last=date(2026, 12, 31))
    covenant = table(mark("work", valid=this_year), bonus("old", this_year), bonus("new", m.Dates(date(2027, 1, 1))))
    new = year_after(cr.load(covenant, registrations=[unit("lan")]), rows("lan", work=80, new=1))

    assert cr.score(new)["lan"].total == 82
    assert new.covenant.nodes["old"].valid.last == date(2026, 12, 31)


def leader_of(staff, names):
    mean = m.Link(from_="staff", take="points", period="each", over="mean", rounding="half_up")
    links = m.Links(sources={"staff": m.Source(match={"head": names})}, figures={"work": mean})
    return cr.load(table(), registrations=[unit("head")], links=links, sources={"staff": staff})


def test_a_leaver_of_another_covenant_leaves_the_list_of_a_leaders_staff():
    units = [unit("lan"), unit("minh"), unit("leaver", active=FIRST_HALF)]
    staff = cr.load(table(), registrations=units, reports=rows("lan", work=50))
    next_staff = year_after(staff, rows("lan", work=80) + rows("minh", work=90))

    new = year_after(leader_of(staff, ["lan", "minh", "Leaver"]), staff=next_staff)
    assert cr.score(new)["head"].total == 85


def test_a_merged_unit_of_another_covenant_is_not_dropped_from_a_list_unseen():
    units = [unit("lan"), unit("x"), unit("y"), unit("z", merged_from=["x", "y"], merged_in="q3")]
    staff = cr.load(table(), registrations=units, reports=rows("lan", work=50))
    next_staff = year_after(staff, rows("lan", work=80) + rows("z", work=90))

    with pytest.raises(cr.CovenantError, match="E455"):
        year_after(leader_of(staff, ["lan", "x"]), staff=next_staff)


def test_a_last_day_before_the_next_first_period_does_not_end_a_criterion():
    until_november = m.periods_of(2026)[:11]
    covenant = table(mark("work", valid=m.Dates(last=date(2026, 12, 31))), periods=until_november)
    new = year_after(cr.load(covenant, registrations=[unit("lan")]), rows("lan", ["t1"], work=80))

    assert cr.score(new, period="t1")["lan"].total == 80
