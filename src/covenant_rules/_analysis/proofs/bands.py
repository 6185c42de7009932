"""Finds figures for which a formula lies within a band, such as the points of a class.

A *cluster* is a group of figures that are tied together.
"""

from __future__ import annotations

from bisect import bisect_left
from fractions import Fraction

from covenant_rules._analysis.proofs.extremes import DOWN, UP, Extremes
from covenant_rules._analysis.proofs.solver import IMPOSSIBLE, Figures, NoFigures
from covenant_rules._analysis.thresholds import band_conditions
from covenant_rules._engine.formula.interval import Interval
from covenant_rules._engine.formula.table import Band
from covenant_rules._engine.formula.tree import Node

FREED_CLUSTERS = 4  # around the move that jumps over a band


def figures_within(node: Node, band: Band, extremes: Extremes) -> Figures | NoFigures:
    """Return figures for which the formula *node* lies in *band*, or why there are none.

    The reports with its greatest and least value are tried first, since they often answer without a new search.
    """
    greatest = extremes.of(node, UP)
    if band.holds(greatest.value):
        return greatest.figures
    if not band.meets(Interval(None, greatest.bound)):  # the band lies above every report
        return IMPOSSIBLE
    least = extremes.of(node, DOWN)
    if band.holds(least.value):
        return least.figures
    if not band.meets(Interval(least.bound, None)):  # or below every report
        return IMPOSSIBLE
    if band.meets(Interval(least.value, greatest.value)):
        # A mix of the two reports may spare the solver the whole question.
        between = _between(node, band, extremes, least.figures, greatest.figures)
        if between is not None:
            return between
    return extremes.solve(node, *band_conditions(band, node, moved={}))


def _between(
    node: Node, band: Band, extremes: Extremes, worst: Figures, best: Figures
) -> Figures | None:
    """Return figures for which *node* lies in *band*, by mixing the *worst* report with the *best*; None if that fails.

    Starting from the worst report, each move copies one more group of related figures from the best.
    Bisection finds a move at which the value reaches the band.
    """
    space = extremes.space
    clusters = space.clusters_in(node)
    band_or_above = Band(low=band.low, with_low=band.with_low)

    def figures_after(moves: int) -> dict[str, Fraction]:
        figures = {**space.default_values, **worst}
        for cluster in clusters[:moves]:
            figures |= {name: best.get(name, space.default_values[name]) for name in cluster}
        return figures

    def has_arrived(moves: int) -> bool:
        return band_or_above.holds(space.value(node, figures_after(moves)))

    moves = bisect_left(range(len(clusters)), True, key=has_arrived)  # noqa: FBT003
    figures = figures_after(moves)
    if band.holds(space.value(node, figures)):
        return figures
    # That move jumped over the band, so the solver may change the few clusters around it.
    near = clusters[max(0, moves - FREED_CLUSTERS) : moves + 1]
    return space.solve_near(figures, near, *band_conditions(band, node, moved={}))
