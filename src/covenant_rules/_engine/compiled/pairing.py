"""Which criterion or measure of one edition is which of another. Offices renumber their rows, so titles decide.

Each thing has *descriptions*: tuples of its own title and some of the titles above it, such as
`("Cases", "Late reports")`. A *pair* maps a thing's id in the old edition to its id in the new one.
"""

from __future__ import annotations

import re
from collections import Counter, defaultdict
from collections.abc import Container, Hashable, Iterable, Mapping, Sequence

from covenant_rules._common.names import name_key
from covenant_rules._engine.compiled.covenant import Covenant, underlying_measures
from covenant_rules._engine.compiled.titles import without_number_and_points
from covenant_rules._engine.formula.quantity import declared_title
from covenant_rules._engine.formula.units_of_measure import last_brackets, split_unit

Description = tuple[str, ...]

_YEAR = re.compile(r"(?<![\w/.,])(?:năm )?20\d\d(?![\w/])")
_AMOUNT = r"\b\d++(?:[.,]\d+)*+ ?+"
_SCALE = r"(?:nghìn|ngàn|triệu|tỷ|tỉ)\b"
# Such as “tối thiểu 80” (at least 80). But in “đạt 3 sao” (with 3 stars) the number says what is counted.
_THRESHOLD = (
    r"(?:\b(?:đạt(?: từ| trên)?|cho|tối thiểu|ít nhất|tối đa|không quá|at least|at most)|[≥≤]) ?"
    rf"{_AMOUNT}(?!sao|tuổi|tiêu chí|tháng)"
)


