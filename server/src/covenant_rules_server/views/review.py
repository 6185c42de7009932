"""The page on which a unit checks its answers before it hands them in."""

from __future__ import annotations

from collections import Counter

import covenant_rules as cr
from django.core.exceptions import PermissionDenied
from django.http import HttpResponse
from django.shortcuts import redirect, render

from covenant_rules_server.advice import explain_error
from covenant_rules_server.errors import RefusedError
from covenant_rules_server.models import Round
from covenant_rules_server.services import workflow
from covenant_rules_server.state import results
from covenant_rules_server.state.answers import SELF
from covenant_rules_server.state.gaps import awaited_figures, missing_keys
from covenant_rules_server.state.keys import period_of
from covenant_rules_server.state.permissions import FormRights
from covenant_rules_server.state.progress import Status
from covenant_rules_server.state.questions import questionnaire
from covenant_rules_server.state.refusals import withholds_points
from covenant_rules_server.views.form_rows import form_sections
from covenant_rules_server.views.form_steps import form_steps
from covenant_rules_server.views.guards import Request, finds_round
from covenant_rules_server.views.notices import form_warnings
from covenant_rules_server.views.units import readable_snapshot


@finds_round
def review(request: Request, unit: str) -> HttpResponse:
    """Show what is missing and what was answered, with a link back to each row."""
    if request.access.stage_for(unit) != SELF:
        raise PermissionDenied
    snapshot = readable_snapshot(request, unit)
    rights = FormRights.of(snapshot, unit, SELF)
    if rights.lock or rights.progress.status != Status.DRAFT:  # it cannot be handed in now, or already was
        return redirect("unit", request.round.pk, unit)
    missing = missing_keys(snapshot, unit)
    steps = form_steps(form_sections(snapshot, unit, rights, typed={}, problems={}, missing=missing, with_drafts=True))
    questions = questionnaire(snapshot, unit).by_key
    own_gaps = [key for key in missing if questions[key].juror is None]  # a juror answers the others
    gaps_by_period = Counter(map(period_of, own_gaps))
    # A blank figure for information is no gap, so it is shown among the answers. Its line reads nothing.
    unscored = {name for line in snapshot.rules.bloc.covenant.lines if not line.roles for name in line.measures}
    optional = {key for key in questions if key.partition("@")[0] in unscored}
    context = {
        "unit": unit,
        "title": snapshot.rules.titles[unit],
        "version": snapshot.version,
        "answers": [
            (step, [row for row in step.rows if row.answer.value or row.files or row.question.key in optional])
            for step in steps
        ],
        "gaps": [(step, gaps) for step in steps if (gaps := [row for row in step.rows if row.is_own_gap])],
        # The months or quarters that have rounds of their own, with how many figures each lacks.
        "months": [(month, count) for month in request.round.parts.all() if (count := gaps_by_period[month.period])],
        "warnings": form_warnings(request.access, snapshot, unit),
        "is_six_months": snapshot.is_six_months,
        "seals_marks": snapshot.seals_marks_of(unit),
        "gap_count": gaps_by_period.total(),
    }
    if request.round.kind != Round.Kind.TARGETS and not withholds_points(snapshot, unit):  # targets earn no points
        context["card"] = results.scorecard(snapshot, unit, SELF)
        context["awaited"] = awaited_figures(snapshot, unit)
    try:  # say in advance why handing in would be refused
        workflow.check_submission(snapshot, unit)
    except (RefusedError, cr.CovenantError) as error:
        context["refusal"] = explain_error(error, snapshot.rules.names)
    return render(request, "review.html", context)
