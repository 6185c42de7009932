"""Reads a rule as earlier releases did, so that their records and committed fingerprints still hold.

Up to 0.26.0 annotations were evaluated late, so the rules of a loop got those of its last round.
An alias beside a quantity also hid its type.
Up to 0.24.0 two core rules had other formulas, and so had every rule that calls them.
Up to 0.14.0 they only guessed how a rule spells its levels.
Up to 0.4.0 a day equalled no date. Before 0.4.0 they traced the function itself: a float was no decimal, a level no
name, and `int(x)` took a path for each value. Before 0.3.0 they called it once, on symbols that refused every branch,
and never compared the formula with the function.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from typing import Any, Never

from covenant_rules._common.diagnostics import FormulaError, diagnostic
from covenant_rules._common.semantics import CORE_FORMULAS, MISSED_TARGET, REAL_VALUES, undoing
from covenant_rules._engine.formula.annotations import KEPT_ANNOTATIONS
from covenant_rules._engine.formula.reading import Reading, read
from covenant_rules._engine.formula.tracer.expression import Expression, build_expression, node_of
from covenant_rules._engine.formula.tracer.paths import IntPaths
from covenant_rules._engine.formula.tree import Node, Op, Symbol
from covenant_rules._engine.rules.rule import Rule, fingerprint_of, readings_by_guess


def _operator(op: Op, *, swapped: bool = False) -> Callable[..., Expression]:
    def method(self: Expression, other: object) -> Expression:
        return build_expression(op, other, self) if swapped else build_expression(op, self, other)

    return method


def _refuse(*_: object) -> Never:
    raise FormulaError(diagnostic("P122", used="…", word="…"))


class _FormerExpression(Expression):
    """A symbol that knows arithmetic and order, and nothing else."""

    __slots__ = ()

    __add__, __radd__ = _operator(Op.ADD), _operator(Op.ADD, swapped=True)
    __sub__, __rsub__ = _operator(Op.SUBTRACT), _operator(Op.SUBTRACT, swapped=True)
    __mul__, __rmul__ = _operator(Op.MULTIPLY), _operator(Op.MULTIPLY, swapped=True)
    __truediv__, __rtruediv__ = _operator(Op.DIVIDE), _operator(Op.DIVIDE, swapped=True)
    __ge__, __le__ = _operator(Op.AT_LEAST), _operator(Op.AT_LEAST, swapped=True)
    __gt__, __lt__ = _operator(Op.MORE), _operator(Op.MORE, swapped=True)

    __bool__ = __eq__ = __ne__ = __hash__ = __int__ = __index__ = __abs__ = __pow__ = _refuse
    __mod__ = __rmod__ = __and__ = __rand__ = __or__ = __ror__ = _refuse

    def __getattr__(self, name: str) -> Never:
        raise AttributeError(name)

    @property  # type: ignore[misc]
    def __class__(self) -> type:
        return _FormerExpression


def _trace_once(call: Callable[..., object], symbols: Mapping[str, Symbol]) -> Node:
    return node_of(call({name: _FormerExpression(node) for name, node in symbols.items()}))


def _read_or_none(function: Callable[..., object], **manner: Any) -> Reading | None:
    try:
        return read(function, **manner)
    except Exception:  # noqa: BLE001  (the function is its author's)
        return None


def former_readings(function: Callable[..., object]) -> Iterator[tuple[Reading, str | None]]:
    """Yield what earlier releases made of *function*, each with the correction that ended it.

    The first two need none: they have today's formula, or another with the same values.
    """
    for int_paths in (IntPaths.WHERE_FEW, IntPaths.ALWAYS):
        if reading := _read_or_none(function, int_paths=int_paths):
            yield reading, None
    with undoing([CORE_FORMULAS]):
        reading = _read_or_none(function)
    if reading is not None:
        yield reading, MISSED_TARGET
    # These come before the older manners, which may give the same formula but would name the wrong correction.
    for corrections in ([KEPT_ANNOTATIONS], [KEPT_ANNOTATIONS, CORE_FORMULAS]):
        with undoing(corrections):
            reading = _read_or_none(function)
        if reading is not None:
            yield reading, KEPT_ANNOTATIONS
    for reading in readings_by_guess(function):
        yield reading, REAL_VALUES
    manners: list[tuple[dict[str, Any], str]] = [
        ({"int_paths": IntPaths.ALWAYS}, REAL_VALUES),
        ({"knows_days": False}, "day-equals-its-date"),
        ({"literally": True}, "rule-means-what-is-written"),
        ({"former_tracer": _trace_once}, "rule-equals-python"),
    ]
    for manner, correction in manners:
        with undoing([REAL_VALUES, CORE_FORMULAS]):
            reading = _read_or_none(function, **manner)
        if reading is not None:
            yield reading, correction


def had_fingerprint(rule: Rule, fingerprint: str) -> bool:
    """Say whether *rule* has that *fingerprint*, or had it with the same meaning while `int(x)` took paths."""
    if rule.fingerprint == fingerprint or rule.function is None:
        return rule.fingerprint == fingerprint
    with undoing([CORE_FORMULAS]):  # every release that wrote such a file had the former core rules
        former = _read_or_none(rule.function, int_paths=IntPaths.ALWAYS)
    return former is not None and fingerprint_of(former) == fingerprint
