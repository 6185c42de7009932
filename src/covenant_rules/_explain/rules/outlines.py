"""Find the outline of a rule: split its formula into cases and addends, until each is about one figure.

Whatever has no shape that is known here is left to `branches.py`, and stays a formula.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import suppress
from functools import partial
from itertools import combinations, starmap

from attrs import evolve, frozen

from covenant_rules._engine.compiled.printed_numbers import has_named_values
from covenant_rules._engine.formula import tree
from covenant_rules._engine.formula.quantity import Unit
from covenant_rules._engine.formula.tree import (
    CONDITIONS,
    ZERO,
    Apply,
    Constant,
    Node,
    Op,
    rewrite,
    symbols,
)
from covenant_rules._explain.rules.branches import (
    branches,
    cases_of_pieces,
    folded,
    with_remaining_levels,
)
from covenant_rules._explain.rules.choices import (
    is_choice,
    lifted,
    outcomes,
    split_off_subtotal,
    with_guard_apart,
    with_outcomes,
)
from covenant_rules._explain.rules.clauses import (
    SUBTOTAL,
    Addend,
    Adjusted,
    Amount,
    Case,
    Cases,
    Clause,
    Each,
    Limit,
    Sum,
    clauses_in,
    figures_of,
    in_turn,
)
from covenant_rules._explain.rules.compound_figures import has_name
from covenant_rules._explain.rules.conditions import (
    ALWAYS,
    NEVER,
    Condition,
    Joined,
    banded_figure,
    condition_of,
    joined,
    lists_levels,
    negated,
    quantity_of,
    simple_parts,
)
from covenant_rules._explain.rules.counting import each_of
from covenant_rules._explain.rules.folding import (
    Limited,
    Product,
    is_short,
    limit_of,
    product_of,
    split_sum,
    with_numbers_gathered,
)
from covenant_rules._explain.rules.premises import (
    alternatives,
    both,
    excludes,
    is_at_least,
    still_open,
)
from covenant_rules._explain.rules.tidying import with_plain_tests

MOST_NODES = 1000  # of a formula with its shared parts written out
MOST_DEPTH = 5
MOST_LINES_OF_A_CASE = 4


def can_be_outlined(formula: Node) -> bool:
    """Say whether *formula* is small enough to be written out, without letters for what it repeats."""
    return tree.expanded_size(formula) <= MOST_NODES


def outline_of(formula: Node, *, may_subtract: bool) -> Clause:
    """Return the clauses of a whole rule. Only if it *may_subtract* do any of them take points off."""
    return _Finder(may_subtract).clause(with_plain_tests(formula))


@frozen
class _Finder:
    """Finds the clauses at one place of an outline. It *may_adjust* where "step 1" can mean only one thing."""

    may_subtract: bool
    may_adjust: bool = True
    premise: Condition = ALWAYS
    depth: int = 0

    def clause(self, formula: Node) -> Clause:
        """Return the first shape that fits *formula*."""
        if isinstance(formula, Constant) or self.depth > MOST_DEPTH:
            return Amount(formula)
        while (limit := limit_of(formula)) and self._is_idle(limit):
            formula = limit.amount
        formula = _condition_as_choice(formula)
        if (
            is_choice(formula)
            and not symbols(*outcomes(formula))
            and (bands := self._bands(formula))
        ):
            return bands  # fixed points for bands of one figure
        clause = (
            self.steps(formula)
            or self._adjusted(formula)
            or self._limited(formula)
            or self._sum(formula)
            or self._cases(formula)
            or branches(with_numbers_gathered(formula), is_inner=self.depth > 0)
        )
        if self._reads_better_in_bands(formula, clause):
            return self._bands(formula) or clause
        return clause

    def _under(self, condition: Condition) -> _Finder:
        return evolve(self, premise=both(self.premise, condition), depth=self.depth + 1)

    def _is_idle(self, limit: Limited) -> bool:
        if limit.most is not None:
            return is_at_least(limit.most, limit.amount, self.premise)
        return limit.least is not None and is_at_least(limit.amount, limit.least, self.premise)

    def steps(self, formula: Node) -> Clause | None:
        """Return "so much for each …", with any base and limits."""
        # `max(10 - late, 0)` is 10 points less the cases. Only if that fails is it read as a shortfall from 10.
        limit = limit_of(formula)
        if limit and (inner := self.steps(limit.amount)):
            return inner if self._is_idle(limit) else _bounded(inner, limit)
        each = each_of(formula, self.premise)
        if each is None or SUBTOTAL in symbols(formula):
            return None
        # `max(2 * ideas - late, 0)` has two addends, and is no shortfall of one figure from the other.
        is_even = not each.whole_steps_only and not each.started_steps_count
        if (
            self.may_subtract
            and is_even
            and each.base_points == ZERO
            and isinstance(each.threshold, Apply)
        ):
            return None
        return each if self.may_subtract or not each.is_subtracted else None

    def _stages(self, formula: Node) -> tuple[Node, Node] | None:
        if not self.may_adjust or len(symbols(formula)) == 1:
            return None
        return split_off_subtotal(formula)

    def _adjusted(self, formula: Node) -> Clause | None:
        stages = self._stages(formula)
        if stages is None:
            return None
        subtotal, adjustment = stages
        finder = evolve(self._under(ALWAYS), may_adjust=False)
        return Adjusted(finder.clause(subtotal), finder.clause(adjustment))

    def _limited(self, formula: Node) -> Clause | None:
        limit = limit_of(formula)
        if limit is None:
            return None
        if limit.most is not None and is_at_least(limit.amount, limit.most, self.premise):
            return Amount(limit.most)
        if limit.least is not None and is_at_least(limit.least, limit.amount, self.premise):
            return Amount(limit.least)
        # A limit over cases is said in those that can pass it.
        if is_choice(limit.amount) and not self._stages(limit.amount) and lifted(formula):
            return self._cases(formula)
        inner = self.clause(limit.amount)
        if isinstance(inner, Cases):  # they stood inside arithmetic
            return self._cases(formula) or _bounded(inner, limit)
        return _bounded(inner, limit)

    def _reads_better_in_bands(self, formula: Node, clause: Clause) -> bool:
        kinds = set(map(type, clauses_in(clause)))
        if Each in kinds or SUBTOTAL in symbols(formula):
            return False
        # In a list, "…, at most 5 points" is shorter than a band for the cap.
        has_levels = any(has_named_values(figure.quantity) for figure in symbols(formula))
        return self.depth == 0 or Cases in kinds or has_levels

    def _bands(self, formula: Node) -> Clause | None:
        """Return a formula of one figure with a case for each straight piece; None for any other formula."""
        pieces = cases_of_pieces(formula)
        if not isinstance(pieces, Cases):
            return pieces if pieces and not figures_of(pieces) else None
        cases = []
        for case in pieces.cases:
            if isinstance(case.clause, Amount) and not excludes(self.premise, case.condition):
                slope = case.clause.formula
                steps = self._under(case.condition).steps(slope)
                cases.append(Case(case.condition, steps or Amount(with_numbers_gathered(slope))))
        if len(cases) <= 1:
            return cases[0].clause if cases else None
        return _as_steps_alone(cases) or Cases(tuple(cases))

    def _sum(self, formula: Node) -> Clause | None:
        """Return a sum as a list of addends, unless it is a plain formula such as a weighted mean of marks."""
        base, products = split_sum(formula)
        if len(products) + bool(base) <= 1 or not is_short(base):
            return None
        if self.depth == 0 and _is_rate_for_total(formula):
            return None
        addends = [Addend(Amount(Constant(base)))] if base > 0 else []
        for product in map(_with_sign_outside, products):
            amount = product.around(product.core)
            is_subtracted = product.rate < 0
            # What is taken off takes nothing off itself, and neither does a penalty.
            may_subtract = self.may_subtract and not is_subtracted
            if not may_subtract and not is_at_least(amount, ZERO, self.premise):
                return None
            finder = evolve(self._under(ALWAYS), may_subtract=may_subtract, may_adjust=False)
            addends.append(Addend(finder.clause(amount), is_subtracted))
        if base < 0:
            addends.append(Addend(Amount(Constant(-base)), is_subtracted=True))
        if not self.may_subtract and any(addend.is_subtracted for addend in addends):
            return None
        is_formula = all(isinstance(addend.clause, Amount) for addend in addends)
        if is_formula and not all(map(_is_proportion, products)):
            return None
        # A base with steps that differ by case, as by area, is said in each case.
        has_steps_by_case = isinstance(addends[-1].clause, Cases) and any(
            isinstance(inner, Each) for inner in clauses_in(addends[-1].clause)
        )
        if len(products) == 1 and has_steps_by_case and lifted(formula):
            return None
        return _with_one_base(addends) or Sum(tuple(addends))

    def _cases(self, formula: Node) -> Clause | None:
        """Return an if-elif-else, or arithmetic around one, as cases in the author's order."""
        rest = lifted(formula) or formula
        if not is_choice(rest):
            return None
        cases: list[Case] = []
        earlier: list[Condition] = []
        finder = self  # its premise grows by the failure of each case
        while is_choice(rest) and not (earlier and self._is_matter_of_its_own(rest, earlier)):
            test, then, rest = with_guard_apart(rest).args
            condition = still_open(condition_of(test), finder.premise)
            if condition == ALWAYS:
                rest = then
            elif condition != NEVER:
                cases += finder.branch(condition, then, banded_figure([condition]))
                earlier.append(condition)
                finder = evolve(finder, premise=both(finder.premise, negated(condition)))
                if len(cases) == 1 and isinstance(cases[0].clause, Cases) and _is_fork(condition):
                    break  # an `if` with cases of its own, whose `else` is their counterpart
        figure = banded_figure(earlier)
        otherwise = ALWAYS if figure is None else with_remaining_levels(ALWAYS, earlier)
        cases += finder.branch(otherwise, rest, figure)
        clause = in_turn([line for case in cases for line in _without_brackets(case)])
        if not isinstance(clause, Cases):
            return clause
        # Lists of levels, such as "good" and "fair or poor", only seem to overlap.
        conditions = [case.condition for case in clause.cases if case.condition != ALWAYS]
        if clause.overlap and all(starmap(excludes, combinations(conditions, 2))):
            clause = evolve(clause, overlap=False)
        return _as_steps_alone(clause.cases) or clause

    def _is_matter_of_its_own(self, rest: Apply, earlier: Sequence[Condition]) -> bool:
        """Say whether the *rest* of a chain is one case with a list of its own, as bands after a guard are."""
        if lifted(rest) or self._stages(rest):
            return True
        tested = {test.figure for condition in earlier for test in simple_parts(condition)}
        later = list(_tests_of_chain(rest))
        if any(test.figure in tested for test in simple_parts(condition_of(later[0]))):
            return False
        earlier_figure = banded_figure(earlier)
        if earlier_figure is not None and quantity_of(earlier_figure).unit is Unit.LEVEL:
            return True  # the remaining levels have their own rule
        if len(set(map(symbols, later))) > 1:
            return False
        figure = banded_figure(map(condition_of, later))
        if figure is None or quantity_of(figure).unit is Unit.YES_NO:
            return False
        has_slope = bool(symbols(*outcomes(rest))) and symbols(rest) == symbols(figure)
        return len(later) > 1 or has_slope

    def branch(self, condition: Condition, formula: Node, figure: Node | None) -> list[Case]:
        """Return one case; or several, if it is a band of *figure* and the cases inside it are further ones."""
        if isinstance(formula, Constant):
            return [Case(condition, Amount(formula))]
        finder = self._under(condition)
        clause = finder.clause(_decided(formula, finder.premise))
        if not isinstance(clause, Cases) or figure is None or clause.figure != figure:
            return [Case(condition, clause)]
        return [
            Case(joined(alternatives(both(condition, inner.condition)), is_all=False), inner.clause)
            for inner in clause.cases
        ]


