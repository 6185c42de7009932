"""The pages that say who has which role, in a year or, where *year* is None, in the whole installation.

They also make the *tokens* with which programs read published results.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

import covenant_rules as cr
from django.contrib import messages
from django.contrib.auth import update_session_auth_hash
from django.core.exceptions import BadRequest
from django.db import transaction
from django.db.models import Q, QuerySet
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache

from covenant_rules_server.forms.accounts import EVERY_UNIT, EVERY_UNIT_AGAIN, AssignmentForm, InvitationForm, TokenForm
from covenant_rules_server.models import Invitation, Member, Membership, Role, Token, Year
from covenant_rules_server.services import accounts
from covenant_rules_server.state.snapshots import Snapshot
from covenant_rules_server.views.guards import Request, actor, for_admin, for_managers, posted, posted_id
from covenant_rules_server.wording import spoken

Secrets = list[tuple[str, str]]  # new links or tokens with what each is for; they are shown once


@for_managers
def members(request: Request) -> HttpResponse:
    """Manage the people of a year."""
    return _people(request, request.round.year, Snapshot.of(request.round).rules.titles)


@for_managers
def assign(request: Request, number: int) -> HttpResponse:
    """Choose the people whom one appraiser sees and appraises."""
    year = request.round.year
    # Only in a year that rates persons, and not for a shared link. The memberships with a unit are the assignments.
    appraisers = year.memberships.filter(role__in=(Role.APPRAISER, Role.ASSESSOR), unit="", year__rates_persons=True)
    membership = get_object_or_404(appraisers.exclude(member__password=""), pk=number)
    form = AssignmentForm(posted(request), Snapshot.of(request.round).rules.titles, accounts.assigned_to(membership))
    if form.is_valid():
        accounts.assign(actor(request), membership, form.chosen())
        messages.success(request, _("Đã lưu."))
        return redirect("members", request.round.pk)
    context = {
        "title": f"{_('Phân công')}: {membership.member.full_name}",
        "intro": _("Người này sẽ chỉ xem và đánh giá những người được đánh dấu."),
        "form": form,
        "back": reverse("members", args=[request.round.pk]),
    }
    return render(request, "form_page.html", context)


@for_admin
def administrators(request: Request) -> HttpResponse:
    """Manage the board and the administrators, and help with forgotten passwords."""
    return _people(request, None, {})


@never_cache
def _people(request: Request, year: Year | None, units: Mapping[str, cr.Text]) -> HttpResponse:
    """Show the page of members, after doing what a post asks. Its fields tell which of the page's forms was sent."""
    rates_persons = bool(year and year.rates_persons)
    invitation = request.POST if "role" in request.POST else None
    invitation_form = InvitationForm(invitation, units if year else None, rates_persons=rates_persons)
    token_form = TokenForm(request.POST if "program" in request.POST else None)
    persons = Member.objects.exclude(password="").order_by("name")  # not the shared links, which have no password

    # A new link or token can be shown only once, so such a post renders the page itself and does not redirect.
    secrets: Secrets = []
    if invitation_form.is_valid():
        secrets = _invite(request, year, units, invitation_form.cleaned_data["role"])
    elif token_form.is_valid():
        program = token_form.cleaned_data["program"]
        secrets = [(program, accounts.make_token(actor(request), year, program))]
    elif "account" in request.POST and year is None:  # an administrator makes a link to reset a password
        account = get_object_or_404(persons, pk=posted_id(request, "account"))
        secrets = [(account.full_name, _url(request, accounts.invite(actor(request), None, account=account)))]
    elif request.method == "POST" and not (invitation_form.is_bound or token_form.is_bound):  # a button in a list
        _end_access(request, year)
        messages.success(request, _("Đã lưu."))
        return redirect(request.path)
    context = {
        "year": year,
        "units": units,
        "secrets": secrets,
        "invitation_form": invitation_form,
        "token_form": token_form,
        **_access_lists(request, year, persons),
    }
    return render(request, "members.html", context)


