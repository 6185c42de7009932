"""Closed intervals of exact numbers, open-ended where an end is None.

The range fold computes with them: proofs of limits, scores while evidence is missing,
and the reach of a whole covenant are the same arithmetic.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from fractions import Fraction

from attrs import frozen

from covenant_rules.text.language import exact_text

End = Fraction | None
NOTHING = Fraction(0)


@frozen
class Interval:
    """All numbers from *low* to *high*, both included; None means without limit.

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

    def contains(self, value: Fraction) -> bool:
        """Say whether *value* lies in the interval, ends included."""
        return (self.low is None or self.low <= value) and (self.high is None or value <= self.high)

    def within(self, other: Interval) -> bool:
        """Say whether every number of this interval lies in *other*."""
        low = other.low is None or (self.low is not None and self.low >= other.low)
        high = other.high is None or (self.high is not None and self.high <= other.high)
        return low and high

    def __add__(self, other: Interval) -> Interval:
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

    def __sub__(self, other: Interval) -> Interval:
        return Interval(
            None if self.low is None or other.high is None else self.low - other.high,
            None if self.high is None or other.low is None else self.high - other.low,
        )

    def __mul__(self, other: Interval) -> Interval:
        """Return the interval of all products; zero times an open end is zero."""
        if not (self.low is None or self.high is None or other.low is None or other.high is None):
            if (
                self.low.numerator >= 0 and other.low.numerator >= 0
            ):  # as most points and figures are
                return Interval(self.low * other.low, self.high * other.high)
            corners = [a * b for a in (self.low, self.high) for b in (other.low, other.high)]
            return Interval(min(corners), max(corners))
        lows: list[End] = []
        highs: list[End] = []
        for mine, my_sign in ((self.low, -1), (self.high, 1)):
            for theirs, their_sign in ((other.low, -1), (other.high, 1)):
                if mine is None or theirs is None:
                    sign = _sign(mine, my_sign) * _sign(theirs, their_sign)
                    product = None if sign else NOTHING
                else:
                    sign, product = 0, mine * theirs
                lows += [product] if sign <= 0 else []
                highs += [product] if sign >= 0 else []
        return Interval(least(lows), greatest(highs))

    def __truediv__(self, other: Interval) -> Interval:
        """Return the interval of all quotients.

        Raises:
            ZeroDivisionError: *other* holds zero.
        """
        if self.low is not None and self.high is not None and other.low and other.high:  # noqa: SIM102
            if self.low.numerator >= 0 and other.low.numerator > 0:  # as in most ratios
                return Interval(self.low / other.high, self.high / other.low)
        if other.contains(NOTHING):
            raise ZeroDivisionError
        # The divisor has one sign, so its reciprocals are again one interval: an open end gives 0.
        return self * Interval(
            NOTHING if other.high is None else 1 / other.high,
            NOTHING if other.low is None else 1 / other.low,
        )


def hull(intervals: Iterable[Interval]) -> Interval:
    """Return the smallest interval that holds all of *intervals*, of which there is at least one."""
    found = list(intervals)
    return Interval(least([i.low for i in found]), greatest([i.high for i in found]))


def minimum(intervals: Iterable[Interval]) -> Interval:
    """Return the interval of the smallest of one number from each interval."""
    found = list(intervals)
    highs = [i.high for i in found if i.high is not None]
    return Interval(least([i.low for i in found]), min(highs, default=None))


def maximum(intervals: Iterable[Interval]) -> Interval:
    """Return the interval of the greatest of one number from each interval."""
    found = list(intervals)
    lows = [i.low for i in found if i.low is not None]
    return Interval(max(lows, default=None), greatest([i.high for i in found]))


def _sign(end: End, infinite: int) -> int:
    return infinite if end is None else (end > 0) - (end < 0)


def least(ends: Sequence[End]) -> End:
    """Return the least of at least one end; None, an open end, is below all."""
    known = [end for end in ends if end is not None]
    return min(known) if len(known) == len(ends) else None


def greatest(ends: Sequence[End]) -> End:
    """Return the greatest of at least one end; None, an open end, is above all."""
    known = [end for end in ends if end is not None]
    return max(known) if len(known) == len(ends) else None
