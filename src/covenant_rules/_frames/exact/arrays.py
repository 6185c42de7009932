"""The arrays that columns are computed in."""

from __future__ import annotations

from typing import Any

import numpy as np

Ints = np.ndarray[Any, np.dtype[Any]]  # of int64, or of Python's integers where 64 bits are too few
Floats = np.ndarray[Any, np.dtype[np.float64]]
Mask = np.ndarray[Any, np.dtype[np.bool_]]


def narrowed(column: Ints) -> Ints:
    """Return *column* in 64 bits, unless a value needs more."""
    try:
        return column.astype(np.int64, copy=False)
    except OverflowError:
        return column
