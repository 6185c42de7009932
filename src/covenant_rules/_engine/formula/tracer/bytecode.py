"""Reads a rule's bytecode for what tracing it on symbols cannot notice.

That is state, chance and `type(x)`; and for a function without a source file, `x is True` and the set in which a
figure is looked up. A *hazard* is the diagnostic for such a thing, which may make the formula differ from the function.
Instructions change with every Python, so one that is not known here refuses nothing, and its value is `_UNKNOWN`.
"""

from __future__ import annotations

import builtins
import datetime
import dis
import operator
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from contextlib import suppress
from enum import Enum
from functools import lru_cache, partial
from inspect import getattr_static
from io import IOBase
from numbers import Number
from random import Random
from types import CodeType, FrameType, FunctionType, MethodType, ModuleType, SimpleNamespace

from attrs import frozen

from covenant_rules._common.diagnostics import Diagnostic, diagnostic
from covenant_rules._engine.formula.places import instruction_place, is_authors_module
from covenant_rules._engine.formula.tracer.lazy_names import global_value

TYPE_TEST = "P163"
IDENTITY_TEST = "P164"
CHANGING_STATE = "P168"
CHANCE = "P169"
READS_CLOCK = "E357"

MAX_VISITED = 500  # helpers, and the containers that hold them
_UNKNOWN = object()
_GLOBAL_LOADS = ("LOAD_GLOBAL", "LOAD_NAME")
_CLOCKS = ("now", "today", "utcnow", "time", "time_ns", "monotonic", "perf_counter")
_CHANCE_MODULES = ("random", "secrets", "uuid", "numpy.random")


@lru_cache(maxsize=256)  # every path of a rule asks again
def _instructions(code: CodeType) -> list[dis.Instruction]:
    return [op for op in dis.get_instructions(code) if op.opname != "EXTENDED_ARG"]


def _loaded(
    instructions: Sequence[dis.Instruction],
    global_names: dict[str, object],
    variables: Mapping[str, object],
) -> tuple[object, int]:
    """Return the value that the last of *instructions* loads, and how many instructions that takes.

    A constant or a variable takes one, and `math.pi` takes two. Nothing is run: names are looked up in *global_names*
    and *variables*, and a value that cannot be found so is `_UNKNOWN`.
    """
    last = instructions[-1]
    if last.opname in ("LOAD_CONST", "LOAD_SMALL_INT", "LOAD_COMMON_CONSTANT"):
        return last.argval, 1
    if last.opname in _GLOBAL_LOADS:
        return global_value(global_names, last.argval, vars(builtins).get(last.argval, _UNKNOWN)), 1
    if last.opname == "LOAD_DEREF" or last.opname.startswith("LOAD_FAST"):
        # Since Python 3.13 one instruction may load two variables.
        name = last.argval if isinstance(last.argval, str) else last.argval[-1]
        return variables.get(name, _UNKNOWN), 1
    # After a jump, the attribute's owner need not come from the instruction before.
    if last.opname == "LOAD_ATTR" and not last.is_jump_target:
        owner, length = _loaded(instructions[:-1], global_names, variables)
        if isinstance(owner, ModuleType):
            # While a rule is traced, each module that it names is a wrapper around the real one.
            module = vars(owner).get("__wrapped__", owner)
            return global_value(vars(module), last.argval, _UNKNOWN), length + 1
        if isinstance(owner, type) and issubclass(owner, Enum):
            return owner.__members__.get(last.argval, _UNKNOWN), length + 1
        if isinstance(owner, type):
            return getattr_static(owner, last.argval, _UNKNOWN), length + 1
    return _UNKNOWN, 1


def searched_constants(frame: FrameType | None) -> set[object] | None:
    """Return the members of the set or the keys of the dict, where *frame* is at `x in CONSTANTS`.

    A symbol that Python asks for its hash can then try just these members. None means that they are not known.
    """
    if frame is None:
        return None
    *before, current = [op for op in _instructions(frame.f_code) if op.offset <= frame.f_lasti]
    # After a jump, the container need not come from the instruction before.
    if current.opname != "CONTAINS_OP" or current.is_jump_target:
        return None
    container, _ = _loaded(before, frame.f_globals, frame.f_locals)
    if not isinstance(container, set | frozenset | dict | frozendict):
        return None
    if not all(member is None or isinstance(member, Number | str | Enum) for member in container):
        return None  # the symbol may be part of a tuple that is looked up
    return set(container)


