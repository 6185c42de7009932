"""Which measures a covenant names, while it is still a plain dict."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

SCORING_KEYS = (
    "rule",
    "with",
    "from",
    "round_to",
    "lines",
    "combine",
    "graded",
    "like",
    "registered",
    "indicator",
)


def possible_measure_ids(value: object) -> Iterator[str]:
    """Yield every key and text in *value* that may name a measure; ids, titles and numbers of settings do not."""
    if isinstance(value, Mapping):
        for key, inner in value.items():
            yield str(key)
            if key not in ("id", "title", "points", "with", "limits", "at_most", "low", "high"):
                yield from possible_measure_ids(inner)
    elif isinstance(value, list | tuple):
        for inner in value:
            yield from possible_measure_ids(inner)
    elif value is not None:
        name, _, _ = str(value).partition("@")  # a condition may name a measure with its period
        yield name


def measures_used_by(criterion: dict[str, Any], measures: Mapping[str, Any]) -> dict[str, Any]:
    """Return those of *measures* that the lines of a criterion name."""
    named = possible_measure_ids({key: criterion.get(key) for key in SCORING_KEYS})
    return {name: measures[name] for name in named if name in measures}


def drop_unused_measures(covenant: dict[str, Any], candidates: set[str]) -> None:
    """Remove those *candidates* from a covenant's measures that no part of it names any more."""
    measures = covenant["measures"]
    # A measure is still needed if another is computed from it, or if a criterion, unit, award, link or tie-breaker
    # names it.
    sources = [measure.get("from") for measure in measures.values() if isinstance(measure, Mapping)]
    parts = [covenant.get(key) for key in ("contents", "units", "awards", "links")]
    tie_breakers = (covenant.get("ranking") or {}).get("tie_breakers")
    for name in candidates - set(possible_measure_ids([sources, parts, tie_breakers])):
        measures.pop(name, None)
