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
    """A ready criterion with the description of its *target*; a *number* tells namesakes in a sector apart."""

    sector: cr.Text
    ready: Any
    target: TargetDescription
    number: int = 1

    @property
    def label(self) -> str:
        """Its line in the list of its sector."""
        title = spoken(self.ready.title)
        return f"{title} ({self.number})" if self.number > 1 else title

    @property
    def description(self) -> str:
        """The figure that its target is for, with its unit and direction."""
        return spoken(self.target.text)


@cache
def ready_indicators() -> dict[str, ReadyIndicator]:
    """Return those whose target is a number, by id."""
    registry = cr.Registry.discover()
    indicators = {}
    titles: Counter[tuple[str, str]] = Counter()
    for ready in registry.ready_criteria:
        for target in cr.describe_targets(ready):
            if target.quantity.unit not in ("level", "yes_no", "date"):
                sector = registry.sectors[ready.id.partition(".")[0]]
                names = {(sector.id, ready.title.vi), (sector.id, ready.title.en)}
                titles.update(names)
                number = max(titles[name] for name in names)
                indicators[ready.id] = ReadyIndicator(sector.title, ready, target, number)
    return indicators


def titled(title: cr.Text, target: TargetDescription) -> cr.Text:
    """Return the description of a target after a *title*, unless it begins with that."""
    if target.text.vi.startswith(title.vi):
        return target.text
    return cr.Text.same("{}: {}").filled(title, target.text)
