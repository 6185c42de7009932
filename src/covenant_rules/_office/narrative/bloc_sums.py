"""The figures of several units added up for a report, beside their plans and last year's figures.

Each outcome gives *addends*, and those with the same topic make one `Sum`.
A figure's *pooling* says whether papers print that as a sum or as a mean; it is None if neither makes sense.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Hashable, Iterable, Iterator, Mapping, Sequence
from enum import Enum, auto
from fractions import Fraction

from attrs import evolve, field, frozen

from covenant_rules._common.language import Text
from covenant_rules._common.names import name_key
from covenant_rules._engine.compiled.covenant import Effect
from covenant_rules._engine.compiled.titles import (
    bare_title,
    title_ends_in_parameter,
    title_with_period,
)
from covenant_rules._engine.compiled.unscored import is_for_information
from covenant_rules._engine.formula.quantity import Measure, Unit
from covenant_rules._engine.formula.tree import Node, Symbol
from covenant_rules._engine.scoring.standing import Standings
from covenant_rules._explain.account.outcomes import Outcome
from covenant_rules._explain.account.phrases import lower_first
from covenant_rules._explain.rules.figure_names import bloc_figure_name
from covenant_rules._explain.rules.indicators import Basis
from covenant_rules._office.narrative.last_year import LastYear, is_of_plan
from covenant_rules._office.narrative.pooling import Pooling, may_be_rank, pooling_of
from covenant_rules._office.narrative.typed_targets import measure_of


class Against(Enum):
    """What a sum stands beside."""

    NOTHING = auto()
    WHOLE = auto()
    PLAN = auto()
    CEILING = auto()
    GOAL = auto()  # a plan or a ceiling: the rule does not show which


GOAL_BY_DIRECTION = {1: Against.PLAN, -1: Against.CEILING, 0: Against.GOAL}


@frozen
class Figure:
    """A measure in one period.

    Its *identity* is the id of the *measure* within a bloc. Over several blocs, it is the question that they share.
    It *ends_in_parameter* if the last brackets of its title name a rule's parameter, and no unit of measure.
    """

    identity: Hashable
    measure: str = field(eq=False)
    period_id: str | None
    unit: Unit
    folded_title: str
    title: Text = field(eq=False)
    period: Text | None = field(eq=False)
    ends_in_parameter: bool = field(default=False, eq=False)


@frozen
class Topic:
    """What a sum is of: a *figure*, and what it stands *against*. *pace* is the share of a plan that is due."""

    figure: Figure
    against: Against = Against.NOTHING
    whole: Figure | None = None
    pace: Fraction = Fraction(1)


@frozen
class Before:
    """An earlier figure, with its *whole* if it is part of a rate.

    *since* says when it is from: the `period` before, last `year`, or the same `months` of last year.
    """

    value: Fraction
    since: str
    whole: Fraction = Fraction(0)


@frozen
class Addend:
    """What one unit gives to a sum; *reference* is its whole, its plan or its ceiling."""

    topic: Topic
    unit: str
    value: Fraction
    reference: Fraction
    before: Before | None
    pooling: Pooling
    is_for_information: bool = False


@frozen
class Sum:
    """The addends of one topic, one for each unit."""

    topic: Topic
    addends: Sequence[Addend]
    pooling: Pooling

    @property
    def is_mean(self) -> bool:
        """Whether papers give it divided by the number of units."""
        return self.pooling is not Pooling.SUM and len(self.addends) > 1

    @property
    def value(self) -> Fraction:
        """This year's figure of all units."""
        return sum((addend.value for addend in self.addends), Fraction(0))

    @property
    def reference(self) -> Fraction:
        """Their wholes, plans or ceilings."""
        return sum((addend.reference for addend in self.addends), Fraction(0))

    def with_earlier_sums(self) -> Iterator[tuple[Sum, Before]]:
        """Yield this year's sum with the earlier one, both over just the units that have both figures.

        There is one such pair for each time that the earlier figures are from.
        """
        groups = defaultdict[str, list[tuple[Addend, Before]]](list)
        for addend in self.addends:
            if addend.before is not None:
                groups[addend.before.since].append((addend, addend.before))
        for since, pairs in groups.items():
            value = sum((before.value for _, before in pairs), Fraction(0))
            whole = sum((before.whole for _, before in pairs), Fraction(0))
            now = Sum(self.topic, [addend for addend, _ in pairs], self.pooling)
            yield now, Before(value, since, whole)


