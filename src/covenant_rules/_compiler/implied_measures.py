"""Declare the measures that a program need not declare itself, since its rules say which values they take.

A *quantity* is such a set of values: a unit of measure with limits. A *leaf* is a criterion or line that may have
a rule. The covenant has not been checked yet, so whatever is faulty is passed over here and left for loading to report.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Mapping
from contextlib import suppress
from datetime import date
from fractions import Fraction
from typing import Any

from attrs import astuple, evolve, has

from covenant_rules._common.diagnostics import CovenantError
from covenant_rules._common.language import Text
from covenant_rules._common.names import key_text
from covenant_rules._compiler.covenant.nesting import scored_criteria
from covenant_rules._engine.compiled.bloc import BUILT_IN_MEASURES
from covenant_rules._engine.compiled.covenant import Effect
from covenant_rules._engine.formula.computed_numbers import RELIABLE_FLOAT_DIGITS
from covenant_rules._engine.formula.quantity import (
    ANY,
    UNBOUNDED_FIGURE,
    UNITS_IN_WORDS,
    Quantity,
    Unit,
    intersect_quantities,
)
from covenant_rules._engine.formula.rounding import RoundingMode, round_exact
from covenant_rules._engine.model import covenant as shapes
from covenant_rules._engine.model.plain_converters import to_plain
from covenant_rules._engine.model.terms import REGISTERED, Combine
from covenant_rules._engine.model.values import Scalar, python_values
from covenant_rules._engine.rules.indicators import TARGET
from covenant_rules._engine.rules.ready import Ready, indicator_of
from covenant_rules._engine.rules.registry import Registry

_DAYS = Quantity(Unit.DATE, low=date(1900, 1, 1), high=date(2199, 12, 31))
_RATE = Quantity(Unit.PERCENT, low=0, decimals=None)
# Shorter words and numbers tell the ids of a series apart, as in `quy_i` and `quy_ii`.
_LONG_WORD = re.compile(r"[A-Za-z]{4,}")


def measure_for(name: str, quantity: Quantity) -> shapes.Measure:
    """Return a measure with the values of *quantity*; an open end gets a limit beyond any figure."""
    if quantity.unit is Unit.DATE:
        days = intersect_quantities(_DAYS, quantity) or _DAYS
        return shapes.Measure(name, Unit.DATE, low=_day(days.low), high=_day(days.high))
    if quantity.unit in UNITS_IN_WORDS:
        return shapes.Measure(name, quantity.unit, names=quantity.names)
    unit = quantity.unit
    low = quantity.low
    if unit is Unit.ANY:  # the rule takes any unit, but a measure must have one
        unit = Unit.NUMBER
        low = low or Fraction(0)
    return shapes.Measure(
        name,
        unit,
        low=-UNBOUNDED_FIGURE if low is None else low,
        high=UNBOUNDED_FIGURE if quantity.high is None else quantity.high,
        decimals=RELIABLE_FLOAT_DIGITS if quantity.decimals is None else quantity.decimals,
    )


def _day(number: Fraction | None) -> date | None:
    return None if number is None else date.fromordinal(int(number))


def with_reported_settings(covenant: shapes.Covenant, registry: Registry) -> shapes.Covenant:
    """Return *covenant* with a measure for each setting, such as `{"from": "planned"}`, that names a new figure.

    Nothing is added while a declared measure is read by nothing, since the new name may be its misspelling.
    """
    declared = covenant.measures or {}
    criteria: dict[str, shapes.Criterion] = {}
    added: dict[str, shapes.Measure] = {}
    for content in covenant.contents:
        for nested in scored_criteria(content, path=()):
            criterion = nested.shape
            own_id = key_text(criterion.id)
            criteria[own_id] = _resolve_like(criterion, criteria)
            for name, quantity in _named_figures(criteria[own_id], declared, registry):
                if _is_new_figure(name, own_id, [*declared, *added]):
                    title = Text.same("{} ({})").filled(criterion.title, name)
                    added[name] = evolve(measure_for(name, quantity), title=title)
    # A name that is a criterion's id is not taken for a new figure; loading then reports it.
    names_a_criterion = not added.keys().isdisjoint(criteria)
    if not added or names_a_criterion:
        return covenant
    words_in_use = set(_words([evolve(covenant, measures=None), *declared.values()]))
    if not declared.keys() <= words_in_use:  # some declared measure is read by nothing
        return covenant
    return evolve(covenant, measures={**declared, **added})


def _is_new_figure(name: str, criterion_id: str, known: Collection[str]) -> bool:
    """Say whether *name* is a new figure: neither known, nor a likely mistake that loading must report."""
    if name in known or name in BUILT_IN_MEASURES or name == REGISTERED or name.isdecimal():
        return False
    if "." in name.removeprefix(criterion_id):  # a sector's figure
        return False
    return not any(_lacks_a_letter(name, other) or _lacks_a_letter(other, name) for other in known)


def _lacks_a_letter(name: str, other: str) -> bool:
    """Say whether *name* is *other* without one letter of a long word, as `planed` is `planned`."""
    if len(name) != len(other) - 1:
        return False
    for word in _LONG_WORD.finditer(other):
        for position in range(word.start(), word.end()):
            if name == other[:position] + other[position + 1 :]:
                return True
    return False


def _resolve_like(
    criterion: shapes.Criterion, earlier: Mapping[str, shapes.Criterion]
) -> shapes.Criterion:
    """Return the earlier criterion that *criterion* is `like`, with the settings of *criterion*; else itself."""
    if criterion.like is None or key_text(criterion.like) not in earlier:
        return criterion
    return evolve(earlier[key_text(criterion.like)], with_=criterion.with_)


def _named_figures(
    leaf: shapes.Criterion | shapes.Line, measures: Mapping[str, shapes.Measure], registry: Registry
) -> Iterator[tuple[str, Quantity]]:
    """Yield the figure in each setting `{"from": NAME}` of *leaf* or its lines, with the values that it may take."""
    for line in _lines_of(leaf):
        yield from _named_figures(line, measures, registry)
    if not isinstance(leaf.with_, Mapping):
        return
    for setting, value in leaf.with_.items():
        if not isinstance(value, Mapping) or list(value) != ["from"]:
            continue
        name = python_values(value["from"])
        if isinstance(name, str):
            with suppress(CovenantError):  # loading names a faulty rule or measure, with its place
                quantity = _setting_quantity(leaf, setting, measures, registry)
                if quantity is not None:
                    yield name, quantity


def _lines_of(leaf: shapes.Criterion | shapes.Line) -> Iterator[shapes.Line]:
    for group in ("lines", *Combine):
        yield from getattr(leaf, group, None) or ()


def _setting_quantity(
    leaf: shapes.Criterion | shapes.Line,
    setting: str,
    measures: Mapping[str, shapes.Measure],
    registry: Registry,
) -> Quantity | None:
    """Return the values that a *setting* may take, or None where only loading can tell them."""
    # Find the rule. A ready criterion or an indicator names none, and is answered in its own way.
    if isinstance(leaf, shapes.Line):  # its rule stands under `award`, `bonus`, `penalty` or `veto`
        rule_name = next(filter(None, (getattr(leaf, effect) for effect in Effect)), None)
    elif isinstance(leaf.use, str):
        return _ready_quantity(registry.ready(leaf.use), setting, measures, registry)
    elif leaf.indicator is not None and setting == TARGET:
        return _narrowed_to_source(ANY, leaf.indicator.figure, measures, registry)
    else:
        rule_name = leaf.rule
    if not isinstance(rule_name, str):
        return None
    for parameter in registry[rule_name].settings:
        is_number = parameter.table is None and not parameter.choices
        if parameter.name == setting and is_number:
            if parameter.like is None:
                return parameter.quantity
            # It has the unit of one of the rule's figures, as a target has that of its result.
            source = dict(leaf.from_ or {}).get(parameter.like)
            return _narrowed_to_source(parameter.quantity, source, measures, registry)
    return None


def _ready_quantity(
    ready: Ready, setting: str, measures: Mapping[str, shapes.Measure], registry: Registry
) -> Quantity | None:
    """Return the values of a ready criterion's *setting*: those of its own rule, or else of its indicator."""
    for line in ready.definition.get("lines", ()):
        for parameter, value in line.get("with", {}).items():
            if value == f"${setting}" and "award" in line:  # its placeholder, in a scoring line
                award = shapes.Line(award=line["award"], from_=line.get("from"))
                return _setting_quantity(award, parameter, measures, registry)
    indicator = indicator_of(ready)
    if indicator is None or setting != TARGET:
        return None
    return _narrowed_to_source(ANY, indicator.figure, measures, registry)


