"""Warn of figures that were likely written in another scale than those of the other units.

A 1 among percentages near 100 may be Excel's 100 %. A 2.5 among amounts in the thousands may be `2.500`, whose point
was read as a decimal mark. An *amount* is money or a bare number whose measure sets one or more decimals.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from fractions import Fraction

from covenant_rules._common.diagnostics import Diagnostic, diagnostic
from covenant_rules._engine.compiled.bloc import Bloc, Report
from covenant_rules._engine.compiled.switches import id_at_period
from covenant_rules._engine.formula.quantity import Quantity, Unit
from covenant_rules._load.reports.locating import Locate

OTHER_SCALE = "W655"
FEWEST_OTHERS = 2
THOUSAND = 1000
FULL_PERCENT = 100
# A figure stands out only beside others of at least this *usual* size.
USUAL_PERCENT = 70
USUAL_AMOUNT = 200


def find_outliers(bloc: Bloc, locate: Locate) -> Iterator[Diagnostic]:
    """Yield a warning for each such figure, with the value that was probably meant."""
    # A figure can stand out only beside several others.
    if len(bloc.reports) <= FEWEST_OTHERS:
        return
    for stage in bloc.stages:
        reports = list(bloc.at(stage).values())
        figures = [report.values for report in reports]
        for measure in bloc.covenant.measures.values():
            quantity = measure.quantity
            # Only a measure with decimals can have taken `2.500` for 2.5, and only a percentage 100 % for 1.
            is_amount = quantity.unit in (Unit.MONEY, Unit.NUMBER) and quantity.decimals
            if not is_amount and quantity.unit is not Unit.PERCENT:
                continue
            for period in bloc.covenant.period_ids:
                name = id_at_period(measure.id, period)
                if is_amount and not _has_large_and_small(distinct_figures(figures, name)):
                    continue  # a shortcut: most amounts are all of one size
                for report, meant in _misscaled(reports, name, quantity):
                    at = locate(report.unit, stage, name)
                    value = report.values[name]
                    yield diagnostic(
                        OTHER_SCALE, at, measure=name, unit=report.unit, value=value, meant=meant
                    )


def distinct_figures(figures: Iterable[Mapping[str, Fraction]], key: str) -> list[Fraction]:
    """Return the figures that the units have under *key*, each object once; equal cells mostly share one object."""
    column = [unit_figures.get(key) for unit_figures in figures]
    by_identity = dict(zip(map(id, column), column, strict=True))
    return [figure for figure in by_identity.values() if figure is not None]


def _has_large_and_small(amounts: Sequence[Fraction]) -> bool:
    """Say whether some amount is of the usual size and another is below it, without which none stands out."""
    sizes = {amount.numerator >= USUAL_AMOUNT * amount.denominator for amount in amounts}
    return len(sizes) > 1


def _misscaled(
    reports: Sequence[Report], name: str, quantity: Quantity
) -> list[tuple[Report, Fraction]]:
    """Return each report whose figure *name* is far below the others, with the scaled value that would fit them.

    A *suspect* is a percentage of exactly 1, or an amount from 1 up to the usual size. Either all suspects are
    returned, or none.
    """
    is_percent = quantity.unit is Unit.PERCENT
    usual_size = USUAL_PERCENT if is_percent else USUAL_AMOUNT
    suspects = []
    others = []
    for report in reports:
        # Integers compare faster than fractions.
        numerator, denominator = report.values.get(name, 0).as_integer_ratio()
        if numerator >= denominator * usual_size:
            others.append(numerator // denominator)
        elif numerator >= denominator:  # figures below 1, and missing ones, are ignored
            is_exactly_one = numerator == denominator
            if is_percent and not is_exactly_one:
                return []  # some unit has a low percentage, so 1 % may be true as well
            suspects.append(report)
    # The figures of the usual size must be several, and no fewer than the small ones, to count as the norm.
    if len(others) < max(FEWEST_OTHERS, len(suspects)):
        return []
    factor = FULL_PERCENT if is_percent else THOUSAND
    written = [report.values[name] for report in suspects]
    if not _look_misscaled(written, factor, others, quantity):
        return []
    return [(report, report.values[name] * factor) for report in suspects]


def _look_misscaled(
    suspects: Sequence[Fraction], factor: int, others: Sequence[int], quantity: Quantity
) -> bool:
    """Say whether all *suspects* stand far below the *others*, and would fit them if multiplied by *factor*."""
    least = min(others)
    most = max(others)
    scaled = [suspect * factor for suspect in suspects]
    # Once scaled, a suspect must lie between a third of the least other figure and three times the greatest.
    fit_others = all(
        least <= 3 * meant and meant <= 3 * most and quantity.range.contains(meant)
        for meant in scaled
    )
    # As written, it must be as far below them as 1 % is below the usual percentage.
    stand_apart = all(suspect * USUAL_PERCENT <= least for suspect in suspects)
    return fit_others and stand_apart
