"""Roundings and comparisons of costly fractions, decided in floats wherever the error cannot change them.

Thirty quotients have a common denominator of hundreds of digits, but their sum in floats is nearly right. An `Estimate`
says how nearly, and the caller computes exactly the rows in which that is not enough.

**The bound.** One rounding changes a float by at most `u = 2**-53` of its result. Let `g(n) = (1 + u)**n - 1`.
An estimate with `n` roundings has a *size* `s >= |value|`, and is off by at most `g(n) * s`. Each operation keeps this:

- A quotient of integers gets a factor between `1 - u` and `1 + u` from each conversion, product and division.
- A sum or a difference has the size `s1 + s2`, so that nothing cancels. It inherits at most `g(n) * (s1 + s2)`, with
  the greater `n`, and its own rounding makes that `g(n + 1) * s`.
- A product has the size `s1 * s2`. It inherits `g(n1) + g(n2) + g(n1) * g(n2) = g(n1 + n2)` of that, and rounds once.
- A selection is one of its arguments. A minimum or a maximum is off by no more than the worse of them; and if both
  are within `g(n)` of their own values, so is it.
- An inverse inherits at most `2 * g(n) * s / value**2` if its argument is off by less than half, and rounds once.
  In other rows it is NaN, which decides nothing.

An operation that overflows or underflows gives NaN too. `n * EPSILON * s` is nearly twice `g(n) * s`. Since `n >= 5`,
the surplus covers the roundings in computing that bound and in adding it to the value.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any, NamedTuple

import numpy as np

from covenant_rules._engine.formula.program import Code
from covenant_rules._frames.exact.arrays import Floats, Ints, Mask
from covenant_rules._frames.exact.wide_rows import Column

EPSILON = 2.0**-52


class Estimate(NamedTuple):
    """A number in floats, with what bounds its error."""

    value: Floats
    size: Floats
    roundings: int

    @property
    def error(self) -> Floats:
        """More than the value can be off, or 0 where it is exactly zero."""
        return self.size * (self.roundings * EPSILON)

    @property
    def is_own_size(self) -> bool:
        """Whether nothing negative went into it. One array then serves as value and size, which halves the work."""
        return self.size is self.value


def estimate(code: Code, args: Sequence[Any], rows: int) -> Estimate:
    """Do one operation in floats. Its *args* are estimates, but integers for a quotient and for a condition.

    >>> third = estimate(Code.QUOTIENT, [np.array([n]) for n in (1, 1, 1, 3)], rows=1)
    >>> estimate(Code.ADD, [third, third], rows=1).value.tolist()
    [0.6666666666666666]
    """
    try:
        with np.errstate(all="ignore", over="raise", under="raise"):
            match code:
                case Code.QUOTIENT:
                    return _quotient(*args)
                case Code.INVERSE:
                    return _inverse(*args)
                case Code.SELECT:
                    return _selected(*args)
                case _:
                    return _combined(code, *args)
    except FloatingPointError, OverflowError:
        unknown = np.full(rows, np.nan)
        return Estimate(unknown, unknown, 0)


def decide(code: Code, number: Estimate) -> tuple[Ints, Mask]:
    """Return whether *number* is `AT_LEAST` zero, or else its floor; and the rows that are too close to tell.

    >>> values = np.array([2.5, 3.0])
    >>> floors, is_close = decide(Code.DIVIDE, Estimate(values, values, 5))
    >>> int(floors[0]), is_close.tolist()
    (2, [False, True])
    """
    with np.errstate(all="ignore"):
        error = number.error
        if code is Code.AT_LEAST:
            is_certain = np.abs(number.value) >= error
            return (number.value >= 0).view(np.int8), ~is_certain
        low = number.value - error
        high = np.add(number.value, error, out=error)
        np.floor(low, out=low)
        np.floor(high, out=high)
        return low.astype(np.int64), low != high


def _quotient(numerator: Column, denominator: Column, top: Column, *divisors: Column) -> Estimate:
    """Return the constant `numerator / denominator` times *top* over all *divisors*; only *top* may be negative."""
    factor = np.asarray(numerator, np.float64) / np.asarray(denominator, np.float64)
    value = _convertible(top) * factor
    for divisor in divisors:
        value = value / _convertible(divisor)
    size = value if value.min(initial=0) >= 0 else np.abs(value)
    # The factor takes three roundings. Each other number is converted, and then multiplies or divides.
    return Estimate(value, size, 5 + 2 * len(divisors))


def _convertible(column: Column) -> Ints:
    """Return machine integers as they are, since numpy converts them without a copy, and wide ones as floats."""
    if isinstance(column, np.ndarray) and column.dtype != object:
        return column
    return np.asarray(column, np.float64)


def _inverse(number: Estimate) -> Estimate:
    is_far_from_zero = np.abs(number.value) > 2 * number.error
    value = 1 / np.where(is_far_from_zero, number.value, np.nan)
    # The bound needs the factor 2, and the rest covers the roundings of this line.
    return Estimate(value, 3 * number.size * value * value, number.roundings + 1)


def _selected(condition: Column, then: Estimate, otherwise: Estimate) -> Estimate:
    holds = np.asarray(condition) != 0
    value = np.where(holds, then.value, otherwise.value)
    roundings = max(then.roundings, otherwise.roundings)
    if then.is_own_size and otherwise.is_own_size:
        return Estimate(value, value, roundings)
    return Estimate(value, np.where(holds, then.size, otherwise.size), roundings)


def _combined(code: Code, left: Estimate, right: Estimate) -> Estimate:
    """Return a difference, sum, product, minimum or maximum."""
    roundings = max(left.roundings, right.roundings)
    of_values: np.ufunc
    of_sizes: np.ufunc
    match code:
        case Code.SUBTRACT:
            return Estimate(left.value - right.value, left.size + right.size, roundings + 1)
        case Code.ADD:
            of_values = of_sizes = np.add
            roundings += 1
        case Code.MULTIPLY:
            of_values = of_sizes = np.multiply
            roundings = left.roundings + right.roundings + 1
        case _:
            of_values = np.minimum if code is Code.MINIMUM else np.maximum
            of_sizes = np.maximum
    value = of_values(left.value, right.value)
    if left.is_own_size and right.is_own_size:
        return Estimate(value, value, roundings)
    return Estimate(value, of_sizes(left.size, right.size), roundings)
