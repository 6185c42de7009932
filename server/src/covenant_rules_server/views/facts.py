"""The pages of ballots, and of violations and other facts."""

from __future__ import annotations

from django.contrib import messages
from django.http import Http404, HttpResponse
from django.shortcuts import redirect, render
from django.utils.translation import gettext as _

from covenant_rules_server.advice import explain
from covenant_rules_server.forms.facts import BallotsForm, FactForm
from covenant_rules_server.services.facts import record_facts
from covenant_rules_server.state.facts import TABLES
from covenant_rules_server.state.snapshots import Snapshot
from covenant_rules_server.state.warnings import of_outcome
from covenant_rules_server.views.errors import shown_as_message
from covenant_rules_server.views.guards import Request, actor, for_office, posted, seen_version


@for_office
def votes(request: Request) -> HttpResponse:
    """Take the ballots as they were counted."""
    snapshot = Snapshot.of(request.round)
    form = BallotsForm(posted(request), snapshot.rules_with_facts)
    if form.is_valid():
        with shown_as_message(request):
            is_new = record_facts(actor(request), request.round, seen_version(request), "ballots", form.section())
            messages.success(request, _("Đã ghi kết quả kiểm phiếu.") if is_new else _("Không có gì thay đổi."))
            return redirect("home", request.round.pk)
    return render(request, "votes.html", {"form": form, "version": snapshot.version})


@for_office
def facts(request: Request) -> HttpResponse:
    """Show one section of the facts, and add or remove a row."""
    name = request.GET.get("section", "violations")
    if name not in TABLES:
        raise Http404
    snapshot = Snapshot.of(request.round)
    rules = snapshot.rules_with_facts
    removed = request.POST.get("remove")
    form = FactForm(None if removed else posted(request), rules, name)
    if rules.bloc.awards and (removed or form.is_valid()):
        with shown_as_message(request):
            section = form.without_row(removed) if removed else form.with_new_row()
            record_facts(actor(request), request.round, seen_version(request), name, section, below=form.below())
            messages.success(request, _("Đã lưu."))
            return redirect(request.get_full_path())
    stored = rules.facts()
    of_awards = (warning for warning in rules.bloc.warnings if warning.span and warning.span.file == "awards")
    context = {
        "form": form if rules.bloc.awards else None,
        "version": snapshot.version,
        "sections": [(key, table.title, len(table.rows(stored.get(key)))) for key, table in TABLES.items()],
        "warnings": explain([*of_outcome(snapshot), *of_awards], names=rules.names),
    }
    return render(request, "facts.html", context)
