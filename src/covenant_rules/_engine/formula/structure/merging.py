"""Merges what the two sides of an `if` have computed, so that each part of a rule stays one part."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from decimal import Decimal
from enum import Enum
from fractions import Fraction
from functools import reduce
from math import prod
from typing import Any

from attrs import frozen

from covenant_rules._engine.formula import tree
from covenant_rules._engine.formula.tracer.expression import Expression, Kind, node_of
from covenant_rules._engine.formula.tracer.joining import NEUTRAL, as_extreme, opposite_condition
from covenant_rules._engine.formula.tree import ONE, ZERO, Apply, Constant, Node, Op

MAX_OUTCOMES = 64  # of one value; each `if late: note += "late"` doubles them


class NotFollowedError(Exception):
    """The source does something that the interpreter does not know, or takes too long."""


@frozen(eq=False)
class Either:
    """A value that depends on a test and is no number, such as `"good" if rate > 90 else "fair"`."""

    test: Node
    then: Any
    otherwise: Any
    outcomes: int


@frozen(eq=False)
class Item:
    """An item that its list holds only if a test holds, as after `if late: fines.append(2)`."""

    test: Node
    value: Any


def item_if(test: Node, value: Any) -> Any:
    """Return what a list holds for a *value* that is there only if *test* holds."""
    if type(value) is Item:
        return Item(all_hold(test, value.test), value.value)
    return value if test == ONE else Item(test, value)


def is_number(value: object) -> bool:
    """Say whether *value* can stand in a formula. The member of an `IntEnum` would lose its name there."""
    is_numeric = isinstance(value, Expression | int | Fraction | Decimal | float)
    return is_numeric and not issubclass(type(value), Enum)


def is_truth(value: object) -> bool:
    """Say whether *value* is `True` or `False`, known or not."""
    return value.is_truth if isinstance(value, Expression) else type(value) is bool


def as_truth(test: Node) -> Expression | bool:
    """Return the value that a variable gets for *test*."""
    return test == ONE if isinstance(test, Constant) else Expression(test, Kind.TRUTH)


def as_test(value: Any) -> Node:
    """Return the test that `if value:` makes."""
    if type(value) is Either:
        return _chosen_test(value.test, as_test(value.then), as_test(value.otherwise))
    if type(value) is tuple:
        return tree.any_of(*(item.test if type(item) is Item else ONE for item in value))
    if type(value) is not Expression:
        return ONE if value else ZERO
    if isinstance(value.node, Constant):
        return ONE if value.node.value else ZERO
    is_condition = isinstance(value.node, Apply) and value.node.op in tree.CONDITIONS
    if value.is_truth or is_condition:
        return value.node
    return opposite(Apply(Op.EQUAL, (value.node, ZERO)))


def opposite(test: Node) -> Node:
    """Return the test that *test* fails."""
    match test:
        case Constant(value):
            return ZERO if value else ONE
        case Apply(Op.NOT, (inner,)):
            return inner
    return opposite_condition(test)


def all_hold(*tests: Node) -> Node:
    """Return the test that all *tests* hold."""
    return ZERO if ZERO in tests else tree.all_of(*tests)


def on_each_side(function: Callable[..., Any], *values: Any) -> Any:
    """Return *function* of *values*; where one is `Either`, the choice between the two results."""
    if prod(map(_outcomes, values)) > MAX_OUTCOMES:
        raise NotFollowedError
    for position, value in enumerate(values):
        if type(value) is Either:
            left, right = values[:position], values[position + 1 :]
            then = on_each_side(function, *left, value.then, *right)
            otherwise = on_each_side(function, *left, value.otherwise, *right)
            return chosen(value.test, then, otherwise)
    return function(*values)


def _outcomes(value: object) -> int:
    return value.outcomes if type(value) is Either else 1


def first_that_holds(items: Sequence[Item]) -> Any:
    """Return the value of the first item whose test holds. The last is taken if no other is."""
    value = items[-1].value
    for item in reversed(items[:-1]):
        value = chosen(item.test, item.value, value)
    return value


def chosen(test: Node, then: Any, otherwise: Any, before: Any = None) -> Any:
    """Return `then if test else otherwise`. Where both have added to the value *before*, that is written once."""
    if test == ONE or then is otherwise:
        return then
    if test == ZERO:
        return otherwise
    if is_number(then) and is_number(otherwise):
        return _chosen_number(test, then, otherwise, before)
    if type(then) is tuple and type(otherwise) is tuple:
        return _chosen_items(test, then, otherwise)
    if type(then) is dict and type(otherwise) is dict and type(before) is dict:
        # A dict of parts is being filled, as by `if late: fines["late"] = 2`. A missing part adds nothing.
        return {
            key: chosen(test, then.get(key, 0), otherwise.get(key, 0), before.get(key))
            for key in then | otherwise
        }
    outcomes = _outcomes(then) + _outcomes(otherwise)
    if outcomes > MAX_OUTCOMES:
        raise NotFollowedError
    return Either(test, then, otherwise, outcomes)


def _chosen_items(test: Node, then: tuple[Any, ...], otherwise: tuple[Any, ...]) -> tuple[Any, ...]:
    """Merge two lists position by position; what only one side has appended stays under its test."""
    shared = []
    for first, second in zip(then, otherwise, strict=False):
        if first is not second and Item in (type(first), type(second)):
            break
        shared.append(chosen(test, first, second))
    only_then = [item_if(test, value) for value in then[len(shared) :]]
    only_otherwise = [item_if(opposite(test), value) for value in otherwise[len(shared) :]]
    return (*shared, *only_then, *only_otherwise)


def _chosen_test(test: Node, then: Node, otherwise: Node) -> Node:
    if then == otherwise:
        return then
    if then == ONE:
        return tree.any_of(test, otherwise)
    if otherwise == ONE:
        return tree.any_of(opposite(test), then)
    return tree.any_of(all_hold(test, then), all_hold(opposite(test), otherwise))


def _chosen_number(test: Node, then: Any, otherwise: Any, before: Any) -> Any:
    """Return the choice between two numbers: as a test, a `min` or `max`, a change to *before*, or else a `when`."""
    first, second = node_of(then), node_of(otherwise)
    if first == second:
        return then
    if is_truth(then) and is_truth(otherwise):
        return as_truth(_chosen_test(test, first, second))
    node = None
    if isinstance(test, Apply) and {first, second} == set(test.args):  # `if x > 5: x = 5`
        node = as_extreme(test, first, second)
    if node is None and is_number(before):
        node = _as_change(test, first, second, node_of(before))
    day_type = getattr(then, "stands_for", None)
    return Expression(node or tree.when(test, first, second), stands_for=day_type)


def _as_change(test: Node, then: Node, otherwise: Node, before: Node) -> Node | None:
    """Return `before + when(test, 1, 0)` for `if test: before += 1`, and likewise with `-=` and `*=`."""
    then_operands = _operands_since(before, then)
    other_operands = _operands_since(before, otherwise)
    if then_operands is None or other_operands is None:
        return None
    ops = [op for op in NEUTRAL if then_operands[op] or other_operands[op]]
    if Op.MULTIPLY in ops and len(ops) > 1:  # the order of a sum and a product matters
        return None
    result = before
    for op in ops:
        gather = tree.multiply if op is Op.MULTIPLY else tree.add
        then_amount = reduce(gather, then_operands[op], NEUTRAL[op])
        other_amount = reduce(gather, other_operands[op], NEUTRAL[op])
        result = Apply(op, (result, tree.when(test, then_amount, other_amount)))
    return result


def _operands_since(before: Node, node: Node) -> dict[Op, list[Node]] | None:
    """Return what was added, subtracted and multiplied to make *node* of *before*; None if it was made otherwise."""
    operands: dict[Op, list[Node]] = {op: [] for op in NEUTRAL}
    while node != before:
        match node:
            case Apply(op, (base, operand)) if op in NEUTRAL:
                operands[op].insert(0, operand)
                node = base
            case _:
                return None
    return operands
