"""Finds the figures whose own limits end a total where no cap does.

If each initiative earns 2 points without a cap, and at most 50 may be reported, the greatest total rests on that 50.
"""

from __future__ import annotations

from fractions import Fraction

from covenant_rules._analysis.proofs.reports import Reports
from covenant_rules._analysis.proofs.solver import Figures
from covenant_rules._common.diagnostics import CovenantError
from covenant_rules._engine.compiled.covenant import Effect, Line
from covenant_rules._engine.formula.interval import Interval
from covenant_rules._engine.formula.quantity import Quantity, Unit
from covenant_rules._engine.formula.ranges import range_of


def ending_limits(reports: Reports, extreme: Figures, sign: int) -> dict[str, Fraction]:
    """Return the figures whose own limit is all that stops the total of the *extreme* report, each with that limit.

    Each figure of a line that can leave its standard range is tried beyond its limits, to see if the total moves on.
    """
    lines = (line for line in reports.party.covenant.lines if _may_run_on(line))
    measures = {measure for line in lines for measure in line.measures}
    values = {**reports.space.default_values, **extreme}
    limits = {}
    for name, symbol in reports.figures.items():
        if name.partition("@")[0] not in measures:  # a name may be `measure@period`
            continue
        for limit, beyond in _values_beyond(symbol.quantity).items():
            if _goes_farther(reports, values, name, limit, beyond, sign):
                limits[name] = limit
    return limits


def _may_run_on(line: Line) -> bool:
    """Say whether *line* may give or take points outside the range from 0 to its standard points."""
    if line.effect is not Effect.AWARD or line.bound.get("exceed") == "continue":
        return True
    return not range_of(line.formula).within(Interval(Fraction(0), line.points))


def _values_beyond(quantity: Quantity) -> dict[Fraction, Fraction]:
    """Return each limit of a figure with a value far beyond it to try: `{50: 100}` for a count from 0 to 50.

    Only limits that the covenant's author chose are meant. A limit of 0 is natural, as are those of a list of answers.
    """
    low = quantity.range.low
    high = quantity.range.high
    if quantity.unit in (Unit.YES_NO, Unit.LEVEL):
        return {}
    # One step would not do, since a line may count only every tenth case.
    width = max(abs(low or Fraction(0)), abs(high or Fraction(0)))
    beyond = {}
    if low:
        # An amount with a positive minimum is tried at 0, and not below. For a date, 0 is no natural end.
        beyond[low] = low - width if low < 0 or quantity.unit is Unit.DATE else Fraction(0)
    if high:
        beyond[high] = high + width
    return beyond


def _goes_farther(
    reports: Reports, values: Figures, name: str, limit: Fraction, beyond: Fraction, sign: int
) -> bool:
    """Say whether the total would go farther than at *values* if the figure *name* could pass *limit* to *beyond*."""
    space = reports.space
    total = reports.with_registered_values(reports.formula.total)
    widened = {**values, name: beyond}
    try:
        if not space.allows(widened, [name]):
            # A part can pass its limit only together with a whole that stands there too.
            widened |= {other: beyond for other in space.tied_to([name]) if values[other] == limit}
        is_farther = sign * space.value(total, widened) > sign * space.value(total, values)
        return is_farther and space.allows(widened, [name])
    except CovenantError, ArithmeticError, ValueError:
        return False  # a table, a quotient or a root has no value out there
