"""Refuse a quota for each group under which a candidate is the only one without a group, and so has no place.

Those without a group share one quota. A fifth of one person is no place, however good that person is.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator

from covenant_rules._engine.awards.evaluate import Evaluator, candidate_condition
from covenant_rules._engine.awards.pools import divide
from covenant_rules._engine.awards.quotas import places_among
from covenant_rules._engine.model.policy import AwardRule, ClassRule, Quota

# The bases of a percentage to which one entrant adds at most 1.
_COUNTS_OF_ENTRANTS = ("units", "ranked", "people", "candidates", "class", "award", "registered")


def gives_a_group_of_one_no_place(quota: Quota) -> bool:
    """Say whether *quota* is a percentage for each group, which for one member comes to no place."""
    if quota.within != "group" or quota.amount is None or quota.amount.percent is None:
        return False
    is_of_entrants = quota.of is not None and quota.of.kind in _COUNTS_OF_ENTRANTS
    return is_of_entrants and places_among(quota, quota.amount, 1) == 0


def candidates_alone_without_group(
    evaluator: Evaluator, rule: ClassRule | AwardRule, quota: Quota
) -> Iterator[str]:
    """Yield those who meet the conditions of *rule*, and are the only ones of their bloc in no group."""
    facts = evaluator.facts
    # A linked result decides who is in its group, so nobody can have been forgotten.
    if facts.standings.bloc.links.groups.keys() - set(quota.except_groups):
        return
    to_people = isinstance(rule, AwardRule) and rule.to_people
    pool_of = divide(facts, quota).pool_of
    unassessed = facts.numbers.unassessed_units
    entrants = [who for who in facts.entrants(people=to_people) if who not in unassessed]
    sizes = Counter(pool_of[who] for who in entrants)
    blocs_with_groups = {pool.bloc for pool in sizes if pool.name}
    award = rule.id if isinstance(rule, AwardRule) else ""
    candidates = evaluator.truth(candidate_condition(facts.policy, rule), award, people=to_people)
    for who in entrants:
        if not award and not facts.stored_facts(who, "class"):
            continue  # it gets no class in any group, as a newcomer under `unclassified`
        pool = pool_of[who]
        is_alone = not pool.name and sizes[pool] == 1 and pool.bloc in blocs_with_groups
        if is_alone and who in candidates.sure:
            yield who
