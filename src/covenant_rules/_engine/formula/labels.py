"""The label that marks a computed figure inside the formulas that use it."""

from __future__ import annotations

from collections.abc import Iterable

from attrs import frozen

from covenant_rules._common.language import Text
from covenant_rules._engine.formula.quantity import Quantity
from covenant_rules._engine.formula.tree import Apply, Node, arrange


@frozen(kw_only=True)
class FigureLabel(Text):
    """The title of a figure that a rule computes, with its id and the values that it takes."""

    id: str
    quantity: Quantity


def figure_label_of(node: Node) -> FigureLabel | None:
    """Return the label of *node*, if it is a figure that a rule computes."""
    if isinstance(node, Apply) and isinstance(node.data, FigureLabel):
        return node.data
    return None


def nodes_of_computed_figures(roots: Iterable[Node]) -> set[Node]:
    """Return the computed figures under *roots*, and all nodes that they are made of."""
    return set(arrange(node for node in arrange(roots) if figure_label_of(node)))
