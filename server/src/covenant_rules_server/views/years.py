"""The pages about whole years: a member's list of years, the board's view of all blocs, and opening or removing one.

A `Year` is one year of one bloc, and its *edition* is its name, such as `2026`. The *board* watches over all blocs.
A *starter* is a set of rules that comes with the server.
"""

from __future__ import annotations

from typing import Any

import covenant_rules as cr
from attrs import field, frozen
from django.contrib import messages
from django.http import Http404, HttpResponse
from django.http.response import HttpResponseBase
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.html import format_html
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST

from covenant_rules_server.advice import explain, explain_error
from covenant_rules_server.forms.new_year import PROVINCE, STARTERS, StarterYearForm, TableYearForm
from covenant_rules_server.models import Publication, Round, Year
from covenant_rules_server.services import years as year_services
from covenant_rules_server.state import results
from covenant_rules_server.state.failed_records import LAST_YEAR
from covenant_rules_server.state.permissions import Access
from covenant_rules_server.state.progress import Status, late_units, progress_of_all
from covenant_rules_server.state.publications import publication_in_force
from covenant_rules_server.state.rounds_due import due_round
from covenant_rules_server.state.snapshots import Snapshot
from covenant_rules_server.state.sources import outdated_titles, verified_year_before
from covenant_rules_server.state.summary import summary_years
from covenant_rules_server.state.words import words_of
from covenant_rules_server.views.guards import Request, actor, for_board, for_head, in_installation, posted
from covenant_rules_server.views.next_steps import Prompt, prompt_for
from covenant_rules_server.views.notices import published_warnings
from covenant_rules_server.views.paper_warnings import outdated_warnings, paper_response
from covenant_rules_server.wording import language, spoken

OVERVIEW = "tong-hop.docx"


@frozen
class BlocRow:
    """How far a bloc is.

    *late* has each overdue round with how many are late, and their names if they are shown.
    *outdated* has the sources whose old results it still rests on.
    """

    round: Round
    access: Access
    counts: list[tuple[Status, int]] = field(factory=list)
    late: list[tuple[Round, int, list[str]]] = field(factory=list)
    publication: Publication | None = None
    leaders: list[dict[str, Any]] = field(factory=list)
    outdated: list[str] = field(factory=list)
    problem: str = ""
    is_province: bool = False

    @property
    def is_published(self) -> bool:
        """Whether the round that it is in has results."""
        return publication_in_force(self.round) is not None

    @property
    def forms(self) -> int:
        """How many forms the round has."""
        return sum(count for _status, count in self.counts)

    @property
    def handed_in(self) -> int:
        """How many forms have been handed in."""
        return sum(count for status, count in self.counts if status != Status.DRAFT)


@in_installation(lambda _access: True)
def own_years(request: Request) -> HttpResponse:
    """List the years in which one has a role, each with the next thing to do."""
    years = Year.objects.filter(memberships__member=request.user).distinct()
    rows = [_own_year(Access.of(request.user, year), year) for year in years]
    return render(request, "years.html", {"years": rows, "has_blocs": Year.objects.exists()})


@for_board
def board(request: Request) -> HttpResponseBase:
    """Show all blocs of one year: how far they are, who is late, and who leads. Or give that as a paper."""
    editions = list(dict.fromkeys(Year.objects.values_list("edition", flat=True)))
    edition = request.GET.get("edition") or _edition_in_hand()
    rows = [_bloc_row(Access.of(request.user, year), year) for year in Year.objects.filter(edition=edition)]
    if "paper" in request.GET:
        kind = Round.Kind.MIDYEAR if request.GET["paper"] == Round.Kind.MIDYEAR else Round.Kind.FINAL
        return _summary_paper(request, edition, kind)
    context = {
        "rows": rows,
        "edition": edition,
        "editions": editions,
        "midyear": _publications(rows, Round.Kind.MIDYEAR),
        "final": _publications(rows, Round.Kind.FINAL),
        "totals": _totals(rows),
        "statuses": list(reversed(Status)),
    }
    return render(request, "board.html", context)


