"""The symbol that stands for a number while a rule is traced.

A rule is *traced* by calling it with an `Expression` for each number. That does what a `Fraction` does and builds the
formula on the way, or refuses with the place in the author's code and what to write instead.
Whenever Python asks for its truth, the trace forks, and the rule runs once for each *path* through its branches.

A level, such as "good", is first given to the rule as its number. If the rule uses it as a text, an error ends the
trace, and the next one gives a `Level`, which is its name. A *literal* trace runs the function without such help,
as releases before 0.4.0 did. What a *tool*, such as a debugger, asks of a symbol is not held against the rule.
"""

from __future__ import annotations

import decimal
import math
import numbers
import operator
import re
import sys
from collections.abc import Callable, Hashable
from datetime import date, timedelta
from decimal import Decimal
from enum import Enum
from fractions import Fraction
from functools import reduce
from types import FrameType
from typing import Any, Never

from covenant_rules._common.diagnostics import CovenantError, FormulaError, diagnostic
from covenant_rules._engine.formula.bounds import may_be_zero
from covenant_rules._engine.formula.facts import is_whole
from covenant_rules._engine.formula.interval import NOTHING, Interval
from covenant_rules._engine.formula.places import (
    author_frame,
    author_place,
    is_authors,
    is_tool_asking,
)
from covenant_rules._engine.formula.quantity import Unit, to_exact_number
from covenant_rules._engine.formula.ranges import range_of
from covenant_rules._engine.formula.rounding import RoundingMode
from covenant_rules._engine.formula.tracer.bytecode import searched_constants
from covenant_rules._engine.formula.tracer.days import MayBeDays, day_attribute, with_days
from covenant_rules._engine.formula.tracer.floats import SHORT_DIGITS, is_infinite, number_meant
from covenant_rules._engine.formula.tracer.levels import Level, RespellError, number_of_level
from covenant_rules._engine.formula.tracer.paths import (
    MAX_DECISIONS,
    NoneTest,
    current_trace,
    required_trace,
)
from covenant_rules._engine.formula.tracer.written import (
    DECIMAL_MODES,
    decimals_like,
    is_decimal,
    note_negative_decimal,
)
from covenant_rules._engine.formula.tree import ZERO, Apply, Constant, Node, Op, Symbol

POINTS_SETTING = "points"
# The standard points of a line are known only later; each line is proved again with its own.
SAMPLE_STANDARDS = (Fraction(1), Fraction(1000))
MOST = 100  # decimals or degree: beyond it a declared precision is no longer meant

FLOAT = "P120"
UNSUPPORTED = "P122"
NO_NUMBER = "P123"
TYPE_TEST = "P163"
IDENTITY_TEST = "P164"
COMPARED_WITH_WORD = "P165"
TOO_MANY_KEYS = "P166"
USED_AS_TEXT = "P174"
INFINITE = "P175"
NO_FORMULA = "P176"
NEEDS_A_FLOAT = "P178"
BEYOND_DAYS = "P180"
UNKNOWN_TYPE = "W359"
OWN_LOOKUP = "E360"

_LOOKUP_METHODS = ("__contains__", "__getitem__", "get")

UNKNOWN_TEXT = "⟨figure⟩"  # what a figure prints as while it is not known


class Kind(Enum):
    """The type that a value has when the rule runs on fractions."""

    FRACTION = "fraction"
    TRUTH = "truth"
    TALLY = "tally"  # an int, computed from truths
    INTEGER = "integer"  # an int, computed from a rounded figure


class GuardlessDivisionError(ZeroDivisionError):
    """Raised into a rule on the path where its divisor is zero; *refusal* holds unless the rule catches it."""

    def __init__(self, refusal: CovenantError) -> None:
        super().__init__("division by zero")
        self.refusal = refusal


def refusal(code: str, **values: Any) -> FormulaError:
    """Return the error for what the author is doing just now; the trace keeps it, in case the rule catches it."""
    problem = diagnostic(code, author_place(), **values)
    trace = current_trace()
    if trace is not None and not is_tool_asking():
        trace.hazards.append(problem)
    return FormulaError(problem)


