"""Bring the many ways of writing one thing to the form that an outline recognises. No value changes."""

from __future__ import annotations

from collections.abc import Iterator
from fractions import Fraction

from attrs import evolve, frozen

from covenant_rules._engine.formula import tree
from covenant_rules._engine.formula.quantity import Unit
from covenant_rules._engine.formula.tree import (
    CONDITIONS,
    ONE,
    ZERO,
    Apply,
    Constant,
    Node,
    Op,
    Symbol,
    arrange,
    rewrite,
    symbols,
)
from covenant_rules._explain.rules.branches import folded
from covenant_rules._explain.rules.choices import best_as_chain, outcomes, replaced
from covenant_rules._explain.rules.clauses import GUARDED
from covenant_rules._explain.rules.compound_figures import added_in, has_name
from covenant_rules._explain.rules.conditions import (
    HUNDRED,
    TALLY,
    Side,
    compared,
    condition_of,
    negated,
)
from covenant_rules._explain.rules.folding import EXTREMES, is_short, product_of, split_sum
from covenant_rules._explain.rules.premises import is_at_least

COMPARISONS = (Op.AT_LEAST, Op.MORE, Op.EQUAL)


def with_plain_quotients(formula: Node) -> Node:
    """Return *formula* with its quotients in the form `part / whole`, in which `shares.py` finds them."""
    formula = rewrite(rewrite(formula, _with_cap_outside), _with_guard_inside)
    wholes = {
        node.args[1]
        for node in arrange([formula])
        if isinstance(node, Apply)
        and node.op in (Op.DIVIDE, Op.RATIO)
        and product_of(node.args[0]).rate in (1, HUNDRED.value)
    }

    def with_factor_outside(node: Node) -> Node:
        """Return `10 * done / due` as `10 * (done / due)`, if the rule has another share of that whole."""
        match node:
            case Apply(Op.DIVIDE | Op.RATIO, (dividend, Symbol() as whole, *if_zero)):
                part = product_of(dividend)
                is_points = part.rate > 0 and part.rate != HUNDRED.value
                if is_points and whole in wholes and if_zero in ([], [ZERO]):
                    return part.around(Apply(node.op, (part.core, *node.args[1:]), node.data))
        return node

    return rewrite(formula, with_factor_outside)


def _with_cap_outside(node: Node) -> Node:
    """Return `10 * min(done, due) / due` as `10 * min(done / due, 1)`."""
    match node:
        case Apply(Op.DIVIDE | Op.RATIO, (dividend, Symbol() as whole, *if_zero)):
            product = product_of(dividend)
        case _:
            return node
    match product.core:
        case Apply(Op.MINIMUM, (a, b)) if whole in (a, b) and product.rate > 0:
            at_zero = [tree.apply(Op.DIVIDE, value, Constant(product.rate)) for value in if_zero]
            if is_at_least(whole, ZERO) and all(is_at_least(ONE, value) for value in at_zero):
                share = Apply(node.op, (b if a == whole else a, whole, *at_zero), node.data)
                return product.around(tree.minimum(share, ONE))
    return node


def _with_guard_inside(node: Node) -> Node:
    """Return the share `done / due if due else 1` as one ratio, which counts as 1 for a whole of 0."""
    match node:
        case Apply(Op.WHEN, (test, Constant(at_zero), share)):
            guard = condition_of(test)
        case Apply(Op.WHEN, (test, share, Constant(at_zero))):
            guard = negated(condition_of(test))
        case _:
            return node
    product = product_of(share)
    match product.core:
        case Apply(Op.RATIO, (part, whole, _), data) if data == GUARDED:
            is_share = product.rate * product_of(part).rate in (1, HUNDRED.value)
            is_for_zero = negated(guard) == negated(compared(whole, Side.EQUAL, ZERO))
            if is_share and is_for_zero and product.rate > 0 and has_name(product_of(part).core):
                return product.around(tree.ratio(part, whole, Constant(at_zero / product.rate)))
    return node


def with_plain_tests(formula: Node) -> Node:
    """Return *formula* with tests on figures where it has tests on arithmetic, and with its tallies marked."""
    formula = rewrite(rewrite(formula, best_as_chain), _solved)
    for total in dict.fromkeys(total for total, _ in compared_with_numbers(formula)):
        tests = [test for addend in added_in(total) if (test := _counted_test(addend))]
        if len(tests) == len(list(added_in(total))) > 1:
            formula = replaced(formula, total, Apply(Op.ADD, tuple(tests), TALLY))
    # What is compared with other numbers too keeps its test against 0, as one of its bands.
    banded = {node for node, number in compared_with_numbers(formula) if number}
    return rewrite(formula, lambda node: folded(_without_zero(node, banded)))


def compared_with_numbers(formula: Node) -> Iterator[tuple[Node, Fraction]]:
    """Yield each node that *formula* compares with a number, and that number."""
    for node in arrange([formula]):
        match node:
            case Apply(op, (other, Constant(number)) | (Constant(number), other)):
                if op in COMPARISONS:
                    yield other, number


