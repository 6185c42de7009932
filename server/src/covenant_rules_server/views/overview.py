"""The page of a round: how far each unit is, and what its figures give."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection
from typing import Any
from urllib.parse import urlencode

import covenant_rules as cr
from attrs import evolve, frozen
from django.contrib import messages
from django.core.paginator import Paginator
from django.http import HttpResponse
from django.http.response import HttpResponseBase
from django.shortcuts import redirect, render
from django.urls import reverse
from django.views.decorators.http import require_POST

from covenant_rules_server.models import Proposal, Round
from covenant_rules_server.services import workflow
from covenant_rules_server.state import results
from covenant_rules_server.state.answers import SELF
from covenant_rules_server.state.debts import Debts, Staffing, debts_of
from covenant_rules_server.state.gaps import Awaited, awaited_figures
from covenant_rules_server.state.log import recent_restore
from covenant_rules_server.state.progress import (
    Progress,
    Status,
    Step,
    late_submissions,
    late_units,
    participants,
    progress_of_all,
)
from covenant_rules_server.state.publications import age_of, publication_in_force
from covenant_rules_server.state.snapshots import Snapshot
from covenant_rules_server.state.sources import failures, outdated_sources
from covenant_rules_server.state.winners import has_counted_ballots, winners_of
from covenant_rules_server.views.confirmations import QUESTION, describe_debts, must_ask
from covenant_rules_server.views.errors import shown_as_message
from covenant_rules_server.views.guards import Request, actor, for_head, for_members, seen_version
from covenant_rules_server.views.next_steps import prompt_for
from covenant_rules_server.views.notices import warnings_for
from covenant_rules_server.wording import language, points, spoken

UNITS_PER_PAGE = 20
MAX_QUESTIONS = 25  # units that one address names; any further ones stay unapproved


@frozen
class UnitRow:
    """A unit with as much as the reader may see of it."""

    unit: str
    title: str
    progress: Progress
    url: str = ""
    card: cr.Scorecard | None = None
    awaited: Awaited | None = None
    self_score: str = ""
    final_score: str = ""
    rank: str = ""
    class_title: str = ""


def start(request: Request) -> HttpResponseBase:
    """Show a shared link its year, and a person all of theirs."""
    return home(request) if request.user.key else redirect("years")


@for_members
def home(request: Request) -> HttpResponse:
    """Show the units of a round, one's own first, or in the order of their ranks."""
    access = request.access
    round_ = request.round
    snapshot = access.view_of(round_)
    progress = {unit: state for unit, state in progress_of_all(snapshot).items() if access.lists(unit)}
    has_points = round_.kind != Round.Kind.TARGETS
    has_results = has_points and access.oversees and bool(results.positions(snapshot))
    positions = results.positions(snapshot) if has_results and results.shows_ranks(snapshot) else {}
    # While a unit is late, the worst rank that each can still get keeps the others in order.
    ranks = {unit: rank for unit, position in positions.items() if (rank := position.rank or position.worst)}
    publication = publication_in_force(round_)
    is_outdated = publication and age_of(publication)
    published = results.rescored_summary(snapshot.whole, publication) if publication and not is_outdated else {}
    if published and positions:
        ranks = {unit: result["rank"] for unit, result in published.items() if result["rank"]}
    units = [unit for unit, state in progress.items() if request.GET.get("status", "") in ("", state.status)]
    debts = _debts(request, snapshot, request.GET.getlist(QUESTION)) if access.is_head else {}
    units = list(debts) or units
    units.sort(key=lambda unit: (ranks.get(unit, len(positions) + 1), unit not in access.units))
    page = Paginator(units, max(UNITS_PER_PAGE, len(debts)), orphans=5).get_page(request.GET.get("page"))
    counts = Counter(state.status for state in progress.values())
    rows = [_row(request, snapshot, unit, progress[unit], positions.get(unit)) for unit in page]
    context = {
        "version": snapshot.version,
        "rounds": round_.year.rounds.all(),
        "prompt": prompt_for(access, round_.year),
        "restore": recent_restore(round_.year),
        "warnings": warnings_for(access, snapshot),
        "debts": [describe_debts(owed, snapshot.rules) for owed in debts.values()],
        "page": page,
        "rows": [_as_published(row, published.get(row.unit)) for row in rows],
        "counts": [(status, counts[status]) for status in Status if counts[status]],
        "has_points": has_points,
        "has_results": has_results,
        "has_ranks": bool(positions),
        "is_head": access.is_head,
        "late": set(late_units(snapshot, progress)),
        "handed_in_late": late_submissions(snapshot),
        "is_juror": has_points and not set(access.units).isdisjoint(snapshot.rules.bloc.covenant.jurors.values()),
        "is_ready": bool(progress) and all(state.is_settled for state in progress.values()),
        "is_pending": bool(positions) and results.has_open_ranks(snapshot),
        "has_proposal": access.is_head and Proposal.objects.filter(year=round_.year).exists(),
        "publication": publication,
        "is_outdated": is_outdated,
        "is_rescored": bool(published) and not snapshot.rules.failed,
        "failures": failures(snapshot.rules, for_head=access.is_head),
    }
    if access.is_head:
        labels = snapshot.rules.source_labels
        context["outdated"] = [spoken(labels[name]) for name in outdated_sources(round_.year, snapshot.rules)]
    if access.oversees and (context["is_ready"] or has_counted_ballots(snapshot)):
        context["winners"] = winners_of(snapshot)
    if access.is_head and context["is_ready"]:
        context["open_decisions"] = results.open_decisions(snapshot)
        context["asks_to_publish"] = QUESTION in request.GET and results.is_incomplete(snapshot)
        if has_points and (not publication or context["is_outdated"]):
            context["described_reports"] = results.described_reports(snapshot, language())
    return render(request, "home.html", context)


