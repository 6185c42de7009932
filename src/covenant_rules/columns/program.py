"""A program: formulas as steps of whole numbers, each with bounds that are proved of its values.

Equal steps are one step, and a step with only one possible value is a constant. Conditions are 1 or 0.
"""

from __future__ import annotations

import operator
from collections.abc import Callable, Mapping
from enum import Enum, auto
from functools import cached_property
from itertools import product
from typing import Any

import numpy as np
from attrs import frozen

Ints = np.ndarray[Any, np.dtype[Any]]  # of int64, or of Python's integers where 64 bits are too few
Mask = np.ndarray[Any, np.dtype[np.bool_]]
Numbers = tuple[Ints, int | Ints]  # numerators over one denominator, or one for each row
Bounds = tuple[int, int]  # the least and the greatest value
BLOCK = 2**15  # rows whose steps stay in the cache of the processor


class BeyondError(Exception):
    """Columns cannot be run this way: there are numbers or functions that it does not know."""


class Code(Enum):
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


_STEPS: Mapping[Code, Callable[..., Any]] = {
    Code.ADD: operator.add,
    Code.SUBTRACT: operator.sub,
    Code.MULTIPLY: operator.mul,
    Code.DIVIDE: operator.floordiv,
    Code.MINIMUM: np.minimum,
    Code.MAXIMUM: np.maximum,
    Code.AT_LEAST: lambda a, b: (a >= b).astype(np.int32),
    # `np.where` branches on every row. A difference that overflows wraps back in the sum.
    Code.SELECT: lambda condition, then, other: other + (condition != 0) * (then - other),
}
_NEUTRAL = {Code.ADD: 0, Code.SUBTRACT: 0, Code.MULTIPLY: 1, Code.DIVIDE: 1}


