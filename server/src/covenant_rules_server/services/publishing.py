"""Publish the results of a round, and change who sees them. Each record continues the one before it in its year."""

from __future__ import annotations

from collections.abc import Iterator
from functools import partial

import covenant_rules as cr
from attrs import evolve
from django.utils.timezone import localdate
from django.utils.translation import gettext as _

from covenant_rules_server.advice import explain_cause
from covenant_rules_server.errors import RefusedError
from covenant_rules_server.models import Audience, Event, Proposal, Publication, Round, Year
from covenant_rules_server.services.acts import Actor, writing
from covenant_rules_server.state import results
from covenant_rules_server.state.answers import FINAL
from covenant_rules_server.state.failed_records import NOT_INTACT
from covenant_rules_server.state.preconditions import unmet_preconditions
from covenant_rules_server.state.progress import progress_of_all
from covenant_rules_server.state.refusals import check_results
from covenant_rules_server.state.snapshots import Snapshot, Version
from covenant_rules_server.state.warnings import of_round
from covenant_rules_server.state.words import office_of

CHANGED_AFTER_SIGNING = "E740"


def publish(actor: Actor, round_: Round, seen: Version) -> Publication:
    """Publish what the head saw. The papers are made before the lock is taken, so nobody waits for them."""
    snapshot = Snapshot.of(round_)
    _check_ready(snapshot, seen)
    earlier = Publication.objects.filter(round__year=round_.year).only("pk")
    previous = earlier.last()
    standings = results.standings(snapshot)
    papers = cr.papers(results.with_policy(snapshot, standings), office=office_of(round_.year))
    contents = {
        "summary": list(results.summarise(standings)),
        "record": _record(snapshot),
        "page": cr.render(standings, "html"),
        "minutes": papers.get("bien-ban.docx") or cr.render(standings, "docx"),  # several blocs have one paper each
    }
    with writing(round_.year):
        # Check again under the lock: while the papers were made, somebody may have saved or published.
        _check_ready(Snapshot.of(round_), snapshot.version)
        if earlier.last() != previous:
            raise RefusedError(_("Kết quả vừa được công bố."))
        # A waiting table that was to count from this period would now correct it, which nobody has chosen.
        Proposal.objects.filter(year=round_.year, table_period__in=snapshot.periods).update(table_period="")
        audience = Audience.MEMBERS if round_.year.is_private else round_.year.audience
        return Publication.objects.create(**actor.stamp(), **contents, round=round_, audience=audience)


def _record(snapshot: Snapshot) -> bytes:
    """Return the record of a round, which continues the latest intact one of its year."""
    bloc, stage = results.current_bloc(snapshot)
    # With its warnings, so that the record gives no per cent sign to a figure that may be a fraction.
    bloc = evolve(bloc, warnings=tuple(of_round(snapshot)))
    record = partial(cr.record, bloc, stage=stage, period=snapshot.round.period or None, at=localdate())
    for previous in _records_to_continue(snapshot):
        try:
            return record(previous=previous)
        except cr.CovenantError as error:
            if changed := [problem for problem in error.diagnostics if problem.code == CHANGED_AFTER_SIGNING]:
                remedy = _(
                    "Hãy công bố lại kỳ ấy. Nếu kỳ ấy không đổi, thì phiếu tổng kết có mục miễn trừ cho"
                    " cả năm: hãy bỏ mục ấy, và ghi ở phiếu của từng kỳ."
                )
                raise RefusedError(f"{explain_cause(changed[0], snapshot.rules.names)} {remedy}") from error
            # A damaged record is left out of the chain, or the year could never be published again.
            if NOT_INTACT.isdisjoint(problem.code for problem in error.diagnostics):
                raise
    return record()


def _records_to_continue(snapshot: Snapshot) -> Iterator[bytes]:
    """Yield the records of a year, the latest first.

    Where months have no classes, points on the year-end form are spread over them. The library would take that for
    a change of the signed months, so such a year-end continues only the records of the whole year.
    """
    publications = Publication.objects.filter(round__year=snapshot.round.year).only("pk").order_by("-pk")
    if not snapshot.periods and not snapshot.rules.terms:
        publications = publications.filter(round__period="")
    return (bytes(publication.record) for publication in publications)


def audiences(year: Year) -> list[Audience]:
    """Return to whom results of a year may be shown. Ratings of persons are never made public."""
    return [Audience.MEMBERS] if year.is_private else [Audience.MEMBERS, Audience.SUMMARY]


def set_audience(actor: Actor, publication: Publication, audience: Audience) -> None:
    """Show a publication to others, or withdraw it. Its record stays, since later ones continue it.

    A withdrawal takes the earlier publications of the round with it, or one that was replaced would be in force again.
    """
    round_ = publication.round
    with writing(round_.year):
        numbers = [publication.pk]
        if audience == Audience.WITHDRAWN:
            earlier = Publication.objects.filter(round=round_, pk__lt=publication.pk).exclude(audience=audience)
            numbers += earlier.values_list("pk", flat=True)
        Publication.objects.filter(pk__in=numbers).update(audience=audience)
        listed = ", ".join(f"#{number}" for number in numbers)
        actor.log(round_.year, Event.Kind.AUDIENCE, f"{round_} ({listed}): {audience.label}")


def keep_among_members(actor: Actor, year: Year) -> None:
    """Take the results of a year from the public, those to come too; the caller saves the year."""
    year.audience = Audience.MEMBERS
    public = Publication.objects.filter(round__year=year, audience__in=(Audience.SUMMARY, Audience.EVERYTHING))
    for publication in public.only("round"):
        set_audience(actor, publication, Audience.MEMBERS)


def _check_ready(now: Snapshot, seen: Version) -> None:
    """Refuse to publish targets, a round in which some unit is not settled, or one that has changed since *seen*."""
    if now.round.kind == Round.Kind.TARGETS:
        raise RefusedError(_("Chỉ tiêu có hiệu lực ngay khi được phê duyệt, không cần công bố."))
    check_results(now)
    if unmet := list(unmet_preconditions(now)):
        raise RefusedError("\n".join(unmet))
    progress = progress_of_all(now)
    if not progress or not all(unit.is_settled for unit in progress.values()):
        raise RefusedError(_("Chưa công bố được: mọi đơn vị phải được phê duyệt, và không còn gì phải xem lại."))
    before = now.as_seen(seen)
    has_new_figures = any(now.answers(unit).at(FINAL) != before.answers(unit).at(FINAL) for unit in progress)
    if has_new_figures or (seen.sheet, seen.votes) != (now.version.sheet, now.version.votes):
        raise RefusedError(_("Số liệu, phiếu bầu hoặc giao ước vừa thay đổi; xin xem lại rồi công bố."))
