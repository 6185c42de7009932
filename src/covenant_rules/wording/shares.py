"""The shares that a plugin's rule computes for itself, made into figures like a ratio that a covenant writes."""

from __future__ import annotations

from attrs import evolve

from covenant_rules.compiled.covenant import Making, Source
from covenant_rules.formula import tree
from covenant_rules.formula.quantity import UNITS_IN_WORDS
from covenant_rules.formula.ranges import range_of
from covenant_rules.formula.tree import (
    ONE,
    ZERO,
    Apply,
    Constant,
    Node,
    Op,
    Symbol,
    arrange,
    rewrite,
)
from covenant_rules.wording.clauses import GUARDED, quotient
from covenant_rules.wording.conditions import HUNDRED, PERCENT

PAIR = 2


def with_shares_named(formula: Node, figures: dict[Symbol, Source]) -> Node:
    """Return *formula* with a symbol in per cent for each quotient of like figures, entered among *figures*."""

    def named(node: Node) -> Node:
        share = _share(node, figures)
        if share is None:
            return _in_per_cent(node)
        source, is_per_cent = share
        symbol = Symbol(f"share {len(figures)}", source.quantity)
        symbol = next((known for known in figures if figures[known] == source), symbol)
        figures[symbol] = source
        return symbol if is_per_cent else Apply(Op.DIVIDE, (symbol, HUNDRED))

    given = set(figures)
    formula = rewrite(rewrite(formula, _divided_through), named)
    for symbol in [figure for figure in figures if figure not in given]:
        formula = _with_cap_in_figure(formula, symbol, figures)
    return formula


def _divided_through(node: Node) -> Node:
    """Return `100 * a >= 93 * b`, by which authors avoid dividing by zero, as a comparison of the share."""
    if not isinstance(node, Apply) or node.op not in (Op.AT_LEAST, Op.MORE):
        return node
    if node.op is Op.MORE:
        opposite = Apply(Op.AT_LEAST, node.args[::-1])
        divided = _divided_through(opposite)
        return node if divided is opposite else Apply(Op.NOT, (divided,))
    greater, lesser = map(_multiple, node.args)
    if greater is None or lesser is None or greater[1].quantity.unit is not lesser[1].quantity.unit:
        return node
    if greater[0] == HUNDRED:
        limit, whole = lesser
        share = quotient(node.args[0], whole)
        return tree.any_of(tree.at_least(share, limit), Apply(Op.EQUAL, (whole, ZERO)))
    if lesser[0] == HUNDRED:
        limit, whole = greater
        # Something out of nothing is above every limit.
        share = Apply(Op.RATIO, (node.args[1], whole, tree.add(limit, ONE)), GUARDED)
        return tree.any_of(tree.at_least(limit, share), Apply(Op.EQUAL, (lesser[1], ZERO)))
    return node


def _multiple(node: Node) -> tuple[Constant, Symbol] | None:
    """Return the factor and the figure of a positive multiple of a figure that is never negative."""
    match node:
        case Apply(
            Op.MULTIPLY,
            (Constant() as factor, Symbol() as figure) | (Symbol() as figure, Constant() as factor),
        ):
            low = figure.quantity.low
            if (
                factor.value > 0
                and low is not None
                and low >= 0
                and figure.quantity.unit not in UNITS_IN_WORDS
            ):
                return factor, figure
    return None


def _share(node: Node, figures: dict[Symbol, Source]) -> tuple[Source, bool] | None:
    """Return the share that *node* is, and whether it is in per cent already, as `100 * a / b` is."""
    if not isinstance(node, Apply) or node.op not in (Op.DIVIDE, Op.RATIO):
        return None
    dividend, divisor, if_zero = (*node.args, ZERO)[:3]
    is_per_cent = (
        isinstance(dividend, Apply) and dividend.op is Op.MULTIPLY and HUNDRED in dividend.args
    )
    if isinstance(dividend, Apply) and is_per_cent:
        dividend = dividend.args[1 - dividend.args.index(HUNDRED)]
    part = _sum(dividend, figures)
    whole = _sum(divisor, figures)
    if part is None or whole is None or not isinstance(if_zero, Constant):
        return None
    if part.quantity.unit is not whole.quantity.unit or part.quantity.unit in UNITS_IN_WORDS:
        return None
    at_zero = if_zero.value if is_per_cent else 100 * if_zero.value
    share = tree.multiply(HUNDRED, tree.ratio(part.clamped, whole.clamped, Constant(at_zero / 100)))
    limits = range_of(share)
    counts_at_zero = node.op is Op.RATIO and node.data != GUARDED
    making = Making("ratio", (part, whole), (at_zero,) if counts_at_zero else ())
    return Source(share, PERCENT.within(limits.low, limits.high), making=making), is_per_cent


def _sum(node: Node, figures: dict[Symbol, Source]) -> Source | None:
    """Return the figure that *node* is, or the sum or difference of two like ones."""
    if isinstance(node, Symbol):
        return figures[node]
    match node:
        case Apply(Op.ADD | Op.SUBTRACT as op, (Symbol() as first, Symbol() as second)):
            if first.quantity.unit is second.quantity.unit:
                parts = (figures[first], figures[second])
                weights = (ONE.value, ONE.value if op is Op.ADD else -ONE.value)
                total = Apply(op, tuple(part.clamped for part in parts))
                quantity = first.quantity.within(None, None)
                return Source(total, quantity, making=Making("sum", parts, weights))
    return None


def _in_per_cent(node: Node) -> Node:
    """Return an operator on a hundredth as the same on the whole, so that a reader meets no `100 × x / 100`."""
    if not isinstance(node, Apply) or len(node.args) != PAIR:
        return node
    for place, arg in enumerate(node.args):
        other = node.args[1 - place]
        match arg:
            case Apply(Op.DIVIDE, (share, divisor)) if divisor == HUNDRED and isinstance(
                other, Constant
            ):
                args = [share, Constant(100 * other.value)]
            case _:
                continue
        if place:
            args.reverse()
        if node.op is Op.MULTIPLY and other == HUNDRED:
            return share
        if node.op in (Op.AT_LEAST, Op.MORE, Op.EQUAL):
            return Apply(node.op, tuple(args))
        if node.op in (Op.MINIMUM, Op.MAXIMUM):
            return Apply(Op.DIVIDE, (Apply(node.op, tuple(args)), HUNDRED))
    return node


def _with_cap_in_figure(formula: Node, symbol: Symbol, figures: dict[Symbol, Source]) -> Node:
    """Return *formula* without a `min(share, limit)` through which every use of a share goes: that share is capped."""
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
