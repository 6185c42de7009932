"""What a round has stored that the library refuses: in its texts, on a unit's form, or in the meeting's decisions.

An earlier release may have accepted it. The round then opens as it was read, and says what to mend. Its publications
stay, and only new results are withheld.
"""

from __future__ import annotations

from typing import Any

import covenant_rules as cr
from django.utils.translation import gettext as _

from covenant_rules_server.advice import explain
from covenant_rules_server.errors import RefusedError
from covenant_rules_server.models import Publication, Round
from covenant_rules_server.state import results
from covenant_rules_server.state.caching import MAX_YEARS, cached
from covenant_rules_server.state.publications import is_as_published, publication_in_force, rescored_publication
from covenant_rules_server.state.reports import IN_NARROW_GAP, stored_reading
from covenant_rules_server.state.snapshots import Snapshot
from covenant_rules_server.state.sources import failures
from covenant_rules_server.state.unconfirmed import unconfirmed_notices, unconfirmed_with_figures
from covenant_rules_server.wording import spoken


def refusals_of_form(snapshot: Snapshot, unit: str) -> list[cr.Diagnostic]:
    """Return why figures that count for a unit are refused."""
    if snapshot.round.kind == Round.Kind.TARGETS:
        return []
    return stored_reading(snapshot.rules, results.group_of(snapshot, unit)).refusals


@cached(MAX_YEARS)
def refused_forms(snapshot: Snapshot) -> list[str]:
    """Return the units whose figures are refused."""
    units = (registration.unit for registration in snapshot.rules.bloc.registrations)
    return [unit for unit in units if refusals_of_form(snapshot, unit)]


@cached(MAX_YEARS)
def refused_decisions(snapshot: Snapshot) -> tuple[cr.Diagnostic, ...]:
    """Return why violations, ballots or decisions of the meeting are refused, which only the results show."""
    policy = snapshot.policy
    # The year rests on the classes of its months, so their decisions can be refused here too.
    policies = [policy, *(term.policy for term in policy.terms)] if policy else []
    if any(map(_may_be_refused, policies)):
        try:
            cr.conclude(results.standings(snapshot))
        except cr.SpecError as error:
            return tuple(error.diagnostics)
    return ()


def _may_be_refused(policy: Any) -> bool:
    """Say whether a policy has facts that only the results can refuse, or a quota for groups that may omit a unit."""
    facts = policy.year
    has_quota_for_groups = any(rule.quota and rule.quota.within == "group" for rule in policy.decisions)
    return bool(facts.ballots or facts.decided or facts.violations or facts.exceptions or has_quota_for_groups)


def publication_until_mended(snapshot: Snapshot) -> Publication | None:
    """Return the publication of a round that has refused texts or figures, if nobody has changed the round since.

    Its points, papers and record are no new results, so they are still given out.
    """
    snapshot = snapshot.whole
    rules = snapshot.rules_with_facts
    if not (rules.refusals or refused_forms(snapshot) or unconfirmed_with_figures(snapshot)):
        return None
    if rules.failed or rules.lacks_awards or refused_decisions(snapshot):  # no paper can be written then
        return None
    if is_as_published(snapshot):
        return publication_in_force(snapshot.round)
    return rescored_publication(snapshot)


def withholds_points(snapshot: Snapshot, unit: str) -> bool:
    """Say whether the points of a unit rest on something that is refused. Those on awards do not."""
    rules = snapshot.rules
    of_texts = any(not (refusal.span and refusal.span.file.startswith("awards")) for refusal in rules.refusals)
    of_forms = refused_forms(snapshot) if rules.depends_on_others(unit) else refusals_of_form(snapshot, unit)
    return bool(of_texts or of_forms) and not publication_until_mended(snapshot)


def form_notices(snapshot: Snapshot, unit: str) -> list[str]:
    """Return what to mend on the form of a unit, or in the covenant for its sake."""
    rules = snapshot.rules
    notice = _("Điểm của {} dựa trên số liệu nay không được nhận. Hãy sửa; nếu phiếu đã khóa thì trả lại trước.")
    refusals = refusals_of_form(snapshot, unit)
    gaps = [refusal for refusal in refusals if refusal.code == IN_NARROW_GAP]  # for these, the form stays as it is
    reasons = explain((refusal for refusal in refusals if refusal not in gaps), names=rules.names).splitlines()
    notices = [f"{notice.format(spoken(rules.titles[unit]))} {reason}" for reason in reasons]
    return [*notices, *explain(gaps, names=rules.names).splitlines()]


def what_to_mend(snapshot: Snapshot) -> list[str]:
    """Return, for whoever oversees a round, what to mend on its forms and in its decisions."""
    rules = snapshot.rules_with_facts
    forms = [notice for unit in refused_forms(snapshot) for notice in form_notices(snapshot, unit)]
    decisions = explain(refused_decisions(snapshot), names=rules.names).splitlines()
    return [*forms, *decisions]


def check_results(snapshot: Snapshot) -> None:
    """Refuse to give out new results while something is to be mended, or a rule that gives points to be confirmed."""
    check_mended(snapshot)
    if notices := unconfirmed_notices(snapshot):
        raise RefusedError("\n".join(notices))


def check_mended(snapshot: Snapshot) -> None:
    """Refuse while something is to be mended. The reasons are on the round's own page."""
    notices = failures(snapshot.rules_with_facts)
    if what_to_mend(snapshot):
        notices.append(_("Còn số liệu, phiếu bầu hoặc quyết định phải sửa; Trưởng khối xem ở “Bảng chung”."))
    if notices:
        raise RefusedError("\n".join(notices))
