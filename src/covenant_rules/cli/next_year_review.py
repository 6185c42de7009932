"""What `next-year` left behind, and what it kept although it often changes."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterator, Mapping
from typing import Any

from covenant_rules.compiled.bloc import Bloc
from covenant_rules.compiler.structuring import keys
from covenant_rules.files.definition import definition
from covenant_rules.files.links.structuring import LAST_YEAR, YEAR
from covenant_rules.files.links.succession import listed
from covenant_rules.model.covenant import Registration
from covenant_rules.model.lifetimes import Lifetime, lifetime_of
from covenant_rules.model.links import Source
from covenant_rules.model.policy import Facts
from covenant_rules.model.terms import REGISTERED
from covenant_rules.text.language import Language, say

Parts = Mapping[str, Any]


def review_lines(bloc: Bloc, new: Parts, language: Language) -> Iterator[str]:
    """Yield the list of things to review in *new*, the year after *bloc*."""
    old = definition(bloc)
    left_behind = _written(old, Lifetime.ONE_YEAR, Lifetime.EMPTIED)
    for key in ("path", "hash"):  # each source has a notice of its own
        left_behind.pop(key, None)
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
    kept["slot_targets"] = [name for name, unit in new_units.items() if _has_set_target(unit)]
    kept["members"] = [ballot["id"] for ballot in (new["awards"] or {}).get("ballots", ())]
    kept["dated_titles"] = list(dict.fromkeys(_dated_titles(new, bloc)))
    for heading, items in (("left_behind", left_behind), ("kept", kept)):
        lines = [
            f"  - {say(f'links.review_{key}', language)}{f': {listed(names)}' if any(names) else ''}"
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
        for key, field in keys(kind).items():
            if values.get(key) not in (None, [], {}, "true") and lifetime_of(field) in lifetimes:
                written[key].append(owner)
    return written


def _nested(value: Any) -> Iterator[Parts]:
    """Yield every mapping in *value*."""
    if isinstance(value, dict):
        yield value
        value = list(value.values())
    if isinstance(value, list):
        for inner in value:
            yield from _nested(inner)


def _open_targets(unit: Parts) -> int:
    return sum(list(values.values()).count(REGISTERED) for values in _nested(unit.get("slots")))


def _has_set_target(unit: Parts) -> bool:
    targets = (values.get("target") for values in _nested(unit.get("slots")))
    return any(isinstance(target, str) and target != REGISTERED for target in targets)


def _dated_titles(parts: Parts, old: Bloc) -> Iterator[str]:
    """Yield the titles that still name the old year."""
    old_years = set(re.findall(YEAR, old.covenant.edition))
    for values in _nested(
        [parts["registrations"], parts["awards"], parts["covenant"] | {"title": ""}]
    ):
        title = values.get("title")
        if isinstance(title, dict):
            title = title.get("vi")
        if isinstance(title, str) and old_years.intersection(re.findall(YEAR, title)):
            yield f"“{title}”"
