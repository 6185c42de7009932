"""Find stages and units that are probably one, but were written in two ways."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from collections.abc import Set as AbstractSet

from covenant_rules._common.diagnostics import did_you_mean
from covenant_rules._common.language import fold_for_search
from covenant_rules._common.unit_names import loose_names
from covenant_rules._load.tabular.cells import MAX_STAGES

MAX_NAMESAKES = 50  # that a name is compared with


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
