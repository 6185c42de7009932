"""A formula as a list of nodes that a record can hold, and back.

An operator names its arguments by their positions in the list: `x + 2` is the symbol `x`, the constant 2, and the
addition of the nodes 0 and 1.

What a record holds is untrusted: a few nodes that use each other twice can stand for a tree or a number of any size.
"""

from __future__ import annotations

from collections.abc import Hashable, Sequence
from fractions import Fraction

from attrs import frozen

from covenant_rules._common.language import Text
from covenant_rules._engine.formula.quantity import ANY, Quantity
from covenant_rules._engine.formula.rounding import RoundingMode
from covenant_rules._engine.formula.table import Table
from covenant_rules._engine.formula.tree import Apply, Constant, Node, Op, Symbol, arrange

MAX_PRECISION = 100  # decimals, and the degree of a root
MAX_DEPTH = 100
MAX_TREE_SIZE = 10_000  # nodes, each counted as often as it is used
MAX_DIGITS = 4_000  # of any value on the way
INPUT_DIGITS = 40  # of a figure, a setting or the points of a table

_ARITHMETIC = {Op.ADD, Op.SUBTRACT, Op.MULTIPLY, Op.DIVIDE, Op.RATIO, Op.STEPS}
_ARITY = {
    **dict.fromkeys((Op.NOT, Op.ROUND, Op.ROOT, Op.LOGARITHM, Op.LABEL), 1),
    **dict.fromkeys((Op.SUBTRACT, Op.DIVIDE, Op.AT_LEAST, Op.MORE, Op.EQUAL), 2),
    **dict.fromkeys((Op.RATIO, Op.WHEN, Op.STEPS), 3),
}


@frozen
class StoredNode:
    """A constant (*value*), a symbol (*name*), or an operator on earlier nodes (*op*, *args*, and what it needs)."""

    op: Op | None = None
    args: tuple[int, ...] = ()
    value: Fraction | None = None
    name: str = ""
    quantity: Quantity = ANY
    decimals: int = 0
    degree: int = 1
    mode: RoundingMode = RoundingMode.HALF_UP
    table: Table | None = None
    label: Text | None = None


def store_formula(formula: Node) -> tuple[StoredNode, ...]:
    """Return the nodes of *formula*, arguments first; the last one is its result."""
    indexes = {node: index for index, node in enumerate(arrange([formula]))}
    stored = []
    for node in indexes:
        match node:
            case Constant():
                stored.append(StoredNode(value=node.value))
            case Symbol():
                stored.append(StoredNode(name=node.name, quantity=node.quantity))
            case _:
                args = tuple(indexes[arg] for arg in node.args)
                stored.append(_store_operator(node.op, args, node.data))
    return tuple(stored)


def _store_operator(op: Op, args: tuple[int, ...], data: object) -> StoredNode:
    """Return an operator's node, with the *data* that it has beside its arguments in named fields."""
    match data:
        case (int(decimals), RoundingMode() as mode):  # of a rounding
            return StoredNode(op, args, decimals=decimals, mode=mode)
        case (int(degree), int(decimals)):  # of a root
            return StoredNode(op, args, degree=degree, decimals=decimals)
        case int():  # of a logarithm
            return StoredNode(op, args, decimals=data)
        case Table():
            return StoredNode(op, args, table=data)
        case Text():
            return StoredNode(op, args, label=data)
        case str():  # a table or a label that is given by a name
            return StoredNode(op, args, name=data)
    return StoredNode(op, args)


def restore_formula(stored: Sequence[StoredNode]) -> Node:
    """Return the formula that *stored* spells.

    Raises:
        ValueError: the nodes are no formula, or one beyond the limits.
    """
    _check_limits(stored)
    nodes: list[Node] = []
    for node in stored:
        if node.op is not None:
            args = tuple(nodes[index] for index in node.args)
            nodes.append(Apply(node.op, args, _operator_data(node)))
        elif node.value is not None:
            nodes.append(Constant(node.value))
        else:
            nodes.append(Symbol(node.name, node.quantity))
    return nodes[-1]


def _operator_data(node: StoredNode) -> Hashable:
    """Return what an operator has beside its arguments, as the formula's tree holds it."""
    match node.op:
        case Op.ROUND:
            return (node.decimals, node.mode)
        case Op.ROOT:
            return (node.degree, node.decimals)
        case Op.LOGARITHM:
            return node.decimals
        case Op.TABLE:
            return node.table or node.name
        case Op.LABEL:
            return node.label or node.name
    return None


def _check_limits(stored: Sequence[StoredNode]) -> None:
    """Raise a `ValueError` unless the nodes are a well-formed formula that is cheap enough to compute."""
    if not stored:
        raise ValueError("no nodes")
    # For each node: the depth and the size of the tree that it stands for, and the digits that its value may have.
    depths: list[int] = []
    sizes: list[int] = []
    digits: list[int] = []
    for position, node in enumerate(stored):
        if any(index >= position for index in node.args):
            raise ValueError("an argument is no earlier node")
        if node.op in _ARITY and len(node.args) != _ARITY[node.op]:
            raise ValueError("wrong number of arguments")
        if node.decimals > MAX_PRECISION or not 1 <= node.degree <= MAX_PRECISION:
            raise ValueError("precision beyond the limit")
        depths.append(1 + max((depths[index] for index in node.args), default=0))
        sizes.append(1 + sum(sizes[index] for index in node.args))
        digits.append(_estimate_digits(node, [digits[index] for index in node.args]))
        if depths[-1] > MAX_DEPTH or sizes[-1] > MAX_TREE_SIZE or digits[-1] > MAX_DIGITS:
            raise ValueError("formula beyond the limits")


def _estimate_digits(node: StoredNode, argument_digits: list[int]) -> int:
    """Return roughly how many digits the value of a node may have, as a fraction."""
    if node.op is None and node.value is not None:  # a constant
        return len(str(node.value))
    if node.op in _ARITHMETIC:  # even a sum of fractions multiplies their denominators
        return sum(argument_digits)
    return max([INPUT_DIGITS, *argument_digits]) + node.decimals * node.degree
