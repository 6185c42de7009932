"""Answers the questions about totals: the least and the greatest, and whether they keep their limits."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from fractions import Fraction
from functools import partial
from operator import eq

from attrs import evolve

from covenant_rules._analysis.proofs.allowance import allowance_of
from covenant_rules._analysis.proofs.extremes import DOWN, UP
from covenant_rules._analysis.proofs.open_ends import ending_limits
from covenant_rules._analysis.proofs.replay import witnesses_of
from covenant_rules._analysis.proofs.reports import Reports
from covenant_rules._analysis.proofs.results import Answer, Question, Verdict, Witness
from covenant_rules._analysis.proofs.solver import IMPOSSIBLE, Figures, NoFigures
from covenant_rules._analysis.proofs.tidying import (
    rounded_off,
    with_all_figures,
    without_needless_special_rows,
)
from covenant_rules._common.frozen import FrozenDict
from covenant_rules._engine.formula.interval import Interval
from covenant_rules._engine.formula.quantity import UNBOUNDED_FIGURE
from covenant_rules._engine.formula.tree import Constant, Node, evaluate
from covenant_rules._engine.scoring.whole import total_of


def extreme_answers(reports: Reports) -> Iterator[Answer]:
    """Yield the least and the greatest total; each is proved if a witness reaches the bound that no report passes."""
    total = reports.formula.total
    with_registered_values = reports.with_registered_values(total)  # such as the units' own targets
    for question, sign in ((Question.LEAST, DOWN), (Question.GREATEST, UP)):
        extreme = reports.extremes.of(with_registered_values, sign)
        # The example is easier to read without exemptions and the like that do not change its total.
        keeps_value = partial(eq, extreme.value)
        figures = without_needless_special_rows(reports, total, extreme.figures, keeps_value)
        # The search works on formulas, so its figures count only once the real engine has scored them.
        witness = _scored_witness(reports, total, figures, sign)
        is_reached = witness is not None and witness.points == extreme.bound
        yield Answer(
            question=question,
            verdict=Verdict.PROVED if is_reached else Verdict.UNDECIDED,
            with_marks=reports.with_special_rows,
            bound=extreme.bound,
            witnesses=(witness,) if witness else (),
            # The figures whose own limits end the total, such as "at most 50 initiatives" where there is no cap.
            ended_by=FrozenDict(ending_limits(reports, figures, sign) if is_reached else {}),
        )


def limit_answers(reports: Reports, allowed: Interval) -> Iterator[Answer]:
    """Yield whether the total keeps within what the covenant states, and within what the caller has *allowed*."""
    covenant = reports.party.covenant
    allowance = allowance_of(covenant)
    stated_limits = {
        Question.AT_LEAST: covenant.limits.floor,
        Question.AT_MOST: allowance.in_all,
        Question.WITHOUT_BONUS: allowance.without_bonus,
    }
    callers_limits = {Question.AT_LEAST: allowed.low, Question.AT_MOST: allowed.high}
    for question, unrounded in stated_limits.items():
        stated = None
        if unrounded is not None:
            # The covenant's own limits come before its rounding, so they are rounded as a total would be.
            (stated,) = evaluate([total_of(Constant(unrounded), covenant)], {})
            yield _limit_answer(reports, question, stated, is_stated=True)
        callers = callers_limits.get(question)
        if callers is not None and callers != stated:  # the same limit is not asked about twice
            yield _limit_answer(reports, question, callers, is_stated=False)


def _limit_answer(
    reports: Reports, question: Question, limit: Fraction, *, is_stated: bool
) -> Answer:
    """Return an answer that is proved if no total passes *limit*, or refuted by a witness that does.

    *is_stated* says that the covenant sets the limit, and not the caller.
    """
    undecided = Answer(
        question=question, limit=limit, is_stated=is_stated, with_marks=reports.with_special_rows
    )
    sign = DOWN if question is Question.AT_LEAST else UP
    node = reports.formula.total
    if question is Question.WITHOUT_BONUS:
        # This side has the scoring lines and the penalties.
        points_without_bonus = reports.formula.overall.sides.with_penalty
        node = total_of(points_without_bonus, reports.party.covenant)

    with_registered_values = reports.with_registered_values(node)  # such as the units' own targets
    figures = reports.extremes.passing(with_registered_values, limit, sign)
    if isinstance(figures, NoFigures):  # no report passes the limit, or the solver gave up
        return evolve(undecided, verdict=Verdict.PROVED) if figures is IMPOSSIBLE else undecided

    def passes(points: Fraction) -> bool:
        return sign * points > sign * limit

    def still_passes(candidates: Sequence[Figures]) -> bool:
        return passes(reports.space.value(with_registered_values, candidates[0]))

    # A report passes it. That is made easy to read, and refutes the limit only if the real engine agrees.
    figures = without_needless_special_rows(reports, node, figures, passes)
    if any(abs(value) >= UNBOUNDED_FIGURE for value in figures.values()):
        # Such a huge figure only stands for "no limit", so figures that somebody might report are shown.
        (figures,) = rounded_off(reports, [with_all_figures(reports, figures)], still_passes)
    witness = _scored_witness(reports, node, figures, sign)
    if witness is not None and passes(witness.points):
        return evolve(undecided, verdict=Verdict.REFUTED, witnesses=(witness,))
    return undecided


def _scored_witness(reports: Reports, node: Node, figures: Figures, sign: int) -> Witness | None:
    """Score *figures* with the real engine, beside those reports of other units with which *node* goes farthest."""
    (values,) = rounded_off(reports, [with_all_figures(reports, figures)])
    witnesses = witnesses_of(reports, node, values)
    return max(witnesses, key=lambda witness: sign * witness.points, default=None)
