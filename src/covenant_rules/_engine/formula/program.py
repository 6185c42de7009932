"""A program: formulas as operations on whole numbers, each with bounds that are proved of its values.

An operation is known by its number, so the arguments and results here are numbers of operations, not values.
Equal operations are one operation, and an operation with only one possible value is a constant. Conditions are 1 or 0.

A program for columns may also have operations *in floats*. They are the *estimates* of costly fractions, from which
most rows can be rounded or compared; `_frames/exact/estimates.py` bounds their errors.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from enum import IntEnum, auto
from typing import NamedTuple

from attrs import frozen

Bounds = tuple[int, int]  # the least and the greatest value
WIDE = 2**63  # the least size that 64 bits cannot hold


class UnsupportedFormulaError(Exception):
    """Formulas cannot be run as a program: there are numbers or functions that it does not know."""


class Code(IntEnum):
    """What an operation computes from its arguments."""

    INPUT = auto()  # [name of the column]
    CONSTANT = auto()  # [value]
    ADD = auto()
    SUBTRACT = auto()
    MULTIPLY = auto()
    DIVIDE = auto()  # rounded down; the divisor is above zero
    MINIMUM = auto()
    MAXIMUM = auto()
    AT_LEAST = auto()
    SELECT = auto()  # condition, then, otherwise
    # Only in floats:
    QUOTIENT = auto()  # of integers: a factor's numerator and denominator, a top, and any divisors
    INVERSE = auto()


_NEUTRAL = {Code.ADD: 0, Code.SUBTRACT: 0, Code.MULTIPLY: 1, Code.DIVIDE: 1}
_COMMUTATIVE = frozenset({Code.ADD, Code.MULTIPLY})
_EXTREMES = frozenset({Code.MINIMUM, Code.MAXIMUM})


class Operation(NamedTuple):
    """One operation; *args* are the numbers of earlier operations, *data* the name of a column or a constant."""

    code: Code
    args: tuple[int, ...] = ()
    data: str | int = 0
    in_floats: bool = False


@frozen(eq=False)
class Program:
    """Operations by their numbers, in working order.

    Attributes:
        bounds: those of every operation on whole numbers.
        results: for each result the operations of its numerator and of its denominator.
        inputs: the operations of all columns; the bounds rely on those that no result needs too.
        required: conditions without which a row has no result here.
        needs_fractions: whether the formulas hold a root or a logarithm, which integers cannot compute.
        estimates: for a costly division the estimate of its quotient, and for a comparison that of its difference.
    """

    operations: Mapping[int, Operation]
    bounds: Mapping[int, Bounds]
    results: Mapping[str, tuple[int, int]]
    inputs: Mapping[str, int]
    required: tuple[int, ...]
    needs_fractions: bool
    estimates: Mapping[int, int]


def bounds_of(code: Code, ends: Sequence[Bounds]) -> Bounds:
    """Return the bounds of an operation from those of its arguments."""
    # Only SELECT has three arguments, and its first, the condition, does not count.
    low, high = ends[-2]
    other_low, other_high = ends[-1]
    match code:
        case Code.MULTIPLY:
            corners = (low * other_low, low * other_high, high * other_low, high * other_high)
        case Code.ADD:
            return low + other_low, high + other_high
        case Code.SUBTRACT:
            return low - other_high, high - other_low
        case Code.AT_LEAST:
            return int(low >= other_high), int(high >= other_low)
        case Code.SELECT:
            return min(low, other_low), max(high, other_high)
        case Code.MINIMUM:
            return min(low, other_low), min(high, other_high)
        case Code.MAXIMUM:
            return max(low, other_low), max(high, other_high)
        case _:  # DIVIDE
            corners = (low // other_low, low // other_high, high // other_low, high // other_high)
    return min(corners), max(corners)


class Builder:
    """Collects the operations of a program; every method returns the number of an operation."""

    def __init__(self) -> None:
        self.bounds: dict[int, Bounds] = {}
        self._estimates: dict[int, int] = {}
        self._operations: list[Operation] = []
        self._numbers: dict[Operation, int] = {}
        self._constants: dict[int, int] = {}

    def _operation(self, operation: Operation, low: int, high: int) -> int:
        number = self._numbers.setdefault(operation, len(self._operations))
        if number == len(self._operations):
            self._operations.append(operation)
            self.bounds[number] = low, high
        return number

    def input(self, name: str, low: int, high: int) -> int:
        """Return the operation that takes a column."""
        if low == high:
            return self.constant(low)
        return self._operation(Operation(Code.INPUT, data=name), low, high)

    def constant(self, value: int) -> int:
        """Return the operation of a constant."""
        if value not in self._constants:
            self._constants[value] = self._operation(
                Operation(Code.CONSTANT, data=value), value, value
            )
        return self._constants[value]

    def value(self, number: int) -> int | None:
        """Return the value of an operation that has only one."""
        low, high = self.bounds[number]
        return low if low == high else None

    def narrow(self, number: int, low: int, high: int) -> None:
        """Note narrower bounds of an operation, proved in another way."""
        least, most = self.bounds[number]
        if max(least, low) <= min(most, high):  # else the proofs are of a row that cannot be
            self.bounds[number] = max(least, low), min(most, high)

    def apply(self, code: Code, *args: int) -> int:
        """Return the operation that computes *code*, or an argument or a constant that is proved to be the same."""
        if code in _COMMUTATIVE and self.value(args[0]) is not None:
            args = args[::-1]  # a constant stands second
        if code in _NEUTRAL and self.value(args[1]) == _NEUTRAL[code]:
            return args[0]  # plus 0, or times 1
        ends = [self.bounds[arg] for arg in args]
        if code is Code.SELECT and (selected := self._known_selection(*args)) is not None:
            return selected
        if code in _EXTREMES and (extreme := self._known_extreme(code, *args)) is not None:
            return extreme
        low, high = bounds_of(code, ends)
        if low == high:
            return self.constant(low)
        return self._operation(self._shortened(Operation(code, args)), low, high)

    def is_wide(self, number: int) -> bool:
        """Say whether an operation may need more than 64 bits."""
        low, high = self.bounds[number]
        return high >= WIDE or low <= -WIDE

    def in_floats(self, code: Code, *args: int) -> int:
        """Return the operation that estimates *code*."""
        return self._operation(Operation(code, args, in_floats=True), 0, 0)

    def decision(self, code: Code, left: int, right: int, estimate: int) -> int:
        """Return a division or a comparison, and note the *estimate* that decides most of its rows."""
        first_new = len(self._operations)
        number = self.apply(code, left, right)
        # It may have become a constant, or an operation that is run before the estimate.
        if number >= first_new and self.value(number) is None:
            self._estimates[number] = estimate
        return number

    def _known_selection(self, condition: int, then: int, otherwise: int) -> int | None:
        """Return the argument that `then if condition else otherwise` always equals, or None."""
        if then == otherwise:
            return then
        is_one_or_zero = self.bounds[then] == (1, 1) and self.bounds[otherwise] == (0, 0)
        return condition if is_one_or_zero else None

    def _known_extreme(self, code: Code, first: int, second: int) -> int | None:
        """Return which of two operations is always their minimum or maximum; None if their bounds overlap."""
        first_low, first_high = self.bounds[first]
        second_low, second_high = self.bounds[second]
        if first_high <= second_low:
            return first if code is Code.MINIMUM else second
        if second_high <= first_low:
            return second if code is Code.MINIMUM else first
        return None

    def _shortened(self, operation: Operation) -> Operation:
        """Return `x × 6` for `(x × 2) × 3`, so that the inner operation may not be needed; else *operation* itself."""
        inner = self._operations[operation.args[0]]
        if operation.code is Code.MULTIPLY and inner.code is Code.MULTIPLY:
            first = self.value(inner.args[1])
            second = self.value(operation.args[1])
            if first is not None and second is not None:
                return Operation(Code.MULTIPLY, (inner.args[0], self.constant(first * second)))
        return operation

    def negated(self, condition: int) -> int:
        """Return the operation that is 1 where *condition* is 0, and the reverse."""
        operation = self._operations[condition]
        is_exact_comparison = operation.code is Code.AT_LEAST and condition not in self._estimates
        if is_exact_comparison and self.value(condition) is None:
            # Among whole numbers, `not x >= 5` is `4 >= x`, which is one operation instead of two.
            left, right = operation.args
            if (limit := self.value(right)) is not None:
                return self.apply(Code.AT_LEAST, self.constant(limit - 1), left)
            if (limit := self.value(left)) is not None:
                return self.apply(Code.AT_LEAST, right, self.constant(limit + 1))
        return self.apply(Code.SUBTRACT, self.constant(1), condition)

    def program(
        self,
        results: Mapping[str, tuple[int, int]],
        inputs: Mapping[str, int],
        required: tuple[int, ...],
        *,
        needs_fractions: bool,
    ) -> Program:
        """Return the program of *results*, without the operations that none of them needs.

        The *required* operations stay too: they are conditions without which a row has no result.
        """
        needed = {*required, *(number for pair in results.values() for number in pair)}
        operations = dict(enumerate(self._operations))
        for number in reversed(operations):  # arguments were built before what uses them
            if number in needed:
                needed.update(operations[number].args)
                if number in self._estimates:
                    needed.add(self._estimates[number])
        operations = {
            number: operation for number, operation in operations.items() if number in needed
        }
        return Program(
            operations, self.bounds, results, inputs, required, needs_fractions, self._estimates
        )
