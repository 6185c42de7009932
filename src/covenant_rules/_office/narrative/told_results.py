"""Which of a unit's figures the papers tell as its results, and add up.

*Entered* points, stated by the unit or agreed by a meeting, replace a judgement, but not what was measured.
A commune that reported a revenue of 9,645 has that revenue, whatever points it is given.
"""

from __future__ import annotations

from attrs import evolve

from covenant_rules._common.diagnostics import SpecError
from covenant_rules._engine.compiled.covenant import Content, Criterion
from covenant_rules._engine.compiled.switches import id_at_period
from covenant_rules._engine.formula.quantity import Unit
from covenant_rules._engine.scoring.evidence import UnitEvidence
from covenant_rules._engine.scoring.participation import has_row_for
from covenant_rules._engine.scoring.possible_points import points_by_figures
from covenant_rules._explain.account.outcomes import Outcome, outcomes_of
from covenant_rules._explain.rules.line_clauses import GRADED


def told_part(
    content: Content, criterion: Criterion, evidence: UnitEvidence, period: str | None
) -> Criterion | None:
    """Return a criterion with only the lines whose results are told for a *period*, or None if none is."""
    participation = evidence.participation
    if participation.is_scored_from_evidence(criterion, period):
        return criterion
    is_exempt = any(
        has_row_for(participation.exempt, node.id, period) for node in (content, criterion)
    )
    if is_exempt or has_row_for(participation.stated, content.id, period):
        return None
    # What is left is a criterion with entered points of its own.
    outcomes = outcomes_of(criterion, evidence, period)
    measured = [outcome for outcome in outcomes if not _is_judged(outcome)]
    is_unreported = all(outcome.result is None for outcome in measured)
    if is_unreported or _is_refused(criterion, evidence, period):
        return None
    overruled = {outcome.line.id for outcome in outcomes} - {
        outcome.line.id for outcome in measured
    }
    lines = tuple(line for line in criterion.lines if line.id not in overruled)
    return evolve(criterion, items=lines)


def _is_judged(outcome: Outcome) -> bool:
    """Say whether a result is a mark, a level, or an answer of yes or no."""
    unit = outcome.indicator.quantity.unit
    return outcome.line.rule.id == GRADED or unit in (Unit.LEVEL, Unit.YES_NO)


def _is_refused(criterion: Criterion, evidence: UnitEvidence, period: str | None) -> bool:
    """Say whether 0 was entered for figures that may earn points, which is how a meeting refuses them."""
    entered = evidence.report.stated
    key = id_at_period(criterion.id, period)
    if entered.get(key, entered.get(criterion.id)) != 0:
        return False
    try:
        most = points_by_figures(evidence, key).high
    except SpecError:  # a figure lies between two bands, so it earns nothing by itself
        return False
    return most is None or most > 0
