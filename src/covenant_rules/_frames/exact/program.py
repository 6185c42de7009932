"""A program run over columns by numpy.

Exact arithmetic is fast only in machine integers, so the aim is to stay within 64 bits wherever the numbers allow.

The operations are numbered, and each has proved bounds. A result is two of them: its numerator and its denominator.
The *size* of an operation is the largest absolute value that its bounds allow.

An operation is computed in 8 to 64 bits. A wide one takes Python's integers for just the rows that need more.
A *decision* is a rounding or a comparison that has an estimate in floats. The operations that lead only to decisions
are *deferred*: they are computed just for the rows next to an edge. A row is *undecided* if the program cannot give its
results.
"""

from __future__ import annotations

import operator
from collections.abc import Callable, Mapping, Sequence
from math import ceil
from typing import Any

import numpy as np
from attrs import frozen

from covenant_rules._engine.formula.program import WIDE, Code, Operation, Program
from covenant_rules._frames.exact.arrays import Ints, Mask, narrowed
from covenant_rules._frames.exact.estimates import decide, estimate
from covenant_rules._frames.exact.wide_rows import (
    Column,
    Numbers,
    PartlyWide,
    concatenated,
    partly_wide,
    rows_of,
)

BLOCK = 2**16  # rows; with fewer, threads mostly wait for each other between operations
WIDE_BLOCK_BITS = 2**22  # of one column of Python's integers, which take far more memory
FEW_ROWS = 100  # for which Python's integers are sooner than finding the wide rows; measured
SURELY_NARROW = WIDE - 2**16  # a float of that size errs by less than 2**13 after one operation
_KINDS = ((np.int8, 2**7), (np.int16, 2**15), (np.int32, 2**31), (np.int64, WIDE))
_GROWING = frozenset({Code.ADD, Code.SUBTRACT, Code.MULTIPLY})


def _selected(condition: Ints, then: Ints, other: Ints) -> Ints:
    if object in (then.dtype, other.dtype):
        return np.where(condition, then, other)
    # `np.where` branches on every row. A difference that overflows wraps back in the sum.
    selected: Ints = condition * (then - other)
    selected += other
    return selected


_FUNCTIONS: Mapping[Code, Callable[..., Any]] = {
    Code.ADD: operator.add,
    Code.SUBTRACT: operator.sub,
    Code.MULTIPLY: operator.mul,
    Code.DIVIDE: operator.floordiv,
    Code.MINIMUM: lambda a, b: np.minimum(*_of_one_length(a, b)),
    Code.MAXIMUM: lambda a, b: np.maximum(*_of_one_length(a, b)),
    Code.AT_LEAST: lambda a, b: (a >= b).view(np.int8),
    Code.SELECT: _selected,
}


@frozen
class _Job:
    """An operation that is done for all rows.

    Attributes:
        deferred: the operations that a decision needs for its close rows, in working order and ending with itself.
        arguments: the other jobs, inputs and constants that it reads, itself or through those.
        last_read: the values that no later job reads.
    """

    number: int
    operation: Operation
    deferred: Sequence[int]
    arguments: frozenset[int]
    last_read: frozenset[int]


