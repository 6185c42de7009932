"""Which rows of a form belong to another post than the person holds, and so are not asked for.

A criterion that is not in force in a period is treated like another post's.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import NamedTuple

from attrs import frozen

from covenant_rules._common.memo import once_per_value
from covenant_rules._engine.compiled.covenant import Covenant, Line, measures_needed_by
from covenant_rules._engine.compiled.dated_criteria import parts_out_of_force
from covenant_rules._engine.compiled.posts import parts_of_other_posts
from covenant_rules._engine.formula.tree import Node
from covenant_rules._load.tabular.cells import INVALID, WAIVER


class _Names(NamedTuple):
    """The ids of some parts, of their lines, and of the measures and lists of tasks that only they read."""

    parts: frozenset[str]
    lines: frozenset[str]
    measures: frozenset[str]
    lists: frozenset[str]


@frozen
class OtherPosts:
    """What the other posts have, for a person with these *posts* by period; *covenant* has their slots filled."""

    covenant: Covenant
    posts: Mapping[str | None, str]

    def have_part(self, part: str, period: str | None = None) -> bool:
        """Say whether a content or criterion is another post's in *period*, or without one in every period."""
        return all(part in names.parts for names in self._names(period))

    def have_list(self, name: str, period: str | None) -> bool:
        """Say whether only other posts are rated by the list of tasks *name* in *period*."""
        return all(name in names.lists for names in self._names(period))

    def have_key(self, key: str) -> bool:
        """Say whether the *key* of a report, such as `team@t1` or `points:team`, is about another post's part."""
        prefix, _, name_in_period = key.rpartition(":")
        name, _, period = name_in_period.partition("@")
        by_period = self._names(period or None)
        if prefix == WAIVER:
            return all(name in names.lines for names in by_period)
        if (
            prefix in ("", INVALID) or name not in self.covenant.nodes
        ):  # the last is an absent juror
            return all(name in names.measures for names in by_period)
        return all(name in names.parts for names in by_period)

    def _names(self, period: str | None) -> Iterator[_Names]:
        periods = self.covenant.period_ids if period is None else (period,)
        for each in periods:
            out_of_force = parts_out_of_force(self.covenant, each)
            yield _names_of_other_posts(self.covenant, self.posts.get(each, ""), out_of_force)


@once_per_value
def _names_of_other_posts(covenant: Covenant, post: str, out_of_force: frozenset[str]) -> _Names:
    parts = parts_of_other_posts(covenant, post) | out_of_force
    if not parts:
        return _Names(parts, parts, parts, parts)
    theirs = [line for each in covenant.criteria if each.id in parts for line in each.lines]
    own = [line for each in covenant.criteria if each.id not in parts for line in each.lines]
    their_measures = frozenset(name for line in theirs for name in measures_of(line, covenant))
    own_measures = frozenset(name for line in own for name in measures_of(line, covenant))
    lines = frozenset(line.id for line in theirs)
    lists = _lists_behind(their_measures) - _lists_behind(own_measures)
    return _Names(parts, lines, their_measures - own_measures, lists)


def _lists_behind(measures: frozenset[str]) -> frozenset[str]:
    """Return what stands before the last dot of *measures*, as the list of tasks `jobs` does in `jobs.done`."""
    return frozenset(name.rpartition(".")[0] for name in measures)


def measures_of(line: Line, covenant: Covenant) -> Iterator[str]:
    """Yield the measures that a line rests on: its settings' too, and those that it compares with the bloc's."""
    settings = [formula for formula in line.bound.values() if isinstance(formula, Node)]
    for formula in (*(source.node for source in line.sources.values()), *settings):
        yield from measures_needed_by(formula, covenant)
