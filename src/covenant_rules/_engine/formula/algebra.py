"""The words of the algebra.

Each word works on exact numbers, so an author can call a rule directly, and on symbols, where it
builds the tree.
"""

from __future__ import annotations

from collections.abc import Callable, Hashable, Mapping
from fractions import Fraction
from typing import Any, cast

from attrs import evolve

from covenant_rules._common.diagnostics import CovenantError, FormulaError
from covenant_rules._common.language import Text
from covenant_rules._engine.formula.places import author_place
from covenant_rules._engine.formula.quantity import to_exact_number
from covenant_rules._engine.formula.rounding import RoundingMode
from covenant_rules._engine.formula.table import Band, Row, Table
from covenant_rules._engine.formula.tracer.expression import (
    MOST,
    UNKNOWN_TEXT,
    USED_AS_TEXT,
    Expression,
    build_expression,
    node_of,
    refusal,
)
from covenant_rules._engine.formula.tracer.floats import is_infinite
from covenant_rules._engine.formula.tracer.levels import Level, number_of_level
from covenant_rules._engine.formula.tree import Constant, Op, compute

Number = Fraction


class TableSetting:
    """Stands for a table that a covenant will give, while a rule is read."""

    def __init__(self, name: str) -> None:
        self.name = name


def _word(op: Op, *values: object, data: Hashable = None) -> Number:
    """Compute on exact numbers; build the tree as soon as one value is a symbol."""
    if isinstance(data, Table):
        data = _exact_table(data)
    if op is Op.TABLE:
        values = tuple(value.rank if isinstance(value, Level) else value for value in values)
    else:
        values = tuple(value.figure if isinstance(value, Level) else value for value in values)
    if isinstance(data, TableSetting):
        data = data.name
        return cast("Number", build_expression(op, *values, data=data))
    if any(isinstance(value, Expression) for value in values):
        return cast("Number", build_expression(op, *values, data=data))
    constants = [cast("Constant", node_of(value)).value for value in values]
    return compute(op, constants, data)


def _exact_table(table: Table) -> Table:
    """Return a table of an author's own making with its numbers as plain fractions."""
    if type(table) is not Table:  # a subclass would run while units are scored
        raise refusal("P123", used=type(table).__name__, word="Table")
    limits = [x for row in table.rows for band in row.bands for x in band.limits]
    rest = [] if table.otherwise is None else [table.otherwise]
    numbers = (*limits, *(row.points for row in table.rows), *rest)
    if all(type(number) in (Fraction, int) for number in numbers):
        return table
    rows = tuple(Row(tuple(map(_exact_band, row.bands)), _fixed(row.points)) for row in table.rows)
    return Table(table.columns, rows, None if table.otherwise is None else _fixed(table.otherwise))


def _exact_band(band: Band) -> Band:
    low, high = (None if x is None or is_infinite(x) else _fixed(x) for x in (band.low, band.high))
    return evolve(band, low=low, high=high)


def _fixed(number: object) -> Fraction:
    node = node_of(number)
    if not isinstance(node, Constant):
        raise refusal("P122", used="Table(… x …)", word="points * bands(value, {…})")
    return node.value


def _count(value: object, least: int) -> int:
    """Return a whole number that an author writes, or raise a lesson."""
    if isinstance(value, bool) or not isinstance(value, int) or not least <= value <= MOST:
        used = repr(value) if isinstance(value, int) else type(value).__name__
        raise refusal("P131", used=used, word=f"{least}..{MOST}")
    return value


def ratio(part: Number | float, whole: Number | float, *, if_zero: Number | float) -> Number:
    """Return *part* / *whole*, or *if_zero* where *whole* is zero.

    >>> ratio(3, 4, if_zero=1), ratio(3, 0, if_zero=1)
    (Fraction(3, 4), Fraction(1, 1))
    """
    return _word(Op.RATIO, part, whole, if_zero)


def minimum(*values: Number | float) -> Number:
    """Return the smallest value.

    >>> minimum(3, 7, 5)
    Fraction(3, 1)
    """
    return _word(Op.MINIMUM, *values)


def maximum(*values: Number | float) -> Number:
    """Return the greatest value.

    >>> maximum(3, 7, 5)
    Fraction(7, 1)
    """
    return _word(Op.MAXIMUM, *values)


def clamp(value: Number | float, low: Number | float, high: Number | float) -> Number:
    """Return *value*, but at least *low* and at most *high*.

    >>> clamp(12, 0, 10)
    Fraction(10, 1)
    """
    return minimum(maximum(value, low), high)


def equals(a: Number | float, b: Number | float) -> bool:
    """Say whether two numbers are equal.

    >>> bool(equals(mean(1, 3), 2))
    True
    """
    return cast("bool", _word(Op.EQUAL, a, b))


def all_of(*conditions: bool) -> bool:
    """Say whether every condition holds.

    >>> bool(all_of(3 > 1, 3 > 5))
    False
    """
    return cast("bool", _word(Op.ALL, *conditions))


def any_of(*conditions: bool) -> bool:
    """Say whether at least one condition holds.

    >>> bool(any_of(3 > 1, 3 > 5))
    True
    """
    return cast("bool", _word(Op.ANY, *conditions))


def none_of(*conditions: bool) -> bool:
    """Say whether no condition holds.

    >>> bool(none_of(3 > 4, 3 > 5))
    True
    """
    return cast("bool", _word(Op.NOT, any_of(*conditions)))


