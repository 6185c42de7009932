"""The months or quarters of a calendar year, as the periods of a covenant."""

from __future__ import annotations

from calendar import monthrange
from datetime import date
from typing import Literal

from covenant_rules._common.arguments import require_type
from covenant_rules._common.language import word
from covenant_rules._engine.model.terms import Dates, Period

QUARTERS = {"q1": (1, 3), "q2": (4, 6), "q3": (7, 9), "q4": (10, 12)}  # first and last month


def periods_of(year: int, by: Literal["month", "quarter"] = "month") -> tuple[Period, ...]:
    """Return the months `t1` to `t12` of *year*, or its quarters `q1` to `q4`, for a covenant's `periods`.

    They have equal weights, and titles in both languages. By their dates, somebody who joins, leaves or is on leave is
    rated on the other periods alone.

    >>> from covenant_rules import model as m
    >>> february = m.periods_of(2028)[1]
    >>> february.id, february.title.vi, february.title.en, str(february.valid.last)
    ('t2', 'Tháng 2', 'February', '2028-02-29')
    >>> [period.id for period in m.periods_of(2026, "quarter")]
    ['q1', 'q2', 'q3', 'q4']
    """
    require_type(year, int, "year")
    if by == "month":
        return tuple(
            Period(f"t{month}", word(f"months.t{month}"), valid=days_of_months(year, month, month))
            for month in range(1, 13)
        )
    if by == "quarter":
        return tuple(
            Period(name, word(f"standings.term_{name}"), valid=days_of_months(year, *months))
            for name, months in QUARTERS.items()
        )
    raise ValueError(f'`by` is {by!r}; wanted is "month" or "quarter"')


def days_of_months(year: int, first: int, last: int) -> Dates:
    """Return the days from the start of the *first* month to the end of the *last*."""
    _, last_day = monthrange(year, last)
    return Dates(date(year, first, 1), date(year, last, last_day))
