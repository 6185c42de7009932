"""Ballots whose size no longer fits the bloc after an edit."""

from __future__ import annotations

from collections.abc import Iterator

import covenant_rules as cr

from covenant_rules_server.state.rules import Rules

OUTDATED_BALLOT = "W687"


def outdated_ballots(old: Rules, new: Rules) -> Iterator[cr.Diagnostic]:
    """Warn of each ballot whose number of voters is still the old number of units, after an edit changed that.

    A ballot of any other size is taken for a council's, which does not follow the bloc.
    """
    before = len(old.bloc.registrations)
    after = len(new.bloc.registrations)
    if before == after or not new.bloc.awards:
        return
    for ballot in new.bloc.awards.ballots:
        if ballot.members == before:
            values = {"ballot": ballot.title, "members": cr.Text.same(str(before)), "units": cr.Text.same(str(after))}
            yield cr.Diagnostic(OUTDATED_BALLOT, values=values)