@for_head
@require_POST
def approve(request: Request) -> HttpResponse:
    """Approve the chosen units, or all that are appraised; ask first about those for which others still owe work."""
    snapshot = Snapshot.of(request.round)
    units = set(request.POST.getlist("unit"))
    if "appraised" in request.POST:
        units |= {unit for unit, state in progress_of_all(snapshot).items() if state.status == Status.APPRAISED}
    held = [unit for unit, debts in _debts(request, snapshot, units).items() if must_ask(request, debts)]
    with shown_as_message(request):
        for problem in workflow.approve(actor(request), request.round, units.difference(held), seen_version(request)):
            messages.error(request, problem)
    page = reverse("home", args=[request.round.pk])
    if held:
        return redirect(f"{page}?{urlencode({QUESTION: held[:MAX_QUESTIONS]}, doseq=True)}")
    return redirect(page)


def _debts(request: Request, snapshot: Snapshot, units: Collection[str]) -> dict[str, Debts]:
    """Return what approving would close, for those of *units* where it closes anything."""
    if not units:
        return {}
    staffing = Staffing.of(request.round.year)
    chosen = (unit for unit in participants(snapshot) if unit in units)
    debts = (debts_of(snapshot, unit, Step.APPROVE, request.access, staffing) for unit in chosen)
    return {owed.unit: owed for owed in debts if owed}


def _as_published(row: UnitRow, result: dict[str, Any] | None) -> UnitRow:
    """Put the published *result* in place of what the reader would see of today's."""
    if result is None or row.card is None:
        return row
    total = points(result["total"]) if result["total"] else "—"
    if total != points(row.card.total):  # so the self-score may not be that of then either
        row = evolve(row, self_score="", final_score=total)
    if row.rank:
        row = evolve(row, rank=str(result["rank"] or "—"), class_title=spoken(result["class_title"] or ""))
    return row


def _row(request: Request, snapshot: Snapshot, unit: str, progress: Progress, position: cr.Position | None) -> UnitRow:
    row = UnitRow(unit, spoken(snapshot.rules.titles[unit]), progress)
    if not request.access.reads(unit, progress):
        return row
    row = evolve(row, url=reverse("unit", args=[snapshot.round.pk, unit]))
    if snapshot.round.kind == Round.Kind.TARGETS or snapshot.rules.registrations[unit].unit != unit:
        return row
    if not request.access.reads_points(snapshot, unit, progress):
        return row
    card = results.scorecard(snapshot, unit)
    row = evolve(row, card=card, awaited=awaited_figures(snapshot, unit))
    if card.is_classified:
        row = evolve(row, self_score=points(results.scorecard(snapshot, unit, SELF).total))
        if progress.is_appraised or any(answers.decided for answers in results.group_of(snapshot, unit)):
            row = evolve(row, final_score=points(card.total))
    if position:
        class_title = spoken(results.classes(snapshot).get(unit, ""))
        row = evolve(row, rank=position.shown, class_title=class_title)
    return row
