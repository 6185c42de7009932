"""Which of the special rows that stay in force after a correction are worth a warning, for folders and frames."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Mapping
from functools import reduce
from itertools import product
from operator import or_
from typing import Any

from covenant_rules.compiled.covenant import Covenant
from covenant_rules.files.tabular.cells import AGREED, STATED

Flag = Any  # a bool for one unit, or an array with a bool for each unit of a frame
WHOLE_YEAR = ""
EVERY_NODE = ""


def should_be_named(
    covenant: Covenant, kept: Iterable[str], corrections: Mapping[str, Flag]
) -> dict[str, Flag]:
    """Return for each *kept* key whether a warning names it; *corrections* says which keys a unit has corrected.

    A decision, such as a waiver, is named after any correction. Stated points are ordinary entries, of which a person
    may have hundreds. They are named only after a correction that concerns them, in their period or for the year.
    """
    is_corrected = _any(corrections.values())
    concerned = _concerned_points(covenant, corrections)
    named = {}
    for key in kept:
        kind, node, period = _split_key(key)
        if kind == STATED:
            periods = covenant.period_ids if period == WHOLE_YEAR else [period]
            places = product((node, EVERY_NODE), (WHOLE_YEAR, *periods))
            named[key] = _any(concerned.get(place, False) for place in places)
        else:
            named[key] = is_corrected
    return named


def _concerned_points(
    covenant: Covenant, corrections: Mapping[str, Flag]
) -> dict[tuple[str, str | None], Flag]:
    """Return, by node and period, whether the *corrections* may be meant to change the points that are stated there."""
    content_of = {
        criterion.id: content.id for content in covenant.contents for criterion in content.criteria
    }
    concerned = defaultdict[tuple[str, str | None], Flag](bool)
    filled_criteria = defaultdict[str, Any](int)  # their number, by period
    for key, is_filled in corrections.items():
        kind, node, period = _split_key(key)
        if kind not in (STATED, AGREED):  # a figure or a waiver, which stated points would override
            concerned[EVERY_NODE, period] |= is_filled
            continue
        concerned[node, period] |= is_filled
        if node in content_of:
            concerned[content_of[node], period] |= is_filled
            filled_criteria[period] += is_filled
    # Who fills over half of the criteria has filled a form, and may have meant something by its empty cells.
    for period, count in filled_criteria.items():
        concerned[EVERY_NODE, period] |= 2 * count > len(content_of)
    return concerned


def _any(flags: Iterable[Flag]) -> Flag:
    """Return `any` of the *flags*; for arrays, that of each unit."""
    return reduce(or_, flags, False)  # noqa: FBT003  (the result for no flags)


def _split_key(key: str) -> tuple[str, str, str]:
    """Return the kind, the id and the period of a report's key.

    >>> _split_key("points:1.1@t3"), _split_key("late")
    (('points', '1.1', 't3'), ('', 'late', ''))
    """
    name, _, period = key.partition("@")
    kind, _, node = name.rpartition(":")
    return kind, node, period
