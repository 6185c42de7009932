"""A published mid-year review keeps the edition under which it was published, until the head corrects it.

It counts for nothing later, so a new edition clears none of its figures and revokes none of its approvals. Once the
head sends one of its forms back, it is under the edition in force again, with all the effects that were put off.
"""

from __future__ import annotations

from datetime import datetime

from django.db.models import Q

from covenant_rules_server.models import Figure, Publication, Round, Sheet, Signature


def published_since(round_: Round, until: datetime | None = None) -> datetime | None:
    """Return when a mid-year review was published, if nobody has entered or signed anything in it since.

    Publishing the same again changes nothing, and neither does a withdrawal. Acts after *until* are left out.
    So are those of an edition: up to 0.27.0, it revoked approvals and cleared figures here too, with its own time.
    """
    if round_.kind != Round.Kind.MIDYEAR:
        return None
    acts = Q(round=round_, at__lte=until) if until else Q(round=round_)
    times = list(Publication.objects.filter(acts).values_list("at", flat=True))
    if not times:
        return None
    editions = Sheet.objects.filter(year=round_.year_id).values("at")
    for table in (Signature, Figure):
        if last_act := table.objects.filter(acts).exclude(at__in=editions).values_list("at", flat=True).last():
            times = [time for time in times if time >= last_act]
    return min(times, default=None)
