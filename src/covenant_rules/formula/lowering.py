"""Lowering: formulas as a program over whole numbers.

A column stands for its numerators over its denominator. Every step has bounds that follow from those of
the columns and from the range of the formula, so that whatever runs the program can choose its
arithmetic by proof.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from fractions import Fraction
from functools import partial, reduce
from math import gcd, lcm
from typing import NamedTuple, cast

from attrs import frozen

from covenant_rules.formula.interval import Interval, hull
from covenant_rules.formula.program import Bounds, Builder, Code, Program, UnsupportedFormulaError
from covenant_rules.formula.ranges import ranges
from covenant_rules.formula.rounding import RoundingMode
from covenant_rules.formula.table import Band, Table
from covenant_rules.formula.tree import Apply, Constant, Node, Op, Symbol
from covenant_rules.text.diagnostics import RuleError

UNBOUNDED_LIMIT = 10**12  # stands for the end of a quantity that has none
DENOMINATOR_SUFFIX = (
    "/"  # behind the name of a column: a column of which each row is a denominator too
)
_ONE = Fraction(1)


@frozen
class Shape:
    """What is known of a column before any row of it: the bounds of its numerators, and its denominator.

    Where each row has a denominator too, *limits* may give the range that the caller vouches for.
    """

    values: Bounds
    scale: int = 1
    limits: Interval | None = None

    @property
    def range(self) -> Interval:
        """The range of the numbers."""
        return Interval(*(Fraction(end, self.scale) for end in self.values))


class Ratio(NamedTuple):
    """A number: a constant above zero times a step, over the product of steps that are above zero."""

    unit: Fraction
    top: int
    under: tuple[int, ...] = ()


def lower_to_program(roots: Mapping[str, Node], columns: Mapping[str, Shape | Fraction]) -> Program:
    """Return the program of *roots*.

    Args:
        roots: formulas by name.
        columns: for each of their symbols the shape of its column, or its value in all rows.

    Raises:
        BeyondError: a divisor may be zero.
        KeyError: a symbol is not among the columns.
    """
    known = {}
    for name, shape in columns.items():
        if not isinstance(shape, Shape):
            known[name] = Interval.point(shape)
        elif name + DENOMINATOR_SUFFIX in columns:
            known[name] = shape.limits or hull((shape.range, Interval.of(0, 0)))
        else:
            known[name] = shape.range
    try:
        limits = ranges(tuple(roots.values()), known)
    except RuleError as error:
        raise UnsupportedFormulaError from error
    made = _Lowering(columns)
    found: dict[Node, Ratio] = {}
    for node, limit in limits.items():
        match node:
            case Constant(value):
                found[node] = made.constant(value)
            case Symbol(name):
                found[node] = made.column(name)
            case Apply():
                found[node] = made.apply(node, [found[arg] for arg in node.args], limit)
                made.narrow(found[node], limit)
    return made.program({name: found[node] for name, node in roots.items()})


def _floor(value: Fraction, unit: Fraction, times: int = 1) -> int:
    """Return how many whole units there are in so many *times* a value."""
    return times * value.numerator * unit.denominator // (value.denominator * unit.numerator)


def _without(steps: Sequence[int], others: Sequence[int]) -> tuple[int, ...]:
    """Return *steps* less one of each of *others*."""
    rest = list(steps)
    for step in others:
        if step in rest:
            rest.remove(step)
    return tuple(rest)


class _Lowering:
    """The rules of the operators, in steps of a builder."""

    def __init__(self, columns: Mapping[str, Shape | Fraction]) -> None:
        self.columns = columns
        self.steps = Builder()
        self.required: list[int] = []
        self.beyond = False
        self.zero, self.one = self.constant(Fraction(0)), self.constant(Fraction(1))
        self.inputs = {
            name: self.steps.input(name, *shape.values)
            for name, shape in columns.items()
            if isinstance(shape, Shape)
        }

    def program(self, found: Mapping[str, Ratio]) -> Program:
        """Return the program of the numbers *found*, by name."""
        results = {
            name: (
                self.times(value.top, value.unit.numerator),
                self.times(self.product(value.under), value.unit.denominator),
            )
            for name, value in found.items()
        }
        inputs = {n: step for n, step in self.inputs.items() if self.steps.value(step) is None}
        return self.steps.program(results, inputs, tuple(self.required), beyond=self.beyond)

    # Numbers

    def narrow(self, value: Ratio, limit: Interval) -> None:
        """Note the range that is proved of a number."""
        if not value.under and limit.low is not None and limit.high is not None:
            self.steps.narrow(
                value.top, -_floor(-limit.low, value.unit), _floor(limit.high, value.unit)
            )

    def constant(self, value: Fraction) -> Ratio:
        if value.numerator > 0:
            return Ratio(value, self.steps.constant(1))
        if value.numerator < 0:
            return Ratio(-value, self.steps.constant(-1))
        return Ratio(_ONE, self.steps.constant(0))

    def column(self, name: str) -> Ratio:
        shape = self.columns[name]
        if isinstance(shape, Fraction):
            return self.constant(shape)
        under = (
            (self.inputs[name + DENOMINATOR_SUFFIX],)
            if name + DENOMINATOR_SUFFIX in self.inputs
            else ()
        )
        return Ratio(Fraction(1, shape.scale), self.inputs[name], under)

    def times(self, step: int, factor: int) -> int:
        if factor == 1:
            return step
        return self.steps.apply(Code.MULTIPLY, step, self.steps.constant(factor))

    def product(self, under: Sequence[int]) -> int:
        return reduce(partial(self.steps.apply, Code.MULTIPLY), under, self.one.top)

    def joined(self, *values: Ratio) -> tuple[list[int], Callable[[int], Ratio]]:
        """Return the numerators of *values* over one denominator, and what makes a number of such a one."""
        real = [value for value in values if self.steps.value(value.top) != 0] or [self.one]
        numerator = gcd(*[value.unit.numerator for value in real])
        denominator = lcm(*[value.unit.denominator for value in real])
        under: tuple[int, ...] = ()
        for value in real:
            under = tuple(sorted(under + _without(value.under, under)))
        tops = []
        for value in values:
            top, bottom = value.unit.as_integer_ratio()
            factor = top * denominator // (bottom * numerator)
            if value.under == under:
                tops.append(self.times(value.top, factor))
            else:  # the small factors first, so that only one product is wide
                rest = self.times(self.product(_without(under, value.under)), factor)
                tops.append(self.steps.apply(Code.MULTIPLY, value.top, rest))
        return tops, lambda top: Ratio(Fraction(numerator, denominator), top, under)

    def joint(self, code: Code, *values: Ratio) -> Ratio:
        """Return *code* of numbers, which may be done to their numerators."""
        tops, number = self.joined(*values)
        return number(reduce(partial(self.steps.apply, code), tops))

    def gathered(self, code: Code, values: Sequence[Ratio]) -> Ratio:
        """Return the sum or an extreme of many numbers: those with one divisor first, then two by two.

        Only the last few steps then need the common denominator of all, which is wide.
        """
        alike: dict[tuple[int, ...], list[Ratio]] = {}
        for value in values:
            alike.setdefault(value.under, []).append(value)
        parts = [self.joint(code, *group) for group in alike.values()]
        while len(parts) > 1:
            parts.sort(key=self._width)
            parts[:2] = [self.joint(code, *parts[:2])]
        return parts[0] if parts else self.zero

    def _width(self, value: Ratio) -> int:
        divisors = sum(self.steps.bounds[step][1].bit_length() for step in value.under)
        return divisors + value.unit.denominator.bit_length()

    def multiply(self, a: Ratio, b: Ratio) -> Ratio:
        top = self.steps.apply(Code.MULTIPLY, a.top, b.top)
        return Ratio(a.unit * b.unit, top, tuple(sorted(a.under + b.under)))

    def inverse(self, value: Ratio) -> Ratio:
        """Return 1 / *value*; where it is zero, anything."""
        size = value.top
        top = self.product(value.under)
        if self.steps.bounds[value.top][0] < 0:
            opposite = self.steps.apply(Code.SUBTRACT, self.zero.top, value.top)
            size = self.steps.apply(Code.MAXIMUM, value.top, opposite)
            is_positive = self.at_least(value, self.zero)
            sign = self.select(is_positive, self.one, self.constant(-_ONE))
            top = self.steps.apply(Code.MULTIPLY, sign.top, top)
        size = self.steps.apply(Code.MAXIMUM, size, self.one.top)
        known = self.steps.value(size)
        if known is not None:
            return Ratio(1 / (value.unit * known), top)
        return Ratio(1 / value.unit, top, (size,))

    def floor(self, value: Ratio) -> Ratio:
        """Return the greatest whole number that is at most *value*."""
        top = self.times(value.top, value.unit.numerator)
        bottom = self.times(self.product(value.under), value.unit.denominator)
        return Ratio(_ONE, self.steps.apply(Code.DIVIDE, top, bottom))

    def rounded(self, value: Ratio, limit: Interval, decimals: int, mode: RoundingMode) -> Ratio:
        """Return *value* rounded, which lies within *limit*."""
        unit, minus = self.constant(Fraction(10**decimals)), self.constant(Fraction(-1))
        value = self.multiply(value, unit)
        opposite = self.multiply(value, minus)
        is_positive = limit.low is not None and limit.low >= 0
        match mode:
            case RoundingMode.FLOOR:
                found = self.floor(value)
            case RoundingMode.CEILING:
                found = self.multiply(self.floor(opposite), minus)
            case RoundingMode.HALF_EVEN:
                found = self.nearest_even(value)
            case RoundingMode.HALF_UP if is_positive:
                found = self.floor(self.joint(Code.ADD, value, self.constant(Fraction(1, 2))))
            case RoundingMode.DOWN if is_positive:
                found = self.floor(value)
            case _:  # away from zero at a half, or cut off towards it
                more = self.constant(Fraction(int(mode is RoundingMode.HALF_UP), 2))
                size = self.joint(Code.MAXIMUM, value, opposite)
                size = self.floor(self.joint(Code.ADD, size, more))
                self.narrow(size, hull((limit, -limit)) * Interval.point(unit.unit))
                sign = self.at_least(value, self.zero)
                found = self.select(sign, size, self.multiply(size, minus))
        return self.multiply(found, self.constant(Fraction(1, 10**decimals)))

    def nearest_even(self, value: Ratio) -> Ratio:
        """Return the nearest whole number; of two, the even one."""
        half = self.constant(Fraction(1, 2))
        raised = self.joint(Code.ADD, value, half)
        nearest = self.floor(raised)
        even = self.multiply(self.floor(self.multiply(nearest, half)), self.constant(Fraction(2)))
        return self.select(self.equal(raised, nearest), even, nearest)

    def foreign(self, limit: Interval, decimals: int) -> Ratio:
        """Return a number that only the exact fold can compute, so that it runs the whole program."""
        self.beyond, unit = True, Fraction(1, 10**decimals)
        low = -UNBOUNDED_LIMIT if limit.low is None else int(limit.low / unit)
        high = UNBOUNDED_LIMIT if limit.high is None else int(limit.high / unit)
        name = f"#{len(self.steps.bounds)}"  # each is a number of its own
        return Ratio(unit, self.steps.input(name, low, high))

    # Conditions: steps that are 1 or 0

    def at_least(self, a: Ratio, b: Ratio) -> int:
        # Held against a constant, a numerator need not be scaled.
        left = self.steps.value(a.top)
        right = self.steps.value(b.top)
        if right is not None and (right == 0 or not (a.under or b.under)):
            least = -_floor(b.unit, a.unit, -right)
            return self.steps.apply(Code.AT_LEAST, a.top, self.steps.constant(least))
        if left is not None and (left == 0 or not (a.under or b.under)):
            most = _floor(a.unit, b.unit, left)
            return self.steps.apply(Code.AT_LEAST, self.steps.constant(most), b.top)
        return self.steps.apply(Code.AT_LEAST, *self.joined(a, b)[0])

    def equal(self, a: Ratio, b: Ratio) -> int:
        return self.both(self.at_least(a, b), self.at_least(b, a))

    def both(self, a: int, b: int) -> int:
        return self.steps.apply(Code.MULTIPLY, a, b)

    def negated(self, condition: int) -> int:
        return self.steps.negated(condition)

    def holds(self, value: Ratio) -> int:
        """Return a number as a condition: it holds where it is not zero."""
        low, high = self.steps.bounds[value.top]
        return value.top if low >= 0 and high <= 1 else self.negated(self.equal(value, self.zero))

    def select(self, condition: int, then: Ratio, otherwise: Ratio) -> Ratio:
        known = self.steps.value(condition)
        if known is not None:
            return then if known else otherwise
        tops, number = self.joined(then, otherwise)
        return number(self.steps.apply(Code.SELECT, condition, *tops))

    def inside(self, band: Band, value: Ratio) -> int:
        """Return the condition that *value* is in the band: not beyond either limit."""
        found = self.one.top
        for limit, is_in, is_low in (
            (band.low, band.with_low, True),
            (band.high, band.with_high, False),
        ):
            if limit is not None:
                greater, smaller = value, self.constant(limit)
                if not is_low:
                    greater, smaller = smaller, greater
                holds = (
                    self.at_least(greater, smaller)
                    if is_in
                    else self.negated(self.at_least(smaller, greater))
                )
                found = self.both(found, holds)
        return found

    def table(self, values: Sequence[Ratio], table: Table) -> Ratio:
        """Return the points of the first row that holds; where none does, the row has no result here."""
        points = self.constant(table.otherwise or Fraction(0))
        covered = self.steps.constant(int(table.otherwise is not None))
        for row in reversed(table.rows):
            holds = reduce(self.both, map(self.inside, row.bands, values), self.one.top)
            covered = self.steps.apply(Code.MAXIMUM, covered, holds)
            points = self.select(holds, self.constant(row.points), points)
        if self.steps.value(covered) != 1:
            self.required.append(covered)
        return points

    def apply(self, node: Apply, v: Sequence[Ratio], limit: Interval) -> Ratio:
        """Return an operator of numbers, whose value lies within *limit*."""
        match node.op:
            case Op.ADD | Op.MINIMUM | Op.MAXIMUM:
                return self.gathered(Code[node.op.name], v)
            case Op.SUBTRACT:
                return self.joint(Code.SUBTRACT, *v)
            case Op.MULTIPLY:
                return reduce(self.multiply, v)
            case Op.DIVIDE:
                return self.multiply(v[0], self.inverse(v[1]))
            case Op.RATIO:
                quotient = self.multiply(v[0], self.inverse(v[1]))
                return self.select(self.equal(v[1], self.zero), v[2], quotient)
            case Op.STEPS:
                beyond = self.joint(Code.SUBTRACT, v[0], v[1])
                count = self.floor(self.multiply(beyond, self.inverse(v[2])))
                return self.joint(Code.MAXIMUM, count, self.zero)
            case Op.WHEN:
                return self.select(self.holds(v[0]), v[1], v[2])
            case Op.ROUND:
                return self.rounded(v[0], limit, *cast("tuple[int, RoundingMode]", node.data))
            case Op.TABLE:
                return self.table(v, cast("Table", node.data))
            case Op.LABEL:
                return v[0]
            case Op.ROOT | Op.LOGARITHM:
                data = node.data if isinstance(node.data, tuple) else (node.data,)
                return self.foreign(limit, cast("int", data[-1]))
        return Ratio(_ONE, self._condition(node.op, v))

    def _condition(self, op: Op, v: Sequence[Ratio]) -> int:
        match op:
            case Op.AT_LEAST:
                return self.at_least(v[0], v[1])
            case Op.MORE:
                return self.negated(self.at_least(v[1], v[0]))
            case Op.EQUAL:
                return self.equal(v[0], v[1])
            case Op.NOT:
                return self.negated(self.holds(v[0]))
            case Op.ALL:
                return reduce(self.both, map(self.holds, v))
        return reduce(partial(self.steps.apply, Code.MAXIMUM), map(self.holds, v))
