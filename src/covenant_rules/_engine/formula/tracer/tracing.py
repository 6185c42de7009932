"""Traces a rule's function by calling it on symbols, and checks that the resulting formula equals it.

The `Trace` collects one *path* for each way through the function's branches, with the `facts` that hold on it.
It also collects three kinds of problem. A *fault* refuses the rule. A *hazard* is something that a symbol may answer
otherwise than a number would, such as `isinstance`. A *suspicion* is mostly harmless, such as a figure in a log.
The `Survey` holds what the bytecode shows. A *literal* trace runs the function itself, and not its exact copy.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Sequence
from enum import Enum
from fractions import Fraction
from numbers import Number
from types import CodeType

from attrs import evolve

from covenant_rules._common.diagnostics import (
    CovenantError,
    Diagnostic,
    FormulaError,
    RuleError,
    Span,
    diagnostic,
)
from covenant_rules._common.language import Text, exact_text
from covenant_rules._engine.formula.facts import is_whole
from covenant_rules._engine.formula.interval import Interval
from covenant_rules._engine.formula.places import instruction_place, is_authors
from covenant_rules._engine.formula.quantity import Quantity, Unit
from covenant_rules._engine.formula.ranges import range_of
from covenant_rules._engine.formula.table import Table, coverage
from covenant_rules._engine.formula.tracer.agreement import Disagreement, Trial
from covenant_rules._engine.formula.tracer.bytecode import CHANCE, CHANGING_STATE, Survey
from covenant_rules._engine.formula.tracer.expression import (
    POINTS_SETTING,
    SAMPLE_STANDARDS,
    Expression,
    FigureText,
    GuardlessDivisionError,
    node_of,
)
from covenant_rules._engine.formula.tracer.joining import join
from covenant_rules._engine.formula.tracer.levels import Level, no_such_level, number_of_level
from covenant_rules._engine.formula.tracer.paths import Path, Trace
from covenant_rules._engine.formula.tree import ZERO, Apply, Constant, Node, Op, Symbol, arrange

IN_NO_BAND = "E330"
RAISES = "P124"
RETURNS_NO_NUMBER = "P125"
DISAGREES = "P170"
RETURNS_A_WORD = "P177"
GIVEN_TO_NUMPY = "P179"
# What NumPy provokes by looking for an array in a symbol, and by the values that it returns.
CAUSED_BY_NUMPY = ("P122", "P123", RAISES, RETURNS_NO_NUMBER)
LONGEST_ERROR = 200
CALLS_FOR_CHANCE = 200  # of a rule that names chance, to see whether it matters
LEAST_TRACES_FOR_CHANCE = 8


def trace(call: Callable[[], object], traced: Trace, survey: Survey, levels: Sequence[str]) -> None:
    """Follow all paths of *call*, which runs a function on symbols; its result may be one of *levels*.

    Raises:
        CovenantError: on some path the function fails, or does what no formula can say.
    """
    place = traced.place

    def result() -> Node:
        try:
            value = call()
        except GuardlessDivisionError as error:  # it divided by zero, and did not catch that
            raise error.refusal from None
        except CovenantError:
            raise
        except Exception as error:
            shown = f"{type(error).__name__}: {error}"[:LONGEST_ERROR]
            problem = diagnostic(RAISES, _place_of(error) or place, error=shown)
            raise FormulaError(problem) from error
        # A rule that alters a list or a dict outside itself may answer differently next time.
        changed = survey.changed()
        if changed is not None:
            traced.hazards.append(diagnostic(CHANGING_STATE, place, used=type(changed).__name__))
        return _node_of_result(value, traced, levels)

    try:
        traced.explore(result)
    except FormulaError as error:
        # Name the real cause, instead of the error that NumPy ran into.
        if _is_caused_by_numpy(error.diagnostics[0], traced):
            raise FormulaError(diagnostic(GIVEN_TO_NUMPY, traced.numpy_place)) from error
        raise
    # Add what only the bytecode shows, such as the use of chance or of a clock.
    traced.hazards += survey.hazards
    traced.warnings += survey.clocks


def _is_caused_by_numpy(problem: Diagnostic, traced: Trace) -> bool:
    """Say whether the call failed on the line that gave NumPy a figure, or by what it then returned."""
    if traced.numpy_place is None or problem.code not in CAUSED_BY_NUMPY:
        return False
    # A problem with the returned value is placed at the rule's definition, or nowhere.
    if problem.span is None or problem.span == traced.place:
        return True
    return problem.span.line == traced.numpy_place.line


def _node_of_result(value: object, traced: Trace, levels: Sequence[str]) -> Node:
    """Return the node of what a rule has returned: a number, a yes/no, or one of *levels*.

    Any other word is noted as a fault, and the trace goes on. Anything else raises FormulaError.
    """
    if isinstance(value, Expression):
        is_level_of_other_scale = levels and value.names and value.names != tuple(levels)
        if is_level_of_other_scale:
            # Its number would mean another level here. This raises, and the rule is traced again with its name.
            value.retrace_if_level()
        return _node_of_returned_number(value, traced)
    # `str(figure)` gives a placeholder, which is a `str` but no word.
    is_word = isinstance(value, str | Enum) and not isinstance(value, FigureText)
    level = number_of_level(value, levels) if is_word else None
    # A level's name counts as its rank; a literal trace knows no level by name.
    if level is not None and not traced.is_literal:
        return Constant(Fraction(level))
    if isinstance(value, Level | Number):
        return _node_of_returned_number(value, traced)
    if isinstance(value, Enum) and isinstance(value.value, bool):
        # A member such as `Answer.YES = True`.
        return Constant(Fraction(value.value))
    if not is_word:
        raise FormulaError(diagnostic(RETURNS_NO_NUMBER, traced.place, found=type(value).__name__))
    # It is a word that names no level. Zero stands in for it, so that other paths can show their faults too.
    if levels:
        traced.faults.append(no_such_level(value, levels, traced.place))
    else:
        traced.faults.append(diagnostic(RETURNS_A_WORD, traced.place, word=value))
    return ZERO


def _node_of_returned_number(value: object, traced: Trace) -> Node:
    """Return `node_of(value)`. The function has returned, so any problem is placed at its definition."""

    def at_definition(problems: Sequence[Diagnostic]) -> list[Diagnostic]:
        return [evolve(problem, span=traced.place) for problem in problems]

    first_new = len(traced.faults)
    try:
        return node_of(value)
    except FormulaError as error:
        raise FormulaError(at_definition(error.diagnostics)) from error
    finally:
        traced.faults[first_new:] = at_definition(traced.faults[first_new:])


def _place_of(error: Exception) -> Span | None:
    """Return the innermost place in an author's code through which *error* passed."""
    place = None
    entry = error.__traceback__
    while entry is not None:
        if is_authors(entry.tb_frame):
            place = instruction_place(entry.tb_frame.f_code, entry.tb_lasti)
        entry = entry.tb_next
    return place


