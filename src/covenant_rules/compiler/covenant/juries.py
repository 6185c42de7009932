"""The mark of a jury: one formula that leaves out the jurors who are absent or judge their own unit."""

from __future__ import annotations

from collections.abc import Container, Iterator, Sequence
from fractions import Fraction

from covenant_rules.compiled.covenant import Source
from covenant_rules.compiled.switches import Role, switch_symbol
from covenant_rules.formula import tree
from covenant_rules.formula.interval import hull
from covenant_rules.formula.quantity import Quantity
from covenant_rules.formula.tree import ONE, ZERO, Node, Op, Symbol
from covenant_rules.formula.words import Summary
from covenant_rules.text.language import word

VERDICTS = ("mean", "median", "mean_without_extremes", "least", "greatest")
FEWEST_TO_TRIM = 3


def jury_source(verdict: str, marks: Sequence[Source], jurors: Container[str]) -> Source:
    """Return the *verdict* over those *marks* that have a say; all of them have both limits."""
    limits = hull(mark.quantity.range for mark in marks)
    low = tree.constant(limits.low or Fraction(0))
    high = tree.constant(limits.high or Fraction(0))
    nodes = [mark.node for mark in marks]
    present: list[Node] = [
        switch_symbol(Role.PRESENT, node.name)
        if isinstance(node, Symbol) and node.name in jurors
        else ONE
        for node in nodes
    ]

    def marks_or(neutral: Node) -> list[Node]:
        return [tree.when(on, node, neutral) for on, node in zip(present, nodes, strict=True)]

    decimals = None
    if verdict in ("least", "greatest"):
        value = (
            tree.minimum(*marks_or(high)) if verdict == "least" else tree.maximum(*marks_or(low))
        )
        if len({mark.quantity.decimals for mark in marks}) == 1:
            decimals = marks[0].quantity.decimals
    elif verdict == "mean":
        value = _mean(nodes, present)
    else:
        count = tree.add(*present)
        kept = [_is_kept(verdict, place, count) for place in range(len(nodes))]
        value = _mean(_sorted(marks_or(high)), kept)  # the absent go to the end
    # The limits never bite; they keep the range of the formula provable.
    value = tree.minimum(tree.maximum(value, low), high)
    like = marks[0].quantity
    quantity = Quantity(like.unit, limits.low, limits.high, decimals=decimals, names=like.names)
    value = tree.when(tree.any_of(*present), value, low)
    name = word(f"standings.jury_{verdict}")
    return Source(tree.apply(Op.LABEL, value, data=Summary(vi=name.vi, en=name.en)), quantity)


def _mean(values: Sequence[Node], counted: Sequence[Node]) -> Node:
    terms = [tree.when(on, value, ZERO) for on, value in zip(counted, values, strict=True)]
    return tree.apply(Op.DIVIDE, tree.add(*terms), tree.maximum(tree.add(*counted), ONE))


def _is_kept(verdict: str, place: int, count: Node) -> Node:
    """Return the condition that the mark at *place*, from 0, counts among *count* sorted marks."""

    def between(least: int, most: int) -> Node:
        return tree.all_of(
            tree.at_least(count, tree.constant(least)), tree.at_least(tree.constant(most), count)
        )

    if verdict == "median":
        return between(2 * place, 2 * place + 2)
    is_inner = tree.at_least(count, tree.constant(place + 2)) if place else ZERO
    return tree.any_of(is_inner, between(place + 1, FEWEST_TO_TRIM - 1))


def _sorted(values: Sequence[Node]) -> list[Node]:
    """Return formulas for *values* in rising order; each of them rises with every value."""
    ordered = list(values)
    for left, right in _comparisons(len(ordered)):
        pair = (ordered[left], ordered[right])
        ordered[left] = tree.minimum(*pair)
        ordered[right] = tree.maximum(*pair)
    return ordered


def _comparisons(size: int) -> Iterator[tuple[int, int]]:
    """Yield the pairs of a bitonic sorting network, which stays shallow for large juries."""
    for level in range(1, (size - 1).bit_length() + 1):
        for mask in (2**level - 1, *(2**bit for bit in reversed(range(level - 1)))):
            for left in range(size):
                if left < left ^ mask < size:
                    yield left, left ^ mask
