"""The units and figures of the year before, with which a paper compares this year's."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from fractions import Fraction
from functools import cached_property

from attrs import evolve, frozen

from covenant_rules.account.outcomes import Outcome
from covenant_rules.account.phrases import format_change
from covenant_rules.compiled.baselines import BASELINE_SUFFIX, baselines_of, same_months_figures
from covenant_rules.compiled.pairing import pair_measures
from covenant_rules.compiled.printed_numbers import round_without_crossing, to_finite_decimal
from covenant_rules.compiled.switches import id_at_period
from covenant_rules.files.links.meaning import conversion_factor, has_unclear_unit
from covenant_rules.formula.quantity import UNITS_IN_WORDS, Measure, Unit
from covenant_rules.formula.tree import Node, Symbol
from covenant_rules.formula.units_of_measure import split_unit
from covenant_rules.output.wording.pooling import Pooling, may_be_rank, pooling_of
from covenant_rules.output.wording.predecessors import Member, Predecessors
from covenant_rules.output.wording.typed_targets import measure_of, reported_as
from covenant_rules.scoring.evidence import evidence_of
from covenant_rules.scoring.score import score
from covenant_rules.scoring.standing import Standings
from covenant_rules.text.language import Language
from covenant_rules.text.stages import find_stage, is_half_year
from covenant_rules.wording.conditions import HUNDRED, PERCENT
from covenant_rules.wording.indicators import PLAN_NAMES, Basis, Indicator

# One part of an id that `import` makes from the number of a row, such as `II.3.a-1` or `muc-2`.
_PART_OF_NUMBER = re.compile(
    r"(?:[ivx]+|[a-z]|dd|ee|oo|ow|uw|muc)?(?:\d+(?:[a-z]|dd)?)?", re.IGNORECASE
)


@frozen
class LastYear:
    """Finds last year's figures: those of each unit's *predecessors*, or among this year's own."""

    standings: Standings
    previous: Standings | None
    predecessors: Predecessors

    @cached_property
    def _linked(self) -> set[str]:
        links = self.standings.bloc.links
        stage = self.standings.stage
        return {name for unit in links.figures for name in links.figures_of(unit, stage)}

    @cached_property
    def _baselines(self) -> set[str]:
        return same_months_figures(self.standings.covenant)

    @cached_property
    def _baseline_of(self) -> dict[str, str]:
        return baselines_of(self.standings.covenant)

    @cached_property
    def _partners(self) -> dict[int, dict[str, str]]:
        """Last year's id of each measure, in each bloc that a predecessor was in."""
        formers = (former for members in self.predecessors.values() for former in members)
        covenants = {former.bloc: former.standings.covenant for former in formers}
        return {
            bloc: pair_measures(self.standings.covenant, old) for bloc, old in covenants.items()
        }

    def figure(
        self, unit: str, measure: Symbol, period: str | None, *, in_rate: bool = False
    ) -> Fraction | None:
        """Return last year's figure for the same months: as the unit gives it now, or else as it did then."""
        given = self._given(unit, measure)
        declared = measure_of(self.standings, unit, measure.name)
        if given is not None or declared is None or unit not in self.predecessors:
            return given
        formers = self.predecessors[unit]
        adds_up = pooling_of(declared) is Pooling.SUM and (in_rate or not may_be_rank(declared))
        if len(formers) > 1 and not adds_up:
            return None
        total = Fraction(0)
        for former in formers:
            value = self._reported_then(former, declared, period)
            if value is None:
                return None
            total += value
        return total

    def share(
        self, unit: str, share: tuple[Symbol, Symbol], period: str | None
    ) -> tuple[Fraction, Fraction] | None:
        """Return last year's part and whole, if both are known."""
        part = self.figure(unit, share[0], period, in_rate=True)
        whole = self.figure(unit, share[1], period, in_rate=True)
        return None if part is None or whole is None else (part, whole)

    def _baseline(self, measure: Symbol) -> Symbol | None:
        name = self._baseline_of.get(measure.name)
        return None if name is None else Symbol(name, measure.quantity)

    def _given(self, unit: str, measure: Symbol) -> Fraction | None:
        """Return a unit's `x_before`, in the unit of measure of `x`."""
        baseline = self._baseline(measure)
        if baseline is None:
            return None
        standings = self.standings
        value = evidence_of(standings.bloc, standings.stage).of(unit).figures.get(baseline.name)
        if value is None or self.since(baseline) != self.since():
            return None
        measures = standings.covenant.measures
        return value * conversion_factor(measures[baseline.name].title.vi, measures[measure.name])

    def _name_then(self, former: Member, measure: Measure) -> str | None:
        """Return a predecessor's id of a measure. An author's id lasts, but the number of a row does not."""
        if all(map(_PART_OF_NUMBER.fullmatch, re.split("[.-]", measure.id))):
            return self._partners[former.bloc].get(measure.id)
        return reported_as(former.standings, former.unit, measure.id)

    def _reported_then(
        self, former: Member, measure: Measure, period: str | None
    ) -> Fraction | None:
        """Return the figure of a predecessor, in this year's unit of measure."""
        previous = former.standings
        name = self._name_then(former, measure)
        if name is None:
            return None
        declared = measure_of(previous, former.unit, name)
        if declared is None or declared.quantity.unit is not measure.quantity.unit:
            return None
        titles = {split_unit(one.title.vi)[0].casefold() for one in (declared, measure)}
        if previous is not self.previous and len(titles) > 1:
            return None  # another bloc may use the id for something else
        if has_unclear_unit(declared.title.vi, measure):
            return None
        evidence = evidence_of(previous.bloc, previous.stage).of(former.unit)
        value = evidence.figures.get(id_at_period(name, period))
        return None if value is None else value * conversion_factor(declared.title.vi, measure)

    def since(self, baseline: Node | None = None) -> str:
        """Return the time that *baseline*, or else the previous standings, are of; see `format_change`."""
        stage = self.standings.stage
        if baseline is not None:
            if not isinstance(baseline, Symbol) or baseline.name not in self._baselines:
                return "period"
            # A link may give the whole year's figure even at mid-year.
            if baseline.name in self._linked:
                return "year"
        return "months" if is_half_year(stage) else "year"

    def changes(
        self, unit: str, outcomes: Sequence[Outcome], period: str | None = None
    ) -> Iterator[Outcome]:
        """Yield each result of *outcomes* that is known for both years, held against last year's."""
        changes = [
            outcome
            for outcome in _with_baselines(outcomes)
            if outcome.indicator.basis is Basis.BEFORE
        ]
        for outcome in outcomes:
            if not outcome.indicator.is_index:
                changes += self._unscored_changes(unit, outcome, period)
        told = set()
        for change in changes:
            subject = change.indicator.share or change.indicator.result
            if subject not in told and change.result is not None and change.reference is not None:
                told.add(subject)
                yield change

    def _unscored_changes(
        self, unit: str, outcome: Outcome, period: str | None
    ) -> Iterator[Outcome]:
        """Yield a rate against last year's rate, and an amount against last year's amount."""
        indicator = outcome.indicator
        share = indicator.share
        amounts = [indicator.result]
        rate = self._rate_change(unit, outcome, period)
        if rate is not None:
            yield rate
        else:
            amounts += [one for one in outcome.figures if self._has_unscored_baseline(unit, one)]
        if share is not None and (is_of_plan(indicator) or share[0].quantity.unit is Unit.MONEY):
            amounts.append(share[0])
        for figure in outcome.figures:
            if figure in amounts and figure.quantity.unit not in (*UNITS_IN_WORDS, Unit.POINTS):
                baseline = None if self._given(unit, figure) is None else self._baseline(figure)
                yield _against(outcome, figure, baseline, self.figure(unit, figure, period))

    def _has_unscored_baseline(self, unit: str, measure: Symbol) -> bool:
        """Say whether a unit gave an `x_before` that none of its rules tells."""
        if self._given(unit, measure) is None:
            return False
        lines = self.standings[unit].card.filled.lines
        return not any(self._baseline_of[measure.name] in line.measures for line in lines)

    def _rate_change(self, unit: str, outcome: Outcome, period: str | None) -> Outcome | None:
        share = outcome.indicator.share
        if share is None or is_of_plan(outcome.indicator):
            return None
        part = outcome.figures.get(share[0])
        whole = outcome.figures.get(share[1])
        before = self.share(unit, share, period)
        if part is None or not whole or before is None or not before[1]:
            return None
        if outcome.result != 100 * part / whole:
            return None  # the rule caps this rate, and the capped one is printed
        indicator = evolve(outcome.indicator, basis=Basis.BEFORE, reference=None)
        return evolve(outcome, indicator=indicator, reference=100 * before[0] / before[1])

    def change_text(self, change: Outcome, language: Language) -> str:
        """Return one of `changes` in words, without the figure's title and value."""
        assert change.result is not None
        assert change.reference is not None
        indicator = change.indicator
        if indicator.share is not None:
            since = self.since(indicator.reference)
            return format_rate_change(change.result, change.reference, language, since)
        return format_change(
            to_finite_decimal(change.result),
            to_finite_decimal(change.reference),
            indicator.quantity,
            language,
            is_index=indicator.is_index,
            since=self.since(indicator.reference),
        )


