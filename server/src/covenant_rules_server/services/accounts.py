"""Accounts, roles, invitations, shared links and tokens.

A `Membership` gives an account a role in a year, or in the whole installation. A *shared link* is an account with a
key and no password. An *assessor* appraises only certain people, and has one more membership for each of them.
The *actor* is who makes a change, and under whose name it is logged. Whatever somebody ends is also noted as a
`Revocation`, so that no restore brings it back.
"""

from __future__ import annotations

from collections.abc import Collection
from contextlib import nullcontext
from datetime import timedelta
from hashlib import sha256
from pathlib import Path

from django.conf import settings
from django.db import transaction
from django.db.models import QuerySet
from django.utils import timezone
from django.utils.translation import gettext as _

from covenant_rules_server.environment import write_secret
from covenant_rules_server.errors import RefusedError
from covenant_rules_server.models import Event, Invitation, Member, Membership, Revocation, Role, Token, Year, new_key
from covenant_rules_server.services.acts import Actor
from covenant_rules_server.state.revocations import GRANTED, Place, granted, reopened
from covenant_rules_server.state.words import words_of

INVITATION_LIFE = timedelta(days=14)


def digest_of(key: str) -> str:
    """Return what is kept of a random key, so that a backup does not give it away."""
    return sha256(key.encode()).hexdigest()


def actor_of(member: Member) -> Actor:
    """Return the person who has an account."""
    return Actor(member, f"{member.full_name} ({member.name})")


def open_invitations() -> QuerySet[Invitation]:
    """Return the invitations that can still be used."""
    return Invitation.objects.filter(expires__gt=timezone.now())


@transaction.atomic
def invite(actor: Actor, year: Year | None, role: str = "", unit: str = "", account: Member | None = None) -> str:
    """Return the key of a new invitation to a role, or to choose a new password for *account*."""
    if account:  # only the latest link resets a password
        Invitation.objects.filter(account=account).delete()
    key = new_key()
    purpose = {"year": year, "role": role, "unit": unit, "account": account}
    Invitation.objects.create(
        **actor.stamp(), **purpose, digest=digest_of(key), expires=timezone.now() + INVITATION_LIFE
    )
    if actor.member:  # the server's own invitation of the first administrator is not logged
        text = f"{Event.Kind.PASSWORD.label}: {account.name}" if account else str(Role(role).label)
        actor.log(year, Event.Kind.INVITE, text, unit)
    return key


@transaction.atomic
def cancel_invitation(actor: Actor, invitation: Invitation) -> None:
    """End an invitation that nobody has used."""
    actor.log(invitation.year, Event.Kind.UNINVITE, invitation.get_role_display(), invitation.unit)
    invitation.delete()


@transaction.atomic
def accept(invitation: Invitation, member: Member) -> None:
    """Use an invitation up, save the new or changed account, and give it the role."""
    deleted, _by_table = open_invitations().filter(pk=invitation.pk).delete()
    if not deleted:
        raise RefusedError(_("Lời mời này đã được dùng hoặc đã hết hạn."))
    member.save()
    if invitation.account:  # it was for a new password
        actor_of(member).log(None, Event.Kind.PASSWORD)
    else:
        grant(actor_of(member), member, invitation.year, invitation.role, invitation.unit)
    if invitation.by is None:  # the server itself invited the first administrator
        first_run_file().unlink(missing_ok=True)


def grant(actor: Actor, member: Member, year: Year | None, role: str, unit: str = "") -> None:
    """Give an account a role."""
    membership, is_new = Membership.objects.get_or_create(member=member, year=year, role=role, unit=unit)
    if is_new:
        subject = Place.of(membership.year_id).role(membership)
        if reopening := Revocation.objects.filter(subject=reopened(member)).first():
            Revocation.record(subject, granted(reopening.successor))
        else:
            Revocation.supersede(subject, GRANTED)
        with words_of(year) if year else nullcontext():  # an invitation or a new year comes from no page of the year
            actor.log(year, Event.Kind.GRANT, f"{member.name}: {Role(role).label}", unit)


