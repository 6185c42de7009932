"""Answers the questions whether the full points of each criterion, and the points of each class, can be earned.

A witness proves a yes, and may suppose values for that.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from fractions import Fraction

from attrs import evolve

from covenant_rules._analysis.proofs.bands import figures_within
from covenant_rules._analysis.proofs.extremes import UP
from covenant_rules._analysis.proofs.replay import Replay, replay, witnesses_of
from covenant_rules._analysis.proofs.reports import Reports
from covenant_rules._analysis.proofs.results import Answer, Question, Verdict, Witness
from covenant_rules._analysis.proofs.solver import IMPOSSIBLE, NoFigures
from covenant_rules._analysis.proofs.tidying import with_all_figures, with_needed_figures
from covenant_rules._common.frozen import FrozenDict
from covenant_rules._common.progress import track_progress
from covenant_rules._engine.formula.table import Band
from covenant_rules._engine.formula.tree import Node
from covenant_rules._engine.model.policy import ClassRule, Policy


def criterion_answers(reports: Reports) -> Iterator[Answer]:
    """Yield for each criterion with standard points whether they can be earned."""
    participation = reports.party.evidence.participation
    # A criterion is the same in every period, so the first in which it applies stands for all.
    # The periods are walked backwards so that the earliest is written last.
    first_period = {
        criterion.id: period
        for period in reversed(participation.counted_periods)
        for criterion in participation.applying[period]
    }
    criteria = [
        criterion
        for criterion in reports.party.covenant.criteria
        if criterion.points and criterion.id in first_period
    ]
    nodes = [  # the formula for the points of each
        reports.formula.periods[first_period[criterion.id]].nodes[criterion.id].points
        for criterion in criteria
    ]
    # Loading a sample report is slow in a large covenant. So one report that is as good as possible in all
    # criteria is tried first, and it proves most of them.
    best = _best_report(reports, track_progress(nodes, "reach"))
    for criterion, node in zip(criteria, nodes, strict=True):
        undecided = Answer(
            question=Question.FULL_POINTS, subject=criterion.id, limit=criterion.points
        )
        witness = None if best is None else best.witness(node)
        if witness is not None and witness.points >= criterion.points:
            witnesses = (_limited_to(node, witness, reports),)
            yield evolve(undecided, verdict=Verdict.PROVED, witnesses=witnesses)
        else:  # this criterion needs a search of its own
            yield _reach_answer(reports, undecided, node, Band(low=criterion.points))


def _limited_to(node: Node, witness: Witness, reports: Reports) -> Witness:
    """Return *witness* with only the values that bear on *node*."""
    names = with_needed_figures(reports, node, {})
    figures = {name: witness.figures[name] for name in names if name in witness.figures}
    supposed = {name: witness.supposed[name] for name in names if name in witness.supposed}
    return evolve(witness, figures=FrozenDict(figures), supposed=FrozenDict(supposed))


def _best_report(reports: Reports, nodes: Iterable[Node]) -> Replay | None:
    """Return a report in which each of *nodes* is at its best, unless it shares figures with a later one."""
    if reports.aggregates:  # the points depend on the other units too
        return None
    figures: dict[str, Fraction] = {}
    for node in nodes:
        greatest = reports.extremes.of(reports.with_registered_values(node), UP)
        figures |= with_needed_figures(reports, node, greatest.figures)
    return replay(reports, figures)


def class_answers(
    policy: Policy, complete: Reports, with_special_rows: Reports | None = None
) -> Iterator[Answer]:
    """Yield for each class whether its points can be earned: by a plain report, or else by one with special rows."""
    for rule in policy.classes:
        answer = _class_answer(complete, rule, policy)
        if answer.verdict is not Verdict.PROVED and with_special_rows is not None:
            answer = _class_answer(with_special_rows, rule, policy)
        yield answer


def _class_answer(reports: Reports, rule: ClassRule, policy: Policy) -> Answer:
    # The awards say whether classes go by the rounded total or by the exact one.
    node = reports.formula.total if policy.rounded else reports.formula.overall.points
    undecided = Answer(question=Question.CLASS, subject=rule.id)
    return _reach_answer(reports, undecided, node, rule.points)


def _reach_answer(reports: Reports, undecided: Answer, node: Node, band: Band) -> Answer:
    """Return the answer *undecided* as proved if a witness has points in *band*, or as refuted if no report can."""
    formula = reports.with_registered_values(node)
    figures = figures_within(formula, band, reports.extremes)
    if figures is IMPOSSIBLE:
        # The most that can be earned is told only if it is the reason; points may also jump over a band.
        bound = reports.extremes.of(formula, UP).bound
        is_too_low = bound is not None and band.low is not None and bound <= band.low
        return evolve(undecided, verdict=Verdict.REFUTED, bound=bound if is_too_low else None)
    if isinstance(figures, NoFigures):  # the solver gave up
        return undecided

    # The figures are a proof only if the real engine agrees. A class needs a whole report, a criterion only its own.
    if undecided.question is Question.CLASS:
        values = with_all_figures(reports, figures)
    else:
        values = with_needed_figures(reports, node, figures)
    for witness in witnesses_of(reports, node, values):
        if band.holds(witness.points):
            return evolve(undecided, verdict=Verdict.PROVED, witnesses=(witness,))
    return undecided
