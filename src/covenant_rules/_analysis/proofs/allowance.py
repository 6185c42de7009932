"""The most points that a covenant says it gives: standard points, caps on bonuses, ceilings and its scale.

The *scale* is the total that a covenant prints, such as 100. An amount of None has no limit.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from fractions import Fraction

from attrs import frozen

from covenant_rules._engine.compiled.covenant import (
    Content,
    Covenant,
    Criterion,
    Effect,
    Group,
    Item,
    averaging_of,
    lines_of,
)
from covenant_rules._engine.compiled.posts import sum_of_contents
from covenant_rules._engine.compiled.unscored import scored_among
from covenant_rules._engine.formula import tree
from covenant_rules._engine.formula.interval import End, greatest
from covenant_rules._engine.model.caps import Limits, Parts
from covenant_rules._engine.model.terms import Combine
from covenant_rules._engine.scoring.combining import Child, combined

ZERO = Fraction(0)


@frozen
class Allowance:
    """The most that is stated for the total *without_bonus* and *in_all*; None where nothing is."""

    without_bonus: End
    in_all: End


@frozen
class _Excess:
    """How far scoring lines (`award`) and bonuses may take a node beyond its standard points; None for any distance."""

    award: End
    bonus: End


def allowance_of(covenant: Covenant) -> Allowance:
    """Return the limits that *covenant* states for its total: 100 and 105 for 100 points and a bonus of up to 5."""
    if covenant.limits.ceiling is not None:  # a ceiling on the total already covers every bonus
        return Allowance(without_bonus=None, in_all=covenant.limits.ceiling)
    standard = _standard_points(covenant)
    of_contents = {content.id: _content_excess(content) for content in covenant.contents}
    excess = _parent_excess(covenant, of_contents)
    scale = covenant.scale
    if scale is not None and scale > standard:  # such a scale includes the bonus
        return Allowance(without_bonus=None, in_all=scale)

    # Else the limit is the standard points, plus what scoring lines may earn beyond them, plus the bonuses.
    award_excess = excess.award
    if scale is not None:
        standard = scale
        # Scoring lines that go on without a limit (None) must still keep to a printed scale.
        award_excess = award_excess or ZERO
    without_bonus = _sum([standard, award_excess])
    if excess.bonus == 0:  # without bonuses, one limit says it all
        return Allowance(without_bonus=None, in_all=without_bonus)
    return Allowance(without_bonus, in_all=_sum([without_bonus, excess.bonus]))


def _standard_points(covenant: Covenant) -> Fraction:
    contents = scored_among(covenant.contents)
    if covenant.combine is Combine.BEST_OF:
        return max(content.points for content in contents)
    if covenant.combine is Combine.MEAN:
        at_standard = [Child.of(each, Parts(tree.amount(each.points))) for each in contents]
        return tree.evaluate([combined(at_standard, covenant).points], {})[0]
    return sum_of_contents(covenant)


def _content_excess(content: Content) -> _Excess:
    of_criteria = {criterion.id: _criterion_excess(criterion) for criterion in content.criteria}
    return _under_ceiling(_parent_excess(content, of_criteria), content)


def _criterion_excess(criterion: Criterion) -> _Excess:
    """Return how far the scoring lines and the bonuses of *criterion* may take it beyond its standard points."""
    awards = (item for item in criterion.items if item.effect is Effect.AWARD)
    award = _together(criterion.combine, [_beyond_standard(item) for item in awards])
    bonus = _sum(_cap_of(item) for item in criterion.items if item.effect is Effect.BONUS)
    if criterion.slot and not criterion.items:  # an unfilled slot has only its own cap to go by
        bonus = criterion.limits.bonus or ZERO
    excess = _Excess(award, _capped(bonus, criterion.limits))
    return _under_ceiling(excess, criterion)


def _beyond_standard(award: Item) -> End:
    """Return how far a scoring line, or a group of them, may go beyond its standard points; None for no limit."""
    if isinstance(award, Group):
        beyond = _together(award.combine, [_beyond_standard(member) for member in award.members])
    else:
        goes_on = award.bound.get("exceed") == "continue"  # a setting of its rule
        beyond = None if goes_on else ZERO
    if beyond is not None or award.at_most is None:
        return beyond
    # Only its cap ends it. Of a group's lines, that with the least standard has the most room below the cap.
    least_standard = min(line.points for line in lines_of([award]))
    return max(award.at_most - least_standard, ZERO)


def _cap_of(item: Item) -> End:
    if item.at_most is None and isinstance(item, Group):
        return _together(item.combine, [_cap_of(member) for member in item.members])
    return item.at_most


def _parent_excess(parent: Covenant | Content, children: Mapping[str, _Excess]) -> _Excess:
    """Return the excess of *parent*, from that of each of its *children* by their ids."""
    in_full = averaging_of(parent).in_full
    combined = [child for name, child in children.items() if name not in in_full]
    added = [children[name] for name in in_full]
    award = _together(parent.combine, [child.award for child in combined])
    bonus = _together(parent.combine, [child.bonus for child in combined])
    award = _sum([award, *(child.award for child in added)])
    bonus = _sum([bonus, *(child.bonus for child in added)])
    return _Excess(award, _capped(bonus, parent.limits))


def _under_ceiling(excess: _Excess, node: Content | Criterion) -> _Excess:
    """Return the excess that the ceiling of *node* allows, or *excess* if it has none.

    A ceiling of 12 on 10 standard points states that 2 more may be earned, even where no line says so itself.
    """
    if node.limits.ceiling is None:
        return excess
    room = max(node.limits.ceiling - node.points, ZERO)
    if excess.award == 0 and excess.bonus != 0:  # only bonuses can fill it, within their own caps
        return _Excess(award=ZERO, bonus=room if excess.bonus is None else min(room, excess.bonus))
    # Scoring lines may fill it all, which leaves none for bonuses.
    return _Excess(award=room, bonus=ZERO)


def _capped(bonus: End, limits: Limits) -> End:
    return min(
        (cap for cap in (bonus, limits.bonus, limits.net_high) if cap is not None), default=None
    )


def _together(combine: Combine, amounts: Sequence[End]) -> End:
    """Return the most that children give together: their sum, or the greatest where their best or mean is taken."""
    return _sum(amounts) if combine is Combine.SUM else greatest([ZERO, *amounts])


def _sum(amounts: Iterable[End]) -> End:
    total = ZERO
    for amount in amounts:
        if amount is None:
            return None
        total += amount
    return total
