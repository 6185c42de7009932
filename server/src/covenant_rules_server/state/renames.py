"""Which units and measures of stored acts a new edition no longer has under the same id, title and meaning."""

from __future__ import annotations

from collections.abc import Container, Iterator, Mapping
from typing import Any

import covenant_rules as cr
from attrs import field, frozen

from covenant_rules_server.models import Evidence, Figure, Membership, Signature, Year
from covenant_rules_server.state.keys import RETIRED, Key, in_period, split_period
from covenant_rules_server.state.meanings import Meaning, meanings, moved_periods
from covenant_rules_server.state.rules import Rules
from covenant_rules_server.state.snapshots import Answer, Answers


@frozen
class Renames:
    """New ids by old ones, of units and of keys without their period. What is given up gets a `RETIRED` id."""

    units: Mapping[str, str] = field(factory=dict)
    keys: Mapping[str, str] = field(factory=dict)

    def unit(self, unit: str) -> str:
        """Return the new id of a unit."""
        return self.units.get(unit, unit)

    def key(self, key: str) -> str:
        """Return the new key of a figure."""
        subject, period = split_period(key)
        return in_period(self.keys.get(subject, subject), period)

    def inverse(self) -> Renames:
        """Return the way back."""
        return Renames({new: old for old, new in self.units.items()}, {new: old for old, new in self.keys.items()})

    def answers(self, answers: Answers) -> Answers:
        """Return the figures of a unit under their new ids, without those that are given up."""

        def renamed(stage: Mapping[str, Answer]) -> dict[str, Answer]:
            return {self.key(key): answer for key, answer in stage.items() if not self.key(key).startswith(RETIRED)}

        return Answers(self.unit(answers.unit), renamed(answers.own), renamed(answers.decided))


@frozen
class Doubt:
    """Something with stored acts whose id is gone, or has another meaning now; *suggestion* is what it may be."""

    kind: str  # a field of `Renames`
    old: str
    title: cr.Text
    candidates: Mapping[str, cr.Text]
    suggestion: str


def doubts(year: Year, old: Rules, new: Rules) -> list[Doubt]:
    """Return what the head must be asked. A changed title counts, since a table that gains a row is renumbered."""
    figures = Figure.objects.filter(round__year=year)
    files = Evidence.objects.filter(round__year=year)
    signatures = Signature.objects.filter(round__year=year)
    units = _distinct("unit", figures, files, signatures, Membership.objects.filter(year=year, member__key=None))
    stored = [split_period(key) for key in _distinct("measure", figures, files)]
    moved = moved_periods(old, new)
    redated = {subject for subject, period in stored if period in moved}
    return [
        *_doubts("units", units, _unit_meanings(old), _unit_meanings(new), ()),
        *_doubts("keys", {subject for subject, _period in stored}, meanings(old), meanings(new), redated),
    ]


def _unit_meanings(rules: Rules) -> dict[str, Meaning]:
    return {unit: Meaning(title) for unit, title in rules.titles.items()}


def _distinct(column: str, *tables: Any) -> set[str]:
    return {value for rows in tables for value in rows.order_by().values_list(column, flat=True).distinct()}


def _doubts(
    kind: str, used: Container[str], old: Mapping[str, Meaning], new: Mapping[str, Meaning], redated: Container[str]
) -> Iterator[Doubt]:
    def counts_alike(name: str, other: str) -> bool:
        return name not in redated and old[name].counted_in == new[other].counted_in

    kept = {name for name in new.keys() & old.keys() if _asks_alike(old[name], new[name]) and counts_alike(name, name)}
    for name, meaning in old.items():
        if name not in used or name in kept:
            continue
        candidates = {other: new[other] for other in new if other not in kept and _sort(other) == _sort(name)}
        alike = [other for other in candidates if _asks_alike(meaning, new[other])]
        suggestion = ""
        if len(alike) == 1:
            suggestion = alike[0]
        elif name in candidates and not alike and meaning.stands_with(new[name]):
            is_reworded = not any(_asks_alike(earlier, new[name]) for earlier in old.values())
            suggestion = name if is_reworded else ""
        if suggestion and not counts_alike(name, suggestion):
            suggestion = ""  # two cases are not two points, so only the head may say that the figures stay
        yield Doubt(kind, name, meaning.label, {other: new[other].label for other in candidates}, suggestion)


def _asks_alike(old: Meaning, new: Meaning) -> bool:
    return old.title.vi == new.title.vi and old.stands_with(new)


def _sort(key: str) -> tuple[str, ...]:
    """Return what kind of figure a key is: all of it but the id, as `points` of `points:1.2`."""
    parsed = Key.parse(key)
    return parsed.mark, parsed.part