def note_fault(code: str, **values: Any) -> None:
    """Refuse what the author is doing just now, but only once all such places are known."""
    trace = current_trace()
    if trace is None or trace.is_literal:
        raise refusal(code, **values)
    if not is_tool_asking():
        trace.faults.append(diagnostic(code, author_place(), **values))


def note_hazard(used: str, code: str = TYPE_TEST) -> None:
    """Note that the rule has *used* something to which a number might answer otherwise."""
    trace = current_trace()
    if trace is not None and not is_tool_asking():
        trace.hazards.append(diagnostic(code, author_place(), used=used))


def note_unknown_type(name: str) -> None:
    """Warn that a figure is compared with a value of the type *name*."""
    trace = current_trace()
    if trace is not None and not is_tool_asking():
        trace.warnings.append(diagnostic(UNKNOWN_TYPE, author_place(), used=name))


def note_own_lookup(name: str) -> None:
    """Refuse the lookup of a figure in an object of the type *name*, whose own `in` the formula does not follow.

    It stands among the warnings, so that a stored year still opens and its record verifies.
    """
    trace = current_trace()
    if trace is not None and not is_tool_asking():
        trace.warnings.append(diagnostic(OWN_LOOKUP, author_place(), used=name))


def note_none_test(value: object) -> None:
    """Record that the rule tests *value* for None, so that a branch which is never taken can get a warning.

    A parameter is never None. But a place that once tests a real None gets no warning, so that is recorded too.
    """
    trace = current_trace()
    frame = None if trace is None else author_frame()
    # Only a test in the author's own code counts, and only while the rule is traced.
    if trace is None or frame is None or is_tool_asking():
        return
    if isinstance(value, Level):
        parameter = value.parameter
    elif isinstance(value, Expression) and isinstance(value.node, Symbol):
        parameter = value.node.name
    elif value is None:
        parameter = None
    else:
        return
    trace.none_tests.append(NoneTest(parameter, frame.f_code.co_name, author_place()))


def _is_literal() -> bool:
    trace = current_trace()
    return trace is not None and trace.is_literal


def _operator(op: Op, *, swapped: bool = False) -> Callable[[Expression, object], Expression]:
    """Return the method of a Python operator; *swapped* where the expression stands on the right."""

    def method(self: Expression, other: object) -> Expression:
        if isinstance(other, str) and not isinstance(other, Level):
            self.retrace_if_level()
        left, right = (other, self) if swapped else (self, other)
        return _result_of(build_expression(op, left, right).node, left, right)

    return method


def _ordering(op: Op, *, swapped: bool = False) -> Callable[[Expression, Any], Expression | bool]:
    """Return the method of `>=` or `>`; *swapped* for `<=` or `<`."""

    def method(self: Expression, other: Any) -> Expression | bool:
        if is_infinite(other):
            # Every figure lies below +∞ and above −∞.
            is_below_other = bool(other > 0)
            return is_below_other if swapped else not is_below_other
        if _note_if_word(self, other):
            return False  # a number is neither above nor below a word
        left, right = (other, self) if swapped else (self, other)
        condition = build_expression(op, left, right)
        return Expression(condition.node, Kind.TRUTH)

    return method


def _refused(used: str, word: str) -> Callable[..., Never]:
    """Return the method of something that no formula can say; the error names the *word* for it."""

    def method(self: Expression, *_: object) -> Never:
        self.retrace_if_level()
        raise refusal(UNSUPPORTED, used=used, word=word)

    return method


class FigureText(str):  # noqa: SLOT000  (it holds its figure)
    """The text of a figure that is not known: good for a log, or to be made a number again."""

    figure: Expression
    spec: str

    def number(self) -> Expression:
        """Return the number that the text writes, as in `Decimal(str(x))` or `float(f"{x:.2f}")`."""
        if not self.spec:
            return self.figure
        # Only a fixed number of decimals, as in `.2f`, can be written as a rounding.
        match = re.fullmatch(r"(%?)\.(\d+)f", self.spec)
        if match is None:
            self._refuse()
        percent_sign, decimals = match.groups()
        if percent_sign:  # `"%.2f" % x` rounds the nearest float, so a tie may go either way
            raise refusal(UNSUPPORTED, used=f'"{self.spec}" % x', word=f"round(x, {decimals})")
        return round(self.figure, int(decimals))

    def _refuse(self, *_: object) -> Never:
        raise refusal(USED_AS_TEXT)

    __eq__ = __ne__ = __lt__ = __le__ = __gt__ = __ge__ = __hash__ = _refuse
    __len__ = __iter__ = __getitem__ = __contains__ = _refuse

    def __bool__(self) -> bool:
        return True


