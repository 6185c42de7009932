"""What a saved figure means beyond the title of its row, so that a new edition cannot change that unnoticed."""

from __future__ import annotations

from collections import defaultdict

import covenant_rules as cr
from attrs import frozen

from covenant_rules_server.state.keys import Key, Mark
from covenant_rules_server.state.questions import subjects
from covenant_rules_server.state.rules import Rules
from covenant_rules_server.state.targets import typed_measure

SCALED_UNITS = ("money", "count", "number")


@frozen
class Meaning:
    """What a row asks, under which criteria it stands, and what it is counted in."""

    title: cr.Text
    owners: tuple[cr.Text, ...] = ()
    counted_in: tuple[str, ...] = ()

    @property
    def label(self) -> cr.Text:
        """Its title, after that of its first owner where that says more."""
        if not self.owners or self.owners[0].vi in self.title.vi:
            return self.title
        return cr.Text.joined(": ", [self.owners[0], self.title])

    def stands_with(self, other: Meaning) -> bool:
        """Say whether both have an owner in common, as far as they have any."""
        if not self.owners or not other.owners:
            return True
        return any(own.vi == theirs.vi for own in self.owners for theirs in other.owners)


def meanings(rules: Rules) -> dict[str, Meaning]:
    """Return the meaning of all that a figure can be about, by its key without a period."""
    covenant = rules.bloc.covenant
    of_measures = defaultdict(list)
    of_lines = defaultdict(list)
    for criterion in covenant.criteria:
        for line in criterion.lines:
            of_lines[line.id].append(criterion.title)
            for name in line.measures:
                of_measures[name].append(criterion.title)
    by_key = {}
    for subject, title in subjects(rules).items():
        key = Key.parse(subject)
        if key.mark in (Mark.MEASURE, Mark.INVALID):
            unit = covenant.measures[key.name].quantity.unit
            by_key[subject] = Meaning(title, tuple(of_measures[key.name]), (unit, _scale(unit, title)))
        elif key.mark in (Mark.TARGET, Mark.WAIVER):
            by_key[subject] = Meaning(title, tuple(of_lines[key.name]))
        else:
            by_key[subject] = Meaning(title)
    return by_key


def _scale(unit: str, title: cr.Text) -> str:
    """Return how one large amount is stored under a title, which may say that it counts in millions."""
    if unit not in SCALED_UNITS:
        return ""
    return cr.read_value("1000 tỷ", cr.Quantity("money"), title=title.vi)


def moved_periods(old: Rules, new: Rules) -> set[str]:
    """Return the periods that keep their id and get other days."""
    days = {period.id: period.valid for period in old.bloc.covenant.periods}
    return {period.id for period in new.bloc.covenant.periods if days.get(period.id, period.valid) != period.valid}


def indicators(registration: cr.Registration) -> dict[str, cr.Text]:
    """Return the names of the targets that a unit typed, by the measure that holds each one's result."""
    named = {}
    for filling in registration.slots.values():
        measure = typed_measure(filling)
        if measure and filling.title:
            named[measure] = filling.title
    return named
