"""What the lines of a criterion measure for one unit, such as "96.3 % against a target of 90 %".

A *share* is a part in per cent of a whole. `Op.RATIO` takes the part, the whole, and what a *share of nothing*
counts as, where the whole is 0. A symbol's *role* is None for the unit's own figure, and `BLOC` for one of the bloc.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from enum import Enum, auto
from fractions import Fraction

from attrs import evolve, frozen

from covenant_rules._common.memo import once_per_value
from covenant_rules._engine.compiled.computed_figures import computed_figure_lines
from covenant_rules._engine.compiled.covenant import Covenant, Criterion, Effect, Line
from covenant_rules._engine.compiled.setting_units import AMOUNT_UNITS
from covenant_rules._engine.compiled.switches import Role, formula_in_period, split_variable_name
from covenant_rules._engine.formula.tree import (
    Apply,
    Calculation,
    Constant,
    Node,
    Op,
    Symbol,
    symbols,
)
from covenant_rules._engine.scoring.evidence import UnitEvidence
from covenant_rules._explain.rules.indicators import Basis, Indicator
from covenant_rules._explain.rules.line_clauses import line_clause_of


class GoalVerdict(Enum):
    """How a result stands against its goal."""

    MISSED = auto()
    JUST_MET = auto()
    EXCEEDED = auto()


MET_VERDICTS = (GoalVerdict.JUST_MET, GoalVerdict.EXCEEDED)


@frozen
class Outcome:
    """An indicator of *line* for one unit; a value is None while it is not known.

    *figures* are what the result is made of, and *limits* the numbers that its rule compares figures with.
    Unless it *has_cases*, the result is only what a share of nothing counts as, and exceeds no goal.
    """

    line: Line
    indicator: Indicator
    result: Fraction | None
    reference: Fraction | None
    figures: Mapping[Symbol, Fraction | None]
    limits: tuple[Fraction, ...]
    has_cases: bool = True

    @property
    def has_goal(self) -> bool:
        """Whether there is something to meet."""
        return self.indicator.basis not in (None, Basis.BEFORE) and self.indicator.direction != 0

    @property
    def verdict(self) -> GoalVerdict | None:
        """How the result stands against the goal; None without a goal, or while either is unknown."""
        if not self.has_goal or self.result is None or self.reference is None:
            return None
        margin = (self.result - self.reference) * self.indicator.direction
        if margin == 0:  # a strict goal, such as "more than 90 %", is missed by exactly 90 %
            return GoalVerdict.MISSED if self.indicator.strict else GoalVerdict.JUST_MET
        if margin < 0:
            return GoalVerdict.MISSED
        # 0/0 may count as 100 %, but a unit that had nothing to do has exceeded nothing.
        return GoalVerdict.EXCEEDED if self.has_cases else GoalVerdict.JUST_MET

    @property
    def is_yearly_amount(self) -> bool:
        """Whether an amount is held against all of the year's. An amount grows with the months, as a rate does not."""
        _, due_share = self.indicator.reference_and_due_share
        return self.indicator.quantity.unit in AMOUNT_UNITS and due_share == 1

    @property
    def is_yearly_ceiling(self) -> bool:
        """Whether an amount, such as that of accidents, is limited over the whole year."""
        return self.indicator.less_is_better and self.is_yearly_amount


def outcomes_of(criterion: Criterion, evidence: UnitEvidence, period: str | None) -> list[Outcome]:
    """Return the outcomes of the lines in force, each once: an award and its bonus mostly share one."""
    return _outcomes(criterion.lines, evidence, period)


def outcomes_behind(
    lines: Iterable[Line], evidence: UnitEvidence, period: str | None
) -> list[Outcome]:
    """Return the outcomes of the rules that compute the figures of *lines*."""
    covenant = evidence.covenant
    if not covenant.computed:
        return []
    return _outcomes(computed_figure_lines(lines, covenant), evidence, period)


def _outcomes(lines: Iterable[Line], evidence: UnitEvidence, period: str | None) -> list[Outcome]:
    """Return what *lines* measure for a unit, with nothing told twice.

    A scoring line and its bonus often hold the same result against the same target, and then share one outcome.
    """
    outcomes: dict[object, Outcome] = {}
    # Scoring lines come first, since theirs is the target that a shared outcome keeps.
    for line in sorted(lines, key=lambda line: line.effect is not Effect.AWARD):
        if not evidence.participation.in_force(line.valid, period):
            continue
        rule = line_clause_of(evidence.covenant, line)
        for indicator in _printable_indicators(rule.indicators, evidence, period):
            reference = value_at(indicator.reference, evidence, period)
            # What is measured, what kind of thing it is compared with, and that thing's value.
            key = (indicator.share or _result_key(indicator.result), indicator.basis, reference)
            if key in outcomes:
                outcomes[key] = _shared_outcome(outcomes[key], line, indicator, rule.limits)
            else:
                outcomes[key] = _outcome(line, indicator, reference, rule.limits, evidence, period)
    # A figure is printed once, so it must be rounded without crossing the limits of any line.
    limits = tuple(limit for outcome in outcomes.values() for limit in outcome.limits)
    # A result that is compared with something is not also listed alone.
    compared = {
        outcome.indicator.result for outcome in outcomes.values() if outcome.indicator.basis
    }
    return [
        evolve(outcome, limits=limits)
        for outcome in outcomes.values()
        if outcome.indicator.basis or outcome.indicator.result not in compared
    ]