@transaction.atomic
def dismiss(actor: Actor, membership: Membership) -> None:
    """Take a role away, with the invitations and tokens that were made in it."""
    _keep_a_manager(membership)
    _end_role(actor, membership)


def _end_role(actor: Actor, membership: Membership) -> None:
    """Delete a membership with what depends on it: a manager's invitations and tokens, an assessor's people."""
    if membership.role in (Role.HEAD, Role.ADMIN):
        scope = {"year": membership.year} if membership.year else {}  # an administrator's are of any year
        Invitation.objects.filter(by=membership.member, **scope).delete()
        for token in Token.objects.filter(by=membership.member, **scope):
            _revoke_token(token)
    text = f"{membership.member.name}: {membership.get_role_display()}"
    actor.log(membership.year, Event.Kind.DISMISS, text, membership.unit)
    if membership.role == Role.ASSESSOR and not membership.unit:  # the role itself, and not one of its assignments
        for assignment in _assignments(membership):
            _revoke_role(assignment)
    _revoke_role(membership)


def _revoke_role(membership: Membership) -> None:
    Revocation.record(Place.of(membership.year_id).role(membership))
    membership.delete()


def assigned_to(membership: Membership) -> set[str]:
    """Return the people whom the holder of a role assesses."""
    return set(_assignments(membership).values_list("unit", flat=True))


@transaction.atomic
def assign(actor: Actor, membership: Membership, people: Collection[str]) -> None:
    """Let an appraiser see and appraise these people, and no others."""
    member = membership.member
    if membership.role == Role.APPRAISER:  # an appraiser sees everybody, so they become an assessor
        _end_role(actor, membership)
        grant(actor, member, membership.year, Role.ASSESSOR)
    for assignment in _assignments(membership):
        if assignment.unit not in people:
            actor.log(membership.year, Event.Kind.DISMISS, f"{member.name}: {Role.ASSESSOR.label}", assignment.unit)
            _revoke_role(assignment)
    for person in people:
        grant(actor, member, membership.year, Role.ASSESSOR, person)


def _assignments(membership: Membership) -> QuerySet[Membership]:
    """Return the other memberships of the same account and year that each assign it one person."""
    roles = Membership.objects.filter(member=membership.member_id, year=membership.year_id, role=Role.ASSESSOR)
    return roles.exclude(unit="").exclude(pk=membership.pk)


@transaction.atomic
def close_account(actor: Actor, member: Member) -> None:
    """End the password, sessions, roles, invitations and tokens of an account. Its acts stay in the log."""
    if member == actor.member:
        raise RefusedError(_("Không tự khóa tài khoản của mình được: nhờ một người quản trị khác."))
    # An assessor's assignments, which name a unit, end with the role itself.
    for membership in member.memberships.exclude(role=Role.ASSESSOR, unit__gt=""):
        _end_role(actor, membership)
    member.set_unusable_password()
    member.save(update_fields=["password"])
    actor.log(None, Event.Kind.DISMISS, f"{_('Khóa tài khoản')}: {member.name}")


def first_run_file() -> Path:
    """Return the file with the link by which the first administrator is made."""
    return Path(settings.DATA, "first-run.txt")


def offer_first_run(url: str) -> str | None:
    """Return a link for the first administrator while there is none. Only who can read the data folder gets it."""
    if Membership.objects.filter(role=Role.ADMIN).exists():
        return None
    Invitation.objects.filter(by=None).delete()  # the link of an earlier start
    link = f"{url}/invitations/{invite(Actor(), None, Role.ADMIN)}"
    write_secret(first_run_file(), f"{link}\n")
    return link


def links_of(year: Year) -> QuerySet[Membership]:
    """Return the roles of a year that are held by a shared link, which has no password."""
    return year.memberships.filter(member__password="").select_related("member")


