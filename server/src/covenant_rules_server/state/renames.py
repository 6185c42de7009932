"""Which units and measures of stored acts a new edition no longer has under the same id, title and meaning."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Container, Iterator, Mapping
from typing import Any

import covenant_rules as cr
from attrs import field, frozen

from covenant_rules_server.models import Evidence, Figure, Membership, Signature, Year
from covenant_rules_server.state.answers import Answer, Answers
from covenant_rules_server.state.keys import RETIRED, in_period, split_period
from covenant_rules_server.state.levels import left_behind, level_columns
from covenant_rules_server.state.meanings import Meaning, meanings, moved_periods, partners, sort_of
from covenant_rules_server.state.rules import Rules


@frozen
class Renames:
    """New ids by old ones, of units and of keys without their period. What is given up gets a `RETIRED` id.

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
        subject, period = split_period(key)
        return in_period(self.keys.get(subject, subject), period)

    def between(self, old: Rules, new: Rules) -> dict[str, str]:
        """Return these new keys together with those that nobody had to be asked about."""
        return {**partners(meanings(old), meanings(new)), **self.keys}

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
    """Something with acts or levels whose id is gone, or has another meaning now; *suggestion* is what it may be."""

    kind: str  # a field of `Renames`
    old: str
    title: cr.Text
    candidates: Mapping[str, cr.Text]
    suggestion: str
    is_sure: bool  # it has only moved, so nobody is asked
    needs_review: bool  # a changed folder waits for the head


def doubts(year: Year, old: Rules, new: Rules) -> list[Doubt]:
    """Return what the head must be asked. A changed title counts, since a table that gains a row is renumbered."""
    figures = Figure.objects.filter(round__year=year)
    files = Evidence.objects.filter(round__year=year)
    signatures = Signature.objects.filter(round__year=year)
    units = _distinct("unit", figures, files, signatures, Membership.objects.filter(year=year, member__key=None))
    stored = [split_period(key) for key in _distinct("measure", figures, files)]
    moved = moved_periods(old, new)
    redated = {subject for subject, period in stored if period in moved}
    pairs = Renames().between(old, new)
    used = {subject for subject, _period in stored} | left_behind(old, new, pairs)
    # Levels that came from a file have no acts, and would be lost with a reworded heading.
    unpaired = {meanings(new)[key].title for key in meanings(new).keys() - pairs.values()}
    used |= {key for key in level_columns(old) if key not in pairs and meanings(old)[key].title in unpaired}
    return [
        *_doubts("units", units, _unit_meanings(old), _unit_meanings(new), ()),
        *_doubts("keys", used, meanings(old), meanings(new), redated),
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
    pairs = {name: other for name, other in partners(old, new).items() if name not in redated}
    kept = {name for name, other in pairs.items() if name == other}
    unpaired = new.keys() - pairs.values()
    labels: dict[tuple[str, ...], dict[str, cr.Text]] = defaultdict(dict)
    for name, meaning in new.items():
        if name not in kept:
            labels[sort_of(name)][name] = meaning.label
    for name, meaning in old.items():
        if name not in used or name in kept:
            continue
        suggestion = pairs.get(name, "")
        is_reworded = not suggestion and name in unpaired and meaning.stands_with(new[name])
        # Two cases are not two points, so only the head may say that such figures stay.
        if is_reworded and name not in redated and meaning.counted_in == new[name].counted_in:
            suggestion = name
        offered = labels[sort_of(name)]
        likeliest_first = sorted(offered, key=lambda other: (new[other].title != meaning.title, other != name))
        candidates = {other: offered[other] for other in likeliest_first}
        # One more word can reverse a heading, as in “Phi nông nghiệp”.
        needs_review = suggestion != name or meaning.has_other_heading(new[name])
        yield Doubt(kind, name, meaning.label, candidates, suggestion, is_sure=name in pairs, needs_review=needs_review)