def _is_fork(condition: Condition) -> bool:
    """Say whether *condition* and its opposite are both short, and no further levels are to follow."""
    return (
        not isinstance(condition, Joined) and quantity_of(condition.figure).unit is not Unit.LEVEL
    )


def _tests_of_chain(chain: Node) -> Iterator[Node]:
    while is_choice(chain):
        test, _then, chain = chain.args
        yield test


def _decided(formula: Node, premise: Condition) -> Node:
    """Return *formula* without the choices that *premise* decides."""
    tested = set(symbols(*(test.figure for test in simple_parts(premise))))

    def decide(node: Node) -> Node:
        if is_choice(node) and not tested.isdisjoint(symbols(node.args[0])):
            condition = still_open(condition_of(node.args[0]), premise)
            if condition in (ALWAYS, NEVER):
                return node.args[1] if condition == ALWAYS else node.args[2]
        return folded(node)

    with suppress(ZeroDivisionError):  # in a branch that no report reaches
        return rewrite(formula, decide)
    return formula


def _without_brackets(case: Case) -> list[Case]:
    """Return "a or (b and c): 5 points" as a case for "a" and one for "b and c", if these are few and short."""
    if not isinstance(case.condition, Joined) or case.condition.is_all:
        return [case]  # "a and (b or c)" would repeat a in each line
    members = case.condition.members
    has_brackets = any(isinstance(m, Joined) and not lists_levels(m) for m in members)
    if not has_brackets or not isinstance(case.clause, Amount):
        return [case]
    ways = alternatives(case.condition, stays_whole=lists_levels)
    return [case] if len(ways) > MOST_LINES_OF_A_CASE else [Case(way, case.clause) for way in ways]


