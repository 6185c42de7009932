"""The checklist that `next-year` prints: what it *left behind*, and what it *kept* although it often changes.

*Parts* are a year's files as plain dicts, under `covenant`, `registrations`, `awards` and `links`. The *lifetime* of
a key says whether it lasts one year, is kept for review, or simply lasts. Each list holds *topics*: keys of the
catalogue, each with the units or other things that it concerns.
"""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterator, Mapping
from typing import Any

from covenant_rules._common.language import Language, say
from covenant_rules._compiler.structuring import fields_by_key
from covenant_rules._engine.compiled.bloc import Bloc, Filling
from covenant_rules._engine.compiled.covenant import Covenant
from covenant_rules._engine.compiled.targets import targets_of
from covenant_rules._engine.model.covenant import Registration
from covenant_rules._engine.model.lifetimes import Lifetime, lifetime_of
from covenant_rules._engine.model.links import Link, Source
from covenant_rules._engine.model.policy import Facts
from covenant_rules._engine.model.terms import REGISTERED
from covenant_rules._engine.rules.indicators import TARGET
from covenant_rules._engine.rules.ready import placeholders
from covenant_rules._load.definition import definition
from covenant_rules._load.ended_units import ended_units
from covenant_rules._load.links.movements import ended_movements
from covenant_rules._load.links.period_sums import term_of_sum
from covenant_rules._load.links.structuring import LAST_YEAR, YEAR
from covenant_rules._load.links.succession import abbreviated_list
from covenant_rules._load.next_values import dated_edition, lists_at_the_end

Parts = Mapping[str, Any]


def review_lines(bloc: Bloc, new: Parts, language: Language) -> Iterator[str]:
    """Yield the lines of the checklist for *new*, the year after *bloc*; an empty list has no heading."""
    lists = {"left_behind": _left_behind(bloc, new), "kept": _kept(bloc, new)}
    for heading, topics in lists.items():
        lines = [_topic_line(topic, names, language) for topic, names in topics.items() if names]
        if lines:
            yield say(f"links.{heading}", language)
            yield from lines


def _topic_line(topic: str, names: list[str], language: Language) -> str:
    line = f"  - {say(f'links.review_{topic}', language)}"
    # The facts of the year belong to nobody, so their only name is "".
    return f"{line}: {abbreviated_list(names)}" if any(names) else line


def _left_behind(bloc: Bloc, new: Parts) -> dict[str, list[str]]:
    """Return what the old year *bloc* had and the *new* year does not take over, for the user's checklist.

    Each topic comes with those whom it concerns, as in `{"targets": ["an-binh"], "unit": ["hoa-loi"]}`.
    """
    old = definition(bloc)
    # Keys that hold for one year only, such as the targets.
    topics = _owners_by_key(old, Lifetime.ONE_YEAR, Lifetime.EMPTIED)
    for key in ("path", "hash"):  # each source has a notice of its own
        topics.pop(key, None)
    topics["ended_movements"] = sorted(ended_movements(bloc))
    old_units = {unit["unit"]: unit for unit in _units(old)}
    new_units = {unit["unit"]: unit for unit in _units(new)}
    topics["unit"] += sorted(ended_units(bloc) - old_units.keys())  # those of a province's blocs
    for name, old_unit in old_units.items():
        # The unit has ended, and is not in the new year at all.
        if name not in new_units:
            topics["unit"].append(name)
            continue
        if "ranked" in old_unit and "ranked" not in new_units[name]:  # a newcomer is now ranked
            topics["ranked"].append(name)
        # Its slots stated numbers as targets, which must now be registered anew.
        if _count_open_targets(new_units[name]) > _count_open_targets(old_unit):
            topics["slot_targets"].append(name)
    return topics


def _kept(bloc: Bloc, new: Parts) -> dict[str, list[str]]:
    """Return what the *new* year took over from *bloc* but often changes, for the user's checklist.

    Each topic comes with the units, ballots or titles that it concerns.
    """
    new_units = {unit["unit"]: unit for unit in _units(new)}
    topics = _owners_by_key(new, Lifetime.REVIEWED)
    topics["slot_targets"] = [
        registration.unit
        for registration in bloc.registrations
        if _keeps_target(new_units.get(registration.unit, {}), registration.slots)
    ]
    topics["dated_lists"] = _dated_lists(bloc)
    topics["partial_sums"] = _partial_sums(bloc, new)
    # Each ballot keeps its number of members.
    topics["members"] = [ballot["id"] for ballot in (new["awards"] or {}).get("ballots", ())]
    topics["dated_titles"] = list(dict.fromkeys(_dated_titles(new, bloc)))
    return topics


def _dated_lists(bloc: Bloc) -> list[str]:
    """Return the keys of the groups and lists of staff that held for only some periods, such as `leaders@q3..q4`."""
    old = definition(bloc)
    facts = (old["awards"] or {}).get("facts") or {}
    sources = (old.get("links") or {}).get("sources", {}).values()
    tables = [facts.get("groups", {}), *(source.get("match", {}) for source in sources)]
    carried = [lists_at_the_end(table, bloc.covenant) for table in tables]
    return [
        key for table, kept in zip(tables, carried, strict=True) for key in table if key not in kept
    ]


