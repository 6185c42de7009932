"""Exact results in columns of polars, which has no type for fractions; floats would not be exact.

A result that is rounded, or is always a decimal, is a column of decimals with that many places.
Any other is a column of text, each number written as everywhere in this package: `9.5`
where a decimal exists, `25/3` where none does. Either way equal numbers are equal cells.

Fractions come as *tops* and *bottoms*, their numerators and denominators.
"""

from __future__ import annotations

import sys
from collections.abc import Sequence
from fractions import Fraction
from functools import lru_cache
from math import ceil, floor

import numpy as np
import polars as pl
import pyarrow as pa

from covenant_rules._common.language import decimal_places, exact_text
from covenant_rules._engine.formula.ends import HIGH_END_SUFFIX
from covenant_rules._engine.formula.interval import Interval
from covenant_rules._engine.formula.program import UnsupportedFormulaError
from covenant_rules._engine.formula.ranges import EVERY
from covenant_rules._engine.formula.rounding import RoundingMode, round_exact
from covenant_rules._frames.exact.arrays import Ints, narrowed
from covenant_rules._frames.exact.wide_rows import Column, PartlyWide, partly_wide, rows_of

PLACES = 18  # of a decimal that is written at once; 64 bits times as many still fit 128
DECIMAL_PRECISION = 38  # of a column of decimals
MAX_POWER_OF_FIVE = 5**27  # in 64 bits
OTHER_PRIMES_PRODUCT = 3 * 7 * 11 * 13 * 17 * 19 * 23  # the smallest but 2 and 5
MAX_INT64 = 2**63 - 1
REPEATING = 2**14  # with smaller denominators most rows repeat a number, which is written once
NEAR = 2**-40  # fractions whose floats differ by a greater share are surely in their order


def exact_column(tops: Column, bottoms: int | Column, decimals: int | None) -> pl.Series:
    """Return fractions as decimals of so many places, or as text if *decimals* is None.

    *bottoms* may be one denominator for all rows.

    Raises:
        UnsupportedFormulaError: a number lies between two decimals, as the end of a range may.

    >>> exact_column(np.array([57, 50]), 6, None).to_list()
    ['9.5', '25/3']
    >>> exact_column(np.array([19]), 2, 2).to_list()
    [Decimal('9.50')]
    """
    if is_constant(tops) and isinstance(bottoms, int):
        value = exact_column(tops[:1], bottoms, decimals)
        return constant_column(value.item(), value.dtype, len(tops))
    if decimals is None:
        if isinstance(bottoms, int):
            bottoms = np.broadcast_to(narrowed(np.array(bottoms, object)), len(tops))
        return _wide_text_column(partly_wide(tops), partly_wide(bottoms))
    tops = np.asarray(tops)
    if not isinstance(bottoms, int):
        bottoms = np.asarray(bottoms)
    # Numbers beyond 64 bits go through Python's fractions, one by one.
    is_wide = object in (tops.dtype, np.asarray(bottoms).dtype)
    if is_wide:
        bottom_of_each = np.broadcast_to(bottoms, tops.shape).tolist()
        return fraction_column(list(map(Fraction, tops.tolist(), bottom_of_each)), decimals)
    return _narrow_decimals(tops, bottoms, decimals)


def is_constant(column: Column) -> bool:
    """Say whether a result, such as no bonus, is one number that numpy repeats for all rows."""
    return isinstance(column, np.ndarray) and column.strides == (0,) and len(column) > 1


@lru_cache(maxsize=4)
def constant_column(value: object, dtype: pl.DataType, length: int) -> pl.Series:
    """Return a column of one value, which all chunks share, and which must not be changed in place."""
    return pl.Series([value], dtype=dtype).new_from_index(0, length)


