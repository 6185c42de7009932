"""A unit that had nothing to do may meet the target of an indicator, but it never exceeds it and never leads the bloc.

A court without cases may count as having settled 100 % of them, yet it should earn no bonus for that. The figures
that show whether there was anything to do, here the cases, are the unit's *work*. `better` is `higher` or `lower`.
A figure's `making` says how the covenant computes it: the `kind`, such as a ratio, and its `parts`.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from fractions import Fraction

from attrs import evolve

from covenant_rules._engine.compiled.covenant import Making, Source, as_operand
from covenant_rules._engine.formula import tree
from covenant_rules._engine.formula.quantity import Unit
from covenant_rules._engine.formula.ranges import range_of
from covenant_rules._engine.formula.table import Table
from covenant_rules._engine.formula.tree import Node, Op, symbols
from covenant_rules._engine.rules.indicators import LEADER_RULE, TARGET
from covenant_rules._engine.rules.rule import Rule, bind_rule

WITH_WORK = "with_work"  # a kind of `Making`
AMOUNTS = (Unit.COUNT, Unit.MONEY, Unit.NUMBER)


def workload_figures(figure: Source, better: str) -> tuple[Source, ...]:
    """Return the figures that measure a unit's workload under the per cent *figure*, such as the cases received.

    These are the divisor of a ratio, or all amounts from which a rule computes the per cent. The result is empty
    if a unit with nothing to do gets the worst per cent anyway.
    """
    worst = _worst_value(figure, better)
    if figure.quantity.unit is not Unit.PERCENT or worst is None:
        return ()
    if figure.making is not None and figure.making.kind == "ratio":
        return _workload_of_ratio(figure.making, worst)
    return _workload_of_rule(figure, worst)


def _workload_of_ratio(ratio: Making, worst: Fraction) -> tuple[Source, ...]:
    """Return the divisor of *ratio*, unless it cannot be 0, or the ratio then counts as its *worst* anyway."""
    divisor = ratio.parts[1]
    is_worst_at_zero = ratio.numbers == (worst,)  # its one number is its `if_zero`
    if is_worst_at_zero or not range_of(as_operand(divisor)).contains(Fraction(0)):
        return ()
    return ratio.parts[1:]


def _workload_of_rule(figure: Source, worst: Fraction) -> tuple[Source, ...]:
    """Return the measures that show a unit's workload, where a rule computes the per cent *figure* from them.

    The result is empty unless the figure is a ratio of amounts, and having none of them gives better than the *worst*.
    """
    measures = symbols(figure.node)
    # Only amounts that begin at 0, such as counts of cases, can say that there was nothing to do.
    if not all(
        measure.quantity.unit in AMOUNTS and measure.quantity.low == 0 for measure in measures
    ):
        return ()
    nodes = tree.arrange([figure.node])
    if not any(isinstance(node, tree.Apply) and node.op is Op.RATIO for node in nodes):
        return ()  # "100 % less 5 for each fault" is earned by having none.
    zeros = {measure.name: Fraction(0) for measure in measures}
    (at_zero,) = tree.evaluate([figure.clamped], zeros)
    if at_zero == worst:  # a unit without work gains nothing anyway
        return ()
    return tuple(Source(measure, measure.quantity) for measure in measures)


def worst_if_no_work(figure: Source, better: str) -> Source:
    """Return *figure* with its worst value for a unit without work, so that such a unit never leads the bloc."""
    work = workload_figures(figure, better)
    worst = _worst_value(figure, better)
    if not work or worst is None:
        return figure
    node = tree.when(_all_zero(work), tree.constant(worst), figure.node)
    return evolve(figure, node=node, making=Making(WITH_WORK, (figure, *work)))


def line_formula(
    rule: Rule,
    sources: Mapping[str, Source],
    settings: Mapping[str, Node | Table | str],
    work: Sequence[Source],
) -> Node:
    """Return the formula of a line. Where all figures of *work* are 0, it gives nothing for exceeding the target."""
    evidence = {name: source.clamped for name, source in sources.items()}
    if not work:
        return bind_rule(rule, evidence, settings)
    if rule.id != LEADER_RULE:
        # The line pays for exceeding the target, so without work it gives 0.
        return tree.when(_all_zero(work), tree.ZERO, bind_rule(rule, evidence, settings))
    # The comparison with the bloc's leader also pays for meeting the target, so the result counts up to that.
    actual = evidence["actual"]
    target = settings[TARGET]
    assert isinstance(target, Node)
    counted = tree.when(_all_zero(work), tree.minimum(actual, target), actual)
    return bind_rule(rule, {"actual": counted}, settings)


def _worst_value(figure: Source, better: str) -> Fraction | None:
    return figure.quantity.low if better == "higher" else figure.quantity.high


def _all_zero(work: Sequence[Source]) -> Node:
    return tree.all_of(*(tree.apply(Op.EQUAL, as_operand(amount), tree.ZERO) for amount in work))
