"""The figures of several units added up, like with like, beside their plans and last year's figures."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from enum import Enum, auto
from fractions import Fraction

from attrs import field, frozen

from covenant_rules.account.outcomes import Outcome
from covenant_rules.account.phrases import lower_first
from covenant_rules.compiled.covenant import Effect
from covenant_rules.compiled.switches import id_at_period
from covenant_rules.compiled.titles import bare_title, names_a_parameter, title_with_period
from covenant_rules.formula.quantity import Measure, Unit
from covenant_rules.formula.tree import Node, Symbol
from covenant_rules.output.wording.last_year import LastYear, is_of_plan
from covenant_rules.output.wording.pooling import Pooling, may_be_rank, pooling_of
from covenant_rules.output.wording.typed_targets import measure_of
from covenant_rules.text.language import Text
from covenant_rules.wording.figure_names import bloc_figure_name
from covenant_rules.wording.indicators import Basis


class Against(Enum):
    """What a sum stands beside."""

    NOTHING = auto()
    WHOLE = auto()
    PLAN = auto()
    CEILING = auto()
    GOAL = auto()  # a plan or a ceiling: the rule does not show which


BY_DIRECTION = {1: Against.PLAN, -1: Against.CEILING, 0: Against.GOAL}


@frozen
class Figure:
    """A measure in one period. Two covenants share it if its id, title and unit are the same."""

    name: str
    unit: Unit
    folded_title: str
    title: Text = field(eq=False)
    period: Text | None = field(eq=False)
    has_parameter: bool = field(default=False, eq=False)  # in the brackets of its title


@frozen
class Subject:
    """What is added. *pace* is the share of a plan that is due."""

    figure: Figure
    against: Against = Against.NOTHING
    whole: Figure | None = None
    pace: Fraction = Fraction(1)


@frozen
class Before:
    """An earlier figure, with its *whole* if it is part of a rate; *since* is that of `format_change`."""

    value: Fraction
    since: str
    whole: Fraction = Fraction(0)


@frozen
class Addend:
    """What one unit gives to a sum; *reference* is its whole, its plan or its ceiling."""

    subject: Subject
    unit: str
    value: Fraction
    reference: Fraction
    before: Before | None
    pooling: Pooling


@frozen
class Sum:
    """The addends of one subject, one for each unit."""

    subject: Subject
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

    def comparisons(self) -> Iterator[tuple[Sum, Before]]:
        """Yield this year's sum and the earlier one, both over the units that have the two."""
        groups = defaultdict[str, list[tuple[Addend, Before]]](list)
        for addend in self.addends:
            if addend.before is not None:
                groups[addend.before.since].append((addend, addend.before))
        for since, pairs in groups.items():
            value = sum((before.value for _, before in pairs), Fraction(0))
            whole = sum((before.whole for _, before in pairs), Fraction(0))
            now = Sum(self.subject, [addend for addend, _ in pairs], self.pooling)
            yield now, Before(value, since, whole)


def add_up(addends: Iterable[Addend]) -> Iterator[Sum]:
    """Yield the sums that say something. A unit counts once, however many rules use its figure."""
    subjects = defaultdict[Subject, dict[str, Addend]](dict)
    planned = defaultdict[Figure, set[str]](set)
    for addend in addends:
        subjects[addend.subject].setdefault(addend.unit, addend)
        if addend.subject.against in BY_DIRECTION.values():
            planned[addend.subject.figure].add(addend.unit)
    for subject, units in subjects.items():
        if subject.against is Against.NOTHING and units.keys() <= planned[subject.figure]:
            continue
        pooling = max(addend.pooling for addend in units.values())
        total = Sum(subject, list(units.values()), pooling)
        if total.value or total.reference or any(before.value for _, before in total.comparisons()):
            yield total