def _counted_test(addend: Node) -> Node | None:
    """Return the test for which *addend* is 1, if it is 0 otherwise."""
    match addend:
        case Apply(op) if op in CONDITIONS:
            return addend
        case Symbol() if addend.quantity.unit is Unit.YES_NO and addend.quantity.grain == 1:
            return addend
        case Apply(Op.WHEN, (test, Constant(1), Constant(0))):
            return _counted_test(test)
        case Apply(Op.WHEN, (test, Constant(0), Constant(1))):
            return Apply(Op.NOT, (test,))
    return None


def _solved(test: Node) -> Node:
    """Return a comparison with a number in terms of its figure: `(rate - 100) * 0.2 > 3` is `rate > 115`."""
    match test:
        case Apply(op, (side, Constant(number))) if op in COMPARISONS:
            return _Comparison(op, number, is_number_first=False).of(side)
        case Apply(op, (Constant(number), side)) if op in COMPARISONS:
            return _Comparison(op, number, is_number_first=True).of(side)
    return test


@frozen
class _Comparison:
    """A comparison with a number, which lacks its other side."""

    op: Op
    number: Fraction
    is_number_first: bool

    def of(self, side: Node) -> Node:
        """Return the test of *side*, as near to its figure as it can be brought."""
        product = product_of(side)
        if not has_name(side) and product.rate > 0 and is_short(self.number / product.rate):
            unscaled = evolve(self, number=self.number / product.rate)
            if test := unscaled.of_core(product.core):
                return test
        number = Constant(self.number)
        return tree.apply(self.op, *((number, side) if self.is_number_first else (side, number)))

    def of_core(self, core: Node) -> Node | None:
        """Return the test of the core of a product, or None if that is no nearer to a figure."""
        match core:
            case Apply(Op.SUBTRACT, (figure, Constant(start))) if has_name(figure):
                return evolve(self, number=start + self.number).of(figure)
            case Apply(Op.SUBTRACT, (Constant(start), figure)) if has_name(figure):
                return _Comparison(self.op, start - self.number, not self.is_number_first).of(
                    figure
                )
            # `(5 if won else 0) > 0` asks whether it was won.
            case Apply(Op.WHEN, (test, Constant() as points, rest)) if not symbols(*outcomes(rest)):
                if self.of(points) == ONE:
                    return folded(tree.any_of(test, self.of(rest)))
                return folded(tree.all_of(Apply(Op.NOT, (test,)), self.of(rest)))
            case Apply(op, (amount, Constant() as end) | (Constant() as end, amount)):
                if op in EXTREMES:
                    return self._of_limited(amount, end, is_cap=op is Op.MINIMUM)
        return self.of(core) if has_name(core) else None

    def _of_limited(self, amount: Node, end: Constant, *, is_cap: bool) -> Node:
        if self.op is not Op.EQUAL:  # `min(share, 100) >= 90` asks that of both
            join = tree.all_of if is_cap != self.is_number_first else tree.any_of
            return folded(join(self.of(amount), self.of(end)))
        if end.value == self.number:  # `min(share, 100) == 100` is `share >= 100`
            return _Comparison(Op.AT_LEAST, self.number, is_number_first=not is_cap).of(amount)
        is_reached = (self.number < end.value) == is_cap
        return self.of(amount) if is_reached else ZERO


def _without_zero(test: Node, banded: set[Node]) -> Node:
    """Return `due - done > 0` as `due > done`, and `0.5 * late + missed > 0` as `late > 0 or missed > 0`."""
    match test:
        case Apply(op, (total, Constant(0)) | (Constant(0), total)) if op in COMPARISONS:
            is_zero_first = test.args[0] == ZERO
        case _:
            return test
    if total in banded:
        return test
    match total:
        case Apply(Op.SUBTRACT, (Symbol() as a, Symbol() as b)):
            return Apply(op, (b, a) if is_zero_first else (a, b))
    fixed, addends = split_sum(total)
    only_adds = all(addend.rate > 0 and is_at_least(addend.core, ZERO) for addend in addends)
    if fixed or len(addends) <= 1 or not only_adds:
        return test
    any_adds = tree.any_of(*(_is_positive(addend.core) for addend in addends))
    if op is Op.MORE:
        return ZERO if is_zero_first else any_adds
    return tree.apply(Op.NOT, any_adds) if op is Op.EQUAL or is_zero_first else ONE


def _is_positive(amount: Node) -> Node:
    match amount:
        case Apply(Op.WHEN, (test, Constant(points), Constant(0))) if points > 0:
            return test
        case Apply(Op.WHEN, (test, Constant(0), Constant(points))) if points > 0:
            return Apply(Op.NOT, (test,))
    return _without_zero(_solved(tree.apply(Op.MORE, amount, ZERO)), banded=set())
