"""What one point of a content or criterion is worth in a unit's total, where no limit takes it away."""

from __future__ import annotations

from collections.abc import Sequence
from fractions import Fraction

from covenant_rules._common.memo import once_per_value
from covenant_rules._engine.compiled.covenant import Content, Covenant
from covenant_rules._engine.compiled.dated_criteria import table_of
from covenant_rules._engine.formula import tree
from covenant_rules._engine.formula.interval import Interval, hull
from covenant_rules._engine.formula.tree import ONE, ZERO, Node
from covenant_rules._engine.model.caps import Parts
from covenant_rules._engine.scoring.combining import Child, combined
from covenant_rules._engine.scoring.compiled import compile_covenant
from covenant_rules._engine.scoring.emptied_contents import leaving_if_emptied
from covenant_rules._engine.scoring.evaluation import Formulas
from covenant_rules._engine.scoring.evidence import UnitEvidence
from covenant_rules._engine.scoring.shared_formula import shared_rows
from covenant_rules._engine.scoring.standards import TOTAL, Standards


def weight_in_total(evidence: UnitEvidence, node: str, periods: Sequence[str | None]) -> Interval:
    """Return what one more point of *node* in each of *periods* adds to the total, as a range over these periods.

    It is 1 in a plain sum, and 1/2 in a mean of two. If 20 of 100 points are exempt and rescaled in one of two
    periods, it is 1..5/4.
    """
    covenant = evidence.shared_covenant
    weights = {period.id: period.weight for period in covenant.periods}
    counted = evidence.participation.counted_periods
    in_periods = sum(weights[period] for period in periods if period)
    share = Fraction(in_periods, sum(weights[period] for period in counted if period))
    formulas = _formulas(covenant, shared_rows(covenant, evidence.participation.stated), node)
    scored = [period for period, weight in weights.items() if weight]
    by_period = dict(zip(scored, formulas.evaluate(evidence).values(), strict=True))
    return hull(by_period[period] for period in periods if period) * Interval.point(share)


@once_per_value
def _formulas(covenant: Covenant, stated: frozenset[str], node: str) -> Formulas:
    standards = compile_covenant(covenant, stated).formula.standards
    return Formulas(_weight(standards, node, period) for period in standards.periods)


def _weight(standards: Standards, node: str, period: str | None) -> Node:
    """Return the formula of a node's weight in the total of one period."""
    if node == TOTAL:
        return ONE
    formula = standards.periods[period]
    parent_id = standards.parents[node]
    table = table_of(standards.covenant, period)
    if node not in table.nodes:
        return ZERO
    content = table.nodes.get(parent_id)
    parent = content if isinstance(content, Content) else table
    # The node gets one point, and its siblings none.
    children = []
    for sibling in parent.criteria if isinstance(parent, Content) else parent.contents:
        points = ONE if sibling.id == node else ZERO
        child = Child.of(sibling, Parts(points, applies=formula.nodes[sibling.id].applies))
        if isinstance(sibling, Content):
            child = leaving_if_emptied(child, sibling, formula.nodes, standards.stated, period)
        children.append(child)
    scaling = formula.scalings.get(parent_id, ONE)
    in_parent = tree.multiply(combined(children, parent).points, scaling)
    return tree.multiply(in_parent, _weight(standards, parent_id, period))
