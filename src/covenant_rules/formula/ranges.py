"""The range fold: ranges of the symbols give the range of a formula.

With the quantities as ranges it proves limits and total division; with the reports known so far it
gives the score while evidence is missing; over a whole covenant it gives the reachable maximum.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from fractions import Fraction
from functools import reduce
from math import floor
from operator import mul

from covenant_rules.formula import rationals
from covenant_rules.formula.interval import NOTHING, End, Interval, hull, maximum, minimum
from covenant_rules.formula.table import Table
from covenant_rules.formula.tree import Apply, Node, Op, Symbol, arrange, compute
from covenant_rules.text.diagnostics import RuleError, diagnostic
from covenant_rules.text.frozen import FrozenDict

FALSE, TRUE = Interval.of(0, 0), Interval.of(1, 1)
EITHER = Interval.of(0, 1)
EVERY = Interval(None, None)


def ranges(
    roots: Sequence[Node], known: Mapping[str, Interval] = FrozenDict({})
) -> dict[Node, Interval]:
    """Return the range of every node under *roots*.

    A symbol takes its range from *known*, else from its quantity.

    Raises:
        RuleError: a divisor may be zero (P103); the place is where the author wrote it.
    """
    found: dict[Node, Interval] = {}
    for node in arrange(roots):
        if isinstance(node, Apply):
            found[node] = _RULES[node.op](node, *[found[arg] for arg in node.args])
        elif isinstance(node, Symbol):
            limit = known.get(node.name)
            found[node] = node.quantity.range if limit is None else limit
        else:
            found[node] = Interval.point(node.value)
    return found


def range_of(root: Node, known: Mapping[str, Interval] = FrozenDict({})) -> Interval:
    """Return the range of *root*; see `ranges`."""
    return ranges([root], known)[root]


def range_of_operator(node: Apply, arguments: Sequence[Interval]) -> Interval:
    """Return the range of one operator from those of its *arguments*."""
    return _RULES[node.op](node, *arguments)


def holds(condition: Interval) -> bool | None:
    """Say whether a condition holds, or None where its range leaves it open."""
    if condition.exact is not None:
        return condition.exact != 0
    return None if condition.contains(NOTHING) else True


def _sum(_: Apply, *terms: Interval) -> Interval:
    return Interval(
        sum_of_ends([term.low for term in terms]), sum_of_ends([term.high for term in terms])
    )


def sum_of_ends(ends: Sequence[End], known: Sequence[rationals.Pair] = ()) -> End:
    """Return the sum of *ends* and *known* numbers; it is open if one end is."""
    pairs = [end.as_integer_ratio() for end in ends if end is not None]
    return Fraction(*rationals.add([*pairs, *known])) if len(pairs) == len(ends) else None


def _divide(node: Apply, part: Interval, whole: Interval) -> Interval:
    if whole.contains(NOTHING):
        raise may_be_zero(node, node.args[1], whole)
    return part / whole


LARGE = Interval(NOTHING, None)  # one divided by anything positive, however small


def _ratio(node: Apply, part: Interval, whole: Interval, if_zero: Interval) -> Interval:
    is_positive = whole.low is not None and whole.low.numerator > 0
    if is_positive or not whole.contains(NOTHING):
        return part / whole
    divisor = node.args[1]
    grain = divisor.quantity.grain if isinstance(divisor, Symbol) else None
    found = [if_zero]
    if whole.high is None or whole.high > 0:
        found.append(part / Interval(grain, whole.high) if grain else part * LARGE)
    if whole.low is None or whole.low < 0:
        found.append(part / Interval(whole.low, -grain) if grain else -part * LARGE)
    return hull(found)


def _steps(node: Apply, value: Interval, over: Interval, step: Interval) -> Interval:
    if step.low is None or step.low <= 0:
        raise may_be_zero(node, node.args[2], step)
    count = (value - over) / step
    return Interval(
        NOTHING if count.low is None else max(NOTHING, Fraction(floor(count.low))),
        None if count.high is None else max(NOTHING, Fraction(floor(count.high))),
    )


def _compare(is_true: Callable[[Fraction], bool]) -> Callable[..., Interval]:
    """Return the rule of `>=` or `>`, given as a test on the difference of its sides."""

    def rule(_: Apply, a: Interval, b: Interval) -> Interval:
        difference = a - b
        if difference.low is not None and is_true(difference.low):
            return TRUE
        return FALSE if difference.high is not None and not is_true(difference.high) else EITHER

    return rule


def _equal(_: Apply, a: Interval, b: Interval) -> Interval:
    difference = a - b
    if not difference.contains(NOTHING):
        return FALSE
    return EITHER if difference.exact is None else TRUE


def _truth(condition: Interval) -> Interval:
    """Return a condition as 0, 1, or what lies between while it is open."""
    return {True: TRUE, False: FALSE, None: EITHER}[holds(condition)]


def _when(_: Apply, condition: Interval, then: Interval, otherwise: Interval) -> Interval:
    held = holds(condition)
    return hull((then, otherwise)) if held is None else (then if held else otherwise)


def _rising(node: Apply, value: Interval) -> Interval:
    """Return the range of an operator that never falls, such as rounding."""
    ends = (value.low, value.high)
    return Interval(*(None if e is None else compute(node.op, [e], node.data) for e in ends))


def _root(node: Apply, value: Interval) -> Interval:
    found = _rising(node, value)
    return Interval(NOTHING, found.high) if value.low is None else found


def _logarithm(node: Apply, value: Interval) -> Interval:
    if value.low is not None and value.low > 0:
        return _rising(node, value)
    if value.high is not None and value.high <= 0:
        return Interval.point(NOTHING)
    return Interval(None, maximum([_rising(node, value), Interval.point(NOTHING)]).high)


def _table(node: Apply, *values: Interval) -> Interval:
    found = node.data.reach(values) if isinstance(node.data, Table) else ()
    return hull(map(Interval.point, found)) if found else EVERY


_RULES: Mapping[Op, Callable[..., Interval]] = FrozenDict(
    {
        Op.ADD: _sum,
        Op.SUBTRACT: lambda _, a, b: a - b,
        Op.MULTIPLY: lambda _, *values: reduce(mul, values),
        Op.DIVIDE: _divide,
        Op.RATIO: _ratio,
        Op.MINIMUM: lambda _, *values: minimum(values),
        Op.MAXIMUM: lambda _, *values: maximum(values),
        Op.AT_LEAST: _compare(lambda difference: difference >= 0),
        Op.MORE: _compare(lambda difference: difference > 0),
        Op.EQUAL: _equal,
        Op.ALL: lambda _, *conditions: minimum(map(_truth, conditions)),
        Op.ANY: lambda _, *conditions: maximum(map(_truth, conditions)),
        Op.NOT: lambda _, condition: TRUE - _truth(condition),
        Op.WHEN: _when,
        Op.STEPS: _steps,
        Op.ROUND: _rising,
        Op.ROOT: _root,
        Op.LOGARITHM: _logarithm,
        Op.TABLE: _table,
        Op.LABEL: lambda _, value: value,
    }
)


def may_be_zero(node: Apply, divisor: Node, values: Interval) -> RuleError:
    """Return the error for a *divisor* of *node* whose *values* include zero."""
    name = f"`{divisor.name}`" if isinstance(divisor, Symbol) else "…"
    return RuleError(diagnostic("P103", node.place, divisor=name, range=values))
