"""The symbol that stands for a number while a rule is traced.

It does what a `Fraction` does and builds the tree on the way, or refuses with the place and what to write instead.
"""

from __future__ import annotations

import math
import sys
from collections.abc import Callable, Hashable
from decimal import Decimal
from enum import Enum
from fractions import Fraction
from functools import reduce
from operator import mul
from typing import Any, Never

from covenant_rules.formula.bytecode import is_literal, searched_constants, words_in_sight
from covenant_rules.formula.facts import is_whole
from covenant_rules.formula.interval import NOTHING, Interval
from covenant_rules.formula.paths import MAX_DECISIONS, current_trace, required_trace
from covenant_rules.formula.places import author_frame, author_place, is_tool_asking
from covenant_rules.formula.ranges import may_be_zero, range_of
from covenant_rules.formula.rounding import RoundingMode
from covenant_rules.formula.tree import ZERO, Apply, Constant, Node, Op, Symbol
from covenant_rules.text.diagnostics import CovenantError, FormulaError, diagnostic

POINTS_SETTING = "points"
# The standard points of a line are known only later; each line is proved again with its own.
SAMPLE_STANDARDS = (Fraction(1), Fraction(1000))
MOST = 100  # decimals or degree: beyond it a declared precision is no longer meant

FLOAT = "P120"
UNSUPPORTED = "P122"
NO_NUMBER = "P123"
TYPE_TEST = "P163"
COMPARED_WITH_WORD = "P165"
TOO_MANY_KEYS = "P166"
DIVIDES_INTEGERS = "P167"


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
        trace.doubts.append(problem)
    return FormulaError(problem)


def _doubt(used: str) -> None:
    trace = current_trace()
    if trace is not None and not is_tool_asking():
        trace.doubts.append(diagnostic(TYPE_TEST, author_place(), used=used))


def _operator(op: Op, *, swapped: bool = False) -> Callable[[Expression, object], Expression]:
    """Return the method of a Python operator; *swapped* where the expression stands on the right."""

    def method(self: Expression, other: object) -> Expression:
        left, right = (other, self) if swapped else (self, other)
        if op in (Op.AT_LEAST, Op.MORE):
            _refuse_word(self, other)
            return Expression(build(op, left, right).node, Kind.TRUTH)
        return Expression(build(op, left, right).node, _kind_of_result(left, right))

    return method


def _refused(used: str, word: str) -> Callable[..., Never]:
    """Return the method of something that no formula can say; the error names the *word* for it."""

    def method(*_: object) -> Never:
        raise refusal(UNSUPPORTED, used=used, word=word)

    return method


