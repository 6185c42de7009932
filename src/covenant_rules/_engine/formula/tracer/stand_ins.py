"""What a rule gets in place of `int`, `float`, `Decimal`, `math.isnan` and their like.

The real ones insist on a real `int` or `float`, which a symbol cannot give. These *stand-ins* keep a value exact, and
work alike on symbols and on numbers. On anything else they call the real one.

In a rule, a number is an `Expression` (a symbol, while the rule is traced) or a `Written` (an exact fraction, whose
`source` is the float or decimal that the author wrote). A level first comes as a symbol for its number. If the rule
uses it as a text, an error has the rule *retraced*: traced again with a `Level`, which is the level's name.
To turn a symbol into a real `int`, the trace must take one *path*, a run of the rule, for each of its values.
"""

from __future__ import annotations

import math
import statistics
from collections.abc import Callable, Iterable, Mapping
from collections.abc import Set as AbstractSet
from datetime import timedelta
from decimal import Decimal
from enum import Enum
from fractions import Fraction
from functools import cache
from types import FunctionType
from typing import Any, NamedTuple

from attrs import frozen

from covenant_rules._common.diagnostics import did_you_mean
from covenant_rules._engine.formula.facts import is_whole
from covenant_rules._engine.formula.ranges import range_of
from covenant_rules._engine.formula.tracer.days import EXAMPLE_BY_DAY_TYPE, WEEK, day_type_of
from covenant_rules._engine.formula.tracer.expression import (
    BEYOND_DAYS,
    IDENTITY_TEST,
    TYPE_TEST,
    UNSUPPORTED,
    Expression,
    FigureText,
    Kind,
    note_fault,
    note_hazard,
    note_none_test,
    note_own_lookup,
    refusal,
)
from covenant_rules._engine.formula.tracer.levels import Level, number_of_level
from covenant_rules._engine.formula.tracer.paths import IntPaths, required_trace
from covenant_rules._engine.formula.tracer.real_levels import FlexibleLevel, key_in
from covenant_rules._engine.formula.tracer.written import Written, as_written
from covenant_rules._engine.formula.tree import Apply, Node, Op, Symbol

FEW_VALUES = 6
_KEEP_WHOLE = (Op.ADD, Op.SUBTRACT, Op.MULTIPLY, Op.MINIMUM, Op.MAXIMUM)


def _number(value: object) -> Any:
    """Return the symbol or the exact number behind *value*, or *value* itself.

    A level gives its rank, unless its name is digits, such as "3": `int(level)` then reads that text, as in plain
    Python.
    """
    if isinstance(value, Level):
        return str(value) if value.isdecimal() else value.figure
    if isinstance(value, FigureText):
        return value.number()
    return as_written(value)


def _int(*arguments: Any, **base: int) -> Any:
    """Stand in for `int`: of a symbol, return a symbol without its decimals, or the value on this path."""
    if len(arguments) != 1 or base:
        return int(*arguments, **base)
    value = _number(arguments[0])
    if not isinstance(value, Expression):
        return int(value)
    # The real `int` forks the trace for each value of a symbol. Earlier releases always did so, and where the values
    # are few, a rule must still get the formula that it got then.
    trace = required_trace()
    if trace.int_paths is IntPaths.ALWAYS or (
        trace.int_paths is IntPaths.WHERE_FEW and _has_few_values(value)
    ):
        trace.has_int_paths = True  # if the paths get too many, it may be traced again without
        return int(value)
    return Expression(value.node, Kind.INTEGER) if value.is_whole else math.trunc(value)


def _has_few_values(value: Expression) -> bool:
    limits = range_of(value.node)
    if limits.low is None or limits.high is None:
        return False
    return bool(value.names) or limits.high - limits.low <= FEW_VALUES


def _float(value: Any = 0, /) -> Any:
    """Stand in for `float`, but lose no digit: a symbol stays a symbol, and a number stays exact."""
    number = _number(value)
    if isinstance(number, Expression):
        return Expression(number.node)  # the same formula, but no longer an int, a bool or a date
    if isinstance(number, Written):
        return number.retyped(is_decimal=False)
    if isinstance(number, int):
        return Written.of(number, source=float(number))  # it prints as "5.0"
    if isinstance(number, str) and "/" in number:  # from `str(x)` of an exact number
        return Written(number)
    return as_written(float(number))


