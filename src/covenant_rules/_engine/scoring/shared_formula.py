"""One formula for all units that enter points for single periods, whichever rows each of them has.

A unit's *own* formula is built for exactly its rows of points. With monthly points nearly everybody has other blanks
or other leave, and would need a formula of the whole year. The *shared* formula asks a switch for each row instead,
such as `entered:1.1@t3`. It gives the same numbers, and with `own_steps` the same steps of an account.
"""

from __future__ import annotations

from collections.abc import Sequence

from covenant_rules._common.memo import once_per_value
from covenant_rules._common.semantics import is_replay
from covenant_rules._engine.compiled.covenant import Covenant
from covenant_rules._engine.compiled.switches import ANY_PERIOD, id_at_period
from covenant_rules._engine.scoring.as_loaded import as_when_loaded
from covenant_rules._engine.scoring.band_gaps import unproved_lookups
from covenant_rules._engine.scoring.compiled import Compiled, compile_covenant
from covenant_rules._engine.scoring.participation import Participation
from covenant_rules._engine.scoring.steps import Step


@once_per_value
@as_when_loaded
def shared_rows(covenant: Covenant, stated: frozenset[str], /) -> frozenset[str]:
    """Return the rows for which the shared formula of a unit with the rows *stated* is built.

    Rows for the year stay. One row such as `1.1@t3` brings `ID@*` for all criteria, and `1@t3` for all contents.
    """
    for_the_year = frozenset(row for row in stated if "@" not in row)
    named = {row.partition("@")[0] for row in stated - for_the_year}
    # The shared formula also computes the figures under the points, and one of these may fall between two bands.
    if not named or is_replay() or unproved_lookups(covenant):
        return stated
    rows = set(for_the_year)
    for level in (covenant.contents, covenant.criteria):
        ids = [node.id for node in level]
        if not named.isdisjoint(ids):
            rows.update(id_at_period(node_id, ANY_PERIOD) for node_id in ids)
    return frozenset(rows)


def compile_shared(covenant: Covenant, stated: frozenset[str], /) -> Compiled:
    """Return the formula that gives the numbers of a unit with the rows *stated*."""
    return compile_covenant(covenant, shared_rows(covenant, stated))


def own_steps(steps: Sequence[Step], node_id: str, participation: Participation) -> Sequence[Step]:
    """Return the *steps* of a node without that for the points of single periods, if the unit has no such row."""
    if node_id in participation.stated_in_periods:
        return steps
    return [step for step in steps if step.kind != "stated_in_period"]
