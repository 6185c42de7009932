"""The points of a unit that is exempt under `not_applicable: full`.

They are rounded wherever earned points are, so an exempt unit neither passes nor trails one that meets every
standard: three criteria of 100/3 that are rounded to two decimals give both 99.99.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence

from covenant_rules.compiled.covenant import Content, Criterion, Effect, Group, Item
from covenant_rules.formula import tree
from covenant_rules.formula.tree import ONE, Node, Op
from covenant_rules.model.caps import Parts
from covenant_rules.model.terms import Combine, Rounding, Stage
from covenant_rules.scoring.parts import Child, combine_lines, combined
from covenant_rules.text.semantics import undone


def full_points(node: Content | Criterion, rounding: Rounding) -> Node:
    """Return the formula for the standard points of a content or criterion, rounded as earned points would be.

    An exempt unit gets these under `not_applicable: full`. They must equal what a perfect unit earns, which for three
    rounded criteria of 100/3 is 99.99 and not 100.
    """
    standard = tree.amount(node.points)
    level = Stage.CONTENT if isinstance(node, Content) else Stage.CRITERION
    is_rounded_here_or_below = rounding.at in (Stage.LINE, Stage.CRITERION, level)
    # Old records never rounded these points.
    if not is_rounded_here_or_below or undone("exempt-points-are-rounded"):
        return standard

    def rounded(points: Node) -> Node:
        return tree.rounded(points, rounding.decimals, rounding.mode)

    if rounding.at is level:
        return rounded(standard)
    # The covenant rounds its criteria or lines, so combine their standards, both exact and rounded.
    if isinstance(node, Content):
        of_exact_parts = _of_criteria(node, lambda criterion: tree.amount(criterion.points))
        of_rounded_parts = _of_criteria(node, lambda criterion: full_points(criterion, rounding))
    else:
        scoring_lines = [item for item in node.items if item.effect is Effect.AWARD]
        of_exact_parts = _of_lines(scoring_lines, node.combine, lambda points: points)
        of_rounded_parts = _of_lines(scoring_lines, node.combine, rounded)
    # The parts need not make up the standard: a cap may cut them, and a slot may have none yet.
    parts_make_up_standard = tree.apply(Op.EQUAL, of_exact_parts, standard)
    return tree.when(parts_make_up_standard, of_rounded_parts, rounded(standard))


def _of_criteria(content: Content, points_of: Callable[[Criterion], Node]) -> Node:
    """Return the points of a content whose criteria all apply."""
    children = [
        Child(Parts(points_of(criterion)), criterion.points, criterion.weight, treatment=None)
        for criterion in content.criteria
    ]
    return combined(children, content.combine).points


def _of_lines(items: Sequence[Item], combine: Combine, rounded: Callable[[Node], Node]) -> Node:
    """Return the points of scoring lines that are all in force, and each earn their standard."""
    values = []
    for item in items:
        if isinstance(item, Group):
            value = _of_lines(item.members, item.combine, rounded)
            values.append(tree.at_most(value, item.at_most))
        else:
            values.append(rounded(tree.at_most(tree.amount(item.points), item.at_most)))
    return combine_lines(values, items, combine, lambda _: ONE)
