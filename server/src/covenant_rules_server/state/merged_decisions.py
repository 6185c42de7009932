"""The appraiser's figures for a merged unit that its former units have outdated.

Such a figure counts in place of theirs together, so it holds only for what they had entered by then.
"""

from __future__ import annotations

from covenant_rules_server.state.answers import Answers
from covenant_rules_server.state.keys import Key, period_of
from covenant_rules_server.state.rules import Rules
from covenant_rules_server.state.snapshots import Snapshot


def outdated_by_former_units(snapshot: Snapshot, answers: Answers) -> list[str]:
    """Return the keys in this round that the appraiser decided before a former unit's figure changed."""
    registration = snapshot.rules.registrations[answers.unit]
    if registration.unit != answers.unit or not registration.merged_from:
        return []
    outdated = []
    for key, decision in answers.decided.items():
        if not decision.value or snapshot.round.period not in ("", period_of(key)):
            continue
        formers = _formers_that_count(key, answers.unit, snapshot.rules)
        if any(snapshot.answers(former).latest(key) > decision.pk for former in formers):
            outdated.append(key)
    return outdated


def _formers_that_count(key: str, unit: str, rules: Rules) -> list[str]:
    """Return the former units whose figures under *key* are put together for *unit*."""
    measure = rules.bloc.covenant.measures.get(Key.parse(key).stem)
    if measure is None or not measure.merge:
        return []
    successor = rules.registrations[unit]
    if not successor.merged_in:
        return list(successor.merged_from)
    # One that stands for itself in this period, as before the merger or after giving a share away, keeps its figure.
    return [
        former
        for former in successor.merged_from
        if former in rules.successors
        or period_of(key) not in rules.bloc.periods_answered_for(rules.registrations[former])
    ]
