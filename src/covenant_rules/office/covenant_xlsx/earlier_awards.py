"""The cell of General for the present officers and other earlier awards: `unit: office or award; year`."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from datetime import date
from typing import Any

from attrs import frozen

from covenant_rules.awards.officers import without_term
from covenant_rules.compiler.policy.names import is_earlier_id
from covenant_rules.office.covenant_xlsx.cell_syntax import unit_lines
from covenant_rules.office.covenant_xlsx.decisions import names_of
from covenant_rules.text.diagnostics import Span, SpecError, diagnostic
from covenant_rules.text.language import Text
from covenant_rules.text.unit_names import UnitNames

EARLIER = "awards.facts.earlier"
UNREADABLE_LINE = "E698"
_KEYS = {"unit", "award", "year"}


@frozen
class EarlierLines:
    """The lines of the cell, which can be read only once the awards and the year's dates are known."""

    lines: Sequence[Mapping[str, Any]]
    cell: Span

    @classmethod
    def of(cls, text: str, cell: Span) -> EarlierLines | None:
        """Return the lines of *text*; None if it holds anything else, such as a list in brackets."""
        lines = unit_lines(text, cell)
        return cls(lines, cell) if lines else None

    def entries(self, policy: Mapping[str, Any], covenant: Mapping[str, Any]) -> list[Any]:
        """Return `facts.earlier`. A line without a year is about the year before.

        Raises:
            SpecError: a line names no award of *policy*, or its year is not known.
        """
        return list(self._entries(policy, _year_before(covenant)))

    def _entries(self, policy: Mapping[str, Any], year_before: str) -> Iterator[dict[str, str]]:
        for line in self.lines:
            for unit, words in line.items():
                name, _, typed_year = map(str.strip, str(words).partition(";"))
                award = _award_id(name, policy) if isinstance(words, str) else None
                year = typed_year or year_before
                if award is None or not year.isdecimal():
                    raise SpecError(diagnostic(UNREADABLE_LINE, self.cell, line=f"{unit}: {words}"))
                yield {"unit": unit, "award": award, "year": year}


def earlier_in_lines(entries: Any) -> Any:
    """Return `facts.earlier` as the text of its cell, or unchanged if lines could not say it."""
    if not isinstance(entries, list) or not entries:
        return entries
    if any(entry.keys() != _KEYS or not is_earlier_id(entry["award"]) for entry in entries):
        return entries
    lines = [{entry["unit"]: f"{entry['award']}; {entry['year']}"} for entry in entries]
    text = "\n".join(f"{unit}: {words}" for line in lines for unit, words in line.items())
    read_back = EarlierLines.of(text, Span("", 1, 1))
    return text if read_back is not None and read_back.lines == lines else entries


def _award_id(name: str, policy: Mapping[str, Any]) -> str | None:
    """Return the id of the class, award or office that *name* means; an office may have any term."""
    if is_earlier_id(name):
        return name
    elections = policy.get("elections", ())
    ids = names_of([*policy.get("classes", ()), *policy.get("awards", ()), *elections]).matches(
        name
    )
    if not ids:
        offices = {key: without_term(title) for key, title in names_of(elections).titles.items()}
        ids = UnitNames(offices).matches(without_term(Text.same(name)).vi)
    return ids[0] if len(ids) == 1 else None


def _year_before(covenant: Mapping[str, Any]) -> str:
    """Return the year before the covenant's first day, or "" where that day is missing or wrong."""
    try:
        return str(date.fromisoformat(covenant["year"]["from"]).year - 1)
    except (KeyError, TypeError, ValueError):
        return ""
