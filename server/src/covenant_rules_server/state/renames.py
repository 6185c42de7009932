"""Which units and measures of stored acts a new edition no longer has under the same id, title and meaning."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping
from typing import Any

import covenant_rules as cr
from attrs import field, frozen

from covenant_rules_server.models import Evidence, Figure, Membership, Signature, Year
from covenant_rules_server.state.keys import RETIRED, Key, in_period, split_period
from covenant_rules_server.state.questions import subjects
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
    """Something with stored acts whose id is gone, or has another title or unit now; *suggestion* is what it may be."""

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
    keys = {split_period(key)[0] for key in _distinct("measure", figures, files)}

    def counts_alike(old_key: str, new_key: str) -> bool:
        return _unit_of_measure(old, old_key) == _unit_of_measure(new, new_key)

    return [
        *_doubts("units", units, old.titles, new.titles, lambda _old, _new: True),
        *_doubts("keys", keys, subjects(old), subjects(new), counts_alike),
    ]


def _unit_of_measure(rules: Rules, key: str) -> str | None:
    measure = rules.bloc.covenant.measures.get(key)
    return None if measure is None else measure.quantity.unit


def _distinct(column: str, *tables: Any) -> set[str]:
    return {value for rows in tables for value in rows.order_by().values_list(column, flat=True).distinct()}


def _doubts(
    kind: str,
    used: Iterable[str],
    old: Mapping[str, cr.Text],
    new: Mapping[str, cr.Text],
    counts_alike: Callable[[str, str], bool],
) -> Iterator[Doubt]:
    kept = {name for name in new.keys() & old.keys() if old[name].vi == new[name].vi and counts_alike(name, name)}
    fresh = {name: title for name, title in new.items() if name not in kept}
    for name, title in old.items():
        if name not in used or name in kept:
            continue
        candidates = {other: text for other, text in fresh.items() if _sort(other) == _sort(name)}
        same_title = [other for other, text in candidates.items() if text.vi == title.vi]
        suggestion = ""
        if len(same_title) == 1:
            suggestion = same_title[0]
        elif name in candidates and not same_title and all(text.vi != new[name].vi for text in old.values()):
            suggestion = name
        if suggestion and not counts_alike(name, suggestion):
            suggestion = ""  # two cases are not two points, so only the head may say that the figures stay
        yield Doubt(kind, name, title, candidates, suggestion)


def _sort(key: str) -> tuple[str, ...]:
    """Return what kind of figure a key is: all of it but the id, as `points` of `points:1.2`."""
    parsed = Key.parse(key)
    return parsed.mark, parsed.part
