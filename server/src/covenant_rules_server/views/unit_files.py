"""The files of a unit: its Excel form, a filled one that it uploads, and its evidence."""

from __future__ import annotations

from collections.abc import Mapping
from io import BytesIO
from pathlib import Path
from tempfile import TemporaryDirectory

import covenant_rules as cr
from attrs import evolve
from django.contrib import messages
from django.core.exceptions import PermissionDenied
from django.http import FileResponse, Http404, HttpResponse
from django.http.response import HttpResponseBase
from django.shortcuts import get_object_or_404, redirect
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST

from covenant_rules_server.errors import RefusedError
from covenant_rules_server.forms.figures import ReasonForm, ReportUploadForm
from covenant_rules_server.models import Evidence, Round
from covenant_rules_server.services import figures
from covenant_rules_server.state import tasks
from covenant_rules_server.state.answers import FINAL, SELF, Answer
from covenant_rules_server.state.keys import Key, Mark, period_of
from covenant_rules_server.state.permissions import Access, FormRights
from covenant_rules_server.state.questions import Question, key_title, questionnaire
from covenant_rules_server.state.reports import read_reports
from covenant_rules_server.state.rules import HALF_YEAR
from covenant_rules_server.state.snapshots import Snapshot
from covenant_rules_server.views.guards import Request, actor, finds_round, for_members
from covenant_rules_server.views.units import readable_snapshot, render_form
from covenant_rules_server.wording import language

MAX_KEYS_NAMED = 10


@finds_round
def excel_form(request: Request, unit: str) -> HttpResponseBase:
    """Give the Excel form of a unit, with its figures so far."""
    snapshot, stage = _writable(request, unit)
    answers = snapshot.answers(unit)
    without_tasks = {key: Answer() for key in answers.at(FINAL) if tasks.is_task_list(key)}
    # The form would hold only the sums of a list, which contradict that list when they come back.
    bloc = read_reports(snapshot.rules, (answers.updated(SELF, without_tasks).updated(FINAL, without_tasks),))
    with TemporaryDirectory() as folder:
        path = Path(folder, "form.xlsx")
        prefill = stage if stage in bloc.stages else None
        asked = HALF_YEAR if request.round.kind == Round.Kind.MIDYEAR else stage
        cr.write_form(bloc, path, unit=unit, stage=asked, language=language(), prefill=prefill)
        return FileResponse(BytesIO(path.read_bytes()), as_attachment=True, filename=f"{unit}.xlsx")


@for_members
@require_POST
def upload(request: Request, unit: str) -> HttpResponse:
    """Fill the form in from a file. Nothing is saved until its sender has looked and pressed Save."""
    snapshot, stage = _writable(request, unit)
    form = ReportUploadForm(request.FILES, snapshot, unit, stage)
    if not form.is_valid():
        messages.error(request, str(form.errors["report"][0]))
        return render_form(request, snapshot, unit, {}, {})
    rights = FormRights.of(snapshot, unit, stage)
    questions = questionnaire(snapshot, unit).by_key
    reason = _("Theo tệp {}").format(request.FILES["report"]) if rights.needs_reason else ""
    answers = snapshot.answers(unit)
    counted = answers.at(stage)
    unsaved = {}
    skipped = []
    for written_key, answer in form.cleaned_data["report"].items():
        key = _own_key(written_key, questions) if stage == SELF else written_key
        stored = counted.get(key, Answer())
        if answer.value == stored.value and answer.note in ("", stored.note):
            continue
        if key in questions and not rights.refusal(questions[key]):
            unsaved[key] = Answer(answer.value, answer.note or reason or stored.note)
        else:
            skipped.append(key_title(snapshot.rules, key))
    messages.info(request, _("Đã điền {} mục từ tệp. Xem lại rồi bấm Lưu.").format(len(unsaved)))
    if skipped:
        message = _("{} mục trong tệp không ghi được ở phiếu này: {}.")
        messages.warning(request, message.format(len(skipped), "; ".join(skipped[:MAX_KEYS_NAMED])))
    said = form.cleaned_data["report"]
    kept = [key for key, answer in counted.items() if answer.value and Key.parse(key).is_special and key not in said]
    if kept:
        message = _(
            "Ô để trống trong tệp không rút lại gì. Các mục sau vẫn được giữ; muốn rút lại thì xóa ở phiếu này: {}."
        )
        messages.warning(request, message.format("; ".join(key_title(snapshot.rules, key) for key in kept)))
    if form.warnings:
        messages.warning(request, form.warnings)
    return render_form(request, snapshot, unit, unsaved, {})


def evidence(request: Request, number: int) -> HttpResponseBase:
    """Give a file, or remove it: its unit may while it drafts, the head at any time with a reason."""
    file = get_object_or_404(Evidence.objects.defer("data"), pk=number, removed=False)
    round_ = file.round.parts.filter(period=period_of(file.measure)).first() or file.round
    access = Access.of(request.user, round_.year)
    rights = FormRights.of(access.view_of(round_), file.unit, access.stage_for(file.unit))
    if not access.reads_evidence(file.unit, rights.progress):
        raise PermissionDenied
    if request.method != "POST":
        return FileResponse(BytesIO(file.data), as_attachment=True, filename=file.name)  # never run in the page
    form = ReasonForm(request.POST)
    reason = form.cleaned_data["reason"] if form.is_valid() else ""
    if not rights.removes_files:
        if not access.is_head:
            raise PermissionDenied
        if not reason:
            raise RefusedError(_("Xin ghi lý do, không quá 4.000 ký tự."))
    figures.remove_file(actor(request), file, reason)
    return redirect("unit", round_.pk, file.unit)


def _own_key(key: str, questions: Mapping[str, Question]) -> str:
    """Return where a unit's entry belongs: its own points for what jurors decide are kept only for comparison."""
    parsed = Key.parse(key)
    compared = str(evolve(parsed, mark=Mark.SELF_SCORE))
    is_reserved = key in questions and questions[key].juror is not None
    return compared if parsed.mark == Mark.POINTS and is_reserved and compared in questions else key


def _writable(request: Request, unit: str) -> tuple[Snapshot, str]:
    stage = request.access.stage_for(unit)
    if stage is None:
        raise PermissionDenied
    if request.round.kind == Round.Kind.TARGETS:
        raise Http404
    return readable_snapshot(request, unit), stage
