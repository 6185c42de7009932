"""From the calls of a function on symbols to one formula that equals it, or to the reason why there is none."""

from __future__ import annotations

from collections.abc import Callable
from fractions import Fraction

from covenant_rules.formula.agreement import Disagreement, Trial
from covenant_rules.formula.bytecode import CHANGING_STATE, Survey
from covenant_rules.formula.expression import (
    POINTS_SETTING,
    SAMPLE_STANDARDS,
    GuardlessDivisionError,
    node_of,
)
from covenant_rules.formula.facts import is_whole
from covenant_rules.formula.interval import Interval
from covenant_rules.formula.paths import Path, Trace
from covenant_rules.formula.places import instruction_place, is_authors
from covenant_rules.formula.quantity import Quantity, Unit
from covenant_rules.formula.ranges import range_of
from covenant_rules.formula.table import Table, coverage
from covenant_rules.formula.tree import ZERO, Apply, Node, Op, Symbol, arrange
from covenant_rules.text.diagnostics import (
    CovenantError,
    Diagnostic,
    FormulaError,
    RuleError,
    Span,
    diagnostic,
)
from covenant_rules.text.language import Text, exact_text

IN_NO_BAND = "E330"
RAISES = "P124"
RETURNS_NO_NUMBER = "P125"
DIVIDES_INTEGERS = "P167"
DISAGREES = "P170"
LONGEST_ERROR = 200


def trace(call: Callable[[], object], survey: Survey, place: Span) -> Trace:
    """Return all paths of *call*, which runs the function defined at *place* on symbols.

    Raises:
        CovenantError: on some path the function fails, or does what no formula can say.
    """

    def result() -> Node:
        try:
            value = call()
        except GuardlessDivisionError as error:
            raise error.refusal from None
        except CovenantError:
            raise
        except Exception as error:
            shown = f"{type(error).__name__}: {error}"[:LONGEST_ERROR]
            problem = diagnostic(RAISES, _place_of(error) or place, error=shown)
            raise FormulaError(problem) from error
        changed = survey.changed()
        if changed is not None:
            traced.doubts.append(diagnostic(CHANGING_STATE, place, used=type(changed).__name__))
        try:
            return node_of(value)
        except FormulaError as error:
            if isinstance(value, float) and traced.has_decisions:
                raise FormulaError(diagnostic(DIVIDES_INTEGERS, place)) from error
            problem = diagnostic(RETURNS_NO_NUMBER, place, found=type(value).__name__)
            raise FormulaError(problem) from error

    traced = Trace(place)
    traced.explore(result)
    traced.doubts += survey.doubts
    return traced


def _place_of(error: Exception) -> Span | None:
    """Return the innermost place in an author's code through which *error* passed."""
    place = None
    entry = error.__traceback__
    while entry is not None:
        if is_authors(entry.tb_frame):
            place = instruction_place(entry.tb_frame.f_code, entry.tb_lasti)
        entry = entry.tb_next
    return place


def check_agreement(traced: Trace, trial: Trial) -> None:
    """Refuse a formula that may differ from its function.

    A doubt refuses a rule with branches. One without may have been written for an earlier release, and must keep
    loading if it is right, so there a doubt only calls for many more samples.

    Raises:
        FormulaError: at the first doubt, or with values on which the two differ.
    """
    doubts = traced.doubts
    for doubt in doubts:
        if traced.has_decisions:
            raise FormulaError(doubt)
    disagreement = trial.disagreement(thorough=bool(doubts))
    if disagreement is not None:
        raise FormulaError(doubts[0] if doubts else _described(disagreement, traced.place))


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
    """Refuse a table of the rule's own that only a branch keeps from values without a row.

    Raises:
        RuleError: there is such a value; folds compute both sides of every choice.
    """
    for node in arrange([formula]):
        if not isinstance(node, Apply) or not isinstance(node.data, Table):
            continue
        quantities = list(map(_values_of, node.args))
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
    """Return *formula* held from 0 to *standard*, on each side that its paths prove and its range does not show.

    No value changes. The limit is written out so that each line, each fold and each record can rely on it.
    """
    if not traced.has_decisions and _asks_a_setting(formula):
        return formula  # such a rule is proved on each line, with its table
    ranges = {
        points: range_of(formula, {POINTS_SETTING: Interval.point(points)})
        for points in SAMPLE_STANDARDS
    }
    shows_low = all(limits.low is not None and limits.low >= 0 for limits in ranges.values())
    if not shows_low and all(_is_never_negative(path) for path in traced.paths):
        formula = Apply(Op.MAXIMUM, (formula, ZERO))
    shows_high = all(
        limits.high is not None and limits.high <= points for points, limits in ranges.items()
    )
    if standard is None or shows_high:
        return formula
    if all(path.facts.proves_at_least(standard, path.result) for path in traced.paths):
        return Apply(Op.MINIMUM, (formula, standard))
    return formula


def _is_never_negative(path: Path) -> bool:
    low = path.facts.range_of(path.result).low
    return (low is not None and low >= 0) or path.facts.proves_at_least(path.result, ZERO)


def _asks_a_setting(formula: Node) -> bool:
    tables = (n for n in arrange([formula]) if isinstance(n, Apply) and n.op is Op.TABLE)
    return any(isinstance(table.data, str) for table in tables)