def is_of_plan(indicator: Indicator) -> bool:
    """Say whether a share is an amount in per cent of its plan, which sectors name `x_plan`."""
    share = indicator.share
    return share is not None and share[1].name.rpartition("_")[2] in PLAN_NAMES


def format_rate_change(now: Fraction, before: Fraction, language: Language, since: str) -> str:
    """Return the change between two rates as they are printed; rounding never hides or turns it."""
    limits = [Fraction(0), HUNDRED.value]
    if now != before and round_without_crossing(now, *limits) == round_without_crossing(
        before, *limits
    ):
        limits.append((now + before) / 2)
    printed = round_without_crossing(now, *limits)
    printed_before = round_without_crossing(before, *limits)
    return format_change(printed, printed_before, PERCENT, language, since=since)


def _with_baselines(outcomes: Sequence[Outcome]) -> list[Outcome]:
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


def same_months_of(previous: Standings, stage: str) -> Standings | None:
    """Return a year's results for the months that *stage* covers, if it has them."""
    if is_half_year(previous.stage) == is_half_year(stage):
        return previous
    if find_stage(stage, previous.bloc.stages):
        return score(previous.bloc, stage=stage)
    return None


def linked_year_before(standings: Standings) -> Standings | None:
    """Return the source that is last year's edition of the same covenant, for the same months."""
    covenant = standings.covenant
    if covenant.year.last is None or any(not period.weight for period in covenant.periods):
        return None
    source: Standings
    for source in standings.bloc.sources.values():
        end = source.covenant.year.last
        is_year_before = end is not None and end.year == covenant.year.last.year - 1
        if is_year_before and source.covenant.id == covenant.id:
            same_months = same_months_of(source, standings.stage)
            if same_months is not None:
                return same_months
    return None
