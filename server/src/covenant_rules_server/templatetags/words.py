"""Filters for titles and numbers."""

from __future__ import annotations

from collections.abc import Mapping

from django import template

from covenant_rules_server import wording
from covenant_rules_server.state.tasks import value_text

register = template.Library()
register.filter(wording.points)
register.filter(wording.spoken)
register.filter(wording.written)
register.filter(value_text)


@register.filter
def lookup(values: Mapping[str, object], key: str) -> object:
    """Return the value under *key*, or a dash."""
    return values.get(key, "—")
