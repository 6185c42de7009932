"""The rule that divides entered points into award, bonus and penalty, so that the caps above them still hold.

1. Start from what the figures earn. Where figures are missing, `assume` the least bonus and penalty that explain
   the number. That holds under `when_missing: zero` too, since the points say what the blank would have earned.
2. A cut comes off the bonus first, and a raise off the penalty first.
3. The rest counts in full, as award.

The amounts enter the covenant's formula as variables, such as `points:1.1:bonus`, so that it waits for no figure.
`division.py` gives their values.
"""

from __future__ import annotations

from typing import NamedTuple

from covenant_rules._common.memo import once_per_value
from covenant_rules._common.semantics import undone
from covenant_rules._engine.compiled.covenant import Content, Covenant, Criterion, Effect
from covenant_rules._engine.compiled.switches import Role, switch_symbol
from covenant_rules._engine.formula import tree
from covenant_rules._engine.formula.interval import Interval
from covenant_rules._engine.formula.quantity import STATED_POINTS
from covenant_rules._engine.formula.tree import (
    ZERO,
    Node,
    Op,
    Symbol,
    add,
    maximum,
    minimum,
    subtract,
)
from covenant_rules._engine.model.caps import ABSORBING_CAPS, Limits, Parts, Sides
from covenant_rules._engine.model.terms import Rounding, Stage
from covenant_rules._engine.scoring.combining import RESCALING


class Amounts(NamedTuple):
    """The numbers and sides of `Parts`, and the points if no bonus were given, which a floor may hold up."""

    award: Node
    bonus: Node
    penalty: Node
    points: Node
    with_bonus: Node
    with_penalty: Node
    without_bonus: Node


class Ranges(NamedTuple):
    """What a content or criterion can earn while some figures are missing."""

    award: Interval
    bonus: Interval
    penalty: Interval
    without_bonus: Interval


def divide(points: Node, earned: Amounts, *, orders_sides: bool) -> Amounts:
    """Return the amounts in entered *points*.

    With 6 and a bonus of 3 *earned*, 8 is 6 + 2, 4 is 4 + 0, and 10 is 7 + 3.
    Constants give constants, for one unit. Formulas give formulas, for a whole column of units.
    *orders_sides* keeps the award between the two sides, which old records did not.
    """
    change = subtract(points, earned.points)
    # After rounding or a limit, a bonus is worth what it adds to the points, and a penalty what it takes.
    bonus = maximum(subtract(earned.points, earned.with_penalty), ZERO)
    penalty = maximum(subtract(earned.with_bonus, earned.points), ZERO)
    off_bonus = minimum(maximum(subtract(ZERO, change), ZERO), bonus)
    off_penalty = minimum(maximum(change, ZERO), penalty)
    rest = subtract(add(change, off_bonus), off_penalty)

    is_cut = tree.apply(Op.MORE, ZERO, change)
    is_raise = tree.apply(Op.MORE, change, ZERO)
    award = add(earned.award, rest)
    with_bonus = subtract(add(earned.with_bonus, rest), off_bonus)
    with_penalty = add(earned.with_penalty, rest, off_penalty)
    if orders_sides:
        # 2 + 1 - 5 stops at a floor of 0. Raised to 3, it is 2 with its bonus, and not 3 without one.
        with_bonus, with_penalty = maximum(with_bonus, award), minimum(with_penalty, award)
    return Amounts(
        award=award,
        bonus=tree.when(is_cut, subtract(bonus, off_bonus), earned.bonus),
        penalty=tree.when(is_raise, subtract(penalty, off_penalty), earned.penalty),
        points=points,
        with_bonus=with_bonus,
        with_penalty=with_penalty,
        without_bonus=maximum(with_penalty, minimum(points, earned.without_bonus)),
    )


def assume(points: Node, possible: Ranges) -> Amounts:
    """Return what missing figures are taken to earn: the nearest to *points*, with the least bonus and penalty.

    With an award from 0 to 10 and a bonus from 0 to 5, 9 is 9 + 0, 12 is 10 + 2, and 18 comes to 10 + 5.
    """
    bonus = nearest(ZERO, possible.bonus)
    penalty = nearest(ZERO, possible.penalty)
    award = nearest(add(subtract(points, bonus), penalty), possible.award)
    bonus = nearest(add(subtract(points, award), penalty), possible.bonus)
    penalty = nearest(subtract(add(award, bonus), points), possible.penalty)
    without_bonus = nearest(subtract(award, penalty), possible.without_bonus)
    parts = Parts(award, bonus, penalty)
    return Amounts(*parts.numbers, *parts.sides, without_bonus)


