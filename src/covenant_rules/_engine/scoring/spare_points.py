"""*Spare* points: what the parts of a sum offer beyond its stated points, where a ceiling cuts off what is too much.

With 25 + 15 points in a content of 30 under a ceiling of 30, a unit that lacks 10 of them can still earn all 30.
The results are formulas, since a scenario may vary standard points and ceilings.
"""

from __future__ import annotations

from fractions import Fraction

from covenant_rules._common.semantics import undone
from covenant_rules._engine.compiled.covenant import Content, Covenant
from covenant_rules._engine.compiled.posts import surplus_of
from covenant_rules._engine.formula import tree
from covenant_rules._engine.formula.tree import ZERO, Node
from covenant_rules._engine.model.terms import Combine


def spare_of_criteria(content: Content) -> Node:
    """Return the spare points of *content*, for its fullest post."""
    if content.limits.ceiling is None:  # as in most contents, which so need no sum
        return ZERO
    of_all_posts = tree.add(*(tree.amount(criterion.points) for criterion in content.criteria))
    offered = tree.subtract(of_all_posts, tree.amount(surplus_of(content)))
    return spare_points(content, offered, content.points)


def spare_points(parent: Content | Covenant, offered: Node, stated: Fraction | None) -> Node:
    """Return how many of the *offered* points of a content or the total are spare, beside those that are *stated*."""
    ceiling = parent.limits.ceiling
    if ceiling is None or not stated or parent.combine is not Combine.SUM:
        return ZERO
    if undone(
        "each-gets-their-due"
    ):  # old records measured what remains against all that is offered
        return ZERO
    beyond = tree.maximum(tree.subtract(offered, tree.amount(stated)), ZERO)
    return tree.when(tree.at_least(tree.amount(ceiling), offered), ZERO, beyond)