def _partial_sums(bloc: Bloc, new: Parts) -> list[str]:
    """Return the *new* year's links that added a figure up over only some periods, such as `late (q1..q2)`.

    One that now takes the whole year has both ranges, as `overdue (q3..q4 → q1..q4)`.
    """
    old_links = bloc.links.shape.figures if bloc.links.shape else {}
    names = []
    new_links = (new["links"] or {}).get("figures", {})
    for name in new_links.keys() & old_links.keys():
        link = old_links[name]
        sources = [bloc.sources[source].covenant for source in link.from_ if source in bloc.sources]
        if any(_sums_part_of_year(link, covenant) for covenant in sources):
            ranges = dict.fromkeys((str(link.period), new_links[name]["period"]))
            names.append(f"{name} ({' → '.join(ranges)})")
    return sorted(names)


def _sums_part_of_year(link: Link, source: Covenant) -> bool:
    term = term_of_sum(link, source)
    return term is not None and len(term.periods) < len(source.periods)


def _units(parts: Parts) -> list[Parts]:
    return list((parts["registrations"] or {}).get("units", ()))


def _owners_by_key(parts: Parts, *lifetimes: Lifetime) -> dict[str, list[str]]:
    """Return which units or sources state each key that has one of *lifetimes*.

    A key's lifetime says what `next-year` does with it: drop it, or keep it for review, say. An example of the result
    is `{"targets": ["an-binh", "hoa-loi"]}`. The facts of the year belong to nobody, so their owner is "".
    """
    sources = (parts.get("links") or {}).get("sources", {})
    # Each entry is an owner's name, what it states, and the class of the model that knows the lifetimes of those keys.
    owners: list[tuple[str, Parts, type]] = [
        (unit["unit"], unit, Registration) for unit in _units(parts)
    ]
    owners.append(("", (parts["awards"] or {}).get("facts") or {}, Facts))
    owners += [(name, source, Source) for name, source in sources.items() if name != LAST_YEAR]
    owners_by_key = defaultdict(list)
    for owner, values, model_class in owners:
        for key, field in fields_by_key(model_class).items():
            # An empty value says nothing, and neither does a default such as `ranked: true`.
            says_something = values.get(key) not in (None, [], {}, "true")
            if says_something and lifetime_of(field) in lifetimes:
                owners_by_key[key].append(owner)
    return owners_by_key


def _mappings_in(value: Any) -> Iterator[Parts]:
    """Yield every mapping in *value*, at any depth, itself included."""
    if isinstance(value, Mapping):
        yield value
        value = list(value.values())
    if isinstance(value, list | tuple):
        for inner in value:
            yield from _mappings_in(inner)


def _count_open_targets(unit: Parts) -> int:
    """Return how many settings in a unit's slots say `registered`, and so still need their number."""
    mappings = _mappings_in(unit.get("slots"))
    return sum(list(mapping.values()).count(REGISTERED) for mapping in mappings)


def _keeps_target(unit: Parts, old_slots: Mapping[str, Filling]) -> bool:
    """Say whether a slot of the new year's *unit* still states a target, in place of `registered`.

    *old_slots* are the same slots as they were compiled last year, which tells which settings are targets.
    """
    for slot, written in (unit.get("slots") or {}).items():
        names = _target_names(old_slots[slot])
        targets = (mapping.get(name) for mapping in _mappings_in(written) for name in names)
        if any(isinstance(target, str) and target != REGISTERED for target in targets):
            return True
    return False


def _target_names(filling: Filling) -> set[str]:
    """Return the names of the settings that are targets in *filling*, the compiled lines of one unit's slot."""
    names = {TARGET}
    for line in filling.lines:
        names.update(target.setting for target in targets_of(line))
    if filling.ready is not None:
        # A ready criterion may have `target: $plan`. The unit then writes its target under the name `plan`.
        mappings = _mappings_in([filling.ready.definition, filling.ready.optional])
        target_values = [mapping.get(name) for mapping in mappings for name in names]
        names.update(placeholders(target_values))
    return names


def _dated_titles(parts: Parts, old: Bloc) -> Iterator[str]:
    """Yield, in quotes, the titles in the new *parts* that still name the year of *old*."""
    old_years = set(re.findall(YEAR, dated_edition(old, parts["covenant"]["edition"])))
    covenant = parts["covenant"] | {"title": ""}  # its own title has been moved on already
    for mapping in _mappings_in([parts["registrations"], parts["awards"], covenant]):
        title = mapping.get("title")
        if isinstance(title, dict):  # by language
            title = title.get("vi")
        if isinstance(title, str) and old_years.intersection(re.findall(YEAR, title)):
            yield f"“{title}”"
