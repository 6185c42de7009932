"""Interval arithmetic over a formula: its bounds follow from those of its symbols.

Bounds are a low and a high end, and each end is a numerator (top) over a denominator (bottom). An open end,
`NO_LOW` or `NO_HIGH`, has the denominator 0. A condition is 1 or 0, so its bounds are `TRUE`, `FALSE` or `EITHER`.
Each operator has a function here, which gets its node and the bounds of its arguments.
A node keeps its bounds once they are known. `ranges.py` gives the same as intervals.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from fractions import Fraction
from functools import reduce

from covenant_rules._common.diagnostics import RuleError, diagnostic
from covenant_rules._common.frozen import FrozenDict
from covenant_rules._common.semantics import is_replay
from covenant_rules._engine.formula import rationals
from covenant_rules._engine.formula.interval import Interval, as_bounds, as_interval
from covenant_rules._engine.formula.rationals import (
    NO_HIGH,
    NO_LOW,
    ONE,
    ZERO,
    Bounds,
    Pair,
    is_less,
)
from covenant_rules._engine.formula.table import Table
from covenant_rules._engine.formula.tree import (
    Apply,
    Node,
    Op,
    Order,
    Symbol,
    compute,
    keep_bounds,
    working_order,
)

FALSE: Bounds = (ZERO, ZERO)
TRUE: Bounds = (ONE, ONE)
EITHER: Bounds = (ZERO, ONE)
NOT_NEGATIVE: Bounds = (ZERO, NO_HIGH)


def bounds_of(root: Node) -> Bounds:
    """Return the bounds of *root* while its symbols may take all their values.

    Raises:
        RuleError: a divisor may be zero (P103); the place is where the author wrote it.
    """
    if is_replay():  # of an earlier release, whose bounds must not stay on the nodes
        return bounds_under(working_order([root]), {})[-1]
    # Depth first and without recursion: a node waits until its arguments have their bounds.
    waiting = [root]
    while root.bounds is None:
        node = waiting[-1]
        assert isinstance(node, Apply)
        args = [arg.bounds for arg in node.args]
        if None in args:
            waiting += [arg for arg in reversed(node.args) if arg.bounds is None]
            continue
        waiting.pop()
        if node.bounds is None:
            keep_bounds(node, _RULES[node.op](node, *args))
    return root.bounds


def bounds_under(order: Order, known: Mapping[str, Interval]) -> list[Bounds]:
    """Return the bounds of each node of *order*, where some symbols have *known* ranges.

    The arguments of a node come before it in *order*. Bounds are cached on the nodes, but the cache holds only for
    the symbols' full ranges, so it is neither read nor written once some are narrowed.
    """
    # Earlier releases gave tables wider ranges, which a replay must not leave on the nodes.
    uses_cache = not known and not is_replay()
    all_bounds: list[Bounds] = []
    for node, positions in zip(order.nodes, order.arguments, strict=True):
        bounds = node.bounds
        if type(node) is Apply and (bounds is None or not uses_cache):
            args = [all_bounds[position] for position in positions]
            bounds = _RULES[node.op](node, *args)
            if uses_cache:
                keep_bounds(node, bounds)
        elif type(node) is Symbol and node.name in known:
            bounds = as_bounds(known[node.name])
        assert bounds is not None
        all_bounds.append(bounds)
    return all_bounds


def bounds_of_operator(node: Apply, arguments: Iterable[Bounds]) -> Bounds:
    """Return the bounds of one operator from those of its *arguments*."""
    return _RULES[node.op](node, *arguments)


def is_exact(bounds: Bounds) -> bool:
    """Say whether *bounds* hold only one number."""
    low, high = bounds
    return low == high


def is_positive(bounds: Bounds) -> bool:
    """Say whether every number of *bounds* is above zero."""
    (low_top, _), _ = bounds
    return low_top > 0


def may_be_positive(bounds: Bounds) -> bool:
    """Say whether some number of *bounds* is above zero."""
    _, (high_top, _) = bounds
    return high_top > 0


def is_within(inner: Bounds, outer: Bounds) -> bool:
    """Say whether every number of *inner* lies in *outer*."""
    low, high = inner
    least, most = outer
    return not is_less(low, least) and not is_less(most, high)


def is_never_below(upper: Bounds, lower: Bounds) -> bool:
    """Say whether every number of *upper* is at least as great as every number of *lower*."""
    least, _ = upper
    _, most = lower
    return not is_less(least, most)


def truth(condition: Bounds) -> Bounds:
    """Return a condition as `TRUE` or `FALSE`, or as `EITHER` while it is open."""
    if condition == FALSE:
        return FALSE
    return EITHER if _holds_zero(condition) else TRUE


def may_be_zero(node: Apply, divisor: Node, values: Interval) -> RuleError:
    """Return the error for a *divisor* of *node* whose *values* include zero."""
    name = f"`{divisor.name}`" if isinstance(divisor, Symbol) else "…"
    return RuleError(diagnostic("P103", node.place, divisor=name, range=values))


def _holds_zero(bounds: Bounds) -> bool:
    (low_top, _), (high_top, _) = bounds
    return low_top <= 0 <= high_top


def _is_always_below(lower: Bounds, upper: Bounds) -> bool:
    _, most = lower
    least, _ = upper
    return is_less(most, least)


def _hull(one: Bounds, other: Bounds) -> Bounds:
    low, high = one
    other_low, other_high = other
    return rationals.minimum((low, other_low)), rationals.maximum((high, other_high))


def _negative(bounds: Bounds) -> Bounds:
    (low_top, low_bottom), (high_top, high_bottom) = bounds
    return (-high_top, high_bottom), (-low_top, low_bottom)


def _quotient(part: Bounds, whole: Bounds) -> Bounds:
    """Return the bounds of all quotients. The divisor has one sign, and an open end of it gives zero."""
    if rationals.may_be_negative(whole):
        return _negative(_quotient(part, _negative(whole)))
    (low_top, low_bottom), (high_top, high_bottom) = whole
    reciprocal = (high_bottom, high_top), (low_bottom, low_top)
    return rationals.product(part, reciprocal)


def _sum(_: object, *terms: Bounds) -> Bounds:
    lows = [low for low, _ in terms]
    highs = [high for _, high in terms]
    return rationals.add(lows), rationals.add(highs)


def _difference(_: object, left: Bounds, right: Bounds) -> Bounds:
    low, high = left
    other_low, other_high = _negative(right)
    return rationals.add((low, other_low)), rationals.add((high, other_high))


def _minimum(_: object, first: Bounds, *others: Bounds) -> Bounds:
    low, high = first
    for other_low, other_high in others:
        if is_less(other_low, low):
            low = other_low
        if is_less(other_high, high):
            high = other_high
    return low, high


def _maximum(_: object, first: Bounds, *others: Bounds) -> Bounds:
    low, high = first
    for other_low, other_high in others:
        if is_less(low, other_low):
            low = other_low
        if is_less(high, other_high):
            high = other_high
    return low, high


def _divide(node: Apply, part: Bounds, whole: Bounds) -> Bounds:
    if _holds_zero(whole):
        raise may_be_zero(node, node.args[1], as_interval(whole))
    return _quotient(part, whole)


def _ratio(node: Apply, part: Bounds, whole: Bounds, if_zero: Bounds) -> Bounds:
    """Return bounds that hold *if_zero*, the quotients by positive divisors, and those by negative ones."""
    if not _holds_zero(whole):
        return _quotient(part, whole)
    divisor = node.args[1]
    # The grain is the step between a figure's values, so no divisor but 0 lies nearer to 0.
    grain = divisor.quantity.grain if isinstance(divisor, Symbol) else None
    cases = [if_zero]
    # First the positive divisors. Then the negative ones, made positive by negating both part and whole.
    for signed_part, signed_whole in ((part, whole), (_negative(part), _negative(whole))):
        if not may_be_positive(signed_whole):
            continue
        if grain:
            _, most = signed_whole
            cases.append(_quotient(signed_part, (grain.as_integer_ratio(), most)))
        else:  # the divisor may be as small as it likes
            cases.append(rationals.product(signed_part, NOT_NEGATIVE))
    return reduce(_hull, cases)


def _steps(node: Apply, value: Bounds, over: Bounds, step: Bounds) -> Bounds:
    """Return the bounds of the number of whole steps by which *value* lies above *over*; it is never below 0."""
    if not is_positive(step):
        raise may_be_zero(node, node.args[2], as_interval(step))
    low, high = _quotient(_difference(node, value, over), step)
    least = ZERO if low == NO_LOW else _whole_steps(low)
    most = NO_HIGH if high == NO_HIGH else _whole_steps(high)
    return least, most


def _whole_steps(steps: Pair) -> Pair:
    top, bottom = steps
    return max(0, top // bottom), 1


def _at_least(_: Apply, left: Bounds, right: Bounds) -> Bounds:
    if is_never_below(left, right):
        return TRUE
    return FALSE if _is_always_below(left, right) else EITHER


def _more(_: Apply, left: Bounds, right: Bounds) -> Bounds:
    if _is_always_below(right, left):
        return TRUE
    return FALSE if is_never_below(right, left) else EITHER


def _equal(node: Apply, left: Bounds, right: Bounds) -> Bounds:
    return _not(node, _difference(node, left, right))


def _not(node: Apply, condition: Bounds) -> Bounds:
    return _difference(node, TRUE, truth(condition))


def _when(_: Apply, condition: Bounds, then: Bounds, otherwise: Bounds) -> Bounds:
    if condition == FALSE:
        return otherwise
    return _hull(then, otherwise) if _holds_zero(condition) else then


def _rising(node: Apply, value: Bounds) -> Bounds:
    """Return the bounds of an operator that never falls, such as rounding."""

    def at(end: Pair) -> Pair:
        if end in (NO_LOW, NO_HIGH):
            return end
        return compute(node.op, [Fraction(*end)], node.data).as_integer_ratio()

    low, high = value
    return at(low), at(high)


def _root(node: Apply, value: Bounds) -> Bounds:
    low, high = _rising(node, value)
    return ZERO if low == NO_LOW else low, high


def _logarithm(node: Apply, value: Bounds) -> Bounds:
    """Return the bounds of a logarithm, which is defined as 0 for a value of 0 or less."""
    if is_positive(value):
        return _rising(node, value)
    if not may_be_positive(value):
        return ZERO, ZERO
    _, high = _rising(node, value)
    # Values just above 0 have logarithms without a lower end, and the other values add the result 0.
    return NO_LOW, rationals.maximum((high, ZERO))


def _table(node: Apply, *values: Bounds) -> Bounds:
    """Return the bounds of the points that *values* can reach; open ones until a covenant gives the table."""
    if isinstance(node.data, Table):
        points = node.data.reach([as_interval(value) for value in values])
        if points:
            return rationals.around([number.as_integer_ratio() for number in points])
    return NO_LOW, NO_HIGH


_RULES: Mapping[Op, Callable[..., Bounds]] = FrozenDict(
    {
        Op.ADD: _sum,
        Op.SUBTRACT: _difference,
        Op.MULTIPLY: lambda _, *values: reduce(rationals.product, values),
        Op.DIVIDE: _divide,
        Op.RATIO: _ratio,
        Op.MINIMUM: _minimum,
        Op.MAXIMUM: _maximum,
        Op.AT_LEAST: _at_least,
        Op.MORE: _more,
        Op.EQUAL: _equal,
        Op.ALL: lambda node, *conditions: _minimum(node, *map(truth, conditions)),
        Op.ANY: lambda node, *conditions: _maximum(node, *map(truth, conditions)),
        Op.NOT: _not,
        Op.WHEN: _when,
        Op.STEPS: _steps,
        Op.ROUND: _rising,
        Op.ROOT: _root,
        Op.LOGARITHM: _logarithm,
        Op.TABLE: _table,
        Op.LABEL: lambda _, value: value,
    }
)
