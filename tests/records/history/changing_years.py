"""Years that 0.27.0 recorded, and that are now refused or have other results. Each gives its parts for `load`."""

from datetime import date

from tests.support.staff_years import (
    FROM_JULY,
    UNTIL_JUNE,
    awards_of,
    covenant,
    leave,
    mark,
    over,
    people,
    per_case,
    person,
    points_of,
    rows,
)

import covenant_rules as cr
from covenant_rules import model as m


def linking(table, source, figures, **links):
    return {
        "covenant": table,
        "links": m.Links(sources={"s": m.Source()}, figures=figures, **links),
        "sources": {"s": source},
    }


def condition_on_a_dated_mark():
    criteria = [mark("conduct", 30), mark("work", 70, valid=UNTIL_JUNE), mark("output", 70, valid=FROM_JULY)]
    reports = rows("conduct", lan=[30] * 4) + rows("work", lan=[70, 70]) + rows("output", lan=[None, None, 70, 50])
    return {"covenant": covenant(criteria), "reports": reports, "awards": awards_of(over("minimum", "work", ">= 56"))}


def sum_over_unasked_periods():
    reports = rows("work", lan=[99] * 4) + rows("late", lan=[1, 0, 4, 4])
    table = covenant([mark(), per_case("late", valid=UNTIL_JUNE)], "late")
    quarters = cr.load(table, registrations=people("lan"), reports=reports)
    figures = {
        "work": points_of("work"),
        "late": m.Link(from_="s", take="figure", of="late", period="q1..q4", over="sum"),
    }
    return linking(covenant([mark(), per_case("late")], "late", periods=()), quarters, figures, units=["s"])


def points_of_a_changing_content():
    contents = [
        m.Content("1", "Conduct", 40, [mark("a", 30, valid=UNTIL_JUNE), mark("b", 40, valid=FROM_JULY)]),
        m.Content("2", "Work", 70, [mark("c", 70, valid=UNTIL_JUNE), mark("d", 60, valid=FROM_JULY)]),
    ]
    reports = rows("a", lan=[24, 24]) + rows("c", lan=[56, 56])
    reports += rows("b", lan=[None, None, 32, 32]) + rows("d", lan=[None, None, 48, 48])
    quarters = cr.load(covenant(contents), registrations=people("lan"), reports=reports)
    table = covenant([mark("conduct", 40), mark("work", 60)], periods=())
    return linking(table, quarters, {"conduct": points_of("1"), "work": points_of("2")}, units=["s"])


def mistyped_year():
    mistyped = m.Dates(date(2025, 7, 1), date(2025, 12, 31))
    table = covenant([mark(), per_case("late", valid=mistyped), per_case("badge", valid=FROM_JULY)], "late", "badge")
    reports = rows("work", lan=[90] * 4) + rows("late", lan=[None, None, 5, 5]) + rows("badge", lan=[None, None, 2, 2])
    return {"covenant": table, "reports": reports}


def province_with_leave():
    reports = rows("work", lan=[97, None, 97, 97]) + leave("lan", "q2")
    bloc = cr.load(covenant([mark()]), registrations=[person("lan")], reports=reports)
    table = covenant([mark("share")], when_missing="zero")
    return linking(table, bloc, {"share": points_of(period="each")}, units=["s"])
