"""Results that are about a hundred times off their targets, so that one of the two is in another scale."""

from __future__ import annotations

from collections.abc import Hashable, Iterator, Sequence
from fractions import Fraction

from attrs import frozen

from covenant_rules.compiled.covenant import Covenant, Criterion
from covenant_rules.compiled.switches import Role, formula_in_period, split_variable_name
from covenant_rules.compiled.targets import Target, targets_of
from covenant_rules.compiler.target_check import (
    FINER_THAN_RESULTS,
    grouped_amount_text,
    target_name,
)
from covenant_rules.compiler.target_doubts import TargetChecker
from covenant_rules.files.reports.locating import Locate, locate_any
from covenant_rules.formula import rationals
from covenant_rules.formula.ranges import range_of
from covenant_rules.formula.tree import Node, symbols
from covenant_rules.scoring.evaluation import Formulas
from covenant_rules.scoring.evidence import UnitEvidence
from covenant_rules.text.diagnostics import Diagnostic, diagnostic
from covenant_rules.text.memo import once_per_value

FAR_RESULT = "W424"


@frozen
class Comparison:
    """A *result* of one period beside the *number* of its target, and the condition that they are far apart."""

    criterion: str
    target: Target
    period: str | None
    result: Node
    number: Node
    is_far: Node


def own_targets(covenant: Covenant) -> Iterator[tuple[Criterion, Target]]:
    """Yield the targets that a unit's own figures are held against, each with its criterion."""
    for criterion in covenant.criteria:
        for target in _targets_in(criterion):
            yield criterion, target


def _targets_in(criterion: Criterion) -> Iterator[Target]:
    for line in criterion.lines:
        # The figures of other units are no promise of this one.
        if not any(role is Role.BLOC for role, _ in line.roles):
            yield from targets_of(line)


@once_per_value
def comparisons_of(covenant: Covenant) -> tuple[Comparison, ...]:
    """Return the comparisons that some figures could fail."""
    periods = covenant.period_ids
    comparisons = {}
    for criterion in covenant.criteria:
        by_periods = _comparisons_so_far(criterion)
        if periods not in by_periods:
            by_periods[periods] = tuple(_comparisons_in(criterion, covenant))
        for comparison in by_periods[periods]:
            comparisons[comparison.is_far, comparison.period] = comparison
    return tuple(comparisons.values())


@once_per_value
def _comparisons_so_far(_criterion: Criterion) -> dict[Hashable, tuple[Comparison, ...]]:
    """Return the comparisons of a criterion by the periods, which are all that they take from a covenant."""
    return {}


def _comparisons_in(criterion: Criterion, covenant: Covenant) -> Iterator[Comparison]:
    for target in _targets_in(criterion):
        is_far = TargetChecker(target, covenant).far_result()
        if range_of(is_far).exact is not None or target.figure is None:
            continue
        for period in covenant.period_ids:
            nodes = (
                formula_in_period(node, period) for node in (target.figure, target.node, is_far)
            )
            yield Comparison(criterion.id, target, period, *nodes)


@once_per_value
def _formulas(covenant: Covenant) -> Formulas:
    comparisons = comparisons_of(covenant)
    return Formulas(node for one in comparisons for node in (one.is_far, one.result, one.number))


def check_far_results(evidence: UnitEvidence, locate: Locate) -> Iterator[Diagnostic]:
    """Yield a warning for each result of one unit that is far off its target."""
    covenant = evidence.shared
    comparisons = comparisons_of(covenant)
    if not comparisons:
        return
    formulas = _formulas(covenant)
    numbers, _ = formulas.compute(evidence)
    values = [numbers[place] for place in formulas.calculation.results]
    rows = zip(comparisons, values[::3], values[1::3], values[2::3], strict=True)
    for comparison, is_far, result, number in rows:
        if is_far != rationals.ONE or result is None or number is None:
            continue
        measures = [
            split_variable_name(symbol.name)[1][-1] for symbol in symbols(comparison.result)
        ]
        if any(map(evidence.is_compared, measures)):
            yield diagnostic(
                FAR_RESULT,
                locate_any(evidence, measures, locate),
                target=target_name(comparison.criterion, evidence.registration.unit),
                value=grouped_amount_text(Fraction(*number)),
                result=grouped_amount_text(Fraction(*result)),
                meaning=TargetChecker(comparison.target, covenant).meaning,
            )


def without_advice_to_round(found: Sequence[Diagnostic]) -> list[Diagnostic]:
    """Drop the warning about the digits of a target that is far off: 2.125 may mean 2,125, and rounding hides that."""
    far_off = {_named_target(problem) for problem in found if problem.code == FAR_RESULT}
    return [
        problem
        for problem in found
        if problem.code != FINER_THAN_RESULTS or _named_target(problem) not in far_off
    ]


def _named_target(warning: Diagnostic) -> tuple[str, str]:
    return warning.values["target"].en, warning.values["value"].en
