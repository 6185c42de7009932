"""Finds the quotas whose base cannot be counted before they are filled."""

from __future__ import annotations

from collections.abc import Sequence

from covenant_rules._engine.formula.quantity import ANY as ANY_NUMBER
from covenant_rules._engine.model.conditions import (
    AnyOf,
    Condition,
    Marked,
    Measured,
    Not,
    with_band,
)
from covenant_rules._engine.model.policy import NEXT, ClassRule, Policy


def may_lose_members(policy: Policy, rule: ClassRule) -> bool:
    """Say whether the quota of *rule* is a percentage of the class below, which those who move down may miss too."""
    quota = rule.quota
    if quota is None or not quota.after or quota.of is None or rule.otherwise != NEXT:
        return False
    below = next((each for each in policy.classes if each.id == policy.below(rule)), None)
    if below is None or below.id not in quota.of.names:
        return False
    asks_more = not all(_is_implied_by(required, rule.asks) for required in below.asks)
    return asks_more or below.quota is not None


def _is_implied_by(required: Condition, met: Sequence[Condition]) -> bool:
    """Say whether whoever meets all of *met* plainly meets *required*."""
    return any(_implies(condition, required) for condition in met)


def _implies(met: Condition, required: Condition) -> bool:
    """Say whether *met* plainly implies *required*, as `points >= 90` does `points >= 80`; False if it is unclear."""
    match met, required:
        case AnyOf(operands), _:
            return all(_implies(operand, required) for operand in operands)
        case _, AnyOf(operands):
            return any(_implies(met, operand) for operand in operands)
        case Not(excluded), Not(unwanted):  # "not A" implies "not B" if B implies A
            return _implies(unwanted, excluded)
        case Marked(kind, names), Marked(required_kind, allowed):  # the names are alternatives
            return kind == required_kind and set(names) <= set(allowed)
        case Measured(_, band) as number, Measured(_, required_band) as required_number:
            samples = ANY_NUMBER.probes([*band.limits, *required_band.limits])
            is_inside = all(required_band.holds(value) for value in samples if band.holds(value))
            return is_inside and with_band(number, required_band) == required_number
    return met == required
