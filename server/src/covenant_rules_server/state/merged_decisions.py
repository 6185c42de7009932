"""The appraiser's figures for a merged unit that its former units have outdated.

Such a figure counts in place of theirs together, so it holds only for what they had entered by then.
"""

from __future__ import annotations

from covenant_rules_server.state.answers import Answers
from covenant_rules_server.state.keys import Key, period_of
from covenant_rules_server.state.merged_targets import WHOLE, extent_of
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
    periods = [period.id for period in rules.bloc.covenant.periods]
    earlier = periods[: periods.index(successor.merged_in)] if successor.merged_in else []
    if not earlier:
        return list(successor.merged_from)
    if period_of(key) in earlier:
        return []
    return [former for former in successor.merged_from if not _goes_on(former, rules)]


def _goes_on(former: str, rules: Rules) -> bool:
    """Say whether a unit gave only a share away, so that its later figures are its own."""
    taken = sum(extent_of(other).get(former, 0) for other in rules.bloc.registrations)
    return former not in rules.successors and taken < WHOLE
