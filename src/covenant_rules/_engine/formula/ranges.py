"""The ranges of formulas as intervals; `bounds.py` works them out.

With the quantities as ranges they prove limits and total division; with the reports known so far they
give the score while evidence is missing; over a whole covenant they give the reachable maximum.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from covenant_rules._common.frozen import FrozenDict
from covenant_rules._engine.formula.bounds import (
    EITHER,
    TRUE,
    bounds_of,
    bounds_of_operator,
    bounds_under,
    truth,
)
from covenant_rules._engine.formula.interval import NOTHING, Interval, as_bounds, as_interval
from covenant_rules._engine.formula.tree import Apply, Node, working_order

EVERY = Interval(None, None)
LARGE = Interval(NOTHING, None)  # one divided by anything positive, however small


def ranges(
    roots: Sequence[Node], known: Mapping[str, Interval] = FrozenDict({})
) -> dict[Node, Interval]:
    """Return the range of every node under *roots*.

    A symbol takes its range from *known*, else from its quantity.

    Raises:
        RuleError: a divisor may be zero (P103); the place is where the author wrote it.
    """
    order = working_order(roots)
    return dict(zip(order.nodes, map(as_interval, bounds_under(order, known)), strict=True))


def range_of(root: Node, known: Mapping[str, Interval] = FrozenDict({})) -> Interval:
    """Return the range of *root*; see `ranges`."""
    if known:
        return as_interval(bounds_under(working_order([root]), known)[-1])
    return as_interval(bounds_of(root))


def range_of_operator(node: Apply, arguments: Sequence[Interval]) -> Interval:
    """Return the range of one operator from those of its *arguments*."""
    return as_interval(bounds_of_operator(node, map(as_bounds, arguments)))


def holds(condition: Interval) -> bool | None:
    """Say whether a condition holds, or None where its range leaves it open."""
    held = truth(as_bounds(condition))
    return None if held == EITHER else held == TRUE
