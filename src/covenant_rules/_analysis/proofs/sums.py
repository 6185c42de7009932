"""A formula as a weighted sum of terms, so that independent terms can be examined apart."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from fractions import Fraction

from covenant_rules._engine.formula import tree
from covenant_rules._engine.formula.tree import Apply, Constant, Node, Op, Symbol

ONE = Fraction(1)
# Their value never falls when an argument rises.
RISING_OPERATORS = frozenset({Op.MINIMUM, Op.MAXIMUM, Op.ROUND, Op.ROOT})


def terms_of(root: Node) -> dict[Node, Fraction]:
    """Return the factor of each term of *root*: `{a: 2, min(b, 5): -1}` for `2 * a - min(b, 5) + 10`.

    No term is a constant, a sum or a multiple.
    """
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
        case Constant():  # it adds nothing that varies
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
    rewritten: dict[Node, Node] = {}
    for node in tree.arrange(roots):  # arguments come before their operator
        if isinstance(node, Apply):
            rewritten[node] = _simplified(node, [rewritten[arg] for arg in node.args])
        elif isinstance(node, Symbol):
            rewritten[node] = values.get(node.name, node)
        else:
            rewritten[node] = node
    return rewritten


def _simplified(node: Apply, args: Sequence[Node]) -> Node:
    """Return the operator of *node* applied to *args*, simplified where they are constants: `x * 1` is `x`."""
    match node.op, args:
        case Op.ADD, _:
            return tree.add(*args)
        case Op.MULTIPLY, (left, right):
            return tree.multiply(left, right)
        case Op.SUBTRACT, (left, right):
            return tree.subtract(left, right)
        case Op.WHEN, (Apply(Op.AT_LEAST, compared), *branches) if compared == tuple(branches):
            return tree.maximum(*branches)  # `a if a >= b else b`, as for the best of two criteria
        case Op.WHEN, _:
            return tree.when(*args)
        case Op.ALL | Op.ANY, _:
            # One true constant decides an "any", and one false constant an "all". Other constants change nothing.
            deciding = node.op is Op.ANY
            if any(isinstance(arg, Constant) and bool(arg.value) == deciding for arg in args):
                return tree.constant(int(deciding))
            args = [arg for arg in args if not isinstance(arg, Constant)]
            if len(args) == 1 and isinstance(args[0], Apply) and args[0].op in tree.CONDITIONS:
                return args[0]
    return tree.apply(node.op, *args, data=node.data)
