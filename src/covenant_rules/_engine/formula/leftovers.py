"""Finds the globals that an earlier run of a module has left behind.

`importlib.reload` and a notebook run a source again among the names of its last run. A type that is defined below a
rule then seems to exist already when the rule is declared, although it is about to be replaced.
"""

from __future__ import annotations

import ast
import inspect
import linecache
import sys
from collections.abc import Iterator
from functools import lru_cache
from importlib.util import resolve_name
from types import FrameType, FunctionType
from typing import Any

type _Binding = tuple[str, ast.stmt | ast.expr]


def left_over_names(rule: FunctionType, module_names: dict[str, Any]) -> set[str]:
    """Return the globals that have a value when *rule* is declared, although only a later line gives them one."""
    frame = _running_source(module_names)
    if frame is None:
        return set()
    # A cell that runs for the first time has left nothing behind, so its variables come from earlier cells.
    is_cell = frame.f_code.co_filename != module_names.get("__file__")
    is_new_cell = is_cell and module_names.get(rule.__name__, rule) is rule
    above, below = set(), set()
    for name, node in _bindings_of("".join(linecache.getlines(frame.f_code.co_filename))):
        if node.lineno > frame.f_lineno:
            if not (is_new_cell and isinstance(node, ast.Name)):
                below.add(name)
        elif name == "*" and isinstance(node, ast.ImportFrom):
            above.update(_names_of_imported_module(node, module_names))
        else:
            above.add(name)
    return (below - above) & module_names.keys()


def _running_source(module_names: dict[str, Any]) -> FrameType | None:
    """Return the frame that runs the top level of the module, or a cell of the notebook, with these globals."""
    frame = inspect.currentframe()
    while frame is not None:
        if frame.f_globals is module_names and frame.f_code.co_name == "<module>":
            return frame
        frame = frame.f_back
    return None


@lru_cache(maxsize=16)
def _bindings_of(source: str) -> list[_Binding]:
    try:
        return list(_bindings(ast.parse(source)))
    except SyntaxError:  # the file is being edited, so it is not what runs
        return []


def _bindings(node: ast.AST) -> Iterator[_Binding]:
    """Yield each global that *node* defines, with the place where it does so."""
    match node:
        case ast.FunctionDef() | ast.AsyncFunctionDef() | ast.ClassDef():
            yield node.name, node
            for statement in node.body:
                if isinstance(statement, ast.Global):  # a call may set these from here on
                    yield from ((name, statement) for name in statement.names)
        case ast.comprehension():  # its variables are its own
            return
        case ast.Import() | ast.ImportFrom():
            for imported in node.names:
                yield imported.asname or imported.name.partition(".")[0], node
        case ast.Name(ctx=ast.Store()):
            yield node.id, node
        case _:
            for child in ast.iter_child_nodes(node):
                yield from _bindings(child)


def _names_of_imported_module(node: ast.ImportFrom, module_names: dict[str, Any]) -> list[str]:
    written = "." * node.level + (node.module or "")
    try:
        return dir(sys.modules[resolve_name(written, module_names.get("__package__"))])
    except ImportError, KeyError:  # the import stands in a branch that was not taken, or has failed
        return []
