"""Closed intervals of exact numbers, open-ended where an end is None.

The same arithmetic proves a rule's limits, scores a unit while figures are missing, and finds the points that a
whole covenant can reach. An interval that holds only one number is *settled*.
"""

from __future__ import annotations

import operator
from collections.abc import Callable, Iterable, Sequence
from decimal import ROUND_DOWN, ROUND_HALF_UP, Context, Decimal, localcontext
from fractions import Fraction
from math import isfinite
from numbers import Rational, Real
from typing import TYPE_CHECKING, TypeAlias

from attrs import frozen

from covenant_rules._common.diagnostics import NumberError, diagnostic
from covenant_rules._common.language import decimal_places, exact_text
from covenant_rules._engine.formula.computed_numbers import (
    is_huge_decimal,
    round_to_float_precision,
)
from covenant_rules._engine.formula.rationals import (
    NO_HIGH,
    NO_LOW,
    Bounds,
    bounds_from_ends,
    product,
)
from covenant_rules._engine.formula.rounding import RoundingMode, round_exact

End = Fraction | None
Operand: TypeAlias = "Interval | int | float | Fraction | Decimal"
NOTHING = Fraction(0)
FORMAT_DIGITS = 200  # far more than any format asks for
ACCOUNT_DECIMALS = 2


@frozen(eq=False)
class Interval:
    """All numbers from *low* to *high*, both included; None means without limit.

    Points are an interval, since a missing figure leaves them open. Settled points hold one number. They equal it,
    and compare and compute with any number; a float counts with its first 15 digits. A format rounds them half up,
    and 0 is false. An open range equals no number, so it is true, and raises `TypeError` for `<`, `float` and a format.

    >>> points = Interval.of("45.325", "45.325")
    >>> points > 45, points * 2 == Fraction("90.65"), f"{points:.2f}"
    (True, True, '45.33')
    >>> Interval.of(0, 10).contains(Fraction(10))
    True
    """

    low: End
    high: End

    @classmethod
    def of(cls, low: int | str | Fraction, high: int | str | Fraction) -> Interval:
        """Return the interval between two exact numbers."""
        if low == high:  # `exact` is told at once where both ends are one object
            return cls.point(Fraction(low))
        return cls(Fraction(low), Fraction(high))

    @classmethod
    def point(cls, value: Fraction) -> Interval:
        """Return the interval that holds *value* alone."""
        return cls(value, value)

    @property
    def exact(self) -> Fraction | None:
        """The only number of the interval, or None where it holds more than one."""
        return self.low if self.low is self.high or self.low == self.high else None

    def __str__(self) -> str:
        """Return the interval as `0..10`, an open end as `…`."""
        return "..".join("…" if e is None else exact_text(e) for e in (self.low, self.high))

    def __format__(self, specification: str) -> str:
        """Format settled points as a `Decimal`, rounded half up; without a specification, return `str`."""
        if not specification:
            return str(self)
        value = self._settled()
        if "." not in specification and decimal_places(value) is None:
            # The format states no precision, and the decimals never end, as those of 1/3.
            value = round_exact(value, ACCOUNT_DECIMALS, RoundingMode.HALF_UP)
        # The quotient is cut off, so that only the format rounds.
        digits = Context(FORMAT_DIGITS, ROUND_DOWN).divide(value.numerator, value.denominator)
        with localcontext(Context(FORMAT_DIGITS, ROUND_HALF_UP)):
            return format(digits, specification)

    def __float__(self) -> float:
        return float(self._settled())

    def __bool__(self) -> bool:
        return self.exact != 0

    def __eq__(self, other: object) -> bool:
        if isinstance(other, Interval):
            return (self.low, self.high) == (other.low, other.high)
        value = self.exact
        if value is None:
            return NotImplemented
        return value == (
            _meant_by(other) if isinstance(other, float) and isfinite(other) else other
        )

    def __hash__(self) -> int:
        value = self.exact
        return hash((self.low, self.high) if value is None else value)

    def __lt__(self, other: Operand) -> bool:
        return self._compare(operator.lt, other)

    def __le__(self, other: Operand) -> bool:
        return self._compare(operator.le, other)

    def __gt__(self, other: Operand) -> bool:
        return self._compare(operator.gt, other)

    def __ge__(self, other: Operand) -> bool:
        return self._compare(operator.ge, other)

    def _compare(
        self, holds: Callable[[Fraction, Fraction | Decimal | float], bool], other: Operand
    ) -> bool:
        # These may be infinite, as no fraction is.
        if isinstance(other, Decimal) or (isinstance(other, float) and not isfinite(other)):
            return holds(self._settled(), other)
        interval = _operand_interval(other)
        if interval is None:
            return NotImplemented  # type: ignore[no-any-return]
        return holds(self._settled(), interval._settled())  # noqa: SLF001

    def _settled(self) -> Fraction:
        """Return the only number of the interval.

        Raises:
            TypeError: it holds several. Programs that try `float` on any value catch this kind.
        """
        value = self.exact
        if value is None:
            raise TypeError(
                f"{self} is an open range, not one number; use its `low` and `high` while "
                "`exact` is None. `card.missing` names the figures that are awaited"
            )
        return value

    def contains(self, value: Fraction) -> bool:
        """Say whether *value* lies in the interval, ends included."""
        return (self.low is None or self.low <= value) and (self.high is None or value <= self.high)

    def within(self, other: Interval) -> bool:
        """Say whether every number of this interval lies in *other*."""
        low = other.low is None or (self.low is not None and self.low >= other.low)
        high = other.high is None or (self.high is not None and self.high <= other.high)
        return low and high

    def __add__(self, other: Operand) -> Interval:
        if not isinstance(other, Interval):
            return _computed(operator.add, self, other)
        return Interval(
            None if self.low is None or other.low is None else self.low + other.low,
            None if self.high is None or other.high is None else self.high + other.high,
        )

    def __pos__(self) -> Interval:
        return self

    def __neg__(self) -> Interval:
        return Interval(
            None if self.high is None else -self.high, None if self.low is None else -self.low
        )

    def __abs__(self) -> Interval:
        return maximum([self, -self, Interval.point(NOTHING)])

    def __sub__(self, other: Operand) -> Interval:
        if not isinstance(other, Interval):
            return _computed(operator.sub, self, other)
        return Interval(
            None if self.low is None or other.high is None else self.low - other.high,
            None if self.high is None or other.low is None else self.high - other.low,
        )

    def __mul__(self, other: Operand) -> Interval:
        """Return the interval of all products; zero times an open end is zero."""
        if not isinstance(other, Interval):
            return _computed(operator.mul, self, other)
        return as_interval(product(as_bounds(self), as_bounds(other)))

    def __truediv__(self, other: Operand) -> Interval:
        """Return the interval of all quotients.

        Raises:
            ZeroDivisionError: *other* holds zero.
        """
        if not isinstance(other, Interval):
            return _computed(operator.truediv, self, other)
        # A shortcut for most ratios: if no end is open or negative, and no divisor zero, two quotients are enough.
        if self.low is not None and self.high is not None and other.low and other.high:
            # A fraction has the sign of its numerator, which is quicker to compare.
            has_no_negative_end = self.low.numerator >= 0 and other.low.numerator > 0
            if has_no_negative_end:
                return Interval(self.low / other.high, self.high / other.low)
        if other.contains(NOTHING):
            raise ZeroDivisionError
        # The divisor has one sign, so its reciprocals are again one interval: an open end gives 0.
        return self * Interval(
            NOTHING if other.high is None else 1 / other.high,
            NOTHING if other.low is None else 1 / other.low,
        )

    def __radd__(self, other: float | Fraction | Decimal) -> Interval:
        return _computed(operator.add, other, self)

    def __rsub__(self, other: float | Fraction | Decimal) -> Interval:
        return _computed(operator.sub, other, self)

    def __rmul__(self, other: float | Fraction | Decimal) -> Interval:
        return _computed(operator.mul, other, self)

    def __rtruediv__(self, other: float | Fraction | Decimal) -> Interval:
        return _computed(operator.truediv, other, self)

    if not TYPE_CHECKING:  # a type checker would accept the call

        def __round__(self, decimals: int | None = None) -> None:
            raise TypeError(
                '`round` would take a half to the even digit; write `f"{points:.2f}"`, which '
                "rounds as the account does, or take the `Fraction` in `points.exact`"
            )


