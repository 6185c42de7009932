"""Figures for information, such as awards conferred: forms ask for them and papers add them up, but they earn nothing.

One is written as the `indicator` of a criterion with 0 points and no `with`. Its only line has the rule `core.full`,
which gives those 0 points and reads nothing, so scoring never waits. The figure is that line's source all the same,
since forms and papers go by sources.
"""

from __future__ import annotations

from collections.abc import Sequence

from covenant_rules._engine.compiled.covenant import FULL_RULE, Content, Criterion, Item, Line
from covenant_rules._engine.model.caps import NO_LIMITS


def is_for_information(node: Content | Criterion | Item) -> bool:
    """Say whether *node* holds figures for information, and nothing else."""
    if isinstance(node, Content | Criterion):
        children = node.criteria if isinstance(node, Content) else node.items
        if node.points or node.limits != NO_LIMITS or not children:  # a floor would give points
            return False
        return all(map(is_for_information, children))
    return isinstance(node, Line) and node.rule.id == FULL_RULE and bool(node.sources)


def scored_among[Node: Content | Criterion](nodes: Sequence[Node]) -> Sequence[Node]:
    """Return the siblings that make up their parent's points, so that a figure for information lowers no mean.

    Where there are only such figures, they are returned, and make up 0 points.
    """
    return [node for node in nodes if not is_for_information(node)] or nodes
