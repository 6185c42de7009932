"""The places that weights can give, for readers and for programs."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from rich.box import SIMPLE_HEAD
from rich.console import Console
from rich.markup import escape
from rich.table import Table

from covenant_rules.compat.weights.places import Place, Reachable
from covenant_rules.compiled.bloc import Bloc
from covenant_rules.output.data.standings import to_plain_data
from covenant_rules.text.language import Language, exact_text, say


def reachable_data(units: Sequence[Reachable]) -> list[dict[str, Any]]:
    """Return the best and the worst place of each unit as plain data."""
    return [
        to_plain_data(unit) | {"best": _place_data(unit.best), "worst": _place_data(unit.worst)}
        for unit in units
    ]


def _place_data(place: Place) -> dict[str, Any]:
    return {**to_plain_data(place), "exact": place.exact}


def print_reachable(
    console: Console, bloc: Bloc, units: Sequence[Reachable], language: Language
) -> None:
    """Print the best and the worst place of each unit, and weights that give them."""
    titles = {registration.unit: registration.title for registration in bloc.registrations}
    console.print(say("compat.weights", language))
    table = Table(box=SIMPLE_HEAD, pad_edge=False)
    for column in ("unit", "best", "worst"):
        table.add_column(say(f"compat.{column}", language), overflow="fold")
    for unit in units:
        title = escape(titles[unit.unit].in_(language))
        table.add_row(title, _place_text(unit.best, language), _place_text(unit.worst, language))
    console.print(table)
    bent = sorted({name for unit in units for name in unit.bent})
    if bent:
        console.print(escape(say("compat.bent", language, ", ".join(bent))))


def _place_text(place: Place, language: Language) -> str:
    rank = str(place.attained)
    if not place.exact:
        rank = say("compat.no_better", language, place.attained, place.bound)
    weights = ", ".join(f"{node} × {exact_text(weight)}" for node, weight in place.weights.items())
    return f"{rank}\n{weights}"