@frozen
class Step:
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
        beyond: whether some step is a function that only the exact fold can compute.
    """

    steps: Mapping[int, Step]
    bounds: Mapping[int, Bounds]
    results: Mapping[str, tuple[int, int]]
    inputs: Mapping[str, int]
    required: tuple[int, ...]
    beyond: bool

    @property
    def outputs(self) -> tuple[int, ...]:
        """The steps that are columns of results; of the others the value is the same in all rows."""
        ends = dict.fromkeys(number for pair in self.results.values() for number in pair)
        return tuple(n for n in ends if self.bounds[n][0] != self.bounds[n][1])

    def run(self, columns: Mapping[str, Ints], rows: int) -> tuple[dict[int, Ints], Mask]:
        """Return the outputs, and which rows have no result here.

        A step is computed in 32 or 64 bits where its bounds allow it, else with Python's integers.
        """
        blocks = []
        for start in range(0, max(rows, 1), BLOCK):
            block = {name: column[start : start + BLOCK] for name, column in columns.items()}
            blocks.append(self._run_block(block, min(BLOCK, rows - start)))
        outputs = {n: _joined([found[n] for found, _ in blocks]) for n in self.outputs}
        return outputs, np.concatenate([doubtful for _, doubtful in blocks])

    def _run_block(self, columns: Mapping[str, Ints], rows: int) -> tuple[dict[int, Ints], Mask]:
        found: dict[int, Ints] = {}
        doubtful = np.zeros(rows, bool)
        for name, number in self.inputs.items():
            low, high = self.bounds[number]
            found[number] = columns[name]
            if rows and (columns[name].min() < low or columns[name].max() > high):
                outside = (columns[name] < low) | (columns[name] > high)
                doubtful |= outside
                found[number] = np.where(outside, np.array(low, object), columns[name])
        for number, step, kind, spent in self._schedule:
            if step.code is Code.CONSTANT:
                found[number] = np.array([step.data], kind)
            elif step.code is not Code.INPUT:
                args: list[Ints] = [found[arg].astype(kind, copy=False) for arg in step.args]
                found[number] = _STEPS[step.code](*args)
            for arg in spent:
                del found[arg]
        for number in self.required:
            doubtful |= found[number] == 0
        return {number: found[number] for number in self.outputs}, doubtful

    @cached_property
    def is_wide(self) -> bool:
        """Whether some step needs more than 64 bits."""
        return any(kind is object for _, _, kind, _ in self._schedule)

    @cached_property
    def _schedule(self) -> list[tuple[int, Step, type, set[int]]]:
        """Each step with the type that holds it, and the arguments that no later step needs."""
        needed = {*self.outputs, *self.required}
        schedule: list[tuple[int, Step, type, set[int]]] = []
        for number, step in reversed([*self.steps.items()]):
            size = max(abs(end) for own in (number, *step.args) for end in self.bounds[own])
            kind = np.int32 if size < 2**31 else np.int64 if size < 2**63 else object
            schedule.append((number, step, kind, set(step.args) - needed))
            needed.update(step.args)
        return schedule[::-1]

    def numbers(self, found: Mapping[int, Ints], rows: int) -> dict[str, Numbers]:
        """Return the results of a run, given its outputs."""
        ends = {number for pair in self.results.values() for number in pair}
        every = {number: found.get(number, self.bounds[number][0]) for number in ends}
        return {
            name: (np.broadcast_to(np.asarray(every[top]), rows), every[bottom])
            for name, (top, bottom) in self.results.items()
        }


def _joined(blocks: list[Ints]) -> Ints:
    """Return *blocks* as one column: of int64, unless a value needs more."""
    try:
        return np.concatenate(blocks, dtype=np.int64, casting="unsafe")
    except OverflowError:
        return np.concatenate(blocks)


class Builder:
    """Collects the steps of a program; every method returns the number of a step."""

    def __init__(self) -> None:
        self.bounds: dict[int, Bounds] = {}
        self._numbers: dict[Step, int] = {}

    def _step(self, step: Step, low: int, high: int) -> int:
        if low == high:
            step = Step(Code.CONSTANT, data=low)
        number = self._numbers.setdefault(step, len(self._numbers))
        self.bounds.setdefault(number, (low, high))
        return number

    def input(self, name: str, low: int, high: int) -> int:
        """Return the step that takes a column."""
        return self._step(Step(Code.INPUT, data=name), low, high)

    def constant(self, value: int) -> int:
        """Return the step of a constant."""
        return self._step(Step(Code.CONSTANT, data=value), value, value)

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
        """Return the step that computes *code*, or an argument that is proved to be the same."""
        if code in (Code.ADD, Code.MULTIPLY) and self.value(args[0]) is not None:
            args = args[::-1]
        if code in _NEUTRAL and self.value(args[1]) == _NEUTRAL[code]:
            return args[0]
        ends = [self.bounds[arg] for arg in args]
        if code is Code.SELECT and (ends[0][0] == ends[0][1] or args[1] == args[2]):
            return args[1] if ends[0][0] else args[2]
        if code in (Code.MINIMUM, Code.MAXIMUM):
            for smaller, greater in ((0, 1), (1, 0)):
                if ends[smaller][1] <= ends[greater][0]:
                    return args[smaller if code is Code.MINIMUM else greater]
        # Each step rises or falls with each argument alone, so its ends are at their ends.
        corners = _STEPS[code](*np.array([*product(*ends)], object).T)
        return self._step(Step(code, args), int(min(corners)), int(max(corners)))

    def program(
        self,
        results: Mapping[str, tuple[int, int]],
        inputs: Mapping[str, int],
        required: tuple[int, ...],
        *,
        beyond: bool,
    ) -> Program:
        """Return the program of *results*, without the steps that none of them needs."""
        needed = {*required, *(number for pair in results.values() for number in pair)}
        steps = {number: step for step, number in self._numbers.items()}
        for number in reversed(steps):  # arguments were built before what uses them
            if number in needed:
                needed.update(steps[number].args)
        steps = {number: step for number, step in steps.items() if number in needed}
        return Program(steps, self.bounds, results, inputs, required, beyond)
