"""Ranges found by trying every value of the missing figures, one pass over the columns for each.

The fold does the same for one unit where a result both rises and falls with a figure that has few values.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import product
from math import prod

import numpy as np
import polars as pl
from attrs import evolve

from covenant_rules.columns.arrays import Mask
from covenant_rules.columns.known import Known
from covenant_rules.columns.wide_rows import Numbers, is_less
from covenant_rules.formula.direction import MOST_TRIED
from covenant_rules.formula.ends import HIGH_END_SUFFIX, LOW_END_SUFFIX
from covenant_rules.formula.tree import Symbol

Results = Mapping[str, Numbers]


def count_of_trials(missing: Sequence[Symbol], known: Known) -> int | None:
    """Return how many ways there are to fill the *missing* symbols; None if the fold would not try them all."""
    grids = [_grid(symbol) for symbol in missing]
    if any(symbol.name + LOW_END_SUFFIX in known.table for symbol in missing) or not all(grids):
        return None
    count = prod(grid.stop - grid.start for grid in grids)
    return count if count <= MOST_TRIED else None


def filled(missing: Sequence[Symbol], known: Known) -> Iterator[Known]:
    """Yield *known* with the *missing* symbols filled in each of those ways."""
    grains = {symbol.name: symbol.quantity.grain or 1 for symbol in missing}
    scales = {**known.scales, **{name: grain.denominator for name, grain in grains.items()}}
    for steps in product(*map(_grid, missing)):
        columns = [
            pl.lit(step * grain.numerator, pl.Int128).alias(name)
            for step, (name, grain) in zip(steps, grains.items(), strict=True)
        ]
        yield evolve(known, table=known.table.with_columns(columns), scales=scales)


def _grid(symbol: Symbol) -> range:
    """Return the values of a symbol in multiples of its grain; none unless both its ends are among them."""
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
    for results, doubtful in runs:
        undecided = undecided | doubtful
        for name, value in results.items():
            least = ends.setdefault(name + LOW_END_SUFFIX, value)
            most = ends.setdefault(name + HIGH_END_SUFFIX, value)
            if least is not value:
                ends[name + LOW_END_SUFFIX] = _chosen(is_less(value, least), value, least)
                ends[name + HIGH_END_SUFFIX] = _chosen(is_less(most, value), value, most)
    return ends, undecided


def _chosen(condition: Mask, then: Numbers, otherwise: Numbers) -> Numbers:
    tops = np.where(condition, np.asarray(then[0]), np.asarray(otherwise[0]))
    if isinstance(then[1], int) and isinstance(otherwise[1], int) and then[1] == otherwise[1]:
        return tops, then[1]
    bottoms = np.where(condition, np.asarray(then[1], object), np.asarray(otherwise[1], object))
    return tops, bottoms
