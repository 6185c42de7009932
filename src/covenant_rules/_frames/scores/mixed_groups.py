"""Mixed groups: rows that have their points in different columns, and are still scored by one formula.

A *set* is the rows that fill the same columns of points. With monthly points and a few blanks nearly every person is
a set, and a formula of its own for each would take minutes. So small sets are pooled. Their formula is built for the
rows `ID@*`, and asks a switch such as `entered:1.1@t3` whether the points or the figures count.

A *key* is what follows `points:` in the name of a column: `1.1@t3`, or `1.1` for the whole year.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping
from functools import cached_property
from itertools import product

import numpy as np
import polars as pl
from attrs import evolve, frozen

from covenant_rules._common.frozen import FrozenDict
from covenant_rules._common.memo import once_per_value
from covenant_rules._common.semantics import is_replay
from covenant_rules._engine.compiled.covenant import Covenant, own_measures
from covenant_rules._engine.compiled.switches import ANY_PERIOD, id_at_period
from covenant_rules._engine.scoring.as_loaded import as_when_loaded
from covenant_rules._engine.scoring.band_gaps import unproved_lookups
from covenant_rules._engine.scoring.participation import criteria_under
from covenant_rules._frames.exact.arrays import Ints, Mask
from covenant_rules._frames.exact.plan import WORTH_A_PROGRAM
from covenant_rules._frames.reading.situations import Situation

POOLED = -1  # in place of the number of a set


@frozen(eq=False)
class EnteredRows:
    """Which rows of a group enter which points. Where all rows agree, a mask is a single answer.

    Attributes:
        keys: the points that some row enters.
        rows_by_key: in a mixed group, the rows that enter each of them. It is empty if all rows enter them all.
    """

    keys: frozenset[str] = frozenset()
    rows_by_key: Mapping[str, Mask] = FrozenDict()

    @classmethod
    def of(cls, filled: Mapping[str, Mask], sets: Ints) -> EnteredRows:
        """Return it for rows with these *filled* cells by key, and these numbers of their *sets*."""
        rows_by_key = {key: rows for key, rows in filled.items() if rows.any()}
        is_mixed = (sets != sets[0]).any()
        return cls(frozenset(rows_by_key), rows_by_key if is_mixed else {})

    @property
    def is_mixed(self) -> bool:
        """Whether the rows are of several sets."""
        return bool(self.rows_by_key)

    @cached_property
    def for_formula(self) -> frozenset[str]:
        """The rows of points for which the group's formula is built."""
        if not self.is_mixed:
            return self.keys
        return frozenset(id_at_period(key.partition("@")[0], ANY_PERIOD) for key in self.keys)

    def filter(self, kept: Mask) -> EnteredRows:
        """Return the same for some of the rows."""
        return evolve(self, rows_by_key={key: rows[kept] for key, rows in self.rows_by_key.items()})

    def has_cell(self, key: str) -> Mask:
        """Return the rows that fill the column of *key*."""
        if key in self.rows_by_key:
            return self.rows_by_key[key]
        return np.array([key in self.keys])

    def has_points(self, key: str) -> Mask:
        """Return the rows that have points for `ID@PERIOD`, be it those of the year."""
        return self.has_cell(key) | self.has_cell(key.partition("@")[0])

    def covers(self, covenant: Covenant, line: str, period: str | None) -> Mask:
        """Return the rows whose points take the place of a *line* in *period*; with None, in the whole year."""
        content, criterion = _owners(covenant)[line]
        by_content = self.has_points(id_at_period(content, period))
        return by_content | self.has_points(id_at_period(criterion, period))

    def by_points_inside(
        self, covenant: Covenant, key: str, row_count: int
    ) -> Iterator[tuple[Mask, frozenset[str]]]:
        """Yield the rows that have points for `ID@PERIOD` and for the same criteria inside it, with all those keys."""
        if not self.is_mixed:
            yield np.ones(row_count, bool), self.keys
            return
        node, _, period = key.partition("@")
        nodes = {node, *criteria_under(covenant, [node])}
        keys = [id_at_period(each, period or None) for each in nodes]
        filled = {each: np.broadcast_to(self.has_points(each), row_count) for each in keys}
        waiting = filled[key]
        while waiting.any():
            first = waiting.argmax()
            like_first = np.all([rows == rows[first] for rows in filled.values()], axis=0)
            yield like_first, frozenset(each for each in keys if filled[each][first])
            waiting = waiting & ~like_first