def add_up(addends: Iterable[Addend]) -> Iterator[Sum]:
    """Add the units' figures into one sum for each thing that is measured, and yield those worth printing.

    A unit counts once, however many rules use its figure.
    """
    by_topic = defaultdict[Topic, dict[str, Addend]](dict)
    units_with_goal = defaultdict[Figure, set[str]](set)
    for addend in addends:
        by_topic[addend.topic].setdefault(addend.unit, addend)
        if addend.topic.against in (Against.PLAN, Against.CEILING, Against.GOAL):
            units_with_goal[addend.topic.figure].add(addend.unit)
    for topic, by_unit in by_topic.items():
        is_bare = topic.against is Against.NOTHING
        if is_bare and by_unit.keys() <= units_with_goal[topic.figure]:
            continue  # the same figures are printed beside their plans, which says more
        # Where covenants disagree, a stated mean wins over a sum, and a sum over a mean that is only the default.
        pooling = max(addend.pooling for addend in by_unit.values())
        total = Sum(topic, list(by_unit.values()), pooling)
        # A sum of nothing but zeros, in both years, is not worth a sentence, unless it is all that was asked for.
        earlier_values = (before.value for _, before in total.with_earlier_sums())
        is_asked_for = any(addend.is_for_information for addend in total.addends)
        if is_asked_for or total.value or total.reference or any(earlier_values):
            yield total


