"""What would gain a point: the smallest change of one reported figure that brings more points.

Whatever is claimed is exact: the change, made in the report, gains just that, and no smaller change of
the same figure gains as much as was asked for. So nothing is claimed of a figure unless the total is
proved to move one way with it; then bisection over the values that a report may give finds the change.
"""

from __future__ import annotations

from collections import ChainMap, defaultdict
from collections.abc import Callable, Iterator, Mapping, MutableMapping, Sequence
from enum import StrEnum
from fractions import Fraction
from functools import cached_property
from math import floor, lcm
from typing import TYPE_CHECKING

from attrs import evolve, field, frozen

from covenant_rules.compiled.bloc import Bloc, Registration, Report, fill
from covenant_rules.compiled.covenant import Effect, measures_behind
from covenant_rules.compiled.switches import Role, role_of
from covenant_rules.formula import rationals
from covenant_rules.formula.direction import Direction, direction
from covenant_rules.formula.rationals import Pair
from covenant_rules.formula.tree import (
    Apply,
    Calculation,
    Constant,
    Node,
    Symbol,
    arrange,
    put_in,
    substitute,
    symbols,
)
from covenant_rules.model.caps import CAPS
from covenant_rules.scoring.compiled import Compiled, compile_covenant
from covenant_rules.scoring.evidence import BlocEvidence, known_values, reported_sources
from covenant_rules.scoring.whole import SHEET, Step, step_symbols
from covenant_rules.text.memo import once_per_value

if TYPE_CHECKING:
    from covenant_rules.compiled.covenant import Content, Covenant, Criterion, Line, Source
    from covenant_rules.formula.quantity import Quantity
    from covenant_rules.scoring.scorecard import Scorecard
    from covenant_rules.text.language import Text

MOST = "most"
_TAKE = {"cap", "gate", *CAPS}  # steps that may take a part of a gain


class Wish(StrEnum):
    """How much more is asked for, of the total before rounding."""

    RISE = "rise"  # any more at all, such as the next band
    POINT = "point"  # at least one point

    def is_met(self, more: Fraction) -> bool:
        """Say whether so many points more are enough."""
        return more >= 1 if self is Wish.POINT else more > 0


class Unproved(StrEnum):
    """Why nothing is claimed of a figure."""

    DIRECTION = "direction"  # the total is not proved to move one way with it
    COMPARED = "compared"  # the points of other units depend on it too
    STATED = "stated"  # points that the report states rest on it too
    GRAIN = "grain"  # its values have no smallest step or no limits
    MISSING = "missing"  # other evidence, on which the total depends, is missing


@frozen
class Gain:
    """The smallest change of one measure that fulfils a wish, and what it gains exactly.

    Attributes:
        exact: by how much the total before rounding rises; *printed*: the total as the sheet rounds it.
    """

    wish: Wish
    measure: str
    title: Text
    quantity: Quantity
    before: Fraction
    after: Fraction
    exact: Fraction
    printed: Fraction


@frozen
class Stopped:
    """A measure no value of which gains what was asked for.

    Attributes:
        most: by how much the total before rounding rises at most.
        kind, node: what takes the rest: a cap, gate or step of the ledger and the line or node it is
            at; `most` where nothing does, and this is all that the measure brings.
    """

    measure: str
    title: Text
    quantity: Quantity
    value: Fraction
    most: Fraction
    kind: str
    node: str
    wish: Wish


@frozen
class Gains:
    """What each measure that a unit reported could still bring.

    Attributes:
        printed: the total as it stands, None while evidence is missing; nothing is claimed then.
        unproved: measures of which nothing is claimed, and why.
    """

    unit: str
    stage: str
    printed: Fraction | None
    gains: tuple[Gain, ...] = ()
    stopped: tuple[Stopped, ...] = ()
    unproved: Mapping[str, tuple[Text, Unproved]] = {}


