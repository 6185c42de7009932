"""Figures inside a computed figure, such as the rates in a mean: what each counts as, and the limits that follow."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from fractions import Fraction

from attrs import evolve, frozen

from covenant_rules._engine.compiled.covenant import Making, Source, as_operand
from covenant_rules._engine.formula import tree
from covenant_rules._engine.formula.interval import Interval, hull
from covenant_rules._engine.formula.quantity import Quantity
from covenant_rules._engine.formula.ranges import range_of
from covenant_rules._engine.formula.tree import Node, Symbol

_WEIGHTED = ("sum", "mean")
_BETWEEN_OPERANDS = ("median", "mean_without_extremes", "least", "greatest")


@frozen
class Combination:
    """The formula of a computed figure, and the same formula *without the caps* inside it, if it has any."""

    node: Node
    without_caps: Node | None

    @classmethod
    def of(cls, operands: Sequence[Source], combine: Callable[..., Node]) -> Combination:
        """Return what *combine* makes of the formulas of *operands*."""
        counted = [as_operand(operand) for operand in operands]
        uncapped = [without_inner_caps(operand).node for operand in operands]
        return cls(combine(*counted), None if uncapped == counted else combine(*uncapped))

    @property
    def limits(self) -> Interval:
        """The limits of the figure, which no cap inside it narrows.

        A signed covenant may set a target of 110 for a mean of rates that are capped at 100, and must still load.
        """
        if self.without_caps is None:
            return range_of(self.node)
        return hull([range_of(self.node), range_of(self.without_caps)])

    def as_source(self, quantity: Quantity, making: Making) -> Source:
        """Return the figure with the values that it may take."""
        return Source(self.node, quantity, making=making, without_caps=self.without_caps)


def without_inner_caps(source: Source) -> Source:
    """Return *source* as it would be if none of its operands were capped."""
    if source.without_caps is None:
        return source
    return evolve(source, node=source.without_caps)


def weighted_sum(weights: Sequence[Fraction], *terms: Node) -> Node:
    """Return the formula that adds up *terms*, each multiplied by its weight."""
    pairs = zip(weights, terms, strict=True)
    return tree.add(*(tree.multiply(tree.constant(weight), term) for weight, term in pairs))


def within_declared_limits(source: Source) -> Source:
    """Return a mean, a sum or the like with the limits that follow from those which its operands declare.

    By their counts alone, the mean of two rates might reach 90,000 %. If both say `high: 100`, it gets that limit.
    """
    making = source.making
    if making is None or making.kind not in (*_WEIGHTED, *_BETWEEN_OPERANDS):
        return source
    quantities = [within_declared_limits(part).quantity for part in making.parts]
    stand_ins = [Symbol(str(number), quantity) for number, quantity in enumerate(quantities)]
    if making.kind in _WEIGHTED:
        limits = range_of(weighted_sum(making.numbers, *stand_ins))
    elif making.kind == "least":
        limits = range_of(tree.minimum(*stand_ins))
    elif making.kind == "greatest":
        limits = range_of(tree.maximum(*stand_ins))
    else:
        limits = hull(quantity.range for quantity in quantities)
    return evolve(source, quantity=source.quantity.within(limits.low, limits.high))
