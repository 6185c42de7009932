"""The sentence of an account that tells a unit which figures would earn more points.

A `Requirement` is what a search found: new `values` for some figures, and the `points` that they would give.
"""

from __future__ import annotations

from fractions import Fraction

from covenant_rules._common.language import Language, say
from covenant_rules._engine.compiled.covenant import Criterion, Effect
from covenant_rules._engine.compiled.printed_numbers import format_figure, round_without_crossing
from covenant_rules._engine.formula.quantity import POINTS, UNITS_IN_WORDS
from covenant_rules._engine.formula.tree import Symbol
from covenant_rules._engine.scoring.evidence import UnitEvidence
from covenant_rules._explain.account.phrases import figure_title, lower_first
from covenant_rules._explain.advice.requirements import Requirement


def advice_sentence(
    criterion: Criterion, requirement: Requirement, evidence: UnitEvidence, language: Language
) -> str:
    """Return a sentence such as "It would earn 20 points if the result fell to 0".

    The search has scored just these values, so the sentence does not say that no others would do.
    """
    changes = say("clauses.and", language).join(
        _change(name, needed, criterion, evidence, language)
        for name, needed in requirement.values.items()
    )
    # Rounding must not make the points look like the standard points, or like none.
    points = round_without_crossing(requirement.points, criterion.points, Fraction(0))
    aim = format_figure(points, POINTS, language)
    has_bonus = any(line.effect is Effect.BONUS for line in criterion.lines)
    if points > criterion.points and has_bonus:  # say why they are more than the standard
        aim = say("needs.with_bonus", language, aim)
    # A criterion without standard points can only lose some: "It would lose no points if …"
    if points == criterion.points == 0:
        text = say("needs.for_no_loss", language, changes)
    else:
        text = say("needs.for_points", language, aim, changes)
    for period in evidence.covenant.periods:
        if period.id == requirement.period:  # "First half alone: it would earn …"
            return say("needs.in_period", language, period.title, lower_first(text))
    return text


def _change(
    name: str, needed: Fraction, criterion: Criterion, evidence: UnitEvidence, language: Language
) -> str:
    """Return how one figure would have to change, such as "late reports fell to 0"."""
    measure = name.partition("@")[0]  # `late@h1` is the measure `late` in the period h1
    quantity = evidence.covenant.measures[measure].quantity
    key = "needs.more" if needed > evidence.report.values[name] else "needs.less"
    title = figure_title(evidence.covenant, measure, language)
    figures = {source.node for line in criterion.lines for source in line.sources.values()}
    if quantity.unit in UNITS_IN_WORDS:  # a level, a date or a yes neither rises nor falls
        key = "needs.answer"
    elif figures == {Symbol(measure, quantity)}:  # the criterion's only figure needs no title
        title = say("clauses.result", language)
    return say(key, language, title, format_figure(needed, quantity, language))