def note_identity_tests(
    traced: Trace, survey: Survey, rewritten: Collection[CodeType], levels: Sequence[str]
) -> None:
    """Note each `is` that Python answers without asking a symbol; *rewritten* code calls a helper instead.

    Raises:
        FormulaError: it tests for one of *levels*, as in `grade is Grade.GOOD`, which would never hold.
    """
    for test in survey.identity_tests:
        if test.code in rewritten:
            continue
        problem = test.hazard
        has_constant = test.constant is not None
        if not has_constant:  # as in `a is b`
            traced.suspicions.append(problem)
        elif isinstance(test.constant, Number):  # as in `passed is True`
            traced.hazards.append(problem)
        # A literal trace knows no level by name.
        elif number_of_level(test.constant, levels) is not None and not traced.is_literal:
            raise FormulaError(problem)


def check_agreement(traced: Trace, trial: Trial, trace_again: Callable[[], Trace]) -> None:
    """Refuse a formula that may differ from its function, which the *trial* compares with it on samples.

    A hazard refuses a rule with branches, since samples may miss the path on which it matters. Without branches it
    only calls for many more samples, as a suspicion always does. The hazard of *chance*, such as a call of `random`,
    is harmless if further traces give the same formula.

    Raises:
        FormulaError: at the first hazard, or with values on which the two differ.
    """
    if traced.has_decisions:
        for hazard in traced.hazards:
            if hazard.code != CHANCE:
                raise FormulaError(hazard)
        # Only uses of chance are left.
        if traced.hazards and not _is_repeatable(traced, trial.formula, trace_again):
            raise FormulaError(traced.hazards[0])
    # If the samples differ, the first hazard or suspicion is the likely cause, and is reported as such.
    reasons = [*traced.hazards, *traced.suspicions]
    disagreement = trial.disagreement(thorough=bool(reasons))
    if disagreement is not None:
        raise FormulaError(reasons[0] if reasons else _described(disagreement, traced.place))


