"""What `next-year` left behind, and what it kept although it often changes."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterator, Mapping
from typing import Any

from covenant_rules.compiled.bloc import Bloc, Filling
from covenant_rules.compiled.targets import targets_of
from covenant_rules.compiler.structuring import fields_by_key
from covenant_rules.files.definition import definition
from covenant_rules.files.links.movements import ended_movements
from covenant_rules.files.links.structuring import LAST_YEAR, YEAR
from covenant_rules.files.links.succession import abbreviated_list
from covenant_rules.files.next_year import dated_edition
from covenant_rules.model.covenant import Registration
from covenant_rules.model.lifetimes import Lifetime, lifetime_of
from covenant_rules.model.links import Source
from covenant_rules.model.policy import Facts
from covenant_rules.model.terms import REGISTERED
from covenant_rules.rules.indicators import TARGET
from covenant_rules.rules.ready import placeholders
from covenant_rules.text.language import Language, say

Parts = Mapping[str, Any]


def review_lines(bloc: Bloc, new: Parts, language: Language) -> Iterator[str]:
    """Yield the list of things to review in *new*, the year after *bloc*."""
    old = definition(bloc)
    left_behind = _written(old, Lifetime.ONE_YEAR, Lifetime.EMPTIED)
    for key in ("path", "hash"):  # each source has a notice of its own
        left_behind.pop(key, None)
    left_behind["ended_movements"] = sorted(ended_movements(bloc))
    old_units = {unit["unit"]: unit for unit in _units(old)}
    new_units = {unit["unit"]: unit for unit in _units(new)}
    for name, unit in old_units.items():
        if name not in new_units:
            left_behind["unit"].append(name)
        elif "ranked" in unit and "ranked" not in new_units[name]:
            left_behind["ranked"].append(name)
        if name in new_units and _open_targets(new_units[name]) > _open_targets(unit):
            left_behind["slot_targets"].append(name)

    kept = _written(new, Lifetime.REVIEWED)
    kept["slot_targets"] = [
        signed.unit
        for signed in bloc.registrations
        if _keeps_target(new_units.get(signed.unit, {}), signed.slots)
    ]
    kept["members"] = [ballot["id"] for ballot in (new["awards"] or {}).get("ballots", ())]
    kept["dated_titles"] = list(dict.fromkeys(_dated_titles(new, bloc)))
    for heading, items in (("left_behind", left_behind), ("kept", kept)):
        lines = [
            f"  - {say(f'links.review_{key}', language)}{f': {abbreviated_list(names)}' if any(names) else ''}"
            for key, names in items.items()
            if names
        ]
        if lines:
            yield say(f"links.{heading}", language)
            yield from lines


def _units(parts: Parts) -> list[Parts]:
    return list((parts["registrations"] or {}).get("units", ()))


def _written(parts: Parts, *lifetimes: Lifetime) -> dict[str, list[str]]:
    """Return the keys with one of *lifetimes* that say something, each with the units or sources that have it."""
    sources = (parts.get("links") or {}).get("sources", {})
    owners: list[tuple[str, Parts, type]] = [
        (unit["unit"], unit, Registration) for unit in _units(parts)
    ]
    owners.append(("", (parts["awards"] or {}).get("facts") or {}, Facts))
    owners += [(name, source, Source) for name, source in sources.items() if name != LAST_YEAR]
    written = defaultdict(list)
    for owner, values, kind in owners:
        for key, field in fields_by_key(kind).items():
            if values.get(key) not in (None, [], {}, "true") and lifetime_of(field) in lifetimes:
                written[key].append(owner)
    return written


def _nested(value: Any) -> Iterator[Parts]:
    """Yield every mapping in *value*."""
    if isinstance(value, Mapping):
        yield value
        value = list(value.values())
    if isinstance(value, list | tuple):
        for inner in value:
            yield from _nested(inner)


def _open_targets(unit: Parts) -> int:
    return sum(list(values.values()).count(REGISTERED) for values in _nested(unit.get("slots")))


def _keeps_target(unit: Parts, old_slots: Mapping[str, Filling]) -> bool:
    for slot, written in (unit.get("slots") or {}).items():
        names = _target_names(old_slots[slot])
        targets = (values.get(name) for values in _nested(written) for name in names)
        if any(isinstance(target, str) and target != REGISTERED for target in targets):
            return True
    return False


def _target_names(filling: Filling) -> set[str]:
    """Return the settings that are targets, also by the names under which a ready criterion asks for them."""
    names = {TARGET}
    for line in filling.lines:
        names.update(target.setting for target in targets_of(line))
    if filling.ready is not None:
        parts = _nested([filling.ready.definition, filling.ready.optional])
        names.update(placeholders([values.get(name) for values in parts for name in names]))
    return names


def _dated_titles(parts: Parts, old: Bloc) -> Iterator[str]:
    """Yield the titles that still name the old year."""
    old_years = set(re.findall(YEAR, dated_edition(old, parts["covenant"]["edition"])))
    for values in _nested(
        [parts["registrations"], parts["awards"], parts["covenant"] | {"title": ""}]
    ):
        title = values.get("title")
        if isinstance(title, dict):
            title = title.get("vi")
        if isinstance(title, str) and old_years.intersection(re.findall(YEAR, title)):
            yield f"“{title}”"