def consults(code: CodeType, parameter: str) -> bool:
    """Say whether *code* reads its *parameter*."""
    for instruction in _instructions(code):
        # Since Python 3.13 one instruction may load two variables.
        names = instruction.argval if type(instruction.argval) is tuple else (instruction.argval,)
        is_variable = instruction.opcode in (*dis.haslocal, *dis.hasfree)
        if is_variable and "LOAD" in instruction.opname and parameter in names:
            return True
    return False


@frozen
class IdentityTest:
    """An `is` that may stand beside a figure.

    Attributes:
        constant: its other operand, or None if that is not known.
    """

    code: CodeType
    hazard: Diagnostic
    constant: object


@frozen
class Survey:
    """The findings in a rule's function and its helpers: all that may depend on more than the values of figures.

    Attributes:
        clocks: a refusal for each reading of the clock, which no sample shows while the day lasts.
        containers: the lists, dicts, sets and objects that they name, each with what it held before any call.
    """

    hazards: tuple[Diagnostic, ...]
    clocks: tuple[Diagnostic, ...]
    identity_tests: tuple[IdentityTest, ...]
    containers: tuple[tuple[object, Sequence[object]], ...]

    @classmethod
    def of(cls, function: Callable[..., object], copies: Collection[object] = ()) -> Survey:
        """Survey *function* and every helper that it can reach, without calling any.

        *copies* are the containers that the traced copy of the function uses; they are watched for changes too.
        """
        waiting: list[object] = [function]
        seen: dict[int, object] = {}
        findings: list[Diagnostic | IdentityTest] = []
        while waiting and len(seen) < MAX_VISITED:
            value = waiting.pop()
            if id(value) in seen:
                continue
            seen[id(value)] = value
            if isinstance(value, FunctionType) and _is_authors(value):
                # This also adds the values that the code names to `waiting`.
                findings += _scan_code(value.__code__, value.__globals__, _cells(value), waiting)
            waiting += filter(_may_hold_code, _members(value))
        # What each container holds now, so that `changed` can tell whether a call has altered it.
        snapshots = ((value, _contents(value)) for value in (*seen.values(), *copies))
        problems = [finding for finding in findings if isinstance(finding, Diagnostic)]
        return cls(
            hazards=tuple(problem for problem in problems if problem.code != READS_CLOCK),
            clocks=tuple(problem for problem in problems if problem.code == READS_CLOCK),
            identity_tests=tuple(test for test in findings if isinstance(test, IdentityTest)),
            containers=tuple((value, items) for value, items in snapshots if items is not None),
        )

    def changed(self) -> object | None:
        """Return a container that a call has changed, if there is one."""
        for container, before in self.containers:
            now = _contents(container) or ()
            if len(now) != len(before) or any(map(operator.is_not, now, before)):
                return container
        return None


def _is_authors(function: FunctionType) -> bool:
    return is_authors_module(function.__globals__.get("__name__"))


def _contents(value: object) -> Sequence[object] | None:
    """Return a snapshot of a list, set or dict, or of the attributes of an author's object; else None.

    Comparing snapshots shows whether a rule keeps state between calls. Functions, and objects of libraries, are not
    watched.
    """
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


def _members(value: object) -> Sequence[object]:
    """Return the values that *value* holds, among which the search for a rule's helper functions goes on.

    They are a function's defaults and attributes, the function inside a method or a `partial`, the items of a
    container, or the members of an author's class.
    """
    if isinstance(value, FunctionType):
        return [*(value.__defaults__ or ()), *vars(value).values()]
    if isinstance(value, MethodType | staticmethod | classmethod):
        return [value.__func__]
    if isinstance(value, partial):
        return [value.func, *value.args]
    if isinstance(value, dict | frozendict):
        return list(value.values())
    if isinstance(value, list | tuple):
        return value
    owner = value if isinstance(value, type) else type(value)
    if not is_authors_module(owner.__module__):
        return []
    # What a class generates for itself, such as its `__eq__`, is full of harmless tests.
    return [
        member
        for name, member in vars(owner).items()
        if name == "__call__" or not name.startswith("__")
    ]


