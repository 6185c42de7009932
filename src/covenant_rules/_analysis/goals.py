"""Goal seek: the cheapest changes of figures by which a unit reaches a rank, a total or a class.

Where classes or other units depend on a change, the whole bloc is scored anew.
"""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Iterator, Mapping, Sequence
from fractions import Fraction
from functools import cached_property

from attrs import evolve, frozen

from covenant_rules._analysis.gains import (
    nearest_plausible_value,
    title_of,
    values_of_unit,
    with_figures,
)
from covenant_rules._engine.compiled.bloc import Bloc, fill
from covenant_rules._engine.compiled.covenant import underlying_measures
from covenant_rules._engine.compiled.switches import aggregated_measures
from covenant_rules._engine.formula.interval import Interval
from covenant_rules._engine.model.terms import Method
from covenant_rules._engine.scoring.ranking import compared_total, rank
from covenant_rules._engine.scoring.score import rank_cards, score
from covenant_rules._engine.scoring.standing import Position, Result, Standings
from covenant_rules._explain.advice.requirements import requirement_of
from covenant_rules._explain.advice.rescoring import POINTS_ROOT, UnitValues
from covenant_rules._explain.advice.search import FigureSearch, figure_searches
lazy from covenant_rules._common.language import Text
lazy from covenant_rules._engine.awards.conclude import apply_policy
lazy from covenant_rules._engine.formula.quantity import Quantity
lazy from covenant_rules._engine.model.policy import ClassRule
lazy from covenant_rules._engine.scoring.scorecard import Scorecard

MOST_CHANGES = 3


@frozen
class Goal:
    """A rank or better, a total as the covenant rounds it, or a class or better; one of the three."""

    rank: int | None = None
    total: Fraction | None = None
    class_id: str | None = None


@frozen
class EvidenceChange:
    """One measure with another value; its cost is the change as a share of the measure's range."""

    measure: str
    title: Text
    quantity: Quantity
    before: Fraction
    after: Fraction
    cost: Fraction


@frozen
class Way:
    """Changes that reach a goal, their cost together, and the exact total, printed total and rank they bring."""

    changes: tuple[EvidenceChange, ...]
    exact: Fraction | None
    total: Fraction | None
    rank: int | None
    cost: Fraction


@frozen
class GoalSearchResult:
    """What was found for a goal.

    Attributes:
        open: the goal cannot be judged: evidence is missing, or the unit has no rank.
        held_back: the points reach the class, but a floor, a condition, a veto or its quota does not
            let the unit have it; more points alone do not help.
        ways: for each single measure that suffices its nearest change, the cheapest first.
        combined: where none suffices, a few changes together, not claimed to be the cheapest.
    """

    unit: str
    goal: Goal
    open: bool = False
    reached: bool = False
    held_back: bool = False
    ways: tuple[Way, ...] = ()
    combined: Way | None = None


def seek_goal(standings: Standings, unit: str, goal: Goal) -> GoalSearchResult:
    """Return how *unit* reaches *goal*, the reports of all other units unchanged."""
    policy = standings.bloc.awards
    result = standings[unit]
    # If the goal is a class, any better class does too. For another goal, `good_enough` stays empty.
    classes = () if policy is None or goal.class_id is None else policy.classes  # the best first
    goal_index = [str(rule.id) for rule in classes].index(goal.class_id) if goal.class_id else 0
    good_enough = classes[: goal_index + 1]

    blank_result = GoalSearchResult(unit, goal)
    worst_rank = result.position.worst  # it holds whatever the missing figures turn out to be
    if goal.rank is not None and worst_rank is not None and worst_rank <= goal.rank:
        return evolve(blank_result, reached=True)
    if result.card.total.exact is None or (goal.rank is not None and result.position.rank is None):
        # Without a known total or rank, the search has no starting point.
        return evolve(blank_result, open=True)

    unit_values = values_of_unit(
        standings.bloc, standings.stage, unit, with_ties=goal.rank is not None
    )
    seeker = _Seeker(unit, goal, standings, unit_values, _compared(standings.bloc), good_enough)
    if seeker.has_enough_points(result.card):
        is_granted = seeker.is_granted  # a quota or a condition may still deny a class
        return evolve(blank_result, reached=is_granted, held_back=not is_granted)
    # Changes of several figures together are looked for only if no single figure is enough.
    ways = seeker.single_ways()
    return evolve(blank_result, ways=ways, combined=None if ways else seeker.combined_way())


def _compared(bloc: Bloc) -> set[str]:
    """Return the measures of which some unit's covenant takes an aggregate over the bloc."""
    filled = (fill(bloc.covenant, registration) for registration in bloc.registrations)
    covenants = {id(covenant): covenant for covenant in filled}.values()
    formulas = [line.formula for covenant in covenants for line in covenant.lines]
    formulas += [
        breaker.source.node for breaker in bloc.covenant.ranking.tie_breakers if breaker.source
    ]
    names = aggregated_measures(formulas)
    return {measure for name in names for measure in underlying_measures(name, bloc.covenant)}


