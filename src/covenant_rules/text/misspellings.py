"""Whether two names are so alike that one may be a misspelling of the other."""

from __future__ import annotations

import re
from difflib import SequenceMatcher
from fractions import Fraction

# The share of its letters that a name keeps when a slip in it is mended.
_LEAST_RESEMBLANCE = Fraction(9, 10)
_NUMBER = re.compile(r"\d+")


def may_be_misspelling(name: str, other: str) -> bool:
    """Say whether two names have the same numbers, and differ in a few letters at most.

    >>> may_be_misspelling("planed", "planned"), may_be_misspelling("revenue_2025", "revenue_2026")
    (True, False)
    """
    if _NUMBER.findall(name) != _NUMBER.findall(other):
        return False
    return SequenceMatcher(None, name, other, autojunk=False).ratio() >= _LEAST_RESEMBLANCE
