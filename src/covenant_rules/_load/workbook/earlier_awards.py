"""The cell on the worksheet General for the present officers and other earlier awards: `unit: office or award; year`.

An example is `An Bình: Cờ thi đua; 2025` (emulation flag).
"""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date
from typing import Any

from covenant_rules._common.diagnostics import SpecError, diagnostic
from covenant_rules._common.language import Text, word
from covenant_rules._common.unit_names import UnitNames
from covenant_rules._compiler.policy.names import is_earlier_id
from covenant_rules._compiler.structuring import IDENTIFIER
from covenant_rules._engine.awards.officers import without_term
from covenant_rules._load.tabular.grid import Box
from covenant_rules._load.workbook.decisions import names_of

EARLIER = "awards.facts.earlier"
UNREADABLE_LINE = "E698"
_KEYS = {"unit", "award", "year"}


def is_in_lines(text: str) -> bool:
    """Say whether the cell holds lines, and neither a list in brackets nor the word for nothing."""
    nothing = word("worksheets.nothing")
    return not text.startswith("[") and text not in (nothing.vi, nothing.en)


def read_earlier(
    cell: Box, policy: Mapping[str, Any], covenant: Mapping[str, Any]
) -> list[dict[str, str]]:
    """Return `facts.earlier` as the lines of *cell* state it. A line without a year is about the year before.

    Raises:
        SpecError: a line names no unit, or no award of *policy*, or its year is not known.
    """
    entries = []
    for line in filter(None, map(str.strip, cell.text.split("\n"))):
        unit, _, words = map(str.strip, line.partition(":"))
        name, _, typed_year = map(str.strip, words.partition(";"))
        award = _award_id(name, policy)
        year = typed_year or _year_before(covenant)
        if not unit or award is None or not year.isdecimal():
            raise SpecError(diagnostic(UNREADABLE_LINE, cell.span, line=line))
        entries.append({"unit": unit, "award": award, "year": year})
    return entries


def earlier_in_lines(entries: Any) -> Any:
    """Return `facts.earlier` as the text of its cell, or unchanged if lines could not say it."""
    if not isinstance(entries, list) or not entries:
        return entries
    if not all(map(_fits_a_line, entries)):
        return entries
    return "\n".join("{unit}: {award}; {year}".format_map(entry) for entry in entries)


def _fits_a_line(entry: Mapping[str, str]) -> bool:
    if entry.keys() != _KEYS or not str(entry["year"]).isdecimal():
        return False
    has_ids = IDENTIFIER.fullmatch(entry["unit"]) and IDENTIFIER.fullmatch(entry["award"])
    return bool(has_ids) and is_earlier_id(entry["award"])


def _award_id(name: str, policy: Mapping[str, Any]) -> str | None:
    """Return the id of the class, award or office that *name* means; None unless exactly one fits."""
    if IDENTIFIER.fullmatch(name) and is_earlier_id(name):
        return name
    elections = policy.get("elections", ())
    titles = names_of([*policy.get("classes", ()), *policy.get("awards", ()), *elections])
    ids = titles.matches(name)
    if not ids:
        # An office may have any term: `Trưởng khối` (head of the bloc) finds `Trưởng khối năm 2027`.
        offices = {key: without_term(title) for key, title in names_of(elections).titles.items()}
        ids = UnitNames(offices).matches(without_term(Text.same(name)).vi)
    return ids[0] if len(ids) == 1 else None


def _year_before(covenant: Mapping[str, Any]) -> str:
    """Return the year before the covenant's first day, or "" where that day is missing or wrong."""
    try:
        return str(date.fromisoformat(covenant["year"]["from"]).year - 1)
    except KeyError, TypeError, ValueError:
        return ""
