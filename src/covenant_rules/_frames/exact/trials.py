"""Ranges found by trying every value of the missing figures, one pass over the columns for each.

The scoring of one unit does the same where a result both rises and falls with a figure that has few values.
A figure's *grain* is the step between these, such as 1/2. `Numbers` are numerators and their denominators.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import product
from math import prod

import numpy as np
import polars as pl
from attrs import evolve

from covenant_rules._engine.formula.direction import MOST_TRIED
from covenant_rules._engine.formula.ends import HIGH_END_SUFFIX, LOW_END_SUFFIX
from covenant_rules._engine.formula.tree import Symbol
from covenant_rules._frames.exact.arrays import Mask
from covenant_rules._frames.exact.inputs import Inputs
from covenant_rules._frames.exact.wide_rows import Numbers, is_less

Results = Mapping[str, Numbers]


def count_of_trials(missing: Sequence[Symbol], inputs: Inputs) -> int | None:
    """Return how many ways there are to fill the *missing* symbols; None if they are not all to be tried."""
    grids = [_grid(symbol) for symbol in missing]
    # Such as an aggregate of the bloc, whose range differs by row.
    has_own_ends = any(symbol.name + LOW_END_SUFFIX in inputs.table for symbol in missing)
    if has_own_ends or not all(grids):
        return None
    count = prod(grid.stop - grid.start for grid in grids)
    return count if count <= MOST_TRIED else None


def filled(missing: Sequence[Symbol], inputs: Inputs) -> Iterator[Inputs]:
    """Yield *inputs* once for each combination of values of the *missing* symbols, with that in all rows."""
    grains = {symbol.name: symbol.quantity.grain or 1 for symbol in missing}
    scales = {**inputs.scales, **{name: grain.denominator for name, grain in grains.items()}}
    # A value is a whole number of steps: 3 steps of 1/2 are the numerator 3 over the scale 2.
    for steps in product(*map(_grid, missing)):
        columns = [
            pl.lit(step * grain.numerator, pl.Int128).alias(name)
            for step, (name, grain) in zip(steps, grains.items(), strict=True)
        ]
        yield evolve(inputs, table=inputs.table.with_columns(columns), scales=scales)


def _grid(symbol: Symbol) -> range:
    """Return the values of a symbol in multiples of its grain; none unless both its limits are among them.

    A mark from 1 to 3 in steps of 1/2 has the values 2 to 6.
    """
    quantity = symbol.quantity
    grain = quantity.grain
    if grain is None or quantity.low is None or quantity.high is None:
        return range(0)
    if quantity.low % grain or quantity.high % grain:
        return range(0)
    return range(quantity.low // grain, quantity.high // grain + 1)


def ends_of(runs: Iterable[tuple[Results, Mask]]) -> tuple[Results, Mask]:
    """Return the least and the greatest of each result over all *runs*, and the rows that one left undecided."""
    ends: dict[str, Numbers] = {}
    undecided: Mask = np.zeros(1, bool)
    for results, undecided_in_run in runs:
        undecided = undecided | undecided_in_run
        for name, value in results.items():
            least = ends.setdefault(name + LOW_END_SUFFIX, value)
            most = ends.setdefault(name + HIGH_END_SUFFIX, value)
            if least is not value:  # it is not the first run
                ends[name + LOW_END_SUFFIX] = _chosen(is_less(value, least), value, least)
                ends[name + HIGH_END_SUFFIX] = _chosen(is_less(most, value), value, most)
    return ends, undecided


def _chosen(condition: Mask, then: Numbers, otherwise: Numbers) -> Numbers:
    """Return *then* in the rows where *condition* holds, and *otherwise* in the others."""
    then_tops, then_bottoms = then
    other_tops, other_bottoms = otherwise
    tops = np.where(condition, np.asarray(then_tops), np.asarray(other_tops))
    if (
        isinstance(then_bottoms, int)
        and isinstance(other_bottoms, int)
        and then_bottoms == other_bottoms
    ):
        return tops, then_bottoms  # one denominator still serves all rows
    bottoms = np.where(
        condition, np.asarray(then_bottoms, object), np.asarray(other_bottoms, object)
    )
    return tops, bottoms
