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
