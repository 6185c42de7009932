"""Find stages and units that are probably one, but were written in two ways."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from collections.abc import Set as AbstractSet
from typing import TypeVar

from covenant_rules._common.diagnostics import did_you_mean
from covenant_rules._common.language import fold_for_search
from covenant_rules._common.unit_names import loose_names
from covenant_rules._load.tabular.cells import MAX_STAGES

MAX_NAMESAKES = 50  # that a name is compared with
_Unit = TypeVar("_Unit")


def similarly_spelt_stages(stages: Sequence[str]) -> Iterator[tuple[str, str]]:
    """Yield each stage that is written like an earlier one, with that one.

    >>> list(similarly_spelt_stages(["appraisal", "self", "apraisal"]))
    [('apraisal', 'appraisal')]
    """
    earlier: dict[str, str] = {}  # by the name in lower case and without diacritics
    for stage in stages[:MAX_STAGES]:
        folded = fold_for_search(stage)
        near = earlier.get(did_you_mean(folded, earlier) or "")
        if near is not None:
            yield stage, near
        earlier.setdefault(folded, stage)


def likely_split_units(
    reported: Mapping[str, AbstractSet[object]], blocs: Mapping[str, object]
) -> Iterator[tuple[str, str]]:
    """Yield the pairs of units that are named alike, have *reported* no figure in common, and are not in two *blocs*.

    >>> list(likely_split_units({"Tân Hòa": {"revenue"}, "UBND xã Tân Hòa": {"late"}}, {}))
    [('UBND xã Tân Hòa', 'Tân Hòa')]
    """
    # Of each unit its full name, and then shorter ones without its district or province.
    names = {unit: loose_names(unit) for unit, keys in reported.items() if keys}
    units_by_full_name: dict[str, list[str]] = defaultdict(list)
    # A name without its province must be there before the one with it looks for it.
    for unit in sorted(names, key=lambda unit: len(names[unit])):
        namesakes = (
            namesake
            for name in names[unit]
            if name
            for namesake in units_by_full_name[name][:MAX_NAMESAKES]
        )
        for namesake in namesakes:
            named_blocs = {blocs[each] for each in (unit, namesake) if each in blocs}
            if len(named_blocs) <= 1 and reported[unit].isdisjoint(reported[namesake]):
                yield unit, namesake
                break
        full_name = names[unit][0]
        units_by_full_name[full_name].append(unit)


def likely_misspelt_corrections(
    newcomers: Collection[_Unit],
    names: Mapping[_Unit, str],
    blocs: Mapping[_Unit, object],
    reported: Callable[[_Unit], AbstractSet[tuple[object, str]]],
) -> Iterator[tuple[_Unit, _Unit]]:
    """Yield each of the *newcomers* whose rows may be corrections for another unit, with that one.

    A newcomer has rows only at stages that correct another. Real neighbours often differ in one letter, so that alone
    is no sign. But a unit that reports late gives most figures, and a correction gives few.
    *reported* returns the stage and the key of each filled cell of a unit.

    >>> cells = {1: {("self", "rate"), ("self", "late")}, 2: {("final", "rate")}}
    >>> list(likely_misspelt_corrections([2], {1: "An Bình", 2: "An Bìn"}, {}, cells.get))
    [(2, 1)]
    """
    if not newcomers:
        return
    by_spelling: dict[str, list[_Unit]] = defaultdict(list)
    for unit in newcomers:
        for spelling in _spellings(names[unit]):
            by_spelling[spelling].append(unit)
    for near, name in names.items():
        alike = (by_spelling.get(spelling, [])[:MAX_NAMESAKES] for spelling in _spellings(name))
        for unit in dict.fromkeys(unit for units in alike for unit in units):
            named_blocs = {blocs[each] for each in (unit, near) if each in blocs}
            if len(named_blocs) <= 1 and _may_correct(reported(unit), reported(near)):
                yield unit, near


def _spellings(name: str) -> list[str]:
    """Return the bare *name*, and it without each letter in turn. Two names that are one slip apart share one of these.

    Numbers and short words keep their letters, since they tell `Phòng A` from `Phòng B`.

    >>> _spellings("Xã An Phú")
    ['an phu', 'an hu', 'an pu', 'an ph']
    """
    bare = loose_names(name)[0]
    letters = (at for word in re.finditer("[a-z]{3,}", bare) for at in range(*word.span()))
    return [bare, *(bare[:at] + bare[at + 1 :] for at in letters)] if bare else []


def _may_correct(
    cells: AbstractSet[tuple[object, str]], of_near: AbstractSet[tuple[object, str]]
) -> bool:
    """Say whether *cells* give at most half the figures of those *of_near*, and none that it gives at that stage."""
    count, near_count = (len({key for _, key in each}) for each in (cells, of_near))
    return 0 < 2 * count <= near_count and cells.isdisjoint(of_near)