@with_days
class Expression(MayBeDays):
    """A number, or a condition, that is not known while a rule is being read.

    Attributes:
        node: its formula.
        kind: whether it would be a `Fraction`, a `bool` or an `int` if the rule ran on numbers.
        stands_for: `date` or `timedelta`, if it is a number of days that the rule uses as one.
        is_decimal: whether it would be a `Decimal` if plain Python ran the rule.
    """

    __slots__ = ("is_decimal", "kind", "node", "stands_for")

    def __init__(
        self,
        node: Node,
        kind: Kind = Kind.FRACTION,
        *,
        stands_for: type | None = None,
        is_decimal: bool = False,
    ) -> None:
        self.node = node
        self.kind = kind
        self.stands_for = stands_for
        self.is_decimal = is_decimal

    def as_plain_number(self) -> Expression:
        """Return the same figure, standing for neither a date nor a duration."""
        return Expression(self.node, self.kind)

    @property
    def names(self) -> tuple[str, ...]:
        """The names of its levels, if it is a parameter that has some."""
        return self.node.quantity.names if isinstance(self.node, Symbol) else ()

    @property
    def is_truth(self) -> bool:
        """Whether it is a condition or an answer, and so `True` or `False`."""
        is_answer = isinstance(self.node, Symbol) and self.node.quantity.unit is Unit.YES_NO
        return self.kind is Kind.TRUTH or (is_answer and self.kind is Kind.FRACTION)

    @property
    def is_whole(self) -> bool:
        """Whether it is surely a whole number."""
        return self.kind is not Kind.FRACTION or is_whole(self.node)

    def retrace_error(self) -> RespellError:
        """Return the error that has the rule traced again, with this level given by name."""
        return required_trace().spellings.use_name(self._name())

    def retrace_if_level(self) -> None:
        """Have the rule traced again if this is a level, which is being used as a text."""
        if self.names and current_trace() and not _is_literal() and not is_tool_asking():
            raise self.retrace_error()

    def _name(self) -> str:
        return self.node.name if isinstance(self.node, Symbol) else "…"

    __add__, __radd__ = _operator(Op.ADD), _operator(Op.ADD, swapped=True)
    __sub__, __rsub__ = _operator(Op.SUBTRACT), _operator(Op.SUBTRACT, swapped=True)
    __mul__, __rmul__ = _operator(Op.MULTIPLY), _operator(Op.MULTIPLY, swapped=True)
    __ge__, __le__ = _ordering(Op.AT_LEAST), _ordering(Op.AT_LEAST, swapped=True)
    __gt__, __lt__ = _ordering(Op.MORE), _ordering(Op.MORE, swapped=True)

    def __bool__(self) -> bool:
        return required_trace().decide(self.node)

    def __eq__(self, other: object) -> Expression | bool:  # type: ignore[override]
        """Return the condition that it equals a number. It never equals an infinity or a word."""
        if isinstance(other, Enum) and self.is_truth and not _is_literal():
            # A yes/no is compared with a member such as `Answer.YES = True`.
            other = other.value if isinstance(other.value, bool) else other
        if is_infinite(other) or _note_if_word(self, other):
            return False
        if not _is_number(other):
            _note_comparison_with_object(self, other)
            return NotImplemented  # Python then asks the other object
        trace = current_trace()
        if trace is not None:
            # This matters only in a lookup such as `POINTS[level]`, which calls `==` once a key has the same hash.
            # If no key is ever found, the rule is traced again with the level's name.
            trace.spellings.note_key_found(key_is_figure=isinstance(other, Expression | Level))
        return Expression(build_expression(Op.EQUAL, self, other).node, Kind.TRUTH)

    def __ne__(self, other: object) -> Expression | bool:  # type: ignore[override]
        equal = self.__eq__(other)
        if isinstance(equal, Expression):
            return Expression(build_expression(Op.NOT, equal).node, Kind.TRUTH)
        return NotImplemented if equal is NotImplemented else not equal

    def __neg__(self) -> Expression:
        return 0 - self

    def __pos__(self) -> Expression:
        return self

    def __abs__(self) -> Expression:
        # With the zero, ranges see that the result is never negative.
        return _result_of(build_expression(Op.MAXIMUM, self, -self, 0).node, self)

    def __truediv__(self, other: object) -> Expression:
        return _quotient(self, other)

    def __rtruediv__(self, other: object) -> Expression:
        return _quotient(other, self)

    def __floordiv__(self, other: object) -> Expression:
        return _floored_quotient(self, other)

    def __rfloordiv__(self, other: object) -> Expression:
        return _floored_quotient(other, self)

    def __mod__(self, other: object) -> Expression:
        return _remainder(self, other)

    def __rmod__(self, other: object) -> Expression:
        return _remainder(other, self)

    def __divmod__(self, other: object) -> tuple[Expression, Expression]:
        return self // other, self % other

    def __rdivmod__(self, other: object) -> tuple[Expression, Expression]:
        return self.__rfloordiv__(other), self.__rmod__(other)

    def __pow__(self, exponent: object) -> Expression:
        """Return a power with a fixed, whole exponent as repeated multiplication; refuse any other."""
        power = node_of(exponent)
        if not isinstance(power, Constant):
            raise refusal(UNSUPPORTED, used="x ** y", word="x ** 2")
        times, degree = power.value.as_integer_ratio()
        if degree != 1:  # a root, as in `x ** 0.5`
            base = "x" if times == 1 else f"x ** {times}"
            word = f"root({base}, {degree}, decimals=9)"
            raise refusal(UNSUPPORTED, used=f"x ** {exponent}", word=word)
        if abs(times) > MOST:
            raise refusal(NO_FORMULA, used=f"x ** {exponent}")
        if times == 0:
            return Expression(Constant(Fraction(1)))
        product: Expression = reduce(operator.mul, [self] * abs(times))
        return product if times > 0 else 1 / product

    def __rpow__(self, base: object) -> Fraction:
        """Return `base ** figure`, as in `2 ** cases`, by taking a path for each value of the figure."""
        exponent = self.fork_by_value() if self.is_whole else None
        number = node_of(base)
        if exponent is None or not isinstance(number, Constant):
            raise refusal(NO_FORMULA, used=f"{base} ** x")
        return number.value**exponent

    def __floor__(self) -> Expression:
        return self._whole(RoundingMode.FLOOR)

    def __ceil__(self) -> Expression:
        return self._whole(RoundingMode.CEILING)

    def __trunc__(self) -> Expression:
        return self._whole(RoundingMode.DOWN)

    def __round__(self, decimals: object = None) -> Expression:
        if decimals is None:
            return self._whole(RoundingMode.HALF_EVEN)
        # A formula rounds to a fixed number of decimals, so a figure cannot give it.
        if type(decimals) is not int or abs(decimals) > MOST:
            raise refusal(UNSUPPORTED, used="round(x, …)", word="round(x, 2)")
        if decimals < 0:  # `round(x, -2)` rounds to hundreds
            step = 10**-decimals
            node = (round(_quotient(self, step)) * step).node
        else:
            node = build_expression(Op.ROUND, self, data=(decimals, RoundingMode.HALF_EVEN)).node
        return _result_of(node, self)

    def quantize(self, exp: Fraction | Decimal, rounding: str | None = None) -> Expression:
        """Round as `Decimal.quantize` does."""
        decimals = decimals_like(exp)
        mode = DECIMAL_MODES.get(rounding or decimal.getcontext().rounding)
        if mode is None or not 0 <= decimals <= MOST:
            raise refusal(NO_FORMULA, used=f".quantize({exp}, {rounding})")
        rounded = build_expression(Op.ROUND, self, data=(decimals, mode))
        return Expression(rounded.node, is_decimal=True)

    def to_integral_value(self, rounding: str | None = None) -> Expression:
        """Round as `Decimal.to_integral_value` does."""
        return self.quantize(Decimal(1), rounding)

    def is_integer(self) -> Expression | bool:
        """Say whether the number is whole."""
        return self == self.__floor__()

    def _whole(self, mode: RoundingMode) -> Expression:
        return Expression(build_expression(Op.ROUND, self, data=(0, mode)).node, Kind.INTEGER)

    def __int__(self) -> int:
        """Python insists on a real `int` here, so each value is a path."""
        whole = self if self.is_whole else self._whole(RoundingMode.DOWN)
        value = whole.fork_by_value()
        if value is None:
            raise refusal(TOO_MANY_KEYS)
        return value

    def __index__(self) -> int:
        if not self.is_whole:
            raise refusal(UNSUPPORTED, used="[x], range(x)", word="[int(x)], range(int(x))")
        return int(self)

    def __hash__(self) -> int:
        """Return the hash of the figure's value on this path, for a set or a dict that is being searched.

        In `x in {1, 2}` the bytecode shows the members, and the trace takes a path for 1, for 2 and for neither.
        In `POINTS[x]` it does not, and the trace takes a path for each value that the figure can have.
        """
        trace = required_trace()
        members = searched_constants(author_frame())
        if members is not None:
            # Sorted, so that the formula is the same in every process. Each comparison forks the trace.
            for member in sorted(members, key=repr):
                if self == member:
                    return hash(member)
            return 0  # it equals no member, so any hash will do
        value = self.fork_by_value() if self.is_whole else None
        if value is None:
            raise refusal(TOO_MANY_KEYS)
        # The lookup is recorded: if a level's number never finds a key, the rule is traced again with its name.
        trace.spellings.note_search(self._name(), self.names)
        return hash(value)

    def fork_by_value(self) -> int | None:
        """Return the value of a whole number on this path; None where it may have too many.

        Each comparison of the binary search forks the trace, so every possible value gets its own path.
        """
        trace = required_trace()
        limits = trace.facts.range_of(self.node)
        # The trace could not follow a path for each value of so wide a range.
        if limits.low is None or limits.high is None or limits.high - limits.low > MAX_DECISIONS:
            return None
        low = math.ceil(limits.low)
        high = math.floor(limits.high)
        while low < high:
            middle = (low + high + 1) // 2
            if self >= middle:
                low = middle
            else:
                high = middle - 1
        return low

    def __and__(self, other: object) -> Expression:
        return _of_truths(Op.ALL, self, other, used="&", word="a and b")

    def __or__(self, other: object) -> Expression:
        return _of_truths(Op.ANY, self, other, used="|", word="a or b")

    __rand__ = __and__
    __ror__ = __or__

    def __float__(self) -> Never:
        raise refusal(NEEDS_A_FLOAT)

    def __len__(self) -> Never:
        trace = current_trace()
        if trace is not None and trace.numpy_place and trace.numpy_place == author_place():
            # NumPy asks whether this is a sequence, and a number gives the same answer.
            raise TypeError("a figure has no length")
        self.retrace_if_level()
        raise refusal(UNSUPPORTED, used="len()", word="len((a, b))")

    __iter__ = _refused("for", "for x in (a, b)")
    __getitem__ = _refused("[]", "table[int(x)]")
    __contains__ = _refused("in", "x in (a, b)")
    __xor__ = __rxor__ = _refused("^", "bool(a) != bool(b)")
    __invert__ = _refused("~", "not a")

    def __format__(self, spec: str) -> str:
        """Return a placeholder text, since the number is not known; it remembers the figure and the format.

        So a rule may log a figure, or make a number of the text again, as in `float(f"{x:.2f}")`.
        """
        self.retrace_if_level()
        # The function itself is running, with the real `float`, which could not read the placeholder.
        if _is_literal():
            raise refusal(USED_AS_TEXT)
        self._note_text()
        text = FigureText(UNKNOWN_TEXT)
        text.figure = self
        text.spec = spec
        return text

    def __str__(self) -> str:
        return self.__format__("")

    def __repr__(self) -> str:
        self._note_text()
        if current_trace() is not None and not is_tool_asking():
            return UNKNOWN_TEXT
        return f"<{self.node.name if isinstance(self.node, Symbol) else 'expression'}>"

    def _note_text(self) -> None:
        trace = current_trace()
        if trace is not None and not trace.suspicions and not is_tool_asking():
            trace.suspicions.append(diagnostic(USED_AS_TEXT, author_place()))

    def __getattr__(self, name: str) -> object:
        """Give an attribute of the date, duration or `int` that it stands for, or refuse with advice.

        Python calls this for each name that the class lacks. An `int` gives the three that `Fraction(x)` asks for.
        On a level, a name such as `.lower` ends the trace, to start again with the level as a text.
        Any other attribute of a real number is refused, and an unknown name raises the usual `AttributeError`.
        """
        if not name.startswith("_") and self.stands_for and hasattr(self.stands_for, name):
            attribute = day_attribute(self, name)
            if attribute is None:  # such as `.month`
                raise refusal(BEYOND_DAYS, used=f".{name}")
            return attribute
        trace = current_trace()
        if trace is not None and name == "__array_interface__":
            # NumPy asks this of what it is given. The place is kept, so that an error there can be blamed on NumPy.
            trace.numpy_place = author_place()
        is_int = self.kind is not Kind.FRACTION
        if is_int and name == "as_integer_ratio":
            return lambda: (int(self), 1)  # what `Fraction(x)` asks first since Python 3.15
        if is_int and name in ("numerator", "denominator"):
            return int(self) if name == "numerator" else 1
        if _is_attribute_of_text_or_enum(name):
            self.retrace_if_level()
        if _is_attribute_of_number(name, is_int=is_int):
            raise refusal(NO_FORMULA, used=f".{name}")
        type_name = (self.stands_for or Fraction).__name__
        raise AttributeError(f"{type_name!r} object has no attribute {name!r}")

    @property  # type: ignore[misc]
    def __class__(self) -> type:
        """Notice a test of the figure's type, which a real number might answer otherwise.

        `isinstance` and `case Fraction()` ask for this once the real type has not matched.
        """
        frame, abstract_class = _caller_beyond_abc(sys._getframe(1))  # noqa: SLF001  (the one way to know who asks)
        module = str(frame.f_globals.get("__name__"))
        is_fraction_constructor = module == "fractions" and frame.f_code.co_name == "__new__"
        if is_fraction_constructor:
            # `Fraction(x)` needs a real numerator. Only a whole symbol can give one, so it passes for an `int`.
            if self.kind is Kind.FRACTION:
                raise refusal(UNSUPPORTED, used="Fraction(x), Fraction(x, y)", word="x, x / y")
            return int
        # The operators of `Fraction` and `Decimal` test the type before they let the symbol compute. The latter are
        # written in C, and are known only by their test for `Rational`. Releases before 0.4.0 did not excuse them.
        is_fraction_operator = module == "fractions"
        is_decimal_operator = abstract_class is numbers.Rational and not _is_literal()
        is_our_own = module.startswith("covenant_rules._engine.formula.")
        if not (is_fraction_operator or is_decimal_operator or is_our_own):
            _note_type_test(frame)
        return Expression