def when(condition: bool, then: Number | float, otherwise: Number | float) -> Number:  # noqa: FBT001
    """Return *then* where the condition holds, else *otherwise*.

    >>> when(95 >= 90, 10, 0)
    Fraction(10, 1)
    """
    return _word(Op.WHEN, condition, then, otherwise)


def steps(value: Number | float, over: Number | float, step: Number | float) -> Number:
    """Return how many whole *step*s *value* lies above *over*; zero at or below it.

    >>> steps(94, 80, 5)
    Fraction(2, 1)
    """
    return _word(Op.STEPS, value, over, step)


def mean(*values: Number | float) -> Number:
    """Return the arithmetic mean.

    >>> mean(100, 50, 100)
    Fraction(250, 3)
    """
    return _word(Op.DIVIDE, _word(Op.ADD, *values), len(values))


def rounded(value: Number | float, decimals: int, mode: str) -> Number:
    """Return *value* rounded by a named mode, where the rule itself rounds.

    >>> rounded(Number("2.125"), 2, "half_up")
    Fraction(213, 100)
    """
    if mode not in set(RoundingMode):
        raise refusal("P131", used=repr(mode), word=", ".join(RoundingMode))
    return _word(Op.ROUND, value, data=(_count(decimals, 0), RoundingMode(mode)))


def root(value: Number | float, degree: int, *, decimals: int) -> Number:
    """Return the root of *value*, rounded half up to *decimals*.

    >>> root(2, 2, decimals=2)
    Fraction(141, 100)
    """
    return _word(Op.ROOT, value, data=(_count(degree, 1), _count(decimals, 0)))


def logarithm(value: Number | float, *, decimals: int) -> Number:
    """Return the natural logarithm, half up to *decimals*.

    >>> logarithm(10, decimals=3)
    Fraction(2303, 1000)
    """
    return _word(Op.LOGARITHM, value, data=_count(decimals, 0))


def label(
    name: str, value: Number | float, *, vi: str | None = None, en: str | None = None
) -> Number:
    """Return *value*, named as a step of the explanation; *vi* or *en* say the name in that language.

    >>> label("days late", 3, vi="số ngày chậm")
    Fraction(3, 1)
    """
    if any(UNKNOWN_TEXT in f"{text} " for text in (name, vi, en)):
        raise refusal(USED_AS_TEXT)
    name = str(name) if isinstance(name, Level) else name
    both = vi is not None or en is not None
    called = Text(vi=name if vi is None else vi, en=name if en is None else en) if both else name
    return _word(Op.LABEL, value, data=called)


def bands(value: Number | float, table: Table | Mapping[Any, Number | float]) -> Number:
    """Return the points of the band that holds *value*.

    *table* is a setting, or what the rule itself fixes, written like the table of a covenant.

    >>> bands(85, {">= 90": 5, "80 ..< 90": 4, "otherwise": 0})
    Fraction(4, 1)
    """
    if not isinstance(table, Mapping):
        return _word(Op.TABLE, value, data=table)
    return _word(Op.TABLE, value, data=_own_table(_by_number(table, value)))


def _by_number(
    written: Mapping[Any, Number | float], value: object
) -> Mapping[Any, Number | float]:
    """Return a table over the level *value* with the numbers of the levels in place of their names."""
    if not isinstance(value, Expression | Level) or not value.names:
        return written
    named = {band: number_of_level(band, value.names) for band in written}
    if all(number is None or str(band).isdecimal() for band, number in named.items()):
        return written
    if isinstance(value, Expression):
        value.retrace_if_level()  # a direct call must get the names too
    return {band if named[band] is None else named[band]: written[band] for band in written}


def _own_table(written: Mapping[Any, Number | float]) -> Table:
    """Return the table of one column that an author writes."""
    points: dict[str, Fraction] = {}
    for band, given in written.items():
        node = node_of(given)
        if not isinstance(node, Constant):
            raise refusal("P122", used=f"{{{band!r}: …}}", word="points * bands(value, {…})")
        points[str(band)] = node.value
    otherwise = points.pop("otherwise", None)
    try:
        rows = [
            Row((Band.parse(band, to_exact_number),), number) for band, number in points.items()
        ]
    except CovenantError as error:
        raise FormulaError([evolve(d, span=author_place()) for d in error.diagnostics]) from error
    return Table(("value",), tuple(rows), otherwise)


def grid(row: Number | float, column: Number | float, table: Table) -> Number:
    """Return the points of the cell of a two-dimensional table.

    >>> from covenant_rules.plugin import Band, Number, Row, Table
    >>> high = Band(low=Number(90))
    >>> table = Table(("a", "b"), (Row((high, high), Number(2)),), otherwise=Number(1))
    >>> grid(95, 92, table)
    Fraction(2, 1)
    """
    return _word(Op.TABLE, row, column, data=table)


def decide(table: Table, *values: Number | float) -> Number:
    """Return the points of the first row of a decision table that holds for *values*.

    >>> from covenant_rules.plugin import Band, Number, Row, Table
    >>> high = Band(low=Number(90))
    >>> table = Table(("a", "b"), (Row((high, high), Number(2)),), otherwise=Number(1))
    >>> decide(table, 95, 80)
    Fraction(1, 1)
    """
    return _word(Op.TABLE, *values, data=table)


WORDS: tuple[Callable[..., object], ...] = (
    all_of, any_of, bands, clamp, decide, equals, grid, label, logarithm, maximum, mean,
    minimum, none_of, ratio, root, rounded, steps, when,
)  # fmt: skip