@frozen(eq=False)
class _Seeker:
    """The search of one unit for its goal, from the standings that the changes *made* so far bring."""

    unit: str
    goal: Goal
    standings: Standings
    unit_values: UnitValues
    compared: set[str]  # the measures that move the points or tie-breakers of other units too
    classes: Sequence[ClassRule] = ()  # the class that is sought and the better ones
    made: tuple[EvidenceChange, ...] = ()

    def has_enough_points(self, card: Scorecard) -> bool:
        """Say whether the points of *card* reach the goal."""
        total = card.total.exact
        policy = self.standings.bloc.awards
        if self.goal.rank is not None:
            # For rank 3, the unit must not be behind the third best of the others, if there are so many.
            rivals = self._rivals[self.goal.rank - 1 :]
            return not rivals or self._is_level_or_ahead(card, rivals[0])
        if self.goal.class_id is not None:
            # The awards say whether classes go by the rounded total or by the exact one.
            points = total if policy is None or policy.rounded else card.unrounded.exact
            return points is not None and any(rule.points.holds(points) for rule in self.classes)
        return self.goal.total is not None and total is not None and total >= self.goal.total

    @cached_property
    def _rivals(self) -> Sequence[Scorecard]:
        """The other ranked units of its bloc, best first; where ties skip no rank (1, 1, 2), one for each rank."""
        own_bloc = self.standings[self.unit].card.bloc
        cards = (result.card for result in self.standings)
        others = [card for card in cards if card.unit != self.unit and card.bloc == own_bloc]
        rivals = [
            rival for rival in rank_cards(self.standings.bloc, others) if rival.rank is not None
        ]
        if self.standings.covenant.ranking.method is Method.DENSE:
            rivals = list({rival.rank: rival for rival in rivals}.values())
        return [rival.card for rival in rivals]

    @cached_property
    def _registration_order(self) -> Mapping[str, int]:
        registrations = self.standings.bloc.registrations
        return {registration.unit: index for index, registration in enumerate(registrations)}

    def _is_level_or_ahead(self, card: Scorecard, rival: Scorecard) -> bool:
        """Say whether *card* is first, perhaps jointly, when it is ranked against *rival* alone."""
        pair = sorted((card, rival), key=lambda member: self._registration_order[member.unit])
        return rank(pair, self.standings.covenant)[pair.index(card)].rank == 1

    def _place(self, card: Scorecard) -> int | None:
        """Return the place that *card* brings the unit; None where units have none yet."""
        if self.standings[self.unit].rank is None:
            return None
        # The rivals are sorted best first. So find the first of them that the card is not behind (True, or 1).
        rivals_ahead = bisect_left(
            self._rivals, 1, key=lambda rival: self._is_level_or_ahead(card, rival)
        )
        return rivals_ahead + 1

    @property
    def is_granted(self) -> bool:
        """Whether the unit has the class that is sought, or a better one; true of other goals."""
        if self.goal.class_id is None:
            return True
        return apply_policy(self.standings).classes[self.unit] in {rule.id for rule in self.classes}

    @cached_property
    def searches(self) -> list[FigureSearch]:
        """A search for each figure that may still be changed."""
        return [
            search
            for search in figure_searches(self.unit_values)
            if search.measure not in self.unit_values.changes
        ]

    def single_ways(self) -> tuple[Way, ...]:
        """Return for each measure the nearest change that, after those made, reaches the goal."""
        ways = []
        for search in self.searches:
            value = nearest_plausible_value(
                search, lambda roots: self.has_enough_points(self._card(roots))
            )
            way = None if value is None else self.after({search.measure: value}).way()
            if way is None and self._is_compared(search.measure):
                # Where units are compared, a better result may also lower the points of the others.
                # The search above does not see that, so the best value is tried with the whole bloc scored anew.
                value = _best_value(search)
                way = None if value is None else self.after({search.measure: value}).way()
            if way is not None:
                ways.append(way)
        return tuple(sorted(ways, key=lambda way: way.cost))

    def way(self) -> Way | None:
        """Return the changes made, if they reach the goal."""
        result = self.standings[self.unit]
        card = result.card
        if not (self.has_enough_points(card) and self.is_granted):
            return None
        cost = sum((change.cost for change in self.made), Fraction(0))
        return Way(self.made, card.unrounded.exact, card.total.exact, result.position.rank, cost)

    def _is_compared(self, measure: str) -> bool:
        return measure.partition("@")[0] in self.compared

    def _card(self, roots: Sequence[Fraction]) -> Scorecard:
        """Return the unit's card with the totals in *roots*, and with the tie-breakers if those are among them."""
        card = self.standings[self.unit].card
        unrounded, total, *ties = map(Interval.point, roots)
        return evolve(card, unrounded=unrounded, total=total, ties=tuple(ties) or card.ties)

    def _lacks_tie_breakers(self, card: Scorecard) -> bool:
        """Say whether tie-breakers decide the place of *card*, although only a search for a rank updates them."""
        covenant = self.standings.covenant
        if self.goal.rank is not None or not covenant.ranking.tie_breakers:
            return False
        if self.made and self.standings[self.unit].rank is None:
            return True  # an earlier change may have led to an open tie
        total = compared_total(card, covenant)
        return any(compared_total(rival, covenant) == total for rival in self._rivals)

    def after(self, values: Mapping[str, Fraction]) -> _Seeker:
        """Return a new search that starts from the standings as they would be if the unit reported *values*.

        Scoring the whole bloc again is slow, so it is done only where the unit's new totals do not tell enough.
        """
        stage = self.standings.stage
        bloc = with_figures(self.standings.bloc, self.standings.bloc.at(stage)[self.unit], values)
        unit_values = self.unit_values
        for measure, value in values.items():
            unit_values = unit_values.moved(measure, value)
        moves_others = any(map(self._is_compared, values))
        needs_whole_bloc = self.classes or moves_others or not unit_values.is_known
        if needs_whole_bloc or self._lacks_tie_breakers(self._card(unit_values.roots)):
            standings = score(bloc, stage=stage)
        else:
            # It is enough to replace this unit's totals and rank.
            card = self._card(unit_values.roots)
            new = Result(card, Position(self.unit, self._place(card)), bloc)
            results = tuple(new if old.unit == self.unit else old for old in self.standings)
            standings = evolve(self.standings, bloc=bloc, results=results)
        made = [self._change(measure, value) for measure, value in values.items()]
        return evolve(self, standings=standings, unit_values=unit_values, made=(*self.made, *made))

    def _change(self, measure: str, after: Fraction) -> EvidenceChange:
        """Return a change with its cost: its share of the measure's range, or of both values if that is open."""
        quantity = self.unit_values.formulas.quantity(measure)
        before = self.unit_values.evidence.report.values[measure]
        low = quantity.range.low
        high = quantity.range.high
        width = abs(before) + abs(after) if low is None or high is None else high - low
        cost = abs(after - before) / width
        return EvidenceChange(
            measure, title_of(self.unit_values, measure), quantity, before, after, cost
        )

    def combined_way(self) -> Way | None:
        """Return several changes that reach the goal together, or None.

        The search is greedy: it makes the move that gains most, until one more change is enough.
        """
        # A move gives new values to one figure or to several. Advice changes at most `MOST_CHANGES` in all.
        moves = [move for move in self._moves() if len(self.made) + len(move) <= MOST_CHANGES]
        if not moves:
            return None
        after_best_move = self.after(max(moves, key=self._points_after))
        way = after_best_move.way()
        if way is not None or len(after_best_move.made) == MOST_CHANGES:
            return way  # the goal is reached, or no further change is allowed
        ways = after_best_move.single_ways()
        return ways[0] if ways else after_best_move.combined_way()

    def _moves(self) -> Iterator[Mapping[str, Fraction]]:
        """Yield the best change of each measure, and the changes that earn more only together."""
        for search in self.searches:
            value = _best_value(search)
            if value is not None:
                yield {search.measure: value}
        # A criterion such as a checklist gains only if several figures change. All of them must still be changeable.
        free = {search.measure for search in self.searches}
        if not free:
            return
        for values in self._checklists():
            if values.keys() <= free and self._points_after(values) > self.unit_values.points:
                yield values

    def _checklists(self) -> Iterator[Mapping[str, Fraction]]:
        """Yield the figures that a criterion needs, where it gains only if several of them change."""
        evidence = self.unit_values.evidence
        for criterion in evidence.covenant.criteria:
            requirement = requirement_of(criterion, evidence)
            if requirement is not None and len(requirement.values) > 1:
                yield requirement.values

    def _points_after(self, values: Mapping[str, Fraction]) -> Fraction:
        """Return the exact total after further changes, or as it is where they are not accepted."""
        unit_values = self.unit_values
        for measure, value in values.items():
            unit_values = unit_values.moved(measure, value)
        return unit_values.points if unit_values.is_accepted else self.unit_values.points


def _best_value(search: FigureSearch) -> Fraction | None:
    """Return the nearest value of a figure that earns the most points.

    It is None if no value gains anything, or if the points grow without limit, as by a bonus without a cap.
    """
    most = search.most_points()
    if most <= search.unit_values.points:
        return None
    value = nearest_plausible_value(search, lambda roots: roots[POINTS_ROOT] >= most)
    is_endless = value is not None and not search.has_limits and search.is_technical_limit(value)
    return None if is_endless else value
