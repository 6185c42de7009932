"""The sentences that tell a unit what it missed, where the results of a criterion do not say so already."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from covenant_rules.compiled.covenant import Criterion, Effect, Line
from covenant_rules.formula.labels import figure_at, inside_figures
from covenant_rules.formula.quantity import IN_WORDS, Unit
from covenant_rules.formula.tree import Apply, Node, Op, Symbol, symbols
from covenant_rules.scoring.evidence import UnitEvidence
from covenant_rules.scoring.statement.computed_figures import applications_in
from covenant_rules.scoring.statement.numbers import as_decimal, format_figure, rounded_beside
from covenant_rules.scoring.statement.outcomes import (
    Outcome,
    outcomes_behind,
    outcomes_of,
    value_at,
)
from covenant_rules.scoring.statement.phrases import figure_title, format_gap, lower_first
from covenant_rules.scoring.statement.shared_ways import is_against_leader, terms_text
from covenant_rules.scoring.statement.shortfalls import Shortfall, failed_conditions, nearest_better
from covenant_rules.text.language import Language, say

CORE = "core."


def needs_text(criterion: Criterion, evidence: UnitEvidence, language: Language) -> Iterator[str]:
    """Yield what the unit needed for more points in each period, and the terms of the rules that it missed."""
    titles = {period.id: period.title for period in evidence.covenant.periods}
    missed: dict[str, Line] = {}
    for period, criteria in evidence.participation.derived.items():
        if criterion not in criteria or period not in evidence.participation.counting:
            continue
        missed.update((line.id, line) for line in _lines_short(criterion, evidence, period))
        shortfalls = list(untold_shortfalls(criterion, evidence, period))
        for key, is_for_the_most in (("needs.for_more", False), ("needs.for_the_most", True)):
            chosen = (one for one in shortfalls if one.is_for_the_most == is_for_the_most)
            needs = dict.fromkeys(_need(one, evidence, language) for one in chosen)
            if not needs:
                continue
            text = say(key, language, "; ".join(needs))
            yield text if period is None else f"{titles[period].in_(language)}: {lower_first(text)}"
    lines = missed.values()
    for line in (*lines, *applications_in(lines, evidence.covenant)):
        terms = terms_text(line, lambda node: value_at(node, evidence, None), language)
        if terms:
            yield say("needs.terms", language, terms)


def untold_shortfalls(
    criterion: Criterion, evidence: UnitEvidence, period: str | None
) -> Iterator[Shortfall]:
    """Yield what the awards of *criterion* lack, but for the targets and thresholds that its results name."""
    lines = list(_lines_short(criterion, evidence, period))
    missed = missed_outcomes(criterion, evidence, period) if lines else []
    for line in lines:
        known = {one.name: value_at(one, evidence, period) for one in symbols(line.formula)}
        values = {name: value for name, value in known.items() if value is not None}
        if len(values) < len(known):
            continue
        shortfalls = failed_conditions(line, values, evidence.covenant.parts)
        is_told = any(outcome.line is line for outcome in missed)
        if not shortfalls and not is_told and criterion.ready is not None:
            yield from nearest_better(line, values)
        yield from (one for one in shortfalls if not _is_told(one, missed))


def missed_outcomes(
    criterion: Criterion, evidence: UnitEvidence, period: str | None
) -> list[Outcome]:
    """Return the results of *criterion* that its account calls short of a target or threshold."""
    outcomes = outcomes_of(criterion, evidence, period)
    outcomes += outcomes_behind(criterion.lines, evidence, period)
    return [outcome for outcome in outcomes if outcome.verdict == -1]


def _lines_short(
    criterion: Criterion, evidence: UnitEvidence, period: str | None
) -> Iterator[Line]:
    """Yield the awards under their standard points whose rule the covenant does not spell out itself."""
    for line in criterion.lines:
        if line.effect is not Effect.AWARD or is_against_leader(line):
            continue
        is_spelt_out = line.rule.id.startswith(CORE) and criterion.ready is None
        if is_spelt_out and not (evidence.covenant.computed and inside_figures([line.formula])):
            continue
        points = value_at(line.formula, evidence, period)
        if (
            points is not None
            and points < line.points
            and evidence.participation.in_force(line.valid)
        ):
            yield line


def _is_told(shortfall: Shortfall, missed: Sequence[Outcome]) -> bool:
    """Say whether a missed outcome is about the very figures of the condition that failed."""
    figures = set(symbols(shortfall.condition))
    for outcome in missed:
        indicator = outcome.indicator
        is_computed = figure_at(indicator.result) is not None
        if is_computed and indicator.result != shortfall.figure and indicator.quantity.names:
            continue  # a level that is too low does not say which figure keeps it there
        compared = (indicator.result, indicator.reference or indicator.result)
        if figures == set(symbols(*compared)) or indicator.result == shortfall.figure:
            return True
    return False


def _need(shortfall: Shortfall, evidence: UnitEvidence, language: Language) -> str:
    quantity = shortfall.quantity
    title = _title(shortfall.figure, evidence, language)
    needed = format_figure(shortfall.needed, quantity, language)
    if quantity.unit is Unit.DATE and shortfall.reference is None:
        side = "to_day" if shortfall.needed < shortfall.value else "from_day"
        needed = say(f"worth.{side}", language, needed)
    if quantity.unit in IN_WORDS and shortfall.reference is None:
        return say("needs.answer", language, title, needed)
    value = shortfall.value
    if not isinstance(shortfall.figure, Symbol):
        value = rounded_beside(value, shortfall.needed)
    now = format_figure(value, quantity, language)
    gap = format_figure(abs(shortfall.needed - as_decimal(value)), quantity, language)
    if quantity.unit in (Unit.PERCENT, Unit.DATE):
        gap = format_gap(value, shortfall.needed, quantity, language)
    if quantity.unit is Unit.COUNT and shortfall.needed == 0 and shortfall.reference is None:
        return say("needs.none", language, title, now)
    side = "more" if shortfall.needed > value else "less"
    if shortfall.reference is None:
        return say(f"needs.{side}", language, title, needed, now, gap)
    other = _title(shortfall.reference, evidence, language)
    if shortfall.is_strict:
        return say(f"needs.strictly_{_side(shortfall)}", language, title, now, other, needed)
    return say(f"needs.{side}_than", language, title, now, other, needed, gap)


def _side(shortfall: Shortfall) -> str:
    """Return where a figure must lie of another that it may not equal; now it is equal, or on the other side."""
    condition = shortfall.condition
    assert isinstance(condition, Apply)
    is_first = condition.args[0] == shortfall.figure
    return "more" if is_first == (condition.op is Op.MORE) else "less"


def _title(figure: Node, evidence: UnitEvidence, language: Language) -> str:
    covenant = evidence.covenant
    if isinstance(figure, Symbol):
        return figure_title(covenant, figure.name, language)
    for computed in covenant.computed.values():
        if computed.source.node == figure:
            return figure_title(covenant, computed.id, language)
    is_total = isinstance(figure, Apply) and figure.op is Op.ADD
    return say("sentences.sum" if is_total else "sentences.result", language)
