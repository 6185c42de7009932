"""The typed targets that still wait for approval when a new edition changes their unit's extent.

`merged_targets.py` says why a target that adds up holds for one extent only. A waiting one is asked again.
"""

from __future__ import annotations

from collections.abc import Iterator

import covenant_rules as cr
from django.utils.timezone import localdate
from django.utils.translation import gettext as _

from covenant_rules_server.models import Signature
from covenant_rules_server.state.answers import FINAL, SELF
from covenant_rules_server.state.merged_targets import adding_targets, extent_of
from covenant_rules_server.state.misfits import Misfit
from covenant_rules_server.state.renames import Renames
from covenant_rules_server.state.rules import Rules
from covenant_rules_server.state.snapshots import Snapshot
from covenant_rules_server.state.targets import slot_key
from covenant_rules_server.state.typed_targets import with_targets


def targets_for_another_extent(targets: Snapshot, new: Rules, renames: Renames) -> Iterator[Misfit]:
    """Yield each waiting answer in the round of *targets* that adds up, of a unit that takes in or gives up another."""
    reason = _("Chỉ tiêu này được ghi cho phần việc trước khi sáp nhập thay đổi, và chưa được phê duyệt.")
    ways = {name: measure.merge for name, measure in new.bloc.covenant.measures.items() if measure.merge}
    for unit, others in _changed_extents(targets.rules, new, renames).items():
        answers = targets.answers(unit)
        approvals = Signature.objects.filter(round=targets.round, unit=unit, kind=Signature.Kind.APPROVE)
        last_approved = approvals.values_list("figure", flat=True).last() or 0
        if answers.last_id <= last_approved:
            continue
        for target in adding_targets(_as_if_approved(targets), unit, others, ways):
            key = target.key or slot_key(target.criterion.id, "target")
            for stage, entered in ((SELF, answers.own), (FINAL, answers.decided)):
                answer = entered.get(key)
                if answer and answer.value and answer.pk > last_approved:
                    yield Misfit(targets.round, renames.unit(unit), stage, renames.key(key), answer.value, reason)


def _changed_extents(old: Rules, new: Rules, renames: Renames) -> dict[str, set[str]]:
    """Return, for each unit that stays, the units that join or leave it or get another share. All have the old ids."""
    old_ids = {renames.unit(unit): unit for unit in old.titles}
    new_registrations = {registration.unit: registration for registration in new.bloc.registrations}
    changed = {}
    for before in old.bloc.registrations:
        after = new_registrations.get(renames.unit(before.unit))
        if after is None:
            continue
        extent = {old_ids.get(former, former): share for former, share in extent_of(after).items()}
        if others := {former for former, _share in extent.items() ^ extent_of(before).items()}:
            changed[before.unit] = others
    return changed


def _as_if_approved(targets: Snapshot) -> Rules:
    """Return the rules with the indicators that units have typed into slots, as far as these can be read."""
    days = {registration.unit: localdate() for registration in targets.rules.bloc.registrations}
    try:
        return with_targets(targets.rules, targets.answers, days, is_draft=True)
    except cr.CovenantError:  # a draft may hold a target that handing in will refuse
        return targets.rules
