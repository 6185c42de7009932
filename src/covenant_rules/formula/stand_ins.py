"""What a rule gets in place of `int`, `float`, `Decimal`, `math.isnan` and their like.

The real ones insist on a real `int` or `float`, which a symbol cannot give. These *stand-ins* keep a value exact, and
work alike on symbols and on numbers. On anything else they call the real one.

In a rule, a number is an `Expression` (a symbol, while the rule is traced) or a `Written` (an exact fraction, whose
`source` is the float or decimal that the author wrote). A `Level` is a level given by its name.
To turn a symbol into a real `int`, the trace must take one *path* for each of its values.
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

from covenant_rules.formula.days import EXAMPLES, WEEK, type_of
from covenant_rules.formula.expression import (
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
    note_unknown_type,
    refusal,
)
from covenant_rules.formula.facts import is_whole
from covenant_rules.formula.levels import Level, number_of_level
from covenant_rules.formula.paths import IntPaths, required_trace
from covenant_rules.formula.ranges import range_of
from covenant_rules.formula.tree import Apply, Node, Op, Symbol
from covenant_rules.formula.written import Written, as_written
from covenant_rules.text.diagnostics import did_you_mean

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
    # Earlier releases took a path for each value. Where those are few, a rule keeps that formula.
    paths = required_trace().int_paths
    if paths is IntPaths.ALWAYS or (paths is IntPaths.WHERE_FEW and _has_few_values(value)):
        required_trace().has_int_paths = True
        return int(value)
    return Expression(value.node, Kind.INTEGER) if value.is_whole else math.trunc(value)


def _has_few_values(value: Expression) -> bool:
    limits = range_of(value.node)
    if limits.low is None or limits.high is None:
        return False
    return bool(value.names) or limits.high - limits.low <= FEW_VALUES


def _float(value: Any = 0, /) -> Any:
    """Stand in for `float`: a symbol stays a symbol, and a number stays exact."""
    value = _number(value)
    if isinstance(value, Expression):
        return Expression(value.node)
    if isinstance(value, Written):
        return value
    if isinstance(value, int):
        return Written.of(value, float(value))
    if isinstance(value, str) and "/" in value:  # from `str(x)` of an exact number
        return Written(value)
    return as_written(float(value))


def _decimal(value: Any = 0, context: Any = None) -> Any:
    value = _number(value)
    if isinstance(value, Expression | Written) or (isinstance(value, str) and "/" in value):
        return _float(value)
    return as_written(Decimal(value, context))


def _fraction(numerator: Any = 0, denominator: Any = None) -> Any:
    """Stand in for `Fraction`: return an exact number, or a symbol if either part is still one."""
    parts = [_number(part) for part in (numerator, denominator) if part is not None]
    parts = [_whole_on_its_path(part) for part in parts]
    if not any(isinstance(part, Expression) for part in parts):
        return Written(*parts)
    return _float(parts[0]) if denominator is None else parts[0] / parts[1]


def _whole_on_its_path(value: Any) -> Any:
    """Return a symbol for an `int` as the real one of this path, as earlier releases did, if it has few values."""
    if not isinstance(value, Expression) or value.kind is Kind.FRACTION:
        return value
    if required_trace().int_paths is IntPaths.NEVER:
        return value
    # `one_of_few` forks the trace for each value. That is noted, so that the rule can be traced again without.
    required_trace().has_int_paths = True
    whole = value.one_of_few()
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
    # Python drops part of a day beside a date, and only there.
    if not _is_declared_whole(total.node):
        raise refusal(UNSUPPORTED, used="timedelta(days=x)", word="timedelta(days=int(x))")
    duration = Expression(total.node, stands_for=timedelta)
    return duration + _timedelta(0, *others, **named) if others or named else duration


def _is_declared_whole(node: Node) -> bool:
    if isinstance(node, Symbol):
        return node.quantity.decimals == 0
    if isinstance(node, Apply) and node.op in _KEEP_WHOLE:
        return all(map(_is_declared_whole, node.args))
    return is_whole(node)


def _type(*arguments: Any) -> Any:
    """Stand in for `type`: return the type as the rule knows it, so that `type(5) is int` still holds."""
    real_type: type = type(*arguments)
    if real_type is Expression:
        symbol = arguments[0]
        # A level would be a `str`, so this ends the trace, to start again with its name.
        symbol.check_not_a_level()
        if symbol.is_truth:
            return bool
        note_fault(TYPE_TEST, used="type()")  # a number has no one type
    if real_type is Level:
        return str
    if real_type is Written:
        # An exact number has the type in which the author wrote it; a computed one is a `Fraction`.
        real_type = type(getattr(arguments[0], "source", Fraction()))
    return stand_in(real_type)


def _isinstance(value: Any, kinds: Any) -> bool:
    """Stand in for `isinstance`: answer for a figure as for the plain value that it stands for."""
    if isinstance(value, Level):  # it is both a text and a number
        return isinstance(value, kinds) or isinstance(Fraction(), kinds)
    if not isinstance(value, Expression | Written):
        return isinstance(value, kinds)
    if type_of(value) is not None and isinstance(EXAMPLES[type_of(value)], kinds):
        return True  # it stands for a date or a duration
    accepts = _AcceptedTypes.of(kinds)
    if accepts.ints and (accepts.floats or accepts.fractions):
        return True  # the rule asks whether it is a number at all
    if isinstance(value, Expression):
        return _is_symbol_instance(value, kinds, accepts)
    # An exact number is a `Fraction`, and also of the type in which it was written, such as `float`. A computed one
    # also passes for an `int` if it is whole.
    if hasattr(value, "source"):
        return accepts.fractions or isinstance(value.source, kinds)
    return accepts.fractions or (accepts.ints and value.is_integer())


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
    """Answer `isinstance` for a *symbol*, and note a fault if the answer depends on how its number is held."""
    if symbol.names and isinstance("", kinds):  # a level is tested as a text
        raise symbol.name_wanted()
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
    names = ["convert", *(name for name in ("from_float", "from_decimal") if hasattr(real, name))]
    members = {"real_class": real, **dict.fromkeys(names, staticmethod(convert))}
    # `Fraction` is an abstract base class, which would ask each of its subclasses in every `isinstance`.
    bases = () if real is Fraction else (real,)
    return _StandInType(real.__name__, bases, members)


def _on_exact(real: Callable[..., object]) -> Callable[..., object]:
    """Return *real*, for which a float that Python computed is the number that was meant."""
    return lambda value, *rest, **keywords: real(_number(value), *rest, **keywords)


def _always(real: Callable[[Any], bool], *, answer: bool) -> Callable[[object], bool]:
    return lambda value: answer if isinstance(value, Expression) else real(value)


def _inexact(real: Callable[..., float], word: str) -> Callable[..., object]:
    """Return a stand-in for a function such as `math.sqrt`, which refuses a symbol and advises *word*."""

    def function(*values: object) -> object:
        if any(isinstance(value, Expression) for value in values):
            raise refusal(UNSUPPORTED, used=f"math.{real.__name__}()", word=word)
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
    to_base = "round(logarithm(x, decimals=15) / logarithm({}, decimals=15), 9)"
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
        (math.sqrt, _inexact(math.sqrt, "root(x, 2, decimals=9)")),
        (math.log, _inexact(math.log, "logarithm(x, decimals=9)")),
        (math.log1p, _inexact(math.log1p, "logarithm(1 + x, decimals=9)")),
        (math.log2, _inexact(math.log2, to_base.format(2))),
        (math.log10, _inexact(math.log10, to_base.format(10))),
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
    """Return `template % values`, which would turn a symbol into a float."""
    each = values if type(values) is tuple else (values,)
    for value in each:
        if isinstance(value, Expression):
            return format(value, template)
    return str(template % values)


def is_same(left: Any, right: Any) -> bool:
    """Return `left is right`, where a yes/no figure is `True` or `False`, and a level is the member of an enum."""
    if left is None or right is None:
        note_none_test(right if left is None else left)
        return left is right
    if not isinstance(left, Expression | Level):
        left, right = right, left  # a figure, if there is one, now stands on the left
    if isinstance(left, Level):
        return bool(left == right) if isinstance(right, str | Enum) else left is right
    if not isinstance(left, Expression) or left is right:
        return left is right
    if left.names and isinstance(right, str | Enum):  # a level, so far given as its number
        raise left.name_wanted()
    if left.is_truth and (type(right) is bool or (type(right) is Expression and right.is_truth)):
        return bool(left == right)
    # A numeric parameter is never `True` or `False`. Whether other numbers are one object is not defined.
    is_surely_false = type(right) is bool and isinstance(left.node, Symbol)
    if not is_surely_false and isinstance(right, Expression | int | Fraction):
        note_hazard("is", IDENTITY_TEST)
    return False


@frozen(eq=False)
class TruthPattern:
    """Stands for `True`, `False` or `None` after `case`."""

    truth: bool | None

    def __eq__(self, subject: object) -> bool:
        return is_same(subject, self.truth)

    def __hash__(self) -> int:
        return hash(self.truth)


def _has_no_hash(value: object) -> bool:
    if type(value) is tuple:
        return any(map(_has_no_hash, value))
    return isinstance(value, Expression) and not value.is_whole


def _is_sought_among_days(item: object, keys: Iterable[object]) -> bool:
    """Say whether a date or a duration is looked up among such values, whose hash no number has."""
    return type_of(item) is not None and any(map(type_of, keys))


def is_in(item: Any, container: Any) -> bool:
    """Return `item in container`; a figure with many values is compared with each key."""
    has_keys = isinstance(container, AbstractSet | dict)
    if has_keys and (_has_no_hash(item) or _is_sought_among_days(item, container)):
        return _equals_a_key(item, container)
    return item in container


def is_in_fixed(item: Any, container: Any) -> bool:
    """Return `item in container` for a container that is written out or named; any figure is compared with each key."""
    if isinstance(container, AbstractSet | dict) and isinstance(item, Expression | Level):
        return _equals_a_key(item, container)
    return is_in(item, container)


def _equals_a_key(item: object, keys: Iterable[object]) -> bool:
    """Say whether *item* equals one of *keys*, by comparing it with each; a symbol thus needs no hash.

    The keys are sorted so that a set gives the same formula in every process.
    """
    is_dict_or_set = isinstance(keys, dict | set | frozenset)
    if is_dict_or_set and isinstance(getattr(type(keys), "__contains__", None), FunctionType):
        # A subclass with its own `in` may hold more than its keys, as a calendar of holidays does.
        note_unknown_type(type(keys).__name__)
    return any(item == key for key in sorted(keys, key=repr))


def getter(table: dict[Any, Any]) -> Callable[..., object]:
    """Return `table.get`, for which any figure may be the key."""

    def get(key: Any, default: object = None, /) -> object:
        if _has_no_hash(key) or _is_sought_among_days(key, table):
            return next((value for known, value in table.items() if key == known), default)
        if isinstance(key, Level):
            _note_misspelt_keys(key, table)
        return table.get(key, default)

    return get


def _note_misspelt_keys(level: Level, table: dict[Any, Any]) -> None:
    """If *table* lacks *level*, record its keys that name a level or nearly name this one, to report a typo.

    Other keys are left alone, since the table may hold them for other scales.
    """
    words = [key for key in table if type(key) is str]
    if any(number_of_level(word, level.names) == level.number for word in words):
        return
    for word in words:
        is_known = number_of_level(word, level.names) is not None
        if is_known or did_you_mean(word.lower(), [str(level).lower()]) is not None:
            level.spellings.note_word(word, level.names)
