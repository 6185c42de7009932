"""Exact arithmetic on pairs of integers, which costs a fraction of what `Fraction` objects cost.

A pair is a numerator (top) and a positive denominator (bottom) in lowest terms, so equal numbers are equal pairs.
Every operator takes its arguments and the data of its node, which lets a calculation call them all alike.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from fractions import Fraction
from math import gcd

from covenant_rules._engine.formula.rounding import RoundingMode, round_quotient

Pair = tuple[int, int]
ZERO: Pair = (0, 1)
ONE: Pair = (1, 1)
_TWO = 2  # a value and its limit: a third of all operators, and quicker without a loop


# The low and the high end of a range. An open end has the denominator 0. Ends of the same side are added
# and compared like any other pairs.
Bounds = tuple[Pair, Pair]
NO_LOW: Pair = (-1, 0)
NO_HIGH: Pair = (1, 0)


def bounds_from_ends(low: Fraction | None, high: Fraction | None) -> Bounds:
    """Return two ends as pairs; None is an open end."""
    least = NO_LOW if low is None else low.as_integer_ratio()
    most = NO_HIGH if high is None else high.as_integer_ratio()
    return least, most


def is_less(left: Pair, right: Pair) -> bool:
    """Say whether one number, or end of a range, lies below another."""
    left_top, left_bottom = left
    right_top, right_bottom = right
    # An open end is −1/0 or 1/0, for −∞ or +∞. Multiplying crosswise fails only if both are such.
    if left_bottom == 0 and right_bottom == 0:
        return left_top < right_top
    return left_top * right_bottom < right_top * left_bottom


def add(terms: Sequence[Pair], _: object = None) -> Pair:
    """Return the sum."""
    top = 0
    bottom = 1
    for numerator, denominator in terms:
        if denominator == bottom:
            top += numerator
        else:
            top = top * denominator + numerator * bottom
            bottom *= denominator
    common = gcd(top, bottom)
    return top // common, bottom // common


def sum_fractions(numbers: Iterable[Fraction]) -> Fraction:
    """Return the sum of fractions."""
    return Fraction(*add([number.as_integer_ratio() for number in numbers]))


def subtract(pairs: Sequence[Pair], _: object = None) -> Pair:
    """Return the first number less the second."""
    (left_top, left_bottom), (right_top, right_bottom) = pairs
    top = left_top * right_bottom - right_top * left_bottom
    bottom = left_bottom * right_bottom
    common = gcd(top, bottom)
    return top // common, bottom // common


def multiply(factors: Sequence[Pair], _: object = None) -> Pair:
    """Return the product."""
    top = 1
    bottom = 1
    for numerator, denominator in factors:
        top *= numerator
        bottom *= denominator
    common = gcd(top, bottom)
    return top // common, bottom // common


def divide(pairs: Sequence[Pair], _: object = None) -> Pair:
    """Return the first number over the second.

    Raises:
        ZeroDivisionError: the second is zero.
    """
    (left_top, left_bottom), (right_top, right_bottom) = pairs
    top = left_top * right_bottom
    bottom = left_bottom * right_top
    if not bottom:
        raise ZeroDivisionError
    common = gcd(top, bottom) if bottom > 0 else -gcd(top, bottom)
    return top // common, bottom // common


def ratio(pairs: Sequence[Pair], _: object = None) -> Pair:
    """Return a part over its whole, or a third number where the whole is zero."""
    part, whole, if_zero = pairs
    if whole == ZERO:
        return if_zero
    return divide((part, whole))


def minimum(pairs: Sequence[Pair], _: object = None) -> Pair:
    """Return the least number."""
    if len(pairs) == _TWO:
        left, right = pairs
        left_top, left_bottom = left
        right_top, right_bottom = right
        return right if right_top * left_bottom < left_top * right_bottom else left
    least_top, least_bottom = pairs[0]
    for top, bottom in pairs:
        if top * least_bottom < least_top * bottom:
            least_top = top
            least_bottom = bottom
    return least_top, least_bottom


def maximum(pairs: Sequence[Pair], _: object = None) -> Pair:
    """Return the greatest number."""
    if len(pairs) == _TWO:
        left, right = pairs
        left_top, left_bottom = left
        right_top, right_bottom = right
        return right if right_top * left_bottom > left_top * right_bottom else left
    greatest_top, greatest_bottom = pairs[0]
    for top, bottom in pairs:
        if top * greatest_bottom > greatest_top * bottom:
            greatest_top = top
            greatest_bottom = bottom
    return greatest_top, greatest_bottom


def at_least(pairs: Sequence[Pair], _: object = None) -> Pair:
    """Return one where the first number is no less than the second, else zero."""
    (left_top, left_bottom), (right_top, right_bottom) = pairs
    return ONE if left_top * right_bottom >= right_top * left_bottom else ZERO


def more(pairs: Sequence[Pair], _: object = None) -> Pair:
    """Return one where the first number is greater than the second, else zero."""
    (left_top, left_bottom), (right_top, right_bottom) = pairs
    return ONE if left_top * right_bottom > right_top * left_bottom else ZERO


def steps(pairs: Sequence[Pair], _: object = None) -> Pair:
    """Return how many whole steps a value lies above a threshold."""
    value, threshold, step = pairs
    top, bottom = divide((subtract((value, threshold)), step))
    return max(0, top // bottom), 1


def rounded(pairs: Sequence[Pair], rounding: tuple[int, RoundingMode]) -> Pair:
    """Return a number rounded to so many decimals by a mode."""
    numerator, denominator = pairs[0]
    decimals, mode = rounding
    scale = 10**decimals
    if not scale % denominator:
        return pairs[0]
    top = round_quotient(numerator * scale, denominator, mode)
    common = gcd(top, scale)
    return top // common, scale // common


def may_be_negative(bounds: Bounds) -> bool:
    """Say whether some number of *bounds* is below zero."""
    (low_top, _), _ = bounds
    return low_top < 0


def product(left: Bounds, right: Bounds) -> Bounds:
    """Return the bounds of all products; zero times an open end is zero."""
    if may_be_negative(left) or may_be_negative(right):
        return around([_times(one, other) for one in left for other in right])
    left_low, left_high = left
    right_low, right_high = right
    return _times(left_low, right_low), _times(left_high, right_high)


def _times(left: Pair, right: Pair) -> Pair:
    left_top, left_bottom = left
    right_top, right_bottom = right
    top = left_top * right_top
    if not top:
        return ZERO
    bottom = left_bottom * right_bottom
    common = gcd(top, bottom)
    return top // common, bottom // common


def around(ends: Sequence[Pair]) -> Bounds:
    """Return the least and the greatest of *ends*."""
    low = ends[0]
    high = ends[0]
    for end in ends:
        if is_less(end, low):
            low = end
        elif is_less(high, end):
            high = end
    return low, high
