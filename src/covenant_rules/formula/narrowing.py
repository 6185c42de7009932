"""Writes into a formula what its branches know, so that every fold over ranges can see it.

Where `x < 50` holds, `x` becomes `min(x, 50)`. No value changes, and the range of the branch is no longer that of
all `x`. Thus the folds need not know of branches, and a record holds all that its proofs rest on.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from typing import NamedTuple

from covenant_rules.formula.joining import takes_any_value
from covenant_rules.formula.paths import Path
from covenant_rules.formula.ranges import range_of
from covenant_rules.formula.tree import Apply, Constant, Node, Op, arrange, symbols


class _Bound(NamedTuple):
    """Says that `op(value, limit)` equals *value*; *op* is a minimum or a maximum."""

    value: Node
    op: Op
    limit: Node


def narrowed(formula: Node, paths: Sequence[Path], evidence: Collection[str]) -> Node:
    """Return *formula* with the evidence in each branch held to the thresholds that lead there."""
    forks = {fork.condition for path in paths for fork in path.forks}
    compared = {arg for fork in forks if isinstance(fork, Apply) for arg in fork.args}
    figures = {node for node in compared if any(s.name in evidence for s in symbols(node))}
    under: dict[Node, frozenset[Node]] = {}
    for node in arrange([formula]):
        parts = [under[arg] for _, arg in _open_arguments(node)]
        under[node] = frozenset(figures & {node}).union(*parts)
    done: dict[tuple[Node, tuple[_Bound, ...]], Node] = {}

    def bounds_of(condition: Node, *, holds: bool) -> Iterator[_Bound]:
        for bound in _bounds(condition, holds=holds):
            is_threshold = bound.limit in compared and bound.limit not in figures
            if bound.value in figures and is_threshold and _cuts(bound):
                yield bound

    def visit(node: Node, known: tuple[_Bound, ...]) -> Node:
        if not under[node]:
            return node
        known = tuple(bound for bound in known if bound.value in under[node])
        if (node, known) not in done:
            done[node, known] = _held(with_arguments(node, known), node, known)
        return done[node, known]

    def with_arguments(node: Node, known: tuple[_Bound, ...]) -> Node:
        if not isinstance(node, Apply):
            return node
        args = list(node.args)
        for position, arg in _open_arguments(node):
            own = bounds_of(args[0], holds=position == 1) if node.op is Op.WHEN else ()
            args[position] = visit(arg, (*known, *own))
        return Apply(node.op, tuple(args), node.data, node.place)

    return visit(formula, ())


def without_narrowing(formula: Node) -> Node:
    """Return *formula* without the limits that `narrowed` put in; no author wrote them."""
    limits_under: dict[Node, frozenset[Node]] = {}
    for node in arrange([formula]):
        args = node.args if isinstance(node, Apply) else ()
        own = args[1:] if isinstance(node, Apply) and node.op in (Op.MINIMUM, Op.MAXIMUM) else ()
        limits_under[node] = frozenset(own).union(*(limits_under[arg] for arg in args))
    done: dict[tuple[Node, frozenset[_Bound]], Node] = {}

    def visit(node: Node, known: frozenset[_Bound]) -> Node:
        if not isinstance(node, Apply) or not limits_under[node]:
            return node
        known = frozenset(bound for bound in known if bound.limit in limits_under[node])
        if (node, known) not in done:
            done[node, known] = rebuilt(node, known)
        return done[node, known]

    def rebuilt(node: Apply, known: frozenset[_Bound]) -> Node:
        first, *rest = node.args
        if node.op is Op.WHEN:
            then = visit(rest[0], known.union(_bounds(first, holds=True)))
            otherwise = visit(rest[1], known.union(_bounds(first, holds=False)))
            return Apply(Op.WHEN, (visit(first, known), then, otherwise), place=node.place)
        value = visit(first, known)
        kept = [visit(arg, known) for arg in rest if _Bound(value, node.op, arg) not in known]
        if rest and not kept:
            return value
        return Apply(node.op, (value, *kept), node.data, node.place)

    return visit(formula, frozenset())


def _open_arguments(node: Node) -> Iterator[tuple[int, Node]]:
    """Yield the arguments to narrow. Conditions stay as they were written, since accounts quote them."""
    if isinstance(node, Apply) and node.op not in (Op.AT_LEAST, Op.MORE, Op.EQUAL):
        for position, arg in enumerate(node.args):
            if takes_any_value(node, position) and (node.op, position) != (Op.WHEN, 0):
                yield position, arg


def _bounds(condition: Node, *, holds: bool) -> Iterator[_Bound]:
    match condition:
        case Apply(Op.NOT, (inner,)):
            yield from _bounds(inner, holds=not holds)
        case Apply(Op.ALL | Op.ANY as op, parts) if holds == (op is Op.ALL):
            for part in parts:
                yield from _bounds(part, holds=holds)
        case Apply(Op.AT_LEAST | Op.MORE, (left, right)):
            greater, smaller = (left, right) if holds else (right, left)
            yield _Bound(greater, Op.MAXIMUM, smaller)
            yield _Bound(smaller, Op.MINIMUM, greater)


def _cuts(bound: _Bound) -> bool:
    """Say whether *bound* tells more than the range of its value."""
    if not isinstance(bound.limit, Constant):
        return True
    limits = range_of(bound.value)
    if bound.op is Op.MINIMUM:
        return limits.high is None or limits.high > bound.limit.value
    return limits.low is None or limits.low < bound.limit.value


def _held(result: Node, value: Node, known: Sequence[_Bound]) -> Node:
    """Return *result*, which equals *value*, within the known bounds of that value."""
    for op, tightest in ((Op.MAXIMUM, max), (Op.MINIMUM, min)):
        limits = [bound.limit for bound in known if bound.value == value and bound.op is op]
        numbers = [limit.value for limit in limits if isinstance(limit, Constant)]
        limits = [limit for limit in limits if not isinstance(limit, Constant)]
        if numbers:
            limits.append(Constant(tightest(numbers)))
        if limits:
            result = Apply(op, (result, *dict.fromkeys(limits)))
    return result
