"""The cells on the worksheet General that say who declines an award or is disqualified: `unit: award; reason`.

In the policy, such an entry has the keys `unit`, `from` (the award; left out for all awards) and `because`.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from covenant_rules._common.diagnostics import Diagnostic, Span, diagnostic
from covenant_rules._common.language import id_of
from covenant_rules._compiler.documents.problems import PathKey
from covenant_rules._engine.model.policy import ALL

SECTIONS = ("withdrawn", "disqualified")
INCOMPLETE = "E691"
EVERY_AWARD = (ALL, "all-of", "tat-ca")  # the ids of `all`, `all of` and `tất cả` (all)


def is_every_award(words: str) -> bool:
    """Say whether *words* stand for all awards."""
    return id_of(words) in EVERY_AWARD


def exclusion_line(entry: Mapping[str, Any]) -> dict[str, str]:
    """Return the award and the reason of *entry* under its unit."""
    return {entry["unit"]: f"{entry.get('from', ALL)}; {entry['because']}"}


def exclusions_from_lines(lines: Mapping[str, Any]) -> list[dict[str, str]]:
    """Return the entries that *lines* state by unit. A line without a semicolon is left without its reason.

    >>> exclusions_from_lines({"An Bình": "flag; it won last year", "Hòa Lợi": "all; fraud"})
    [{'unit': 'An Bình', 'from': 'flag', 'because': 'it won last year'}, {'unit': 'Hòa Lợi', 'because': 'fraud'}]
    """
    entries = []
    for unit, line in lines.items():
        award, _, reason = map(str.strip, str(line).partition(";"))
        entry = {"unit": unit}
        if not is_every_award(award):
            entry["from"] = award
        if reason:
            entry["because"] = reason
        entries.append(entry)
    return entries


def complete_exclusions(
    policy: dict[str, Any], cells: Mapping[PathKey, Span]
) -> Iterator[Diagnostic]:
    """Report the withdrawals and disqualifications that lack a reason, but mend in *policy* those that can be mended.

    A line should read `unit: award; reason`. A unit is usually disqualified from all awards, so there the award may
    be left out, as in `Hòa Lợi: fraud`. A unit usually declines just one award, so a withdrawal must name it.
    """
    facts = policy.get("facts")
    if not isinstance(facts, dict):
        return
    for section in SECTIONS:
        entries = facts.get(section) or []
        if not isinstance(entries, list):
            entries = [entries]
        for entry in entries:
            if isinstance(entry, dict) and "because" in entry:
                continue  # it is complete
            # A line without a semicolon has all its words under `from`, the award.
            text = str(entry.get("from", "")) if isinstance(entry, dict) else ""
            if section == "disqualified" and text and not _names_an_award(text, policy):
                # In `Hòa Lợi: fraud`, the reason was read as the award.
                entry["because"] = entry.pop("from")
            else:
                yield diagnostic(INCOMPLETE, cells.get(("awards", "facts", section)))
                break  # all lines of a section are in one cell, so one error is enough


def _names_an_award(text: str, policy: Mapping[str, Any]) -> bool:
    """Say whether *text* may be about an award, and so cannot safely be taken as a reason.

    People shorten titles, so it is enough that *text* has an award's id or the first word of its title, such as
    “Cờ” (flag) for “Cờ thi đua” (emulation flag).
    """
    words = set(text.casefold().replace(",", " ").split())
    for award in (*policy.get("awards", ()), *policy.get("elections", ())):
        title = award.get("title", {})
        titles = title.values() if isinstance(title, dict) else [title]
        first_words = {str(name).casefold().partition(" ")[0] for name in (award["id"], *titles)}
        if first_words & words:
            return True
    return False
