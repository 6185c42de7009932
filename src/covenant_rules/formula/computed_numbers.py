"""The one rule for what a figure or a target means if a program computed it."""

from __future__ import annotations

from fractions import Fraction
from math import ceil, floor

SURE_DIGITS = 15  # of a decimal number that every float keeps
TYPED_DECIMALS = 9  # a number with more was computed
MAX_DIVISOR = 10**5
NOISE = Fraction(1, 10**12)
# Fifteen digits still tell these rates apart, but only if nothing beyond the last digit is forgiven.
MAX_RATE_DIVISOR = 10**6


def sure_digits(number: Fraction, digits: int = SURE_DIGITS) -> Fraction:
    """Return *number* as far as a float keeps it, so that it does not matter who divided or who printed.

    >>> sure_digits(Fraction("11999999999.999998"))
    Fraction(12000000000, 1)
    """
    return Fraction(f"{float(number):.{digits}g}")


def meant_fraction(number: Fraction, *, is_exact_rate: bool = False) -> Fraction:
    """Return the simple fraction that lies within the noise of *number*, or else *number*.

    >>> meant_fraction(Fraction(9.35 - 8.55)), meant_fraction(Fraction("0.799999999"))
    (Fraction(4, 5), Fraction(799999999, 1000000000))
    """
    scale = 10**TYPED_DECIMALS
    if scale % number.denominator == 0:
        return number
    nearest = number.limit_denominator(MAX_RATE_DIVISOR if is_exact_rate else MAX_DIVISOR)
    distance = abs(nearest - number)
    is_simple = nearest.denominator <= MAX_DIVISOR and distance <= NOISE
    has_same_digits = is_exact_rate and distance * 10 ** (SURE_DIGITS - 1) <= abs(number)
    if not is_simple and not has_same_digits:
        return number
    # Typed numbers stay where they are, so passing one would put a better result behind a worse one.
    typed_below = Fraction(floor(number * scale), scale)
    typed_above = Fraction(ceil(number * scale), scale)
    return min(max(nearest, typed_below), typed_above)
