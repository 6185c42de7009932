"""What would gain a point: the nearest change of one reported figure that brings more points.

Every gain has been scored. That it is the smallest, or that a figure brings no more, is claimed only where the
total is proved to move one way with the figure, or where every value of it was tried.

A *step* of the ledger lies on the way from a line's result to the total, such as a cap or a rounding.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from enum import StrEnum
from fractions import Fraction

from attrs import evolve, frozen

from covenant_rules._common.diagnostics import Span
from covenant_rules._common.memo import once_per_value
from covenant_rules._compiler.thresholds import fraction_scale_warnings
from covenant_rules._engine.compiled.bloc import Bloc, Report
from covenant_rules._engine.compiled.covenant import Effect
from covenant_rules._engine.formula import rationals
from covenant_rules._engine.formula.direction import Direction, direction
from covenant_rules._engine.formula.quantity import Unit
from covenant_rules._engine.formula.rationals import Pair
from covenant_rules._engine.formula.tree import Node, symbols
from covenant_rules._engine.model.caps import CAPS
from covenant_rules._engine.scoring.compiled import compile_covenant
from covenant_rules._engine.scoring.evidence import UnitEvidence, evidence_of
from covenant_rules._engine.scoring.steps import OVERALL, Step
from covenant_rules._explain.advice.rescoring import POINTS_ROOT, SharedFormulas, UnitValues
from covenant_rules._explain.advice.search import FigureSearch, Holds
from covenant_rules._load.reports.outliers import find_outliers
lazy from covenant_rules._common.language import Text
lazy from covenant_rules._engine.compiled.covenant import Content, Covenant, Criterion, Line
lazy from covenant_rules._engine.formula.quantity import Quantity
lazy from covenant_rules._engine.scoring.scorecard import Scorecard

MOST_VALUES = 128  # of a figure without a proved direction, for each of them to be tried
MOST = "most"
_LIMITING_STEPS = {"cap", "gate", *CAPS}  # steps that may take a part of a gain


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
        # While a missing figure leaves the total open, no gain can be told.
        return Gains(card.unit, card.stage, printed=None)
    unit_values = values_of_unit(bloc, card.stage, card.unit)
    answers: list[Gain | Stopped] = []
    unproved: dict[str, tuple[Text, Unproved]] = {}
    for measure in unit_values.measures:
        measure_answers, why_unproved = _examine(unit_values, measure)
        # If a search that may miss gains found none, that is not "nothing to gain". The reason is told instead.
        if why_unproved is not None and not measure_answers:
            unproved[measure] = (title_of(unit_values, measure), why_unproved)
        answers += measure_answers
    return Gains(
        card.unit,
        card.stage,
        card.total.exact,
        tuple(answer for answer in answers if isinstance(answer, Gain)),
        tuple(answer for answer in answers if isinstance(answer, Stopped)),
        unproved,
    )


def _examine(unit_values: UnitValues, measure: str) -> tuple[list[Gain | Stopped], Unproved | None]:
    """Return what changing *measure* gains or what stops that, and why a gain may have been missed, if it may."""
    why_untried = _why_untried(unit_values, measure)
    if why_untried is not None:
        return [], why_untried
    formulas = _formulas_of(unit_values, measure)
    if formulas is None:  # the total does not depend on this measure
        return [], None
    search = FigureSearch(unit_values, measure)
    why_unproved = _prepare_and_find_obstacle(search, formulas)
    return list(_answers(search, is_proved=why_unproved is None)), why_unproved


def values_of_unit(bloc: Bloc, stage: str, unit: str, *, with_ties: bool = False) -> UnitValues:
    """Return the values of a unit; their roots are the exact total, the printed one, and perhaps the tie-breakers."""
    evidence = evidence_of(bloc, stage).of(unit)
    formulas = _shared_formulas(evidence.covenant, frozenset(evidence.report.stated), with_ties)
    return UnitValues.of(formulas, evidence)


@once_per_value
def _shared_formulas(covenant: Covenant, stated: frozenset[str], with_ties: bool) -> SharedFormulas:  # noqa: FBT001  (a key of the cache)
    compiled = compile_covenant(covenant, stated)
    formula = compiled.formula
    roots = [formula.overall.points, formula.total, *(formula.ties if with_ties else ())]
    # The points after each step are computed too, to tell which step takes a gain away.
    steps = [step.points for node_steps in formula.steps.values() for step in node_steps]
    return SharedFormulas(compiled, list(covenant.lines), roots, steps)


def title_of(unit_values: UnitValues, measure: str) -> Text:
    """Return what the covenant calls a measure, of whatever period."""
    return unit_values.formulas.covenant.measures[measure.partition("@")[0]].title


def _why_untried(unit_values: UnitValues, measure: str) -> Unproved | None:
    """Return why no other value of *measure* may be tried for advice, or None if it may."""
    if not unit_values.is_known:
        return Unproved.MISSING
    if unit_values.is_fixed_input(measure):
        return Unproved.GIVEN
    if unit_values.moves_others(measure):
        return Unproved.COMPARED
    if unit_values.is_stated(measure):
        return Unproved.STATED
    return None


def _formulas_of(unit_values: UnitValues, measure: str) -> list[Node] | None:
    """Return the total as a formula of *measure*, with the unit's other figures filled in; None if it has no effect.

    After the total come the formulas of the values that `load` checks and that depend on the measure, such as a rate
    that must not pass 100 %.
    """
    calculation = unit_values.formulas.calculation
    check_places = [place for place, _ in unit_values.formulas.figure(measure).checks]
    # Compute everything as if the measure were missing. What stays None depends on it.
    numbers = unit_values.without([measure])
    total_place = unit_values.formulas.root_places[POINTS_ROOT]
    if numbers[total_place] is not None:
        return None
    open_places = [place for place in (total_place, *check_places) if numbers[place] is None]
    remaining = calculation.remaining(open_places, numbers)
    return [remaining[place] for place in open_places]


def _prepare_and_find_obstacle(search: FigureSearch, formulas: Sequence[Node]) -> Unproved | None:
    """Set how thoroughly *search* tries values, and return why it may still miss a gain; None if it cannot."""
    obstacle = _why_bisection_may_miss(search, formulas)
    if obstacle in (Unproved.VETO, Unproved.MISSING):  # trying more values would not help
        return obstacle
    search.moves_one_way = obstacle is None
    # If the figure has few values, trying them all is a proof too.
    misses_nothing = obstacle is None or search.try_every_value(MOST_VALUES)
    if search.most_points(only_advisable=False) > search.most_points():
        # It gains most by changing what the unit is given, such as by putting off a deadline.
        return Unproved.GIVEN
    return None if misses_nothing else obstacle


def _why_bisection_may_miss(search: FigureSearch, formulas: Sequence[Node]) -> Unproved | None:
    """Return None if the figure has limits and a step, and all *formulas* move one way with it; else what is amiss.

    The formulas are the total, and then the values that `load` checks, with the unit's other figures filled in.
    """
    if any(check.code == Effect.VETO for _, check in search.figure.checks):
        return Unproved.VETO  # values that would bring a veto are skipped, whatever they earn
    if search.figure.aggregates:
        return Unproved.COMPARED  # it counts in the bloc's mean, a rank or the like
    total, *_checked = formulas
    if {symbol.name for symbol in symbols(total)} != {search.measure}:
        return Unproved.MISSING  # some of its values would make an unreported figure count
    if not search.has_limits or search.figure.has_stepped_sums:
        return Unproved.GRAIN  # its allowed values are endless, or have holes between them
    if any(direction(formula, search.measure) is Direction.UNKNOWN for formula in formulas):
        return Unproved.DIRECTION
    return None


def _answers(search: FigureSearch, *, is_proved: bool) -> Iterator[Gain | Stopped]:
    """Yield the nearest change that gains anything, and the nearest that gains a whole point.

    These are the two wishes. If one cannot be met, and the search *is_proved* to miss nothing, a `Stopped` says what
    prevents it, such as a cap.
    """
    exact_now, _printed_now = search.unit_values.roots
    greatest_wish_by_value: dict[Fraction, Wish] = {}  # one value may meet both wishes
    for wish in (Wish.RISE, Wish.POINT):
        value = nearest_plausible_value(search, _condition(wish, exact_now))
        if value is None:
            greatest_gain = search.most_points() - exact_now
            if is_proved and not wish.is_met(greatest_gain):
                yield _stopped(search, wish, greatest_gain)
            break  # where no rise is possible, no whole point is
        greatest_wish_by_value[value] = wish
    for value, wish in greatest_wish_by_value.items():
        yield _gain(search, wish, value, is_proved=is_proved)


def _stopped(search: FigureSearch, wish: Wish, greatest_gain: Fraction) -> Stopped:
    title = title_of(search.unit_values, search.measure)
    kind, node = _what_stops(search)
    return Stopped(
        search.measure, title, search.quantity, search.value, greatest_gain, kind, node, wish
    )


def _gain(search: FigureSearch, wish: Wish, value: Fraction, *, is_proved: bool) -> Gain:
    """Return what reporting *value* gains. It is called the smallest change only if no nearer value meets *wish*."""
    exact_now, printed_now = search.unit_values.roots
    exact, printed = search.roots_at(value)
    skips_no_value = is_proved and search.stride == 1
    # A nearer value may have been passed over because it looks like a typing mistake.
    is_smallest = skips_no_value and value == search.nearest_value_where(
        _condition(wish, exact_now)
    )
    return Gain(
        wish,
        search.measure,
        title_of(search.unit_values, search.measure),
        search.quantity,
        before=search.value,
        after=value,
        exact=exact - exact_now,
        printed=printed - printed_now,
        is_smallest=is_smallest,
    )


def _condition(wish: Wish, now: Fraction) -> Holds:
    """Return the test of whether a total fulfils *wish*; subtracting long fractions each time would be slow."""
    if wish is Wish.RISE:
        return lambda roots: roots[POINTS_ROOT] > now
    wanted = now + 1
    return lambda roots: roots[POINTS_ROOT] >= wanted


def nearest_plausible_value(search: FigureSearch, holds: Holds) -> Fraction | None:
    """Return the nearest value that passes the test *holds*, and that `load` would not take for a typing mistake."""
    value = search.nearest_value_where(holds)
    if value is not None and _looks_like_fraction(search, value):
        value = search.nearest_value_where(holds, above=Fraction(1))
    return value


def _looks_like_fraction(search: FigureSearch, value: Fraction) -> bool:
    """Say whether `load` would suspect that *value* is a fraction typed for a per cent, as 0.9 for 90 %.

    Advice must not lead to such a warning. The suspicion depends on the other units' figures, so the checks of `load`
    are run on the changed figure.
    """
    if search.quantity.unit is not Unit.PERCENT or not 0 < value <= 1:
        return False
    evidence = search.unit_values.evidence
    if value == 1:  # it may stand for 100 %, which is for the search for outliers to say
        return _adds_outlier(evidence, search.measure, value)
    if 0 < search.value < 1:  # the unit already reports such a value, so the advice adds no warning
        return False
    reports = evidence.bloc_evidence.reports.values()
    other_values = (
        report.values.get(search.measure, Fraction(0))
        for report in reports
        if report is not evidence.report
    )
    nowhere = Span("", 1, 1)  # the warning needs a place in a file, but is never shown
    warnings = fraction_scale_warnings(
        search.measure,
        search.quantity.high,
        small=[(value, evidence.report.unit, nowhere)],
        large=[other for other in other_values if other > 1],
    )
    return any(warnings)


def _adds_outlier(evidence: UnitEvidence, measure: str, value: Fraction) -> bool:
    """Say whether the bloc would get more warnings of outliers if the unit reported *value*."""
    changed = with_figures(evidence.bloc, evidence.report, {measure: value})
    # The warnings are only counted, so the callback gives them no place in a file.
    outliers_before = list(find_outliers(evidence.bloc, lambda *_: None))
    outliers_after = list(find_outliers(changed, lambda *_: None))
    return len(outliers_after) > len(outliers_before)


def with_figures(bloc: Bloc, report: Report, values: Mapping[str, Fraction]) -> Bloc:
    """Return *bloc* with other *values* in one of its reports."""
    changed = evolve(report, values={**report.values, **values})
    return evolve(
        bloc, reports=tuple(changed if other is report else other for other in bloc.reports)
    )


def _what_stops(search: FigureSearch) -> tuple[str, str]:
    """Return the kind of step, such as a cap, that cancels the gain of the figure at its best, and where that step is.

    The kind is named as in the ledger, and the place is the id of a line or node. If no step cancels anything, the
    kind is `MOST`: the figure simply has no more to give.
    """
    unit_values = search.unit_values
    lines = _lines_by_measure(unit_values.formulas.covenant)[search.measure.partition("@")[0]]
    # Which way is better is not known here, so both of the farthest harmless values are tried.
    for value in search.ends_that_lose_nothing():
        moved = unit_values.moved(search.measure, value)
        for content, criterion, line in lines:
            limit = _outermost_limit(unit_values, moved, content, criterion, line)
            if limit is not None:
                return limit
    return MOST, ""


def _outermost_limit(
    unit_values: UnitValues, moved: UnitValues, content: Content, criterion: Criterion, line: Line
) -> tuple[str, str] | None:
    """Return the cap, rounding or other step that keeps a line's gain from reaching the total, or None.

    The *unit_values* are those as reported, and *moved* those after one figure changed. The gain is followed from
    the line through its criterion and content to the total. The result is the kind of the last step that cuts it, and
    the id of its line or node, since lifting an inner cap would not help while an outer one binds.
    """
    outermost = None
    for level, id_ in (("line", line.id), ("node", criterion.id), ("node", content.id), OVERALL):
        steps = unit_values.formulas.compiled.formula.steps[level, id_]
        # A penalty's own steps count what it takes, so there less is a gain.
        sign = -1 if level == "line" and line.effect is Effect.PENALTY else 1
        places = [unit_values.formulas.places[step.points] for step in steps]
        step_gains = [
            sign * change for change in _changes(places, unit_values.numbers, moved.numbers)
        ]
        kind = _limiting_step(step_gains, steps)
        if kind is not None:
            outermost = (kind, id_)
        if not step_gains or step_gains[-1] <= 0:  # no gain goes on to the next level
            break
    return outermost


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


def _limiting_step(step_gains: Sequence[Fraction], steps: Sequence[Step]) -> str | None:
    """Return the kind of the step that takes the whole gain, or else of the last cap that takes a part of it.

    *step_gains* holds what is left of the gain after each of the *steps*.
    """
    cap = None
    for before, after, step in zip(step_gains, step_gains[1:], steps[1:], strict=False):
        if after <= 0 < before:
            return step.kind
        if 0 < after < before and step.kind in _LIMITING_STEPS:
            cap = step.kind
    return cap


def _changes(
    places: Sequence[int], before: Sequence[Pair | None], after: Sequence[Pair | None]
) -> Iterator[Fraction]:
    """Yield by how much the number at each of *places* changes, up to the first that is not known."""
    for place in places:
        old = before[place]
        new = after[place]
        if old is None or new is None:
            return
        yield Fraction(*rationals.subtract((new, old)))
