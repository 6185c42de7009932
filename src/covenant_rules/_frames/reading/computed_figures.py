"""Floats that a program computed, read a column at a time by the rule of `_engine/formula/computed_numbers.py`.

Only 15 digits of a float are *reliable*. A number with at most 9 decimals counts as *typed*, and one with more as
*computed*. A computed one *means* a simple fraction, such as 1/3, if it lies within the *noise* of 10**-12 of it.

A number is held as its whole part and its *tail*: the first 15 decimals, as an integer. Both fit 64 bits.
So 2.25 is 2 and 250_000_000_000_000, and `TAIL_SCALE` is 10**15. A *magnitude* is a float without its sign.
"""

from __future__ import annotations

from fractions import Fraction
from typing import NamedTuple

import numpy as np
import polars as pl

from covenant_rules._engine.formula.computed_numbers import (
    MAX_DIVISOR,
    NOISE_DIVISOR,
    RELIABLE_FLOAT_DIGITS,
    TYPED_DECIMALS,
    round_to_float_precision,
)
from covenant_rules._frames.exact.arrays import Floats, Ints, Mask
from covenant_rules._frames.exact.integers import compact, times
from covenant_rules._frames.exact.results import only

TAIL_SCALE = 10**RELIABLE_FLOAT_DIGITS
TYPED_STEP = TAIL_SCALE // 10**TYPED_DECIMALS  # the last typed decimal, as a tail
MAX_NOISE = TAIL_SCALE // NOISE_DIVISOR
# Below this magnitude a float has reliable digits beyond its tail.
ONE_TENTH = 0.1


def computed_figures(cells: pl.Series, decimals: int) -> pl.Series:
    """Return what floats mean, as numerators over `10**decimals`; null where one must be parsed singly.

    A program's 0.1 + 0.2 is 0.30000000000000004, but means 0.3. Rounding to the reliable digits drops such noise.

    >>> computed_figures(pl.Series([0.1 + 0.2, 1 / 3]), 2).to_list()
    [30, None]
    """
    floats = cells.to_numpy()
    is_read = _is_readable(np.abs(floats), decimals)
    magnitudes = np.where(is_read, np.abs(floats), 0)
    wholes = magnitudes.astype(np.int64)
    tails = _reliable_tails(magnitudes, wholes)
    is_computed = tails % TYPED_STEP != 0
    if decimals >= RELIABLE_FLOAT_DIGITS:
        tails[is_computed] = _meant_tails(wholes[is_computed], tails[is_computed])
    else:  # the measure has fewer decimals, so only typed numbers that fit them are read here
        tails, further_digits = np.divmod(tails, 10 ** (RELIABLE_FLOAT_DIGITS - decimals))
        is_read &= ~is_computed & (further_digits == 0)
    signs = np.where(floats < 0, -1, 1)
    numerators = _numerators_of(signs * wholes, signs * tails, decimals)
    return compact(only(numerators, pl.Series(is_read)))


def _is_readable(magnitudes: Floats, decimals: int) -> Mask:
    """Say for each float, without its sign, whether its whole part and first 15 decimals tell what it means.

    They do not if it has over 15 whole digits, or is so small that its reliable digits reach beyond those decimals.
    Such further digits do not matter if the measure has exactly 15 *decimals*.
    """
    is_readable: Mask = magnitudes < TAIL_SCALE
    if decimals != RELIABLE_FLOAT_DIGITS:
        is_readable &= magnitudes >= ONE_TENTH
    return is_readable


def _numerators_of(wholes: Ints, tails: Ints, decimals: int) -> pl.Series:
    """Return numerators over `10**decimals`: with two decimals, the whole part 2 and the tail 25 give 225.

    A tail holds at most 15 decimals, so zeros are appended if more are wanted.
    """
    appended_zeros = max(0, decimals - RELIABLE_FLOAT_DIGITS)
    whole_parts = times(pl.Series(wholes), 10**decimals).cast(pl.Int128)
    return whole_parts + times(pl.Series(tails), 10**appended_zeros)


