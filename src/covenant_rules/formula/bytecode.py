"""What a symbol cannot notice for itself, read from the bytecode of a rule; a rule needs no source file.

Python tells no object that it stands in `x is True` or `type(x)`, nor in which set it is looked up.
"""

from __future__ import annotations

import builtins
import dis
import operator
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import suppress
from functools import partial
from inspect import getattr_static
from io import IOBase
from numbers import Number
from random import Random
from types import CodeType, FrameType, FunctionType, MethodType, ModuleType, SimpleNamespace

from attrs import frozen

from covenant_rules.formula.places import instruction_place, is_authors_module
from covenant_rules.text.diagnostics import Diagnostic, diagnostic

TYPE_TEST = "P163"
IDENTITY_TEST = "P164"
CHANGING_STATE = "P168"
CHANCE = "P169"

MAX_VISITED = 500  # helpers, and the containers that hold them
_UNKNOWN = object()
_GLOBAL_LOADS = ("LOAD_GLOBAL", "LOAD_NAME")
_ATTRIBUTE_LOADS = ("LOAD_ATTR", "LOAD_METHOD")
_CLOCKS = ("now", "today", "utcnow", "time", "time_ns", "monotonic", "perf_counter")
_CHANCE_MODULES = ("random", "secrets", "uuid", "numpy.random")


def _instructions(code: CodeType) -> list[dis.Instruction]:
    return [one for one in dis.get_instructions(code) if one.opname != "EXTENDED_ARG"]


def _loaded(
    before: Sequence[dis.Instruction], names: Mapping[str, object], own: Mapping[str, object]
) -> tuple[object, int]:
    """Return the constant or variable that the last of *before* loads, and how many instructions that takes."""
    last = before[-1]
    if last.opname in ("LOAD_CONST", "LOAD_SMALL_INT"):
        return last.argval, 1
    if last.opname == "LOAD_COMMON_CONSTANT":
        # Python 3.14 gives only the number and the name of the constant.
        return (last.argrepr if last.argval == last.arg else last.argval), 1
    if last.opname in _GLOBAL_LOADS:
        return names.get(last.argval, vars(builtins).get(last.argval, _UNKNOWN)), 1
    if last.opname == "LOAD_DEREF" or last.opname.startswith("LOAD_FAST"):
        # Since Python 3.13 one instruction may load two variables.
        name = last.argval if isinstance(last.argval, str) else last.argval[-1]
        if name.startswith("@py_"):  # a variable of pytest's rewritten `assert`
            return None, 1
        return own.get(name, _UNKNOWN), 1
    if last.opname in _ATTRIBUTE_LOADS and not last.is_jump_target:
        owner, length = _loaded(before[:-1], names, own)
        if isinstance(owner, ModuleType | type):
            return getattr_static(owner, last.argval, _UNKNOWN), length + 1
    return _UNKNOWN, 1


def searched_constants(frame: FrameType | None) -> set[object] | None:
    """Return the members of the set or the keys of the dict, where *frame* is at `x in CONSTANTS`."""
    if frame is None:
        return None
    *before, current = [one for one in _instructions(frame.f_code) if one.offset <= frame.f_lasti]
    if current.opname != "CONTAINS_OP" or current.is_jump_target:
        return None
    container, _ = _loaded(before, frame.f_globals, frame.f_locals)
    if not isinstance(container, set | frozenset | dict):
        return None
    if not all(member is None or isinstance(member, Number | str) for member in container):
        return None  # the symbol may be part of a tuple that is looked up
    return set(container)


def is_literal(value: float, frame: FrameType | None) -> bool:
    """Say whether the float *value* is written out in the code of *frame*."""
    constants = () if frame is None else frame.f_code.co_consts
    return any(constant is value for constant in constants)


def words_in_sight(frame: FrameType | None) -> Iterator[str]:
    """Yield the texts among the constants of *frame*, and in the sets and dicts that it names."""
    if frame is None:
        return
    code = frame.f_code
    values = [*code.co_consts, *frame.f_locals.values(), *map(frame.f_globals.get, code.co_names)]
    for value in values:
        members = value if type(value) in (tuple, set, frozenset, dict) else (value,)
        yield from (member for member in members if type(member) is str)


@frozen
class Survey:
    """What a function and the helpers that it names do that may depend on more than the values of figures.

    Attributes:
        containers: the lists, dicts, sets and objects that they name, each with what it held before any call.
    """

    doubts: tuple[Diagnostic, ...]
    containers: tuple[tuple[object, Sequence[object]], ...]

    @classmethod
    def of(cls, function: Callable[..., object]) -> Survey:
        """Look at *function* without calling it."""
        waiting: list[object] = [function]
        seen: dict[int, object] = {}
        doubts: list[Diagnostic] = []
        while waiting and len(seen) < MAX_VISITED:
            value = waiting.pop()
            if id(value) in seen:
                continue
            seen[id(value)] = value
            if isinstance(value, FunctionType) and is_authors_module(value.__module__):
                doubts += _doubts_in_code(value.__code__, value.__globals__, _cells(value), waiting)
            waiting += filter(_may_hold_code, _parts(value))
        contents = ((value, _contents(value)) for value in seen.values())
        return cls(tuple(doubts), tuple((v, held) for v, held in contents if held is not None))

    def changed(self) -> object | None:
        """Return a container that a call has changed, if there is one."""
        for container, before in self.containers:
            now = _contents(container) or ()
            if len(now) != len(before) or any(map(operator.is_not, now, before)):
                return container
        return None