@for_board
def new_year(request: Request) -> HttpResponse:
    """Open a bloc from its scoring table, or with rules that come with the server."""
    starter = request.GET.get("starter", "")
    if starter and starter not in STARTERS:
        raise Http404
    data = posted(request)
    form = StarterYearForm(data, starter) if starter else TableYearForm(data, request.FILES or None)
    if not form.is_valid():
        context = {"title": _("Mở khối mới"), "form": form, "starter": starter, "starters": STARTERS}
        return render(request, "new_year.html", context | {"button": _("Tiếp tục") if starter else _("Đọc bảng điểm")})
    typed = form.cleaned_data
    settings = {name: typed[name] for name in ("title", "edition", "rates_persons") if typed.get(name) is not None}
    if starter == PROVINCE:
        settings["rates_persons"] = False
    # A province only ranks what its blocs published at the year's end, so it needs no other round.
    year = year_services.set_up_year(actor(request), form.draft, year_end_only=starter == PROVINCE, **settings)
    if isinstance(form, TableYearForm):
        messages.warning(request, explain(form.cell_warnings(form.draft.rules), located=True))
    # A province begins by choosing the blocs whose units it ranks.
    return redirect("edit_member_blocs" if starter == PROVINCE else "setup", due_round(year).pk)


@for_head
@require_POST
def remove_year(request: Request) -> HttpResponse:
    """Remove a year that has no figure yet."""
    year_services.remove_year(actor(request), request.round.year)
    messages.success(request, _("Đã xóa."))
    return redirect("years")


@for_head
@require_POST
def next_year(request: Request) -> HttpResponse:
    """Copy a year to the next, and tell the head what must be looked at there."""
    warnings: list[cr.Diagnostic] = []
    successor = year_services.copy_to_next_year(actor(request), request.round.year, warnings)
    messages.warning(request, explain(warnings))
    if year_services.has_other_officers(request.round.year, Snapshot.of(successor.final_round()).rules):
        notice = _("Đã có kết quả bầu mới, nhưng quyền Trưởng khối và thẩm định vẫn thuộc các tài khoản năm trước.")
        page = reverse("members", args=[due_round(successor).pk])
        link = _("Giao quyền cho Trưởng khối mới ở trang Thành viên")
        messages.warning(request, format_html('{} <a href="{}">{}</a>.', notice, page, link))
    if successor.office != request.round.year.office:  # after an election, the signers' names were left blank
        notice = _(
            "Đã có kết quả bầu mới, nên họ tên người ký và thư ký được để trống. "
            "Hãy ghi tên mới, và xem lại tên cơ quan, chức vụ người ký."
        )
        messages.warning(request, notice)
    # Results that the old year took from elsewhere must be linked again, once the new ones are published.
    linked = Snapshot.of(successor.final_round()).rules.sources
    if unlinked := Snapshot.of(request.round).rules.sources.keys() - {LAST_YEAR, *linked}:
        message = _("Khi có kết quả của năm mới, nối lại ở “Kết quả lấy từ nơi khác”: {}.")
        labels = Snapshot.of(request.round).rules.source_labels
        messages.warning(request, message.format("; ".join(sorted(spoken(labels[name]) for name in unlinked))))
    # Units that were not ranked stay so, which the head may not want in the new year.
    registrations = Snapshot.of(successor.final_round()).rules.bloc.registrations
    if unranked := [spoken(registration.title) for registration in registrations if registration.unranked_because]:
        messages.warning(
            request, _("Vẫn không xếp hạng như năm trước; bấm tên đơn vị để đổi: {}.").format("; ".join(unranked))
        )
    return redirect("setup", due_round(successor).pk)


def _edition_in_hand() -> str:
    """Return the latest edition in which a form was signed, or the one before while a bloc is still finishing that.

    One bloc that prepares next year must not hide those that are finishing this one.
    """
    latest = Year.objects.filter(rounds__signature__isnull=False).first() or Year.objects.first()
    if latest is None:
        return ""
    for previous in Year.objects.filter(successors__edition=latest.edition):
        if not publication_in_force(previous.final_round()):
            return previous.edition
    return latest.edition


