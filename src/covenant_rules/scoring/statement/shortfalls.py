"""What a unit lacks for more points, found by trying figures in the formula of a line.

No formula is rearranged. The branches that the unit took are turned over until the line gives more. Then, for each
condition that failed there, the nearest figure that meets it is searched for.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from fractions import Fraction
from math import ceil, floor

from attrs import evolve, frozen

from covenant_rules.compiled.covenant import Line, PartOf
from covenant_rules.compiled.switches import role_of
from covenant_rules.formula import tree
from covenant_rules.formula.labels import figure_at
from covenant_rules.formula.quantity import Quantity, Unit
from covenant_rules.formula.tree import (
    Apply,
    Calculation,
    Constant,
    Node,
    Op,
    Symbol,
    arrange,
    symbols,
)
from covenant_rules.formula.worth import worth
from covenant_rules.scoring.statement.indicators import band_limits

FINEST = Fraction(1, 100)  # of a figure that may have any decimals
MOST_TRIES = 300  # sets of branches; a rule of a legal text needs a few dozen
_COMPARISONS = (Op.AT_LEAST, Op.MORE, Op.EQUAL)
_TRIED = "#tried"

Values = Mapping[str, Fraction]


@frozen
class Shortfall:
    """A *figure* that has a *value*, and earns more at the value that is *needed*.

    Where it is held against another figure, that is the *reference*, and *is_strict* says that being equal to it is
    not enough. With *is_for_the_most*, every step towards the needed value earns something, and that value the most.
    """

    figure: Node
    quantity: Quantity
    value: Fraction
    needed: Fraction
    condition: Node
    reference: Node | None = None
    is_strict: bool = False
    is_for_the_most: bool = False


def failed_conditions(line: Line, values: Values, parts: Sequence[PartOf] = ()) -> list[Shortfall]:
    """Return what must change for *line* to give more points; *parts* are the covenant's."""
    shortfalls = _in_nearest_branch(line, values, parts)
    if len(shortfalls) == 1 and _earns_on_the_way(line, shortfalls[0], values):
        (gradual,) = shortfalls
        return _for_the_most(line, gradual.figure, gradual.quantity, values, [gradual.needed])
    # More of one figure may raise what another needs, where that is a share of it.
    moved = {name: one.needed for one in shortfalls if (name := _measure_of(one))}
    if not shortfalls or len(moved) < len(shortfalls):
        return shortfalls
    advised = {**values, **moved}
    if _value(line.formula, advised) != _value(line.formula, values):
        return shortfalls
    for one in _in_nearest_branch(line, advised, parts):
        name = _measure_of(one)
        if name:
            shortfalls.append(evolve(one, value=values[name]))
    return _most_demanding(shortfalls)


def _earns_on_the_way(line: Line, shortfall: Shortfall, values: Values) -> bool:
    """Say whether *line* already gives more just short of the value that is needed, so that this is no threshold."""
    if shortfall.reference is not None:
        return False
    step = shortfall.quantity.grain or FINEST
    if abs(shortfall.needed - shortfall.value) <= step:
        return False
    if shortfall.needed > shortfall.value:
        step = -step
    points_at = _trying(line.formula, shortfall.figure, shortfall.quantity, values)
    now = points_at(shortfall.value)
    just_short = points_at(shortfall.needed + step)
    return now is not None and just_short is not None and just_short > now


def _measure_of(shortfall: Shortfall) -> str | None:
    """Return the reported measure of *shortfall*, if the value that is needed of it is enough."""
    if isinstance(shortfall.figure, Symbol) and not shortfall.is_strict:
        return shortfall.figure.name
    return None


def _in_nearest_branch(line: Line, values: Values, parts: Sequence[PartOf]) -> list[Shortfall]:
    """Return what fails in the fewest conditions that would give *line* more points."""
    search = _Search(line, values, parts, _parameters(line.formula))
    # "The level is too low" is the last resort: first ask what keeps it there.
    return _turn_branches(evolve(search, spares_levels=True)) or _turn_branches(search)


