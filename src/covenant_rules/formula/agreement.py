"""Compares a rule's function, run on sample numbers, with the formula that tracing it on symbols gave.

Samples prove nothing, but they reveal what no symbol can notice, such as a test by `is`.
A table that a covenant has yet to give is only a name in the formula, so a sample table takes its place.
"""

from __future__ import annotations

import math
import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from decimal import Decimal
from fractions import Fraction
from itertools import pairwise
from random import Random
from types import CodeType

from attrs import frozen

from covenant_rules.formula.paths import OUTSIDE_A_TRACE
from covenant_rules.formula.quantity import UNITS_IN_WORDS, Quantity
from covenant_rules.formula.table import Band, Row, Table
from covenant_rules.formula.tree import Apply, Calculation, Constant, Node, Op, arrange, rewrite
from covenant_rules.text.diagnostics import CovenantError, FormulaError

FEW_SAMPLES = 4  # every rule meets them, so they are part of the time of loading
MANY_SAMPLES = 2000
_USUAL_NUMBERS = (0, 1, 2, 5, 10, 50, 100)


@frozen
class Disagreement:
    """Values for which a function and its formula differ; *by_function* may be an exception."""

    values: Mapping[str, Fraction]
    by_function: object
    by_formula: Fraction


@frozen
class Trial:
    """A function beside its formula.

    Attributes:
        call: runs the function on a value for each number, with one table for all its table settings.
        quantities: the values of each number.
    """

    function: Callable[..., object]
    call: Callable[[Mapping[str, Fraction], Callable[[str], Table]], object]
    formula: Node
    quantities: Mapping[str, Quantity]

    def disagreement(self, *, thorough: bool) -> Disagreement | None:
        """Return the first sample on which the function and the formula differ, or None.

        With *thorough* there are many samples, and an exception of the function counts as a difference.

        Raises:
            FormulaError: the function has kept a symbol from its trace.
        """
        # A table that the covenant has yet to give is only a name. Both sides get the same sample in its place.
        tables = {
            node.data: _sample_table(len(node.args))
            for node in arrange([self.formula])
            if isinstance(node, Apply) and node.op is Op.TABLE and isinstance(node.data, str)
        }
        calculation = Calculation.of([rewrite(self.formula, lambda n: _with_table(n, tables))])

        def table(name: str) -> Table:
            return tables.get(name) or _sample_table(1)

        for values in self._samples(thorough=thorough):
            try:
                (expected,) = calculation(values)
            except (ZeroDivisionError, CovenantError):
                continue  # a fault of the formula itself, which its proofs report
            result = self._result(values, table)
            if _differs(result, expected) or (thorough and isinstance(result, BaseException)):
                return Disagreement(values, result, expected)
        return None

    def _result(self, values: Mapping[str, Fraction], table: Callable[[str], Table]) -> object:
        """Return the function's result on *values*, or the exception that it raises.

        Raises:
            FormulaError: it uses a symbol that it kept from its trace, as in a global. That refuses the rule,
                whatever the sample.
        """
        try:
            return self.call(values, table)
        except (Exception, SystemExit) as error:
            if isinstance(error, FormulaError) and error.diagnostics[0].code == OUTSIDE_A_TRACE:
                raise
            return error

    def _samples(self, *, thorough: bool) -> Iterator[dict[str, Fraction]]:
        """Yield random values for the parameters, the same in every process.

        They are drawn from the numbers that the rule mentions and some round ones; *thorough* adds their neighbours.
        """
        numbers = {node.value for node in arrange([self.formula]) if isinstance(node, Constant)}
        numbers.update(map(Fraction, (*_USUAL_NUMBERS, *_integers_in(self.function.__code__))))
        limits = sorted(numbers)
        candidates = _values_around if thorough else _values_among
        pools = {name: candidates(quantity, limits) for name, quantity in self.quantities.items()}
        generator = Random(0)  # noqa: S311  (no secret)
        for _ in range(MANY_SAMPLES if thorough else FEW_SAMPLES):
            yield {name: generator.choice(values) for name, values in pools.items()}


def _values_among(quantity: Quantity, limits: list[Fraction]) -> Sequence[Fraction]:
    """Return the ends of *quantity* and the *limits* that it allows; only the ends of a date, level or yes/no."""
    allowed = quantity.range
    ends = [end for end in (allowed.low, allowed.high) if end is not None]
    if quantity.unit in UNITS_IN_WORDS:
        return ends or [Fraction(0)]
    return [*filter(allowed.contains, limits), *ends]


def _values_around(quantity: Quantity, limits: list[Fraction]) -> Sequence[Fraction]:
    """Return values of *quantity* at, beside and between the *limits*."""
    between = [(low + high) / 2 for low, high in pairwise(limits)]
    closed = quantity.within(quantity.range.low, quantity.range.high)
    return closed.probes([*limits, *between]) or _values_among(quantity, limits)


def _integers_in(constant: object) -> Iterator[int]:
    """Yield the integers among the constants of a code object, at any depth.

    They make good samples, since the function may test for one in a way that left no mark in the formula.
    """
    if isinstance(constant, CodeType):
        constant = constant.co_consts
    if isinstance(constant, tuple | frozenset):
        for inner in constant:
            yield from _integers_in(inner)
    elif isinstance(constant, int):
        yield constant
    elif isinstance(constant, str):  # a figure's text may be compared with it
        yield from map(int, re.findall(r"[0-9]{1,12}", constant))


def _sample_table(width: int) -> Table:
    """Return an arbitrary table: 2 points where every column is from 5 up, and otherwise 1."""
    columns = tuple(f"column_{number}" for number in range(width))
    return Table(columns, (Row((Band(low=Fraction(5)),) * width, Fraction(2)),), Fraction(1))


def _with_table(node: Node, tables: Mapping[str, Table]) -> Node:
    if isinstance(node, Apply) and node.op is Op.TABLE and isinstance(node.data, str):
        return Apply(node.op, node.args, tables[node.data])
    return node


def _differs(result: object, expected: Fraction) -> bool:
    """Say whether a function's *result* is another value than *expected*. An exception is left to the caller."""
    if isinstance(result, BaseException):
        return False
    if isinstance(result, float):
        # Exact division needs the rule's source file. Without it, `/` of two ints gives a float, as in plain Python.
        return not math.isclose(result, expected, abs_tol=1 / 10**9)
    if isinstance(result, int | Fraction | Decimal):
        return result != expected
    return True  # it is no number
