"""Asks all questions of a proof about one bloc, and merges the answers of its parties."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from functools import cached_property, partial

from attrs import evolve

from covenant_rules._analysis.proofs.claims import Claim, claimed_direction
from covenant_rules._analysis.proofs.improvements import claims_by_figure, improvement_answers
from covenant_rules._analysis.proofs.limits import extreme_answers, limit_answers
from covenant_rules._analysis.proofs.parties import Party, parties_of
from covenant_rules._analysis.proofs.reach import class_answers, criterion_answers
from covenant_rules._analysis.proofs.reports import Reports
from covenant_rules._analysis.proofs.results import Answer, Question, Verdict
from covenant_rules._analysis.proofs.solver import Solver
from covenant_rules._analysis.proofs.summary import covenant_by_measure
from covenant_rules._common.diagnostics import SpecError, diagnostic
from covenant_rules._common.frozen import FrozenDict
from covenant_rules._common.progress import track_progress
from covenant_rules._engine.compiled.bloc import Bloc
from covenant_rules._engine.formula.interval import Interval

UNKNOWN_UNDIRECTED = "E362"


class Prover:
    """Answers the questions about *bloc*; what one question has found serves the next.

    No direction is asked of the measures in *meant_losses*, which the caller has named as `undirected`.

    Raises:
        SpecError: one of them is no measure of the covenant.
    """

    def __init__(self, bloc: Bloc, solver: Solver, meant_losses: Iterable[str] = ()) -> None:
        self.bloc = bloc
        self.meant_losses = _known_measures(meant_losses, bloc)
        self._solver = solver
        self._reports: dict[tuple[Party, bool], Reports] = {}

    @cached_property
    def parties(self) -> list[Party]:
        """The parties with the figures that they take from other years."""
        return parties_of(self.bloc, with_links=True)

    @cached_property
    def unlinked_parties(self) -> list[Party]:
        """The parties with those figures left free: a weak last year puts nothing out of the covenant's reach."""
        return parties_of(self.bloc, with_links=False) if self.bloc.links.figures else self.parties

    def reports(self, party: Party, *, with_special_rows: bool = False) -> Reports:
        """Return all reports of *party*."""
        if (party, with_special_rows) not in self._reports:
            self._reports[party, with_special_rows] = Reports(
                party, self._solver, with_special_rows=with_special_rows
            )
        return self._reports[party, with_special_rows]

    def _spaces(self, party: Party) -> Iterator[Reports]:
        """Yield the complete reports of *party*, and those with special rows if the covenant allows any."""
        yield self.reports(party)
        if self.reports(party).allows_special_rows:
            yield self.reports(party, with_special_rows=True)

    def extremes(self) -> list[Answer]:
        """Return the least and the greatest total."""
        return self._ask(self.parties, self._extreme_answers)

    def limits(self, allowed: Interval) -> list[Answer]:
        """Return whether totals keep within *allowed*, and within what the covenant states."""
        questions = partial(limit_answers, allowed=allowed)
        return self._ask(self.parties, partial(self._in_each_space, questions))

    def improvements(self) -> list[Answer]:
        """Return whether anybody loses by doing better."""
        return self._ask(
            self.unlinked_parties,
            lambda party: improvement_answers(self.reports(party), self.meant_losses),
        )

    def reach(self) -> list[Answer]:
        """Return whether all points and classes can be earned."""
        return self._ask(self.unlinked_parties, self._reach_answers)

    def undirected(self) -> tuple[str, ...]:
        """Return the measures of which the rules call neither more nor less better for the total, or that are named."""
        measures = (
            figure.partition("@")[0]
            for figure, criterion, claims in self._claims()
            if criterion is None and claimed_direction(claims) is None  # None is the total
        )
        return tuple(dict.fromkeys([*measures, *self.meant_losses]))

    def undecided_guesses(self, answers: Iterable[Answer]) -> list[Answer]:
        """Return those *answers* that leave open a direction which the covenant never stated.

        Where a rule does not say whether more or less of a figure is better, that is guessed from sample values.
        Unless a loss is found, such a guess must not spoil the verdict, and the figure is listed as not examined.
        """
        guessed = {
            (figure, criterion)
            for figure, criterion, claims in self._claims()
            if any(claim.is_guessed for claim in claims)
        }
        return [
            answer
            for answer in answers
            if answer.verdict is Verdict.UNDECIDED and (answer.figure, answer.subject) in guessed
        ]

    def _claims(self) -> Iterator[tuple[str, str | None, list[Claim]]]:
        """Yield each figure and criterion that `improvements` looks at, for the same parties, with its claims."""
        for party in self.unlinked_parties:
            for figure, by_criterion in claims_by_figure(self.reports(party)).items():
                for criterion, claims in by_criterion.items():
                    yield figure, criterion, claims

    def supposed(self) -> tuple[str, ...]:
        """Return what some party has not registered yet."""
        names = (name for party in self.parties for name in self.reports(party).supposed)
        return tuple(dict.fromkeys(names))

    def _extreme_answers(self, party: Party) -> Iterator[Answer]:
        """Yield the least and the greatest total of *party*, first without special rows and then with them."""
        proved: dict[object, Answer] = {}
        for answer in self._in_each_space(extreme_answers, party):
            # If special rows leave the bound as it is, the witness without special rows proves it here too.
            earlier = proved.get((answer.question, answer.bound))
            yield answer if earlier is None else evolve(earlier, with_marks=answer.with_marks)
            if answer.verdict is Verdict.PROVED:
                proved[answer.question, answer.bound] = answer

    def _reach_answers(self, party: Party) -> Iterator[Answer]:
        yield from criterion_answers(self.reports(party))
        if self.bloc.awards is not None and self.bloc.awards.classes:
            yield from class_answers(self.bloc.awards, *self._spaces(party))

    def _in_each_space(
        self, questions: Callable[[Reports], Iterable[Answer]], party: Party
    ) -> Iterator[Answer]:
        for reports in self._spaces(party):
            yield from questions(reports)

    def _ask(
        self, parties: list[Party], questions: Callable[[Party], Iterable[Answer]]
    ) -> list[Answer]:
        """Ask the *questions* for each of *parties*, and merge equal answers into one that names all their units."""
        firsts: dict[object, Answer] = {}  # the first of each set of equal answers
        units: dict[object, dict[str, None]] = {}  # and the units of them all, as an ordered set
        for party in track_progress(parties, "proofs"):
            if not party.evidence.participation.counted_periods:
                continue  # not assessed in this year
            # If no valid report was found, any claim about all reports might hold, and would mean nothing.
            has_no_reports = self.reports(party).space.seems_empty
            for answer in questions(party):
                if has_no_reports:
                    answer = evolve(answer, verdict=Verdict.UNDECIDED, bound=None)  # noqa: PLW2901
                key = _merge_key(answer)
                firsts.setdefault(key, answer)
                units.setdefault(key, {}).update(dict.fromkeys(party.units))
        answers = [evolve(answer, units=tuple(units[key])) for key, answer in firsts.items()]
        return _without_outdone(answers)


