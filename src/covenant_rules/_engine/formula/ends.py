"""Builds formulas for the lowest and the highest value that a formula can take while figures are missing.

It is interval arithmetic whose results are formulas, so whatever evaluates formulas can score a report with gaps.
The ends are exactly those of `ranges`.

A symbol that may be missing is *open*. An `_End` has a formula for its `value`, and a condition under which it is
`unbounded`. A `_Range` has a `low` and a `high` end, and a fixed `limit` that holds for every report.
Where no formula can give the ends, a condition is added to the list `undecided`.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Collection, Mapping, Sequence
from fractions import Fraction
from functools import reduce
from itertools import product
from typing import cast

from attrs import evolve, frozen

from covenant_rules._engine.formula import tree
from covenant_rules._engine.formula.interval import Interval
from covenant_rules._engine.formula.quantity import SWITCH
from covenant_rules._engine.formula.ranges import EVERY
from covenant_rules._engine.formula.ranges import LARGE as NOT_NEGATIVE
from covenant_rules._engine.formula.table import Band, Table, regions_of
from covenant_rules._engine.formula.tree import ONE, ZERO, Apply, Constant, Node, Op, Symbol

# Suffixes of a symbol's name. `x<!` is 1 where `x` has no lower end; `x<` may then hold anything.
LOW_END_SUFFIX = "<"
HIGH_END_SUFFIX = ">"
UNBOUNDED_SUFFIX = "!"
UNDECIDED = "#undecided"


@frozen
class _End:
    """One end of a range. Its *value* means nothing where the condition *unbounded* holds."""

    value: Node
    unbounded: Node = ZERO

    def __neg__(self) -> _End:
        return _End(tree.subtract(ZERO, self.value), self.unbounded)


@frozen
class _Range:
    """Two ends that depend on the report; *limit* holds for every report.

    Its methods return conditions as formulas: `surely_…` of all values in the range, `maybe_…` of some.
    A value is true if it is not zero.
    """

    low: _End
    high: _End
    limit: Interval = EVERY

    def __neg__(self) -> _Range:
        return _Range(-self.high, -self.low, -self.limit)

    def surely_above(self, bound: Fraction = tree.NO, *, or_equal: bool = False) -> Node:
        is_above = self._compare(self.low, bound, or_equal=or_equal)
        return _all(_not(self.low.unbounded), is_above)

    def maybe_above(self, bound: Fraction = tree.NO, *, or_equal: bool = False) -> Node:
        is_above = self._compare(self.high, bound, or_equal=or_equal)
        return tree.any_of(self.high.unbounded, is_above)

    def surely_true(self) -> Node:
        return tree.any_of(self.surely_above(), (-self).surely_above())

    def maybe_true(self) -> Node:
        return tree.any_of(self.maybe_above(), (-self).maybe_above())

    def _compare(self, end: _End, bound: Fraction, *, or_equal: bool) -> Node:
        """Return the condition that *end* is above *bound*; a constant where the limit already decides it."""
        op = Op.AT_LEAST if or_equal else Op.MORE
        if self.limit.low is not None and tree.compute(op, [self.limit.low, bound]):
            return ONE
        if self.limit.high is not None and not tree.compute(op, [self.limit.high, bound]):
            return ZERO
        return tree.apply(op, end.value, Constant(bound))


def end_formulas(
    roots: Mapping[str, Node], limits: Mapping[Node, Interval], open_names: Collection[str]
) -> dict[str, Node]:
    """Return the ends of *roots*, each open symbol `x` replaced by its low end `x<` and its high end `x>`.

    The ends of a root are named like those of a symbol. They mean nothing where `UNDECIDED` holds.

    Args:
        roots: the formulas.
        limits: the `ranges` of all their nodes, which hold for every report. Arguments come before their operators.
        open_names: the symbols that may be missing. One that is known has two equal ends.
    """
    built: dict[Node, _Range] = {}
    open_nodes: set[Node] = set()
    undecided: list[Node] = []
    for node, limit in limits.items():
        if limit.exact is not None:  # it has the same value in every report
            ends = _point(Constant(limit.exact))
        elif isinstance(node, Symbol) and node.name in open_names:
            ends = _Range(_symbol_end(node, LOW_END_SUFFIX), _symbol_end(node, HIGH_END_SUFFIX))
            open_nodes.add(node)
        elif isinstance(node, Apply) and not open_nodes.isdisjoint(node.args):
            ends = _apply(node, [built[arg] for arg in node.args], undecided)
            open_nodes.add(node)
        elif isinstance(node, Apply):  # no argument is open, so each has two equal ends
            ends = _point(evolve(node, args=tuple(built[arg].low.value for arg in node.args)))
        else:  # a symbol that is never missing
            ends = _point(node)
        # An end that has a limit is never unbounded.
        low = ends.low if limit.low is None else _End(ends.low.value)
        high = ends.high if limit.high is None else _End(ends.high.value)
        built[node] = _Range(low, high, limit)
        hash(built[node])  # hashes are cached, so a deep formula is never hashed by recursion
    formulas = {UNDECIDED: tree.any_of(*undecided)}
    for name, root in roots.items():
        formulas |= _named_ends(name, built[root])
    return formulas


def _named_ends(name: str, ends: _Range) -> dict[str, Node]:
    """Return the formulas `name<` and `name>`, with `name<!` or `name>!` for an end that may be unbounded."""
    formulas = {}
    for side, end in ((LOW_END_SUFFIX, ends.low), (HIGH_END_SUFFIX, ends.high)):
        formulas[name + side] = tree.when(end.unbounded, ZERO, end.value)
        if end.unbounded != ZERO:
            formulas[name + side + UNBOUNDED_SUFFIX] = end.unbounded
    return formulas


def _apply(node: Apply, args: Sequence[_Range], undecided: list[Node]) -> _Range:
    """Return the range of the operator *node* from those of its arguments; it may append to *undecided*."""
    first = args[0]
    # Each case applies interval arithmetic, but builds formulas for the two ends instead of computing them.
    match node.op:
        case Op.LABEL:
            return first
        case Op.ADD:
            return _sum(*args)
        case Op.SUBTRACT:
            return _sum(first, -args[1])
        case Op.MULTIPLY:
            return reduce(lambda a, b: _multiply(a, b, undecided), args)
        case Op.MINIMUM | Op.MAXIMUM:
            return reduce(_minimum if node.op is Op.MINIMUM else _maximum, args)
        case Op.DIVIDE | Op.RATIO:
            divisor = node.args[1]
            grain = divisor.quantity.grain if isinstance(divisor, Symbol) else None
            if_zero = args[2] if node.op is Op.RATIO else _point(ZERO)
            return _ratio(first, args[1], if_zero, grain)
        case Op.STEPS:
            figure, threshold, step = args
            excess = _sum(figure, -threshold)
            count = _maximum(_divided_by_positive(excess, step, grain=None), _point(ZERO))
            return _apply_to_ends(count, _rounded_down)
        case Op.WHEN:
            condition, then, otherwise = args
            # While the condition may go either way, the range covers both branches.
            unless_sure = _choose(condition.maybe_true(), _hull(then, otherwise), otherwise)
            return _choose(condition.surely_true(), then, unless_sure)
        case Op.ROUND:
            return _apply_to_ends(first, lambda value: evolve(node, args=(value,)))
        case Op.TABLE if regions_of(cast("Table", node.data)):
            return _table(cast("Table", node.data), args, undecided)
        case Op.TABLE | Op.ROOT | Op.LOGARITHM:
            # These, and a table too large to split up, are decided only where each argument is one number.
            undecided.extend(map(_holds_several_numbers, args))
            return _point(evolve(node, args=tuple(arg.low.value for arg in args)))
    # What remains is a condition, 1 or 0. Its low end is 1 if it surely holds, and its high end if it may.
    surely, maybe = _condition(node.op, args)
    return _Range(_End(surely), _End(maybe))


def _rounded_down(count: Node) -> Node:
    """Return a *count* that is not negative, rounded down: that is its number of whole steps of 1 above 0."""
    return tree.apply(Op.STEPS, count, ZERO, ONE)


def _holds_several_numbers(value: _Range) -> Node:
    """Return the condition that a range is more than a point: two of its numbers may differ by more than zero."""
    return _sum(value, -value).maybe_true()


def _condition(op: Op, args: Sequence[_Range]) -> tuple[Node, Node]:
    """Return where a condition surely holds, and where it may."""
    if op in (Op.ALL, Op.ANY):
        join = _all if op is Op.ALL else tree.any_of
        return join(*map(_Range.surely_true, args)), join(*map(_Range.maybe_true, args))
    # Two sides are compared by their difference. NOT and EQUAL both hold where the value is zero.
    value = args[0] if op is Op.NOT else _sum(args[0], -args[1])
    if op in (Op.NOT, Op.EQUAL):
        return _not(value.maybe_true()), _not(value.surely_true())
    or_equal = op is Op.AT_LEAST
    return value.surely_above(or_equal=or_equal), value.maybe_above(or_equal=or_equal)


def _table(table: Table, args: Sequence[_Range], undecided: list[Node]) -> _Range:
    """Return the range from the fewest to the most points among the rows that *args* can reach.

    It is undecided where they reach no row.
    """
    # A region is a row that overlaps no other.
    by_points: defaultdict[Fraction, list[Node]] = defaultdict(list)
    for region in regions_of(table):
        by_points[region.points].append(_all(*map(_meets, region.bands, args)))
    reachable = {Constant(points): tree.any_of(*met) for points, met in by_points.items()}
    if table.otherwise is None:
        undecided.append(_not(tree.any_of(*reachable.values())))
    # Points out of reach count as the opposite extreme, which changes no minimum or maximum.
    least = Constant(min(by_points))
    most = Constant(max(by_points))
    low = tree.minimum(*(tree.when(met, points, most) for points, met in reachable.items()))
    high = tree.maximum(*(tree.when(met, points, least) for points, met in reachable.items()))
    return _Range(_End(low), _End(high))


def _meets(band: Band, value: _Range) -> Node:
    """Return the condition that the range *value* overlaps *band*."""
    conditions = []
    if band.low is not None:
        conditions.append(value.maybe_above(band.low, or_equal=band.with_low))
    if band.high is not None:
        conditions.append(_not(value.surely_above(band.high, or_equal=not band.with_high)))
    return _all(*conditions)


def _sum(*terms: _Range) -> _Range:
    def add(ends: Sequence[_End]) -> _End:
        unbounded = tree.any_of(*(end.unbounded for end in ends))
        return _End(tree.add(*(end.value for end in ends)), unbounded)

    limit = reduce(Interval.__add__, (term.limit for term in terms))
    return _Range(add([term.low for term in terms]), add([term.high for term in terms]), limit)


def _multiply(a: _Range, b: _Range, undecided: list[Node]) -> _Range:
    """Return the range of a product.

    If either factor has a fixed sign, the other is scaled by it. Otherwise the ends are the extremes of the four
    products of ends, and undecided where one of those ends is unbounded.
    """
    for value, factor in ((a, b), (b, a), (-a, -b), (-b, -a)):
        if factor.limit.within(NOT_NEGATIVE):
            return _times_not_negative(value, factor)
    undecided.extend(end.unbounded for end in (a.low, a.high, b.low, b.high))
    corners = [_times(*pair).value for pair in product((a.low, a.high), (b.low, b.high))]
    return _Range(_End(tree.minimum(*corners)), _End(tree.maximum(*corners)), a.limit * b.limit)


def _times_not_negative(value: _Range, factor: _Range) -> _Range:
    """Return the range of *value* times a *factor* that is never negative.

    A positive low end is multiplied by the smallest factor, and a negative one by the greatest, since that gives the
    least product. For the high end it is the other way round.
    """
    for_low = _choose_end(value.surely_above(or_equal=True), factor.low, factor.high)
    for_high = _choose_end(value.maybe_above(or_equal=True), factor.high, factor.low)
    limit = value.limit * factor.limit
    return _Range(_times(value.low, for_low), _times(value.high, for_high), limit)


def _times(a: _End, b: _End) -> _End:
    """Multiply two ends; zero times an unbounded end is zero."""
    not_zero = [tree.any_of(end.unbounded, _not(_not(end.value))) for end in (a, b)]
    unbounded = _all(tree.any_of(a.unbounded, b.unbounded), *not_zero)
    return _End(tree.multiply(a.value, b.value), unbounded)


def _ratio(part: _Range, whole: _Range, if_zero: _Range, grain: Fraction | None) -> _Range:
    """Return the range of *part* / *whole*, which is *if_zero* where the whole is zero.

    Positive and negative divisors are taken in turn. A sign that is possible widens the range, and one that is
    certain decides it. *grain* is the step between the divisor's values, if it has one.
    """
    result = if_zero
    for dividend, divisor in ((part, whole), (-part, -whole)):
        quotient = _divided_by_positive(dividend, divisor, grain)
        # A divisor with equal ends is known, so its sign is never merely possible.
        if divisor.low != divisor.high:
            result = _choose(divisor.maybe_above(), _hull(result, quotient), result)
        result = _choose(divisor.surely_above(), quotient, result)
    return result


def _divided_by_positive(part: _Range, whole: _Range, grain: Fraction | None) -> _Range:
    """Return the range of *part* divided by those values of *whole* that are above zero.

    It multiplies by the range of 1 / *whole*. Where the whole reaches down to zero, its least positive value is
    *grain*; without a grain, the reciprocal counts as any number from 0 up.
    The result means nothing where the whole has no positive value.
    """
    is_known = whole.low == whole.high  # its one value is positive, or else there is no result
    surely_positive = ONE if is_known else whole.surely_above()
    # The ends of 1 / whole: the greatest divisor gives the low end, which is 0 if there is no greatest.
    low = tree.when(whole.high.unbounded, ZERO, _inverse(whole.high.value))
    if grain:
        least_divisor = tree.when(surely_positive, whole.low.value, Constant(grain))
        reciprocal = _Range(_End(low), _End(_inverse(least_divisor)), NOT_NEGATIVE)
    else:
        high = _End(_inverse(whole.low.value), unbounded=_not(surely_positive))
        low_or_zero = tree.when(surely_positive, low, ZERO)
        reciprocal = _Range(_End(low_or_zero), high, NOT_NEGATIVE)
    return _times_not_negative(part, reciprocal)


def _minimum(a: _Range, b: _Range) -> _Range:
    return _Range(_outer(Op.MINIMUM, a.low, b.low), _inner(Op.MINIMUM, a.high, b.high))


def _maximum(a: _Range, b: _Range) -> _Range:
    return _Range(_inner(Op.MAXIMUM, a.low, b.low), _outer(Op.MAXIMUM, a.high, b.high))


def _hull(a: _Range, b: _Range) -> _Range:
    return _Range(_outer(Op.MINIMUM, a.low, b.low), _outer(Op.MAXIMUM, a.high, b.high))


def _outer(op: Op, a: _End, b: _End) -> _End:
    """Return the end that lies further out; an unbounded one wins."""
    return _End(tree.apply(op, a.value, b.value), tree.any_of(a.unbounded, b.unbounded))


def _inner(op: Op, a: _End, b: _End) -> _End:
    """Return the end that lies further in; an unbounded one gives way."""
    value = tree.when(b.unbounded, a.value, tree.apply(op, a.value, b.value))
    return _End(tree.when(a.unbounded, b.value, value), _all(a.unbounded, b.unbounded))


def _apply_to_ends(value: _Range, function: Callable[[Node], Node]) -> _Range:
    """Return the range of a *function* that never falls, by applying it to both ends."""
    low, high = (_End(function(end.value), end.unbounded) for end in (value.low, value.high))
    return _Range(low, high)


def _choose(condition: Node, then: _Range, otherwise: _Range) -> _Range:
    low = _choose_end(condition, then.low, otherwise.low)
    return _Range(low, _choose_end(condition, then.high, otherwise.high))


def _choose_end(condition: Node, then: _End, otherwise: _End) -> _End:
    value = tree.when(condition, then.value, otherwise.value)
    return _End(value, tree.when(condition, then.unbounded, otherwise.unbounded))


def _symbol_end(symbol: Symbol, side: str) -> _End:
    name = symbol.name + side
    return _End(Symbol(name, symbol.quantity), Symbol(name + UNBOUNDED_SUFFIX, SWITCH))


def _point(value: Node) -> _Range:
    return _Range(_End(value), _End(value))


def _inverse(value: Node) -> Node:
    return tree.ratio(ONE, value, ZERO)


def _all(*conditions: Node) -> Node:
    return ZERO if ZERO in conditions else tree.all_of(*conditions)


def _not(condition: Node) -> Node:
    return tree.apply(Op.NOT, condition)
