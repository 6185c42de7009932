"""Recognise arithmetic that an office calls by a name, such as "the mean of A and B", and so treats as a figure."""

from __future__ import annotations

from collections.abc import Iterator

from attrs import frozen

from covenant_rules._engine.formula.decimals import decimals_of
from covenant_rules._engine.formula.quantity import UNITS_IN_WORDS, Quantity, Unit
from covenant_rules._engine.formula.ranges import range_of
from covenant_rules._engine.formula.tree import Apply, Constant, Node, Op, Symbol
from covenant_rules._explain.rules.conditions import is_day, is_tally, quantity_of


@frozen
class Compound:
    """A figure that is made of *operands* in one unit; its *kind* is a key of the catalogue."""

    kind: str
    operands: tuple[Node, ...]


def compound_of(node: Node) -> Compound | None:
    """Return *node* as a total, a difference, a mean, or the lowest or highest of some figures; else None."""
    match node:
        case Apply(Op.SUBTRACT, (Symbol(), Symbol()) as dates) if all(map(is_day, dates)):
            return Compound("days_between", dates)
        case Apply(Op.SUBTRACT, operands):
            kind = "difference_of"
        case Apply(Op.ADD):
            kind, operands = "total_of", tuple(added_in(node))
        case Apply(Op.DIVIDE, (total, Constant(count))) if count == len(list(added_in(total))):
            kind, operands = "mean", tuple(added_in(total))
        case Apply(Op.MINIMUM, operands):
            kind = "lowest_of"
        case Apply(Op.MAXIMUM, operands):
            kind = "highest_of"
        case _:
            return None
    units = {arg.quantity.unit if isinstance(arg, Symbol) else None for arg in operands}
    if len(units) > 1 or not units.isdisjoint({None, *UNITS_IN_WORDS}):
        return None
    return Compound(kind, operands)


def added_in(node: Node) -> Iterator[Node]:
    """Yield a, b and c of `(a + b) + c`, and any other *node* itself."""
    if isinstance(node, Apply) and node.op is Op.ADD:
        for arg in node.args:
            yield from added_in(arg)
    else:
        yield node


def has_name(node: Node) -> bool:
    """Say whether words can call *node* by a name, and need no formula for it."""
    return isinstance(node, Symbol) or is_tally(node) or compound_of(node) is not None


def figure_quantity(figure: Node) -> Quantity:
    """Return the quantity of *figure*; that of a compound has the limits and decimals that its operands leave it."""
    compound = compound_of(figure)
    if compound is None:
        return quantity_of(figure)
    unit: Unit = quantity_of(compound.operands[0] if compound.kind == "mean" else figure).unit
    limits = range_of(figure)
    return Quantity(unit, limits.low, limits.high, decimals_of(figure))
