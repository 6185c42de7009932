"""The known name that somebody most likely meant by a misspelt one."""

from __future__ import annotations

from bisect import bisect
from collections.abc import Iterable
lazy import difflib

LONGEST_NAME = 80  # characters; a longer name is not compared, and is cut where it is shown
MOST_COMPARED = 200  # known names; of a longer list only the neighbours are compared
MOST_NEAR = 25  # neighbours on each side


def did_you_mean(name: str, known: Iterable[str]) -> str | None:
    """Return the known name that is nearest to *name*, or None when none is near.

    Comparing is slow, so of many names only the neighbours in alphabetical order are looked at.

    >>> did_you_mean("revnue", ["late", "revenue"])
    'revenue'
    """
    if len(name) > LONGEST_NAME:
        return None
    names = sorted(known)
    if len(names) > MOST_COMPARED:
        position = bisect(names, name)
        names = names[max(0, position - MOST_NEAR) : position + MOST_NEAR]
    matches = difflib.get_close_matches(name, names, n=1)
    return matches[0] if matches else None
