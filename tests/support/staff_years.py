"""Builds a small year of quarters in which staff get a mark, and may lose points for counted faults."""

from datetime import date

import covenant_rules as cr
from covenant_rules import model as m

QUARTERS = m.periods_of(2026, "quarter")
YEAR = m.Dates(date(2026, 1, 1), date(2026, 12, 31))
UNTIL_JUNE = m.Dates(last=date(2026, 6, 30))
FROM_JULY = m.Dates(date(2026, 7, 1))


def covenant(criteria, *counts, periods=QUARTERS, tie_breakers=(), **terms):
    """Return a covenant in which each of *counts* is a measure."""
    measures = {name: m.Measure(name.title(), "count", low=0, high=999, merge="sum") for name in counts}
    ranking = m.Ranking("competition", "rounded", "shared", tie_breakers)
    terms = {"edition": "2026"} | terms
    return cr.covenant_of("Staff", criteria, measures=measures, periods=periods, ranking=ranking, **terms)


def mark(name="work", points=100, step=1, **keys):
    return m.Criterion(name, name.title(), points, graded=step, **keys)


def per_case(count, effect="penalty", line_valid=m.Dates(), **keys):
    """Return a criterion that takes or gives a point for each case."""
    line = m.Line(**{effect: "core.per_case"}, with_={"each": 1}, from_={"count": count}, at_most=20, valid=line_valid)
    return m.Criterion(f"for-{count}", count.title(), 0, lines=[line], **keys)


def ladder(*when, quota=None):
    """Return the classes A from 90, B from 70, and C. A may have conditions and a quota."""
    return [
        m.ClassRule("a", "A", ">= 90", when=when, quota=quota, otherwise="next" if when or quota else None),
        m.ClassRule("b", "B", "70 ..< 90"),
        m.ClassRule("c", "C", "< 70"),
    ]


def awards_of(*when, **keys):
    return m.Awards(compare="rounded", classes=ladder(*when), **keys)


def over(way, measure, limit):
    return m.Measured("measure", limit, measure, over=way)


def person(name, **keys):
    return m.Registration(name, name.title(), **keys)


def people(*names):
    return [person(name) for name in names]


def rows(measure, periods=QUARTERS, **values):
    """Return a row for each value of each person. A list starts with the first period, and None is a blank."""
    return [
        {"unit": unit, "period": period.id, measure: value}
        for unit, own in values.items()
        for period, value in zip(periods, own, strict=False)
        if value is not None
    ]


def leave(unit, *periods):
    return [{"unit": unit, f"not_applicable:@{period}": "yes", "note": "Leave"} for period in periods]


def points_of(part=None, **keys):
    """Return a link to the total of the source, or to the points of one *part*."""
    return m.Link(from_="s", take="points", rounding="half_up", **({"of": part} if part else {}), **keys)


def linked(table, source, figures, *, takes_units=False, **parts):
    links = m.Links(sources={"s": m.Source()}, figures=figures, units=["s"] if takes_units else ())
    return cr.load(table, links=links, sources={"s": source}, **parts)


def classes(bloc, period=None):
    decided = cr.conclude(cr.score(bloc, period=period)).classes
    return {unit: name for unit, name in decided.items() if name}


def ranks(bloc, period=None):
    return {result.unit: result.rank for result in cr.score(bloc, period=period) if result.rank}


def error_codes(error):
    return {problem.code for problem in error.value.diagnostics if problem.code.startswith("E")}
