"""Computes the expressions in a rule's source, with both sides of each choice in them."""

from __future__ import annotations

import ast
from collections import ChainMap
from collections.abc import Callable, Iterator, Mapping, Sequence
from enum import Enum, EnumType
from inspect import getattr_static
from typing import Any

from attrs import define, field, frozen

from covenant_rules._engine.formula import tree
from covenant_rules._engine.formula.structure.merging import (
    Item,
    NotFollowedError,
    all_hold,
    as_test,
    as_truth,
    chosen,
    first_that_holds,
    is_truth,
    item_if,
    on_each_side,
    opposite,
)
from covenant_rules._engine.formula.structure.operators import (
    compared,
    computed,
    equal,
    exact,
    items_of,
    looked_up,
    values_of,
)
from covenant_rules._engine.formula.tracer.expression import UNKNOWN_TEXT, Expression
from covenant_rules._engine.formula.tracer.real_levels import is_own_number
from covenant_rules._engine.formula.tree import ONE, ZERO, Node, Symbol

MAX_STEPS = 20_000  # statements and expressions, in one rule
# The first map has the function's own variables, and only that is ever written to.
Scope = ChainMap[str, Any]


@frozen(eq=False)
class Closure:
    """A function as its source has it, with the variables around it and the defaults of its parameters."""

    definition: ast.FunctionDef | ast.Lambda
    scope: Scope
    defaults: Mapping[str, Any]


