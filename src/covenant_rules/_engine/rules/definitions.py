"""The definitions of a sector: all that bears on results, besides its formulas.

`verify` compares them with those of a record, and the conformance kit with those of the last release.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Literal

from attrs import frozen

from covenant_rules._engine.formula.interval import Interval
from covenant_rules._engine.formula.quantity import Measure, Quantity
from covenant_rules._engine.formula.reading import Parameter
from covenant_rules._engine.formula.units_of_measure import title_scale
from covenant_rules._engine.rules.ready import Ready
from covenant_rules._engine.rules.rule import Rule
from covenant_rules._engine.rules.sector import LoadedSector

USE = "use: "  # before the id, which a measure may have too
INDICATOR = "indicator: "
PROFILE = "profile: "


@frozen
class Definition:
    """An edition of a rule, a measure, a profile, a ready definition or its indicator.

    Attributes:
        parts: what it says, `with_scalars_as_text`. Plugins store a hash of them, so their shape is fixed.
        limits: the range of a measure. Those of a rule are among its parts, as they are in its formula.
        notes: what a record holds too, though it changes no points.
        scale: the multiplier that the title of a measure states, by which `6 tỷ` is read.
    """

    kind: Literal["rule", "measure", "profile", "ready"]
    parts: Any
    limits: Interval | None = None
    notes: tuple[object, ...] = ()
    scale: int | None = None

    def is_written_like(self, other: Definition | None) -> bool:
        """Say whether both are equal in the order of their keys too, which counts in a table."""
        return other is not None and self == other and repr(self.parts) == repr(other.parts)


def definitions_of(sector: LoadedSector) -> dict[str, Definition]:
    """Return the definitions of *sector*, by the names that messages give them."""
    names = [*sector.editions, *sector.measures]
    names += [f"{PROFILE}{sector.id}.{name}" for name in sector.profiles]
    for name in sector.ready:
        names += [USE + name, INDICATOR + name]
    definitions = {name: definition_of(sector, name) for name in names}
    return {name: definition for name, definition in definitions.items() if definition is not None}


def definition_of(sector: LoadedSector, name: str) -> Definition | None:
    """Return one definition of *sector*, or None if it has none of that *name*. No other rule is traced."""
    if name in sector.editions:
        return rule_definition(sector.editions[name])
    if name in sector.measures:
        return _measure_definition(sector.measures[name])
    # The other kinds have a prefix in their names: `profile: `, `use: ` or `indicator: `.
    profile = sector.profiles.get(name.removeprefix(f"{PROFILE}{sector.id}."))
    if profile is not None:
        return Definition("profile", _parts_to_hash(profile.slots))
    ready = sector.ready.get(definition_id(name))
    if ready is not None and name.startswith(USE):
        return _ready_definition(ready)
    if ready is not None and name.startswith(INDICATOR) and ready.indicator:
        return Definition("ready", with_scalars_as_text(ready.indicator))
    return None


def definition_id(name: str) -> str:
    """Return the *name* of a definition without the word for its kind.

    >>> definition_id("use: police.clearance")
    'police.clearance'
    """
    return name.split(": ", 1)[-1]


def rule_definition(rule: Rule) -> Definition:
    """Return the parameters of *rule* and the limits of its result, for comparison with another release."""
    parts: list[object] = [rule.reading.promise, *map(_parameter_parts, rule.parameters)]
    if rule.reading.result is not None:
        parts.append(_quantity_parts(rule.reading.result))
    return Definition("rule", with_scalars_as_text(parts), notes=rule.formerly)


def _parameter_parts(parameter: Parameter) -> list[object]:
    """Return all that a parameter declares, as a list. Plugins store its hash, so the order is fixed."""
    within = parameter.within
    table = parameter.table
    return [
        parameter.name,
        parameter.kind,
        _quantity_parts(parameter.quantity),
        parameter.like,
        None if within is None else [within.high, within.step],
        None if table is None else [table.shape, table.evidence],
        parameter.choices,
        parameter.default,
    ]


def _quantity_parts(quantity: Quantity) -> list[object]:
    return [
        quantity.unit,
        quantity.low,
        quantity.high,
        quantity.decimals,
        quantity.step,
        quantity.names,
    ]


def _measure_definition(measure: Measure) -> Definition:
    """Return the definition of *measure*. Its limits stand apart, since a later release may widen them."""
    unlimited = measure.quantity.within(None, None)
    # Its values, how the figures of merged units are joined, and how it is computed.
    parts = [_quantity_parts(unlimited), measure.merge, measure.computed]
    scale = title_scale(measure.title.vi)
    return Definition("measure", _parts_to_hash(parts), measure.quantity.range, scale=scale)


def _ready_definition(ready: Ready) -> Definition:
    """Return what a ready definition says that bears on points, with its source as a note that does not.

    Plugins store a hash of the parts, so their order and shape are fixed.
    """
    parts = [
        ready.kind,
        ready.definition,
        {"with": ready.defaults},
        list(ready.optional.items()),
        ready.points,
    ]
    source = ready.source
    way_of_reading = source.read  # the text itself, a quotation or the press
    citation = (str(source), way_of_reading, source.since, source.until)
    return Definition("ready", _parts_to_hash(parts), notes=citation)


def with_scalars_as_text(value: object) -> Any:
    """Return part of a definition as the loader sees it, with every scalar as its text."""
    if isinstance(value, Mapping):
        return {str(key): with_scalars_as_text(inner) for key, inner in value.items()}
    if isinstance(value, list | tuple):
        return [with_scalars_as_text(inner) for inner in value]
    return str(value).lower() if isinstance(value, bool) else str(value)


def _parts_to_hash(parts: object) -> object:
    """Return the *parts* of a definition with every scalar as its text, and without the key `capped`.

    `percent_of` has written that key since 0.4, for older plugins too, which must not count as changed.
    """
    return _without_capped_key(with_scalars_as_text(parts))


def _without_capped_key(value: object) -> object:
    if isinstance(value, Mapping):
        return {key: _without_capped_key(inner) for key, inner in value.items() if key != "capped"}
    if isinstance(value, list):
        return [_without_capped_key(inner) for inner in value]
    return value
