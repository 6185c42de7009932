"""Whether an approved total still holds.

An approval is a signature that stores the unit's total, and the id of the last figure that it covers. The total can
move later although the unit changes nothing, as where its points depend on the bloc's mean. Some readers may not
see the drafts of other units, so the snapshot that they get hides those figures.
"""

from __future__ import annotations

from fractions import Fraction

import covenant_rules as cr
from attrs import frozen

from covenant_rules_server.models import Round, Signature, Votes
from covenant_rules_server.state import results
from covenant_rules_server.state.caching import MAX_UNITS, cached
from covenant_rules_server.state.snapshots import Snapshot


@frozen
class MovedTotal:
    """A total that is no longer the approved one. It has no numbers where they might tell of a hidden draft.

    It has moved *by_rule* if the approved figures themselves now give another total, and neither a failed link nor
    later facts could explain that. Without numbers, *by_rule* is always false.
    """

    approved: cr.Interval | None = None
    now: cr.Interval | None = None
    by_rule: bool = False

    @property
    def is_range(self) -> bool:
        """Whether either total is a range."""
        return any(total is not None and total.exact is None for total in (self.approved, self.now))


def total_of(snapshot: Snapshot, unit: str) -> cr.Interval | None:
    """Return the total of a unit. Targets have none, nor has a unit on leave or one scored within its successor."""
    registration = snapshot.rules.registrations.get(unit)
    if snapshot.round.kind == Round.Kind.TARGETS or registration is None or registration.unit != unit:
        return None
    card = results.scorecard(snapshot, unit)
    return None if card.is_on_leave else card.total


def dump_total(total: cr.Interval | None) -> str:
    """Return a total as a signature stores it: `LOW..HIGH`, such as `183/2..183/2`, with an unknown end left empty."""
    if total is None:
        return ""
    return "..".join("" if end is None else str(end) for end in (total.low, total.high))


def moved_total(snapshot: Snapshot, approval: Signature) -> MovedTotal | None:
    """Return how a total differs from the approved one, as far as the reader of *snapshot* may know; else None."""
    moved = _compare_totals(snapshot.whole, approval)
    if moved is None or not (snapshot.sealed or snapshot.hides_figures_for(approval.unit)):
        return moved
    # The real totals would give hidden drafts or marks away. So the reader learns only that the total has moved,
    # and only if the figures that they may see have moved it, or an edition may have.
    if approval.sheet_id != snapshot.version.sheet:
        return MovedTotal()
    visible_total_then = _total_then(_at_approval(snapshot, approval), approval.unit)
    if dump_total(visible_total_then) == dump_total(total_of(snapshot, approval.unit)):
        return None
    return MovedTotal()


def _at_approval(snapshot: Snapshot, approval: Signature) -> Snapshot:
    return snapshot.as_seen(snapshot.version._replace(figure=approval.figure))


def _compare_totals(snapshot: Snapshot, approval: Signature) -> MovedTotal | None:
    """Return the approved total and the present one, or None if they are equal or one is unknown."""
    now = total_of(snapshot, approval.unit)
    if now is None:
        return None
    if approval.total:
        low, high = (Fraction(end) if end else None for end in approval.total.split(".."))
        approved: cr.Interval | None = cr.Interval(low, high)
    else:  # before version 0.3, an approval stored no total
        approved = _total_then(_at_approval(snapshot, approval), approval.unit)
    if approved is None or dump_total(approved) == dump_total(now):
        return None
    return MovedTotal(approved, now, by_rule=_has_other_rule(snapshot, approval, approved))


def _has_other_rule(snapshot: Snapshot, approval: Signature, approved: cr.Interval) -> bool:
    """Say whether the scoring itself has changed, as after an upgrade of a plugin.

    That is so if the very figures that were approved, scored again today, no longer give the *approved* total.
    """
    later_facts = Votes.objects.filter(year=snapshot.round.year_id, at__gt=approval.at)
    # Two other causes would look the same: a linked record that no longer verifies, and facts entered since,
    # which may change the classes of staff and so the points of their superior.
    if snapshot.rules.failed or (snapshot.rules.superiors and later_facts.exists()):
        return False
    total = _total_then(_at_approval(snapshot, approval), approval.unit)
    return total is not None and dump_total(total) != dump_total(approved)


@cached(MAX_UNITS)
def _total_then(snapshot: Snapshot, unit: str) -> cr.Interval | None:
    """Work out the total of an approval: without hidden drafts, or where an earlier version stored none."""
    try:
        return total_of(snapshot, unit)
    except cr.CovenantError:  # a later edition cleared a figure of then, and revoked what that changed
        return None
