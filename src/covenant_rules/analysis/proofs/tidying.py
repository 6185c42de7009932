"""Witnesses made easy to read: round figures, and no mark that is not needed."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from fractions import Fraction
from functools import partial

from covenant_rules.analysis.proofs.reports import Reports
from covenant_rules.analysis.proofs.solver import Figures
from covenant_rules.analysis.proofs.space import Space, simplicity_key
from covenant_rules.formula.tree import Node


def completed(reports: Reports, node: Node | None, values: Figures) -> dict[str, Fraction]:
    """Return *values* for all symbols of a *node* of the covenant's formula, or for a whole report if it is None."""
    space = reports.space
    if node is None:
        return {**space.plain, **values}
    # A figure that a target of zero makes irrelevant must still be reported.
    names = [name for name in space.names_in(node) if name in space.symbols]
    for name in list(names):
        if (share := reports.aggregates.get(name)) is not None:
            names += space.names_in(share)
    return {name: values.get(name, space.plain[name]) for name in space.tied_to(names)}


def without_idle_marks(
    reports: Reports, node: Node, values: Figures, suffices: Callable[[Fraction], bool]
) -> Figures:
    """Return *values* with only those marks that *node* needs for a value that *suffices*."""
    for name in reports.marks:
        if values.get(name):
            unmarked = {**values, name: Fraction(0)}
            if suffices(reports.space.value(reports.fixed(node), unmarked)):
                values = unmarked
    return values


def rounded_off(
    reports: Reports,
    several: Sequence[Figures],
    still_shows: Callable[[Sequence[Figures]], bool] | None = None,
) -> list[dict[str, Fraction]]:
    """Return *several* reports with the figures that they share made as plain as *still_shows* accepts.

    By default every criterion must keep its points, which is quick to check however large the covenant is.
    """
    space = reports.space
    tidy = [dict(values) for values in several]
    for name, start in several[0].items():
        if not start or name in reports.marks or any(one[name] != start for one in several):
            continue
        nodes = reports.numbers_using.get(name, [])
        accepts = still_shows or partial(_has_points, space, nodes, _points(space, nodes, tidy))
        plainer = (
            one
            for one in space.values_to_try(name, nodes)
            if simplicity_key(one) < simplicity_key(start)
        )
        for value in (*plainer, start):
            for values in tidy:
                values[name] = value
            if all(space.allows(values, [name]) for values in tidy) and accepts(tidy):
                break
    return tidy


def _points(space: Space, nodes: Sequence[Node], several: Sequence[Figures]) -> list[Fraction]:
    return [space.value(node, values) for values in several for node in nodes]


def _has_points(
    space: Space, nodes: Sequence[Node], points: list[Fraction], several: Sequence[Figures]
) -> bool:
    return _points(space, nodes, several) == points
