"""Which criterion or measure of one edition is which of another. Offices change numbers, so titles decide."""

from __future__ import annotations

import re
from collections import Counter, defaultdict
from collections.abc import Container, Hashable, Iterable, Mapping, Sequence
from typing import TypeVar

from covenant_rules.compiled.covenant import Covenant, underlying_measures
from covenant_rules.formula.units_of_measure import last_brackets, split_unit
from covenant_rules.text.names import name_key

Key = TypeVar("Key", bound=Hashable)
Description = tuple[str, ...]

_YEAR = re.compile(r"(?<![\w/.,])(?:năm )?20\d\d(?![\w/])")
_AMOUNT = r"\b\d++(?:[.,]\d+)*+ ?+"
_SCALE = r"(?:nghìn|ngàn|triệu|tỷ|tỉ)\b"
# In “đạt 3 sao” the number says what is counted, and not how much is asked for.
_ASKED_LEVEL = (
    r"(?:\b(?:đạt(?: từ| trên)?|cho|tối thiểu|ít nhất|tối đa|không quá|at least|at most)|[≥≤]) ?"
    rf"{_AMOUNT}(?!sao|tuổi|tiêu chí|tháng)"
)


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
    A title that stands under several headings pairs nothing without its heading.
    Case, spacing and a final full stop do not count. Things that no description tells apart are
    paired only if all of them keep their ids. Whatever is left out is gone, reworded or unsure:
    ask a person about it.
    """
    return _pair(_descriptions(old), _descriptions(new), only_sure=True)


def pair_by_elimination(
    old: Mapping[Key, Iterable[Description]], new: Mapping[Key, Iterable[Description]]
) -> dict[Key, Key]:
    """Pair by title, and also the things of a repeated title that are left over on both sides.

    Their heading may have been reworded or replaced, so the caller must warn of them.
    """
    return _pair(_descriptions(old), _descriptions(new), only_sure=False)


def with_further_pairs(pairs: Mapping[Key, Key], further: Mapping[Key, Key]) -> dict[Key, Key]:
    """Return *pairs*, and those of *further* of which both sides are still free."""
    taken = set(pairs.values())
    free = {key: partner for key, partner in further.items() if partner not in taken}
    return {**free, **pairs}


def place_descriptions(title: str, headings: Sequence[str], content: str) -> list[Description]:
    """Describe a criterion so that it is still known when some of the titles above it change."""
    path = " / ".join(headings)
    descriptions = [(title, path, content), (title, content), (title,)]
    if headings:
        descriptions += [(title, path), (title, headings[-1])]
    return descriptions


def pair_measures(old: Covenant, new: Covenant) -> dict[str, str]:
    """Return the new id of each measure that asks the same under the same criterion.

    Its unit of measure may differ, and so may a year or a level in the titles.
    """
    before = _measure_descriptions(old)
    after = _measure_descriptions(new)
    in_any_year = pair_by_title(_for_any_year(before, old), _for_any_year(after, new))
    return with_further_pairs(pair_by_title(before, after), in_any_year)


def _measure_descriptions(covenant: Covenant) -> dict[str, list[Description]]:
    """Describe each measure with its criteria, since many have a title such as “Số trường hợp”."""
    places: dict[str, list[Description]] = defaultdict(list)
    for content in covenant.contents:
        for criterion in content.criteria:
            headings = [heading.title.vi for heading in criterion.headings]
            place = place_descriptions(criterion.title.vi, headings, content.title.vi)
            for name in {name for line in criterion.lines for name in line.measures}:
                for reported in underlying_measures(name, covenant):
                    places[reported.partition("@")[0]] += place
    descriptions = {}
    for name, measure in covenant.measures.items():
        question, _unit = split_unit(measure.title.vi)
        descriptions[name] = [(question, *place) for place in places.get(name, [()])]
    return descriptions


def _for_any_year(
    measures: Mapping[str, list[Description]], covenant: Covenant
) -> dict[str, list[Description]]:
    lasting: dict[str, list[Description]] = defaultdict(list)
    for name, descriptions in measures.items():
        unit = last_brackets(covenant.measures[name].title.vi)
        for titles in descriptions:
            lasting[name].append(tuple(_without_year_and_level(title, unit) for title in titles))
    return lasting


def _without_year_and_level(title: str, unit: str) -> str:
    """Drop “năm 2026” and the amount of “800 ha”. Any other number, as in “loại 2”, tells things apart."""
    unit = unit.lower()
    # Where projects or villages are counted, “trên 5 tỷ” or “đạt 80%” says which ones.
    endings = []
    if not unit or re.match(rf"{_SCALE}|đồng", unit):
        endings += [_SCALE, "(?=%)"]
    elif "%" in unit:
        endings.append("(?=%)")
    if unit:
        endings.append(rf"(?:{_SCALE} )?(?={re.escape(unit)}\b)")
    in_own_unit = "|".join(endings)
    title = re.sub(rf"{_ASKED_LEVEL}(?:{in_own_unit}|(?!%|{_SCALE}))", "", title.lower())
    title = re.sub(rf"{_AMOUNT}(?:{in_own_unit})", "", title)
    return _YEAR.sub("", title)


def _pair(
    old: Mapping[Key, set[Description]], new: Mapping[Key, set[Description]], *, only_sure: bool
) -> dict[Key, Key]:
    lengths = {len(one) for descriptions in old.values() for one in descriptions}
    pairs: dict[Key, Key] = {}
    for length in sorted(lengths, reverse=True):
        before = _by_description(old, length, pairs)
        after = _by_description(new, length, set(pairs.values()))
        if only_sure:
            before = _without_repeated(before, old, length)
            after = _without_repeated(after, new, length)
        pairs |= _sure_pairs(before, after)
    return {key: pairs[key] for key in old if key in pairs}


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


def _without_repeated(
    unpaired: Mapping[Description, set[Key]], things: Mapping[Key, set[Description]], length: int
) -> dict[Description, set[Key]]:
    """Drop each description that different *things* share, unless it is all that is known of the *unpaired*."""
    longer = {
        key: frozenset(one for one in descriptions if len(one) > length)
        for key, descriptions in things.items()
    }
    sharing = _by_description(things, length, ())
    kept = {}
    for description, keys in unpaired.items():
        are_alike = len({longer[key] for key in sharing[description]}) == 1
        if are_alike or not any(longer[key] for key in keys):
            kept[description] = keys
    return kept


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