def nearest(value: Node, limits: Interval) -> Node:
    """Return the number within *limits* that is nearest to *value*."""
    if limits.exact is not None:
        return tree.constant(limits.exact)
    if limits.low is not None:
        value = maximum(value, tree.constant(limits.low))
    return tree.at_most(value, limits.high)


def amount_symbols(key: str) -> list[Symbol]:
    """Return the variables for the `Amounts` of a content or criterion in one period, `ID@PERIOD`."""
    return [
        switch_symbol(Role.STATED, key, name, quantity=STATED_POINTS) for name in Amounts._fields
    ]


def divided_parts(points: Node, node: Content | Criterion, key: str, rounding: Rounding) -> Parts:
    """Return the formulas of the *points* entered for *node*, whose variables have the *key* `ID@PERIOD`."""
    amounts = Amounts(*amount_symbols(key))
    bonus = amounts.bonus if may_have(Effect.BONUS, node) else ZERO
    penalty = amounts.penalty if may_have(Effect.PENALTY, node) else ZERO
    own_level = Stage.CONTENT if isinstance(node, Content) else Stage.CRITERION
    is_limited = has_absorbing_cap(node) and not undone("doing-better-never-costs")
    if is_limited or rounding.at in (Stage.CRITERION, own_level):
        sides = Sides(amounts.with_bonus, amounts.with_penalty)
        return Parts(amounts.award, bonus, penalty, points, kept_sides=sides)
    return Parts(add(subtract(points, bonus), penalty), bonus, penalty, points)


def parts_without_bonus(key: str) -> Parts:
    """Return the formulas of the points entered for `ID@PERIOD` if no bonus were given."""
    amounts = Amounts(*amount_symbols(key))
    award = maximum(amounts.award, amounts.without_bonus)
    return Parts(award, ZERO, subtract(award, amounts.without_bonus), amounts.without_bonus)


def may_have(effect: Effect, node: Content | Criterion) -> bool:
    """Say whether *node* has a line with that *effect*, or an empty slot that may get one."""
    if isinstance(node, Content):
        return any(may_have(effect, criterion) for criterion in node.criteria)
    return bool(node.slot and not node.items) or any(line.effect is effect for line in node.lines)


def has_absorbing_cap(node: Content | Criterion) -> bool:
    """Say whether *node*, or a criterion in it, has a floor, a ceiling or `net`."""
    criteria = node.criteria if isinstance(node, Content) else ()
    return any(name in ABSORBING_CAPS for each in (node, *criteria) for name, _ in each.limits)


@once_per_value
def divisible_nodes(covenant: Covenant) -> frozenset[str]:
    """Return the contents and criteria that may have a bonus or a penalty."""
    return frozenset(
        node.id
        for node in covenant.nodes.values()
        if may_have(Effect.BONUS, node) or may_have(Effect.PENALTY, node)
    )


@once_per_value
def capped_nodes(covenant: Covenant) -> frozenset[str]:
    """Return those of the `divisible_nodes` that lie under a cap on bonuses or penalties."""
    if _caps_bonus_or_penalty(covenant.limits):
        return divisible_nodes(covenant)
    contents = [content for content in covenant.contents if _caps_bonus_or_penalty(content.limits)]
    return divisible_nodes(covenant) & {
        each.id for content in contents for each in content.criteria
    }


def _caps_bonus_or_penalty(limits: Limits) -> bool:
    return any(kind not in ("floor", "ceiling") for kind, _cap in limits)


@once_per_value
def divided_nodes(covenant: Covenant) -> frozenset[str]:
    """Return the contents and criteria whose bonus or penalty is read by a cap above, a rescaling or a tie-breaker."""
    with_standard = (node for node in covenant.nodes.values() if node.points)
    is_rescaled = any(node.not_applicable in RESCALING for node in with_standard)
    breaks_ties = any(each.what in ("bonus", "penalty") for each in covenant.ranking.tie_breakers)
    return divisible_nodes(covenant) if is_rescaled or breaks_ties else capped_nodes(covenant)
