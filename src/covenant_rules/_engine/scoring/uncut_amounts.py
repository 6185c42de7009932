"""The covenant on which a tie-breaker measures a bonus or a penalty.

A ceiling comes off the bonus first, so of two units at the ceiling the better one keeps less of its bonus. A floor
does the same to the penalty, and `net` to both. A tie-breaker therefore compares the amounts without these caps.
"""

from __future__ import annotations

from attrs import evolve

from covenant_rules._common.memo import once_per_value
from covenant_rules._engine.compiled.covenant import Content, Covenant, Criterion, Effect
from covenant_rules._engine.model.caps import Limits
from covenant_rules._engine.scoring.entered_points import may_have

TIE_BREAKERS_BY_AMOUNT = ("bonus", "penalty")


@once_per_value
def with_uncut_amounts(covenant: Covenant) -> Covenant | None:
    """Return *covenant* without the caps that would distort its tie-breakers; None if it has no such cap."""
    if not any(each.what in TIE_BREAKERS_BY_AMOUNT for each in covenant.ranking.tie_breakers):
        return None
    nodes: list[Covenant | Content | Criterion] = [covenant, *covenant.nodes.values()]
    if all(_plain_caps(node) == node.limits for node in nodes):
        return None
    contents = []
    for content in covenant.contents:
        criteria = tuple(evolve(each, limits=_plain_caps(each)) for each in content.criteria)
        contents.append(evolve(content, criteria=criteria, limits=_plain_caps(content)))
    return evolve(covenant, contents=tuple(contents), limits=_plain_caps(covenant))


def _plain_caps(node: Covenant | Content | Criterion) -> Limits:
    """Return those caps of *node* that cut a bonus or a penalty alike for every unit."""
    parts = node.contents if isinstance(node, Covenant) else (node,)
    limits = node.limits
    # Without standard points, as in a content of bonuses, a ceiling is just the most that the bonus may be.
    if any(part.points for part in parts):
        limits = evolve(limits, floor=None, ceiling=None)
    # So is `net` where there is no penalty to set against the bonus.
    if any(may_have(Effect.PENALTY, part) for part in parts):
        limits = evolve(limits, net_high=None)
    if any(may_have(Effect.BONUS, part) for part in parts):
        limits = evolve(limits, net_low=None)
    return limits
