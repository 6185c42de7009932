"""Finds a *loss*: two reports that differ in one figure, and between which a formula moves the wrong way.

The pair is a `Rise` of that figure. With the sign 1 the formula should then not fall, and with -1 it should not grow.
A search gives a rise, or `IMPOSSIBLE` if it is proved that there is none, or `UNKNOWN`.
An aggregate, which may also be a rank, moves with the unit's own value in it.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from fractions import Fraction
from math import ceil, floor

from attrs import evolve, frozen

from covenant_rules._analysis.proofs.solver import (
    IMPOSSIBLE,
    NARROWING_EFFORT,
    UNKNOWN,
    Figures,
    NoFigures,
)
from covenant_rules._analysis.proofs.space import Space, step_to_try
from covenant_rules._analysis.proofs.sums import RISING_OPERATORS, replaced, sum_of, terms_of
from covenant_rules._engine.compiled.switches import Role, split_variable_name
from covenant_rules._engine.formula import tree
from covenant_rules._engine.formula.curves import find_dip
from covenant_rules._engine.formula.direction import Direction, directions
from covenant_rules._engine.formula.ranges import ranges
from covenant_rules._engine.formula.tree import Apply, Node, Op, Symbol

MOST_DEPTH = 60
FEW_SYMBOLS = 6
MOST_HALVINGS = 40
RAISED = "'"  # the suffix of a symbol of the second report
# When one unit's figure rises, these rise by no more than it does.
FOLLOWING = ("sum", "mean", "median", "minimum", "maximum")
# A greater figure gives a smaller rank number where the highest comes first.
RANKS = {"rank_highest_first": -1, "rank_lowest_first": 1}


@frozen
class Rise:
    """Some *figures*, and the *changes* with which one of them is higher."""

    figures: Figures
    changes: Figures

    @property
    def after(self) -> Figures:
        """The figures of the second report."""
        return {**self.figures, **self.changes}


class Losses:
    """Finds losses in one space, and remembers the answer for each subformula.

    Args:
        space: the reports.
        root: the formula whose subformulas will be asked about.
        own_values: for each aggregate, the unit's own value in it as a formula; None if that is not known.
        backgrounds: gives the reports, such as the best and the worst, amid which a rise is tried as well.
    """

    def __init__(
        self,
        space: Space,
        root: Node,
        own_values: Mapping[str, Node | None],
        backgrounds: Callable[[], Sequence[Figures]],
    ) -> None:
        self.space = space
        self._own_values = own_values
        self._directions = directions(ranges([root]))
        self._known: dict[tuple[Node, str, int], Rise | NoFigures] = {}
        self._terms: dict[Node, dict[Node, Fraction]] = {}
        self._backgrounds = backgrounds

    def find(self, node: Node, figure: str, sign: int, depth: int = 0) -> Rise | NoFigures:
        """Return a rise in *figure* that lowers *node*, or that raises it if *sign* is negative."""
        key = (node, figure, sign)
        if key not in self._known:
            self._known[key] = self._search(node, figure, sign, depth + 1)
        return self._known[key]

    def find_by_trying(self, node: Node, figure: str, sign: int) -> Rise | NoFigures:
        """Return a rise as `find` does, but from values that are tried, for a question that the solver left open."""
        space = self.space
        names = space.names_in(node)
        if figure not in names:  # it counts only through an aggregate
            return UNKNOWN
        # The wholes and parts that the formula does not read are left open here; the replay judges the full report.
        checks = [
            check
            for check in space.conditions_on(names)
            if set(space.names_in(check)) <= set(names)
        ]

        def is_valid(figures: Figures) -> bool:
            return all(space.value(check, figures) for check in checks)

        dip = find_dip(node, space.symbols[figure], sign, is_valid)
        if dip is None:
            return UNKNOWN
        return Rise({**dip.background, figure: dip.low}, {figure: dip.high})

    def _aggregates_moving_with(self, figure: str) -> list[str]:
        return [
            name
            for name, own_value in self._own_values.items()
            if own_value is None or figure in self.space.names_in(own_value)
        ]

    def _moves(self, node: Node) -> Mapping[str, Direction]:
        """Return which way *node* is proved to move with each symbol in it."""
        if node not in self._directions:
            self._directions |= directions(ranges([node]))
        return self._directions[node]

    def _search(self, node: Node, figure: str, sign: int, depth: int) -> Rise | NoFigures:
        """Return two reports between which *figure* rises and the formula *node* moves the wrong way, or why none do.

        The solver is slow, so the formula's proved direction is looked at first, and then its subformulas one by one.
        *depth* counts the nested calls of `find`, and limits how far the formula is taken apart.
        """
        moves = self._moves(node)
        # The bloc's means, ranks and the like in this formula that change when the figure does.
        aggregates = [name for name in self._aggregates_moving_with(figure) if name in moves]
        move = moves.get(figure, Direction.STEADY)
        right_way = Direction.RISING if sign > 0 else Direction.FALLING
        if not aggregates and move in (Direction.STEADY, right_way):
            return IMPOSSIBLE

        # `a + 2 * b` has the terms `a` and `b`, while `min(a, 5)` is its own only term.
        is_single_term = node in self._factors_by_term(node)
        if not is_single_term:
            return self._search_sum(node, figure, aggregates, sign, depth)
        if isinstance(node, Apply) and node.op in RISING_OPERATORS and depth < MOST_DEPTH:
            # A cap or a rounding can lose only if one of its arguments does.
            answers = [self.find(argument, figure, sign, depth) for argument in node.args]
            answer = self._infer_from_subformulas(node, answers, sign)
            if answer is not UNKNOWN:
                return answer
        return self._ask_solver(node, figure, aggregates, sign)

    def _search_sum(
        self, node: Node, figure: str, aggregates: Sequence[str], sign: int, depth: int
    ) -> Rise | NoFigures:
        """Search the sum *node* for a loss; only terms that read *figure* or the *aggregates* can cause one."""
        factors = self._factors_by_term(node)
        moving_terms = self._terms_reading(factors, {figure, *aggregates})
        # A term that is subtracted must move the opposite way.
        signed_terms = [(term, sign if factors[term] > 0 else -sign) for term in moving_terms]
        if not signed_terms:
            return IMPOSSIBLE
        if len(signed_terms) == 1:  # nothing can make up for a single term
            [(term, term_sign)] = signed_terms
            return self.find(term, figure, term_sign, depth)

        moving_sum = sum_of(factors, moving_terms)
        if len(self.space.names_in(moving_sum)) <= FEW_SYMBOLS:
            # The terms of one criterion often move against each other, so a small sum is asked first.
            answer = self._ask_solver(moving_sum, figure, aggregates, sign)
            if answer is not UNKNOWN:
                return answer
        if depth < MOST_DEPTH:
            answers = [
                self.find(term, figure, term_sign, depth) for term, term_sign in signed_terms
            ]
            answer = self._infer_from_subformulas(moving_sum, answers, sign)
            if answer is not UNKNOWN:
                return answer
        return self._ask_solver(moving_sum, figure, aggregates, sign)

    def _factors_by_term(self, node: Node) -> dict[Node, Fraction]:
        """Return each term of the sum *node*, with its multiplier."""
        if node not in self._terms:
            self._terms[node] = terms_of(node)
        return self._terms[node]

    def _terms_reading(self, terms: Iterable[Node], names: set[str]) -> list[Node]:
        """Return those *terms* that depend on any of the symbols with these *names*."""
        return [term for term in terms if not self._moves(term).keys().isdisjoint(names)]

    def _infer_from_subformulas(
        self, whole: Node, answers: Sequence[Rise | NoFigures], sign: int
    ) -> Rise | NoFigures:
        """Return what the *answers* for the subformulas show of the *whole*; `UNKNOWN` if they leave it open."""
        if all(answer is IMPOSSIBLE for answer in answers):
            return IMPOSSIBLE  # if no subformula can lose, neither can the whole
        for rise in self._in_other_reports(answers):  # a subformula's loss may show in the whole
            if self.is_loss(whole, rise, sign):
                return rise
        return UNKNOWN

    def is_loss(self, node: Node, rise: Rise, sign: int) -> bool:
        """Say whether *rise* lowers *node*, or raises it if *sign* is negative."""
        change = self.space.value(node, rise.after) - self.space.value(node, rise.figures)
        return sign * change < 0

    def _in_other_reports(self, answers: Sequence[Rise | NoFigures]) -> Iterator[Rise]:
        """Yield each rise, and the same amid other figures: a cap may hide it in the plainest report."""
        for rise in answers:
            if isinstance(rise, Rise):
                yield rise
                for background in self._backgrounds():
                    yield Rise({**background, **rise.figures}, rise.changes)

    def _ask_solver(
        self, node: Node, figure: str, aggregates: Sequence[str], sign: int
    ) -> Rise | NoFigures:
        """Ask the solver for a loss in *node*, in which the *aggregates* move with *figure*.

        The second report has symbols of its own, such as `late'`, for what changes. All others are shared.
        """
        space = self.space
        # Name the symbols of the second report, and collect all figures that the question involves.
        changing = [figure, *aggregates]
        raised = {name: evolve(space.symbols[name], name=name + RAISED) for name in changing}
        own_values = {
            name: own_value
            for name in aggregates
            if (own_value := self._own_values[name]) is not None
        }
        formulas = (node, *own_values.values())
        names_read = [name for formula in formulas for name in space.names_in(formula)]
        names = space.tied_to([*changing, *names_read])

        affected = self._checks_of_second_report(figure, aggregates)
        in_second = replaced([node, *affected, *own_values.values()], raised)

        # State the question.
        greater, smaller = (node, in_second[node]) if sign > 0 else (in_second[node], node)
        conditions = [
            tree.apply(Op.MORE, raised[figure], space.symbols[figure]),  # the figure rises
            tree.apply(Op.MORE, greater, smaller),  # the formula moves the wrong way
            *space.conditions_on(names),  # the first report is valid
            *(in_second[condition] for condition in affected),  # and so is the second
        ]
        for name, own_value in own_values.items():
            own_change = tree.subtract(in_second[own_value], own_value)
            conditions += _aggregate_follows(space.symbols[name], raised[name], own_change)

        solution = space.solver.solve(conditions)
        if isinstance(solution, NoFigures):
            return solution
        # There is a loss. Round figures read better.
        solution = self._in_round_figures(conditions) or solution
        return self._rise_from(solution, names, changing)

    def _checks_of_second_report(self, figure: str, aggregates: Sequence[str]) -> list[Node]:
        """Return the checks on figures that a report must pass anew once *figure* and the *aggregates* have changed.

        Other aggregates may move with the figure too. They get no symbol for their new value, so the checks that
        mention them are left out.
        """
        left_out = set(self._aggregates_moving_with(figure)) - set(aggregates)
        return [
            condition
            for condition in self.space.conditions_on([figure, *aggregates])
            if left_out.isdisjoint(self.space.names_in(condition))
        ]

    def _rise_from(self, solution: Figures, names: Iterable[str], changing: Iterable[str]) -> Rise:
        """Return the two reports in a *solution*: the figures *names*, and the new values of those *changing*."""
        # A figure that the solver left free gets a value near zero.
        figures = {name: solution.get(name, self.space.default_values[name]) for name in names}
        changes = {name: solution.get(name + RAISED, figures[name]) for name in changing}
        return Rise(figures, changes)

    def _in_round_figures(self, conditions: Sequence[Node]) -> Figures | None:
        """Solve *conditions* again with fewer decimals, so that an example reads 89.99 and not 89.999999999999.

        The result is None if all figures have few decimals anyway, or if no such solution was found.
        """
        coarser: dict[str, Node] = {}
        for symbol in tree.symbols(*conditions):
            readable_grain = step_to_try(symbol.quantity)  # 0.01 for a figure with 15 decimals
            own_grain = symbol.quantity.grain
            if own_grain is not None and own_grain != readable_grain:
                coarser[symbol.name] = Symbol(
                    symbol.name, evolve(symbol.quantity, step=readable_grain)
                )
        if not coarser:
            return None
        rewritten = replaced(conditions, coarser)
        coarse_conditions = [rewritten[condition] for condition in conditions]
        solution = self.space.solver.solve(coarse_conditions, NARROWING_EFFORT)
        return None if isinstance(solution, NoFigures) else solution

    def narrowed(self, node: Node, figure: str, rise: Rise, sign: int) -> Rise:
        """Return the losing *rise* narrowed to two close values of *figure*, so that a reader sees where it happens.

        A loss somewhere between 0 and 100 may become one between 89 and 90.
        """
        if len(rise.changes) > 1:  # aggregates move too, and their values in between are not known
            return rise
        quantity = self.space.symbols[figure].quantity
        coarse_grain = step_to_try(quantity)
        rise = self._halved(node, figure, rise, sign, coarse_grain)
        if quantity.grain is None or quantity.grain == coarse_grain:
            return rise  # the figure has no finer step of its own

        # The figure allows more decimals than anybody reports. So the loss is located exactly, and then widened to
        # whole numbers, to tenths and so on, until it shows with the fewest decimals.
        rise = self._halved(node, figure, rise, sign, quantity.grain)
        grain = Fraction(1)
        while grain % quantity.grain == 0:
            low = floor(rise.figures[figure] / grain) * grain
            high = ceil(rise.changes[figure] / grain) * grain
            wider = Rise({**rise.figures, figure: low}, {figure: high})
            is_allowed = all(
                quantity.range.contains(end[figure]) and self.space.allows(end, [figure])
                for end in (wider.figures, wider.after)
            )
            if is_allowed and self.is_loss(node, wider, sign):
                return self._halved(node, figure, wider, sign, grain)
            grain /= 10
        return rise

    def _halved(self, node: Node, figure: str, rise: Rise, sign: int, grain: Fraction) -> Rise:
        """Narrow the losing *rise* by bisection, until its values of *figure* are neighbouring multiples of *grain*.

        It stops early if the value in the middle would make an invalid report.
        """
        for _ in range(MOST_HALVINGS):
            low = rise.figures[figure]
            high = rise.changes[figure]
            middle = floor((low + high) / 2 / grain) * grain
            if middle <= low:  # rounding down has made no headway
                middle += grain
            halfway = {**rise.figures, figure: middle}
            if middle >= high or not self.space.allows(halfway, [figure]):
                break
            # If the lower half is no loss, the upper half must be one.
            lower = Rise(rise.figures, {figure: middle})
            rise = lower if self.is_loss(node, lower, sign) else Rise(halfway, rise.changes)
        return rise


def _aggregate_follows(before: Symbol, after: Symbol, own_change: Node) -> list[Node]:
    """Return conditions that tell the solver how a number over the bloc, such as a mean, follows one unit's figure.

    The number goes from *before* to *after* while the unit's own value changes by *own_change*.
    """
    role, (kind, *_) = split_variable_name(before.name)  # the name is like `bloc:mean:late`
    assert role is Role.BLOC
    change = tree.subtract(after, before)
    if kind in FOLLOWING:  # a sum or a mean, say, changes by something from 0 to *own_change*
        return [
            tree.at_least(change, tree.minimum(own_change, tree.ZERO)),
            tree.at_least(tree.maximum(own_change, tree.ZERO), change),
        ]
    if kind in RANKS:  # a rank never moves against the unit's value
        # Where the highest comes first, the change is negated, so that it always goes the way of the value.
        aligned_change = tree.multiply(tree.constant(RANKS[kind]), change)
        own_falls = tree.apply(Op.MORE, tree.ZERO, own_change)
        own_rises = tree.apply(Op.MORE, own_change, tree.ZERO)
        return [
            tree.any_of(own_falls, tree.at_least(aligned_change, tree.ZERO)),
            tree.any_of(own_rises, tree.at_least(tree.ZERO, aligned_change)),
        ]
    return []  # nothing is stated of any other aggregate, so it may change freely
