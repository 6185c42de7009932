"""The sentence of an account that tells a unit what it must report for more points."""

from __future__ import annotations

from collections.abc import Collection, Iterable
from fractions import Fraction

from covenant_rules.account.phrases import figure_title, lower_first
from covenant_rules.advice.requirements import Requirement
from covenant_rules.compiled.covenant import Criterion, Effect
from covenant_rules.compiled.printed_numbers import format_figure, rounded_beside
from covenant_rules.formula.quantity import IN_WORDS, POINTS, Quantity, Unit
from covenant_rules.scoring.evidence import UnitEvidence
from covenant_rules.text.language import Language, say


def must_sentence(
    criterion: Criterion,
    requirement: Requirement,
    evidence: UnitEvidence,
    language: Language,
    caps: Collection[str],
) -> str:
    """Return which figures would give *criterion* how many points.

    *caps* are those of its content and of the covenant that change the unit's points.
    """
    clauses = "; ".join(
        _clause(name, needed, evidence, language) for name, needed in requirement.values.items()
    )
    points = rounded_beside(requirement.points, criterion.points, Fraction(0))
    if points == criterion.points == 0:
        text = say("needs.for_no_loss", language, clauses)
    else:
        if len(requirement.values) > 1:
            key = "needs.for_points_together"
        elif requirement.has_alternative:
            key = "needs.one_way"
        else:
            key = "needs.for_points"
        aim = format_figure(points, POINTS, language)
        if requirement.period is not None:
            aim = say("needs.in_period", language, aim)
        if requirement.is_rounded_up and points <= criterion.points:
            aim = say("needs.by_rounding", language, aim)
        elif points > criterion.points and _has_bonus(criterion):
            aim = say("needs.with_bonus", language, aim)
        text = say(key, language, aim, clauses)
    if _may_be_capped(criterion, requirement.values, caps):
        text = say("needs.under_a_cap", language, text)
    for period in evidence.covenant.periods:
        if period.id == requirement.period:
            return f"{period.title.in_(language)}: {lower_first(text)}"
    return text


def _may_be_capped(criterion: Criterion, figures: Iterable[str], caps: Collection[str]) -> bool:
    """Return whether one of *caps* bears on the lines of *criterion* that use *figures*."""
    measures = {name.partition("@")[0] for name in figures}
    bearing = {"ceiling", "floor"}
    for line in criterion.lines:
        if line.effect in (Effect.BONUS, Effect.PENALTY) and measures.intersection(line.measures):
            bearing |= {str(line.effect), "net_high", "net_low"}
    return not bearing.isdisjoint(caps)


def _has_bonus(criterion: Criterion) -> bool:
    return any(line.effect is Effect.BONUS for line in criterion.lines)


def format_difference(
    first: Fraction, second: Fraction, quantity: Quantity, language: Language
) -> str:
    """Return how far two figures lie apart; rates differ by percentage points."""
    unit = Unit.PERCENTAGE_POINT if quantity.unit is Unit.PERCENT else quantity.unit
    return format_figure(abs(first - second), Quantity(unit), language)


def _clause(name: str, needed: Fraction, evidence: UnitEvidence, language: Language) -> str:
    measure = name.partition("@")[0]
    quantity = evidence.covenant.measures[measure].quantity
    value = evidence.report.values[name]
    title = figure_title(evidence.covenant, measure, language)
    wanted = format_figure(needed, quantity, language)
    now = format_figure(value, quantity, language)
    if quantity.unit is Unit.DATE:
        key = "needs.later" if needed > value else "needs.earlier"
        return say(key, language, title, wanted, now)
    if quantity.unit in IN_WORDS:
        return say("needs.answer", language, title, wanted)
    if needed == quantity.low == 0:
        return say("needs.none", language, title, wanted, now)
    key = "needs.more" if needed > value else "needs.less"
    return say(
        key, language, title, wanted, now, format_difference(needed, value, quantity, language)
    )