def _outcome(
    line: Line,
    indicator: Indicator,
    reference: Fraction | None,
    limits: tuple[Fraction, ...],
    evidence: UnitEvidence,
    period: str | None,
) -> Outcome:
    """Return *indicator* with the unit's values; a juror's mark that does not count is left out.

    *limits* are the numbers that the rule compares figures with, which a rounded result must not cross.
    """
    # Only figures are listed, the unit's own and the bloc's. Other symbols are targets or the engine's switches.
    figures = {
        symbol: value_at(symbol, evidence, period)
        for symbol in symbols(indicator.result)
        if split_variable_name(symbol.name)[0] in (None, Role.BLOC)
        and not evidence.is_excused_juror(symbol.name, period)
    }
    result = value_at(indicator.result, evidence, period)
    if result is not None and indicator.share and indicator.clamped_result is not None:
        # The rule may cap a share of 120 % at 100 %. The paper then shows what counted, unless that is 0.
        capped = value_at(indicator.clamped_result, evidence, period)
        if capped:
            result = min(result, capped)
    whole = value_at(_whole_of(indicator.result), evidence, period)  # None for what is no share
    has_cases = whole != 0
    return Outcome(line, indicator, result, reference, figures, limits, has_cases)


def _shared_outcome(
    earlier: Outcome, line: Line, indicator: Indicator, limits: tuple[Fraction, ...]
) -> Outcome:
    """Return the *earlier* outcome, with what another *line* that has the same *indicator* adds to it."""
    # If either line counts the excess in per cent of the target, the words must give that per cent.
    relative = earlier.indicator.relative or indicator.relative
    if earlier.line.effect is Effect.BONUS and line.effect is Effect.PENALTY and indicator.basis:
        # The penalty's line takes over: a target that costs points if missed is one that the unit must meet,
        # while that of a bonus is optional.
        earlier = evolve(earlier, line=line, indicator=indicator)
    merged = evolve(earlier.indicator, relative=relative)
    return evolve(earlier, indicator=merged, limits=earlier.limits + limits)


def _printable_indicators(
    indicators: Iterable[Indicator], evidence: UnitEvidence, period: str | None
) -> Iterator[Indicator]:
    """Yield *indicators*, but replace a share that its rule ignores because the whole is 0.

    With 0 of 0 files, "0 %, short of the target" would be false. The unit's own figures are listed bare instead.
    """
    for indicator in indicators:
        if any(value_at(whole, evidence, period) == 0 for whole in indicator.wholes):
            for symbol in symbols(indicator.result):
                role, _ = split_variable_name(symbol.name)
                if role is None:
                    yield Indicator(symbol, symbol.quantity)
        else:
            yield indicator


def _result_key(result: Node) -> object:
    """Return a key for a result, which is equal for shares that differ only in what a share of nothing counts as."""
    match result:
        case Apply(Op.MULTIPLY, (factor, Apply(Op.RATIO, (part, whole, _)))):
            return factor, part, whole
    return result


def _whole_of(result: Node) -> Node | None:
    """Return the whole of a share, such as `due` of `min(100 * ratio(done, due, 1), 100)`; else None."""
    match result:
        case Apply(Op.RATIO, (_, whole, _)):
            return whole
        case Apply(Op.MULTIPLY, (Constant(), inner)) | Apply(Op.LABEL, (inner,)):
            return _whole_of(inner)
        case Apply(Op.MINIMUM | Op.MAXIMUM, (inner, Constant())):
            return _whole_of(inner)
    return None


def value_at(node: Node | None, evidence: UnitEvidence, period: str | None) -> Fraction | None:
    """Return the value of a formula over measures in *period*, or None while a figure is missing."""
    if node is None:
        return None
    if isinstance(node, Constant):
        return node.value
    calculation = _calculation(evidence.covenant, node, period)
    # A calculation works on a list with one (numerator, denominator) for each node, or None where that is unknown.
    # Put the unit's figures into it, run it, and read the result.
    numbers = list(calculation.start)
    for index, name in calculation.symbols:
        symbol = calculation.nodes[index]
        assert isinstance(symbol, Symbol)
        # A missing figure is still known if its limits allow only one value.
        known = evidence.symbol_value(*split_variable_name(name))
        value = (symbol.quantity.range if known is None else known).exact
        numbers[index] = None if value is None else value.as_integer_ratio()
    try:
        calculation.run(numbers, has_gaps=True)
    except ZeroDivisionError:
        # A merged figure may lie outside the range that the rule was proved for.
        return None
    result = numbers[calculation.results[0]]
    return None if result is None else Fraction(*result)


@once_per_value
def _calculation(_covenant: Covenant, formula: Node, period: str | None) -> Calculation:
    return Calculation.of([formula_in_period(formula, period)])
