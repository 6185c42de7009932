"""Last year's figures, with which a paper compares this year's.

A unit may report last year's value of a measure `x` now, as its *baseline* `x_before`. Otherwise the value is taken
from last year's reports of its predecessors.
A *change* is an outcome whose reference is the earlier value of its result, so that its basis is `BEFORE`.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from fractions import Fraction
from functools import cached_property

from attrs import evolve, frozen

from covenant_rules._common.language import Language
from covenant_rules._common.stages import find_stage, is_half_year
from covenant_rules._engine.compiled.baselines import (
    BASELINE_SUFFIX,
    baselines_of,
    same_months_figures,
)
from covenant_rules._engine.compiled.bloc import refusals_at
from covenant_rules._engine.compiled.pairing import pair_measures
from covenant_rules._engine.compiled.printed_numbers import (
    round_without_crossing,
    to_finite_decimal,
)
from covenant_rules._engine.compiled.switches import id_at_period
from covenant_rules._engine.formula.quantity import UNITS_IN_WORDS, Measure, Unit
from covenant_rules._engine.formula.tree import Node, Symbol
from covenant_rules._engine.formula.units_of_measure import split_unit
from covenant_rules._engine.scoring.evidence import evidence_of
from covenant_rules._engine.scoring.score import score
from covenant_rules._engine.scoring.standing import Standings
from covenant_rules._engine.scoring.unconfirmed import as_source
from covenant_rules._explain.account.outcomes import Outcome
from covenant_rules._explain.account.phrases import format_change
from covenant_rules._explain.rules.conditions import HUNDRED, PERCENT
from covenant_rules._explain.rules.indicators import PLAN_NAMES, Basis, Indicator
from covenant_rules._load.links.meaning import conversion_factor, has_unclear_unit
from covenant_rules._office.narrative.pooling import Pooling, may_be_rank, pooling_of
from covenant_rules._office.narrative.predecessors import Member, Predecessors
from covenant_rules._office.narrative.row_numbers import is_row_number
from covenant_rules._office.narrative.typed_targets import measure_of, reported_as


@frozen
class LastYear:
    """Finds last year's figures: those of each unit's *predecessors*, or among this year's own."""

    standings: Standings
    previous: Standings | None
    predecessors: Predecessors

    @cached_property
    def _linked(self) -> set[str]:
        """The measures whose figures come from another year through a link."""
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
        formers = (
            former
            for by_period in self.predecessors.values()
            for members in by_period.values()
            for former in members
        )
        covenants = {former.bloc: former.standings.covenant for former in formers}
        return {
            bloc: pair_measures(self.standings.covenant, old) for bloc, old in covenants.items()
        }

    def earlier_value(
        self, unit: str, measure: Symbol, period: str | None, *, in_rate: bool = False
    ) -> Fraction | None:
        """Return last year's value of a unit's figure for the same months; None if there is none to compare with.

        A value that the unit reports now as last year's goes first. Otherwise it is read from last year's reports.
        *in_rate* says that the figure is the part or the whole of a rate, and so is surely no place in a ranking.
        """
        baseline = self._reported_baseline(unit, measure)
        declared = measure_of(self.standings, unit, measure.name)
        predecessors = self.predecessors.get(unit, {}).get(period)
        if baseline is not None or declared is None or predecessors is None:
            return baseline
        # A merged unit's value is the sum over its former units, which makes no sense for means or ranks.
        adds_up = pooling_of(declared) is Pooling.SUM and (in_rate or not may_be_rank(declared))
        if len(predecessors) > 1 and not adds_up:
            return None
        total = Fraction(0)
        for former in predecessors:
            value = self._reported_then(former, declared, period)
            if value is None:  # a partial sum would look like growth
                return None
            total += value
        return total

    def share(
        self, unit: str, share: tuple[Symbol, Symbol], period: str | None
    ) -> tuple[Fraction, Fraction] | None:
        """Return last year's part and whole, if both are known."""
        part = self.earlier_value(unit, share[0], period, in_rate=True)
        whole = self.earlier_value(unit, share[1], period, in_rate=True)
        return None if part is None or whole is None else (part, whole)

    def _baseline_symbol(self, measure: Symbol) -> Symbol | None:
        name = self._baseline_of.get(measure.name)
        return None if name is None else Symbol(name, measure.quantity)

    def _reported_baseline(self, unit: str, measure: Symbol) -> Fraction | None:
        """Return a unit's `x_before` in the unit of measure of `x`; None unless it covers the same months."""
        baseline = self._baseline_symbol(measure)
        if baseline is None:
            return None
        standings = self.standings
        value = evidence_of(standings.bloc, standings.stage).of(unit).figures.get(baseline.name)
        if value is None:
            return None
        # At mid-year, a baseline that covers all of last year cannot be compared.
        time_of_baseline = self.earlier_time(baseline)
        time_to_compare_with = self.earlier_time()
        if time_of_baseline != time_to_compare_with:
            return None
        measures = standings.covenant.measures
        return value * conversion_factor(measures[baseline.name].title.vi, measures[measure.name])

    def _name_then(self, former: Member, measure: Measure) -> str | None:
        """Return the id under which a predecessor reported a measure last year."""
        if is_row_number(measure.id, self.standings.covenant.nodes):
            return self._partners[former.bloc].get(measure.id)
        return reported_as(former.standings, former.unit, measure.id)

    def _reported_then(
        self, former: Member, measure: Measure, period: str | None
    ) -> Fraction | None:
        """Return a predecessor's figure in this year's unit of measure; None unless it surely means the same."""
        previous = former.standings
        name = self._name_then(former, measure)
        if name is None:
            return None  # last year's covenant has no counterpart of the measure
        declared = measure_of(previous, former.unit, name)
        if declared is None or declared.quantity.unit is not measure.quantity.unit:
            return None  # it was not declared then, or was another kind of number
        title_then, _ = split_unit(declared.title.vi)
        title_now, _ = split_unit(measure.title.vi)
        is_from_other_bloc = previous is not self.previous
        if is_from_other_bloc and title_then.casefold() != title_now.casefold():
            return None  # another bloc may use the id for something else
        if has_unclear_unit(declared.title.vi, measure):
            return None  # the titles do not show how one year's unit converts to the other's
        evidence = evidence_of(previous.bloc, previous.stage).of(former.unit)
        value = evidence.figures.get(id_at_period(name, period))
        return None if value is None else value * conversion_factor(declared.title.vi, measure)

    def earlier_time(self, baseline: Node | None = None) -> str:
        """Return the key for the time that a figure is compared with: "months", "year" or "period".

        They are worded as the same months of last year, last year, and the previous period.
        *baseline* is the figure that a rule compares with. Without one, the comparison is with last year's standings.
        """
        stage = self.standings.stage
        if baseline is not None:
            if not isinstance(baseline, Symbol) or baseline.name not in self._baselines:
                return "period"  # it is not known to be last year's figure
            # A link may give the whole year's figure even at mid-year.
            if baseline.name in self._linked:
                return "year"
        return "months" if is_half_year(stage) else "year"

    def changes(
        self, unit: str, outcomes: Sequence[Outcome], period: str | None = None
    ) -> Iterator[Outcome]:
        """Yield a comparison with last year for each rate or amount of *outcomes* that is known for both years.

        Each is yielded once. If a rule itself compares it with last year, that comparison is the one that is kept,
        so that the paper agrees with the points.
        """
        changes = [
            outcome
            for outcome in _with_baselines(outcomes)
            if outcome.indicator.basis is Basis.BEFORE
        ]
        for outcome in outcomes:
            if not outcome.indicator.is_index:  # an index is a comparison already
                changes += self._unscored_changes(unit, outcome, period)
        seen = set()
        for change in changes:
            key = change.indicator.share or change.indicator.result
            if key not in seen and change.result is not None and change.reference is not None:
                seen.add(key)
                yield change

    def _unscored_changes(
        self, unit: str, outcome: Outcome, period: str | None
    ) -> Iterator[Outcome]:
        """Yield the comparisons with last year that a report adds for its readers, although no rule scores them.

        A rate such as 26/27 is compared as a rate. Its 26 and 27 would only clutter the report,
        so a figure is compared only if it is a result in its own right, or if the unit wants that.
        """
        rate_change = self._rate_change(unit, outcome, period)
        if rate_change is not None:
            yield rate_change
        for figure in outcome.figures:
            if figure.quantity.unit in (*UNITS_IN_WORDS, Unit.POINTS):
                continue  # dates, levels and points are not compared between years
            # A unit that gave last year's value, though no rule asks for it, wants a comparison.
            # That of the rate will do, if there is one.
            is_wanted = rate_change is None and self._has_unscored_baseline(unit, figure)
            if is_wanted or _is_result_in_own_right(figure, outcome.indicator):
                is_baseline_reported = self._reported_baseline(unit, figure) is not None
                baseline = self._baseline_symbol(figure) if is_baseline_reported else None
                yield _change_of(
                    outcome, figure, baseline, self.earlier_value(unit, figure, period)
                )

    def _has_unscored_baseline(self, unit: str, measure: Symbol) -> bool:
        """Say whether a unit gave an `x_before` that none of its rules uses."""
        if self._reported_baseline(unit, measure) is None:
            return False
        lines = self.standings[unit].card.filled.lines
        return not any(self._baseline_of[measure.name] in line.measures for line in lines)

    def _rate_change(self, unit: str, outcome: Outcome, period: str | None) -> Outcome | None:
        """Return a rate with last year's rate as its reference; None unless both can be computed."""
        share = outcome.indicator.share
        if share is None or is_of_plan(outcome.indicator):
            return None  # no rate, or a per cent of a plan, for which the amount is compared
        part, whole = (outcome.figures.get(figure) for figure in share)
        before = self.share(unit, share, period)
        if part is None or not whole or before is None:
            return None
        part_before, whole_before = before
        if not whole_before:
            return None
        if outcome.result != 100 * part / whole:
            return None  # the rule caps this rate, and the capped one is printed
        indicator = evolve(outcome.indicator, basis=Basis.BEFORE, reference=None)
        return evolve(outcome, indicator=indicator, reference=100 * part_before / whole_before)

    def change_text(self, change: Outcome, language: Language) -> str:
        """Return a change in words, such as "up 20 (25 %) on last year (80)"."""
        assert change.result is not None
        assert change.reference is not None
        indicator = change.indicator
        if indicator.share is not None:
            since = self.earlier_time(indicator.reference)
            return format_rate_change(change.result, change.reference, language, since)
        return format_change(
            to_finite_decimal(change.result),
            to_finite_decimal(change.reference),
            indicator.quantity,
            language,
            is_index=indicator.is_index,
            since=self.earlier_time(indicator.reference),
        )


