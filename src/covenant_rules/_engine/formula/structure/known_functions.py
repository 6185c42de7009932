"""The functions of Python and of this library that the interpreter may call, since they have no effect.

Those that would ask a figure for its truth, such as `min` and `any`, are replaced by ones that build a formula.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Mapping
from datetime import date, timedelta
from enum import EnumType
from fractions import Fraction
from functools import partial, reduce
from operator import add
from typing import Any

from covenant_rules._common.frozen import FrozenDict
from covenant_rules._engine.formula import algebra, tree
from covenant_rules._engine.formula.structure.merging import (
    Item,
    NotFollowedError,
    all_hold,
    as_test,
    as_truth,
    chosen,
    first_that_holds,
    on_each_side,
    opposite,
)
from covenant_rules._engine.formula.structure.operators import (
    equal,
    items_of,
    looked_up,
    rank_if_level,
    values_of,
)
from covenant_rules._engine.formula.tracer.expression import Expression, build_expression
from covenant_rules._engine.formula.tree import ONE, Op

_WITHOUT_EFFECT = (abs, date, dict, divmod, frozendict, math.prod, pow, range, str)
_IMMUTABLE = (Expression, str, int, Fraction, date, timedelta)


def call_known(function: Any, /, *args: Any, **kwargs: Any) -> Any:
    """Return the result of a *function* that no author wrote.

    Raises:
        NotFollowedError: it might have an effect.
    """
    owner = getattr(function, "__self__", None)
    if isinstance(owner, Mapping | tuple) and function.__name__ in _METHODS:
        return on_each_side(_METHODS[function.__name__], owner, *args)
    is_of_a_value = isinstance(owner, _IMMUTABLE) or isinstance(function, EnumType)
    if not is_of_a_value and function in _REPLACEMENTS:
        function = _REPLACEMENTS[function]
    elif not (_is_made_for_symbols(function) or is_of_a_value or function in _WITHOUT_EFFECT):
        raise NotFollowedError
    return on_each_side(partial(function, **kwargs), *args)


def _is_made_for_symbols(function: object) -> bool:
    """Say whether *function* is one that this library gives to rules, such as `ratio` or its replacement for `int`."""
    return str(getattr(function, "__module__", "")).startswith("covenant_rules._engine.formula.")


def _sum(values: Any, start: Any = 0) -> Any:
    terms = (chosen(item.test, item.value, 0) for item in items_of(values))
    return reduce(partial(on_each_side, add), terms, start)


def _len(values: Any) -> Any:
    tests = [item.test for item in items_of(values)]
    open_tests = set(tests) - {ONE}
    if ONE in tests and len(open_tests) == 1:  # one `if` lengthens the list, so it has two lengths
        return chosen(open_tests.pop(), len(tests), tests.count(ONE))
    return sum(map(as_truth, tests))


def _count(values: Any, sought: Any) -> Any:
    tests = (all_hold(item.test, equal(item.value, sought)) for item in items_of(values))
    return sum(map(as_truth, tests))


def _index(values: Any, sought: Any) -> Any:
    positions = enumerate(values_of(values))
    return first_that_holds([Item(equal(sought, value), position) for position, value in positions])


def _any(values: Any) -> Expression | bool:
    tests = (all_hold(item.test, as_test(item.value)) for item in items_of(values))
    return as_truth(tree.any_of(*tests))


def _all(values: Any) -> Expression | bool:
    tests = (tree.any_of(opposite(item.test), as_test(item.value)) for item in items_of(values))
    return as_truth(all_hold(*tests))


def _next(values: Any, *default: Any) -> Any:
    return first_that_holds([*items_of(values), *items_of(default)])


def _extreme(op: Op, *args: Any, default: Any = 0) -> Any:
    """Return `min` or `max`. An item whose test fails counts as *default*; if that is wrong, the proof will fail."""
    items = items_of(args if len(args) > 1 else args[0]) or [Item(ONE, default)]
    values = [chosen(item.test, item.value, default) for item in items]
    figures = [value for value in values if type(value) is Expression]
    if not figures or len(values) == 1:
        return min(values) if op is Op.MINIMUM else max(values)
    return Expression(build_expression(op, *values).node, stands_for=figures[0].stands_for)


def _bands(value: Any, table: Any) -> Any:
    """Return `bands`, whose table may name the levels of *value*."""
    if type(value) is Expression and isinstance(table, Mapping):
        table = {rank_if_level(band, value.names): points for band, points in table.items()}
    return algebra.bands(value, table)


_REPLACEMENTS: Mapping[object, Callable[..., Any]] = FrozenDict(
    {
        sum: _sum,
        len: _len,
        any: _any,
        all: _all,
        next: _next,
        min: partial(_extreme, Op.MINIMUM),
        max: partial(_extreme, Op.MAXIMUM),
        bool: lambda value: as_truth(as_test(value)),
        list: tuple,
        tuple: tuple,
        sorted: lambda values, reverse=False: sorted(values_of(values), reverse=reverse),
        reversed: lambda values: tuple(reversed(values)),
        enumerate: lambda values, start=0: tuple(enumerate(values_of(values), start)),
        zip: lambda *lists, strict=False: tuple(zip(*map(values_of, lists), strict=strict)),
        algebra.bands: _bands,
    }
)
_METHODS: Mapping[str, Callable[..., Any]] = FrozenDict(
    {
        "get": lambda table, key, default=None: looked_up(table, key, default),
        "keys": tuple,
        "values": lambda table: tuple(table.values()),
        "items": lambda table: tuple(table.items()),
        "count": _count,
        "index": _index,
    }
)
