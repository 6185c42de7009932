"""For whoever runs the server: its health, and backups by button."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from http import HTTPStatus

import covenant_rules as cr
from django.contrib import messages
from django.contrib.auth import logout
from django.contrib.auth.decorators import login_not_required
from django.core.files.storage import FileSystemStorage
from django.db import DatabaseError
from django.http import FileResponse, Http404, HttpRequest, HttpResponse, JsonResponse
from django.http.response import HttpResponseBase
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST

from covenant_rules_server.errors import RefusedError
from covenant_rules_server.models import Event, Sheet, Year
from covenant_rules_server.services import accounts
from covenant_rules_server.services.acts import Actor
from covenant_rules_server.state.snapshots import Snapshot
from covenant_rules_server.state.sources import failures
from covenant_rules_server.storage import backups
from covenant_rules_server.views.guards import Request, actor, for_admin


@login_not_required
def health(request: HttpRequest) -> HttpResponse:
    """Say whether the database answers, and who asks: a page checks both before it sends what was typed."""
    try:
        Year.objects.exists()
    except DatabaseError:
        return JsonResponse({"status": "unavailable"}, status=HTTPStatus.SERVICE_UNAVAILABLE)
    return JsonResponse({"status": "ok", "member": request.user.get_username()})


@for_admin
def backup(request: Request) -> HttpResponseBase:
    """List the backups, or give the one that `?name=` asks for. A post makes a new one, or stores an uploaded one."""
    stored = backups.stored_backups()
    if request.method == "POST":
        path = backups.new_backup_path("uploaded" if request.FILES else "backup")
        if upload := request.FILES.get("backup"):
            FileSystemStorage(path.parent, file_permissions_mode=0o600).save(path.name, upload)
            try:
                backups.check_backup(path)
            except RefusedError:  # it is no usable backup, so it must not stay in the list
                path.unlink()
                raise
        else:
            backups.back_up(path)
        actor(request).log(None, Event.Kind.BACKUP, path.name)
        messages.success(request, _("Đã có bản sao lưu. Hãy tải về và cất ở máy khác."))
        return redirect("backups")
    if name := request.GET.get("name"):
        if name not in stored:
            raise Http404
        return FileResponse(stored[name].open("rb"), as_attachment=True)
    sizes = {name: path.stat().st_size for name, path in stored.items()}
    return render(request, "backups.html", {"sizes": sizes, "failures": list(_failures_of_all_years())})


def _failures_of_all_years() -> Iterator[str]:
    """Yield a line for each result that some year takes from elsewhere, and that cannot be used."""
    linked = Sheet.objects.exclude(links="").values("year")
    for year in Year.objects.filter(pk__in=linked):
        with suppress(cr.CovenantError):  # the backups must open even where a year does not
            for failure in failures(Snapshot.of(year.final_round()).rules_with_facts, for_head=True):
                yield f"{year.title} · {year.edition}: {failure}"


@for_admin
@require_POST
def restore(request: Request) -> HttpResponse:
    """Restore a backup, after which everybody signs in again."""
    path = backups.stored_backups().get(request.POST.get("name", ""))
    if path is None:
        raise Http404
    restorer = Actor(None, actor(request).person)  # the backup may not have this account
    backups.restore(path, restorer.person)
    restorer.log(None, Event.Kind.RESTORE, path.name)
    logout(request)
    messages.success(request, _("Đã khôi phục. Dữ liệu ngay trước đó được giữ thành một bản sao lưu."))
    # If no administrator of the backup is left, whoever restored it becomes one anew.
    return redirect(accounts.offer_first_run(request.build_absolute_uri(reverse("start")).rstrip("/")) or "welcome")
