"""Joins the paths through a rule into one formula, as short as its author would have written it.

What two branches share is written once. So `min(a, b)`, which Python runs as a branch, is a minimum again, and ten
independent conditions give a sum of ten terms, not a thousand branches.

A *choice* is `then if condition else otherwise`, the operator `WHEN`. Each function that tries a shorter form of a
choice returns None if that form does not fit.
"""

from __future__ import annotations

from collections.abc import Sequence
from fractions import Fraction

from attrs import evolve

from covenant_rules._common.diagnostics import CovenantError
from covenant_rules._engine.formula import tree
from covenant_rules._engine.formula.tracer.paths import Path
from covenant_rules._engine.formula.tree import (
    CONDITIONS,
    ONE,
    ZERO,
    Apply,
    Constant,
    Node,
    Op,
    rewrite,
)

NEUTRAL: dict[Op, Node] = {Op.ADD: ZERO, Op.SUBTRACT: ZERO, Op.MULTIPLY: ONE}


def join(paths: Sequence[Path], depth: int = 0) -> Node:
    """Return the formula of *paths*, which agree in their first *depth* forks."""
    if len(paths) == 1:
        return paths[0].result
    then = join([path for path in paths if path.forks[depth].holds], depth + 1)
    otherwise = join([path for path in paths if not path.forks[depth].holds], depth + 1)
    return _choice(paths[0].forks[depth].condition, then, otherwise)


def takes_any_value(node: Apply, position: int) -> bool:
    """Say whether an argument may be rewritten freely; the proofs of divisors and tables rely on their form."""
    if node.op in (Op.DIVIDE, Op.RATIO):
        return position != 1  # the divisor
    if node.op is Op.STEPS:
        return position != len(node.args) - 1  # the size of a step, which divides too
    return node.op is not Op.TABLE


def _choice(condition: Node, then: Node, otherwise: Node) -> Node:
    """Return a formula that equals `when(condition, then, otherwise)`."""
    if then == otherwise:
        return then
    for shorter in (as_extreme, _as_connective, _in_one_argument, _as_term, _as_offset):
        formula = shorter(condition, then, otherwise)
        if formula is not None:
            return formula
    return Apply(Op.WHEN, (condition, then, otherwise))


def as_extreme(condition: Node, then: Node, otherwise: Node) -> Node | None:
    """Return `f(min(a, b))` for `f(b) if a > b else f(a)`, and likewise with `max`."""
    if not isinstance(condition, Apply) or condition.op not in (Op.AT_LEAST, Op.MORE):
        return None
    greater, smaller = condition.args
    # The `general` branch is `f(value)`, and the `special` one must be `f(limit)`. With the value x and the limit 5:
    for general, special, value, limit, op in (
        (otherwise, then, greater, smaller, Op.MINIMUM),  # f(5) if x > 5 else f(x)
        (otherwise, then, smaller, greater, Op.MAXIMUM),  # f(5) if 5 > x else f(x)
        (then, otherwise, greater, smaller, Op.MAXIMUM),  # f(x) if x > 5 else f(5)
        (then, otherwise, smaller, greater, Op.MINIMUM),  # f(x) if 5 > x else f(5)
    ):
        # Only something that varies, and that the general branch uses, can be held to a limit.
        if isinstance(value, Constant) or value not in tree.arrange([general]):
            continue
        if _fold_constants(_replaced(general, value, limit)) == _fold_constants(special):
            return _replaced(general, value, Apply(op, (value, limit), place=condition.place))
    return None


def _replaced(root: Node, old: Node, new: Node) -> Node:
    return rewrite(root, lambda node: new if node == old else node)


def _fold_constants(root: Node) -> Node:
    """Return *root* with arithmetic on plain numbers done, as Python does it before a symbol sees them.

    Two formulas can then be compared although only one of them still spells out `2 × 50`.
    """

    def change(node: Node) -> Node:
        if not isinstance(node, Apply) or isinstance(node.data, str):
            return node  # a leaf, or a table or label that is only a name
        if node.op is Op.RATIO and isinstance(node.args[1], Constant) and node.args[1].value:
            # The divisor is a number other than zero, so the ratio's value for zero plays no part.
            node = Apply(Op.DIVIDE, node.args[:2])
        try:
            return tree.apply(node.op, *node.args, data=node.data)
        except ZeroDivisionError, CovenantError:
            return node

    return rewrite(root, change)


