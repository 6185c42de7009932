"""Figures for which a formula lies within a band, such as the points of a class."""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Sequence
from fractions import Fraction

from covenant_rules.analysis.proofs.extremes import DOWN, UP, Extremes
from covenant_rules.analysis.proofs.solver import IMPOSSIBLE, Figures, NoFigures
from covenant_rules.formula import tree
from covenant_rules.formula.interval import Interval
from covenant_rules.formula.table import Band
from covenant_rules.formula.tree import Constant, Node, Op

FREED_CLUSTERS = 4  # around the step that jumps over a band


def figures_within(node: Node, band: Band, extremes: Extremes) -> Figures | NoFigures:
    """Return figures for which *node* lies in *band*, or why there are none."""
    greatest = extremes.of(node, UP)
    if band.holds(greatest.value):
        return greatest.figures
    if not band.meets(Interval(None, greatest.bound)):
        return IMPOSSIBLE
    least = extremes.of(node, DOWN)
    if band.holds(least.value):
        return least.figures
    if not band.meets(Interval(least.bound, None)):
        return IMPOSSIBLE
    if band.meets(Interval(least.value, greatest.value)):
        between = _between(node, band, extremes, least.figures, greatest.figures)
        if between is not None:
            return between
    return extremes.solve(node, *_in_band(node, band))


def _between(
    node: Node, band: Band, extremes: Extremes, worst: Figures, best: Figures
) -> Figures | None:
    """Go from the worst report to the best, cluster by cluster, and look closer where the band is passed."""
    space = extremes.space
    clusters = space.clusters_in(node)
    from_below = Band(low=band.low, with_low=band.with_low)

    def after(steps: int) -> dict[str, Fraction]:
        figures = {**space.plain, **worst}
        for cluster in clusters[:steps]:
            figures |= {name: best.get(name, space.plain[name]) for name in cluster}
        return figures

    def has_arrived(steps: int) -> bool:
        return from_below.holds(space.value(node, after(steps)))

    steps = bisect_left(range(len(clusters)), True, key=has_arrived)  # noqa: FBT003
    figures = after(steps)
    if band.holds(space.value(node, figures)):
        return figures
    near = clusters[max(0, steps - FREED_CLUSTERS) : steps + 1]
    return space.solve_near(figures, near, *_in_band(node, band))


def _in_band(node: Node, band: Band) -> Sequence[Node]:
    conditions = []
    if band.low is not None:
        comparison = Op.AT_LEAST if band.with_low else Op.MORE
        conditions.append(tree.apply(comparison, node, Constant(band.low)))
    if band.high is not None:
        comparison = Op.AT_LEAST if band.with_high else Op.MORE
        conditions.append(tree.apply(comparison, Constant(band.high), node))
    return conditions
