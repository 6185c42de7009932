"""The indicators of the installed sectors that a unit may choose for a slot."""

from __future__ import annotations

from collections import Counter
from functools import cache
from typing import Any

import covenant_rules as cr
from attrs import frozen
from covenant_rules.types import TargetDescription
from django.utils.translation import gettext_lazy as _

from covenant_rules_server.wording import spoken

DIRECTIONS = {"higher": _("Càng cao càng tốt"), "lower": _("Càng thấp càng tốt")}


@frozen
class ReadyIndicator:
    """A ready criterion with the description of its *target*; namesakes in a sector are told apart by their sources."""

    sector: cr.Text
    ready: Any
    target: TargetDescription
    has_namesake: bool = False

    @property
    def label(self) -> str:
        """Its line in the list of its sector."""
        title = spoken(self.ready.title)
        return f"{title} ({self.ready.source})" if self.has_namesake else title

    @property
    def description(self) -> str:
        """The figure that its target is for, with its unit and direction."""
        return spoken(self.target.text)


@cache
def ready_indicators() -> dict[str, ReadyIndicator]:
    """Return by id the ready criteria of all installed sectors whose target is a number."""
    registry = cr.Registry.discover()
    indicators = {}
    title_counts = Counter(title for ready in registry.ready_criteria for title in _titles_in_sector(ready))
    for ready in registry.ready_criteria:
        for target in cr.describe_targets(ready):
            if target.quantity.unit not in ("level", "yes_no", "date"):
                sector = registry.sectors[ready.id.partition(".")[0]]
                has_namesake = any(title_counts[title] > 1 for title in _titles_in_sector(ready))
                indicators[ready.id] = ReadyIndicator(sector.title, ready, target, has_namesake)
    return indicators


def _titles_in_sector(ready: Any) -> set[tuple[str, str]]:
    sector = ready.id.partition(".")[0]
    return {(sector, ready.title.vi), (sector, ready.title.en)}


def titled(title: cr.Text, target: TargetDescription) -> cr.Text:
    """Return the description of a target after a *title*, unless it begins with that."""
    if target.text.vi.startswith(title.vi):
        return target.text
    return cr.Text.same("{}: {}").filled(title, target.text)