def _access_lists(request: Request, year: Year | None, persons: QuerySet[Member]) -> dict[str, Any]:
    """Return the page's lists of who has access: *persons* by their roles, shared links, invitations and programs."""
    memberships = Membership.objects.filter(year=year, member__in=persons)
    return {
        # An assessor has one membership without a unit, and one more for each person assigned to them.
        "memberships": memberships.exclude(role=Role.ASSESSOR, unit__gt="").select_related("member"),
        "assignments": memberships.filter(role=Role.ASSESSOR).exclude(unit=""),
        "links": accounts.links_of(year) if year and request.access.is_head else (),
        "invitations": accounts.open_invitations().filter(year=year).select_related("account"),
        "tokens": Token.objects.filter(year=year),
        "accounts": () if year else persons,
    }


@transaction.atomic
def _invite(request: Request, year: Year | None, units: Mapping[str, cr.Text], choice: str) -> Secrets:
    """Make invitations for a *choice*, which is a role, `unit:ID` or all units; return their titles and links."""
    role, _colon, chosen = choice.partition(":")
    invited_units = [chosen]  # an empty one for a role that is of no unit
    if choice in (EVERY_UNIT, EVERY_UNIT_AGAIN):
        role = Role.UNIT
        staffed = Membership.objects.filter(year=year, role=role).exclude(member__password="").values("unit")
        waiting = accounts.open_invitations().filter(year=year, role=role).exclude(unit__in=staffed)
        if choice == EVERY_UNIT_AGAIN:
            for invitation in waiting.all():
                accounts.cancel_invitation(actor(request), invitation)
        served = {row["unit"] for row in (*staffed, *waiting.values("unit"))}
        invited_units = [unit for unit in units if unit not in served]
        if not invited_units and waiting.exists():
            notice = _("Các đơn vị đã được mời. Nếu chưa kịp chép liên kết, chọn dòng thứ hai ở “Mời ai” để tạo lại.")
            messages.info(request, notice)
            return []
    secrets = []
    for unit in invited_units:
        key = accounts.invite(actor(request), year, role, unit)
        secrets.append((spoken(units[unit]) if unit else str(Role(role).label), _url(request, key)))
    if not secrets:
        messages.info(request, _("Không có gì thay đổi."))
    return secrets


def _url(request: Request, key: str) -> str:
    return request.build_absolute_uri(reverse("invitation", args=[key]))


def _dismiss(request: Request, membership: Membership) -> None:
    """Take a role away, and name the other years of the bloc in which its holder keeps one."""
    accounts.dismiss(actor(request), membership)
    if year := membership.year:
        same_bloc = Q(title=year.title) | Q(previous=year) | Q(successors=year)
        others = Year.objects.filter(same_bloc, memberships__member=membership.member).exclude(pk=year.pk)
        if editions := sorted({other.edition for other in others}):
            message = _(
                "{} vẫn có vai trò ở năm {}. Gỡ ở trang Thành viên của năm ấy, hoặc nhờ quản trị khóa tài khoản."
            )
            messages.warning(request, message.format(membership.member.full_name, ", ".join(editions)))


def _end_access(request: Request, year: Year | None) -> None:
    """Do what a button in the lists asks: end a role, an account, an invitation or a token, or change a shared link."""
    acting = actor(request)
    if "membership" in request.POST:
        _dismiss(request, get_object_or_404(Membership, year=year, pk=posted_id(request, "membership")))
    elif "close" in request.POST and year is None:  # only the administrators' page closes a whole account
        accounts.close_account(
            acting, get_object_or_404(Member.objects.exclude(password=""), pk=posted_id(request, "close"))
        )
    elif "invitation" in request.POST:
        accounts.cancel_invitation(
            acting, get_object_or_404(Invitation, year=year, pk=posted_id(request, "invitation"))
        )
    elif "token" in request.POST:
        accounts.end_token(acting, get_object_or_404(Token, year=year, pk=posted_id(request, "token")))
    elif year and "name" in request.POST:  # a shared link gets a new key, or is switched `off`
        link = get_object_or_404(accounts.links_of(year), member__name=request.POST["name"])
        accounts.change_link(acting, link, enabled="off" not in request.POST)
        if link.member == request.user and link.member.key:  # it is the head's own link, so keep that session
            update_session_auth_hash(request, link.member)
    else:
        raise BadRequest
