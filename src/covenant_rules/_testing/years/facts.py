"""Random facts of a year, as they stand under `facts:` in `awards.yaml`."""

from __future__ import annotations

from collections.abc import Sequence

from covenant_rules._testing.years.drawing import REASON, Drawing
from covenant_rules._testing.years.year import Document

MEMBERS = 9  # of the council that votes
OVERLAPPING_GROUP = "remote"


def draw_facts(drawing: Drawing, units: Sequence[str]) -> Document:
    """Return who registered for the flag, violations, earlier awards, reports, groups, staff, and who is excluded."""
    tape = drawing.tape
    north = drawing.subset(units)
    south = [unit for unit in units if unit not in north and not tape.one_in(4)]
    if north or south:  # one unit alone without a group, also within its bloc, would be refused
        south = [unit for unit in units if unit not in north]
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
                **drawing.optional_citation(),
            }
            for unit in drawing.subset(units, once_in=6)
        ],
        "earlier": [
            {"unit": unit, "award": "flag", "year": year, **drawing.optional_citation()}
            for year in (2024, 2025)
            for unit in drawing.subset(units, once_in=4)
        ],
        "reports": {"summary": received},
        "groups": {
            "north": north,
            "south": south,
            OVERLAPPING_GROUP: drawing.subset(units, once_in=3),
        },
        "staff": {unit: 1 + tape.below(3) for unit in units},
        **drawing.optional(once_in=6, illustrative=[True]),
    }
    for section in drawing.subset(("withdrawn", "disqualified"), once_in=5):
        exclusion = {"unit": tape.of(units), "because": REASON, "from": tape.of(("all", "flag"))}
        facts[section] = [exclusion | drawing.optional_citation()]
    return facts


def draw_people(drawing: Drawing, units: Sequence[str]) -> list[Document]:
    """Return a few people of *units*."""
    return [
        {
            "person": f"person-{number}",
            "title": f"Người {number}",
            "unit": drawing.tape.of(units),
            "leader": drawing.tape.one_in(2),
        }
        for number in (1, 2, 3)
    ]


def draw_ballot_result(
    drawing: Drawing, ballot: Document, units: Sequence[str], seats: int
) -> Document:
    """Return a possible result of *ballot*, in which a voter marks at most *seats* names."""
    tape = drawing.tape
    result = drawing.optional(once_in=6, illustrative=[True]) | drawing.optional_citation()
    if tape.one_in(5):  # only the winner is on record
        return result | {"stated": [tape.of(units)]}
    present = MEMBERS - 1 - tape.below(4)  # at least one is away, and may vote in writing
    result["present"] = present
    if ballot["written"]:
        result["written"] = 1
    result |= drawing.optional(spoilt=(1, 2))
    # No unit can get more votes than there are valid papers, nor all together more than the papers have marks.
    valid_papers = present - result.get("spoilt", 0)
    votes_left = valid_papers * seats
    votes = {}
    for unit in units:
        votes[unit] = tape.below(min(valid_papers, votes_left) + 1)
        votes_left -= votes[unit]
    return result | {"votes": votes}
