"""The clauses of each rule of `_engine/rules/core.py`, from which its words and its working are printed.

A function has the name and the parameters of its rule. A test compares the two at the edges of their figures.
A parameter is a node of a formula: a `Constant` where the covenant fixes it, and else a symbol with its limits.
*better* is `higher` or `lower`. A case that those limits rule out is left out, so that it needs no words.

A rare exception is a `CornerCase`, which `unless(condition, usual, instead=…)` makes.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from fractions import Fraction

from attrs import evolve

from covenant_rules._common.frozen import FrozenDict
from covenant_rules._engine.formula import tree
from covenant_rules._engine.formula.table import Table
from covenant_rules._engine.formula.tree import ONE, ZERO, Apply, Constant, Node, Op
from covenant_rules._explain.rules.clauses import (
    NOTHING,
    Amount,
    Case,
    Cases,
    Clause,
    CornerCase,
    Each,
    Limit,
    first_of,
    limited_if_needed,
    quotient,
    table_cases,
    unless,
)
from covenant_rules._explain.rules.conditions import (
    ALWAYS,
    NEVER,
    PERCENT,
    Condition,
    Side,
    compared,
    joined,
    negated,
)

TWO = tree.constant(2)
HUNDRED_PERCENT = Constant(Fraction(100), PERCENT)


def _times(points: Node, factor: Node) -> Node:
    return Apply(Op.MULTIPLY, (points, factor))


def _minus(value: Node, other: Node) -> Node:
    return value if other == ZERO else Apply(Op.SUBTRACT, (value, other))


def _can_be(figure: Node, side: Side, limit: Node) -> bool:
    return compared(figure, side, limit) != NEVER


def _meets(actual: Node, target: Node, better: str) -> Condition:
    return compared(actual, Side.AT_LEAST if better == "higher" else Side.AT_MOST, target)


def _share(points: Node, actual: Node, base: Node) -> Clause:
    """Return *points* × *actual* / *base*, never below zero."""
    share = Amount(_times(points, quotient(actual, base)))
    return Limit(share, least=ZERO) if _can_be(actual, Side.BELOW, ZERO) else share


def _either(condition: Condition, then: Node, otherwise: Clause) -> Clause:
    return first_of([Case(condition, Amount(then))], otherwise)


def _full(points: Node, **_for_information: object) -> Clause:
    return Amount(points)


def _proportional(actual: Node, target: Node, exceed: str, points: Node) -> Clause:
    """Return points × actual / target, which ends at the full points unless *exceed* is `continue`."""
    share = _share(points, actual, target)
    if exceed == "continue":
        return share
    return _either(_meets(actual, target, "higher"), points, share)


def _achievement(actual: Node, target: Node, points: Node) -> Clause:
    """Return points × actual / target, up to the full points; only a loss can miss a target of 0 or less."""
    if _can_be(actual, Side.BELOW, ZERO) and _can_be(target, Side.AT_MOST, ZERO):
        return _towards_target(actual, target, "higher", points)
    return _proportional(actual, target, "stop", points)


def _reduction(actual: Node, target: Node, points: Node) -> Clause:
    """Return the full points up to the target, and above it points × (2 − actual / target), down to 0."""
    share = Amount(_times(points, _minus(TWO, quotient(actual, target))))
    return _either(_meets(actual, target, "lower"), points, limited_if_needed(share, least=ZERO))


def _scaled(actual: Node, worst: Node, best: Node, points: Node) -> Clause:
    """Return points on a straight line from 0 at *worst* to the full points at *best*."""
    # Where the two ends are equal, nothing says which side is better.
    only_at_best = _either(compared(actual, Side.EQUAL, best), points, NOTHING)
    if not isinstance(worst, Constant) or not isinstance(best, Constant):
        # It is not known which end is higher, so one formula with limits serves both.
        share = quotient(_minus(actual, worst), _minus(best, worst))
        usual = Limit(Amount(_times(points, share)), least=ZERO, most=points)
        if isinstance(best, Constant):  # the end that is no fixed number is named first
            return unless(compared(worst, Side.EQUAL, best), usual, instead=only_at_best)
        return unless(compared(best, Side.EQUAL, worst), usual, instead=only_at_best)
    if worst == best:
        return only_at_best
    if best.value > worst.value:
        share = quotient(_minus(actual, worst), _minus(best, worst))
        at_best = _meets(actual, best, "higher")
        beats_worst = compared(actual, Side.ABOVE, worst)
    else:
        share = quotient(_minus(worst, actual), _minus(worst, best))
        at_best = _meets(actual, best, "lower")
        beats_worst = compared(actual, Side.BELOW, worst)
    cases = [Case(at_best, Amount(points)), Case(beats_worst, Amount(_times(points, share)))]
    return first_of(cases, NOTHING)


def _target_met(actual: Node, target: Node, better: str, points: Node) -> Clause:
    return _either(_meets(actual, target, better), points, NOTHING)


def _towards_target(actual: Node, target: Node, better: str, points: Node) -> Clause:
    """Return the full points for meeting the target; a miss earns points × (1 − miss / |target|), down to 0.

    Where the target cannot be negative, that formula is printed in a shorter form.
    """
    if _can_be(target, Side.BELOW, ZERO):
        miss = _minus(target, actual) if better == "higher" else _minus(actual, target)
        absolute_target = tree.maximum(target, tree.subtract(ZERO, target))
        share = _minus(ONE, quotient(miss, absolute_target))
        missed = limited_if_needed(Amount(_times(points, share)), least=ZERO)
    elif better == "higher":  # 1 − (target − actual) / target is actual / target
        missed = _share(points, actual, target)
    else:  # 1 − (actual − target) / target is 2 − actual / target, always printed with its floor
        share = _minus(TWO, quotient(actual, target))
        missed = Limit(Amount(_times(points, share)), least=ZERO)
    zero_target = compared(target, Side.EQUAL, ZERO)
    return _met_or_missed(actual, target, better, points, missed, zero_target)


def _target_ratio(actual: Node, target: Node, better: str, points: Node) -> Clause:
    """Return the full points for meeting the target, and else points × actual / target, or its inverse for `lower`.

    Missing a target of 0 or less earns nothing. The words mention only as much of that as can happen.
    """
    missed = _share(points, actual, target)
    if better == "lower":
        missed = Amount(_times(points, quotient(target, actual)))
    target_is_zero = compared(target, Side.EQUAL, ZERO)
    if _can_be(target, Side.BELOW, ZERO):  # "a miss earns nothing if the target is 0 or less"
        miss_earns_nothing_if = compared(target, Side.AT_MOST, ZERO)
    elif better == "higher" or target_is_zero == ALWAYS:  # the target is 0 or more
        miss_earns_nothing_if = target_is_zero
    else:  # for a ceiling of 0, points × 0 / actual is nothing anyway, so that needs no words
        miss_earns_nothing_if = NEVER
    return _met_or_missed(actual, target, better, points, missed, miss_earns_nothing_if)


def _met_or_missed(
    actual: Node, target: Node, better: str, points: Node, missed: Clause, zero_target: Condition
) -> Clause:
    """Return *points* for meeting the target, and else the clause *missed*.

    *zero_target* is the condition that the target is 0, or for some rules 0 or less. No share of such a target can be
    taken, so missing it earns nothing. That becomes a corner case only if it can happen.
    """
    is_met = _meets(actual, target, better)
    # The covenant fixes such a target, so it is all or nothing.
    if zero_target == ALWAYS:
        return _either(is_met, points, NOTHING)
    usual = _either(is_met, points, missed)
    # Where more is better, a result that is never negative cannot miss a target of 0 or less.
    always_meets_zero = better == "higher" and not _can_be(actual, Side.BELOW, ZERO)
    if zero_target == NEVER or always_meets_zero:
        return usual
    return CornerCase(usual, zero_target, miss=negated(is_met))


def _against_leader(
    actual: Node, target: Node, best_rate: Node, best_result: Node, points: Node
) -> Clause:
    """Return half the points for reaching the target, and the other half for the excess beside the bloc's best.

    *best_rate* is the bloc's highest result in per cent of its target. A unit whose target is 0 is instead compared
    with the *best_result* of such units.
    """
    half = tree.apply(Op.DIVIDE, points, TWO)
    rate = _times(quotient(actual, target), HUNDRED_PERCENT)
    share_of_best = quotient(_minus(rate, HUNDRED_PERCENT), _minus(best_rate, HUNDRED_PERCENT))
    excess = _times(half, share_of_best)
    has_no_target = compared(target, Side.AT_MOST, ZERO)
    nobody_has_a_result = joined(
        [has_no_target, compared(best_result, Side.AT_MOST, ZERO)], is_all=True
    )
    cases = [
        Case(nobody_has_a_result, NOTHING),
        Case(has_no_target, limited_if_needed(_share(points, actual, best_result), most=points)),
        Case(compared(actual, Side.BELOW, target), _share(half, actual, target)),
        # Nobody exceeds a target.
        Case(compared(best_rate, Side.AT_MOST, HUNDRED_PERCENT), Amount(half)),
    ]
    return first_of(cases, Limit(Amount(Apply(Op.ADD, (half, excess))), most=points))


def bonus_without_work(clause: Clause, work: Sequence[Node]) -> Clause:
    """Return *clause*, but no bonus for a unit that had nothing to do: the figures of its *work* are all 0."""
    has_no_work = [compared(amount, Side.EQUAL, ZERO) for amount in work]
    return unless(joined(has_no_work, is_all=True), clause, instead=NOTHING)


def leader_without_work(
    clause: Clause, work: Sequence[Node], actual: Node, target: Node, points: Node
) -> Clause:
    """Return the *clause* of `against_leader` with the cases of a unit whose figures of *work* are all 0.

    Such a unit had nothing to do. It gets nothing without a target, and only half the points for meeting one.
    """
    has_no_work = [compared(amount, Side.EQUAL, ZERO) for amount in work]
    half = Amount(tree.apply(Op.DIVIDE, points, TWO))
    cases = [
        Case(joined([*has_no_work, compared(target, Side.AT_MOST, ZERO)], is_all=True), NOTHING),
        Case(joined([*has_no_work, _meets(actual, target, "higher")], is_all=True), half),
    ]
    return first_of(cases, clause)


def _banded(value: Node, table: Table) -> Clause:
    return table_cases(table, [value])


def _banded_share(value: Node, table: Table, target: Node) -> Clause:
    """Return, for each band of *table*, its points × value / target, kept between 0 and those points."""

    def share_of_band(band: Clause) -> Clause:
        assert isinstance(band, Amount)
        assert isinstance(band.formula, Constant)
        points = band.formula
        if points == ZERO:
            return NOTHING
        share = Amount(_times(points, quotient(value, target)))
        if points.value < 0:
            return limited_if_needed(share, least=points, most=ZERO)
        return limited_if_needed(share, least=ZERO, most=points)

    bands = table_cases(table, [value])
    if not isinstance(bands, Cases):  # one band holds every possible value
        return share_of_band(bands)
    cases = tuple(Case(case.condition, share_of_band(case.clause)) for case in bands.cases)
    return evolve(bands, cases=cases)


def _per_case(count: Node, each: Node) -> Clause:
    return Each(count, each)


def _per_day(days: Node, each: Node) -> Clause:
    return Each(days, each)


def _if_any(count: Node, lose: Node) -> Clause:
    return _either(compared(count, Side.ABOVE, ZERO), lose, NOTHING)


def _none_allowed(count: Node, points: Node) -> Clause:
    return _either(compared(count, Side.EQUAL, ZERO), points, NOTHING)


def _declining(count: Node, each: Node, points: Node) -> Clause:
    """Return the full points less *each* for every case, down to 0; a negative count adds nothing."""
    most = points if _can_be(count, Side.BELOW, ZERO) else None
    return Limit(Each(count, each, base_points=points, is_subtracted=True), least=ZERO, most=most)


def _stepped(value: Node, over: Node, first: Node, step: Node, each: Node) -> Clause:
    """Return *first* as soon as the value is above *over*, and *each* for every whole step above it."""
    steps = Each(
        value, rate=each, step=step, threshold=over, base_points=first, whole_steps_only=True
    )
    if first == ZERO:
        return steps
    return first_of([Case(compared(value, Side.ABOVE, over), steps)], NOTHING)


def _base_and_steps(  # noqa: PLR0913, PLR0917  (the parameters of its rule)
    value: Node,
    base: Node,
    threshold: Node,
    step: Node,
    each: Node,
    most: Node,
    better: str,
    steps_of: str,
) -> Clause:
    """Return *base*, and *each* for every step beyond the threshold, up to *most* in all."""
    steps = _exceed_points(value, threshold, step, each, better, steps_of)
    return Limit(evolve(steps, base_points=base), most=most)


def _exceed_points(
    actual: Node, target: Node, per: Node, each: Node, better: str, steps_of: str
) -> Each:
    """Return *each* for every step of size *per* by which the result beats the target."""
    is_downwards = better == "lower"
    return Each(
        actual,
        rate=each,
        step=per,
        threshold=target,
        is_downwards=is_downwards,
        whole_steps_only=steps_of == "whole",
    )


def _exceed_relative(
    actual: Node, target: Node, per: Node, each: Node, better: str, steps_of: str
) -> Clause:
    """Return *each* for every *per* per cent of the target by which the result beats it; 0 for a target of 0."""
    steps = evolve(_exceed_points(actual, target, per, each, better, steps_of), is_relative=True)
    if isinstance(target, Constant):  # the covenant fixes it, so only one of the two cases is left
        return NOTHING if target.value == 0 else steps
    if better == "lower" and not _can_be(actual, Side.BELOW, ZERO):
        return steps  # no result beats a ceiling of 0, so that case needs no words
    return unless(compared(target, Side.EQUAL, ZERO), steps, instead=NOTHING)


def _grid(row: Node, column: Node, table: Table) -> Clause:
    return table_cases(table, [row, column])


def _yes_no(met: Node, yes: Node, no: Node) -> Clause:
    return _either(compared(met, Side.ABOVE, ZERO), yes, Amount(no))


def _levels(level: Node, levels: Table) -> Clause:
    return table_cases(levels, [level])


def _decision(rows: Table, /, **values: Node) -> Clause:
    return table_cases(rows, [values[column] for column in rows.columns])


def _graded(given: Node, step: Node, points: Node) -> Clause:  # noqa: ARG001  (a report is held to the step)
    return Limit(Amount(given), most=points)


def _percent_deduction(count: Node, each: Node, points: Node) -> Clause:
    return Limit(
        Each(count, each, base_points=points, is_subtracted=True, rate_is_per_cent_of_base=True),
        least=ZERO,
    )


def _percentage(value: Node, points: Node) -> Clause:
    return Amount(_times(points, quotient(value, HUNDRED_PERCENT)))


CORE_CLAUSES: Mapping[str, Callable[..., Clause]] = FrozenDict(
    {
        "core.achievement": _achievement,
        "core.against_leader": _against_leader,
        "core.banded": _banded,
        "core.banded_share": _banded_share,
        "core.base_and_steps": _base_and_steps,
        "core.decision": _decision,
        "core.declining": _declining,
        "core.exceed_points": _exceed_points,
        "core.exceed_relative": _exceed_relative,
        "core.full": _full,
        "core.graded": _graded,
        "core.grid": _grid,
        "core.if_any": _if_any,
        "core.levels": _levels,
        "core.none_allowed": _none_allowed,
        "core.per_case": _per_case,
        "core.per_day": _per_day,
        "core.percent_deduction": _percent_deduction,
        "core.percentage": _percentage,
        "core.proportional": _proportional,
        "core.reduction": _reduction,
        "core.scaled": _scaled,
        "core.stepped": _stepped,
        "core.target_met": _target_met,
        "core.target_ratio": _target_ratio,
        "core.towards_target": _towards_target,
        "core.yes_no": _yes_no,
    }
)