class ColumnProgram:
    """A program with the order and the types in which numpy runs it."""

    def __init__(self, program: Program) -> None:
        self.program = program
        results = {number for pair in program.results.values() for number in pair}
        self._sizes = {n: max(-low, high) for n, (low, high) in program.bounds.items()}
        # The operations of results that vary; a constant one is read from its bounds.
        self._outputs = [n for n in results if program.bounds[n][0] != program.bounds[n][1]]
        self._constants: dict[int, Column] = {
            number: np.array([operation.data], _kind(self._sizes[number]))
            for number, operation in program.operations.items()
            if operation.code is Code.CONSTANT
        }
        # The type in which each operation is done must hold its arguments too.
        self._kinds = {
            number: _kind(max(self._sizes[own] for own in (number, *operation.args)))
            for number, operation in program.operations.items()
        }
        self._jobs = self._schedule()
        widest = max(
            (self._sizes[n] for n in (*self._outputs, *program.inputs.values())), default=0
        )
        self._block_rows = BLOCK
        if widest >= WIDE:
            self._block_rows = min(BLOCK, ceil(WIDE_BLOCK_BITS / widest.bit_length()))

    def run(
        self, columns: Mapping[str, Ints], rows: int, *, are_within_bounds: bool = False
    ) -> tuple[dict[str, Numbers], Mask]:
        """Return each result as numerators and denominators, and the rows for which the program has no answer.

        The rows are computed in blocks, and then put together.
        """
        is_outside = np.zeros(rows, bool)
        if rows and not are_within_bounds:
            columns, is_outside = self._within_bounds(columns, rows)
        blocks = []
        size = self._block_rows
        for start in range(0, max(rows, 1), size):  # no rows are one empty block
            block = {name: column[start : start + size] for name, column in columns.items()}
            blocks.append(self._run_block(block, min(size, rows - start)))
        outputs: dict[int, Column | int] = {
            number: concatenated([values[number] for values, _ in blocks])
            for number in self._outputs
        }
        results = {}
        for name, pair in self.program.results.items():
            # An operation that is no output is a constant, which equals its lower bound.
            numerator, denominator = (outputs.get(n, self.program.bounds[n][0]) for n in pair)
            # Callers expect a numerator for each row, while one denominator may serve all.
            if isinstance(numerator, int):
                numerator = np.broadcast_to(narrowed(np.array(numerator, object)), rows)
            results[name] = (numerator, denominator)
        return results, is_outside | np.concatenate([undecided for _, undecided in blocks])

    def _within_bounds(
        self, columns: Mapping[str, Ints], rows: int
    ) -> tuple[dict[str, Ints], Mask]:
        """Return *columns* with a harmless input wherever the proved bounds do not hold, and those rows."""
        within = dict(columns)
        is_outside = np.zeros(rows, bool)
        for name, number in self.program.inputs.items():
            low, high = self.program.bounds[number]
            column = columns[name]
            if column.min() < low or column.max() > high:
                outside = (column < low) | (column > high)
                is_outside |= outside
                within[name] = np.where(outside, np.array(low, object), column)
        return within, is_outside

    def _run_block(self, columns: Mapping[str, Ints], rows: int) -> tuple[dict[int, Column], Mask]:
        """Return the values of the output operations for one block of rows, and its undecided rows."""
        values: dict[int, Any] = dict(self._constants)  # columns, and estimates
        undecided = np.zeros(rows, bool)
        # Load the inputs, each in the narrowest type that its bounds allow.
        for name, number in self.program.inputs.items():
            column = columns[name]
            if self._sizes[number] < WIDE:
                column = column.astype(_kind(self._sizes[number]), copy=False)
            elif column.dtype != object:
                column = column.astype(np.int64, copy=False)
            values[number] = partly_wide(column) if column.dtype == object else column
        for job in self._jobs:
            if job.operation.in_floats:
                args = [values[arg] for arg in job.operation.args]
                values[job.number] = estimate(job.operation.code, args, rows)
            elif job.deferred:
                values[job.number] = self._decided(job, values, rows)
            else:
                values[job.number] = _computed(job.operation, self._kinds[job.number], values)
            for number in job.last_read:  # free what no later operation reads
                del values[number]
        for number in self.program.required:  # conditions without which a row has no result
            undecided |= np.asarray(values[number]) == 0
        return {number: _broadcast(values[number], rows) for number in self._outputs}, undecided

    def _decided(self, job: _Job, values: Mapping[int, Any], rows: int) -> Column:
        """Return the values of a decision: by its estimate, and exactly for the rows that are too close to the edge."""
        result, is_close = decide(job.operation.code, values[self.program.estimates[job.number]])
        if not is_close.any():
            return result
        close_rows = np.flatnonzero(is_close)
        close = {}
        for number in job.arguments:
            is_constant = len(values[number]) < rows
            close[number] = values[number] if is_constant else values[number][close_rows]
        for number in job.deferred:
            close[number] = _computed(self.program.operations[number], self._kinds[number], close)
        exact = narrowed(np.asarray(close[job.number]))
        if exact.dtype == object:  # a quotient beyond 64 bits
            return PartlyWide(np.where(is_close, 1, result), is_close, exact)
        result[close_rows] = exact
        return result

    def _schedule(self) -> list[_Job]:
        """Return a job for each operation that is not deferred, in working order.

        Each job also lists the values that can be freed after it. For that the operations are walked backwards, so that
        the first one seen to read a value is the last that needs it.
        """
        operations = self.program.operations
        all_deferred = self._deferred_operations()
        read_later = {*self._outputs, *self.program.required}
        jobs = []
        for number, operation in reversed([*operations.items()]):
            if number in all_deferred or not operation.args:  # inputs and constants have none
                continue
            # Follow the arguments back through deferred operations, until computed ones are reached.
            deferred = {number} if number in self.program.estimates else set()
            arguments = set()
            waiting = list(operation.args)
            while waiting:
                earlier = waiting.pop()
                if earlier not in all_deferred:
                    arguments.add(earlier)
                elif earlier not in deferred:
                    deferred.add(earlier)
                    waiting += operations[earlier].args
            freed = frozenset(arguments.union(self._read_in_all_rows(number)) - read_later)
            jobs.append(_Job(number, operation, sorted(deferred), frozenset(arguments), freed))
            read_later |= freed
        return jobs[::-1]

    def _deferred_operations(self) -> set[int]:
        """Return the operations that no row needs unless it is too close to the edge of a decision."""
        needed = {*self._outputs, *self.program.required}
        deferred = set()
        for number, operation in reversed([*self.program.operations.items()]):
            if number in needed:
                needed.update(self._read_in_all_rows(number))
            elif operation.args:
                deferred.add(number)
        return deferred

    def _read_in_all_rows(self, number: int) -> Sequence[int]:
        """Return the estimate of a decision, or the arguments of any other operation."""
        if number in self.program.estimates:
            return [self.program.estimates[number]]
        return self.program.operations[number].args


