"""A program: formulas as steps of whole numbers, each with bounds that are proved of its values.

A step is known by its number, so the arguments and results here are numbers of steps, not values.
Equal steps are one step, and a step with only one possible value is a constant. Conditions are 1 or 0.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from enum import IntEnum, auto
from typing import NamedTuple

from attrs import frozen

Bounds = tuple[int, int]  # the least and the greatest value


class UnsupportedFormulaError(Exception):
    """Formulas cannot be run as a program: there are numbers or functions that it does not know."""


class Code(IntEnum):
    """What a step computes from its arguments."""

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


_NEUTRAL = {Code.ADD: 0, Code.SUBTRACT: 0, Code.MULTIPLY: 1, Code.DIVIDE: 1}
_COMMUTATIVE = frozenset({Code.ADD, Code.MULTIPLY})
_EXTREMES = frozenset({Code.MINIMUM, Code.MAXIMUM})


class Step(NamedTuple):
    """One step; *args* are the numbers of earlier steps, *data* the name of a column or a constant."""

    code: Code
    args: tuple[int, ...] = ()
    data: str | int = 0


@frozen(eq=False)
class Program:
    """Steps by their numbers, in working order.

    Attributes:
        bounds: those of every step.
        results: for each result the steps of its numerator and of its denominator.
        inputs: the steps of all columns; the bounds rely on those that no result needs too.
        required: conditions without which a row has no result here.
        needs_fractions: whether the formulas hold a root or a logarithm, which integers cannot compute.
    """

    steps: Mapping[int, Step]
    bounds: Mapping[int, Bounds]
    results: Mapping[str, tuple[int, int]]
    inputs: Mapping[str, int]
    required: tuple[int, ...]
    needs_fractions: bool


def bounds_of(code: Code, ends: Sequence[Bounds]) -> Bounds:
    """Return the bounds of a step from those of its arguments."""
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
    """Collects the steps of a program; every method returns the number of a step."""

    def __init__(self) -> None:
        self.bounds: dict[int, Bounds] = {}
        self._steps: list[Step] = []
        self._numbers: dict[Step, int] = {}
        self._constants: dict[int, int] = {}

    def _step(self, step: Step, low: int, high: int) -> int:
        number = self._numbers.setdefault(step, len(self._steps))
        if number == len(self._steps):
            self._steps.append(step)
            self.bounds[number] = low, high
        return number

    def input(self, name: str, low: int, high: int) -> int:
        """Return the step that takes a column."""
        if low == high:
            return self.constant(low)
        return self._step(Step(Code.INPUT, data=name), low, high)

    def constant(self, value: int) -> int:
        """Return the step of a constant."""
        if value not in self._constants:
            self._constants[value] = self._step(Step(Code.CONSTANT, data=value), value, value)
        return self._constants[value]

    def value(self, number: int) -> int | None:
        """Return the value of a step that has only one."""
        low, high = self.bounds[number]
        return low if low == high else None

    def narrow(self, number: int, low: int, high: int) -> None:
        """Note narrower bounds of a step, proved in another way."""
        least, most = self.bounds[number]
        if max(least, low) <= min(most, high):  # else the proofs are of a row that cannot be
            self.bounds[number] = max(least, low), min(most, high)

    def apply(self, code: Code, *args: int) -> int:
        """Return the step that computes *code*, or an argument or a constant that is proved to be the same."""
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
        return self._step(self._shortened(Step(code, args)), low, high)

    def _known_selection(self, condition: int, then: int, otherwise: int) -> int | None:
        """Return the argument that `then if condition else otherwise` always equals, or None."""
        if then == otherwise:
            return then
        is_one_or_zero = self.bounds[then] == (1, 1) and self.bounds[otherwise] == (0, 0)
        return condition if is_one_or_zero else None

    def _known_extreme(self, code: Code, first: int, second: int) -> int | None:
        """Return which of two steps is always their minimum or maximum; None if their bounds overlap."""
        first_low, first_high = self.bounds[first]
        second_low, second_high = self.bounds[second]
        if first_high <= second_low:
            return first if code is Code.MINIMUM else second
        if second_high <= first_low:
            return second if code is Code.MINIMUM else first
        return None

    def _shortened(self, step: Step) -> Step:
        """Return `x × 6` for `(x × 2) × 3`, so that the inner step may not be needed; else *step* itself."""
        inner = self._steps[step.args[0]]
        if step.code is Code.MULTIPLY and inner.code is Code.MULTIPLY:
            first = self.value(inner.args[1])
            second = self.value(step.args[1])
            if first is not None and second is not None:
                return Step(Code.MULTIPLY, (inner.args[0], self.constant(first * second)))
        return step

    def negated(self, condition: int) -> int:
        """Return the step that is 1 where *condition* is 0, and the reverse."""
        step = self._steps[condition]
        if step.code is Code.AT_LEAST and self.value(condition) is None:
            # Among whole numbers, `not x >= 5` is `4 >= x`, which is one step instead of two.
            left, right = step.args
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
        """Return the program of *results*, without the steps that none of them needs.

        The *required* steps stay too: they are conditions without which a row has no result.
        """
        needed = {*required, *(number for pair in results.values() for number in pair)}
        steps = dict(enumerate(self._steps))
        for number in reversed(steps):  # arguments were built before what uses them
            if number in needed:
                needed.update(steps[number].args)
        steps = {number: step for number, step in steps.items() if number in needed}
        return Program(steps, self.bounds, results, inputs, required, needs_fractions)
