"""The mark of a jury: one formula that leaves out the jurors who are absent or judge their own unit.

Who is present is known only when a unit is scored. So each juror has a variable that is 1 or 0, and even the sorting
of the marks is a formula of minima and maxima.
"""

from __future__ import annotations

from collections.abc import Container, Iterator, Sequence
from fractions import Fraction

from covenant_rules._common.language import word
from covenant_rules._engine.compiled.covenant import Source, as_operand
from covenant_rules._engine.compiled.switches import Role, switch_symbol
from covenant_rules._engine.formula import tree
from covenant_rules._engine.formula.interval import hull
from covenant_rules._engine.formula.quantity import Quantity
from covenant_rules._engine.formula.tree import ONE, ZERO, Node, Op, Symbol
from covenant_rules._engine.formula.words import Summary

JURY_METHODS = ("mean", "median", "mean_without_extremes", "least", "greatest")
FEWEST_TO_TRIM = 3


def jury_source(method: str, marks: Sequence[Source], jurors: Container[str]) -> Source:
    """Return the formula for the mean, median or other *method* over the *marks* of those who are present.

    All marks have both limits. One that is no juror's always counts.
    With nobody present, the result is the lower limit.
    """
    limits = hull(mark.quantity.range for mark in marks)
    low = tree.constant(limits.low or Fraction(0))
    high = tree.constant(limits.high or Fraction(0))
    nodes = [as_operand(mark) for mark in marks]
    present = [_presence(node, jurors) for node in nodes]

    def with_absent_as(stand_in: Node) -> list[Node]:
        pairs = zip(present, nodes, strict=True)
        return [tree.when(is_present, node, stand_in) for is_present, node in pairs]

    # An absent juror gets a mark that cannot be chosen over another: the highest for `least`, and so on.
    if method == "least":
        value = tree.minimum(*with_absent_as(high))
    elif method == "greatest":
        value = tree.maximum(*with_absent_as(low))
    elif method == "mean":
        value = _mean(nodes, present)
    else:  # the median, or the mean without extremes
        count = tree.add(*present)
        kept = [_is_kept(method, place, count) for place in range(len(nodes))]
        value = _mean(_sorted(with_absent_as(high)), kept)  # the absent go to the end
    # These limits change no value; they keep the range of the formula provable.
    value = tree.minimum(tree.maximum(value, low), high)
    value = tree.when(tree.any_of(*present), value, low)

    first = marks[0].quantity
    decimals = _decimals_of_result(method, marks)
    quantity = Quantity(first.unit, limits.low, limits.high, decimals=decimals, names=first.names)
    name = word(f"standings.jury_{method}")
    return Source(tree.apply(Op.LABEL, value, data=Summary(vi=name.vi, en=name.en)), quantity)


def _presence(mark: Node, jurors: Container[str]) -> Node:
    """Return the condition under which *mark* counts: a juror's while the juror is present, and any other always."""
    if isinstance(mark, Symbol) and mark.name in jurors:
        return switch_symbol(Role.PRESENT, mark.name)
    return ONE


def _decimals_of_result(method: str, marks: Sequence[Source]) -> int | None:
    """Return the decimals of the marks if *method* picks one of them; else None, since a mean may have any."""
    picks_one_mark = method in ("least", "greatest")
    have_same_decimals = len({mark.quantity.decimals for mark in marks}) == 1
    return marks[0].quantity.decimals if picks_one_mark and have_same_decimals else None


def _mean(values: Sequence[Node], counted: Sequence[Node]) -> Node:
    """Return the mean of the *values* whose condition in *counted* holds; 0 if there are none."""
    terms = [tree.when(on, value, ZERO) for on, value in zip(counted, values, strict=True)]
    return tree.apply(Op.DIVIDE, tree.add(*terms), tree.maximum(tree.add(*counted), ONE))


def _is_kept(method: str, place: int, count: Node) -> Node:
    """Return the condition that the mark at *place*, from 0, goes into the mean of *count* sorted marks.

    The median keeps the middle one or two: place 1 among 2, 3 or 4 marks. The mean without extremes keeps all but
    the first and the last, or all where there are too few to trim.
    """

    def count_between(least: int, most: int) -> Node:
        return tree.all_of(
            tree.at_least(count, tree.constant(least)), tree.at_least(tree.constant(most), count)
        )

    if method == "median":
        return count_between(2 * place, 2 * place + 2)
    # An inner mark is not the first, and has another after it. ZERO is the condition that never holds.
    is_inner = tree.at_least(count, tree.constant(place + 2)) if place else ZERO
    is_in_untrimmed_jury = count_between(place + 1, FEWEST_TO_TRIM - 1)
    return tree.any_of(is_inner, is_in_untrimmed_jury)


def _sorted(values: Sequence[Node]) -> list[Node]:
    """Return formulas for the least of *values*, the second least, and so on.

    A sorting network needs only minima and maxima, so proofs can see that a higher mark never lowers a result.
    """
    ordered = list(values)
    for left, right in _sorting_network(len(ordered)):
        pair = (ordered[left], ordered[right])
        ordered[left] = tree.minimum(*pair)
        ordered[right] = tree.maximum(*pair)
    return ordered


def _sorting_network(size: int) -> Iterator[tuple[int, int]]:
    """Yield the pairs of positions that a bitonic sorting network compares; it stays shallow for large juries.

    Each level merges sorted blocks into blocks of twice the size. A mask gives each position its partner by XOR:
    first its mirror image in the block, then partners at halving distances.

    >>> list(_sorting_network(4))
    [(0, 1), (2, 3), (0, 3), (1, 2), (0, 1), (2, 3)]
    """
    for level in range(1, (size - 1).bit_length() + 1):
        for mask in (2**level - 1, *(2**bit for bit in reversed(range(level - 1)))):
            for left in range(size):
                if left < left ^ mask < size:
                    yield left, left ^ mask