def _turn_branches(search: _Search) -> list[Shortfall]:
    line = search.line
    values = search.values
    now = _value(line.formula, values)
    if now is None:
        return []
    ways: list[dict[Node, bool]] = [{}]
    tries = 0
    while ways and tries < MOST_TRIES:
        further = [longer for way in ways for longer in search.one_turn_more(way)]
        ways = further[: MOST_TRIES - tries]
        tries += len(ways)
        results = [(_value(_forced(line.formula, way), values), way) for way in ways]
        better = [(result, way) for result, way in results if result is not None and result > now]
        if better:
            _, nearest = min(better, key=lambda pair: pair[0])
            lacking = (search.lacking(node, wanted=wanted) for node, wanted in nearest.items())
            return _most_demanding([one for some in lacking for one in some or ()])
    return []


def nearest_better(line: Line, values: Values) -> list[Shortfall]:
    """Return the nearest value of a line's first evidence that gives the next band, or else the most points."""
    source = next(iter(line.sources.values()), None)
    if source is None:
        return []
    figure = source.node
    value = _value(figure, values)
    points_at = _trying(line.formula, figure, source.quantity, values)
    now = None if value is None else points_at(value)
    if value is None or now is None:
        return []
    limits = source.quantity.range
    grain = source.quantity.grain or FINEST
    edges = {edge + step for edge in band_limits(line) for step in (-grain, 0, grain)}
    edges = {edge for edge in edges if limits.contains(edge) and (points_at(edge) or 0) > now}
    needed = min(edges, key=lambda edge: abs(edge - value), default=None)
    if needed is not None:
        return [Shortfall(figure, source.quantity, value, needed, figure)]
    return _for_the_most(line, figure, source.quantity, values, [])


def _for_the_most(
    line: Line, figure: Node, quantity: Quantity, values: Values, promising: Sequence[Fraction]
) -> list[Shortfall]:
    """Return the nearest value of *figure* at which *line* gives the most; *promising* values are tried too."""
    value = _value(figure, values)
    points_at = _trying(line.formula, figure, quantity, values)
    now = None if value is None else points_at(value)
    if value is None or now is None:
        return []
    goals = [*_ends(quantity), *promising]
    if all(points_at(goal) != line.points for goal in goals):  # the best may lie in the middle
        goals += _turning_points(line, figure, quantity, values)
    reached = (points_at(goal) for goal in goals)
    most = max((points for points in reached if points is not None), default=now)
    needed = _nearest(value, quantity, lambda tried: points_at(tried) == most, goals)
    if most <= now or needed is None:
        return []
    return [Shortfall(figure, quantity, value, needed, figure, is_for_the_most=True)]