def pooled_sets(
    covenant: Covenant, numbers: pl.DataFrame, filled: Mapping[str, Mask], sets: Ints
) -> Ints:
    """Return the *sets* of some rows, with `POOLED` for each that shares the formula of a mixed group.

    A set keeps its own formula if that is quicker, since it has no points or very many rows, or if it needs to.
    """
    has_points = np.any(list(filled.values()), axis=0)
    is_large = np.bincount(sets)[sets] >= WORTH_A_PROGRAM
    needs_own = np.isin(sets, sets[_needs_own_formula(covenant, numbers, filled)])
    return np.where(has_points & ~is_large & ~needs_own, POOLED, sets)


def _needs_own_formula(covenant: Covenant, numbers: pl.DataFrame, keys: Collection[str]) -> Mask:
    """Return the rows whose figures under points may fall between two bands. The shared formula would compute these."""
    rows = np.full(len(numbers), _is_of_old_record(covenant))
    with_points = criteria_under(covenant, (key.partition("@")[0] for key in keys))
    for lookup in unproved_lookups(covenant):
        if lookup.criterion and lookup.criterion not in with_points:
            continue
        names = [name for _, name in lookup.figures.measures]
        reported = [name for name in names if name.partition("@")[0] in covenant.measures]
        if (
            not reported
        ):  # it reads only figures of the bloc or the registration, which all rows have
            rows[:] = True
        for name in reported:
            if name in numbers:
                rows |= numbers[name].is_not_null().to_numpy()
    return rows


@as_when_loaded
def _is_of_old_record(_covenant: Covenant) -> bool:
    """Say whether a covenant is scored by former rules, which only the own formulas have."""
    return is_replay()


def telling_keys(situation: Situation) -> set[str]:
    """Return the points that would make *situation* another one, since they end an exemption or cover a decision.

    Any other points only take the place of their figures. With `waiver:late@t3`, these are `1.1`, `1.1@t3`, `1` and
    `1@t3`, if the line `late` is in the criterion 1.1 of the content 1.
    """
    report = situation.evidence.report
    participation = situation.evidence.participation
    covenant = participation.covenant
    decisions = {*participation.exempt, *report.stated, *report.waivers, *report.invalid}
    decisions |= participation.lapsed | {slot.id for slot in participation.open_slots}
    keys = set()
    for decision in decisions:
        name, _, own_period = decision.partition("@")
        periods = [own_period] if own_period else covenant.period_ids
        for node, period in product(_nodes_around(covenant).get(name, ()), [None, *periods]):
            keys.add(id_at_period(node, period))
    return keys


@once_per_value
def _owners(covenant: Covenant) -> Mapping[str, tuple[str, str]]:
    """Return by line the ids of its content and its criterion."""
    return {
        line.id: (content.id, criterion.id)
        for content in covenant.contents
        for criterion in content.criteria
        for line in criterion.lines
    }


@once_per_value
def _nodes_around(covenant: Covenant) -> Mapping[str, list[str]]:
    """Return by the id of a node, line or measure the contents and criteria whose points take its place."""
    around = defaultdict(list)
    for content in covenant.contents:
        around[content.id].append(content.id)
        for criterion in content.criteria:
            measures = [name for line in criterion.lines for name in own_measures(line, covenant)]
            for name in {criterion.id, *measures, *(line.id for line in criterion.lines)}:
                around[name] += [content.id, criterion.id]
    return around
