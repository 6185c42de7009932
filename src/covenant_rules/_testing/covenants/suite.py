"""`invariants`: the test function that a user's pytest collects for their own covenant.

Each *answer* of the prover is proved, refuted or undecided, and without the optional solver no proof is relied on.
`__tracebackhide__` keeps our frames out of pytest's report.
"""

from __future__ import annotations

import warnings
from collections.abc import Callable, Iterable, Mapping, Sequence
from functools import cache, cached_property, partial
from os import PathLike

from hypothesis import HealthCheck, Phase, given, settings
from hypothesis import strategies as st
lazy import pytest

from covenant_rules._analysis.proofs.opening import TABLE_OUT_OF_ORDER
from covenant_rules._analysis.proofs.proof import limits_as_interval, load_as_bloc
from covenant_rules._analysis.proofs.prover import Prover
from covenant_rules._analysis.proofs.results import Answer, Question, Verdict
from covenant_rules._analysis.proofs.solver import Solver
from covenant_rules._analysis.proofs.wording import answer_text, unproved_answers
from covenant_rules._common.diagnostics import install_extra_advice
from covenant_rules._engine.compiled.bloc import Bloc
from covenant_rules._engine.formula.interval import Interval
from covenant_rules._engine.formula.quantity import Exact
from covenant_rules._engine.model import covenant as model
from covenant_rules._engine.rules.registry import Registry
from covenant_rules._testing.covenants import laws
from covenant_rules._testing.covenants.refutations import refutation_message
from covenant_rules._testing.covenants.trials import (
    Reporter,
    Trial,
    extreme_trials,
    reporters_of,
    require_targets,
    trials,
)

INVARIANTS = (
    "totals_within_limits",
    "better_never_scores_less",
    "ranges_hold",
    "accounts_add_up",
    "routes_agree",
)
NO_SOLVER = "nothing was proved, and reports were only tried"

Law = Callable[[Trial, st.DataObject], laws.Faults]


def invariants(
    covenant: Bloc | model.Covenant | Mapping[str, object] | str | PathLike[str],
    *,
    total: tuple[Exact | float | None, Exact | float | None] = (None, None),
    undirected: Iterable[str] = (),
    examples: int = 50,
    registry: Registry | None = None,
) -> Callable[..., None]:
    """Return a test of five invariants of *covenant*.

    That totals keep their limits, and that a figure which the rules call better never scores less, is proved as
    by `prove`. Hypothesis attacks what stays undecided, from the best and the worst report. From there it also
    tests that ranges hold, accounts add up, and a file and a data frame score alike. Every run draws the same
    figures. Points and classes that nobody can earn give a warning, and so does a table whose points are out of order.

    Args:
        covenant: a loaded bloc, or anything that `load` takes. Each distinct registration is examined.
        total: the least and the greatest total that you mean to be possible.
        undirected: the ids of measures in which a loss is meant, such as a workload. No direction is asked of them.
        examples: how many reports are drawn for each invariant.
        registry: the rules that it may name; as in `load`.

    >>> test_covenant = invariants("specs/nghe-an/du-thao/2025", total=(0, 100))  # pytest collects and runs it
    """
    allowed = limits_as_interval(total)

    # Loaded inside the test, so that a wrong covenant fails it and does not stop pytest's collection.
    @cache
    def suite() -> _Suite:
        return _Suite(load_as_bloc(covenant, registry), allowed, undirected, examples)

    @pytest.mark.parametrize("invariant", INVARIANTS)
    def test(invariant: str) -> None:
        __tracebackhide__ = True
        getattr(suite(), invariant)()

    return test


