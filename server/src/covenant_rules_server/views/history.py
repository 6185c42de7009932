"""The log of a year, or of the installation, with pages and filters."""

from __future__ import annotations

from collections.abc import Mapping

import covenant_rules as cr
from django.core.paginator import Paginator
from django.http import HttpResponse
from django.shortcuts import render

from covenant_rules_server.forms.years import LogFilterForm
from covenant_rules_server.models import Year
from covenant_rules_server.state import log
from covenant_rules_server.state.keys import RETIRED, Key, split_period
from covenant_rules_server.state.meanings import titles_by_stem
from covenant_rules_server.state.snapshots import Snapshot
from covenant_rules_server.state.tasks import value_text
from covenant_rules_server.views.guards import Request, for_admin, for_overseers
from covenant_rules_server.wording import PREFIX_LABELS, spoken

ACTS_PER_PAGE = 100


@for_overseers
def history(request: Request) -> HttpResponse:
    """List who did what in a year."""
    rules = Snapshot.of(request.round).rules
    return _log(request, request.round.year, rules.titles, titles_by_stem(rules))


@for_admin
def installation_log(request: Request) -> HttpResponse:
    """List sign-ins, backups and the other acts that are of no year."""
    return _log(request, None, {}, {})


def _log(
    request: Request, year: Year | None, units: Mapping[str, cr.Text], measures: Mapping[str, cr.Text]
) -> HttpResponse:
    """Render one page of the log of a *year*, or of the installation, with titles in place of the stored ids."""
    form = LogFilterForm(request.GET, units)
    entries = log.entries(year, form.cleaned_data if form.is_valid() else {})
    page = Paginator(entries, ACTS_PER_PAGE).get_page(request.GET.get("page"))
    rounds = {round_.pk: round_ for round_ in year.rounds.all()} if year else {}
    periods = {round_.period: str(round_) for round_ in rounds.values() if round_.period}
    for entry in page:  # each is a dict from the database, whose ids are replaced by words for the template
        # The key of a figure names its stem and perhaps a period. Its prefix tells a special row, such as a waiver.
        stem, period = split_period(entry["key"])
        prefix = Key.parse(stem).prefix
        about = (_title(entry["whose"], units), _title(stem, measures), str(PREFIX_LABELS.get(prefix, "")))
        entry["about"] = ", ".join(filter(None, about))
        entry["action"] = log.KINDS[entry["action"]]
        entry["round"] = periods.get(period, period) or rounds.get(entry["in_round"], "")
        entry["content"] = value_text(stem, entry["content"])
    return render(request, "history.html", {"form": form, "page": page})


def _title(name: str, titles: Mapping[str, cr.Text]) -> str:
    """Return a title, or for what the covenant no longer has, its old id without the prefix that retired it."""
    return spoken(titles.get(name, name.rpartition(RETIRED)[2]))
