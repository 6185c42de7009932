"""The direction fold: whether a formula rises or falls when one of its symbols rises.

What it says is proved; where it says nothing, nothing is known. A total that is proved to rise or
fall in every missing piece of evidence has its exact limits at the ends of their ranges.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from collections.abc import Set as AbstractSet
from enum import Enum
from fractions import Fraction
from functools import lru_cache, reduce
from itertools import pairwise, product
from math import ceil, floor, prod
from operator import and_

from covenant_rules._common.semantics import is_replay, undone
from covenant_rules._engine.formula import bounds, rationals
from covenant_rules._engine.formula.bounds import bounds_under, is_exact
from covenant_rules._engine.formula.interval import Interval, as_bounds, as_interval
from covenant_rules._engine.formula.quantity import ANY, LEAST_DIVISOR
from covenant_rules._engine.formula.ranges import holds
from covenant_rules._engine.formula.rationals import NO_HIGH, NO_LOW, ZERO, Bounds
from covenant_rules._engine.formula.table import Table, regions_of, rows_allowing
from covenant_rules._engine.formula.tree import (
    Apply,
    Calculation,
    Node,
    Op,
    Order,
    Symbol,
    working_order,
)

MOST_TRIED = 400  # values of evidence without a direction, together
_NEVER_FALLING = frozenset({Op.ADD, Op.MINIMUM, Op.MAXIMUM, Op.LABEL, Op.ROUND, Op.ROOT})
_PAIR = 2


class Direction(Enum):
    """What happens to a formula when a symbol rises."""

    STEADY = 0
    RISING = 1
    FALLING = -1
    UNKNOWN = None

    def __neg__(self) -> Direction:
        if self is RISING:
            return FALLING
        return RISING if self is FALLING else self


STEADY, RISING, FALLING, UNKNOWN = Direction


def _together(*directions: Direction) -> Direction:
    """Return the direction of a sum: the one that all agree on, steady ones left aside."""
    agreed = STEADY
    for direction in directions:
        if agreed is STEADY:
            agreed = direction
        elif direction is not STEADY and direction is not agreed:
            return UNKNOWN
    return agreed


def _signed(direction: Direction, factor: Bounds) -> Direction:
    """Return the direction of something with *direction*, multiplied by a steady *factor*."""
    low, high = factor
    if direction is STEADY or low == high == ZERO:
        return STEADY
    if not rationals.may_be_negative(factor):
        return direction
    return UNKNOWN if bounds.may_be_positive(factor) else -direction


def direction(root: Node, symbol: str, known: Mapping[str, Interval] | None = None) -> Direction:
    """Return how *root* moves when *symbol* rises and all else stays.

    *known* narrows the ranges of the other symbols, as in `ranges`.
    """
    order = working_order([root])
    return _moves(order, bounds_under(order, known or {}), {symbol})[-1].get(symbol, STEADY)


def directions(limits: Mapping[Node, Interval]) -> dict[Node, dict[str, Direction]]:
    """Return how every node moves with each symbol under it; *limits* are the `ranges` of the nodes."""
    names = {node.name for node in limits if isinstance(node, Symbol)}
    order = working_order(limits)
    ends = [as_bounds(limits[node]) for node in order.nodes]
    return dict(zip(order.nodes, _moves(order, ends, names), strict=True))


def _moves(
    order: Order, limits: Sequence[Bounds], names: AbstractSet[str]
) -> list[dict[str, Direction]]:
    """Return how each node of *order* moves with each of *names* under it; *limits* are the bounds of the nodes."""
    found: list[dict[str, Direction]] = []
    for node, places in zip(order.nodes, order.arguments, strict=True):
        moves = {}
        if type(node) is Symbol and node.name in names:
            moves[node.name] = RISING
        elif type(node) is Apply and any(map(found.__getitem__, places)):
            below = [found[place] for place in places]
            moves = _merged(below)
            if node.op not in _NEVER_FALLING:
                ends = [limits[place] for place in places]
                for name in moves:
                    moves[name] = _apply(node, [one.get(name, STEADY) for one in below], ends)
        found.append(moves)
    return found


def _merged(below: Sequence[Mapping[str, Direction]]) -> dict[str, Direction]:
    """Return the directions of a sum, without asking each of hundreds of terms about each symbol."""
    merged: dict[str, Direction] = {}
    for moves in below:
        for name, move in moves.items():
            before = merged.get(name, move)
            merged[name] = move if before is move else _together(before, move)
    return merged


def _apply(node: Apply, moves: list[Direction], limits: list[Bounds]) -> Direction:
    if moves.count(STEADY) == len(moves):
        return STEADY
    match node.op:
        case Op.ALL | Op.ANY | Op.NOT if _may_leave_truth(moves, limits):
            return UNKNOWN
        case Op.WHEN if _may_leave_truth(moves[:1], limits[:1]):
            return UNKNOWN
        case op if op in _NEVER_FALLING or op in (Op.ALL, Op.ANY):
            return _together(*moves)
        case Op.SUBTRACT | Op.AT_LEAST | Op.MORE:
            return _together(moves[0], -moves[1])
        case Op.NOT:
            return -moves[0]
        case Op.MULTIPLY:
            return _product(moves, limits)
        case Op.DIVIDE:
            return _together(_signed(moves[0], limits[1]), _signed(-moves[1], limits[0]))
        case Op.RATIO if moves[1] is STEADY:
            return _together(_signed(moves[0], limits[1]), moves[2])
        case Op.STEPS if moves[2] is STEADY:
            return _together(moves[0], -moves[1])
        case Op.LOGARITHM if bounds.is_positive(limits[0]):
            return moves[0]
        case Op.WHEN:
            return _choice(moves, limits)
        case Op.TABLE if isinstance(node.data, Table):
            within = [as_interval(limit) for limit in limits]
            return _together(*(along(node.data, n, move, within) for n, move in enumerate(moves)))
        case _:
            return UNKNOWN


def direction_in_argument(node: Apply, number: int, limits: list[Bounds]) -> Direction:
    """Return how an operator moves when one argument rises; *limits* are those of all its arguments."""
    if node.op in _NEVER_FALLING:
        return RISING
    if node.op is Op.SUBTRACT:
        return FALLING if number else RISING
    if node.op is Op.MULTIPLY and len(limits) == _PAIR:
        return _signed(RISING, limits[1 - number])
    if node.op in (Op.DIVIDE, Op.RATIO) and number == 0:
        return _signed(RISING, limits[1])
    return _apply(node, [RISING if n == number else STEADY for n in range(len(limits))], limits)


def can_be_tried(limits: Mapping[Node, Interval]) -> bool:
    """Say whether the symbols in *limits* have few enough values to try all of them together."""
    opened = {node.name: node for node in limits if isinstance(node, Symbol)}
    return _axes(dict.fromkeys(opened, UNKNOWN), opened, limits) is not None


def _may_leave_truth(moves: list[Direction], limits: list[Bounds]) -> bool:
    """Say whether a condition may rise to zero from below: it would hold, not hold, and hold again."""
    return any(
        move is not STEADY and rationals.may_be_negative(limit)
        for move, limit in zip(moves, limits, strict=True)
    )


def _product(moves: list[Direction], limits: list[Bounds]) -> Direction:
    found, range_so_far = moves[0], limits[0]
    for move, limit in zip(moves[1:], limits[1:], strict=True):
        found = _together(_signed(found, limit), _signed(move, range_so_far))
        range_so_far = rationals.product(range_so_far, limit)
    return found


def _choice(moves: list[Direction], limits: list[Bounds]) -> Direction:
    switch, then, otherwise = moves
    if switch is STEADY:
        return _together(then, otherwise)
    _, upper, lower = limits
    if bounds.is_never_below(upper, lower):
        return _together(switch, then, otherwise)
    if bounds.is_never_below(lower, upper):
        return _together(-switch, then, otherwise)
    return UNKNOWN


def along(table: Table, column: int, move: Direction, within: Sequence[Interval]) -> Direction:
    """Return the direction of a table of which one column moves: are its points in order along it?

    *within* are the ranges of all columns.
    """
    if undone("ranges-by-trial"):
        if len(within) > 1:
            return UNKNOWN
        within = [ANY.range]
    if move is STEADY:
        return STEADY
    axes = [
        _probes(own, tuple(x for row in table.rows for x in row.bands[n].limits))
        if own.exact is None
        else [own.exact]
        for n, own in enumerate(within)
    ]
    if prod(len(axis) for n, axis in enumerate(axes) if n != column) > MOST_TRIED:
        return UNKNOWN
    if len(axes) == 1:
        rows = (table.find([value]) for value in axes[0])
        line = (table.otherwise if row is None else row.points for row in rows)
        order = _order_of([*pairwise(value for value in line if value is not None)])
    else:
        # Values that no row tells apart are alike, so most reports ask the same question.
        holding = tuple(
            tuple(rows_allowing(table, n, value) for value in axis) for n, axis in enumerate(axes)
        )
        order = _order_along(column, holding, (*(r.points for r in table.rows), table.otherwise))
    if order is UNKNOWN:
        return UNKNOWN
    return move if order is RISING else -move


@lru_cache(maxsize=4096)
def _probes(within: Interval, limits: tuple[Fraction, ...]) -> Sequence[Fraction]:
    return ANY.within(within.low, within.high).probes(list(limits))


@lru_cache(maxsize=4096)
def _order_along(
    column: int, holding: tuple[tuple[int, ...], ...], points: tuple[Fraction | None, ...]
) -> Direction:
    """Return how the points of a table run along *column*, given `rows_allowing` of every probe."""
    pairs: list[tuple[Fraction, Fraction]] = []
    for others in product(*holding[:column], *holding[column + 1 :]):
        rows = (reduce(and_, others, own) for own in holding[column])
        # The first row counts; without any, the index -1 finds the points of `otherwise`.
        line = (points[(bits & -bits).bit_length() - 1] for bits in rows)
        # Where there are no points, there is a value of no measure.
        pairs += pairwise(value for value in line if value is not None)
    return _order_of(pairs)


def _order_of(pairs: Sequence[tuple[Fraction, Fraction]]) -> Direction:
    if all(a <= b for a, b in pairs):
        return RISING
    return FALLING if all(a >= b for a, b in pairs) else UNKNOWN


def tight_range(root: Node, known: Mapping[str, Interval]) -> Interval:
    """Return the range of *root* over *known*; see `tight_ranges`."""
    return tight_ranges([root], known)[root]


def tight_ranges(roots: Sequence[Node], known: Mapping[str, Interval]) -> dict[Node, Interval]:
    """Return the range of each of *roots*, exact where every open symbol under it has a direction.

    Exact too where those without one can take few values. What the roots share is looked at once.
    """
    order = working_order(roots)
    limits = bounds_under(order, known)
    found = [as_interval(limits[place]) for place in order.roots]
    doubtful = _loosely_bounded(order, limits)
    if doubtful:
        tried = _tried_ranges([order.nodes[place] for place in doubtful], known)
        found = [tried.get(root, plain) for root, plain in zip(roots, found, strict=True)]
    return dict(zip(roots, found, strict=True))


def _loosely_bounded(order: Order, limits: Sequence[Bounds]) -> Sequence[int]:
    """Return the places of the roots whose bounds may become narrower if values are tried.

    Where every symbol has a direction, the bounds are exact already. A symbol without one is tried only if it has
    few values. A table has loose bounds of its own in a replay, and if its rows overlap in too many ways.
    """
    roots = [place for place in dict.fromkeys(order.roots) if not is_exact(limits[place])]
    names = set()
    for node, limit in zip(order.nodes, limits, strict=True):
        if type(node) is Symbol and not is_exact(limit) and _has_few_values(node, limit):
            names.add(node.name)
        elif type(node) is Apply and isinstance(node.data, Table) and not regions_of(node.data):
            return roots
    if is_replay():
        return roots
    if not names:
        return ()
    moves = _moves(order, limits, names)
    return [place for place in roots if UNKNOWN in moves[place].values()]


def _tried_ranges(roots: Sequence[Node], known: Mapping[str, Interval]) -> dict[Node, Interval]:
    """Return the exact ranges of those of *roots* whose deciding values are few enough to try."""
    order = working_order(roots)
    limits = bounds_under(order, known)
    sure = {}
    ends: dict[Node, Interval] = {}
    opened = {}
    deciding = _deciding_symbols(order, limits)
    for node, limit in zip(order.nodes, limits, strict=True):
        if is_exact(limit):
            low, _ = limit
            sure[node] = Fraction(*low)
        elif type(node) is Symbol and node.name not in deciding:
            sure[node] = _some_value(as_interval(limit))
        elif type(node) is Symbol:
            opened[node.name] = node
            ends[node] = as_interval(limit)
    moves = _moves(order, limits, opened.keys())
    alike: dict[tuple[Axis, ...], list[Node]] = {}
    for root, place in zip(roots, order.roots, strict=True):
        axes = _axes(moves[place], opened, ends)
        if axes is not None:
            alike.setdefault(axes, []).append(root)
    found: dict[Node, Interval] = {}
    for axes, same in alike.items():
        found |= _tried(same, axes, sure)
    return found


def _deciding_symbols(order: Order, limits: Sequence[Bounds]) -> set[str]:
    """Return the symbols that reach a root by open nodes. The figure of a line that is not in force does not."""
    # In old records, such a figure counted among the values to try.
    if undone("parts-count-as-stated"):
        return {node.name for node in order.nodes if type(node) is Symbol}
    reached = set(order.roots)
    names = set()
    for place in reversed(range(len(order.nodes))):
        if place in reached and not is_exact(limits[place]):
            reached.update(order.arguments[place])
            node = order.nodes[place]
            if type(node) is Symbol:
                names.add(node.name)
    return names


def _has_few_values(symbol: Symbol, limit: Bounds) -> bool:
    """Say whether *symbol* may have no more than `MOST_TRIED` values within *limit*."""
    low, high = limit
    grain = symbol.quantity.grain
    if grain is None or low == NO_LOW or high == NO_HIGH:
        return False
    steps, divisor = rationals.divide((rationals.subtract((high, low)), grain.as_integer_ratio()))
    return steps <= (MOST_TRIED + 1) * divisor


def needs_trial(
    roots: Sequence[Node],
    limits: Mapping[Node, Interval],
    partly_known: AbstractSet[str] = frozenset(),
    among: AbstractSet[str] | None = None,
) -> set[str]:
    """Return the symbols without which `tight_ranges` may be narrower than `ranges`.

    The two agree where all open symbols have a direction, and where those without one have too many values
    to try. They also agree where a symbol turns at a single node whose own range is exact.

    Args:
        roots: the formulas.
        limits: the `ranges` of all their nodes, which hold for every report.
        partly_known: symbols that may lie between narrower ends than their limits.
        among: the symbols to look at, if not all.
    """
    # For each node and symbol: the node at which the symbol turned last, and the direction since.
    paths: dict[Node, dict[Symbol, tuple[Node, Direction]]] = {}
    under: dict[Node, set[Symbol]] = {}
    any_values = {
        node.name: Interval.point(_some_value(limit))
        for node, limit in limits.items()
        if isinstance(node, Symbol)
    }
    for node, limit in limits.items():
        paths[node] = {}
        under[node] = set()
        if limit.exact is not None:
            continue
        if not isinstance(node, Apply):
            assert isinstance(node, Symbol)
            under[node] = {node}
            is_asked = among is None or node.name in among
            if is_asked and (node.name in partly_known or _steps_to_try(node, limit)):
                paths[node] = {node: (node, RISING)}
            continue
        ends = [limits[arg] for arg in node.args]
        if node.op is Op.WHEN and holds(ends[0]) is not None:
            branch = node.args[1 if holds(ends[0]) else 2]
            paths[node] = paths[branch]
            under[node] = under[branch]
            continue
        under[node] = set().union(*(under[arg] for arg in node.args))
        for symbol in {symbol for arg in node.args for symbol in paths[arg]}:
            below = [paths[arg].get(symbol) for arg in node.args]
            turns = [path[0] for path in below if path]
            move = _apply(
                node, [path[1] if path else STEADY for path in below], [*map(as_bounds, ends)]
            )
            if move is not UNKNOWN and len(set(turns)) == 1:
                paths[node][symbol] = (turns[0], move)
                continue
            if symbol.name not in partly_known and under[node] == {symbol}:
                is_exact = tight_range(node, {**any_values, symbol.name: limits[symbol]}) == limit
            else:
                is_exact = len(turns) == 1 and _turns_exactly(node, symbol)
            paths[node][symbol] = (node, RISING if is_exact else UNKNOWN)
    return {s.name for root in roots for s, (_, move) in paths[root].items() if move is UNKNOWN}


def _some_value(limit: Interval) -> Fraction:
    return next(end for end in (limit.low, limit.high, Fraction(0)) if end is not None)


def _turns_exactly(node: Apply, symbol: Symbol) -> bool:
    """Say whether values of *symbol*, an argument of *node*, reach both ends that `ranges` gives the node."""
    grain = symbol.quantity.grain
    if symbol not in node.args or grain is None:
        return False
    if not isinstance(node.data, Table):
        return node.op is Op.RATIO
    bands = [region.bands[node.args.index(symbol)] for region in regions_of(node.data)]
    return all(
        any(map(band.holds, symbol.quantity.probes(band.limits)))
        for band in bands
        if band.meets(symbol.quantity.range)
    )


# A symbol with the values that decide a range: each for the least result, and for the greatest.
Axis = tuple[Symbol, tuple[tuple[Fraction, Fraction], ...]]


def _axes(
    moves: Mapping[str, Direction], opened: Mapping[str, Symbol], limits: Mapping[Node, Interval]
) -> tuple[Axis, ...] | None:
    """Return the values of open symbols that decide a range.

    They are the ends of what has a direction, and all values of the rest. None where these are more than
    `MOST_TRIED` together, or some end is not known.
    """
    axes: list[Axis] = []
    count = 1
    for name, move in moves.items():
        symbol = opened[name]
        low, high, grain = limits[symbol].low, limits[symbol].high, symbol.quantity.grain
        if low is None or high is None:
            return None
        if move is not UNKNOWN:
            axes.append((symbol, ((high, low) if move is FALLING else (low, high),)))
            continue
        steps = _steps_to_try(symbol, limits[symbol])
        count *= len(steps)
        if grain is None or not 0 < count <= MOST_TRIED:
            return None
        values = [n * grain for n in steps]
        # A target that need only be above 0 may lie under one step of its figure, as 0.5 % does under 1 %.
        if low == LEAST_DIVISOR < grain and not undone("target-under-one-step"):
            values.insert(0, low)
        axes.append((symbol, tuple((value, value) for value in values)))
    return tuple(axes)


def _steps_to_try(symbol: Symbol, limit: Interval) -> range:
    """Return the values of *symbol* within *limit*, as multiples of its grain; none if they are too many to try."""
    grain = symbol.quantity.grain
    if limit.low is None or limit.high is None or grain is None or undone("ranges-by-trial"):
        return range(0)
    first, last = ceil(limit.low / grain), floor(limit.high / grain)
    return range(first, last + 1) if last - first < MOST_TRIED else range(0)


def _tried(
    roots: Sequence[Node], axes: Sequence[Axis], known: Mapping[Node, Fraction]
) -> dict[Node, Interval]:
    """Return the exact range of each of *roots* over the values of their open symbols."""
    names = [symbol.name for symbol, _ in axes]
    results = Calculation.of(roots, known)
    least, most = [], []
    for tried in product(*(values for _, values in axes)):
        lower, upper = ({n: e[side] for n, e in zip(names, tried, strict=True)} for side in (0, 1))
        least.append(results(lower))
        most.append(least[-1] if lower == upper else results(upper))
    lows, highs = map(min, zip(*least, strict=True)), map(max, zip(*most, strict=True))
    return {root: Interval(*ends) for root, *ends in zip(roots, lows, highs, strict=True)}
