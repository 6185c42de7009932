"""Whether a ready definition still applies, for the lists that people choose from."""

from __future__ import annotations

from datetime import date

from covenant_rules._engine.rules.ready import Ready
from covenant_rules._engine.rules.registry import Registry


def last_day_in_force(ready: Ready, registry: Registry) -> date | None:
    """Return the last day in force of the legal text behind *ready*, or of the bodies that its sector is for."""
    sector = registry.sector(ready.id.partition(".")[0])
    return ready.source.until or (None if sector is None else sector.until)


def is_expiring_or_superseded(ready: Ready, registry: Registry) -> bool:
    """Say whether *ready* has an end or a later text, so that lists put it last."""
    return last_day_in_force(ready, registry) is not None or ready.source.successor is not None
