"""Runs the functions of a rule statement by statement, through both sides of each `if`. Loops are unrolled."""

from __future__ import annotations

import ast
import builtins
import inspect
import sys
from collections import ChainMap
from collections.abc import Mapping, Sequence
from enum import Enum
from functools import partial
from types import FunctionType, MethodType
from typing import Any

from attrs import define, field

from covenant_rules._engine.formula import tree
from covenant_rules._engine.formula.places import is_authors_module
from covenant_rules._engine.formula.structure.evaluation import Closure, Evaluator, Scope
from covenant_rules._engine.formula.structure.flow import (
    Exit,
    Flow,
    branched,
    rejoined,
    returned_value,
)
from covenant_rules._engine.formula.structure.known_functions import call_known
from covenant_rules._engine.formula.structure.merging import NotFollowedError, all_hold, is_number
from covenant_rules._engine.formula.structure.operators import computed, equal, items_of, values_of
from covenant_rules._engine.formula.tracer.copying import as_declared
from covenant_rules._engine.formula.tracer.expression import Expression, node_of
from covenant_rules._engine.formula.tracer.lazy_names import global_value
from covenant_rules._engine.formula.tracer.paths import Trace
from covenant_rules._engine.formula.tracer.source import KEPT_SOURCES, definition_of, inner_codes
from covenant_rules._engine.formula.tree import ONE, Apply, Node, Op


@define
class UnforkedTrace(Trace):
    """Answers when Python asks an `Expression` for its truth. It has a single path, on which no divisor is zero.

    Attributes:
        zero_divisors: for each division so far, the test that it fails.
    """

    zero_divisors: list[Node] = field(factory=list, init=False)

    def decide(self, condition: Node) -> bool:
        """Tell a division that its divisor is not zero, and give up at any other question, such as one of `sorted`."""
        match condition:
            case Apply(Op.EQUAL, (_, tree.ZERO)):
                self.zero_divisors.append(condition)
                return False
        raise NotFollowedError