@frozen
class UnitFigures:
    """Finds the addends of a unit in one *period*. Periods are never added: a figure may be a flow or a stock."""

    last_year: LastYear
    unit: str
    period: str | None

    @property
    def _standings(self) -> Standings:
        """This year's results."""
        return self.last_year.standings

    def addends(self, outcomes: Sequence[Outcome]) -> Iterator[Addend]:
        """Yield the figures behind *outcomes* that have a sum or a mean, as far as they are known."""
        # First find last year's value of each result, so that its addend can carry it.
        # A change is an outcome whose reference is that earlier value.
        earlier = {}
        changes = list(self.last_year.changes(self.unit, outcomes, self.period))
        for change in changes:
            assert change.reference is not None
            since = self.last_year.earlier_time(change.indicator.reference)
            earlier[change.indicator.result] = Before(change.reference, since)
        # A change may be of a figure that is no result by itself, so it gives addends too.
        for outcome in [*outcomes, *changes]:
            yield from self.of_outcome(outcome, earlier)

    def of_outcome(self, outcome: Outcome, earlier: Mapping[Node, Before]) -> Iterator[Addend]:
        """Yield the addends of one outcome, each with its figure among the *earlier* ones."""
        if outcome.indicator.share is not None:
            return self._of_share(outcome, earlier.get(outcome.indicator.share[0]))
        return self._of_amount(outcome, earlier.get(outcome.indicator.result))

    def _of_share(self, outcome: Outcome, part_before: Before | None) -> Iterator[Addend]:
        """Yield what a unit's rate, such as 26 of 27 files, gives to the bloc's sums.

        Parts and wholes are added separately, never the per cents, so that a large unit weighs more than a small one.
        *part_before* is last year's value of the part, if the paper compares that by itself.
        """
        share = outcome.indicator.share
        assert share is not None
        part, whole = share
        part_value = outcome.figures.get(part)
        whole_value = outcome.figures.get(whole)
        part_pooling = self._pooling(part)
        whole_pooling = self._pooling(whole)
        if part_value is None or whole_value is None:
            return  # a figure is missing
        if part_pooling is None or whole_pooling is None:
            return  # one of them has neither a sum nor a mean
        # Both must be put together in the same way, so the choice that takes precedence holds for both.
        pooling = max(part_pooling, whole_pooling)
        if is_of_plan(outcome.indicator):  # the whole is the plan for the part
            topic = Topic(self._figure(part), Against.PLAN)
            yield Addend(topic, self.unit, part_value, whole_value, part_before, pooling)
            return
        # An ordinary rate, with last year's part and whole if both are known.
        rate_before = None
        if last_share := self.last_year.share(self.unit, share, self.period):
            last_part, last_whole = last_share
            rate_before = Before(last_part, self.last_year.earlier_time(), whole=last_whole)
        topic = Topic(self._figure(part), Against.WHOLE, self._figure(whole))
        yield Addend(topic, self.unit, part_value, whole_value, rate_before, pooling)
        if part_before is not None:  # the part is also compared by itself with its earlier value
            part_alone = Topic(topic.figure)
            no_reference = Fraction(0)
            yield Addend(part_alone, self.unit, part_value, no_reference, part_before, pooling)

    def _of_amount(self, outcome: Outcome, before: Before | None) -> Iterator[Addend]:
        """Yield the addend of a single figure, such as revenue, beside its target or plan if it has one."""
        indicator = outcome.indicator
        measure = indicator.result
        pooling = self._pooling(measure)
        if outcome.result is None or pooling is None:
            return  # the figure is missing, or has neither a sum nor a mean
        assert isinstance(measure, Symbol)
        figure = self._figure(measure)
        # By mid-year only a share of the plan may be due, such as a half.
        goal_formula, due_share = indicator.reference_and_due_share
        if _is_figure_of_bloc(goal_formula) or indicator.is_index:
            return  # each unit is compared with the bloc's mean or a base of 100, and adding these gives no plan
        # A count that starts at 1 may be a place in a ranking, and places are not added.
        # But it is an amount if it is compared with a figure that can be added.
        can_add_goals = self._pooling(goal_formula) is not None
        is_amount = can_add_goals or not may_be_rank(self._measure(measure))

        if indicator.basis in (None, Basis.BEFORE):  # it has no target or plan
            # What only costs points, and is compared with nothing, is no result of the bloc.
            is_bare_penalty = indicator.reference is None and outcome.line.effect is Effect.PENALTY
            if is_amount and not is_bare_penalty:
                no_goal = Fraction(0)
                addend = Addend(Topic(figure), self.unit, outcome.result, no_goal, before, pooling)
                yield evolve(addend, is_for_information=is_for_information(outcome.line))
            return
        # A better place is a smaller number, so a count of which more is better is an amount too.
        if outcome.reference is not None and (is_amount or indicator.more_is_better):
            topic = Topic(figure, GOAL_BY_DIRECTION[indicator.direction], pace=due_share)
            yield Addend(topic, self.unit, outcome.result, outcome.reference, before, pooling)

    def _figure(self, symbol: Symbol) -> Figure:
        """Return the measure behind a symbol of a formula, in this period, titled as inside a sentence."""
        covenant = self._standings.covenant
        measure = self._measure(symbol)
        title = Text.each(lambda language: lower_first(bare_title(measure.title.in_(language))))
        period_titles = (period.title for period in covenant.periods if period.id == self.period)
        return Figure(
            identity=measure.id,
            measure=measure.id,
            period_id=self.period,
            unit=symbol.quantity.unit,
            folded_title=name_key(title_with_period(covenant, title, self.period or "").vi),
            title=title,
            period=next(period_titles, None),
            ends_in_parameter=title_ends_in_parameter(covenant, measure.id),
        )

    def _measure(self, symbol: Symbol) -> Measure:
        measure = measure_of(self._standings, self.unit, symbol.name)
        assert measure is not None
        return measure

    def _pooling(self, formula: Node | None) -> Pooling | None:
        if isinstance(formula, Symbol) and formula.name in self._standings.covenant.measures:
            return pooling_of(self._measure(formula))
        return None


def _is_figure_of_bloc(formula: Node | None) -> bool:
    return bool(bloc_figure_name(formula, "vi"))  # any other figure has no such name