def _decimal(value: Any = 0, context: Any = None) -> Any:
    """Stand in for `Decimal`: as for `float`, but the result remembers that its `//` would cut towards zero."""
    value = _number(value)
    if isinstance(value, Expression):
        return Expression(value.node, is_decimal=True)
    if isinstance(value, Written) or (isinstance(value, str) and "/" in value):
        return _float(value).retyped(is_decimal=True)
    return as_written(Decimal(value, context))


def _fraction(numerator: Any = 0, denominator: Any = None) -> Any:
    """Stand in for `Fraction`: return an exact number, or a symbol if either part is still one."""
    numbers = [_number(part) for part in (numerator, denominator) if part is not None]
    parts = [_real_int_if_few_values(number) for number in numbers]
    if not any(isinstance(part, Expression) for part in parts):
        return Written(*parts)
    if denominator is None:
        return Expression(parts[0].node)  # the same formula, but no longer an int, a bool or a date
    return parts[0] / parts[1]


def _real_int_if_few_values(value: Any) -> Any:
    """Return a symbol that stands for an `int` as a real one, by forking the trace, as earlier releases did.

    For `(a > 0) + (b > 0)`, the result is 0, 1 or 2, each on a path of its own. Any other value is returned as it is,
    and so is a symbol with too many values.
    """
    if not isinstance(value, Expression) or value.kind is Kind.FRACTION:
        return value
    trace = required_trace()
    if trace.int_paths is IntPaths.NEVER:
        return value
    trace.has_int_paths = True  # if the paths get too many, the rule is traced again with `NEVER`
    whole = value.fork_by_value()
    return value if whole is None else whole


def _timedelta(days: Any = 0, *others: Any, weeks: Any = 0, **named: Any) -> object:
    """Stand in for `timedelta`: a symbol may give its days or weeks, if it is a whole number, but nothing finer."""
    if any(isinstance(value, Expression) for value in (*others, *named.values())):
        raise refusal(BEYOND_DAYS, used=f"timedelta({', '.join(f'{name}=…' for name in named)})")
    total = _number(days)
    if isinstance(weeks, Expression) or weeks:
        total = total + WEEK * _number(weeks)
    # No symbol is involved, so it is a real duration, which takes floats but no fractions.
    if not isinstance(total, Expression):
        floats = {name: float(value) for name, value in named.items()}
        return timedelta(float(total), *map(float, others), **floats)
    # Python ignores the half day in `date + timedelta(1.5)`, but keeps it in a sum of durations. One number cannot do
    # both, so the days must be whole.
    if not is_declared_whole(total.node):
        raise refusal(UNSUPPORTED, used="timedelta(days=x)", word="timedelta(days=int(x))")
    duration = Expression(total.node, stands_for=timedelta)
    if not others and not named:
        return duration
    fixed_part = _timedelta(0, *others, **named)  # such as `hours=24`
    return duration + fixed_part


def is_declared_whole(node: Node) -> bool:
    """Say whether *node* is whole if each figure has only the decimals that the rule declares.

    `is_whole` is stricter: it trusts no count, since a covenant may give the rule a measure with more decimals.
    """
    if isinstance(node, Symbol):
        return node.quantity.decimals == 0
    if isinstance(node, Apply) and node.op in _KEEP_WHOLE:
        return all(map(is_declared_whole, node.args))
    return is_whole(node)


def _type(*arguments: Any) -> Any:
    """Stand in for `type`: return the type as the rule knows it, so that `type(5) is int` still holds."""
    real_type: type = type(*arguments)
    if real_type is Expression:
        symbol = arguments[0]
        symbol.retrace_if_level()  # a level would be a `str`
        if symbol.is_truth:
            return bool
        note_fault(TYPE_TEST, used="type()")  # a number has no one type
    if real_type is Level:
        return str
    if real_type is FlexibleLevel:
        return type(arguments[0].real)
    if real_type is Written:
        # An exact number has the type in which the author wrote it; a computed one is a `Fraction`.
        real_type = type(getattr(arguments[0], "source", Fraction()))
    return stand_in(real_type)