def _operand_interval(operand: object) -> Interval | None:
    """Return a number as an interval, and None for what is no number.

    Raises:
        NumberError: it is a huge `Decimal`.
    """
    if isinstance(operand, Interval):
        return operand
    if is_huge_decimal(operand):
        raise NumberError(diagnostic("E151", value=f"{operand:.6}"))
    if isinstance(operand, Decimal):
        return Interval.point(Fraction(operand))
    if isinstance(operand, Rational):  # numpy's integers would overflow
        return Interval.point(Fraction(int(operand.numerator), int(operand.denominator)))
    if isinstance(operand, Real):
        return Interval.point(_meant_by(float(operand)))
    return None


def _meant_by(number: float) -> Fraction:
    """Return the decimal that a float stands for. The float 27.3 lies above 27.3, which would so not reach it."""
    return round_to_float_precision(Fraction(number))


def _computed(
    operation: Callable[[Interval, Interval], Interval], left: object, right: object
) -> Interval:
    """Return the result of *operation* where one operand is a plain number."""
    first = _operand_interval(left)
    second = _operand_interval(right)
    if first is None or second is None:
        return NotImplemented  # type: ignore[no-any-return]
    return operation(first, second)


def hull(intervals: Iterable[Interval]) -> Interval:
    """Return the smallest interval that holds all of *intervals*, of which there is at least one."""
    intervals = list(intervals)
    return Interval(least([i.low for i in intervals]), greatest([i.high for i in intervals]))


def minimum(intervals: Iterable[Interval]) -> Interval:
    """Return the interval of the smallest of one number from each interval."""
    intervals = list(intervals)
    highs = [i.high for i in intervals if i.high is not None]
    return Interval(least([i.low for i in intervals]), min(highs, default=None))


def maximum(intervals: Iterable[Interval]) -> Interval:
    """Return the interval of the greatest of one number from each interval."""
    intervals = list(intervals)
    lows = [i.low for i in intervals if i.low is not None]
    return Interval(max(lows, default=None), greatest([i.high for i in intervals]))


def least(ends: Sequence[End]) -> End:
    """Return the least of at least one end; None, an open end, is below all."""
    known = [end for end in ends if end is not None]
    return min(known) if len(known) == len(ends) else None


def greatest(ends: Sequence[End]) -> End:
    """Return the greatest of at least one end; None, an open end, is above all."""
    known = [end for end in ends if end is not None]
    return max(known) if len(known) == len(ends) else None


def as_bounds(interval: Interval) -> Bounds:
    """Return the ends of *interval* as pairs of integers."""
    return bounds_from_ends(interval.low, interval.high)


def as_interval(bounds: Bounds) -> Interval:
    """Return *bounds* as fractions."""
    low, high = bounds
    least = None if low == NO_LOW else Fraction(*low)
    if low == high:
        return Interval(least, least)
    return Interval(least, None if high == NO_HIGH else Fraction(*high))
