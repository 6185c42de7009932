"""Warn of a *slip of scale*: a figure that is a hundred or a thousand times too large or too small.

It is judged by the same figure of the other units. A figure's *key* is its measure's id, with its period if any.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from fractions import Fraction

from covenant_rules._compiler.documents.problems import Problems
from covenant_rules._engine.compiled.bloc import Bloc
from covenant_rules._engine.compiled.switches import id_at_period
from covenant_rules._engine.formula.quantity import UNITS_IN_WORDS, Quantity, Unit

SLIP_OF_SCALE = "W421"
WARNINGS_ON_READING = ("W503", "W504", "W655")
FEWEST_OTHERS = 2
# How many times a slip lies beyond the nearest other figure, and beyond the middle one.
BEYOND_NEAREST = Fraction(15)
BEYOND_MIDDLE = 40
NEARER_A_THOUSAND = 316  # than a hundred, as a factor


def check_scales(bloc: Bloc, stage: str, problems: Problems) -> None:
    """Warn if the least or the greatest report of a figure seems a slip, at the first criterion that uses it."""
    reports = bloc.at(stage).values()
    # A figure whose scale was questioned when the reports were read gets no second warning.
    seen = {
        warning.values["measure"].vi
        for warning in bloc.warnings
        if warning.code in WARNINGS_ON_READING
    }
    for criterion, key, quantity in _scored_numbers(bloc):
        if key in seen:
            continue
        seen.add(key)
        # Figures are compared by their ratios, so only valid ones above 0 take part.
        figures = [
            (report.values[key], report.unit)
            for report in reports
            if report.values.get(key, 0) > 0 and key not in report.invalid
        ]
        figures.sort(key=_by_size)
        if len(figures) <= FEWEST_OTHERS:  # too few to tell which one stands apart
            continue
        median, median_unit = figures[len(figures) // 2]
        values = [value for value, _ in figures]
        least, greatest = figures[0], figures[-1]
        for (value, unit), others in ((least, values[1:]), (greatest, values[:-1])):
            if _is_slip(value, others, quantity):
                problems.add(
                    SLIP_OF_SCALE,
                    (*problems.places.nodes[criterion], "id"),
                    node=key,
                    unit=unit,
                    value=value,
                    other=median_unit,
                    median=median,
                )


def _by_size(figure: tuple[Fraction, str]) -> tuple[float, Fraction, str]:
    """Return the sort key of a figure. Floats keep the order, and leave only ties to the slower fractions."""
    value, unit = figure
    return float(value), value, unit


def _scored_numbers(bloc: Bloc) -> Iterator[tuple[str, str, Quantity]]:
    """Yield the id of each criterion with the key and the quantity of each number that it uses."""
    covenant = bloc.covenant
    for criterion in covenant.criteria:
        names = [name for line in criterion.lines for name in line.measures]
        for measure in filter(None, map(covenant.measures.get, names)):
            if measure.quantity.unit not in UNITS_IN_WORDS:
                for period in covenant.period_ids:
                    yield criterion.id, id_at_period(measure.id, period), measure.quantity


def _is_slip(value: Fraction, others: Sequence[Fraction], quantity: Quantity) -> bool:
    """Say whether *value* lies further outside the sorted *others* than their own spread explains.

    All distances are factors, since all values are above zero.
    """
    quarter = len(others) // 4
    spread = others[-1 - quarter] / others[quarter]  # between the upper and the lower quartile
    median = others[len(others) // 2]
    from_nearest = max(value / others[-1], others[0] / value)
    from_median = max(value / median, median / value)
    # A slip must be far from all others, and the more so the more they differ among themselves.
    if from_nearest < max(BEYOND_NEAREST, spread * spread) or from_median < BEYOND_MIDDLE:
        return False
    if quantity.unit is Unit.COUNT and value % 100:
        # Counts vary widely: one case beside sixty is no slip. So a count that is not in whole hundreds
        # is suspected only if it is about a thousand times off.
        return from_median > NEARER_A_THOUSAND
    # A value that seems too small is a slip only if a hundred times as much could be reported.
    return value > median or quantity.range.contains(value * 100)