def _turning_points(line: Line, figure: Node, quantity: Quantity, values: Values) -> list[Fraction]:
    """Return the values of *figure* on and beside which the points of *line* turn or jump, if it is straight."""
    others: dict[Node, Node] = {
        symbol: Constant(values[symbol.name]) for symbol in symbols(line.formula)
    }
    found = worth(_replaced(line.formula, others | {figure: Symbol(_TRIED, quantity)}))
    if found is None:
        return []
    grain = quantity.grain or FINEST
    limits = {limit // grain * grain for piece in found.pieces for limit in piece.band.limits}
    beside = (limit + step for limit in sorted(limits) for step in (-grain, 0, grain))
    return [tried for tried in beside if quantity.range.contains(tried)]


def _ends(quantity: Quantity) -> list[Fraction]:
    return [end for end in (quantity.range.high, quantity.range.low) if end is not None]


@frozen
class _Search:
    """Looks at the conditions of one *line* for the *values* of one unit."""

    line: Line
    values: Values
    parts: Sequence[PartOf]
    parameters: set[Node]
    spares_levels: bool = False

    def one_turn_more(self, way: Mapping[Node, bool]) -> Iterator[dict[Node, bool]]:
        """Yield *way* with one more condition turned over, the innermost first."""
        for condition, taken in reversed(list(self._branches(self.line.formula, way, set()))):
            wanted = not self._holds(condition)
            # A yes or no that chooses between two formulas or thresholds says what kind of unit this is.
            is_choice = _is_answer(condition) or _is(condition, Op.EQUAL)
            is_of_points = isinstance(taken, Constant) and condition not in self.parameters
            if condition in way or (is_choice and not is_of_points):
                continue
            lacking = self.lacking(condition, wanted=wanted) or ()
            is_of_level = any(figure_at(one.figure) and one.quantity.names for one in lacking)
            if lacking and not (is_of_level and self.spares_levels):
                yield {**way, condition: wanted}

    def _branches(
        self, node: Node, way: Mapping[Node, bool], seen: set[Node]
    ) -> Iterator[tuple[Node, Node]]:
        """Yield each condition that the unit comes to, with the branch that it takes there."""
        if not isinstance(node, Apply) or node in seen:
            return
        seen.add(node)
        inner: Sequence[Node] = node.args
        if node.op is Op.WHEN:
            condition, then, otherwise = node.args
            holds = way.get(condition, self._holds(_forced(condition, way)))
            inner = (condition, then if holds else otherwise)
            yield condition, inner[1]
        for part in inner:
            yield from self._branches(part, way, seen)

    def _holds(self, condition: Node) -> bool:
        return bool(_value(condition, self.values))

    def lacking(self, condition: Node, *, wanted: bool) -> list[Shortfall] | None:
        """Return what must change for *condition* to be as *wanted*; None where no figure of the unit can do it."""
        if self._holds(condition) == wanted:
            return []
        match condition:
            case Apply(Op.NOT, (inner,)):
                return self.lacking(inner, wanted=not wanted)
            case Apply(Op.WHEN, (choice, then, otherwise)):
                return self.lacking(then if self._holds(choice) else otherwise, wanted=wanted)
            case Apply(Op.ALL | Op.ANY as op, parts):
                each = [self.lacking(part, wanted=wanted) for part in parts]
                possible = [some for some in each if some is not None]
                if (op is Op.ALL) != wanted:  # one of them is enough
                    return min(possible, key=_distance, default=None)
                if len(possible) == len(each):
                    return [one for some in possible for one in some]
                return None
        shortfall = self._shortfall(condition, wanted=wanted)
        return None if shortfall is None else [shortfall]

    def _shortfall(self, condition: Node, *, wanted: bool) -> Shortfall | None:
        figures = self._figures(condition)
        wholes = self._wholes(figures)
        figures.sort(key=lambda figure: figure in wholes)
        moves = [self._move(condition, figure, wanted=wanted) for figure in figures]
        # Nobody is to be told to take on less work. Where no whole is declared, the part has the shorter way.
        moves = [move for move in moves if move and move.figure not in wholes] or moves
        nearest = min(filter(None, moves), key=lambda move: _distance([move]), default=None)
        if nearest is None or not isinstance(condition, Apply) or condition.op not in _COMPARISONS:
            return nearest
        is_strict = condition.op is (Op.MORE if wanted else Op.AT_LEAST)
        for side, other in (condition.args, condition.args[::-1]):
            value = _value(side, self.values)
            limit = _value(other, self.values)
            if value is None or limit is None:
                break
            if side == figures[0] and other in figures:
                return Shortfall(side, nearest.quantity, value, limit, condition, other, is_strict)
            is_total = _is(side, Op.ADD) and isinstance(other, Constant) and len(figures) > 1
            if is_total and not is_strict:
                return Shortfall(side, nearest.quantity, value, limit, condition)
        return nearest

    def _wholes(self, figures: Sequence[Node]) -> set[Node]:
        """Return those of *figures* that another of them is a part of."""
        named = {figure.name: figure for figure in figures if isinstance(figure, Symbol)}
        pairs = (pair for pair in self.parts if pair.part in named and pair.whole in named)
        return {named[pair.whole] for pair in pairs}

    def _figures(self, condition: Node) -> list[Node]:
        """Return the figures of the unit in *condition*, in the order of the line's evidence."""
        figures = list(dict.fromkeys(_outermost_figures(condition)))
        amounts = [figure for figure in figures if _quantity(figure).unit is not Unit.YES_NO]
        order = arrange(source.node for source in self.line.sources.values())
        return sorted(amounts or figures, key=lambda one: [*order, one].index(one))

    def _move(self, condition: Node, figure: Node, *, wanted: bool) -> Shortfall | None:
        quantity = _quantity(figure)
        value = _value(figure, self.values)
        if value is None:
            return None
        result_at = _trying(condition, figure, quantity, self.values)

        def is_enough(tried: Fraction) -> bool:
            result = result_at(tried)
            return result is not None and bool(result) == wanted

        needed = _nearest(value, quantity, is_enough, _ends(quantity))
        if needed is None and _is(condition, Op.EQUAL):
            sides = (_value(side, self.values) for side in getattr(condition, "args", ()))
            needed = next((side for side in sides if side is not None and is_enough(side)), None)
        return None if needed is None else Shortfall(figure, quantity, value, needed, condition)


def _parameters(formula: Node) -> set[Node]:
    """Return the conditions that choose a number which a figure of the unit is then held against."""
    conditions = set()
    for node in arrange([formula]):
        if not isinstance(node, Apply) or node.op not in (*_COMPARISONS, Op.SUBTRACT):
            continue
        for side, other in (node.args, node.args[::-1]):
            if isinstance(side, Apply) and side.op is Op.WHEN and any(_outermost_figures(other)):
                conditions.add(side.args[0])
    return conditions


def _outermost_figures(node: Node) -> Iterator[Node]:
    if figure_at(node) or (isinstance(node, Symbol) and role_of(node.name)[0] is None):
        yield node
    elif isinstance(node, Apply):
        for part in node.args:
            yield from _outermost_figures(part)


def _quantity(figure: Node) -> Quantity:
    label = figure_at(figure)
    if label is not None:
        return label.quantity
    assert isinstance(figure, Symbol)
    return figure.quantity


def _is(node: Node, op: Op) -> bool:
    return isinstance(node, Apply) and node.op is op


def _is_answer(condition: Node) -> bool:
    return all(symbol.quantity.unit is Unit.YES_NO for symbol in symbols(condition))


def _distance(shortfalls: Sequence[Shortfall]) -> Fraction:
    return sum((abs(one.needed - one.value) for one in shortfalls), Fraction(0))


def _most_demanding(shortfalls: Sequence[Shortfall]) -> list[Shortfall]:
    """Return one shortfall for each figure: two levels may both ask for more of it."""
    by_figure: dict[object, Shortfall] = {}
    for one in shortfalls:
        key = (one.figure, one.reference, one.needed > one.value)
        by_figure[key] = max(by_figure.get(key, one), one, key=lambda it: _distance([it]))
    return list(by_figure.values())


def _nearest(
    value: Fraction,
    quantity: Quantity,
    is_enough: Callable[[Fraction], bool],
    goals: Sequence[Fraction],
) -> Fraction | None:
    """Return the value next to *value* that is enough, on the way to one of *goals* that is."""
    grain = quantity.grain or FINEST
    found = []
    for end in goals:
        backwards = floor if end >= value else ceil
        if not is_enough(backwards(end / grain) * grain):
            continue
        lacking = backwards(value / grain)
        enough = backwards(end / grain)
        while abs(enough - lacking) > 1:
            middle = (lacking + enough) // 2
            if is_enough(middle * grain):
                enough = middle
            else:
                lacking = middle
        found.append(enough * grain)
    return min(found, key=lambda one: abs(one - value), default=None)


def _trying(
    formula: Node, figure: Node, quantity: Quantity, values: Values
) -> Callable[[Fraction], Fraction | None]:
    """Return what gives the value of *formula* for another value of *figure*."""
    tried = Symbol(_TRIED, quantity)
    calculation = Calculation.of([_replaced(formula, {figure: tried})])
    return lambda value: _result(calculation, {**values, _TRIED: value})


def _forced(formula: Node, way: Mapping[Node, bool]) -> Node:
    return _replaced(formula, {node: tree.constant(int(holds)) for node, holds in way.items()})


def _replaced(formula: Node, others: Mapping[Node, Node]) -> Node:
    """Return *formula* with other nodes; one that holds another of them is still recognised."""
    built: dict[Node, Node] = {}
    for node in arrange([formula]):
        if node in others or not isinstance(node, Apply):
            built[node] = others.get(node, node)
        else:
            built[node] = Apply(node.op, tuple(built[part] for part in node.args), node.data)
    return built[formula]


def _value(node: Node, values: Values) -> Fraction | None:
    return _result(Calculation.of([node]), values)


def _result(calculation: Calculation, values: Values) -> Fraction | None:
    try:
        return calculation(values)[0]
    except ZeroDivisionError:  # in a branch that its guard would not have let the unit take
        return None
