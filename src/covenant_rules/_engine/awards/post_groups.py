"""The name of a post serves as a group of those who hold it, so that nobody has to list them again.

Such a group divides no quota. A group of the same name under `facts` or in the links keeps its own members.
"""

from __future__ import annotations

from covenant_rules._engine.compiled.bloc import Bloc
from covenant_rules._engine.model.conditions import Marked
from covenant_rules._engine.model.policy import Policy, conditions_of
from covenant_rules._engine.scoring.evidence import evidence_of
from covenant_rules._engine.scoring.standing import Standings


def posts_as_groups(policy: Policy, bloc: Bloc) -> list[str]:
    """Return the posts that a condition, or the base of a quota, names as a group."""
    if not bloc.covenant.posts:
        return []
    named: set[str] = set()
    for condition in conditions_of(policy):
        if isinstance(condition, Marked) and condition.what == "group":
            named.update(condition.names)
    for rule in policy.decisions:
        if rule.quota and rule.quota.of and rule.quota.of.kind == "group":
            named.update(rule.quota.of.names)
    named -= {*policy.year.groups, *bloc.links.groups}
    return [post for post in bloc.covenant.posts if post in named]


def posts_held(standings: Standings, unit: str) -> set[str]:
    """Return the posts of *unit* in the periods that count; "" stands for a period without one."""
    evidence = evidence_of(standings.bloc, standings.stage).of(unit)
    posts = evidence.registration.posts
    return {posts.get(period, "") for period in evidence.participation.counted_periods}
