"""In which periods a criterion or a line adds to its own points for the year.

It adds nothing while the content or criterion around it is exempt or has stated points. Where that holds all year, it
shows what its figures would have earned. `stated` holds the ids that have stated points, as `ID` or `ID@PERIOD`.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from covenant_rules._engine.compiled.covenant import Content, Criterion
from covenant_rules._engine.compiled.switches import Role, has_points, id_at_period, switch_symbol
from covenant_rules._engine.formula import tree
from covenant_rules._engine.formula.tree import ONE, ZERO, Node


def counts_inside(
    nodes: Sequence[Content | Criterion], stated: frozenset[str], periods: Mapping[str | None, Node]
) -> list[Node]:
    """Return for each period the condition that none of *nodes* is exempt or has stated points.

    Where that holds in no period, all conditions are true, so that accounts show what the figures would have earned.

    *periods* holds the condition under which each period counts at all.
    """
    if any(node.id in stated for node in nodes):  # stated for the whole year
        return [ONE] * len(periods)
    conditions = [
        tree.all_of(*(_is_scored_from_figures(node, stated, period) for node in nodes))
        for period in periods
    ]
    holds_in_some_period = tree.any_of(*map(tree.all_of, conditions, periods.values()))
    return [tree.when(holds_in_some_period, condition, ONE) for condition in conditions]


def _is_scored_from_figures(
    node: Content | Criterion, stated: frozenset[str], period: str | None
) -> Node:
    """Return the condition that *node* has neither stated points nor an exemption in *period*."""
    applies: Node = ONE
    if node.not_applicable is not None:  # the covenant allows an exemption from it
        applies = switch_symbol(Role.APPLIES, id_at_period(node.id, period))
    return tree.when(has_points(stated, node.id, period), ZERO, applies)
