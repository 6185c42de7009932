"""Why the most votes did not win, for the page of the count."""

from __future__ import annotations

from collections.abc import Iterator

import covenant_rules as cr

from covenant_rules_server.state import results
from covenant_rules_server.state.facts import candidates
from covenant_rules_server.state.rules import values_under
from covenant_rules_server.state.snapshots import Snapshot
from covenant_rules_server.wording import language


def lost_votes(snapshot: Snapshot) -> Iterator[tuple[cr.Text, str]]:
    """Yield the name of each candidate with a ballot's most votes whose award went to one with fewer, and why."""
    rules = snapshot.rules_with_facts
    if not rules.bloc.awards or not rules.bloc.awards.year.ballots:
        return
    try:
        conclusions = results.decide(results.standings(snapshot))
    except cr.CovenantError:  # the page says what is to be mended first
        return
    names = candidates(rules)
    counts = conclusions.policy.year.ballots
    for award in rules.policy().get("awards") or []:
        verdicts = [
            verdict for verdict in conclusions.verdicts if (verdict.sort, verdict.name) == ("award", award["id"])
        ]
        winners = [verdict.who for verdict in verdicts if verdict.state == "given"]
        losers = [verdict.who for verdict in verdicts if verdict.state == "refused"]
        for ballot in sorted(counts.keys() & values_under("passed", award)):
            votes = counts[ballot].votes or {}
            most = max(votes.values(), default=0)
            if any(votes.get(winner, 0) < most for winner in winners):
                for who in losers:
                    if votes.get(who) == most:
                        yield names[who], conclusions.why(who, award["id"], language=language())
