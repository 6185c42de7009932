"""Figures that were likely written in another scale than those of the other units."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from fractions import Fraction

from covenant_rules.compiled.bloc import Bloc, Report
from covenant_rules.compiled.switches import id_at_period
from covenant_rules.files.reports.locating import Locate
from covenant_rules.formula.quantity import Quantity, Unit
from covenant_rules.text.diagnostics import Diagnostic, diagnostic

OTHER_SCALE = "W655"
FEWEST_OTHERS = 2
THOUSAND = 1000
FULL_PERCENT = 100
# No other unit may be below these for a figure to stand out.
USUAL_PERCENT = 70
USUAL_AMOUNT = 200


def find_outliers(bloc: Bloc, locate: Locate) -> Iterator[Diagnostic]:
    """Name a 1 among per cents near 100, and a 2.5 among amounts in the thousands."""
    if len(bloc.reports) <= FEWEST_OTHERS:
        return
    for stage in bloc.stages:
        reports = list(bloc.at(stage).values())
        figures = [report.values for report in reports]
        for measure in bloc.covenant.measures.values():
            quantity = measure.quantity
            is_amount = quantity.unit in (Unit.MONEY, Unit.NUMBER) and quantity.decimals
            if not is_amount and quantity.unit is not Unit.PERCENT:
                continue
            for period in bloc.covenant.period_ids:
                name = id_at_period(measure.id, period)
                if is_amount and not _has_large_and_small(distinct_figures(figures, name)):
                    continue
                for report, meant in _misscaled(reports, name, quantity):
                    at = locate(report.unit, stage, name)
                    value = report.values[name]
                    yield diagnostic(
                        OTHER_SCALE, at, measure=name, unit=report.unit, value=value, meant=meant
                    )


def distinct_figures(figures: Iterable[Mapping[str, Fraction]], key: str) -> list[Fraction]:
    """Return each object that some unit has under *key* once; readers give one object to all equal cells."""
    column = [own.get(key) for own in figures]
    by_identity = dict(zip(map(id, column), column, strict=True))
    return [figure for figure in by_identity.values() if figure is not None]


def _has_large_and_small(amounts: Sequence[Fraction]) -> bool:
    """Say whether some amount is of the usual size and another is below it, without which none stands out."""
    sizes = {amount.numerator >= USUAL_AMOUNT * amount.denominator for amount in amounts}
    return len(sizes) > 1


def _misscaled(
    reports: Sequence[Report], name: str, quantity: Quantity
) -> list[tuple[Report, Fraction]]:
    """Return the reports whose figure is far below the others, and among them once it is scaled."""
    is_percent = quantity.unit is Unit.PERCENT
    suspects = []
    others = []
    for report in reports:
        top, bottom = report.values.get(name, 0).as_integer_ratio()
        if top >= bottom * (USUAL_PERCENT if is_percent else USUAL_AMOUNT):
            others.append(top // bottom)
        elif top == bottom or (top > bottom and not is_percent):
            suspects.append(report)
        elif top > bottom:
            return []
    if len(others) < max(FEWEST_OTHERS, len(suspects)):
        return []
    factor = FULL_PERCENT if is_percent else THOUSAND
    scaled = [(report, report.values[name] * factor) for report in suspects]
    least = min(others)
    most = max(others)
    fit = all(
        least <= 3 * meant <= 9 * most and quantity.range.contains(meant) for _, meant in scaled
    )
    stand_apart = all(report.values[name] * USUAL_PERCENT <= least for report in suspects)
    return scaled if fit and stand_apart else []
