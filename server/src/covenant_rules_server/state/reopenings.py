"""The agreed points and waivers whose grounds a new edition would change. `overruling.py` says what those are."""

from __future__ import annotations

from collections.abc import Iterator

from attrs import frozen

from covenant_rules_server.models import Round
from covenant_rules_server.state.misfits import carry_answers_over
from covenant_rules_server.state.overruling import (
    Reopened,
    grounds_in,
    grounds_of,
    is_on_form,
    overruling_keys,
    settled_grounds,
)
from covenant_rules_server.state.renames import Renames
from covenant_rules_server.state.rules import Rules, rules_of_round
from covenant_rules_server.state.snapshots import Snapshot


@frozen
class Reopening:
    """Agreed points or a waiver on the form of a *round*, which the appraiser will have to decide again."""

    round: Round
    unit: str
    act: Reopened
    description: str


def reopenings(snapshot: Snapshot, texts: Rules, new: Rules, renames: Renames) -> Iterator[Reopening]:
    """Yield the agreed points and waivers on the forms of a round whose grounds the new edition changes."""
    acts = [
        (unit, key)
        for unit in snapshot.rules.titles
        for key in overruling_keys(snapshot.answers(unit))
        if is_on_form(snapshot, key)
    ]
    if not acts:
        return
    round_rules = rules_of_round(texts, snapshot.round.kind)
    answers, _misfits = carry_answers_over(snapshot, new, round_rules, renames)
    for unit, key in acts:
        new_unit, new_key = renames.unit(unit), renames.key(key)
        if new_unit not in new.titles or new_key not in overruling_keys(answers[new_unit]):  # it is cleared, or gone
            continue
        before = grounds_in(snapshot, unit, key)
        after = grounds_of(round_rules, new, answers.__getitem__, new_unit, new_key)
        if after is None or after == before:
            continue
        # It may get back the grounds on which it was settled, as when a merger is undone.
        settled = list(settled_grounds(snapshot, unit, key))
        if settled and after not in settled:
            act = Reopened(new_key, before if before in settled else settled[-1], after)
            yield Reopening(snapshot.round, new_unit, act, act.describe(new))
