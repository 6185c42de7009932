"""Compiles a rule's function again from its source, so that it computes exactly what is written.

Python folds `0.1 * 3` before it runs, divides two integers into a float, and tells no object that it stands beside
`is`. In the syntax tree these become calls of helpers, such as `__rule__.decimal("0.1")` or `__rule__.is_same(a, b)`,
which `copying.py` supplies. A *guard* is an `assert`, or an `if` that always raises.
"""

from __future__ import annotations
import __future__

import ast
import inspect
import linecache
import math
from collections.abc import Callable, Iterator
from functools import lru_cache
from itertools import pairwise
from types import CodeType, FunctionType

HELPERS = "__rule__"
KEPT_SOURCES = "_covenant_rules_sources"


def keep_source(function: Callable[..., object]) -> None:
    """Let a rule that is being declared keep the text of its file, which may change before the rule is read."""
    if isinstance(function, FunctionType):
        # A decorator may have wrapped the rule, and the two functions may lie in different files.
        written = [
            candidate
            for candidate in (function, inspect.unwrap(function))
            if type(candidate) is FunctionType
        ]
        sources = {
            candidate.__code__.co_filename: _present_source(candidate) for candidate in written
        }
        # A rule that another sector declares again keeps the text of its first declaration.
        setattr(function, KEPT_SOURCES, sources | getattr(function, KEPT_SOURCES, {}))


def _cached_source(function: FunctionType) -> str:
    return "".join(linecache.getlines(function.__code__.co_filename, function.__globals__))


def _present_source(function: FunctionType) -> str:
    linecache.checkcache(function.__code__.co_filename)
    return _cached_source(function)


def recompiled(function: FunctionType, kept_source: str | None) -> CodeType | None:
    """Return the rewritten code of *function*; None where no text at hand is what Python compiled."""
    code = function.__code__
    source = _true_source(function, kept_source)
    return None if source is None else _recompiled(code, code.co_filename, source)


def definition_of(
    function: FunctionType, kept_source: str | None
) -> ast.FunctionDef | ast.Lambda | None:
    """Return the syntax tree of *function*; None without its source, or if two lambdas share its line."""
    code = function.__code__
    source = _true_source(function, kept_source)
    if source is None:
        return None
    definitions = [
        node
        for node in ast.walk(ast.parse(_statement_at(source, code.co_firstlineno)))
        if isinstance(node, ast.FunctionDef | ast.Lambda)
        and _name_and_line(node) == (code.co_name, code.co_firstlineno)
    ]
    return definitions[0] if len(definitions) == 1 else None


def _name_and_line(definition: ast.FunctionDef | ast.Lambda) -> tuple[str, int]:
    """Return the name and the first line that Python gives the code of a *definition*."""
    if isinstance(definition, ast.Lambda):
        return "<lambda>", definition.lineno
    first = definition.decorator_list[0] if definition.decorator_list else definition
    return definition.name, first.lineno


def _true_source(function: FunctionType, kept_source: str | None) -> str | None:
    """Return the text of the file from which Python compiled *function*, if it is at hand."""
    code = function.__code__
    # The text that was kept at the declaration, then Python's cached one, then the file as it is now.
    for source_of in (lambda _: kept_source, _cached_source, _present_source):
        source = source_of(function)
        if source and _recompiled(code, code.co_filename, source) is not None:
            return source
    return None


@lru_cache(maxsize=1024)
def _recompiled(code: CodeType, file: str, source: str) -> CodeType | None:
    """Return *code* compiled from its rewritten *source*; None if that text does not give *code* unchanged.

    Functions may share a name and a line, so the right one is found by its position among those namesakes.
    """
    # Compile it as it was, with or without `from __future__ import annotations`.
    flags = code.co_flags & __future__.annotations.compiler_flag
    try:
        statement = ast.parse(_statement_at(source, code.co_firstlineno), file)
        # A notebook compiles each statement alone; in a module, the imports change the instructions.
        position = _position(code, compile(statement, file, "exec", flags, dont_inherit=True))
        if position is None:
            position = _position(code, _compiled_module(source, file, flags))
        # Neither way gives the running code, so this text is not its source.
        if position is None:
            return None
        tree = ast.fix_missing_locations(_AsWritten().visit(statement))
        namesakes = _namesakes(code, compile(tree, file, "exec", flags, dont_inherit=True))
    except SyntaxError, ValueError, RecursionError:
        return None
    # The new code is to run with the function's closure, so it must name the same outer variables.
    if position >= len(namesakes) or namesakes[position].co_freevars != code.co_freevars:
        return None
    return namesakes[position]


