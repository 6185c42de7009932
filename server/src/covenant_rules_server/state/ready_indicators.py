"""The indicators of the installed sectors that a unit may choose for a slot."""

from __future__ import annotations

from collections import Counter
from functools import cache
from typing import Any

import covenant_rules as cr
from attrs import evolve, frozen
from covenant_rules.types import TargetDescription
from django.utils.translation import gettext_lazy as _

from covenant_rules_server.wording import spoken

DIRECTIONS = {"higher": _("Càng cao càng tốt"), "lower": _("Càng thấp càng tốt")}


@frozen
class ReadyIndicator:
    """A ready criterion with the description of its *target*; one that *has_twin* reads like another."""

    sector: cr.Text
    ready: Any
    target: TargetDescription
    has_twin: bool = False

    @property
    def label(self) -> str:
        """Its line in the list of its sector."""
        label = spoken(_wording(self))
        return f"{label} — {self.ready.id}" if self.has_twin else label


@cache
def ready_indicators() -> dict[str, ReadyIndicator]:
    """Return those whose target is a number, by id."""
    registry = cr.Registry.discover()
    indicators = []
    for ready in registry.ready_criteria:
        for target in cr.describe_targets(ready):
            if target.quantity.unit not in ("level", "yes_no", "date"):
                sector = registry.sectors[ready.id.partition(".")[0]]
                indicators.append(ReadyIndicator(sector.title, ready, target))
    in_vietnamese = Counter(_wording(indicator).vi for indicator in indicators)
    in_english = Counter(_wording(indicator).en for indicator in indicators)
    by_id = {}
    for indicator in indicators:
        wording = _wording(indicator)
        has_twin = in_vietnamese[wording.vi] > 1 or in_english[wording.en] > 1
        by_id[indicator.ready.id] = evolve(indicator, has_twin=has_twin)
    return by_id


def titled(title: cr.Text, target: TargetDescription) -> cr.Text:
    """Return the description of a target after a *title*, unless it begins with that."""
    if target.text.vi.startswith(title.vi):
        return target.text
    return cr.Text.same("{}: {}").filled(title, target.text)


def _wording(indicator: ReadyIndicator) -> cr.Text:
    return titled(indicator.ready.title, indicator.target)