def _scan_code(
    code: CodeType,
    global_names: dict[str, object],
    cells: Mapping[str, object],
    to_visit: list[object],
) -> Iterator[Diagnostic | IdentityTest]:
    """Yield the findings in *code* and its inner functions, and append to *to_visit* what may lead to a helper.

    *cells* are the variables of its closure. An `is` gives an `IdentityTest` instead of a diagnostic, since it is
    harmless if the function is later compiled again from its source.
    """
    cells = {name: value for name, value in cells.items() if name in code.co_freevars}
    instructions = _instructions(code)
    for index, instruction in enumerate(instructions):
        value, _instruction_count = _loaded(instructions[: index + 1], global_names, cells)
        name = instruction.argval
        assigns_outer_variable = instruction.opname == "STORE_GLOBAL" or (
            instruction.opname == "STORE_DEREF" and name in cells
        )
        if isinstance(value, CodeType):  # an inner function
            yield from _scan_code(value, global_names, cells, to_visit)
        elif instruction.opname == "IS_OP":
            if (test := _identity_test(code, index, global_names, cells)) is not None:
                yield test
        elif assigns_outer_variable:
            yield diagnostic(CHANGING_STATE, instruction_place(code, instruction.offset), used=name)
        elif value is type and instructions[index + 1].argval == "self":
            continue  # `type(self)` in a method, which tests no figure
        elif (hazard_code := _hazard_code(value, name)) is not None:
            place = instruction_place(code, instruction.offset)
            used = f"{name}()" if callable(value) else name
            yield diagnostic(hazard_code, place, used=used)
            # A clock is refused in any case, since no sample would show a change while the day lasts.
            if _is_clock(value, name):
                yield diagnostic(READS_CLOCK, place, used=used)
        # Anything else that the code names may be a helper, or hold one.
        elif value is not _UNKNOWN and _may_hold_code(value):
            to_visit.append(value)


def _identity_test(
    code: CodeType, index: int, global_names: dict[str, object], cells: Mapping[str, object]
) -> IdentityTest | None:
    """Return the finding for the `is` at instruction *index* of *code*; None if it cannot test a figure.

    Python loads the left operand, then the right one, and then runs `is`. An operand may be a figure if it is
    `_UNKNOWN`, or if the next instruction is the target of a jump, as after `(x if ready else 0)`.
    """
    instructions = _instructions(code)
    right, instruction_count = _loaded(instructions[:index], global_names, cells)
    if right is _UNKNOWN:  # as in `True is x`, where a variable takes one instruction
        left, _ = _loaded(instructions[: index - 1], global_names, cells)
        constant = None if left is _UNKNOWN else left
        may_test_figure = True
    elif isinstance(right, Number | str | Enum):  # as in `x is True`
        right_start = index - instruction_count
        left, _ = _loaded(instructions[:right_start], global_names, cells)
        constant = right
        may_have_other_left = instructions[right_start].is_jump_target
        may_test_figure = left is _UNKNOWN or may_have_other_left
    else:  # as in `x is None`, which no figure ever is
        constant = right
        may_test_figure = False
    may_have_other_right = instructions[index].is_jump_target
    if not may_test_figure and not may_have_other_right:
        return None
    place = instruction_place(code, instructions[index].offset)
    return IdentityTest(code, diagnostic(IDENTITY_TEST, place, used="is"), constant)


def _is_chance(value: object) -> bool:
    if isinstance(value, ModuleType):
        return value.__name__ in _CHANCE_MODULES
    if isinstance(value, FunctionType | type):
        return value.__module__ in _CHANCE_MODULES
    return isinstance(value, Random) or isinstance(getattr(value, "__self__", None), Random)


def _is_clock(value: object, name: object) -> bool:
    # `datetime.time(8, 30)` is a time of day that is written out.
    return callable(value) and name in _CLOCKS and value is not datetime.time


def _hazard_code(value: object, name: object) -> str | None:
    """Return the diagnostic code for a rule that uses *value* under *name*, or None if that is harmless.

    `type`, `id` and `is` answer for the symbol, and not for the number that it stands for. Chance, a clock and an
    iterator may answer differently at each call.
    """
    if value is type or value is id:
        return TYPE_TEST
    if value is operator.is_ or value is operator.is_not:
        return IDENTITY_TEST
    if _is_chance(value):
        return CHANCE
    is_counter = isinstance(value, Iterator) and not isinstance(value, IOBase)
    return CHANGING_STATE if _is_clock(value, name) or is_counter else None
