"""Take arithmetic apart into products, addends and limits, and gather its numbers. No value changes."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from fractions import Fraction
from math import prod

from attrs import evolve, frozen

from covenant_rules._engine.formula import tree
from covenant_rules._engine.formula.quantity import Unit
from covenant_rules._engine.formula.tree import Apply, Constant, Node, Op, Symbol, arrange
from covenant_rules._engine.rules.rule import POINTS_SETTING
from covenant_rules._explain.rules.conditions import is_day, is_tally, quantity_of

EXTREMES = (Op.MINIMUM, Op.MAXIMUM)


@frozen
class Product:
    """A *core* with the numbers that multiply and divide it, the innermost first."""

    core: Node
    factors: tuple[Fraction, ...] = ()
    divisors: tuple[Fraction, ...] = ()

    @property
    def rate(self) -> Fraction:
        """What the core is multiplied by in all."""
        return Fraction(prod(self.factors)) / prod(self.divisors)

    @property
    def whole(self) -> Fraction:
        """What the core is held against: 85 in `rate / 85 * 10 / 2`, 80 in `rate / 100 / 0.8`, and 1 if nothing."""
        divisors = Counter(map(abs, self.divisors))
        if len(self.factors) > 1:  # `share / 100 * 100 * 0.5` only goes back to per cent
            divisors -= Counter(self.factors[:1])
        first, *later = sorted(divisors.elements(), reverse=True) or [Fraction(1)]
        return first * prod(divisor for divisor in later if divisor < 1)

    def around(self, core: Node) -> Node:
        """Return these numbers around another *core*, without their sign."""
        for divisor in self.divisors:
            core = tree.apply(Op.DIVIDE, core, Constant(abs(divisor)))
        for factor in self.factors:
            core = tree.multiply(Constant(abs(factor)), core)
        return core

    def negated(self) -> Product:
        """Return the product with the opposite sign."""
        *inner, last = self.factors or (Fraction(1),)
        return evolve(self, factors=(*inner, -last))


@frozen
class Limited:
    """An *amount* with either a floor or a cap."""

    amount: Node
    least: Node | None = None
    most: Node | None = None


def product_of(node: Node) -> Product:
    """Return *node* as a product; one without numbers is its own core."""
    match node:
        case Apply(Op.MULTIPLY, (Constant(factor), other) | (other, Constant(factor))):
            inner = product_of(other)
            return evolve(inner, factors=(*inner.factors, factor))
        case Apply(Op.DIVIDE | Op.RATIO, (other, Constant(divisor), *_)) if divisor:
            inner = product_of(other)
            return evolve(inner, divisors=(*inner.divisors, divisor))
    return Product(node)


def split_sum(formula: Node) -> tuple[Fraction, list[Product]]:
    """Return the fixed part of a sum and its other addends: 10 and `-2 × late` for `10 - 2 * late`."""
    fixed = Fraction(0)
    varying = []
    for addend in _addends(product_of(formula)):
        if isinstance(addend.core, Constant):
            fixed += addend.rate * addend.core.value
        else:
            varying.append(addend)
    return fixed, varying


def _addends(product: Product) -> Iterator[Product]:
    total = product.core
    if not isinstance(total, Apply) or total.op not in (Op.ADD, Op.SUBTRACT) or _is_one(product):
        yield product
        return
    for index, arg in enumerate(total.args):
        inner = product_of(arg)
        addend = Product(
            inner.core, inner.factors + product.factors, inner.divisors + product.divisors
        )
        yield from _addends(addend.negated() if index and total.op is Op.SUBTRACT else addend)


def _is_one(product: Product) -> bool:
    """Say whether a sum or difference is one number to a reader, whose operands earn nothing by themselves."""
    total = product.core
    assert isinstance(total, Apply)
    if is_tally(total) or any(map(is_day, total.args)):
        return True
    if total.op is Op.ADD:
        return False
    # Rates are no points, so `90 - rate` and `min(rate, 100) - target` are distances.
    if quantity_of(total).unit is Unit.PERCENTAGE_POINT:
        return True
    is_scaled = bool(product.factors or product.divisors)
    match total.args:
        case Symbol(), Symbol():  # `due - done`
            return True
        # `max(held, 3) - 3` and `2 * (due - min(done, due))` are distances that stop at 0.
        case Apply(Op.MAXIMUM, ends), start if start in ends:
            return True
        case start, Apply(Op.MINIMUM, ends) if start in ends:
            return is_scaled or isinstance(start, Symbol)
        # `late - 3` and `due - done - 1` count from a threshold.
        case Symbol() | Apply(Op.ADD | Op.SUBTRACT, (Symbol(), Symbol())), start:
            return _is_threshold(start)
        # `10 - late` takes points off, but `2 * (4 - held)` counts a shortfall.
        case start, Symbol():
            return is_scaled and _is_threshold(start)
    return False


def _is_threshold(node: Node) -> bool:
    """Say whether *node* is a number, or one for each case. A choice that may be 0 is a deduction instead."""
    match product_of(node).core:
        case Apply(Op.WHEN, (_, then, otherwise)):
            return _is_threshold(then) and _is_threshold(otherwise)
        case Constant(number):
            return number != 0
    return False


def is_short(number: Fraction) -> bool:
    """Say whether *number* has at most three decimals."""
    return (number * 1000).denominator == 1


def with_numbers_gathered(node: Node) -> Node:
    """Return *node* with one factor and one divisor in each product: `x / 100 * 15 / 20 * 20` is `15 × x / 100`."""
    product = product_of(node)
    core = product.core
    if isinstance(core, Apply) and core.op in (Op.ADD, Op.SUBTRACT, Op.ROUND, *EXTREMES):
        core = Apply(core.op, tuple(map(with_numbers_gathered, core.args)), core.data)
    whole = product.whole
    if not is_short(product.rate * whole):
        whole = Fraction(prod(product.divisors))
    is_ratio_already = any(
        isinstance(part, Apply) and part.op is Op.RATIO for part in arrange([core])
    )
    if is_ratio_already and is_short(product.rate):
        whole = Fraction(1)
    if whole != 1:
        core = tree.apply(Op.DIVIDE, core, Constant(whole))
    return tree.multiply(Constant(product.rate * whole), core)


def limit_of(node: Node) -> Limited | None:
    """Return `min(amount, 5)` or `max(amount, 0)` taken apart; `2 * min(x, 3)` is `2 * x` with a cap of 6."""
    product = product_of(node)
    match product.core:
        case Apply(op, (amount, end)) if op in EXTREMES and product.rate > 0:
            if _is_fixed(amount):
                amount, end = end, amount
        case _:
            return None
    scaled = product.around(end)
    is_readable = scaled == end or (isinstance(scaled, Constant) and is_short(scaled.value))
    if not _is_fixed(end) or not is_readable:
        return None
    if op is Op.MINIMUM:
        return Limited(product.around(amount), most=scaled)
    return Limited(product.around(amount), least=scaled)


def _is_fixed(node: Node) -> bool:
    # In the list of rules, no covenant has put a number for the standard points.
    return isinstance(node, Constant) or (isinstance(node, Symbol) and node.name == POINTS_SETTING)
