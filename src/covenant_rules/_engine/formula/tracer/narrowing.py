"""Writes into a formula what its branches know, so that interval arithmetic can see it.

Where `x < 50` holds, `x` becomes `min(x, 50)`. No value changes, and the range of the branch is no longer that of
all `x`. Thus ranges need not know of branches, and a record holds all that its proofs rest on.
A `_Bound` is such a piece of knowledge: the *value* `x`, the *op* minimum, and the *limit* 50.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from typing import NamedTuple

from covenant_rules._engine.formula.ranges import range_of
from covenant_rules._engine.formula.tracer.joining import takes_any_value
from covenant_rules._engine.formula.tracer.paths import Path
from covenant_rules._engine.formula.tree import Apply, Constant, Node, Op, arrange, symbols


class _Bound(NamedTuple):
    """Says that `op(value, limit)` equals *value*; *op* is a minimum or a maximum."""

    value: Node
    op: Op
    limit: Node


def narrowed(formula: Node, paths: Sequence[Path], evidence: Collection[str]) -> Node:
    """Return *formula* with the evidence in each branch held to the thresholds that lead there.

    Of the nodes that the rule compares on its *paths*, those that depend on *evidence* are figures, and the others
    thresholds. On the way down each branch adds its bounds, and on the way up each figure is clamped to its own.
    """
    compared = _compared_on(paths)
    figures = {node for node in compared if any(s.name in evidence for s in symbols(node))}
    thresholds = compared - figures
    figures_under = _figures_under(formula, figures)
    cache: dict[tuple[Node, tuple[_Bound, ...]], Node] = {}

    def useful_bounds(condition: Node, *, holds: bool) -> Iterator[_Bound]:
        for bound in _bounds(condition, holds=holds):
            if bound.value in figures and bound.limit in thresholds and _is_informative(bound):
                yield bound

    def visit(node: Node, known: tuple[_Bound, ...]) -> Node:
        if not figures_under[node]:
            return node
        # Bounds on figures that do not occur here are dropped, so that more branches share a cached result.
        known = tuple(bound for bound in known if bound.value in figures_under[node])
        if (node, known) not in cache:
            rebuilt = visit_arguments(node, known)
            cache[node, known] = _clamped(rebuilt, node, known)
        return cache[node, known]

    def visit_arguments(node: Node, known: tuple[_Bound, ...]) -> Node:
        if not isinstance(node, Apply):
            return node
        args = list(node.args)
        for position, arg in _narrowable_arguments(node):
            bounds = known
            if node.op is Op.WHEN:  # its arguments are the condition, `then` and `otherwise`
                is_then = position == 1
                bounds = (*known, *useful_bounds(args[0], holds=is_then))
            args[position] = visit(arg, bounds)
        return Apply(node.op, tuple(args), node.data, node.place)

    return visit(formula, ())


def _compared_on(paths: Sequence[Path]) -> set[Node]:
    """Return the operands of all conditions at which the *paths* fork, such as `rate` and `90` of `rate >= 90`."""
    conditions = {fork.condition for path in paths for fork in path.forks}
    return {arg for node in conditions if isinstance(node, Apply) for arg in node.args}


def _figures_under(formula: Node, figures: set[Node]) -> dict[Node, frozenset[Node]]:
    """Return for each node of *formula* the *figures* that can be narrowed in it, itself included."""
    under: dict[Node, frozenset[Node]] = {}
    for node in arrange([formula]):
        in_arguments = [under[arg] for _, arg in _narrowable_arguments(node)]
        under[node] = frozenset(figures & {node}).union(*in_arguments)
    return under


def without_narrowing(formula: Node) -> Node:
    """Return *formula* without the limits that `narrowed` put in; no author wrote them.

    The formula is rebuilt from the top. A minimum or maximum loses each limit that its branch already implies.
    """
    limits_under = _limits_under(formula)
    cache: dict[tuple[Node, frozenset[_Bound]], Node] = {}

    def visit(node: Node, known: frozenset[_Bound]) -> Node:
        if not isinstance(node, Apply) or not limits_under[node]:
            return node
        # Bounds whose limit does not occur here are dropped, so that more branches share a cached result.
        known = frozenset(bound for bound in known if bound.limit in limits_under[node])
        if (node, known) not in cache:
            cache[node, known] = rebuild(node, known)
        return cache[node, known]

    def rebuild(node: Apply, known: frozenset[_Bound]) -> Node:
        if node.op is Op.WHEN:
            condition, then, otherwise = node.args
            then = visit(then, known.union(_bounds(condition, holds=True)))
            otherwise = visit(otherwise, known.union(_bounds(condition, holds=False)))
            return Apply(Op.WHEN, (visit(condition, known), then, otherwise), place=node.place)
        # In `min(x, 50)` under the condition `x < 50`, the 50 goes, and `x` alone remains. Bounds name only minima
        # and maxima, so other operators keep all their arguments.
        first, *rest = node.args
        value = visit(first, known)
        kept = [visit(arg, known) for arg in rest if _Bound(value, node.op, arg) not in known]
        if rest and not kept:
            return value
        return Apply(node.op, (value, *kept), node.data, node.place)

    return visit(formula, frozenset())


def _limits_under(formula: Node) -> dict[Node, frozenset[Node]]:
    """Return for each node of *formula* the limits in it: all but the first argument of a minimum or maximum."""
    under: dict[Node, frozenset[Node]] = {}
    for node in arrange([formula]):
        args = node.args if isinstance(node, Apply) else ()
        own = args[1:] if isinstance(node, Apply) and node.op in (Op.MINIMUM, Op.MAXIMUM) else ()
        under[node] = frozenset(own).union(*(under[arg] for arg in args))
    return under


def _narrowable_arguments(node: Node) -> Iterator[tuple[int, Node]]:
    """Yield the arguments to narrow. Conditions stay as they were written, since accounts quote them."""
    if isinstance(node, Apply) and node.op not in (Op.AT_LEAST, Op.MORE, Op.EQUAL):
        for position, arg in enumerate(node.args):
            if takes_any_value(node, position) and (node.op, position) != (Op.WHEN, 0):
                yield position, arg


def _bounds(condition: Node, *, holds: bool) -> Iterator[_Bound]:
    """Yield the bounds that follow where *condition* holds, or where it fails."""
    match condition:
        case Apply(Op.NOT, (inner,)):
            yield from _bounds(inner, holds=not holds)
        # An `and` that holds, or an `or` that fails, says the same of each of its operands.
        case Apply(Op.ALL | Op.ANY as op, operands) if holds == (op is Op.ALL):
            for operand in operands:
                yield from _bounds(operand, holds=holds)
        case Apply(Op.AT_LEAST | Op.MORE, (left, right)):
            greater, smaller = (left, right) if holds else (right, left)
            yield _Bound(greater, Op.MAXIMUM, smaller)
            yield _Bound(smaller, Op.MINIMUM, greater)


def _is_informative(bound: _Bound) -> bool:
    """Say whether *bound* tells more than the range of its value."""
    if not isinstance(bound.limit, Constant):
        return True
    limits = range_of(bound.value)
    if bound.op is Op.MINIMUM:
        return limits.high is None or limits.high > bound.limit.value
    return limits.low is None or limits.low < bound.limit.value


def _clamped(result: Node, value: Node, known: Sequence[_Bound]) -> Node:
    """Return *result*, the rebuilt form of *value*, inside a maximum and a minimum for the bounds of that value.

    Of several constant limits on one side, only the tightest is written.
    """
    for op, tightest in ((Op.MAXIMUM, max), (Op.MINIMUM, min)):
        limits = [bound.limit for bound in known if bound.value == value and bound.op is op]
        numbers = [limit.value for limit in limits if isinstance(limit, Constant)]
        limits = [limit for limit in limits if not isinstance(limit, Constant)]
        if numbers:
            limits.append(Constant(tightest(numbers)))
        if limits:
            result = Apply(op, (result, *dict.fromkeys(limits)))
    return result
