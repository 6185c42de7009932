"""Signing in: with a password, by an invitation, or by a shared link."""

from __future__ import annotations

from http import HTTPStatus
from typing import Any

from django.contrib import messages
from django.contrib.auth import login, update_session_auth_hash
from django.contrib.auth.decorators import login_not_required
from django.contrib.auth.forms import PasswordChangeForm, SetPasswordForm
from django.contrib.auth.views import LoginView
from django.core.exceptions import PermissionDenied
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.utils.translation import gettext as _

from covenant_rules_server.forms.accounts import AccountForm, JoinForm, SignInForm, explain_passwords
from covenant_rules_server.models import Event, Invitation, Member, Membership, Role, Year
from covenant_rules_server.services import accounts
from covenant_rules_server.services.acts import Actor
from covenant_rules_server.state.permissions import Access
from covenant_rules_server.state.rounds_due import due_round, year_in_hand
from covenant_rules_server.state.snapshots import Snapshot
from covenant_rules_server.views.guards import PERSON, Request, actor, posted
from covenant_rules_server.wording import spoken


class SignInView(LoginView):
    """The page that asks for a name and a password."""

    form_class = SignInForm
    template_name = "welcome.html"

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        """Add whether the installation is still empty."""
        return super().get_context_data(is_first_run=not Member.objects.exists(), **kwargs)

    def form_valid(self, form: Any) -> HttpResponse:
        """Log the sign-in."""
        accounts.actor_of(form.get_user()).log(None, Event.Kind.SIGN_IN)
        return super().form_valid(form)


@login_not_required
def join(request: HttpRequest, key: str) -> HttpResponse:
    """Let in whoever has a shared link, and ask for the name under which their acts are kept."""
    year = year_in_hand(Year.objects.filter(memberships__member__key=key))
    link = Membership.objects.filter(member__key=key, year=year).last()
    if link is None or link.year is None:
        raise Http404
    form = JoinForm(posted(request))
    title = _role_title(link)
    if not form.is_valid():
        return render(request, "form_page.html", {"title": title, "form": form, "button": _("Vào")})
    # Signing in again would renew the CSRF token, and spoil a form that is still open in another tab.
    if request.user != link.member:
        login(request, link.member)
    # Many people share the link's account, so the log names the typed person, with the link's unit or role.
    request.session[PERSON] = f"{form.cleaned_data['person'][:80]}, {title}"
    Actor(link.member, request.session[PERSON]).log(link.year, Event.Kind.SIGN_IN, unit=link.unit)
    return redirect("home", due_round(link.year).pk)


@login_not_required
def invitation(request: HttpRequest, key: str) -> HttpResponse:
    """Give the role of an invitation to a new account or the one that is signed in, or set a new password."""
    invited = accounts.open_invitations().filter(digest=accounts.digest_of(key)).first()
    if invited is None:  # used or expired; offer to sign in, since for many it is the only address that they have
        messages.info(request, _("Lời mời này đã được dùng hoặc đã hết hạn. Đã có tài khoản thì xin đăng nhập."))
        return render(request, "welcome.html", {"form": SignInForm(request)}, status=HTTPStatus.NOT_FOUND)
    form = _invitation_form(request, invited)
    # Without a form, the role goes to the signed-in account, which must still be the one that the page named.
    signed_in = request.user.get_username()
    is_other_account = not form and request.POST.get("account", signed_in) != signed_in
    if request.method != "POST" or is_other_account or (form and not form.is_valid()):
        context = {"invitation": invited, "role": _role_title(invited), "form": form}
        context["joins_roles"] = not form and _joins_unit_and_office(request, invited)
        return render(request, "invitation.html", context)
    member = form.save(commit=False) if form else Member.objects.get(name=request.user.get_username())
    accounts.accept(invited, member)
    if form:  # the account is new, or has a new password
        login(request, member)
    return redirect("home", due_round(invited.year).pk) if invited.year else redirect("years")


def _joins_unit_and_office(request: HttpRequest, invited: Invitation) -> bool:
    """Say whether an invitation would make the signed-in account both a unit and the office of its year."""
    access = Access.of(request.user, invited.year)
    if invited.role == Role.UNIT:
        return access.is_office
    return invited.role in (Role.HEAD, Role.APPRAISER) and bool(access.units)


def _invitation_form(request: HttpRequest, invited: Invitation) -> Any:
    """Return the form that an invitation needs, or None if a person is signed in who only has to accept it."""
    form: Any = None
    if invited.account:  # it resets that account's password
        form = SetPasswordForm(invited.account, posted(request))
    elif not isinstance(request.user, Member) or request.user.key:  # a visitor, or the user of a shared link
        form = AccountForm(posted(request))
    if form:
        explain_passwords(form)
    return form


def password(request: Request) -> HttpResponse:
    """Change one's password, which ends one's other sessions."""
    if request.user.key:  # a shared link has none
        raise PermissionDenied
    form = PasswordChangeForm(request.user, posted(request))
    explain_passwords(form)
    if not form.is_valid():
        return render(request, "form_page.html", {"title": _("Đổi mật khẩu"), "form": form})
    update_session_auth_hash(request, form.save())
    actor(request).log(None, Event.Kind.PASSWORD)
    messages.success(request, _("Đã lưu."))
    return redirect("years")


def _role_title(holder: Membership | Invitation) -> str:
    """Return the name of the unit that a role is for, or else the name of the role."""
    if holder.year and holder.unit:
        return spoken(Snapshot.of(holder.year.final_round()).rules.titles.get(holder.unit, holder.unit))
    return holder.get_role_display()
