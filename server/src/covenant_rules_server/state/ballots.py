"""Ballots: whom they can choose, and whether their size still fits the bloc after an edit."""

from __future__ import annotations

from collections.abc import Iterator

import covenant_rules as cr

from covenant_rules_server.state.rules import Rules
from covenant_rules_server.wording import spoken

OUTDATED_BALLOT = "W687"


def ballot_candidates(rules: Rules, ballot: str) -> dict[str, str]:
    """Return the names of those whom a ballot can choose, a person's with the unit, by id.

    Anybody else who has stored votes is listed too, so that these can be corrected.
    """
    policy = rules.bloc.awards
    if policy is None:
        return {}
    units = {registration.unit: spoken(registration.title) for registration in rules.bloc.registrations}
    people = {person.person: f"{spoken(person.title)} ({units[person.unit]})" for person in policy.year.people}
    count = policy.year.ballots.get(ballot)
    with_votes = count.votes if count and count.votes else {}
    chosen = policy.chosen_by(ballot)
    return {
        who: name
        for sort, names in (("units", units), ("people", people))
        for who, name in names.items()
        if sort in chosen or who in with_votes
    }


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
