"""Find what sets the size of a quota this year: the amounts that authorities granted, and the awards that it counts."""

from __future__ import annotations

from covenant_rules._common.semantics import undone
from covenant_rules._engine.model.conditions import AllOf, Condition, Marked
from covenant_rules._engine.model.policy import Amount, AwardRule, ClassRule, Policy

EXCEPTION_LOWERS_QUOTA = "E684"


def granted_amounts(policy: Policy, rule: ClassRule | AwardRule) -> list[Amount]:
    """Return each amount to which an authority raised the quota of *rule*."""
    granted = [raised.amount for raised in policy.year.exceptions if raised.quota == rule.id]
    if undone("every-exception-counts"):  # old records took the first, and none beside `by_class`
        return [] if rule.quota and rule.quota.by_class else granted[:1]
    # A class may have the id of an award, and is not raised with it unless its own quota allows that.
    return granted if rule.quota and rule.quota.exception else []


def takes_percentage(policy: Policy, rule: ClassRule | AwardRule) -> bool:
    """Say whether the places of *rule* are a percentage of its base this year; otherwise its `of` is unused."""
    if rule.quota is None:
        return False
    amounts = [*rule.quota.by_class.values(), *granted_amounts(policy, rule)]
    if not amounts and rule.quota.amount is not None:
        amounts = [rule.quota.amount]
    return any(amount.percent is not None for amount in amounts)


def awaited_awards(policy: Policy, rule: ClassRule) -> tuple[str, ...]:
    """Return the awards that must be decided before a class, since its quota is a percentage of their winners."""
    base = None if rule.quota is None else rule.quota.of
    if base is None or base.kind != "award" or not takes_percentage(policy, rule):
        return ()
    if undone("quota-waits-for-its-places"):  # old records counted no winner of a later award
        return ()
    # Where only those with a place in the class can win, a share of the winners adds no place.
    is_given_outright = any(higher.otherwise == rule.id for higher in policy.classes)
    are_for_members = all(_requires_class(policy, award, rule.id) for award in base.names)
    return () if are_for_members and not is_given_outright else base.names


def _requires_class(policy: Policy, award_id: str, class_id: str) -> bool:
    """Say whether an award is only for the units of one class, also through named conditions or other awards."""
    definitions: dict[Condition, AllOf] = {
        Marked("holds", (named.id,)): AllOf(named.when) for named in policy.conditions
    }
    for award in policy.awards:
        if not award.to_people:
            definitions[Marked("award", (award.id,))] = AllOf(award.when)
    required: list[Condition] = [Marked("award", (award_id,))]
    for condition in required:  # the list grows by what each condition requires in turn
        if isinstance(condition, AllOf):
            required += condition.parts
        elif condition in definitions:
            required.append(definitions.pop(condition))  # only once, since a file may have a cycle
    return Marked("class", (class_id,)) in required
