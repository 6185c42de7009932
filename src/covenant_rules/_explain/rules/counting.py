"""Find "so much for each …" in a formula, however its author wrote the steps: `steps`, `//`, `int` or `ceil`."""

from __future__ import annotations

from fractions import Fraction

from attrs import evolve, frozen

from covenant_rules._engine.formula import tree
from covenant_rules._engine.formula.quantity import Unit
from covenant_rules._engine.formula.rounding import RoundingMode
from covenant_rules._engine.formula.tree import ONE, ZERO, Apply, Constant, Node, Op, arrange
from covenant_rules._explain.rules.choices import is_choice
from covenant_rules._explain.rules.clauses import Each
from covenant_rules._explain.rules.compound_figures import figure_quantity, has_name
from covenant_rules._explain.rules.conditions import Condition, is_day
from covenant_rules._explain.rules.folding import Product, is_short, product_of, split_sum
from covenant_rules._explain.rules.premises import is_at_least

MOST_CASES_IN_WHOLE = 10  # `points * done / 4` pays for each case, but `done / 200` is a proportion
COUNTED_UNITS = (Unit.COUNT, Unit.DAY, Unit.HOUR, Unit.MINUTE, Unit.DATE)
_WHOLE_MODES = (RoundingMode.FLOOR, RoundingMode.DOWN, RoundingMode.CEILING)


@frozen
class _Distance:
    """How far a *figure* lies beyond a *start*, times a *scale*; on the other side of the start it is 0."""

    figure: Node
    start: Node
    is_downwards: bool = False
    scale: Fraction = Fraction(1)

    def at_rate(self, rate: Fraction, step: Fraction) -> Each | None:
        """Return the clause that gives *rate* for each *step*, unless these are numbers that no office writes."""
        if not is_short(rate) or not is_short(step):
            return None
        is_from_zero = self.start == ZERO and not self.is_downwards
        is_from_zero = is_from_zero and is_at_least(self.figure, ZERO)
        threshold = None if is_from_zero else self.start
        return Each(
            self.figure, Constant(rate), Constant(step), threshold, is_downwards=self.is_downwards
        )


def each_of(formula: Node, premise: Condition) -> Each | None:
    """Return *formula* as steps that add to a base or are taken from it, or None if it is no such thing."""
    base, addends = split_sum(formula)
    if len(addends) != 1 or base < 0 or not is_short(base):
        return None
    (addend,) = addends
    is_subtracted = addend.rate < 0
    if is_subtracted and not base:
        return None
    each = _whole_steps(addend, premise) or _even_steps(addend, premise, has_base=base > 0)
    return each and evolve(each, base_points=Constant(base), is_subtracted=is_subtracted)


def _whole_steps(addend: Product, premise: Condition) -> Each | None:
    """Return the steps of `0.5 * ((rate - 40) // 5)`, where a part of a step counts for nothing or in full."""
    count = _under_floor_of_zero(addend.core)
    is_held = count != addend.core
    match count:
        case Apply(Op.STEPS, (value, start, Constant() as step)) if step.value > 0:
            quotient: Node = Apply(Op.DIVIDE, (tree.subtract(value, start), step))
            is_held = True
            is_rounded_up = False
        case Apply(Op.ROUND, (quotient,), (0, mode)) if mode in _WHOLE_MODES:
            is_rounded_up = mode == RoundingMode.CEILING
        case _:
            return None
    distance = _distance(quotient, premise, is_held=is_held)
    each = distance.at_rate(abs(addend.rate), step=1 / distance.scale) if distance else None
    if each is None:
        return None
    return evolve(each, whole_steps_only=not is_rounded_up, started_steps_count=is_rounded_up)


def _even_steps(addend: Product, premise: Condition, *, has_base: bool) -> Each | None:
    """Return the steps of `2 * late` or `0.2 * (95 - rate)`; None for a proportion, which reads better as a formula."""
    distance = _distance(addend.core, premise, is_held=False)
    if distance is None:
        return None
    rate = abs(addend.rate) * distance.scale
    whole = addend.whole
    is_counted = figure_quantity(distance.figure).unit in COUNTED_UNITS
    if is_counted and whole <= MOST_CASES_IN_WHOLE and is_short(rate):
        return distance.at_rate(rate, step=ONE.value)
    has_threshold = distance.start != ZERO
    if whole == 1 and (has_threshold or has_base):
        return distance.at_rate(rate, step=ONE.value)
    # `5 + (rate - 80) / 2 * 0.5` gives 0.5 for each 2 above 80.
    if has_threshold and (has_base or not distance.is_downwards):
        is_step_of_one = is_short(rate) and (whole > MOST_CASES_IN_WHOLE or rate >= 1)
        step = ONE.value if is_step_of_one else whole
        is_relative = distance.start == Constant(step)  # as in `(result - 4000) / 4000`
        return None if is_relative and step != 1 else distance.at_rate(rate * step, step)
    return None


def _under_floor_of_zero(node: Node) -> Node:
    match node:
        case Apply(Op.MAXIMUM, (amount, Constant(0)) | (Constant(0), amount)):
            return amount
    return node


def _distance(node: Node, premise: Condition, *, is_held: bool) -> _Distance | None:
    """Return *node* as a distance. It must never be negative: by the *premise*, or because it *is_held* at 0."""
    product = product_of(node)
    if product.rate <= 0:
        return None
    amount = _under_floor_of_zero(product.core)
    if amount != product.core:
        distance = _distance(amount, premise, is_held=True)
    else:
        distance = _clamped_distance(amount)
        if distance is None and (is_held or is_at_least(amount, ZERO, premise)):
            distance = _plain_distance(amount)
    if distance is None or not _can_be_counted(distance):
        return None
    return evolve(distance, scale=distance.scale * product.rate)


def _clamped_distance(node: Node) -> _Distance | None:
    """Return the distance `max(rate, 30) - 30` or `90 - min(rate, 90)`."""
    match node:
        case Apply(Op.SUBTRACT, (Apply(Op.MAXIMUM, (a, b)), start)) if start in (a, b):
            return _Distance(b if a == start else a, start)
        case Apply(Op.SUBTRACT, (start, Apply(Op.MINIMUM, (a, b)))) if start in (a, b):
            return _Distance(b if a == start else a, start, is_downwards=True)
    return None


def _plain_distance(node: Node) -> _Distance:
    match node:
        case Apply(Op.SUBTRACT, (figure, start)) if has_name(figure):
            return _Distance(figure, start)
        case Apply(Op.SUBTRACT, (start, figure)):
            return _Distance(figure, start, is_downwards=True)
    return _Distance(node, ZERO)


def _can_be_counted(distance: _Distance) -> bool:
    figure, start = distance.figure, distance.start
    if not has_name(figure) or any(map(is_choice, arrange([start]))):
        return False
    unit = figure_quantity(figure).unit
    if has_name(start) and figure_quantity(start).unit is not unit:
        return False  # `mark - late` takes points off, and is no excess of one over the other
    return unit not in (Unit.LEVEL, Unit.YES_NO) and not (is_day(figure) and start == ZERO)
