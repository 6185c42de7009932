"""The denominators that results can have, which decide whether their columns are decimals or text.

A quotient by a column may be any fraction. But if every unit has signed a divisor such as 2 or 2.5, it is a decimal.

A *form* is the covenant with one choice of indicators in its slots, and the *roll* knows each unit's form.
*Arguments* are the numbers with which a unit filled its slots. *same* holds the values that all rows share, and
*scales* the denominators of the other columns. `places_of` gives the decimals that a result needs, or None for text.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from fractions import Fraction
from math import lcm

from covenant_rules.columns.plan import Plan, places_of, plan
from covenant_rules.columns.roll import FORM, Roll
from covenant_rules.compiled.bloc import Bloc
from covenant_rules.compiled.switches import Role, switch_symbol
from covenant_rules.formula.lowering import Shape
from covenant_rules.formula.tree import Apply, Op, arrange, symbols
from covenant_rules.text.memo import once_per_value

Denominators = dict[str, tuple[int, int]]  # the least and the greatest of each result


def denominators_of(
    roll: Roll, names: Sequence[str], same: Mapping[str, Fraction], scales: Mapping[str, int]
) -> list[Denominators]:
    """Return the denominators of the results *names* under each form of *roll*."""
    cached = _cache_for(roll.bloc, tuple(names), tuple(same.items()), tuple(scales.items()))
    if not cached:
        cached[:] = [_of_form(roll, form, names, same, scales) for form in range(len(roll.forms))]
    return cached


@once_per_value
def _cache_for(_bloc: Bloc, *_key: object) -> list[Denominators]:
    """Return the same list, at first empty, whenever the arguments are the same."""
    return []


def _of_form(
    roll: Roll,
    form: int,
    names: Sequence[str],
    same: Mapping[str, Fraction],
    scales: Mapping[str, int],
) -> Denominators:
    """Return the least and greatest denominator of the results *names*, for units with one choice of indicators.

    They decide whether a result can be written as a decimal. A rule that divides by a number which each unit chose
    looks as if it could give any fraction. But if the units chose only 2 and 2.5, it always gives decimals. So such a
    result is tried again with each set of divisors that some unit really registered.
    """
    formulas = plan(roll.forms[form], frozenset())
    arguments = _arguments(roll, form)
    # First try: each number that the units chose may be anything between the least and the greatest choice.
    shapes = {**same, **{name: _shape(numbers) for name, numbers in arguments.items()}}
    names = [name for name in names if name in formulas.results]
    bounds = formulas.denominators(names, shapes, scales)
    if not arguments:
        return bounds
    # Second try, for the results that looked like fractions: with the divisors that the units really chose.
    seeming_fractions = [name for name in names if places_of(bounds[name]) is None]
    divisors = sorted(_divisors(formulas, seeming_fractions) & arguments.keys())
    if not divisors:
        return bounds
    cases = ({**shapes, **choice} for choice in _distinct_choices(divisors, arguments))
    return bounds | _decimal_in_all_cases(formulas, seeming_fractions, cases, scales)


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
) -> Denominators:
    """Return those of the results *names* that are decimals in all *cases*, each with its common denominator.

    A case says what is known of the variables, such as that a divisor is 2.5.
    """
    common = dict.fromkeys(names, 1)
    for case in cases:
        for name, bounds in formulas.denominators(list(common), case, scales).items():
            is_decimal = places_of(bounds) is not None
            if is_decimal:
                common[name] = lcm(common[name], *bounds)
            else:
                del common[name]
        if not common:
            break
    return {name: (denominator, denominator) for name, denominator in common.items()}


def _arguments(roll: Roll, form: int) -> dict[str, list[Fraction]]:
    """Return the arguments of the units of one form, by symbol."""
    arguments: dict[tuple[str, str], list[Fraction]] = {}
    for member in (roll.table[FORM] == form).arg_true():
        for filling in roll.members[member].slots.values():
            for key, number in filling.arguments.items():
                arguments.setdefault(key, []).append(number)
    return {switch_symbol(Role.TARGET, *key).name: numbers for key, numbers in arguments.items()}


def _shape(numbers: Sequence[Fraction]) -> Shape | Fraction:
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
        node.args[1]
        for node in arrange(shared.results[name] for name in names)
        if isinstance(node, Apply) and node.op in (Op.DIVIDE, Op.RATIO)
    ]
    return {symbol.name for symbol in symbols(*divisors)}
