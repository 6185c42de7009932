"""The units and figures of the year before, with which a paper compares this year's."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from fractions import Fraction
from functools import cached_property

from attrs import frozen

from covenant_rules.account.outcomes import Outcome
from covenant_rules.account.phrases import format_change
from covenant_rules.compiled.baselines import BASELINE_SUFFIX, same_months_figures
from covenant_rules.compiled.printed_numbers import as_decimal
from covenant_rules.compiled.switches import at_period
from covenant_rules.files.links.meaning import conversion_factor, has_unclear_unit
from covenant_rules.files.links.succession import pair
from covenant_rules.formula.quantity import Measure, Unit
from covenant_rules.formula.tree import Node, Symbol
from covenant_rules.scoring.evidence import evidence_of
from covenant_rules.scoring.standing import Standings
from covenant_rules.text.language import Language
from covenant_rules.text.stages import is_half_year
from covenant_rules.wording.indicators import Basis, Indicator


def former_ids(standings: Standings, previous: Standings) -> dict[str, str]:
    """Return the id that each unit has in *previous*; where that year is linked, as the link says."""
    links = standings.bloc.links
    titles_before = {result.unit: result.title for result in previous}
    for source, counterparts in links.counterparts.items():
        extract = links.extracts[source]
        if extract.edition == previous.covenant.edition and extract.units == titles_before:
            return {unit: names[0] for unit, names in counterparts.items() if len(names) == 1}
    titles = {unit.unit: unit.title for unit in standings.bloc.registrations}
    return dict(pair(titles, titles_before).pairs)


@frozen
class LastYear:
    """Finds last year's figures: in the *previous* standings, or among this year's own."""

    standings: Standings
    previous: Standings | None

    @cached_property
    def _former_ids(self) -> dict[str, str]:
        return {} if self.previous is None else former_ids(self.standings, self.previous)

    @cached_property
    def _baselines(self) -> set[str]:
        return same_months_figures(self.standings.covenant)

    def figure(self, unit: str, measure: Symbol, period: str | None) -> Fraction | None:
        """Return the figure of an unmerged unit in the previous standings, in this year's unit of measure."""
        previous = self.previous
        if previous is None or unit not in self._former_ids:
            return None
        declared = previous.covenant.measures.get(measure.name)
        if declared is None or declared.quantity.unit is not measure.quantity.unit:
            return None
        if evidence_of(self.standings.bloc, self.standings.stage).registrations[unit].merged_from:
            return None
        factor = _factor(declared, self.standings.covenant.measures.get(measure.name))
        evidence = evidence_of(previous.bloc, previous.stage).of(self._former_ids[unit])
        value = evidence.figures.get(at_period(measure.name, period))
        return None if factor is None or value is None else factor * value

    def since(self, baseline: Node | None = None) -> str:
        """Return the time that *baseline*, or else the previous standings, are of; see `format_change`."""
        stage = self.standings.stage
        if baseline is not None:
            if not isinstance(baseline, Symbol) or baseline.name not in self._baselines:
                return "period"
            links = self.standings.bloc.links
            # A link may give the whole year's figure even at mid-year.
            if any(baseline.name in links.figures_of(unit, stage) for unit in links.figures):
                return "year"
        return "months" if is_half_year(stage) else "year"

    def changes(self, unit: str, outcomes: Sequence[Outcome]) -> Iterator[Outcome]:
        """Yield each figure behind *outcomes* that is known for both years, held against last year's."""
        told = set()
        for outcome in with_baselines(outcomes):
            if outcome.indicator.basis is Basis.BEFORE:
                told.add(outcome.indicator.result)
                if outcome.result is not None and outcome.reference is not None:
                    yield outcome
        for outcome in outcomes:
            share = outcome.indicator.share
            figure = share[0] if share else outcome.indicator.result
            if figure in told or not isinstance(figure, Symbol):
                continue
            told.add(figure)
            before = self.figure(unit, figure, None)
            is_known = before is not None and outcome.figures.get(figure) is not None
            if is_known and figure.quantity.unit in (Unit.COUNT, Unit.MONEY):
                yield _against(outcome, figure, None, before)

    def change_text(self, change: Outcome, language: Language) -> str:
        """Return one of `changes` in words, without the figure's title and value."""
        assert change.result is not None
        assert change.reference is not None
        indicator = change.indicator
        return format_change(
            as_decimal(change.result),
            as_decimal(change.reference),
            indicator.quantity,
            language,
            is_index=indicator.is_index,
            since=self.since(indicator.reference),
        )


def with_baselines(outcomes: Sequence[Outcome]) -> list[Outcome]:
    """Return *outcomes*, and one more for each pair `x`, `x_before` that only stands inside a computed figure."""
    told = {one.indicator.result for one in outcomes if one.indicator.basis is Basis.BEFORE}
    pairs = []
    for outcome in outcomes:
        figures = {figure.name: figure for figure in outcome.figures}
        for name, figure in figures.items():
            baseline = figures.get(name + BASELINE_SUFFIX)
            if (
                baseline is None
                or figure in told
                or baseline.quantity.unit is not figure.quantity.unit
            ):
                continue
            told.add(figure)
            pairs.append(_against(outcome, figure, baseline, outcome.figures[baseline]))
    return [*outcomes, *pairs]


def _against(
    outcome: Outcome, figure: Symbol, baseline: Symbol | None, before: Fraction | None
) -> Outcome:
    now = outcome.figures[figure]
    indicator = Indicator(figure, figure.quantity, Basis.BEFORE, baseline)
    return Outcome(outcome.line, indicator, now, before, {figure: now}, ())


def _factor(before: Measure, now: Measure | None) -> Fraction | None:
    """Return what turns last year's figure into this year's unit of measure; None where that is in doubt."""
    if now is None or has_unclear_unit(before.title.vi, now):
        return None
    return conversion_factor(before.title.vi, now)