def _condition_as_choice(formula: Node) -> Node:
    """Return `0.5 * (held > 2)` as `0.5 if held > 2 else 0`, and any other *formula* as it is."""
    product = product_of(formula)
    if isinstance(product.core, Apply) and product.core.op in CONDITIONS:
        return tree.when(product.core, Constant(product.rate), ZERO)
    return formula


def _is_rate_for_total(formula: Node) -> bool:
    """Say whether a sum is like `0.5 * (a + b)`, for which a list would only repeat the rate."""
    product = product_of(formula)
    return product.rate != 1 and has_name(product.core)


def _with_one_base(addends: Sequence[Addend]) -> Clause | None:
    """Return `5 + min(1 + steps, 3)` as 6 points and the steps, at most 8; None for any other sum.

    With two fixed amounts in a row, a reader could not tell which of them the limit binds.
    """
    match addends:
        case [
            Addend(Amount(Constant() as base), is_subtracted=False),
            Addend(Limit(Each() as each, least, most), is_subtracted=False),
        ] if each.base_points != ZERO:
            return Limit(
                evolve(each, base_points=tree.add(base, each.base_points)),
                least=None if least is None else tree.add(base, least),
                most=None if most is None else tree.add(base, most),
            )
    return None


def _with_sign_outside(product: Product) -> Product:
    """Return `when(late, -2, 0)` as -1 times `when(late, 2, 0)`, which takes points off."""
    if not is_choice(product.core) or not is_at_least(ZERO, product.core):
        return product
    opposite = with_outcomes(product.core, partial(tree.multiply, tree.constant(-1)))
    return evolve(product.negated(), core=opposite)


