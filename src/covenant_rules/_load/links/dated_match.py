"""Keys of `match` that hold for a part of the year, as when a leader has other staff from July on.

Under `head@t7..t12` stands the list that replaces that of `head` in those periods. Of several, the narrowest counts.
Only figures follow such a list; groups, vetoes and earlier awards are of the whole year.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Container, Mapping
from contextlib import suppress

from attrs import evolve

from covenant_rules._common.diagnostics import ReportError
from covenant_rules._engine.compiled.covenant import Covenant
from covenant_rules._engine.model.links import Links, Source
from covenant_rules._engine.scoring.periods import Term, term_named


def is_dated(key: str, *known: Container[str]) -> bool:
    """Say whether a key of `match` names periods after its unit; the whole key may be a *known* id with an `@`."""
    return "@" in key and not any(key in units for units in known)


def undated(source: Source, *known: Container[str]) -> Source:
    """Return *source* with only the lists that hold all year."""
    match = {key: units for key, units in source.match.items() if not is_dated(key, *known)}
    return source if len(match) == len(source.match) else evolve(source, match=match)


def spans_of(source: Source, covenant: Covenant, units: Container[str]) -> dict[str, Term]:
    """Return the periods of each dated key that is in order; `check_names` reports the others."""
    spans = {}
    for key in source.match:
        unit, _, name = key.rpartition("@")
        if is_dated(key, units) and unit in units:
            with suppress(ReportError):
                spans[key] = term_named(covenant, name)
    return spans


def links_by_period(
    shape: Links, covenant: Covenant, units: Container[str]
) -> list[tuple[Links, list[str | None]]]:
    """Return each form that the links have during the year, without dated keys, with the periods in which it holds."""
    spans = {name: spans_of(source, covenant, units) for name, source in shape.sources.items()}
    widest_first = sorted(
        ((name, key) for name in spans for key in spans[name]),
        key=lambda dated: -len(spans[dated[0]][dated[1]].periods),
    )
    periods_by_keys = defaultdict[tuple[tuple[str, str], ...], list[str | None]](list)
    for period in covenant.period_ids:
        in_force = tuple(
            (name, key) for name, key in widest_first if period in spans[name][key].periods
        )
        periods_by_keys[in_force].append(period)
    return [(_with_lists(shape, spans, keys), periods) for keys, periods in periods_by_keys.items()]


def _with_lists(
    shape: Links, spans: Mapping[str, Container[str]], in_force: tuple[tuple[str, str], ...]
) -> Links:
    """Return *shape* in which each dated list *in_force*, by its source and key, replaces the one before it."""
    if not any(spans.values()):
        return shape
    matches = {
        name: {key: units for key, units in source.match.items() if key not in spans[name]}
        for name, source in shape.sources.items()
    }
    for name, key in in_force:
        matches[name][key.rpartition("@")[0]] = shape.sources[name].match[key]
    sources = {name: evolve(source, match=matches[name]) for name, source in shape.sources.items()}
    return evolve(shape, sources=sources)
