"""The *steps* by which points come about, such as a cap or rounding. Accounts are written from them."""

from __future__ import annotations

from collections.abc import Sequence

from attrs import define

from covenant_rules._engine.formula.tree import Node
from covenant_rules._engine.scoring.combining import mean

# The key of the covenant's own steps. The others are `("node", ID)` and `("line", ID)`.
OVERALL = ("sheet", "")


@define
class Step:
    """The formula of some points after one step, such as a cap or rounding; *limited* is what a cap limits."""

    kind: str
    points: Node
    limited: Node | None = None


def mean_steps(
    steps_by_period: Sequence[Sequence[Step]], weights: Sequence[Node]
) -> tuple[Step, ...]:
    """Return the weighted mean of each step over the periods, which all have the same steps."""
    means = []
    for in_periods in zip(*steps_by_period, strict=True):
        first = in_periods[0]
        points = mean([step.points for step in in_periods], weights)
        means.append(Step(first.kind, points, first.limited))
    return tuple(means)
