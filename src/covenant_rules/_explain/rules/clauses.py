"""Clauses: a rule as an office states it. Each computes its own points, so its words can be tested.

There are seven, which know nothing of units or languages:

- `Amount`: "10 points".
- `Each`: "2.5 points off for each late report".
- `Limit`: "…, up to 5 points".
- `Cases`: "from 90 %, 10 points; below that, 5 points".
- `Sum`: "the sum of these parts: …".
- `Adjusted`: "…; if the report is late, half of those points".
- `CornerCase`, a rare exception to another clause: "…; with a target of 0, no points".

*known* maps each symbol of a formula to its value.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from fractions import Fraction
from functools import cached_property
from itertools import combinations

from attrs import evolve, field, frozen

from covenant_rules._engine.formula import tree
from covenant_rules._engine.formula.quantity import Quantity, Unit
from covenant_rules._engine.formula.ranges import range_of
from covenant_rules._engine.formula.rounding import RoundingMode
from covenant_rules._engine.formula.table import Row, Table, regions_of
from covenant_rules._engine.formula.tree import ZERO, Apply, Constant, Node, Op, Symbol
from covenant_rules._explain.rules.conditions import (
    ALWAYS,
    HUNDRED,
    NEVER,
    Condition,
    InBand,
    Joined,
    Side,
    banded_figure,
    compared,
    condition_holds,
    in_band,
    is_tally,
    joined,
    negated,
    simple_parts,
    value_of,
)

# The data of a ratio whose divisor is never zero where its value counts, so that nothing need be said of zero.
GUARDED = "guarded"
SUBTOTAL = Symbol("#subtotal", Quantity(Unit.POINTS, decimals=None))
MOST_ROWS_COMPARED = 60  # of a longer table it is just said that the first row applies


@frozen
class Amount:
    """A fixed number, or one that a formula gives."""

    formula: Node


@frozen
class Each:
    """A *rate* for each *step* of a figure, counted from a *threshold* or else from zero.

    Attributes:
        base_points: the points that the steps are added to, or subtracted from.
        is_downwards: whether steps are counted below the threshold.
        is_relative: whether a step is a per cent of the threshold.
        started_steps_count: whether a part of a step counts as a whole one.
    """

    figure: Node
    rate: Node
    step: Node = tree.ONE
    threshold: Node | None = None
    base_points: Node = ZERO
    is_subtracted: bool = field(default=False, kw_only=True)
    is_downwards: bool = field(default=False, kw_only=True)
    is_relative: bool = field(default=False, kw_only=True)
    whole_steps_only: bool = field(default=False, kw_only=True)
    started_steps_count: bool = field(default=False, kw_only=True)
    rate_is_per_cent_of_base: bool = field(default=False, kw_only=True)

    @cached_property
    def as_arithmetic(self) -> Clause:
        """The same clause as arithmetic.

        "From 20 points, take 2 for each case above 3" is `20 - (cases - 3) * 2` above 3, and else 20.
        """
        points = self._points_for(self._step_count())
        if self.threshold is None:
            return Amount(points)
        return first_of([Case(self.beyond_start, Amount(points))], Amount(self.base_points))

    @property
    def beyond_start(self) -> Condition:
        """The condition that the figure has passed the start of the steps."""
        side = Side.BELOW if self.is_downwards else Side.ABOVE
        return compared(self.figure, side, self.threshold or ZERO)

    def _step_count(self) -> Node:
        """Return the formula for the number of steps: the distance from the threshold, over the size of a step."""
        distance = self.figure
        if self.threshold is not None:
            if self.is_downwards:
                distance = Apply(Op.SUBTRACT, (self.threshold, self.figure))
            else:
                distance = tree.subtract(self.figure, self.threshold)
            if self.is_relative:
                distance = Apply(Op.MULTIPLY, (quotient(distance, self.threshold), HUNDRED))
        if self.whole_steps_only:
            return Apply(Op.STEPS, (distance, ZERO, self.step))
        count = distance if self.step == tree.ONE else quotient(distance, self.step)
        return (
            Apply(Op.ROUND, (count,), (0, RoundingMode.CEILING))
            if self.started_steps_count
            else count
        )

    def _points_for(self, step_count: Node) -> Node:
        points: Node = Apply(Op.MULTIPLY, (step_count, self.rate))
        if self.rate_is_per_cent_of_base:
            points = quotient(Apply(Op.MULTIPLY, (points, self.base_points)), HUNDRED)
        if self.is_subtracted or self.base_points != ZERO:
            points = Apply(
                Op.SUBTRACT if self.is_subtracted else Op.ADD, (self.base_points, points)
            )
        return points


@frozen
class Limit:
    """A clause with the floor (*least*) and the cap (*most*) that its author wrote."""

    clause: Clause
    least: Node | None = None
    most: Node | None = None


@frozen
class Case:
    """A clause, and the condition under which it applies."""

    condition: Condition
    clause: Clause


@frozen
class Cases:
    """Cases of which the first that holds applies; unless they *overlap*, only one holds."""

    cases: tuple[Case, ...]
    overlap: bool = False

    @property
    def figure(self) -> Node | None:
        """The figure of which all cases are bands, if there is one."""
        return banded_figure(case.condition for case in self.cases)


@frozen
class Addend:
    """A clause whose points are added to others, or subtracted from them."""

    clause: Clause
    is_subtracted: bool = False


@frozen
class Sum:
    """Addends that are scored one by one."""

    addends: tuple[Addend, ...]


@frozen
class Adjusted:
    """A *clause*, and an *adjustment* that gives the final points from its points, which it calls `SUBTOTAL`."""

    clause: Clause
    adjustment: Clause


NOTHING = Amount(ZERO)


@frozen
class CornerCase:
    """A clause with a corner case, such as a target of 0. Words tell it last, and a working only if it applies.

    Attributes:
        clause: the usual case.
        miss: that the target is missed, where the corner applies only then.
        instead: what the corner gives: nothing, or else the points for meeting the target.
    """

    clause: Clause
    condition: Condition
    miss: Condition = ALWAYS
    instead: Clause = NOTHING

    def applies(self, known: dict[Node, Fraction]) -> bool:
        """Return whether the *known* values fall in the corner."""
        return condition_holds(self.condition, known) and condition_holds(self.miss, known)


Clause = Amount | Each | Limit | Cases | Sum | Adjusted | CornerCase


def points_of(clause: Clause, known: dict[Node, Fraction]) -> Fraction:
    """Return what *clause* gives for the *known* values of its symbols."""
    match clause:
        case Amount(formula):
            return value_of(formula, known)
        case Each():
            return points_of(clause.as_arithmetic, known)
        case Cases(cases):
            applying = (case.clause for case in cases if condition_holds(case.condition, known))
            return points_of(next(applying, NOTHING), known)
        case Sum(addends):
            return sum((_signed_points(addend, known) for addend in addends), Fraction(0))
        case Adjusted(first, adjustment):
            return points_of(adjustment, {**known, SUBTOTAL: points_of(first, known)})
        case CornerCase():
            return points_of(clause.instead if clause.applies(known) else clause.clause, known)
    # What is left is a Limit.
    points = points_of(clause.clause, known)
    if clause.least is not None:
        points = max(points, value_of(clause.least, known))
    if clause.most is not None:
        points = min(points, value_of(clause.most, known))
    return points


def _signed_points(addend: Addend, known: dict[Node, Fraction]) -> Fraction:
    points = points_of(addend.clause, known)
    return -points if addend.is_subtracted else points


def clauses_in(clause: Clause) -> Iterator[Clause]:
    """Yield *clause* and all clauses inside it."""
    yield clause
    if isinstance(clause, Limit | CornerCase):
        yield from clauses_in(clause.clause)
    elif isinstance(clause, Cases):
        for case in clause.cases:
            yield from clauses_in(case.clause)
    elif isinstance(clause, Sum):
        for addend in clause.addends:
            yield from clauses_in(addend.clause)
    elif isinstance(clause, Adjusted):
        yield from clauses_in(clause.clause)
        yield from clauses_in(clause.adjustment)


def figures_in(*formulas: Node) -> list[Node]:
    """Return the figures in *formulas*, each once; a count of conditions is one figure."""
    figures: dict[Node, None] = {}
    seen: set[Node] = set()
    waiting = list(formulas)
    while waiting:
        node = waiting.pop()
        if isinstance(node, Symbol) or is_tally(node):
            figures[node] = None
        elif isinstance(node, Apply) and node not in seen:
            seen.add(node)
            waiting += node.args
    return list(figures)


def figures_of(clause: Clause) -> list[Node]:
    """Return the figures that *clause* is about."""
    return figures_in(*formulas_of(clause))


def formulas_of(clause: Clause) -> list[Node]:
    """Return the formulas in the amounts, limits and conditions of *clause*."""
    formulas: list[Node] = []
    for inner in clauses_in(clause):
        if isinstance(inner, Amount):
            formulas.append(inner.formula)
        elif isinstance(inner, Each):
            formulas += [inner.figure, inner.threshold or ZERO]
        elif isinstance(inner, Limit):
            formulas += [inner.least or ZERO, inner.most or ZERO]
        elif isinstance(inner, Cases):
            for test in (test for case in inner.cases for test in simple_parts(case.condition)):
                formulas += test.operands
    return formulas


def adds_to_base(clause: Clause) -> bool:
    """Return whether *clause* adds steps to a base, as in "5 points, and 1 more for each initiative".

    The words for a limit or a condition must then say that it binds both amounts.
    """
    return isinstance(clause, Each) and clause.base_points != ZERO and not clause.is_subtracted


def quotient(part: Node, whole: Node) -> Node:
    """Return *part* / *whole*, for a clause that applies only where *whole* is not zero."""
    return Apply(Op.RATIO, (part, whole, ZERO), GUARDED)


def limited_if_needed(
    clause: Clause, least: Node | None = None, most: Node | None = None
) -> Clause:
    """Return *clause* with the floor *least* and the cap *most*, less any that a plain amount cannot pass."""
    if isinstance(clause, Amount):
        if least is not None and _is_never_below(clause.formula, least):
            least = None
        if most is not None and _is_never_below(most, clause.formula):
            most = None
    if least is None and most is None:
        return clause
    # A cap over a clause that has only a floor joins that floor in one Limit.
    if isinstance(clause, Limit) and clause.most is None and least is None:
        return evolve(clause, most=most)
    return Limit(clause, least, most)


def unless(condition: Condition, usual: Clause, *, instead: Clause) -> Clause:
    """Return the clause "*usual*, but *instead* if *condition*"; only one of the two if the other adds nothing."""
    if condition == NEVER or usual == instead:
        return usual
    if condition == ALWAYS:
        return instead
    return CornerCase(usual, condition, instead=instead)


def under_cap(clause: Clause, cap: Fraction) -> Clause:
    """Return *clause* so that it names no more points than a *cap* that is printed elsewhere.

    Under a cap of 5, "8 points" becomes "5 points", and "up to 8 points" is dropped.
    """
    match clause:
        case Amount(Constant(points)) if points > cap:
            return Amount(Constant(cap))
        case Limit(inner, None, Constant(most)) if most > cap:
            return under_cap(inner, cap)
        case Limit(inner) | CornerCase(inner):
            return evolve(clause, clause=under_cap(inner, cap))
        case Cases(cases):
            capped = (evolve(case, clause=under_cap(case.clause, cap)) for case in cases)
            return evolve(clause, cases=tuple(capped))
    return clause


def _is_never_below(value: Node, limit: Node) -> bool:
    low = range_of(Apply(Op.SUBTRACT, (value, limit))).low
    return low is not None and low >= 0


def first_of(cases: Iterable[Case], otherwise: Clause | None) -> Clause:
    """Return the clause of `in_turn`, in which any cases of *otherwise* continue the list."""
    possible, otherwise = _reachable(cases, otherwise)
    if possible and isinstance(otherwise, Cases):
        return first_of([*possible, *otherwise.cases], otherwise=None)
    return in_turn(possible, otherwise)


def _reachable(cases: Iterable[Case], otherwise: Clause | None) -> tuple[list[Case], Clause | None]:
    """Return the cases that can apply, and what applies after them: a case that always holds, or *otherwise*."""
    possible: list[Case] = []
    for case in cases:
        if case.condition == ALWAYS:
            return possible, case.clause
        if case.condition != NEVER:
            possible.append(case)
    return possible, otherwise


def in_turn(cases: Iterable[Case], otherwise: Clause | None = None) -> Clause:
    """Return a clause in which the first of *cases* that holds applies, or else *otherwise*.

    Cases that can never apply are left out. The clause has the first of these forms that fits:

    1. No case is left: *otherwise* alone.
    2. All cases test one figure: bands that do not overlap.
    3. There is no *otherwise*: the cases as they are.
    4. There is one case, with a single comparison: that and its opposite.
    5. The cases, and a last one that always holds.
    """
    possible, otherwise = _reachable(cases, otherwise)
    if not possible:
        return otherwise or NOTHING
    disjoint = _as_disjoint_bands(possible, otherwise)
    if disjoint:
        return Cases(disjoint) if len(disjoint) > 1 else disjoint[0].clause
    if otherwise is None:
        return Cases(tuple(possible), _may_overlap(possible))
    if len(possible) == 1 and not isinstance(possible[0].condition, Joined):
        return Cases((*possible, Case(negated(possible[0].condition), otherwise)))
    return Cases((*possible, Case(ALWAYS, otherwise)), _may_overlap(possible))


def _as_disjoint_bands(cases: Sequence[Case], otherwise: Clause | None) -> tuple[Case, ...]:
    """Return *cases*, each with just the values that no earlier one takes; () unless all are bands of one figure.

    `>= 90`, `>= 80` and *otherwise* become `>= 90`, `80 ..< 90` and `< 80`.
    """
    conditions = [case.condition for case in cases if isinstance(case.condition, InBand)]
    figures = {condition.figure for condition in conditions}
    if len(conditions) < len(cases) or len(figures) > 1:
        return ()
    (figure,) = figures
    clauses = [case.clause for case in cases]
    # A table can cut its rows apart. In place of points, each row holds the index of its clause.
    rows = tuple(Row((test.band,), Fraction(index)) for index, test in enumerate(conditions))
    table = Table(("figure",), rows)
    if otherwise is not None:
        table = evolve(table, otherwise=Fraction(len(clauses)))
        clauses.append(otherwise)
    regions = regions_of(table)
    disjoint = []
    for index, clause in enumerate(clauses):
        bands = (in_band(figure, row.bands[0]) for row in regions if row.points == index)
        condition = joined(bands, is_all=False)
        if condition != NEVER:
            disjoint.append(Case(condition, clause))
    return tuple(disjoint)


def _may_overlap(cases: Sequence[Case]) -> bool:
    if len(cases) > MOST_ROWS_COMPARED:
        return True
    pairs = combinations((case.condition for case in cases), 2)
    return any(joined(pair, is_all=True) != NEVER for pair in pairs)


def table_cases(table: Table, figures: Sequence[Node]) -> Clause:
    """Return the rows of *table* over its *figures*, as they were written."""
    cases = []
    for row in table.rows:
        condition = joined(map(in_band, figures, row.bands), is_all=True)
        cases.append(Case(condition, Amount(Constant(row.points))))
    otherwise = None if table.otherwise is None else Amount(Constant(table.otherwise))
    return first_of(cases, otherwise)
