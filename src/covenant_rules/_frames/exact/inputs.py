"""The values of the symbols of a formula, as columns of whole numbers with a row for each unit.

A symbol `x` may have further columns, which are named by a suffix:

- `LOW_END_SUFFIX` and `HIGH_END_SUFFIX`: the least and the most that it can be while it is missing.
- `UNBOUNDED_SUFFIX`, behind one of those: 1 in a row that has no such end.
- `DENOMINATOR_SUFFIX`: a further denominator for each row. A mean is kept as its sum in `x`, and its count here.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from fractions import Fraction
from math import ceil, floor, lcm
from typing import Any

import numpy as np
import polars as pl
from attrs import evolve, frozen

from covenant_rules._engine.formula.ends import HIGH_END_SUFFIX, LOW_END_SUFFIX, UNBOUNDED_SUFFIX
from covenant_rules._engine.formula.interval import Interval
from covenant_rules._engine.formula.lowering import DENOMINATOR_SUFFIX, Shape
from covenant_rules._engine.formula.program import UnsupportedFormulaError
from covenant_rules._engine.formula.quantity import ANY, Quantity
from covenant_rules._engine.formula.tree import Symbol
from covenant_rules._frames.exact.arrays import Ints, Mask
from covenant_rules._frames.exact.integers import MAX_NUMERATOR, integer_array, integer_list, is_hex


@frozen(eq=False)
class Inputs:
    """The values of symbols in some rows.

    Attributes:
        table: whole numbers by symbol, null where one is missing. Two more columns may tell between which
            ends it lies then; else its quantity does. Another may have a denominator for each row.
        scales: the denominators of the columns.
        constants: numbers that are the same in all rows.
    """

    table: pl.DataFrame
    scales: Mapping[str, int]
    constants: Mapping[str, Fraction]

    def gaps(self, symbols: Iterable[Symbol]) -> list[str]:
        """Return the names of those *symbols* that are missing in some row."""
        names = [symbol.name for symbol in symbols if symbol.name not in self.constants]
        return [name for name in names if self.table[name].null_count()]

    def names_with_ends(self) -> frozenset[str]:
        """Return the symbols that have columns for their ends, as the aggregates of a bloc do."""
        low_ends = (name for name in self.table.columns if name.endswith(LOW_END_SUFFIX))
        return frozenset(name.removesuffix(LOW_END_SUFFIX) for name in low_ends)

    def lowest(self, symbol: Symbol) -> int:
        """Return the numerator of the lowest allowed value of *symbol*, or 0 if it has no such limit."""
        return ceil((symbol.quantity.low or 0) * self.scales[symbol.name])

    def filter(self, kept: Mask) -> Inputs:
        """Return the inputs of some rows."""
        return self if kept.all() else evolve(self, table=self.table.filter(kept))

    def take(self, rows: Ints) -> Inputs:
        """Return the inputs of the *rows* with these numbers."""
        if len(rows) == 1:  # a slice is far quicker
            return evolve(self, table=self.table.slice(int(rows[0]), 1))
        return evolve(self, table=self.table[rows])

    def with_ends(self, symbols: Iterable[Symbol]) -> Inputs:
        """Return a copy with columns for the two ends of each of *symbols*.

        A known value is both of its ends. A missing one keeps the ends that it has, or else gets the limits of its
        quantity. A rate from 0 to 100 with the rows 92 and null has the low ends 92, 0 and the high ends 92, 100.

        Raises:
            UnsupportedFormulaError: a limit needs more than 128 bits.
        """
        present = set(self.table.columns)
        columns = {}
        scales = dict(self.scales)
        constants = dict(self.constants)
        for symbol in symbols:
            name = symbol.name
            limits = {LOW_END_SUFFIX: symbol.quantity.low, HIGH_END_SUFFIX: symbol.quantity.high}
            finite_limits = [limit for limit in limits.values() if limit is not None]
            # A table of points alone lacks whole columns of figures, whose ends are then the same in all rows.
            is_empty = self.table[name].null_count() == len(self.table)
            has_own_ends = name + LOW_END_SUFFIX in present
            if is_empty and not has_own_ends and len(finite_limits) == len(limits):
                constants[name + LOW_END_SUFFIX], constants[name + HIGH_END_SUFFIX] = finite_limits
                continue
            scale = lcm(scales[name], *(limit.denominator for limit in finite_limits))
            for side, limit in limits.items():
                end_name = name + side
                # Start from the end's own column if it has one, as the mean of a bloc does, and else from the value.
                end = pl.col(end_name if end_name in present else name)
                if limit is None:
                    # No number can say "no limit", so a further column flags those rows.
                    columns[end_name + UNBOUNDED_SUFFIX] = end.is_null().cast(pl.Int64)
                    scales[end_name + UNBOUNDED_SUFFIX] = 1
                    # Any value may stand in an unbounded end: take the other limit, or else 0.
                    filler = int(finite_limits[0] * scale) if finite_limits else 0
                else:
                    filler = int(limit * scale)
                if is_hex(self.table[name]):  # a wide mean, which has all its bounded ends
                    columns[end_name] = end.fill_null(hex(0))
                    scales[end_name] = scales[name]
                else:
                    columns[end_name] = _rescaled_and_filled(end, scale // scales[name], filler)
                    scales[end_name] = scale
                # The ends of a mean are sums too, and are divided by the same count.
                if name + DENOMINATOR_SUFFIX in present:
                    columns[end_name + DENOMINATOR_SUFFIX] = pl.col(name + DENOMINATOR_SUFFIX)
        return Inputs(self.table.with_columns_seq(**columns), scales, constants)

    def arrays(self, names: Iterable[str]) -> dict[str, Ints]:
        """Return columns as arrays: of at most 64 bits, or of Python's integers where those are too few."""
        arrays = {}
        for name in names:
            column = self.table[name]
            # Hundreds of switches and points would take eight times the memory in 64 bits.
            is_narrow = column.dtype in (pl.Int8, pl.Int16)
            arrays[name] = column.to_numpy() if is_narrow else integer_array(column)
        return arrays

    def shapes(self, symbols: Iterable[Symbol]) -> dict[str, Shape | Fraction]:
        """Return the bounds and the scale of each column of *symbols*, or its value if all rows have the same.

        A program is made for such bounds, from which it knows how many bits each of its operations needs.
        """
        shapes: dict[str, Shape | Fraction] = {}
        columns = set(self.table.columns)
        for symbol in symbols:
            name, quantity = symbol.name, symbol.quantity
            count_name = name + DENOMINATOR_SUFFIX
            if name in self.constants:
                shapes[name] = self.constants[name]
            elif count_name not in columns:
                shapes[name] = shape(quantity, self.scales[name], self.table[name])
            else:  # a mean, which is kept as a sum and a count
                shapes[name] = _shape_of_sums(quantity, self.scales[name], self.table[name])
                shapes[count_name] = shape(ANY.within(1, None), 1, self.table[count_name])
        return shapes

    def used_shapes(
        self, shapes: Mapping[str, Shape | Fraction]
    ) -> dict[str, Shape | Fraction] | None:
        """Return *shapes* narrowed to the sign and the bytes that their columns use; None if a column exceeds its own.

        A count that is declared from 0 to 100,000, but lies between 5 and 40, gets the bounds 1 and 127. A program
        then needs no test for a zero divisor, and computes in narrower types.
        """
        used = dict(shapes)
        for name, declared in shapes.items():
            if isinstance(declared, Shape):
                column = integer_array(self.table[name])
                least, most = int(column.min()), int(column.max())
                low, high = declared.numerator_bounds
                if least < low or most > high:
                    return None
                if least >= 0:
                    low = max(low, min(least, 1))
                bits = 8 * (most.bit_length() // 8) + 7  # whole bytes, less the sign
                used[name] = evolve(declared, numerator_bounds=(low, min(high, 2**bits - 1)))
        return used

    def ranges(self, symbol: Symbol) -> list[Interval]:
        """Return the range of *symbol* in each row, which is a single point where its value is known."""
        name, row_count = symbol.name, len(self.table)
        if name in self.constants:
            return [Interval.point(self.constants[name])] * row_count
        # An aggregate of the bloc has columns for its two ends. For a figure, its value is both.
        has_ends = name + LOW_END_SUFFIX in self.table.columns
        lows = integer_list(self.table[name + LOW_END_SUFFIX if has_ends else name])
        highs = integer_list(self.table[name + HIGH_END_SUFFIX if has_ends else name])
        count_name = name + DENOMINATOR_SUFFIX
        has_counts = count_name in self.table.columns
        counts = integer_list(self.table[count_name]) if has_counts else [1] * row_count
        ranges = []
        for low, high, count in zip(lows, highs, counts, strict=True):
            scale = self.scales[name] * count
            ends = (None if end is None else Fraction(end, scale) for end in (low, high))
            # A missing figure may be anything that its measure allows. In a column of ends, null means no limit.
            is_unknown = low is None and not has_ends
            ranges.append(symbol.quantity.range if is_unknown else Interval(*ends))
        return ranges


def shape(quantity: Quantity, scale: int, column: pl.Series | None = None) -> Shape:
    """Return the bounds of a column's numerators: the limits of *quantity*, or where it has none, from *column*.

    A bound from the column is the next power of two, so that other rows hardly ever need another program.

    >>> shape(ANY.within(0, None), 1, pl.Series([3, 700])).numerator_bounds
    (0, 1024)
    """
    # The types of the results that decide ranks are chosen without a column, so that bound must hold for any.
    most = MAX_NUMERATOR
    if column is not None and len(column) and None in (quantity.low, quantity.high):
        # Hexadecimal texts do not sort like their numbers.
        extremes: list[Any] = (
            integer_list(column.unique()) if is_hex(column) else [column.min(), column.max()]
        )
        largest = max(abs(number or 0) for number in extremes)
        most = 2 ** largest.bit_length()
    low = -most if quantity.low is None else ceil(quantity.low * scale)
    high = most if quantity.high is None else floor(quantity.high * scale)
    return Shape((min(low, high), max(low, high)), scale)


def covering(first: Shape | Fraction, second: Shape | Fraction) -> Shape | Fraction:
    """Return the shape whose bounds hold those of two shapes of one column; a constant stays as it is."""
    if isinstance(first, Shape) and isinstance(second, Shape):
        bounds = (*first.numerator_bounds, *second.numerator_bounds)
        return evolve(first, numerator_bounds=(min(bounds), max(bounds)))
    return first


def _shape_of_sums(mean: Quantity, scale: int, sums: pl.Series) -> Shape:
    """Return the bounds of the *sums* from which a *mean* is computed, with the `limits` of that mean.

    A mean of rates stays within 0 to 100, but their sum does not, so its bounds come from the column.
    """
    lowest, highest = shape(ANY, scale, sums).numerator_bounds
    if mean.low is not None and mean.low >= 0:  # no figure is negative, so no sum is
        lowest = 0
    return Shape((lowest, highest), scale, limits=mean.range)


def _rescaled_and_filled(numerators: pl.Expr, factor: int, filler: int) -> pl.Expr:
    """Return *numerators* times *factor*, with *filler* in place of nulls; in 128 bits if 64 might be too few."""
    if abs(filler) > MAX_NUMERATOR:
        raise UnsupportedFormulaError
    may_overflow = factor != 1 or abs(filler) > np.iinfo(np.int64).max
    if may_overflow:
        return (numerators.cast(pl.Int128) * factor).fill_null(filler)
    return numerators.fill_null(filler)
