"""The fields that say whether the figures of a criterion add up over units, as revenue does and income per head not."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

import covenant_rules as cr
from django import forms
from django.utils.translation import gettext_lazy as _

from covenant_rules_server.forms.drafts import put
from covenant_rules_server.forms.fields import keeping_choice
from covenant_rules_server.wording import labels, spoken

PREFIX = "merge:"
AMOUNTS = ("money", "number", "km2", "min", "hour", "day")  # counts always add up, and per cents never do


def sum_fields(bloc: cr.Bloc, written: Mapping[str, Any], criterion_id: str) -> dict[str, forms.Field]:
    """Return a field `merge:MEASURE` for each amount that the criterion scores, in the *written* covenant's values."""
    # The lines are those of the criterion, and for a slot those of what each unit registered in it.
    holders: list[Any] = [criterion for criterion in bloc.covenant.criteria if criterion.id == criterion_id]
    holders += [unit.slots[criterion_id] for unit in bloc.registrations if criterion_id in unit.slots]
    scored = {name for holder in holders for line in holder.lines for name in line.measures}

    choices = {"": _("Chưa quy định"), **labels("merge", "sum", "mean")}
    fields: dict[str, forms.Field] = {}
    for name, measure in (written.get("measures") or {}).items():
        if name in scored and measure.get("unit") in AMOUNTS:
            fields[PREFIX + name] = keeping_choice(spoken(measure["title"]), choices, measure.get("merge"))
    return fields


def write_sums(written: dict[str, Any], changed: Mapping[str, Any]) -> None:
    """Put the *changed* ones of these fields into the *written* covenant."""
    for name, choice in changed.items():
        if name.startswith(PREFIX):
            put(written["measures"][name.removeprefix(PREFIX)], "merge", choice)
