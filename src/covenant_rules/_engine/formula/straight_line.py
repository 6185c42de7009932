"""Compiles formulas into one Python function without loops, which is several times quicker than walking them.

The functions here yield its lines of source. That holds only numbers and names made of them: no text of a covenant
enters it. Input 3 comes as a *cell* `c3`, a program's raw value, or as a *pair* `n3, d3`, its numerator (top) and
denominator (bottom). The operations are `v…`, and the results `r…`. The function returns None for an invalid input.

An input is first brought to its *shape*. If the `grain` of its quantity is a step such as 0.1, the top
is scaled to the grain's denominator. Otherwise it keeps its own bottom.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from fractions import Fraction
from math import ceil, floor, gcd
from typing import Any, Protocol

from covenant_rules._engine.formula.computed_numbers import RELIABLE_FLOAT_DIGITS
from covenant_rules._engine.formula.lowering import DENOMINATOR_SUFFIX, Shape, lower_to_program
from covenant_rules._engine.formula.program import Code, Operation, Program, UnsupportedFormulaError
from covenant_rules._engine.formula.quantity import SWITCH, UNITS_IN_WORDS, Quantity, Unit
from covenant_rules._engine.formula.rationals import Pair
from covenant_rules._engine.formula.tree import Node, Symbol

# From a value as a program has it to its exact number; None where it is invalid or doubtful.
Reader = Callable[[object], Pair | None]

MAX_DECIMALS = 6  # a float with more is read from its digits
LARGEST = 2**256  # of a numerator or denominator whose quantity sets no limit
MAX_EXPRESSION = 200  # characters; Python refuses deep nesting
_EXPRESSIONS = {
    Code.ADD: "({} + {})",
    Code.SUBTRACT: "({} - {})",
    Code.MULTIPLY: "({} * {})",
    Code.DIVIDE: "({} // {})",
    Code.MINIMUM: "({0} if {0} < {1} else {1})",
    Code.MAXIMUM: "({0} if {0} > {1} else {1})",
    Code.AT_LEAST: "({} >= {})",
    Code.SELECT: "({1} if {0} else {2})",
}
# The same of two conditions, of which Python then may skip the second.
_OF_CONDITIONS = {
    Code.MULTIPLY: "({} and {})",
    Code.MINIMUM: "({} and {})",
    Code.MAXIMUM: "({} or {})",
}


class Function(Protocol):
    """Compiled formulas."""

    def __call__(self, pairs: Iterable[Pair], cells: Iterable[object] = (), /) -> list[Pair] | None:
        """Return their numbers, or None where an input is no value of its quantity."""


def compile_formulas(
    roots: Sequence[Node],
    inputs: Sequence[Symbol],
    constants: Mapping[str, Fraction],
    readers: Sequence[Reader] = (),
) -> Function:
    """Return the function of *roots*, each of whose symbols is among *inputs* or *constants*.

    Each of the *readers* turns a raw value into a pair. The first inputs, one for each reader, are the function's
    `cells`, and the others its `pairs`.

    Raises:
        UnsupportedFormulaError: operations over whole numbers cannot compute them.

    >>> from covenant_rules._engine.formula import tree
    >>> rate = Symbol("rate", Quantity("percent", low=0, high=100, decimals=1))
    >>> function = compile_formulas([tree.ratio(rate, tree.constant(90), tree.ZERO)], [rate], {})
    >>> function([(135, 2)]), function([(101, 1)])
    ([(3, 4)], None)
    """
    shapes: dict[str, Shape | Fraction] = dict(constants)
    for symbol in inputs:
        shapes[symbol.name] = _shape(symbol.quantity)
        if symbol.quantity.grain is None:
            # It has no fixed denominator, so the program gets its own, which is at least 1, as a second input.
            shapes[symbol.name + DENOMINATOR_SUFFIX] = Shape(numerator_bounds=(1, LARGEST))
    named = {str(number): root for number, root in enumerate(roots)}
    program = lower_to_program(named, shapes, with_estimates=False)
    if program.needs_fractions:  # as for a square root or a logarithm
        raise UnsupportedFormulaError
    source = _function_source(program, inputs, cell_count=len(readers))
    namespace: dict[str, Any] = {"floor": floor, "reduced": _reduced, "readers": readers}
    exec(source, namespace)  # noqa: S102
    function: Function = namespace["function"]
    return function


def _function_source(program: Program, inputs: Sequence[Symbol], cell_count: int) -> str:
    """Return the source that unpacks and checks the *inputs*, of which the first are cells, and runs *program*."""
    cells = "".join(f"c{number}, " for number in range(cell_count))
    pairs = "".join(f"(n{number}, d{number}), " for number in range(cell_count, len(inputs)))
    lines = [f"[{cells}] = cells", f"[{pairs}] = pairs"]
    # Check each input, and note which variables hold its numerator and its denominator.
    names = {}
    for number, symbol in enumerate(inputs):
        if number < cell_count:
            lines += _cell_lines(number, symbol.quantity)
        else:
            lines += _input_lines(f"n{number}", f"d{number}", symbol.quantity)
        names[symbol.name] = f"n{number}"
        names[symbol.name + DENOMINATOR_SUFFIX] = f"d{number}"
    lines += _operation_lines(program, names)
    return "\n ".join(["def function(pairs, cells=()):", *lines])


def _shape(quantity: Quantity) -> Shape:
    """Return the shape of a number: over a fixed denominator where it has a grain, else over its own."""
    low = quantity.low
    high = quantity.high
    if quantity.grain is None:
        is_never_negative = low is not None and low >= 0
        # Over an unknown denominator, the quantity's limits tell only the numerator's sign. So they are given apart.
        least = 0 if is_never_negative else -LARGEST
        return Shape(numerator_bounds=(least, LARGEST), limits=quantity.range)
    scale = quantity.grain.denominator
    least = -LARGEST if low is None else ceil(low * scale)
    most = LARGEST if high is None else floor(high * scale)
    # No allowed value lies between the quantity's limits.
    if least > most:
        raise UnsupportedFormulaError
    return Shape(numerator_bounds=(least, most), scale=scale)


def _cell_lines(number: int, quantity: Quantity) -> Iterator[str]:
    """Yield the lines that bring a cell to its shape: a plain number at once, any other by its reader.

    They form one `if … elif … else`. Its first branches are shortcuts for common values. The next calls the input's
    reader and checks its result, and the last gives up.
    """
    cell = f"c{number}"
    top = f"n{number}"
    bottom = f"d{number}"
    keyword = "elif"
    if quantity.unit is Unit.YES_NO and quantity.range == SWITCH.range and quantity.grain == 1:
        # A yes/no that allows both answers. The `+` makes an int of a bool.
        yield f"if type({cell}) in (bool, int) and 0 <= {cell} <= 1: {top} = +{cell}"
    elif quantity.unit in UNITS_IN_WORDS:
        keyword = "if"  # a date or a level has no quick case, so the reader's test comes first
    else:
        yield from _plain_number_lines(cell, top, bottom, quantity)
    yield f"{keyword} pair := readers[{number}]({cell}):"
    yield f" {top}, {bottom} = pair"
    yield from (f" {line}" for line in _input_lines(top, bottom, quantity))
    yield "else: return None"


def _plain_number_lines(cell: str, top: str, bottom: str, quantity: Quantity) -> Iterator[str]:
    """Yield an `if` that takes an int, and an `elif` that takes a float, where they are surely valid.

    The arguments are the names of variables in the generated code. These lines are shortcuts: a value that neither
    takes goes on to the slower reader. For 0 to 50 with one decimal, they store tenths:

        if type(c) is int and 0 <= c <= 50: n = c * 10
        elif type(c) is float and 0.0 <= c <= 50.0 and (n := floor(c * 10.0 + 0.5)) / 10 == c: pass
    """
    decimals = MAX_DECIMALS if quantity.decimals is None else min(quantity.decimals, MAX_DECIMALS)
    power = 10**decimals  # a float is read as a whole number over this
    # Up to this size, a number with so many decimals stays within a float's reliable digits.
    largest = 10**RELIABLE_FLOAT_DIGITS // power - 1
    least = -largest if quantity.low is None else max(-largest, ceil(quantity.low))
    most = largest if quantity.high is None else min(largest, floor(quantity.high))
    is_int = f"type({cell}) is int and {least} <= {cell} <= {most}"
    is_float = f"type({cell}) is float and {least}.0 <= {cell} <= {most}.0"
    if quantity.unit is Unit.PERCENT:
        # Somebody may have written 0.95 for 95 %, which the reader judges.
        is_float += f" and ({cell} >= 1.0 or {cell} <= 0.0)"
    # Writing a number out and parsing it takes ten times as long. Within the reliable digits, a float
    # that equals a whole number over a power of ten stands for just that decimal. The test stores that number in *top*.
    is_float += f" and ({top} := floor({cell} * {power}.0 + 0.5)) / {power} == {cell}"
    # The value must be a multiple of the step. A whole number is one of 3/2 just if it is one of 3, the numerator.
    if quantity.step is not None:
        is_int += f" and not {cell} % {quantity.step.numerator}"
        is_float += f" and not {top} % {(quantity.step * power).numerator}"

    # Store the number: in lowest terms, or as a numerator over the quantity's fixed denominator.
    if quantity.grain is None:
        yield f"if {is_int}: {top}, {bottom} = {cell}, 1"
        yield f"elif {is_float}: {top}, {bottom} = reduced({top}, {power})"
    else:
        scale = quantity.grain.denominator
        rescale = "pass" if scale == power else f"{top} = {top} * {scale} // {power}"
        yield f"if {is_int}: {top} = {cell} * {scale}"
        yield f"elif {is_float}: {rescale}"


def _input_lines(top: str, bottom: str, quantity: Quantity) -> Iterator[str]:
    """Yield the lines that bring a pair to its shape, and make the function give up if it is no value of *quantity*.

    *top* and *bottom* name the variables of its numerator and denominator. For 0 to 50 with one decimal, these lines
    turn 5/2 into 25 tenths, and refuse 1/3. Their numbers are really written in hexadecimal.

        n = n * 10 // d
        if not (0 <= n <= 500 and not 10 % d): return None
    """
    shape = _shape(quantity)
    least, most = map(hex, shape.numerator_bounds)  # Python reads no decimal of thousands of digits
    conditions = [f"{least} <= {top} <= {most}"]
    if quantity.grain is None:
        conditions.append(f"{bottom} <= {LARGEST:#x}")
        # Fractions are compared crosswise. A lower limit of 0 is already in the bounds of the top.
        low = quantity.low
        high = quantity.high
        if low is not None and low != 0:
            conditions.append(f"{top} * {low.denominator:#x} >= {bottom} * {low.numerator:#x}")
        if high is not None:
            conditions.append(f"{top} * {high.denominator:#x} <= {bottom} * {high.numerator:#x}")
    else:
        # The bottom must divide the scale. With a grain such as 3/10, the scaled top must be a multiple of 3 too.
        if shape.scale == 1:
            conditions.append(f"{bottom} == 1")
        else:
            yield f"{top} = {top} * {shape.scale:#x} // {bottom}"
            conditions.append(f"not {shape.scale:#x} % {bottom}")
        if quantity.grain.numerator != 1:
            conditions.append(f"not {top} % {quantity.grain.numerator:#x}")
    yield f"if not ({' and '.join(conditions)}): return None"


def _operation_lines(program: Program, inputs: Mapping[str, str]) -> Iterator[str]:
    """Yield the lines that compute the operations and return the results; *inputs* has the variable of each column.

    An operation that is used once is written inside its user, so that a branch not taken costs nothing.
    """
    patterns = {
        number: _pattern(operation, program) for number, operation in program.operations.items()
    }
    uses = _count_uses(program, patterns)
    texts = {}
    for number, operation in program.operations.items():
        low, high = program.bounds[number]
        if low == high:  # a constant
            texts[number] = hex(low)
        elif operation.code is Code.INPUT:
            texts[number] = inputs[str(operation.data)]
        else:
            texts[number] = patterns[number].format(*[texts[arg] for arg in operation.args])
            # It gets a variable if it would be computed twice, or nest too deeply for Python.
            if uses[number] > 1 or len(texts[number]) > MAX_EXPRESSION:
                yield f"v{number} = {texts[number]}"
                texts[number] = f"v{number}"
    yield from _result_lines(program, texts)


def _count_uses(program: Program, patterns: Mapping[int, str]) -> Counter[int]:
    """Return how often the text of each operation would be written, so that a repeated one can get a variable.

    *patterns* has the format string of each operation. That of a minimum, `({0} if {0} < {1} else {1})`, has more
    fields than arguments, and its arguments count twice.
    """
    uses = Counter(number for pair in program.results.values() for number in pair)
    uses.update(program.required)
    for number, operation in program.operations.items():
        uses.update(operation.args)
        repeats_arguments = patterns[number].count("{") > len(operation.args)
        if repeats_arguments:
            uses.update(operation.args)
    return uses


def _result_lines(program: Program, texts: Mapping[int, str]) -> Iterator[str]:
    """Yield the lines that check the required conditions, and return each result as a pair in lowest terms."""
    for number in program.required:
        yield f"if not {texts[number]}: return None"
    for top, bottom in dict.fromkeys(program.results.values()):
        if program.bounds[bottom] == (1, 1):
            yield f"r{top}_{bottom} = +{texts[top]}, 1"  # the sign makes a number of a condition
        else:
            yield f"r{top}_{bottom} = reduced({texts[top]}, {texts[bottom]})"
    results = [f"r{top}_{bottom}" for top, bottom in program.results.values()]
    yield f"return [{', '.join(results)}]"


def _pattern(operation: Operation, program: Program) -> str:
    """Return the pattern of an operation, with a field for each use of an argument."""
    if operation.code in _OF_CONDITIONS and all(
        program.bounds[arg] == (0, 1) for arg in operation.args
    ):
        return _OF_CONDITIONS[operation.code]
    return _EXPRESSIONS.get(operation.code, "")


def _reduced(top: int, bottom: int) -> Pair:
    common = gcd(top, bottom)
    return top // common, bottom // common
