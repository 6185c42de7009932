"""The indicators of the installed sectors that a unit may choose for a slot."""

from __future__ import annotations

from functools import cache
from typing import Any

import covenant_rules as cr
from attrs import frozen
from django.utils.translation import gettext_lazy as _

from covenant_rules_server.wording import spoken

DIRECTIONS = {"higher": _("Càng cao càng tốt"), "lower": _("Càng thấp càng tốt")}


@frozen
class ReadyIndicator:
    """A ready criterion with what its target is counted in, and which side of it is *better*."""

    sector: cr.Text
    ready: Any
    quantity: cr.Quantity
    better: str

    @property
    def label(self) -> str:
        """Its line in the list of its sector."""
        direction = DIRECTIONS[self.better].lower()
        return f"{spoken(self.ready.title)} ({spoken(self.quantity.name)}; {direction})"


@cache
def ready_indicators() -> dict[str, ReadyIndicator]:
    """Return those whose target is a number, by id."""
    registry = cr.Registry.discover()
    indicators = {}
    for ready in registry.ready_criteria:
        try:
            bonus = ready.filling(target=1, each=1, steps_of="part", most=1)["lines"][-1]
        except cr.CovenantError:  # only an indicator takes these settings
            continue
        quantity = _quantity_of(bonus["from"].get("actual"), registry)
        if quantity and quantity.unit not in ("level", "yes_no", "date"):
            sector = registry.sectors[ready.id.partition(".")[0]]
            indicators[ready.id] = ReadyIndicator(sector.title, ready, quantity, bonus["with"]["better"])
    return indicators


def _quantity_of(source: Any, registry: cr.Registry) -> cr.Quantity | None:
    match source:
        case str():
            measure = registry.measure(source)
            return measure.quantity if measure else None
        case {"ratio": _ratio}:
            return cr.Quantity("percent", low=source.get("low"), high=source.get("high"), decimals=None)
        case {"sum": parts}:
            return _quantity_of(next(iter(parts)), registry)
    return None
