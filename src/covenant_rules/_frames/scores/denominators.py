"""The denominators that results can have, which decide whether ranks can compare them as decimals.

`arguments` are the numbers with which a unit filled its slots, and `constants` the values that all rows share.
Each result gets a *denominator range*, the least and the greatest denominator that it can have. From that,
`places_of` gives the decimals that the result needs, or None for text.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from fractions import Fraction
from math import lcm

from covenant_rules._common.memo import once_per_value
from covenant_rules._engine.compiled.bloc import Bloc
from covenant_rules._engine.compiled.switches import Role, switch_symbol
from covenant_rules._engine.formula.lowering import Shape
from covenant_rules._frames.exact.plan import NO_STATED_POINTS, plan
from covenant_rules._frames.reading.unit_registry import VARIANT, UnitRegistry

DenominatorRanges = dict[str, tuple[int, int]]


def denominators_of(
    registry: UnitRegistry,
    names: Sequence[str],
    constants: Mapping[str, Fraction],
    scales: Mapping[str, int],
) -> list[DenominatorRanges]:
    """Return the denominator ranges of the results *names* under each variant of *registry*."""
    cached = _cache_for(
        registry.bloc, tuple(names), tuple(constants.items()), tuple(scales.items())
    )
    if not cached:
        cached[:] = [
            _of_variant(registry, variant, names, constants, scales)
            for variant in range(len(registry.variants))
        ]
    return cached


@once_per_value
def _cache_for(_bloc: Bloc, *_key: object) -> list[DenominatorRanges]:
    """Return the same list, at first empty, whenever the arguments are the same."""
    return []


def _of_variant(
    registry: UnitRegistry,
    variant: int,
    names: Sequence[str],
    constants: Mapping[str, Fraction],
    scales: Mapping[str, int],
) -> DenominatorRanges:
    """Return the denominator ranges of the results *names*, for the units of one *variant*."""
    formulas = plan(registry.variants[variant], NO_STATED_POINTS)
    arguments = _arguments(registry, variant)
    # Each number that the units chose may be anything between the least and the greatest choice.
    argument_bounds = {name: _value_or_bounds(numbers) for name, numbers in arguments.items()}
    known_values = {**constants, **argument_bounds}
    own_names = [name for name in names if name in formulas.results]
    return formulas.denominators(own_names, known_values, scales)


def _arguments(registry: UnitRegistry, variant: int) -> dict[str, list[Fraction]]:
    """Return the arguments of the units of one variant, by symbol."""
    arguments: dict[tuple[str, str], list[Fraction]] = {}
    for member in (registry.table[VARIANT] == variant).arg_true():
        for filling in registry.members[member].slots.values():
            for key, number in filling.arguments.items():
                arguments.setdefault(key, []).append(number)
    return {switch_symbol(Role.TARGET, *key).name: numbers for key, numbers in arguments.items()}


def _value_or_bounds(numbers: Sequence[Fraction]) -> Shape | Fraction:
    """Return the one value of *numbers*, or else their bounds and scale: 2 and 2.5 are 4 to 5 over 2."""
    pairs = {number.as_integer_ratio() for number in numbers}
    if len(pairs) == 1:
        return numbers[0]
    scale = lcm(*(bottom for _, bottom in pairs))
    tops = [top * scale // bottom for top, bottom in pairs]
    return Shape((min(tops), max(tops)), scale)