class _Suite:
    """The invariants of one bloc, each a method; they share what the prover has found."""

    def __init__(
        self, bloc: Bloc, allowed: Interval, undirected: Iterable[str], examples: int
    ) -> None:
        self.allowed = allowed
        self.examples = examples
        try:
            solver = Solver.installed()
        except ImportError:
            solver = Solver(None)
        self.has_solver = solver.is_installed
        self.prover = Prover(bloc, solver, undirected)

    @cached_property
    def reporters(self) -> list[Reporter]:
        return reporters_of(self.prover, self.prover.parties)

    def totals_within_limits(self) -> None:
        """Fail if a total can pass a limit, by proof or by trial; warn of what is undecided or out of reach."""
        __tracebackhide__ = True
        if self.allowed != Interval(None, None):  # the caller gave a limit
            require_targets(self.reporters)
        # First the proof. A limit of the covenant's that the caller has raised fails nothing, and is only warned of.
        answers = self.prover.limits(self.allowed)
        overruled = [answer for answer in answers if self._is_overruled(answer)]
        binding = [answer for answer in answers if answer not in overruled]
        self._fail_if_refuted(binding, self.reporters)

        # Then real reports: always the best and the worst, and random ones where the proof is incomplete.
        law = partial(laws.totals_within_limits, allowed=self.allowed)
        for trial in extreme_trials(self.reporters):
            _fail_on(law(trial), trial)
        if not self.has_solver or any(answer.verdict is Verdict.UNDECIDED for answer in binding):
            self._try_drawn_reports(self.reporters, lambda trial, _: law(trial))
        self._warn([*answers, *self.prover.reach()])

    def _is_overruled(self, answer: Answer) -> bool:
        """Say whether *answer* is about an upper limit of the covenant's that is lower than the caller's.

        Whoever allows a total of 105 knows that the 100 standard points are not the limit.
        """
        high = self.allowed.high
        if high is None or answer.limit is None or answer.question is Question.AT_LEAST:
            return False
        return answer.is_stated and answer.limit < high

    def better_never_scores_less(self) -> None:
        """Fail if a better figure can score less, by proof, or by trial for the figures that stay undecided."""
        __tracebackhide__ = True
        answers = self.prover.improvements()
        # Without their links, units report the figures of other years themselves, so that those are varied too.
        reporters = reporters_of(self.prover, self.prover.unlinked_parties)
        self._fail_if_refuted(answers, reporters)
        # Every figure that stays undecided is tried, also where its direction was guessed.
        undecided = [answer for answer in answers if answer.verdict is Verdict.UNDECIDED]
        if undecided:
            self._try_better_figures(undecided, reporters)
        elif not self.has_solver:
            # Simple formulas are decided without a solver. But the user is told that reports were tried, so they are.
            self._try_better_figures(answers, reporters)
        # Where a direction was only guessed from samples, an undecided answer gives no warning.
        guesses = self.prover.undecided_guesses(answers)
        self._warn([answer for answer in answers if answer not in guesses])
        self._warn_of_unordered_tables()

    def _try_better_figures(self, answers: Sequence[Answer], reporters: list[Reporter]) -> None:
        """Vary the measures that *answers* are about: beside the best and the worst report, then in random ones."""
        __tracebackhide__ = True
        figures = (answer.figure for answer in answers if answer.figure)
        measures = {figure.partition("@")[0] for figure in figures}  # without their periods
        for trial in extreme_trials(reporters):
            _fail_on(laws.neighbours_never_score_less(trial, measures), trial)
        self._try_drawn_reports(
            reporters, partial(laws.better_never_scores_less, measures=measures)
        )

    def _warn_of_unordered_tables(self) -> None:
        """Warn of each table whose best points lie in the middle: neither end is better, so nothing was asked of it."""
        for problem in self.prover.bloc.warnings:
            if problem.code == TABLE_OUT_OF_ORDER:
                warnings.warn(problem.message("en"), stacklevel=3)

    def ranges_hold(self) -> None:
        __tracebackhide__ = True
        self._try_drawn_reports(self.reporters, laws.ranges_hold)

    def accounts_add_up(self) -> None:
        __tracebackhide__ = True
        self._try_drawn_reports(self.reporters, lambda trial, _: laws.accounts_add_up(trial))

    def routes_agree(self) -> None:
        __tracebackhide__ = True
        self._try_drawn_reports(self.reporters, lambda trial, _: laws.routes_agree(trial))

    def _fail_if_refuted(self, answers: Sequence[Answer], reporters: list[Reporter]) -> None:
        """Fail with the sentence of each refuted answer; the first also gets a report that shows it."""
        __tracebackhide__ = True
        refuted = [
            answer for answer in unproved_answers(answers) if answer.verdict is Verdict.REFUTED
        ]
        if refuted:
            bloc = self.prover.bloc
            first = refutation_message(refuted[0], bloc, reporters, self.allowed)
            others = (answer_text(answer, bloc).en for answer in refuted[1:])
            raise AssertionError("\n\n".join([first, *others]))

    def _warn(self, answers: Sequence[Answer]) -> None:
        """Warn of what is neither proved nor a failure. Without a solver, one warning covers all that is undecided."""
        if not self.has_solver:
            advice = install_extra_advice("prove").in_("en")
            warnings.warn(f"{NO_SOLVER}; {advice}", stacklevel=3)
        for answer in unproved_answers(answers):
            if self.has_solver or answer.verdict is Verdict.REFUTED:
                warnings.warn(answer_text(answer, self.prover.bloc).en, stacklevel=3)

    def _try_drawn_reports(self, reporters: list[Reporter], law: Law) -> None:
        """Let Hypothesis search for a trial that breaks *law*, with the same draws on every run."""

        @settings(
            max_examples=self.examples,
            derandomize=True,
            deadline=None,
            phases=[Phase.generate, Phase.shrink],  # `explain` would point into the engine
            report_multiple_bugs=False,
            suppress_health_check=list(HealthCheck),
        )
        @given(trials(reporters), st.data())
        def holds(trial: Trial, data: st.DataObject) -> None:
            __tracebackhide__ = True
            _fail_on(law(trial, data), trial)

        __tracebackhide__ = True
        holds()


def _fail_on(faults: laws.Faults, trial: Trial) -> None:
    __tracebackhide__ = True
    fault = next(faults, None)
    if fault is not None:
        raise AssertionError(f"{fault}\nwhen {trial!r}")
