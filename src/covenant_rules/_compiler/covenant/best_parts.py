"""The refusal of a content that takes its best criterion, where a limit of the total could make another one better.

Under a cap of 3 on all bonuses, 7 with a bonus of 4 is as good as 10 or worse, depending on the other contents.
"""

from __future__ import annotations

from collections.abc import Sequence

from covenant_rules._engine.compiled.covenant import Content, Covenant, Criterion, Effect
from covenant_rules._engine.compiled.dated_criteria import in_force_together
from covenant_rules._engine.compiled.unscored import scored_among
from covenant_rules._engine.formula.tree import ZERO
from covenant_rules._engine.model.caps import Parts
from covenant_rules._engine.model.terms import Combine
from covenant_rules._engine.scoring.combining import RESCALING
from covenant_rules._engine.scoring.emptied_contents import removals_from
from covenant_rules._engine.scoring.unfilled_slots import slot_variables
lazy from covenant_rules._compiler.documents.problems import Problems

BEST_UNDER_A_CAP = "E352"


def check_best_parts(covenant: Covenant, problems: Problems) -> None:
    """Refuse each content under `best_of` whose bonuses or penalties the total caps, or leaves out of a rescaling."""
    for content in covenant.contents:
        criteria = scored_among(content.criteria)
        if content.combine is not Combine.BEST_OF:
            continue
        # A criterion and the one that takes over from it never compete.
        if all(len(table) <= 1 for table in in_force_together(criteria)):
            continue
        # Of prizes alone, the highest is the best under any cap. So is the least of penalties alone.
        if _have_only(Effect.BONUS, criteria) or _have_only(Effect.PENALTY, criteria):
            continue
        effects = _limited_effects(covenant, content)
        if any(_may_have(effect, criterion) for effect in effects for criterion in criteria):
            path = (*problems.places.nodes[content.id], "combine")
            problems.add(BEST_UNDER_A_CAP, path, node=content.id)


def _have_only(effect: Effect, criteria: Sequence[Criterion]) -> bool:
    """Say whether all points of the *criteria* come from lines with that *effect*."""
    for criterion in criteria:
        limits = criterion.limits
        limits_give_points = (limits.floor or 0) > 0 or (limits.ceiling or 0) < 0
        effects = {line.effect for line in criterion.lines} - {Effect.VETO}
        if criterion.points or criterion.slot or limits_give_points or effects != {effect}:
            return False
    return True


def _limited_effects(covenant: Covenant, content: Content) -> list[Effect]:
    """Return which of bonus and penalty in *content* the total may count for less than other points.

    Under a cap of 0 they count for nothing whatever the other contents have, so the best can be chosen without them.
    """
    limits = covenant.limits
    has_net = limits.net_low is not None or limits.net_high is not None
    others = [other for other in covenant.contents if other is not content]
    is_rescaled = covenant.combine is Combine.SUM and any(map(_may_rescale_total, others))
    caps = {Effect.BONUS: limits.bonus, Effect.PENALTY: limits.penalty}
    return [
        effect
        for effect, cap in caps.items()
        if cap != 0 and (cap is not None or has_net or is_rescaled)
    ]


def _may_rescale_total(content: Content) -> bool:
    """Say whether the other contents are scaled up for some exemption from *content* or its criteria."""
    if not content.points:
        return False
    all_exempt = {criterion.id: Parts(ZERO, applies=ZERO) for criterion in content.criteria}
    removals = removals_from(content, all_exempt)
    return content.not_applicable in RESCALING or any(each.is_made_up_for for each in removals)


def _may_have(effect: Effect, criterion: Criterion) -> bool:
    if criterion.slot and not criterion.items:
        _, bonus, penalty = slot_variables(criterion, assume_bounded=False)
        return (bonus if effect is Effect.BONUS else penalty) != ZERO
    return any(line.effect is effect for line in criterion.lines)