def gains(bloc: Bloc, card: Scorecard) -> Gains:
    """Return what each measure could bring the unit of *card*, all other evidence unchanged."""
    return gains_at(Benches(bloc, card.stage), card)


def gains_at(benches: Benches, card: Scorecard) -> Gains:
    """Return the same, what the units of a bloc share being at hand."""
    if card.unrounded.exact is None or card.total.exact is None:
        return Gains(card.unit, card.stage, None)
    unit = benches.of(card.unit)
    found: list[Gain | Stopped] = []
    unproved: dict[str, tuple[Text, Unproved]] = {}
    for measure in unit.measures:
        lever = unit.lever(measure)
        if isinstance(lever, Unproved):
            unproved[measure] = (unit.title(measure), lever)
        elif lever is not None:
            found += _answers(unit, lever)
    return Gains(
        card.unit,
        card.stage,
        card.total.exact,
        tuple(one for one in found if isinstance(one, Gain)),
        tuple(one for one in found if isinstance(one, Stopped)),
        unproved,
    )


@frozen
class Lever:
    """A measure that may be moved, and what depends on it, as formulas of this measure alone.

    Attributes:
        step: the smallest change that a report can make, towards more points.
        reach: how many such steps the limits of the measure and of its sources leave.
        roots: the total before rounding, as the sheet rounds it, and what else was asked for; none
            falls as the lever moves.
    """

    measure: str
    title: Text
    quantity: Quantity
    value: Fraction
    step: Fraction
    reach: int
    roots: tuple[Node, ...] = field(repr=False)

    def value_after(self, steps: int) -> Fraction:
        """Return the value of the measure after some steps."""
        return self.value + steps * self.step

    def after(self, steps: int) -> tuple[Fraction, ...]:
        """Return the exact values of the roots after some steps."""
        return self._calculation({self.measure: self.value_after(steps)})

    def first(self, holds: Callable[[Sequence[Fraction]], bool]) -> int | None:
        """Return the fewest steps after which *holds* is true of the roots, or None where none are.

        *holds* must not become false again as the roots rise.
        """
        if self.reach == 0 or not holds(self.after(self.reach)):
            return None
        return 1 + _count_first(self.reach - 1, lambda steps: not holds(self.after(steps)))

    @cached_property
    def _calculation(self) -> Calculation:
        return Calculation.of(self.roots)


def _answers(unit: Bench, lever: Lever) -> Iterator[Gain | Stopped]:
    """Yield the smallest change for any more points and for one more, or one for both."""
    now, about = lever.after(0), (lever.measure, lever.title, lever.quantity, lever.value)
    most = lever.after(lever.reach)[0] - now[0]
    found: dict[int, Wish] = {}
    for wish in Wish:
        steps = lever.first(lambda values, wish=wish: wish.is_met(values[0] - now[0]))  # type: ignore[misc]
        if steps is None:
            yield Stopped(*about, most, *_what_stops(unit, lever), wish)
            break
        found[steps] = wish
    for steps, wish in found.items():
        exact, printed = (a - b for a, b in zip(lever.after(steps), now, strict=True))
        yield Gain(wish, *about, lever.value_after(steps), exact, printed)


def _count_first(most: int, holds: Callable[[int], bool]) -> int:
    """Return how many of 1..*most* hold, where those that do come first."""
    low, high = 0, most
    while low < high:
        middle = (low + high + 1) // 2
        low, high = (middle, high) if holds(middle) else (low, middle - 1)
    return low


