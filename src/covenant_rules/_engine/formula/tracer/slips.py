"""Warnings for likely mistakes in a rule, such as a figure that changes nothing or a band that never counts.

The function and its formula share such a *slip*, so comparing the two would not show it.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import suppress
from fractions import Fraction
from itertools import permutations

from covenant_rules._common.diagnostics import CovenantError, Diagnostic, Span, diagnostic
from covenant_rules._common.language import exact_text
from covenant_rules._engine.formula.quantity import Quantity, Unit
from covenant_rules._engine.formula.ranges import range_of
from covenant_rules._engine.formula.table import Table, coverage
from covenant_rules._engine.formula.tracer.floats import MAX_BINARY_DENOMINATOR, SHORT_DIGITS
from covenant_rules._engine.formula.tracer.paths import NoneTest
from covenant_rules._engine.formula.tracer.stand_ins import is_declared_whole
from covenant_rules._engine.formula.tree import (
    Apply,
    Constant,
    Node,
    Op,
    Symbol,
    arrange,
    rewrite,
    symbols,
)

IDLE_FIGURE = "W345"
HIDDEN_BAND = "W347"
REVERSED_CLAMP = "W348"
INEXACT_CONSTANT = "W349"
NEVER_NONE = "W350"
IDLE_CHOICE = "W351"
FRACTION_OF_A_DAY = "E302"


def slips_in(formulas: Sequence[Node], consulted: Sequence[str], place: Span) -> list[Diagnostic]:
    """Return a warning for each slip in the *formulas* of the rule at *place*, which *consulted* these figures."""
    nodes = arrange(formulas)
    return [
        *_idle_figures(formulas, consulted, place),
        *_hidden_bands(nodes),
        *_reversed_clamps(nodes),
        *_inexact_constants(nodes, place),
    ]


def fractions_of_days(formulas: Sequence[Node], dates: Collection[str]) -> Iterator[Diagnostic]:
    """Yield an error where one of the *dates* is moved by a divided duration, as in `start + (end - start) / 2`.

    This slip is the formula's alone: it keeps the half day that Python's `date` drops.
    """
    operations = [node for node in arrange(formulas) if isinstance(node, Apply)]
    for node in operations:
        if node.op not in (Op.ADD, Op.SUBTRACT):
            continue
        for day, duration in permutations(node.args, 2):
            if isinstance(day, Symbol) and day.name in dates and _is_divided_duration(duration):
                uses = [use for use in operations if node in use.args]
                if uses and all(_ignores_fraction(use, node) for use in uses):
                    continue
                yield diagnostic(FRACTION_OF_A_DAY, node.place, moved=day.name)


def _ignores_fraction(use: Apply, moved: Apply) -> bool:
    """Say whether the *use* of a *moved* date is a test such as `sent <= middle`, which half a day cannot change."""
    if use.op not in (Op.AT_LEAST, Op.MORE):
        return False
    # `a > b` is the denial of `b >= a`, so both ask whether the earlier day is at most the later one.
    later, earlier = use.args if use.op is Op.AT_LEAST else use.args[::-1]
    if moved.op is Op.ADD:
        return later == moved and is_declared_whole(earlier)
    return earlier == moved and is_declared_whole(later)


def _is_divided_duration(node: Node) -> bool:
    if not isinstance(node, Apply) or node.op not in (Op.MULTIPLY, Op.DIVIDE, Op.RATIO):
        return False
    is_of_dates = any(symbol.quantity.unit is Unit.DATE for symbol in symbols(node))
    return is_of_dates and not is_declared_whole(node)


def vain_none_tests(
    tests: Sequence[NoneTest], rule: str, evidence: Sequence[str]
) -> Iterator[Diagnostic]:
    """Yield a warning for each branch that waits for a parameter of the function *rule* to be None."""
    # A test without a parameter has met None itself, so the branch at its place is taken.
    taken = {test.place for test in tests if test.parameter is None}
    for test in tests:
        # A setting that fills a helper's optional argument is no slip.
        if test.place not in taken and (test.parameter in evidence or test.function == rule):
            yield diagnostic(NEVER_NONE, test.place, name=test.parameter)


def is_idle_choice(formulas: Mapping[tuple[str, ...], Node], position: int) -> bool:
    """Say whether the choice at *position* has several words, and none of them changes the formula.

    A choice is a setting that takes one of a few words. Formulas are grouped by the words of all other choices; this
    one has no effect if each group holds only one formula.

    *formulas* are keyed by one word for each choice of the rule, such as `("higher", "whole")`.
    """
    by_other_words: dict[tuple[str, ...], set[Node]] = {}
    for words, formula in formulas.items():
        others = words[:position] + words[position + 1 :]
        by_other_words.setdefault(others, set()).add(formula)
    has_several_words = len(by_other_words) < len(formulas)
    return has_several_words and all(len(variants) == 1 for variants in by_other_words.values())


def _idle_figures(
    formulas: Sequence[Node], consulted: Sequence[str], place: Span
) -> Iterator[Diagnostic]:
    """Yield a warning for each figure that the function reads, but that cannot change its result."""
    deciding = symbols(*(rewrite(formula, _constant_if_fixed) for formula in formulas))
    names = {symbol.name for symbol in deciding}
    for name in consulted:
        if name not in names:
            yield diagnostic(IDLE_FIGURE, place, name=name)


def _constant_if_fixed(node: Node) -> Node:
    """Return an operation directly on figures and numbers as a constant, if it has only one value; else *node*.

    So a per cent drops out of `share > 100`, and shows as idle if the formula has it nowhere else.
    """
    if not isinstance(node, Apply) or node.op is Op.TABLE:
        return node
    if any(isinstance(arg, Apply) for arg in node.args):
        return node
    with suppress(CovenantError, ZeroDivisionError):  # the proofs report a zero divisor
        limits = range_of(node)
        if limits.low is not None and limits.low == limits.high:
            return Constant(limits.low)
    return node


def _own_tables(nodes: Sequence[Node]) -> Iterator[tuple[Table, Span | None]]:
    for node in nodes:
        if isinstance(node, Apply) and isinstance(node.data, Table):
            yield node.data, node.place


def _hidden_bands(nodes: Sequence[Node]) -> Iterator[Diagnostic]:
    """Yield a warning for each band of a one-column table whose values earlier bands already hold."""
    any_number = Quantity(Unit.ANY, decimals=None)
    for table, place in _own_tables(nodes):
        if len(table.columns) != 1:
            continue
        for position in coverage(table, {table.columns[0]: any_number}, in_order=True).idle:
            band = table.rows[position].bands[0].written(exact_text)
            yield diagnostic(HIDDEN_BAND, place, band=band)


def _reversed_clamps(nodes: Sequence[Node]) -> Iterator[Diagnostic]:
    """Yield a warning for each `min(max(x, low), high)` with its limits swapped, which always gives `high`."""
    for node in nodes:
        match node:
            case Apply(
                op=Op.MINIMUM,
                args=(Apply(op=Op.MAXIMUM, args=(_, Constant(value=low))), Constant(value=high)),
            ) if low > high:
                yield diagnostic(REVERSED_CLAMP, node.place, low=low, high=high)


def _inexact_constants(nodes: Sequence[Node], place: Span) -> Iterator[Diagnostic]:
    """Yield a warning for each number that is still a float's binary value, as from `Fraction(math.pi)`."""
    numbers = {node.value for node in nodes if isinstance(node, Constant)}
    for table, _ in _own_tables(nodes):
        numbers.update(row.points for row in table.rows)
        numbers.add(table.otherwise or Fraction(0))
    for number in sorted(numbers):
        is_over_power_of_two = number.denominator.bit_count() == 1
        if number.denominator >= MAX_BINARY_DENOMINATOR and is_over_power_of_two:
            decimal = f"{float(number):.{SHORT_DIGITS}g}"
            yield diagnostic(INEXACT_CONSTANT, place, used=repr(float(number)), word=decimal)