def _isinstance(value: Any, kinds: Any) -> bool:
    """Stand in for `isinstance`: answer for a figure as for the plain value that it stands for."""
    if isinstance(value, FlexibleLevel) and value.own_type.is_declared:
        return isinstance(value.real, kinds)
    if isinstance(value, Level):  # it is both a text and a number
        return isinstance(value, kinds) or isinstance(Fraction(), kinds)
    if not isinstance(value, Expression | Written):
        return isinstance(value, kinds)
    day_type = day_type_of(value)  # `date` or `timedelta`, if the figure stands for one
    if day_type is not None and isinstance(EXAMPLE_BY_DAY_TYPE[day_type], kinds):
        return True
    accepts = _AcceptedTypes.of(kinds)
    if accepts.ints and (accepts.floats or accepts.fractions):
        return True  # the rule asks whether it is a number at all
    if isinstance(value, Expression):
        return _is_symbol_instance(value, kinds, accepts)
    return accepts.fractions or _has_written_type(value, kinds, accepts)


def _has_written_type(number: Written, kinds: Any, accepts: _AcceptedTypes) -> bool:
    """Say whether *number* was written as one of *kinds*, as 0.5 is a `float`; a computed whole one is an `int`."""
    is_computed = not hasattr(number, "source")
    if is_computed:
        return accepts.ints and number.is_integer()
    return isinstance(number.source, kinds)


class _AcceptedTypes(NamedTuple):
    """Which types of number pass a test by `isinstance`."""

    ints: bool
    floats: bool
    fractions: bool
    decimals: bool
    bools: bool

    @classmethod
    def of(cls, kinds: Any) -> _AcceptedTypes:
        examples = (1, 0.5, Fraction(), Decimal(), True)
        return cls(*[isinstance(example, kinds) for example in examples])


def _is_symbol_instance(symbol: Expression, kinds: Any, accepts: _AcceptedTypes) -> bool:
    """Answer `isinstance` for a *symbol*, and note a fault if the answer depends on how its number is held.

    *accepts* says which types of number are among *kinds*.
    """
    if symbol.names and isinstance("", kinds):  # a level is tested as a text
        raise symbol.retrace_error()
    if symbol.is_truth:
        return accepts.bools
    # A parameter is surely a `Fraction`, and passes for an `int` if it has no decimals.
    quantity = symbol.node.quantity if isinstance(symbol.node, Symbol) else None
    is_parameter = quantity is not None and symbol.kind is Kind.FRACTION
    is_count = quantity is not None and quantity.decimals == 0
    if is_parameter and (accepts.fractions or (accepts.ints and is_count)):
        return True
    # Any other test for a type of number has no sure answer. A test for no number at all is simply false.
    if accepts.ints or accepts.floats or accepts.fractions or accepts.decimals:
        note_fault(TYPE_TEST, used="isinstance()")
    return False


class _StandInType(type):
    """The class of a stand-in for a class: calling it converts, and its instances are those of the real one."""

    real_class: type
    convert: Callable[..., object]

    def __call__(cls, *arguments: object, **keywords: object) -> Any:
        return cls.convert(*arguments, **keywords)

    def __instancecheck__(cls, value: object) -> bool:
        return _isinstance(value, cls.real_class)

    def __subclasscheck__(cls, subclass: type) -> bool:
        return issubclass(subclass, cls.real_class)

    def __eq__(cls, other: object) -> bool:
        return other is cls or other is cls.real_class

    def __hash__(cls) -> int:
        return hash(cls.real_class)


def _class_like(real: type, convert: Callable[..., object]) -> type:
    """Return the stand-in for the class *real*, whose constructors all call *convert*."""
    constructors = ("from_float", "from_decimal", "from_number")
    names = ["convert", *(name for name in constructors if hasattr(real, name))]
    members = {"real_class": real, **dict.fromkeys(names, staticmethod(convert))}
    # `Fraction` is an abstract base class, which would ask each of its subclasses in every `isinstance`.
    bases = () if real is Fraction else (real,)
    return _StandInType(real.__name__, bases, members)


def _on_exact(real: Callable[..., object]) -> Callable[..., object]:
    """Return *real*, for which a float that Python computed is the number that was meant."""
    return lambda value, *rest, **keywords: real(_number(value), *rest, **keywords)


def _always(real: Callable[[Any], bool], *, answer: bool) -> Callable[[object], bool]:
    return lambda value: answer if isinstance(value, Expression) else real(value)


