"""The number that a rule computes with: a `Fraction` that takes a float for the decimal that was written."""

from __future__ import annotations

import decimal
from collections.abc import Callable
from datetime import date
from decimal import Decimal
from fractions import Fraction
from numbers import Integral
from typing import Any

from covenant_rules._common.diagnostics import diagnostic
from covenant_rules._common.frozen import FrozenDict
from covenant_rules._common.language import decimal_places
from covenant_rules._common.semantics import REAL_VALUES, undone
from covenant_rules._engine.formula.places import author_place
from covenant_rules._engine.formula.quantity import to_exact_number
from covenant_rules._engine.formula.rounding import RoundingMode, round_exact
from covenant_rules._engine.formula.tracer.days import (
    MayBeDays,
    day_attribute,
    day_type_of,
    with_days,
)
from covenant_rules._engine.formula.tracer.floats import number_meant
from covenant_rules._engine.formula.tracer.paths import current_trace

NEGATIVE_DECIMAL = "E361"
DECIMAL_MODES = FrozenDict(
    {
        decimal.ROUND_HALF_UP: RoundingMode.HALF_UP,
        decimal.ROUND_HALF_EVEN: RoundingMode.HALF_EVEN,
        decimal.ROUND_DOWN: RoundingMode.DOWN,
        decimal.ROUND_FLOOR: RoundingMode.FLOOR,
        decimal.ROUND_CEILING: RoundingMode.CEILING,
    }
)


def _exactly(name: str) -> Callable[..., Any]:
    """Return the method *name* of `Fraction`, with operands and result read as written."""
    inherited = getattr(Fraction, name)

    def method(self: Written, *others: Any) -> Any:
        operands = [as_written(other) for other in others]
        if not all(isinstance(operand, int | float | Fraction) for operand in operands):
            return NotImplemented
        result = inherited(self, *operands)
        if type(result) is not Fraction:
            return result
        number = Written(result)
        number.is_decimal = any(map(is_decimal, (self, *operands)))
        return number

    return method


def _flooring(name: str) -> Callable[..., Any]:
    """Return the method *name* of `//` or `%`, which refuses a negative `Decimal` in a rule."""
    exactly = _exactly(name)

    def method(self: Written, other: Any) -> Any:
        result = exactly(self, other)
        has_decimal = result is not NotImplemented and (is_decimal(self) or is_decimal(other))
        if not has_decimal:
            return result
        if (self < 0) != (other < 0):
            note_negative_decimal()
        return Written(result).retyped(is_decimal=True)  # `//` of a `Decimal` gives no `int`

    return method


def is_decimal(value: object) -> bool:
    """Say whether *value*, a number or a symbol, would be a `Decimal` if plain Python ran the rule."""
    if issubclass(type(value), MayBeDays):
        return getattr(value, "is_decimal", False)
    return issubclass(type(value), Decimal)


def note_negative_decimal() -> None:
    """Refuse the `//` or `%` that a traced rule is computing, since Python would cut it towards zero.

    It stands among the warnings, so that a stored year still opens and its record verifies.
    """
    trace = current_trace()
    if trace is not None:
        trace.warnings.append(diagnostic(NEGATIVE_DECIMAL, author_place()))


