"""What a saved figure means beyond the title of its row, so that a new edition cannot change that unnoticed."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Mapping
from hashlib import blake2s

import covenant_rules as cr
from attrs import evolve, frozen

from covenant_rules_server.state.caching import MAX_YEARS, cached
from covenant_rules_server.state.keys import Key, Mark, split_period
from covenant_rules_server.state.rules import Rules
from covenant_rules_server.state.targets import SLOT_PARTS, Target, lines_of, open_targets, slot_key, typed_measure
from covenant_rules_server.state.tasks import task_key

SCALED_UNITS = ("money", "count", "number")
TARGET_OF = cr.Text(vi="Chỉ tiêu về {}", en="Target for {}")


@frozen
class Meaning:
    """What a row asks, under which criteria it stands, and what it is counted in.

    Its *line* and its *place*, from its heading up to its content, only tell it from rows that are alike in the rest.
    It *has_namesake* if such a row stands in another place.
    """

    title: cr.Text
    owners: tuple[cr.Text, ...] = ()
    counted_in: tuple[str, ...] = ()
    place: tuple[str, ...] = ()
    line: tuple[str, ...] = ()
    has_namesake: bool = False

    @property
    def label(self) -> cr.Text:
        """Its title, after its place and its first owner where these say more."""
        above = [cr.Text.same(title) for title in reversed(self.place)] if self.has_namesake else []
        if self.owners and self.owners[0].vi not in self.title.vi:
            above.append(self.owners[0])
        return cr.Text.joined(": ", [*above, self.title])

    def has_other_heading(self, other: Meaning) -> bool:
        """Say whether both differ in the place that tells namesakes apart."""
        return (self.has_namesake or other.has_namesake) and self.place != other.place

    def stands_with(self, other: Meaning) -> bool:
        """Say whether both have an owner in common, if they have any, and the place that tells namesakes apart."""
        if self.has_other_heading(other) and not _are_alike(self.place, other.place):
            return False
        if not self.owners or not other.owners:
            return True
        return any(own.vi == theirs.vi for own in self.owners for theirs in other.owners)


def _are_alike(old_place: tuple[str, ...], new_place: tuple[str, ...]) -> bool:
    """Say whether each heading has at most gained words or lost some, as from “Cây lúa” to “Cây lúa nước”."""
    if len(old_place) != len(new_place):
        return False
    for old_title, new_title in zip(old_place, new_place, strict=True):
        old_words = set(re.findall(r"\w+", old_title.casefold()))
        new_words = set(re.findall(r"\w+", new_title.casefold()))
        if old_words - new_words and new_words - old_words:
            return False
    return True


@cached(MAX_YEARS)
def subjects(rules: Rules) -> dict[str, cr.Text]:
    """Return the title of everything that a figure can be about, by its key without a period."""
    covenant = rules.bloc.covenant
    titles = {"not_applicable:": cr.Text(vi="Kỳ không đánh giá", en="Period not assessed")}
    titles |= {task_key(name, None): task_list.title for name, task_list in covenant.tasks.items()}
    for name, measure in covenant.measures.items():
        titles |= dict.fromkeys((name, f"invalid:{name}"), measure.title)
    titles |= {f"not_applicable:{name}": covenant.measures[name].title for name in covenant.jurors}
    for name, node in covenant.nodes.items():
        titles |= {f"{mark}:{name}": node.title for mark in ("points", "agreed", "self_score", "not_applicable")}
    for criterion in covenant.criteria:
        if criterion.slot:
            titles |= {slot_key(criterion.id, part): criterion.title for part in SLOT_PARTS}
    for registration in rules.bloc.registrations:
        titles |= {f"waiver:{line.id}": line.title for line in lines_of(covenant, registration)}
        titles |= {target.key: target.title for target in open_targets(covenant, registration)}
    return titles


@cached(MAX_YEARS)
def meanings(rules: Rules) -> Mapping[str, Meaning]:
    """Return the meaning of all that a figure can be about, by its key without a period."""
    covenant = rules.bloc.covenant
    of_measures = defaultdict(list)
    of_lines = defaultdict(list)
    places: dict[str, tuple[str, ...]] = {}
    line_names: dict[str, tuple[str, ...]] = {}
    line_places: dict[str, tuple[str, ...]] = {}
    measure_places: dict[str, tuple[str, ...]] = {}
    for content in covenant.contents:
        for criterion in content.criteria:
            place = (*(heading.title.vi for heading in reversed(criterion.headings)), content.title.vi)
            places[criterion.id] = place
            for line in criterion.lines:
                of_lines[line.id].append(criterion.title)
                line_names[line.id] = (line.effect, line.title.vi)
                line_places[line.id] = place
                for name in line.measures:
                    of_measures[name].append(criterion.title)
                    measure_places[name] = place
    by_key = {}
    for subject, title in subjects(rules).items():
        key = Key.parse(subject)
        if key.mark in (Mark.MEASURE, Mark.INVALID):
            counted_in = _counted_in(covenant.measures[key.name].quantity, title)
            by_key[subject] = Meaning(title, tuple(of_measures[key.name]), counted_in, measure_places.get(key.name, ()))
        elif key.mark in (Mark.TARGET, Mark.WAIVER):
            by_key[subject] = Meaning(
                title, tuple(of_lines[key.name]), place=line_places.get(key.name, ()), line=line_names.get(key.name, ())
            )
        else:
            by_key[subject] = Meaning(title, place=places.get(key.name, ()))
    # A target of the covenant is a level of its indicator, which may be replaced under the same criterion.
    for target in _shared_targets(rules):
        title = TARGET_OF.filled(target.unit_hint)
        by_key[target.key] = evolve(by_key[target.key], title=title, counted_in=_counted_in(target.quantity, title))
    return _with_namesakes(by_key)


def _with_namesakes(by_key: Mapping[str, Meaning]) -> dict[str, Meaning]:
    names = {key: (sort_of(key), meaning.label) for key, meaning in by_key.items()}
    places = defaultdict(set)
    for key, meaning in by_key.items():
        if meaning.place:
            places[names[key]].add(meaning.place)
    return {key: evolve(meaning, has_namesake=len(places[names[key]]) > 1) for key, meaning in by_key.items()}


def question_id(rules: Rules, key: str) -> str:
    """Return what a browser knows a question by: unlike its *key*, it is the same under any number."""
    subject, period = split_period(key)
    meaning = meanings(rules).get(subject)
    if meaning is None:
        return key
    titles = [title.vi for title in (meaning.title, *meaning.owners)]
    words = (sort_of(subject), period, titles, meaning.counted_in, meaning.line, meaning.place)
    return blake2s(repr(words).encode(), digest_size=8).hexdigest()


def _shared_targets(rules: Rules) -> list[Target]:
    """Return the targets that every unit registers, whatever it puts into its slots."""
    if not rules.bloc.registrations:
        return []
    covenant = rules.bloc.covenant
    lines = {line.id for line in covenant.lines}
    return [target for target in open_targets(covenant, rules.bloc.registrations[0]) if target.line in lines]


def partners(old: Mapping[str, Meaning], new: Mapping[str, Meaning]) -> dict[str, str]:
    """Return the new key of all that surely asks the same and is counted alike."""
    return cr.pair_by_title(_descriptions(old), _descriptions(new))


def _descriptions(by_key: Mapping[str, Meaning]) -> dict[str, list[tuple[str, ...]]]:
    descriptions: dict[str, list[tuple[str, ...]]] = {}
    for key, meaning in by_key.items():
        kind = " ".join([*sort_of(key), *meaning.counted_in])
        place = (*meaning.line, *meaning.place)
        descriptions[key] = []
        for owner in [title.vi for title in meaning.owners] or [""]:
            asks = (kind, meaning.title.vi, owner)
            descriptions[key] += [(*asks, *place[:depth]) for depth in range(len(place) + 1)]
    return descriptions


def sort_of(key: str) -> tuple[str, ...]:
    """Return what kind of figure a key is: all of it but the id, as `points` of `points:1.2`."""
    parsed = Key.parse(key)
    return parsed.mark, parsed.part


def _counted_in(quantity: cr.Quantity, title: cr.Text) -> tuple[str, ...]:
    """Return the unit, and how one large amount is stored under a title, which may say that it counts in millions."""
    if quantity.unit not in SCALED_UNITS:
        return (quantity.unit,)
    return quantity.unit, cr.read_value("1000 tỷ", cr.Quantity("money"), title=title.vi)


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
