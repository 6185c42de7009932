"""In which periods a criterion or a line adds to its own points for the year.

It adds nothing while the node around it is exempt or has stated points. Where that holds all year, it shows what
its evidence would have given.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from covenant_rules.compiled.covenant import Content, Criterion
from covenant_rules.compiled.switches import Role, id_at_period, switch_symbol
from covenant_rules.formula import tree
from covenant_rules.formula.tree import ONE, ZERO, Node
from covenant_rules.scoring.participation import is_marked


def counts_inside(
    nodes: Sequence[Content | Criterion], stated: frozenset[str], periods: Mapping[str | None, Node]
) -> list[Node]:
    """Return for each period the condition that none of *nodes* is exempt or has stated points.

    Where that holds in no period, all conditions are true, so that accounts show what the figures would have earned.

    *periods* holds the condition under which each period counts at all.
    """
    if any(node.id in stated for node in nodes):
        return [ONE] * len(periods)
    derived = [
        tree.all_of(*(_is_derived(node, stated, period) for node in nodes)) for period in periods
    ]
    ever = tree.any_of(*map(tree.all_of, derived, periods.values()))
    return [tree.when(ever, condition, ONE) for condition in derived]


def _is_derived(node: Content | Criterion, stated: frozenset[str], period: str | None) -> Node:
    if is_marked(stated, node.id, period):
        return ZERO
    return (
        ONE
        if node.not_applicable is None
        else switch_symbol(Role.APPLIES, id_at_period(node.id, period))
    )