class Interpreter:
    """Runs the functions of one rule from their source. *members* are those of its `Evaluator`."""

    def __init__(self, trace: UnforkedTrace, members: Mapping[str, Sequence[Enum]]) -> None:
        self._trace = trace
        self._evaluator = Evaluator(self.call, members)
        self._sources: dict[str, str] = {}  # source code by file name, kept by the rules so far
        self._closures: dict[FunctionType, Closure] = {}

    def call(self, function: Any, /, *args: Any, **kwargs: Any) -> Any:
        """Return the result of *function*, which is interpreted if an author wrote it."""
        function = as_declared(function)
        if hasattr(function, "cache_info"):  # under `lru_cache`, which must never keep a symbol
            function = function.__wrapped__
        if type(function) is partial:
            return self.call(function.func, *function.args, *args, **(function.keywords | kwargs))
        if type(function) is MethodType and _is_interpreted(function.__func__):
            return self.call(function.__func__, function.__self__, *args, **kwargs)
        if function is map:
            mapped, *lists = args
            return tuple(map(partial(self.call, mapped), *map(values_of, lists)))
        if _is_interpreted(function):
            function = self._closure_of(function)
        if type(function) is not Closure:
            return call_known(function, *args, **kwargs)
        scope = _scope_of_call(function, args, kwargs)
        if isinstance(function.definition, ast.Lambda):
            return self._evaluator.value(function.definition.body, scope)
        return returned_value(self._run([*function.definition.body, ast.Return()], scope))

    def _closure_of(self, function: FunctionType) -> Closure:
        if function not in self._closures:
            self._sources |= getattr(function, KEPT_SOURCES, {})
            code = function.__code__
            definition = definition_of(function, self._sources.get(code.co_filename))
            if definition is None:
                raise NotFollowedError
            cells = zip(code.co_freevars, function.__closure__ or (), strict=True)
            outer = {name: cell.cell_contents for name, cell in cells}
            scope = ChainMap(outer, _named_globals(function), vars(builtins))
            parameters = inspect.signature(function, follow_wrapped=False).parameters
            defaults = {name: parameter.default for name, parameter in parameters.items()}
            self._closures[function] = Closure(definition, scope, defaults)
        return self._closures[function]

    def _run(self, statements: Sequence[ast.stmt], scope: Scope) -> Flow:
        """Return the flow of *statements*, and leave *scope* as it is."""
        flow = Flow((), scope)
        for statement in statements:
            if flow.scope is not None:
                self._evaluator.count_step()
                flow = flow.followed_by(self._statement(statement, flow.scope.copy()))
        return flow

    def _statement(self, statement: ast.stmt, scope: Scope) -> Flow:
        match statement:
            case ast.Return(value):
                return Flow([Exit(ONE, ast.Return, self._evaluator.value(value, scope))], None)
            case ast.Break() | ast.Continue():
                return Flow([Exit(ONE, type(statement), scope)], None)
            case ast.Raise():  # tracing has shown that no figures lead here
                return Flow((), None)
            case ast.If(condition, body, orelse):
                test = self._evaluator.test(condition, scope)
                return branched(test, partial(self._run, body), partial(self._run, orelse), scope)
            case ast.Match(subject, cases):
                return self._match(self._evaluator.value(subject, scope), cases, scope)
            case ast.For():
                return self._loop(statement, scope)
            case ast.Try():
                return self._try(statement, scope)
        self._set_variables(statement, scope)
        return Flow((), scope)

    def _set_variables(self, statement: ast.stmt, scope: Scope) -> None:
        """Run a statement that has no branches, and so changes only *scope*."""
        evaluator = self._evaluator
        match statement:
            case ast.AugAssign(target, op, operand):
                self._change(target, op, operand, scope)
            # `total = total + 1`
            case ast.Assign([ast.Name(name) as target], ast.BinOp(ast.Name(left), op, operand)) if (
                left == name
            ):
                self._change(target, op, operand, scope)
            case ast.Assign(targets, value):
                result = evaluator.value(value, scope)
                for assigned in targets:
                    evaluator.assign(assigned, result, scope)
            case ast.AnnAssign(target, _, initial):
                evaluator.assign(target, evaluator.value(initial, scope), scope)
            case ast.Expr(ast.Call(ast.Attribute(ast.Name(name), "append"), [item])):
                scope[name] = (*scope[name], evaluator.value(item, scope))
            case ast.FunctionDef(name):
                scope[name] = evaluator.closure(statement, scope)
            # Tracing has imported these modules already.
            case ast.Import([ast.alias(module, alias)]):
                scope[alias or module] = sys.modules[module]
            case ast.ImportFrom(str(module), names):
                for member in names:
                    scope[member.asname or member.name] = getattr(sys.modules[module], member.name)
            case ast.Expr() | ast.Assert() | ast.Pass():  # a docstring, a log or a guard
                pass
            case _:
                raise NotFollowedError

    def _change(self, target: ast.expr, op: ast.operator, operand: ast.expr, scope: Scope) -> None:
        """Run `target += operand`, or the like with another *op*."""
        old = (
            scope[target.id]
            if isinstance(target, ast.Name)
            else self._evaluator.value(target, scope)
        )
        amount = self._evaluator.operand(operand, scope)
        if is_number(old) and type(old) not in (Expression, bool):
            # As a formula, 5 − 1 does not become 4. So the merging sees what each side has changed.
            old = Expression(node_of(old))
        self._evaluator.assign(target, computed(op, old, amount), scope)

    def _loop(self, loop: ast.For, scope: Scope) -> Flow:
        flow = Flow((), scope)
        for item in items_of(self._evaluator.value(loop.iter, scope)):
            if flow.scope is not None:
                before = flow.scope.copy()
                self._evaluator.assign(loop.target, item.value, before)
                run, skip = partial(self._run, loop.body), partial(self._run, ())
                turn = branched(item.test, run, skip, before)
                flow = flow.followed_by(rejoined(turn, ast.Continue, before))
        if flow.scope is not None:
            flow = flow.followed_by(self._run(loop.orelse, flow.scope))
        return rejoined(flow, ast.Break, scope)

    def _try(self, statement: ast.Try, scope: Scope) -> Flow:
        """Run `try: … except ZeroDivisionError: …` as a choice by whether one of its divisors is zero."""
        earlier = len(self._trace.zero_divisors)
        usual = self._run([*statement.body, *statement.orelse], scope)
        fails = tree.any_of(*self._trace.zero_divisors[earlier:])
        del self._trace.zero_divisors[earlier:]
        handler = partial(self._run, statement.handlers[0].body)
        return branched(fails, handler, lambda _: usual, scope)

    def _match(self, subject: Any, cases: Sequence[ast.match_case], scope: Scope) -> Flow:
        if not cases:
            return Flow((), scope)
        first, *rest = cases
        scope = scope.copy()
        test = self._test_of_pattern(first.pattern, subject, scope)
        if first.guard is not None:
            test = all_hold(test, self._evaluator.test(first.guard, scope))
        other_cases = partial(self._match, subject, rest)
        return branched(test, partial(self._run, first.body), other_cases, scope)

    def _test_of_pattern(self, pattern: ast.pattern | None, subject: Any, scope: Scope) -> Node:
        """Return the test that *subject* fits *pattern*, and set the names that it captures in *scope*."""
        fits = partial(self._test_of_pattern, scope=scope)
        match pattern:
            case None:  # as inside `case _`
                return ONE
            case ast.MatchValue(value):
                return equal(subject, self._evaluator.value(value, scope))
            case ast.MatchSingleton(constant):
                return equal(subject, constant)
            case ast.MatchOr(patterns):
                return tree.any_of(*(fits(inner, subject) for inner in patterns))
            case ast.MatchSequence(patterns):
                return all_hold(*map(fits, patterns, values_of(subject)))
            case ast.MatchAs(inner, name):
                scope[name or "_"] = subject
                return fits(inner, subject)
        raise NotFollowedError


def _is_interpreted(function: object) -> bool:
    """Say whether *function* is written in Python by the author of a rule, which may be a core rule."""
    return type(function) is FunctionType and is_authors_module(function.__globals__["__name__"])


def _named_globals(function: FunctionType) -> dict[str, Any]:
    names = {name for code in inner_codes(function.__code__) for name in code.co_names}
    module_names = function.__globals__
    return {
        name: global_value(module_names, name) for name in sorted(names) if name in module_names
    }


def _scope_of_call(function: Closure, args: Sequence[Any], kwargs: Mapping[str, Any]) -> Scope:
    """Return the scope in which the parameters of *function* have these arguments."""
    parameters = function.definition.args
    positional = [parameter.arg for parameter in (*parameters.posonlyargs, *parameters.args)]
    variables = {**function.defaults, **dict(zip(positional, args, strict=False)), **kwargs}
    if parameters.vararg:
        variables[parameters.vararg.arg] = tuple(args[len(positional) :])
    if parameters.kwarg:
        named = {*positional, *(parameter.arg for parameter in parameters.kwonlyargs)}
        variables[parameters.kwarg.arg] = {key: kwargs[key] for key in kwargs if key not in named}
    return function.scope.new_child(variables)
