"""The parts and standard points that papers print for a whole bloc, where the table changes during the year.

A covenant lists the criteria of all its tables, and a content states the points of its fullest one. But results are
means over the scored periods. So a criterion with 70 points until June has a standard of 35 in the year's results, of
70 in the first quarter's, and no place in the third quarter's. `_engine/scoring/assessment.py` has a single unit's.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping
from fractions import Fraction

from attrs import evolve

from covenant_rules._common.memo import once_per_value
from covenant_rules._engine.compiled.covenant import Content, Covenant
from covenant_rules._engine.compiled.dated_criteria import (
    changes_its_table,
    parts_never_in_force,
    table_of,
)
from covenant_rules._engine.compiled.posts import parts_of_post, subtotals

PointsByPart = Mapping[str, Fraction]  # by the id of a content, a heading or a criterion


def contents_in_force(covenant: Covenant) -> tuple[Content, ...]:
    """Return the contents that some scored period has, each with only such criteria."""
    scored = (period.id for period in covenant.periods if period.weight)
    absent = parts_never_in_force(covenant, scored) if changes_its_table(covenant) else ()
    if not absent:
        return covenant.contents
    return tuple(
        evolve(content, criteria=tuple(each for each in content.criteria if each.id not in absent))
        for content in covenant.contents
        if content.id not in absent
    )


@once_per_value
def mean_standards(covenant: Covenant) -> PointsByPart:
    """Return each part's standard points, as the weighted mean over the scored periods."""
    stated = _stated_standards(covenant)
    if not changes_its_table(covenant):
        return stated
    whole = sum(period.weight for period in covenant.periods)
    means = dict.fromkeys(stated, Fraction(0))
    for period in covenant.periods:
        for part, points in standards_in(covenant, period.id).items():
            means[part] += points * period.weight / whole
    return means


@once_per_value
def changing_standards(covenant: Covenant) -> frozenset[str]:
    """Return the parts whose standard points differ between the scored periods."""
    if not changes_its_table(covenant):
        return frozenset()
    tables = [standards_in(covenant, period.id) for period in covenant.periods if period.weight]
    parts = _stated_standards(covenant)
    return frozenset(part for part in parts if len({each.get(part, 0) for each in tables}) > 1)


@once_per_value
def standards_in(covenant: Covenant, period: str | None) -> PointsByPart:
    """Return the standard points of the parts that the table of *period* has."""
    table = table_of(covenant, period)
    standards = dict(_stated_standards(table))
    # A heading states the most that it has in any table, so one that lacks a criterion here is added up anew.
    heading_sizes = _heading_sizes(covenant)
    reduced = [
        heading for heading, size in _heading_sizes(table).items() if size < heading_sizes[heading]
    ]
    criteria = list(table.criteria)
    by_post = [parts_of_post(criteria, post, covenant.posts) for post in covenant.posts]
    sums = [subtotals(own) for own in by_post or [criteria]]
    return standards | {heading: max(each[heading] for each in sums) for heading in reduced}


def _stated_standards(covenant: Covenant) -> PointsByPart:
    headings = {each.id: each.points for own in covenant.criteria for each in own.headings}
    return headings | {name: node.points for name, node in covenant.nodes.items()}


def _heading_sizes(covenant: Covenant) -> Counter[str]:
    """Return how many criteria stand under each heading."""
    return Counter(heading.id for criterion in covenant.criteria for heading in criterion.headings)
