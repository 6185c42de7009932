"""The one next thing that somebody has to do in a year.

A step is offered only if it closes nothing that another role still owes. Whoever is waited for is offered their
step, so a year in which all do their next thing ends published with every result decided.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from enum import StrEnum
from functools import cached_property
from itertools import chain

from attrs import frozen

from covenant_rules_server.models import Proposal, Publication, Role, Round, Sheet, Year
from covenant_rules_server.state import results
from covenant_rules_server.state.answers import FINAL, SELF
from covenant_rules_server.state.debts import Staffing, awaited_marks, jurors_among
from covenant_rules_server.state.gaps import is_undetermined, missing_keys
from covenant_rules_server.state.keys import period_of
from covenant_rules_server.state.permissions import Access, FormRights
from covenant_rules_server.state.progress import Progress, Status, Step, progress_of_all
from covenant_rules_server.state.publications import has_current_publication, publication_in_force
from covenant_rules_server.state.questions import marks_of
from covenant_rules_server.state.rounds_due import due_round, rounds_under_way
from covenant_rules_server.state.snapshots import Snapshot
from covenant_rules_server.state.targets import lacks_targets

UNCONFIRMED = "W906"


class Action(StrEnum):
    """What is to be done."""

    ADD_UNITS = "add_units"
    REVIEW_PROPOSAL = "review_proposal"
    SETTLE_ROWS = "settle_rows"
    INVITE = "invite"
    INVITE_APPRAISER = "invite_appraiser"
    CORRECT = "correct"
    FILL_IN = "fill_in"
    CROSS_SCORE = "cross_score"
    APPRAISE = "appraise"
    COMPLETE = "complete"
    REOPEN = "reopen"
    LOOK_INTO = "look_into"
    APPROVE = "approve"
    COUNT_BALLOTS = "count_ballots"
    STATE_FACTS = "state_facts"
    PUBLISH = "publish"
    READ_RESULTS = "read_results"
    WAIT = "wait"


@frozen
class Wait:
    """The units for which a round waits: to hand in, to give marks, and to be appraised."""

    drafts: tuple[str, ...] = ()
    jurors: tuple[str, ...] = ()
    unappraised: tuple[str, ...] = ()

    def __bool__(self) -> bool:
        return bool(self.drafts or self.jurors or self.unappraised)


@frozen
class NextStep:
    """An action in a round, with the first *unit* that it is about and the *count* of all such units."""

    action: Action
    round: Round
    unit: str = ""
    count: int = 0
    publication: Publication | None = None
    wait: Wait = Wait()


@frozen
class _Form:
    """A form that was handed in, as the office finds it.

    Attributes:
        jurors: the units whose marks it lacks, and that may still give them.
        is_open: whether its result is not determined yet.
        has_gaps: whether that is for want of rows on this form that no juror will fill in.
        is_behind: whether an earlier round has to finish first.
        is_locked: whether the appraiser can no longer write on it.
    """

    unit: str
    progress: Progress
    jurors: tuple[str, ...]
    is_open: bool
    has_gaps: bool
    is_behind: bool
    is_locked: bool

    @property
    def waits(self) -> bool:
        return bool(self.jurors) or self.is_behind

    @property
    def needs_decision(self) -> bool:
        return not self.waits and (self.has_gaps or bool(self.progress.undecided))

    @property
    def needs_appraiser(self) -> bool:
        is_new = not self.waits and self.progress.status == Status.SUBMITTED
        return not self.is_locked and (is_new or self.needs_decision)


@frozen
class _RoundAgenda:
    """The steps of one account in one round; *behind* are the units that an earlier round holds back."""

    access: Access
    staffing: Staffing
    snapshot: Snapshot
    progress: Mapping[str, Progress]
    behind: frozenset[str]
    is_due: bool

    def steps(self) -> Iterator[NextStep]:
        return chain(self._as_unit(), self._as_juror(), self._as_appraiser(), self._as_head(), self._as_office())

    def wait(self) -> Wait:
        drafts = (unit for unit, state in self.progress.items() if state.status == Status.DRAFT)
        jurors = {juror for form in self.forms for juror in form.jurors}
        return Wait(
            tuple(drafts),
            tuple(unit for unit in self.snapshot.rules.titles if unit in jurors),
            tuple(form.unit for form in self.forms if form.needs_appraiser),
        )

    @cached_property
    def is_published(self) -> bool:
        return has_current_publication(self.snapshot.round)

    @cached_property
    def forms(self) -> list[_Form]:
        """The forms that the account watches over. Those of a result that stands published are left alone."""
        if not (self.access.oversees or self.access.assigned):
            return []
        is_final = self.is_due and self.is_published
        return [
            self._form(unit, state)
            for unit, state in self.progress.items()
            if state.status != Status.DRAFT
            and (self.access.oversees or unit in self.access.assigned)
            and not (is_final and state.is_settled)
        ]

    def _form(self, unit: str, progress: Progress) -> _Form:
        snapshot = self.snapshot
        round_ = snapshot.round
        marks = awaited_marks(snapshot, unit)
        # A mid-year review counts for nothing, and many of its figures come only with the year's end.
        is_open = round_.kind != Round.Kind.MIDYEAR and is_undetermined(snapshot, unit)
        gaps = missing_keys(snapshot, unit) - marks.keys() if is_open else set()
        is_locked = round_.year.locks and progress.status == Status.APPROVED
        if round_.part_of_id and not is_locked:
            is_locked = bool(FormRights.of(snapshot, unit, FINAL).lock)
        if gaps and not is_locked:  # an approved year-end locks the months, so their gaps are the head's to open
            months = FormRights(round_, progress, FINAL).periods_elsewhere
            gaps = {key for key in gaps if period_of(key) not in months}
        is_behind = unit in self.behind and not is_locked
        return _Form(unit, progress, jurors_among(snapshot, marks), is_open, bool(gaps), is_behind, is_locked)

    def _step(self, action: Action, forms: list[_Form]) -> Iterator[NextStep]:
        if forms:
            yield NextStep(action, self.snapshot.round, forms[0].unit, len(forms))

    def _as_unit(self) -> Iterator[NextStep]:
        snapshot = self.snapshot
        round_ = snapshot.round
        for unit in self.access.units:
            state = self.progress.get(unit)
            if state is None or state.status != Status.DRAFT or FormRights.of(snapshot, unit, SELF).lock:
                continue
            if unit in self.behind and lacks_targets(snapshot.rules, unit):
                continue  # the form gets its last rows only with the approval of the targets
            if Step.SEND_BACK in state.steps:
                yield NextStep(Action.CORRECT, round_, unit)
            elif self.is_due or round_.kind != Round.Kind.MIDYEAR:  # a missed mid-year does not count for the year
                yield NextStep(Action.FILL_IN, round_, unit)

    def _as_juror(self) -> Iterator[NextStep]:
        snapshot = self.snapshot
        jurors = set(self.access.units).intersection(snapshot.rules.bloc.covenant.jurors.values())
        if snapshot.round.kind == Round.Kind.TARGETS or not jurors:
            return
        unmarked = [unit for unit in self.progress if any(_lacks_mark(snapshot, unit, juror) for juror in jurors)]
        if unmarked:
            yield NextStep(Action.CROSS_SCORE, snapshot.round, count=len(unmarked))

    def _as_appraiser(self) -> Iterator[NextStep]:
        forms = [form for form in self.forms if form.needs_appraiser and self.access.stage_for(form.unit) == FINAL]
        yield from self._step(Action.APPRAISE, [form for form in forms if not form.has_gaps])
        yield from self._step(Action.COMPLETE, [form for form in forms if form.has_gaps])

    def _as_head(self) -> Iterator[NextStep]:
        if not self.access.is_head:
            return
        to_approve = []
        to_reopen = []
        unstaffed = []
        for form in self.forms:
            has_appraiser = self.staffing.has_appraiser(form.unit)
            if form.needs_decision and form.is_locked:
                to_reopen.append(form)
            elif form.needs_decision and not has_appraiser:
                unstaffed.append(form)
            elif form.waits or form.is_open or (form.needs_appraiser and has_appraiser):
                continue
            elif form.progress.is_approvable:
                to_approve.append(form)
        yield from self._step(Action.APPROVE, to_approve)
        yield from self._step(Action.REOPEN, to_reopen)
        yield from self._step(Action.INVITE_APPRAISER, unstaffed)

    def _as_office(self) -> Iterator[NextStep]:
        """Yield what is left once every result of the round is approved and determined."""
        snapshot = self.snapshot
        round_ = snapshot.round
        if not self.access.is_office or round_.kind == Round.Kind.TARGETS or not self.progress:
            return
        if not all(state.is_settled for state in self.progress.values()) or any(form.is_open for form in self.forms):
            return
        if results.awaits_ballots(snapshot):
            yield NextStep(Action.COUNT_BALLOTS, round_)
        if self.is_published:
            return
        if subjects := results.awaiting_facts(snapshot):
            yield NextStep(Action.STATE_FACTS, round_, subjects[0], len(subjects))
        if self.access.is_head:
            yield NextStep(Action.PUBLISH, round_)


def next_step(access: Access, year: Year) -> NextStep:
    """Return the most pressing thing for an account: in the set-up, else in the earliest round under way."""
    due = due_round(year)
    if access.is_head and (step := _set_up(year, due)):
        return step
    staffing = Staffing.of(year)
    agendas = []
    for agenda in _agendas(access, staffing, due):
        if step := next(agenda.steps(), None):
            return step
        agendas.append(agenda)
    publication = publication_in_force(due)
    if publication and access.reads_summary(publication):
        return NextStep(Action.READ_RESULTS, due, publication=publication)
    if access.oversees:
        return _while_waiting(access, staffing, agendas)
    return NextStep(Action.WAIT, due)


def _agendas(access: Access, staffing: Staffing, due: Round) -> Iterator[_RoundAgenda]:
    """Yield the agenda of each round under way. Targets come before all figures, and months before the year-end."""
    without_targets: set[str] = set()
    without_months: set[str] = set()
    for round_ in rounds_under_way(access, due):
        snapshot = access.view_of(round_)
        progress = progress_of_all(snapshot)
        behind = without_targets | without_months if round_.kind == Round.Kind.FINAL else without_targets
        yield _RoundAgenda(access, staffing, snapshot, progress, frozenset(behind), is_due=round_ == due)
        unsettled = {unit for unit, state in progress.items() if not state.is_settled}
        if round_.kind == Round.Kind.TARGETS:
            without_targets = {unit for unit in unsettled if lacks_targets(snapshot.rules, unit)}
        elif round_.kind == Round.Kind.PERIOD:
            without_months |= unsettled


def _while_waiting(access: Access, staffing: Staffing, agendas: list[_RoundAgenda]) -> NextStep:
    """Return for whom an overseer waits, or what the head can do about a wait that would never end."""
    due = agendas[-1]
    for agenda in agendas:
        round_ = agenda.snapshot.round
        is_missed = round_.kind == Round.Kind.MIDYEAR and not agenda.is_due
        if is_missed or not (wait := agenda.wait()):
            continue
        uses_accounts = bool(staffing.clerks or staffing.invited)
        if access.is_head and uses_accounts and not all(map(staffing.reaches, (*wait.drafts, *wait.jurors))):
            return NextStep(Action.INVITE, round_)
        return NextStep(Action.WAIT, round_, wait=wait)
    unexplained = [form.unit for form in due.forms if form.is_open]
    if access.is_head and unexplained:  # as where a linked year has no result yet; the form says what it lacks
        return NextStep(Action.LOOK_INTO, due.snapshot.round, unexplained[0], len(unexplained))
    return NextStep(Action.WAIT, due.snapshot.round)


def _set_up(year: Year, due: Round) -> NextStep | None:
    if Proposal.objects.filter(year=year).exists():
        return NextStep(Action.REVIEW_PROPOSAL, due)
    snapshot = Snapshot.of(due)
    if not snapshot.rules.titles:
        return NextStep(Action.ADD_UNITS, due)
    stored_rows = Sheet.objects.values_list("open_rows", flat=True).get(pk=snapshot.version.sheet)
    has_open_rows = bool(stored_rows) or any(warning.code == UNCONFIRMED for warning in snapshot.rules.bloc.warnings)
    is_invited = year.memberships.filter(role=Role.UNIT).exists() or year.invitation_set.filter(role=Role.UNIT).exists()
    if (is_invited and not has_open_rows) or any(round_.has_acts for round_ in year.rounds.all()):
        return None
    return NextStep(Action.SETTLE_ROWS if has_open_rows else Action.INVITE, due)


def _lacks_mark(snapshot: Snapshot, unit: str, juror: str) -> bool:
    given = {key for key, answer in snapshot.whole.answers(unit).own.items() if answer.value}
    lacking = [question for key, question in marks_of(snapshot, unit, juror).items() if key not in given]
    if not lacking:
        return False
    rights = FormRights.of(snapshot, unit, SELF, juror)
    return any(not rights.refusal(question) for question in lacking)
