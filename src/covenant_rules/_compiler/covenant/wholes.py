"""`part_of:` in a measure, and the pairs of part and whole that the reports of a covenant must keep to.

A part may not exceed its whole, as solved offences may not exceed offences. The covenant or a sector declares that.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from functools import partial

from covenant_rules._compiler.covenant.figures import measure_source
from covenant_rules._compiler.structuring import text_of
from covenant_rules._engine.compiled.covenant import PartOf
from covenant_rules._engine.rules.wholes import check_part_of_cycle, check_units, wholes_above
lazy from covenant_rules._compiler.covenant.scope import LineScope
lazy from covenant_rules._compiler.documents.problems import PathKey
lazy from covenant_rules._engine.formula.quantity import Quantity
lazy from covenant_rules._engine.model import covenant as shapes
lazy from covenant_rules._engine.model.values import Plain


def declare_wholes(measures: Mapping[str, shapes.Measure], scope: LineScope) -> None:
    """Add to *scope* the wholes that *measures* name under `part_of`, and report unlike units and cycles."""
    problems = scope.problems
    for part, shape in measures.items():
        quantity = _quantity_of(part, scope)
        if shape.part_of is None or quantity is None:  # a faulty measure has its error already
            continue
        path = ("measures", part, "part_of")
        wholes = []
        for here, written in _each(shape.part_of, path):
            with problems.collecting_errors(here):
                whole = text_of(written)
                source = measure_source(whole, here, scope)
                if source is not None:
                    at = problems.places.of(here)
                    problems.diagnostics.extend(
                        check_units(part, quantity, whole, source.quantity, at)
                    )
                    wholes.append(whole)
        scope.wholes[part] = tuple(wholes)
        at = problems.places.of(path)
        problems.diagnostics.extend(check_part_of_cycle(part, partial(_wholes_of, scope), at))


def _each(written: Plain, path: PathKey) -> list[tuple[PathKey, Plain]]:
    if isinstance(written, list):
        return [((*path, number), item) for number, item in enumerate(written)]
    return [(path, written)]


def part_whole_pairs(scope: LineScope) -> Iterator[PartOf]:
    """Yield each measure of the covenant with each of its measures that it lies within, directly or not.

    Both need one unit of measure to be compared, which they may lack if the covenant declares a sector's id anew.
    """
    for part in (*scope.measures, *scope.computed):
        wholes = wholes_above(part, partial(_wholes_of, scope))  # by the covenant or by a sector
        if not wholes:
            continue
        # What the covenant declares itself is binding; what only a sector declares gives a warning.
        binding = wholes_above(part, lambda name: scope.wholes.get(name, ()))
        for whole in wholes:
            if whole != part and _have_same_unit(part, whole, scope):
                is_binding = whole in binding
                between = _between(part, whole, binding if is_binding else wholes)
                yield PartOf(part, whole, between, is_binding)


def _between(part: str, whole: str, next_inside: Mapping[str, str]) -> tuple[str, ...]:
    """Return the measures through which *part* lies within *whole*, from the outside in.

    >>> _between("good", "assigned", {"assigned": "done", "done": "good"})
    ('done',)
    """
    between = []
    name = next_inside[whole]
    while name != part:
        between.append(name)
        name = next_inside[name]
    return tuple(between)


def _wholes_of(scope: LineScope, name: str) -> tuple[str, ...]:
    if name in scope.wholes:
        return scope.wholes[name]
    measure = scope.measures.get(name) or scope.registry.measure(name)
    return () if measure is None else measure.part_of


def _have_same_unit(part: str, whole: str, scope: LineScope) -> bool:
    """Say whether the covenant has both measures, in one unit of measure."""
    of_part = _quantity_of(part, scope)
    of_whole = _quantity_of(whole, scope)
    return of_part is not None and of_whole is not None and of_part.unit is of_whole.unit


def _quantity_of(name: str, scope: LineScope) -> Quantity | None:
    if name in scope.computed:
        return scope.computed[name].source.quantity
    return scope.measures[name].quantity if name in scope.measures else None
