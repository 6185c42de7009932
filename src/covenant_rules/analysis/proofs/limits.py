"""The questions about totals: the least and the greatest, and whether they keep their limits."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from fractions import Fraction

from attrs import evolve

from covenant_rules.analysis.proofs.allowance import allowance_of
from covenant_rules.analysis.proofs.extremes import DOWN, UP
from covenant_rules.analysis.proofs.open_ends import ending_limits
from covenant_rules.analysis.proofs.replay import witnesses_of
from covenant_rules.analysis.proofs.reports import Reports
from covenant_rules.analysis.proofs.results import Answer, Question, Verdict, Witness
from covenant_rules.analysis.proofs.solver import IMPOSSIBLE, Figures, NoFigures
from covenant_rules.analysis.proofs.tidying import completed, rounded_off, without_idle_marks
from covenant_rules.formula.interval import Interval
from covenant_rules.formula.quantity import UNBOUNDED_FIGURE
from covenant_rules.formula.tree import Constant, Node, evaluate
from covenant_rules.scoring.whole import total_of
from covenant_rules.text.frozen import FrozenDict


def extreme_answers(reports: Reports) -> Iterator[Answer]:
    """Yield the least and the greatest total."""
    total = reports.formula.total
    for question, sign in ((Question.LEAST, DOWN), (Question.GREATEST, UP)):
        extreme = reports.extremes.of(reports.fixed(total), sign)
        figures = without_idle_marks(reports, total, extreme.figures, extreme.value.__eq__)
        witness = _farthest(reports, total, figures, sign)
        is_reached = witness is not None and witness.points == extreme.bound
        yield Answer(
            question=question,
            verdict=Verdict.PROVED if is_reached else Verdict.UNDECIDED,
            with_marks=reports.with_marks,
            bound=extreme.bound,
            witnesses=(witness,) if witness else (),
            ended_by=FrozenDict(ending_limits(reports, figures, sign) if is_reached else {}),
        )


def limit_answers(reports: Reports, allowed: Interval) -> Iterator[Answer]:
    """Yield whether the total keeps within *allowed*, and within what the covenant states."""
    covenant = reports.party.covenant
    allowance = allowance_of(covenant)
    stated = {
        Question.AT_LEAST: covenant.limits.floor,
        Question.AT_MOST: allowance.in_all,
        Question.WITHOUT_BONUS: allowance.without_bonus,
    }
    given = {Question.AT_LEAST: allowed.low, Question.AT_MOST: allowed.high}
    for question, limit in stated.items():
        if limit is not None:
            # The covenant's own limits come before its rounding.
            (limit,) = evaluate([total_of(Constant(limit), covenant)], {})  # noqa: PLW2901
            yield _keeps(reports, Answer(question=question, is_stated=True), limit)
        if (own := given.get(question)) is not None and own != limit:
            yield _keeps(reports, Answer(question=question), own)


def _keeps(reports: Reports, asked: Answer, limit: Fraction) -> Answer:
    asked = evolve(asked, limit=limit, with_marks=reports.with_marks)
    sign = DOWN if asked.question is Question.AT_LEAST else UP
    node = reports.formula.total
    if asked.question is Question.WITHOUT_BONUS:
        node = total_of(reports.formula.overall.sides.with_penalty, reports.party.covenant)

    figures = reports.extremes.passing(reports.fixed(node), limit, sign)
    if isinstance(figures, NoFigures):
        return evolve(asked, verdict=Verdict.PROVED) if figures is IMPOSSIBLE else asked

    def passes(points: Fraction) -> bool:
        return sign * points > sign * limit

    def still_passes(several: Sequence[Figures]) -> bool:
        return passes(reports.space.value(reports.fixed(node), several[0]))

    figures = without_idle_marks(reports, node, figures, passes)
    if any(abs(value) >= UNBOUNDED_FIGURE for value in figures.values()):
        # That limit only stands in for none, so figures that somebody might report are shown.
        (figures,) = rounded_off(reports, [completed(reports, None, figures)], still_passes)
    witness = _farthest(reports, node, figures, sign)
    if witness is not None and passes(witness.points):
        return evolve(asked, verdict=Verdict.REFUTED, witnesses=(witness,))
    return asked


def _farthest(reports: Reports, node: Node, figures: Figures, sign: int) -> Witness | None:
    """Return the real report for *figures*, amid those other units with which it goes farthest."""
    (values,) = rounded_off(reports, [completed(reports, None, figures)])
    witnesses = witnesses_of(reports, node, values)
    return max(witnesses, key=lambda witness: sign * witness.points, default=None)
