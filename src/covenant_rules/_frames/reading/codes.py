"""Names that are all one code with other digits, such as `CB0017` and `CB0420`, or citizens' numbers.

`CB17` beside `CB420` does not qualify. Every byte of every name is compared, but no pattern is needed for that.
"""

from __future__ import annotations

import numpy as np
import polars as pl
import pyarrow as pa

from covenant_rules._frames.exact.arrays import Ints

LONGEST_CODE = 32  # bytes
ZERO = np.uint8(ord("0"))
NINE = np.uint8(9)


def have_template(names: pl.Series, template: str) -> bool:
    """Say whether all *names* are the *template*, with any digit in place of each of its digits.

    >>> [have_template(pl.Series(["CB0420", name]), "CB0017") for name in ("CB9999", "CB420", "CA0420")]
    [True, False, False]
    """
    letters = np.frombuffer(template.encode(), np.uint8)
    if len(letters) > LONGEST_CODE or len(names[-1].encode()) != len(letters):
        return False
    text = _bytes_if_of_length(names, len(letters))
    if text is None:
        return False
    # In these unsigned bytes, one below its least wraps round, and so exceeds its span too.
    is_digit = letters - ZERO <= NINE
    least = np.tile(np.where(is_digit, ZERO, letters), len(names))
    spans = np.tile(is_digit * NINE, len(names))
    return not (text - least > spans).any()


def _bytes_if_of_length(names: pl.Series, length: int) -> Ints | None:
    """Return the bytes of all *names* in a row; None unless each has *length* of them."""
    array = names.to_arrow().cast(pa.large_string())
    _, offset_buffer, text_buffer = array.buffers()
    offsets = np.frombuffer(offset_buffer, np.int64)[array.offset :][: len(array) + 1]
    if (np.diff(offsets) != length).any():
        return None
    return np.frombuffer(text_buffer, np.uint8)[offsets[0] : offsets[-1]]
