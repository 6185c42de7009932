"""Find the shares that a plugin's rule computes for itself, and make them figures like a ratio that a covenant writes.

In `10 if done / due >= 0.9 else 0`, the quotient becomes one symbol in per cent, which is compared with 90.
`figures` maps each symbol to its `Source`, the formula over measures; *like* figures have the same unit. `Op.RATIO` is
a division with a third argument, its value for a divisor of 0, and is `GUARDED` if the words need not mention that.
"""

from __future__ import annotations

from collections.abc import Container
from fractions import Fraction

from attrs import evolve

from covenant_rules._engine.compiled.covenant import Making, Source
from covenant_rules._engine.formula import tree
from covenant_rules._engine.formula.quantity import UNITS_IN_WORDS
from covenant_rules._engine.formula.ranges import range_of
from covenant_rules._engine.formula.tree import (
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
from covenant_rules._explain.rules.choices import is_choice
from covenant_rules._explain.rules.clauses import GUARDED, quotient
from covenant_rules._explain.rules.conditions import HUNDRED, PERCENT
from covenant_rules._explain.rules.folding import Product, product_of, split_sum
from covenant_rules._explain.rules.tidying import compared_with_numbers

PAIR = 2


def with_shares_named(
    formula: Node, figures: dict[Symbol, Source], settings: Container[str], *, is_for_outline: bool
) -> Node:
    """Return *formula* with a symbol in per cent for each quotient of like figures, entered among *figures*.

    *settings* are the names of those symbols that no unit reports, such as a target.
    """
    banded = {product_of(node).core for node, _ in compared_with_numbers(formula)}

    def name_share(node: Node) -> Node:
        share = _share(node, figures, is_banded=is_for_outline and node in banded)
        if share is None:
            # It may compare a share that was just named: `share / 100 >= 0.9` becomes `share >= 90`.
            return _without_hundredths(node)
        source, is_per_cent = share
        # A share that occurs twice keeps one symbol.
        new_symbol = Symbol(f"share {len(figures)}", source.quantity)
        symbol = next((known for known in figures if figures[known] == source), new_symbol)
        figures[symbol] = source
        return symbol if is_per_cent else Apply(Op.DIVIDE, (symbol, HUNDRED))

    original_figures = set(figures)
    # `100 * a >= 93 * b` hides a share, which is brought out first.
    formula = rewrite(formula, _comparison_as_share)
    formula = rewrite(formula, name_share)
    reported = [figure for figure in symbols(formula) if figure.name not in settings]
    has_lines = len(reported) > 1 or any(map(is_choice, arrange([formula])))
    if is_for_outline and has_lines:  # each line says its own cap
        return formula
    # `min(share, 100)` reads better as a figure that counts as at most 100 %.
    for share in [figure for figure in figures if figure not in original_figures]:
        formula = _with_cap_in_figure(formula, share, figures)
    return formula


def _comparison_as_share(node: Node) -> Node:
    """Return `100 * a >= 93 * b`, by which authors avoid dividing by zero, as `100 * a / b >= 93 or b == 0`."""
    if not isinstance(node, Apply) or node.op not in (Op.AT_LEAST, Op.MORE):
        return node
    left, right = node.args
    if node.op is Op.MORE:  # `x > y` is `not y >= x`
        opposite = Apply(Op.AT_LEAST, (right, left))
        divided = _comparison_as_share(opposite)
        return node if divided is opposite else Apply(Op.NOT, (divided,))
    left_multiple = _multiple(left)
    right_multiple = _multiple(right)
    # Both sides must be a number times a figure, and the figures in one unit, for their quotient to be a share.
    if left_multiple is None or right_multiple is None:
        return node
    left_factor, left_figure = left_multiple
    right_factor, right_figure = right_multiple
    if left_figure.quantity.unit is not right_figure.quantity.unit:
        return node
    if left_factor == HUNDRED:  # 100 * part >= limit * whole
        limit, whole = right_multiple
        share = quotient(left, whole)
        return tree.any_of(tree.at_least(share, limit), Apply(Op.EQUAL, (whole, ZERO)))
    if right_factor == HUNDRED:  # limit * whole >= 100 * part
        limit, whole = left_multiple
        part = right_figure
        # With a whole of 0, only a part of 0 passes, so the share then counts as above the limit.
        # The author never wrote that value, and `GUARDED` keeps it out of the words.
        above_limit = tree.add(limit, ONE)
        share = Apply(Op.RATIO, (right, whole, above_limit), GUARDED)
        return tree.any_of(tree.at_least(limit, share), Apply(Op.EQUAL, (part, ZERO)))
    return node


def _multiple(node: Node) -> tuple[Constant, Symbol] | None:
    """Return the factor and the figure of a positive multiple of a figure that is never negative."""
    match node:
        case Apply(
            Op.MULTIPLY,
            (Constant() as factor, Symbol() as figure) | (Symbol() as figure, Constant() as factor),
        ):
            low = figure.quantity.low
            is_never_negative = low is not None and low >= 0
            is_number = figure.quantity.unit not in UNITS_IN_WORDS
            if factor.value > 0 and is_never_negative and is_number:
                return factor, figure
    return None


def _share(
    node: Node, figures: dict[Symbol, Source], *, is_banded: bool
) -> tuple[Source, bool] | None:
    """Return the share that *node* is, and whether it is in per cent already, as `100 * a / b` is."""
    if not isinstance(node, Apply) or node.op not in (Op.DIVIDE, Op.RATIO):
        return None
    dividend, divisor = node.args[:2]
    if_zero = node.args[2] if node.op is Op.RATIO else ZERO
    bare_dividend, is_per_cent = _without_factor_100(dividend)
    part = _figure_or_sum(bare_dividend, figures, is_banded=is_banded)
    whole = _figure_or_sum(divisor, figures, is_banded=is_banded)
    # A share is one figure or simple sum over another in the same unit, with a fixed value for a whole of 0.
    if part is None or whole is None or not isinstance(if_zero, Constant):
        return None
    if part.quantity.unit is not whole.quantity.unit or part.quantity.unit in UNITS_IN_WORDS:
        return None
    # What the share counts as for a whole of 0, in per cent.
    at_zero = if_zero.value if is_per_cent else 100 * if_zero.value
    counts_at_zero = node.op is Op.RATIO and node.data != GUARDED
    return _share_figure(part, whole, at_zero, counts_at_zero=counts_at_zero), is_per_cent


def _without_factor_100(node: Node) -> tuple[Node, bool]:
    """Return `a` and True for `100 * a`, and any other *node* as it is, with False."""
    if isinstance(node, Apply) and node.op is Op.MULTIPLY and HUNDRED in node.args:
        first, second = node.args
        return (second if first == HUNDRED else first), True
    return node, False


def _share_figure(
    part: Source, whole: Source, at_zero: Fraction, *, counts_at_zero: bool
) -> Source:
    """Return *part* in per cent of *whole*; for a whole of 0 it is *at_zero*, which is told if it *counts_at_zero*."""
    share = tree.multiply(HUNDRED, tree.ratio(part.clamped, whole.clamped, Constant(at_zero / 100)))
    limits = range_of(share)
    # The making lets the words call it "PART in per cent of WHOLE".
    making = Making("ratio", (part, whole), (at_zero,) if counts_at_zero else ())
    return Source(share, PERCENT.within(limits.low, limits.high), making=making)


def _figure_or_sum(node: Node, figures: dict[Symbol, Source], *, is_banded: bool) -> Source | None:
    """Return the figure that *node* is, or the sum or difference of two like ones.

    A longer or weighted sum reads better as a formula, unless its share *is_banded* and so would be repeated.
    """
    match node:
        case Symbol():
            return figures[node]
        case Apply(Op.ADD | Op.SUBTRACT as op, (Symbol() as first, Symbol() as second)):
            addends = [
                Product(first),
                Product(second) if op is Op.ADD else Product(second).negated(),
            ]
        case Apply(Op.ADD | Op.SUBTRACT) if is_banded and not split_sum(node)[0]:
            _, addends = split_sum(node)
        case _:
            return None
    operands = [addend.core for addend in addends if isinstance(addend.core, Symbol)]
    if len(operands) < len(addends) or len({figure.quantity.unit for figure in operands}) != 1:
        return None
    # Each operand counts as the rule sees it, held to its own limits. These do not bind the total.
    total = tree.substitute(node, {figure.name: figures[figure].clamped for figure in operands})
    # The making lets the words call it "the sum A + B" or "the difference A − B".
    parts = tuple(figures[figure] for figure in operands)
    making = Making("sum", parts, tuple(addend.rate for addend in addends))
    return Source(total, operands[0].quantity.within(low=None, high=None), making=making)


def _without_hundredths(node: Node) -> Node:
    """Return an operator on `share / 100` and a number in terms of the share, so that a reader meets no hundredths.

    `share / 100 >= 0.9` becomes `share >= 90`, and `min(share / 100, 1)` becomes `min(share, 100) / 100`.
    """
    match node:
        case Apply(Op.STEPS, (Apply(Op.DIVIDE, (share, Constant(100))), start, step)):
            in_per_cent = (tree.multiply(HUNDRED, number) for number in (start, step))
            return Apply(Op.STEPS, (share, *in_per_cent))
    if not isinstance(node, Apply) or len(node.args) != PAIR:
        return node
    args: tuple[Node, Node]
    match node.args:
        case Apply(Op.DIVIDE, (share, divisor)), Constant() as number if divisor == HUNDRED:
            args = (share, Constant(100 * number.value))
        case Constant() as number, Apply(Op.DIVIDE, (share, divisor)) if divisor == HUNDRED:
            args = (Constant(100 * number.value), share)
        case _:
            return node
    # `share / 100 * 100` is the share.
    if node.op is Op.MULTIPLY and number == HUNDRED:
        return share
    if node.op in (Op.AT_LEAST, Op.MORE, Op.EQUAL):
        return Apply(node.op, args)
    if node.op in (Op.MINIMUM, Op.MAXIMUM, Op.SUBTRACT):
        return Apply(Op.DIVIDE, (Apply(node.op, args), HUNDRED))
    return node


def _with_cap_in_figure(formula: Node, symbol: Symbol, figures: dict[Symbol, Source]) -> Node:
    """If the only use of a share is `min(share, cap)`, make it a capped figure in *figures* and drop the `min`.

    The words can then say once that the share "counts as at most 100 %", and keep the formula simple.
    """
    users = [node for node in arrange([formula]) if isinstance(node, Apply) and symbol in node.args]
    match users:
        case [Apply(Op.MINIMUM, (_, Constant(cap)) | (Constant(cap), _)) as capped]:
            limits = symbol.quantity.range
            if limits.contains(cap):
                quantity = symbol.quantity.within(limits.low, cap)
                counted = Symbol(symbol.name, quantity)
                figures[counted] = evolve(figures.pop(symbol), quantity=quantity, is_capped=True)
                return rewrite(formula, lambda node: counted if node == capped else node)
    return formula