def _caller_beyond_abc(frame: FrameType) -> tuple[FrameType, object]:
    """Return the frame that called `isinstance`, and the abstract class that it tests for, or None.

    The test for an abstract class, such as `numbers.Rational`, passes through frames of the module `abc`.
    """
    abstract_class = None
    while frame.f_back is not None and frame.f_globals.get("__name__") == "abc":
        abstract_class = frame.f_locals.get("cls")
        frame = frame.f_back
    return frame, abstract_class


def _note_type_test(frame: FrameType) -> None:
    """Note that the rule's code in *frame* tests the type of a figure, to which a number might answer otherwise."""
    note_hazard("isinstance()")
    owner, _, method = frame.f_code.co_qualname.rpartition(".")
    if method == "__eq__" and is_authors(frame):
        # An author's class compares itself with the figure, without asking the symbol.
        note_unknown_type(owner.rpartition(".")[2])
    # A calendar may test the type in its `__contains__`, or in a helper of that, and so never find the figure.
    caller: FrameType | None = frame
    while caller is not None and is_authors(caller):
        owner, _, method = caller.f_code.co_qualname.rpartition(".")
        if method in _LOOKUP_METHODS:
            note_own_lookup(owner.rpartition(".")[2])
            return
        caller = caller.f_back


def _is_attribute_of_text_or_enum(name: str) -> bool:
    return not name.startswith("_") and (hasattr("any text", name) or name in ("name", "value"))


