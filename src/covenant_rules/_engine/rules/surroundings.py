"""What a rule's function reads besides its arguments, such as a constant of its module or a database.

A function is traced into a formula, which holds these values as they were. So it is traced again when one has changed.
"""

from __future__ import annotations

import builtins
import dis
import operator
import re
from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from datetime import date, timedelta
from enum import Enum
from functools import partial
from itertools import chain
from numbers import Number
from types import CellType, FunctionType, ModuleType, NoneType

from attrs import frozen

from covenant_rules._engine.formula.tracer.copying import as_declared
from covenant_rules._engine.formula.tracer.source import inner_codes

_CONSTANTS = (NoneType, Number, str, bytes, date, timedelta, Enum, range, re.Pattern)
# What these packages return follows from their arguments.
_PURE_PACKAGES = frozenset(
    "_bisect _functools _operator bisect builtins calendar collections covenant_rules datetime decimal enum "  # noqa: SIM905
    "fractions functools itertools math operator re statistics typing".split()
)
_OUTWARD_BUILTINS = ("open", "input", "eval", "exec", "globals", "__import__")

_Look = Callable[[], Sequence[object]]


@frozen(eq=False)
class Surroundings:
    """The variables and tables that a function can reach.

    Attributes:
        seen: a way to look at each of them, with what it showed at first.
        is_opaque: whether it also reaches something that cannot be looked into, such as a file or a connection.
    """

    seen: tuple[tuple[_Look, Sequence[object]], ...]
    is_opaque: bool

    @classmethod
    def of(cls, function: Callable[..., object]) -> Surroundings:
        """Return what *function* and its helpers can reach now, without calling any."""
        seen = []
        waiting: list[object] = [function]
        visited = {}  # by id; holding the values keeps their ids from being used again
        while waiting:
            value = waiting.pop()
            if isinstance(value, FunctionType):
                value = as_declared(value)
            if id(value) in visited or _is_fixed(value):
                continue
            visited[id(value)] = value
            looks = _ways_to_look_into(value)
            if looks is None:
                return cls((), is_opaque=True)
            for look in looks:
                contents = look()
                waiting += contents
                if not all(map(_is_tool, contents)) or not contents:
                    seen.append((look, contents))
        return cls(tuple(seen), is_opaque=False)

    @property
    def can_change(self) -> bool:
        """Whether the function depends on anything but its arguments."""
        return self.is_opaque or bool(self.seen)

    def may_have_changed(self) -> bool:
        """Say whether tracing the function now might give another formula."""
        if self.is_opaque:
            return True
        for look, before in self.seen:
            now = look()
            if len(now) != len(before) or any(map(operator.is_not, now, before)):
                return True
        return False


def _is_fixed(value: object) -> bool:
    is_enum = isinstance(value, type) and issubclass(value, Enum)
    return isinstance(value, _CONSTANTS) or is_enum or _is_tool(value)


def _is_tool(value: object) -> bool:
    """Say whether *value* is a module, class or function that only computes, such as `math` or `clamp`."""
    if isinstance(value, FunctionType):
        value = as_declared(value)
    if isinstance(value, ModuleType):
        module = value.__name__
    elif callable(value) and not isinstance(value, partial):
        module = getattr(value, "__module__", None) or ""
    else:
        return False
    return module.partition(".")[0] in _PURE_PACKAGES


def _ways_to_look_into(value: object) -> list[_Look] | None:
    """Return a function for each part of *value* that gives what it holds; None if that cannot be told."""
    if isinstance(value, FunctionType):
        return _variables_of(value)
    if isinstance(value, dict):
        return [lambda: [*value, *value.values()]]
    if isinstance(value, list | tuple | set | frozenset):
        return [partial(list, value)]
    if type(value).__module__.startswith("covenant_rules."):  # a frozen value, such as a table
        return []
    return None


def _variables_of(function: FunctionType) -> list[_Look] | None:
    looks: list[_Look] = [partial(_in_cell, cell) for cell in function.__closure__ or ()]
    defaults = [*(function.__defaults__ or ()), *(function.__kwdefaults__ or {}).values()]
    if defaults:
        looks.append(defaults.copy)
    instructions = map(dis.get_instructions, inner_codes(function.__code__))
    for instruction in chain.from_iterable(instructions):
        name = instruction.argval
        if instruction.opname == "IMPORT_NAME" and name.partition(".")[0] not in _PURE_PACKAGES:
            return None
        if instruction.opname == "LOAD_GLOBAL":
            if name in _OUTWARD_BUILTINS:
                return None
            if name in function.__globals__ or not hasattr(builtins, name):
                looks.append(partial(_in_module, function.__globals__, name))
    return looks


def _in_module(names: Mapping[str, object], name: str) -> list[object]:
    return [names.get(name)]


def _in_cell(cell: CellType) -> list[object]:
    with suppress(ValueError):  # it is not assigned yet
        return [cell.cell_contents]
    return []
