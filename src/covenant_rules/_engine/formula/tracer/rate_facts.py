"""The second proof of a rule, which takes a computed rate for one number.

`Facts` multiplies a divisor out. From `lower < done / due < upper` it learns of `lower × due` and `upper × due`,
and cannot tell that `lower < upper`. Here `1 / due` is a variable instead, so that the rate stays one term.

It rules out more paths than `Facts`, and so gives other formulas. Records hold their fingerprints, so it is only for
rules that do not load otherwise.
"""

from __future__ import annotations

from attrs import define, evolve, field

from covenant_rules._engine.formula.facts import Facts, Quotient, limit_inequalities
from covenant_rules._engine.formula.tree import ONE, ZERO, Apply, Node, Op, arrange, symbols


@define(eq=False)
class RateFacts(Facts):
    """The conditions that hold on a path, with the *divisors* in them left as they stand.

    Attributes:
        multiplied_out: the same conditions for the first proof, since each proves what the other cannot.
    """

    divisors: frozenset[Node] = frozenset()
    multiplied_out: Facts = field(factory=Facts)

    def given(self, condition: Node, *, holds: bool) -> Facts | None:
        """Return the facts once *condition* is known to hold or to fail; None where either proof rules that out."""
        multiplied_out = self.multiplied_out.given(condition, holds=holds)
        if multiplied_out is None:
            return None
        in_condition = [_divisor_of(node) for node in arrange([condition])]
        divisors = self.divisors | {divisor for divisor in in_condition if divisor is not None}
        facts = evolve(self, divisors=divisors, multiplied_out=multiplied_out)
        return Facts.given(facts, condition, holds=holds)

    def proves_at_least(self, greater: Node, smaller: Node) -> bool:
        """Say whether either proof shows that *greater* is no less than *smaller*."""
        if self.multiplied_out.proves_at_least(greater, smaller):
            return True
        return super().proves_at_least(greater, smaller)

    def _arithmetic(self, node: Node) -> Quotient | None:
        """Return a division by one of the *divisors* as its part times the variable `1 / whole`.

        Its range is added to the facts. None means that *node* itself has to be a variable.
        """
        if not isinstance(node, Apply) or _divisor_of(node) not in self.divisors:
            return super()._arithmetic(node)
        part, whole, *if_zero = node.args
        # A `RATIO` states its value for a whole of zero. The product is 0 there, so it can stand for no other.
        if if_zero and if_zero != [ZERO]:
            return None
        reciprocal = self._variable(Apply(Op.RATIO, (ONE, whole, ZERO)))
        rate = self._quotient(part).times(reciprocal)
        # The product has lost what interval arithmetic knows of the division, so that is added as facts.
        self.inequalities += limit_inequalities(rate, self._range_by_intervals(node))
        return rate


def _divisor_of(node: Node) -> Node | None:
    """Return what *node* divides by, unless that is a plain number."""
    if isinstance(node, Apply) and node.op in (Op.DIVIDE, Op.RATIO) and symbols(node.args[1]):
        return node.args[1]
    return None