def _is_attribute_of_number(name: str, *, is_int: bool) -> bool:
    if not name.startswith("_") and hasattr(Decimal, name):
        return True
    return hasattr(Fraction(0), name) or (is_int and hasattr(0, name))


def _is_number(value: object) -> bool:
    return isinstance(value, Expression | Level | int | Fraction | Decimal | float | complex)


def _note_comparison_with_object(figure: Expression, other: object) -> None:
    """Note for a warning that *figure* is compared with None, or with an object that may answer without asking it."""
    # These two compare by asking the symbol in turn, so they need no warning.
    is_stand_in = type(other).__module__ == f"{__package__}.stand_ins"  # as for `case True`
    is_integer = hasattr(type(other), "__index__")  # as one of NumPy
    if other is None:
        note_none_test(figure)
    elif not is_stand_in and not is_integer:
        note_unknown_type(type(other).__name__)


def _note_if_word(figure: Expression, other: object) -> bool:
    """Act on a comparison of *figure* with a word, as in `grade == "good"`, and say whether this is one.

    No number equals a word. So if the figure is a level, this ends the trace, to start again with its name.
    For any other figure it notes a fault, unless the text is empty.
    """
    if isinstance(other, Level):
        # It has a number too, but the levels of two different scales can be compared only by name.
        if other.names != figure.names:
            figure.retrace_if_level()
        return False
    if not _is_word(other, figure.names):
        return False
    figure.retrace_if_level()
    if other != "":
        note_fault(COMPARED_WITH_WORD, word=other)
    return True


