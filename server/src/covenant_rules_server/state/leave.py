"""Leave for a whole month or quarter."""

from __future__ import annotations

from covenant_rules_server.state import results
from covenant_rules_server.state.keys import Key, Prefix, in_period
from covenant_rules_server.state.snapshots import Snapshot


def is_excused(snapshot: Snapshot, unit: str) -> bool:
    """Say whether the appraiser has entered somebody's leave for the round, so that nobody waits for their form."""
    if not snapshot.round.period:
        return False
    key = in_period(str(Key(Prefix.NOT_APPLICABLE, "")), snapshot.round.period)
    return key in snapshot.answers(unit).decided and results.scorecard(snapshot, unit).is_on_leave
