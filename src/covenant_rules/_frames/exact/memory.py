"""Columns of polars as numpy's arrays, straight from Arrow's memory. Polars would first fill or convert each cell."""

from __future__ import annotations

import numpy as np
import polars as pl
import pyarrow as pa

from covenant_rules._frames.exact.arrays import Ints, Mask

VALIDITY, VALUES = 0, 1  # Arrow's two buffers: a bit for each filled cell, and the cells


def values_and_mask(column: pl.Series) -> tuple[Ints, Mask | None]:
    """Return a column of `Int64` or `Float64`, with anything in its gaps, and its filled rows if it has gaps.

    >>> values, is_filled = values_and_mask(pl.Series([7, None, 9]))
    >>> values[is_filled].tolist()
    [7, 9]
    """
    if not column.has_nulls():
        return column.to_numpy(), None
    array = column.to_arrow()
    kind = np.dtype(np.float64 if column.dtype == pl.Float64 else np.int64)
    values = np.frombuffer(array.buffers()[VALUES], kind, len(array), array.offset * kind.itemsize)
    return values, _bits(array, VALIDITY)


def digits_and_mask(column: pl.Series) -> tuple[Ints, Mask] | None:
    """Return the digits of integers or decimals, with 0 in gaps, and the filled rows; None if 64 bits are too few.

    >>> digits_and_mask(pl.Series(["9.5", None]).cast(pl.Decimal(scale=2)))
    (array([950,   0]), array([ True, False]))
    """
    is_filled = mask_of(column.is_not_null())
    if not column.dtype.is_decimal():
        narrow = column.cast(pl.Int64, strict=False)
        fits = narrow.null_count() == column.null_count()
        return (narrow.fill_null(0).to_numpy(), is_filled) if fits else None
    # A decimal has two halves of 64 bits. In a number that fits the low one, the high one only repeats the sign.
    array = column.to_arrow()
    halves = np.frombuffer(array.buffers()[VALUES], np.int64)[2 * array.offset :][: 2 * len(array)]
    low, high = halves[::2].copy(), halves[1::2]
    if column.has_nulls():
        low *= is_filled
        high = high * is_filled
    return (low, is_filled) if (high == low >> 63).all() else None


def mask_of(answers: pl.Series) -> Mask:
    """Return a column of booleans without gaps as an array.

    >>> mask_of(pl.Series([True, False, True])[1:]).tolist()
    [False, True]
    """
    return _bits(answers.to_arrow(), VALUES) if len(answers) else np.zeros(0, bool)


def _bits(array: pa.Array, buffer: int) -> Mask:
    """Return the bit of each cell. A slice of a column may begin in the middle of a byte."""
    first_byte, first_bit = divmod(array.offset, 8)
    in_bytes = np.frombuffer(array.buffers()[buffer], np.uint8)[first_byte:]
    bits = np.unpackbits(in_bytes, count=first_bit + len(array), bitorder="little")
    return bits[first_bit:].view(bool)