def is_of_plan(indicator: Indicator) -> bool:
    """Say whether a share is an amount in per cent of its plan, which sectors name `x_plan`."""
    share = indicator.share
    return share is not None and share[1].name.rpartition("_")[2] in PLAN_NAMES


def _is_result_in_own_right(figure: Symbol, indicator: Indicator) -> bool:
    """Say whether *figure* is itself the result, or is the part of a share and is money or what was done of a plan."""
    if figure == indicator.result:
        return True
    if indicator.share is None:
        return False
    part, _whole = indicator.share
    return figure == part and (is_of_plan(indicator) or part.quantity.unit is Unit.MONEY)


def format_rate_change(now: Fraction, before: Fraction, language: Language, since: str) -> str:
    """Return the change between two rates as they are printed; rounding never hides or turns it."""
    limits = [Fraction(0), HUNDRED.value]
    printed_now = round_without_crossing(now, *limits)
    printed_before = round_without_crossing(before, *limits)
    if now != before and printed_now == printed_before:
        # They would look equal, so each gets the decimals that keep it on its side of the middle.
        limits.append((now + before) / 2)
        printed_now = round_without_crossing(now, *limits)
        printed_before = round_without_crossing(before, *limits)
    return format_change(printed_now, printed_before, PERCENT, language, since=since)


