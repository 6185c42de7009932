"""How the points of the periods give those of the year."""

from __future__ import annotations

from fractions import Fraction

from covenant_rules.advice.requirements import period_points
from covenant_rules.compiled.covenant import Criterion
from covenant_rules.compiled.printed_numbers import format_figure, printed_points
from covenant_rules.formula.interval import Interval
from covenant_rules.formula.quantity import ANY, POINTS
from covenant_rules.formula.tree import Apply, Constant, Node, Op, Symbol
from covenant_rules.scoring.evidence import UnitEvidence
from covenant_rules.text.language import Language, say
from covenant_rules.wording.conditions import value_of
from covenant_rules.wording.equations import worked_out


def mean_working(
    criterion: Criterion, total: Fraction, evidence: UnitEvidence, language: Language
) -> str:
    """Return the mean of the points of the periods, in their order; "" unless that is the criterion's *total*."""
    covenant = evidence.covenant
    periods = [
        period for period in covenant.periods if period.id in evidence.participation.counting
    ]
    points = period_points(criterion, evidence)
    if any(period.id not in points for period in periods):
        return ""
    known: dict[Node, Fraction] = {
        Symbol(str(period.id), ANY): points[period.id] for period in periods
    }
    terms = list(known)
    whole = Fraction(len(periods))
    if len({period.weight for period in periods}) > 1:
        weights = [Constant(period.weight) for period in periods]
        terms = [Apply(Op.MULTIPLY, factors) for factors in zip(terms, weights, strict=True)]
        whole = sum((period.weight for period in periods), Fraction(0))
    mean = Apply(Op.DIVIDE, (Apply(Op.ADD, tuple(terms)), Constant(whole)))
    if value_of(mean, known) != total:
        return ""
    if len({points[period.id] for period in periods}) == 1:
        each = printed_points(Interval.point(total), covenant.rounding).exact or Fraction(0)
        return say("clauses.working_same_periods", language, format_figure(each, POINTS, language))
    working = worked_out(mean, known, covenant.rounding, language)
    return say("clauses.working_periods", language, working)
