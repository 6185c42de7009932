"""The units' targets that a new edition changes, and the signatures that fall with them."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

import covenant_rules as cr

from covenant_rules_server.state.differences import NOTHING, Difference
from covenant_rules_server.state.keys import Key, Prefix
from covenant_rules_server.state.meanings import meanings
from covenant_rules_server.state.moves import Move
from covenant_rules_server.state.renames import Renames
from covenant_rules_server.state.rules import Rules
from covenant_rules_server.state.snapshots import Snapshot
from covenant_rules_server.state.target_values import printed_targets
from covenant_rules_server.wording import spoken


def target_changes(old: Rules, new: Rules, renames: Renames) -> Iterator[Difference]:
    """Yield each number that a unit has as its target and that a new edition adds, changes or drops.

    A target whose criterion is merely renumbered is compared with itself under its new key. A unit that leaves, or is
    merged into another, loses all of its own.
    """
    new_keys = renames.between(old, new)
    taken_keys = set(new_keys.values())
    old_ids = {renames.unit(unit): unit for unit in old.registrations}
    for registration in new.bloc.registrations:
        name = spoken(registration.title)
        old_id = old_ids.get(registration.unit)
        old_values = printed_targets(old, old_id) if old_id else {}
        new_values = printed_targets(new, registration.unit)
        for key, old_value in old_values.items():
            # A target without a known new key keeps its own, unless another target has taken that.
            new_key = new_keys.get(key, "" if key in taken_keys else key)
            new_value = new_values.pop(new_key, NOTHING)
            if new_value != old_value:
                yield Difference(f"{name}, {spoken(meanings(old)[key].label)}", old_value, new_value)
        for key, added_value in new_values.items():  # the loop above has popped all others
            yield Difference(f"{name}, {spoken(meanings(new)[key].label)}", NOTHING, added_value)
    remaining = {registration.unit for registration in new.bloc.registrations}
    for registration in old.bloc.registrations:
        if renames.unit(registration.unit) not in remaining:
            for key, old_value in printed_targets(old, registration.unit).items():
                place = f"{spoken(registration.title)}, {spoken(meanings(old)[key].label)}"
                yield Difference(place, old_value, NOTHING)


def changed_targets(snapshot: Snapshot, new: Rules, renames: Renames, appraised: set[str]) -> Iterator[Move]:
    """Yield a revocation for each unit whose appraised or approved targets the new edition changes."""
    # Only a changed covenant can renumber the targets.
    has_new_covenant = new.texts["covenant"] != snapshot.rules.texts["covenant"]
    new_keys = renames.between(snapshot.rules, new) if has_new_covenant else {}
    for unit in sorted(appraised):
        before = snapshot.rules.registrations[unit]
        after = new.registrations.get(renames.unit(unit))
        if after is None or after.unit != renames.unit(unit):  # it has left, or was merged into another
            continue
        if _signed_targets(before, new_keys) != _signed_targets(after, new_keys={}):
            yield Move(snapshot.round, after.unit, before=None, after=None, revoked=True)  # targets have no total


def _signed_targets(registration: cr.Registration, new_keys: Mapping[str, str]) -> object:
    """Return, for comparing, a unit's target values and the rules in its slots; *new_keys* undo a mere renumbering."""
    values = set()
    for (line_id, setting), value in registration.targets.items():
        key = str(Key(Prefix.TARGET, line_id, setting))
        values.add((new_keys.get(key, key), value))
    lines = (line for filling in registration.slots.values() for line in filling.lines)
    return values, [(line.rule.id, dict(line.settings)) for line in lines]
