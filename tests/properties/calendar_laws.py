"""Three laws of who is there when, and of what dates decide. Each compares two years, and so needs no reference.

Each draws a small year from a tape: months or quarters with weights, and people who come, leave or are on leave.
"""

from datetime import timedelta

from attrs import evolve
from tests.properties.dated_years import assert_equal, results_of
from tests.support import staff_years as staff

import covenant_rules as cr
from covenant_rules import model as m

NAMES = ("an", "binh", "chi", "dung")
WAYS = ("sum", "mean", "minimum", "maximum")


def draw_periods(tape):
    periods = m.periods_of(2026, "month" if tape.one_in(5) else "quarter")
    return [evolve(period, weight=tape.of((1, 1, 2))) for period in periods]


def draw_days(tape, periods):
    """Return the days of a newcomer, of a leaver, or of somebody who is both. They may cut a period."""
    first, last = sorted(tape.below(len(periods)) for _ in range(2))
    cut = timedelta(days=tape.of((0, 0, 14)))
    since, until = periods[first].valid.first + cut, periods[last].valid.last - cut
    return tape.of((m.Dates(since), m.Dates(last=until), m.Dates(since, until)))


def draw_staff(tape, periods):
    """Return the registrations, the rows of leave, and the ids of the periods that each person works."""
    registrations, leave, worked = [], [], {}
    for name in NAMES:
        keys = {}
        if name != NAMES[0] and tape.one_in(2):
            keys["active"] = draw_days(tape, periods)
            if tape.one_in(2):
                keys |= {"ranked": False, "because": "Part of the year", "ranked_in_periods": tape.one_in(2)}
        registrations.append(staff.person(name, **keys))
        there = [period.id for period in periods if period.valid.meets(keys.get("active", m.Dates()))]
        away = [period for period in there[1:] if tape.one_in(4)]
        leave += staff.leave(name, *away)
        worked[name] = [period for period in there if period not in away]
    return registrations, leave, worked


def all_results(bloc, periods, *, by_period=True):
    terms = [None, *(period.id for period in periods if by_period)]
    return {(term, key): result for term in terms for key, result in results_of(cr.score(bloc, period=term)).items()}


def dates_of_a_penalty_change_no_condition(tape):
    """Giving dates within the year to a penalty on a count changes no condition or tie-breaker on that count.

    In both years, each mark makes up for its period's penalty. So the totals are equal, and all else must be too.
    """
    periods = draw_periods(tape)
    registrations, leave, worked = draw_staff(tape, periods)
    first, last = sorted(tape.below(len(periods)) for _ in range(2))
    days = m.Dates(periods[first].valid.first, periods[last].valid.last)
    in_force = [period.id for period in periods[first : last + 1]]
    counts = {(name, period): tape.of((0, 0, 1, 3, None)) for name in NAMES for period in worked[name]}
    if not tape.one_in(4):
        counts = {key: count or 0 for key, count in counts.items()}
    totals = {name: tape.of((92, 92, 80)) for name in NAMES}

    def condition():
        return staff.over(tape.of(WAYS), "late", tape.of(("0", "<= 1", "<= 3", ">= 1")))

    keys = {"periods": [m.PeriodRules(staff.ladder(condition()))]}
    if tape.one_in(3):
        keys |= {"vetoes": [m.Named("tardy", "Tardy", [condition()])], "vetoed": "c"}
    awards = staff.awards_of(condition(), **keys)
    tie_breakers = tape.of(([], [{"lowest": "late"}], [{"highest": "late"}]))

    def results(penalty, penalised):
        table = staff.covenant(
            [staff.mark(), evolve(penalty, when_missing="zero")], "late", periods=periods, tie_breakers=tie_breakers
        )
        reports = list(leave)
        for (name, period), count in counts.items():
            lost = (count or 0) if period in penalised else 0
            reports.append({"unit": name, "period": period, "work": totals[name] + lost, "late": count})
        return all_results(cr.load(table, registrations=registrations, reports=reports, awards=awards), periods)

    dated = staff.per_case("late", line_valid=days) if tape.one_in(3) else staff.per_case("late", valid=days)
    all_year = results(staff.per_case("late"), [period.id for period in periods])
    assert_equal(all_year, results(dated, in_force), "the dates decided")


def a_year_from_a_source_has_its_results(tape):
    """A year that takes its units and each period's total from one source gives that source's results."""
    periods = draw_periods(tape)
    registrations, leave, worked = draw_staff(tape, periods)
    marks = [
        {"unit": name, "period": period, "work": tape.of((97, 95, 91, 85, 60))}
        for name in NAMES
        for period in worked[name]
    ]
    quota = m.Quota("rank", at_most=1, ties="all")
    too_short = m.Unclassified("short", "Too short", [m.Measured("months", f"< {tape.of((3, 6, 9))}")])
    awards = staff.awards_of(
        periods=[m.PeriodRules(staff.ladder(quota=quota))], unclassified=tape.of(([], [too_short]))
    )
    terms = {"periods": periods, "year": staff.YEAR}
    source = cr.load(
        staff.covenant([staff.mark()], **terms), registrations=registrations, reports=[*marks, *leave], awards=awards
    )
    table = staff.covenant([staff.mark("share")], when_missing=tape.of(("pending", "zero")), **terms)
    figures = {"share": staff.points_of(period="each")}
    province = staff.linked(table, source, figures, takes_units=True, awards=awards)
    assert_equal(all_results(source, periods), all_results(province, periods), "the link decided")


def a_merger_from_the_first_period_holds_all_year(tape):
    """A merger from the first period equals one without a period, whatever days the merged unit has."""
    periods = draw_periods(tape)
    days = draw_days(tape, periods)
    answered = [period.id for period in periods if period.valid.meets(m.Dates(last=days.last))]
    reports = [{"unit": "an", "period": period.id, "work": tape.of((95, 80))} for period in periods]
    reports += [{"unit": "new", "period": period, "work": tape.of((97, 91, 60))} for period in answered]
    too_short = m.Unclassified("short", "Too short", [m.Measured("months", "< 6")])
    awards = staff.awards_of(unclassified=tape.of(([], [too_short])))
    table = staff.covenant([staff.mark()], periods=periods, year=staff.YEAR)

    def results(**keys):
        units = [staff.person("an"), staff.person("new", merged_from=["x", "y"], active=days, **keys)]
        bloc = cr.load(table, registrations=units, reports=reports, awards=awards)
        totals = {period.id: cr.score(bloc, period=period.id)["new"].total for period in periods}
        return all_results(bloc, periods, by_period=False) | totals

    assert_equal(results(), results(merged_in=periods[0].id), "naming the first period decided")


LAWS = (
    dates_of_a_penalty_change_no_condition,
    a_year_from_a_source_has_its_results,
    a_merger_from_the_first_period_holds_all_year,
)