def _is_word(value: object, level_names: tuple[str, ...]) -> bool:
    """Say whether *value* is a text, or the member of an enum that does not count as a number."""
    if isinstance(value, Enum) and _is_literal():
        # Releases before 0.4.0 took the member of an enum for a word only if it was also a text.
        return isinstance(value, str)
    if isinstance(value, int | float):
        # A plain number names no level, but `GOOD = 3` of an `IntEnum` does. It is a word unless "good" is level 3.
        level_number = number_of_level(value, level_names)
        return level_number is not None and level_number != value
    return isinstance(value, str | Enum)


def _kind(value: object) -> Kind:
    if isinstance(value, Expression):
        return value.kind
    if isinstance(value, bool):
        return Kind.TRUTH
    return Kind.TALLY if isinstance(value, int) else Kind.FRACTION


def _kind_of_result(*values: object) -> Kind:
    kinds = set(map(_kind, values))
    if Kind.FRACTION in kinds:
        return Kind.FRACTION
    return Kind.INTEGER if Kind.INTEGER in kinds else Kind.TALLY


def _result_of(node: Node, *operands: object) -> Expression:
    """Return *node* with the type that Python's arithmetic on *operands* would give."""
    return Expression(node, _kind_of_result(*operands), is_decimal=any(map(is_decimal, operands)))