def _is_proportion(product: Product) -> bool:
    return quantity_of(product.core).unit is Unit.PERCENT and is_short(100 * product.rate)


def _as_steps_alone(cases: Sequence[Case]) -> Clause | None:
    """Return "up to 10: 20 points; above: 20 points, 2 less for each case above 10" as its second clause alone."""
    match cases:
        case [Case(is_flat, Amount(Constant() as points)), Case(_, sloping)]:
            pass
        case [Case(is_sloping, sloping), Case(_, Amount(Constant() as points))]:
            is_flat = negated(is_sloping)
        case _:
            return None
    limit = sloping if isinstance(sloping, Limit) else Limit(sloping)
    each = limit.clause
    if not isinstance(each, Each) or each.base_points != points:
        return None
    is_within = is_at_least(points, limit.least or points) and is_at_least(
        limit.most or points, points
    )
    return sloping if is_within and excludes(is_flat, each.beyond_start) else None


def _bounded(clause: Clause, limit: Limited) -> Clause:
    """Return *clause* under a *limit* that it can pass, which joins the one that it has unless the two cross."""
    if isinstance(clause, Limit):
        least = _tighter(Op.MAXIMUM, clause.least, limit.least)
        most = _tighter(Op.MINIMUM, clause.most, limit.most)
        if least is None or most is None or is_at_least(most, least):
            return Limit(clause.clause, least, most)
    return Limit(clause, limit.least, limit.most)


def _tighter(op: Op, first: Node | None, second: Node | None) -> Node | None:
    if first and second:
        return tree.apply(op, first, second)
    return first or second
