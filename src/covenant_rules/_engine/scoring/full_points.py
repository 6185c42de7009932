"""The points of a unit that is exempt under `not_applicable: full`.

They are rounded wherever earned points are, so an exempt unit neither passes nor trails one that meets every
standard: three criteria of 100/3 that are rounded to two decimals give both 99.99.
"""

from __future__ import annotations

from collections.abc import Sequence

from covenant_rules._common.semantics import undone
from covenant_rules._engine.compiled.covenant import Content, Criterion, Effect, Group, Item
from covenant_rules._engine.compiled.unscored import scored_among
from covenant_rules._engine.formula import tree
from covenant_rules._engine.formula.tree import ONE, Node, Op
from covenant_rules._engine.model.caps import Parts
from covenant_rules._engine.model.terms import Combine, Rounding, Stage
from covenant_rules._engine.scoring.combining import Child, combine_lines, combined


def full_points(node: Content | Criterion, rounding: Rounding) -> Node:
    """Return the formula for the standard points of a content or criterion, rounded as earned points would be."""
    standard = tree.amount(node.points)
    # A covenant rounds at one level: its lines, its criteria, its contents, or only its total.
    own_level = Stage.CONTENT if isinstance(node, Content) else Stage.CRITERION
    is_rounded_higher_up = rounding.at not in (Stage.LINE, Stage.CRITERION, own_level)
    # Old records never rounded these points.
    if is_rounded_higher_up or undone("exempt-points-are-rounded"):
        return standard
    if rounding.at is own_level:
        return _rounded(standard, rounding)
    # The criteria or lines inside it are rounded. They need not make up its standard: a cap may cut them, and a slot
    # may have none yet.
    children_make_up_standard = tree.apply(Op.EQUAL, _of_children(node, rounding=None), standard)
    return tree.when(
        children_make_up_standard, _of_children(node, rounding), _rounded(standard, rounding)
    )


def _rounded(points: Node, rounding: Rounding) -> Node:
    return tree.rounded(points, rounding.decimals, rounding.mode)


def _of_children(node: Content | Criterion, rounding: Rounding | None) -> Node:
    """Return the combined standard points of the criteria or scoring lines of *node*; exact without *rounding*."""
    if isinstance(node, Criterion):
        scoring_lines = [item for item in node.items if item.effect is Effect.AWARD]
        return _of_lines(scoring_lines, node.combine, rounding)
    children = []
    for criterion in scored_among(node.criteria):
        points = full_points(criterion, rounding) if rounding else tree.amount(criterion.points)
        children.append(
            Child(
                criterion.id, Parts(points), criterion.points, criterion.weight, not_applicable=None
            )
        )
    return combined(children, node).points


def _of_lines(items: Sequence[Item], combine: Combine, rounding: Rounding | None) -> Node:
    """Return the points of scoring lines that are all in force, and each earn their standard."""
    values = []
    for item in items:
        if isinstance(item, Group):
            of_members = _of_lines(item.members, item.combine, rounding)
            values.append(tree.at_most(of_members, item.at_most))
        else:
            points = tree.at_most(tree.amount(item.points), item.at_most)
            values.append(_rounded(points, rounding) if rounding else points)
    return combine_lines(values, items, combine, in_force=lambda _line: ONE)
