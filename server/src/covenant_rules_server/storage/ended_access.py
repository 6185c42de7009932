"""Keep closed, across a restore, the access that was ended after the backup was made.

What was ended is read from the log of the replaced data. That something is merely missing there proves nothing: the
backup may be the later one, or that of another machine.
"""

from __future__ import annotations

from attrs import frozen

from covenant_rules_server.models import Event, Invitation, Member, Membership, Token, Year

ENDINGS = (Event.Kind.DISMISS, Event.Kind.END_TOKEN, Event.Kind.LINK, Event.Kind.PASSWORD)
ROLE_FIELDS = ("member__name", "year", "role", "unit")


@frozen
class AccessBefore:
    """Who had access just before a restore, and the log's *endings* of access."""

    members: dict[str, Member]
    roles: set[tuple[object, ...]]
    tokens: set[str]
    endings: list[Event]

    @classmethod
    def read(cls) -> AccessBefore:
        """Return the access as it is now."""
        return cls(
            {member.name: member for member in Member.objects.all()},
            set(Membership.objects.values_list(*ROLE_FIELDS)),
            set(Token.objects.values_list("digest", flat=True)),
            list(Event.objects.filter(kind__in=ENDINGS).select_related("by")),
        )


def end_again(before: AccessBefore) -> None:
    """End all restored invitations, and each account, role, token, link and password that had been ended."""
    Invitation.objects.all().delete()
    closed = [name for name, member in before.members.items() if not member.has_usable_password()]
    for member in Member.objects.filter(name__in=closed):
        member.password = before.members[member.name].password
        member.save()
        member.memberships.all().delete()
        Token.objects.filter(by=member).delete()

    known = set(Event.objects.filter(kind__in=ENDINGS).values_list("kind", "at"))
    years = {None, *Year.objects.values_list("pk", flat=True)}
    for event in before.endings:
        if (event.kind, event.at) not in known and event.year_id in years:
            if event.by and event.kind == Event.Kind.PASSWORD:  # somebody changed their own
                event.text = event.by.name
            _repeat(event, before)
            # The log keeps it, so that a further restore repeats it too. Its author may have no account here.
            event.pk = None
            event.by = None
            event.save()


def _repeat(event: Event, before: AccessBefore) -> None:
    """Do to the restored data what an *event* did. Its text names a token, or begins with the name of an account."""
    name = event.text.partition(":")[0]
    ended_tokens = Token.objects.exclude(digest__in=before.tokens)
    if event.kind == Event.Kind.END_TOKEN:
        ended_tokens.filter(year=event.year_id, name=event.text).delete()
    elif event.kind == Event.Kind.DISMISS:
        ended_tokens.filter(by__name=name).delete()
        for role in Membership.objects.filter(member__name=name, year=event.year_id):
            if (name, role.year_id, role.role, role.unit) not in before.roles:
                role.delete()
    elif event.kind == Event.Kind.PASSWORD and name in before.members:
        Member.objects.filter(name=name).update(password=before.members[name].password)
    elif event.kind == Event.Kind.LINK:
        for link in Member.objects.filter(password="", memberships__year=event.year_id, memberships__unit=event.unit):
            if link.name in before.members:
                link.key = before.members[link.name].key
                link.save()