def _narrow_decimals(tops: Ints, bottoms: int | Ints, decimals: int) -> pl.Series:
    """Return fractions of 64-bit integers as decimals; raise `UnsupportedFormulaError` if one needs more places."""
    if isinstance(bottoms, int) and bottoms == 10**decimals:  # as after a rounding
        return _decimal_column(tops, decimals)
    # Mostly the digits are one product in 64 bits: 19/2 with two decimals has the digits 19 * 50.
    divides_evenly = not np.any(10**decimals % bottoms)
    if divides_evenly:
        factor = 10**decimals // bottoms
        if int(np.abs(tops).max(initial=0)) * int(np.max(factor, initial=1)) <= MAX_INT64:
            return _decimal_column(tops * factor, decimals)
    # Otherwise polars multiplies and divides in 128 bits.
    rows = pl.DataFrame({"top": tops, "bottom": np.broadcast_to(bottoms, tops.shape)})
    top = pl.col("top").cast(pl.Int128) * 10**decimals
    bottom = pl.col("bottom")
    if not divides_evenly and rows.select((top % bottom != 0).any()).item():
        raise UnsupportedFormulaError
    digits = rows.select((top // bottom).cast(pl.Decimal(DECIMAL_PRECISION, 0))).to_series()
    # The digits 950 become 9.50 by being relabelled. Multiplying by 0.01 would not do: Polars 1 gives null for a
    # product that needs over 38 digits on its way.
    return series_from_arrow(digits.to_arrow().view(pa.decimal128(DECIMAL_PRECISION, decimals)))


def _text_column(tops: Ints, bottoms: Ints) -> pl.Series:
    """Return fractions of 64-bit integers as text. With small denominators, each distinct one is written only once."""
    base = int(bottoms.max(initial=0)) + 1
    # Large denominators seldom repeat, and large numerators would overflow when they are packed below.
    if base > REPEATING or int(np.abs(tops).max(initial=0)) >= MAX_INT64 // base:
        return _each_text(tops, bottoms)
    # Pack each fraction into one number, which `divmod` takes apart again: with the base 10, 25/3 is 253.
    pairs = tops * base + bottoms
    # Keep each number that differs from the one before, write those, and look each row up among them.
    in_order = np.sort(pairs)
    distinct = in_order[np.flatnonzero(np.diff(in_order, prepend=in_order[:1] - 1))]
    return _each_text(*np.divmod(distinct, base)).gather(np.searchsorted(distinct, pairs))


def _each_text(tops: Ints, bottoms: Ints) -> pl.Series:
    """Return fractions of 64-bit integers as text in lowest terms: 57/6 is `9.5`, and 50/6 is `25/3`."""
    common = np.gcd(tops, bottoms)
    tops = tops // common
    bottoms = bottoms // common
    # A fraction is a decimal if its denominator has no prime factors but 2 and 5.
    # `n & -n` is the greatest power of two in n: of 40 it is 8, which leaves the odd part 5.
    odd_part = bottoms // (bottoms & -bottoms)
    decimals = np.flatnonzero(MAX_POWER_OF_FIVE % odd_part == 0)
    # Unless all are decimals, write all as `25/3` first, and then overwrite those that are.
    if len(decimals) == len(tops):
        return _decimal_texts(tops, bottoms)
    rows = pl.DataFrame({"top": tops, "bottom": bottoms})
    texts = rows.select_seq(pl.format("{}/{}", "top", "bottom").alias("")).to_series()
    if not len(decimals):
        return texts
    return texts.scatter(decimals, _decimal_texts(tops[decimals], bottoms[decimals]))


def _decimal_texts(tops: Ints, bottoms: Ints) -> pl.Series:
    """Return fractions in lowest terms that are decimals as text without trailing zeros: 19/2 is `9.5`."""
    # Those with more than `PLACES` decimals get a stand-in denominator first, and are written last.
    is_long = 10**PLACES % bottoms != 0
    short_bottoms = np.where(is_long, 1, bottoms)
    # Write all with as many places as the longest needs, and cut the zeros: `9.500` becomes `9.5`.
    places = decimal_places(Fraction(1, int(np.lcm.reduce(short_bottoms, initial=1))))
    texts = exact_column(tops, short_bottoms, places or 0).cast(pl.String)
    if places:
        texts = texts.str.strip_chars_end("0").str.strip_chars_end(".")
    long = np.flatnonzero(is_long)
    if not len(long):
        return texts
    return texts.scatter(long, _wide_texts(tops[long], bottoms[long]))


def _wide_text_column(tops: PartlyWide, bottoms: PartlyWide) -> pl.Series:
    """Return fractions of any size as text; Python writes only the rows that need more than 64 bits."""
    is_wide = tops.is_wide | bottoms.is_wide
    if not is_wide.any():
        return _text_column(tops.narrow, bottoms.narrow)
    wide_texts = _wide_texts(rows_of(tops, is_wide), rows_of(bottoms, is_wide))
    if is_wide.all():
        return wide_texts
    # The wide rows are overwritten below. Until then they hold 1/3, since a fraction is written sooner than a
    # decimal.
    texts = _text_column(np.where(is_wide, 1, tops.narrow), np.where(is_wide, 3, bottoms.narrow))
    return texts.scatter(np.flatnonzero(is_wide), wide_texts)


def _wide_texts(tops: Ints, bottoms: Ints) -> pl.Series:
    """Return fractions as text, with Python's integers but without a loop in Python.

    All are first written like `25/3`, and those that are decimals are then overwritten.
    """
    tops = tops.astype(object)
    bottoms = bottoms.astype(object)
    common = np.gcd(tops, bottoms)
    tops //= common
    bottoms //= common
    as_ratio = "%d/%d".__mod__  # formats a pair without a call into Python
    texts = pl.Series(list(map(as_ratio, zip(tops, bottoms, strict=True))), dtype=pl.String)
    # A decimal's denominator has only the factors 2 and 5. A cheap test for other small ones rules out most rows.
    candidates = np.flatnonzero(np.gcd(bottoms, OTHER_PRIMES_PRODUCT) == 1)
    # A denominator of n bits has fewer than n twos and fives. So it divides 10**n just if it has no other factor.
    places = int(bottoms[candidates].max(initial=1)).bit_length()
    rows = candidates[10**places % bottoms[candidates] == 0]
    if not len(rows):
        return texts
    places = int(bottoms[rows].max()).bit_length()  # the other candidates may be far longer
    return texts.scatter(rows, _wide_decimal_texts(tops[rows], bottoms[rows], places))


def _wide_decimal_texts(tops: Ints, bottoms: Ints, places: int) -> pl.Series:
    """Return fractions that have at most so many decimal *places* as text.

    With five places, 1/20 has the digits 5000, padded to 005000, written as 0.05000 and cut to 0.05.
    """
    digits = np.abs(tops) * (10**places // bottoms)
    padded = pl.Series(list(map(str, digits))).str.zfill(places + 1)
    is_negative = (tops < 0).astype(np.int8)
    signs = pl.Series(["", "-"]).gather(is_negative)  # 0 picks no sign, and 1 the minus
    written = signs + padded.str.head(-places) + "." + padded.str.tail(places)
    return written.str.strip_chars_end("0").str.strip_chars_end(".")


def _decimal_column(digits: Ints, decimals: int) -> pl.Series:
    """Return whole numbers as decimals with the same digits: 950 with two *decimals* is 9.50.

    Any cast of polars would multiply in 128 bits, so Arrow's memory is written directly. There a decimal has two
    halves of 64 bits. The high one only repeats the sign: it is 0, or -1 for a negative number.
    """
    # Freeing numpy's memory needs the interpreter's lock, for which polars may wait for ever while it pickles.
    buffer = pa.allocate_buffer(16 * len(digits))
    halves = np.frombuffer(buffer, np.int64).reshape(len(digits), 2)
    halves[:, 0] = digits
    np.right_shift(digits, 63, out=halves[:, 1])
    kind = pa.decimal128(DECIMAL_PRECISION, decimals)
    return series_from_arrow(pa.Array.from_buffers(kind, len(digits), [None, buffer]))


def series_from_arrow(array: pa.Array) -> pl.Series:
    """Return an array of Arrow through a stream: given the array itself, polars imports for a tenth of a second."""
    return pl.DataFrame(pa.table([array], names=["values"]).to_reader()).to_series().alias("")


def fraction_column(
    values: Sequence[Fraction | None], decimals: int | None, *, high: bool = False
) -> pl.Series:
    """Return Python's fractions as decimals of so many places, or as text if *decimals* is None; None is null.

    The *values* are low ends of ranges, or with *high* their high ends. The result itself always fits the decimals,
    but an end may not, and is then rounded inwards. With one decimal, a result of at least 1/3 is at least 0.4, and
    one of at most 1/3 is at most 0.3.
    """
    if decimals is not None:
        scale = 10**decimals
        inward = floor if high else ceil
        values = [None if v is None else Fraction(inward(v * scale), scale) for v in values]
    texts = pl.Series([None if v is None else exact_text(v) for v in values], dtype=pl.String)
    return texts if decimals is None else texts.cast(pl.Decimal(DECIMAL_PRECISION, decimals))


def only(values: pl.Series, kept: pl.Series) -> pl.Series:
    """Return *values* with null wherever *kept* is false."""
    return values if kept.all() else values.zip_with(kept, pl.Series([None], dtype=values.dtype))


def settled(ends: pl.DataFrame, name: str) -> pl.Series:
    """Return the result *name* where its two ends are equal, and null elsewhere; one without a high end as it is."""
    if name + HIGH_END_SUFFIX not in ends:
        return ends[name]
    return only(
        ends[name], ends[name].to_physical().eq_missing(ends[name + HIGH_END_SUFFIX].to_physical())
    )


def rounded_range(
    ends: Interval, decimals: int, mode: RoundingMode, *, settled_only: bool
) -> Interval:
    """Return both *ends* rounded. With *settled_only*, ends that differ give the range without limits."""
    if settled_only and ends.exact is None:
        return EVERY
    low = None if ends.low is None else round_exact(ends.low, decimals, mode)
    high = None if ends.high is None else round_exact(ends.high, decimals, mode)
    return Interval(low, high)


def comparable(columns: Sequence[pl.Series]) -> list[pl.Series]:
    """Return numbers that compare like the exact ones in *columns*, within a column and between them.

    Decimals stay as they are. A text is replaced by its position among all distinct texts, sorted by value.

    >>> comparable([pl.Series(["9.5", "25/3", "10"])])[0].to_list()
    [1, 0, 2]
    """
    if all(column.dtype != pl.String for column in columns):
        return list(columns)
    distinct = pl.concat(columns).drop_nulls().unique()
    if not len(distinct):
        return [column.cast(pl.Int64) for column in columns]
    order = _order_by_value(distinct)
    positions = np.empty(len(order), np.int64)
    positions[order] = np.arange(len(order))
    return [column.replace_strict(distinct, positions, return_dtype=pl.Int64) for column in columns]


def _order_by_value(texts: pl.Series) -> Ints:
    """Return the rows of *texts* such as `9.5` and `25/3` in rising order: by floats, and exactly among near ones."""
    sides = texts.str.split_exact("/", 1).struct.unnest().cast(pl.Float64)
    floats = (sides["field_0"] / sides["field_1"].fill_null(1)).to_numpy(writable=True)
    # A sum of thirty quotients may have sides that no float holds, although its value is small.
    for row in (texts.str.len_bytes() >= sys.float_info.max_10_exp).arg_true():
        floats[row] = Fraction(texts[row])
    order: Ints = np.argsort(floats)
    # Cut the order into runs wherever two neighbours are clearly apart.
    apart = np.diff(floats[order]) > NEAR * np.maximum(1, np.abs(floats[order][1:]))
    edges = np.concatenate([[0], np.flatnonzero(apart) + 1, [len(order)]])
    for run in np.flatnonzero(np.diff(edges) > 1):  # floats cannot tell these apart
        close = slice(edges[run], edges[run + 1])
        exact = {row: Fraction(texts[int(row)]) for row in order[close]}
        order[close] = sorted(exact, key=exact.__getitem__)
    return order
