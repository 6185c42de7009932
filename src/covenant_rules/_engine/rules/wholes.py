"""Checks `part_of`, by which a measure is a part of another, its *whole*, as solved offences are of all offences."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Sequence

from covenant_rules._common.diagnostics import Diagnostic, Span, diagnostic, did_you_mean
from covenant_rules._engine.formula.quantity import Measure, Quantity, Unit

UNKNOWN_MEASURE = "E230"
UNLIKE_WHOLE = "E267"
PART_OF_ITSELF = "E268"
WITHOUT_PARTS = (Unit.DATE, Unit.LEVEL)


def wholes_above(part: str, wholes_of: Callable[[str], Iterable[str]]) -> dict[str, str]:
    """Return the measures of which *part* is a part, nearest first, each mapped to the measure just inside it.

    >>> wholes = {"good": ["done"], "done": ["assigned"], "assigned": []}
    >>> wholes_above("good", wholes.__getitem__)
    {'done': 'good', 'assigned': 'done'}
    """
    below: dict[str, str] = {}
    reached = [part]
    for name in reached:  # the list grows as wholes are found
        for whole in wholes_of(name):
            if whole not in below:
                below[whole] = name
                reached.append(whole)
    return below


def check_part_of_cycle(
    part: str, wholes_of: Callable[[str], Iterable[str]], at: Span | None
) -> Iterator[Diagnostic]:
    """Yield an error if the declarations of `part_of` lead from *part* back to itself."""
    below = wholes_above(part, wholes_of)
    if part not in below:
        return
    # `below` leads from each whole to its part. Follow it round, and print it from part to whole.
    circle = [part, below[part]]
    while circle[-1] != part:
        circle.append(below[circle[-1]])
    yield diagnostic(PART_OF_ITSELF, at, part=part, cycle=" → ".join(reversed(circle)))


def check_units(
    part: str, quantity: Quantity, whole: str, of_whole: Quantity, at: Span | None
) -> Iterator[Diagnostic]:
    """Yield an error where a part cannot be compared with its whole."""
    if quantity.unit is not of_whole.unit or quantity.unit in WITHOUT_PARTS:
        yield diagnostic(
            UNLIKE_WHOLE, at, part=part, unit=quantity.name, whole=whole, whole_unit=of_whole.name
        )


def check_wholes(sector_id: str, measures: Sequence[Measure]) -> Iterator[Diagnostic]:
    """Yield what is wrong with the parts that a sector declares among its own measures."""
    known = {measure.id: measure for measure in measures}

    def wholes_of(name: str) -> tuple[str, ...]:
        return known[name].part_of if name in known else ()

    for part in measures:
        yield from check_part_of_cycle(part.id, wholes_of, None)
        for whole in part.part_of:
            if whole in known:
                yield from check_units(part.id, part.quantity, whole, known[whole].quantity, None)
            # A whole in another sector cannot be checked here, but one of this sector must exist.
            elif whole.startswith(f"{sector_id}."):
                suggestion = did_you_mean(whole, known)
                yield diagnostic(UNKNOWN_MEASURE, measure=whole, suggestion=suggestion)