class Expression:
    """A number, or a condition, that is not known while a rule is being read."""

    __slots__ = ("kind", "node")

    def __init__(self, node: Node, kind: Kind = Kind.FRACTION) -> None:
        self.node = node
        self.kind = kind

    __add__, __radd__ = _operator(Op.ADD), _operator(Op.ADD, swapped=True)
    __sub__, __rsub__ = _operator(Op.SUBTRACT), _operator(Op.SUBTRACT, swapped=True)
    __mul__, __rmul__ = _operator(Op.MULTIPLY), _operator(Op.MULTIPLY, swapped=True)
    __ge__, __le__ = _operator(Op.AT_LEAST), _operator(Op.AT_LEAST, swapped=True)
    __gt__, __lt__ = _operator(Op.MORE), _operator(Op.MORE, swapped=True)

    def __bool__(self) -> bool:
        return required_trace().decide(self.node)

    def __eq__(self, other: object) -> Expression | bool:  # type: ignore[override]
        _refuse_word(self, other)
        if not _is_number(other):
            return NotImplemented
        return Expression(build(Op.EQUAL, self, other).node, Kind.TRUTH)

    def __ne__(self, other: object) -> Expression | bool:  # type: ignore[override]
        _refuse_word(self, other)
        if not _is_number(other):
            return NotImplemented
        return Expression(build(Op.NOT, self == other).node, Kind.TRUTH)

    def __neg__(self) -> Expression:
        return 0 - self

    def __pos__(self) -> Expression:
        return self

    def __abs__(self) -> Expression:
        # With the zero, ranges see that the result is never negative.
        return Expression(build(Op.MAXIMUM, self, -self, 0).node, _kind_of_result(self))

    def __truediv__(self, other: object) -> Expression:
        return _true_quotient(self, other)

    def __rtruediv__(self, other: object) -> Expression:
        return _true_quotient(other, self)

    def __floordiv__(self, other: object) -> Expression:
        return _quotient(self, other).__floor__()

    def __rfloordiv__(self, other: object) -> Expression:
        return _quotient(other, self).__floor__()

    def __mod__(self, other: object) -> Expression:
        return _remainder(self, other)

    def __rmod__(self, other: object) -> Expression:
        return _remainder(other, self)

    def __divmod__(self, other: object) -> tuple[Expression, Expression]:
        return self // other, self % other

    def __rdivmod__(self, other: object) -> tuple[Expression, Expression]:
        return self.__rfloordiv__(other), self.__rmod__(other)

    def __pow__(self, exponent: object) -> Expression:
        if type(exponent) is not int or not 1 <= exponent <= MOST:
            raise refusal(UNSUPPORTED, used="**", word="x ** 2, 1 / x, root(x, 2, decimals=4)")
        return reduce(mul, [self] * exponent)

    def __floor__(self) -> Expression:
        return self._whole(RoundingMode.FLOOR)

    def __ceil__(self) -> Expression:
        return self._whole(RoundingMode.CEILING)

    def __trunc__(self) -> Expression:
        return self._whole(RoundingMode.DOWN)

    def __round__(self, decimals: object = None) -> Expression:
        if decimals is None:
            return self._whole(RoundingMode.HALF_EVEN)
        if type(decimals) is not int or abs(decimals) > MOST:
            raise refusal(UNSUPPORTED, used="round(x, …)", word="round(x, 2)")
        if decimals < 0:
            step = 10**-decimals
            node = (round(_quotient(self, step)) * step).node
        else:
            node = build(Op.ROUND, self, data=(decimals, RoundingMode.HALF_EVEN)).node
        return Expression(node, _kind_of_result(self))

    def _whole(self, mode: RoundingMode) -> Expression:
        return Expression(build(Op.ROUND, self, data=(0, mode)).node, Kind.INTEGER)

    def __int__(self) -> int:
        """Python insists on a real `int` here, so each value is a path."""
        whole = self if self._is_whole() else self._whole(RoundingMode.DOWN)
        value = _one_of_few(whole)
        if value is None:
            raise refusal(UNSUPPORTED, used="int()", word="math.trunc(x)")
        return value

    def __index__(self) -> int:
        if self.kind is Kind.FRACTION:
            raise refusal(UNSUPPORTED, used="[x], range(x)", word="[int(x)], range(int(x))")
        return int(self)

    def __hash__(self) -> int:
        """A set or a dict is being searched, so each key that may be found is a path."""
        required_trace()
        frame = author_frame()
        for word in words_in_sight(frame):
            if isinstance(self.node, Symbol) and word in self.node.quantity.names:
                _refuse_word(self, word)
        members = searched_constants(frame)
        if members is not None:
            for member in sorted(members, key=repr):
                if self == member:
                    return hash(member)
            return 0  # whatever shares this hash was just found to differ
        value = _one_of_few(self) if self._is_whole() else None
        if value is None:
            raise refusal(TOO_MANY_KEYS)
        return hash(value)

    def _is_whole(self) -> bool:
        return self.kind is not Kind.FRACTION or is_whole(self.node)

    def __and__(self, other: object) -> Expression:
        return _of_truths(Op.ALL, self, other, used="&", word="a and b")

    def __or__(self, other: object) -> Expression:
        return _of_truths(Op.ANY, self, other, used="|", word="a or b")

    __rand__ = __and__
    __ror__ = __or__

    __float__ = _refused("float()", "Fraction, root(…), logarithm(…)")
    __rpow__ = _refused("**", "bands(value, table)")
    __iter__ = _refused("for", "for x in (a, b)")
    __len__ = _refused("len()", "len((a, b))")
    __getitem__ = _refused("[]", "bands(value, table)")
    __contains__ = _refused("in", "x in (a, b)")
    __xor__ = __rxor__ = _refused("^", "bool(a) != bool(b)")
    __invert__ = _refused("~", "not a")
    __str__ = __format__ = _refused("str()", "label(name, value)")

    def __repr__(self) -> str:
        _doubt("repr()")
        return f"<{self.node.name if isinstance(self.node, Symbol) else 'expression'}>"

    def __getattr__(self, name: str) -> object:
        if self.kind is not Kind.FRACTION and name == "as_integer_ratio":
            return lambda: (int(self), 1)  # what `Fraction(x)` asks first since Python 3.15
        if self.kind is not Kind.FRACTION and name in ("numerator", "denominator"):
            return int(self) if name == "numerator" else 1
        if hasattr(NOTHING, name) or (self.kind is not Kind.FRACTION and hasattr(0, name)):
            raise refusal(UNSUPPORTED, used=f".{name}", word="x == math.floor(x), round(x, 2)")
        raise AttributeError(f"'Fraction' object has no attribute {name!r}")

    @property  # type: ignore[misc]
    def __class__(self) -> type:
        """`isinstance` and `case Fraction()` ask for this once the real type has not matched."""
        frame = sys._getframe(1)  # noqa: SLF001  (the one way to know who asks)
        while frame.f_back is not None and frame.f_globals.get("__name__") == "abc":
            frame = frame.f_back
        module = str(frame.f_globals.get("__name__"))
        if module == "fractions" and frame.f_code.co_name == "__new__":
            if self.kind is Kind.FRACTION:
                raise refusal(UNSUPPORTED, used="Fraction(x), Fraction(x, y)", word="x, x / y")
            return int
        # An operator of Fraction asks before it lets the symbol compute.
        if module != "fractions" and not module.startswith(f"{__package__}."):
            _doubt("isinstance()")
        return Expression


