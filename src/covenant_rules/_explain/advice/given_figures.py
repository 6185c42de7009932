"""Finds the figures that a unit is given and does not achieve, so that advice leaves them alone.

Lowering the plan may well earn points, but is no advice. A *result* is what the unit achieves. It is *given*:

- a *benchmark*: a plan, a target, last period's figure, or a fact that says which threshold the unit must meet;
- a *whole*, of which a result is a share, as files received are for files on time.

A covenant may declare which measure is a part of which whole. The rest is inferred from names and formulas.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence

from attrs import frozen

from covenant_rules._common.memo import once_per_value
from covenant_rules._engine.compiled.computed_figures import computed_figure_lines
from covenant_rules._engine.compiled.covenant import Covenant, Effect, Line
from covenant_rules._engine.compiled.switches import measures_in
from covenant_rules._engine.formula import tree
from covenant_rules._engine.formula.quantity import UNITS_IN_WORDS, Unit
from covenant_rules._engine.formula.tree import (
    CONDITIONS,
    Apply,
    Constant,
    Node,
    Op,
    Symbol,
    arrange,
    symbols,
)

GIVEN_NAMES = ("target", "goal", "plan", "planned", "ceiling", "before")
_QUOTIENTS = (Op.DIVIDE, Op.RATIO)
_COMPARISONS = (Op.AT_LEAST, Op.MORE, Op.EQUAL)


@frozen
class Restrictions:
    """How the measures of some lines may be advised to change.

    Attributes:
        fixed: those that may not change at all.
        never_lower, never_higher: those that may change in one direction only.
        points_as_result: for a whole of one line that other lines score as a result, the formula of their points.
            A change of that figure is advice only if it raises them.
    """

    fixed: frozenset[str]
    never_lower: frozenset[str]
    never_higher: frozenset[str]
    points_as_result: Mapping[str, Node]


def restrictions_of(lines: Sequence[Line], covenant: Covenant) -> Restrictions:
    """Return which figures of *lines* advice must leave alone, or may move in one direction only.

    "Lower your plan" or "receive fewer files" would earn points, but is no advice. So plans, targets and the like are
    fixed. So are the wholes of which results are shares, unless another line scores the whole as a result itself.
    """
    benchmarks = _benchmarks(covenant)
    wholes: set[str] = set()
    # Wholes that are parts too, as "tested" is among enrolled, tested and passed. Testing fewer is no advice.
    inner_wholes: set[str] = set()
    dates: set[str] = set()
    # For each figure that some line scores as an achievement, the points that those lines add to the total.
    points_by_result: dict[str, list[Node]] = defaultdict(list)
    for line in lines:
        given, inner = _given_and_inner_wholes(line, covenant, benchmarks)
        wholes |= given
        inner_wholes |= inner
        dates |= _compared_dates(line)
        # Its other figures are its results.
        for result in set(line.measures) - given:
            if line.effect is Effect.PENALTY:
                points_by_result[result].append(tree.subtract(tree.ZERO, line.formula))
            elif line.effect is not Effect.VETO:
                points_by_result[result].append(line.formula)

    # A figure that is given in one line and a result in another may change, provided that it gains as a result.
    scored_wholes = wholes & points_by_result.keys()
    return Restrictions(
        fixed=benchmarks | (wholes - scored_wholes),
        never_lower=frozenset(inner_wholes),
        never_higher=frozenset(dates),  # so that no deadline is put off
        points_as_result={whole: tree.add(*points_by_result[whole]) for whole in scored_wholes},
    )


def _given_and_inner_wholes(
    line: Line, covenant: Covenant, benchmarks: frozenset[str]
) -> tuple[set[str], set[str]]:
    """Return the figures that *line* takes as given (wholes, divisors and baselines), and its inner wholes.

    An inner whole is itself a part, as those tested are of those enrolled, and so is still an achievement.
    """
    pairs = list(_parts_and_wholes(line, covenant))
    parts = {part for part, _ in pairs}
    wholes = {whole for _, whole in pairs}
    inner = wholes & parts
    given = (wholes | _divisors(line, benchmarks)) - inner
    given |= _possible_baselines(line, covenant, benchmarks | given)
    return given, inner


@once_per_value
def _benchmarks(covenant: Covenant) -> frozenset[str]:
    """Return the measures that are a benchmark in any line, or in a rule that computes a figure."""
    benchmarks: set[str] = set()
    lines = list(covenant.lines)
    for line in (*lines, *computed_figure_lines(lines, covenant)):
        in_settings = measures_in(*(node for node in line.bound.values() if isinstance(node, Node)))
        in_sources = measures_in(*(source.node for source in line.sources.values()))
        # A figure in a setting, such as `target`, is a benchmark, unless the line also takes it as an input.
        # A target such as "the result of the year, less 5 %" does not make the result a target.
        benchmarks |= in_settings - in_sources
        benchmarks.update(_named_as_given(line))
        benchmarks.update(_threshold_choosers(line))
    return frozenset(benchmarks)


def _named_as_given(line: Line) -> Iterator[str]:
    """Yield the measures that stand beside a result of *line*, and whose name calls them a plan or the like."""
    # The rule may call an input `plan`. A measure that also feeds another input, a result, is no benchmark.
    plans = [source.node for name, source in line.sources.items() if _is_given_name(name)]
    results = [source.node for name, source in line.sources.items() if not _is_given_name(name)]
    if plans and results:
        yield from measures_in(*plans) - measures_in(*results)

    # The covenant may call a measure `revenue_plan`. It is a benchmark if a result has the same unit of measure.
    figures = [symbol for symbol in symbols(line.formula) if symbol.name in line.measures]
    result_units = {figure.quantity.unit for figure in figures if not _is_given_name(figure.name)}
    result_units.discard(Unit.YES_NO)  # an answer such as `has_plan` is no amount to reach
    for figure in figures:
        if _is_given_name(figure.name) and figure.quantity.unit in result_units:
            yield figure.name


def _is_given_name(name: str) -> bool:
    """Say whether the last word of *name* shows a benchmark, as in `revenue_plan` or `cases.before`."""
    return name.replace(".", "_").rpartition("_")[2] in GIVEN_NAMES


def _threshold_choosers(line: Line) -> Iterator[str]:
    """Yield the yes/no figures and levels that only choose which threshold a number must meet.

    "Is a mountain commune" may ease a target, but is a fact about the unit, which advice must not change.
    """
    for node in arrange([line.formula]):
        match node:
            # `rate >= (80 if is_mountain else 90)`: one side reads a number, and the other only such answers.
            # A difference or a count of steps has its threshold on the right; a comparison may have it on either side.
            case Apply(op, (left, right, *_)) if op in (*_COMPARISONS, Op.SUBTRACT, Op.STEPS):
                if _has_amounts(left) and not _has_amounts(right):
                    yield from measures_in(right)
                elif _has_amounts(right) and not _has_amounts(left) and op in _COMPARISONS:
                    yield from measures_in(left)
            # `rate >= 80 if is_mountain else rate >= 90`
            case Apply(Op.WHEN, (choice, Apply() as then, Apply() as otherwise)):
                is_choice_of_tests = then.op in CONDITIONS and otherwise.op in CONDITIONS
                if (
                    is_choice_of_tests
                    and _has_amounts(then, otherwise)
                    and not _has_amounts(choice)
                ):
                    yield from measures_in(choice)


def _has_amounts(*nodes: Node) -> bool:
    """Say whether *nodes* read a number or a date, and not only yes/no figures and levels."""
    units = {symbol.quantity.unit for symbol in symbols(*nodes)}
    return Unit.DATE in units or not units.issubset(UNITS_IN_WORDS)


def _divisors(line: Line, benchmarks: frozenset[str]) -> set[str]:
    """Return the measures by which *line* divides a result: `due` for `done / due`.

    For `on_time / (on_time + late)` there are none, since the dividend has no figure of its own.
    """

    def has_own_result(part: Node, whole: Node) -> bool:
        return bool(measures_in(part) - measures_in(whole) - benchmarks)

    wholes: set[str] = set()
    for node in arrange([line.formula]):
        if isinstance(node, Apply) and node.op in _QUOTIENTS:
            dividend, divisor = node.args[:2]
            if has_own_result(dividend, divisor):
                wholes |= measures_in(divisor)
        elif isinstance(node, Apply) and node.op in _COMPARISONS:
            # `100 * done < 93 * due` is a per cent of `due`, written without a division, and either way round.
            for part, whole in (node.args, node.args[::-1]):
                is_per_cent = _is_hundredfold(part) and not _is_hundredfold(whole)
                if is_per_cent and has_own_result(part, whole):
                    wholes |= measures_in(whole)
    return wholes


def _possible_baselines(line: Line, covenant: Covenant, given: frozenset[str]) -> set[str]:
    """Return the figures that may be the baseline of a difference, and that advice must therefore leave alone.

    In `a - b`, either figure may be the state at the start of the year. So both are returned, unless one side is
    already known to be *given* to the unit. In "received less resolved", only "received" is returned if the
    covenant declares "resolved" as its part, which makes that the achievement.
    """
    baselines: set[str] = set()
    for node in arrange([line.formula]):
        added, subtracted = _sides_of_difference(node)
        if added <= given or subtracted <= given:  # no difference, or its baseline is known
            continue
        figures = added | subtracted
        parts = {pair.part for pair in covenant.parts if pair.whole in figures}
        if parts & added and parts & subtracted:
            # Parts on both sides do not tell which side is the achievement.
            baselines |= figures
        else:
            baselines |= figures - parts
    # Dates that are compared with each other have a restriction of their own: they may not be put later.
    return baselines - _compared_dates(line)


def _sides_of_difference(node: Node) -> tuple[set[str], set[str]]:
    """Return the measures that *node* adds and those that it subtracts: `{a}` and `{b}` for `a - b` or `a + -2 * b`."""
    match node:
        case Apply(Op.SUBTRACT, (Symbol() as first, Symbol() as second)):
            return measures_in(first), measures_in(second)
        case Apply(Op.ADD, terms):
            added = [term for term in terms if not _is_taken_away(term)]
            return measures_in(*added), measures_in(*filter(_is_taken_away, terms))
    return set(), set()


def _is_taken_away(term: Node) -> bool:
    factors = term.args if isinstance(term, Apply) and term.op is Op.MULTIPLY else ()
    return any(isinstance(factor, Constant) and factor.value < 0 for factor in factors)


def _is_hundredfold(node: Node) -> bool:
    return isinstance(node, Apply) and node.op is Op.MULTIPLY and tree.constant(100) in node.args


def _parts_and_wholes(line: Line, covenant: Covenant) -> Iterator[tuple[str, str]]:
    """Yield each declared part with its whole, where *line* compares the two or divides one by the other."""
    pairs = [pair for pair in covenant.parts if {pair.part, pair.whole} <= set(line.measures)]
    if not pairs:
        return
    for node in arrange([line.formula]):
        if not isinstance(node, Apply) or node.op not in (*_COMPARISONS, *_QUOTIENTS):
            continue
        left = measures_in(node.args[0])
        right = measures_in(node.args[1])
        for pair in pairs:
            # The whole must stand only on the side opposite the part, as in `done / due`.
            is_part_left = pair.part in left and pair.whole in right - left
            is_part_right = pair.part in right and pair.whole in left - right
            if is_part_left or is_part_right:
                yield pair.part, pair.whole


def _compared_dates(line: Line) -> set[str]:
    """Return the dates of a line that has several, such as a day of delivery and its deadline."""
    dates = {symbol.name for symbol in symbols(line.formula) if symbol.quantity.unit is Unit.DATE}
    return dates if len(dates) > 1 else set()