def _what_stops(unit: Bench, lever: Lever) -> tuple[str, str]:
    """Return the step that takes the gain when the lever is moved as far as it goes, and where it is.

    The step has the name that it has in the ledger, or `MOST` where nothing is taken.
    """
    steps = unit.compiled.formula.steps
    moved = unit.numbers_with(lever.measure, lever.value_after(lever.reach))
    first: tuple[str, str] | None = None
    for content, criterion, line in unit.frame.lines[lever.measure.partition("@")[0]]:
        if line.effect is Effect.VETO:
            continue
        for way in (("line", line.id), ("node", criterion.id), ("node", content.id), SHEET):
            sign = -1 if way[0] == "line" and line.effect is Effect.PENALTY else 1
            places = [unit.frame.places[step.points] for step in steps[way]]
            changes = [sign * change for change in _changes(places, unit.numbers, moved)]
            kind = _taken(changes, steps[way])
            if kind is not None:
                first = first or (kind, way[1])
            if not changes or changes[-1] <= 0:
                break
    return first or (MOST, "")


def _taken(changes: Sequence[Fraction], way: Sequence[Step]) -> str | None:
    """Return the first step of a way that takes the whole change, or a cap that takes a part of it."""
    for before, after, step in zip(changes, changes[1:], way[1:], strict=False):
        if before > 0 and (after <= 0 or (after < before and step.kind in _TAKE)):
            return step.kind
    return None


def _changes(
    places: Sequence[int], before: Sequence[Pair | None], after: Sequence[Pair | None]
) -> Iterator[Fraction]:
    """Yield by how much the points after each step of a way move, up to one that is not known."""
    for place in places:
        now = before[place]
        then = after[place]
        if now is None or then is None:
            return
        yield Fraction(*rationals.subtract((then, now)))


class Benches:
    """The benches of a bloc at one stage; what its units have in common is worked out once for all."""

    def __init__(self, bloc: Bloc, stage: str) -> None:
        self.bloc, self.evidence = bloc, BlocEvidence(bloc, stage)
        self.merged = {unit for one in bloc.registrations for unit in one.merged_from}

    def of(self, unit: str) -> Bench:
        """Return the bench of a registered unit."""
        evidence = self.evidence.of(unit)
        registration, report = evidence.registration, evidence.report
        frame = _frame_of(evidence.covenant, frozenset(report.stated))
        known = known_values(frame.compiled.covenant, frame.symbols, evidence)
        exact = {name: one.exact for name, one in known.items() if one.exact is not None}
        return Bench(self, registration, report, frame, exact)

    @cached_property
    def compared(self) -> set[str]:
        """The measures of which some unit's sheet takes an aggregate over the bloc."""
        sheets = {id(s): s for s in (fill(self.bloc.covenant, r) for r in self.bloc.registrations)}
        every = symbols(*(line.formula for sheet in sheets.values() for line in sheet.lines))
        roles = [role_of(symbol.name) for symbol in every]
        names = {key[1] for role, key in roles if role is Role.BLOC}
        return {measure for name in names for measure in measures_behind(name, self.bloc.covenant)}


@frozen(eq=False)
class _Frame:
    """A sheet as a formula, and what of it holds whatever a unit reported."""

    compiled: Compiled

    @cached_property
    def symbols(self) -> tuple[Symbol, ...]:
        """All symbols of the sheet and of its steps."""
        return tuple(dict.fromkeys((*self.compiled.symbols, *step_symbols(self.compiled.formula))))

    @cached_property
    def lines(self) -> Mapping[str, Sequence[tuple[Content, Criterion, Line]]]:
        """For each measure the lines that need it, with what they stand in."""
        found: dict[str, list[tuple[Content, Criterion, Line]]] = defaultdict(list)
        for content in self.compiled.covenant.contents:
            for criterion in content.criteria:
                for line in criterion.lines:
                    for measure in line.measures:
                        found[measure].append((content, criterion, line))
        return found

    @cached_property
    def order(self) -> tuple[Node, ...]:
        """The nodes of the totals and the tie-breakers in working order."""
        formula = self.compiled.formula
        return arrange((formula.sheet.points, formula.total, *formula.ties))

    @cached_property
    def above(self) -> Mapping[str, Sequence[Node]]:
        """Those of them that depend on each symbol, that symbol first, in working order."""
        return _nodes_above(self.order)

    @cached_property
    def calculation(self) -> Calculation:
        """The calculation of the points after every step of an account."""
        ways = self.compiled.formula.steps.values()
        return Calculation.of([step.points for steps in ways for step in steps])

    @cached_property
    def places(self) -> Mapping[Node, int]:
        """The place of each node in `calculation`."""
        return {node: place for place, node in enumerate(self.calculation.nodes)}

    @cached_property
    def recalculations(self) -> Mapping[str, Calculation]:
        """For each symbol, `calculation` with only that symbol and the steps that depend on it."""
        steps = {step[0]: step for step in self.calculation.steps}
        parts = {}
        for name, nodes in _nodes_above(self.calculation.nodes).items():
            places = [self.places[node] for node in nodes]
            parts[name] = evolve(
                self.calculation,
                symbols=[(place, name) for place in places if place not in steps],
                steps=[steps[place] for place in places if place in steps],
            )
        return parts

    @cached_property
    def sources(self) -> Sequence[tuple[Source, set[str]]]:
        """The sources that reports are checked against, each with the names of its measures."""
        sources = reported_sources(self.compiled.covenant)
        return [(source, {symbol.name for symbol in symbols(source.node)}) for source in sources]


