"""Fingerprints of ready definitions: hashes of all in them that bears on a result.

A covenant names a ready definition without an edition, so a changed one needs a new id.
"""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping

from covenant_rules.formula.words import fingerprint
from covenant_rules.rules.ready import Ready
from covenant_rules.rules.sector import LoadedSector

READY = "ready: "  # before the id, which a rule may have too
INDICATOR = "indicator: "
# Words for people, and whether a share beyond its limits is scored or refused.
WITHOUT_POINTS = ("title", "source", "wording", "capped")
SETTINGS = "with"


def ready_fingerprints(sector: LoadedSector) -> dict[str, str]:
    """Return the fingerprint of every ready definition of *sector*, by its key in `fingerprints.json`."""
    marks: dict[str, str] = {}
    for ready in sector.ready.values():
        marks |= fingerprints_of(ready, sector)
    return marks


def fingerprints_of(ready: Ready, sector: LoadedSector) -> dict[str, str]:
    """Return the fingerprint of a definition, and that of its indicator, which it may be given later."""
    parts = [
        str(ready.kind),
        _essence(ready.definition),
        _settings(ready.defaults),
        [[name, _essence(line)] for name, line in ready.optional.items()],
        _in_order(ready.points),
    ]
    marks = {READY + ready.id: _hash(parts, sector)}
    if ready.indicator:
        marks[INDICATOR + ready.id] = _hash(_essence(ready.indicator), sector)
    return marks


def _hash(parts: object, sector: LoadedSector) -> str:
    return fingerprint(json.dumps([parts, _reached(parts, sector)], sort_keys=True))


def _reached(parts: object, sector: LoadedSector) -> dict[str, object]:
    """Return what the names in *parts* stand for: the sector's computed measures, and rules without an edition."""
    reached: dict[str, object] = {}
    waiting = list(_texts(parts))
    while waiting:
        name = waiting.pop()
        if name in reached:
            continue
        computed = sector.measures[name].computed if name in sector.measures else None
        if computed:
            reached[name] = _essence(computed)
            waiting.extend(_texts(reached[name]))
        elif name in sector.rules:
            reached[name] = sector.rules[name].edition
    return reached


def _essence(value: object) -> object:
    """Return part of a definition as JSON, without the keys that change no points."""
    if isinstance(value, Mapping):
        return {
            str(key): _settings(inner) if key == SETTINGS else _essence(inner)
            for key, inner in value.items()
            if key not in WITHOUT_POINTS
        }
    if isinstance(value, list | tuple):
        return [_essence(inner) for inner in value]
    return _in_order(value)


def _settings(settings: object) -> object:
    if not isinstance(settings, Mapping):
        return _in_order(settings)
    return {str(name): _in_order(value) for name, value in settings.items()}


def _in_order(value: object) -> object:
    """Return a setting as JSON; the rows of a table keep their order, since the first that fits counts."""
    if isinstance(value, Mapping):
        return [[str(key), _in_order(inner)] for key, inner in value.items()]
    if isinstance(value, list | tuple):
        return [_in_order(inner) for inner in value]
    return str(value)


def _texts(value: object) -> Iterator[str]:
    if isinstance(value, dict):
        yield from _texts([*value, *value.values()])
    elif isinstance(value, list):
        for inner in value:
            yield from _texts(inner)
    elif isinstance(value, str):
        yield value
