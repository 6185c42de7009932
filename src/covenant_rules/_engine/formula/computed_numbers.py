"""Recovers the exact number that a program meant by a float, such as 4/5 from 0.7999999999999989.

*Noise* is the small error that arithmetic on floats leaves. A *simple* fraction has a denominator of at most
`MAX_DIVISOR`. A number with at most `TYPED_DECIMALS` counts as *typed* by a person, and so as exact.
"""

from __future__ import annotations

from decimal import Decimal
from fractions import Fraction

RELIABLE_FLOAT_DIGITS = 15  # of a decimal number that every float keeps
TYPED_DECIMALS = 9  # a number with more was computed
MAX_DIVISOR = 10**5
NOISE_DIVISOR = 10**12  # a computed number is off by at most one over this
# Fifteen digits still tell these rates apart, but only if nothing beyond the last digit is forgiven.
MAX_RATE_DIVISOR = 10**6
MAX_DIGITS = 4000  # Python prints no whole number of more than 4,300 digits


def is_huge_decimal(value: object) -> bool:
    """Say whether *value* is a `Decimal` with too many digits once it is written out, as in a fraction.

    A request may hold `1e999999999`, whose billion digits would stop the program that reads it.

    >>> [is_huge_decimal(Decimal(text)) for text in ("1e5000", "1e-5000", "1e2", "0e-5000")]
    [True, True, False, False]
    """
    if not isinstance(value, Decimal) or value.is_zero():
        return False
    return abs(value.adjusted()) > MAX_DIGITS or len(str(value)) > MAX_DIGITS


def round_to_float_precision(number: Fraction, digits: int = RELIABLE_FLOAT_DIGITS) -> Fraction:
    """Return *number* as far as a float keeps it, so that it does not matter who divided or who printed.

    >>> round_to_float_precision(Fraction("11999999999.999998"))
    Fraction(12000000000, 1)
    """
    return Fraction(*Decimal(f"{float(number):.{digits}g}").as_integer_ratio())


def meant_fraction(number: Fraction, *, is_rate: bool = False) -> Fraction:
    """Return the simple fraction that lies within the noise of *number*, or else *number*.

    With *is_rate*, as for a per cent of two large counts, the fraction may have a larger denominator.
    The correction never crosses a typed number, since that could put a better result behind a worse one.
    So 0.0000845380001 stops at 0.000084538, on its way down to 1/11829.

    >>> meant_fraction(Fraction(9.35 - 8.55)), meant_fraction(Fraction("0.799999999"))
    (Fraction(4, 5), Fraction(799999999, 1000000000))
    """
    scale = 10**TYPED_DECIMALS
    top, bottom = number.as_integer_ratio()
    # It has so few decimals that a person may have typed it, and is therefore exact.
    if scale % bottom == 0:
        return number
    nearest = _nearest_rate(number) if is_rate else _simple_fraction(top, bottom)
    if nearest is None:
        return number
    # If a typed number lies between the two, it is the result. Both are rounded down, in units of the ninth decimal.
    number_floor = top * scale // bottom
    nearest_floor = nearest.numerator * scale // nearest.denominator
    if nearest_floor < number_floor:
        return Fraction(number_floor, scale)
    if nearest_floor > number_floor:
        return Fraction(number_floor + 1, scale)
    return nearest


def _simple_fraction(top: int, bottom: int) -> Fraction | None:
    """Return the simple fraction within the noise of *top* over *bottom*, if there is one.

    Euclid's algorithm gives ever closer fractions, the *convergents*, and is several times faster in integers than
    `limit_denominator`. Only a convergent can be both simple and within the noise. For 667/1000 the first are
    0/1, 1/1 and 2/3, and their remainders 667, 333 and 1: the last is off by 1 / (1000 × 3).
    """
    earlier_denominator = 0
    denominator = 1
    earlier_remainder = bottom
    remainder = top % bottom
    while denominator <= MAX_DIVISOR:
        # The convergent is off by `remainder / (bottom × denominator)`. Is that at most `1 / NOISE_DIVISOR`?
        if remainder * NOISE_DIVISOR <= bottom * denominator:
            # `top * denominator` lies the tiny remainder above or below `numerator * bottom`. With the remainder
            # added it is never below, so rounding down gives the numerator.
            numerator = (top * denominator + remainder) // bottom
            return Fraction(numerator, denominator)
        quotient = earlier_remainder // remainder
        next_denominator = earlier_denominator + quotient * denominator
        next_remainder = earlier_remainder % remainder
        earlier_denominator = denominator
        earlier_remainder = remainder
        denominator = next_denominator
        remainder = next_remainder
    return None


def _nearest_rate(number: Fraction) -> Fraction | None:
    """Return the nearest fraction with a denominator up to `MAX_RATE_DIVISOR`, if it is near enough to be meant.

    A simple fraction may be off by the usual noise. Any other must agree with *number* in a float's reliable digits.
    """
    nearest = number.limit_denominator(MAX_RATE_DIVISOR)
    distance = abs(nearest - number)
    if nearest.denominator <= MAX_DIVISOR and distance <= Fraction(1, NOISE_DIVISOR):
        return nearest
    last_digit_error = abs(number) / 10 ** (RELIABLE_FLOAT_DIGITS - 1)
    return nearest if distance <= last_digit_error else None
