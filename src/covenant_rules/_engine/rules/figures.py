"""Proves that a rule which computes a figure, instead of points, keeps to the quantity that it declares."""

from __future__ import annotations

from covenant_rules._common.diagnostics import Diagnostic, RuleError, Span, diagnostic
from covenant_rules._engine.formula.decimals import decimals_of
from covenant_rules._engine.formula.quantity import UNITS_IN_WORDS, Quantity, Unit
from covenant_rules._engine.formula.ranges import range_of
from covenant_rules._engine.formula.reading import Reading
from covenant_rules._engine.formula.tracer.tracing import awaits_table
from covenant_rules._engine.formula.tree import Node

BEYOND_LIMITS = "E264"
NOT_WHOLE = "E265"
WHOLE_UNITS = (*UNITS_IN_WORDS, Unit.COUNT)


def prove_figure(rule_id: str, reading: Reading) -> None:
    """Prove that a rule keeps to the quantity that it declares as its result.

    Raises:
        RuleError: it may give another value.
    """
    if reading.result is None:
        return
    for formula in reading.formulas.values():
        if awaits_table(formula):
            continue  # proved in the covenant that writes the table
        problem = check_figure(rule_id, formula, reading.result, reading.place)
        if problem is not None:
            raise RuleError(problem)


def check_figure(rule_id: str, formula: Node, quantity: Quantity, at: Span) -> Diagnostic | None:
    """Return an error if *formula* can leave the limits of *quantity*, or give a fraction of a count."""
    limits = range_of(formula)
    if not limits.within(quantity.range):
        return diagnostic(BEYOND_LIMITS, at, rule=rule_id, range=limits, wanted=quantity.range)
    if quantity.unit in WHOLE_UNITS and decimals_of(formula) != 0:
        return diagnostic(NOT_WHOLE, at, rule=rule_id, unit=quantity.name)
    return None
