"""Lets a figure stand for a `date` or a `timedelta` in a rule. Both are numbers of days.

A figure only remembers which of the two it is, and Python's own types say what an operation on them gives.
"""

from __future__ import annotations

import operator
from collections.abc import Callable
from datetime import date, timedelta
from functools import partial
from typing import Any

DAY = timedelta(days=1)
WEEK = 7
EXAMPLE_BY_DAY_TYPE: dict[type | None, object] = {date: date(2000, 1, 1), timedelta: DAY}
_ARITHMETIC = ("add", "sub", "truediv", "floordiv", "mod")
_COMPARISONS = ("eq", "lt", "le", "gt", "ge")


class MayBeDays:
    """Base of the figures of a rule; a subclass has the slot `stands_for`."""

    __slots__ = ()

    def as_plain_number(self) -> Any:
        """Return the same figure, standing for neither a date nor a duration."""
        raise NotImplementedError


def day_type_of(value: object) -> type | None:
    """Return `date` or `timedelta` if *value* is one or stands for one; None for a `datetime` too."""
    real_type = type(value)
    if issubclass(real_type, MayBeDays):
        return getattr(value, "stands_for", None)
    return real_type if real_type in EXAMPLE_BY_DAY_TYPE else None


def day_attribute(figure: MayBeDays, name: str) -> object | None:
    """Return an attribute such as `days` or `weekday` of the date or duration that *figure* stands for.

    It is None for any that would need a calendar, such as `month`.
    """
    number = figure.as_plain_number()
    if day_type_of(figure) is timedelta:
        attributes = {"days": number, "total_seconds": lambda: number * int(DAY.total_seconds())}
        return attributes.get(name)
    methods = {
        "toordinal": lambda: number,
        "weekday": lambda: (number - 1) % WEEK,  # the first day of the calendar is a Monday
        "isoweekday": lambda: (number - 1) % WEEK + 1,
    }
    return methods.get(name)


def with_days[F: "MayBeDays"](figure_class: type[F]) -> type[F]:
    """Extend the operators of *figure_class* to dates and durations.

    Each operator's method is replaced by a wrapper, which takes a date or a duration as its number of days and notes
    which of the two the result stands for. The wrapper learns that by trying `real_operator` on real dates.
    """

    def extend(name: str, wrap: Callable[..., object], **options: object) -> None:
        setattr(figure_class, name, wrap(getattr(figure_class, name), **options))

    for name in _ARITHMETIC:
        real_operator = getattr(operator, name)
        extend(f"__{name}__", _binary, real_operator=real_operator)
        extend(f"__r{name}__", _binary, real_operator=partial(_swapped, real_operator))
    for name in _COMPARISONS:
        # Only the types are tried, so `<` serves for all. Unlike `==`, it refuses a date beside a duration.
        extend(f"__{name}__", _binary, real_operator=operator.lt)
    for name in ("__neg__", "__abs__"):
        extend(name, _unary)
    return figure_class


def _swapped(real_operator: Callable[[Any, Any], object], right: object, left: object) -> object:
    return real_operator(left, right)


def _binary(
    method: Callable[..., Any], real_operator: Callable[[Any, Any], object]
) -> Callable[..., Any]:
    """Return an operator's *method*, extended to take a date or a duration as its number of days.

    *real_operator* is the same operator for real dates. It tells what the result stands for: date − date is a duration.
    """

    def extended(figure: MayBeDays, other: object) -> Any:
        result_type = _result_type(real_operator, day_type_of(figure), day_type_of(other))
        if result_type is None:
            return method(figure, other)
        # Only a figure that stands for days accepts a real date. A plain figure leaves it for *method* to refuse.
        operand = other if day_type_of(figure) is None else _in_days(other)
        result = method(figure, operand)
        is_date_or_duration = result_type in EXAMPLE_BY_DAY_TYPE
        if is_date_or_duration and result is not NotImplemented:
            result.stands_for = result_type
        return result

    return extended


def _unary(method: Callable[..., Any]) -> Callable[..., Any]:
    """Return the *method* of `-x` or `abs(x)`, extended so that a duration stays one."""

    def extended(figure: MayBeDays) -> Any:
        result = method(figure)
        if day_type_of(figure) is timedelta:
            result.stands_for = timedelta
        return result

    return extended


def _result_type(
    real_operator: Callable[[Any, Any], object], own: type | None, other: type | None
) -> type | None:
    """Return the type of an operator's result, by trying it on examples; None where the plain operator is to run.

    *own* and *other* are each `date`, `timedelta`, or None for a plain number. So date − date gives `timedelta`,
    and date + number gives `date`, since a number beside a date counts days.
    """
    has_plain_number = None in (own, other)
    if has_plain_number and date not in (own, other):
        return None
    own_example = EXAMPLE_BY_DAY_TYPE.get(own, DAY)
    other_example = EXAMPLE_BY_DAY_TYPE.get(other, DAY)
    try:
        return type(real_operator(own_example, other_example))
    except TypeError:  # such as date + date
        return None


def _in_days(value: object) -> object:
    """Return a date or a duration of whole days as a number, and any other *value* as it is."""
    if type(value) is date:
        return value.toordinal()
    if type(value) is timedelta and not value % DAY:
        return value.days
    return value