def _inexact(real: Callable[..., float], *, advice: str) -> Callable[..., object]:
    """Return a stand-in for a function such as `math.sqrt`, which refuses a symbol with *advice* on what to write."""

    def function(*values: object) -> object:
        if any(isinstance(value, Expression) for value in values):
            raise refusal(UNSUPPORTED, used=f"math.{real.__name__}()", word=advice)
        return as_written(real(*values))

    return function


def _isclose(a: Any, b: Any, *, rel_tol: Any = 1e-9, abs_tol: Any = 0) -> bool:
    a, b = _float(a), _float(b)
    distance = abs(a - b)
    limits = (_float(abs_tol), _float(rel_tol) * abs(a), _float(rel_tol) * abs(b))
    return any(distance <= limit for limit in limits)


def _mean(values: Iterable[Any]) -> object:
    numbers = list(values)
    return sum(numbers) / Written(len(numbers))


@cache
def _stand_ins() -> Mapping[int, object]:
    """Return each stand-in by the `id` of the real object that it replaces."""
    advice_for_base = "round(logarithm(x, decimals=15) / logarithm({}, decimals=15), 9)"
    pairs: list[tuple[object, object]] = [
        (int, _class_like(int, _int)),
        (float, _class_like(float, _float)),
        (Fraction, _class_like(Fraction, _fraction)),
        (Decimal, _class_like(Decimal, _decimal)),
        (timedelta, _class_like(timedelta, _timedelta)),
        (type, _class_like(type, _type)),
        (isinstance, _isinstance),
        *((real, _on_exact(real)) for real in (round, math.floor, math.ceil, math.trunc)),
        (math.isnan, _always(math.isnan, answer=False)),
        (math.isinf, _always(math.isinf, answer=False)),
        (math.isfinite, _always(math.isfinite, answer=True)),
        (math.isclose, _isclose),
        (math.fabs, lambda value: abs(_float(value))),
        (math.fsum, lambda values: sum(map(_float, values), Written())),
        (math.pow, lambda base, exponent: _float(base) ** exponent),
        (math.sqrt, _inexact(math.sqrt, advice="root(x, 2, decimals=9)")),
        (math.log, _inexact(math.log, advice="logarithm(x, decimals=9)")),
        (math.log1p, _inexact(math.log1p, advice="logarithm(1 + x, decimals=9)")),
        (math.log2, _inexact(math.log2, advice=advice_for_base.format(2))),
        (math.log10, _inexact(math.log10, advice=advice_for_base.format(10))),
        (statistics.mean, _mean),
        (statistics.fmean, _mean),
    ]
    return {id(real): replacement for real, replacement in pairs}


def stand_in(value: object) -> object:
    """Return the stand-in for *value*, or *value* itself if it needs none."""
    return _stand_ins().get(id(value), value)


def divisor(value: object) -> object:
    """Return a divisor by which an `int` is divided exactly."""
    return Written(value) if isinstance(value, int) else as_written(value)


def formatted(template: str, values: Any) -> str:
    """Stand in for `template % values`, which would turn a symbol into a float.

    With a symbol among the values no text is known, so the result is only a placeholder, good for a log. It remembers
    the first symbol and the template, so that `float("%.2f" % x)` can be refused with the advice `round(x, 2)`.
    """
    each = values if type(values) is tuple else (values,)
    for value in each:
        if isinstance(value, Expression):
            return format(value, template)  # a symbol's placeholder takes any text as its format
    return str(template % values)


def is_same(left: Any, right: Any) -> bool:
    """Return `left is right`, where a yes/no figure is `True` or `False`, and a level is the member of an enum."""
    if left is None or right is None:
        # No figure is ever None, so the test is recorded for a warning that its branch is never taken.
        note_none_test(right if left is None else left)
        return left is right
    figure, other = (left, right) if isinstance(left, Expression | Level) else (right, left)
    if isinstance(figure, FlexibleLevel) and type(figure.real) is str:
        figure.note_flexible_use()  # two equal texts need not be one object
    if isinstance(figure, Level) and isinstance(other, str | Enum):
        return bool(figure == other)
    if isinstance(figure, Expression) and figure is not other:
        return _is_same_as_symbol(figure, other)
    return figure is other