@lru_cache(maxsize=16)
def _compiled_module(source: str, file: str, flags: int) -> CodeType:
    module: CodeType = compile(source, file, "exec", flags, dont_inherit=True)
    return module


@lru_cache(maxsize=16)
def _last_lines(source: str) -> list[int]:
    return [statement.end_lineno or 0 for statement in ast.parse(source).body]


def _statement_at(source: str, line: int) -> str:
    """Return the top-level statement that holds *line*, after empty lines that keep its line numbers."""
    for before, last in pairwise([0, *_last_lines(source)]):
        if line <= last:
            return "\n" * before + "\n".join(source.split("\n")[before:last])
    return ""


def inner_codes(code: CodeType) -> Iterator[CodeType]:
    """Yield *code* and that of all functions inside it."""
    yield code
    for constant in code.co_consts:
        if isinstance(constant, CodeType):
            yield from inner_codes(constant)


def _namesakes(code: CodeType, module: CodeType) -> list[CodeType]:
    """Return the functions of *module* with the name and line of *code*; lambdas may share both."""
    wanted = (code.co_qualname, code.co_firstlineno)
    return [
        inner
        for inner in inner_codes(module)
        if (inner.co_qualname, inner.co_firstlineno) == wanted
    ]


def _position(code: CodeType, module: CodeType) -> int | None:
    """Return the index of *code* among its namesakes in *module*, or None if it is not among them."""
    namesakes = _namesakes(code, module)
    if code in namesakes:
        return namesakes.index(code)
    # pytest rewrites each `assert`, so such code equals no compiled source, and its name must do.
    has_rewritten_assert = any("@pytest_ar" in inner.co_names for inner in inner_codes(code))
    return 0 if has_rewritten_assert and len(namesakes) == 1 else None


def _helper(name: str) -> ast.Attribute:
    return ast.Attribute(ast.Name(HELPERS, ast.Load()), name, ast.Load())


def _helper_call(name: str, *arguments: ast.expr, located_at: ast.expr) -> ast.expr:
    return ast.copy_location(ast.Call(_helper(name), list(arguments), []), located_at)


def _is_none_test(node: ast.Compare) -> bool:
    operands = (node.left, *node.comparators)
    return any(isinstance(operand, ast.Constant) and operand.value is None for operand in operands)


def _always_raises(body: list[ast.stmt]) -> bool:
    nodes = (inner for statement in body for inner in ast.walk(statement))
    may_leave = any(isinstance(inner, ast.Return | ast.Break | ast.Continue) for inner in nodes)
    return isinstance(body[-1], ast.Raise) and not may_leave


