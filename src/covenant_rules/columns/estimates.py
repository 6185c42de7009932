"""Roundings and comparisons of very wide integers, decided in floats wherever the error cannot change them.

Each value has a *size*: what the same operations give without signs, so that nothing cancels. After `n` roundings a
float differs from the true value by less than `n * EPSILON * size`. A float that overflows decides nothing.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import NamedTuple

import numpy as np

from covenant_rules.columns.arrays import Floats, Ints, Mask
from covenant_rules.columns.wide_rows import Column
from covenant_rules.formula.program import Code, Operation

EPSILON = 2.0**-51  # four times the error of one rounding, which covers that of the bound itself
DECISIONS = frozenset({Code.DIVIDE, Code.AT_LEAST})
ARITHMETIC = frozenset(
    {Code.ADD, Code.SUBTRACT, Code.MULTIPLY, Code.MINIMUM, Code.MAXIMUM, Code.SELECT}
)
_MAX_FLOAT_BITS = 1023


class _Estimate(NamedTuple):
    value: Floats
    size: Floats
    roundings: int

    @property
    def error(self) -> Floats:
        return self.size * (self.roundings * EPSILON)


def decide(
    decision: Operation, operations: Iterable[tuple[int, Operation]], exact: Mapping[int, Column]
) -> tuple[Ints, Mask]:
    """Return the value of a comparison or of a division rounded down, and the rows in which floats cannot decide it.

    Exact arithmetic beyond 64 bits is slow, and such a decision seldom needs it. So the operations are done in floats,
    with a bound on their error. The caller computes exactly only the rows where that error could change the answer.

    Args:
        decision: an operation among `DECISIONS`.
        operations: the `ARITHMETIC` that leads to its arguments, in working order.
        exact: the values that those operations start from.
    """
    with np.errstate(all="ignore"):
        estimates = {number: _rounded(column) for number, column in exact.items()}
        for number, operation in operations:
            estimates[number] = _apply(operation.code, *(estimates[arg] for arg in operation.args))
        left, right = (estimates[arg] for arg in decision.args)
        if decision.code is Code.AT_LEAST:
            return _is_at_least(left, right)
        return _floor_quotient(left, right)


def _is_at_least(left: _Estimate, right: _Estimate) -> tuple[Ints, Mask]:
    """Return 1 where *left* is at least *right* and else 0, and the rows where they are too close to tell."""
    difference = _apply(Code.SUBTRACT, left, right)
    is_sure = np.abs(difference.value) > difference.error
    return (difference.value >= 0).astype(np.int64), ~is_sure


def _floor_quotient(dividend: _Estimate, divisor: _Estimate) -> tuple[Ints, Mask]:
    """Return the quotient rounded down, and the rows where its error could make that another whole number."""
    quotient = dividend.value / divisor.value
    least_divisor = divisor.value - divisor.error
    error = (dividend.error + np.abs(quotient) * divisor.error) / least_divisor
    margin = 2 * error  # doubled for safety
    low, high = np.floor(quotient - margin), np.floor(quotient + margin)
    is_sure = (least_divisor > 0) & (low == high) & np.isfinite(low)
    return np.where(is_sure, low, 0).astype(np.int64), ~is_sure


def _rounded(column: Column) -> _Estimate:
    """Return integers as floats, which is one rounding; NaN for those that are too large for a float."""
    try:
        value = np.asarray(column, np.float64)
    except OverflowError:
        numbers = np.asarray(column)
        value = np.array(
            [n if n.bit_length() < _MAX_FLOAT_BITS else np.nan for n in numbers], float
        )
    # The size is the absolute value. `_apply` saves work where it is the very same array as the value.
    is_positive = value.min(initial=0) >= 0
    return _Estimate(value, value if is_positive else np.abs(value), 1)


def _apply(code: Code, *args: _Estimate) -> _Estimate:
    """Do one operation in floats, and keep track of how far the result may be off.

    The error is bounded by the result's size, which is the same operation done on absolute values, times the number of
    roundings. A sum, difference or product rounds once more; choosing one of two values does not.
    """
    left, right = args[-2:]  # `SELECT` has its condition before them
    roundings = max(left.roundings, right.roundings)
    # Without negative values, one array serves as both value and size, which saves computing the size.
    are_positive = left.size is left.value and right.size is right.value
    match code:
        case Code.MULTIPLY:
            roundings = left.roundings + right.roundings + 1
            product = left.value * right.value
            return _Estimate(
                product, product if are_positive else left.size * right.size, roundings
            )
        case Code.ADD:
            total = left.value + right.value
            return _Estimate(
                total, total if are_positive else left.size + right.size, roundings + 1
            )
        case Code.SUBTRACT:
            return _Estimate(left.value - right.value, left.size + right.size, roundings + 1)
        case Code.SELECT:  # its condition is 1 or 0, and so exact
            holds = args[0].value != 0
            size = np.where(holds, left.size, right.size)
            return _Estimate(np.where(holds, left.value, right.value), size, roundings)
    extreme = np.minimum if code is Code.MINIMUM else np.maximum
    return _Estimate(extreme(left.value, right.value), np.maximum(left.size, right.size), roundings)
