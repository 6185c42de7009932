"""Years by quarters in which communes merge. Each commune's houses are held against its figure of last year."""

from datetime import date

import covenant_rules as cr
from covenant_rules import model as m

QUARTERS = ("q1", "q2", "q3", "q4")


def commune(name, **keys):
    return m.Registration(name, f"Xã {name.upper()}", **keys)


def taking_in(name, formers, period, **keys):
    """Return a commune that existed before it took in its *formers*."""
    return commune(name, merged_from=list(formers), merged_in=period, active=m.Dates(date(2000, 1, 1)), **keys)


def year_of(year, units, houses, *, merge="sum", target=100, **keys):
    """Return the loaded year; *houses* are each unit's figures by quarter, with None where it reports none."""
    terms = {"target": target, "exceed": "stop"}
    built = m.Criterion("built", "Building", 100, rule="core.proportional", with_=terms, from_={"actual": "houses"})
    measures = {"houses": m.Measure("Houses", "number", low=1, high=9999, merge=merge)}
    if target != 100:
        measures["houses_before"] = m.Measure("Houses last year", "number", low=1, high=9999, merge=merge)
    days = m.Dates(date(year, 1, 1), date(year, 12, 31))
    periods = m.periods_of(year, "quarter")
    covenant = cr.covenant_of("Communes", [built], measures=measures, periods=periods, year=days)
    reports = [
        {"unit": unit, f"houses@{quarter}": figure}
        for unit, figures in houses.items()
        for quarter, figure in zip(QUARTERS, figures, strict=False)
        if figure is not None
    ]
    return cr.load(covenant, registrations=units, reports=reports, **keys)
