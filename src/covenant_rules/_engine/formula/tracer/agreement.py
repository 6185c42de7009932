"""Compares a rule's function, run on sample numbers, with the formula that tracing it on symbols gave.

Samples prove nothing, but they reveal what no symbol can notice, such as a test by `is`.
A table that a covenant has yet to give is only a name in the formula, so a sample table takes its place.
"""

from __future__ import annotations

import math
import re
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from datetime import date
from decimal import Decimal
from fractions import Fraction
from functools import cache, partial
from itertools import pairwise
from random import Random
from types import CodeType

from attrs import evolve, frozen

from covenant_rules._common.diagnostics import CovenantError, FormulaError
from covenant_rules._common.semantics import REAL_VALUES, undone
from covenant_rules._engine.formula.interval import Interval
from covenant_rules._engine.formula.quantity import UNITS_IN_WORDS, Quantity, Unit
from covenant_rules._engine.formula.table import EVERYTHING, Band, Row, Table
from covenant_rules._engine.formula.tracer.paths import OUTSIDE_A_TRACE, Path
from covenant_rules._engine.formula.tree import (
    Apply,
    Calculation,
    Constant,
    Node,
    Op,
    Symbol,
    arrange,
    rewrite,
    symbols,
)

FEW_SAMPLES = 4  # every rule meets them, so they are part of the time of loading
MANY_SAMPLES = 2000
_USUAL_NUMBERS = (0, 1, 2, 5, 10, 50, 100)
_YEARS = range(2000, 2100)
_LEAP_YEAR = 2028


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
        texts: the texts that the function can reach.
    """

    function: Callable[..., object]
    call: Callable[[Mapping[str, Fraction], Callable[[str], Table]], object]
    formula: Node
    quantities: Mapping[str, Quantity]
    texts: Collection[str]

    def disagreement(self, *, thorough: bool) -> Disagreement | None:
        """Return the first sample on which the function and the formula differ, or None.

        With *thorough* there are many samples, and an exception of the function counts as a difference.
        """
        samples = self._samples(thorough=thorough)
        return self._first_difference(samples, _sample_table, counts_errors=thorough)

    def differs_on(self, paths: Sequence[Path], least: int) -> bool:
        """Say whether the function and the formula differ on at *least* so many samples along *paths*.

        A covenant's table may tell any two values apart, so each of its columns is tried with many bands.
        """
        widths = _table_widths(self.formula).values()
        for column in range(max(widths, default=1)):
            table_of = cache(partial(_fine_table, self._limits(), column))
            samples = self._samples_on(paths, least)
            if self._first_difference(samples, table_of, counts_errors=False) is not None:
                return True
        return False

    def _first_difference(
        self,
        samples: Iterable[Mapping[str, Fraction]],
        table_of: Callable[[int], Table],
        *,
        counts_errors: bool,
    ) -> Disagreement | None:
        """Return the first of the *samples* on which the two differ; *table_of* gives a table of so many columns.

        Raises:
            FormulaError: the function has kept a symbol from its trace.
        """
        # A table that the covenant has yet to give is only a name. Both sides get the same sample in its place.
        tables = {name: table_of(width) for name, width in _table_widths(self.formula).items()}
        calculation = Calculation.of([rewrite(self.formula, lambda n: _with_table(n, tables))])

        def table(name: str) -> Table:
            return tables.get(name) or table_of(1)

        for values in samples:
            try:
                (expected,) = calculation(values)
            except ZeroDivisionError, CovenantError:
                continue  # a fault of the formula itself, which its proofs report
            result = self._result(values, table)
            if _differs(result, expected) or (counts_errors and isinstance(result, BaseException)):
                return Disagreement(values, result, expected)
        return None

    def run_samples(self) -> None:
        """Call the function on many samples, for what its arguments note about their use."""
        for values in self._samples(thorough=True):
            self._result(values, lambda _: _sample_table(1))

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
        limits = self._limits()
        candidates = _values_around if thorough else _values_among
        pools = {name: candidates(quantity, limits) for name, quantity in self.quantities.items()}
        generator = Random(0)  # noqa: S311  (no secret)
        for _ in range(MANY_SAMPLES if thorough else FEW_SAMPLES):
            yield {name: generator.choice(values) for name, values in pools.items()}
        # A rule may read the text of a day, as in `str(sent).startswith("2026-04")`, so days of the calendar follow.
        days = self._calendar_days() if thorough and not undone(REAL_VALUES) else {}
        if days:
            for _ in range(MANY_SAMPLES):
                yield {name: generator.choice(days.get(name) or pools[name]) for name in pools}

    def _samples_on(self, paths: Sequence[Path], least: int) -> Iterator[dict[str, Fraction]]:
        """Yield at *least* so many samples, and two for each of the *paths*, within the limits that hold on it."""
        limits = self._limits()
        figures = [Symbol(name, quantity) for name, quantity in self.quantities.items()]

        @cache
        def values_within(symbol: Symbol, allowed: Interval) -> Sequence[Fraction]:
            values = _values_around(symbol.quantity, sorted({*limits, *_ends(allowed)}))
            return list(filter(allowed.contains, values)) or values

        generator = Random(0)  # noqa: S311  (no secret)
        for path in paths:
            pools = {s.name: values_within(s, path.facts.range_of(s)) for s in figures}
            for _ in range(max(2, math.ceil(least / len(paths)))):
                yield {name: generator.choice(values) for name, values in pools.items()}

    def _limits(self) -> list[Fraction]:
        """Return the numbers that the rule mentions, and some round ones."""
        numbers = {node.value for node in arrange([self.formula]) if isinstance(node, Constant)}
        numbers.update(map(Fraction, (*_USUAL_NUMBERS, *_integers_in(self.function.__code__))))
        return sorted(numbers)

    def _calendar_days(self) -> dict[str, list[Fraction]]:
        """Return for each parameter that is a day the days of the years that the rule mentions, or of a leap year."""
        numbers = set(_integers_in((self.function.__code__, *self.texts)))
        years = sorted(numbers.intersection(_YEARS)) or [_LEAP_YEAR]
        days = [
            Fraction(day)
            for year in years
            for day in range(date(year, 1, 1).toordinal(), date(year + 1, 1, 1).toordinal())
        ]
        return {
            name: list(filter(quantity.range.contains, days))
            for name, quantity in self.quantities.items()
            if quantity.unit is Unit.DATE
        }


def agree_on_samples(first: Node, second: Node) -> bool:
    """Say whether two formulas have the same value on many samples, which are the same in every process.

    Half of the samples take only the numbers that the formulas mention. These are few, so figures often tie, and even
    a branch for `a == 3 and b == 5` is met.
    """
    difference = Apply(Op.SUBTRACT, (first, second))
    mentioned = {node.value for node in arrange([difference]) if isinstance(node, Constant)}
    limits = sorted(mentioned.union(map(Fraction, _USUAL_NUMBERS)))
    tables = {
        name: _fine_table(limits, 0, width) for name, width in _table_widths(difference).items()
    }
    calculation = Calculation.of([rewrite(difference, lambda node: _with_table(node, tables))])
    quantities = {symbol.name: symbol.quantity for symbol in symbols(difference)}
    around = {name: _values_around(quantity, limits) for name, quantity in quantities.items()}
    among = {
        name: _values_among(quantity, sorted(mentioned)) or around[name]
        for name, quantity in quantities.items()
    }
    generator = Random(0)  # noqa: S311  (no secret)
    for _ in range(MANY_SAMPLES // 2):
        for pools in (among, around):
            values = {name: generator.choice(pool) for name, pool in pools.items()}
            # A setting that divides may be drawn as 0, which no covenant can give it.
            with suppress(ZeroDivisionError, CovenantError):
                if any(calculation(values)):
                    return False
    return True


def _table_widths(formula: Node) -> dict[str, int]:
    """Return the number of columns of each table that the covenant has yet to give, by its name."""
    return {
        node.data: len(node.args)
        for node in arrange([formula])
        if isinstance(node, Apply) and node.op is Op.TABLE and isinstance(node.data, str)
    }


def _ends(allowed: Interval) -> list[Fraction]:
    return [end for end in (allowed.low, allowed.high) if end is not None]


def _values_among(quantity: Quantity, limits: list[Fraction]) -> Sequence[Fraction]:
    """Return the ends of *quantity* and the *limits* that it allows; only the ends of a date, level or yes/no."""
    allowed = quantity.range
    ends = _ends(allowed)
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

    They make good samples, since the function may test for one in a way that left no sign in the formula.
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


def _fine_table(limits: Sequence[Fraction], column: int, width: int) -> Table:
    """Return a table with other points for each of the *limits* in one *column*, and for each gap between them."""
    rows: list[Row] = []
    for limit in reversed(limits):
        for band in (Band(limit, None, with_low=False), Band(limit, limit)):
            bands = [EVERYTHING] * width
            bands[column % width] = band
            rows.append(Row(tuple(bands), Fraction(len(rows) + 1, 2 * len(limits))))
    return evolve(_sample_table(width), rows=tuple(rows), otherwise=Fraction(0))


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
