"""The figures of a bloc's units added up, against their plan and against last year."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from fractions import Fraction

from attrs import frozen

from covenant_rules.account.outcomes import Outcome
from covenant_rules.account.phrases import figure_title, format_change, format_plan
from covenant_rules.compiled.covenant import Effect
from covenant_rules.compiled.printed_numbers import format_number, format_share
from covenant_rules.compiled.switches import at_period
from covenant_rules.formula.quantity import Unit
from covenant_rules.formula.tree import Node, Symbol
from covenant_rules.output.wording.last_year import LastYear, with_baselines
from covenant_rules.scoring.standing import Standings
from covenant_rules.text.language import Language, say
from covenant_rules.wording.figure_names import bloc_name
from covenant_rules.wording.indicators import Basis

Figures = dict[str, tuple[Fraction, Fraction]]  # the result and the reference of each unit


@frozen
class _Comparison:
    """What is added: a measure alone, as a share of *reference*, or against it on a *basis*."""

    measure: Symbol
    basis: Basis | None = None
    reference: Node | None = None
    pace: Fraction = Fraction(1)
    is_more_better: bool = True


@frozen
class BlocSums:
    """Sums over units in one *period*. Periods are never added: a figure may be a flow or a stock."""

    standings: Standings
    language: Language
    last_year: LastYear
    period: str | None
    heading: str  # the title above the sums, which they need not repeat

    def sentences(self, units: Mapping[str, Sequence[Outcome]]) -> Iterator[str]:
        """Yield each sum over the units that have both sides of its comparison."""
        comparisons = defaultdict[_Comparison, Figures](dict)
        for unit, outcomes in units.items():
            for outcome in with_baselines(outcomes):
                for comparison, value, reference in self._addends(outcome):
                    if value is not None and reference is not None:
                        comparisons[comparison][unit] = (value, reference)
        changes = []
        compared = {one.measure for one in comparisons if one.basis is Basis.BEFORE}
        for comparison, figures in comparisons.items():
            is_empty = not any(value or reference for value, reference in figures.values())
            if len(figures) > 1 and not is_empty:
                yield self._sum(comparison, figures)
                if comparison.measure in compared:
                    continue
                change = self._change(comparison.measure, figures)
                if change and (comparison.measure, change) not in changes:
                    changes.append((comparison.measure, change))
                    yield change

    def _addends(
        self, outcome: Outcome
    ) -> Iterator[tuple[_Comparison, Fraction | None, Fraction | None]]:
        indicator = outcome.indicator
        if indicator.share is not None:
            part, whole = indicator.share
            if self._is_additive(part) and self._is_additive(whole):
                yield (
                    _Comparison(part, None, whole),
                    outcome.figures.get(part),
                    outcome.figures.get(whole),
                )
            return
        measure = indicator.result
        if not isinstance(measure, Symbol) or not self._is_additive(measure):
            return
        reference, pace = indicator.paced
        if bloc_name(reference, self.language):
            return  # the sum of each unit's copy of a mean is nobody's plan
        is_own_target = indicator.basis is Basis.TARGET and indicator.direction > 0
        if is_own_target or self._is_additive(reference):
            is_more_better = indicator.basis is Basis.BEFORE or indicator.direction > 0
            yield (
                _Comparison(measure, indicator.basis, reference, pace, is_more_better),
                outcome.result,
                outcome.reference,
            )
        elif indicator.basis is None and outcome.line.effect is not Effect.PENALTY:
            # Money may be a price, and a count that starts at one a rank.
            counts_cases = measure.quantity.unit is Unit.COUNT and not measure.quantity.low
            if counts_cases or self.standings.covenant.measures[measure.name].merge == "sum":
                yield _Comparison(measure), outcome.result, Fraction(0)

    def _is_additive(self, node: Node | None) -> bool:
        """Say whether figures of several units can be added; an index on a fixed base cannot."""
        if not isinstance(node, Symbol):
            return False
        measure = self.standings.covenant.measures.get(node.name)
        if measure is None or measure.quantity.range.exact is not None:
            return False
        if measure.merge is not None:
            return measure.merge == "sum"
        return measure.quantity.unit in (Unit.COUNT, Unit.MONEY)

    def _sum(self, comparison: _Comparison, figures: Figures) -> str:
        language = self.language
        total = sum((value for value, _ in figures.values()), Fraction(0))
        reference = sum((value for _, value in figures.values()), Fraction(0))
        text = format_number(total, language)
        if comparison.basis is Basis.BEFORE:
            quantity = comparison.measure.quantity
            since = self.last_year.since(comparison.reference)
            text += f", {format_change(total, reference, quantity, language, since=since)}"
        elif reference > 0 and comparison.basis is None:
            counts = f"{text}/{format_number(reference, language)}"
            text = say(
                "sentences.equals", language, counts, format_share(total, reference, language)
            )
        elif reference > 0 and comparison.is_more_better:
            text += f", {format_plan(total, reference, comparison.pace, language)}"
        elif reference > 0:
            # Less than such a goal is no shortfall, so the two sums only stand side by side.
            basis = say(f"sentences.{comparison.basis}", language)
            goal = say("sentences.goal", language, basis, format_number(reference, language))
            text = say("overview.against", language, text, goal)
        name = at_period(comparison.measure.name, self.period)
        title = figure_title(self.standings.covenant, name, language)
        if comparison.basis is None and isinstance(comparison.reference, Symbol) and reference > 0:
            whole = figure_title(self.standings.covenant, comparison.reference.name, language)
            title = say("sentences.part_of", language, title, whole)
        if title.lower() == self.heading.lower():
            return say("overview.bare_sum", language, len(figures), text)
        return say("overview.sum", language, len(figures), title, text)

    def _change(self, measure: Symbol, figures: Figures) -> str:
        """Return the change from last year, over the unmerged units that have the figure in both years."""
        known = {unit: self.last_year.figure(unit, measure, self.period) for unit in figures}
        before = {unit: value for unit, value in known.items() if value is not None}
        if not before:
            return ""
        now = sum((figures[unit][0] for unit in before), Fraction(0))
        earlier = sum(before.values(), Fraction(0))
        language = self.language
        since = self.last_year.since()
        change = format_change(now, earlier, measure.quantity, language, since=since)
        if len(before) == len(figures):
            return say("overview.this_sum", language, change)
        return say(
            "overview.last_year", language, len(before), format_number(now, language), change
        )
