"""Ids that are made from the number of a row. They change when rows move, so papers never match figures by them."""

from __future__ import annotations

import re
from collections.abc import Container

_NUMBER_SEGMENT = re.compile(
    r"(?:[ivx]+|[a-z]|dd|ee|oo|ow|uw|muc)?(?:\d+(?:[a-z]|dd)?)?", re.IGNORECASE
)
# The server puts the kind of figure before the number, and `covenant_of` a rule's parameter after it.
# In `u5_children` the digit belongs to a word, so that id is a name unless a row is called `u5`.
_AROUND_NUMBER = re.compile(r"^(?:count|percent|yes-no)-|\b(\d+)_\w+$")


def is_row_number(measure_id: str, rows: Container[str] = ()) -> bool:
    """Say whether the id of a measure tells only where its row stands; *rows* are the ids of criteria.

    >>> [is_row_number(name) for name in ("II.3.a-1", "count-1-2", "1.2_actual", "jobs")]
    [True, True, True, False]
    """
    row, _, _parameter = measure_id.partition("_")
    number = row if row in rows else _AROUND_NUMBER.sub(r"\1", measure_id)
    return all(map(_NUMBER_SEGMENT.fullmatch, re.split("[.-]", number)))
