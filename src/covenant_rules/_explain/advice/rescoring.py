"""Scores one unit again with another value of a reported figure, and computes only what depends on that figure.

The formulas are one `Calculation`, in which every node has a *place*: its index in a list of `Numbers`.
A number there is a pair of numerator and denominator, or None while a figure is missing, which is a *gap*.

- A *check* is a limit or step that a report must keep, such as a part that may not exceed its whole.
- An *aggregate* is a number over the whole bloc, such as a mean. Its symbol is `bloc:KIND:MEASURE`.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from copy import copy
from fractions import Fraction
from functools import cached_property, partial
from itertools import combinations
from math import lcm
from typing import Any

from attrs import asdict, evolve, frozen

from covenant_rules._common.diagnostics import SpecError
from covenant_rules._common.memo import once_per_value
from covenant_rules._engine.compiled.bloc import Bloc
from covenant_rules._engine.compiled.covenant import (
    Covenant,
    Effect,
    Line,
    measures_needed_by,
    underlying_measures,
)
from covenant_rules._engine.compiled.roster import roster_of
from covenant_rules._engine.compiled.switches import (
    Role,
    aggregated_measures,
    formula_in_period,
    split_variable_name,
)
from covenant_rules._engine.formula import rationals
from covenant_rules._engine.formula.interval import Interval
from covenant_rules._engine.formula.quantity import Quantity, Unit
from covenant_rules._engine.formula.ranges import range_of_operator
from covenant_rules._engine.formula.rationals import Pair
from covenant_rules._engine.formula.table import Table
from covenant_rules._engine.formula.tree import (
    COMPARING,
    CONDITIONS,
    Apply,
    Calculation,
    Node,
    Op,
    Symbol,
    symbols,
)
from covenant_rules._engine.scoring.band_gaps import IN_NO_BAND, unproved_lookups
from covenant_rules._engine.scoring.compiled import Compiled
from covenant_rules._engine.scoring.evaluation import Formulas
from covenant_rules._engine.scoring.evidence import (
    NOT_POSITIVE,
    UnitEvidence,
    aggregate_with,
    evidence_of,
    value_of,
)
from covenant_rules._engine.scoring.value_checks import ValueCheck, checks_of
from covenant_rules._explain.advice.given_figures import restrictions_of

Numbers = list[Pair | None]
# The place of a node, and the place or the number at which the formula turns or jumps when the node passes it.
Turn = tuple[int, int | Pair]

POINTS_ROOT = 0  # the index of the points among the roots

_DECIDING = (Op.AT_LEAST, Op.MORE, Op.EQUAL, Op.TABLE)


@frozen(eq=False)
class VariedFigure:
    """What a search needs to know of one figure, and the places of all that depends on it.

    Attributes:
        calculation: the operations that must be computed again.
        aggregates: the place, the kind and the measure of each aggregate of the bloc.
        conditions: the places of the comparisons and tables, and of the measure itself if it is an answer.
        grain: the distance between the values that a report may give, or None for any value.
        points_as_result: for a whole that some lines score as a result, the place of their points, which must rise.
    """

    place: int
    calculation: Calculation
    aggregates: Sequence[tuple[int, str, str]]
    checks: Sequence[tuple[int, ValueCheck]]
    turns: Sequence[Turn]
    conditions: Sequence[int]
    quantity: Quantity
    grain: Fraction | None
    points_as_result: int | None

    @property
    def has_stepped_sums(self) -> bool:
        """Whether a value computed from the measure must keep a step, which refuses values between allowed ones."""
        return any(check.step and place != self.place for place, check in self.checks)


class _LenientCalculation(Calculation):
    """Takes a lookup between two bands as unknown, since advice looks up values that the score never needed."""

    def run(self, numbers: Numbers, *, has_gaps: bool) -> None:
        try:
            super().run(numbers, has_gaps=has_gaps)
        except SpecError:  # only a table raises it; go on past it, one operation at a time
            for operation in self.steps:
                numbers[operation[0]] = None
                with suppress(SpecError):
                    Calculation.run(evolve(self, steps=[operation]), numbers, has_gaps=True)


class SharedFormulas:
    """The *roots* that advice is about, points first, with the checks of reports; shared by all units.

    *lines* are those that the roots rest on, and *more* are further nodes whose numbers are wanted.
    """

    def __init__(
        self,
        compiled: Compiled,
        lines: Sequence[Line],
        roots: Sequence[Node],
        more: Sequence[Node] = (),
    ) -> None:
        self.compiled = compiled
        self.covenant = compiled.covenant
        # Which figures advice must leave alone, such as a plan, or may move in one direction only.
        self.restrictions = restrictions_of(lines, self.covenant)
        # What a rule takes as its `count` is advised in whole numbers.
        counted = (line.sources["count"].node for line in lines if "count" in line.sources)
        self.counts = {node.name for node in counted if isinstance(node, Symbol)}
        # Points that a person gives are advised in hundredths.
        graded = (line for line in lines if line.rule.id == "core.graded")
        self.marks = {name for line in graded for name in line.measures}

        # The figures that the points depend on. Built-in ones, such as days late in registering, are in no report.
        needed = measures_needed_by(roots[POINTS_ROOT], self.covenant)
        self.measures = [
            name for name in needed if name.partition("@")[0] in self.covenant.measures
        ]
        checks_by_measure = _checks_by_measure(self.covenant, compiled)
        self._checks = {name: checks_by_measure.get(name, ()) for name in self.measures}
        # One line may divide by the inspections made, while another rewards each. "Inspect less" is then no advice.
        # So the search needs the points of the rewarding lines, and changes such a figure only if they rise.
        self._points_as_result = dict(self._points_of_scored_wholes())

        # One calculation holds all of these, the roots first. Each figure is in it, so that it has a place to be set.
        figures = [Symbol(name, self.quantity(name)) for name in self.measures]
        checked = [check.node for checks in self._checks.values() for check in checks]
        self.all = Formulas([*roots, *more, *checked, *self._points_as_result.values(), *figures])
        self.all.calculation = _LenientCalculation(**asdict(self.all.calculation, recurse=False))
        self.calculation = self.all.calculation
        self.root_places = self.calculation.results[: len(roots)]
        self.places = self.calculation.places
        self._figures: dict[str, VariedFigure] = {}

    def quantity(self, name: str) -> Quantity:
        """Return the quantity of a measure, of whatever period."""
        return self.covenant.measures[name.partition("@")[0]].quantity

    def _points_of_scored_wholes(self) -> Iterator[tuple[str, Node]]:
        """Yield each figure that one line divides by and others score as a result, with the points of those others."""
        for name in self.measures:
            measure, _, period = name.partition("@")
            points = self.restrictions.points_as_result.get(measure)
            if points is not None:
                yield name, formula_in_period(points, period or None)

    def figure(self, name: str) -> VariedFigure:
        """Return what a search needs to know of one of `measures`."""
        if name not in self._figures:
            self._figures[name] = self._describe_figure(name)
        return self._figures[name]

    def _describe_figure(self, name: str) -> VariedFigure:
        """Collect all that a search needs to try other values of the figure *name* without computing everything."""
        quantity = self.quantity(name)
        figure_place = self.places[Symbol(name, quantity)]
        aggregates = self._aggregates.get(name, [])
        # What must be computed again: all that follows from the figure, or from the bloc's mean of it and the like.
        moving = self._with_all_users({figure_place, *(place for place, _, _ in aggregates)})
        operator_places = sorted(moving & self._operations.keys())
        checks = [(self.places[check.node], check) for check in self._checks[name]]

        # Where the points may bend or jump. Each turn is a place, and the other place or the limit that it passes.
        turns = [turn for place in operator_places for turn in self._turns_at(place, moving)]
        for place, check in checks:  # beyond the limit of a check, the report is refused
            turns += [(place, limit) for limit in (check.low, check.high) if limit is not None]

        # The comparisons and tables that it feeds. A search for several changes tries the values that flip one.
        nodes = self.calculation.nodes
        conditions = [
            place for place in operator_places if getattr(nodes[place], "op", None) in _DECIDING
        ]
        if quantity.unit is Unit.YES_NO:  # such a figure is a condition itself
            conditions.append(figure_place)

        # A line may demand that the figure is a multiple of some increment, such as half a point.
        increments = [check.quantity.step for place, check in checks if place == figure_place]
        operations = [self._operations[place] for place in operator_places]
        # None unless the figure is a whole in one line, and earns points as a result in others.
        points_as_result = self._points_as_result.get(name)
        return VariedFigure(
            place=figure_place,
            calculation=evolve(self.calculation, steps=operations),
            aggregates=aggregates,
            checks=checks,
            turns=list(dict.fromkeys(turns)),
            conditions=conditions,
            quantity=quantity,
            grain=_common_grain(quantity, increments),
            points_as_result=None if points_as_result is None else self.places[points_as_result],
        )

    def _with_all_users(self, places: set[int]) -> set[int]:
        """Return *places* with those of all nodes that are computed from them, however indirectly."""
        reached = set(places)
        waiting = list(places)
        while waiting:
            users = self._users[waiting.pop()] - reached
            reached |= users
            waiting += users
        return reached

    @cached_property
    def _operations(self) -> Mapping[int, Any]:
        """Each operation of the calculation, by the place that it fills."""
        return {operation[0]: operation for operation in self.calculation.steps}

    @cached_property
    def _users(self) -> Mapping[int, set[int]]:
        """For each place, those of the operators that take it as an argument."""
        users = defaultdict(set)
        for place, arguments in self.calculation.arguments.items():
            for argument in arguments:
                users[argument].add(place)
        return users

    @cached_property
    def _aggregates(self) -> Mapping[str, list[tuple[int, str, str]]]:
        """For each reported figure, the place, kind and measure of the aggregates that rest on it."""
        aggregates = defaultdict(list)
        for place, name in self.calculation.symbols:
            role, key = split_variable_name(name)
            if role is Role.BLOC:
                kind, aggregated = key
                for measure in underlying_measures(aggregated, self.covenant):
                    aggregates[measure].append((place, kind, aggregated))
        return aggregates

    def _turns_at(self, place: int, moving: set[int]) -> Iterator[Turn]:
        """Yield where the operator at *place* bends or jumps, so that the search can try the values on both sides.

        Each turn is the place of an argument and what it passes: the place of another argument, or a fixed number.
        For `min(rate, 90)` that is the places of `rate` and of 90. *moving* are the places that change with the figure.
        """
        node = self.calculation.nodes[place]
        assert isinstance(node, Apply)
        arguments = self.calculation.arguments[place]
        if node.op in COMPARING:  # a comparison, minimum or maximum turns where two arguments meet
            yield from (pair for pair in combinations(arguments, 2) if moving.intersection(pair))
        elif node.op is Op.STEPS:  # steps begin to count where the value passes the threshold
            value, threshold, _step = arguments
            yield value, threshold
        elif isinstance(node.data, Table):  # a table jumps at the ends of its bands
            for row in node.data.rows:
                for argument, band in zip(arguments, row.bands, strict=True):
                    if argument in moving:
                        yield from ((argument, end.as_integer_ratio()) for end in band.limits)

        # An argument that is itself a comparison or the like is skipped, since it yields its own turns.
        for argument in moving.intersection(_tested_for_zero(node.op, arguments)):
            if getattr(self.calculation.nodes[argument], "op", None) not in CONDITIONS:
                yield argument, rationals.ZERO


@once_per_value
def _checks_by_measure(_: Covenant, compiled: Compiled) -> Mapping[str, Sequence[ValueCheck]]:
    """Return the checks that each measure has a part in; the first argument only owns the cache.

    No advice may bring a veto about, so each veto counts as a check that its formula does not rise above 0.
    So does the condition that a figure falls between two bands.
    """
    covenant = compiled.covenant
    report_checks, _formulas = checks_of(covenant)
    forbid = partial(ValueCheck, quantity=NOT_POSITIVE, low=None, high=rationals.ZERO, step=None)
    vetoes = [forbid(Effect.VETO, line, node) for line, node in compiled.formula.vetoes.items()]
    lookups = unproved_lookups(covenant)
    bands = [forbid(IN_NO_BAND, lookup.name, lookup.failure_condition) for lookup in lookups]
    checks = defaultdict(list)
    for check in (*report_checks, *vetoes, *bands):
        for measure in _measures_checked_by(check, covenant):
            checks[measure].append(check)
    return checks


def _measures_checked_by(check: ValueCheck, covenant: Covenant) -> set[str]:
    """Return the reported measures that *check* reads, directly or through a computed figure or an aggregate."""
    measures: set[str] = set()
    for symbol in symbols(check.node):
        _role, key = split_variable_name(symbol.name)
        measure = key[-1]  # `late` for both `late` and `bloc:mean:late`
        measures.update(underlying_measures(measure, covenant))
    return measures


def _tested_for_zero(op: Op, arguments: Sequence[int]) -> Sequence[int]:
    """Return the *arguments* at whose zero the operator jumps: a divisor, or a number used as true or false."""
    if op is Op.WHEN:
        return arguments[:1]  # the test of an if-then-else
    if op is Op.RATIO:
        return arguments[1:2]  # the divisor
    if op in (Op.ALL, Op.ANY, Op.NOT):
        return arguments
    return ()


def _common_grain(quantity: Quantity, steps: Sequence[Fraction | None]) -> Fraction | None:
    """Return the distance between the values that keep the decimals of *quantity* and all *steps*.

    That is their least common multiple: 0.5 for one decimal and a step of 0.25. It is None if any value will do.
    """
    grains = {step for step in (quantity.step, *steps) if step is not None}
    if quantity.decimals is not None:
        grains.add(Fraction(1, 10**quantity.decimals))
    if not grains:
        return None
    common = lcm(*(grain.denominator for grain in grains))
    return Fraction(lcm(*(int(grain * common) for grain in grains)), common)


@frozen(eq=False)
class UnitValues:
    """One unit's values of the shared formulas, on which changes of its report are tried.

    Attributes:
        reported: the numbers for the real report.
        numbers: the numbers after the *changes*, which give some figures other values.
    """

    formulas: SharedFormulas
    evidence: UnitEvidence
    reported: Numbers
    numbers: Numbers
    changes: Mapping[str, Fraction]

    @classmethod
    def of(cls, formulas: SharedFormulas, evidence: UnitEvidence) -> UnitValues:
        """Return the values of a unit as it reported."""
        numbers, _ = formulas.all.compute(evidence)
        if None in numbers:
            # Nobody need report a measure that has only one value, such as the base of an index.
            for place, _name in formulas.calculation.symbols:
                symbol = formulas.calculation.nodes[place]
                only_value = symbol.quantity.range.exact if isinstance(symbol, Symbol) else None
                if numbers[place] is None and only_value is not None:
                    numbers[place] = only_value.as_integer_ratio()
            formulas.calculation.run(numbers, has_gaps=True)
        return cls(formulas, evidence, numbers, numbers, {})

    @property
    def measures(self) -> list[str]:
        """The measures of the formulas that the unit itself reported, and nobody rejected."""
        report = self.evidence.report
        return [
            name
            for name in self.formulas.measures
            if name in report.values and name not in report.invalid
            if name not in self.evidence.linked
        ]

    @property
    def is_known(self) -> bool:
        """Whether every root has a value; none is searched for while evidence is missing."""
        return all(self.numbers[place] for place in self.formulas.root_places)

    @property
    def roots(self) -> list[Fraction]:
        """The values of the roots, which must be known."""
        return [
            Fraction(*number)
            for place in self.formulas.root_places
            if (number := self.numbers[place])
        ]

    @cached_property
    def points(self) -> Fraction:
        """The value of the first root, which must be known."""
        number = self.numbers[self.formulas.root_places[POINTS_ROOT]]
        assert number is not None
        return Fraction(*number)

    @property
    def is_accepted(self) -> bool:
        """Whether the changed report has known roots, and fails no check that the real one passed."""
        changed = map(self.formulas.figure, self.changes)
        return self.is_known and not any(self.refusals(figure, self.numbers) for figure in changed)

    def refusals(self, figure: VariedFigure, numbers: Numbers) -> set[int]:
        """Return the places of the checks on one figure that the changed *numbers* fail.

        A check that the real report fails already counts only if the change makes it worse, so that such a report
        can still get advice.
        """
        places = set()
        for place, check in figure.checks:
            number = numbers[place]
            if number is not None and check.refuses(number):
                before = self.reported[place]
                if before is None or not check.refuses(before) or _is_worse(number, before, check):
                    places.add(place)
        return places

    def is_fixed_input(self, name: str) -> bool:
        """Say whether a measure is a plan, a whole or the like, which the unit does not choose."""
        return name.partition("@")[0] in self.formulas.restrictions.fixed

    def is_stated(self, name: str) -> bool:
        """Say whether the figure *name* is read by a criterion whose points the report states directly.

        Those points would not follow a change of the figure, so its gain cannot be computed.
        """
        stated = {key.partition("@")[0] for key in self.evidence.report.stated}
        if not stated:
            return False
        return any(
            name.partition("@")[0] in line.measures
            for content in self.formulas.covenant.contents
            for criterion in content.criteria
            if content.id in stated or criterion.id in stated
            for line in criterion.lines
        )

    def moves_others(self, name: str) -> bool:
        """Say whether a measure changes the figures of other units, and not just the aggregates over them.

        It does if the unit was merged into another, or if all units compute a compared figure from its aggregate.
        """
        bloc = self.evidence.bloc
        is_predecessor = self.evidence.registration.unit in roster_of(bloc).successors
        return is_predecessor or name.partition("@")[0] in _compared_twice(bloc.covenant)

    def moved(self, name: str, value: Fraction) -> UnitValues:
        """Return the values after one more change."""
        numbers = list(self.numbers)
        self.recompute(numbers, name, value.as_integer_ratio())
        return evolve(self, numbers=numbers, changes={**self.changes, name: value})

    def without(self, names: Iterable[str]) -> Numbers:
        """Return `numbers` with None for some measures, and for all that cannot be known without them."""
        numbers = list(self.numbers)
        figures = [self.formulas.figure(name) for name in names]
        for figure in figures:
            numbers[figure.place] = None
            for place, _, _ in figure.aggregates:
                numbers[place] = None
            for operation in figure.calculation.steps:
                numbers[operation[0]] = None  # an operation begins with the place that it fills
        # Computing again restores what is known even so, such as an if-then-else that takes its other branch.
        # For a single measure, it is enough to redo the operations that depend on it.
        is_single = len(figures) == 1
        calculation = figures[0].calculation if is_single else self.formulas.calculation
        calculation.run(numbers, has_gaps=True)
        return numbers

    def may_exceed(self, points: Fraction, names: Iterable[str]) -> bool:
        """Say whether any values of the figures *names* might earn more than *points*, the others staying as they are.

        It is judged by interval arithmetic, so a "no" is certain and lets a search give up, while a "yes" is not.
        """
        numbers = self.without(names)
        calculation = self.formulas.calculation
        ranges: dict[int, Interval] = {}

        def range_at(place: int) -> Interval:
            number = numbers[place]
            return ranges[place] if number is None else Interval.point(Fraction(*number))

        # Each unknown node gets a range, from the figures up to the points.
        points_place = self.formulas.root_places[POINTS_ROOT]
        for place, arguments in calculation.open_under([points_place], numbers):
            node = calculation.nodes[place]
            if isinstance(node, Symbol):
                ranges[place] = node.quantity.range
            elif isinstance(node, Apply) and len(arguments) == len(node.args):
                ranges[place] = range_of_operator(
                    node, [range_at(argument) for argument in arguments]
                )
            else:  # a choice whose condition is known has only its chosen branch left
                ranges[place] = range_at(arguments[0])
        most = range_at(points_place).high
        return most is None or most > points

    def recompute(self, numbers: Numbers, name: str, value: Pair) -> None:
        """Set a measure to *value* in *numbers*, a copy of `self.numbers`, and update all that follows from it."""
        figure = self.formulas.figure(name)
        numbers[figure.place] = value
        if figure.aggregates:
            # The bloc's mean, a rank or the like is taken anew, with the other units as they reported.
            changed = copy(self.evidence)
            changed.figures = {**changed.figures, **self.changes, name: Fraction(*value)}
            for place, kind, measure in figure.aggregates:
                if self.evidence.counts_in_aggregates(measure):
                    try:
                        own_value = value_of(measure, changed)
                    except SpecError:  # between two bands, so a check refuses this value
                        continue
                    exact = aggregate_with(kind, own_value, self._values_of_others(measure)).exact
                    numbers[place] = None if exact is None else exact.as_integer_ratio()
        # An aggregate may come to depend on a unit that has not reported.
        has_gaps = self._has_gaps or bool(figure.aggregates)
        if has_gaps:  # an operation that stays unknown must not keep its old number
            for place, *_ in figure.calculation.steps:
                numbers[place] = None
        figure.calculation.run(numbers, has_gaps=has_gaps)

    @cached_property
    def _has_gaps(self) -> bool:
        return None in self.reported or None in self.numbers

    def _values_of_others(self, measure: str) -> Iterator[Interval]:
        every = self.evidence.bloc_evidence
        registration = self.evidence.registration
        values = _compared_values(every.bloc, every.stage, every.bloc_of(registration), measure)
        return (value for unit, value in values.items() if unit != registration.unit)


def _is_worse(number: Pair, before: Pair, check: ValueCheck) -> bool:
    """Say whether *number* lies further outside the limits of *check* than *before*, which failed it too."""
    if check.high is not None and Fraction(*number) > Fraction(*check.high):
        return Fraction(*number) > Fraction(*before)
    return Fraction(*number) < Fraction(*before)


@once_per_value
def _compared_values(
    bloc: Bloc, stage: str, name: str | None, measure: str
) -> Mapping[str, Interval]:
    """Return the value of each unit of the bloc *name* that counts in the aggregates of *measure*."""
    every = evidence_of(bloc, stage)
    units = {unit: every.of(unit) for unit in every.members.get(name, ())}
    return {
        unit: value_of(measure, evidence)
        for unit, evidence in units.items()
        if evidence.counts_in_aggregates(measure)
    }


@once_per_value
def _compared_twice(covenant: Covenant) -> set[str]:
    """Return the measures behind an aggregate of figures that are themselves computed from an aggregate."""
    outer = aggregated_measures(line.formula for line in covenant.lines) & covenant.computed.keys()
    inner = aggregated_measures(covenant.computed[name].source.node for name in outer)
    return {measure for name in inner for measure in underlying_measures(name, covenant)}
