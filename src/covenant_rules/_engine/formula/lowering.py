"""Lowering: turns formulas over fractions into the operations over whole numbers of `program.py`.

The program runs on a *column* of values for each symbol, which holds their numerators over one denominator.
An `int` here is mostly the number of an operation, not a value, and a condition is an operation that gives 1 or 0.
A fraction is a `Ratio`: a fixed `factor`, times the operation `top`, over the product of the `divisors`.

Every operation has bounds that follow from those of the columns and from the range of the formula, so that whatever
runs the program can choose its arithmetic by proof.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from fractions import Fraction
from functools import partial, reduce
from math import gcd, lcm
from typing import NamedTuple, cast

from attrs import frozen

from covenant_rules._common.diagnostics import RuleError
from covenant_rules._common.semantics import undone
from covenant_rules._engine.formula.interval import Interval, hull
from covenant_rules._engine.formula.program import (
    Bounds,
    Builder,
    Code,
    Program,
    UnsupportedFormulaError,
)
from covenant_rules._engine.formula.ranges import ranges
from covenant_rules._engine.formula.rounding import RoundingMode
from covenant_rules._engine.formula.table import Band, Table
from covenant_rules._engine.formula.tree import Apply, Constant, Node, Op, Symbol

UNBOUNDED_LIMIT = 10**12  # stands for the end of a quantity that has none
# The column `x/` holds a denominator for each row of the column `x`.
DENOMINATOR_SUFFIX = "/"
_ONE = Fraction(1)


@frozen
class Shape:
    """What is known of a column before any row of it: the bounds of its numerators, and its denominator.

    Where each row has a denominator too, *limits* may give the range that the caller vouches for.
    """

    numerator_bounds: Bounds
    scale: int = 1
    limits: Interval | None = None

    @property
    def range(self) -> Interval:
        """The range of the numbers."""
        return Interval(*(Fraction(end, self.scale) for end in self.numerator_bounds))


class Ratio(NamedTuple):
    """A number: a constant *factor* above zero times the operation *top*, over the product of operations above zero.

    One that is costly to compute so has an *estimate* too: an operation in floats, which needs no common denominator.
    """

    factor: Fraction
    top: int
    divisors: tuple[int, ...] = ()
    estimate: int | None = None


def lower_to_program(
    roots: Mapping[str, Node],
    columns: Mapping[str, Shape | Fraction],
    *,
    with_estimates: bool = True,
) -> Program:
    """Return the program of *roots*.

    Args:
        roots: formulas by name.
        columns: for each of their symbols the shape of its column, or its value in all rows.
        with_estimates: whether costly roundings and comparisons get operations in floats too.

    Raises:
        UnsupportedFormulaError: a divisor may be zero.
        KeyError: a symbol is not among the columns.
    """
    try:
        limits = ranges(tuple(roots.values()), _column_ranges(columns))
    except RuleError as error:
        raise UnsupportedFormulaError from error
    lowering = _Lowering(columns, with_estimates=with_estimates)
    lowered: dict[Node, Ratio] = {}
    for node, limit in limits.items():  # arguments come before their operators
        match node:
            case Constant(value):
                lowered[node] = lowering.constant(value)
            case Symbol(name):
                lowered[node] = lowering.column(name)
            case Apply():
                lowered[node] = lowering.apply(node, [lowered[arg] for arg in node.args], limit)
                lowering.narrow(lowered[node], limit)
    return lowering.program({name: lowered[node] for name, node in roots.items()})


def _column_ranges(columns: Mapping[str, Shape | Fraction]) -> dict[str, Interval]:
    """Return the range of each column, from its `Shape`, or from the one value that all its rows have."""
    column_ranges = {}
    for name, shape in columns.items():
        has_row_denominators = name + DENOMINATOR_SUFFIX in columns
        if not isinstance(shape, Shape):
            column_ranges[name] = Interval.point(shape)
        elif not has_row_denominators:
            column_ranges[name] = shape.range
        elif shape.limits is not None:  # the caller vouches for this range of the quotients
            column_ranges[name] = shape.limits
        else:
            # Only the numerators are bounded, and a large denominator brings a number as near to 0 as it likes.
            column_ranges[name] = hull((shape.range, Interval.of(0, 0)))
    return column_ranges


def _floor(value: Fraction, *, over: Fraction, times: int = 1) -> int:
    """Return `times × value / over`, rounded down."""
    return times * value.numerator * over.denominator // (value.denominator * over.numerator)


def _ceiling(value: Fraction, *, over: Fraction, times: int = 1) -> int:
    """Return `times × value / over`, rounded up."""
    return -(-times * value.numerator * over.denominator // (value.denominator * over.numerator))


def _without(operations: Sequence[int], others: Sequence[int]) -> tuple[int, ...]:
    """Return *operations* less one of each of *others*."""
    rest = list(operations)
    for operation in others:
        if operation in rest:
            rest.remove(operation)
    return tuple(rest)


class _Lowering:
    """Adds each operator's operations to the `builder`, whose `value` of an operation is None unless it is constant.

    Attributes:
        columns: for each symbol the shape of its column, or its value in all rows.
        inputs: the operation that reads the numerators of each column.
        required: the conditions without which a row has no result.
        needs_fractions: whether the formulas hold a function that no operation can compute.
    """

    def __init__(self, columns: Mapping[str, Shape | Fraction], *, with_estimates: bool) -> None:
        self.with_estimates = with_estimates
        self.columns = columns
        self.builder = Builder()
        self.required: list[int] = []
        self.needs_fractions = False
        self.zero = self.constant(Fraction(0))
        self.one = self.constant(Fraction(1))
        self.products: dict[tuple[int, ...], int] = {(): self.one.top}  # by their divisors
        self.inputs = {
            name: self.builder.input(name, *shape.numerator_bounds)
            for name, shape in columns.items()
            if isinstance(shape, Shape)
        }

    def program(self, numbers: Mapping[str, Ratio]) -> Program:
        """Return the program that gives a numerator and a denominator for each of the named *numbers*."""
        results = {
            name: (
                self.times(value.top, value.factor.numerator),
                self.times(self.product(value.divisors), value.factor.denominator),
            )
            for name, value in numbers.items()
        }
        # A column with only one possible value has become a constant, and is no input.
        varying = {
            name: top for name, top in self.inputs.items() if self.builder.value(top) is None
        }
        return self.builder.program(
            results, varying, tuple(self.required), needs_fractions=self.needs_fractions
        )

    # Estimates

    def is_costly(self, value: Ratio, parts: Sequence[Ratio]) -> bool:
        """Say whether *value* is better estimated from its *parts* than computed for every row."""
        if not self.with_estimates or self.builder.value(value.top) == 0:
            return False
        if len(value.divisors) > 1 or self.builder.is_wide(value.top):
            return True
        return any(part.estimate is not None for part in parts)

    def needs_estimate(self, *args: int) -> bool:
        """Say whether a division or a comparison of the operations *args* would take more than 64 bits."""
        return self.with_estimates and any(map(self.builder.is_wide, args))

    def estimate_of(self, value: Ratio) -> int:
        """Return the operation in floats of any number; a cheap one is computed exactly, and divided then."""
        if value.estimate is not None:
            return value.estimate
        factor = map(self.builder.constant, value.factor.as_integer_ratio())
        return self.builder.in_floats(Code.QUOTIENT, *factor, value.top, *value.divisors)

    def with_estimate(self, value: Ratio, code: Code, *parts: Ratio) -> Ratio:
        """Return *value*, which is the *code* of some *parts*, with an estimate if it is costly."""
        if not self.is_costly(value, parts):
            return value
        estimate = reduce(partial(self.builder.in_floats, code), map(self.estimate_of, parts))
        return value._replace(estimate=estimate)

    # Numbers

    def narrow(self, value: Ratio, limit: Interval) -> None:
        """Tighten the bounds of a number's `top` to the range *limit* that is proved of the number."""
        if not value.divisors and limit.low is not None and limit.high is not None:
            low = _ceiling(limit.low, over=value.factor)
            high = _floor(limit.high, over=value.factor)
            self.builder.narrow(value.top, low, high)

    def constant(self, value: Fraction) -> Ratio:
        """Return *value* as a `Ratio`. Its factor must be above zero, so the top holds the sign: 1, −1 or 0."""
        if value.numerator > 0:
            return Ratio(value, self.builder.constant(1))
        if value.numerator < 0:
            return Ratio(-value, self.builder.constant(-1))
        return Ratio(_ONE, self.builder.constant(0))

    def column(self, name: str) -> Ratio:
        """Return the number of the symbol *name*: its column over its scale, and over any column of denominators."""
        shape = self.columns[name]
        if isinstance(shape, Fraction):  # all rows have this value
            return self.constant(shape)
        denominators = name + DENOMINATOR_SUFFIX
        divisors = (self.inputs[denominators],) if denominators in self.inputs else ()
        return Ratio(Fraction(1, shape.scale), self.inputs[name], divisors)

    def times(self, operation: int, factor: int) -> int:
        """Return the operation that multiplies *operation* by the plain number *factor*."""
        if factor == 1:
            return operation
        return self.builder.apply(Code.MULTIPLY, operation, self.builder.constant(factor))

    def product(self, divisors: tuple[int, ...]) -> int:
        if divisors not in self.products:
            self.products[divisors] = reduce(partial(self.builder.apply, Code.MULTIPLY), divisors)
        return self.products[divisors]

    def united(self, divisors: tuple[int, ...], others: tuple[int, ...]) -> tuple[int, ...]:
        """Return *divisors* with those *others* that they lack, and note their product as one more multiplication."""
        lacking = _without(others, divisors)
        united = tuple(sorted(divisors + lacking))
        if united not in self.products:
            factors = self.product(divisors), self.product(lacking)
            self.products[united] = self.builder.apply(Code.MULTIPLY, *factors)
        return united

    def common_denominator(self, *values: Ratio) -> tuple[list[int], Callable[[int], Ratio]]:
        """Bring *values* to one factor and the same divisors, so that their tops can be added or compared.

        Return their new `top` operations, and a function that makes a `Ratio` of any operation on that scale.
        For `x / 2` and `y / 3`, the common factor is 1/6, and the tops are `3 × x` and `2 × y`.
        """
        # A constant zero fits any scale, so it has no say.
        not_zero = [value for value in values if self.builder.value(value.top) != 0] or [self.one]
        # The greatest factor of which each value's own is a whole multiple.
        numerator = gcd(*[value.factor.numerator for value in not_zero])
        denominator = lcm(*[value.factor.denominator for value in not_zero])
        # Each divisor, as often as any one value has it.
        divisors: tuple[int, ...] = ()
        for value in not_zero:
            divisors = self.united(divisors, value.divisors)
        # Multiply each top by what its value lacks of that factor and those divisors.
        tops = []
        for value in values:
            own_numerator, own_denominator = value.factor.as_integer_ratio()
            multiple = own_numerator * denominator // (own_denominator * numerator)
            if value.divisors == divisors:
                tops.append(self.times(value.top, multiple))
            else:  # the small factors first, so that only one product has many digits
                lacking = self.times(self.product(_without(divisors, value.divisors)), multiple)
                tops.append(self.builder.apply(Code.MULTIPLY, value.top, lacking))
        return tops, lambda top: Ratio(Fraction(numerator, denominator), top, divisors)

    def combine(self, code: Code, *values: Ratio) -> Ratio:
        """Return the sum, difference, minimum or maximum of *values*, computed over a common denominator."""
        if len(values) == 1 and self.builder.value(values[0].top) != 0:  # a zero loses its scale
            return values[0]
        tops, ratio_with_top = self.common_denominator(*values)
        result = ratio_with_top(reduce(partial(self.builder.apply, code), tops))
        return self.with_estimate(result, code, *values)

    def combine_many(self, code: Code, values: Sequence[Ratio]) -> Ratio:
        """Return the sum or an extreme of many numbers: those with the same divisors first, then two by two.

        Only the last few operations then need the common denominator of all, which has many digits.
        """
        by_divisors: dict[tuple[int, ...], list[Ratio]] = {}
        for value in values:
            by_divisors.setdefault(value.divisors, []).append(value)
        parts = [self.combine(code, *group) for group in by_divisors.values()]
        while len(parts) > 1:
            parts.sort(key=self._denominator_bits)
            parts[:2] = [self.combine(code, *parts[:2])]
        return parts[0] if parts else self.zero

    def _denominator_bits(self, value: Ratio) -> int:
        bounds = (self.builder.bounds[operation] for operation in value.divisors)
        return sum(high.bit_length() for _, high in bounds) + value.factor.denominator.bit_length()

    def multiply(self, a: Ratio, b: Ratio) -> Ratio:
        top = self.builder.apply(Code.MULTIPLY, a.top, b.top)
        product = Ratio(a.factor * b.factor, top, tuple(sorted(a.divisors + b.divisors)))
        return self.with_estimate(product, Code.MULTIPLY, a, b)

    def inverse(self, value: Ratio) -> Ratio:
        """Return 1 / *value*, by swapping its top and its divisors; where it is zero, anything."""
        zero_top = self.zero.top
        one_top = self.one.top
        top = self.product(value.divisors)
        lowest, _ = self.builder.bounds[value.top]
        if lowest < 0:
            # A divisor must be positive, so it is the absolute value, and the sign goes to the top.
            opposite = self.builder.apply(Code.SUBTRACT, zero_top, value.top)
            absolute = self.builder.apply(Code.MAXIMUM, value.top, opposite)
            is_not_negative = self.at_least(value, self.zero)
            sign_top = self.select(is_not_negative, self.one, self.constant(-_ONE)).top
            top = self.builder.apply(Code.MULTIPLY, sign_top, top)
        else:
            absolute = value.top
        divisor = self.builder.apply(Code.MAXIMUM, absolute, one_top)  # never zero
        # A constant divisor goes into the fixed factor, where it costs no operation.
        constant = self.builder.value(divisor)
        if constant is not None:
            return Ratio(1 / (value.factor * constant), top)
        estimate = None
        if value.estimate is not None:
            estimate = self.builder.in_floats(Code.INVERSE, value.estimate)
        return Ratio(1 / value.factor, top, (divisor,), estimate)

    def floor(self, value: Ratio) -> Ratio:
        """Return the greatest whole number that is at most *value*."""
        top = self.times(value.top, value.factor.numerator)
        bottom = self.times(self.product(value.divisors), value.factor.denominator)
        if value.estimate is None and not self.needs_estimate(top, bottom):
            return Ratio(_ONE, self.builder.apply(Code.DIVIDE, top, bottom))
        return Ratio(_ONE, self.builder.decision(Code.DIVIDE, top, bottom, self.estimate_of(value)))

    def rounded(self, value: Ratio, limit: Interval, decimals: int, mode: RoundingMode) -> Ratio:
        """Return *value* rounded to *decimals*; the result is known to lie within *limit*.

        The value is shifted by so many decimals, rounded to a whole number by means of `floor`, and shifted back.
        """
        shift = self.constant(Fraction(10**decimals))
        minus_one = self.constant(Fraction(-1))
        shifted = self.multiply(value, shift)
        opposite = self.multiply(shifted, minus_one)
        is_never_negative = limit.low is not None and limit.low >= 0
        match mode:
            case RoundingMode.FLOOR:
                whole = self.floor(shifted)
            case RoundingMode.CEILING:
                whole = self.multiply(self.floor(opposite), minus_one)
            case RoundingMode.HALF_EVEN:
                whole = self.nearest_even(shifted)
            case RoundingMode.HALF_UP if is_never_negative:
                whole = self.floor(self.combine(Code.ADD, shifted, self.constant(Fraction(1, 2))))
            case RoundingMode.DOWN if is_never_negative:
                whole = self.floor(shifted)
                if not undone("down-stops-at-zero"):  # the value itself may be -0.3, which gives 0
                    whole = self.combine(Code.MAXIMUM, whole, self.zero)
            case _:
                # HALF_UP or DOWN of either sign: round the absolute value, and restore the sign.
                offset = Fraction(1, 2) if mode is RoundingMode.HALF_UP else Fraction(0)
                addend = self.constant(offset)
                absolute = self.combine(Code.MAXIMUM, shifted, opposite)
                size = self.floor(self.combine(Code.ADD, absolute, addend))
                # The result's limits bound its absolute value too, which keeps later operations small.
                limit_of_either_sign = hull((limit, -limit))
                shifted_limit = limit_of_either_sign * Interval.point(shift.factor)
                self.narrow(size, shifted_limit)
                is_not_negative = self.at_least(shifted, self.zero)
                whole = self.select(is_not_negative, size, self.multiply(size, minus_one))
        return self.multiply(whole, self.constant(Fraction(1, 10**decimals)))

    def nearest_even(self, value: Ratio) -> Ratio:
        """Return the nearest whole number; of two, the even one."""
        half = self.constant(Fraction(1, 2))
        raised = self.combine(Code.ADD, value, half)
        nearest = self.floor(raised)
        # A tie was rounded up, so it takes the even number at or below that: 2.5 gives 3, and then 2.
        even = self.multiply(self.floor(self.multiply(nearest, half)), self.constant(Fraction(2)))
        is_tie = self.equal(raised, nearest)
        return self.select(is_tie, even, nearest)

    def placeholder(self, limit: Interval, decimals: int) -> Ratio:
        """Return a new input in place of a root or a logarithm, and mark the program as one that cannot be run.

        Its bounds still tell a table's plan how large the denominators of the results may get.
        """
        self.needs_fractions = True
        unit = Fraction(1, 10**decimals)
        low = -UNBOUNDED_LIMIT if limit.low is None else int(limit.low / unit)
        high = UNBOUNDED_LIMIT if limit.high is None else int(limit.high / unit)
        unique_name = f"#{len(self.builder.bounds)}"
        return Ratio(unit, self.builder.input(unique_name, low, high))

    # Conditions: operations that are 1 or 0

    def at_least(self, a: Ratio, b: Ratio) -> int:
        """Return the condition `a >= b`."""
        left, right = self._sides(a, b)
        if not self.needs_estimate(left, right):
            return self.builder.apply(Code.AT_LEAST, left, right)
        difference = self.builder.in_floats(Code.SUBTRACT, self.estimate_of(a), self.estimate_of(b))
        return self.builder.decision(Code.AT_LEAST, left, right, difference)

    def _sides(self, a: Ratio, b: Ratio) -> Sequence[int]:
        """Return two operations, of which the first is at least the second just where `a >= b`.

        Against a constant, the other side's `top` is compared with a whole number, and need not be scaled.
        So `top / 10 >= 2.55` becomes `top >= 26`. That works if neither side has divisors, or if the constant is zero,
        since divisors are positive and change no sign.
        """
        a_constant = self.builder.value(a.top)
        b_constant = self.builder.value(b.top)
        has_divisors = bool(a.divisors or b.divisors)
        if b_constant is not None and (b_constant == 0 or not has_divisors):
            least = _ceiling(b.factor, times=b_constant, over=a.factor)
            return a.top, self.builder.constant(least)
        if a_constant is not None and (a_constant == 0 or not has_divisors):
            most = _floor(a.factor, times=a_constant, over=b.factor)
            return self.builder.constant(most), b.top
        tops, _ = self.common_denominator(a, b)
        return tops

    def equal(self, a: Ratio, b: Ratio) -> int:
        return self.both(self.at_least(a, b), self.at_least(b, a))

    def both(self, a: int, b: int) -> int:
        return self.builder.apply(Code.MULTIPLY, a, b)

    def negated(self, condition: int) -> int:
        return self.builder.negated(condition)

    def holds(self, value: Ratio) -> int:
        """Return a number as a condition: it holds where it is not zero."""
        low, high = self.builder.bounds[value.top]
        return value.top if low >= 0 and high <= 1 else self.negated(self.equal(value, self.zero))

    def select(self, condition: int, then: Ratio, otherwise: Ratio) -> Ratio:
        """Return `then if condition else otherwise`. Over a common denominator, only the top has to be selected."""
        constant = self.builder.value(condition)
        if constant is not None:
            return then if constant else otherwise
        tops, ratio_with_top = self.common_denominator(then, otherwise)
        result = ratio_with_top(self.builder.apply(Code.SELECT, condition, *tops))
        if not self.is_costly(result, (then, otherwise)):
            return result
        branches = map(self.estimate_of, (then, otherwise))
        return result._replace(estimate=self.builder.in_floats(Code.SELECT, condition, *branches))

    def inside(self, band: Band, value: Ratio) -> int:
        """Return the condition that *value* is in the band: not beyond either limit."""
        condition = self.one.top
        if band.low is not None:
            is_above = self._exceeds(value, self.constant(band.low), or_equal=band.with_low)
            condition = self.both(condition, is_above)
        if band.high is not None:
            is_below = self._exceeds(self.constant(band.high), value, or_equal=band.with_high)
            condition = self.both(condition, is_below)
        return condition

    def _exceeds(self, a: Ratio, b: Ratio, *, or_equal: bool) -> int:
        return self.at_least(a, b) if or_equal else self.negated(self.at_least(b, a))

    def table(self, values: Sequence[Ratio], table: Table) -> Ratio:
        """Return the points of the first row of *table* that holds. That some row holds becomes `required`."""
        points = self.constant(table.otherwise or Fraction(0))
        covered = self.builder.constant(int(table.otherwise is not None))
        for row in reversed(table.rows):  # an earlier row then overrides the later ones
            holds = reduce(self.both, map(self.inside, row.bands, values), self.one.top)
            covered = self.builder.apply(Code.MAXIMUM, covered, holds)
            points = self.select(holds, self.constant(row.points), points)
        if self.builder.value(covered) != 1:
            self.required.append(covered)
        return points

    def apply(self, node: Apply, args: Sequence[Ratio], limit: Interval) -> Ratio:
        """Return the operator *node* of its lowered *args*; its value is known to lie within *limit*.

        Each operator is written with the few that whole numbers have: a division, for example, is a product with the
        inverse. What is left after the cases is a condition, whose value is 1 or 0.
        """
        match node.op:
            case Op.ADD | Op.MINIMUM | Op.MAXIMUM:
                return self.combine_many(Code[node.op.name], args)
            case Op.SUBTRACT:
                return self.combine(Code.SUBTRACT, *args)
            case Op.MULTIPLY:
                return reduce(self.multiply, args)
            case Op.DIVIDE:
                return self.multiply(args[0], self.inverse(args[1]))
            case Op.RATIO:
                part, whole, if_zero = args
                quotient = self.multiply(part, self.inverse(whole))
                return self.select(self.equal(whole, self.zero), if_zero, quotient)
            case Op.STEPS:
                value, threshold, step_size = args
                excess = self.combine(Code.SUBTRACT, value, threshold)
                count = self.floor(self.multiply(excess, self.inverse(step_size)))
                return self.combine(Code.MAXIMUM, count, self.zero)
            case Op.WHEN:
                condition, then, otherwise = args
                return self.select(self.holds(condition), then, otherwise)
            case Op.ROUND:
                decimals, mode = cast("tuple[int, RoundingMode]", node.data)
                return self.rounded(args[0], limit, decimals, mode)
            case Op.TABLE:
                return self.table(args, cast("Table", node.data))
            case Op.LABEL:
                return args[0]
            case Op.ROOT | Op.LOGARITHM:
                # A root's data is its degree and its decimals, a logarithm's only the decimals.
                precision = node.data[-1] if isinstance(node.data, tuple) else node.data
                return self.placeholder(limit, cast("int", precision))
        return Ratio(_ONE, self._condition(node.op, args))

    def _condition(self, op: Op, args: Sequence[Ratio]) -> int:
        match op:
            case Op.AT_LEAST:
                return self.at_least(args[0], args[1])
            case Op.MORE:
                return self.negated(self.at_least(args[1], args[0]))
            case Op.EQUAL:
                return self.equal(args[0], args[1])
            case Op.NOT:
                return self.negated(self.holds(args[0]))
            case Op.ALL:
                return reduce(self.both, map(self.holds, args))
        # ANY is the greatest of its conditions.
        return reduce(partial(self.builder.apply, Code.MAXIMUM), map(self.holds, args))
