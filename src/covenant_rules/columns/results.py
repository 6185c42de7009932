"""Exact results in columns of polars: decimals where the sheet can give nothing else, text elsewhere.

A result that is always a decimal, whatever the evidence, is a column of decimals with that many places.
One that may be a fraction is a column of text, each number written as everywhere in this package: `9.5`
where a decimal exists, `25/3` where none does. Either way equal numbers are equal cells.
"""

from __future__ import annotations

from collections.abc import Sequence
from decimal import Decimal
from fractions import Fraction
from itertools import pairwise
from math import ceil, floor, gcd

import numpy as np
import polars as pl
import pyarrow as pa

from covenant_rules.columns.arrays import Ints, narrowed
from covenant_rules.columns.lowest_terms import lowest_terms
from covenant_rules.columns.wide_rows import Column, PartlyWide, partly_wide, rows_of
from covenant_rules.formula.program import BeyondError
from covenant_rules.formula.rounding import RoundingMode, round_exact
from covenant_rules.text.language import exact_text

PLACES = 18  # of a decimal that is written at once; 64 bits times as many still fit 128
DIGITS = 38  # of a column of decimals
MAX_POWER_OF_FIVE = 5**27  # in 64 bits
SMALL_PRIMES = 3 * 7 * 11 * 13 * 17 * 19 * 23  # of which most denominators have one, but no decimal
FEW_TEXTS = 200  # that Python writes sooner than polars starts to
NEAR = 2**-40  # fractions whose floats differ by a greater part are surely in their order


