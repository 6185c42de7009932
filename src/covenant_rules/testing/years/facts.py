"""Random facts of a year, as they stand under `facts:` in `awards.yaml`.

`tape.chance(n)` is true once in n times, and `tape.below(n)` is a number from 0 to n - 1. `drawing.subset` picks some
items of a list, and `drawing.optional` some keys.
"""

from __future__ import annotations

from collections.abc import Sequence

from covenant_rules.testing.years.drawing import REASON, Drawing
from covenant_rules.testing.years.year import Document

MEMBERS = 9  # of the council that votes
LABEL = "remote"  # a group that overlaps the others


def draw_facts(drawing: Drawing, units: Sequence[str]) -> Document:
    """Return the registrations for the flag, violations, earlier awards, reports, groups and staff of *units*."""
    tape = drawing.tape
    north = drawing.subset(units)
    south = [unit for unit in units if unit not in north and not tape.chance(4)]
    # The summary report is due on the 15th.
    received = {unit: tape.of(("2026-12-15", "2026-12-16")) for unit in drawing.subset(units)}
    facts: Document = {
        "registered": {"flag": drawing.subset(units)},
        "violations": [
            {
                "unit": unit,
                # Discipline in two spellings, and "none".
                "kind": tape.of(("ky-luat", "Kỉ luật", "không")),
                **drawing.optional(note=[REASON]),
                **drawing.source(),
            }
            for unit in drawing.subset(units, 6)
        ],
        "earlier": [
            {"unit": unit, "award": "flag", "year": year, **drawing.source()}
            for year in (2024, 2025)
            for unit in drawing.subset(units, 4)
        ],
        "reports": {"summary": received},
        "groups": {"north": north, "south": south, LABEL: drawing.subset(units, 3)},
        "staff": {unit: 1 + tape.below(3) for unit in units},
        **drawing.optional(6, illustrative=[True]),
    }
    for section in drawing.subset(("withdrawn", "disqualified"), 5):
        exclusion = {"unit": tape.of(units), "because": REASON, "from": tape.of(("all", "flag"))}
        facts[section] = [exclusion | drawing.source()]
    return facts


def draw_people(drawing: Drawing, units: Sequence[str]) -> list[Document]:
    """Return a few people of *units*."""
    return [
        {
            "person": f"person-{number}",
            "title": f"Người {number}",
            "unit": drawing.tape.of(units),
            "leader": drawing.tape.chance(2),
        }
        for number in (1, 2, 3)
    ]


def draw_count(drawing: Drawing, ballot: Document, units: Sequence[str], seats: int) -> Document:
    """Return a possible result of *ballot*, in which a voter marks at most *seats* names."""
    tape = drawing.tape
    count = drawing.optional(6, illustrative=[True]) | drawing.source()
    if tape.chance(5):  # only the winner is on record
        return count | {"stated": [tape.of(units)]}
    present = MEMBERS - 1 - tape.below(4)  # at least one is away, and may vote in writing
    count["present"] = present
    if ballot["written"]:
        count["written"] = 1
    count |= drawing.optional(spoilt=(1, 2))
    # No unit can get more votes than there are valid papers, nor all together more than the papers have marks.
    valid_papers = present - count.get("spoilt", 0)
    votes_left = valid_papers * seats
    count["votes"] = {}
    for unit in units:
        count["votes"][unit] = tape.below(min(valid_papers, votes_left) + 1)
        votes_left -= count["votes"][unit]
    return count