def _reliable_tails(magnitudes: Floats, wholes: Ints) -> Ints:
    """Return the tails of floats that are rounded to 15 digits; `TAIL_SCALE` where one rounds up to a whole number.

    Of 100/3, two of the digits are whole, so its tail has 13: 333_333_333_333_300.
    """
    powers_of_ten = 10 ** np.arange(RELIABLE_FLOAT_DIGITS + 1, dtype=np.int64)
    whole_digit_count = np.searchsorted(powers_of_ten, wholes, side="right")
    # What the last reliable digit is worth in a tail: 1 for 0.x, 10 for 3.x, 100 for 33.x.
    last_digit = powers_of_ten[whole_digit_count]
    # Shift the reliable decimals before the point, and round. The whole part is left out, so that the product keeps
    # enough bits to tell on which side of a half it lies.
    shifted = (magnitudes - wholes) * (TAIL_SCALE // last_digit)
    tails: Ints = np.rint(shifted).astype(np.int64) * last_digit
    for row in np.flatnonzero(_may_be_at_half(shifted, magnitudes)):  # these are rounded exactly
        reliable = round_to_float_precision(Fraction(magnitudes[row]))
        tails[row] = round(reliable * TAIL_SCALE) - int(wholes[row]) * TAIL_SCALE
    return tails


def _may_be_at_half(shifted: Floats, magnitudes: Floats) -> Mask:
    """Return the rows whose *shifted* decimals may end in a half, where floats cannot tell which way to round.

    A number below 0.1 is rounded twice: to its 15 reliable digits, and then to the 15 decimals of a tail. The first
    rounding may turn anything from .45 to .55 into a half, and a margin of 1/16 covers that.
    """
    margin = np.where(magnitudes < ONE_TENTH, 1 / 16, 0)
    is_at_half: Mask = np.abs(shifted % 1 - 1 / 2) <= margin
    return is_at_half


def _meant_tails(wholes: Ints, tails: Ints) -> Ints:
    """Return the tails of the simple fractions that computed numbers mean; the others stay.

    So 0.333333333333330 gets the tail of 1/3, which is 333_333_333_333_333.
    """
    numerators, denominators = _simple_fractions(tails)
    is_simple = denominators != 0  # the others are near no simple fraction
    wholes = wholes[is_simple]
    denominators = denominators[is_simple]
    # Like any float, the fraction keeps 15 digits in all. So its whole part matters: 33 1/3 keeps 13 decimals.
    as_floats = (wholes * denominators + numerators[is_simple]) / denominators
    meant = tails.copy()
    meant[is_simple] = _reliable_tails(as_floats, wholes)
    # A number must not move past one that a person could type, or the better of two figures might become the worse.
    typed_below = tails - tails % TYPED_STEP
    typed_above = typed_below + TYPED_STEP
    clipped: Ints = np.clip(meant, typed_below, typed_above)
    return clipped


class _Convergents(NamedTuple):
    """For each row a fraction near its tail; a remainder is their distance, as a tail, times the denominator."""

    numerators: Ints
    denominators: Ints
    remainders: Ints

    def of_rows(self, kept: Mask) -> _Convergents:
        return _Convergents(self.numerators[kept], self.denominators[kept], self.remainders[kept])


def _next_convergents(earlier: _Convergents, latest: _Convergents) -> _Convergents:
    """Return the next, nearer fractions after the last two: one step of Euclid's algorithm."""
    quotients, remainders = np.divmod(earlier.remainders, latest.remainders)
    return _Convergents(
        numerators=earlier.numerators + quotients * latest.numerators,
        denominators=earlier.denominators + quotients * latest.denominators,
        remainders=remainders,
    )


def _simple_fractions(tails: Ints) -> tuple[Ints, Ints]:
    """Return the numerators and denominators of the simple fractions within the noise of *tails*; 0/0 for none.

    Any such fraction is a convergent of the tail's continued fraction. Euclid's algorithm gives these in order, here
    for all rows at once. A row drops out when one is near enough, or its denominator is too large.

    >>> numerators, denominators = _simple_fractions(np.array([666_666_666_666_667]))
    >>> numerators.tolist(), denominators.tolist()
    ([2], [3])
    """
    numerators = np.zeros(len(tails), np.int64)
    denominators = np.zeros(len(tails), np.int64)
    open_rows = np.arange(len(tails))
    # The algorithm starts from the fractions 1/0 and 0/1.
    zeros, ones = np.zeros_like(tails), np.ones_like(tails)
    earlier = _Convergents(numerators=ones, denominators=zeros, remainders=ones * TAIL_SCALE)
    latest = _Convergents(numerators=zeros, denominators=ones, remainders=tails)
    while len(open_rows):
        is_simple = latest.denominators <= MAX_DIVISOR
        # A remainder is the distance between fraction and tail, times the denominator.
        is_near = latest.remainders <= MAX_NOISE * latest.denominators
        is_found = is_simple & is_near
        numerators[open_rows[is_found]] = latest.numerators[is_found]
        denominators[open_rows[is_found]] = latest.denominators[is_found]
        goes_on = is_simple & ~is_near
        open_rows = open_rows[goes_on]
        earlier, latest = earlier.of_rows(goes_on), latest.of_rows(goes_on)
        earlier, latest = latest, _next_convergents(earlier, latest)
    return numerators, denominators
