"""The appraiser's figures for a merged unit that its former units have outdated.

Such a figure counts in place of theirs together, so it holds only for what they had entered by then.
"""

from __future__ import annotations

import covenant_rules as cr

from covenant_rules_server.state.answers import Answers
from covenant_rules_server.state.keys import Key, period_of
from covenant_rules_server.state.rules import Rules
from covenant_rules_server.state.snapshots import Snapshot


def outdated_by_former_units(snapshot: Snapshot, answers: Answers) -> list[str]:
    """Return the keys in this round that the appraiser decided before a former unit's figure changed."""
    registration = snapshot.rules.registrations[answers.unit]
    if registration.unit != answers.unit or not registration.merged_from:
        return []
    formers = [snapshot.answers(unit) for unit in registration.merged_from]
    return [
        key
        for key, decision in answers.decided.items()
        if decision.value
        and snapshot.round.period in ("", period_of(key))
        and _is_merged(key, registration, snapshot.rules)
        and any(former.latest(key) > decision.pk for former in formers)
    ]


def _is_merged(key: str, successor: cr.Registration, rules: Rules) -> bool:
    """Say whether the former units' figures under *key* are put together for their *successor*."""
    covenant = rules.bloc.covenant
    measure = covenant.measures.get(Key.parse(key).stem)
    if measure is None or not measure.merge:
        return False
    periods = [period.id for period in covenant.periods]
    earlier = periods[: periods.index(successor.merged_in)] if successor.merged_in else []
    return period_of(key) not in earlier
