"""Finds what a unit must report to get more points in one criterion, for the advice in its account.

A `Frame` holds the criterion's formulas, and a `Bench` their values for one unit, perhaps after some changes.
A `Lever` searches the values of one measure. In a covenant with periods, a figure is named `measure@period`.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from fractions import Fraction
from functools import cached_property
from operator import itemgetter

from attrs import frozen

from covenant_rules.advice.rescoring import POINTS_ROOT, Bench, Frame
from covenant_rules.advice.search import Lever, gain_together, levers_of
from covenant_rules.compiled.covenant import Covenant, Criterion
from covenant_rules.formula import tree
from covenant_rules.formula.quantity import Unit
from covenant_rules.formula.tree import symbols
from covenant_rules.scoring._shortcuts.generated_code import evaluate_with_generated_code
from covenant_rules.scoring.compiled import Compiled, compile_covenant
from covenant_rules.scoring.evaluation import Formulas
from covenant_rules.scoring.evidence import UnitEvidence
from covenant_rules.text.memo import once_per_value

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
    search = _searches(evidence.covenant, frozenset(evidence.report.stated))[criterion.id]
    return search.period_points(evidence)


def requirement_of(criterion: Criterion, evidence: UnitEvidence) -> Requirement | None:
    """Return the figures that give *criterion* its standard points, or else the most that was found.

    One change is preferred to several. With several periods, the advice is about the worst.
    It is None if no change was found that gains more here than it loses in other criteria.
    """
    search = _searches(evidence.covenant, frozenset(evidence.report.stated))[criterion.id]
    periods = search.short_periods(evidence)
    if not periods:  # nothing is lacking, or nothing that the unit's figures decide
        return None
    worst_period = periods[0]
    bench = Bench.of(search.frame(worst_period), evidence)
    # Each lever searches the values of one figure that advice may change.
    levers = [lever for lever in levers_of(bench) if search.may_move(lever)]
    improved = _best_change(bench, levers, criterion.points)
    if improved is None and len(levers) > 1:
        # No single figure gains, but several may, as in a checklist. Results are put before what they are shares of.
        levers.sort(key=search.position_of)
        improved = gain_together(bench, levers)
    if improved is None or not _gains_overall(bench, improved):
        return None
    # The changes are listed in the order in which the criterion reads its figures.
    values = {name: improved.changes[name] for name in bench.measures if name in improved.changes}
    return Requirement(values, improved.points, worst_period)


def _best_change(bench: Bench, levers: Sequence[Lever], standard: Fraction) -> Bench | None:
    """Return the unit's values after the best change of a single figure, or None if no such change gains.

    Each of *levers* searches one figure. The best change comes nearest to the *standard* points, and of equally good
    ones the smallest is taken.
    """
    candidates = []
    for lever in levers:
        lever.aim = standard  # this spares the search among values that all earn enough
        most_points = lever.most_points()
        if most_points <= bench.points:
            continue
        aim = min(most_points, standard)
        value = lever.nearest_value_where(lambda roots: roots[POINTS_ROOT] >= aim)  # noqa: B023  (called at once)
        # A value that is merely the figure's technical limit, such as a million cases, is no advice.
        if value is not None and not lever.is_technical_limit(value):
            # A number is preferred to a yes or no, which may be a fact about the unit.
            is_yes_no = lever.quantity.unit is Unit.YES_NO
            preference = (-aim, is_yes_no, abs(value - lever.value))
            candidates.append((preference, lever.measure, value))
    if not candidates:
        return None
    _, measure, value = min(candidates, key=itemgetter(0))
    return bench.moved(measure, value)


def _gains_overall(bench: Bench, moved: Bench) -> bool:
    """Say whether the criterion gains more than others lose that rest on the same figures."""
    # Right after its root, the frame computes the sum of the criterion's points and those of these others.
    place = bench.frame.calculation.results[len(bench.frame.roots)]
    before = bench.numbers[place]
    after = moved.numbers[place]
    return before is None or after is None or Fraction(*after) > Fraction(*before)


class _CriterionSearch:
    """What the search within one criterion needs, shared by all units that signed the covenant."""

    def __init__(self, compiled: Compiled, criterion: Criterion) -> None:
        self._compiled = compiled
        self._criterion = criterion
        self._periods = compiled.formula.periods
        self._frames: dict[str | None, Frame] = {}

    def may_move(self, lever: Lever) -> bool:
        """Say whether advice may change this figure: no judgement, nor one that is compared across a large bloc."""
        if lever.measure.partition("@")[0] in self._judged:
            return False
        units = lever.bench.evidence.bloc.registrations
        return not lever.dependents.aggregates or len(units) <= MOST_COMPARED

    def position_of(self, lever: Lever) -> int:
        """Return where a figure stands in the evidence of the lines; rules name a result before its base."""
        sources = (
            source.node for line in self._criterion.lines for source in line.sources.values()
        )
        names = [symbol.name for symbol in symbols(*sources)]
        measure = lever.measure.partition("@")[0]
        return names.index(measure) if measure in names else len(names)

    def short_periods(self, evidence: UnitEvidence) -> list[str | None]:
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

    def frame(self, period: str | None) -> Frame:
        """Return the frame whose root is the criterion's points in *period*.

        It also computes their sum with the criteria that share a measure, to show what a change costs there.
        """
        if period not in self._frames:
            nodes = self._periods[period].nodes
            points = nodes[self._criterion.id].points
            with_sharing = tree.add(points, *(nodes[other].points for other in self._sharing))
            # The search stops wherever a comparison turns, so it stops where the standard is reached.
            is_full = tree.at_least(points, tree.constant(self._criterion.points))
            lines = list(self._criterion.lines)
            self._frames[period] = Frame(self._compiled, lines, [points], [with_sharing, is_full])
        return self._frames[period]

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


@once_per_value
def _searches(covenant: Covenant, stated: frozenset[str]) -> Mapping[str, _CriterionSearch]:
    compiled = compile_covenant(covenant, stated)
    return {
        criterion.id: _CriterionSearch(compiled, criterion)
        for criterion in compiled.covenant.criteria
    }