def _contents(value: object) -> Sequence[object] | None:
    if isinstance(value, list | set):
        return list(value)
    if isinstance(value, dict):
        return list(value.values())
    owner = value if isinstance(value, type) else type(value)
    if isinstance(value, FunctionType) or owner.__module__.startswith("covenant_rules."):
        return None
    is_state = is_authors_module(owner.__module__) or isinstance(value, SimpleNamespace)
    return list(getattr(value, "__dict__", {}).values()) if is_state else None


def _cells(function: FunctionType) -> dict[str, object]:
    cells = {}
    for name, cell in zip(function.__code__.co_freevars, function.__closure__ or (), strict=True):
        with suppress(ValueError):  # not assigned yet
            cells[name] = cell.cell_contents
    return cells


def _may_hold_code(value: object) -> bool:
    return not isinstance(value, Number | str | ModuleType)


def _parts(value: object) -> Sequence[object]:
    """Return the values through which *value* may lead to a helper."""
    if isinstance(value, FunctionType):
        return [*(value.__defaults__ or ()), *vars(value).values()]
    if isinstance(value, MethodType | staticmethod | classmethod):
        return [value.__func__]
    if isinstance(value, partial):
        return [value.func, *value.args]
    if isinstance(value, dict):
        return list(value.values())
    if isinstance(value, list | tuple):
        return value
    owner = value if isinstance(value, type) else type(value)
    if not is_authors_module(owner.__module__):
        return []
    # What a class generates for itself, such as its `__eq__`, is full of harmless tests.
    return [v for name, v in vars(owner).items() if name == "__call__" or name[:2] != "__"]


def _doubts_in_code(
    code: CodeType, names: Mapping[str, object], cells: Mapping[str, object], named: list[object]
) -> Iterator[Diagnostic]:
    """Yield the doubts in *code* and its inner functions, and add to *named* what they name."""
    cells = {name: value for name, value in cells.items() if name in code.co_freevars}
    instructions = _instructions(code)
    for number, instruction in enumerate(instructions):
        value, _ = _loaded(instructions[: number + 1], names, cells)
        problem = None
        if isinstance(value, CodeType):
            yield from _doubts_in_code(value, names, cells, named)
        elif instruction.opname == "IS_OP":
            if instruction.is_jump_target or _may_test_figure(instructions[:number], names, cells):
                problem = (IDENTITY_TEST, "is")
        elif instruction.opname == "STORE_GLOBAL" or (
            instruction.opname == "STORE_DEREF" and instruction.argval in cells
        ):
            problem = (CHANGING_STATE, instruction.argval)
        elif (code_of_doubt := _doubt_about(value, instruction.argval)) is not None:
            problem = (
                code_of_doubt,
                f"{instruction.argval}()" if callable(value) else instruction.argval,
            )
        elif value is not _UNKNOWN and _may_hold_code(value):
            named.append(value)
        if problem is not None:
            place = instruction_place(code, instruction.offset)
            yield diagnostic(problem[0], place, used=problem[1])


def _may_test_figure(
    before: Sequence[dis.Instruction], names: Mapping[str, object], cells: Mapping[str, object]
) -> bool:
    """Say whether `is` may tell a symbol from a number: never beside `None` or a member of an enum."""
    right, length = _loaded(before, names, cells)
    if right is not _UNKNOWN and not isinstance(right, Number):
        return False
    if right is _UNKNOWN or before[-length].is_jump_target:
        return True
    return _loaded(before[:-length], names, cells)[0] is _UNKNOWN


def _is_chance(value: object) -> bool:
    if isinstance(value, ModuleType):
        return value.__name__ in _CHANCE_MODULES
    if isinstance(value, FunctionType | type):
        return value.__module__ in _CHANCE_MODULES
    return isinstance(value, Random) or isinstance(getattr(value, "__self__", None), Random)


def _doubt_about(value: object, name: object) -> str | None:
    """Return the code of the doubt that naming *value* raises, if any."""
    if value is type or value is id:
        return TYPE_TEST
    if value is operator.is_ or value is operator.is_not:
        return IDENTITY_TEST
    if _is_chance(value):
        return CHANCE
    is_clock = callable(value) and name in _CLOCKS
    is_counter = isinstance(value, Iterator) and not isinstance(value, IOBase)
    return CHANGING_STATE if is_clock or is_counter else None