def link_keys(year: Year) -> dict[str, str]:
    """Return the key of each link that is switched on: by unit, then `@appraiser` and `@head`."""
    links = sorted(links_of(year), key=lambda link: Role.values.index(link.role))
    return {link.unit or f"@{link.role}": link.member.key for link in links if link.member.key}


@transaction.atomic
def change_link(actor: Actor, link: Membership, *, enabled: bool) -> None:
    """End a link and every session that it opened; make a new one unless it is switched off."""
    if not enabled:
        _keep_a_manager(link)
    link.member.key = new_key() if enabled else None
    link.member.save(update_fields=["key"])
    for year in link.member.memberships.values_list("year", flat=True):  # a link goes on into the next year
        Revocation.record(Place.of(year).link(link.member), link.member.key or "")
    actor.log(link.year, Event.Kind.LINK, link.get_role_display() if enabled else _("Tắt liên kết"), link.unit)


def match_units(year: Year, units: Collection[str]) -> None:
    """Bring the roles of a year into line with its present *units*.

    The roles and invitations of units that have left are deleted. In a year that came from a folder, people sign in
    by shared links, so each new unit gets one.
    """
    for membership in year.memberships.exclude(unit=""):
        if membership.unit not in units:
            membership.delete()
            # A shared link that has no role left is switched off.
            Member.objects.filter(pk=membership.member_id, memberships=None).update(key=None)
    for invitation in Invitation.objects.filter(year=year, role=Role.UNIT):
        if invitation.unit not in units:
            invitation.delete()
    came_from_folder = year.folder_digests is not None
    if came_from_folder:
        _add_missing_links(year, units)


def _add_missing_links(year: Year, units: Collection[str]) -> None:
    """Make a shared link for each unit, for the appraiser and for the head, where there is none."""
    linked_roles = set(links_of(year).values_list("role", "unit"))
    unit_roles = [(Role.UNIT, unit) for unit in units]
    for role, unit in [*unit_roles, (Role.APPRAISER, ""), (Role.HEAD, "")]:
        if (role, unit) not in linked_roles:
            name = unit or f"@{role}"
            if Member.objects.filter(name=name).exists():  # names of accounts are unique across all years
                name = f"{name[:180]}#{Member.objects.count()}"
            member = Member.objects.create(name=name, key=new_key())
            Membership.objects.create(member=member, year=year, role=role, unit=unit)


@transaction.atomic
def make_token(actor: Actor, year: Year | None, name: str) -> str:
    """Return a new token with which a program reads published results."""
    key = new_key()
    token = Token.objects.create(**actor.stamp(), year=year, name=name, digest=digest_of(key))
    Revocation.supersede(Place.of(token.year_id).tokens(name), _digests_of_namesakes(token))
    actor.log(year, Event.Kind.TOKEN, name)
    return key


@transaction.atomic
def end_token(actor: Actor, token: Token) -> None:
    """End a token."""
    actor.log(token.year, Event.Kind.END_TOKEN, token.name)
    _revoke_token(token)


def _revoke_token(token: Token) -> None:
    token.delete()
    Revocation.record(Place.of(token.year_id).tokens(token.name), _digests_of_namesakes(token))


def _digests_of_namesakes(token: Token) -> str:
    """Return the digests of the stored tokens that have the year and the name of *token*."""
    return " ".join(Token.objects.filter(year=token.year_id, name=token.name).values_list("digest", flat=True))


def _keep_a_manager(leaving: Membership) -> None:
    """Refuse to take away the last head of a year, or the last administrator, who can still sign in."""
    others = Membership.objects.filter(year=leaving.year, role=leaving.role).exclude(pk=leaving.pk)
    able_to_sign_in = others.exclude(member__password="", member__key=None)  # not a link that is switched off
    if leaving.role in (Role.HEAD, Role.ADMIN) and not able_to_sign_in.exists():
        raise RefusedError(_("Đây là người cuối cùng có vai trò này: mời người thay trước."))
