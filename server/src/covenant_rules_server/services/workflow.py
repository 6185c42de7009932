"""Sign a unit's form in a round: submit, appraise, approve, and back.

Nobody signs for what they have not seen, so a signature from a stale page is refused.
"""

from __future__ import annotations

from collections.abc import Collection

from django.utils.timezone import localdate
from django.utils.translation import gettext as _

from covenant_rules_server.errors import RefusedError
from covenant_rules_server.models import Figure, Round, Sheet, Signature
from covenant_rules_server.services import editions
from covenant_rules_server.services.acts import Actor, writing
from covenant_rules_server.state.answers import SELF
from covenant_rules_server.state.approvals import dump_total, total_of
from covenant_rules_server.state.effects import put_off
from covenant_rules_server.state.permissions import FormRights
from covenant_rules_server.state.progress import Progress, Status, progress_of, progress_of_all
from covenant_rules_server.state.renames import Renames
from covenant_rules_server.state.snapshots import Snapshot, Version
from covenant_rules_server.state.targets import targets_problem
from covenant_rules_server.state.typed_targets import with_targets
from covenant_rules_server.wording import spoken


def submit(actor: Actor, round_: Round, unit: str) -> None:
    """Hand a form in; doing so twice changes nothing."""
    with writing(round_.year):
        now = Snapshot.of(round_)
        progress = progress_of(now, unit)
        if Signature.Kind.SUBMIT in progress.signatures:
            return
        if lock := FormRights.of(now, unit, SELF).lock:
            raise RefusedError(lock)
        check_submission(now, unit)
        _sign(actor, now, unit, Signature.Kind.SUBMIT)


def check_submission(snapshot: Snapshot, unit: str) -> None:
    """Refuse targets that could never be approved. Figures are checked when they are saved."""
    if snapshot.round.kind != Round.Kind.TARGETS:
        return
    if problem := targets_problem(snapshot.rules, snapshot.answers(unit)):
        raise RefusedError(problem)
    with_targets(snapshot.rules, snapshot.answers, {unit: localdate()})  # this raises if the library refuses them


def appraise(actor: Actor, round_: Round, unit: str, seen: Version) -> None:
    """Sign that the figures of a unit are appraised, unless somebody else saved one that the page did not show.

    The appraiser's own saves since *seen* do not count, since they know those figures.
    """
    with writing(round_.year):
        now = Snapshot.of(round_)
        progress = progress_of(now, unit)
        unseen = Figure.objects.filter(pk__in=_figures_since(now, unit, seen)).exclude(by=actor.member)
        is_stale = seen.sheet != now.version.sheet or unseen.exists()
        if problem := _obstacle(now, unit, progress, is_stale=is_stale):
            raise RefusedError(problem)
        if not progress.is_appraised:
            _sign(actor, now, unit, Signature.Kind.APPRAISE)


def approve(actor: Actor, round_: Round, units: Collection[str], seen: Version) -> list[str]:
    """Approve units as they were on the screen, and return why any was not. Approved targets come into force."""
    problems = []
    with writing(round_.year):
        now = Snapshot.of(round_)
        if not now.has_forms:
            raise RefusedError(_("Phiếu được phê duyệt ở đợt của từng tháng."))
        submitted_on = {}  # the units to approve, each with the day on which it handed in, or else today
        for unit, progress in progress_of_all(now).items():
            if unit not in units or progress.status == Status.APPROVED:
                continue
            is_stale = seen.sheet != now.version.sheet or _has_changed(now, unit, seen)
            if problem := _obstacle(now, unit, progress, is_stale=is_stale):
                problems.append(problem)
            else:
                submission = progress.signatures.get(Signature.Kind.SUBMIT)
                submitted_on[unit] = localdate(submission.at if submission else None)
        if submitted_on and round_.kind == Round.Kind.TARGETS:
            editions.enact_targets(actor, round_.year, with_targets(now.rules, now.answers, submitted_on))
            now = Snapshot.of(round_)  # the approvals are signed under the new edition
        for unit in submitted_on:
            _sign(actor, now, unit, Signature.Kind.APPROVE)
    return problems


def take_back(actor: Actor, round_: Round, unit: str, kind: str, reason: str, *, as_head: bool) -> None:
    """Send a form back to its unit, or revoke its approval. Only the head undoes an approval."""
    with writing(round_.year):
        now = Snapshot.of(round_)
        progress = progress_of(now, unit)
        if (progress.is_closed or now.is_past) and not as_head:
            raise RefusedError(_("Phiếu đã được phê duyệt. Muốn sửa, đề nghị Trưởng khối trả lại phiếu."))
        if now.is_past:
            _reopen_review(actor, now, unit, kind, reason)
            return
        if progress.is_closed or progress.status != Status.DRAFT:
            _sign(actor, now, unit, kind, reason)
            return
        # It is with its unit already. If somebody else has just sent it back, the unit needs both reasons.
        earlier = progress.signatures.get(Signature.Kind.SEND_BACK)
        if earlier is None:
            raise RefusedError(_("Phiếu này chưa nộp nên không trả lại được."))
        if reason not in earlier.reason:
            _sign(actor, now, unit, Signature.Kind.SEND_BACK, f"{earlier.reason}; {reason}")


def _reopen_review(actor: Actor, past: Snapshot, unit: str, kind: str, reason: str) -> None:
    """Take a form of a published review back, which brings the whole round under the edition in force."""
    latest = Snapshot.latest(past.round)
    sheet = Sheet.objects.get(pk=latest.version.sheet)
    editions.apply_effects(put_off(past, latest.rules, Renames()), sheet, actor.stamp())
    _sign(actor, Snapshot.latest(past.round), past.stored_unit(unit), kind, reason)


def _figures_since(now: Snapshot, unit: str, seen: Version) -> list[int]:
    answers = now.answers(unit)
    return [answer.pk for answer in (*answers.own.values(), *answers.decided.values()) if answer.pk > seen.figure]


def _has_changed(now: Snapshot, unit: str, seen: Version) -> bool:
    """Say whether the figures of a unit, or its total, are other than the screen showed."""
    return bool(_figures_since(now, unit, seen)) or total_of(now.as_seen(seen), unit) != total_of(now, unit)


def _obstacle(now: Snapshot, unit: str, progress: Progress, *, is_stale: bool) -> str:
    """Return why a form cannot be appraised or approved; nothing where it can."""
    title = spoken(now.rules.titles[unit])
    if is_stale:
        return _("{} vừa có thay đổi nên chưa được ghi nhận; xin xem lại rồi bấm lần nữa.").format(title)
    if progress.undecided:
        return _("{} còn số liệu phải xem lại: thường trực ghi quyết định kèm lý do trước.").format(title)
    return targets_problem(now.rules, now.answers(unit)) if now.round.kind == Round.Kind.TARGETS else ""


def _sign(actor: Actor, now: Snapshot, unit: str, kind: str, reason: str = "") -> None:
    covered = {"figure": now.version.figure, "sheet_id": now.version.sheet}
    total = dump_total(total_of(now, unit)) if kind == Signature.Kind.APPROVE else ""
    Signature.objects.create(
        **actor.stamp(), **covered, round=now.round, unit=unit, kind=kind, total=total, reason=reason
    )
