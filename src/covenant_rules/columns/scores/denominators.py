"""The denominators that results can have, which decide whether their columns are decimals or text.

A quotient by a column may be any fraction. But if every unit has signed a divisor such as 2 or 2.5, it is a decimal.

`arguments` are the numbers with which a unit filled its slots, and `constants` the values that all rows share.
Each result gets a *denominator range*, the least and the greatest denominator that it can have. From that,
`places_of` gives the decimals that the result needs, or None for text.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from fractions import Fraction
from math import lcm

from covenant_rules.columns.exact.plan import NO_STATED_POINTS, Plan, places_of, plan
from covenant_rules.columns.reading.unit_registry import VARIANT, UnitRegistry
from covenant_rules.compiled.bloc import Bloc
from covenant_rules.compiled.switches import Role, switch_symbol
from covenant_rules.formula.lowering import Shape
from covenant_rules.formula.tree import Apply, Op, arrange, symbols
from covenant_rules.text.memo import once_per_value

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
    """Return the denominator ranges of the results *names*, for the units of one *variant*.

    They decide whether a result can be written as a decimal. A rule that divides by a number which each unit chose
    looks as if it could give any fraction. But if the units chose only 2 and 2.5, it always gives decimals. So such a
    result is tried again with each set of divisors that some unit really registered.
    """
    formulas = plan(registry.variants[variant], NO_STATED_POINTS)
    arguments = _arguments(registry, variant)
    # First try: each number that the units chose may be anything between the least and the greatest choice.
    argument_bounds = {name: _value_or_bounds(numbers) for name, numbers in arguments.items()}
    known_values = {**constants, **argument_bounds}
    own_names = [name for name in names if name in formulas.results]
    ranges = formulas.denominators(own_names, known_values, scales)
    if not arguments:
        return ranges
    # Second try, for the results that looked like fractions: with the divisors that the units really chose.
    seeming_fractions = [name for name in own_names if places_of(ranges[name]) is None]
    divisors = sorted(_divisors(formulas, seeming_fractions) & arguments.keys())
    if not divisors:
        return ranges
    cases = ({**known_values, **choice} for choice in _distinct_choices(divisors, arguments))
    return ranges | _decimal_in_all_cases(formulas, seeming_fractions, cases, scales)


def _distinct_choices(
    divisors: Sequence[str], arguments: Mapping[str, Sequence[Fraction]]
) -> Iterator[dict[str, Fraction]]:
    """Yield each combination of *divisors* that some unit chose; *arguments* has each one's numbers, unit by unit."""
    numbers_by_unit = zip(*(arguments[name] for name in divisors), strict=True)
    for numbers in dict.fromkeys(numbers_by_unit):
        yield dict(zip(divisors, numbers, strict=True))


def _decimal_in_all_cases(
    formulas: Plan,
    names: Sequence[str],
    cases: Iterable[Mapping[str, Shape | Fraction]],
    scales: Mapping[str, int],
) -> DenominatorRanges:
    """Return those of the results *names* that are decimals in all *cases*, each with its denominator range.

    A case says what is known of the variables, such as that a divisor is 2.5. A result in halves in one case and in
    fifths in another can always be written in tenths, and so gets the range (10, 10).
    """
    common = dict.fromkeys(names, 1)
    for case in cases:
        for name, denominator_range in formulas.denominators(list(common), case, scales).items():
            is_decimal = places_of(denominator_range) is not None
            if is_decimal:
                denominator, _ = denominator_range  # a decimal has only one
                common[name] = lcm(common[name], denominator)
            else:
                del common[name]
        if not common:
            break
    return {name: (denominator, denominator) for name, denominator in common.items()}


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


def _divisors(shared: Plan, names: Sequence[str]) -> set[str]:
    """Return the symbols within the divisors of some results."""
    divisors = [
        subformula.args[1]
        for subformula in arrange(shared.results[name] for name in names)
        if isinstance(subformula, Apply) and subformula.op in (Op.DIVIDE, Op.RATIO)
    ]
    return {symbol.name for symbol in symbols(*divisors)}
