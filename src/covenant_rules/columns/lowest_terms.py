"""Columns of fractions in lowest terms. Writing them exactly is the dearest part of scoring a large table."""

from __future__ import annotations

from math import ldexp

import numpy as np

from covenant_rules.columns.arrays import Floats, Ints, Mask

BLOCK = 2**14  # rows that stay in the cache of the processor
EXACT_FLOATS = 2**52  # the sum of two whole numbers below it is a float too
FEW_ROWS = BLOCK // 64  # that `np.gcd` finishes sooner than one more step is made for all
MAX_LARGE_STEPS = 12
FIRST_STEPS = 14  # after which many rows are done
FURTHER_STEPS = 4
ALMOST_ONE = 1 - ldexp(1, -50)  # keeps an estimate within 64 bits, and at most 2**14 short
TINY = ldexp(1, -100)  # changes no whole number but zero


def lowest_terms(tops: Ints, bottoms: Ints) -> tuple[Ints, Ints]:
    """Return fractions of 64-bit integers, whose denominators are positive, in lowest terms."""
    lowest_tops = np.empty(len(tops), np.int64)
    lowest_bottoms = np.empty(len(tops), np.int64)
    for start in range(0, len(tops), BLOCK):
        block = slice(start, start + BLOCK)
        common = _gcd(tops[block], bottoms[block])
        lowest_tops[block] = _quotients(tops[block], common)
        lowest_bottoms[block] = _quotients(bottoms[block], common)
    return lowest_tops, lowest_bottoms


def _quotients(multiples: Ints, divisors: Ints) -> Ints:
    """Return quotients that have no rest. Integers are divided row by row, and floats many at a time."""
    if not _is_large(multiples).any():
        return (multiples / divisors).astype(np.int64)
    quotients = (multiples / divisors * ALMOST_ONE).astype(np.int64)
    quotients += np.rint((multiples - quotients * divisors) / divisors).astype(np.int64)
    return quotients


def _is_large(numbers: Ints) -> Mask:
    return (numbers >= EXACT_FLOATS) | (numbers <= -EXACT_FLOATS)


def _gcd(left: Ints, right: Ints) -> Ints:
    """Return what `np.gcd` does. Euclid's steps may take any whole quotient, so floats choose it."""
    is_right_large = _is_large(right)
    is_large = _is_large(left) | is_right_large
    for _ in range(MAX_LARGE_STEPS):
        if np.count_nonzero(is_large) <= FEW_ROWS:
            break
        # A quotient overflows only where the divisor is 0 or ±1, and then does not matter.
        with np.errstate(all="ignore"):
            quotient = np.rint(left / right).astype(np.int64)
        rest = left - quotient * right
        left = right
        right = rest
        is_left_large = is_right_large
        is_right_large = _is_large(right)
        is_large = is_left_large | is_right_large
    large = np.flatnonzero(is_large)
    left_floats = left.astype(np.float64)
    right_floats = right.astype(np.float64)
    left_floats[large] = 0
    right_floats[large] = 0
    common = _gcd_of_floats(left_floats, right_floats)
    common[large] = np.gcd(left[large], right[large])
    return common


def _gcd_of_floats(left: Floats, right: Floats) -> Ints:
    """Return the same of numbers below `EXACT_FLOATS`, for which every step is exact; they are overwritten."""
    common = np.empty(len(left), np.int64)
    rows = np.arange(len(left))
    steps = FIRST_STEPS
    while len(rows) > FEW_ROWS:
        multiple = np.empty_like(left)
        for _ in range(steps):  # a zero stays as it is
            np.add(right, TINY, out=multiple)
            np.divide(left, multiple, out=multiple)
            np.rint(multiple, out=multiple)
            multiple *= right
            left -= multiple
            left, right = right, left
        common[rows] = np.abs(left + right)
        unfinished = np.flatnonzero(left * right != 0)
        rows = rows[unfinished]
        left = left[unfinished]
        right = right[unfinished]
        steps = FURTHER_STEPS
    common[rows] = np.gcd(left.astype(np.int64), right.astype(np.int64))
    return common
