"""Makes the sample reports of a proof easy to read: round figures, and no special row that is not needed."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from fractions import Fraction
from functools import partial

from covenant_rules._analysis.proofs.reports import Reports
from covenant_rules._analysis.proofs.solver import Figures
from covenant_rules._analysis.proofs.space import Space, simplicity_key
from covenant_rules._engine.formula.tree import Node


def with_all_figures(reports: Reports, values: Figures) -> dict[str, Fraction]:
    """Return *values* as a whole report, in which each lacking figure has a valid value near zero."""
    return {**reports.space.default_values, **values}


def with_needed_figures(reports: Reports, node: Node, values: Figures) -> dict[str, Fraction]:
    """Return just those figures that a report needs for the formula *node*.

    They come from *values*. One that is lacking there gets a valid value near zero.
    """
    space = reports.space
    # The names are read before targets are filled in: a figure that a target of 0 cancels must still be reported.
    names = [name for name in space.names_in(node) if name in space.symbols]
    # For the bloc's mean or the like, the unit must report its own value in it.
    for name in list(names):
        if (own_value := reports.aggregates.get(name)) is not None:
            names += space.names_in(own_value)
    return {name: values.get(name, space.default_values[name]) for name in space.tied_to(names)}


def without_needless_special_rows(
    reports: Reports, node: Node, values: Figures, suffices: Callable[[Fraction], bool]
) -> Figures:
    """Return *values* without each special row that can go while the value of the formula *node* still *suffices*."""
    for name in reports.special_rows:
        if values.get(name):
            unmarked = {**values, name: Fraction(0)}
            if suffices(reports.space.value(reports.with_registered_values(node), unmarked)):
                values = unmarked
    return values


def rounded_off(
    reports: Reports,
    samples: Sequence[Figures],
    still_shows: Callable[[Sequence[Figures]], bool] | None = None,
) -> list[dict[str, Fraction]]:
    """Return the sample reports with rounder figures, such as 100 for 97.31, as far as they still make their point.

    The test *still_shows* decides that. By default every criterion must keep its points, which is quick to check
    however large the covenant is. A figure is changed in all *samples* alike.
    """
    space = reports.space
    tidy = [dict(values) for values in samples]
    for name, original in samples[0].items():
        # A zero is round already, a special row is yes or no, and a difference between the samples is what they show.
        if (
            not original
            or name in reports.special_rows
            or any(sample[name] != original for sample in samples)
        ):
            continue
        nodes = reports.formulas_using.get(name, [])  # the points of the criteria that read it
        accepts = still_shows or partial(_has_points, space, nodes, _points(space, nodes, tidy))
        candidates = space.values_to_try(name, nodes)  # the roundest first
        rounder = (
            value for value in candidates if simplicity_key(value) < simplicity_key(original)
        )
        for value in (*rounder, original):  # if none is accepted, the original is put back
            for values in tidy:
                values[name] = value
            if all(space.allows(values, [name]) for values in tidy) and accepts(tidy):
                break
    return tidy


def _points(space: Space, nodes: Sequence[Node], samples: Sequence[Figures]) -> list[Fraction]:
    return [space.value(node, values) for values in samples for node in nodes]


def _has_points(
    space: Space, nodes: Sequence[Node], points: list[Fraction], samples: Sequence[Figures]
) -> bool:
    return _points(space, nodes, samples) == points
