"""Find units that the classes of a policy leave out: they have a class's points, miss its conditions, and get no other.

The search tries made-up units. A *variable* is something that conditions look at: a number, such as the points or
a measure, or a fact, such as a violation. A number is tried at the limits that conditions name and beside them, and
a fact as yes and no. A vetoed unit is not looked at, since a policy says what becomes of it.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from fractions import Fraction
from itertools import product
from math import prod

from attrs import frozen

from covenant_rules._engine.awards.evaluate import expand_named_conditions
from covenant_rules._engine.formula.quantity import ANY, Quantity, Unit
from covenant_rules._engine.formula.table import Band
from covenant_rules._engine.model.conditions import (
    AllOf,
    AnyOf,
    Condition,
    InPeriods,
    Marked,
    Measured,
    Not,
    with_band,
)
from covenant_rules._engine.model.policy import counted_terms
lazy from covenant_rules._engine.model.policy import ClassRule, Policy

# Made-up units, for all classes together. A class that would need more is not looked at.
MOST_TRIED = 10_000
YES, NO = Fraction(1), Fraction(0)
SHARE = Quantity(Unit.PERCENT, low=0, high=100, decimals=None)

Variable = Condition  # a condition on a fact, or one on a number with a band of all values
TrialUnit = Mapping[Variable, Fraction]


@frozen
class Gap:
    """A made-up *unit*, described by conditions, that has the points of the class at *number* but gets no class."""

    number: int
    unit: tuple[Condition, ...]


def find_gaps(policy: Policy, ranked: int) -> Iterator[Gap]:
    """Yield for each class the simplest unit that has its points, misses its conditions, and gets no other class.

    Where units fall through several classes into the same gap, only the lowest of them is named.
    *ranked* is the number of units that have a rank.
    """
    vetoes = [
        _expanded(policy, AllOf(rule.when)) for rule in (*policy.vetoes, *policy.unclassified)
    ]
    conditions_by_class = {
        rule.id: [_expanded(policy, condition) for condition in rule.asks]
        for rule in policy.classes
    }
    classes_with_gap: set[str] = set()
    tries_left = MOST_TRIED
    for number, rule in reversed([*enumerate(policy.classes)]):  # the lowest class first
        # To get no class, a unit must miss this one and each one that it falls into from there.
        chain = _fallback_chain(policy, rule)
        if not classes_with_gap.isdisjoint(link.id for link in chain):
            continue  # the gap was named at a lower class already
        requirements = [conditions_by_class[link.id] for link in chain]
        chain_conditions = [condition for required in requirements for condition in required]

        # The unit must have this class's points, but neither those of a higher class nor a veto.
        has_points = Measured("points", rule.points)
        in_higher_class = [Measured("points", higher.points) for higher in policy.classes[:number]]
        excluded = (*in_higher_class, *vetoes)
        samples = _sample_values([has_points, *excluded, *chain_conditions], policy, ranked)
        tries = prod(map(len, samples.values()))
        if not chain_conditions or tries > tries_left:  # nothing to miss, or too much to try
            continue
        tries_left -= tries
        unit = _simplest_unit_missing_all(requirements, has_points, AnyOf(excluded), samples)
        if unit is not None:
            classes_with_gap.add(rule.id)
            yield Gap(number, unit)


def _simplest_unit_missing_all(
    requirements: Sequence[Sequence[Condition]],
    has_points: Condition,
    excluded: Condition,
    samples: Mapping[Variable, Sequence[Fraction]],
) -> tuple[Condition, ...] | None:
    """Find a made-up unit that gets no class, and return conditions that describe it; None if there is none.

    Each combination of *samples* is one unit. It must meet *has_points*, must not be *excluded* by a higher class or
    a veto, and must miss a condition of each class in *requirements*. Of those units, the one with the shortest
    description is taken, since the warning prints it.
    """
    if not all(requirements):  # some class asks for nothing, as the lowest usually does
        return None
    simplest = None
    fewest_variables = 0
    for values in product(*samples.values()):
        unit = dict(zip(samples, values, strict=True))
        if not _holds(has_points, unit) or _holds(excluded, unit):
            continue
        missed_by_class = [
            [condition for condition in required if not _holds(condition, unit)]
            for required in requirements
        ]
        if not all(missed_by_class):  # it meets all conditions of some class
            continue
        # The description names the unit's points, and only the values on which it fails.
        missed = (condition for conditions in missed_by_class for condition in conditions)
        variables = dict.fromkeys(
            _variable_of(simple) for condition in missed for simple in _simple_conditions(condition)
        )
        if simplest is None or len(variables) < fewest_variables:
            fewest_variables = len(variables)
            simplest = tuple(
                _describe(variable, unit[variable])
                for variable in (_variable_of(has_points), *variables)
                if not _is_veto_line(variable)  # needless to say: no vetoed unit is tried
            )
    return simplest


def _expanded(policy: Policy, condition: Condition) -> Condition:
    """Return *condition* with each named condition or veto in it replaced by its definition."""
    match condition:
        case Marked("holds" | "veto"):
            definition = expand_named_conditions(policy, condition)
            return definition if definition == condition else _expanded(policy, definition)
        case Not(inner):
            return Not(_expanded(policy, inner))
        case AllOf(operands):
            return AllOf(tuple(_expanded(policy, operand) for operand in operands))
        case AnyOf(operands):
            return AnyOf(tuple(_expanded(policy, operand) for operand in operands))
    return condition


def _variable_of(condition: Condition) -> Variable:
    """Return what a simple condition looks at; `points >= 90` and `points < 70` have the same variable."""
    if isinstance(condition, Measured):
        return with_band(condition, Band())
    return condition


def _simple_conditions(condition: Condition) -> Iterator[Condition]:
    """Yield the conditions inside every `not`, `all` and `any` of *condition*."""
    match condition:
        case Not(inner):
            yield from _simple_conditions(inner)
        case AllOf(operands) | AnyOf(operands):
            for operand in operands:
                yield from _simple_conditions(operand)
        case _:
            yield condition


def _holds(condition: Condition, unit: TrialUnit) -> bool:
    match condition:
        case Measured(_, band, _):
            return band.holds(unit[_variable_of(condition)])
        case Not(inner):
            return not _holds(inner, unit)
        case AllOf(operands):
            return all(_holds(operand, unit) for operand in operands)
        case AnyOf(operands):
            return any(_holds(operand, unit) for operand in operands)
    return unit[condition] == YES


def _fallback_chain(policy: Policy, rule: ClassRule) -> Sequence[ClassRule]:
    """Return a class and those into which a unit falls from it, one after the other."""
    by_id = {str(other.id): other for other in policy.classes}
    chain = [rule]
    while chain[-1].otherwise is not None:
        below = by_id.get(policy.below(chain[-1]) or "")  # an unknown name is reported elsewhere
        if below is None or below in chain:
            break
        chain.append(below)
    return chain


def _sample_values(
    conditions: Iterable[Condition], policy: Policy, ranked: int
) -> dict[Variable, Sequence[Fraction]]:
    """Return the values to try for each variable that *conditions* look at."""
    limits_by_variable: dict[Variable, list[Fraction]] = {}
    for condition in conditions:
        for simple in _simple_conditions(condition):
            limits = limits_by_variable.setdefault(_variable_of(simple), [])
            if isinstance(simple, Measured):
                limits.extend(simple.band.limits)

    # A number is tried at and beside its limits, within the values that it can have. A fact is tried as
    # no and yes, except for a veto line: vetoed units are not looked at.
    samples: dict[Variable, Sequence[Fraction]] = {}
    for variable, limits in limits_by_variable.items():
        match variable:
            case Measured("measure", _, str(name)):
                quantity = policy.measures[name].quantity
            case Measured("rank"):
                quantity = Quantity(Unit.COUNT, 1, max(1, ranked))
            case Measured("percent" | "weakest") | InPeriods(way="percent"):
                quantity = SHARE
            case InPeriods():
                quantity = Quantity(Unit.COUNT, 0, len(counted_terms(policy, variable)))
            case Measured():
                quantity = ANY
            case _:  # a fact
                samples[variable] = (NO,) if _is_veto_line(variable) else (NO, YES)
                continue
        samples[variable] = quantity.probes(limits)
    return samples


def _is_veto_line(variable: Variable) -> bool:
    """Say whether a variable is that a veto line of the covenant applies, which it does to no unit that is tried."""
    return isinstance(variable, Marked) and variable.what == "struck"


def _describe(variable: Variable, value: Fraction) -> Condition:
    """Return the condition that *variable* has just this *value*."""
    if isinstance(variable, Measured):
        return with_band(variable, Band(value, value))
    return variable if value == YES else Not(variable)