def _of_truths(op: Op, left: object, right: object, *, used: str, word: str) -> Expression:
    """Return `&` or `|` of two conditions. Of numbers, refuse the operator *used* and advise *word*."""
    if not all(x.is_truth if isinstance(x, Expression) else type(x) is bool for x in (left, right)):
        raise refusal(UNSUPPORTED, used=used, word=word)
    return Expression(build_expression(op, left, right).node, Kind.TRUTH)


def _quotient(part: object, whole: object) -> Expression:
    """Return *part* / *whole*, and raise Python's error on a path where the divisor is zero.

    A formula computes both sides of every choice, even the division under `if whole > 0`. So a divisor that may be
    zero needs a `RATIO`, which gives 0 where a `DIVIDE` would fail.
    """
    quotient = Apply(Op.DIVIDE, (node_of(part), node_of(whole)), None, author_place())
    divisor = quotient.args[1]
    unguarded = Expression(quotient, is_decimal=is_decimal(part) or is_decimal(whole))
    trace = current_trace()
    if trace is None or not range_of(divisor).contains(NOTHING):
        return unguarded
    is_zero = Apply(Op.EQUAL, (divisor, ZERO))
    is_guarded = trace.facts.given(is_zero, holds=True) is None
    # Without a guard, `x / points` is still allowed: the standard points are not known yet, so a small and a large
    # sample stand in for them. Each line is later proved again with its own.
    divisor_ranges = [range_of(divisor)] if is_guarded else ranges_for_sample_points(divisor)
    ranges_with_zero = [limits for limits in divisor_ranges if limits.contains(NOTHING)]
    if not ranges_with_zero:
        return unguarded
    # The trace forks here, unless a guard has decided it already.
    if trace.decide(is_zero):
        raise GuardlessDivisionError(may_be_zero(quotient, divisor, ranges_with_zero[0]))
    return Expression(
        build_expression(Op.RATIO, part, whole, 0).node, is_decimal=unguarded.is_decimal
    )


