"""An office that classes its staff each quarter. A person's total is just the figure `work`."""

import covenant_rules as cr
from covenant_rules import model as m

QUARTERS = ("q1", "q2", "q3", "q4")
MONTHS = tuple(f"t{number}" for number in range(1, 13))
BANDS = {"top": ">= 90", "good": "70 ..< 90", "done": "50 ..< 70", "failed": "< 50"}
LEAVE = "leave"
ONE_PLACE = m.Quota("points", at_most=1)
REPRIMANDED = m.Named("reprimanded", "Reprimanded", [m.Marked("violation", "reprimand")])
LATE = m.Named("late", "Late", [m.Measured("measure", ">= 1", "late")])


def covenant(by="quarter", year=2026, **terms):
    work = m.Criterion("work", "Work", 100, rule="core.percentage")
    measures = {"late": m.Measure("Late tasks", "count", low=0, high=99)}
    return cr.covenant_of("Staff", [work], measures=measures, periods=m.periods_of(year, by) if by else (), **terms)


def ladder(quota=None, **when):
    """Return the four classes. The best has *quota*, and each has the conditions that *when* gives it."""
    return [
        m.ClassRule(
            name,
            name.title(),
            band,
            when=when.get(name, ()),
            quota=quota if name == "top" else None,
            otherwise="next" if name != "failed" else None,
        )
        for name, band in BANDS.items()
    ]


def awards(*periods, classes=(), **keys):
    return m.Awards(compare="rounded", periods=periods or [m.PeriodRules(ladder())], classes=classes, **keys)


def rows(periods=QUARTERS, **marks):
    """Return the rows for each person's *marks*, period by period. None is not reported yet."""
    return [
        {"unit": unit, f"not_applicable:@{period}": "yes", "note": "Leave"}
        if mark == LEAVE
        else {"unit": unit, "period": period, "work": mark, "late": 0}
        for unit, own in marks.items()
        for period, mark in zip(periods, own, strict=False)
        if mark is not None
    ]


def year(policy=None, *, by="quarter", more=(), links=None, **marks):
    units = [m.Registration(unit, unit.title()) for unit in marks]
    reports = [*rows(QUARTERS if by == "quarter" else MONTHS, **marks), *more]
    return cr.load(covenant(by), registrations=units, reports=reports, awards=policy or awards(), links=links)


def classes(bloc, period=None):
    """Return the classes that are given."""
    given = cr.conclude(cr.score(bloc, period=period)).classes
    return {unit: name for unit, name in given.items() if name}


def decided(unit, name, period=None):
    return m.Decided(unit, class_=name, authority="Head", because="Vote", period=period)
