"""The kernel: a program compiled for the processor at hand, by LLVM.

One loop takes every column row by row, and LLVM turns it into vector instructions. There are two
arithmetics, chosen by the bounds that are proved of every step: float64, in which whole numbers below
2^53 are exact, and integers of as many words of 64 bits as the greatest number needs.
"""

from __future__ import annotations

import os
from collections.abc import Callable, Mapping
from concurrent.futures import ThreadPoolExecutor
from ctypes import CFUNCTYPE, c_int64, c_void_p
from functools import partial
from itertools import accumulate
from typing import Any

import numpy as np
from llvmlite import binding, ir

from covenant_rules.columns.program import BeyondError, Code, Ints, Mask, Program

FLOAT = 2**53  # whole numbers below it are exact in float64
QUOTIENT = 2**62  # below it a quotient is estimated in one word
SURE = 2**49  # below it the estimate is wrong by less than one
MAX_WORK = 30_000  # steps times words squared: beyond it compiling takes longer than it saves
ALONE = 2**15  # rows up to which a second thread does not pay

Value = Any  # a value of LLVM

BIT, BYTE, WORD, REAL = (*map(ir.IntType, (1, 8, 64)), ir.DoubleType())
POINTER = ir.PointerType()


class Kernel:
    """A program ready to run over any number of rows.

    Raises:
        BeyondError: a quotient is too great to be estimated, or its numbers are too wide.
    """

    def __init__(self, program: Program) -> None:
        self._inputs = tuple(program.inputs)
        self._words = {number: _words(program, [number]) for number in program.outputs}
        self._engine = _compiled(_module(program))  # which must live as long as its function
        pointers = [c_void_p] * (len(self._inputs) + len(self._words) + 1)
        address = self._engine.get_function_address("score")
        self._score = CFUNCTYPE(None, *pointers, c_int64, c_int64)(address)

    def run(self, columns: Mapping[str, Ints], rows: int) -> tuple[dict[int, Ints], Mask]:
        """Return the outputs of the program, and which rows have no result here, for columns of int64."""
        given = [np.ascontiguousarray(columns[name]) for name in self._inputs]
        memory = np.empty((sum(self._words.values()), rows), np.int64)  # one piece is given sooner
        places = accumulate(self._words.values(), initial=0)
        found = {
            number: memory[place : place + words].reshape(rows, words)
            for place, (number, words) in zip(places, self._words.items(), strict=False)
        }
        doubtful = np.zeros(rows, bool)
        score = partial(self._score, *(c.ctypes.data for c in (*given, *found.values(), doubtful)))
        workers = 1 if rows <= ALONE else _processors()
        ends = [rows * part // workers for part in range(workers + 1)]
        with ThreadPoolExecutor(workers) as pool:
            list(pool.map(score, ends, ends[1:]))
        return {number: _narrow(own) for number, own in found.items()}, doubtful


def _processors() -> int:
    return len(os.sched_getaffinity(0)) if hasattr(os, "sched_getaffinity") else os.cpu_count() or 1


def _words(program: Program, steps: Mapping[int, Any] | list[int]) -> int:
    """Return how many words of 64 bits hold every value of some steps."""
    ends = (end for step in steps for end in program.bounds[step])
    return max((end.bit_length() // 64 + 1 for end in ends), default=1)


def _narrow(words: Ints) -> Ints:
    """Return numbers of several words as int64 where all of them fit, else as Python's integers."""
    low, *higher = words.T
    if all((low >> 63 == word).all() for word in higher):
        return np.ascontiguousarray(low)
    found = higher[-1].astype(object)
    for word in (*higher[-2::-1], low):
        found = (found << 64) + word.view(np.uint64).astype(object)
    return np.asarray(found)


def _compiled(module: ir.Module) -> Any:
    binding.initialize_native_target()
    binding.initialize_native_asmprinter()
    machine = binding.Target.from_default_triple().create_target_machine(
        cpu=binding.get_host_cpu_name(),
        features=binding.get_host_cpu_features().flatten(),
        opt=3,
        jit=True,
    )
    parsed = binding.parse_assembly(str(module))
    options = binding.create_pipeline_tuning_options(speed_level=3)
    options.loop_vectorization = True
    passes = binding.create_pass_builder(machine, options)
    passes.getModulePassManager().run(parsed, passes)
    engine = binding.create_mcjit_compiler(parsed, machine)
    engine.finalize_object()
    return engine


class _Floats:
    """Whole numbers below 2^53 as float64."""

    kind: Any = REAL

    def __init__(self, builder: Any) -> None:
        self.builder = builder
        self.add, self.subtract, self.multiply = builder.fadd, builder.fsub, builder.fmul
        self.compare = builder.fcmp_ordered

    def number(self, word: Value) -> Value:
        return self.builder.sitofp(word, REAL)

    def truth(self, condition: Value) -> Value:
        return self.builder.uitofp(condition, REAL)

    def word(self, value: Value, words: int) -> Value:
        return self.builder.fptosi(value, ir.IntType(64 * words))

    def divide(self, part: Value, whole: Value, _: int) -> Value:
        """Return a quotient rounded down; with both below 2^53 in sum it is never taken for the next number."""
        return self.floor(self.builder.fdiv(part, whole))

    def floor(self, value: Value) -> Value:
        function = self.builder.module.declare_intrinsic("llvm.floor", [REAL])
        return self.builder.call(function, [value])


class _Integers(_Floats):
    """Integers of some words."""

    def __init__(self, builder: Any, words: int) -> None:
        self.builder, self.words, self.kind = builder, words, ir.IntType(64 * words)
        self.add, self.subtract, self.multiply = builder.add, builder.sub, builder.mul
        self.compare = builder.icmp_signed

    def number(self, word: Value) -> Value:
        return word if self.words == 1 else self.builder.sext(word, self.kind)

    def truth(self, condition: Value) -> Value:
        return self.builder.zext(condition, self.kind)

    def word(self, value: Value, words: int) -> Value:
        return value if self.words == words else self.builder.trunc(value, ir.IntType(64 * words))

    def divide(self, part: Value, whole: Value, most: int) -> Value:
        """Return a quotient rounded down, at most *most*: an estimate, corrected by its remainder."""
        found, rest, size = ir.Constant(self.kind, 0), part, self._real(whole)
        for _ in range(1 if most < SURE else 2):
            estimate = self.floor(self.builder.fdiv(self._real(rest), size))
            estimate = self.number(self.builder.fptosi(estimate, WORD))
            found = self.add(found, estimate)
            rest = self.subtract(rest, self.multiply(estimate, whole))
        more = self.truth(self.compare(">=", rest, whole))
        less = self.truth(self.compare("<", rest, ir.Constant(self.kind, 0)))
        return self.subtract(self.add(found, more), less)

    def _real(self, value: Value) -> Value:
        """Return a float64 next to *value*, with a relative error below 2^-51."""
        parts = []
        for _ in range(self.words - 1):
            parts.append(self.word(value, 1))
            value = self.subtract(value, self.number(parts[-1]))
            value = self.builder.ashr(value, ir.Constant(self.kind, 64))
        found = self.builder.sitofp(self.word(value, 1), REAL)
        for part in reversed(parts):
            found = self.builder.fmul(found, ir.Constant(REAL, 2.0**64))
            found = self.builder.fadd(found, self.builder.sitofp(part, REAL))
        return found


def _module(program: Program) -> ir.Module:
    """Return the function that runs a program from one row to another, given the places of all columns."""
    module = ir.Module()
    count = len(program.inputs) + len(program.outputs) + 1
    kind = ir.FunctionType(ir.VoidType(), [*[POINTER] * count, WORD, WORD])
    score = ir.Function(module, kind, "score")
    *columns, first, last = score.args
    for column in columns:
        column.add_attribute("noalias")
    entry, body, end = (score.append_basic_block(name) for name in ("entry", "body", "end"))
    builder = ir.IRBuilder(entry)
    builder.cbranch(builder.icmp_signed("<", first, last), body, end)
    builder = ir.IRBuilder(body)
    row = builder.phi(WORD)
    row.add_incoming(first, entry)
    _write(program, builder, columns, row)
    following = builder.add(row, ir.Constant(WORD, 1))
    row.add_incoming(following, body)
    builder.cbranch(builder.icmp_signed("<", following, last), body, end)
    ir.IRBuilder(end).ret_void()
    return module


def _write(program: Program, builder: Any, columns: list[Value], row: Value) -> None:
    """Write the steps of a program for one row."""
    math = _arithmetic(program, builder)
    doubtful, found, words = ir.Constant(BIT, 0), {}, {}
    for column, (name, number) in zip(columns, program.inputs.items(), strict=False):
        words[name] = builder.load(builder.gep(column, [row], source_etype=WORD), typ=WORD)
        low, high = program.bounds[number]
        above = builder.sub(words[name], ir.Constant(WORD, low))
        outside = builder.icmp_unsigned(">", above, ir.Constant(WORD, high - low))
        doubtful = builder.or_(doubtful, outside)
    for number, step in program.steps.items():
        if step.code is Code.INPUT:
            found[number] = math.number(words[str(step.data)])
        elif step.code is Code.CONSTANT:
            found[number] = ir.Constant(math.kind, step.data)
        elif step.code is Code.DIVIDE:
            part, whole = (found[arg] for arg in step.args)
            found[number] = math.divide(part, whole, max(map(abs, program.bounds[number])))
        else:
            found[number] = _STEPS[step.code](math, *(found[arg] for arg in step.args))
    for number, column in zip(program.outputs, columns[len(words) :], strict=False):
        count = _words(program, [number])
        place = builder.mul(row, ir.Constant(WORD, count))
        place = builder.gep(column, [place], source_etype=WORD)
        builder.store(math.word(found[number], count), place, align=8)
    for number in program.required:
        failed = math.compare("==", found[number], ir.Constant(math.kind, 0))
        doubtful = builder.or_(doubtful, failed)
    place = builder.gep(columns[-1], [row], source_etype=BYTE)
    builder.store(builder.zext(doubtful, BYTE), place)


def _arithmetic(program: Program, builder: Any) -> _Floats:
    """Return the quickest arithmetic that is proved to hold every step."""
    sizes = {number: max(map(abs, program.bounds[number])) for number in program.steps}
    divided = [(n, *step.args) for n, step in program.steps.items() if step.code is Code.DIVIDE]
    if max(sizes.values(), default=0) < FLOAT and all(
        sizes[part] + sizes[whole] < FLOAT for _, part, whole in divided
    ):
        return _Floats(builder)
    if any(sizes[number] >= QUOTIENT for number, *_ in divided):
        raise BeyondError
    words = _words(program, program.steps)
    if words**2 * len(program.steps) > MAX_WORK:
        raise BeyondError
    return _Integers(builder, words)


def _chosen(test: str) -> Callable[[_Floats, Value, Value], Value]:
    return lambda math, a, b: math.builder.select(math.compare(test, a, b), a, b)


def _selected(math: _Floats, condition: Value, then: Value, otherwise: Value) -> Value:
    holds = math.compare("!=", condition, ir.Constant(math.kind, 0))
    return math.builder.select(holds, then, otherwise)


_STEPS: Mapping[Code, Callable[..., Value]] = {
    Code.ADD: lambda math, a, b: math.add(a, b),
    Code.SUBTRACT: lambda math, a, b: math.subtract(a, b),
    Code.MULTIPLY: lambda math, a, b: math.multiply(a, b),
    Code.MINIMUM: _chosen("<"),
    Code.MAXIMUM: _chosen(">"),
    Code.AT_LEAST: lambda math, a, b: math.truth(math.compare(">=", a, b)),
    Code.SELECT: _selected,
}