@define
class Evaluator:
    """Computes the expressions of one rule.

    Attributes:
        call: gives the result of a function for its arguments.
        members: for each parameter that is a level, the members of the enum that it is declared as, if any.
    """

    call: Callable[..., Any]
    members: Mapping[str, Sequence[Enum]]
    _steps: int = field(default=0, init=False)

    def count_step(self) -> None:
        """Give up after too many steps. Figures are unknown here, so a loop that one should stop never ends."""
        self._steps += 1
        if self._steps > MAX_STEPS:
            raise NotFollowedError

    def value(self, node: ast.expr | None, scope: Scope) -> Any:
        """Return the value of an expression; None for one that is left out, as in `values[:2]`."""
        if node is None:
            return None
        self.count_step()
        return exact(_plain_if_known(self._value(node, scope)))

    def test(self, node: ast.expr, scope: Scope) -> Node:
        """Return the test that `if` makes of an expression."""
        if not isinstance(node, ast.BoolOp):
            return as_test(self.value(node, scope))
        is_and = isinstance(node.op, ast.And)
        deciding = ZERO if is_and else ONE
        tests = []
        for operand in node.values:
            tests.append(self.test(operand, scope))
            if tests[-1] == deciding:  # the rest may fail, as in `limit is None or rate < limit`
                break
        return all_hold(*tests) if is_and else tree.any_of(*tests)

    def _value(self, node: ast.expr, scope: Scope) -> Any:  # noqa: C901, PLR0912  (one case for each kind)
        match node:
            case ast.Constant(constant):
                return constant
            case ast.Name(name):
                return scope[name]
            case ast.NamedExpr(ast.Name(name), value):
                scope[name] = self.value(value, scope)
                return scope[name]
            case ast.JoinedStr():  # good only for a log
                return UNKNOWN_TEXT
            case ast.Tuple(items) | ast.List(items) | ast.Set(items):
                return self._values(items, scope)
            case ast.Dict(keys, items):
                return dict(zip(self._values(keys, scope), self._values(items, scope), strict=True))
            case ast.ListComp(item, loops) | ast.GeneratorExp(item, loops):
                return tuple(self._comprehension(item, loops, scope))
            case ast.DictComp(key, ast.expr() as item, loops):  # `{**each for …}` has no item
                return dict(self._comprehension(ast.Tuple([key, item]), loops, scope))
            case ast.BinOp(left, op, right):
                return computed(op, self.operand(left, scope), self.operand(right, scope))
            case ast.UnaryOp(ast.USub(), operand):
                return computed(ast.Sub(), 0, self.operand(operand, scope))
            case ast.UnaryOp(ast.UAdd(), operand):
                return self.operand(operand, scope)
            case ast.UnaryOp(ast.Not(), operand):
                return as_truth(opposite(self.test(operand, scope)))
            case ast.BoolOp(op, operands):
                return self._and_or(op, operands, scope)
            case ast.Compare(left, ops, rights):
                sides = self._values([left, *rights], scope)
                return as_truth(all_hold(*map(compared, ops, sides, sides[1:])))
            case ast.IfExp():
                return self._conditional(node, scope)
            case ast.Slice(lower, upper, step):
                return slice(*self._values([lower, upper, step], scope))
            case ast.Subscript(table, key):
                return on_each_side(looked_up, self.value(table, scope), self.value(key, scope))
            case ast.Attribute(owner, name):
                return on_each_side(self._attribute, self._real(self.value(owner, scope)), name)
            case ast.Lambda():
                return self.closure(node, scope)
            case ast.Call():
                return self._result_of_call(node, scope)
        raise NotFollowedError

    def _values(self, nodes: Sequence[ast.expr | None], scope: Scope) -> tuple[Any, ...]:
        values = []
        for node in nodes:
            if isinstance(node, ast.Starred):
                values += values_of(self.value(node.value, scope))
            else:
                values.append(self.value(node, scope))
        return tuple(values)

    def operand(self, node: ast.expr, scope: Scope) -> Any:
        """Return a value to compute with. A level counts as its rank, but the member of an `IntEnum` as itself."""
        value = self.value(node, scope)
        if any(map(is_own_number, self._members_of(value))):
            return on_each_side(int, self._real(value))
        return value

    def _members_of(self, value: Any) -> Sequence[Enum]:
        if type(value) is Expression and isinstance(value.node, Symbol):
            return self.members.get(value.node.name, ())
        return ()

    def _real(self, value: Any) -> Any:
        """Return a level as the choice among its members or names, as `grade.value` needs; else *value* itself."""
        if type(value) is not Expression or not value.names:
            return value
        levels = enumerate(self._members_of(value) or value.names)
        return first_that_holds([Item(equal(value, rank), level) for rank, level in levels])

    def _attribute(self, owner: Any, name: str) -> Any:
        declared = getattr_static(owner, name, None)
        if type(declared) is property:  # an author's code is interpreted, and never run
            return self.call(declared.fget, owner)
        return exact(getattr(owner, name))

    def _conditional(self, node: ast.IfExp, scope: Scope) -> Any:
        test = self.test(node.test, scope)
        if test in (ONE, ZERO):
            return self.value(node.body if test == ONE else node.orelse, scope)
        then, otherwise = self.value(node.body, scope), self.value(node.orelse, scope)
        # In `total + 1 if done else total`, the side that is a variable is what the other has changed.
        # Given that, `chosen` writes it once: `total + when(done, 1, 0)`.
        variables = [side for side in (node.orelse, node.body) if isinstance(side, ast.Name)]
        before = self.value(variables[0], scope) if variables else None
        is_computed = type(before) is Expression and not isinstance(before.node, Symbol)
        return chosen(test, then, otherwise, before if is_computed else None)

    def _and_or(self, op: ast.boolop, operands: Sequence[ast.expr], scope: Scope) -> Any:
        """Return the operand that decides, which need not be a bool: `due or 1` is a number."""
        first = self.value(operands[0], scope)
        if len(operands) == 1:
            return first
        is_and = isinstance(op, ast.And)
        if as_test(first) == (ZERO if is_and else ONE):
            return first
        rest = self._and_or(op, operands[1:], scope)
        return on_each_side(_and if is_and else _or, first, rest)

    def _comprehension(
        self, result: ast.expr, loops: Sequence[ast.comprehension], scope: Scope
    ) -> Iterator[Any]:
        if not loops:
            yield self.value(result, scope)
            return
        loop, *inner_loops = loops
        for item in items_of(self.value(loop.iter, scope)):
            inner = scope.copy()
            self.assign(loop.target, item.value, inner)
            test = all_hold(item.test, *(self.test(condition, inner) for condition in loop.ifs))
            if test != ZERO:
                for value in self._comprehension(result, inner_loops, inner):
                    yield item_if(test, value)

    def _result_of_call(self, node: ast.Call, scope: Scope) -> Any:
        function = self.value(node.func, scope)
        args = self._values(node.args, scope)
        kwargs: dict[str, Any] = {}
        for keyword in node.keywords:
            value = self.value(keyword.value, scope)
            if keyword.arg is None:  # `**settings`
                kwargs |= value
            else:
                kwargs[keyword.arg] = value
        if function is str or isinstance(function, EnumType):  # as in `Grade(level)`
            args = tuple(map(self._real, args))
        return on_each_side(lambda callee: self.call(callee, *args, **kwargs), function)

    def closure(self, definition: ast.FunctionDef | ast.Lambda, scope: Scope) -> Closure:
        """Return a function that is defined inside the rule."""
        parameters = definition.args
        positional = [*parameters.posonlyargs, *parameters.args]
        # The defaults belong to the last positional parameters, so they are paired from the end.
        pairs = [
            *zip(reversed(positional), reversed(parameters.defaults), strict=False),
            *zip(parameters.kwonlyargs, parameters.kw_defaults, strict=True),
        ]
        defaults = {parameter.arg: self.value(default, scope) for parameter, default in pairs}
        return Closure(definition, scope, defaults)

    def assign(self, target: ast.expr, value: Any, scope: Scope) -> None:
        """Set variables of *scope*. A dict gets a changed copy, since the other side of an `if` shares it."""
        match target:
            case ast.Name(name):
                scope[name] = value
            case ast.Tuple(targets) | ast.List(targets):
                for position, inner in enumerate(targets):
                    self.assign(inner, on_each_side(looked_up, value, position), scope)
            case ast.Subscript(ast.Name(name), key) if type(scope[name]) is dict:
                scope[name] = scope[name] | {self.value(key, scope): value}
            case _:
                raise NotFollowedError


def _and(first: Any, second: Any) -> Any:
    return chosen(as_test(first), second, False if is_truth(first) else first)


def _or(first: Any, second: Any) -> Any:
    return chosen(as_test(first), True if is_truth(first) else first, second)


def _plain_if_known(value: Any) -> Any:
    """Return the number of a formula without figures, such as the `0 + 1` that `position += 1` has left."""
    if type(value) is not Expression or value.stands_for or tree.symbols(value.node):
        return value
    (number,) = tree.evaluate([value.node], {})
    return int(number) if number.denominator == 1 else number
