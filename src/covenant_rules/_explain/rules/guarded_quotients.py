"""Use what the tests of a rule prove about its quotients, before these become shares that hide their operands.

After `if due == 0` has returned, `done >= due` is a band of `done / due`, and below it a cap of 1 never binds.
"""

from __future__ import annotations

from fractions import Fraction

from attrs import define, field

from covenant_rules._engine.formula import tree
from covenant_rules._engine.formula.facts import Facts
from covenant_rules._engine.formula.tree import (
    ZERO,
    Apply,
    Constant,
    Node,
    Op,
    Symbol,
    arrange,
    rewrite,
)
from covenant_rules._explain.rules.choices import is_choice
from covenant_rules._explain.rules.clauses import GUARDED
from covenant_rules._explain.rules.conditions import HUNDRED
from covenant_rules._explain.rules.folding import EXTREMES, product_of
from covenant_rules._explain.rules.tidying import COMPARISONS


def with_guards_used(formula: Node) -> Node:
    """Return a formula of equal value, with tests on its shares, and no limits or zero divisors that never occur."""
    quotients = _quotients_in(formula)
    # A bare proportion has no guard, and its limits become its bands: "100 % or more: 10 points".
    if not quotients or _is_bare_proportion(formula):
        return formula
    walk = _Walk(quotients)
    formula = walk.visit(formula, Facts())

    def marked(node: Node) -> Node:
        if isinstance(node, Apply) and node.op is Op.RATIO and walk.is_guarded.get(node.args[1]):
            return Apply(Op.RATIO, node.args, GUARDED)
        return node

    return rewrite(formula, marked)


def _is_bare_proportion(formula: Node) -> bool:
    """Say whether *formula* only multiplies, divides and limits its figures."""
    operators = {node.op for node in arrange([formula]) if isinstance(node, Apply)}
    return operators <= {Op.MULTIPLY, Op.DIVIDE, Op.RATIO, *EXTREMES}


def _quotients_in(formula: Node) -> list[Apply]:
    return [
        node
        for node in arrange([formula])
        if isinstance(node, Apply)
        and node.op in (Op.DIVIDE, Op.RATIO)
        and not isinstance(node.args[1], Constant)
    ]


@define
class _Walk:
    """Rebuilds a formula from the top, and notes of each divisor whether it *is_guarded* wherever it divides."""

    quotients: list[Apply]
    is_guarded: dict[Node, bool] = field(factory=dict)

    def visit(self, node: Node, facts: Facts) -> Node:
        if not isinstance(node, Apply):
            return node
        if (amount := _under_idle_limit(node, facts)) is not None:
            return self.visit(amount, facts)
        if node.op in COMPARISONS and (test := self._as_test_of_share(node, facts)):
            return test
        args = tuple(map(self.visit, node.args, _facts_of_arguments(node, facts)))
        if node.op is Op.RATIO:
            is_guarded_so_far = self.is_guarded.get(args[1], True)
            self.is_guarded[args[1]] = is_guarded_so_far and self._is_above_zero(
                node.args[1], facts
            )
        return Apply(node.op, args, node.data)

    def _is_above_zero(self, divisor: Node, facts: Facts) -> bool:
        """Say whether *divisor* is positive, perhaps because it exceeds a share that is not negative."""
        return _is_positive(divisor, facts) or any(
            _is_positive(tree.subtract(divisor, share), facts)
            and facts.proves_at_least(share, ZERO)
            for share in self.quotients
            if share.args[1] != divisor
        )

    def _as_test_of_share(self, test: Apply, facts: Facts) -> Node | None:
        """Return `done >= due` as `done / due >= 1`, or as `(done - due) / due >= 0` if the rule has that share."""
        for share in self.quotients:
            dividend, whole = share.args[:2]
            scaled = product_of(dividend)
            if whole not in test.args or scaled.rate not in (1, HUNDRED.value):
                continue
            is_whole_first = test.args[0] == whole
            part = test.args[1] if is_whole_first else test.args[0]
            if not isinstance(part, Symbol) or not _is_positive(whole, facts):
                continue
            falls = scaled.core == tree.subtract(whole, part)
            if falls or scaled.core in (part, tree.subtract(part, whole)):
                at_par = Constant(scaled.rate if scaled.core == part else Fraction(0))
                is_share_first = is_whole_first == falls
                return Apply(test.op, (share, at_par) if is_share_first else (at_par, share))
        return None


def _facts_of_arguments(node: Apply, facts: Facts) -> list[Facts]:
    """Return what is known where each argument counts: in `a or b`, b counts only where a fails."""
    if node.op is Op.WHEN:
        sides = (facts.given(node.args[0], holds=holds) for holds in (True, False))
        return [facts, *(side or facts for side in sides)]
    by_argument = []
    for arg in node.args:
        by_argument.append(facts)
        if node.op in (Op.ALL, Op.ANY):
            facts = facts.given(arg, holds=node.op is Op.ALL) or facts
    return by_argument


def _is_positive(node: Node, facts: Facts) -> bool:
    return facts.given(Apply(Op.MORE, (node, ZERO)), holds=False) is None


def _under_idle_limit(node: Apply, facts: Facts) -> Node | None:
    """Return the amount under a floor or a cap that it never passes; else None."""
    match node:
        case Apply(op, (amount, Constant() as end) | (Constant() as end, amount)) if op in EXTREMES:
            if _quotients_in(amount) and _is_within(amount, op, end, facts):
                return amount
    return None


def _is_within(amount: Node, op: Op, end: Node, facts: Facts) -> bool:
    if is_choice(amount):
        sides = zip(amount.args[1:], _facts_of_arguments(amount, facts)[1:], strict=True)
        return all(_is_within(side, op, end, side_facts) for side, side_facts in sides)
    if op is Op.MINIMUM:
        return facts.proves_at_least(end, amount)
    return facts.proves_at_least(amount, end)