def exact_column(tops: Column, bottoms: int | Column, decimals: int | None) -> pl.Series:
    """Return numerators over denominators as decimals of so many places, or as text where there may be fractions.

    Raises:
        BeyondError: a number lies between two decimals, as the end of a range may.
    """
    if decimals is None:
        if isinstance(bottoms, int):
            bottoms = np.broadcast_to(narrowed(np.array(bottoms, object)), len(tops))
        return _wide_text_column(partly_wide(tops), partly_wide(bottoms))
    tops = np.asarray(tops)
    if not isinstance(bottoms, int):
        bottoms = np.asarray(bottoms)
    if object in (tops.dtype, np.asarray(bottoms).dtype):
        every = np.broadcast_to(bottoms, tops.shape).tolist()
        return folded_column(list(map(Fraction, tops.tolist(), every)), decimals)
    if isinstance(bottoms, int) and 10**decimals % bottoms == 0:
        factor = 10**decimals // bottoms
        if factor == 1 or int(np.abs(tops).max(initial=0)) * factor <= np.iinfo(np.int64).max:
            return _decimal_column(tops * factor, decimals)
    rows = pl.DataFrame({"top": tops, "bottom": np.broadcast_to(bottoms, tops.shape)})
    top = pl.col("top").cast(pl.Int128) * 10**decimals
    bottom = pl.col("bottom")
    if np.any(10**decimals % bottoms) and rows.select((top % bottom != 0).any()).item():
        raise BeyondError
    written = (top // bottom).cast(pl.Decimal(DIGITS, 0)) * Decimal(1).scaleb(-decimals)
    return rows.select(written.alias("")).to_series()


def _text_column(tops: Ints, bottoms: Ints) -> pl.Series:
    """Return fractions of 64-bit integers as `exact_text` writes them."""
    tops, bottoms = lowest_terms(tops, bottoms)
    # Division by a constant is quick, and leaves few rows to ask.
    decimals = np.flatnonzero((bottoms // 3 * 3 != bottoms) & (bottoms // 7 * 7 != bottoms))
    odd_part = bottoms[decimals] // (bottoms[decimals] & -bottoms[decimals])
    decimals = decimals[MAX_POWER_OF_FIVE % odd_part == 0]
    rows = pl.DataFrame({"top": tops, "bottom": bottoms})
    texts = rows.select_seq(pl.format("{}/{}", "top", "bottom").alias("")).to_series()
    if not len(decimals):
        return texts
    return texts.scatter(decimals, _decimal_texts(tops[decimals], bottoms[decimals]))


def _decimal_texts(tops: Ints, bottoms: Ints) -> pl.Series:
    """Return fractions in lowest terms that have a decimal, as that."""
    if len(tops) <= FEW_TEXTS:
        return _one_by_one(tops, bottoms)
    is_long = 10**PLACES % bottoms != 0
    written = exact_column(tops, np.where(is_long, 1, bottoms), PLACES).cast(pl.String)
    texts = written.str.strip_chars_end("0").str.strip_chars_end(".")
    long = np.flatnonzero(is_long)
    if not len(long):
        return texts
    return texts.scatter(long, _one_by_one(tops[long], bottoms[long]))


def _wide_text_column(tops: PartlyWide, bottoms: PartlyWide) -> pl.Series:
    """Return the same of any integers; only the rows that need more than 64 bits are written one by one."""
    is_wide = tops.is_wide | bottoms.is_wide
    if not is_wide.any():
        return _text_column(tops.narrow, bottoms.narrow)
    wide_texts = _one_by_one(rows_of(tops, is_wide), rows_of(bottoms, is_wide))
    if is_wide.all():
        return wide_texts
    # A third stands in for each wide row: it is written soonest.
    texts = _text_column(np.where(is_wide, 1, tops.narrow), np.where(is_wide, 3, bottoms.narrow))
    return texts.scatter(np.flatnonzero(is_wide), wide_texts)


def _one_by_one(tops: Ints, bottoms: Ints) -> pl.Series:
    return pl.Series(list(map(_text, tops.tolist(), bottoms.tolist())), dtype=pl.String)


def _text(top: int, bottom: int) -> str:
    """Return a fraction as `exact_text` does, sooner where it is no decimal."""
    common = gcd(top, bottom)
    bottom //= common
    if gcd(bottom, SMALL_PRIMES) > 1 or pow(10, bottom.bit_length(), bottom):
        return f"{top // common}/{bottom}"
    if bottom == 1:
        return str(top // common)
    return exact_text(Fraction(top // common, bottom))


def _decimal_column(digits: Ints, decimals: int) -> pl.Series:
    """Return whole numbers as decimals with the same digits; any cast of polars would multiply in 128 bits."""
    words = np.empty((len(digits), 2), np.int64)
    words[:, 0] = digits
    words[:, 1] = digits >> 63
    kind = pa.decimal128(DIGITS, decimals)
    return pl.Series(pa.Array.from_buffers(kind, len(digits), [None, pa.py_buffer(words)]))


def folded_column(
    values: Sequence[Fraction | None], decimals: int | None, *, high: bool = False
) -> pl.Series:
    """Return exact numbers like `exact_column`; None is no number.

    The end of a range that was only estimated may lie between two decimals. The next one inwards is as true:
    the one above, or with *high* the one below.
    """
    if decimals is not None:
        unit, inward = 10**decimals, floor if high else ceil
        values = [None if v is None else Fraction(inward(v * unit), unit) for v in values]
    texts = pl.Series([None if v is None else exact_text(v) for v in values], dtype=pl.String)
    return texts if decimals is None else texts.cast(pl.Decimal(DIGITS, decimals))


def only(values: pl.Series, kept: pl.Series) -> pl.Series:
    """Return *values* with null wherever *kept* is false."""
    return values if kept.all() else values.zip_with(kept, pl.Series([None], dtype=values.dtype))


def rounded(column: pl.Series, decimals: int, mode: RoundingMode) -> pl.Series:
    """Return exact numbers rounded to *decimals*."""
    texts = column.cast(pl.String)
    distinct = texts.unique().drop_nulls()
    found = [exact_text(round_exact(Fraction(text), decimals, mode)) for text in distinct]
    texts = texts.replace_strict(distinct, found, return_dtype=pl.String)
    return texts.cast(pl.Decimal(DIGITS, decimals))


def comparable(columns: Sequence[pl.Series]) -> list[pl.Series]:
    """Return numbers that compare like the exact ones in *columns*, within a column and between them."""
    if all(column.dtype != pl.String for column in columns):
        return list(columns)
    distinct = pl.concat(columns).drop_nulls().unique()
    if not len(distinct):
        return [column.cast(pl.Int64) for column in columns]
    parts = distinct.str.split_exact("/", 1).struct.unnest().cast(pl.Float64)
    sizes = (parts["field_0"] / parts["field_1"].fill_null(1)).to_numpy()
    order = np.argsort(sizes)
    apart = np.diff(sizes[order]) > NEAR * np.maximum(1, np.abs(sizes[order][1:]))
    for start, end in pairwise([0, *(np.flatnonzero(apart) + 1), len(order)]):
        if end - start > 1:  # floats cannot tell these apart
            exact = {row: Fraction(distinct[int(row)]) for row in order[start:end]}
            order[start:end] = sorted(exact, key=exact.__getitem__)
    places = np.empty(len(order), np.int64)
    places[order] = np.arange(len(order))
    return [column.replace_strict(distinct, places, return_dtype=pl.Int64) for column in columns]
