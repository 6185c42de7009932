"""A formula as a weighted sum of terms, so that independent terms can be examined apart."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from fractions import Fraction

from covenant_rules.formula import tree
from covenant_rules.formula.tree import Apply, Constant, Node, Op

ONE = Fraction(1)
# Their value never falls when an argument rises.
RISING_OPERATORS = frozenset({Op.MINIMUM, Op.MAXIMUM, Op.ROUND, Op.ROOT})


def terms_of(root: Node) -> dict[Node, Fraction]:
    """Return the factor of each term of *root*; no term is a constant, a sum or a multiple."""
    factors: dict[Node, Fraction] = {}
    waiting = [(root, ONE)]
    while waiting:
        node, factor = waiting.pop()
        inner = _summands(node)
        if inner is None:
            factors[node] = factors.get(node, 0) + factor
        else:
            waiting += [(summand, factor * weight) for summand, weight in reversed(inner)]
    return {term: factor for term, factor in factors.items() if factor}


def _summands(node: Node) -> list[tuple[Node, Fraction]] | None:
    """Return what *node* adds up, each with its factor, or None if it is no sum."""
    match node:
        case Constant():
            return []
        case Apply(Op.ADD | Op.LABEL, args):
            return [(arg, ONE) for arg in args]
        case Apply(Op.SUBTRACT, (left, right)):
            return [(left, ONE), (right, -ONE)]
        case Apply(Op.MULTIPLY, (Constant(factor), other) | (other, Constant(factor))):
            return [(other, factor)]
        case Apply(Op.DIVIDE | Op.RATIO, (part, Constant(whole), *_)) if whole:
            return [(part, 1 / whole)]
    return None


def sum_of(factors: Mapping[Node, Fraction], terms: Iterable[Node]) -> Node:
    """Return the sum of some *terms*, each times its factor."""
    return tree.add(*(tree.multiply(tree.constant(factors[term]), term) for term in terms))


def replaced(roots: Iterable[Node], values: Mapping[str, Node]) -> dict[Node, Node]:
    """Return what each node under *roots* becomes with other formulas for some symbols; constants are folded."""
    nodes = tree.arrange(roots)
    done: dict[Node, Node] = {
        node: values.get(node.name, node) for node in nodes if isinstance(node, tree.Symbol)
    }
    tree.put_in([node for node in nodes if not isinstance(node, tree.Symbol)], {}, done)
    return done
