"""How the points of the periods give those of the year."""

from __future__ import annotations

from collections.abc import Sequence
from fractions import Fraction

from covenant_rules.advice.requirements import period_points
from covenant_rules.compiled.covenant import Covenant, Criterion
from covenant_rules.compiled.printed_numbers import (
    MAX_DECIMALS,
    MIN_DECIMALS,
    format_figure,
    format_number,
    format_points,
    printed_points,
)
from covenant_rules.formula.interval import Interval
from covenant_rules.formula.quantity import POINTS
from covenant_rules.model.terms import Period
from covenant_rules.scoring.evidence import UnitEvidence
from covenant_rules.text.language import Language, say
from covenant_rules.wording.arithmetic import TIMES
from covenant_rules.wording.equations import ABOUT


def mean_working(
    criterion: Criterion, total: Fraction, evidence: UnitEvidence, language: Language
) -> str:
    """Return the points of each period and their mean; "" unless that mean is the criterion's *total*."""
    covenant = evidence.covenant
    periods = [
        period for period in covenant.periods if period.id in evidence.participation.counting
    ]
    known = period_points(criterion, evidence)
    exact = [known[period.id] for period in periods if period.id in known]
    if len(exact) < len(periods) or _mean(exact, periods) != total:
        return ""
    printed = _printed(total, covenant)
    if len(set(exact)) == 1:
        return say(
            "clauses.working_same_periods", language, format_figure(printed, POINTS, language)
        )
    # As many decimals as it takes for a calculator to give the printed mean.
    for decimals in range(MIN_DECIMALS, MAX_DECIMALS + 1):
        points = [round(value, decimals) for value in exact]
        if _printed(_mean(points, periods), covenant) == printed:
            break
    else:
        points = exact
    is_weighted = len({period.weight for period in periods}) > 1
    named = []
    terms = []
    for period, value in zip(periods, points, strict=True):
        number = format_number(value, language, exactly=True)
        text = f"{period.title.in_(language)}: {number}"
        term = f"({number})" if value < 0 else number
        if is_weighted:
            weight = format_number(period.weight, language, exactly=True)
            text = say("clauses.period_weight", language, text, weight)
            term += f" {TIMES} {weight}"
        named.append(text)
        terms.append(term)
    whole = sum(period.weight for period in periods) if is_weighted else len(periods)
    divisor = format_number(Fraction(whole), language, exactly=True)
    if "/" in divisor:
        divisor = f"({divisor})"
    sign = "=" if _mean(points, periods) == printed else ABOUT
    working = f"({' + '.join(terms)}) / {divisor} {sign} {format_points(printed, language)}"
    return say("clauses.working_periods", language, "; ".join(named), working)


def _mean(points: Sequence[Fraction], periods: Sequence[Period]) -> Fraction:
    weighted = (value * period.weight for value, period in zip(points, periods, strict=True))
    return sum(weighted, Fraction(0)) / sum(period.weight for period in periods)


def _printed(points: Fraction, covenant: Covenant) -> Fraction:
    printed = printed_points(Interval.point(points), covenant.rounding).exact
    assert printed is not None
    return printed
