"""Lets a figure stand for a `date` or a `timedelta` in a rule. Both are numbers of days.

A figure only remembers which of the two it is, and Python's own types say what an operation on them gives.
"""

from __future__ import annotations

import operator
from collections.abc import Callable
from datetime import date, timedelta
from functools import partial
from typing import Any, TypeVar

F = TypeVar("F", bound="MayBeDays")

DAY = timedelta(days=1)
WEEK = 7
EXAMPLES: dict[type | None, object] = {date: date(2000, 1, 1), timedelta: DAY}
_ARITHMETIC = ("add", "sub", "truediv", "floordiv", "mod")
_COMPARISONS = ("eq", "lt", "le", "gt", "ge")


class MayBeDays:
    """Base of the figures of a rule; a subclass has the slot `stands_for`."""

    __slots__ = ()

    def as_plain_number(self) -> Any:
        """Return the same figure, standing for neither a date nor a duration."""
        raise NotImplementedError


def type_of(value: object) -> type | None:
    """Return `date` or `timedelta` if *value* is one or stands for one; None for a `datetime` too."""
    real_type = type(value)
    if issubclass(real_type, MayBeDays):
        return getattr(value, "stands_for", None)
    return real_type if real_type in EXAMPLES else None


def day_attribute(figure: MayBeDays, name: str) -> object | None:
    """Return an attribute such as `days` or `weekday` of the date or duration that *figure* stands for.

    It is None for any that would need a calendar, such as `month`.
    """
    number = figure.as_plain_number()
    if type_of(figure) is timedelta:
        attributes = {"days": number, "total_seconds": lambda: number * int(DAY.total_seconds())}
        return attributes.get(name)
    methods = {
        "toordinal": lambda: number,
        "weekday": lambda: (number - 1) % WEEK,  # the first day of the calendar is a Monday
        "isoweekday": lambda: (number - 1) % WEEK + 1,
    }
    return methods.get(name)


def with_days(figure_class: type[F]) -> type[F]:
    """Extend the operators of *figure_class* to dates and durations.

    Each operator's method is replaced by a wrapper, which takes a date or a duration as its number of days and notes
    which of the two the result stands for.
    """

    def extend(name: str, wrap: Callable[..., object], **options: object) -> None:
        setattr(figure_class, name, wrap(getattr(figure_class, name), **options))

    for name in _ARITHMETIC:
        compute = getattr(operator, name)
        extend(f"__{name}__", _binary, compute=compute)
        extend(f"__r{name}__", _binary, compute=partial(_swapped, compute))
    for name in _COMPARISONS:
        # `<` raises for a date beside a duration, where `==` would not.
        extend(f"__{name}__", _binary, compute=operator.lt)
    for name in ("__neg__", "__abs__"):
        extend(name, _unary)
    return figure_class


def _swapped(compute: Callable[[Any, Any], object], right: object, left: object) -> object:
    return compute(left, right)


def _binary(
    method: Callable[..., Any], compute: Callable[[Any, Any], object]
) -> Callable[..., Any]:
    """Return an operator's *method*, extended to take a date or a duration as its number of days.

    *compute* is the same operator for real dates. It tells what the result stands for: date − date is a duration.
    """

    def extended(figure: MayBeDays, other: object) -> Any:
        result_type = _result_type(compute, type_of(figure), type_of(other))
        if result_type is None:
            # The plain operator serves a number beside a number or a duration, and pairs that Python refuses.
            return method(figure, other)
        if type_of(figure) is not None:
            other = _in_days(other)
        result = method(figure, other)
        # The result is itself a date or a duration, unlike that of a comparison.
        if result_type in EXAMPLES and result is not NotImplemented:
            result.stands_for = result_type
        return result

    return extended


def _unary(method: Callable[..., Any]) -> Callable[..., Any]:
    """Return the *method* of `-x` or `abs(x)`, extended so that a duration stays one."""

    def extended(figure: MayBeDays) -> Any:
        result = method(figure)
        if type_of(figure) is timedelta:
            result.stands_for = timedelta
        return result

    return extended


def _result_type(
    compute: Callable[[Any, Any], object], own: type | None, other: type | None
) -> type | None:
    """Return the type of `compute(own, other)` for a date or a duration; None if Python refuses it.

    A type of None is a plain number. Beside a date it counts days; beside anything else the result is None.
    """
    if None in (own, other) and date not in (own, other):
        return None
    try:
        return type(compute(EXAMPLES.get(own, DAY), EXAMPLES.get(other, DAY)))
    except TypeError:
        return None


def _in_days(value: object) -> object:
    """Return a date or a duration of whole days as a number, and any other *value* as it is."""
    if type(value) is date:
        return value.toordinal()
    if type(value) is timedelta and not value % DAY:
        return value.days
    return value
