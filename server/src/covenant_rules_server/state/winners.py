"""The winners of each award and office, for whoever is about to publish them."""

from __future__ import annotations

from collections import defaultdict

import covenant_rules as cr
from attrs import frozen

from covenant_rules_server.state import results
from covenant_rules_server.state.caching import MAX_YEARS, cached
from covenant_rules_server.state.facts import candidates
from covenant_rules_server.state.snapshots import Snapshot


@frozen
class Winners:
    """An award or an office with the names of those who get it.

    Attributes:
        is_open: whether somebody else may still get it.
        empty_seats: the seats of a decided election that nobody fills. An award's quota is only a limit.
    """

    title: cr.Text
    names: tuple[cr.Text, ...]
    is_open: bool
    empty_seats: int


def has_counted_ballots(snapshot: Snapshot) -> bool:
    """Say whether the meeting has voted, which it may do before the last unit is approved."""
    policy = snapshot.rules_with_facts.bloc.awards
    return bool(policy and policy.year.ballots)


@cached(MAX_YEARS)
def winners_of(snapshot: Snapshot) -> list[Winners]:
    """Return the awards and offices that a publication would give, in the order of the rules."""
    rules = snapshot.rules_with_facts
    if not snapshot.policy:
        return []
    conclusions = results.conclusions_of(snapshot)
    titles = candidates(rules)
    names = defaultdict(list)
    for grant in conclusions.awards:
        names[grant.name].append(titles[grant.unit])
    undecided = {verdict.name for verdict in conclusions.verdicts if verdict.state == "open"}
    listed = []
    for award in conclusions.policy.awards:
        is_open = award.id in undecided
        empty_seats = 0
        if award.elected and award.quota and not is_open:
            empty_seats = max(0, (award.quota.at_most or 0) - len(names[award.id]))
        listed.append(Winners(award.title, tuple(names[award.id]), is_open, empty_seats))
    return listed
