"""Exact ranks from rounded numbers.

Rounding never reverses an order, so units whose estimates differ stand as their exact results do.
Only the units that share an estimate within their bloc are computed exactly.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence

import numpy as np
import polars as pl

from covenant_rules.columns.arrays import Mask
from covenant_rules.columns.layout import EXACT, IS_OPEN
from covenant_rules.columns.ranking import GROUP, HIGH, LOW, RANKED, TIE
from covenant_rules.columns.results import comparable
from covenant_rules.formula.ends import HIGH_END_SUFFIX

# Gives both ends of the estimated results of some rows as exact text, in the order of the rows.
Exact = Callable[[Mask], pl.DataFrame]


def in_exact_order(table: pl.DataFrame, estimated: Sequence[str], exact: Exact) -> pl.DataFrame:
    """Return a *table* for `ranking.ranks` with numbers that compare like the exact *estimated* results."""
    breakers = {name: TIE + name.removeprefix("tie:") for name in estimated if name != EXACT}
    is_close = np.zeros(len(table), bool)
    if EXACT in estimated:
        is_close |= _shares_an_end(table, table[IS_OPEN].fill_null(value=False).to_numpy())
    for column in breakers.values():  # which count only between equal totals
        has_two_ends = table[LOW].ne_missing(table[HIGH]).to_numpy()
        is_close |= _shares_an_end(table, has_two_ends, column) & _is_known(table[column])
    is_close &= table[RANKED].to_numpy()
    if not is_close.any():
        return table
    ends = exact(is_close)
    compared = [{column: name} for name, column in breakers.items()]
    if EXACT in estimated:
        compared.append({LOW: EXACT, HIGH: EXACT + HIGH_END_SUFFIX})
    for names in compared:
        orders = comparable([ends[name] for name in names.values()])
        for column, order in zip(names, orders, strict=True):
            finer = np.zeros(len(table), np.int64)
            finer[is_close] = order.fill_null(0).to_numpy()
            # Each row has two ends, so no order reaches the next estimate.
            spread = pl.col(column).to_physical() * (2 * len(ends))
            table = table.with_columns(spread + pl.Series(finer))
    return table


def _shares_an_end(table: pl.DataFrame, is_open: Mask, *alike: str) -> Mask:
    """Return the rows in which an end of the total has the estimate of another end in the bloc.

    The two rows must also agree in the columns *alike*.
    """
    lows = table.select(GROUP, LOW, *alike)
    highs = table.filter(is_open).select(GROUP, pl.col(HIGH).alias(LOW), *alike)
    ends = pl.concat([lows, highs])
    is_shared = _is_repeated(ends) & _is_known(ends[LOW])
    rows = is_shared[: len(table)]
    rows[is_open] |= is_shared[len(table) :]
    return rows


def _is_repeated(keys: pl.DataFrame) -> Mask:
    # Keys that only share their hash cost one needless exact comparison.
    return keys.select(pl.all().to_physical()).hash_rows().is_duplicated().to_numpy()


def _is_known(column: pl.Series) -> Mask:
    return column.is_not_null().to_numpy()
