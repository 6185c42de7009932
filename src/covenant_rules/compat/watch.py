"""`Watch` of release 666de8e8: figures and facts arrive one by one, and the year is concluded anew each time."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from fractions import Fraction
from types import TracebackType
from typing import Any, Self

from attrs import asdict, define, evolve, field, frozen

from covenant_rules.awards.conclude import Conclusions, conclude
from covenant_rules.awards.evaluate import State
from covenant_rules.awards.reasons import Verdict
from covenant_rules.compiled.bloc import Bloc, Report, for_new_figures
from covenant_rules.compiled.switches import id_at_period
from covenant_rules.model import policy as model
from covenant_rules.model.conditions import ANY, Marked, walk_condition
from covenant_rules.model.policy import Gone, Policy, Violation, Year
from covenant_rules.model.terms import Id
from covenant_rules.scoring.report_checks import choose_stage
from covenant_rules.scoring.score import score
from covenant_rules.scoring.standing import Position
from covenant_rules.text.diagnostics import (
    Diagnostic,
    InferenceError,
    ReportError,
    diagnostic,
    did_you_mean,
)
from covenant_rules.text.language import Text, word
from covenant_rules.text.names import UnitKey, unit_id

_SORT = Text(vi="loại vi phạm", en="kind of violation")
_BALLOT = Text(vi="cuộc bỏ phiếu", en="ballot")
_AWARD = Text(vi="danh hiệu, hình thức khen", en="award")


@frozen
class Count:
    """The result of a ballot: votes by candidate, or who passed where counts are not printed."""

    ballot: str
    present: int = 0
    written: int = 0
    votes: Mapping[str, int] = field(factory=dict, hash=False)
    stated: tuple[str, ...] = ()
    illustrative: bool = False
    source: str = ""


@frozen
class Move:
    """A unit whose place changed."""

    before: Position
    after: Position


@frozen
class Update:
    """What one arrival changed.

    Attributes:
        began: what is given now and was not, each with the facts that it rests on.
        ceased: what was given and is not any more, each with what stands in its way now.
        opened: what is not decided now and was, given or refused.
        moves: the units whose place changed.
    """

    began: tuple[Verdict, ...]
    ceased: tuple[Verdict, ...]
    opened: tuple[Verdict, ...]
    moves: tuple[Move, ...]


@define
class Watch:
    """Follows a bloc-year; use it as a context manager, or close it.

    >>> import covenant_rules as cr
    >>> with cr.Watch(cr.load("specs/kien-giang/khoi-1/2017-illustration")) as watch:
    ...     update = watch.correct("bo-doi-bien-phong", "emulation_plan", 0)
    >>> update.moves[0].after.unit
    'vien-kiem-sat'
    """

    bloc: Bloc
    stage: str
    conclusions: Conclusions
    _policy: Policy
    _ended: bool

    def __init__(self, bloc: Bloc, stage: str | None = None) -> None:
        """Conclude what is known of *bloc* at *stage*.

        Raises:
            ReportError: the bloc has no policy of awards, or the stage is not clear.
        """
        if bloc.awards is None:
            raise ReportError(diagnostic("E895"))
        self._policy, self._ended = bloc.awards, False
        self.bloc = for_new_figures(bloc)
        self.stage = choose_stage(bloc, stage)
        standings = score(self.bloc, stage=self.stage)
        self.conclusions = conclude(standings)

    def report(self, report: Report) -> Update:
        """Take the report of a unit at this stage; it replaces an earlier one of the unit.

        Raises:
            ReportError: no such unit, another stage, or a measure that the covenant does not have.
        """
        self._known(report.unit)
        if report.stage != self.stage:
            raise ReportError(
                diagnostic("E541", stage=report.stage, stages=self.stage, suggestion=self.stage)
            )
        for name, value in report.values.items():
            self._measured(name, value)
        others = tuple(
            one for one in self.bloc.reports if (one.unit, one.stage) != (report.unit, self.stage)
        )
        return self._take(evolve(self.bloc, reports=(*others, report)), self._policy)

    def correct(self, unit: UnitKey, measure: str, value: str | int | Fraction) -> Update:
        """Take another value for one measure of one unit.

        Raises:
            ReportError: no such unit or measure.
            NumberError: the value is not one that the measure may have.
        """
        unit = unit_id(unit)
        self._known(unit)
        exact = self._measured(measure, value)
        if unit not in self.bloc.at(self.stage):
            return self.report(Report(unit, self.stage, {measure: exact}))
        earlier = self.bloc.at(self.stage)[unit]
        corrected = evolve(earlier, values={**earlier.values, measure: exact})
        reports = [corrected if report is earlier else report for report in self.bloc.reports]
        return self._take(evolve(self.bloc, reports=reports), self._policy)

    def violation(self, who: UnitKey, kind: str, note: str = "", source: str = "") -> Update:
        """Take a violation of a unit or person.

        Raises:
            ReportError: nobody of that name, or a kind that the policy never asks for.
        """
        who = unit_id(who)
        self._known(who)
        kinds = _kinds(self._policy)
        if ANY not in kinds and kind not in kinds:
            raise _unknown(_SORT, kind, sorted(kinds))
        year = self._policy.year
        said = Violation(Id(who), Id(kind), note, source)
        return self._year(evolve(year, violations=(*(year.violations or ()), said)))

    def ballot(self, count: Count) -> Update:
        """Take the result of a ballot; it replaces an earlier one.

        Raises:
            ReportError: no such ballot or candidate, or counts that cannot be.
        """
        ballots = self._policy.ballot
        if count.ballot not in ballots:
            raise _unknown(_BALLOT, count.ballot, list(ballots))
        for who in (*count.votes, *count.stated):
            self._known(who)
        counted: dict[str, Any] = asdict(count, recurse=False)
        del counted["ballot"]
        if count.stated and not count.votes:
            counted["votes"] = None
        result = model.Count(**counted)
        wrong = [
            diagnostic("E883", value=value, most=most)
            for _, value, most in ballots[count.ballot].impossible(result)
        ]
        if wrong:
            raise ReportError(wrong)
        year = self._policy.year
        return self._year(evolve(year, ballots={**year.ballots, count.ballot: result}))

    def disqualify(self, who: UnitKey, because: str, source: str = "") -> Update:
        """Take that a unit or person loses every award of the year.

        Raises:
            ReportError: nobody of that name, or the policy does not say who moves up.
        """
        who = unit_id(who)
        self._known(who)
        if self._policy.disqualification is None:
            raise ReportError(diagnostic("E896", missing="disqualification"))
        year = self._policy.year
        said = Gone(Id(who), because, source=source)
        return self._year(evolve(year, disqualified=(*year.disqualified, said)))

    def withdraw(self, who: UnitKey, award: str, because: str) -> Update:
        """Take that a unit or person withdraws from an award; it keeps its points and its rank.

        Raises:
            ReportError: nobody or nothing of that name, or the policy does not say who moves up.
        """
        who = unit_id(who)
        self._known(who)
        awards = [one.id for one in self._policy.awards]
        if award not in awards:
            raise _unknown(_AWARD, award, awards)
        if self._policy.withdrawal is None:
            raise ReportError(diagnostic("E896", missing="withdrawal"))
        year = self._policy.year
        return self._year(evolve(year, withdrawn=(*year.withdrawn, Gone(Id(who), because, award))))

    def close(self) -> None:
        """End the session: what was concluded stays, and nothing more is taken."""
        self._ended = True

    def __enter__(self) -> Self:
        """Return the watch, closed at the end of the block."""
        return self

    def __exit__(
        self,
        kind: type[BaseException] | None,
        error: BaseException | None,
        trace: TracebackType | None,
    ) -> None:
        """Close the session."""
        self.close()

    def _known(self, who: str) -> None:
        units = [one.unit for one in self.bloc.registrations]
        names = [*units, *(person.person for person in self._policy.year.people)]
        if who not in names:
            near = did_you_mean(who, names)
            raise ReportError(diagnostic("E871", unit=who, units=", ".join(names), suggestion=near))

    def _measured(self, name: str, value: str | int | Fraction) -> Fraction:
        """Return the exact value of a measure, checked as the loader of reports would."""
        covenant = self.bloc.covenant
        quantities = {
            id_at_period(known, period): measure.quantity
            for period in covenant.period_ids
            for known, measure in covenant.measures.items()
        }
        if name not in quantities:
            near = did_you_mean(name, quantities)
            raise ReportError(diagnostic("E513", measure=name[:80], suggestion=near))
        return quantities[name].accept(value)

    def _year(self, year: Year) -> Update:
        return self._take(self.bloc, evolve(self._policy, year=year))

    def _take(self, bloc: Bloc, policy: Policy) -> Update:
        """Conclude again; nothing changes if that fails."""
        if self._ended:
            raise InferenceError(diagnostic("E868", reason=word("compat.closed")))
        before, standings = self.conclusions, score(evolve(bloc, awards=policy), stage=self.stage)
        now = conclude(standings)
        self.bloc, self._policy, self.conclusions = standings.bloc, policy, now
        return _update(before, now)


def _update(before: Conclusions, now: Conclusions) -> Update:
    old = {(one.sort, one.name, one.who): one.state for one in before.verdicts}

    def was(one: Verdict) -> State:
        return old.get((one.sort, one.name, one.who), State.REFUSED)

    def changed_to(state: State) -> Iterator[Verdict]:
        return (one for one in now.verdicts if one.state is state and was(one) is not state)

    ceased = (
        one for one in now.verdicts if one.state is not State.GIVEN and was(one) is State.GIVEN
    )
    places = {result.card.unit: result.position for result in before.standings}
    moves = (
        Move(places[r.card.unit], r.position) for r in now.standings
        if (r.position.rank, r.position.best, r.position.worst)
        != (places[r.card.unit].rank, places[r.card.unit].best, places[r.card.unit].worst)
    )  # fmt: skip
    began, opened = changed_to(State.GIVEN), changed_to(State.OPEN)
    return Update(tuple(began), tuple(ceased), tuple(opened), tuple(moves))


def _kinds(policy: Policy) -> frozenset[str]:
    """Return the kinds of violations that some condition asks for."""
    parts: tuple[Any, ...] = (*policy.conditions, *policy.vetoes, *policy.decisions)
    return frozenset(
        name
        for part in parts
        for condition in part.when
        for one in walk_condition(condition)
        if isinstance(one, Marked) and one.what == "violation"
        for name in one.names
    )


def _unknown(what: Text, name: str, known: Sequence[str]) -> ReportError:
    near = did_you_mean(name, known)
    names = ", ".join(known) or "—"
    found: Diagnostic = diagnostic("E870", what=what, name=name, names=names, suggestion=near)
    return ReportError(found)
