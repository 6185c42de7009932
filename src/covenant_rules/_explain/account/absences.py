"""The periods in which a unit is not assessed, since it was on leave or not there."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator

from covenant_rules._common.language import Language, say
from covenant_rules._engine.scoring.evidence import UnitEvidence
from covenant_rules._explain.account.period_lists import period_titles


def absence_sentences(evidence: UnitEvidence, language: Language, *, notes: bool) -> Iterator[str]:
    """Yield "On leave, and not assessed: March – April.", and the like for the time outside a unit's own days.

    The reason for leave may be private, such as an illness, so it is given only with the *notes*.
    """
    covenant = evidence.covenant
    participation = evidence.participation
    not_there: list[str | None] = []
    leave_by_reason = defaultdict[str, list[str | None]](list)
    for period in covenant.periods:
        # A period has no weight while another part of the year is scored alone.
        if not period.weight or period.id in participation.counted_periods:
            continue
        if not period.valid.meets(participation.active):
            not_there.append(period.id)
        elif period.mark in participation.exempt:
            reason = evidence.report.not_applicable.get(period.mark, "") if notes else ""
            # On one line, or a reason could pass for rows of the account.
            leave_by_reason[" ".join(reason.split())].append(period.id)

    if not_there:
        yield say("periods.not_there", language, period_titles(covenant, not_there, language))
    leaves = [
        period_titles(covenant, periods, language) + (f" ({reason})" if reason else "")
        for reason, periods in leave_by_reason.items()
    ]
    if leaves:
        yield say("periods.on_leave", language, "; ".join(leaves))
