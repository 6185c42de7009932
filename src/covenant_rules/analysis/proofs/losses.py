"""Two reports that differ in one figure, and between which a formula moves the wrong way."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from fractions import Fraction
from math import ceil, floor

from attrs import evolve, frozen

from covenant_rules.analysis.proofs.solver import (
    IMPOSSIBLE,
    NARROWING_EFFORT,
    UNKNOWN,
    Figures,
    NoFigures,
)
from covenant_rules.analysis.proofs.space import Space, step_to_try
from covenant_rules.analysis.proofs.sums import RISING_OPERATORS, replaced, sum_of, terms_of
from covenant_rules.compiled.switches import Role, split_variable_name
from covenant_rules.formula import tree
from covenant_rules.formula.direction import Direction, directions
from covenant_rules.formula.ranges import ranges
from covenant_rules.formula.tree import Apply, Node, Op, Symbol

MOST_DEPTH = 60
FEW_SYMBOLS = 6
MOST_HALVINGS = 40
RAISED = "'"  # marks a symbol of the second report
# When one unit's figure rises, these rise by no more than it does.
FOLLOWING = ("sum", "mean", "median", "minimum", "maximum")
RANKS = {"rank_highest_first": -1, "rank_lowest_first": 1}


@frozen
class Step:
    """Some *figures*, and the *changes* with which one of them is higher."""

    figures: Figures
    changes: Figures

    @property
    def after(self) -> Figures:
        """The figures of the second report."""
        return {**self.figures, **self.changes}


class Losses:
    """Finds such steps in one space.

    Args:
        space: the reports.
        root: the formula whose parts will be asked about.
        compared: for each aggregate over the bloc, the unit's own share in it as a formula, if that is known.
        backgrounds: gives the reports, such as the best and the worst, amid which a step is tried as well.
    """

    def __init__(
        self,
        space: Space,
        root: Node,
        compared: Mapping[str, Node | None],
        backgrounds: Callable[[], Sequence[Figures]],
    ) -> None:
        self.space = space
        self._compared = compared
        self._directions = directions(ranges([root]))
        self._known: dict[tuple[Node, str, int], Step | NoFigures] = {}
        self._terms: dict[Node, dict[Node, Fraction]] = {}
        self._backgrounds = backgrounds

    def against(self, node: Node, figure: str, sign: int, depth: int = 0) -> Step | NoFigures:
        """Return a step up in *figure* that lowers *node*, or that raises it if *sign* is negative."""
        key = (node, figure, sign)
        if key not in self._known:
            self._known[key] = self._search(node, figure, sign, depth + 1)
        return self._known[key]

    def _moved_with(self, figure: str) -> list[str]:
        """Return the aggregates over the bloc that can change with the unit's *figure*."""
        return [
            name
            for name, own in self._compared.items()
            if own is None or figure in self.space.names_in(own)
        ]

    def _moves(self, node: Node) -> Mapping[str, Direction]:
        if node not in self._directions:
            self._directions |= directions(ranges([node]))
        return self._directions[node]

    def _search(self, node: Node, figure: str, sign: int, depth: int) -> Step | NoFigures:
        moves = self._moves(node)
        aggregates = [name for name in self._moved_with(figure) if name in moves]
        move = moves.get(figure, Direction.STEADY)
        if not aggregates and move in (Direction.STEADY, Direction(sign)):
            return IMPOSSIBLE

        if node not in self._terms:
            self._terms[node] = terms_of(node)
        factors = self._terms[node]
        moving = {figure, *aggregates}
        terms = [term for term in factors if not self._moves(term).keys().isdisjoint(moving)]
        parts = [(term, sign if factors[term] > 0 else -sign) for term in terms]
        if node in factors:
            is_rising = isinstance(node, Apply) and node.op in RISING_OPERATORS
            parts = [(arg, sign) for arg in node.args] if is_rising else []  # type: ignore[union-attr]
        elif len(parts) <= 1:
            answers = [self.against(term, figure, way, depth) for term, way in parts]
            return answers[0] if answers else IMPOSSIBLE

        moved = sum_of(factors, terms)
        if node not in factors and len(self.space.names_in(moved)) <= FEW_SYMBOLS:
            # The terms of one criterion often move against each other, so their sum is asked first.
            answer = self._solved(moved, figure, aggregates, sign)
            if answer is not UNKNOWN:
                return answer
        if parts and depth < MOST_DEPTH:
            answers = [self.against(part, figure, way, depth) for part, way in parts]
            if all(answer is IMPOSSIBLE for answer in answers):
                return IMPOSSIBLE
            for step in self._in_other_reports(answers):
                if self.goes_against(moved, step, sign):
                    return step
        return self._solved(moved, figure, aggregates, sign)

    def goes_against(self, node: Node, step: Step, sign: int) -> bool:
        """Say whether *step* lowers *node*, or raises it if *sign* is negative."""
        change = self.space.value(node, step.after) - self.space.value(node, step.figures)
        return sign * change < 0

    def _in_other_reports(self, answers: Sequence[Step | NoFigures]) -> Iterator[Step]:
        """Yield each step, and the same amid other figures: a cap may hide it in the plainest report."""
        for step in answers:
            if isinstance(step, Step):
                yield step
                for background in self._backgrounds():
                    yield Step({**background, **step.figures}, step.changes)

    def _solved(
        self, node: Node, figure: str, aggregates: Sequence[str], sign: int
    ) -> Step | NoFigures:
        space = self.space
        changing = [figure, *aggregates]
        raised = {name: evolve(space.symbols[name], name=name + RAISED) for name in changing}
        shares = [own for name in aggregates if (own := self._compared[name]) is not None]
        names = space.tied_to(
            [*changing, *(n for one in (node, *shares) for n in space.names_in(one))]
        )
        affected = space.conditions_on(changing)
        # An aggregate that *node* lacks moves too, so the conditions on it say nothing here.
        unseen = set(self._moved_with(figure)) - set(aggregates)
        affected = [one for one in affected if unseen.isdisjoint(space.names_in(one))]
        second = replaced([node, *affected, *shares], raised)

        conditions = [
            tree.apply(Op.MORE, raised[figure], space.symbols[figure]),
            tree.apply(Op.MORE, *(node, second[node])[::sign]),
            *space.conditions_on(names),
            *(second[condition] for condition in affected),
        ]
        for name in aggregates:
            if (own := self._compared[name]) is not None:
                gain = tree.subtract(second[own], own)
                conditions += _following(space.symbols[name], raised[name], gain)
        solved = space.solver.solve(conditions)
        if isinstance(solved, NoFigures):
            return solved
        solved = self._in_round_figures(conditions) or solved
        figures = {name: solved.get(name, space.plain[name]) for name in names}
        return Step(figures, {name: solved.get(name + RAISED, figures[name]) for name in changing})

    def _in_round_figures(self, conditions: Sequence[Node]) -> Figures | None:
        """Return a solution in the steps that are tried, if those are coarser. That there is none proves nothing."""
        coarser: dict[str, Node] = {}
        for symbol in tree.symbols(*conditions):
            step = step_to_try(symbol.quantity)
            if symbol.quantity.grain not in (None, step):
                coarser[symbol.name] = Symbol(symbol.name, evolve(symbol.quantity, step=step))
        if not coarser:
            return None
        asked = replaced(conditions, coarser)
        solved = self.space.solver.solve([asked[one] for one in conditions], NARROWING_EFFORT)
        return None if isinstance(solved, NoFigures) else solved

    def narrowed(self, node: Node, figure: str, step: Step, sign: int) -> Step:
        """Return a part of *step* that goes the wrong way too, between neighbouring values if possible."""
        if len(step.changes) > 1:
            return step
        quantity = self.space.symbols[figure].quantity
        tried = step_to_try(quantity)
        step = self._halved(node, figure, step, sign, tried)
        if quantity.grain is None or quantity.grain == tried:
            return step

        # Such a figure has no neighbours that anybody reports, so the fewest decimals that show the loss are taken.
        step = self._halved(node, figure, step, sign, quantity.grain)
        grain = Fraction(1)
        while grain % quantity.grain == 0:
            low = floor(step.figures[figure] / grain) * grain
            high = ceil(step.changes[figure] / grain) * grain
            wider = Step({**step.figures, figure: low}, {figure: high})
            is_allowed = all(
                quantity.range.contains(end[figure]) and self.space.allows(end, [figure])
                for end in (wider.figures, wider.after)
            )
            if is_allowed and self.goes_against(node, wider, sign):
                return self._halved(node, figure, wider, sign, grain)
            grain /= 10
        return step

    def _halved(self, node: Node, figure: str, step: Step, sign: int, grain: Fraction) -> Step:
        """Return the part of *step* that is left by halving it at multiples of *grain*."""
        for _ in range(MOST_HALVINGS):
            low = step.figures[figure]
            high = step.changes[figure]
            middle = floor((low + high) / 2 / grain) * grain
            if middle <= low:
                middle += grain
            halfway = {**step.figures, figure: middle}
            if middle >= high or not self.space.allows(halfway, [figure]):
                break
            lower = Step(step.figures, {figure: middle})
            step = lower if self.goes_against(node, lower, sign) else Step(halfway, step.changes)
        return step


def _following(before: Symbol, after: Symbol, gain: Node) -> list[Node]:
    """Return what is known of the change in an aggregate when the unit's own share changes by *gain*."""
    role, (aggregate, *_) = split_variable_name(before.name)
    assert role is Role.BLOC
    change = tree.subtract(after, before)
    if aggregate in FOLLOWING:
        return [
            tree.at_least(change, tree.minimum(gain, tree.ZERO)),
            tree.at_least(tree.maximum(gain, tree.ZERO), change),
        ]
    if aggregate in RANKS:
        along = tree.multiply(tree.constant(RANKS[aggregate]), change)
        return [
            tree.any_of(tree.apply(Op.MORE, tree.ZERO, gain), tree.at_least(along, tree.ZERO)),
            tree.any_of(tree.apply(Op.MORE, gain, tree.ZERO), tree.at_least(tree.ZERO, along)),
        ]
    return []
