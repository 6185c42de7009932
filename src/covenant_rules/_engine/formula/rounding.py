"""Rounding by a named mode, and the functions that are defined by it: the only place where it happens.

A root or a logarithm of an exact number is hardly ever an exact number. Inside the algebra such a
function *means* its true value rounded half up to the decimals that the rule declares, so it has
one exact value everywhere: no float, no library's last bit.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from decimal import ROUND_HALF_EVEN, Context, Decimal
from enum import StrEnum
from fractions import Fraction

from covenant_rules._common.frozen import FrozenDict

TABLE_DECIMALS = 6  # of the points in a table of scores, unless the caller asks for others


class RoundingMode(StrEnum):
    """How a number between two steps is rounded.

    `half_up` rounds a tie away from zero, as Vietnamese documents do; `half_even` to the even
    neighbour; `down` cuts off (towards zero); `floor` and `ceiling` round to the lower and
    higher neighbour.
    """

    HALF_UP = "half_up"
    HALF_EVEN = "half_even"
    DOWN = "down"
    FLOOR = "floor"
    CEILING = "ceiling"

    __hash__ = str.__hash__  # every rounding looks its mode up


HALF = Fraction(1, 2)


def _half_up(top: int, bottom: int) -> int:
    size = (2 * abs(top) + bottom) // (2 * bottom)
    return size if top >= 0 else -size


_MODES: Mapping[RoundingMode, Callable[[int, int], int]] = FrozenDict(
    {
        RoundingMode.HALF_UP: _half_up,
        RoundingMode.HALF_EVEN: lambda top, bottom: round(Fraction(top, bottom)),
        RoundingMode.DOWN: lambda top, bottom: top // bottom if top >= 0 else -(-top // bottom),
        RoundingMode.FLOOR: lambda top, bottom: top // bottom,
        RoundingMode.CEILING: lambda top, bottom: -(-top // bottom),
    }
)


def round_quotient(top: int, bottom: int, mode: RoundingMode) -> int:
    """Return *top* over a positive *bottom*, rounded to a whole number by *mode*."""
    return _MODES[mode](top, bottom)


def round_exact(value: Fraction, decimals: int, mode: RoundingMode) -> Fraction:
    """Return *value* rounded to *decimals* by *mode*, still as an exact number.

    >>> round_exact(Fraction("2.125"), 2, RoundingMode.HALF_UP)
    Fraction(213, 100)
    >>> round_exact(Fraction("-0.5"), 0, RoundingMode.HALF_UP)
    Fraction(-1, 1)
    """
    scale = 10**decimals
    return Fraction(round_quotient(value.numerator * scale, value.denominator, mode), scale)


def root(value: Fraction, degree: int, decimals: int) -> Fraction:
    """Return the root of *value*, half up to *decimals*. Of a negative value it is zero, so it never fails.

    >>> root(Fraction(2), 2, 4)
    Fraction(7071, 5000)
    """
    if value <= 0:
        return Fraction(0)
    # The root is first taken in halves of the last decimal, rounded down. For √3 = 1.73… to one decimal, that is
    # 34 halves of 0.1. An odd count would be a half or more beyond a decimal, and is rounded up.
    scale = 2 * 10**decimals
    halves = _whole_root(value * scale**degree, degree)
    return Fraction((halves + 1) // 2, 10**decimals)


def _whole_root(value: Fraction, degree: int) -> int:
    """Return the greatest whole number whose power of *degree* is at most *value*."""
    target = value.numerator // value.denominator
    low, high = 0, 1 << (target.bit_length() // degree + 1)
    while high - low > 1:
        middle = (low + high) // 2
        low, high = (middle, high) if middle**degree <= target else (low, middle)
    return low


def logarithm(value: Fraction, decimals: int) -> Fraction:
    """Return the natural logarithm of *value*, half up to *decimals*.

    Of zero and below, where there is none, it is zero: a rule clamps its argument first.

    >>> logarithm(Fraction(10), 3)
    Fraction(2303, 1000)
    """
    if value <= 0 or value == 1:
        return Fraction(0)
    digits = decimals + 10
    # Add digits until both bounds round alike. That happens, since the logarithm is irrational, and so no tie.
    while True:
        low, high = _logarithm_bounds(value, digits)
        rounded = {round_exact(end, decimals, RoundingMode.HALF_UP) for end in (low, high)}
        if len(rounded) == 1:
            return rounded.pop()
        digits *= 2


def _logarithm_bounds(value: Fraction, digits: int) -> tuple[Fraction, Fraction]:
    """Return two numbers, alike in about *digits* digits, with the logarithm of *value* between them."""
    nearest = Context(prec=digits, rounding=ROUND_HALF_EVEN)
    quotient = nearest.divide(Decimal(value.numerator), Decimal(value.denominator))
    found = Fraction(nearest.ln(quotient))
    # Each of the two roundings has a relative error of at most half a unit in the last digit.
    # That of the quotient shifts the logarithm by as much; that of the logarithm grows with its size.
    outward = (1 + abs(found)) / 2 / 10 ** (digits - 1)
    return found - outward, found + outward
