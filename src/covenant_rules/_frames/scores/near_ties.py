"""Exact ranks from rounded numbers.

An *estimate* is a result that was rounded because its exact fraction is costly. Rounding never reverses an order, so
units whose estimates differ stand as their exact results do. Only those that share one in their bloc are computed
exactly. The results are the unrounded total, `EXACT_TOTAL`, whose two ends stand under `LOW` and `HIGH`, and the
tie-breakers `tie:N`. A total is open until it is settled.

The estimate of a total has eight decimals. A large file keeps the rows that are likely to tie, and is read again only
if others do.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from functools import partial

import numpy as np
import polars as pl

from covenant_rules._engine.formula.ends import HIGH_END_SUFFIX
from covenant_rules._frames.exact.arrays import Mask
from covenant_rules._frames.exact.results import comparable
from covenant_rules._frames.reading.spellings import is_repeated_hash
from covenant_rules._frames.scores.layout import EXACT_TOTAL, IS_OPEN
from covenant_rules._frames.scores.ranking import BLOC_NUMBER, HIGH, LOW, RANKED, TIE, whole_blocs
from covenant_rules._frames.threads import Threads

# Gives both ends of the estimated results of some rows as exact text, in the order of the rows.
Exact = Callable[[Mask], pl.DataFrame]


def in_exact_order(table: pl.DataFrame, estimated: Sequence[str], exact: Exact) -> pl.DataFrame:
    """Return *table* with numbers that sort like the exact results in place of the *estimated* ones.

    Totals and tie-breakers that were rounded for speed may look equal though they are not, which would give a false
    tie. So the rows with equal estimates are computed again by *exact*, and set apart in their true order.
    """
    # The column of each estimated tie-breaker, such as `#tie0` for `tie:0`.
    breakers = {name: TIE + name.removeprefix("tie:") for name in estimated if name != EXACT_TOTAL}
    close_rows = partial(
        _close_rows, breakers=breakers.values(), is_total_estimated=EXACT_TOTAL in estimated
    )
    pieces = whole_blocs(table)
    with Threads(len(pieces)) as threads:
        is_close = np.concatenate(list(threads.map(close_rows, pieces)))
    if not is_close.any():
        return table
    results = exact(is_close)
    for name, column in breakers.items():
        table = _refined(table, is_close, {column: results[name]})
    if EXACT_TOTAL in estimated:
        ends = {LOW: results[EXACT_TOTAL], HIGH: results[EXACT_TOTAL + HIGH_END_SUFFIX]}
        table = _refined(table, is_close, ends)
    return table


def likely_ties(scores: pl.DataFrame) -> Mask:
    """Return the rows of a chunk whose exact results `in_exact_order` is likely to ask for.

    These share a total in their bloc, or belong to the first or the last bloc, which may go on in another chunk.
    """
    blocs = scores[BLOC_NUMBER].to_numpy()
    is_in_cut_bloc: Mask = (blocs == blocs[:1]) | (blocs == blocs[-1:])
    return is_in_cut_bloc | _is_repeated(scores.select(BLOC_NUMBER, LOW))


def _close_rows(table: pl.DataFrame, breakers: Iterable[str], *, is_total_estimated: bool) -> Mask:
    """Return the ranked rows that estimates cannot order: by the total, or by one of the columns *breakers*."""
    is_close = np.zeros(len(table), bool)
    if is_total_estimated:
        # The two ends of an open total may have the same estimate, so only `IS_OPEN` shows that they differ.
        is_open = table[IS_OPEN].fill_null(value=False).to_numpy()
        is_close |= _shares_an_end(table, is_open)
    for column in breakers:  # a tie-breaker counts only between equal totals
        # The total may be exact here, and then has no `IS_OPEN`.
        has_two_ends = table[LOW].ne_missing(table[HIGH]).to_numpy()
        may_tie = _shares_an_end(table, has_two_ends, column)
        if has_two_ends.any():
            may_tie |= _shares_breaker_with_open_total(table, has_two_ends, column)
        is_close |= may_tie & _is_known(table[column])
    # A unit that does not compete needs no order.
    is_close &= table[RANKED].to_numpy()
    return is_close


def _refined(table: pl.DataFrame, is_close: Mask, exact: Mapping[str, pl.Series]) -> pl.DataFrame:
    """Replace some columns of estimates by whole numbers that sort like the exact results.

    *exact* has the exact values of the close rows, by column. The estimates are multiplied to make room between them,
    and each value's index in the exact order is added. If the first two of 7, 7 and 8 are close, and the first is
    really greater, they become 7 * 4 + 1, 7 * 4 + 0 and 8 * 4.
    """
    close = table.select(*exact).filter(is_close)
    pairs = pl.DataFrame(
        {"estimate": pl.concat(close.get_columns()), "exact": pl.concat(exact.values())}
    )
    if pairs.n_unique() == pairs["estimate"].n_unique():  # all are true ties, as mostly
        return table
    indexes_by_column = comparable(list(exact.values()))
    for column, indexes in zip(exact, indexes_by_column, strict=True):
        # Each close row has at most two exact values, its ends, so every index is below this.
        room = 2 * len(indexes)
        added = np.zeros(len(table), np.int64)
        added[is_close] = indexes.fill_null(0).to_numpy()
        digits = pl.col(column).to_physical()  # the decimal 9.50 has the digits 950
        table = table.with_columns(digits * room + pl.Series(added))
    return table


def _shares_an_end(table: pl.DataFrame, is_open: Mask, *alike: str) -> Mask:
    """Return the rows in which an end of the total has the estimate of another end in the bloc.

    Every row has a low end, and only those that *is_open* selects have a high one. The two rows must also agree in the
    columns *alike*.
    """
    lows = table.select(BLOC_NUMBER, LOW, *alike)
    highs = table.filter(is_open).select(BLOC_NUMBER, pl.col(HIGH).alias(LOW), *alike)
    ends = pl.concat([lows, highs])  # the low end of every row, then the high ends of the open ones
    is_shared = _is_repeated(ends) & _is_known(ends[LOW])
    rows = is_shared[: len(table)]
    rows[is_open] |= is_shared[len(table) :]
    return rows


def _shares_breaker_with_open_total(table: pl.DataFrame, is_open: Mask, breaker: str) -> Mask:
    """Return the rows of a bloc that have one estimate in the column *breaker*, if the total of any of them is open.

    A total between 80 and 100 may still tie with one of 98, and the two then take a single dense rank.
    """
    hashes = _hashes(table.select(BLOC_NUMBER, breaker))
    is_like_open_row = hashes.is_in(hashes.filter(is_open).implode()).to_numpy()
    is_shared: Mask = is_repeated_hash(hashes) & is_like_open_row
    return is_shared


def _is_repeated(keys: pl.DataFrame) -> Mask:
    return is_repeated_hash(_hashes(keys))


def _hashes(keys: pl.DataFrame) -> pl.Series:
    # Keys that only share their hash cost one needless exact comparison.
    lowest_bits = keys.with_columns(
        pl.selectors.decimal().to_physical().cast(pl.Int64, wrap_numerical=True)
    )
    return lowest_bits.hash_rows()


def _is_known(column: pl.Series) -> Mask:
    return column.is_not_null().to_numpy()
