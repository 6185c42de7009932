"""Which round of a year is due, and which earlier ones still need work."""

from __future__ import annotations

from itertools import takewhile

from django.db.models import QuerySet
from django.utils.timezone import localdate

from covenant_rules_server.models import Round, Sheet, Signature, Year
from covenant_rules_server.state.gaps import is_undetermined, missing_periods
from covenant_rules_server.state.permissions import Access
from covenant_rules_server.state.progress import participants, progress_of_all
from covenant_rules_server.state.publications import age_of, has_current_publication, publication_in_force
from covenant_rules_server.state.published_review import published_since
from covenant_rules_server.state.snapshots import Snapshot
from covenant_rules_server.state.targets import asks_for_targets, lacks_targets

LAST_MONTH_OF_MIDYEAR = 9


def due_round(year: Year) -> Round:
    """Return the round to work on. That of targets is over once all are approved, and a missed mid-year is skipped."""
    passed = []
    for round_ in year.rounds.filter(kind__in=(Round.Kind.TARGETS, Round.Kind.MIDYEAR)):
        if round_.kind == Round.Kind.MIDYEAR:
            is_passed = _came_too_late(round_)
        else:
            progress = progress_of_all(Snapshot.of(round_))
            is_passed = bool(progress) and all(state.is_settled for state in progress.values())
        if is_passed:
            passed.append(round_.pk)
    return year.current_round(passed)


def year_in_hand(years: QuerySet[Year]) -> Year | None:
    """Return the latest of *years*, or the one before it while that is not published: opening a year ends none."""
    latest = years.first()
    previous = years.filter(successors=latest).first() if latest else None
    return previous if previous and not publication_in_force(previous.final_round()) else latest


def rounds_under_way(access: Access, due: Round) -> list[Round]:
    """Return the rounds that still need work, in their order, ending with the *due* one.

    An earlier round is among them if the due round lacks its targets or figures, or if it was begun and is not
    closed by a publication. A round whose periods get classes has begun once it has opened.
    """
    year = due.year
    earlier = [round_ for round_ in takewhile(lambda round_: round_ != due, year.rounds.all()) if round_.has_opened]
    if not earlier:
        return [due]
    signatures = Signature.objects.filter(round__year=year)
    signed_rounds = set(signatures.order_by().values_list("round", flat=True).distinct())
    now = Snapshot.of(due)
    needed = _needed_rounds(access, now, earlier)
    classed = {name for term in now.rules.terms for name in (term.name, *term.periods)}
    rounds = []
    for round_ in earlier:
        is_begun = round_.pk in signed_rounds or round_.due is not None  # setting a last day begins it too
        is_begun |= round_.period in classed
        if round_ in needed or (is_begun and not _is_closed(round_)):
            rounds.append(round_)
    return [*rounds, due]


def _needed_rounds(access: Access, due: Snapshot, earlier: list[Round]) -> list[Round]:
    """Return the earlier rounds whose targets or monthly figures the due round lacks, for the units of *access*."""
    if has_current_publication(due.round):  # it is finished, so it waits for nothing
        return []
    rules = due.rules
    covenant = rules.bloc.covenant
    is_juror = not set(access.units).isdisjoint(covenant.jurors.values())  # it gives marks to all other units
    units = [unit for unit in participants(due) if is_juror or access.is_insider(unit)]
    needed = []
    if asks_for_targets(covenant) and any(lacks_targets(rules, unit) for unit in units):
        needed += [round_ for round_ in earlier if round_.kind == Round.Kind.TARGETS]
    if months := [round_ for round_ in earlier if round_.part_of_id == due.round.pk]:
        periods = {period for unit in units if is_undetermined(due, unit) for period in missing_periods(due, unit)}
        needed += [month for month in months if month.period in periods]
    return needed


def _is_closed(round_: Round) -> bool:
    """Say whether a round is published, and needs no correction: nobody has signed in it since, and it holds."""
    publication = publication_in_force(round_)
    if publication is None:
        return False
    last_signature = Signature.objects.filter(round=round_).last()
    if last_signature and last_signature.at > publication.at:
        return published_since(round_) is not None  # an edition's own revocations reopen no review
    return not (round_.period and age_of(publication))  # the year-end waits for an outdated month


def _came_too_late(midyear: Round) -> bool:
    """Say whether a mid-year round is to be skipped, because the year was set up in the browser after September.

    It is not skipped if somebody has given it a date or has worked in it.
    """
    year = midyear.year
    came_from_folder = year.folder_digests is not None
    if came_from_folder or midyear.opens or midyear.due or midyear.has_acts:
        return False
    opened = localdate(Sheet.objects.filter(year=year).values_list("at", flat=True).first())
    return year.edition.isdecimal() and (opened.year, opened.month) > (int(year.edition), LAST_MONTH_OF_MIDYEAR)