def _with_baselines(outcomes: Sequence[Outcome]) -> list[Outcome]:
    """Return *outcomes*, plus a comparison with last year for each figure whose baseline they use but do not show.

    A rule may score the growth that is computed from `revenue` and `revenue_before`. Its result is then only
    a per cent, so an outcome is added that holds `revenue` itself against `revenue_before`.
    """
    # A result that is a single figure is that figure's symbol, so the symbols below can be found among these.
    already_compared = {
        outcome.indicator.result for outcome in outcomes if outcome.indicator.basis is Basis.BEFORE
    }
    changes = []
    for outcome in outcomes:
        value_by_symbol = outcome.figures
        symbol_by_name = {symbol.name: symbol for symbol in value_by_symbol}
        for name, symbol in symbol_by_name.items():
            baseline = symbol_by_name.get(name + BASELINE_SUFFIX)
            if baseline is None or symbol in already_compared:
                continue
            if baseline.quantity.unit is symbol.quantity.unit:
                already_compared.add(symbol)
                changes.append(_change_of(outcome, symbol, baseline, value_by_symbol[baseline]))
    return [*outcomes, *changes]


def _change_of(
    outcome: Outcome, figure: Symbol, baseline: Symbol | None, before: Fraction | None
) -> Outcome:
    """Return a change that holds one *figure* of an outcome against its value *before*."""
    now = outcome.figures[figure]
    indicator = Indicator(figure, figure.quantity, Basis.BEFORE, baseline)
    return Outcome(
        outcome.line, indicator, result=now, reference=before, figures={figure: now}, limits=()
    )


def same_months_of(previous: Standings, stage: str) -> Standings | None:
    """Return a year's results for the months that *stage* covers, if it has them."""
    if is_half_year(previous.stage) == is_half_year(stage):
        return previous
    if find_stage(stage, previous.bloc.stages) and not refusals_at(previous.bloc, stage):
        return score(as_source(previous.bloc), stage=stage)
    return None


def linked_year_before(standings: Standings) -> Standings | None:
    """Return last year's standings for the same months, if this year links to them under the same covenant's id."""
    covenant = standings.covenant
    # Without an end date the year before is unknown. If only some periods are scored, no source covers just those.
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
