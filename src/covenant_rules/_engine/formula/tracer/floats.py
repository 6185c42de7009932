"""The exact number that a float in a rule stands for."""

from __future__ import annotations

import math
from decimal import Decimal
from fractions import Fraction

from covenant_rules._engine.formula.computed_numbers import RELIABLE_FLOAT_DIGITS

# Each bound is set so that about one arbitrary float in ten thousand passes it, or fewer.
SHORT_DIGITS = 12
SHORT_BITS = 40
SIMPLE_FRACTION = 10**9  # numerator times denominator
MAX_BINARY_DENOMINATOR = 2**32
# The relative error that a few operations on floats leave behind.
_NOISE = Fraction(5, 10**RELIABLE_FLOAT_DIGITS)


def number_meant(value: float) -> Fraction | None:
    """Return the short decimal or the simple fraction that *value* stands for; None if there is none.

    >>> number_meant(0.9), number_meant(1 / 3), number_meant(0.1 + 0.2), number_meant(math.pi)
    (Fraction(9, 10), Fraction(1, 3), Fraction(3, 10), None)
    """
    if not math.isfinite(value):
        return None
    text = float.__repr__(value)
    digits = len("".join(map(str, Decimal(text).as_tuple().digits)).rstrip("0"))
    if digits <= SHORT_DIGITS:  # a decimal as somebody wrote it
        return Fraction(text)
    binary = Fraction(value)
    is_short = binary.denominator == 1 or binary.numerator.bit_length() <= SHORT_BITS
    if is_short and binary.denominator < MAX_BINARY_DENOMINATOR:
        return binary  # a whole number, or a fraction such as 2 ** -20, which a float holds exactly
    # So many digits were computed, as by `1 / 3`. A nearby fraction counts only if its terms are small, since large
    # ones come close to any float by chance.
    simple = binary.limit_denominator(10**5)
    if abs(simple.numerator) * simple.denominator > SIMPLE_FRACTION:
        return None
    if digits <= RELIABLE_FLOAT_DIGITS:
        # Somebody may have written these very digits, so no noise is forgiven.
        return simple if float(simple) == value else None
    return simple if abs(simple - binary) <= abs(binary) * _NOISE else None


def is_infinite(value: object) -> bool:
    """Say whether *value* is an infinity, as at the open end of a list of limits."""
    if isinstance(value, Decimal):
        return value.is_infinite()
    return isinstance(value, float) and math.isinf(value)
