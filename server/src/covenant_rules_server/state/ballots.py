"""Ballots whose size no longer fits the bloc after an edit."""

from __future__ import annotations

from collections.abc import Iterator

import covenant_rules as cr

from covenant_rules_server.state.rules import Rules

OUTDATED_BALLOT = "W687"


def outdated_ballots(old: Rules, new: Rules) -> Iterator[cr.Diagnostic]:
    """Warn of each ballot that has a vote for each unit of the *old* edition. A council keeps its own size."""
    before = len(old.bloc.registrations)
    after = len(new.bloc.registrations)
    if before == after or not new.bloc.awards:
        return
    for ballot in new.bloc.awards.ballots:
        if ballot.members == before:
            values = {"ballot": ballot.title, "members": cr.Text.same(str(before)), "units": cr.Text.same(str(after))}
            yield cr.Diagnostic(OUTDATED_BALLOT, values=values)
