"""Totals for programs: a fraction that takes a format, as all do from Python 3.12 on, and a `Decimal`."""

from __future__ import annotations

import sys
from decimal import Context, Decimal, localcontext
from fractions import Fraction

from covenant_rules._common.language import number_text
from covenant_rules._engine.formula.interval import Interval
from covenant_rules._engine.model.terms import Rounding

PRECISION = 200  # a total is rounded to at most 18 decimals, or is a mean of such


class _Total(Fraction):
    """A fraction that takes a format on Python 3.11. Its `repr` and its pickle are those of a plain one."""

    __slots__ = ()

    def __format__(self, specification: str) -> str:
        if not specification:
            return str(self)
        with localcontext(Context(prec=PRECISION)) as context:
            return format(context.divide(self.numerator, self.denominator), specification)

    def __repr__(self) -> str:
        return repr(Fraction(self))

    def __reduce__(self) -> tuple[type[Fraction], tuple[int, int]]:
        return Fraction, self.as_integer_ratio()


def formattable(total: Fraction | None) -> Fraction | None:
    """Return *total* as a fraction that accepts a format such as `.2f`, also on Python 3.11.

    >>> f"{formattable(Fraction(1785, 2)):.2f}"
    '892.50'
    """
    if total is None or sys.version_info >= (3, 12):
        return total
    return _Total(*total.as_integer_ratio())


def printed_decimal(points: Interval, rounding: Rounding) -> Decimal | None:
    """Return *points* as tables print them, or None while they are a range."""
    from covenant_rules._engine.compiled.printed_numbers import printed_points  # noqa: PLC0415  (ranks need no tables)

    if points.exact is None:
        return None
    printed = printed_points(points, rounding).exact
    assert printed is not None
    return Decimal(number_text(printed, "en", rounding.decimals))
