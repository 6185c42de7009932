"""Next year goes on from the end of a year whose table, rules or units changed.

Expected values are model-labelled.
"""

import pytest
from tests.support.staff_years import (
    FROM_JULY,
    UNTIL_JUNE,
    YEAR,
    awards_of,
    classes,
    covenant,
    error_codes,
    ladder,
    linked,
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

SPREAD, KEPT = "W748", "W749"
TASKS_REPLACE_WORK = [mark("conduct", 30), mark("work", 70, valid=UNTIL_JUNE), mark("tasks", 70, valid=FROM_JULY)]


def following(old, reports=(), warnings=None, **sources):
    parts = cr.next_year(old, warnings=warnings)
    if parts["links"] and "last-year" in parts["links"]["sources"]:
        sources["last-year"] = old
    return cr.load(parts.pop("covenant"), **parts, reports=reports, sources=sources)


def at_least(limit, *measures):
    return [m.Measured("measure", f">= {limit}", measure) for measure in measures]


@pytest.mark.parametrize("when", [[], [over("sum", "late", "<= 2")], at_least(0, "late@q1")])
def test_a_sum_takes_all_year_whatever_the_conditions_of_its_source(when):
    table = covenant([mark(), per_case("late", valid=FROM_JULY)], "late")
    quarters = cr.load(table, registrations=people("lan"), awards=awards_of(*when))
    late = m.Link(from_="s", take="figure", of="late", period="q3..q4", over="sum")
    whole = covenant([mark(), per_case("late")], "late", periods=())
    year = linked(whole, quarters, {"work": points_of("work"), "late": late}, takes_units=True)
    next_quarters = following(quarters, rows("work", lan=[80] * 4) + rows("late", lan=[5, 5, 1, 0]))

    assert cr.score(following(year, s=next_quarters))["lan"].total == 80 - (5 + 5 + 1)


@pytest.mark.parametrize("earlier", [[], at_least(50, "work")])
def test_the_last_rules_hold_all_year_if_they_test_the_new_mark(earlier):
    entries = [
        m.PeriodRules(ladder(*earlier), of=["q1", "q2"]),
        m.PeriodRules(ladder(*at_least(65, "tasks")), of=["q3", "q4"]),
    ]
    old = cr.load(covenant(TASKS_REPLACE_WORK), awards=awards_of(periods=entries))
    warnings = []

    new = following(old, rows("conduct", an=[30], lan=[30]) + rows("tasks", an=[65], lan=[64]), warnings)

    assert classes(new, "q1") == {"an": "a", "lan": "b"}  # both have over 90 points
    assert [warning.code for warning in warnings] == [SPREAD]


@pytest.mark.parametrize(
    "awards",
    [
        awards_of(*at_least(60, "work@q1", "work@q2", "tasks@q3", "tasks@q4")),
        awards_of(periods=[m.PeriodRules(ladder(*at_least(60, "work")), of=["q1", "q2"])]),
    ],
)
def test_a_test_of_an_ended_mark_is_announced_and_never_dropped(awards):
    old = cr.load(covenant(TASKS_REPLACE_WORK), awards=awards)
    warnings = []

    with pytest.raises(cr.SpecError) as refusal:
        following(old, warnings=warnings)

    assert ([warning.code for warning in warnings], error_codes(refusal)) == ([KEPT], {"E870"})


@pytest.mark.parametrize("measure", ["tasks@q4", "late@q1"])
def test_a_test_of_a_figure_that_goes_on_needs_no_warning(measure):
    table = covenant([*TASKS_REPLACE_WORK, per_case("late", valid=UNTIL_JUNE)], "late")
    warnings = []

    following(cr.load(table, awards=awards_of(*at_least(1, measure))), warnings=warnings)

    assert warnings == []


def communes(units, **houses):
    """Return a year in which each commune's houses are held against those of the same quarter a year before."""
    settings = {"target": {"from": "houses_before"}, "exceed": "stop"}
    growth = m.Criterion("growth", "Growth", 100, rule="core.proportional", with_=settings, from_={"actual": "houses"})
    measures = {name: m.Measure(name, "count", low=1, high=999, merge="sum") for name in ("houses", "houses_before")}
    table = cr.covenant_of(
        "Communes", [growth], measures=measures, periods=m.periods_of(2026, "quarter"), edition="2026", year=YEAR
    )
    return cr.load(table, registrations=units, reports=rows("houses", **houses) + rows("houses_before", **houses))


def baselines(year, unit):
    figures = year.links.figures.get(unit, {})
    found = (figures.get(f"houses_before@q{number}") for number in (1, 2, 3, 4))
    return [figure and figure.value.exact for figure in found]


def test_a_unit_that_gave_a_share_away_is_not_compared_with_its_former_whole():
    taker = person("a", merged_from=["y"], shares={"y": 40}, merged_in="q3", active=m.Dates(YEAR.first))
    old = communes([person("y"), taker], y=[100, 100, 60, 60], a=[50, 50, 90, 90])

    new = following(old, rows("houses", y=[60] * 4) + rows("houses_before", y=[60, 60]))

    assert baselines(new, "y") == [None, None, 60, 60]
    assert baselines(new, "a") == [None, None, 90, 90]
    assert cr.score(new)["y"].total == 100


def test_a_unit_that_gave_twice_is_compared_only_from_the_second_time():
    first = person("a", merged_from=["y"], shares={"y": 40}, merged_in="q2")
    second = person("b", merged_from=["y"], shares={"y": 10}, merged_in="q4")
    old = communes([person("y"), first, second], y=[100, 60, 60, 50], a=[None, 40, 40, 40], b=[None, None, None, 10])

    assert baselines(following(old), "y") == [None, None, None, 50]


def test_a_unit_that_a_merger_formed_reports_the_time_before_without_a_warning():
    units = [*people("x", "y"), person("z", merged_from=["x", "y"], merged_in="q3")]
    old = communes(units, x=[40, 40], y=[60, 60], z=[None, None, 100, 100])

    new = following(old, rows("houses", z=[100] * 4) + rows("houses_before", z=[100, 100]))

    assert baselines(new, "z") == [None, None, 100, 100]
    assert not new.warnings