def _known_measures(names: Iterable[str], bloc: Bloc) -> tuple[str, ...]:
    """Return *names*, which may also be one name alone; refuse any that is no measure of *bloc*."""
    names = (names,) if isinstance(names, str) else tuple(names)
    for name in names:
        known = covenant_by_measure(bloc)
        if name not in known:
            raise SpecError(diagnostic(UNKNOWN_UNDIRECTED, name=name, names=", ".join(known)))
    return names


def _without_outdone(answers: list[Answer]) -> list[Answer]:
    """Return *answers* without those that another answer contradicts for the same units.

    A person whose post is not known is examined once for each post, and only what holds for all may be promised.
    """
    by_question: dict[object, list[Answer]] = {}
    for answer in answers:
        by_question.setdefault(_question_key(answer), []).append(answer)
    return [
        answer
        for answer in answers
        if not any(_outdoes(rival, answer) for rival in by_question[_question_key(answer)])
    ]


def _question_key(answer: Answer) -> object:
    """Return what was asked and for whom, whatever the period and the verdict."""
    measure = None if answer.figure is None else answer.figure.partition("@")[0]
    return answer.question, answer.subject, measure, answer.better, answer.limit, answer.units


def _outdoes(rival: Answer, answer: Answer) -> bool:
    """Say whether *rival*, an answer to the same question for the same units, shows that *answer* promises too much.

    "The greatest total is 100" cannot stand beside "the greatest total is 105", say, found for another possible post.
    """
    # What happens with exemptions and the like does not contradict an answer about reports without them.
    if rival.with_marks and not answer.with_marks:
        return False
    if answer.question in (Question.FULL_POINTS, Question.CLASS):
        return False  # these ask for one report, and promise nothing about all
    if answer.question not in (Question.LEAST, Question.GREATEST):
        # A limit or a direction is proved only if it is proved in both.
        return answer.verdict is Verdict.PROVED and rival.verdict is not Verdict.PROVED
    # Of two extremes the farther one holds, and having no bound is the farthest.
    if answer.bound is None:
        return False
    if rival.bound is None:
        return True
    if answer.question is Question.LEAST:
        return rival.bound < answer.bound
    return rival.bound > answer.bound


def _merge_key(answer: Answer) -> object:
    """Return a key that is equal for answers that may be shown as one, even from other parties or periods.

    It is the answer without its period and its witnesses, and then as much of the witnesses as must agree.
    That is nothing where a witness is a mere example, as of earning a criterion's full points.
    """
    measure = None if answer.figure is None else answer.figure.partition("@")[0]
    must_agree: object = None
    if answer.verdict is Verdict.REFUTED and answer.figure is not None:
        # A loss by doing better: the two values of the figure between which it happens.
        must_agree = tuple(witness.figures.get(answer.figure) for witness in answer.witnesses)
    elif answer.question in (Question.LEAST, Question.GREATEST):
        # The farthest total that was found, which the sentence gives if it is undecided.
        must_agree = tuple(witness.points for witness in answer.witnesses)
    elif answer.subject is None:  # a limit of the total: the whole report that passes it
        must_agree = answer.witnesses
    # `ended_by` names the figures whose limits stop a witness's total, so it goes with the witnesses.
    return evolve(answer, figure=measure, witnesses=(), ended_by=FrozenDict()), must_agree
