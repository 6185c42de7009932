"""The numbers in the present rule of a criterion, as fields: points for each case, limits and points of bands.

A *line* is a dict of the covenant's YAML, with its settings under `with`. A *band* is a key of its `table`, as in
`{">= 90": "10", "< 90": "5"}`, and 90 is a *limit* of it. A field is named `PLACE:KEY`: `with:each` for a setting,
`line:at_most` for the cap, `limit:90` for a limit, and `table:>= 90` or `levels:good` for the points of a row.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

import covenant_rules as cr
from django import forms
from django.utils.translation import gettext_lazy as _

from covenant_rules_server.forms.fields import ValueField
from covenant_rules_server.wording import label, level_title, written

NUMBER = re.compile(r"-?\d+(?:\.\d+)?")
ANY_NUMBER = cr.Quantity("number", decimals=None)
SETTINGS = ("each", "target", "per", "yes", "no")
TABLES = ("table", "levels")


def number_fields(line: dict[str, Any]) -> dict[str, forms.Field]:
    """Return a field for each number of a line. A limit that two bands share is one field."""
    settings = line["with"]
    # By field name, its label and its stored value. Those whose value is no plain number are dropped at the end.
    numbers: dict[str, tuple[object, object]] = {
        f"with:{name}": (label(f"with.{name}"), settings.get(name)) for name in SETTINGS
    }
    numbers["line:at_most"] = (label("at_most"), line.get("at_most"))
    for band in _table(line, "table"):  # the limits of its bands, such as the 90 of `>= 90`
        if not re.search(r"\d[-/]\d", band):  # the digits of a date, such as `2026-06-30`, are no limits
            numbers |= {f"limit:{limit}": (_("Mốc {}").format(written(limit)), limit) for limit in NUMBER.findall(band)}
    for table in TABLES:  # the points of each band or level
        for row, points in _table(line, table).items():
            name = row.replace(">=", "≥").replace("<=", "≤").replace("..", " … ")
            numbers[f"{table}:{row}"] = (_("Điểm: {}").format(level_title(name)), points)
    return {
        name: ValueField(ANY_NUMBER, label=title, initial=value, required=True)
        for name, (title, value) in numbers.items()
        if isinstance(value, str) and NUMBER.fullmatch(value)
    }


def write_numbers(line: dict[str, Any], changes: Mapping[str, str]) -> None:
    """Write the changed fields of `number_fields` into their line."""
    limits: dict[str, str] = {}  # the new value of each changed limit, by the old one
    places = {"line": line, "with": line["with"], "limit": limits, **{table: _table(line, table) for table in TABLES}}
    for name, value in changes.items():
        place, _colon, key = name.partition(":")
        places[place][key] = value
    if limits:  # a limit is part of the bands' keys, so the table is rebuilt: `>= 90` becomes `>= 95`
        line["with"]["table"] = {
            NUMBER.sub(lambda limit: limits.get(limit[0], limit[0]), band): points
            for band, points in places["table"].items()
        }


def _table(line: dict[str, Any], name: str) -> dict[str, Any]:
    table = line["with"].get(name)
    return table if isinstance(table, dict) else {}
