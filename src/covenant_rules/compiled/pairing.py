"""Which criterion or measure of one edition is which of another. Offices change numbers, so titles decide."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Container, Hashable, Iterable, Mapping, Sequence
from typing import TypeVar

from covenant_rules.compiled.covenant import Covenant, measures_behind
from covenant_rules.formula.units_of_measure import split_unit
from covenant_rules.text.names import name_key

Key = TypeVar("Key", bound=Hashable)
Description = tuple[str, ...]


def pair_by_title(
    old: Mapping[Key, str | Iterable[Sequence[str]]],
    new: Mapping[Key, str | Iterable[Sequence[str]]],
) -> dict[Key, Key]:
    """Return the new id of each thing of an old edition that the new edition surely still has.

    An imported table takes its ids from its row numbers, so they change when a row is inserted.
    Use this to carry over what you have stored under those ids.

    >>> import covenant_rules as cr
    >>> cr.pair_by_title({"1": "Water", "2": "Jobs"}, {"1": "Forest", "2": "Water"})
    {'1': '2'}

    Where a title says too little, give a list of descriptions in its place. A description is a
    tuple of titles, such as those of a measure and of its criterion.

    >>> old = {"1-1": [("Cases", "Late reports")], "2-1": [("Cases", "Absence")]}
    >>> cr.pair_by_title(old, {"1-1": [("Cases", "Absence")]})
    {'2-1': '1-1'}

    Two things are paired if they alone share a description, and longer descriptions are tried first.
    Case, spacing and a final full stop do not count. Things that no description tells apart are
    paired only if all of them keep their ids. Whatever is left out is gone, reworded or unsure:
    ask a person about it.
    """
    before = _descriptions(old)
    after = _descriptions(new)
    lengths = {len(one) for descriptions in before.values() for one in descriptions}
    pairs: dict[Key, Key] = {}
    for length in sorted(lengths, reverse=True):
        pairs |= _sure_pairs(
            _by_description(before, length, pairs),
            _by_description(after, length, set(pairs.values())),
        )
    return {key: pairs[key] for key in old if key in pairs}


def pair_measures(old: Covenant, new: Covenant) -> dict[str, str]:
    """Return the new id of each measure that asks the same under the same criterion, in any unit of measure."""
    return pair_by_title(_measure_descriptions(old), _measure_descriptions(new))


def _measure_descriptions(covenant: Covenant) -> dict[str, list[Description]]:
    """Describe each measure with its criteria, since many have a title such as “Số trường hợp”."""
    places: dict[str, list[Description]] = defaultdict(list)
    for content in covenant.contents:
        for criterion in content.criteria:
            title = criterion.title.vi
            above = [content.title.vi, *(heading.title.vi for heading in criterion.headings)]
            for name in {name for line in criterion.lines for name in line.measures}:
                for reported in measures_behind(name, covenant):
                    places[reported.partition("@")[0]] += [(title, *above), (title,)]
    descriptions = {}
    for name, measure in covenant.measures.items():
        question, _unit = split_unit(measure.title.vi)
        descriptions[name] = [(question, *place) for place in places.get(name, [()])]
    return descriptions


def _descriptions(
    things: Mapping[Key, str | Iterable[Sequence[str]]],
) -> dict[Key, set[Description]]:
    """Return the descriptions of each thing, in a form that all spellings share."""
    descriptions = {}
    for key, given in things.items():
        listed = [given] if isinstance(given, str) else given
        descriptions[key] = {_comparable(titles) for titles in listed}
    return descriptions


def _comparable(titles: Sequence[str]) -> Description:
    if isinstance(titles, str):
        return (name_key(titles),)
    return tuple(map(name_key, titles))


def _by_description(
    things: Mapping[Key, set[Description]], length: int, paired: Container[Key]
) -> dict[Description, set[Key]]:
    """Return the things that are not yet *paired*, under each of their descriptions of this *length*."""
    keys = defaultdict(set)
    for key, descriptions in things.items():
        for description in descriptions:
            if len(description) == length and key not in paired:
                keys[description].add(key)
    return keys


def _sure_pairs(
    old: Mapping[Description, set[Key]], new: Mapping[Description, set[Key]]
) -> dict[Key, Key]:
    """Return the pairs that some description gives and no other contradicts."""
    found: set[tuple[Key, Key]] = set()
    for description in old.keys() & new.keys():
        before = old[description]
        after = new[description]
        if before == after:
            found.update((key, key) for key in before)
        elif len(before) == len(after) == 1:
            found.update(zip(before, after, strict=True))
    as_old = Counter(key for key, _ in found)
    as_new = Counter(partner for _, partner in found)
    return {key: partner for key, partner in found if as_old[key] == as_new[partner] == 1}
