"""Clauses worked out from the formula of a rule that states none, such as a plugin's.

They come from its pieces, if it has one figure: `min(rate / 9, 10)` slopes up to 90, and is flat beyond.
Or they come from its *branches*, which are its tables and choices.

*is_inner* says that a formula stands inside a case of another.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from fractions import Fraction
from functools import partial
from itertools import pairwise

from attrs import evolve

from covenant_rules._engine.formula import tree
from covenant_rules._engine.formula.ranges import range_of
from covenant_rules._engine.formula.table import Band, Table
from covenant_rules._engine.formula.tracer.narrowing import without_narrowing
from covenant_rules._engine.formula.tree import (
    CONDITIONS,
    ONE,
    ZERO,
    Apply,
    Constant,
    Node,
    Op,
    Symbol,
    arrange,
    rewrite,
    symbols,
)
from covenant_rules._explain.rules.chains import as_chain
from covenant_rules._explain.rules.clauses import (
    GUARDED,
    Amount,
    Case,
    Cases,
    Clause,
    Limit,
    clauses_in,
    first_of,
    limited_if_needed,
    table_cases,
)
from covenant_rules._explain.rules.conditions import (
    ALWAYS,
    NEVER,
    Condition,
    InBand,
    Side,
    banded_figure,
    compared,
    condition_holds,
    condition_of,
    in_band,
    joined,
)
from covenant_rules._explain.rules.linear_pieces import Piece, straight_pieces

# Beyond so many, the cases inside a case get a letter, since all of them repeat its condition.
MOST_INNER_CASES = 6
BRANCHING = (Op.WHEN, Op.TABLE, *CONDITIONS)
_AT_ZERO = Symbol("#if_zero")


def simplify_formula(formula: Node, *, is_as_written: bool = False) -> Node:
    """Return a rule's formula, whose settings are filled in, simplified for wording.

    Labels and the branches that the settings rule out are removed, nested choices become one chain
    if that gives fewer cases, and guarded ratios are marked. A formula that *is_as_written* keeps its choices.
    """
    if is_as_written:  # its cases are its author's already
        return _with_guards_marked(rewrite(formula, folded))
    unnarrowed = rewrite(without_narrowing(formula), folded)
    return _with_guards_marked(as_chain(unnarrowed, folded))


def clause_of_rule(formula: Node) -> Clause:
    """Return the clauses of a whole rule, from what `simplify_formula` returns for it."""
    return cases_of_pieces(formula) or branches(formula)


def branches(formula: Node, *, is_inner: bool = False) -> Clause:
    """Return the branches of *formula* as cases, and its outermost limits as limits.

    A formula that chooses nothing stays a plain `Amount`. *is_inner* says that it stands inside a case of another
    formula, where deeper cases are not spelt out.
    """
    if not isinstance(formula, Apply):
        return Amount(formula)
    if formula.op in CONDITIONS:  # as a number, a condition is 1 or 0
        return first_of([Case(condition_of(formula), Amount(ONE))], Amount(ZERO))
    if isinstance(formula.data, Table):
        return table_cases(formula.data, formula.args)
    if formula.op is Op.WHEN:
        return _cases_of_chain(formula, is_inner=is_inner)
    match _with_factor_inside(formula):
        case Apply(Op.MINIMUM | Op.MAXIMUM as op, (amount, limit)):
            # `min(x, 5)` is x with a cap of 5, and `max(x, 0)` is x with a floor of 0.
            if isinstance(amount, Constant):
                amount, limit = limit, amount
            if isinstance(limit, Constant):
                clause = branches(amount, is_inner=is_inner)
                if op is Op.MINIMUM:
                    return _with_limits(clause, least=None, most=limit)
                return _with_limits(clause, least=limit, most=None)
    # Arithmetic may still hold one choice, as `10 * when(…)` does, and then reads better as its cases.
    return _cases_of_only_choice(formula) or Amount(formula)


def _with_limits(clause: Clause, least: Node | None, most: Node | None) -> Clause:
    """Return *clause* with a floor and a cap. If only one of its cases can pass them, they go into that case."""
    if isinstance(clause, Cases):
        cases = [
            evolve(case, clause=limited_if_needed(case.clause, least, most))
            for case in clause.cases
        ]
        changed_count = sum(new != old for new, old in zip(cases, clause.cases, strict=True))
        if changed_count <= 1:
            return evolve(clause, cases=tuple(cases))
    return limited_if_needed(clause, least, most)


def _cases_of_only_choice(formula: Node) -> Clause | None:
    """Return arithmetic around exactly one choice as the cases of that choice, or None if that cannot be done.

    `10 * when(x >= 90, 1, 0.5)` gives 10 from 90, and 5 below. In a formula without branches,
    a limited figure such as `min(x, 5)` counts as a choice between the limit and the figure.
    """
    nodes = arrange([formula])
    choices = list(filter(_is_branch, nodes)) or list(filter(_is_limited_figure, nodes))
    # Several choices would need a case for each combination.
    if len(choices) != 1:
        return None
    (choice,) = choices
    assert isinstance(choice, Apply)
    if _is_branch(choice):
        inner = branches(choice, is_inner=True)
    else:
        figure, limit = choice.args
        if isinstance(figure, Constant):
            figure, limit = limit, figure
        at_limit = compared(
            figure, Side.AT_LEAST if choice.op is Op.MINIMUM else Side.AT_MOST, limit
        )
        inner = first_of([Case(at_limit, Amount(limit))], Amount(figure))
    if not isinstance(inner, Cases):
        return None
    # Put each outcome of the choice into the formula. That takes a plain amount, and no divisor of zero.
    cases = []
    for case in inner.cases:
        if not isinstance(case.clause, Amount):
            return None
        try:
            chosen = rewrite(formula, partial(_with_choice_made, choice, case.clause.formula))
        except ZeroDivisionError:
            return None
        cases.append(Case(case.condition, Amount(chosen)))
    return evolve(inner, cases=tuple(cases))


def _with_choice_made(choice: Node, chosen: Node, node: Node) -> Node:
    return chosen if node == choice else folded(node)


def _is_limited_figure(node: Node) -> bool:
    match node:
        case Apply(Op.MINIMUM | Op.MAXIMUM, (Symbol(), Constant()) | (Constant(), Symbol())):
            return True
    return False


def _cases_of_chain(chain: Node, *, is_inner: bool) -> Clause:
    """Return a chain `when(a, 10, when(b, 5, 0))`, which is an if-elif-else, as one list of cases."""
    cases: list[Case] = []
    earlier: list[Condition] = []
    rest = chain
    while isinstance(rest, Apply) and rest.op is Op.WHEN:
        test, then, rest = rest.args
        condition = condition_of(test)
        if condition != NEVER:
            narrowed = with_remaining_levels(condition, earlier)
            cases += _cases_of_branch(narrowed, then, is_inner=is_inner)
            earlier.append(condition)
    # What is left is the `else`. After a case for the level low, it is worded "medium or high".
    otherwise = with_remaining_levels(ALWAYS, earlier)
    cases += _cases_of_branch(otherwise, rest, is_inner=is_inner)
    return first_of(cases, otherwise=None)


def with_remaining_levels(condition: Condition, earlier: Sequence[Condition]) -> Condition:
    """Return *condition* narrowed to the levels that the *earlier* cases leave, which would else go unnamed.

    With the levels low, medium and high, "otherwise" after a case for low becomes "medium or high".
    """
    figure = next(filter(None, map(_level_figure_of, earlier)), None)
    # No earlier case asked for a level, or this one names its own levels already.
    if figure is None or _level_figure_of(condition) == figure:
        return condition
    level_tests = [test for test in earlier if _level_figure_of(test) == figure]
    levels = map(Fraction, range(len(figure.quantity.names)))  # a level is the index of its name
    remaining = (
        level
        for level in levels
        if not any(condition_holds(test, {figure: level}) for test in level_tests)
    )
    is_remaining = joined((InBand(figure, Band(level, level)) for level in remaining), is_all=False)
    return joined([is_remaining, condition], is_all=True)


def _level_figure_of(condition: Condition) -> Symbol | None:
    """Return the figure with named levels, if *condition* only asks which level that one figure has; else None."""
    figure = banded_figure([condition])
    # With a grain of 1, no value lies between two levels.
    if isinstance(figure, Symbol) and figure.quantity.names and figure.quantity.grain == 1:
        return figure
    return None


def _cases_of_branch(condition: Condition, formula: Node, *, is_inner: bool) -> Iterator[Case]:
    """Yield the case "if *condition*, then *formula*", with the formula as a clause unless that is hard to follow.

    A few cases inside it become cases beside it: "if a, then 10 if b, else 5" gives
    "if a and b, 10" and "if a and not b, 5".
    """
    as_formula = Case(condition, Amount(formula))
    is_branching = any(map(_is_branch, arrange([formula])))
    if is_inner and is_branching:  # a third depth of cases stays a formula
        yield as_formula
        return
    clause = branches(formula, is_inner=True)
    is_limited_twice = isinstance(clause, Limit) and isinstance(clause.clause, Limit)
    if is_limited_twice:  # its outer limit would seem to hold for the other cases too
        yield as_formula
    elif not any(isinstance(inner, Cases) for inner in clauses_in(clause)):
        # It has no cases of its own, so it is simply an amount, perhaps with a limit.
        yield Case(condition, clause)
    elif isinstance(clause, Cases) and len(clause.cases) <= MOST_INNER_CASES:
        for inner in clause.cases:
            yield Case(joined([condition, inner.condition], is_all=True), inner.clause)
    else:  # many cases, or cases under a limit
        yield as_formula


def _is_branch(node: Node) -> bool:
    return isinstance(node, Apply) and node.op in (Op.WHEN, Op.TABLE)


def _with_factor_inside(formula: Apply) -> Node:
    """Return `10 × min(x, 1)` as `min(10 × x, 10)`, whose limit is in points."""
    match formula:
        case Apply(Op.MULTIPLY, (Constant() as factor, other) | (other, Constant() as factor)):
            scaled = partial(tree.multiply, factor)
        case Apply(Op.DIVIDE, (other, Constant() as factor)):
            scaled = partial(_divided, factor)
        case _:
            return formula
    inner = _with_factor_inside(other) if isinstance(other, Apply) else other
    if not isinstance(inner, Apply) or inner.op not in (Op.MINIMUM, Op.MAXIMUM):
        return formula
    if factor.value <= 0:  # a negative factor would turn a minimum into a maximum
        return formula
    args = tuple(map(scaled, inner.args))
    # The new limit must be 0, 1 or the factor. Any other would be a number that the author never wrote.
    is_written = all(arg in (ZERO, ONE, factor) for arg in args if isinstance(arg, Constant))
    return Apply(inner.op, args) if is_written else formula


def _divided(divisor: Node, dividend: Node) -> Node:
    return tree.apply(Op.DIVIDE, dividend, divisor)


def cases_of_pieces(formula: Node) -> Clause | None:
    """Return a rule of one figure as a case for each straight piece, or None if it is not to be worded so.

    It is None for a table, for several figures, for a curve, and where a piece ends at a number
    that the author never wrote.
    """
    is_table = isinstance(formula, Apply) and formula.op is Op.TABLE
    figures = symbols(formula)
    if is_table or len(figures) != 1:
        return None
    (figure,) = figures
    pieces = straight_pieces(formula, figure)
    if not pieces:
        return None
    written = {*_numbers_in(formula), figure.quantity.low, figure.quantity.high}
    cases = []
    for piece in _with_edges_on_flat_pieces(pieces):
        is_single_value = piece.band.low == piece.band.high
        if not is_single_value and not written.issuperset(piece.band.limits):
            return None
        # A flat piece is a number of points. A sloping one shows the author's own arithmetic for that band.
        amount: Node = Constant(piece.points)
        if piece.slope:
            amount = _arithmetic_at(formula, figure, _value_inside(piece.band))
        cases.append(Case(in_band(figure, _open_ended(piece.band, figure)), Amount(amount)))
    if pieces[-1].points > pieces[0].points:  # offices begin with the best band
        cases.reverse()
    return first_of(cases, otherwise=None)


def _with_edges_on_flat_pieces(pieces: Sequence[Piece]) -> list[Piece]:
    """Return *pieces* with the value at which a slope runs into a flat piece moved to the flat piece.

    A target that is just met then reads as met, not as the end of a proportion:
    `<= 90` and `> 90` become `< 90` and `>= 90`.
    """
    moved = list(pieces)
    for index, (left, right) in enumerate(pairwise(pieces)):
        edge = right.band.low
        turns_flat = left.slope and not right.slope
        if turns_flat and edge is not None and left.points_at(edge) == right.points:
            moved[index] = evolve(moved[index], band=evolve(moved[index].band, with_high=False))
            moved[index + 1] = evolve(right, band=evolve(right.band, with_low=True))
    return moved


def _numbers_in(formula: Node) -> Iterator[Fraction]:
    for node in arrange([formula]):
        if isinstance(node, Constant):
            yield node.value
        elif isinstance(node, Apply) and isinstance(node.data, Table):
            yield from (end for row in node.data.rows for band in row.bands for end in band.limits)


def _open_ended(band: Band, figure: Node) -> Band:
    """Return *band* without an end that is merely the end of what can be reported."""
    if band.low == band.high:
        return band
    reportable = range_of(figure)
    if band.low == reportable.low and band.with_low:
        band = evolve(band, low=None)
    if band.high == reportable.high and band.with_high:
        band = evolve(band, high=None)
    return band


def _value_inside(band: Band) -> Fraction:
    """Return a value strictly inside *band*; the odd fractions keep it off round numbers, where comparisons tie."""
    if band.low is None:
        return (band.high or Fraction(0)) - Fraction(1, 7)
    if band.high is None:
        return band.low + Fraction(1, 7)
    return band.low + (band.high - band.low) * Fraction(97, 199)


def _arithmetic_at(formula: Node, figure: Node, value: Fraction) -> Node:
    """Return the author's own arithmetic in *formula*, with every choice made as it is where *figure* has *value*.

    For `min(rate / 9, 10)` at a rate of 45, this is `rate / 9`.
    """

    def at_value(node: Node) -> Fraction:
        fixed = rewrite(node, lambda part: Constant(value) if part == figure else part)
        return tree.evaluate([fixed], {})[0]

    def choose(node: Node) -> Node:
        if not isinstance(node, Apply) or node == figure:
            return node
        if node.op is Op.WHEN:
            return node.args[1] if at_value(node.args[0]) else node.args[2]
        if node.op in (Op.MINIMUM, Op.MAXIMUM):
            pick = min if node.op is Op.MINIMUM else max
            return pick(node.args, key=at_value)
        if node.op in (Op.TABLE, Op.STEPS, *CONDITIONS):
            return Constant(at_value(node))
        return folded(node)

    return rewrite(formula, choose)


def folded(node: Node) -> Node:
    """Return *node* with its constants folded: `x * 1`, `x + 0`, `x / 1` and `when(1, x, y)` become `x`."""
    if not isinstance(node, Apply):
        return node
    if node.op is Op.LABEL:  # it only gives its argument a name
        return node.args[0]
    # The functions of `tree` fold constants as they build a node, so it is enough to build this one again.
    if node.op is Op.WHEN:
        return tree.when(*node.args)
    if node.op is Op.MULTIPLY:
        return tree.multiply(*node.args)
    if node.op is Op.ADD and ZERO in node.args:
        return tree.add(*node.args)
    if node.op is Op.SUBTRACT and node.args[1] == ZERO:
        return node.args[0]
    if node.op is Op.DIVIDE and node.args[1] == ONE:
        return node.args[0]
    # One true part decides an "or", and one false part an "and", whatever the figures are.
    if node.op in (Op.ALL, Op.ANY):
        constants = {bool(arg.value) for arg in node.args if isinstance(arg, Constant)}
        if node.op is Op.ANY and True in constants:
            return ONE
        if node.op is Op.ALL and False in constants:
            return ZERO
    return tree.apply(node.op, *node.args, data=node.data)


def _decided(node: Node) -> Node:
    """Return *node* folded, or its truth if it is a condition that the limits of its figures decide."""
    node = folded(node)
    if isinstance(node, Apply) and node.op in CONDITIONS:
        truth = range_of(node).exact
        if truth is not None:
            return Constant(truth)
    return node


def _with_guards_marked(formula: Node) -> Node:
    """Return *formula* with `GUARDED` on each ratio whose value for a divisor of zero is never used.

    In `when(due > 0, ratio(done, due, 0), 1)` the ratio is guarded, so its words need not mention zero.
    """

    def is_guarded(ratio: Apply) -> bool:
        divisor = ratio.args[1]
        if not range_of(divisor).contains(Fraction(0)):
            return True
        # Put a marker for the ratio and zero for its divisor, and see whether the marker folds away.
        marked = rewrite(formula, lambda node: _AT_ZERO if node == ratio else node)
        try:
            at_zero = rewrite(marked, lambda node: ZERO if node == divisor else _decided(node))
        except ZeroDivisionError:
            return False
        return _AT_ZERO not in arrange([at_zero])

    # Rebuild the formula, with the mark as the data of each guarded ratio.
    rebuilt: dict[Node, Node] = {}
    for node in arrange([formula]):  # arguments come before the operators that use them
        rebuilt[node] = node
        if isinstance(node, Apply):
            data = GUARDED if node.op is Op.RATIO and is_guarded(node) else node.data
            rebuilt[node] = Apply(node.op, tuple(rebuilt[arg] for arg in node.args), data)
    return rebuilt[formula]