@frozen
class UnitFigures:
    """Finds the addends of a unit in one *period*. Periods are never added: a figure may be a flow or a stock."""

    last_year: LastYear
    unit: str
    period: str | None

    def addends(self, outcomes: Sequence[Outcome]) -> Iterator[Addend]:
        """Yield the figures behind *outcomes* that have a sum or a mean, as far as they are known."""
        earlier = {}
        changes = list(self.last_year.changes(self.unit, outcomes, self.period))
        for change in changes:
            assert change.reference is not None
            since = self.last_year.since(change.indicator.reference)
            earlier[change.indicator.result] = Before(change.reference, since)
        for outcome in [*outcomes, *changes]:
            yield from self.of_outcome(outcome, earlier)

    def of_outcome(self, outcome: Outcome, earlier: Mapping[Node, Before]) -> Iterator[Addend]:
        """Yield the addends of one outcome, each with its figure among the *earlier* ones."""
        if outcome.indicator.share is not None:
            return self._of_share(outcome, earlier.get(outcome.indicator.share[0]))
        return self._of_amount(outcome, earlier.get(outcome.indicator.result))

    def _of_share(self, outcome: Outcome, part_before: Before | None) -> Iterator[Addend]:
        share = outcome.indicator.share
        assert share is not None
        part, whole = share
        value = outcome.figures.get(part)
        reference = outcome.figures.get(whole)
        of_part = self._pooling(part)
        of_whole = self._pooling(whole)
        if value is None or reference is None or of_part is None or of_whole is None:
            return
        pooling = max(of_part, of_whole)
        if is_of_plan(outcome.indicator):
            subject = Subject(self._figure(part), Against.PLAN)
            yield Addend(subject, self.unit, value, reference, part_before, pooling)
            return
        before = None
        if figures := self.last_year.share(self.unit, share, self.period):
            before = Before(figures[0], self.last_year.since(), whole=figures[1])
        subject = Subject(self._figure(part), Against.WHOLE, self._figure(whole))
        yield Addend(subject, self.unit, value, reference, before, pooling)
        if part_before is not None:
            yield Addend(
                Subject(subject.figure), self.unit, value, Fraction(0), part_before, pooling
            )

    def _of_amount(self, outcome: Outcome, before: Before | None) -> Iterator[Addend]:
        indicator = outcome.indicator
        measure = indicator.result
        pooling = self._pooling(measure)
        if outcome.result is None or pooling is None:
            return
        assert isinstance(measure, Symbol)
        figure = self._figure(measure)
        reference, pace = indicator.reference_and_due_share
        if bloc_figure_name(reference, "vi") or indicator.is_index:
            return  # the sum of each unit's copy of a mean, or of a fixed base, is nobody's plan
        is_amount = self._pooling(reference) is not None or not may_be_rank(self._measure(measure))
        if indicator.basis is None or indicator.basis is Basis.BEFORE:
            is_told = indicator.reference is not None or outcome.line.effect is not Effect.PENALTY
            if is_amount and is_told:
                yield Addend(
                    Subject(figure), self.unit, outcome.result, Fraction(0), before, pooling
                )
        elif outcome.reference is not None and (is_amount or indicator.more_is_better):
            subject = Subject(figure, BY_DIRECTION[indicator.direction], pace=pace)
            yield Addend(subject, self.unit, outcome.result, outcome.reference, before, pooling)

    def _figure(self, symbol: Symbol) -> Figure:
        covenant = self.last_year.standings.covenant
        measure = self._measure(symbol)
        name = id_at_period(measure.id, self.period)
        title = Text.each(lambda language: lower_first(bare_title(measure.title.in_(language))))
        period = next((one.title for one in covenant.periods if one.id == self.period), None)
        folded_title = title_with_period(covenant, title, self.period or "").vi.casefold()
        has_parameter = names_a_parameter(covenant, measure.id)
        return Figure(name, symbol.quantity.unit, folded_title, title, period, has_parameter)

    def _measure(self, symbol: Symbol) -> Measure:
        measure = measure_of(self.last_year.standings, self.unit, symbol.name)
        assert measure is not None
        return measure

    def _pooling(self, node: Node | None) -> Pooling | None:
        if isinstance(node, Symbol) and node.name in self.last_year.standings.covenant.measures:
            return pooling_of(self._measure(node))
        return None
