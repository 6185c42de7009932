"""Finds the results that lie farthest from their targets, where a typing mistake in either number shows first."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from heapq import nlargest
from operator import attrgetter, truediv

from attrs import frozen

from covenant_rules._common.memo import once_per_value
from covenant_rules._engine.compiled.covenant import Covenant, Effect
from covenant_rules._engine.compiled.switches import formula_in_period
from covenant_rules._engine.compiled.targets import DIVISION_OPS, TARGET_NAMES, Target, targets_of
from covenant_rules._engine.formula import tree
from covenant_rules._engine.formula.quantity import UNITS_IN_WORDS
from covenant_rules._engine.formula.rationals import Pair
from covenant_rules._engine.formula.tree import ONE, ZERO, Apply, Node, Op
from covenant_rules._engine.scoring.evaluation import Formulas
from covenant_rules._engine.scoring.evidence import UnitEvidence
from covenant_rules._engine.scoring.gaps import live_lines
from covenant_rules._load.reports.far_results import own_targets

MAX_BY_RATIO = 5
MAX_WITHOUT_RATIO = 2


@frozen
class Deviation:
    """The *result* of a unit in one period, and the different *number* of its target.

    The *distance* is the ratio of the two, if it *has_ratio*; beside or across zero it is their difference.
    """

    evidence: UnitEvidence
    target: Target
    period: str | None
    result: Pair
    number: Pair
    has_ratio: bool
    distance: float


def farthest_results(units: Iterable[UnitEvidence]) -> list[Deviation]:
    """Return the few widest deviations by ratio, and then the widest of those that have none, such as a result of 0."""
    deviations = [deviation for evidence in units for deviation in _widest_of_each_target(evidence)]
    by_ratio = (deviation for deviation in deviations if deviation.has_ratio)
    others = (deviation for deviation in deviations if not deviation.has_ratio)
    distance = attrgetter("distance")
    return [
        *nlargest(MAX_BY_RATIO, by_ratio, key=distance),
        *nlargest(MAX_WITHOUT_RATIO, others, key=distance),
    ]


def _widest_of_each_target(evidence: UnitEvidence) -> Iterable[Deviation]:
    """Return only the widest deviation of each target, which its bonus and each of its periods would repeat.

    A ratio cannot be compared with a difference, so a target may keep one deviation of each kind.
    """
    widest: dict[object, Deviation] = {}
    for deviation in _deviations(evidence):
        figures = frozenset(deviation.target.line.measures)  # shared by a line and its bonus
        key = (figures, deviation.has_ratio)
        if key not in widest or deviation.distance > widest[key].distance:
            widest[key] = deviation
    return widest.values()


def _deviations(evidence: UnitEvidence) -> Iterator[Deviation]:
    """Yield how far a unit's result lies from its target, for each target and period.

    Left out are results that point to no typing mistake: those that equal the target, a share of nothing, and a zero
    where less is better.
    """
    targets, formulas = _target_formulas(evidence.shared_covenant)
    if not targets:
        return
    # The lines whose figures decide points for this unit, each with its period.
    counting = {(line.id, period) for line, period in live_lines(evidence)}
    numbers, _ = formulas.compute(evidence)
    # Each target has three values in a row: the result, the target's number, and what the result divides by.
    values = [numbers[place] for place in formulas.calculation.results]
    rows = zip(targets, values[::3], values[1::3], values[2::3], strict=True)
    for (target, period), exact_result, exact_goal, divisor in rows:
        if exact_result is None or exact_goal is None or (target.line.id, period) not in counting:
            continue
        # Floats are several times faster, and only decide the order.
        result = truediv(*exact_result)
        goal = truediv(*exact_goal)
        is_share_of_nothing = divisor is None or divisor[0] == 0
        is_spotless = result == 0 and target.direction < 0  # no cases, where fewer are better
        if result == goal or is_share_of_nothing or is_spotless:
            continue
        # A ratio needs two numbers of the same sign. A tenth of the target is then as far off as ten times it.
        has_ratio = result * goal > 0
        distance = max(result / goal, goal / result) if has_ratio else abs(result - goal)
        yield Deviation(evidence, target, period, exact_result, exact_goal, has_ratio, distance)


@once_per_value
def _target_formulas(covenant: Covenant) -> tuple[list[tuple[Target, str | None]], Formulas]:
    """Return each target with each period, and three formulas for each: result, target, and the result's divisors."""
    targets = []
    formulas = []
    for _, target in own_targets(covenant):
        # A target's `figure` is the formula of the result that is held against it, and its `node` is its number.
        if target.figure is None or not _is_aimed_at(target):
            continue
        figure = tree.rewrite(target.figure, _with_safe_division)
        for period in covenant.period_ids:
            targets.append((target, period))
            formulas += [
                formula_in_period(formula, period)
                for formula in (figure, target.node, _divisors(figure))
            ]
    return targets, Formulas(formulas)


def _is_aimed_at(target: Target) -> bool:
    """Say whether a result is expected near *target*, unlike the ends of a scale or the threshold of a penalty."""
    if target.quantity.unit in UNITS_IN_WORDS:
        return False
    if target.setting in TARGET_NAMES:
        return True
    # A setting of another name is an aim only as the single threshold of a scoring line.
    settings = {other.setting for other in targets_of(target.line)}
    return target.line.effect is Effect.AWARD and len(settings) == 1


def _with_safe_division(formula: Node) -> Node:
    """Return a division that takes zero too, since the rule may divide only in one of its branches."""
    match formula:
        case Apply(Op.DIVIDE, (part, whole)):
            return tree.ratio(part, whole, ZERO)
    return formula


def _divisors(figure: Node) -> Node:
    """Return the product of all that *figure* divides by."""
    product: Node = ONE
    for subformula in tree.arrange([figure]):
        if isinstance(subformula, Apply) and subformula.op in DIVISION_OPS:
            product = tree.multiply(product, subformula.args[1])
    return product
