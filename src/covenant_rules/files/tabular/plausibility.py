"""Warnings about likely slips in reported figures."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from collections.abc import Set as AbstractSet

from covenant_rules.files.tabular.cells import MAX_STAGES
from covenant_rules.text.diagnostics import did_you_mean
from covenant_rules.text.language import fold_for_search
from covenant_rules.text.unit_names import loose_names

MAX_NAMESAKES = 50  # that a name is compared with


def similarly_spelt_stages(stages: Sequence[str]) -> Iterator[tuple[str, str]]:
    """Yield each stage that is written like an earlier one, such as `Final` after `final`, with that one."""
    before: dict[str, str] = {}
    for stage in stages[:MAX_STAGES]:
        near = before.get(did_you_mean(fold_for_search(stage), before) or "")
        if near is not None:
            yield stage, near
        before.setdefault(fold_for_search(stage), stage)


def likely_split_units(reported: Mapping[str, AbstractSet[object]]) -> Iterator[tuple[str, str]]:
    """Yield the pairs of units that are named alike and have *reported* no figure in common."""
    names = {unit: loose_names(unit) for unit, keys in reported.items() if keys}
    earlier: dict[str, list[str]] = defaultdict(list)
    # A name without its province must be there before the one with it looks for it.
    for unit in sorted(names, key=lambda unit: len(names[unit])):
        namesakes = (near for name in names[unit] if name for near in earlier[name][:MAX_NAMESAKES])
        for near in namesakes:
            if reported[unit].isdisjoint(reported[near]):
                yield unit, near
                break
        earlier[names[unit][0]].append(unit)
