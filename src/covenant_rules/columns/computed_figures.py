"""Floats that a program computed, read a column at a time by the rule of `formula/computed_numbers.py`.

A number is held as its whole part and its *tail*: the first 15 decimals, as an integer. Both fit 64 bits.
"""

from __future__ import annotations

from fractions import Fraction

import numpy as np
import polars as pl

from covenant_rules.columns.arrays import Floats, Ints
from covenant_rules.columns.integers import compact, times
from covenant_rules.columns.results import only
from covenant_rules.formula.computed_numbers import (
    MAX_DIVISOR,
    NOISE_DIVISOR,
    RELIABLE_FLOAT_DIGITS,
    TYPED_DECIMALS,
    round_to_float_precision,
)

ONE = 10**RELIABLE_FLOAT_DIGITS  # as a tail
TYPED_STEP = ONE // 10**TYPED_DECIMALS
MAX_NOISE = ONE // NOISE_DIVISOR
# Below this size a float has sure digits beyond its tail.
SMALL = 0.1


def computed_figures(cells: pl.Series, decimals: int) -> pl.Series:
    """Return what floats mean, in parts of the last of so many *decimals*; null where `fitted` must decide."""
    floats = cells.to_numpy()
    is_read = np.abs(floats) < ONE
    if decimals != RELIABLE_FLOAT_DIGITS:
        is_read &= np.abs(floats) >= SMALL
    sizes = np.where(is_read, np.abs(floats), 0)
    wholes = sizes.astype(np.int64)
    tails = _sure_tails(sizes, wholes)
    is_computed = tails % TYPED_STEP != 0
    if decimals >= RELIABLE_FLOAT_DIGITS:
        tails[is_computed] = _meant_tails(wholes[is_computed], tails[is_computed])
    else:
        tails, lost = np.divmod(tails, 10 ** (RELIABLE_FLOAT_DIGITS - decimals))
        is_read &= ~is_computed & (lost == 0)
    signs = np.where(floats < 0, -1, 1)
    numbers = times(pl.Series(signs * wholes), 10**decimals).cast(pl.Int128)
    numbers += times(pl.Series(signs * tails), 10 ** max(0, decimals - RELIABLE_FLOAT_DIGITS))
    return compact(only(numbers, pl.Series(is_read)))


def _sure_tails(sizes: Floats, wholes: Ints) -> Ints:
    """Return the tails of `round_to_float_precision`; `ONE` for a float that rounds up to a whole number."""
    powers = 10 ** np.arange(RELIABLE_FLOAT_DIGITS + 1, dtype=np.int64)
    last_digit = powers[np.searchsorted(powers, wholes, side="right")]
    # Without the whole part, the product keeps enough bits to tell on which side of a half it lies.
    digits = (sizes - wholes) * (ONE // last_digit)
    tails: Ints = np.rint(digits).astype(np.int64) * last_digit
    # A small float is rounded twice, so the digit behind its tail may make a half too.
    margin = np.where(sizes < SMALL, 1 / 16, 0)
    for row in np.flatnonzero(np.abs(digits % 1 - 1 / 2) <= margin):
        tails[row] = (
            round(round_to_float_precision(Fraction(sizes[row])) * ONE) - int(wholes[row]) * ONE
        )
    return tails


def _meant_tails(wholes: Ints, tails: Ints) -> Ints:
    """Return the tails of the sure digits of `meant_fraction`."""
    tops, bottoms = _simple_fractions(tails)
    is_simple = bottoms != 0
    wholes = wholes[is_simple]
    bottoms = bottoms[is_simple]
    quotients = (wholes * bottoms + tops[is_simple]) / bottoms
    meant = tails.copy()
    meant[is_simple] = _sure_tails(quotients, wholes)
    typed_below = tails - tails % TYPED_STEP
    return np.clip(meant, typed_below, typed_below + TYPED_STEP)


def _simple_fractions(tails: Ints) -> tuple[Ints, Ints]:
    """Return the simple fraction within the noise of each tail; its divisor is 0 where there is none.

    So near a fraction is always one of those that Euclid's algorithm gives.
    """
    simple = np.zeros((2, len(tails)), np.int64)
    rows = np.arange(len(tails))
    # Each column is a fraction: its top, its bottom, and its distance from the tail times that bottom.
    earlier = np.tile([[1], [0], [ONE]], len(tails))
    latest = np.stack([np.zeros_like(tails), np.ones_like(tails), tails])
    while len(rows):
        _, bottoms, remainders = latest
        is_allowed = bottoms <= MAX_DIVISOR
        is_found = is_allowed & (remainders <= MAX_NOISE * bottoms)
        simple[:, rows[is_found]] = latest[:2, is_found]
        is_open = is_allowed & ~is_found
        rows = rows[is_open]
        earlier = earlier[:, is_open]
        latest = latest[:, is_open]
        steps, remainders = np.divmod(earlier[2], latest[2])
        following = np.vstack([earlier[:2] + steps * latest[:2], remainders])
        earlier = latest
        latest = following
    return simple[0], simple[1]