def ranges_for_sample_points(node: Node) -> list[Interval]:
    """Return the range of *node* in a small and in a large criterion."""
    return [range_of(node, {POINTS_SETTING: Interval.point(points)}) for points in SAMPLE_STANDARDS]


def _floored_quotient(part: object, whole: object) -> Expression:
    """Return `part // whole`, and refuse it for a `Decimal` that can be negative, which Python cuts towards zero."""
    quotient = _quotient(part, whole).__floor__()
    trace = current_trace()
    if trace is None or not (is_decimal(part) or is_decimal(whole)):
        return quotient
    if not all(trace.proves_not_negative(node_of(value)) for value in (part, whole)):
        note_negative_decimal()
    quotient.is_decimal = True  # `//` of a `Decimal` gives no `int`
    return quotient


def _remainder(part: object, whole: object) -> Expression:
    """Return `part % whole`, written as `part − floor(part / whole) × whole`, since formulas have no such operator."""
    rest = build_expression(Op.SUBTRACT, part, _floored_quotient(part, whole) * whole)
    divisor = node_of(whole)
    if isinstance(divisor, Constant):  # ranges would not see that the rest lies between 0 and it
        low, high = sorted((NOTHING, divisor.value))
        rest = build_expression(Op.MINIMUM, build_expression(Op.MAXIMUM, rest, low), high)
    return _result_of(rest.node, part, whole)


def node_of(value: object) -> Node:
    """Return *value* as a node of the tree.

    Raises:
        FormulaError: the value is nothing that a formula can hold.
    """
    if isinstance(value, Expression):
        return value.node
    if isinstance(value, Level):
        return node_of(value.figure)
    if isinstance(value, int | Fraction):
        return Constant(Fraction(value))
    if isinstance(value, Decimal) and value.is_finite():
        return Constant(to_exact_number(value))
    if isinstance(value, float | Decimal):
        return Constant(_number_of_float(float(value)))
    if isinstance(value, date | timedelta):
        raise refusal(BEYOND_DAYS, used=repr(value))
    raise refusal(NO_NUMBER, used=type(value).__name__, word="Fraction")


def _number_of_float(value: float) -> Fraction:
    """Return the exact number that a float stands for; else note a fault, and go on with a near one."""
    if not math.isfinite(value):
        raise refusal(INFINITE, used=repr(value))
    # Releases before 0.4.0 refused every float, and a trace of the function itself still does.
    number = None if _is_literal() else number_meant(value)
    if number is not None:
        return number
    nearest = f"{value:.{SHORT_DIGITS}g}"
    note_fault(FLOAT, used=repr(value), word=nearest)
    return Fraction(nearest)


def build_expression(op: Op, *values: object, data: Hashable = None) -> Expression:
    """Return *op* of *values*, with the place where the author wrote it."""
    node = Apply(op, tuple(node_of(value) for value in values), data, author_place())
    # The symbols of an earlier release are a subclass, and so must be all that is computed from them.
    classes = (type(value) for value in values if isinstance(value, Expression))
    return next(classes, Expression)(node)