@with_days
class Written(Fraction, MayBeDays):
    """An exact number whose operators also take floats and decimals.

    Plain Python finds `Fraction(9, 10) >= 0.9` false, and refuses to add a `Decimal` to a `Fraction`.

    >>> Written(9, 10) >= 0.9, as_written(0.1) + Decimal("0.2")
    (True, Fraction(3, 10))
    """

    __slots__ = ("is_decimal", "source", "stands_for")
    source: int | float | Decimal  # what the author wrote, for texts; a computed number has none
    stands_for: type | None
    is_decimal: bool  # see the function of that name

    @classmethod
    def of(cls, value: Fraction | Decimal | int, source: float | Decimal) -> Written:
        """Return *value*, which prints like *source*."""
        number = cls(value)
        number.source = source
        number.is_decimal = isinstance(source, Decimal)
        return number

    __add__, __radd__ = _exactly("__add__"), _exactly("__radd__")
    __sub__, __rsub__ = _exactly("__sub__"), _exactly("__rsub__")
    __mul__, __rmul__ = _exactly("__mul__"), _exactly("__rmul__")
    __truediv__, __rtruediv__ = _exactly("__truediv__"), _exactly("__rtruediv__")
    __floordiv__, __rfloordiv__ = _flooring("__floordiv__"), _flooring("__rfloordiv__")
    __mod__, __rmod__ = _flooring("__mod__"), _flooring("__rmod__")
    __pow__ = _exactly("__pow__")
    __lt__, __le__ = _exactly("__lt__"), _exactly("__le__")
    __gt__, __ge__ = _exactly("__gt__"), _exactly("__ge__")
    __neg__, __pos__ = _exactly("__neg__"), _exactly("__pos__")
    __abs__ = _exactly("__abs__")
    __round__ = _exactly("__round__")
    __eq__ = _exactly("__eq__")
    __hash__ = Fraction.__hash__  # type: ignore[assignment]

    def __rpow__(self, base: Any, modulo: None = None) -> Any:
        base = as_written(base)
        if modulo is not None or not isinstance(base, int | float | Fraction):
            return NotImplemented
        return as_written(Fraction(base) ** Fraction(self))

    def __divmod__(self, other: Any) -> tuple[Any, Any]:
        return self // other, self % other

    def __rdivmod__(self, other: Any) -> tuple[Any, Any]:
        return other // self, other % self

    def as_plain_number(self) -> Written:
        """Return the same number, standing for neither a date nor a duration."""
        return Written(self)

    def __getattr__(self, name: str) -> object:
        """Give the attributes of the date or duration that the number stands for, if any."""
        # An unset slot arrives here too, and `day_type_of` would ask for it again.
        is_of_days = name not in Written.__slots__ and day_type_of(self) is not None
        attribute = day_attribute(self, name) if is_of_days else None
        if attribute is None:
            raise AttributeError(f"'Fraction' object has no attribute {name!r}")
        return attribute

    def __index__(self) -> int:
        if self.denominator != 1:
            raise TypeError(f"{self} is no whole number")
        return self.numerator

    def quantize(self, exp: Fraction | Decimal, rounding: str | None = None) -> Written:
        """Round as `Decimal.quantize` does."""
        decimals = decimals_like(exp)
        mode = DECIMAL_MODES.get(rounding or decimal.getcontext().rounding)
        if mode is None or decimals < 0:  # a rounding that only `Decimal` has
            rounded = Written(self._decimal().quantize(Decimal(1).scaleb(-decimals), rounding))
        else:
            rounded = Written(round_exact(self, decimals, mode))
        rounded.is_decimal = True
        return rounded

    def retyped(self, *, is_decimal: bool) -> Written:
        """Return the same number, which would or would not be a `Decimal` in plain Python."""
        number = Written(self)
        for name in ("source", "stands_for"):
            if hasattr(self, name):
                setattr(number, name, getattr(self, name))
        number.is_decimal = is_decimal
        return number

    def to_integral_value(self, rounding: str | None = None) -> Written:
        """Round as `Decimal.to_integral_value` does."""
        return self.quantize(Decimal(1), rounding)

    def _decimal(self) -> Decimal:
        return Decimal(self.numerator) / self.denominator

    def __repr__(self) -> str:
        return f"Fraction({self.numerator}, {self.denominator})"

    def _day(self) -> date | None:
        """Return the date that the number stands for, whose text it has; None for any other number."""
        if day_type_of(self) is not date or not self.is_integer() or undone(REAL_VALUES):
            return None
        try:
            return date.fromordinal(int(self))
        except ValueError, OverflowError:  # a sample may lie outside the calendar
            return None

    def __str__(self) -> str:
        day = self._day()
        if day is not None:
            return str(day)
        return str(self.source) if hasattr(self, "source") else super().__str__()

    def __format__(self, spec: str, /) -> str:
        """Format the `source`, the float or decimal that the author wrote; a computed number as an int or a decimal."""
        if not spec:
            return str(self)
        day = self._day()
        if day is not None:
            return format(day, spec)
        if hasattr(self, "source"):
            return format(self.source, spec)
        return format(self.numerator if self.denominator == 1 else self._decimal(), spec)


def as_written(value: object) -> Any:
    """Return a float, a `Decimal` or a `Fraction` as a `Written`, if it stands for a number; else *value* itself.

    The float 0.1 becomes exactly 1/10. Whole numbers are exact already. A float such as `math.pi`, which is no short
    decimal or simple fraction, stays a float, and an infinite `Decimal` becomes one.
    """
    if type(value) in (Written, int, bool):
        return value
    if type(value) is Fraction:
        return Written(value)
    if isinstance(value, float):
        number = number_meant(value)
        return value if number is None else Written.of(number, value)
    if isinstance(value, Decimal):
        return Written.of(to_exact_number(value), value) if value.is_finite() else float(value)
    if isinstance(value, Integral) and not isinstance(value, int):  # of numpy
        return int(value)
    return value


def decimals_like(example: Fraction | Decimal) -> int:
    """Return how many decimals *example* was written with, as in `quantize(Decimal("0.01"))`."""
    source = getattr(example, "source", example)
    if isinstance(source, Decimal):
        return -int(source.as_tuple().exponent)
    return decimal_places(Fraction(example)) or 0