def _publications(rows: list[BlocRow], kind: str) -> list[Publication]:
    """Return each bloc's latest publication of a *kind* of round, for the blocs whose rows show results."""
    latest = (results.latest_publication(row.round.year, kind) for row in rows if row.publication)
    return [publication for publication in latest if publication]


def _summary_paper(request: Request, edition: str, kind: str) -> HttpResponseBase:
    """Give the Word paper that sums up all blocs' published results of one *edition* and *kind* of round."""
    covered = summary_years(edition, kind)
    if not covered.published:
        raise Http404
    standings = list(covered.published.values())
    previous = [verified_year_before(request.user, publication.round) for publication in covered.published]
    paper_warnings: list[cr.Diagnostic] = []
    paper = cr.papers(
        standings,
        previous=previous,
        language=language(),
        unpublished=covered.unpublished,
        outdated=covered.outdated,
        warnings=paper_warnings,
    )[OVERVIEW]
    # Before the download, warn of blocs that rest on replaced results, and repeat each bloc's own warnings.
    warnings = outdated_warnings(covered.outdated)
    notice = _("{} chấm theo tháng, quý và không có đợt sơ kết, nên không có trong bảng tổng hợp này.")
    warnings += [notice.format(title) for title in covered.by_periods]
    for publication in covered.published:
        year = publication.round.year
        of_bloc = published_warnings(Access.of(request.user, year), publication)
        warnings += [f"{year.title}: {warning}" for warning in of_bloc]
    return paper_response(request, OVERVIEW, paper, [*warnings, *explain(paper_warnings).splitlines()])


def _own_year(access: Access, year: Year) -> tuple[Round, Prompt | None]:
    """Return the round to work on in a year, and what the account should do next; None if the year does not load."""
    try:
        with words_of(year):
            return due_round(year), prompt_for(access, year)
    except cr.CovenantError:  # such as a missing plugin: the page of that year says so
        return year.current_round(), None


def _totals(rows: list[BlocRow]) -> dict[str, int]:
    """Return the sums over all blocs, each in the round that it is in. A province has the same units again."""
    rows = [row for row in rows if not row.is_province]
    forms = [(status, count) for row in rows for status, count in row.counts]
    return {
        "blocs": len(rows),
        "published": sum(row.is_published for row in rows),
        "forms": sum(count for _status, count in forms),
        "handed_in": sum(count for status, count in forms if status != Status.DRAFT),
        "late": sum(count for row in rows for _round, count, _names in row.late),
    }


def _bloc_row(access: Access, year: Year) -> BlocRow:
    """Return a bloc's row on the board: its forms by status, who is late, and who leads in its latest publication."""
    try:
        current = due_round(year)
        statuses = [state.status for state in progress_of_all(access.view_of(current)).values()]
    except cr.CovenantError as error:  # such as a missing plugin, which must not hide the other blocs
        return BlocRow(year.current_round(), access, problem=explain_error(error, names={}))
    late = _late_rounds(access, year)
    publication = None if year.is_private else results.latest_publication(year)  # ratings of persons are private
    summary = results.summary_of(publication) if publication else []
    counts = [(status, statuses.count(status)) for status in Status if status in statuses]
    leaders = [row for row in summary if row["rank"] == 1 or row["awards"]]
    outdated = outdated_titles(year, publication)
    is_province = bool(Snapshot.of(current).rules.bloc.links.member_blocs)
    return BlocRow(current, access, counts, late, publication, leaders, outdated, is_province=is_province)


def _late_rounds(access: Access, year: Year) -> list[tuple[Round, int, list[str]]]:
    """Return each overdue round in which units are late, with how many, and the names that the reader may see."""
    late = []
    for round_ in year.rounds.all():
        if round_.is_overdue:
            snapshot = access.view_of(round_)
            units = late_units(snapshot, progress_of_all(snapshot))
            names = [spoken(snapshot.rules.titles[unit]) for unit in units if access.lists(unit)]
            if units:
                late.append((round_, len(units), names))
    return late
