"""Move the choices of a formula to where words can state them as cases. No value changes."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from fractions import Fraction
from typing import TypeGuard

from covenant_rules._engine.formula import tree
from covenant_rules._engine.formula.ranges import range_of
from covenant_rules._engine.formula.tree import (
    ONE,
    Apply,
    Constant,
    Node,
    Op,
    arrange,
    rewrite,
    symbols,
)
from covenant_rules._explain.rules.branches import folded
from covenant_rules._explain.rules.clauses import SUBTOTAL
from covenant_rules._explain.rules.conditions import is_tally
from covenant_rules._explain.rules.folding import EXTREMES, limit_of, product_of, split_sum

MOST_LIFTED = 2  # independent choices in one formula, whose cases multiply


def is_choice(node: Node) -> TypeGuard[Apply]:
    """Say whether *node* is `when(test, then, otherwise)`."""
    return isinstance(node, Apply) and node.op is Op.WHEN


def outcomes(node: Node) -> list[Node]:
    """Return what a choice can give, through all its further choices; of any other *node*, itself."""
    if is_choice(node):
        return [*outcomes(node.args[1]), *outcomes(node.args[2])]
    return [node]


def with_outcomes(node: Node, change: Callable[[Node], Node]) -> Node:
    """Return a choice with *change* applied to each of its outcomes."""
    if not is_choice(node):
        return change(node)
    test, then, otherwise = node.args
    return tree.when(test, with_outcomes(then, change), with_outcomes(otherwise, change))


def replaced(formula: Node, old: Node, new: Node) -> Node:
    """Return *formula* with *new* for each *old*, and its constants folded."""
    return rewrite(rewrite(formula, lambda node: new if node == old else node), folded)


def lifted(formula: Node) -> Node | None:
    """Return `10 + when(a, x, y)` as `when(a, 10 + x, 10 + y)`; None if there is no such choice, or too many.

    Of a formula that is a choice itself, one inside its test is lifted, such as a threshold for each area.
    """
    choices = list(_outer_choices(formula.args[0] if is_choice(formula) else formula))
    if not 0 < len({symbols(choice.args[0]) for choice in choices}) <= MOST_LIFTED:
        return None
    first = choices[0]
    try:
        return with_outcomes(first, lambda outcome: replaced(formula, first, outcome))
    except ZeroDivisionError:
        return None


def _outer_choices(node: Node) -> Iterator[Apply]:
    if is_choice(node):
        yield node
    elif isinstance(node, Apply) and not is_tally(node):
        for arg in node.args:
            yield from _outer_choices(arg)


def with_guard_apart(choice: Apply) -> Apply:
    """Return `0 if due == 0 or share < 80 else …` as two cases, if the second is a band of all that follows."""
    test, then, rest = choice.args
    match test:
        case Apply(Op.ANY, (guard, band)) if symbols(band) == symbols(rest) != symbols(guard):
            return Apply(Op.WHEN, (guard, then, tree.when(band, then, rest)))
    return choice


def best_as_chain(node: Node) -> Node:
    """Return `max(5 if a else 0, 8 if b else 0)` as `8 if b else 5 if a else 0`, and any other *node* as it is."""
    if not isinstance(node, Apply) or node.op is not Op.MAXIMUM:
        return node
    ladders = [_ladder(arg) for arg in node.args]
    if not all(ladders) or sum(map(is_choice, node.args)) <= 1:
        return node
    rungs = (rung for ladder in reversed(ladders) for rung in ladder)
    lowest = max(ladder[-1][0] for ladder in ladders)
    chain: Node = Constant(lowest)
    for points, test in sorted(rungs, key=lambda rung: rung[0]):
        if points > lowest:
            chain = tree.when(test, Constant(points), chain)
    return chain


def _ladder(node: Node) -> list[tuple[Fraction, Node]]:
    """Return the points and the test of each case, if the points are fixed and fall from case to case; else []."""
    match node:
        case Constant(points):
            return [(points, ONE)]
        case Apply(Op.WHEN, (test, Constant(points), rest)):
            lower = _ladder(rest)
            if lower and lower[0][0] <= points:
                return [(points, test), *lower]
    return []


def split_off_subtotal(formula: Node) -> tuple[Node, Node] | None:
    """Return the points that *formula* first works out, and what it then does with them as `SUBTOTAL`; or None.

    `earned / 2 if late else earned` gives `earned` and `SUBTOTAL / 2 if late else SUBTOTAL`.
    """
    for subtotal in filter(_is_worth_a_step, _possible_subtotals(formula)):
        adjustment = replaced(formula, subtotal, SUBTOTAL)
        if not is_choice(adjustment):
            adjustment = lifted(adjustment) or adjustment
        others = set(symbols(*outcomes(adjustment))) - {SUBTOTAL}
        is_tested = is_choice(adjustment) and SUBTOTAL in symbols(adjustment.args[0])
        if not others or (is_tested and others.isdisjoint(symbols(subtotal))):
            return subtotal, adjustment
    return None


def _possible_subtotals(formula: Node) -> Iterator[Node]:
    product = product_of(formula)
    match product.core:
        # A factor or a limit that depends on other figures: "halved if late", "at most 5 if disciplined".
        case Apply(Op.MULTIPLY | Op.MINIMUM | Op.MAXIMUM, (a, b)) if product.rate == 1:
            for points, choice in ((a, b), (b, a)):
                is_share = range_of(points).high == 1  # it is the factor, not the points
                is_apart = set(symbols(points)).isdisjoint(symbols(choice))
                if is_choice(choice) and is_apart and not is_share:
                    yield points
        case Apply(Op.ROUND, (points,)) if product.rate == 1 and _has_parts(points):
            yield points
        case Apply(Op.WHEN, (test, then, otherwise)) if product.rate == 1:
            # Points that one side leaves as they are, and that the other side or the test uses too.
            for kept, other in ((otherwise, then), (then, otherwise)):
                used = arrange([test, other])
                yield from (points for points in _kept_in(kept) if points in used)
            # A score of several parts that is only graded.
            for node in reversed(arrange([test])):
                addends = split_sum(node)[1]
                if len(addends) > 1 and any(_is_worth_a_step(addend.core) for addend in addends):
                    yield node


def _kept_in(node: Node) -> Iterator[Node]:
    """Yield *node*, and what its choices and limits can pass on unchanged."""
    yield node
    if is_choice(node):
        yield from _kept_in(node.args[2])
        yield from _kept_in(node.args[1])
    elif limit := limit_of(node):
        yield from _kept_in(limit.amount)


def _has_parts(node: Node) -> bool:
    if limit := limit_of(node):
        return _has_parts(limit.amount)
    return any(map(is_choice, arrange([node]))) or len(split_sum(node)[1]) > 1


def _is_worth_a_step(points: Node) -> bool:
    """Say whether *points* are too long to repeat in each case, and can be worked out before any case is known."""
    operators = [node for node in arrange([points]) if isinstance(node, Apply)]
    divisors = (node.args[1] for node in operators if node.op is Op.DIVIDE)
    if any(range_of(divisor).contains(Fraction(0)) for divisor in divisors):
        return False
    return _has_parts(points) or any(node.op in EXTREMES for node in operators)
