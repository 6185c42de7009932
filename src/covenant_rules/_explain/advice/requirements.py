"""Finds what a unit must report to get more points in one criterion, for the advice in its account."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from fractions import Fraction
from functools import cached_property
from operator import itemgetter

from attrs import frozen

from covenant_rules._common.memo import once_per_value
from covenant_rules._engine.compiled.covenant import Covenant, Criterion
from covenant_rules._engine.formula import tree
from covenant_rules._engine.formula.quantity import Unit
from covenant_rules._engine.formula.tree import symbols
from covenant_rules._engine.scoring._shortcuts.generated_code import evaluate_with_generated_code
from covenant_rules._engine.scoring.compiled import Compiled, compile_covenant
from covenant_rules._engine.scoring.evaluation import Formulas
from covenant_rules._engine.scoring.evidence import UnitEvidence
from covenant_rules._engine.scoring.shared_formula import shared_rows
from covenant_rules._explain.advice.rescoring import POINTS_ROOT, SharedFormulas, UnitValues
from covenant_rules._explain.advice.search import FigureSearch, figure_searches, gain_together

JUDGEMENT = "core.graded"
# Each value that is tried takes an aggregate anew, and every unit has an account.
MOST_COMPARED = 200


@frozen
class Requirement:
    """The *values* of measures that together give a criterion more *points*, in one period or in the year."""

    values: Mapping[str, Fraction]
    points: Fraction
    period: str | None


def period_points(criterion: Criterion, evidence: UnitEvidence) -> dict[str | None, Fraction]:
    """Return the points of *criterion* in each period in which they are known."""
    return _adviser_for(criterion, evidence).period_points(evidence)


def requirement_of(criterion: Criterion, evidence: UnitEvidence) -> Requirement | None:
    """Return the figures that give *criterion* its standard points, or else the most that was found.

    One change is preferred to several. With several periods, the advice is about the worst.
    It is None if no change was found that gains more here than it loses in other criteria.
    """
    adviser = _adviser_for(criterion, evidence)
    periods = adviser.lacking_periods_worst_first(evidence)
    if not periods:  # nothing is lacking, or nothing that the unit's figures decide
        return None
    worst_period = periods[0]
    unit_values = UnitValues.of(adviser.formulas_in(worst_period), evidence)
    searches = [search for search in figure_searches(unit_values) if adviser.may_move(search)]
    improved = _best_change(unit_values, searches, criterion.points)
    if improved is None and len(searches) > 1:
        # No single figure gains, but several may, as in a checklist.
        # They are passed in the order of the rule's inputs, where files on time come before files received.
        searches.sort(key=adviser.order_among_inputs)
        improved = gain_together(unit_values, searches)
    if improved is None or not _gains_overall(unit_values, improved):
        return None
    # The changes are listed in the order in which the criterion reads its figures.
    values = {
        name: improved.changes[name] for name in unit_values.measures if name in improved.changes
    }
    return Requirement(values, improved.points, worst_period)


def _best_change(
    unit_values: UnitValues, searches: Sequence[FigureSearch], standard: Fraction
) -> UnitValues | None:
    """Return the unit's values after the best change of a single figure, or None if no such change gains.

    The best change comes nearest to the *standard* points, and of equally good ones the smallest is taken.
    """
    candidates = []
    for search in searches:
        search.aim = standard  # this spares the search among values that all earn enough
        most_points = search.most_points()
        if most_points <= unit_values.points:
            continue
        aim = min(most_points, standard)
        value = search.nearest_value_where(lambda roots: roots[POINTS_ROOT] >= aim)  # noqa: B023  (called at once)
        # A value that is merely the figure's technical limit, such as a million cases, is no advice.
        if value is not None and not search.is_technical_limit(value):
            # A number is preferred to a yes or no, which may be a fact about the unit.
            is_yes_no = search.quantity.unit is Unit.YES_NO
            preference = (-aim, is_yes_no, abs(value - search.value))
            candidates.append((preference, search.measure, value))
    if not candidates:
        return None
    _, measure, value = min(candidates, key=itemgetter(0))
    return unit_values.moved(measure, value)


def _gains_overall(unit_values: UnitValues, moved: UnitValues) -> bool:
    """Say whether the criterion gains more than others lose that rest on the same figures."""
    # The first formula after the roots is the sum of the criterion's points and those of these others.
    place = unit_values.formulas.calculation.results[len(unit_values.formulas.root_places)]
    before = unit_values.numbers[place]
    after = moved.numbers[place]
    return before is None or after is None or Fraction(*after) > Fraction(*before)


class _CriterionAdviser:
    """What the search within one criterion needs, shared by all units that signed the covenant."""

    def __init__(self, compiled: Compiled, criterion: Criterion) -> None:
        self._compiled = compiled
        self._criterion = criterion
        self._periods = compiled.formula.periods
        self._formulas_by_period: dict[str | None, SharedFormulas] = {}

    def may_move(self, search: FigureSearch) -> bool:
        """Say whether advice may change this figure: no judgement, nor one that is compared across a large bloc."""
        if search.measure.partition("@")[0] in self._judged:
            return False
        units = search.unit_values.evidence.bloc.registrations
        return not search.figure.aggregates or len(units) <= MOST_COMPARED

    def order_among_inputs(self, search: FigureSearch) -> int:
        """Return where a figure stands among the inputs of the lines; rules name a result before its whole."""
        sources = (
            source.node for line in self._criterion.lines for source in line.sources.values()
        )
        names = [symbol.name for symbol in symbols(*sources)]
        measure = search.measure.partition("@")[0]
        return names.index(measure) if measure in names else len(names)

    def lacking_periods_worst_first(self, evidence: UnitEvidence) -> list[str | None]:
        """Return the periods in which the unit's figures give less than the standard, the worst first."""
        if self._measures <= self._judged:  # only judgements, on which there is no advice
            return []
        # Figures change nothing in a period in which the criterion is exempt, or its points are stated.
        is_from_figures = evidence.participation.is_scored_from_evidence
        periods = [period for period in self._periods if is_from_figures(self._criterion, period)]
        if len(self._periods) == 1:  # nothing to choose from, so the points are not computed
            return periods
        points = self.period_points(evidence)
        short = [
            period
            for period in periods
            if period in points and points[period] < self._criterion.points
        ]
        return sorted(short, key=points.__getitem__)

    def period_points(self, evidence: UnitEvidence) -> dict[str | None, Fraction]:
        """Return the points of each period in which they are known."""
        numbers = evaluate_with_generated_code(self._points, evidence).results
        known = zip(self._periods, numbers, strict=True)
        return {period: Fraction(*number) for period, number in known if number}

    def formulas_in(self, period: str | None) -> SharedFormulas:
        """Return the formulas whose root is the criterion's points in *period*.

        They also give its sum with the criteria that share a measure, to show what a change costs there.
        """
        if period not in self._formulas_by_period:
            nodes = self._periods[period].nodes
            points = nodes[self._criterion.id].points
            with_sharing = tree.add(points, *(nodes[other].points for other in self._sharing))
            # A search tries the values at which any comparison flips. This one is added so that it also tries
            # the value that just earns the standard points.
            is_full = tree.at_least(points, tree.constant(self._criterion.points))
            lines = list(self._criterion.lines)
            self._formulas_by_period[period] = SharedFormulas(
                self._compiled, lines, roots=[points], more=[with_sharing, is_full]
            )
        return self._formulas_by_period[period]

    @cached_property
    def _points(self) -> Formulas:
        return Formulas(
            formula.nodes[self._criterion.id].points for formula in self._periods.values()
        )

    @cached_property
    def _measures(self) -> set[str]:
        return {key[-1] for line in self._criterion.lines for _, key in line.roles}

    @cached_property
    def _sharing(self) -> list[str]:
        """The other criteria that rest on one of its measures."""
        return [
            other.id
            for other in self._compiled.covenant.criteria
            if other is not self._criterion
            if any(self._measures.intersection(line.measures) for line in other.lines)
        ]

    @cached_property
    def _judged(self) -> set[str]:
        """The measures that are somebody's judgement; "must reach the full points" would tell nothing."""
        lines = (line for line in self._criterion.lines if line.rule.id == JUDGEMENT)
        marks = {symbol.name for symbol in symbols(*(line.formula for line in lines))}
        return marks | self._compiled.covenant.jurors.keys()


def _adviser_for(criterion: Criterion, evidence: UnitEvidence) -> _CriterionAdviser:
    rows = shared_rows(evidence.shared_covenant, evidence.participation.stated)
    return _advisers(evidence.covenant, rows)[criterion.id]


@once_per_value
def _advisers(covenant: Covenant, stated: frozenset[str]) -> Mapping[str, _CriterionAdviser]:
    compiled = compile_covenant(covenant, stated)
    return {
        criterion.id: _CriterionAdviser(compiled, criterion)
        for criterion in compiled.covenant.criteria
    }
