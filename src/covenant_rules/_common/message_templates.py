"""The message and the help of each diagnostic's code, read from `catalogue/messages`."""

from __future__ import annotations

from collections.abc import Mapping
from functools import cache
from typing import Any
lazy import tomllib

from attrs import frozen

from covenant_rules._common.frozen import FrozenDict
from covenant_rules._common.language import CATALOGUE, Text


@frozen
class Template:
    """The catalogue's entry for one code: its message and its help, with placeholders such as `{unit}`.

    Attributes:
        in_cells: another help, for those who write into a workbook.
        in_values: another help, for a program's dicts and objects.
        affects_results: every warning states it; an error always does affect them.
        detailed: a second message, for a diagnostic that has the values of its further placeholders.
        stops_reading: false for a *refusal*: an error beside which the year is still read, so that it can be mended.
        holds_in_records: false for a reader's refusal, since the texts of a record were accepted once.
    """

    message: Text
    help: Text
    in_cells: Text | None = None
    in_values: Text | None = None
    affects_results: bool = True
    detailed: Text | None = None
    stops_reading: bool = True
    holds_in_records: bool = True


@cache
def catalogue() -> Mapping[str, Template]:
    """Return every code of `catalogue/messages` with its templates."""
    templates = {}
    for topic in CATALOGUE.joinpath("messages").glob("*.toml"):
        for code, entry in tomllib.loads(topic.read_text(encoding="utf-8")).items():
            templates[code] = _template(entry)
    return FrozenDict(dict(sorted(templates.items())))


def _template(entry: Mapping[str, Any]) -> Template:
    return Template(
        message=Text(vi=entry["vi"], en=entry["en"]),
        help=Text(**entry["help"]),
        in_cells=Text(**entry["in_cells"]) if "in_cells" in entry else None,
        in_values=Text(**entry["in_values"]) if "in_values" in entry else None,
        affects_results=entry.get("affects_results", True),
        detailed=Text(**entry["detailed"]) if "detailed" in entry else None,
        stops_reading=entry.get("stops_reading", True),
        holds_in_records=entry.get("holds_in_records", True),
    )


def template_of(code: str) -> Template:
    """Return the templates of *code*."""
    return catalogue()[code]
