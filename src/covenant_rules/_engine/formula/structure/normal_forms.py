"""Writes formulas in one way, so that equal parts look alike however they were written.

In a *normal form* the only choice is `when`, and the only comparisons are `x >= 0` and `x == 0`.
A sum has each term once, in a fixed order: both `(a + 1) + (b + a)` and `b + 2 × a + 1` become `1 + 2 × a + b`.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from fractions import Fraction
from functools import partial, reduce

from attrs import define, field

from covenant_rules._common.diagnostics import CovenantError
from covenant_rules._engine.formula import tree
from covenant_rules._engine.formula.tree import ONE, ZERO, Apply, Constant, Node, Op

Factor = Fraction | int


@define
class NormalForms:
    """Builds the normal forms of one proof, whose many cases share most of their nodes.

    Attributes:
        built: how many nodes it has worked on.
    """

    built: int = 0
    _positions: dict[Node, int] = field(factory=lambda: {ONE: 0})  # the order of terms
    _replacements: dict[tuple[Node, Node, Node], Node] = field(factory=dict)
    _first_comparisons: dict[Node, Node | None] = field(factory=dict)

    def normal(self, node: Node) -> Node:
        """Return the normal form of *node*, whose arguments have theirs already."""
        if not isinstance(node, Apply):
            return node
        match node.op, node.args:
            case Op.LABEL, (value,):
                return value
            case Op.AT_LEAST | Op.EQUAL, (left, right):
                return tree.apply(node.op, self._difference(left, right), ZERO)
            case Op.MORE, (left, right):
                return self._when(self.normal(Apply(Op.AT_LEAST, (right, left))), ZERO, ONE)
            case Op.NOT, (test,):
                return self._when(test, ZERO, ONE)
            case Op.ALL | Op.ANY, tests:
                return self._all_or_any(node.op, tests)
            case Op.WHEN, (test, then, otherwise):
                return self._when(test, then, otherwise)
            case Op.MINIMUM | Op.MAXIMUM, values:
                return reduce(partial(self._extreme, node.op), sorted(values, key=self._position))
            case Op.RATIO, (part, whole, if_zero):
                quotient = self._arithmetic(Apply(Op.DIVIDE, (part, whole)))
                return self._when(whole, quotient, if_zero)
        return self._arithmetic(node)

    def replaced(self, node: Node, old: Node, new: Node) -> Node:
        """Return the normal form *node* with a number in place of a figure or a comparison."""
        if node == old:
            return new
        if not isinstance(node, Apply):
            return node
        key = (node, old, new)
        result = self._replacements.get(key)
        if result is None:
            self.built += 1
            args = tuple(self.replaced(arg, old, new) for arg in node.args)
            result = node if args == node.args else self.normal(Apply(node.op, args, node.data))
            self._replacements[key] = result
        return result

    def first_comparison(self, node: Node) -> Node | None:
        """Return the comparison that computing *node* would make first, if any."""
        if not isinstance(node, Apply):
            return None
        if node not in self._first_comparisons:
            inner: Iterator[Node] = filter(None, map(self.first_comparison, node.args))
            self._first_comparisons[node] = next(inner, node if _is_comparison(node) else None)
        return self._first_comparisons[node]

    def _when(self, test: Node, then: Node, otherwise: Node) -> Node:
        match test:
            case Apply(Op.WHEN, (inner, tree.ZERO, tree.ONE)):  # `not inner`
                return tree.when(inner, otherwise, then)
        if isinstance(test, Constant) or _is_comparison(test):
            return tree.when(test, then, otherwise)
        # Any other number is true unless it is zero.
        return tree.when(Apply(Op.EQUAL, (test, ZERO)), otherwise, then)

    def _all_or_any(self, op: Op, tests: Sequence[Node]) -> Node:
        rest: Node = ONE if op is Op.ALL else ZERO
        for test in reversed(tests):
            rest = self._when(test, rest, ZERO) if op is Op.ALL else self._when(test, ONE, rest)
        return rest

    def _extreme(self, op: Op, first: Node, second: Node) -> Node:
        is_first_greater = tree.at_least(self._difference(first, second), ZERO)
        if op is Op.MAXIMUM:
            return tree.when(is_first_greater, first, second)
        return tree.when(is_first_greater, second, first)

    def _arithmetic(self, node: Apply) -> Node:
        match node.op, node.args:
            case Op.ADD, terms:
                return self._sum((1, term) for term in terms)
            case Op.SUBTRACT, (left, right):
                return self._difference(left, right)
            case Op.MULTIPLY, (Constant(factor), term) | (term, Constant(factor)):
                return self._sum([(factor, term)])
            case Op.DIVIDE, (term, Constant(divisor)) if divisor:
                return self._sum([(1 / divisor, term)])
        awaits_table = isinstance(node.data, str)  # a look-up that has only the name of its table
        if not awaits_table:
            # A side that is not taken may divide by zero.
            with suppress(ZeroDivisionError, CovenantError):
                return tree.apply(node.op, *node.args, data=node.data)
        return node

    def _difference(self, left: Node, right: Node) -> Node:
        return left if right == ZERO else self._sum([(1, left), (-1, right)])

    def _sum(self, multiples: Iterable[tuple[Factor, Node]]) -> Node:
        """Return the normal form of a sum: `(2, a), (-1, a + b)` gives `a + -1 × b`."""
        factors: dict[Node, Factor] = {}
        for times, node in multiples:
            for factor, term in map(_factor_and_term, _terms_of(node)):
                factors[term] = factors.get(term, 0) + times * factor
        terms = [
            term if factors[term] == 1 else tree.multiply(tree.constant(factors[term]), term)
            for term in sorted(factors, key=self._position)
            if factors[term]
        ]
        if len(terms) > 1:
            return Apply(Op.ADD, tuple(terms))
        return terms[0] if terms else ZERO

    def _position(self, node: Node) -> int:
        return self._positions.setdefault(node, len(self._positions))


def _is_comparison(node: Node) -> bool:
    return isinstance(node, Apply) and node.op in (Op.AT_LEAST, Op.EQUAL)


def _terms_of(node: Node) -> Sequence[Node]:
    return node.args if isinstance(node, Apply) and node.op is Op.ADD else [node]


def _factor_and_term(node: Node) -> tuple[Factor, Node]:
    match node:
        case Constant(value):
            return value, ONE
        case Apply(Op.MULTIPLY, (Constant(factor), term)):
            return factor, term
    return 1, node
