"""A total that can be formatted like a decimal number, as fractions can from Python 3.12 on."""

from __future__ import annotations

import sys
from decimal import Context, localcontext
from fractions import Fraction

PRECISION = 200  # a total is rounded to at most 18 decimals, or is a mean of such


class _Total(Fraction):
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
    """Return *total* as a fraction that takes a format.

    >>> f"{formattable(Fraction(1785, 2)):.2f}"
    '892.50'
    """
    return total if total is None or sys.version_info >= (3, 12) else _Total(total)
