"""Where in an author's source an operation stands.

Used only while a rule is read: a lesson and a refused proof both point at the very words.
"""

from __future__ import annotations

import linecache
import sys
from functools import lru_cache
from itertools import islice
from types import CodeType, FrameType

from covenant_rules._common.diagnostics import Span

# Debuggers and test runners, which look at a rule's variables while it runs.
_TOOLS = ("bdb", "pdb", "_pytest", "pydevd", "debugpy", "ipdb", "pudb")


def _is_tool(module: object) -> bool:
    package = str(module).partition(".")[0]
    return package in _TOOLS or package.startswith(("pydevd_", "_pydev"))


def is_tool_asking() -> bool:
    """Say whether a debugger or a test runner stands between the traced rule and this call."""
    frame: FrameType | None = sys._getframe(1)  # noqa: SLF001  (the one way to know who asks)
    while frame is not None:
        module = frame.f_globals.get("__name__")
        if module == f"{__package__}.tracer.tracing":
            return False
        if _is_tool(module):
            return True
        frame = frame.f_back
    return False


def is_authors_module(name: object) -> bool:
    """Say whether the module *name* belongs neither to this package, nor to a tool, nor to Python's own library."""
    if f"{name}.".startswith(f"{__package__}.") or _is_tool(name):
        return False
    return str(name).partition(".")[0] not in sys.stdlib_module_names


def is_authors(frame: FrameType) -> bool:
    """Say whether *frame* runs an author's code; a place inside NumPy would tell them nothing."""
    module = frame.f_globals.get("__name__")
    return is_authors_module(module) and not f"{module}.".startswith("numpy.")


def author_frame() -> FrameType | None:
    """Return the innermost frame that runs an author's code."""
    frame: FrameType | None = sys._getframe(1)  # noqa: SLF001  (the one way to a caller's place)
    while frame is not None and not is_authors(frame):
        frame = frame.f_back
    return frame


def author_place() -> Span | None:
    """Return the place in an author's code that is being executed just now."""
    frame = author_frame()
    return None if frame is None else instruction_place(frame.f_code, frame.f_lasti)


def definition_place(code: CodeType) -> Span:
    """Return the place of the line that defines a function."""
    lines = linecache.getlines(code.co_filename)
    for number in range(code.co_firstlineno, len(lines) + 1):
        text = lines[number - 1].rstrip("\n")
        if text.lstrip().startswith(("def ", "lambda", "async def ")):
            column = len(text) - len(text.lstrip()) + 1
            return Span(code.co_filename, number, column, len(text.strip()), text)
    return Span(code.co_filename, code.co_firstlineno, 1)


def instruction_place(code: CodeType, instruction: int) -> Span | None:
    """Return the place of the instruction at an offset of *code*."""
    return _place(code, code.co_filename, instruction)


@lru_cache(maxsize=1024)  # every path of a rule asks again; equal code may stand in another file
def _place(code: CodeType, file: str, instruction: int) -> Span | None:
    line, end_line, start, end = next(islice(code.co_positions(), instruction // 2, None))
    if line is None:
        return None
    text = linecache.getline(file, line).rstrip("\n")
    if start is None or end is None:
        return Span(file, line, 1, len(text) or 1, text)
    if not text:
        return Span(file, line, start + 1, max(1, end - start))
    # Python counts columns in bytes; a reader counts characters.
    head = len(text.encode()[:start].decode(errors="replace"))
    tail = len(text.encode()[:end].decode(errors="replace")) if end_line == line else len(text)
    return Span(file, line, head + 1, max(1, tail - head), text)
