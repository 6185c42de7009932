"""Python's arithmetic, comparisons, look-ups and iteration, done without asking any figure for its truth."""

from __future__ import annotations

import ast
import operator
from collections import Counter, defaultdict
from collections.abc import Callable, Collection, Mapping, Sequence
from enum import Enum
from itertools import starmap
from typing import Any

from covenant_rules._common.frozen import FrozenDict
from covenant_rules._engine.formula import tree
from covenant_rules._engine.formula.structure.merging import (
    Item,
    NotFollowedError,
    all_hold,
    as_test,
    as_truth,
    first_that_holds,
    is_truth,
    on_each_side,
    opposite,
)
from covenant_rules._engine.formula.tracer.expression import Expression
from covenant_rules._engine.formula.tracer.levels import number_of_level
from covenant_rules._engine.formula.tracer.stand_ins import divisor, stand_in
from covenant_rules._engine.formula.tracer.written import as_written
from covenant_rules._engine.formula.tree import ONE, ZERO, Node

MAX_ITEMS = 200
_OPERATORS: Mapping[type[ast.AST], Callable[[Any, Any], Any]] = FrozenDict(
    {
        ast.Add: operator.add,
        ast.Sub: operator.sub,
        ast.Mult: operator.mul,
        ast.Div: lambda part, whole: part / divisor(whole),
        ast.FloorDiv: operator.floordiv,
        ast.Mod: operator.mod,
        ast.Pow: operator.pow,
        ast.BitAnd: operator.and_,
        ast.BitOr: operator.or_,
        ast.Lt: operator.lt,
        ast.LtE: operator.le,
        ast.Gt: operator.gt,
        ast.GtE: operator.ge,
    }
)


def exact(value: Any) -> Any:
    """Return *value* as a traced rule gets it: 0.1 as a tenth, and `int` as its stand-in. A list becomes a tuple."""
    if isinstance(value, Expression | Enum):
        return value
    return tuple(value) if type(value) is list else stand_in(as_written(value))


def items_of(container: Any) -> list[Item]:
    """Return what a loop over *container* meets. An iterator is refused, since reading would use it up."""
    if not isinstance(container, Collection) or len(container) > MAX_ITEMS:
        raise NotFollowedError
    if isinstance(container, set | frozenset):  # the words must be the same in every process
        container = sorted(container, key=repr)
    return [value if type(value) is Item else Item(ONE, exact(value)) for value in container]


def values_of(container: Any) -> list[Any]:
    """Return the values in *container*, all of which must surely be there."""
    items = items_of(container)
    if any(item.test != ONE for item in items):
        raise NotFollowedError
    return [item.value for item in items]


def rank_if_level(value: Any, names: Sequence[str]) -> Any:
    """Return the rank of a text or a member that is one of the levels *names*; any other *value* as it is."""
    rank = number_of_level(value, names)
    return value if rank is None else rank


def computed(op: ast.operator, left: Any, right: Any) -> Any:
    """Return `left op right`."""
    return on_each_side(_OPERATORS[type(op)], left, right)


def compared(op: ast.cmpop, left: Any, right: Any) -> Node:
    """Return the test `left op right`."""
    match op:
        case ast.Eq() | ast.Is():
            return equal(left, right)
        case ast.NotEq() | ast.IsNot():
            return opposite(equal(left, right))
        case ast.In():
            return as_test(on_each_side(_is_in, left, right))
        case ast.NotIn():
            return opposite(compared(ast.In(), left, right))
    order = _OPERATORS[type(op)]
    return as_test(on_each_side(lambda *sides: order(*_with_ranks(*sides)), left, right))


def equal(left: Any, right: Any) -> Node:
    """Return the test `left == right`."""
    return as_test(on_each_side(_is_equal, left, right))


def _is_equal(left: Any, right: Any) -> Any:
    if type(left) is tuple and type(right) is tuple:
        pairs = zip(values_of(left), values_of(right), strict=False)
        return len(left) == len(right) and as_truth(all_hold(*starmap(equal, pairs)))
    left, right = _with_ranks(left, right)
    if type(right) is Expression and type(left) is not Expression:
        left, right = right, left
    if type(left) is Expression and isinstance(right, str):  # a word that is none of its levels
        return False
    if is_truth(left) and type(right) is bool:  # `passed is True` is just `passed`
        return left if right else as_truth(opposite(as_test(left)))
    return left == right


def _is_in(value: Any, container: Any) -> Expression | bool:
    if type(container) is str:
        return value in container
    tests = (all_hold(item.test, equal(value, item.value)) for item in items_of(container))
    return as_truth(tree.any_of(*tests))


def _with_ranks(left: Any, right: Any) -> tuple[Any, Any]:
    """Return the sides of a comparison such as `grade == "good"`, with the rank in place of the name."""
    if type(left) is Expression:
        return left, rank_if_level(right, left.names)
    if type(right) is Expression:
        return rank_if_level(left, right.names), right
    return left, right


def looked_up(table: Any, key: Any, *default: Any) -> Any:
    """Return `table[key]`, or else the *default*, as a case for each row in the author's order."""
    if isinstance(table, Mapping):
        rows = values_of(table.items())
    elif type(key) is Expression:
        rows = list(enumerate(values_of(table)))
    else:
        return exact(values_of(table)[key])
    if not default and isinstance(table, defaultdict | Counter):
        default = (0,)  # the usual one; asking a `defaultdict` would add the key to it
    cases = [Item(equal(key, exact(own_key)), exact(value)) for own_key, value in rows]
    cases = [case for case in cases if case.test != ZERO]
    has_every_level = type(key) is Expression and 0 < len(key.names) == len(cases)
    if default and not has_every_level:
        cases.append(Item(ONE, *default))
    return first_that_holds(cases)