def _is_repeatable(traced: Trace, formula: Node, trace_again: Callable[[], Trace]) -> bool:
    """Say whether a rule that uses chance gives the same *formula* in many further traces."""
    times = max(LEAST_TRACES_FOR_CHANCE, CALLS_FOR_CHANCE // len(traced.paths))
    try:
        return all(join(trace_again().paths) == formula for _ in range(times))
    except CovenantError:
        return False


def _described(disagreement: Disagreement, place: Span) -> Diagnostic:
    result = disagreement.by_function
    return diagnostic(
        DISAGREES,
        place,
        given=", ".join(f"{name}={exact_text(v)}" for name, v in disagreement.values.items()),
        function=exact_text(result) if isinstance(result, Fraction) else repr(result),
        formula=exact_text(disagreement.by_formula),
    )


def check_tables(formula: Node) -> None:
    """Refuse a table inside the rule that lacks a row for some value, even if a branch keeps that value away.

    Raises:
        RuleError: there is such a value; a formula computes both sides of every choice.
    """
    for node in arrange([formula]):
        if not isinstance(node, Apply) or not isinstance(node.data, Table):
            continue
        quantities = list(map(_values_of, node.args))
        # A table with `otherwise` has no gaps, and one with the wrong number of values cannot be checked.
        if node.data.otherwise is None and len(quantities) == len(node.data.columns):
            columns = dict(zip(node.data.columns, quantities, strict=True))
            for values in coverage(node.data, columns).uncovered:
                shown = Text.joined(", ", map(Quantity.text, quantities, values))
                raise RuleError(diagnostic(IN_NO_BAND, node.place, value=shown))


def _values_of(node: Node) -> Quantity:
    if isinstance(node, Symbol):
        return node.quantity
    limits = range_of(node)
    return Quantity(Unit.ANY, limits.low, limits.high, 0 if is_whole(node) else None)


def with_proved_limits(formula: Node, traced: Trace, *, standard: Node | None) -> Node:
    """Return *formula* inside `max(…, 0)` and `min(…, standard)`, each only where it is proved and needed.

    It is proved if the facts of every path imply it, and needed if interval arithmetic cannot see it. No value changes.
    The limit is written out so that each line, each range and each record can rely on it.
    """
    if not traced.has_decisions and awaits_table(formula):
        return formula  # such a rule is proved on each line, with its table
    # The standard points are not known yet, so the range is taken for a small and a large sample of them.
    ranges = {
        points: range_of(formula, {POINTS_SETTING: Interval.point(points)})
        for points in SAMPLE_STANDARDS
    }
    # The floor of 0: add it if the ranges do not show it, but every path proves it.
    shows_low = all(limits.low is not None and limits.low >= 0 for limits in ranges.values())
    if not shows_low and all(_is_never_negative(path) for path in traced.paths):
        formula = Apply(Op.MAXIMUM, (formula, ZERO))
    # Likewise the cap, if the rule has standard points.
    shows_high = all(
        limits.high is not None and limits.high <= points for points, limits in ranges.items()
    )
    if standard is None or shows_high:
        return formula
    if all(path.facts.proves_at_least(standard, path.result) for path in traced.paths):
        return Apply(Op.MINIMUM, (formula, standard))
    return formula


def with_proved_range(formula: Node, traced: Trace, limits: Interval) -> Node:
    """Return the *formula* of a computed figure inside a maximum and a minimum for its *limits*.

    Each is added only if every path proves it and the formula's range does not show it, so no value changes.
    """
    shown = range_of(formula)
    if limits.low is not None and not shown.within(Interval(limits.low, None)):
        low = Constant(limits.low)
        if all(path.facts.proves_at_least(path.result, low) for path in traced.paths):
            formula = Apply(Op.MAXIMUM, (formula, low))
    if limits.high is not None and not shown.within(Interval(None, limits.high)):
        high = Constant(limits.high)
        if all(path.facts.proves_at_least(high, path.result) for path in traced.paths):
            formula = Apply(Op.MINIMUM, (formula, high))
    return formula


def _is_never_negative(path: Path) -> bool:
    low = path.facts.range_of(path.result).low
    return (low is not None and low >= 0) or path.facts.proves_at_least(path.result, ZERO)


def awaits_table(formula: Node) -> bool:
    """Say whether *formula* uses a table that a covenant has yet to give; its node then holds the setting's name."""
    tables = (n for n in arrange([formula]) if isinstance(n, Apply) and n.op is Op.TABLE)
    return any(isinstance(table.data, str) for table in tables)