def _is_same_as_symbol(symbol: Expression, other: Any) -> bool:
    """Return `symbol is other` for two different objects. Only a yes/no can be the same, as in `passed is True`."""
    is_level = bool(symbol.names)
    if is_level and isinstance(other, str | Enum):
        raise symbol.retrace_error()  # the level was given as its number, but is used by name
    is_other_truth = type(other) is bool or (type(other) is Expression and other.is_truth)
    if symbol.is_truth and is_other_truth:
        return bool(symbol == other)
    if type(other) is bool and isinstance(symbol.node, Symbol):
        return False  # a numeric parameter is never `True` or `False`
    if isinstance(other, Expression | int | Fraction):
        # Python does not define whether two equal numbers are one object, so a real number might answer otherwise.
        note_hazard("is", IDENTITY_TEST)
    return False


@frozen(eq=False)
class TruthPattern:
    """Stands for `True`, `False` or `None` after `case`."""

    truth: bool | None

    def __eq__(self, other: object) -> bool:
        return is_same(other, self.truth)

    def __hash__(self) -> int:
        return hash(self.truth)


def _has_keys(container: object) -> bool:
    return isinstance(container, AbstractSet | dict | frozendict)


def _has_no_hash(value: object) -> bool:
    if type(value) is tuple:
        return any(map(_has_no_hash, value))
    return isinstance(value, Expression) and not value.is_whole


def _is_sought_among_days(item: object, keys: Iterable[object]) -> bool:
    """Say whether a date or a duration is looked up among such values, whose hash no number has."""
    return day_type_of(item) is not None and any(map(day_type_of, keys))


def is_in(item: Any, container: Any) -> bool:
    """Return `item in container`; a figure with many values is compared with each key."""
    if _has_keys(container) and (_has_no_hash(item) or _is_sought_among_days(item, container)):
        return _equals_a_key(item, container)
    return key_in(container, item) in container


def is_in_named_or_literal(item: Any, container: Any) -> bool:
    """Return `item in container` for a container that is written out or named; any figure is compared with each key."""
    if _has_keys(container) and isinstance(item, Expression | Level):
        return _equals_a_key(item, container)
    return is_in(item, container)


def _equals_a_key(item: object, keys: Iterable[object]) -> bool:
    """Say whether *item* equals one of *keys*, by comparing it with each; a symbol thus needs no hash.

    The keys are sorted so that a set gives the same formula in every process.
    """
    is_dict_or_set = isinstance(keys, dict | frozendict | set | frozenset)
    if is_dict_or_set and isinstance(getattr(type(keys), "__contains__", None), FunctionType):
        # A subclass with its own `in` may hold more than its keys, as a calendar of holidays does.
        note_own_lookup(type(keys).__name__)
    return any(item == key for key in sorted(keys, key=repr))


def item(container: Any, key: Any) -> Any:
    """Return `container[key]`, where a flexible level finds its key however that is spelt."""
    return container[key_in(container, key)]


def getter(table: dict[Any, Any]) -> Callable[..., object]:
    """Return `table.get`, for which any figure may be the key."""

    def get(key: Any, default: object = None, /) -> object:
        # A hash cannot find these: a symbol with decimals has none, and a figure that stands for a date hashes as a
        # number. So they are compared with each key.
        if _has_no_hash(key) or _is_sought_among_days(key, table):
            return next((value for known, value in table.items() if key == known), default)
        if isinstance(key, Level):
            _note_misspelt_keys(key, table)
        return table.get(key_in(table, key), default)

    return get


def _note_misspelt_keys(level: Level, table: dict[Any, Any]) -> None:
    """If *table* lacks *level*, record its keys that name a level or nearly name this one, to report a typo.

    Other keys are left alone, since the table may hold them for other scales.
    """
    words = [key for key in table if type(key) is str]
    if any(number_of_level(word, level.names) == level.number for word in words):
        return
    if isinstance(level, FlexibleLevel):  # the name of another level is no typo, however near
        words = [word for word in words if word in level.names or not level.real_levels.holds(word)]
    name = level.names[level.number]
    for word in words:
        is_known = number_of_level(word, level.names) is not None
        if is_known or did_you_mean(word.lower(), [name.lower()]) is not None:
            level.spellings.note_word(word, level.names)