class _AsWritten(ast.NodeTransformer):
    """Rewrites what Python would compute in floats, or decide without asking a symbol."""

    def __init__(self) -> None:
        self.in_guards: set[ast.AST] = set()

    def visit_Assert(self, node: ast.Assert) -> ast.AST:
        self.in_guards.update(ast.walk(node.test))
        return self.generic_visit(node)

    def visit_If(self, node: ast.If) -> ast.AST:
        if _always_raises(node.body):
            self.in_guards.update(ast.walk(node.test))
        return self.generic_visit(node)

    def visit_Constant(self, node: ast.Constant) -> ast.expr:
        if isinstance(node.value, float) and math.isfinite(node.value):
            return _helper_call("decimal", ast.Constant(repr(node.value)), located_at=node)
        return node

    def visit_BinOp(self, node: ast.BinOp) -> ast.expr:
        """Make `a / b` exact, and keep `"%.2f" % x` from turning a symbol into a float."""
        self.generic_visit(node)
        if isinstance(node.op, ast.Div):
            # The helper makes a fraction of an integer divisor, so that `1 / 3` gives no float.
            node.right = _helper_call("divisor", node.right, located_at=node.right)
        if isinstance(node.op, ast.Mod) and isinstance(getattr(node.left, "value", None), str):
            return _helper_call("formatted", node.left, node.right, located_at=node)
        return node

    def visit_AugAssign(self, node: ast.AugAssign) -> ast.stmt:
        self.generic_visit(node)
        if isinstance(node.op, ast.Div):
            node.value = _helper_call("divisor", node.value, located_at=node.value)
        return node

    def visit_Attribute(self, node: ast.Attribute) -> ast.expr:
        self.generic_visit(node)
        is_read = isinstance(node.ctx, ast.Load)
        return _helper_call("member", node, located_at=node) if is_read else node

    def visit_Subscript(self, node: ast.Subscript) -> ast.expr:
        self.generic_visit(node)
        if not isinstance(node.ctx, ast.Load):
            return node
        item: ast.expr = node
        # A slice cannot be an argument, and is the key of no table.
        if not any(isinstance(inner, ast.Slice) for inner in ast.walk(node.slice)):
            item = _helper_call("item", node.value, node.slice, located_at=node)
        return _helper_call("member", item, located_at=node)

    def visit_Compare(self, node: ast.Compare) -> ast.expr:
        comparison = self._comparison(node)
        if node not in self.in_guards or not _is_none_test(node):
            return comparison
        # A guard against None needs no warning that its branch is never taken (W350). So it becomes
        # `is_same(None, None) and …`: that helper records its place, and one that has seen a real None gets no warning.
        meets_none = _helper_call(
            "is_same", ast.Constant(None), ast.Constant(None), located_at=node
        )
        return ast.copy_location(ast.BoolOp(ast.And(), [meets_none, comparison]), node)

    def _comparison(self, node: ast.Compare) -> ast.expr:
        """Rewrite each `is` and `in` of a comparison as a call; a chain of them is joined by `and`."""
        # Python would answer `is` and `in` without asking a symbol; the helpers ask it. In `x in GOOD` or `x in {1, 2}`
        # they compare it with each member. In a computed set or dict they use its hash, if it has one.
        container = node.comparators[-1]  # of a chain, only the last operand is examined
        is_named = isinstance(container, ast.Name | ast.Attribute)
        is_literal = isinstance(container, ast.Set) and not any(
            isinstance(inner, ast.Name) for inner in ast.walk(container)
        )
        in_helper = "is_in_named_or_literal" if is_named or is_literal else "is_in"
        self.generic_visit(node)
        if not any(isinstance(op, ast.Is | ast.IsNot | ast.In | ast.NotIn) for op in node.ops):
            return node
        operands = pairwise([node.left, *node.comparators])
        tests = [
            self._test(node, op, left, right, in_helper=in_helper)
            for op, (left, right) in zip(node.ops, operands, strict=True)
        ]
        if len(tests) == 1:
            return tests[0]
        return ast.copy_location(ast.BoolOp(ast.And(), tests), node)

    def _test(
        self, at: ast.expr, op: ast.cmpop, left: ast.expr, right: ast.expr, *, in_helper: str
    ) -> ast.expr:
        """Return `left op right`, located like *at*; `is` becomes a call of `is_same`, and `in` one of *in_helper*."""
        if isinstance(op, ast.In | ast.NotIn):
            name = in_helper
        elif isinstance(op, ast.Is | ast.IsNot):
            name = "is_same"
        else:
            return ast.copy_location(ast.Compare(left, [op], [right]), at)
        test = _helper_call(name, left, right, located_at=at)
        if isinstance(op, ast.NotIn | ast.IsNot):
            return ast.copy_location(ast.UnaryOp(ast.Not(), test), at)
        return test

    def visit_match_case(self, node: ast.match_case) -> ast.match_case:
        """Rewrite the guard and the body of a `case`, but in its pattern only `True`, `False` and `None`.

        A pattern may hold no call. Its floats become exact later, when the function's constants are copied.
        """
        pattern = _TruthPatterns().visit(node.pattern)
        node.pattern = ast.MatchAs()  # a wildcard, while the guard and the body are rewritten
        self.generic_visit(node)
        node.pattern = pattern
        return node


class _TruthPatterns(ast.NodeTransformer):
    """Rewrites `case True` and `case None`, which compare by `is`."""

    def visit_MatchSingleton(self, node: ast.MatchSingleton) -> ast.pattern:
        name = {True: "yes", False: "no", None: "none"}[node.value]
        return ast.copy_location(ast.MatchValue(_helper(name)), node)
