"""The log of a year: its acts (figures, files, signatures, events and so on) from all tables as one list.

The database filters, sorts and pages it as a union. Each row has an `action`, the unit `whose` form it concerns,
the `key` and `content` of a figure, and a `remark`.
"""

from __future__ import annotations

from collections.abc import Mapping
from datetime import timedelta
from hashlib import sha256
from typing import Any

from django.db.models import BigIntegerField, Case, F, Q, QuerySet, TextField, Value, When
from django.db.models.functions import Cast
from django.utils.timezone import now
from django.utils.translation import gettext_lazy as _

from covenant_rules_server.models import Event, Evidence, Figure, Opinion, Publication, Sheet, Signature, Votes, Year

KINDS = {
    "self": _("Ghi số liệu"),
    "final": _("Thẩm định"),
    "agrees": _("Đồng ý"),
    "disputes": _("Không đồng ý"),
    "file": _("Đính kèm tệp"),
    **dict(Signature.Kind.choices),
    "revoke": _("Hủy thẩm định hoặc phê duyệt"),  # an edition also revokes a mere appraisal
    "votes": _("Ghi phiếu bầu, dữ kiện"),
    "publication": _("Công bố kết quả"),
    "sheet": _("Áp dụng giao ước"),
    **dict(Event.Kind.choices),
}
RESTORE_NOTICE = timedelta(days=30)
TEXT_COLUMNS = ("action", "whose", "key", "content", "remark")


def entries(year: Year | None, filters: Mapping[str, Any]) -> QuerySet[Any, Any]:
    """Return the acts of a year, or those of the installation, the latest first."""
    tables = [_columns(Event.objects.filter(year=year), action=F("kind"), whose=F("unit"), remark=F("text"))]
    if year:
        tables += _tables_of(year)
    lookups = {"kind": "action", "unit": "whose", "first": "at__date__gte", "last": "at__date__lte"}
    condition = Q(**{lookup: filters[name] for name, lookup in lookups.items() if filters.get(name)})
    if text := filters.get("text"):
        condition &= Q(person__icontains=text) | Q(content__icontains=text) | Q(remark__icontains=text)
    first, *others = (rows.filter(condition).values("id", "at", "person", "in_round", *TEXT_COLUMNS) for rows in tables)
    return (first.union(*others, all=True) if others else first).order_by("-at", "action", "-id")


def digest_of_acts(year: Year) -> str:
    """Return a hash of a year's acts, to tell whether a restore changed them. Sign-ins and restores do not count."""
    digest = sha256()
    for entry in entries(year, {}).iterator():
        if entry["action"] not in (Event.Kind.SIGN_IN, Event.Kind.RESTORE):
            digest.update(f"{entry['action']} {entry['id']} {entry['at'].timestamp()};".encode())
    return digest.hexdigest()


def recent_restore(year: Year) -> Event | None:
    """Return the restore that lately changed a year, which its people must hear of."""
    return Event.objects.filter(year=year, kind=Event.Kind.RESTORE, at__gt=now() - RESTORE_NOTICE).last()


def _tables_of(year: Year) -> list[QuerySet[Any]]:
    """Return a query for each table of a year's acts but the events, all with the same columns of the log."""
    in_year = Q(round__year=year)
    about = {"whose": F("unit"), "key": F("measure")}
    return [
        _columns(Figure.objects.filter(in_year), action=F("stage"), content=F("value"), remark=F("note"), **about),
        _columns(Evidence.objects.filter(in_year), action=Value("file"), remark=F("name"), **about),
        _columns(
            Opinion.objects.filter(in_year),
            action=Case(When(agrees=True, then=Value("agrees")), default=Value("disputes")),
            whose=F("figure__unit"),
            key=F("figure__measure"),
            content=F("figure__value"),
            remark=F("reason"),
        ),
        _columns(Signature.objects.filter(in_year), action=F("kind"), whose=F("unit"), remark=F("reason")),
        _columns(Publication.objects.filter(in_year), action=Value("publication")),
        _columns(Votes.objects.filter(year=year), action=Value("votes"), remark=F("summary")),
        _columns(Sheet.objects.filter(year=year), action=Value("sheet")),
    ]


def _columns(acts: QuerySet[Any], **expressions: Any) -> QuerySet[Any]:
    """Give a table the columns of the log, in one order and of one type, as a union needs them."""
    round_id = F("round") if hasattr(acts.model, "round") else Value(None)
    texts = {name: Cast(expressions.get(name, Value("")), TextField()) for name in TEXT_COLUMNS}
    annotated: QuerySet[Any] = acts.order_by().annotate(in_round=Cast(round_id, BigIntegerField()), **texts)
    return annotated