@once_per_value
def _frame_of(covenant: Covenant, stated: frozenset[str]) -> _Frame:
    return _Frame(compile_covenant(covenant, stated))


def _nodes_above(order: Sequence[Node]) -> Mapping[str, Sequence[Node]]:
    above: dict[str, list[Node]] = {}
    under: dict[Node, set[str]] = {}
    for node in order:
        under[node] = {node.name} if isinstance(node, Symbol) else set()
        if isinstance(node, Apply):
            under[node].update(*(under[arg] for arg in node.args))
        for name in under[node]:
            above.setdefault(name, []).append(node)
    return above


@frozen(eq=False)
class Bench:
    """One unit at one stage, its evidence ready to be moved figure by figure; *known* is what is exact."""

    benches: Benches
    registration: Registration
    report: Report
    frame: _Frame
    known: Mapping[str, Fraction]

    @property
    def compiled(self) -> Compiled:
        """The sheet of the unit as a formula."""
        return self.frame.compiled

    @property
    def measures(self) -> list[str]:
        """The measures that the unit reported and nobody rejected, in the order of the sheet."""
        reported = self.report.values.keys() - self.report.invalid.keys()
        return [symbol.name for symbol in self.compiled.symbols if symbol.name in reported]

    def title(self, measure: str) -> Text:
        """Return what the sheet calls a measure, of whatever period."""
        return self.compiled.covenant.measures[measure.partition("@")[0]].title

    def lever(self, measure: str, more: Sequence[Node] = ()) -> Lever | Unproved | None:
        """Return the lever of a measure, or why nothing can be proved; None where no point depends on it.

        What is asked for beside the totals, *more*, is proved to move the same way.
        """
        bare = measure.partition("@")[0]
        quantity = self.compiled.covenant.measures[bare].quantity
        alone, formula = self.alone(measure), self.compiled.formula
        roots = tuple(alone[root] for root in (formula.sheet.points, formula.total, *more))
        if measure not in {symbol.name for symbol in symbols(roots[0])}:
            return None
        if {symbol.name for symbol in symbols(*roots)} != {measure}:
            return Unproved.MISSING
        # Another unit counts what this one reported, or is compared with it.
        if self.registration.unit in self.benches.merged or bare in self.benches.compared:
            return Unproved.COMPARED
        if any(
            {content.id, node.id} & {*self.report.stated}
            for content, node, _ in self.frame.lines[bare]
        ):
            return Unproved.STATED
        # The rounded total never moves against the exact one.
        proved = (roots[0], *roots[2:])
        first, *others = (direction(root, measure, {measure: quantity.range}) for root in proved)
        if first is Direction.STEADY:
            return None
        if first is Direction.UNKNOWN or {*others} - {first, Direction.STEADY}:
            return Unproved.DIRECTION
        way = Fraction(1 if first is Direction.RISING else -1)
        value = self.report.values[measure]
        return self._within_limits(
            Lever(measure, self.title(measure), quantity, value, way, 0, roots)
        )

    # What one measure moves

    @cached_property
    def _fixed(self) -> MutableMapping[Node, Node]:
        """What every node of the formula is with all that is known in place."""
        done: dict[Node, Node] = {}
        put_in(self.frame.order, self.known, done)
        return done

    def alone(self, measure: str) -> Mapping[Node, Node]:
        """Return what each node of the formula is with all that is known in place except *measure*."""
        done = ChainMap[Node, Node]({}, self._fixed)
        put_in(self.frame.above.get(measure, ()), {}, done)
        return done

    @cached_property
    def numbers(self) -> Sequence[Pair | None]:
        """The numbers of the frame's calculation; None where evidence is missing."""
        calculation = self.frame.calculation
        numbers = list(calculation.start)
        for place, name in calculation.symbols:
            if name in self.known:
                numbers[place] = self.known[name].as_integer_ratio()
        calculation.run(numbers, has_gaps=True)
        return numbers

    def numbers_with(self, measure: str, value: Fraction) -> Sequence[Pair | None]:
        """Return `numbers` as they are with another *value* of *measure*."""
        calculation = self.frame.recalculations[measure]
        numbers = list(self.numbers)
        for place, _ in calculation.symbols:
            numbers[place] = value.as_integer_ratio()
        for place, *_ in calculation.steps:
            numbers[place] = None
        calculation.run(numbers, has_gaps=True)
        return numbers

    # What a report may say of it

    def _within_limits(self, lever: Lever) -> Lever | Unproved:
        """Return *lever* with its grain, and with the steps that no check of a report refuses."""
        sources = self._sources[lever.measure]
        direct = [s.quantity for s in sources if isinstance(s.node, Symbol)]
        grain = _common_grain([lever.quantity, *direct])
        low, high = lever.quantity.low, lever.quantity.high
        if grain is None or low is None or high is None or (lever.value / grain).denominator != 1:
            return Unproved.GRAIN
        if any(s.quantity.grain is not None for s in sources if not isinstance(s.node, Symbol)):
            return Unproved.GRAIN
        limits = {lever.measure: lever.quantity.range}
        if Direction.UNKNOWN in {direction(s.node, lever.measure, limits) for s in sources}:
            return Unproved.DIRECTION
        lever = evolve(lever, step=lever.step * grain)
        trial = evolve(lever, roots=tuple(source.node for source in sources))

        def allowed(steps: int) -> bool:
            pairs = zip(sources, trial.after(steps), strict=True)
            return all(source.quantity.range.contains(value) for source, value in pairs)

        end = high if lever.step > 0 else low
        most = floor((end - lever.value) / lever.step)
        return evolve(lever, reach=_count_first(most, allowed))

    @cached_property
    def _sources(self) -> Mapping[str, Sequence[Source]]:
        """For each measure the sources that a report with another value of it is checked against."""
        values = self.report.values
        found: dict[str, list[Source]] = defaultdict(list)
        for source, names in self.frame.sources:
            for measure in names if values.keys() >= names else ():
                given = {name: Constant(values[name]) for name in names - {measure}}
                found[measure].append(evolve(source, node=substitute(source.node, given)))
        return found


def _common_grain(quantities: Sequence[Quantity]) -> Fraction | None:
    """Return the distance between values that all of *quantities* allow, or None where there is none."""
    grains = {Fraction(1, 10**q.decimals) for q in quantities if q.decimals is not None}
    grains |= {q.step for q in quantities if q.step is not None}
    if not grains:
        return None
    common = lcm(*(grain.denominator for grain in grains))
    return Fraction(lcm(*(int(grain * common) for grain in grains)), common)