def _narrowed_to_source(
    allowed: Quantity, source: Any, measures: Mapping[str, shapes.Measure], registry: Registry
) -> Quantity | None:
    """Return the values that are *allowed* for a setting and that the figure *source* can have too, or None."""
    result = _source_quantity(python_values(to_plain(source)), measures, registry)
    shared = None if result is None else intersect_quantities(allowed, result)
    if shared is None or shared.low is None or shared.decimals is None:
        return shared
    # Round the lower limit up to the figure's decimals. A setting that a rule divides by starts at a millionth,
    # which a measure of whole numbers cannot have as its limit.
    return evolve(shared, low=round_exact(shared.low, shared.decimals, RoundingMode.CEILING))


def _source_quantity(
    source: object, measures: Mapping[str, shapes.Measure], registry: Registry
) -> Quantity | None:
    """Return the values of a reported figure or of a rate; None for what is computed in another way."""
    if not isinstance(source, str):
        return _RATE if _is_rate(source) else None
    if source not in measures:
        of_sector = registry.measure(source)
        return None if of_sector is None else of_sector.quantity
    measure: object = measures[source]  # it may be a dict in the shape of the YAML
    if not isinstance(measure, shapes.Measure):
        return None
    if _is_rate(measure.from_):
        return _RATE
    # A faulty unit or number of decimals is left for loading to report.
    if not isinstance(measure.unit, Unit) or not isinstance(measure.decimals, int | None):
        return None
    quantity = Quantity(measure.unit, decimals=measure.decimals or 0, names=tuple(measure.names))
    if measure.low is None or measure.high is None:
        return quantity
    return quantity.within(quantity.read(measure.low), quantity.read(measure.high))


def _is_rate(source: object) -> bool:
    return isinstance(source, Mapping) and "ratio" in source


def _words(value: Any) -> Iterator[str]:
    """Yield every key and word of a definition, among which are the ids of the measures that it reads."""
    if isinstance(value, str):
        yield value
    elif isinstance(value, Scalar):
        yield value.text
    elif isinstance(value, Mapping):
        yield from _words([*value, *value.values()])
    elif isinstance(value, list | tuple):
        for item in value:
            yield from _words(item)
    elif has(type(value)) and not isinstance(value, Text):
        yield from _words(astuple(value, recurse=False))
