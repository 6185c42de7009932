"""Finds the greatest and the least value of a formula over all possible reports.

A formula is taken apart until the questions are small: independent terms are added up, a figure with a proved
direction stands at its end, and a cap or a rounding is taken off. Only what remains goes to the solver.

`sign * a > sign * b` says that `a` goes farther. `factors` hold each term of a sum with its multiplier, and `depth`
counts the levels of recursion.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from fractions import Fraction

from attrs import frozen

from covenant_rules._analysis.proofs.solver import (
    IMPOSSIBLE,
    NARROWING_EFFORT,
    VERDICT_EFFORT,
    Figures,
    NoFigures,
)
from covenant_rules._analysis.proofs.space import Space
from covenant_rules._analysis.proofs.sums import RISING_OPERATORS, replaced, sum_of, terms_of
from covenant_rules._common.progress import track_progress
from covenant_rules._engine.formula import tree
from covenant_rules._engine.formula.direction import Direction, directions
from covenant_rules._engine.formula.interval import Interval
from covenant_rules._engine.formula.ranges import range_of_operator, ranges
from covenant_rules._engine.formula.tree import Apply, Constant, Node, Op

UP, DOWN = 1, -1
MOST_DEPTH = 60  # of taking apart; what lies deeper is asked whole
MOST_ROUNDS = 14  # of asking the solver for a better value
MOST_CLIMBED = 2000  # symbols times nodes of a formula that is tried value by value
CLIMBS = 3
MANY_TERMS = 10  # from so many, their progress is shown


@frozen
class Extreme:
    """The farthest *value* found in one direction with its *figures*, and a *bound* that no report passes."""

    value: Fraction
    figures: Figures
    bound: Fraction | None

    @property
    def is_exact(self) -> bool:
        """Whether the value is proved to be the farthest."""
        return self.value == self.bound


def beyond(node: Node, limit: Fraction, sign: int) -> Node:
    """Return the condition that *node* lies above *limit*, or below it if *sign* is `DOWN`."""
    if sign == UP:
        return tree.apply(Op.MORE, node, Constant(limit))
    return tree.apply(Op.MORE, Constant(limit), node)


def _not_beyond(node: Node, limit: Fraction, sign: int) -> Node:
    return tree.apply(Op.NOT, beyond(node, limit, sign))


def _reaches(node: Node, limit: Fraction, sign: int) -> Node:
    return _not_beyond(node, limit, -sign)


def _with_values(node: Node, values: Figures) -> Node:
    return replaced([node], {name: Constant(value) for name, value in values.items()})[node]


def _end_of_range(limits: Interval, sign: int) -> Fraction | None:
    return limits.high if sign == UP else limits.low


def _range_up_to(bound: Fraction | None, sign: int) -> Interval:
    """Return the range that ends at *bound* in the direction *sign*, and is open on its other side."""
    return Interval(None, bound) if sign == UP else Interval(bound, None)


def _tighter(first: Fraction | None, second: Fraction | None, sign: int) -> Fraction | None:
    known = [bound for bound in (first, second) if bound is not None]
    return min(known, key=lambda bound: sign * bound, default=None)


class Extremes:
    """Finds extremes in one space, and keeps those of all subformulas."""

    def __init__(self, space: Space) -> None:
        self.space = space
        self._known: dict[tuple[Node, int], Extreme] = {}

    def of(self, node: Node, sign: int, depth: int = 0) -> Extreme:
        """Return the greatest value of *node*, or the least if *sign* is `DOWN`."""
        if (node, sign) not in self._known:
            self._known[node, sign] = self._search(node, sign, depth + 1)
        return self._known[node, sign]

    def passing(self, node: Node, limit: Fraction, sign: int) -> Figures | NoFigures:
        """Return figures for which *node* lies beyond *limit*; else whether that is impossible, or unknown."""
        extreme = self.of(node, sign)
        if sign * extreme.value > sign * limit:
            return extreme.figures
        if extreme.bound is not None and sign * extreme.bound <= sign * limit:
            return IMPOSSIBLE
        # The limit lies between what was found and what is proved, so the solver is asked about just that limit.
        # Figures that move the formula one way only are first put at their best ends, which makes the question smaller.
        at_ends = self._directed_ends(node, ranges([node]), sign)
        rest = _with_values(node, at_ends)
        answer = self.solve(rest, beyond(rest, limit, sign))
        return answer if isinstance(answer, NoFigures) else {**answer, **at_ends}

    def solve(self, node: Node, *wanted: Node, effort: int = VERDICT_EFFORT) -> Figures | NoFigures:
        """Return figures for some conditions on *node*; the solver is told the proved bounds of its subformulas."""
        return self.space.solve(*wanted, *self._proved_bounds(node), effort=effort)

    def _proved_bounds(self, node: Node) -> Iterator[Node]:
        """Yield a condition such as `a + b <= 10` for each bound proved of a subformula of *node* so far."""
        for inner in tree.arrange([node]):
            if not isinstance(inner, Apply):  # the solver knows the limits of symbols and constants
                continue
            for sign in (UP, DOWN):
                known = self._known.get((inner, sign))
                if known is not None and known.bound is not None:
                    yield _not_beyond(inner, known.bound, sign)

    def _search(self, node: Node, sign: int, depth: int) -> Extreme:
        """Return the greatest value of the formula *node*, or the least for `DOWN`, trying the cheapest means first.

        The search ends as soon as the value found meets the proved bound.
        """
        if isinstance(node, Constant):
            return Extreme(node.value, {}, node.value)

        # In a sum, terms that share no related figures can each be taken to their own extreme.
        # Likewise, the extreme of `2 * x + 1` follows from that of its single term `x`.
        factors = terms_of(node)
        groups = self.space.independent(factors)
        wraps_single_term = node not in factors and len(factors) <= 1
        if len(groups) > 1 or wraps_single_term:
            return self._extreme_of_sum(node, factors, groups, sign, depth)

        # Figures with a proved direction are put at their ends, which leaves a smaller formula.
        node_ranges = ranges([node])
        at_ends = self._directed_ends(node, node_ranges, sign)
        if at_ends:
            rest = self.of(_with_values(node, at_ends), sign, depth)
            return Extreme(rest.value, {**rest.figures, **at_ends}, rest.bound)

        # Else start with the value of a report near zero, and with the end of the formula's range as the bound.
        # Three ever dearer means close the gap; trying value after value is only affordable in a small formula.
        best = Extreme(self.space.value(node, {}), {}, _end_of_range(node_ranges[node], sign))
        if len(node_ranges) * len(self.space.names_in(node)) <= MOST_CLIMBED:
            best = self._improved_by_climbing(node, best, sign)
        if not best.is_exact and depth < MOST_DEPTH:
            best = self._improved_from_subformulas(node, factors, best, sign, depth)
        if not best.is_exact:
            best = self._improved_by_solver(node, best, sign)
        return best

    def _directed_ends(
        self, node: Node, limits: dict[Node, Interval], sign: int
    ) -> dict[str, Fraction]:
        """Return the best value of each figure that can be settled without a search.

        If more of a figure never lowers *node*, the greatest value is reached at that figure's upper limit.
        *limits* holds the range of each subformula.
        """
        ends = {}
        for name, move in directions(limits)[node].items():
            # A figure under a check, such as a part that must not pass its whole, cannot be set by itself.
            if move is Direction.UNKNOWN or self.space.conditions_on([name]):
                continue
            if move is Direction.STEADY:  # any value will do
                ends[name] = self.space.default_values[name]
                continue
            end_sign = sign if move is Direction.RISING else -sign
            end = _end_of_range(self.space.symbols[name].quantity.range, end_sign)
            if end is not None:
                ends[name] = end
        return ends

    def _extreme_of_sum(
        self,
        node: Node,
        factors: dict[Node, Fraction],
        groups: list[list[Node]],
        sign: int,
        depth: int,
    ) -> Extreme:
        """Return the extreme of the sum *node* by finding that of each group of its terms, and adding them up.

        The bound always holds. The value reaches it if the *groups* share no figures and each extreme is exact.
        """
        figures: dict[str, Fraction] = {}
        bounds = []
        weighted = []
        tracked_groups: Iterable[list[Node]] = groups
        if len(groups) >= MANY_TERMS:
            tracked_groups = track_progress(groups, "reach")
        for group in tracked_groups:
            if len(group) == 1:  # a lone term is searched without its multiplier
                addend = group[0]
                factor = factors[addend]
            else:
                addend = sum_of(factors, group)
                factor = Fraction(1)
            # An addend that is subtracted must go the opposite way.
            extreme = self.of(addend, sign if factor > 0 else -sign, depth)
            figures |= self._with_tied_figures(extreme.figures)
            weighted.append((addend, factor))
            if extreme.bound is not None:
                bounds.append(factor * extreme.bound)
        value = self.space.value(node, figures)
        if len(bounds) < len(groups):  # some group has no bound, so the sum has none
            return Extreme(value, figures, None)
        # The terms leave out the sum's constant, which the bound must include.
        constant = value - sum(
            factor * self.space.value(addend, figures) for addend, factor in weighted
        )
        return Extreme(value, figures, constant + sum(bounds))

    def _with_tied_figures(self, figures: Figures) -> dict[str, Fraction]:
        """Return *figures* with default values for all that are tied to them, so that merging breaks no check."""
        defaults = self.space.default_values
        return {name: figures.get(name, defaults[name]) for name in self.space.tied_to(figures)}

    def _improved_from_subformulas(
        self, node: Node, factors: dict[Node, Fraction], best: Extreme, sign: int, depth: int
    ) -> Extreme:
        """Return *best*, improved by the extremes of the terms or arguments of *node*, each taken alone.

        Their bounds give a bound for *node*, and their figures are candidates for its value.
        """
        if len(factors) > 1:  # a sum, whose terms are treated as if they were independent
            single_terms = [[term] for term in factors]
            apart = self._extreme_of_sum(node, factors, single_terms, sign, depth)
            candidates = [apart.figures]
            bound = apart.bound
        elif isinstance(node, Apply) and node.op in (*RISING_OPERATORS, Op.WHEN):
            candidates, bound = self._candidates_and_bound_from_arguments(node, sign, depth)
        else:  # of any other operator, the extremes of the arguments tell too little
            return best
        farthest = max(
            [best.figures, *candidates], key=lambda figures: sign * self.space.value(node, figures)
        )
        value = self.space.value(node, farthest)
        return Extreme(value, farthest, _tighter(best.bound, bound, sign))

    def _candidates_and_bound_from_arguments(
        self, node: Apply, sign: int, depth: int
    ) -> tuple[list[Figures], Fraction | None]:
        """Return reports at which a cap, a rounding, a root or a choice may be extreme, and a bound for it.

        Such an operator never falls when an argument or a branch rises, so both follow from the extremes of those.
        """
        branches = node.args[1:] if node.op is Op.WHEN else node.args
        extremes = [self.of(branch, sign, depth) for branch in branches]
        candidates = [self._with_tied_figures(extreme.figures) for extreme in extremes]
        all_at_once = {name: figures[name] for figures in candidates for name in figures}
        # The operator, applied to the bounds of its arguments, gives its own bound.
        argument_ranges = [_range_up_to(extreme.bound, sign) for extreme in extremes]
        if node.op is Op.WHEN:  # its first argument, the condition, may hold or not
            argument_ranges.insert(0, Interval.of(0, 1))
        bound = _end_of_range(range_of_operator(node, argument_ranges), sign)
        return [*candidates, all_at_once], bound

    def _improved_by_climbing(self, node: Node, start: Extreme, sign: int) -> Extreme:
        """Return the best report that hill climbing reaches from *start*: a change is kept if it is valid and better.

        Each change sets one figure, or one group of related figures. This often spares the solver, but proves no bound.
        """
        best = start
        names = self.space.tied_to(self.space.names_in(node))
        candidates = {name: self.space.values_to_try(name, [node]) for name in names}
        for _ in range(CLIMBS):
            before = best
            for change in self._changes(candidates):
                if best.is_exact:
                    return best
                figures = {**best.figures, **change}
                value = self.space.value(node, figures)
                if sign * value > sign * best.value and self.space.allows(figures, change):
                    best = Extreme(value, figures, best.bound)
            if best is before:  # a whole round brought nothing
                break
        return best

    def _changes(self, candidates: dict[str, Sequence[Fraction]]) -> Iterator[Figures]:
        """Yield each figure at each of its candidate values, and then figures that are tied together at one value."""
        for name, values in candidates.items():
            yield from ({name: value} for value in values)
        # A part can rise only together with its whole.
        for cluster in dict.fromkeys(self.space.tied_to([name]) for name in candidates):
            if len(cluster) > 1:
                for value in candidates[cluster[0]]:
                    yield {name: value for name in cluster if value in candidates[name]}

    def _improved_by_solver(self, node: Node, start: Extreme, sign: int) -> Extreme:
        """Return the extreme as far as the solver narrows the gap between the value and the bound.

        Each round asks for a report beyond some limit. If there is one, it is the new value; if none, the limit is
        the new bound.
        """
        value = start.value
        figures = start.figures
        bound = start.bound
        for attempt in range(MOST_ROUNDS):
            if value == bound:
                break
            is_long_shot = attempt == 1  # it asks for much, so the search goes on without an answer
            if attempt % 2 == 0:  # ask for any better value; a "no" proves the extreme
                limit = value
                wanted = beyond(node, limit, sign)
            elif bound is None:  # leap far ahead, to find a bound
                limit = value + sign * 10 * (abs(value) + 1)
                wanted = beyond(node, limit, sign)
            elif is_long_shot:  # ask whether the bound itself is reached
                limit = bound
                wanted = _reaches(node, limit, sign)
            else:  # halve the gap
                limit = (value + bound) / 2
                wanted = beyond(node, limit, sign)
            answer = self.solve(node, wanted, effort=NARROWING_EFFORT)
            if not isinstance(answer, NoFigures):  # a report was found
                figures = answer
                value = self.space.value(node, figures)
            elif answer is IMPOSSIBLE:
                bound = limit
            elif not is_long_shot:
                break  # the solver gave up, so the gap stays
        return Extreme(value, figures, bound)
