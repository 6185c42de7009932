"""The warning for a second entry on one line of the worksheet General, which is read as the reason of the first.

An entry is a violation, a decision, a withdrawal or a disqualification, as its section of the facts says.
It is typed like `An Bình: flag; it won last year`, and read into `unit`, `from` (the award) and `because`.
A decision has its `authority` before the reason.

Enter leaves a cell in Excel, so people go on typing in the same line. A reason may name anybody, and stored
workbooks keep their meaning, so such a line is never split.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import groupby, pairwise
from typing import Any

from attrs import frozen

from covenant_rules._common.diagnostics import Diagnostic, Span, diagnostic
from covenant_rules._common.unit_names import UnitNames
from covenant_rules._compiler.documents.problems import PathKey
from covenant_rules._load.workbook.cell_syntax import BY_UNIT
from covenant_rules._load.workbook.decisions import names_of
from covenant_rules._load.workbook.exclusions import is_every_award

JOINED_ENTRY = "E936"
_BEFORE_NAME = re.compile(r"^|[;,.]")  # the start, or the semicolon of `late report; Hòa Lợi`

Entry = Mapping[str, Any]


def check_joined_entries(
    policy: Mapping[str, Any], units: Sequence[Entry], cells: Mapping[PathKey, Span]
) -> Iterator[Diagnostic]:
    """Refuse a line on which somebody seems to have typed two entries, so that the second is lost in a reason.

    In `An Bình: late report; Hòa Lợi: fraud`, the words about Hòa Lợi count only as more words about An Bình.
    """
    facts = policy.get("facts")
    if not isinstance(facts, dict):
        return
    people = _entries(facts.get("people"))
    awards = [*policy.get("awards", ()), *policy.get("elections", ())]
    names = _Names(
        units=UnitNames({**names_of(units, "unit").titles, **names_of(people, "person").titles}),
        awards=names_of(awards),
        classes_and_awards=names_of([*policy.get("classes", ()), *awards]),
    )
    for section in BY_UNIT:
        cell = cells.get(("awards", "facts", section))
        for entry in _lines(section, _entries(facts.get(section))):
            owner = names.title(str(entry.get("unit")))
            awards_inside = names.further_award(section, entry)
            units_inside = names.further_units(section, entry)
            for words in (*awards_inside, *units_inside):
                yield diagnostic(JOINED_ENTRY, cell, words=words, unit=owner)


def _entries(value: object) -> list[Entry]:
    """Return the mappings of a list; the loader reports any other shape."""
    if not isinstance(value, list):
        return []
    return [entry for entry in value if isinstance(entry, dict)]


def _lines(section: str, entries: Sequence[Entry]) -> Iterable[Entry]:
    """Return an entry for each typed line. Violations were split at commas, which a unit's name may have."""
    if section != "violations":
        return entries
    lines = []
    for unit, violations in groupby(entries, lambda entry: entry.get("unit")):
        words = [str(entry.get("note") or entry.get("kind")) for entry in violations]
        lines.append({"unit": unit, "because": ", ".join(words)})
    return lines


@frozen
class _Names:
    """The names with which an entry may begin."""

    units: UnitNames
    awards: UnitNames
    classes_and_awards: UnitNames

    def title(self, unit: str) -> str:
        title = self.units.titles.get(self.units.id_for(unit))
        return unit if title is None else title.vi

    def further_award(self, section: str, entry: Entry) -> Iterator[str]:
        """Yield the title of a second class or award that stands right after the entry's own.

        An entry takes only one, so the second was read as the authority or as the start of the reason.
        """
        if section == "decided":  # `An Bình: good; flag; the council`
            title = _first_field(entry.get("authority", ""))
            if self.classes_and_awards.matches(title):
                yield title
        elif "from" in entry:  # `An Bình: flag; certificate; it won last year`
            # An entry for all awards has no `from`, and loses none by naming one more.
            title = _first_field(entry.get("because", ""))
            named_awards = self.awards.matches(title)
            if named_awards and named_awards != self.awards.matches(str(entry["from"])):
                yield title

    def further_units(self, section: str, entry: Entry) -> Iterator[str]:
        """Yield each unit that seems to begin a second entry inside the words of *entry*.

        The sign is a unit's name before a colon, as in `late report; Hòa Lợi: fraud`.
        """
        owner = self.units.matches(str(entry.get("unit")))
        words = "; ".join(
            str(entry[key]) for key in ("from", "authority", "because") if key in entry
        )
        for before, after in pairwise(words.split(":")):
            name = self._unit_at_end(before)
            if name is None:
                continue
            # A decision's reason may list votes by unit, and any reason may quote its own unit.
            # There, the name begins an entry only if a class or an award follows the colon.
            may_be_reason = section == "decided" or self.units.matches(name) == owner
            title = _first_field(after)
            is_followed_by_award = self.classes_and_awards.matches(title) or is_every_award(title)
            if is_followed_by_award or not may_be_reason:
                yield name

    def _unit_at_end(self, text: str) -> str | None:
        """Return the name of a unit that fills *text* from its start or from a punctuation mark."""
        for separator in _BEFORE_NAME.finditer(text):
            name = text[separator.end() :].strip()
            if self.units.matches(name):
                return name
        return None


def _first_field(words: object) -> str:
    return str(words).partition(";")[0].strip()