def _as_connective(condition: Node, then: Node, otherwise: Node) -> Node | None:
    """Return one choice for the two that Python makes of `a and b` or `a or b`."""
    if _is_condition(condition):
        # `b if a else a` is `a and b`, and `a if a else b` is `a or b`.
        if otherwise in (condition, ZERO) and _is_condition(then):
            return _connected(Op.ALL, condition, then)
        if then in (condition, ONE) and _is_condition(otherwise):
            return _connected(Op.ANY, condition, otherwise)
    # `(x if b else y) if a else y` is `x if a and b else y`.
    match then:
        case Apply(Op.WHEN, (inner, met, unmet)) if unmet == otherwise:
            return Apply(Op.WHEN, (_connected(Op.ALL, condition, inner), met, otherwise))
        case Apply(Op.WHEN, (inner, met, unmet)) if met == otherwise:
            return Apply(
                Op.WHEN, (_connected(Op.ALL, condition, opposite_condition(inner)), unmet, met)
            )
    # `x if a else (x if b else y)` is `x if a or b else y`.
    match otherwise:
        case Apply(Op.WHEN, (inner, met, unmet)) if met == then:
            return Apply(Op.WHEN, (_connected(Op.ANY, condition, inner), then, unmet))
        case Apply(Op.WHEN, (inner, met, unmet)) if unmet == then:
            return Apply(
                Op.WHEN, (_connected(Op.ANY, condition, opposite_condition(inner)), then, met)
            )
    return None


def _is_condition(node: Node) -> bool:
    return isinstance(node, Apply) and node.op in CONDITIONS


def _connected(op: Op, first: Node, rest: Node) -> Node:
    if isinstance(rest, Apply) and rest.op is op:
        return Apply(op, (first, *rest.args))
    return Apply(op, (first, rest))


def opposite_condition(condition: Node) -> Node:
    """Return the condition that *condition* fails: `b > a` for `a >= b`."""
    match condition:
        case Apply(Op.AT_LEAST, (left, right)):
            return Apply(Op.MORE, (right, left), place=condition.place)
        case Apply(Op.MORE, (left, right)):
            return Apply(Op.AT_LEAST, (right, left), place=condition.place)
    return Apply(Op.NOT, (condition,))


def _in_one_argument(condition: Node, then: Node, otherwise: Node) -> Node | None:
    """Return `f(a if c else b)` for `f(a) if c else f(b)`."""
    if not isinstance(then, Apply) or not isinstance(otherwise, Apply):
        return None
    if (then.op, then.data, len(then.args)) != (otherwise.op, otherwise.data, len(otherwise.args)):
        return None
    differing = [index for index, arg in enumerate(then.args) if arg != otherwise.args[index]]
    position, *others = differing
    # The choice moves inside only if one argument differs, and no proof relies on that argument's form.
    if others or not takes_any_value(then, position):
        return None
    args = list(then.args)
    args[position] = _choice(condition, then.args[position], otherwise.args[position])
    return evolve(then, args=tuple(args))


def _as_term(condition: Node, then: Node, otherwise: Node) -> Node | None:
    """Return `total + (x if c else 0)` for `if c: total += x`, and likewise with `-=` and `*=`."""
    match then:
        case Apply(op, (base, term)) if op in NEUTRAL and base == otherwise:
            return evolve(then, args=(base, _choice(condition, term, NEUTRAL[op])))
    match otherwise:
        case Apply(op, (base, term)) if op in NEUTRAL and base == then:
            return evolve(otherwise, args=(base, _choice(condition, NEUTRAL[op], term)))
    return None


def _as_offset(condition: Node, then: Node, otherwise: Node) -> Node | None:
    """Return `(5 if c else 0) + otherwise`, where every outcome of *then* is 5 more than that of *otherwise*.

    The rule has then added up plain numbers, which no symbol saw.
    """
    offset = None if isinstance(then, Constant) else _offset(then, otherwise)
    if offset is None:
        return None
    return Apply(Op.ADD, (Apply(Op.WHEN, (condition, Constant(offset), ZERO)), otherwise))


def _offset(higher: Node, lower: Node) -> Fraction | None:
    """Return by how much every outcome of one choice among numbers exceeds that of another."""
    match higher, lower:
        case Constant(high), Constant(low):
            return high - low
        case Apply(Op.WHEN, (first, *highs)), Apply(Op.WHEN, (second, *lows)) if first == second:
            offsets = set(map(_offset, highs, lows))
            return offsets.pop() if len(offsets) == 1 else None
    return None