def _one_of_few(whole: Expression) -> int | None:
    """Return the value of a whole number on this path; None where it may have too many."""
    limits = required_trace().facts.range_of(whole.node)
    if limits.low is None or limits.high is None or limits.high - limits.low > MAX_DECISIONS:
        return None
    low = math.ceil(limits.low)
    high = math.floor(limits.high)
    while low < high:
        middle = (low + high + 1) // 2
        if whole >= middle:
            low = middle
        else:
            high = middle - 1
    return low


def _is_number(value: object) -> bool:
    return isinstance(value, Expression | int | Fraction | Decimal | float | complex)


def _refuse_word(figure: Expression, other: object) -> None:
    """Refuse `level == "good"`, which Python would find false for every level."""
    if not isinstance(other, str):
        return
    names = figure.node.quantity.names if isinstance(figure.node, Symbol) else ()
    numbers = ", ".join(f"{number} = {name}" for number, name in enumerate(names))
    raise refusal(COMPARED_WITH_WORD, word=other, numbers=numbers or "0, 1, 2, …")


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


def _of_truths(op: Op, left: object, right: object, *, used: str, word: str) -> Expression:
    if _kind(left) is not Kind.TRUTH or _kind(right) is not Kind.TRUTH:
        raise refusal(UNSUPPORTED, used=used, word=word)
    return Expression(build(op, left, right).node, Kind.TRUTH)


def _true_quotient(part: object, whole: object) -> Expression:
    # A quotient of tallies is a float too, but releases took it for the exact number, and such rules must load.
    if _kind_of_result(part, whole) is Kind.INTEGER:
        raise refusal(DIVIDES_INTEGERS)
    return _quotient(part, whole)


def _quotient(part: object, whole: object) -> Expression:
    """Return *part* / *whole*. A divisor that may be zero is a branch, on one side of which Python raises.

    Folds compute both sides of every choice, so a division that only a condition guards becomes a ratio.
    """
    quotient = Apply(Op.DIVIDE, (node_of(part), node_of(whole)), None, author_place())
    divisor = quotient.args[1]
    trace = current_trace()
    if trace is None or not range_of(divisor).contains(NOTHING):
        return Expression(quotient)
    is_zero = Apply(Op.EQUAL, (divisor, ZERO))
    if trace.facts.given(is_zero, holds=True) is not None:
        sampled = [
            range_of(divisor, {POINTS_SETTING: Interval.point(standard)})
            for standard in SAMPLE_STANDARDS
        ]
        doubtful = [limits for limits in sampled if limits.contains(NOTHING)]
        if not doubtful:
            return Expression(quotient)
    else:
        doubtful = [range_of(divisor)]
    if trace.decide(is_zero):
        raise GuardlessDivisionError(may_be_zero(quotient, divisor, doubtful[0]))
    return build(Op.RATIO, part, whole, 0)


def _remainder(part: object, whole: object) -> Expression:
    rest = build(Op.SUBTRACT, part, _quotient(part, whole).__floor__() * whole)
    divisor = node_of(whole)
    if isinstance(divisor, Constant):  # ranges would not see that the rest lies between 0 and it
        low, high = sorted((NOTHING, divisor.value))
        rest = build(Op.MINIMUM, build(Op.MAXIMUM, rest, low), high)
    return Expression(rest.node, _kind_of_result(part, whole))


def node_of(value: object) -> Node:
    """Return *value* as a node of the tree.

    Raises:
        FormulaError: the value is a float, or nothing that a formula can hold.
    """
    if isinstance(value, Expression):
        return value.node
    if isinstance(value, int | Fraction) or (isinstance(value, Decimal) and value.is_finite()):
        return Constant(Fraction(value))
    if isinstance(value, float):
        trace = current_trace()
        if trace is not None and trace.has_decisions and not is_literal(value, author_frame()):
            raise refusal(DIVIDES_INTEGERS)  # such as `min(x, 50) / 50` where the 50 is the smaller
        raise refusal(FLOAT, used=repr(value), word=f'Fraction("{value!r}")')
    raise refusal(NO_NUMBER, used=type(value).__name__, word="Fraction")


def build(op: Op, *values: object, data: Hashable = None) -> Expression:
    """Return *op* of *values*, with the place where the author wrote it."""
    node = Apply(op, tuple(node_of(value) for value in values), data, author_place())
    # The symbols of an earlier release are a subclass, and so must be all that is computed from them.
    classes = (type(value) for value in values if isinstance(value, Expression))
    return next(classes, Expression)(node)
