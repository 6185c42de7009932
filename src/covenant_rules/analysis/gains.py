"""What would gain a point: the nearest change of one reported figure that brings more points.

Every gain has been scored. That it is the smallest, or that a figure brings no more, is claimed only where the
total is proved to move one way with the figure, or where every value of it was tried.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from enum import StrEnum
from fractions import Fraction
from typing import TYPE_CHECKING

from attrs import evolve, frozen

from covenant_rules.advice.rescoring import Bench, Frame
from covenant_rules.advice.search import Holds, Lever
from covenant_rules.compiled.bloc import Bloc, Report
from covenant_rules.compiled.covenant import Effect
from covenant_rules.compiler.thresholds import fraction_scale_warnings
from covenant_rules.files.reports.outliers import find_outliers
from covenant_rules.formula import rationals
from covenant_rules.formula.direction import Direction, direction
from covenant_rules.formula.quantity import Unit
from covenant_rules.formula.rationals import Pair
from covenant_rules.formula.tree import Node, symbols
from covenant_rules.model.caps import CAPS
from covenant_rules.scoring.compiled import compile_covenant
from covenant_rules.scoring.evidence import evidence_of
from covenant_rules.scoring.whole import OVERALL, Step
from covenant_rules.text.diagnostics import Span
from covenant_rules.text.memo import once_per_value

if TYPE_CHECKING:
    from covenant_rules.compiled.covenant import Content, Covenant, Criterion, Line
    from covenant_rules.formula.quantity import Quantity
    from covenant_rules.scoring.scorecard import Scorecard
    from covenant_rules.text.language import Text

MOST_VALUES = 128  # of a figure without a proved direction, for each of them to be tried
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
    GIVEN = "given"  # it is a plan, a target, a whole or the like, which the unit does not choose
    VETO = "veto"  # a veto rests on it too, and values that bring one are never advised


@frozen
class Gain:
    """The nearest change found of one measure that fulfils a wish, and what it gains exactly.

    Attributes:
        exact: by how much the total before rounding rises; *printed*: the total as the covenant rounds it.
        is_smallest: whether it is known that no smaller change of the measure would do.
    """

    wish: Wish
    measure: str
    title: Text
    quantity: Quantity
    before: Fraction
    after: Fraction
    exact: Fraction
    printed: Fraction
    is_smallest: bool = True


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


def compute_gains(bloc: Bloc, card: Scorecard) -> Gains:
    """Return what each measure could bring the unit of *card*, all other evidence unchanged."""
    if card.unrounded.exact is None or card.total.exact is None:
        return Gains(card.unit, card.stage, None)
    bench = bench_of(bloc, card.stage, card.unit)
    answers: list[Gain | Stopped] = []
    unproved: dict[str, tuple[Text, Unproved]] = {}
    for measure in bench.measures:
        doubt = _why_untried(bench, measure)
        own: list[Gain | Stopped] = []
        if doubt is None:
            remaining = _formulas_of(bench, measure)
            if remaining is None:
                continue
            lever = Lever(bench, measure)
            doubt = _why_unproved(lever, remaining)
            own = list(_answers(lever, is_proved=doubt is None))
        if doubt is not None and not own:
            unproved[measure] = (title_of(bench, measure), doubt)
        answers += own
    return Gains(
        card.unit,
        card.stage,
        card.total.exact,
        tuple(answer for answer in answers if isinstance(answer, Gain)),
        tuple(answer for answer in answers if isinstance(answer, Stopped)),
        unproved,
    )


def bench_of(bloc: Bloc, stage: str, unit: str, *, with_ties: bool = False) -> Bench:
    """Return the bench of a unit; its roots are the exact total, the printed one, and perhaps the tie-breakers."""
    evidence = evidence_of(bloc, stage).of(unit)
    frame = _frame_of(evidence.covenant, frozenset(evidence.report.stated), with_ties)
    return Bench.of(frame, evidence)


@once_per_value
def _frame_of(covenant: Covenant, stated: frozenset[str], with_ties: bool) -> Frame:  # noqa: FBT001  (a key of the cache)
    compiled = compile_covenant(covenant, stated)
    formula = compiled.formula
    roots = [formula.overall.points, formula.total, *(formula.ties if with_ties else ())]
    steps = [step.points for way in formula.steps.values() for step in way]
    return Frame(compiled, list(covenant.lines), roots, steps)


def title_of(bench: Bench, measure: str) -> Text:
    """Return what the covenant calls a measure, of whatever period."""
    return bench.frame.covenant.measures[measure.partition("@")[0]].title


def _why_untried(bench: Bench, measure: str) -> Unproved | None:
    if not bench.is_known:
        return Unproved.MISSING
    if bench.is_fixed_input(measure):
        return Unproved.GIVEN
    if bench.moves_others(measure):
        return Unproved.COMPARED
    if bench.is_stated(measure):
        return Unproved.STATED
    return None


def _formulas_of(bench: Bench, measure: str) -> list[Node] | None:
    """Return the total and the checked values as formulas of one measure; None where no point depends on it."""
    calculation = bench.frame.calculation
    dependents = bench.frame.dependents(measure)
    numbers = bench.without([measure])
    places = [bench.frame.roots[0], *(place for place, _ in dependents.checks)]
    if numbers[places[0]] is not None:
        return None
    places = [place for place in places if numbers[place] is None]
    remaining = calculation.remaining(places, numbers)
    return [remaining[place] for place in places]


def _why_unproved(lever: Lever, formulas: Sequence[Node]) -> Unproved | None:
    """Return why the search may miss a value of *lever*, or None where it cannot."""
    if any(check.code == Effect.VETO for _, check in lever.dependents.checks):
        return Unproved.VETO
    doubt = None
    if lever.dependents.aggregates:
        doubt = Unproved.COMPARED
    elif {symbol.name for symbol in symbols(formulas[0])} != {lever.measure}:
        return Unproved.MISSING
    elif not lever.has_limits or lever.dependents.has_stepped_sums:
        doubt = Unproved.GRAIN
    elif any(direction(formula, lever.measure) is Direction.UNKNOWN for formula in formulas):
        doubt = Unproved.DIRECTION
    lever.moves_one_way = doubt is None
    if doubt is not None and lever.try_every_value(MOST_VALUES):
        doubt = None
    if lever.most(advisable=False) > lever.most():
        return Unproved.GIVEN
    return doubt


def _answers(lever: Lever, *, is_proved: bool) -> Iterator[Gain | Stopped]:
    """Yield the nearest change for any more points and for one more, or one for both."""
    bench = lever.bench
    now, printed_now = bench.roots
    about = (lever.measure, title_of(bench, lever.measure), lever.quantity, lever.value)
    wishes: dict[Fraction, Wish] = {}
    for wish in Wish:
        value = first_undoubted(lever, _condition(wish, now))
        if value is None:
            most = lever.most()
            if is_proved and not wish.is_met(most - now):
                yield Stopped(*about, most - now, *_what_stops(lever), wish)
            break
        wishes[value] = wish
    for value, wish in wishes.items():
        exact, printed = lever.after(value)
        is_smallest = False
        if is_proved and lever.stride == 1:
            is_smallest = value == lever.first(_condition(wish, now))
        yield Gain(wish, *about, value, exact - now, printed - printed_now, is_smallest)


def _condition(wish: Wish, now: Fraction) -> Holds:
    """Return the test of whether a total fulfils *wish*; subtracting long fractions each time would be slow."""
    if wish is Wish.RISE:
        return lambda roots: roots[0] > now
    wanted = now + 1
    return lambda roots: roots[0] >= wanted


def first_undoubted(lever: Lever, holds: Holds) -> Fraction | None:
    """Return the nearest value that *holds* wants, and that the reader of reports would not take for a slip."""
    value = lever.first(holds)
    if value is not None and _is_doubted(lever, value):
        value = lever.first(holds, above=Fraction(1))
    return value


def _is_doubted(lever: Lever, value: Fraction) -> bool:
    """Say whether a per cent up to 1 would look like a fraction among those of the other units."""
    if lever.quantity.unit is not Unit.PERCENT or not 0 < value <= 1:
        return False
    evidence = lever.bench.evidence
    if value == 1:
        bloc = with_figures(evidence.bloc, evidence.report, {lever.measure: value})
        before, after = (
            list(find_outliers(version, lambda *_: None)) for version in (evidence.bloc, bloc)
        )
        return len(after) > len(before)
    if 0 < lever.value < 1:
        return False
    others = (report for report in evidence.every.reports.values() if report is not evidence.report)
    large = [
        report.values[lever.measure] for report in others if report.values.get(lever.measure, 0) > 1
    ]
    small = [(value, evidence.report.unit, Span("", 1, 1))]
    return any(fraction_scale_warnings(lever.measure, lever.quantity.high, small, large))


def with_figures(bloc: Bloc, report: Report, values: Mapping[str, Fraction]) -> Bloc:
    """Return *bloc* with other *values* in one of its reports."""
    changed = evolve(report, values={**report.values, **values})
    return evolve(
        bloc, reports=tuple(changed if other is report else other for other in bloc.reports)
    )


def _what_stops(lever: Lever) -> tuple[str, str]:
    """Return the step that takes the gain when the lever is moved as far as it goes, and where it is.

    The step has the name that it has in the ledger, or `MOST` where nothing is taken.
    """
    bench = lever.bench
    steps = bench.frame.compiled.formula.steps
    lines = _lines_by_measure(bench.frame.covenant)[lever.measure.partition("@")[0]]
    for value in lever.ends_that_lose_nothing():
        moved = bench.moved(lever.measure, value).numbers
        for content, criterion, line in lines:
            # A cap further out binds before an inner one is reached.
            outermost = None
            for way in (("line", line.id), ("node", criterion.id), ("node", content.id), OVERALL):
                sign = -1 if way[0] == "line" and line.effect is Effect.PENALTY else 1
                places = [bench.frame.places[step.points] for step in steps[way]]
                changes = [sign * change for change in _changes(places, bench.numbers, moved)]
                kind = _taken(changes, steps[way])
                if kind is not None:
                    outermost = (kind, way[1])
                if not changes or changes[-1] <= 0:
                    break
            if outermost is not None:
                return outermost
    return MOST, ""


@once_per_value
def _lines_by_measure(covenant: Covenant) -> Mapping[str, list[tuple[Content, Criterion, Line]]]:
    """Return for each measure the lines that give or take points by it, with what they stand in."""
    lines = defaultdict(list)
    for content in covenant.contents:
        for criterion in content.criteria:
            for line in criterion.lines:
                if line.effect is not Effect.VETO:
                    for measure in line.measures:
                        lines[measure].append((content, criterion, line))
    return lines


def _taken(changes: Sequence[Fraction], way: Sequence[Step]) -> str | None:
    """Return the step of a way that takes the whole change, or else the last cap that takes a part of it."""
    cap = None
    for before, after, step in zip(changes, changes[1:], way[1:], strict=False):
        if after <= 0 < before:
            return step.kind
        if 0 < after < before and step.kind in _TAKE:
            cap = step.kind
    return cap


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