def _kind(size: int) -> type:
    """Return the narrowest type for numbers of a *size*; the narrower, the more rows are computed at once."""
    for kind, limit in _KINDS:
        if size < limit:
            return kind
    return object


def _broadcast(column: Column, rows: int) -> Column:
    return column if len(column) == rows else np.broadcast_to(column, rows)


def _computed(operation: Operation, kind: type, values: Mapping[int, Column]) -> Column:
    """Return the exact values of *operation* in the integer type *kind*; `object` is that of a wide operation."""
    args = [values[arg] for arg in operation.args]
    if operation.code is Code.SELECT:
        # Mostly all rows take one branch, as when no divisor is zero.
        condition, then, otherwise = args
        count = np.count_nonzero(condition)
        if count in (0, len(condition)):
            (rows,) = np.broadcast_shapes(*map(len, args))
            return _broadcast(then if count else otherwise, rows)
    if kind is object and not _suit_python(args):
        return _computed_wide(operation.code, [partly_wide(arg) for arg in args])
    result: Ints = _FUNCTIONS[operation.code](*[np.asarray(arg, kind) for arg in args])
    return result


def _suit_python(args: Sequence[Column]) -> bool:
    """Say whether all rows of a wide operation had better take Python's integers: they are few, or mostly wide."""
    rows = max(map(len, args))
    return rows <= FEW_ROWS or any(
        isinstance(arg, np.ndarray) and arg.dtype == object and len(arg) == rows for arg in args
    )


def _computed_wide(code: Code, args: Sequence[PartlyWide]) -> Column:
    """Return the values of a wide operation. Real figures are mostly far smaller than their limits.

    So all rows are first computed in 64 bits. Those with a wide argument, or whose result comes near 64 bits
    in floats, are then computed again with Python's integers.
    """
    function = _FUNCTIONS[code]
    narrow: Ints = function(*[arg.narrow for arg in args])
    is_wide = np.zeros(len(narrow), bool)
    for arg in args:
        is_wide |= arg.is_wide
    if code in _GROWING:
        estimate = function(args[0].narrow.astype(np.float64), args[1].narrow)
        is_wide |= np.abs(estimate) >= SURELY_NARROW
    if not is_wide.any():
        return narrow
    if 2 * np.count_nonzero(is_wide) > len(is_wide):  # too many to be worth keeping apart
        whole: Ints = function(*map(np.asarray, args))
        return whole
    wide = function(*[rows_of(arg, is_wide) for arg in args])
    # In the 64-bit array, 1 stands in for each wide row; it is harmless even as a divisor.
    return PartlyWide(np.where(is_wide, 1, narrow), is_wide, wide)


def _of_one_length(left: Ints, right: Ints) -> tuple[Ints, Ints]:
    """Return both columns, a constant repeated for each row: against a constant, numpy's extremes are slow."""
    if left.dtype in (np.int64, object):  # repeating would cost more than it saves
        return left, right
    if len(left) == 1:
        left = np.full(len(right), left[0], left.dtype)
    elif len(right) == 1:
        right = np.full(len(left), right[0], right.dtype)
    return left, right
