"""The questions whether the full points of each criterion, and the points of each class, can be earned."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from fractions import Fraction

from attrs import evolve

from covenant_rules.analysis.proofs.bands import figures_within
from covenant_rules.analysis.proofs.extremes import UP
from covenant_rules.analysis.proofs.replay import Replay, replay, witnesses_of
from covenant_rules.analysis.proofs.reports import Reports
from covenant_rules.analysis.proofs.results import Answer, Question, Verdict
from covenant_rules.analysis.proofs.solver import IMPOSSIBLE, NoFigures
from covenant_rules.analysis.proofs.tidying import completed
from covenant_rules.formula.table import Band
from covenant_rules.formula.tree import Node
from covenant_rules.model.policy import Policy
from covenant_rules.text.frozen import FrozenDict
from covenant_rules.text.progress import track_progress


def criterion_answers(reports: Reports) -> Iterator[Answer]:
    """Yield for each criterion with standard points whether they can be earned."""
    participation = reports.party.evidence.participation
    # A criterion is the same in every period, so the first in which it applies stands for all.
    periods = {
        criterion.id: period
        for period in reversed(participation.counting)
        for criterion in participation.applying[period]
    }
    criteria = [one for one in reports.party.covenant.criteria if one.points and one.id in periods]
    nodes = [reports.formula.periods[periods[one.id]].nodes[one.id].points for one in criteria]
    # Reading a report takes as long as the covenant is large, and one report answers for most criteria.
    best = _best_report(reports, track_progress(nodes, "reach"))
    for criterion, node in zip(criteria, nodes, strict=True):
        asked = Answer(question=Question.FULL_POINTS, subject=criterion.id, limit=criterion.points)
        witness = None if best is None else best.witness(node)
        if witness is not None and witness.points >= criterion.points:
            bearing = completed(reports, node, {})
            figures = {name: witness.figures[name] for name in bearing if name in witness.figures}
            supposed = {
                name: witness.supposed[name] for name in bearing if name in witness.supposed
            }
            witness = evolve(witness, figures=FrozenDict(figures), supposed=FrozenDict(supposed))
            yield evolve(asked, verdict=Verdict.PROVED, witnesses=(witness,))
        else:
            yield _reaches(reports, asked, node, Band(low=criterion.points))


def _best_report(reports: Reports, nodes: Iterable[Node]) -> Replay | None:
    """Return a report in which each of *nodes* is at its best, unless it shares figures with a later one."""
    if reports.aggregates:
        return None
    figures: dict[str, Fraction] = {}
    for node in nodes:
        figures |= completed(reports, node, reports.extremes.of(reports.fixed(node), UP).figures)
    return replay(reports, figures)


def class_answers(spaces: Sequence[Reports], policy: Policy) -> Iterator[Answer]:
    """Yield for each class whether its points can be earned, in the first of *spaces* or in a wider one."""
    for rule in policy.classes:
        for reports in spaces:
            node = reports.formula.total if policy.rounded else reports.formula.overall.points
            asked = Answer(question=Question.CLASS, subject=rule.id)
            answer = _reaches(reports, asked, node, rule.points)
            if answer.verdict is Verdict.PROVED:
                break
        yield answer


def _reaches(reports: Reports, asked: Answer, node: Node, band: Band) -> Answer:
    fixed = reports.fixed(node)
    figures = figures_within(fixed, band, reports.extremes)
    if figures is IMPOSSIBLE:
        bound = reports.extremes.of(fixed, UP).bound
        is_too_low = bound is not None and band.low is not None and bound <= band.low
        return evolve(asked, verdict=Verdict.REFUTED, bound=bound if is_too_low else None)
    if isinstance(figures, NoFigures):
        return asked
    scope = None if asked.question is Question.CLASS else node
    for witness in witnesses_of(reports, node, completed(reports, scope, figures)):
        if band.holds(witness.points):
            return evolve(asked, verdict=Verdict.PROVED, witnesses=(witness,))
    return asked
