"""Pair the units and figures of stored acts with a new edition, and find what the head must be asked.

A new edition may renumber or reword them. What keeps its meaning is paired automatically. Anything in use whose id is
gone or means something else is a *doubt*, and the head's answers become the `Renames`.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Container, Iterable, Iterator, Mapping
from functools import cached_property
from typing import Any

import covenant_rules as cr
from attrs import field, frozen

from covenant_rules_server.models import Evidence, Figure, Membership, Signature, Year
from covenant_rules_server.state.answers import Answer, Answers
from covenant_rules_server.state.keys import RETIRED, in_period, split_period
from covenant_rules_server.state.meanings import Meaning, meanings, moved_periods, partners, sort_of
from covenant_rules_server.state.rules import Rules
from covenant_rules_server.state.target_values import left_behind, target_columns


@frozen
class Renames:
    """New ids by old ones, of units and of keys without their period. What is given up gets a `RETIRED` id.

    A key with a period, such as `2@t3`, is renamed in that period alone: the successor of its criterion takes it over.
    The *confirmed* keys were in doubt, and stay as they are; they are not stored.
    """

    units: Mapping[str, str] = field(factory=dict)
    keys: Mapping[str, str] = field(factory=dict)
    confirmed: tuple[str, ...] = ()

    def unit(self, unit: str) -> str:
        """Return the new id of a unit."""
        return self.units.get(unit, unit)

    def key(self, key: str) -> str:
        """Return the new key of a figure."""
        stem, period = split_period(key)
        return self.keys.get(key) or in_period(self.keys.get(stem, stem), period)

    def between(self, old: Rules, new: Rules) -> dict[str, str]:
        """Return the new key of each old one: as the titles pair them, unless these renames say otherwise."""
        return {**partners(meanings(old), meanings(new)), **self.keys}

    def inverse(self) -> Renames:
        """Return the way back."""
        return Renames({new: old for old, new in self.units.items()}, {new: old for old, new in self.keys.items()})

    def answers(self, answers: Answers) -> Answers:
        """Return the figures of a unit under their new ids, without those that are given up."""
        if not self.units and not self.keys:  # answers are compared by identity, so their scores stay cached
            return answers

        def renamed(stage: Mapping[str, Answer]) -> dict[str, Answer]:
            return {self.key(key): answer for key, answer in stage.items() if not self.key(key).startswith(RETIRED)}

        return Answers(self.unit(answers.unit), renamed(answers.own), renamed(answers.decided))


@frozen(eq=False)
class LaterRenames:
    """The renames of the editions after some earlier one, in their order. Acts are *stored* under the latest ids."""

    steps: tuple[Renames, ...] = ()

    @cached_property
    def _undoings(self) -> list[Renames]:
        return [step.inverse() for step in reversed(self.steps)]

    def stored_unit(self, unit: str) -> str:
        """Return the id under which the acts of a unit of the earlier edition are stored."""
        return _rename_through(self.steps, Renames.unit, unit)

    def stored_key(self, key: str) -> str:
        """Return the key under which a figure of the earlier edition is stored."""
        return _rename_through(self.steps, Renames.key, key)

    def earlier_unit(self, unit: str) -> str:
        """Return the id that the unit of a stored act had in the earlier edition."""
        return _rename_through(self._undoings, Renames.unit, unit)

    def earlier_key(self, key: str) -> str:
        """Return the key that a stored figure had in the earlier edition."""
        return _rename_through(self._undoings, Renames.key, key)


def _rename_through(steps: Iterable[Renames], rename: Callable[[Renames, str], str], name: str) -> str:
    for step in steps:
        name = rename(step, name)
    return name


NO_RENAMES = LaterRenames()


@frozen
class Doubt:
    """Something with acts or targets whose id is gone, or has another meaning now."""

    kind: str  # a field of `Renames`
    old: str
    title: cr.Text
    candidates: Mapping[str, cr.Text]
    moved_to: str  # its new id if it has only moved, so that nobody is asked


def doubts(year: Year, old: Rules, new: Rules, taken_over: Container[str] = ()) -> list[Doubt]:
    """Return the units and rows in use that the *new* edition does not keep as they are, for the head to pair.

    An id that stays but gets another title counts too: when a table gains a row, 1.2 may become another criterion.
    The figures whose keys are *taken_over* have their place already.
    """
    # Only what is in use matters: a unit with acts or an account, and a row with figures, files or stranded targets.
    figures = Figure.objects.filter(round__year=year)
    files = Evidence.objects.filter(round__year=year)
    signatures = Signature.objects.filter(round__year=year)
    personal_roles = Membership.objects.filter(year=year, member__key=None)  # not those of shared links
    used_units = _distinct("unit", figures, files, signatures, personal_roles)

    stems_and_periods = [split_period(key) for key in _distinct("measure", figures, files) if key not in taken_over]
    periods_with_new_days = moved_periods(old, new)
    redated_keys = {stem for stem, period in stems_and_periods if period in periods_with_new_days}
    new_keys = Renames().between(old, new)
    used_keys = {stem for stem, _period in stems_and_periods} | left_behind(old, new, new_keys)
    # Targets that came from a file have no acts, and would be lost if only their heading was reworded.
    # So one counts as in use if it has no partner, while a new row without a partner has the same title.
    unpaired_titles = {meanings(new)[key].title for key in meanings(new).keys() - new_keys.values()}
    for key in target_columns(old):
        if key not in new_keys and meanings(old)[key].title in unpaired_titles:
            used_keys.add(key)
    return [
        *_doubts("units", used_units, _unit_meanings(old), _unit_meanings(new), redated=()),
        *_doubts("keys", used_keys, meanings(old), meanings(new), redated_keys),
    ]


def unit_partners(old: Rules, new: Rules) -> dict[str, str]:
    """Return the new id of each unit that keeps its name, or else its id."""
    by_name = partners(_unit_meanings(old), _unit_meanings(new))
    unpaired = new.titles.keys() - by_name.values()
    return {unit: unit for unit in old.titles if unit in unpaired} | by_name


def _unit_meanings(rules: Rules) -> dict[str, Meaning]:
    return {unit: Meaning(title) for unit, title in rules.titles.items()}


def _distinct(column: str, *tables: Any) -> set[str]:
    return {value for rows in tables for value in rows.order_by().values_list(column, flat=True).distinct()}


def _doubts(
    kind: str, used: Container[str], old: Mapping[str, Meaning], new: Mapping[str, Meaning], redated: Container[str]
) -> Iterator[Doubt]:
    """Yield a doubt for each *used* id that does not keep its meaning, with the new ids that it may have become.

    The *redated* ones have figures in a period whose days have changed, so they are never paired automatically.
    """
    pairs = {old_id: new_id for old_id, new_id in partners(old, new).items() if old_id not in redated}
    unchanged = {old_id for old_id, new_id in pairs.items() if old_id == new_id}
    # An id can only become one of its own sort: a measure another measure, a target another target.
    labels_by_sort: dict[tuple[str, ...], dict[str, cr.Text]] = defaultdict(dict)
    for new_id, meaning in new.items():
        if new_id not in unchanged:
            labels_by_sort[sort_of(new_id)][new_id] = meaning.label

    for old_id, meaning in old.items():
        if old_id not in used or old_id in unchanged:
            continue
        candidates = _likeliest_first(labels_by_sort[sort_of(old_id)], new, old_id, meaning)
        # A count and entered points may have one title, and a figure of one is wrong as the other.
        unlike = [new_id for new_id in candidates if new[new_id].counted_in[:1] != meaning.counted_in[:1]]
        candidates |= {new_id: new[new_id].label_with_unit for new_id in unlike}
        title = meaning.label_with_unit if unlike else meaning.label
        yield Doubt(kind, old_id, title, candidates, moved_to=pairs.get(old_id, ""))


def _likeliest_first(
    labels: Mapping[str, cr.Text], new: Mapping[str, Meaning], old_id: str, old: Meaning
) -> dict[str, cr.Text]:
    """Order the *labels* of new ids: first those with the old title, and among equals the one with the old id."""
    in_order = sorted(labels, key=lambda new_id: (new[new_id].title != old.title, new_id != old_id))
    return {new_id: labels[new_id] for new_id in in_order}