def pair_by_title[Key: Hashable](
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


def pair_by_elimination[Key: Hashable](
    old: Mapping[Key, Iterable[Description]], new: Mapping[Key, Iterable[Description]]
) -> dict[Key, Key]:
    """Pair by title, and also the things of a repeated title that are left over on both sides.

    Their heading may have been reworded or replaced, so the caller must warn of them.
    """
    return _pair(_descriptions(old), _descriptions(new), only_sure=False)


def with_further_pairs[Key: Hashable](
    pairs: Mapping[Key, Key], further: Mapping[Key, Key]
) -> dict[Key, Key]:
    """Return *pairs*, and those of *further* whose old and new ids are both still unpaired."""
    taken = set(pairs.values())
    free = {key: partner for key, partner in further.items() if partner not in taken}
    return {**free, **pairs}


def place_descriptions(title: str, headings: Sequence[str], content: str) -> list[Description]:
    """Return a criterion's descriptions, with several choices of the titles above it, since some may change."""
    path = " / ".join(headings)
    descriptions = [(title, path, content), (title, content), (title,)]
    if headings:
        descriptions += [(title, path), (title, headings[-1])]
    return descriptions


def pair_measures(old: Covenant, new: Covenant) -> dict[str, str]:
    """Return the new id of each measure that asks the same under the same criterion.

    Its unit of measure may differ, and so may a year, a threshold or points in the titles.
    """
    before = _measure_descriptions(old)
    after = _measure_descriptions(new)
    # Exact titles come first. The rest are paired by titles without their year and threshold.
    in_any_year = pair_by_title(_for_any_year(before, old), _for_any_year(after, new))
    return with_further_pairs(pair_by_title(before, after), in_any_year)


def _measure_descriptions(covenant: Covenant) -> dict[str, list[Description]]:
    """Return each measure's descriptions: its title, followed by each description of a criterion that uses it.

    The title alone is often as vague as “Số trường hợp” (number of cases).
    """
    users_by_measure: dict[str, list[Description]] = defaultdict(list)
    for content in covenant.contents:
        for criterion in content.criteria:
            headings = [heading.title.vi for heading in criterion.headings]
            of_criterion = place_descriptions(criterion.title.vi, headings, content.title.vi)
            for name in {name for line in criterion.lines for name in line.measures}:
                for reported in underlying_measures(name, covenant):
                    measure_id, _, _period = reported.partition("@")
                    users_by_measure[measure_id] += of_criterion
    descriptions = {}
    for name, measure in covenant.measures.items():
        title, _unit = split_unit(declared_title(measure).vi)
        users = users_by_measure.get(name, [()])  # an unused measure has only its title
        descriptions[name] = [(title, *user) for user in users]
    return descriptions


def _for_any_year(
    measures: Mapping[str, list[Description]], covenant: Covenant
) -> dict[str, list[Description]]:
    """Return the descriptions of *measures* without what changes yearly in their titles, such as thresholds.

    So “Trồng 800 ha rừng năm 2026” (plant 800 ha of forest in 2026) can be paired with “Trồng 900 ha rừng năm 2027”.
    """
    lasting: dict[str, list[Description]] = defaultdict(list)
    for name, descriptions in measures.items():
        # A number is known as a threshold by the measure's own unit after it, such as the "ha" of "Trồng rừng (ha)".
        unit_of_measure = last_brackets(declared_title(covenant.measures[name]).vi)
        for titles in descriptions:
            bare = map(without_number_and_points, titles)
            stripped = (_without_year_and_threshold(title, unit_of_measure) for title in bare)
            lasting[name].append(tuple(stripped))
    return lasting


def _without_year_and_threshold(title: str, unit: str) -> str:
    """Return *title* in lower case, without its year and the threshold that it sets in the measure's *unit*.

    With the unit "ha", “Trồng 800 ha rừng năm 2026” (plant 800 ha of forest in 2026) loses “800” and “năm 2026”.
    Any other number, as in “loại 2” (type 2), tells things apart and stays.
    """
    own_unit = _own_unit_pattern(unit.lower())
    # After words such as "at least", a number is a threshold unless it is a per cent or a sum in another unit.
    title = re.sub(rf"{_THRESHOLD}(?:{own_unit}|(?!%|{_SCALE}))", "", title.lower())
    title = re.sub(rf"{_AMOUNT}(?:{own_unit})", "", title)
    return _YEAR.sub("", title)


def _own_unit_pattern(unit: str) -> str:
    """Return a pattern for what follows a threshold in a title, so that it can be removed; the *unit* may be empty.

    For a measure of money, “Thu 5 tỷ” (collect 5 billion) becomes “Thu”. But for one that counts projects,
    “Dự án trên 5 tỷ” (projects above 5 billion) stays whole, since the sum says which projects count.
    """
    # The alternatives: a word of scale such as "tỷ" (billion), a per cent sign, or the unit itself.
    # The last two are only looked ahead at, so that they stay in the title when the number is removed.
    endings = []
    is_money = re.match(rf"{_SCALE}|đồng", unit)
    if not unit or is_money:
        endings += [_SCALE, "(?=%)"]
    elif "%" in unit:
        endings.append("(?=%)")
    if unit:
        endings.append(rf"(?:{_SCALE} )?(?={re.escape(unit)}\b)")
    return "|".join(endings)


def _pair[Key: Hashable](
    old: Mapping[Key, set[Description]], new: Mapping[Key, set[Description]], *, only_sure: bool
) -> dict[Key, Key]:
    """Return the new id for each old one that can be paired, trying the longest descriptions first.

    With *only_sure*, a description that different things share pairs none of them, even if only one is left.
    """
    lengths = {len(description) for descriptions in old.values() for description in descriptions}
    pairs: dict[Key, Key] = {}
    for length in sorted(lengths, reverse=True):
        before = _by_description(old, length, paired=pairs)
        after = _by_description(new, length, paired=set(pairs.values()))
        if only_sure:
            before = _without_ambiguous(before, old, length)
            after = _without_ambiguous(after, new, length)
        pairs |= _sure_pairs(before, after)
    return {key: pairs[key] for key in old if key in pairs}


def _descriptions[Key: Hashable](
    things: Mapping[Key, str | Iterable[Sequence[str]]],
) -> dict[Key, set[Description]]:
    """Return the descriptions of each thing, in a form that all spellings share."""
    descriptions = {}
    for key, given in things.items():
        listed = [(given,)] if isinstance(given, str) else given
        descriptions[key] = {_comparable(titles) for titles in listed}
    return descriptions


def _comparable(titles: Sequence[str]) -> Description:
    if isinstance(titles, str):  # a program listed a single title without its tuple
        return (name_key(titles),)
    return tuple(map(name_key, titles))


def _by_description[Key: Hashable](
    things: Mapping[Key, set[Description]], length: int, paired: Container[Key]
) -> dict[Description, set[Key]]:
    """Return the things that are not yet *paired*, under each of their descriptions of this *length*."""
    keys = defaultdict(set)
    for key, descriptions in things.items():
        for description in descriptions:
            if len(description) == length and key not in paired:
                keys[description].add(key)
    return keys


def _without_ambiguous[Key: Hashable](
    unpaired: Mapping[Description, set[Key]], things: Mapping[Key, set[Description]], length: int
) -> dict[Description, set[Key]]:
    """Return *unpaired* without the descriptions that stand for several different *things* of their edition.

    *unpaired* has the ids that still need a partner, by their descriptions of *length* titles. If two measures are
    `("Cases", "Late reports")` and `("Cases", "Absence")`, then `("Cases",)` is dropped, even if one is paired already.
    """
    longer_descriptions = {
        key: frozenset(description for description in descriptions if len(description) > length)
        for key, descriptions in things.items()
    }
    all_ids = _by_description(things, length, paired=())
    kept = {}
    for description, unpaired_ids in unpaired.items():
        # Things count as different only if their longer descriptions differ.
        is_ambiguous = len({longer_descriptions[key] for key in all_ids[description]}) > 1
        # A measure that is only `("Cases",)` keeps that description, since nothing else could pair it.
        has_longer_description = any(longer_descriptions[key] for key in unpaired_ids)
        if not (is_ambiguous and has_longer_description):
            kept[description] = unpaired_ids
    return kept


def _sure_pairs[Key: Hashable](
    old: Mapping[Description, set[Key]], new: Mapping[Description, set[Key]]
) -> dict[Key, Key]:
    """Return the pairs that some description gives and no other contradicts."""
    candidates: set[tuple[Key, Key]] = set()
    for description in old.keys() & new.keys():
        old_ids = old[description]
        new_ids = new[description]
        if old_ids == new_ids:  # all things of this description kept their ids
            candidates.update((key, key) for key in old_ids)
        elif len(old_ids) == len(new_ids) == 1:  # the only one was renumbered
            candidates.update(zip(old_ids, new_ids, strict=True))
    # An id that is proposed for two different partners is paired with neither.
    old_counts = Counter(old_id for old_id, _ in candidates)
    new_counts = Counter(new_id for _, new_id in candidates)
    return {
        old_id: new_id
        for old_id, new_id in candidates
        if old_counts[old_id] == 1 and new_counts[new_id] == 1
    }
