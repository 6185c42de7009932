"""What is known on one path through a rule: the limits of its quantities, and the conditions that led there.

Ranges alone cannot see that `a / b` is at most 1 where `a < b`. Here arithmetic becomes a `Quotient` of polynomials,
and every other node, such as a figure or a minimum, a numbered *variable*. Each fact is an inequality, which says
that a polynomial is at least zero, or above zero if strict. A claim is proved by showing that its opposite has no
solution. All answers err on the side of "may be".

The denominator of a quotient, its `bottom`, is positive, so its numerator `top` has its sign. A polynomial maps each
product of variables to its coefficient: `{(0, 1): 2, (): -5}` is 2·x₀·x₁ − 5.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from fractions import Fraction
from functools import reduce
from operator import mul

from attrs import define, evolve, field, frozen

from covenant_rules._common.diagnostics import CovenantError
from covenant_rules._engine.formula import interval
from covenant_rules._engine.formula.inequalities import (
    Inequality,
    Monomial,
    Polynomial,
    add,
    cofactor,
    connected,
    eliminate,
    multiply,
    negate,
    strongest_of,
    variables_of,
)
from covenant_rules._engine.formula.interval import Interval
from covenant_rules._engine.formula.quantity import Unit
from covenant_rules._engine.formula.ranges import EVERY, range_of, range_of_operator
from covenant_rules._engine.formula.rounding import RoundingMode
from covenant_rules._engine.formula.tree import (
    CONDITIONS,
    Apply,
    Constant,
    Node,
    Op,
    Symbol,
    arrange,
)

MAX_TERMS = 40  # a longer polynomial counts as one variable
# Each new fact is held against all values that were ruled out, so the oldest are forgotten.
MAX_EXCLUDED = 8
# Proofs look at the nearest facts only, and at fewer where many variables would make them slow.
MAX_FACTS = 60
FEW_FACTS = 10
MANY_VARIABLES = 12
_DIVISIONS = (Op.DIVIDE, Op.RATIO)
_ONE: Polynomial = {(): Fraction(1)}
_MEASURED: Monomial = (-1,)  # the variable whose limits are asked for


def is_whole(node: Node) -> bool:
    """Say whether *node* is surely a whole number.

    A count is not: a covenant may give a rule a measure with more decimals than the rule declares.
    """
    if isinstance(node, Constant):
        return node.value.denominator == 1
    if isinstance(node, Symbol):
        return node.quantity.unit in (Unit.YES_NO, Unit.LEVEL)
    if node.op is Op.ROUND and isinstance(node.data, tuple):
        decimals, _mode = node.data
        return bool(decimals == 0)
    return node.op in CONDITIONS or node.op is Op.STEPS  # 1 or 0, or a count of whole steps


@frozen(eq=False)
class Quotient:
    """A number as one polynomial over another, which is above zero."""

    top: Polynomial
    bottom: Polynomial = _ONE

    def plus(self, other: Quotient, factor: int = 1) -> Quotient:
        """Return the sum with *factor* times *other*."""
        if self.bottom == other.bottom:
            return Quotient(add(self.top, other.top, factor), self.bottom)
        top = add(multiply(self.top, other.bottom), multiply(other.top, self.bottom), factor)
        return Quotient(top, multiply(self.bottom, other.bottom))

    def minus(self, other: Quotient) -> Quotient:
        """Return the difference."""
        return self.plus(other, -1)

    def times(self, other: Quotient) -> Quotient:
        """Return the product."""
        top = multiply(self.top, other.top)
        bottom = multiply(self.bottom, other.bottom)
        is_bottom_constant = set(bottom) == {()}
        if is_bottom_constant:
            return Quotient({term: coefficient / bottom[()] for term, coefficient in top.items()})
        return Quotient(top, bottom)


def _number(value: Fraction) -> Quotient:
    return Quotient({(): value} if value else {})


@define(eq=False)
class Facts:
    """The conditions that hold on a path; `given` adds one, and leaves these as they are.

    Attributes:
        variables: the number of each node that is no arithmetic; all paths of a rule share it.
        whole: the variables that are whole numbers, shared likewise.
        not_zero: polynomials of unknown sign that are not zero.
        limits: the range of each variable.
        lasting: the quotients of nodes, except those that a further fact may change by giving a divisor its sign.
    """

    variables: dict[Node, int] = field(factory=dict)
    whole: set[int] = field(factory=set)
    inequalities: list[Inequality] = field(factory=list)
    not_zero: list[Polynomial] = field(factory=list)
    limits: dict[int, Interval] = field(factory=dict)
    lasting: dict[Node, Quotient] = field(factory=dict)
    _quotients: dict[Node, Quotient] = field(factory=dict, init=False)
    _ranges: dict[Node, Interval] = field(factory=dict, init=False)

    def given(self, condition: Node, *, holds: bool) -> Facts | None:
        """Return the facts once *condition* is known to hold or to fail; None where it cannot."""
        facts: Facts = evolve(
            self,
            inequalities=[*self.inequalities],
            not_zero=[*self.not_zero],
            limits=dict(self.limits),
            lasting=dict(self.lasting),
        )
        if not facts._assume(condition, holds=holds):
            return None
        facts._quotients.clear()  # the new fact may give a divisor its sign
        facts._ranges.clear()
        return facts

    def proves_at_least(self, greater: Node, smaller: Node) -> bool:
        """Say whether *greater* is surely no less than *smaller*.

        It is a proof by contradiction: the facts must leave no room for `greater − smaller < 0`. False means only
        that no proof was found.
        """
        self._add_present_ranges([greater, smaller])
        numerator = self._quotient(greater).minus(self._quotient(smaller)).top
        difference = self._without_common_factor(numerator)
        opposite = Inequality.of(negate(difference), strict=True)
        if not self._allows(opposite):
            return True
        # Try again with multiples of the facts: `a < b` also gives `a × c <= b × c` where c >= 0.
        return not self._allows(opposite, *self._products(difference))

    def _add_present_ranges(self, roots: Sequence[Node]) -> None:
        """Add the range of each variable in *roots* to the facts, since later conditions may have narrowed it."""
        for node in arrange(roots):
            quotient = self._quotient(node)
            if node in self.variables:
                self.inequalities += limit_inequalities(quotient, self.range_of(node))

    def range_of(self, node: Node) -> Interval:
        """Return limits of *node* on this path."""
        if node not in self._ranges:
            quotient = self._quotient(node)
            limits = self._range_by_intervals(node)
            # Interval arithmetic gave the limits above. Without a divisor, the inequalities may narrow them.
            if quotient.bottom == _ONE:
                limits = _intersection(limits, self._range_of_polynomial(quotient.top))
            self._ranges[node] = limits
        return self._ranges[node]

    def _assume(self, condition: Node, *, holds: bool) -> bool:
        """Add the fact that *condition* holds or fails; return False if that contradicts the others."""
        match condition:
            case Apply(Op.NOT, (inner,)):
                return self._assume(inner, holds=not holds)
            case Apply(Op.LABEL, (inner,)):
                return self._assume(inner, holds=holds)
            # An `and` that holds, or an `or` that fails, says the same of each of its operands.
            case Apply(Op.ALL | Op.ANY as op, operands) if holds == (op is Op.ALL):
                return all(self._assume(operand, holds=holds) for operand in operands)
            case Apply(Op.AT_LEAST | Op.MORE as op, (left, right)):
                difference = self._quotient(left).minus(self._quotient(right)).top
                if holds:
                    return self._add(Inequality.of(difference, strict=op is Op.MORE))
                return self._add(Inequality.of(negate(difference), strict=op is Op.AT_LEAST))
            case Apply(Op.EQUAL, (left, right)):
                difference = self._quotient(left).minus(self._quotient(right)).top
                return self._assume_zero(difference, is_zero=holds)
        # Anything else is a number, which is true unless it is zero.
        return self._assume_zero(self._quotient(condition).top, is_zero=not holds)

    def _assume_zero(self, polynomial: Polynomial, *, is_zero: bool) -> bool:
        """Add the fact that *polynomial* is zero, or is not; return False if that contradicts the others."""
        if is_zero:
            return self._add(Inequality.of(polynomial)) and self._add(
                Inequality.of(negate(polynomial))
            )
        inequality = self._forced_inequality(polynomial)
        if inequality is not None:
            return self._add(inequality)
        # "Not zero" is no inequality, so it waits until a later fact rules out one sign.
        self.not_zero = [*self.not_zero, polynomial][-MAX_EXCLUDED:]
        return True

    def _add(self, inequality: Inequality) -> bool:
        """Add *inequality* to the facts; return False if it contradicts them."""
        if not self._allows(inequality):
            return False
        self.inequalities.append(self._tightened_if_whole(inequality))
        # Of inequalities that differ only in their limit, such as `x >= 1` and `x >= 2`, the strongest is enough.
        strongest = strongest_of(self.inequalities)
        if strongest:  # there are none if no fact has a variable, or if one without any is false
            self.inequalities = strongest
        return self._settle_signs(inequality.variables)

    def _settle_signs(self, changed: frozenset[int]) -> bool:
        """Turn "not zero" into an inequality where a new fact on the *changed* variables leaves only one sign.

        Return False if that is a contradiction.
        """
        for polynomial in self.not_zero:
            if changed.isdisjoint(variables_of(polynomial)):
                continue
            inequality = self._forced_inequality(polynomial)
            if inequality is not None:
                self.not_zero.remove(polynomial)
                return self._add(inequality)  # this calls back here for the remaining polynomials
        return True

    def _forced_inequality(self, polynomial: Polynomial) -> Inequality | None:
        """Return `polynomial > 0` or `polynomial < 0` if the facts rule out the other; it is known not to be zero."""
        above = Inequality.of(polynomial, strict=True)
        below = Inequality.of(negate(polynomial), strict=True)
        if not self._allows(above):
            return below
        return None if self._allows(below) else above

    def _tightened_if_whole(self, inequality: Inequality) -> Inequality:
        if inequality.variables <= self.whole:
            return inequality.on_whole_numbers()
        return inequality

    def _allows(self, inequality: Inequality, *derived: Inequality) -> bool:
        """Say whether *inequality* may hold together with the facts and those *derived* from them."""
        return eliminate(self._system([self._tightened_if_whole(inequality), *derived])) is not None

    def _system(self, claims: Sequence[Inequality]) -> list[Inequality]:
        """Return *claims* with the facts that bear on them, and the limits of each product of variables.

        Elimination treats a product such as `a × b` as one more unknown, so it must be told the product's range.
        """
        variables = {variable for claim in claims for variable in claim.variables}
        # With many variables, proofs are slow, so they get fewer of the nearest facts.
        most = MAX_FACTS if len(self.limits) <= MANY_VARIABLES else FEW_FACTS
        system = [*claims, *connected(self.inequalities, variables)[:most]]
        products = {term for inequality in system for term in inequality.terms if len(term) > 1}
        for product in sorted(products):
            system += limit_inequalities(
                Quotient({product: Fraction(1)}), self._range_of_product(product)
            )
        return system

    def _range_of_product(self, product: Monomial) -> Interval:
        limits = reduce(mul, (self.limits[variable] for variable in product), Interval.of(1, 1))
        is_square = all(product.count(variable) % 2 == 0 for variable in product)
        if is_square:
            return interval.maximum([limits, Interval.of(0, 0)])
        return limits

    def _range_of_polynomial(self, polynomial: Polynomial) -> Interval:
        """Return the limits that the facts set to *polynomial*.

        A new variable, `_MEASURED`, is set equal to it, and all others are eliminated. What remains has the form
        `coefficient × measured + constant >= 0`: a lower limit if the coefficient is positive, else an upper one.
        """
        if not variables_of(polynomial):
            return Interval.point(polynomial.get((), Fraction(0)))
        difference = add(polynomial, {_MEASURED: Fraction(1)}, -1)
        system = self._system([Inequality.of(difference), Inequality.of(negate(difference))])
        low = None
        high = None
        # Only the strongest limit of each side remains. Facts that contradict each other give None, and no limits.
        for inequality in eliminate(system, keep=_MEASURED) or ():
            coefficient = inequality.terms[_MEASURED]
            limit = Fraction(-inequality.constant, coefficient)
            if coefficient > 0:
                low = limit
            else:
                high = limit
        return Interval(low, high)

    def _is_never_negative(self, variable: int) -> bool:
        return not self._allows(Inequality.of({(variable,): Fraction(-1)}, strict=True))

    def _without_common_factor(self, polynomial: Polynomial) -> Polynomial:
        """Divide by the variables that are in every term and never negative, such as the standard points.

        To prove `points × a − points × b >= 0`, it is enough to prove `a − b >= 0`, even if the points may be zero.
        """
        for variable in sorted(variables_of(polynomial)):
            if all(variable in term for term in polynomial) and self._is_never_negative(variable):
                polynomial = {
                    _without_factor(term, variable): value for term, value in polynomial.items()
                }
        return polynomial

    def _products(self, goal: Polynomial) -> Iterator[Inequality]:
        """Yield multiples of the facts that share a term with *goal*, by factors that are never negative.

        For a goal with the term `points × a`, the fact `b − a >= 0` gives `points × b − points × a >= 0`.
        """
        variables = variables_of(goal)
        usable = set(filter(self._is_never_negative, variables))
        for fact in connected(self.inequalities, variables):
            # The variables by which a term of the fact becomes one of the goal: None if none do, `()` if it is one.
            factors = {cofactor(term, own) for term in goal for own in fact.terms}
            for factor in sorted(filter(None, factors)):
                if usable.issuperset(factor):
                    yield fact.times(factor)

    def _quotient(self, root: Node) -> Quotient:
        """Return *root* as a quotient of polynomials, converting and caching its arguments first."""
        # Depth first and without recursion: a node goes back on the stack until its arguments are converted.
        waiting = [root]
        while waiting:
            node = waiting.pop()
            if self._known(node) is not None:
                continue
            args = node.args if isinstance(node, Apply) else ()
            missing = [arg for arg in args if self._known(arg) is None]
            if missing:
                waiting += [node, *reversed(missing)]
                continue
            quotient = self._arithmetic(node)
            # A division is a variable while its divisor's sign is unknown, which a later fact may change.
            awaits_sign = quotient is None and isinstance(node, Apply) and node.op in _DIVISIONS
            # What is in `lasting` is inherited by longer paths. The other cache is emptied at each new fact.
            lasts = not awaits_sign and all(arg in self.lasting for arg in args)
            cache = self.lasting if lasts else self._quotients
            cache[node] = quotient or self._variable(node)
        return self.lasting.get(root) or self._quotients[root]

    def _known(self, node: Node) -> Quotient | None:
        return self.lasting.get(node) or self._quotients.get(node)

    def _arithmetic(self, node: Node) -> Quotient | None:
        """Return *node* by the quotients of its arguments, or None where it has to be a variable."""
        if isinstance(node, Constant):
            return _number(node.value)
        if isinstance(node, Symbol):
            return None
        args = [self._quotient(arg) for arg in node.args]
        result = None
        match node.op:
            case Op.LABEL:
                result = args[0]
            case Op.ADD:
                result = reduce(Quotient.plus, args)
            case Op.SUBTRACT:
                result = args[0].minus(args[1])
            case Op.MULTIPLY:
                result = reduce(Quotient.times, args)
            case Op.DIVIDE | Op.RATIO:
                result = self._divided(args[0], args[1])
        # Any other operator is no polynomial, and a very long polynomial would make proofs slow.
        if result is None or len(result.top) + len(result.bottom) > MAX_TERMS:
            return None
        return result

    def _divided(self, part: Quotient, whole: Quotient) -> Quotient | None:
        """Return *part* / *whole* with a positive bottom, or None if the sign of *whole* is not known."""
        # A divisor of zero gets None. It has no variable, so no fact bears on it, even if the facts contradict.
        may_be_zero_or_less = self._allows(Inequality.of(negate(whole.top)))
        if not may_be_zero_or_less:
            return part.times(Quotient(whole.bottom, whole.top))
        may_be_zero_or_more = self._allows(Inequality.of(whole.top))
        if not may_be_zero_or_more:
            return part.times(Quotient(negate(whole.bottom), negate(whole.top)))
        return None

    def _variable(self, node: Node) -> Quotient:
        """Return *node* as a variable, and note what its quantity or its operator tells of it."""
        variable = self.variables.setdefault(node, len(self.variables))
        if is_whole(node):
            self.whole.add(variable)
        quotient = Quotient({(variable,): Fraction(1)})
        if variable in self.limits:  # this path has its facts already
            return quotient
        limits = _plain_range(node)
        self.limits[variable] = limits
        self.inequalities += limit_inequalities(quotient, limits)
        if isinstance(node, Apply):
            args = [self._quotient(arg) for arg in node.args]
            self.inequalities += _relations(node, quotient, args)
        return quotient

    def _range_by_intervals(self, node: Node) -> Interval:
        """Return the range of *node* by interval arithmetic, from the ranges of its arguments on this path."""
        if isinstance(node, Symbol):
            return node.quantity.range
        if isinstance(node, Constant):
            return Interval.point(node.value)
        try:
            return range_of_operator(node, [self.range_of(arg) for arg in node.args])
        except CovenantError:
            return EVERY  # the proof of the whole formula reports a divisor that may be zero


def _without_factor(term: Monomial, variable: int) -> Monomial:
    position = term.index(variable)
    return term[:position] + term[position + 1 :]


def _plain_range(node: Node) -> Interval:
    """Return the range of *node* without any facts; every number if it may divide by zero."""
    try:
        return range_of(node)
    except CovenantError:
        return EVERY


def _intersection(first: Interval, second: Interval) -> Interval:
    both = (first, second)
    return Interval(interval.maximum(both).low, interval.minimum(both).high)


def limit_inequalities(value: Quotient, limits: Interval) -> Iterator[Inequality]:
    """Yield the inequalities that hold *value* to *limits*."""
    if limits.low is not None:
        yield Inequality.of(value.minus(_number(limits.low)).top)
    if limits.high is not None:
        yield Inequality.of(_number(limits.high).minus(value).top)


def _relations(node: Apply, result: Quotient, args: Sequence[Quotient]) -> Iterator[Inequality]:
    """Yield the inequalities between the *result* of a minimum, a maximum or a rounding and its arguments.

    `Inequality.of(x.top)` says `x >= 0`. So for a minimum, each argument less the result is at least zero.
    """
    if node.op is Op.MINIMUM:
        yield from (Inequality.of(arg.minus(result).top) for arg in args)
    elif node.op is Op.MAXIMUM:
        yield from (Inequality.of(result.minus(arg).top) for arg in args)
    elif node.op is Op.ROUND and isinstance(node.data, tuple):
        decimals, mode = node.data
        step = _number(Fraction(1, 10**decimals))
        change = result.minus(args[0])
        # Rounding moves a number by less than one step, either way.
        yield Inequality.of(step.minus(change).top, strict=True)
        yield Inequality.of(step.plus(change).top, strict=True)
        if mode is RoundingMode.FLOOR:
            yield Inequality.of(negate(change.top))
        elif mode is RoundingMode.CEILING:
            yield Inequality.of(change.top)
