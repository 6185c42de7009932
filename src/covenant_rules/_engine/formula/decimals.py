"""Works out how many decimals the value of a formula can have, from those of its constants and symbols."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from covenant_rules._common.language import decimal_places
from covenant_rules._engine.formula.table import Table
from covenant_rules._engine.formula.tree import Apply, Constant, Node, Op, Symbol, arrange

_WHOLE = (Op.AT_LEAST, Op.MORE, Op.EQUAL, Op.ALL, Op.ANY, Op.NOT, Op.STEPS)
_AS_FINE_AS_ARGUMENTS = (Op.ADD, Op.SUBTRACT, Op.MINIMUM, Op.MAXIMUM, Op.LABEL)


def decimals_of(root: Node) -> int | None:
    """Return the most decimals that *root* can have, or None where no number of them is proved.

    >>> from covenant_rules._engine.formula.quantity import Quantity
    >>> rate = Symbol("rate", Quantity("percent", decimals=1))
    >>> decimals_of(Apply(Op.MULTIPLY, (rate, rate))), decimals_of(Apply(Op.DIVIDE, (rate, rate)))
    (2, None)
    """
    decimals: dict[Node, int | None] = {}
    for node in arrange([root]):
        if isinstance(node, Constant):
            decimals[node] = decimal_places(node.value)
        elif isinstance(node, Symbol):
            decimals[node] = node.quantity.decimals
        else:
            decimals[node] = _of_operator(node, [decimals[arg] for arg in node.args])
    return decimals[root]


def _of_operator(node: Apply, arguments: Sequence[int | None]) -> int | None:
    """Return the most decimals of an operator's result from those of its *arguments*; None stands for no limit."""
    if node.op in _WHOLE:
        return 0
    if node.op in _AS_FINE_AS_ARGUMENTS:
        return _finest(arguments)
    if node.op is Op.WHEN:
        return _finest(arguments[1:])  # the two branches, without the condition
    if node.op is Op.MULTIPLY and None not in arguments:
        # The decimals of factors add up: 0.1 × 0.01 has three.
        return sum(filter(None, arguments))
    return _of_data(node)


def _of_data(node: Apply) -> int | None:
    """Return the decimals that a rounding or a table fixes, whatever its arguments are."""
    if node.op is Op.ROUND and isinstance(node.data, tuple):
        return max(int(node.data[0]), 0)
    if isinstance(node.data, Table):
        values = [row.points for row in node.data.rows]
        if node.data.otherwise is not None:
            values.append(node.data.otherwise)
        return _finest(map(decimal_places, values))
    return None


def _finest(decimals: Iterable[int | None]) -> int | None:
    finest = 0
    for places in decimals:
        if places is None:
            return None
        finest = max(finest, places)
    return finest
