"""The indicators of a criterion with the values that one unit has."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from enum import Enum, auto
from fractions import Fraction

from attrs import evolve, frozen

from covenant_rules.compiled.computed_figures import computed_figure_lines
from covenant_rules.compiled.covenant import Covenant, Criterion, Effect, Line
from covenant_rules.compiled.switches import Role, formula_in_period, split_variable_name
from covenant_rules.formula.tree import Apply, Calculation, Constant, Node, Op, Symbol, symbols
from covenant_rules.scoring.evidence import UnitEvidence
from covenant_rules.text.memo import once_per_value
from covenant_rules.wording.indicators import Basis, Indicator
from covenant_rules.wording.line_clauses import line_clause_of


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
        if margin == 0:
            return GoalVerdict.MISSED if self.indicator.strict else GoalVerdict.JUST_MET
        if margin < 0:
            return GoalVerdict.MISSED
        return GoalVerdict.EXCEEDED if self.has_cases else GoalVerdict.JUST_MET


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
    outcomes: dict[object, Outcome] = {}
    # Awards come first, since theirs is the target that a shared outcome keeps.
    for line in sorted(lines, key=lambda line: line.effect is not Effect.AWARD):
        if not evidence.participation.in_force(line.valid):
            continue
        rule = line_clause_of(evidence.covenant, line)
        limits = rule.limits
        for indicator in _with_values(rule.indicators, evidence, period):
            reference = value_at(indicator.reference, evidence, period)
            basis = indicator.basis
            key = (indicator.share or _whatever_of_nothing(indicator.result), basis, reference)
            earlier = outcomes.get(key)
            if earlier is not None:
                relative = earlier.indicator.relative or indicator.relative
                if (earlier.line.effect, line.effect) == (Effect.BONUS, Effect.PENALTY) and basis:
                    # What costs points if missed is a goal; a bonus alone may be none.
                    earlier = evolve(earlier, line=line, indicator=indicator)
                merged = evolve(earlier.indicator, relative=relative)
                outcomes[key] = evolve(earlier, indicator=merged, limits=earlier.limits + limits)
                continue
            figures = {
                symbol: value_at(symbol, evidence, period)
                for symbol in symbols(indicator.result)
                if split_variable_name(symbol.name)[0] in (None, Role.BLOC)
                and not evidence.is_excused(symbol.name, period)
            }
            result = value_at(indicator.result, evidence, period)
            if result is not None and indicator.share and indicator.counted is not None:
                result = min(result, value_at(indicator.counted, evidence, period) or result)
            has_cases = value_at(_whole_of(indicator.result), evidence, period) != 0
            outcomes[key] = Outcome(line, indicator, result, reference, figures, limits, has_cases)
    compared = {
        outcome.indicator.result for outcome in outcomes.values() if outcome.indicator.basis
    }
    # A figure is told once, yet rounded beside the limits of all lines that use it.
    limits = tuple(limit for outcome in outcomes.values() for limit in outcome.limits)
    return [
        evolve(outcome, limits=limits)
        for outcome in outcomes.values()
        if outcome.indicator.basis or outcome.indicator.result not in compared
    ]


def _with_values(
    indicators: Iterable[Indicator], evidence: UnitEvidence, period: str | None
) -> Iterator[Indicator]:
    """Yield *indicators*; a share of nothing misses no target, so its figures stand in its place."""
    for indicator in indicators:
        if any(value_at(whole, evidence, period) == 0 for whole in indicator.wholes):
            for symbol in symbols(indicator.result):
                if split_variable_name(symbol.name)[0] is None:
                    yield Indicator(symbol, symbol.quantity)
        else:
            yield indicator


def _whatever_of_nothing(result: Node) -> object:
    """Return what tells a share from others, whatever it counts as where its whole is 0."""
    match result:
        case Apply(Op.MULTIPLY, (factor, Apply(Op.RATIO, (part, whole, _)))):
            return factor, part, whole
    return result


def _whole_of(result: Node) -> Node | None:
    """Return the whole of a share that counts as something where that whole is 0."""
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
    numbers = list(calculation.start)
    for place, name in calculation.symbols:
        symbol = calculation.nodes[place]
        assert isinstance(symbol, Symbol)
        value = (evidence.symbol_value(*split_variable_name(name)) or symbol.quantity.range).exact
        numbers[place] = None if value is None else value.as_integer_ratio()
    try:
        calculation.run(numbers, has_gaps=True)
    except (
        ZeroDivisionError
    ):  # a merged figure may lie outside the range that the rule was proved for
        return None
    result = numbers[calculation.results[0]]
    return None if result is None else Fraction(*result)


@once_per_value
def _calculation(_covenant: Covenant, node: Node, period: str | None) -> Calculation:
    return Calculation.of([formula_in_period(node, period)])
